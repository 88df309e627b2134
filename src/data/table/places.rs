//! Where rows are, by their hashes.

use alloc::{vec, vec::Vec};

/// Rows by their hashes: each at the place that its hash says, or at the next one that is free.
#[derive(Clone, Debug, Default)]
pub(super) struct Places {
    /// Hash and row, which is counted from 1; 0 stands where there is none.
    all: Vec<(u32, u32)>,
    len: usize,
}

impl Places {
    /// For so many rows.
    pub(super) fn new(rows: usize) -> Self {
        Self { all: vec![(0, 0); (2 * rows).next_power_of_two()], len: 0 }
    }

    /// Forgets all rows.
    pub(super) fn clear(&mut self) {
        self.all.fill((0, 0));
        self.len = 0;
    }

    /// Has the processor fetch the places of these hashes, all at once.
    #[inline]
    pub(super) fn fetch(&self, hashes: &[u32]) {
        let mask = self.all.len().wrapping_sub(1);
        let row = |hash: &u32| self.all.get(*hash as usize & mask).map_or(0, |(_, row)| *row);
        core::hint::black_box(hashes.iter().fold(0, |any, hash| any | row(hash)));
    }

    /// The row with this hash for which that is true.
    #[inline]
    pub(super) fn find(&self, hash: u32, is: impl Fn(usize) -> bool) -> Option<usize> {
        self.search(hash, is).ok()
    }

    /// The same, or the place that is free for it.
    #[inline]
    fn search(&self, hash: u32, is: impl Fn(usize) -> bool) -> Result<usize, usize> {
        let mask = self.all.len().wrapping_sub(1);
        let mut at = hash as usize & mask;
        while let Some(&(other, row @ 1..)) = self.all.get(at) {
            let row = row as usize - 1;
            if other == hash && is(row) {
                return Ok(row);
            }
            at = (at + 1) & mask;
        }
        Err(at)
    }

    /// The same; where there is none, this row is added. There has to be room for it.
    #[inline]
    pub(super) fn find_or_put(&mut self, hash: u32, row: usize, is: impl Fn(usize) -> bool) -> Option<usize> {
        let found = self.search(hash, is);
        if let Err(free) = found {
            self.all[free] = (hash, row as u32 + 1);
            self.len += 1;
        }
        found.ok()
    }

    /// Adds a row that is not there.
    pub(super) fn insert(&mut self, hash: u32, row: usize) {
        if 2 * self.len >= self.all.len() {
            let more = Self::new(self.len.max(8) + 1);
            for (hash, row) in core::mem::replace(self, more).rows() {
                self.find_or_put(hash, row, |_| false);
            }
        }
        self.find_or_put(hash, row, |_| false);
    }

    /// All rows with their hashes.
    pub(super) fn rows(self) -> impl Iterator<Item = (u32, usize)> {
        self.all.into_iter().filter_map(|(hash, row)| Some((hash, row.checked_sub(1)? as usize)))
    }
}
