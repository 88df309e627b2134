//! The bars of the load chart: one per partition or group of adjacent partitions, with a segment for each of its heaviest keys.
//!
//! A record has a *fixed partition* if its key determines one. The producer *spreads* the others evenly, at random or round-robin.

use alloc::vec::Vec;

use super::{Bar, MAX_BARS, Piece, traffic::Traffic};
use crate::report::{share, weight};

/// Number of keys per bar that get their own segment.
pub(super) const MAX_SEGMENTS: usize = 16;

#[cfg(any(feature = "say", feature = "chart"))]
impl super::TopicLoad {
    /// The number of partitions in a bar. The last bar may have fewer.
    pub(crate) fn partitions_per_bar(&self) -> u32 {
        self.bars.first().map_or(1, |bar| bar.last - bar.first + 1)
    }

    /// The index of the bar that has this partition.
    pub(crate) fn bar_index(&self, partition: u32) -> usize {
        (partition / self.partitions_per_bar()) as usize
    }
}

#[cfg(feature = "chart")]
impl crate::report::Report {
    /// The number of records that reach a partition, if the user's weights are counts: whole numbers that are not percentages.
    pub(crate) fn counted_records(&self, load: super::Overall) -> Option<u64> {
        let partitions = load.rows.iter().map(|row| row.weight);
        let are_whole = partitions.chain(load.heaviest.iter().map(|key| key.weight)).all(|weight| weight % 1.0 == 0.0);
        let total = load.all_weight().round() as u64;
        let may_be_percentages = total == 100 && !load.is_unique;
        let is_described = self.load.has_patterns || self.load.has_shares;
        let is_counted = self.settings.is_own && !is_described && are_whole && !may_be_percentages;
        (is_counted && total > 0).then_some(total)
    }
}

/// The share of each bar's busiest partition.
pub(super) fn peaks(bars: &[Bar], share_of: impl Fn(usize) -> f64) -> Vec<f64> {
    bars.iter().map(|bar| (bar.first as usize..=bar.last as usize).map(&share_of).fold(0.0, f64::max)).collect()
}

/// Builds one topic's bars, in partition order.
///
/// `expected_records` is the mean number of records in each partition, for a generated workload.
pub(super) fn build(traffic: &Traffic, expected_records: Option<&[f64]>) -> Vec<Bar> {
    let Traffic { ref load, spread_weight, .. } = *traffic;
    let partition_count = load.partitions.len() as u32;
    let fixed_weight = load.weight();
    let partitions_per_bar = partition_count.div_ceil(MAX_BARS);
    // Records that the producer spreads are measured against those with a fixed partition, or against themselves if there are none.
    // They are stacked on the same axis as the rest, so their share can exceed 1.
    let scale = if fixed_weight > 0 { fixed_weight } else { spread_weight };
    let spread_share = share(spread_weight, scale).unwrap_or(0.0);
    let spread_per_partition = spread_share / f64::from(partition_count);
    // `weight` converts from thousandths of a record. The minimum avoids a division by 0.
    let fixed_records = weight(fixed_weight.max(1));
    let mut bars = Vec::new();
    for (index, partitions) in (0..).zip(load.partitions.chunks(partitions_per_bar as usize)) {
        let first = index * partitions_per_bar;
        let last = first + partitions.len() as u32 - 1;
        let bar_weight = partitions.iter().fold(0_u64, |sum, partition| sum.saturating_add(partition.weight));
        let expected_in_bar = expected_records.and_then(|records| records.get(first as usize..=last as usize));
        bars.push(Bar {
            first,
            last,
            keys: partitions.iter().map(|partition| partition.keys as u32).sum(),
            share: share(bar_weight, fixed_weight).unwrap_or(0.0),
            pieces: Vec::new(),
            random: spread_per_partition * partitions.len() as f64,
            expected: expected_in_bar.map(|records| records.iter().sum::<f64>() / fixed_records),
        });
    }
    add_segments(&mut bars, traffic, partitions_per_bar);
    bars
}

/// Gives each bar a segment ([`Piece`]) for each of its heaviest keys.
///
/// Visits the keys from the heaviest down, and stops as soon as every bar has all its segments.
fn add_segments(bars: &mut [Bar], traffic: &Traffic, partitions_per_bar: u32) {
    let fixed_weight = traffic.load.weight();
    let segment_count = |bar: &Bar| {
        // If the producer sends all null keys to one partition, they count as one of `bar.keys`, but get no segment.
        let has_null_keys =
            traffic.null_keys.partition.is_some_and(|partition| (bar.first..=bar.last).contains(&partition));
        (bar.keys as usize - usize::from(has_null_keys)).min(MAX_SEGMENTS)
    };
    // `bar.keys` counts every key that the loop below can add to the bar, so this never drops below 0.
    let mut missing_segments: usize = bars.iter().map(segment_count).sum();
    for (rank, key) in traffic.heaviest_first().enumerate() {
        let bar = traffic.partition(&key).and_then(|partition| bars.get_mut((partition / partitions_per_bar) as usize));
        if let Some(bar) = bar
            && bar.pieces.len() < MAX_SEGMENTS
        {
            let hue = traffic.hues.get(rank, traffic.key_bytes(&key));
            bar.pieces.push(Piece { id: key.id, share: share(key.weight, fixed_weight).unwrap_or(0.0), hue });
            missing_segments -= 1;
        }
        if missing_segments == 0 {
            break;
        }
    }
}
