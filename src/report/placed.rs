//! The partition of every key in topics A and B, the two topics that a report compares.
//!
//! [`Placements`] reads the scenario's table of keys, in which a row is a key with its *weight* (its traffic, in thousandths). The keys'
//! hashes are cached with the table, so a partition costs one division and is not stored.
//!
//! - A key's partition is *fixed* if the key determines it, which it does not with a round-robin partitioner, for example.
//! - A key *matches* if it has the same partition number in both topics.
//! - A key is *skipped* in both topics if the key format (serializer) of either one rejects it.
//!
//! Passes over all rows are cached [`Job`]s: `?` on one pauses the evaluation when the [`Budget`] runs out, and the next call resumes it.

use alloc::{rc::Rc, sync::Arc, vec::Vec};

use crate::{
    cache::{Budget, Job, Resumable, Search},
    copartition::{Alignment, Cell},
    partitioner::{Divisor, PartitionCount, Placement},
    report::kind::PlacementKind,
    scenario::{
        Scenario, Table, Topic,
        hashed::{Hashed, Hashing},
    },
};

mod aggregate;
mod candidate_counts;
mod ranked;
mod rejected;

use aggregate::Aggregation;
pub(crate) use aggregate::PairTotals;
pub(crate) use ranked::{DistinctKeys, Ranked};

/// The table column with topic A's keys.
pub(super) const KEY_COLUMN_A: usize = 0;

/// The table column with topic B's keys. It has its own only if the topics have different key columns or salts.
pub(super) fn key_column_b(rows: &Table) -> usize {
    if rows.has_key_per_topic() { 1 } else { KEY_COLUMN_A }
}

/// A row of the table: a key with its partitions in topics A and B.
#[derive(Clone, Copy)]
pub(crate) struct Placed<'a> {
    /// The row's index in the table.
    pub(crate) id: u32,
    /// The key in topic A before serialization. If that is null, the key in topic B.
    pub(crate) key: &'a [u8],
    /// The key in topic B before serialization. If that is null, the key in topic A.
    pub(crate) key_b: &'a [u8],
    /// The key's traffic, in thousandths.
    pub(crate) weight: u64,
    /// Whether the key is skipped because the key format of topic A or B rejects it.
    pub(super) is_skipped: bool,
    pub(crate) a: Side,
    pub(crate) b: Side,
}

/// A key's placement in one topic.
#[derive(Clone, Copy)]
pub(crate) struct Side {
    /// How the producer chooses the partition, or why it cannot.
    placement: Placement,
    /// The partition, if the key is not null and has a fixed one. Use it for joins and consumers, since a null key is never joined.
    pub(crate) partition: Option<u32>,
}

impl Side {
    /// The partition to display. Unlike the field `partition`, it includes the fixed partition of a null key.
    pub(crate) fn displayed_partition(&self) -> Option<u32> {
        fixed_partition(self.placement)
    }
}

impl Placed<'_> {
    pub(crate) fn is_skipped(&self) -> bool {
        self.is_skipped
    }

    /// Whether the key has the same partition number in both topics; `None` unless both are fixed.
    pub(crate) fn is_match(&self) -> Option<bool> {
        Some(self.a.partition? == self.b.partition?)
    }

    /// The [`PlacementKind`] id for `side`, which is `self.a` or `self.b`.
    pub(crate) fn placement_kind(&self, side: &Side) -> PlacementKind {
        if self.is_skipped() { PlacementKind::Skipped } else { side.placement.into() }
    }
}

/// The partition of a fixed placement; `None` for any other.
pub(crate) const fn fixed_partition(placement: Placement) -> Option<u32> {
    match placement {
        Placement::At(partition) => Some(partition),
        _ => None,
    }
}

/// A compact form of [`Placed`], for the loops that visit every row of a large table.
#[derive(Clone, Copy, PartialEq)]
enum RowState {
    /// The key is null in both topics.
    NullKey,
    /// The key format of topic A or B rejects the key.
    Skipped,
    /// The partitions in topics A and B. One that is not fixed is `u32::MAX`, which sorts after all real partitions.
    ///
    /// Two such values are equal, although the key does not match.
    Partitions([u32; 2]),
}

