//! A topic's load with all its traffic: the records with a fixed partition, and those that the producer spreads.
//!
//! The numbers in a report's public fields cover only the former. The verdict, text, CSV, charts and fixes read [`Overall`].

use alloc::{string::String, vec, vec::Vec};
use core::ops::Deref;

use serde::Serialize;

use super::{HOT, TopicLoad, bars, choices::Skew, traffic::Traffic, verdict};
use crate::{
    report::{kind, weight},
    scenario::Weight,
    skew::{Load, PartitionLoad},
};

/// Converts shares to integer weights.
const WHOLE: f64 = 1e12;

/// The load of all traffic. Only [`TopicLoad::all_traffic`] gives one, so the figures for fixed partitions cannot take its place.
#[derive(Clone, Copy)]
pub(crate) struct Overall<'a>(&'a TopicLoad);

impl<'a> Deref for Overall<'a> {
    // A reference, so that what is borrowed from it lives as long as the report.
    type Target = &'a TopicLoad;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

/// The figures of [`TopicLoad::overall`] that spread records change, for JSON.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub(crate) struct OverallSummary {
    max_over_mean: Option<f64>,
    busiest: Option<u32>,
    busiest_share: Option<f64>,
    busiest_key: Option<String>,
    busiest_key_share: Option<f64>,
    gini: Option<f64>,
    deviation: Option<f64>,
    verdict: Option<kind::SkewKind>,
}

impl OverallSummary {
    pub(super) fn of(load: &TopicLoad) -> Self {
        let TopicLoad { max_over_mean, busiest, busiest_share, busiest_key_share, gini, deviation, verdict, .. } =
            *load;
        let busiest_key = load.busiest_key.clone();
        Self { max_over_mean, busiest, busiest_share, busiest_key, busiest_key_share, gini, deviation, verdict }
    }
}

/// Where a sample's records with a null key are.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct SeenNullKeys {
    /// The number of partitions that have any.
    pub partitions: u32,
    /// The partition with the most, and its share of them, if that is at least [`HOT`] times its fair share.
    pub cluster: Option<(u32, f64)>,
}

/// The part of a topic's traffic that has a fixed partition, 0 to 1.
#[derive(Clone, Copy)]
pub(crate) struct FixedPart(f64);

impl FixedPart {
    pub fn new(fixed: f64, spread: f64) -> Self {
        Self(if fixed > 0.0 { fixed / (fixed + spread) } else { 1.0 })
    }

    /// A multiple of the mean load, once the other records are spread evenly on top.
    pub fn ratio(self, of_fixed: f64) -> f64 {
        of_fixed * self.0 + (1.0 - self.0)
    }

    pub fn skew(self, of_fixed: Skew, partitions: u32) -> Skew {
        Skew {
            ratio: of_fixed.ratio.map(|ratio| self.ratio(ratio)),
            busiest: of_fixed.busiest.map(|share| share * self.0 + (1.0 - self.0) / f64::from(partitions)),
        }
    }
}

impl TopicLoad {
    /// This load with the records that the producer spreads, as Load's answer and chart have it. Its shares, skew and verdict are of all
    /// traffic. Its weights and [`heaviest`](Self::heaviest) keys are unchanged.
    #[doc(hidden)]
    pub fn overall(&self) -> &Self {
        self.with_spread.as_deref().unwrap_or(self)
    }

    pub(crate) fn all_traffic(&self) -> Overall<'_> {
        Overall(self.overall())
    }

    /// The weight of all records that reach a partition.
    pub(crate) fn all_weight(&self) -> f64 {
        weight(self.total) + self.spread_weight
    }

    #[cfg(feature = "chart")]
    pub(crate) fn clear_bars(&mut self) {
        self.bars.clear();
        self.with_spread = None;
    }

    pub(crate) fn fixed_part(&self) -> FixedPart {
        FixedPart::new(weight(self.total), self.spread_weight)
    }
}

