//! One frame of the join replay: how far each record has travelled, and the text on its chip.
//!
//! Each *row* of the replay, a [`Lookup`], has two records: a *value* in topic A, which is stored, and a *lookup* in topic B, which
//! searches a state store for it. A row with a null key has no value. All values travel in step 1. Each later step animates the lookup
//! of one row, the *followed* row.
//!
//! A *chip* is the small card of one record. A [`StoreGroup`] is the card of either one *expanded* state store, which shows its
//! contents, or a range of collapsed ones.

use alloc::{format, string::String};

use super::layout::{Layout, StoreGroup};
use crate::{
    chart::{Look, geometry::clamp, key_labels, records::Moment, side::Side},
    report::{
        Report,
        records::{Lookup, RecordsReport},
    },
    scenario::replay::Store,
    text::Labels,
};

/// The step in which all values travel to their stores.
const VALUES_STEP: u32 = 1;
/// The fraction of a value's travel time after which the next one starts.
const STAGGER: f64 = 0.17;
/// The progress at which a value reaches its partition. At 1 it is in its state store.
pub(super) const VALUE_PARTITION_ARRIVAL: f64 = 0.5;
/// The progress at which a lookup reaches its partition.
pub(super) const LOOKUP_PARTITION_ARRIVAL: f64 = 0.25;

pub(super) struct Frame<'a> {
    pub report: &'a Report,
    pub records: &'a RecordsReport,
    pub layout: Layout,
    pub followed_lookup: &'a Lookup,
    pub followed_index: usize,
    /// The progress of the followed row's lookup, 0 to 1.
    pub lookup_progress: f64,
    /// The current step, and the completed fraction of it.
    moment: Moment,
    labels: &'a Labels,
}

impl<'a> Frame<'a> {
    /// `None` if the replay has no rows.
    pub fn new(look: &'a Look, report: &'a Report, records: &'a RecordsReport, moment: Moment) -> Option<Self> {
        let followed_index = records.followed(moment.step);
        let followed_lookup = records.lookups.get(followed_index)?;
        let layout = Layout::new(look, report, records.store, followed_lookup);
        let lookup_progress = if moment.step > VALUES_STEP { moment.progress } else { 0.0 };
        Some(Self {
            report,
            records,
            layout,
            followed_lookup,
            followed_index,
            lookup_progress,
            moment,
            labels: &look.labels,
        })
    }

    /// Whether there is a state store per consumer, a store per partition, or a global table.
    pub fn store_kind(&self) -> Store {
        self.records.store
    }

    fn have_lookups_started(&self) -> bool {
        self.moment.step > VALUES_STEP
    }

    /// The progress of a row's value from its producer to its store, 0 to 1.
    pub fn value_progress(&self, index: usize) -> f64 {
        // The length of the step, in units of one value's travel time.
        let duration = 1.0 + STAGGER * (self.records.lookups.len() - 1) as f64;
        // This stays at 1 during all later steps.
        let step_progress = self.moment.progress_of(VALUES_STEP);
        if step_progress < 1.0 { clamp(step_progress * duration - STAGGER * index as f64, 0.0, 1.0) } else { 1.0 }
    }

    /// Whether a row's record in this topic has reached its partition.
    pub fn has_reached_partition(&self, side: Side, index: usize) -> bool {
        match side {
            Side::A => {
                self.records.lookups[index].value.is_some() && self.value_progress(index) >= VALUE_PARTITION_ARRIVAL
            }
            Side::B if index == self.followed_index => self.lookup_progress >= LOOKUP_PARTITION_ARRIVAL,
            Side::B => self.have_lookups_started() && index < self.followed_index,
        }
    }

    /// Whether this is an expanded store that keeps the followed value.
    pub fn has_followed_value(&self, group: &StoreGroup) -> bool {
        expanded_store_number(group).is_some_and(|store| self.followed_lookup.is_stored_in(self.store_kind(), store))
    }

    /// Whether this is the store in which the followed lookup misses.
    pub fn has_miss(&self, group: &StoreGroup) -> bool {
        let searched_store_number = self.followed_lookup.routes[Side::B].store(self.store_kind());
        expanded_store_number(group) == Some(searched_store_number)
            && self.have_lookups_started()
            && !self.followed_lookup.hit
    }

    /// A row's key in a topic: `alice` for its value, and `alice?` for its lookup.
    pub fn key_text(&self, side: Side, row: &Lookup) -> String {
        let columns = self.layout.key_columns;
        let Lookup { key: value_key, key_b: lookup_key, .. } = row;
        let (key, suffix) = match side {
            Side::A => (value_key, ""),
            Side::B => (lookup_key, "?"),
        };
        let Some(key) = key else { return self.labels.no_key().into() };
        let is_followed = core::ptr::eq(row, self.followed_lookup);
        let without_room = || if is_followed { key_labels::fit(self.report, key, columns) } else { "…".into() };
        let label = key_labels::in_replay(self.report, key, columns);
        label.or_else(|| key_labels::on_chip(self.report, key, columns)).unwrap_or_else(without_room) + suffix
    }

    /// `alice=42`, or the key alone if the row has no value.
    pub fn value_text(&self, row: &Lookup) -> String {
        let key = self.key_text(Side::A, row);
        match row.value {
            Some(value) => format!("{key}={value}"),
            None => key,
        }
    }
}

/// The number of a group's only store; `None` if the group is collapsed.
fn expanded_store_number(group: &StoreGroup) -> Option<u32> {
    group.stores.is_expanded.then(|| group.stores.first())
}