/// The partitions of a scenario's keys. Arrays of two are for topics A and B.
pub(crate) struct Placements<'a> {
    pub(crate) scenario: &'a Scenario,
    pub(crate) budget: &'a Budget,
    /// The table of keys; see [`KEY_COLUMN_A`] and [`key_column_b`].
    pub(crate) rows: &'a Table,
    topics: [&'a Topic; 2],
    divisors: [Divisor; 2],
    /// Each topic's hashes of the keys, or the reasons why it has none.
    pub(crate) hashed: [Rc<Hashed>; 2],
    /// How each producer places a record with a null key.
    null_placement: [Placement; 2],
    /// The totals of each pair of partitions that has keys, sorted by the partition in A, then in B.
    ///
    /// It includes pairs in which a partition is not fixed, which sort last. [`Self::cells`] omits those.
    pub(crate) pair_totals: Arc<Vec<PairTotals>>,
    /// The number of rows with a key.
    pub(crate) keys: u32,
    /// The number of `keys` that are skipped because a key format rejects them.
    skipped_keys: u32,
    /// The first row whose key is null in both topics.
    pub(crate) null_key_row: Option<usize>,
    /// The total weight of the keys that are not skipped.
    pub(crate) total_weight: u64,
    /// For each topic, the weight of the keys that its client spreads over the partitions instead of hashing them.
    pub(crate) spread: [u64; 2],
    /// The row of the key that the user selected.
    pub(crate) pinned_row: Option<u32>,
}

/// The settings that decide every placement: for each topic, how its keys are serialized and hashed, and its partition count.
pub(crate) type Routing = [(Hashing, PartitionCount); 2];

/// The row of the key that the user selected; `None` if there is no selection, or it is not among the keys.
fn find_selected_row(scenario: &Scenario, budget: &Budget) -> Resumable<Option<u32>> {
    // Caches the row for the selected key's bytes.
    static SELECTED_ROW: Job<Vec<u8>, Search> = Job::with_cache_size(1);
    let Some(selected_key) = &scenario.view.pin else { return Ok(None) };
    let rows = &*scenario.rows;
    // A row's name is its key or, if the topics have different keys, both of them joined.
    let is_selected = |row| rows.name(row).as_deref() == Some(selected_key.as_slice());
    let row = SELECTED_ROW.find((rows.cache(), selected_key.clone()), budget, rows.len(), &is_selected)?;
    Ok(row.map(|row| row as u32))
}

impl<'a> Placements<'a> {
    /// Hashes the keys, ranks them by weight, and sums them by pair of partitions.
    pub(super) fn new(scenario: &'a Scenario, budget: &'a Budget) -> Resumable<Self> {
        // Caches the totals for each routing. The page shows up to three pairs of topics, and a preview.
        static AGGREGATE: Job<Routing, Aggregation> = Job::with_cache_size(4);
        let rows = &*scenario.rows;
        let topics = [&scenario.a, &scenario.b];
        let hashed =
            [rows.hashed(&scenario.a, KEY_COLUMN_A, budget)?, rows.hashed(&scenario.b, key_column_b(rows), budget)?];
        // This caches the order by weight. It moves no row, so row indices stay valid.
        rows.sort(budget)?;
        // The aggregation reads partitions through `Placements`, so the totals are filled in afterwards.
        let without_totals = Self {
            scenario,
            budget,
            rows,
            topics,
            divisors: topics.map(|topic| Divisor::new(topic.partitions)),
            hashed,
            null_placement: topics.map(|topic| topic.place(None)),
            pinned_row: find_selected_row(scenario, budget)?,
            pair_totals: Arc::default(),
            keys: 0,
            skipped_keys: 0,
            null_key_row: None,
            total_weight: 0,
            spread: [0; 2],
        };
        let totals = AGGREGATE.run(
            (rows.cache(), without_totals.routing()),
            budget,
            || Aggregation::new(&without_totals),
            |aggregation| aggregation.resume(&without_totals),
        )?;
        Ok(Self {
            pair_totals: Arc::clone(&totals.pair_totals),
            keys: totals.keys,
            skipped_keys: totals.skipped_keys,
            null_key_row: totals.first_null_row,
            total_weight: totals.total_weight,
            spread: totals.spread_weight,
            ..without_totals
        })
    }

