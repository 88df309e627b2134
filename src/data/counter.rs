//! Counts distinct byte strings, in order of first occurrence. It serves every input format.
//!
//! In a large index, nearly every lookup misses the processor's cache. So keys are counted in batches: the slots of a whole batch are
//! loaded first, and the processor overlaps those loads.

mod hash;
mod index;

use alloc::vec::Vec;
use core::{mem::take, ops::Range};

use crate::scenario::Weight;
use hash::{Hasher, same};
use index::Index;

/// The number of keys in a full batch.
pub(super) const BATCH: usize = 64;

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
    fn range(&self, row: usize) -> Range<usize> {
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

    #[inline]
    fn push(&mut self, key: &[u8], value: T) {
        self.bytes.extend_from_slice(key);
        self.ends.push(self.bytes.len() as u32);
        self.values.push(value);
    }

    fn truncate(&mut self, rows: usize) {
        self.ends.truncate(rows);
        self.values.truncate(rows);
        self.bytes.truncate(self.ends.last().map_or(0, |end| *end as usize));
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Counter<T> {
    distinct: Entries<T>,
    /// The keys that wait for their batch to fill.
    queue: Entries<T>,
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

    /// The distinct keys, without those that were added since the last [`flush`](Self::flush).
    pub const fn entries(&self) -> &Entries<T> {
        &self.distinct
    }

    /// Upper bounds for the number of distinct keys and their total length. They are exact after a flush.
    pub const fn max_size(&self) -> (usize, usize) {
        (self.distinct.ends.len() + self.queue.ends.len(), self.distinct.bytes.len() + self.queue.bytes.len())
    }

    /// Copies a key into the next batch.
    pub fn add(&mut self, key: &[u8], value: T) {
        self.queue.push(key, value);
        if self.queue.values.len() == BATCH {
            self.flush();
        }
    }

    /// Counts at most [`BATCH`] keys of the same value, without copying them first.
    pub fn add_batch(&mut self, keys: &[&[u8]], value: T) {
        self.flush();
        self.count(keys, &[value; BATCH]);
    }

    pub fn flush(&mut self) {
        if self.queue.values.is_empty() {
            return;
        }
        let mut queue = take(&mut self.queue);
        let keys: [&[u8]; BATCH] = core::array::from_fn(|row| queue.key(row));
        self.count(&keys[..queue.values.len()], &queue.values);
        queue.truncate(0);
        self.queue = queue;
    }

    fn count(&mut self, keys: &[&[u8]], values: &[T]) {
        let hashes = &mut [0; BATCH][..keys.len()];
        for (hash, key) in hashes.iter_mut().zip(keys) {
            *hash = self.hasher.key(key);
        }
        self.index.make_room(keys.len());
        self.index.prefetch(hashes);

        let distinct = &mut self.distinct;
        for ((key, value), hash) in keys.iter().zip(values).zip(&*hashes) {
            match self.index.find_or_insert(*hash, distinct.values.len(), |row| same(distinct.key(row), key)) {
                Some(row) => distinct.values[row].merge(*value),
                None => distinct.push(key, *value),
            }
        }
    }

    /// The row of a key.
    pub fn find(&mut self, key: &[u8]) -> Option<usize> {
        self.flush();
        self.index.find(self.hasher.key(key), |row| same(self.distinct.key(row), key))
    }

    pub fn value_mut(&mut self, row: usize) -> Option<&mut T> {
        self.distinct.values.get_mut(row)
    }

    /// Appends a row that no lookup finds, and returns its number.
    pub fn add_unindexed(&mut self, key: &[u8], value: T) -> usize {
        self.flush();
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

    /// Counts the last batch and frees the index. No key may be added afterwards.
    pub fn finish(&mut self) {
        self.flush();
        self.index = Index::default();
    }

    /// Removes the last row of a finished counter.
    pub fn remove_last(&mut self) {
        self.distinct.truncate(self.distinct.values.len().saturating_sub(1));
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use proptest::{collection::vec, prelude::any, prop_assert_eq, proptest};

    use super::{BATCH, Counter, Weight};

    proptest! {
        #[test]
        fn queued_and_borrowed_batches_count_like_a_list(
            runs in vec((any::<bool>(), vec(vec(0..3_u8, 0..6), 0..BATCH)), 0..12),
            seed in any::<u64>(),
        ) {
            let (mut counter, mut expected) = (Counter::default(), Vec::<(&[u8], Weight)>::new());
            counter.seed(seed);
            for (is_borrowed, keys) in &runs {
                let keys: Vec<&[u8]> = keys.iter().map(Vec::as_slice).collect();
                for key in &keys {
                    match expected.iter_mut().find(|(known, _)| known == key) {
                        Some((_, sum)) => *sum = sum.plus(Weight::ONE),
                        None => expected.push((key, Weight::ONE)),
                    }
                    if !is_borrowed {
                        counter.add(key, Weight::ONE);
                    }
                }
                if *is_borrowed {
                    counter.add_batch(&keys, Weight::ONE);
                    counter.reserve(1.5);
                }
            }
            counter.finish();
            prop_assert_eq!(counter.entries().iter().collect::<Vec<_>>(), expected);
        }
    }
}
