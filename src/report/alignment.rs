//! How much lines up, for today's counts and for every count that topic B could have.

use alloc::vec::Vec;
use serde::Serialize;

use super::{Placed, Places, share, weight};
use crate::{
    cache::{Job, Search, Sliced},
    copartition::{Cell, chance_between, gcd},
    order::descending,
    partitioner::Rule,
    scenario::{Measure, Scenario, Topic, TopicId, Written, partitions},
};

/// How many keys, and how much weight, have the same partition in both topics.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct AlignmentReport {
    /// Distinct keys with a place of their own in both topics.
    pub keys: u32,
    /// Keys without one in one topic at least, because its client does not hash them.
    pub undecided: u32,
    /// The share of the weight of those that would line up on average; `null` where nobody draws evenly.
    pub expected: Option<f64>,
    /// Those of the keys that line up.
    pub keys_together: u32,
    /// Those of them that do not.
    pub keys_apart: u32,
    /// The share of the keys that line up.
    pub share_keys: Option<f64>,
    /// Their share of the weight.
    pub share_weight: Option<f64>,
    /// The share that lines up by chance, see [`chance_between`]; `null` where there is no such share.
    pub chance: Option<f64>,
    /// For one hash and two counts the same as two whole numbers: so many of every so many hash values.
    pub chance_of: [u32; 2],
    /// The pairs of partitions that have keys, the heaviest first, [`MAX_ROWS`](super::MAX_ROWS) at most.
    pub rows: Vec<CellRow>,
    /// How many more pairs there are.
    pub more: u32,
    /// How many neighbouring partitions a row, a column and a number in `rows` stand for: 1 up to 256 partitions.
    pub group: u32,
    /// The share that lines up for every count that topic B could have, and for today's.
    pub by_count: Vec<CountRow>,
    /// Those of the counts for which every key lines up.
    pub all_line_up: Vec<u32>,
    /// Every pair that has keys, by A, then B; weights in thousandths.
    #[serde(skip)]
    pub cells: Vec<Cell>,
    /// The weight of all keys in thousandths.
    #[serde(skip)]
    pub total: u64,
}

/// A pair of partitions and the keys that have it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CellRow {
    /// The partition in topic A, the first one of its group.
    pub a: u32,
    /// The partition in topic B, the first one of its group.
    pub b: u32,
    /// Keys.
    pub keys: u32,
    /// Their weight.
    pub weight: f64,
    /// Their share of the weight.
    pub share: Option<f64>,
}

/// What a count of topic B would give.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CountRow {
    /// The count.
    pub count: u32,
    /// Keys that would line up.
    pub keys: u32,
    /// Their share of the keys.
    pub share_keys: Option<f64>,
    /// Their share of the weight.
    pub share_weight: Option<f64>,
    /// The share by chance.
    pub chance: Option<f64>,
}

/// Past so many partitions rows and columns stand for equal groups.
pub const MAX_CELLS: u32 = 256;
/// "Every count" goes at least so far, and at most to [`MAX_COUNTS`].
const MIN_COUNTS: u32 = 16;
const MAX_COUNTS: u32 = 128;

impl AlignmentReport {
    /// The share of the traffic, or of the keys, that a pair has; 0 where there is nothing to share.
    pub fn share_of(&self, cell: &Cell, measure: Measure) -> f64 {
        match measure {
            Measure::Traffic => share(cell.weight, self.total),
            Measure::Keys => share(cell.keys, self.keys.into()),
        }
        .unwrap_or(0.0)
    }

    /// The pairs by what they have, most first; among equals by A, then B.
    pub fn widest(&self, measure: Measure) -> Vec<&Cell> {
        let order = descending(self.cells.iter().map(|cell| match measure {
            Measure::Traffic => cell.weight,
            Measure::Keys => cell.keys,
        }));
        order.into_iter().filter_map(|place| self.cells.get(place as usize)).collect()
    }
}

/// The report without [`by_count`].
pub(super) fn report(places: &Places, listed: usize) -> Sliced<AlignmentReport> {
    let scenario = places.scenario;
    let (a, b) = (scenario.a.partitions.get(), scenario.b.partitions.get());
    let chance = chance(places)?(b);
    let group = a.max(b).div_ceil(MAX_CELLS);
    let today = places.alignment();
    let mut report = AlignmentReport {
        keys: today.keys as u32,
        undecided: places.keys - places.left_out - today.keys as u32,
        expected: expected(scenario, places),
        keys_together: today.keys_together as u32,
        keys_apart: (today.keys - today.keys_together) as u32,
        share_keys: today.share_keys(),
        share_weight: today.share_weight(),
        chance,
        chance_of: chance_of(a, b),
        rows: Vec::new(),
        more: 0,
        group,
        all_line_up: Vec::new(),
        by_count: Vec::new(),
        cells: grouped(places, [a, b], group),
        total: today.weight,
    };
    let row = |&Cell { a, b, keys, weight: sum }| CellRow {
        a,
        b,
        keys: keys as u32,
        weight: weight(sum),
        share: share(sum, today.weight),
    };
    report.rows = report.widest(Measure::Traffic).into_iter().take(listed).map(row).collect();
    report.more = (report.cells.len() - report.rows.len()) as u32;
    Ok(report)
}

