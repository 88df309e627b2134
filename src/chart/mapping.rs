//! The Mapping chart: the partition of each key.
//!
//! - [`lines`] connects each of a few keys from topic A on the left to topic B on the right. Many keys are summed in [`bars`]. Both use the
//!   frame of [`lanes`].
//! - [`partitions`] shows a few keys in a single topic, and [`strip`] a single key. Many keys in one topic get the Load chart.
//! - [`possible`] replaces them all if no key has fixed partitions.

use super::{pen::Pen, state::States};
use crate::report::{Report, possible::Possible};

mod bars;
mod lanes;
mod lines;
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
    if report.is_single() {
        partitions::compose(pen, report, states);
    } else if report.mapping.has_few_keys {
        lines::compose(pen, report, states);
    } else {
        bars::compose(pen, report, states);
    }
}
