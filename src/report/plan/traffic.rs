//! A topic's keys, hashed once, and the load that they put on any number of partitions.
//!
//! A key's *weight* is its traffic. The heaviest keys are *ranked*: tracked individually, and addressed by their position from 0.
//! A key is *hot* if it has more than the mean weight of a partition.
//! Salting splits each hot key into `hot_key_buckets` keys, its *buckets*; 0 splits none.
//!
//! A key has a *fixed partition* if the producer always sends it to the same one. Otherwise it is usually *spread* evenly, at random or
//! round-robin. A key's placement is `None` if the topic's key format (its serializer) *rejects* the key.

use alloc::{rc::Rc, vec::Vec};
use core::ops::Range;

use crate::{
    cache::{Budget, Resumable},
    judge::keys::exceeds_mean,
    partitioner::{PartitionCount, Placement},
    report::residues,
    scenario::{self, Table, Topic, Weight, hashed::Hashed, keyed},
};

/// Number of heaviest keys that are tracked individually. It covers all hot keys, since there are fewer of them than partitions.
const MAX_RANKED_KEYS: usize = 10_000;
/// The only column of a table of keys.
pub(super) const KEY_COLUMN: usize = 0;
/// A pass that sums the keys by partition gets through this many keys per unit of budget.
const SUMMED_KEYS_PER_UNIT: usize = 8;
/// Weights are scaled down until their total is below this. A topic's null share of up to 99% can multiply the total by 100, and that must
/// still fit in 64 bits.
const MAX_TOTAL_WEIGHT: f64 = 1e17;

/// The keys of a topic before any salt on hot keys: which keys are hot depends on the partition count.
///
/// Weights are in thousandths of the input's unit, unless their total is so large that they are scaled down by `shift`.
/// A `Traffic` is stored in the cache of the table of keys, so it must not hold a reference to that table.
pub(super) struct Traffic {
    pub topic: Topic,
    hashed: Rc<Hashed>,
    /// Hash and weight of the keys whose partition is `hash % count`.
    modular: Vec<(u32, u64)>,
    /// Row and weight of the other keys that have a fixed partition.
    non_modular: Vec<(u32, u64)>,
    /// The ranked keys and their weights. A key's row in this table is its rank.
    ranked: Table,
    /// For each rank, the key's row in the source table and in `hashed`.
    ranked_rows: Vec<u32>,
    totals: WeightTotals,
    /// Weights are shifted right by this, to stay below [`MAX_TOTAL_WEIGHT`].
    shift: u32,
    /// The rows that [`resume`](Self::resume) has yet to add.
    remaining: Range<usize>,
}

#[derive(Default)]
struct WeightTotals {
    /// The weight of all non-null keys, including those that the key format rejects.
    non_null: u64,
    /// The weight of the keys that the key format accepts.
    accepted: u64,
    /// The weight of the keys that the client spreads evenly.
    spread: u64,
    /// The weight of the rows with a null key.
    null: u64,
    /// The sum of the squared weights of the keys that have a fixed partition. It gives the variance of a partition's load.
    squares: f64,
}

/// The load at one partition count.
pub(super) struct Load {
    /// The weight per partition of the records with a fixed partition.
    pub by_partition: Vec<u64>,
    /// Their sum.
    pub fixed_weight: u64,
    /// The weight that the client spreads evenly, such as null keys.
    pub spread_weight: u64,
    /// The weight of the null keys if the client sends them all to one partition.
    pub fixed_null_weight: u64,
    /// Whether the key format rejects a salted key.
    pub rejects_salt: bool,
    /// The number of keys that are salted, which are the heaviest ones.
    pub salted_keys: usize,
    /// The weights of those of their buckets that have a fixed partition, by the key's rank. A key's first bucket is its largest.
    bucket_weights: Vec<u64>,
}

/// The parts of a load that cannot be split between partitions: keys, salt buckets, and null keys that all go to one.
pub(super) struct UnsplittableWeights {
    /// The weights of the salt buckets, the heaviest unsalted keys and the null keys.
    pub heavy: Vec<u64>,
    /// The sum of the squared weights of all other keys.
    pub light_squares: f64,
}