    /// The cache key for results that depend on the partitions in both topics.
    pub(crate) fn routing(&self) -> Routing {
        [0, 1].map(|topic| (self.hashing(topic), self.topics[topic].partitions))
    }

    /// The settings with which the keys of a topic (0 for A, 1 for B) were serialized and hashed.
    fn hashing(&self, topic: usize) -> Hashing {
        self.hashed[topic].by.clone()
    }

    /// Whether topics A and B have the same key columns and salts, so that the table has one column for both.
    pub(super) fn topics_have_same_keys(&self) -> bool {
        !self.rows.has_key_per_topic()
    }

    /// The number of keys that a key format rejects.
    pub(crate) fn skipped_keys(&self) -> u32 {
        self.skipped_keys
    }

    /// The number of keys that are not skipped.
    pub(crate) fn accepted_keys(&self) -> u32 {
        self.keys - self.skipped_keys()
    }

    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    fn state(&self, row: usize) -> RowState {
        match (self.hashed[0].dividend(row), self.hashed[1].dividend(row)) {
            (Some(a), Some(b)) => RowState::Partitions([self.divisors[0].rest(a), self.divisors[1].rest(b)]),
            _ => self.state_without_dividends(row),
        }
    }

    fn state_without_dividends(&self, row: usize) -> RowState {
        let [a, b] = &self.hashed;
        if a.is_rejected(row) || b.is_rejected(row) {
            RowState::Skipped
        } else if !a.has_key(row) && !b.has_key(row) {
            RowState::NullKey
        } else {
            RowState::Partitions([
                a.partition_of(row, self.topics[0].partitions),
                b.partition_of(row, self.topics[1].partitions),
            ])
        }
    }

    /// A row with its partitions; `None` if its key is null in both topics.
    pub(crate) fn get(&self, row: u32) -> Option<Placed<'a>> {
        let index = row as usize;
        let rows = self.rows;
        let key_a = rows.cell(index, KEY_COLUMN_A);
        let column_b = key_column_b(rows);
        let key_b = if column_b == KEY_COLUMN_A { key_a } else { rows.cell(index, column_b) };
        let key = key_a.or(key_b)?;
        let is_skipped = self.hashed.iter().any(|hashed| hashed.is_rejected(index));
        let side = |topic: usize, key: Option<&[u8]>| {
            if is_skipped {
                return Side { placement: Placement::NotComputed, partition: None };
            }
            match self.hashed[topic].placement(index, self.topics[topic].partitions) {
                Some(placement) if key.is_some() => Side { placement, partition: fixed_partition(placement) },
                // The key is null in this topic only.
                _ => Side { placement: self.null_placement[topic], partition: None },
            }
        };
        Some(Placed {
            id: row,
            key,
            key_b: key_b.unwrap_or(key),
            weight: rows.weight(index).thousandths(),
            is_skipped,
            a: side(0, key_a),
            b: side(1, key_b),
        })
    }

    /// The first key in input order.
    pub(crate) fn first_in_input(&self) -> Option<Placed<'a>> {
        (0..self.rows.len() as u32).find_map(|row| self.get(row))
    }

    /// The key that the user selected.
    pub(crate) fn pinned(&self) -> Option<Placed<'a>> {
        self.get(self.pinned_row?)
    }

    /// The number and weight of the keys, and of those that match (`keys_together` and `weight_together`).
    ///
    /// Only keys with a fixed partition in both topics count.
    pub(crate) fn alignment(&self) -> Alignment {
        let mut sum = Alignment::default();
        for cell in self.cells() {
            sum.keys += cell.keys;
            sum.weight = sum.weight.saturating_add(cell.weight);
            if cell.a == cell.b {
                sum.keys_together += cell.keys;
                sum.weight_together = sum.weight_together.saturating_add(cell.weight);
            }
        }
        sum
    }

    /// The non-empty cells of the matrix of topic A's by topic B's partitions: the `pair_totals` in which both partitions are fixed.
    pub(crate) fn cells(&self) -> impl Iterator<Item = Cell> {
        self.pair_totals.iter().filter_map(|pair| {
            let (Some(a), Some(b)) = (pair.a, pair.b) else { return None };
            Some(Cell { a, b, keys: pair.keys, weight: pair.weight })
        })
    }
}
