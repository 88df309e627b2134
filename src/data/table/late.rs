//! Telling millions of rows apart at the end, a part of their hashes at a time.
//!
//! One look-up for all of them would be asked at random places of memory, each of which takes as long as ten in a row.

use alloc::{vec, vec::Vec};

use super::{TABLE_LIMIT, Table, places::Places};
use crate::scenario::Weight;

/// Rows that are told apart later.
#[derive(Clone, Debug, Default)]
pub(super) struct Late {
    /// Whether they may be.
    is_allowed: bool,
    /// The hash of each row, while they are kept as they come.
    hashes: Vec<u32>,
    /// Whether there is memory for all that are to come.
    is_reserved: bool,
}

/// So many different rows are told apart at once: they fit into the memory of a processor.
const FEW: usize = if cfg!(test) { 8 } else { 1 << 18 };
/// So many parts have few rows each.
const PARTS: usize = 256;

impl Table {
    /// Allows it: until [`Table::tell_apart`] it may have rows more than once.
    pub(in crate::data) fn allow_late(&mut self) {
        self.late.is_allowed = true;
    }

    /// Whether rows are kept as they come.
    #[inline]
    pub(super) fn is_late(&self) -> bool {
        !self.late.hashes.is_empty()
    }

    /// Begins it, where there are many rows and most of them came once.
    pub(super) fn grown(&mut self) {
        let rows = self.len();
        if !self.late.is_allowed || rows < FEW || !rows.is_power_of_two() || self.rows_read as usize / 2 > rows {
            return;
        }
        self.late.hashes = vec![0; self.len()];
        for (hash, row) in core::mem::take(&mut self.places).rows() {
            if let Some(place) = self.late.hashes.get_mut(row) {
                *place = hash;
            }
        }
    }

    /// Takes memory for the rest of a file of so many bytes, once so many were read: to move the rows each time that they need more would take
    /// as long as the reading.
    pub(in crate::data) fn make_room(&mut self, read: usize, size: usize) {
        if !self.is_late() || self.late.is_reserved || read == 0 {
            return;
        }
        self.late.is_reserved = true;
        let share = (size.saturating_sub(read) as f64 / read as f64).min((TABLE_LIMIT / self.size()) as f64);
        let more = |len: usize| (len as f64 * share * 1.02) as usize;
        self.bytes.reserve_exact(more(self.bytes.len()));
        self.ends.reserve_exact(more(self.ends.len()));
        self.weights.reserve_exact(more(self.weights.len()));
        self.late.hashes.reserve_exact(more(self.late.hashes.len()));
    }

    /// Keeps a row as it comes; not where it is to be told apart from now on.
    #[inline]
    pub(super) fn keep(&mut self, hash: u32, bytes: &[u8], ends: &[u32], weight: Weight) -> bool {
        if !self.has_room(bytes, ends) {
            self.tell_apart();
            // Where room is short, each row is to be found at once, so that it is known which one has none.
            if self.size() > TABLE_LIMIT / 2 {
                self.leave();
                return false;
            }
        }
        self.late.hashes.push(hash);
        self.push(bytes, ends, weight);
        true
    }

    /// Keeps keys of so many bytes together as they come, each a row that weighs 1. There has to be room for them.
    #[inline(never)] // For speed: browsers optimize a function once it is called again.
    pub(super) fn keep_keys(&mut self, keys: &[&[u8]], hashes: &[u32], bytes: usize) {
        let mut end = self.bytes.len();
        self.bytes.resize(end + bytes, 0);
        self.ends.extend(keys.iter().map(|key| {
            let place = &mut self.bytes[end..end + key.len()];
            // A browser leaves the module to copy what has no fixed length, which takes longer than a short key.
            if let (Some(first), Some(last), ..=16) = (key.first_chunk::<8>(), key.last_chunk::<8>(), key.len()) {
                place.as_chunks_mut().0[0] = *first;
                place[key.len() - 8..].as_chunks_mut().0[0] = *last;
            } else {
                place.copy_from_slice(key);
            }
            end += key.len();
            end as u32
        }));
        self.weights.resize(self.ends.len(), Weight::ONE);
        self.late.hashes.extend_from_slice(hashes);
    }

    /// Has each row be found at once from now on.
    pub(super) fn leave(&mut self) {
        self.late.is_allowed = false;
        if self.is_late() {
            self.tell_apart();
            for (row, hash) in core::mem::take(&mut self.late.hashes).into_iter().enumerate() {
                self.places.insert(hash, row);
            }
        }
    }

    /// Leaves each row once, where it came first, with the weights of all that are like it.
    pub(in crate::data) fn tell_apart(&mut self) {
        let hashes = core::mem::take(&mut self.late.hashes);
        let (parts, ends) = parted(&hashes);
        let mut is_first = vec![true; hashes.len()];
        let largest = ends.iter().scan(0, |begin, end| Some(end - core::mem::replace(begin, *end))).max().unwrap_or(0);
        let mut firsts = Places::new(largest);
        let mut begin = 0;
        for end in ends {
            self.tell_part(&parts[begin..end], &mut firsts, &mut is_first);
            begin = end;
        }
        self.late.hashes = hashes;
        self.keep_only(&is_first);
    }