/// The heaviest part of a load that cannot be split between partitions.
pub(super) struct Heaviest<'a> {
    /// Its key before salting; `None` for null keys.
    pub key: Option<&'a [u8]>,
    /// The placement of that key.
    pub placement: Option<Placement>,
    pub weight: u64,
}

/// A change of the partition count.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Resize {
    pub old_count: u32,
    pub new_count: u32,
    /// The number of buckets per hot key, which is the same before and after.
    pub hot_key_buckets: u32,
}

/// The effect of changing the partition count. The buckets of a salted key count as keys.
#[derive(Clone, Copy)]
pub(super) struct Moved {
    /// The number of `keys` whose partition changes.
    pub moved_keys: u32,
    pub keys: u32,
}

impl Load {
    /// The share of all records that a weight amounts to.
    pub fn share(&self, weight: u64) -> f64 {
        weight as f64 / self.total_weight()
    }

    /// The share of all records in a partition whose keys have this weight, including its part of the spread records.
    pub fn partition_share(&self, weight: u64) -> f64 {
        self.share_of_partitions(weight, 1)
    }

    /// The share of all records that the client spreads evenly.
    pub fn spread_share(&self) -> f64 {
        self.spread_weight_in(self.by_partition.len() as u32) / self.total_weight()
    }

    /// The share of all records that each partition gets from those that the client spreads evenly.
    pub fn spread_share_per_partition(&self) -> f64 {
        self.spread_weight_in(1) / self.total_weight()
    }

    /// The share of all records in a number of partitions whose keys have this weight, including their part of the spread records.
    pub fn share_of_partitions(&self, weight: u64, partition_count: u32) -> f64 {
        (weight as f64 + self.spread_weight_in(partition_count)) / self.total_weight()
    }

    /// The part of the spread weight that this many partitions get.
    fn spread_weight_in(&self, partition_count: u32) -> f64 {
        self.spread_weight as f64 * f64::from(partition_count) / self.by_partition.len() as f64
    }

    fn total_weight(&self) -> f64 {
        (self.fixed_weight + self.spread_weight) as f64
    }
}

/// The weights of a [`Load`] while it is being built.
struct Tally {
    by_partition: Vec<u64>,
    spread: u64,
}

impl Tally {
    /// Adds a weight, or removes a negative one. Keys that are rejected, or whose partition is unknown, count nowhere.
    fn add(&mut self, placement: Option<Placement>, weight: i64) {
        let sum = match placement {
            Some(Placement::At(partition)) => self.by_partition.get_mut(partition as usize),
            Some(placement) if placement.is_spread() => Some(&mut self.spread),
            _ => None,
        };
        if let Some(sum) = sum {
            *sum = sum.saturating_add_signed(weight);
        }
    }
}

impl Traffic {
    /// Starts without any key. Call [`resume`](Self::resume) with the same table until it succeeds.
    pub fn new(keys: &Table, topic: Topic, hashed: Rc<Hashed>) -> Self {
        let total: f64 = (0..keys.len()).map(|row| keys.weight(row).thousandths() as f64).sum();
        let excess_factor = (total / MAX_TOTAL_WEIGHT) as u64;
        // The bit length of the factor, so that 2 to this power exceeds it. It is 0 if the total is already below the limit.
        let shift = excess_factor.bit_width();
        let unnamed_key_column = "";
        Self {
            topic,
            hashed,
            modular: Vec::with_capacity(keys.len()),
            non_modular: Vec::new(),
            ranked: Table::new([unnamed_key_column]),
            ranked_rows: Vec::new(),
            totals: WeightTotals::default(),
            shift,
            remaining: 0..keys.len(),
        }
    }

    /// Adds the remaining rows, and then ranks the heaviest keys. `?` pauses when the budget runs out. Do not call it after it succeeds.
    pub fn resume(&mut self, keys: &Table, budget: &Budget) -> Resumable<()> {
        let heaviest_first = keys.sort(budget)?;
        self.add_remaining_rows(keys, budget)?;
        for &row in heaviest_first.iter().filter(|row| self.hashed.has_key(**row as usize)).take(MAX_RANKED_KEYS) {
            let weight = Weight::from_thousandths(self.scaled_weight(keys, row as usize));
            self.ranked.push([keys.cell(row as usize, KEY_COLUMN)], weight);
            self.ranked_rows.push(row);
        }
        Ok(())
    }

