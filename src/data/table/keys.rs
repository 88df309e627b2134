//! Counting the lines of a dump, which are a key each and nothing else.
//!
//! Each step is done for many keys before the next one, and without a branch that hangs on what it reads: so memory is asked for many rows
//! at once, and answers nearly as soon as for one.

use core::hint::black_box;

use super::{NULL, TABLE_LIMIT, Table, hash::same};
use crate::scenario::Weight;

impl Table {
    /// So many rows are looked up together.
    pub(in crate::data) const TOGETHER: usize = 64;

    /// Adds rows of one cell that weigh 1, and says how many could be: at most [`Table::TOGETHER`] of them are looked at.
    #[inline(never)] // For speed: browsers optimize a function once it is called again.
    pub(in crate::data) fn add_keys(&mut self, keys: &[&[u8]]) -> usize {
        let keys = keys.get(..Self::TOGETHER).unwrap_or(keys);
        let hashes = &mut [0; Self::TOGETHER][..keys.len()];
        for (hash, key) in hashes.iter_mut().zip(keys) {
            *hash = self.hasher.key(key);
        }
        // A bit for each key that is still to be added.
        let mut left = u64::MAX.unbounded_shr(u64::BITS - keys.len() as u32);
        let bytes: usize = keys.iter().map(|key| key.len()).sum();
        // Near a limit it matters which key comes first.
        if self.total.plus(Weight::whole(keys.len() as u64)) <= Weight::MAX_SUM
            && self.size() + 12 * keys.len() + bytes <= TABLE_LIMIT
        {
            left = if self.is_late() {
                self.keep_keys(keys, hashes, bytes);
                0
            } else {
                self.count_known(keys, hashes)
            };
            self.total = self.total.plus(Weight::whole(keys.len() as u64 - u64::from(left.count_ones())));
        }
        while left != 0 {
            let at = left.trailing_zeros() as usize;
            if self.add_hashed(hashes[at], keys[at], &[keys[at].len() as u32], Weight::ONE).is_err() {
                return at;
            }
            left &= left - 1;
        }
        keys.len()
    }

    /// Counts the keys that have a row; a bit for each of the others.
    #[inline(never)] // For speed: browsers optimize a function once it is called again.
    fn count_known(&mut self, keys: &[&[u8]], hashes: &[u32]) -> u64 {
        let (ends, bytes, weights) = (&self.ends[..], &self.bytes[..], &mut self.weights[..]);
        self.places.fetch(hashes);
        let found = &mut [(0, 0, 0); Self::TOGETHER][..keys.len()];
        for ((row, ..), hash) in found.iter_mut().zip(hashes) {
            *row = self.places.find(*hash, |_| true).unwrap_or(0);
        }
        for (row, begin, end) in &mut *found {
            *begin = ends.get(row.wrapping_sub(1)).map_or(0, |end| (end & !NULL) as usize);
            // The end of a null lies beyond all bytes.
            *end = ends.get(*row).copied().unwrap_or(NULL) as usize;
        }
        black_box(found.iter().fold(0, |any, (_, begin, _)| any | bytes.get(*begin).unwrap_or(&0)));
        black_box(found.iter().fold(0, |any, (row, ..)| any | weights.get(*row).map_or(0, |sum| sum.thousandths())));
        let mut left = 0;
        for (at, (&(row, begin, end), key)) in found.iter().zip(keys).enumerate() {
            match (bytes.get(begin..end), weights.get_mut(row)) {
                (Some(own), Some(sum)) if same(own, key) => *sum = sum.plus(Weight::ONE),
                _ => left |= 1 << at,
            }
        }
        left
    }
}