/// `None` unless some records have a fixed partition, and others do not.
pub(super) fn add_spread(keyed: &TopicLoad, traffic: &Traffic) -> Option<TopicLoad> {
    let keyed_busiest = keyed.busiest.filter(|_| traffic.spread_weight > 0)?;
    let (part, seen) = (keyed.fixed_part(), seen_null_keys(traffic));
    let spread: Vec<_> = match &seen {
        Some(shares) => shares.iter().map(|share| share * (1.0 - part.0)).collect(),
        None => vec![keyed.fair_share * (1.0 - part.0); traffic.load.partitions.len()],
    };
    let shares: Vec<_> = (traffic.load.partitions.iter().zip(&spread))
        .map(|(partition, spread)| weight(partition.weight) / keyed.all_weight() + spread)
        .collect();

    // A sample can show one batch of null keys, so where they were seen can only lower the verdict.
    let judged = part.ratio(keyed.max_over_mean?).min(shares[keyed_busiest as usize] / keyed.fair_share);
    let hot_key = keyed.busiest_key_share.filter(|_| keyed.verdict == Some(kind::SkewKind::HotKey));
    let key_over_mean = hot_key.map_or(0.0, |share| part.ratio(share / keyed.fair_share));
    let verdict = verdict(judged, key_over_mean, keyed.deviation_by_chance.unwrap_or(0.0));
    let busiest = if seen.is_some() && verdict == kind::SkewKind::Even { largest(&shares).0 } else { keyed_busiest };
    let is_same_partition = busiest == keyed_busiest;

    let as_weight = |share: &f64| PartitionLoad { keys: 0, weight: (share * WHOLE) as u64 };
    let all = Load { partitions: shares.iter().map(as_weight).collect() };
    let mut load = TopicLoad {
        max_over_mean: Some(shares[busiest as usize] / keyed.fair_share),
        busiest: Some(busiest),
        busiest_share: Some(shares[busiest as usize]),
        busiest_key: keyed.busiest_key.clone().filter(|_| is_same_partition),
        busiest_key_share: keyed.busiest_key_share.filter(|_| is_same_partition).map(|share| share * part.0),
        gini: all.gini(),
        deviation: all.deviation(),
        deviation_by_chance: keyed.deviation_by_chance.map(|deviation| deviation * part.0),
        verdict: Some(verdict),
        seen_null_keys: seen.map(|shares| SeenNullKeys {
            partitions: shares.iter().filter(|share| **share > 0.0).count() as u32,
            cluster: Some(largest(&shares)).filter(|(_, share)| *share >= HOT * keyed.fair_share),
        }),
        bar_peaks: bars::peaks(&keyed.bars, |partition| shares[partition]),
        ..keyed.clone()
    };
    if verdict != kind::SkewKind::HotKey {
        load.hot_keys.clear();
    }
    for hot in &mut load.hot_keys {
        hot.share *= part.0;
        hot.partition_share = shares[hot.partition as usize];
    }
    for row in &mut load.rows {
        row.share = Some(shares[row.partition as usize]);
    }
    for bar in &mut load.bars {
        bar.share *= part.0;
        bar.random = spread[bar.first as usize..=bar.last as usize].iter().sum();
        bar.expected = bar.expected.map(|share| share * part.0 + bar.random);
        for piece in &mut bar.pieces {
            piece.share *= part.0;
        }
    }
    load.overall = OverallSummary::of(&load);
    Some(load)
}

/// The first index with the largest share, and that share.
fn largest(shares: &[f64]) -> (u32, f64) {
    (0..).zip(shares.iter().copied()).fold((0, 0.0), |best, next| if next.1 > best.1 { next } else { best })
}

/// Each partition's share of the null keys; `None` unless they are all the spread records, and were sampled at this partition count.
fn seen_null_keys(traffic: &Traffic) -> Option<Vec<f64>> {
    let seen = &traffic.scenario.seen[traffic.id.index()];
    let mut records = vec![0_u64; traffic.load.partitions.len()];
    let mut has_last_partition = false;
    for entry in (0..seen.len()).filter_map(|row| seen.at(row)) {
        has_last_partition |= entry.partition as usize + 1 == records.len();
        *records.get_mut(entry.partition as usize)? += if entry.key.is_none() { u64::from(entry.records) } else { 0 };
    }
    let total: u64 = records.iter().sum();
    let are_all_spread = [traffic.null_keys.weight, traffic.spread_weight] == [Weight::whole(total).thousandths(); 2];
    (has_last_partition && are_all_spread).then(|| records.iter().map(|count| *count as f64 / total as f64).collect())
}
