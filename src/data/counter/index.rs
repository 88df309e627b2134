//! Finds a row by its key's hash: an open-addressing table with linear probing.

use alloc::{vec, vec::Vec};

/// Below this many rows the table is at most half full, which shortens probes. Above, it is three quarters full, which saves memory.
const SPARSE_ROWS: usize = 1 << 18;

/// Most lookups end within this many slots.
const USUAL_PROBES: usize = 4;

#[derive(Clone, Debug, Default)]
pub(super) struct Index {
    /// A hash and its row plus 1; 0 marks a free slot. There always is a free one, unless there are no slots.
    slots: Vec<(u32, u32)>,
    len: usize,
}

const fn slots_for(rows: usize) -> usize {
    1 + if rows < SPARSE_ROWS { 2 * rows } else { rows + rows / 3 }
}

impl Index {
    /// Slots are ordered by hash, so growing the table reads and writes memory in sequence.
    #[inline]
    pub const fn home(&self, hash: u32) -> usize {
        ((hash as u64 * self.slots.len() as u64) >> 32) as usize
    }

    /// Doubles the table if it cannot take this many more rows.
    pub fn make_room(&mut self, rows: usize) {
        if self.slots.len() < slots_for(self.len + rows) {
            self.reserve(self.len + 2 * rows);
        }
    }

    /// Makes room for exactly this many more rows.
    pub fn reserve(&mut self, rows: usize) {
        let count = slots_for(self.len + rows);
        if count <= self.slots.len() {
            return;
        }
        let old = core::mem::replace(self, Self { slots: vec![(0, 0); count], len: 0 });
        for (hash, row) in old.slots.into_iter().filter(|(_, row)| *row > 0) {
            self.find_or_insert(self.home(hash), hash, row as usize - 1, |_| false);
        }
    }

    /// Loads the slots of these hashes into the processor's cache.
    #[inline]
    pub fn prefetch(&self, hashes: &[u32]) {
        let row = |slot: usize| self.slots.get(slot).map_or(0, |(_, row)| *row);
        let homes = hashes.iter().map(|hash| self.home(*hash));
        core::hint::black_box(homes.fold(0, |any, home| any | row(home) | row(home + USUAL_PROBES)));
    }

    /// The first row with this hash that passes the test.
    #[inline]
    pub fn find(&self, hash: u32, is_match: impl Fn(usize) -> bool) -> Option<usize> {
        self.probe(self.home(hash), hash, is_match).1
    }

    /// Like [`probe`](Self::probe), but inserts `row` if there is no match. There must be room for it.
    #[inline]
    pub fn find_or_insert(
        &mut self,
        slot: usize,
        hash: u32,
        row: usize,
        is_match: impl Fn(usize) -> bool,
    ) -> Option<usize> {
        let (slot, found) = self.probe(slot, hash, is_match);
        if found.is_none() {
            self.slots[slot] = (hash, row as u32 + 1);
            self.len += 1;
        }
        found
    }

    /// The slot of the matching row and that row, or else the free slot for it. `slot` is the hash's home, or where an earlier probe for
    /// it has ended.
    #[inline]
    pub fn probe(&self, mut slot: usize, hash: u32, is_match: impl Fn(usize) -> bool) -> (usize, Option<usize>) {
        while let Some(&(other, row @ 1..)) = self.slots.get(slot) {
            if other == hash && is_match(row as usize - 1) {
                return (slot, Some(row as usize - 1));
            }
            slot = if slot + 1 == self.slots.len() { 0 } else { slot + 1 };
        }
        (slot, None)
    }
}
