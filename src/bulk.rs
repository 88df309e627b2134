//! Counts keys per Kafka partition or per Redis hash slot, for a large buffer with one key per line.
//!
//! Every line is a key, and an empty line is the empty key. Lines end with `\n`, which is optional after the last line. A `\r` before it is
//! part of the key. The results are those of calling [`Partitioner::place`] or [`slot`](crate::redis::slot) for each line.

use alloc::{vec, vec::Vec};
use core::ops::Range;

use crate::hash::crc16;
use crate::partitioner::{PartitionCount, Partitioner, Placement, java};
use crate::redis::{SLOTS, Slot};
use crate::scan::Found;

#[cfg(all(any(feature = "wasm", feature = "replay"), target_arch = "wasm32"))]
pub(crate) mod wasm;

/// The number of keys in each partition, as returned by [`partitions`].
///
/// ```
/// use copartition::{bulk, partitioner::{PartitionCount, catalog::find}};
///
/// let two = PartitionCount::new(2).ok_or("1 or more")?;
/// let row = find("librdkafka-consistent-random").ok_or("a row of the catalog")?;
/// let counted = bulk::partitions(row, b"BBCA\n\nBBRI\n", two);
/// assert_eq!((counted.at.iter().sum::<u32>(), counted.elsewhere), (2, 1)); // its empty key is drawn at random
/// # Ok::<(), &str>(())
/// ```
#[doc(alias = "histogram")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counted {
    /// The number of keys per partition, indexed by partition.
    pub at: Vec<u32>,
    /// The number of keys without a fixed partition, for example because the client partitions them randomly or rejects them.
    pub elsewhere: u32,
}

/// Counts the keys in each partition, for the partitioner `row` and a partition count. Allocates four bytes per partition.
///
/// `lines` has one serialized key per line; see the [module](self) for line endings. A repeated key is counted each time.
///
/// ```
/// use copartition::{bulk, partitioner::{JAVA, PartitionCount}};
///
/// let eight = PartitionCount::new(8).ok_or("1 or more")?;
/// assert_eq!(bulk::partitions(&JAVA, b"BBCA\nANTM\nBBCA", eight).at, [0, 0, 2, 0, 0, 0, 0, 1]);
/// # Ok::<(), &str>(())
/// ```
pub fn partitions(row: &Partitioner, lines: &[u8], count: PartitionCount) -> Counted {
    let mut counted = Counted { at: vec![0; count.get() as usize], elsewhere: 0 };
    if row.is_java() {
        // By far the most common rule has a loop of its own, in which nothing is left to be looked up for each key.
        for key in each(lines).map(|line| &lines[line]) {
            if let Some(keys) = counted.at.get_mut((java(key) % count.get()) as usize) {
                *keys += 1;
            }
        }
        return counted;
    }
    for key in each(lines).map(|line| &lines[line]) {
        let place = match row.place(Some(key), count) {
            Placement::At(partition) => counted.at.get_mut(partition as usize),
            _ => None,
        };
        *place.unwrap_or(&mut counted.elsewhere) += 1;
    }
    counted
}

/// Counts the keys in each Redis Cluster hash slot. The result has 16384 entries, indexed by slot.
///
/// `lines` has one key per line; see the [module](self) for line endings. A repeated key is counted each time.
///
/// ```
/// use copartition::{bulk, redis};
///
/// let slots = bulk::slots(b"market:{BBCA}\nnotif:{BBCA}\n");
/// assert_eq!(slots[usize::from(redis::slot(b"BBCA").get())], 2);
/// ```
pub fn slots(lines: &[u8]) -> Vec<u32> {
    let mut counts = vec![0; SLOTS.into()];
    slots_of(lines, each(lines), |slot| counts[usize::from(slot.get())] += 1);
    counts
}

/// Hands over the slot of each key of a text, in which they stand one after the other; whether any has a hash tag.
#[inline]
pub(crate) fn slots_of(text: &[u8], mut keys: impl Iterator<Item = Range<usize>>, mut take: impl FnMut(Slot)) -> bool {
    let (mut parts, mut has_tags) = ([const { 0..0 }; crc16::TOGETHER], false);
    loop {
        let mut found = 0;
        while found < parts.len()
            && let Some(key) = keys.next()
        {
            parts[found] = key;
            found += 1;
        }
        if found == 0 {
            return has_tags;
        }
        has_tags |= narrow_to_tags(text, &mut parts[..found]);
        for sum in &crc16::many(text, &parts[..found])[..found] {
            take(Slot::of_checksum(*sum));
        }
    }
}

/// Leaves of each key its [`hashed_range`](crate::redis::hashed_range); whether any has a tag. Only braces are looked at, which most have not.
#[inline(never)] // For speed: browsers optimize a function once it is called again.
fn narrow_to_tags(text: &[u8], keys: &mut [Range<usize>]) -> bool {
    let (start, end) = (keys[0].start, keys[keys.len() - 1].end);
    let (mut nth, mut tag, mut has_tags) = (0, None, false);
    for at in Found::new(&text[start..end], [*b"{}"]) {
        let at = start + at;
        while keys.get(nth).is_some_and(|key| key.end <= at) {
            (nth, tag) = (nth + 1, None);
        }
        let Some(key) = keys.get_mut(nth).filter(|key| key.start <= at) else { continue };
        match (text[at], tag) {
            (b'{', None) => tag = Some(at + 1),
            (b'}', Some(begin)) => {
                if begin < at {
                    (*key, has_tags) = (begin..at, true);
                }
                (nth, tag) = (nth + 1, None);
            }
            _ => {}
        }
    }
    has_tags
}

/// Where each line stands, without its end.
fn each(lines: &[u8]) -> Lines<'_> {
    Lines { start: 0, len: lines.len(), ends: Found::new(lines, [[b'\n'; 2]]) }
}

struct Lines<'a> {
    start: usize,
    len: usize,
    ends: Found<'a, 1>,
}

impl Iterator for Lines<'_> {
    type Item = Range<usize>;

    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    fn next(&mut self) -> Option<Range<usize>> {
        let end = self.ends.next().or_else(|| (self.start < self.len).then_some(self.len))?;
        Some(core::mem::replace(&mut self.start, end + 1)..end)
    }
}
