//! Counts distinct byte strings, in order of first occurrence. It serves every input format.
//!
//! In a large table, nearly every step of a lookup misses the processor's cache. So keys are counted in batches: each step is taken for a
//! whole batch before the next, and the processor overlaps the loads.

mod hash;
mod index;

use alloc::vec::Vec;
use core::{hint::black_box, mem::take, ops::Range};

use super::carry::{Carry, Wire};
use crate::scenario::Weight;
use hash::{Hasher, same};
use index::Index;

/// The number of keys in a full batch.
const BATCH: usize = 64;

/// What a [`Counter`] keeps for each key. The result must not depend on the order of the merges.
pub(super) trait Tally: Copy {
    fn merge(&mut self, other: Self);
}

impl Tally for Weight {
    fn merge(&mut self, other: Self) {
        *self = self.plus(other);
    }
}

/// Keys with a value each, stored end to end.
#[derive(Clone, Debug, Default)]
pub(super) struct Entries<T> {
    pub bytes: Vec<u8>,
    /// Where each key ends in `bytes`.
    pub ends: Vec<u32>,
    pub values: Vec<T>,
}

impl<T: Copy> Entries<T> {
    /// Empty if there is no such row.
    #[inline]
    pub fn range(&self, row: usize) -> Range<usize> {
        let end = |row: usize| self.ends.get(row).map_or(0, |end| *end as usize);
        end(row.wrapping_sub(1))..end(row)
    }

    #[inline]
    pub fn key(&self, row: usize) -> &[u8] {
        self.bytes.get(self.range(row)).unwrap_or_default()
    }

    pub fn iter(&self) -> impl Iterator<Item = (&[u8], T)> {
        self.values.iter().enumerate().map(|(row, value)| (self.key(row), *value))
    }

    /// Adds a key. It starts with whatever was appended to `bytes` since the last one.
    #[inline]
    pub fn push(&mut self, key: &[u8], value: T) {
        self.bytes.extend_from_slice(key);
        self.ends.push(self.bytes.len() as u32);
        self.values.push(value);
    }

    pub fn truncate(&mut self, rows: usize) {
        self.ends.truncate(rows);
        self.values.truncate(rows);
        self.bytes.truncate(self.ends.last().map_or(0, |end| *end as usize));
    }
}

impl<T: Carry + Copy + Default> Carry for Entries<T> {
    fn carry(&mut self, wire: &mut impl Wire) {
        self.bytes.carry(wire);
        self.ends.carry(wire);
        self.values.carry(wire);
    }
}

/// The first row that has a key's hash, and the range of that row's key. Nearly always, the keys are the same.
#[derive(Clone, Copy, Default)]
struct Guess {
    /// Where the search in the index has ended.
    slot: usize,
    /// Out of range if no row has the hash.
    row: usize,
    start: usize,
    end: usize,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Counter<T> {
    distinct: Entries<T>,
    index: Index,
    hasher: Hasher,
}

impl<T: Tally + Default> Counter<T> {
    /// Seeds the hash function. It has no effect once there are keys.
    pub fn seed(&mut self, seed: u64) {
        if self.distinct.values.is_empty() {
            self.hasher = Hasher::new(seed);
        }
    }

    /// The distinct keys.
    pub const fn entries(&self) -> &Entries<T> {
        &self.distinct
    }

    pub fn add(&mut self, key: &[u8], value: T) {
        self.index.make_room(1);
        let hash = self.hasher.key(key);
        self.count_one(key, value, hash, self.index.home(hash));
    }

    /// Like [`add`](Self::add) for each of these rows, but faster.
    pub fn add_all(&mut self, entries: &Entries<T>, rows: Range<usize>) {
        let mut start = entries.range(rows.start).start;
        let batches = entries.ends[rows.clone()].chunks(BATCH).zip(entries.values[rows].chunks(BATCH));
        for (ends, values) in batches {
            let mut keys = [&[][..]; BATCH];
            for (key, end) in keys.iter_mut().zip(ends) {
                (*key, start) = (&entries.bytes[start..*end as usize], *end as usize);
            }
            self.count(&keys[..ends.len()], values);
        }
    }

    fn count(&mut self, keys: &[&[u8]], values: &[T]) {
        self.index.make_room(keys.len());
        let (hashes, guesses) = self.guess(keys);
        for (((key, value), hash), guess) in keys.iter().zip(values).zip(&hashes).zip(&guesses) {
            match (self.distinct.bytes.get(guess.start..guess.end), self.distinct.values.get_mut(guess.row)) {
                (Some(known), Some(sum)) if same(known, key) => sum.merge(*value),
                _ => self.count_one(key, *value, *hash, guess.slot),
            }
        }
    }