    /// The same for a part. A browser compiles for speed only what is called again, so this is a call.
    #[inline(never)]
    fn tell_part(&mut self, part: &[(u32, u32)], firsts: &mut Places, is_first: &mut [bool]) {
        firsts.clear();
        for &(hash, row) in part {
            let row = row as usize;
            if let Some(first) = firsts.find_or_put(hash, row, |first| self.are_alike(first, row)) {
                self.weights[first] = self.weights[first].plus(self.weights[row]);
                is_first[row] = false;
            }
        }
    }

    fn are_alike(&self, one: usize, other: usize) -> bool {
        let width = self.names.len();
        (0..width).all(|column| self.cell(one * width + column) == self.cell(other * width + column))
    }

    /// Moves the rows that are kept to where others were.
    fn keep_only(&mut self, is_kept: &[bool]) {
        let Some(mut to) = is_kept.iter().position(|is_kept| !is_kept) else { return };
        let width = self.names.len();
        let mut bytes = self.begin(to * width);
        for row in (to..is_kept.len()).filter(|row| is_kept[*row]) {
            let (begin, end) = (self.begin(row * width), self.begin((row + 1) * width));
            self.bytes.copy_within(begin..end, bytes);
            for column in 0..width {
                self.ends[to * width + column] = self.ends[row * width + column] - (begin - bytes) as u32;
            }
            self.weights[to] = self.weights[row];
            self.late.hashes[to] = self.late.hashes[row];
            (to, bytes) = (to + 1, bytes + end - begin);
        }
        self.bytes.truncate(bytes);
        self.ends.truncate(to * width);
        self.weights.truncate(to);
        self.late.hashes.truncate(to);
    }
}

/// Hashes with their places, in parts that have few each, and where each part ends.
fn parted(hashes: &[u32]) -> (Vec<(u32, u32)>, [usize; PARTS]) {
    let part = |hash: u32| (hash >> 24) as usize;
    let mut ends = [0; PARTS];
    for hash in hashes {
        ends[part(*hash)] += 1;
    }
    let mut sum = 0;
    for end in &mut ends {
        (*end, sum) = (sum, sum + *end);
    }
    let mut parts = vec![(0, 0); hashes.len()];
    for (hash, place) in hashes.iter().zip(0..) {
        let end = &mut ends[part(*hash)];
        parts[*end] = (*hash, place);
        *end += 1;
    }
    (parts, ends)
}

#[cfg(test)]
mod tests {
    use super::super::{NULL, Table, Weight};
    use alloc::{string::String, vec::Vec};
    use proptest::{collection::vec, prelude::any, prop_assert, prop_assert_eq, proptest};

    proptest! {
        /// Of two cells, the second of which may be null.
        #[test]
        fn late_or_at_once_the_table_is_the_same(
            rows in vec((0..40_u8, 0..3_u8, 0..9_u64), 0..200),
            leave in 0..400_usize,
            seed in any::<u64>(),
        ) {
            let mut tables = [true, false].map(|is_late| {
                let mut table = Table::new([String::new(), String::new()].to_vec());
                table.seed(seed);
                if is_late {
                    table.allow_late();
                }
                table
            });
            for (at, &(first, second, weight)) in rows.iter().enumerate() {
                let ends = [1, if second == 0 { 1 | NULL } else { 2 }];
                let bytes = [first, second];
                let bytes = &bytes[..=usize::from(second > 0)];
                for table in &mut tables {
                    table.add(bytes, &ends, Weight::whole(weight)).unwrap();
                    table.make_room(at + 1, rows.len());
                }
                if at == leave {
                    tables[0].leave();
                }
            }
            let late = &mut tables[0];
            prop_assert!(late.is_late() || leave < rows.len() || late.len() < 16);
            late.tell_apart();
            prop_assert_eq!(tables[0].to_bytes(), tables[1].to_bytes());
            prop_assert_eq!(tables[0].total(), tables[1].total());
        }
    }

    #[test]
    fn a_file_of_many_keys_has_each_once() {
        let lines: Vec<String> = (0..3_000_u32).map(|line| alloc::format!("order-{}\n", line * 7 % 2_900)).collect();
        let file = lines.concat();
        let shape = crate::data::look(file.as_bytes());
        let read = |gatherer: crate::data::Gatherer| {
            let mut gatherer = gatherer;
            file.as_bytes().chunks(999).for_each(|chunk| gatherer.feed(chunk));
            gatherer.finish()
        };
        let begin = || crate::data::Gatherer::new(&shape, &shape.proposal());
        let (late, at_once) = (read(begin().for_size(file.len())), read(begin()));
        assert_eq!((late.len(), late.rows_read), (2_900, 3_000));
        assert_eq!(late.to_bytes(), at_once.to_bytes());
    }
}