    /// Adds as many rows as the budget allows, and pauses if any remain.
    fn add_remaining_rows(&mut self, keys: &Table, budget: &Budget) -> Resumable<()> {
        const COST_PER_ROW: usize = 1;
        let mut remaining = self.remaining.clone();
        let result = budget.scan(&mut remaining, COST_PER_ROW, |rows| {
            for row in rows {
                self.add_row(row, self.scaled_weight(keys, row));
            }
        });
        self.remaining = remaining;
        result
    }

    fn scaled_weight(&self, keys: &Table, row: usize) -> u64 {
        keys.weight(row).thousandths() >> self.shift
    }

    fn add_row(&mut self, row: usize, weight: u64) {
        if !self.hashed.has_key(row) {
            self.totals.null += weight;
            return;
        }
        self.totals.non_null += weight;
        let is_rejected = self.hashed.is_rejected(row);
        if !is_rejected {
            self.totals.accepted += weight;
        }
        if let Some(hash) = self.modular_hash(row) {
            self.modular.push((hash, weight));
            self.totals.squares += weight as f64 * weight as f64;
            return;
        }
        let placement = self.row_placement(row, self.topic.partitions);
        if is_fixed(placement) {
            self.non_modular.push((row as u32, weight));
            self.totals.squares += weight as f64 * weight as f64;
        } else if placement.is_some_and(Placement::is_spread) {
            self.totals.spread += weight;
        }
    }

    /// The hash of a row's key; `None` unless its partition is `hash % count`.
    fn modular_hash(&self, row: usize) -> Option<u32> {
        self.hashed.dividend(row)
    }

    /// The number of keys that have a fixed partition.
    pub fn fixed_key_count(&self) -> usize {
        self.modular.len() + self.non_modular.len()
    }

    /// The budget for one pass over the keys, as in [`load`](Self::load).
    pub fn one_pass_cost(&self) -> usize {
        self.fixed_key_count() / SUMMED_KEYS_PER_UNIT
    }

    /// The budget for work that places every key at two partition counts, such as [`moved`](Self::moved).
    pub fn two_pass_cost(&self) -> usize {
        2 * self.fixed_key_count() / SUMMED_KEYS_PER_UNIT
    }

    /// The number of keys that have to be placed again at every count.
    pub fn non_modular_key_count(&self) -> usize {
        self.non_modular.len()
    }

    /// Whether the key format rejects some of the keys.
    pub fn rejects_keys(&self) -> bool {
        self.totals.accepted < self.totals.non_null
    }

    /// The weights of the `modular` keys, summed by `hash % modulus`.
    pub fn histogram(&self, modulus: u32) -> Vec<u64> {
        residues::histogram(&self.modular, modulus)
    }

    /// The load with hot keys salted into `hot_key_buckets` buckets.
    pub fn load(&self, count: u32, hot_key_buckets: u32) -> Load {
        self.load_from_histogram(self.histogram(count), hot_key_buckets)
    }

