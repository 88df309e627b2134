//! The resumable job that groups the rows by their pair of partitions in topics A and B.
//!
//! With few pairs, each row is added to its entry in a dense table of all pairs. With many, that table would be too large, so the rows are
//! sorted by pair and each run of equal pairs is summed.
//!
//! A key has no *fixed* partition if the key does not determine it, as with a round-robin partitioner. Such keys are grouped too, under one
//! extra *index* after the topic's partitions: with 6 partitions, indices 0 to 5 are those partitions, and 6 is "not fixed".
//!
//! A *weight* is a key's traffic, in thousandths. A key is *skipped* if the key format of either topic rejects it.

use alloc::{sync::Arc, vec::Vec};
use core::{mem::take, ops::Range};

use super::{Placements, RowState};
use crate::{cache::Resumable, order::Sorting, partitioner::Placement};

/// A dense table may always have this many entries. A larger one is used only if there are at least as many rows as entries.
const SMALL_TABLE_PAIRS: usize = 4_096;

/// The totals of the keys that share one partition in topic A and one in topic B. Skipped keys are excluded.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct PairTotals {
    /// The partition in topic A, if it is fixed.
    pub(crate) a: Option<u32>,
    /// The partition in topic B, if it is fixed.
    pub(crate) b: Option<u32>,
    /// The number of keys, at least 1.
    pub(crate) keys: u64,
    /// Their total weight, in thousandths.
    pub(crate) weight: u64,
    /// The row and weight of the heaviest key; the first one in a tie.
    pub(crate) heaviest: (u32, u64),
}

impl PairTotals {
    /// Empty totals for a pair of indices, given the partition counts of both topics.
    fn new([a, b]: [u32; 2], [count_a, count_b]: [u32; 2]) -> Self {
        Self { a: (a < count_a).then_some(a), b: (b < count_b).then_some(b), keys: 0, weight: 0, heaviest: (0, 0) }
    }

    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    fn add(&mut self, row: usize, weight: u64) {
        let (_, max_weight) = self.heaviest;
        if self.keys == 0 || weight > max_weight {
            self.heaviest = (row as u32, weight);
        }
        self.keys += 1;
        self.weight = self.weight.saturating_add(weight);
    }
}

/// The state of the job. Its public fields are the results, which are complete once [`resume`](Self::resume) has returned `Ok`.
#[derive(Default)]
pub(super) struct Aggregation {
    /// The totals of each pair that has keys, sorted by the partition in topic A, then in B.
    pub pair_totals: Arc<Vec<PairTotals>>,
    /// The number of rows with a key, including `skipped_keys`.
    pub keys: u32,
    /// The number of keys that a key format rejects.
    pub skipped_keys: u32,
    /// The first row whose key is null in both topics.
    pub first_null_row: Option<usize>,
    /// The weight of all `pair_totals`.
    pub total_weight: u64,
    /// For each topic, the weight of the keys that its client spreads evenly instead of hashing them.
    pub spread_weight: [u64; 2],
    /// The totals so far: the dense table in row-major order or, with `sorted_rows`, the pairs that have occurred.
    partial_totals: Vec<PairTotals>,
    /// The sort of the rows by pair, while it is in progress.
    sorting: Option<Sorting>,
    /// The result of `sorting`; `None` if the dense table is used.
    sorted_rows: Option<Vec<u32>>,
    /// The pair of the previous row in `sorted_rows`.
    previous_pair: Option<[u32; 2]>,
    /// What has yet to be added: positions in `sorted_rows`, or else indices of the scenario's rows.
    remaining: Range<usize>,
}

