//! The Slots chart: where keys fall among the 16,384 hash slots of a Redis Cluster.
//!
//! The x axis is the slot, with a block for each master's range along the top ([`masters`]). Below it are optional [`summary`] rows, and
//! then a row for each of the heaviest keys, or for each set of keys that must share a slot ([`keys`]). A few literal keys are drawn
//! larger, as [`callouts`].

use self::layout::Plot;
use super::{pen::Pen, state::States};
use crate::report::Report;

mod callouts;
mod ghosts;
mod keys;
mod layout;
mod masters;
pub(super) mod pairs;
mod summary;

/// Draws the chart from back to front.
pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let plot = Plot::new(pen, report);
    masters::draw_axis(pen, &plot, report);
    if plot.has_callouts {
        masters::draw_ranges(pen, &plot, report, states);
        return callouts::draw(pen, &plot, report, states);
    }
    keys::draw_rows(pen, &plot, report, states);
    masters::draw_ranges(pen, &plot, report, states);
    // If there are too many keys to list, the summary has the masters' load and the heaviest hash tags.
    if let Some(tags) = report.charted_tags() {
        summary::draw(pen, &plot, report, &tags);
    }
    keys::draw_markers(pen, &plot, report, states);
    ghosts::draw(pen, &plot, report);
}