    /// Turns a [histogram](Self::histogram) with one entry per partition into a load, by adding the other keys, the salt and the null keys.
    pub fn load_from_histogram(&self, histogram: Vec<u64>, hot_key_buckets: u32) -> Load {
        let count = scenario::partitions(histogram.len() as u32);
        let mut tally = Tally { by_partition: histogram, spread: self.totals.spread };
        for &(row, weight) in &self.non_modular {
            tally.add(self.row_placement(row as usize, count), weight as i64);
        }

        // Move the weight of each salted key to its buckets. The key format may accept the key but not a bucket, or the reverse.
        let salted_keys = self.salted_key_count(count, hot_key_buckets);
        let mut accepted_weight = self.totals.accepted;
        let mut bucket_weights = Vec::new();
        let mut rejects_salt = false;
        for rank in 0..salted_keys {
            let placement = self.placement_at_rank(rank, count);
            let weight = self.weight_at_rank(rank);
            tally.add(placement, -(weight as i64));
            if placement.is_some() {
                accepted_weight -= weight;
            }
            for (placement, weight) in self.buckets(rank, count, hot_key_buckets) {
                tally.add(placement, weight as i64);
                match placement {
                    Some(_) => accepted_weight += weight,
                    None => rejects_salt = true,
                }
                if is_fixed(placement) {
                    bucket_weights.push(weight);
                }
            }
        }

        // The null keys of the input, plus those that the topic's `null_share` setting adds: a percentage of all its records.
        let null_weight = self.totals.null + self.topic.null_weight(accepted_weight);
        let null_placement = Some(self.place(None, count));
        tally.add(null_placement, null_weight as i64);
        let fixed_weight = tally.by_partition.iter().sum();
        Load {
            by_partition: tally.by_partition,
            fixed_weight,
            // Without any fixed partition, the plan assumes that all records are spread. Shares are relative to the total weight, so any
            // spread weight above 0 says that, and it avoids a division by 0.
            spread_weight: if fixed_weight == 0 { tally.spread.max(1) } else { tally.spread },
            fixed_null_weight: if is_fixed(null_placement) { null_weight } else { 0 },
            rejects_salt,
            salted_keys,
            bucket_weights,
        }
    }

    /// The placement of a serialized key, or of the null key.
    fn place(&self, key: Option<&[u8]>, count: PartitionCount) -> Placement {
        // `shards` matters only for a Kinesis stream with unequal hash ranges. Otherwise this just runs the partitioner.
        self.topic.shards.place(self.topic.partitioner(), key, count)
    }

    /// The placement of a row's key; `None` if it is null or the key format rejects it.
    fn row_placement(&self, row: usize, count: PartitionCount) -> Option<Placement> {
        self.hashed.placement(row, count)
    }

    /// The placement of the key with this rank; `None` if the key format rejects it.
    fn placement_at_rank(&self, rank: usize, count: PartitionCount) -> Option<Placement> {
        self.row_placement(*self.ranked_rows.get(rank)? as usize, count)
    }

    /// Whether the key with this rank has a fixed partition.
    fn has_fixed_partition(&self, rank: usize) -> bool {
        const ANY_COUNT: PartitionCount = PartitionCount::ONE;
        is_fixed(self.placement_at_rank(rank, ANY_COUNT))
    }

    fn weight_at_rank(&self, rank: usize) -> u64 {
        self.ranked.weight(rank).thousandths()
    }

    /// The number of keys that are salted at a partition count. They have the first ranks.
    fn salted_key_count(&self, count: PartitionCount, hot_key_buckets: u32) -> usize {
        if hot_key_buckets < 2 {
            return 0;
        }
        self.ranked
            .rows()
            .take_while(|(_, weight)| exceeds_mean(weight.thousandths(), self.totals.non_null, count.get()))
            .count()
    }

    /// The placement and weight of each salt bucket of the key with this rank. A bucket that the key format rejects has no placement.
    fn buckets(&self, rank: usize, count: PartitionCount, hot_key_buckets: u32) -> Vec<(Option<Placement>, u64)> {
        let serializer = self.topic.serializer();
        let key = self.ranked.cell(rank, KEY_COLUMN).unwrap_or_default();
        let mut buckets = Vec::new();
        keyed::each_bucket(key, self.ranked.weight(rank), hot_key_buckets, |salted_key, weight| {
            let placement = serializer.bytes(salted_key).ok().map(|bytes| self.place(Some(&bytes), count));
            buckets.push((placement, weight.thousandths()));
        });
        buckets
    }