    /// Hashes at most [`BATCH`] keys, and loads all that their lookups will read into the processor's cache.
    fn guess(&self, keys: &[&[u8]]) -> ([u32; BATCH], [Guess; BATCH]) {
        let (mut hashes, mut all) = ([0; BATCH], [Guess::default(); BATCH]);
        for (hash, key) in hashes.iter_mut().zip(keys) {
            *hash = self.hasher.key(key);
        }
        self.index.prefetch(&hashes[..keys.len()]);
        let guesses = &mut all[..keys.len()];
        for (guess, hash) in guesses.iter_mut().zip(&hashes) {
            let (slot, row) = self.index.probe(self.index.home(*hash), *hash, |_| true);
            (guess.slot, guess.row) = (slot, row.unwrap_or(usize::MAX));
        }
        for guess in &mut *guesses {
            Range { start: guess.start, end: guess.end } = self.distinct.range(guess.row);
        }
        let Entries { bytes, values, .. } = &self.distinct;
        let byte = |at: usize| bytes.get(at).copied().unwrap_or_default();
        for &Guess { row, start, end, .. } in &*guesses {
            black_box((byte(start), byte(end.wrapping_sub(1)), values.get(row).copied().unwrap_or_default()));
        }
        (hashes, all)
    }

    #[inline]
    fn count_one(&mut self, key: &[u8], value: T, hash: u32, slot: usize) {
        let distinct = &mut self.distinct;
        match self.index.find_or_insert(slot, hash, distinct.values.len(), |row| same(distinct.key(row), key)) {
            Some(row) => distinct.values[row].merge(value),
            None => distinct.push(key, value),
        }
    }

    /// The row of a key.
    pub fn find(&self, key: &[u8]) -> Option<usize> {
        self.index.find(self.hasher.key(key), |row| same(self.distinct.key(row), key))
    }

    pub fn value_mut(&mut self, row: usize) -> Option<&mut T> {
        self.distinct.values.get_mut(row)
    }

    /// Appends a row that no lookup finds, and returns its number.
    pub fn add_unindexed(&mut self, key: &[u8], value: T) -> usize {
        self.distinct.push(key, value);
        self.distinct.values.len() - 1
    }

    /// Allocates for this multiple of the present keys. In WebAssembly, growing step by step would double the memory.
    pub fn reserve(&mut self, factor: f64) {
        let Entries { bytes, ends, values } = &mut self.distinct;
        let more = |len: usize| (len as f64 * (factor - 1.0)) as usize;
        bytes.reserve_exact(more(bytes.len()));
        values.reserve_exact(more(values.len()));
        ends.reserve_exact(more(ends.len()));
        self.index.reserve(more(ends.len()));
    }

    /// Frees the index. No key may be added afterwards.
    pub fn finish(&mut self) {
        self.index = Index::default();
    }

    /// Leaves a finished counter empty.
    pub fn take_entries(&mut self) -> Entries<T> {
        take(&mut self.distinct)
    }

    /// Removes the last row of a finished counter.
    pub fn remove_last(&mut self) {
        self.distinct.truncate(self.distinct.values.len().saturating_sub(1));
    }
}

#[cfg(test)]
mod tests {
    use alloc::{collections::BTreeMap, vec::Vec};

    use proptest::{collection::vec, prelude::any, prop_assert_eq, proptest};

    use super::{BATCH, Counter, Entries, Weight};
    use crate::rng::SplitMix64;

    fn add_all(counter: &mut Counter<Weight>, keys: &[&[u8]]) {
        let mut entries = Entries::default();
        for key in keys {
            entries.push(key, Weight::ONE);
        }
        counter.add_all(&entries, 0..keys.len());
    }

    #[test]
    fn keys_with_the_same_hash_stay_apart() {
        let (mut counter, mut seen) = (Counter::<Weight>::default(), BTreeMap::new());
        // Sequential numbers would not collide.
        let mut rng = SplitMix64::new(1);
        let [one, other] = loop {
            let key = rng.next().to_le_bytes();
            if let Some(earlier) = seen.insert(counter.hasher.key(&key), key) {
                break [earlier, key];
            }
        };
        add_all(&mut counter, &[&one]);
        add_all(&mut counter, &[&other, &one, &other]);
        add_all(&mut counter, &[&other]);
        assert!(counter.entries().iter().eq([(&one[..], Weight::whole(2)), (&other[..], Weight::whole(3))]));
    }

    proptest! {
        #[test]
        fn single_keys_and_batches_count_like_a_list(
            runs in vec((any::<bool>(), vec(vec(0..3_u8, 0..6), 0..2 * BATCH)), 0..12),
            seed in any::<u64>(),
        ) {
            let (mut counter, mut expected) = (Counter::default(), Vec::<(&[u8], Weight)>::new());
            counter.seed(seed);
            for (is_batch, keys) in &runs {
                let keys: Vec<&[u8]> = keys.iter().map(Vec::as_slice).collect();
                for key in &keys {
                    match expected.iter_mut().find(|(known, _)| known == key) {
                        Some((_, sum)) => *sum = sum.plus(Weight::ONE),
                        None => expected.push((key, Weight::ONE)),
                    }
                    if !is_batch {
                        counter.add(key, Weight::ONE);
                    }
                }
                if *is_batch {
                    add_all(&mut counter, &keys);
                    counter.reserve(1.5);
                }
            }
            counter.finish();
            prop_assert_eq!(counter.entries().iter().collect::<Vec<_>>(), expected);
        }
    }
}