/// Of every least common multiple of hash values the smaller count of them leave the same rest.
fn chance_of(a: u32, b: u32) -> [u32; 2] {
    [a.min(b), a.checked_div(gcd(a, b)).unwrap_or(a).saturating_mul(b)]
}

/// What draws would bring together: with a partition drawn evenly, one of so many partitions is that of the other topic.
fn expected(scenario: &Scenario, places: &Places) -> Option<f64> {
    let even = |topic: &Topic| matches!(topic.partitioner().rule, Rule::IgnoresKey(way) if way.is_even());
    let (a, b) = (&scenario.a, &scenario.b);
    let (count_a, count_b) = (a.partitions.get(), b.partitions.get());
    let drawn = match (even(a), even(b)) {
        (true, true) => return Some(1.0 / f64::from(count_a.max(count_b))),
        (true, false) => count_a,
        (false, true) => count_b,
        (false, false) => return None,
    };
    let (mut within, mut all): (u64, u64) = (0, 0);
    for spot in places.spots.iter() {
        if let Some(at) = spot.a.or(spot.b) {
            all = all.saturating_add(spot.weight);
            within = within.saturating_add(if at < drawn { spot.weight } else { 0 });
        }
    }
    share(within, all).map(|share| share / f64::from(drawn))
}

/// The pairs that have keys, neighbours taken together so that a row and a column stand for so many of them each.
fn grouped(places: &Places, [a, b]: [u32; 2], group: u32) -> Vec<Cell> {
    if group == 1 {
        return places.cells().collect();
    }
    let wide = b.div_ceil(group);
    let empty = |place: u32| Cell { a: place / wide * group, b: place % wide * group, keys: 0, weight: 0 };
    let mut cells: Vec<Cell> = (0..a.div_ceil(group) * wide).map(empty).collect();
    for one in places.cells() {
        if let Some(cell) = cells.get_mut((one.a / group * wide + one.b / group) as usize) {
            cell.keys += one.keys;
            cell.weight = cell.weight.saturating_add(one.weight);
        }
    }
    cells.retain(|cell| cell.keys > 0);
    cells
}

/// The share that lines up by chance, as a function of topic B's partition count.
fn chance(places: &Places) -> Sliced<impl Fn(u32) -> Option<f64>> {
    static COLLISION: Job<[Written; 2], Search> = Job::new(1);
    let Places { scenario, budget, .. } = *places;
    let (rows, is_counted) = (places.rows, scenario.data.counted().is_some());
    let formats = [scenario.a.written(), scenario.b.written()];
    let same_bytes = formats[0] == formats[1] && (rows.columns().len() < 2 || is_counted);
    // Two formats may write the same bytes for some of the keys, and then neither chance applies.
    let collides = |key: Placed| !key.left_out && formats[0].bytes(key.key) == formats[1].bytes(key.key_b);
    let matches = |row| places.get(row as u32).is_some_and(collides);
    let is_mixed = !same_bytes
        && (is_counted || COLLISION.find((rows.cache(), formats.clone()), budget, rows.len(), &matches)?.is_some());
    Ok(move |count| {
        let (a, b, count) = (&scenario.a, &scenario.b, partitions(count));
        let same_ranges = a.ranges(a.partitions).eq(b.ranges(count));
        chance_between((a.partitioner(), a.partitions), (b.partitioner(), count), same_bytes)
            .filter(|_| !is_mixed && same_ranges)
    })
}

/// From 1 to the larger of 16 and twice the count of topic A, at most 128; and today's count.
pub(super) fn counts(scenario: &Scenario) -> Vec<u32> {
    let today = scenario.b.partitions.get();
    let last = scenario.a.partitions.get().saturating_mul(2).clamp(MIN_COUNTS, MAX_COUNTS);
    (1..=last).chain((today > last).then_some(today)).collect()
}

/// What each of them would give.
pub(super) fn by_count(places: &Places) -> Sliced<Vec<CountRow>> {
    let scenario = places.scenario;
    let (counts, chance) = (counts(scenario), chance(places)?);
    let sums = places.at_counts(TopicId::B, &counts)?;
    let all = places.alignment();
    let row = |(count, (keys, together)): (u32, (u32, u64))| CountRow {
        count,
        keys,
        share_keys: share(keys.into(), all.keys),
        share_weight: share(together, all.weight),
        chance: chance(count),
    };
    Ok(counts.into_iter().zip(sums).map(row).collect())
}