    /// Divides the keys of a load into those that are listed (`heavy`), and the rest, of which only the squared weights are summed.
    ///
    /// The list has all salt buckets, the heaviest `max_unsalted` unsalted keys, and the null keys.
    pub fn unsplittable_weights(&self, load: &Load, max_unsalted: usize) -> UnsplittableWeights {
        let mut heavy = load.bucket_weights.clone();
        // Start with all keys, and subtract the listed ones.
        let mut light_squares = self.totals.squares;
        for rank in 0..self.ranked.len().min(load.salted_keys + max_unsalted) {
            if self.has_fixed_partition(rank) {
                let weight = self.weight_at_rank(rank);
                light_squares -= weight as f64 * weight as f64;
                // A salted key is already there, as its buckets.
                if rank >= load.salted_keys {
                    heavy.push(weight);
                }
            }
        }
        heavy.push(load.fixed_null_weight);
        // Rounding errors can leave the difference below 0.
        UnsplittableWeights { heavy, light_squares: light_squares.max(0.0) }
    }

    /// The heaviest of the null keys in one partition, the salt buckets and the unsalted keys. A tie goes to the first of those.
    pub fn heaviest(&self, load: &Load) -> Heaviest<'_> {
        let count = scenario::partitions(load.by_partition.len() as u32);
        let mut heaviest =
            Heaviest { key: None, placement: Some(self.place(None, count)), weight: load.fixed_null_weight };
        let mut consider = |rank: usize, weight: u64| {
            if weight > heaviest.weight {
                heaviest = Heaviest {
                    key: self.ranked.cell(rank, KEY_COLUMN),
                    placement: self.placement_at_rank(rank, count),
                    weight,
                };
            }
        };
        if let Some(&bucket_weight) = load.bucket_weights.first() {
            // Buckets divide a key's weight evenly, so the first is taken as the heaviest. It belongs to rank 0, unless no bucket of
            // that key has a fixed partition.
            consider(0, bucket_weight);
        }
        if let Some(rank) = (load.salted_keys..self.ranked.len()).find(|rank| self.has_fixed_partition(*rank)) {
            consider(rank, self.weight_at_rank(rank));
        }
        heaviest
    }

    /// Counts the keys that move when the partition count changes.
    ///
    /// A key that is salted before the change is compared bucket by bucket, even if fewer partitions would no longer make it hot.
    pub fn moved(&self, resize: Resize) -> Moved {
        let Resize { old_count, new_count, hot_key_buckets } = resize;
        let mut keys = self.fixed_key_count();
        let mut moved = self.moved_without_salt(old_count, new_count);

        // Both totals treat every key as unsalted. Replace the contribution of each key that is salted before or after.
        // The larger partition count has the most hot keys.
        let larger_count = scenario::partitions(old_count.max(new_count));
        let [old_count, new_count] = [old_count, new_count].map(scenario::partitions);
        let salted_before = self.salted_key_count(old_count, hot_key_buckets);
        let salted_before_or_after = self.salted_key_count(larger_count, hot_key_buckets);
        for rank in 0..salted_before_or_after {
            let old_placement = self.placement_at_rank(rank, old_count);
            if !is_fixed(old_placement) {
                continue;
            }
            let was_counted_as_moved = old_placement != self.placement_at_rank(rank, new_count);
            moved -= usize::from(was_counted_as_moved);
            if rank < salted_before {
                // The key is already salted, so its buckets are counted in its place.
                let old_buckets = self.buckets(rank, old_count, hot_key_buckets);
                let new_buckets = self.buckets(rank, new_count, hot_key_buckets);
                moved += old_buckets.iter().zip(&new_buckets).filter(|(old, new)| old != new).count();
                keys += hot_key_buckets as usize - 1;
            } else {
                // The key becomes hot and is split into buckets, which counts as one move.
                moved += 1;
            }
        }
        Moved { moved_keys: moved as u32, keys: keys as u32 }
    }

    /// The number of keys whose partition would differ between two partition counts if no hot key were salted.
    fn moved_without_salt(&self, old_count: u32, new_count: u32) -> usize {
        let partition = |row: u32, count| self.hashed.partition_of(row as usize, scenario::partitions(count));
        let modular = self.modular.iter().filter(|(hash, _)| hash % old_count != hash % new_count);
        let non_modular =
            self.non_modular.iter().filter(|(row, _)| partition(*row, old_count) != partition(*row, new_count));
        modular.count() + non_modular.count()
    }
}

/// Whether a placement is one known partition.
fn is_fixed(placement: Option<Placement>) -> bool {
    matches!(placement, Some(Placement::At(_)))
}
