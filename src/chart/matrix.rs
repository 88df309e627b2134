//! The Matrix chart: topic A's partitions as rows, and topic B's as columns. A cell has the keys with that pair of partitions, so
//! matching keys are on the diagonal. It has labelled [`cells`] for small topics, and is a [`heat`] map for large ones.

use super::{pen::Pen, state::States};
use crate::report::Report;

mod cells;
mod heat;
mod labels;
mod marks;
mod names;

/// The largest partition count at which cells are rendered one by one.
const MAX_CELL_PARTITIONS: u32 = 24;
const SMALL_MAX_CELL_PARTITIONS: u32 = 16;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    if pen.is_small && report.is_single() {
        return;
    }
    let limit = if pen.is_small { SMALL_MAX_CELL_PARTITIONS } else { MAX_CELL_PARTITIONS };
    if report.settings.a.partitions.max(report.settings.b.partitions) <= limit {
        cells::compose(pen, report, states);
    } else {
        heat::compose(pen, report, states);
    }
}
