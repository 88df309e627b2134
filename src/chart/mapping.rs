//! The Mapping chart: the partition of each key. The report chooses the layout from the number of topics, partitions and keys.
//!
//! - [`lines`] and [`bands`] connect topic A's partitions on the left with topic B's on the right, in the frame that [`lanes`] renders.
//! - [`matrix`] takes over when there are too many partitions for that. Before that point, `WidestBands` omits the smaller bands.
//! - [`partitions`] shows a single topic. [`strip`] replaces any layout if there is only one key and its partition to show.
//! - [`possible`] replaces them all if no key has fixed partitions.

use super::{matrix, pen::Pen, state::States};
use crate::report::{Report, kind::MappingLayout, possible::Possible};

mod bands;
mod lanes;
mod lines;
mod link;
mod partitions;
mod possible;
mod strip;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    if let Some((key, partition)) = report.only_key_and_partition() {
        return strip::compose(pen, report, states, key, partition);
    }
    match report.possible() {
        Some(Possible::FanOut(key)) => return possible::fan_out(pen, report, states, key),
        Some(Possible::Pairs(pairs)) => return possible::pairs(pen, report, states, pairs),
        None => {}
    }
    match report.mapping.layout() {
        MappingLayout::Lines => lines::compose(pen, report, states),
        MappingLayout::Bands | MappingLayout::WidestBands => bands::compose(pen, report, states),
        MappingLayout::Matrix => matrix::compose(pen, report, states),
        MappingLayout::Partitions => partitions::compose(pen, report, states),
    }
}
