//! Ranks the columns of a generic table as record keys. The first is the key, and the next are compared with it.

use alloc::vec::Vec;
use core::cmp::Reverse;

use super::{columns::SampleTable, kind::Kind, profile::Profile, weight::Counts};
use crate::data::model::{
    Form,
    names::{Hint, Meaning, is_beside_change, is_credential, is_in_payload},
    values,
};

/// The most key columns that are compared.
const MAX_CANDIDATES: usize = 3;
/// An id with fewer values, among many more rows, is closer to a category: a vendor or a rate code.
const FEW_VALUES: usize = 8;

/// Why a column may be the key, best reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// It is called `key`, or follows that word in every row.
    Labelled,
    NamedKey,
    /// It is unnamed, and comes first in a format that starts with the key.
    Leading,
    Id,
    /// The input may be sorted by it.
    IdWithFewValues,
    Category,
    Constant,
    /// It would be displayed and shared, is mostly null, or is not about the record itself.
    Unsuitable,
    Other(Kind),
    Empty,
}

pub(super) struct Ranking<'a> {
    table: &'a SampleTable,
    /// The columns that have no other role, best first.
    columns: Vec<(u32, Rank)>,
}

/// The first rule that applies gives the rank.
fn rank(form: Form, table: &SampleTable, index: usize) -> Rank {
    let SampleTable { rows, profiles, columns, kinds, is_whole } = table;
    let (name, profile, kind) = (&columns[index].name, &profiles[index], kinds[index]);
    let Profile { meaning, non_null, distinct, .. } = *profile;

    // Kafka tools print the key first, and it may be constant or null for the whole sample.
    let leads = index == 0 && name.is_empty() && matches!(form, Form::Delimited(b'\t') | Form::Record(_));
    let may_be_partition = non_null > 0 && profile.integers.as_ref().is_some_and(|all| all.iter().all(|n| *n < 256));
    let has_leading_ids = index == 0 && Counts { form, rows, profiles }.are_ids_in_front();
    let is_key_label = |text: &str| text.trim().trim_end_matches(':').eq_ignore_ascii_case("key");
    let follows_label = name.is_empty() && index > 0 && profiles[index - 1].non_null > 1;
    let follows_label = follows_label && values(rows, index - 1).all(|text| is_key_label(text));

    let rules = [
        (has_leading_ids || (leads && columns.len() == 2 && !may_be_partition), Rank::Leading),
        (non_null == 0 && !leads && meaning != Meaning::Key, Rank::Empty),
        (is_credential(name), Rank::Unsuitable),
        (is_key_label(name) || follows_label, Rank::Labelled),
        (meaning == Meaning::Key && !is_in_payload(name), Rank::NamedKey),
        (kind > Kind::Category, Rank::Other(kind)),
        (
            !leads && 4 * non_null < rows.len() || is_beside_change(name, columns.iter().map(|other| &*other.name)),
            Rank::Unsuitable,
        ),
        (profile.is_constant() && (*is_whole || kind == Kind::Category), Rank::Constant),
        (kind == Kind::Category, Rank::Category),
        (distinct < FEW_VALUES && non_null > FEW_VALUES * FEW_VALUES, Rank::IdWithFewValues),
    ];
    rules.into_iter().find(|(applies, _)| *applies).map_or(Rank::Id, |(_, rank)| rank)
}

impl<'a> Ranking<'a> {
    pub fn of(form: Form, table: &'a SampleTable, taken: [Option<u32>; 2]) -> Self {
        let free = (0..table.columns.len() as u32).filter(|place| !taken.contains(&Some(*place)));
        let mut columns: Vec<_> = free.map(|place| (place, rank(form, table, place as usize))).collect();
        // Of equals, the first in the input wins.
        columns.sort_by_key(|&(place, rank)| {
            let (column, profile) = (&table.columns[place as usize], &table.profiles[place as usize]);
            let hint = Hint::of(&column.name);
            (rank, profile.is_constant(), hint, hint > Hint::Entity && profile.is_number)
        });
        Self { table, columns }
    }

    pub fn best(&self) -> Option<u32> {
        self.columns.first().map(|(place, _)| *place)
    }

    fn rank_of(&self, column: u32) -> Option<Rank> {
        self.columns.iter().find(|(place, _)| *place == column).map(|(_, rank)| *rank)
    }

    /// Whether there is a choice, and neither the format nor the key's name makes it.
    pub fn is_guess(&self) -> bool {
        let [(key, rank), (_, other), ..] = self.columns[..] else { return false };
        let is_named = Hint::of(&self.table.columns[key as usize].name) <= Hint::Entity;
        rank > Rank::Leading && other != Rank::Empty && !is_named
    }

    /// The next best column, if the best has nothing that sets it apart. `metadata` has the columns of a record's partition and offset.
    pub fn runner_up(&self, metadata: [Option<u32>; 4]) -> Option<u32> {
        let (&(key, rank), others) = self.columns.split_first()?;
        let Self { table, .. } = self;
        let is_unnamed = |place: u32| table.columns[place as usize].name.is_empty();
        let is_rival = |&&(place, other): &&(u32, Rank)| {
            let (is_free, profile) = (!metadata.contains(&Some(place)), &table.profiles[place as usize]);
            if !is_unnamed(key) {
                let are_named_key = rank <= Rank::NamedKey && profile.meaning == Meaning::Key && other <= rank;
                let is_weak = rank >= Rank::Constant && Hint::of(&table.columns[key as usize].name) > Hint::Entity;
                return is_free && (are_named_key || is_weak && other != Rank::Empty);
            }
            // Numbers before the key may be ids as well as counts or partitions.
            let is_weak = table.profiles[key as usize].is_number || rank >= Rank::Constant;
            let is_settled =
                metadata == [None; 4] && table.has_events() && matches!(rank, Rank::Id | Rank::IdWithFewValues);
            !is_settled
                && is_unnamed(place)
                && (place == 0 || is_free && (is_weak || !profile.is_number && other != Rank::Empty))
        };
        others.iter().filter(is_rival).map(|(place, _)| *place).min()
    }

    /// The key and the columns that are worth comparing with it, in input order; empty if there are no others.
    pub fn candidates(&self, key: u32) -> Vec<u32> {
        let Self { table, .. } = self;
        let name = |place: u32| &table.columns[place as usize].name;
        let has_own_name = |place: u32| {
            name(place).is_empty() || table.columns.iter().filter(|other| other.name == *name(place)).count() == 1
        };
        let last = if table.is_whole { Rank::Category } else { Rank::Constant };
        let is_candidate = |&&(place, rank): &&(u32, Rank)| {
            // Without a header, only an id shows that the input is a table of events.
            let is_known = !name(place).is_empty() || table.has_events() && table.kinds[place as usize] == Kind::Id;
            place != key && rank <= last && is_known && has_own_name(place)
        };
        let mut others: Vec<_> = self.columns.iter().filter(is_candidate).collect();
        // Only repeated values keep any records in order.
        others.sort_by_key(|(place, rank)| {
            let profile = &table.profiles[*place as usize];
            (*rank.max(&Rank::Id), profile.is_unique(), Reverse(*rank == Rank::Category && profile.distinct > 2))
        });
        let mut all = Vec::from([key]);
        for (place, _) in others {
            if all.len() < MAX_CANDIDATES && !all.iter().any(|chosen| table.determine_each_other(*chosen, *place)) {
                all.push(*place);
            }
        }
        all.sort_unstable();
        if all.len() > 1 && has_own_name(key) && self.rank_of(key).is_some() { all } else { Vec::new() }
    }
}
