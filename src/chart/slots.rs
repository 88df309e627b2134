//! The Slots chart: where keys fall among the 16,384 hash slots of a Redis Cluster.
//!
//! The x axis is the slot. Each master's [`load`] is a bar above its slot ranges ([`masters`]). Below are the [`rows`]: one for each of
//! the largest key [`families`] or the heaviest [`groups`] of literal keys, or else for each key or pair ([`keys`]).
//! A few literal keys are drawn larger, as [`callouts`]. Renamed keys [`slide`] to their new slots.

use self::{layout::Plot, rows::Content};
use super::{Extras, pen::Pen, state::States};
use crate::report::Report;

mod callouts;
mod families;
mod ghosts;
mod groups;
mod keys;
mod layout;
mod load;
mod masters;
pub(super) mod pairs;
mod prefixes;
mod rows;
mod slide;
mod today;

/// Draws the chart from back to front.
pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States, extras: &Extras) {
    let plot = Plot::in_lanes(pen, report, extras).unwrap_or_else(|| Plot::new(pen, report));
    load::draw(pen, &plot.axis, plot.bars_height, report);
    if plot.has_callouts {
        masters::draw(pen, &plot, report, states);
        return callouts::draw(pen, &plot, report, states);
    }
    keys::draw_rows(pen, &plot, report, states);
    masters::draw(pen, &plot, report, states);
    for row in &plot.rows {
        match row.content {
            Content::Key(key) => keys::draw_slots(pen, &plot.axis, row.rect, key, report, states.key(key.id)),
            Content::Group(group) => groups::draw(pen, &plot.axis, row, group, report, states),
            Content::Family(family) => families::draw(pen, &plot, row, family, report, states),
            Content::Pinned(key) => groups::draw_pinned(pen, &plot.axis, row, key, states),
            Content::HotTag(tag) => groups::draw_hot_tag(pen, &plot.axis, row.rect, tag),
            Content::Count { shown, all } => rows::draw_count(pen, row.rect, shown, all),
        }
    }
    ghosts::draw(pen, &plot, report);
}
