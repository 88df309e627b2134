//! Finds the lines of the command table that have a name, without parsing the others.

use super::TABLE;

const BUCKETS: usize = 1024;

/// A hash table with linear probing, built at compile time. It has the offset in [`TABLE`] of each command's and container's name, and 0
/// in an empty bucket.
static NAMES: [u16; BUCKETS] = {
    let (table, mut names) = (TABLE.as_bytes(), [0; BUCKETS]);
    assert!(table.len() <= u16::MAX as usize);
    let (mut start, mut count) = (1, 0);
    while start < table.len() {
        if matches!(table[start - 1], b' ' | b'|') {
            count += 1;
            assert!(count < BUCKETS, "a search ends at an empty bucket");
            let mut bucket = hash(name_at(start));
            while names[bucket % BUCKETS] != 0 {
                bucket += 1;
            }
            names[bucket % BUCKETS] = start as u16;
        }
        start += 1;
    }
    names
};

const fn name_at(start: usize) -> &'static [u8] {
    let (rest, mut len) = (TABLE.as_bytes().split_at(start).1, 0);
    while len < rest.len() && !rest[len].is_ascii_whitespace() {
        len += 1;
    }
    rest.split_at(len).0
}

/// The first bucket of a name in any case.
const fn hash(mut name: &[u8]) -> usize {
    let mut hash = 0;
    while let [byte, rest @ ..] = name {
        (hash, name) = ((hash * 31 + byte.to_ascii_lowercase() as usize) % BUCKETS, rest);
    }
    hash
}

/// The lines that have this name in any case, in the table's order.
pub(super) fn lines_with(name: &[u8]) -> impl Iterator<Item = &'static str> {
    let starts = (hash(name)..).map(|bucket| usize::from(NAMES[bucket % BUCKETS])).take_while(|start| *start > 0);
    starts.filter(move |start| name_at(*start).eq_ignore_ascii_case(name)).filter_map(|start| {
        let line_start = TABLE.as_bytes()[..start].iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
        TABLE.get(line_start..)?.lines().next()
    })
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::{TABLE, lines_with};

    #[test]
    fn the_index_finds_the_same_lines_as_a_scan() {
        let names = |line: &'static str| line.split([' ', '|']).skip(1);
        for name in TABLE.lines().flat_map(names).chain(["", "mge", "mget mset"]) {
            let scanned: Vec<_> = TABLE.lines().filter(|line| names(line).any(|other| other == name)).collect();
            let mut found: Vec<_> = lines_with(name.to_ascii_uppercase().as_bytes()).collect();
            found.dedup();
            assert_eq!(found, scanned, "{name}");
        }
    }
}