impl Aggregation {
    /// Chooses between the dense table and sorting.
    pub fn new(placements: &Placements) -> Resumable<Self> {
        let counts @ [count_a, count_b] = placements.topics.map(|topic| topic.partitions.get());
        let rows = 0..placements.rows.len();
        // Each topic has one more index, for the keys without a fixed partition.
        let width = count_b as usize + 1;
        let pairs = (count_a as usize + 1) * width;
        if pairs <= rows.len().max(SMALL_TABLE_PAIRS) {
            let empty_entry = |entry: usize| PairTotals::new([(entry / width) as u32, (entry % width) as u32], counts);
            return Ok(Self {
                partial_totals: (0..pairs).map(empty_entry).collect(),
                remaining: rows,
                ..Self::default()
            });
        }
        placements.budget.spend(rows.len())?;
        // By the partition in topic A, then in B. A partition that is not fixed is `u32::MAX`, so it follows the fixed ones.
        // Rows without partitions go last.
        let sort_key = |row| match placements.state(row) {
            RowState::Partitions([a, b]) => u64::from(a) << 32 | u64::from(b),
            RowState::NullKey | RowState::Skipped => u64::MAX,
        };
        let sorting = Sorting::ascending(rows.clone().map(sort_key));
        Ok(Self { sorting: Some(sorting), remaining: rows, ..Self::default() })
    }

    /// Continues the work. Each `?` pauses it when the budget runs out, and the next call continues from there.
    ///
    /// It must not be called again after it has returned `Ok`, which would empty the results. The job's cache ensures that.
    pub fn resume(&mut self, placements: &Placements) -> Resumable<()> {
        const COST_PER_ROW: usize = 1;
        if let Some(sorting) = &mut self.sorting {
            // Each step is one pass of a radix sort over all rows, and returns `true` if it was the last.
            let sort_step = || sorting.go_on();
            placements.budget.repeat(placements.rows.len(), sort_step)?;
            self.sorted_rows = self.sorting.take().map(Sorting::order);
        }
        // `scan` advances a copy of the range, because the closure borrows all of `self`. The closure advances the original.
        let mut remaining = self.remaining.clone();
        placements.budget.scan(&mut remaining, COST_PER_ROW, |positions| {
            self.remaining.start = positions.end;
            self.add_rows(placements, positions);
        })?;
        self.partial_totals.retain(|pair| pair.keys > 0);
        self.total_weight = self.partial_totals.iter().fold(0, |sum, pair| sum.saturating_add(pair.weight));
        self.pair_totals = Arc::new(take(&mut self.partial_totals));
        // The finished state stays in the cache, so free what only the work needed.
        self.sorted_rows = None;
        Ok(())
    }

    /// Adds a slice of [`Self::remaining`] to the totals.
    fn add_rows(&mut self, placements: &Placements, positions: Range<usize>) {
        let counts @ [count_a, count_b] = placements.topics.map(|topic| topic.partitions.get());
        let width = count_b as usize + 1;
        for position in positions {
            let row = match &self.sorted_rows {
                // Every position is in range. The fallback only avoids a panic path.
                Some(sorted_rows) => sorted_rows.get(position).map_or(position, |&row| row as usize),
                None => position,
            };
            let state = placements.state(row);
            self.keys += u32::from(state != RowState::NullKey);
            let [a, b] = match state {
                // Converts partitions to indices: one that is not fixed is `u32::MAX`, so `min` gives it the extra index.
                RowState::Partitions([a, b]) => [a.min(count_a), b.min(count_b)],
                RowState::Skipped => {
                    self.skipped_keys += 1;
                    continue;
                }
                RowState::NullKey => {
                    self.first_null_row = Some(self.first_null_row.map_or(row, |first| first.min(row)));
                    continue;
                }
            };
            let weight = placements.rows.weight(row).thousandths();
            let lacks_fixed_partition = a == count_a || b == count_b;
            if lacks_fixed_partition {
                self.add_spread_weight(placements, row, weight);
            }
            let totals = if self.sorted_rows.is_some() {
                let starts_new_pair = self.previous_pair.replace([a, b]) != Some([a, b]);
                if starts_new_pair {
                    self.partial_totals.push(PairTotals::new([a, b], counts));
                }
                self.partial_totals.last_mut()
            } else {
                self.partial_totals.get_mut(a as usize * width + b as usize)
            };
            if let Some(totals) = totals {
                totals.add(row, weight);
            }
        }
    }

    /// Adds a row's weight to the total of each topic whose client spreads its key evenly over the partitions.
    fn add_spread_weight(&mut self, placements: &Placements, row: usize, weight: u64) {
        for (topic, total) in self.spread_weight.iter_mut().enumerate() {
            let placement = placements.hashed[topic].placement(row, placements.topics[topic].partitions);
            if placement.is_some_and(Placement::is_spread) {
                *total = total.saturating_add(weight);
            }
        }
    }
}
