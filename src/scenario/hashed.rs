//! What a client makes of every key before a count divides it: kept with the rows, so that another count hashes nothing again.

use alloc::{rc::Rc, vec::Vec};
use core::ops::Range;

use super::{Client, Shards, Table, Topic, Written, partitions};
use crate::{
    cache::{Budget, Job, Passes, Resumable},
    hash::Digest,
    key::{Format, KeyError},
    partitioner::{Divisor, PartitionCount, Placement, java},
    scan::is_ascii,
};

/// The settings that decide the hashes of a table's keys.
#[derive(Clone, PartialEq)]
pub(crate) struct Hashing {
    column: usize,
    client: Client,
    shards: Shards,
    written: Written,
    /// The count, where rows have partitions in place of keys.
    counted: Option<PartitionCount>,
}

/// The keys of one column as a client hashes them.
pub(crate) struct Hashed {
    pub(crate) by: Hashing,
    /// Row by row [`HASHED`], [`NO_KEY`], [`LEFT_OUT`], or from [`OTHER`] on the place in `others`.
    ways: Vec<u8>,
    /// What any count is divided into, where it is as simple as that for this client; else 0.
    dividends: Vec<u32>,
    /// The hashes, where it is not; else none.
    digests: Vec<Digest>,
    /// Where keys go that no hash decides about.
    pub(crate) others: Vec<Placement>,
    /// The first row of each kind that the format cannot take, and how many there are.
    pub(crate) refused: Vec<(u32, KeyError, u32)>,
}

/// The keys of this many rows stay in the processor's cache between their check and their hashing.
const BATCH: usize = 256;

const HASHED: u8 = 0;
const NO_KEY: u8 = 1;
const LEFT_OUT: u8 = 2;
const OTHER: u8 = 3;
/// No partition has this number.
pub(crate) const NOWHERE: u32 = u32::MAX;

impl Table {
    /// The keys of a column as a topic's client hashes them.
    pub(crate) fn hashed(&self, topic: &Topic, column: usize, budget: &Budget) -> Resumable<Rc<Hashed>> {
        static HASH: Job<Hashing, Hashed> = Job::with_cache_size(3);
        let (client, shards, counted) =
            (topic.client.clone(), topic.shards.clone(), self.counted().map(|_| topic.partitions));
        let by = Hashing { column, client, shards, written: topic.serializer(), counted };
        let (ways, dividends, digests, others, refused) = Default::default();
        let start = Hashed { by: by.clone(), ways, dividends, digests, others, refused };
        let resume = |all: &mut Hashed, passes: &mut Passes| {
            passes.slice(self.len(), 1, |rows| {
                for first in rows.clone().step_by(BATCH) {
                    all.extend(self, first..rows.end.min(first + BATCH));
                }
            })
        };
        HASH.scan((self.cache_of_keys(), by), budget, || Ok(start), resume)
    }
}

impl Hashed {
    fn extend(&mut self, table: &Table, rows: Range<usize>) {
        // By far the most common rule has a way of its own, on which nothing is looked up for each key.
        let is_java = self.by.counted.is_none()
            && self.by.written.format == Format::Text
            && self.by.client.partitioner().is_java();
        self.ways.reserve_exact(table.len() - rows.start);
        self.dividends.reserve_exact(table.len() - rows.start);
        self.ways.resize(rows.end, HASHED);
        self.dividends.resize(rows.end, 0);
        // ASCII is the same bytes in UTF-8.
        let is_plain = is_java && is_ascii(table.bytes_of(rows.clone()));
        for row in rows {
            let cell = table.cell(row, self.by.column);
            if let Some(key) = cell.filter(|key| is_plain || is_java && key.is_ascii()) {
                self.dividends[row] = java(key);
                continue;
            }
            let dividend = match self.by.counted {
                Some(count) => self.partition(row, cell, count),
                None => self.hash(row, cell).map(|digest| {
                    let dividend = self.by.client.partitioner().dividend(digest);
                    if dividend.is_none() {
                        self.digests.resize(row, digest);
                        self.digests.push(digest);
                    }
                    dividend.unwrap_or(0)
                }),
            };
            match dividend {
                Ok(dividend) => self.dividends[row] = dividend,
                Err(way) => self.ways[row] = way,
            }
        }
    }

    /// The hash of a row's key, or how it goes without one.
    fn hash(&mut self, row: usize, key: Option<&[u8]>) -> Result<Digest, u8> {
        let bytes = self.by.written.bytes(key.ok_or(NO_KEY)?).map_err(|error| self.refuse(row, error))?;
        self.by.client.partitioner().digest(Some(&bytes)).map_err(|way| {
            let place = self.others.iter().position(|other| *other == way).unwrap_or_else(|| {
                self.others.push(way);
                self.others.len() - 1
            });
            OTHER + place as u8
        })
    }

    /// The partition that stands in place of a key. Where some are missing, pandas writes the others as `3.0`.
    fn partition(&mut self, row: usize, cell: Option<&[u8]>, count: PartitionCount) -> Result<u32, u8> {
        let digits = cell.ok_or(NO_KEY)?;
        let digits = digits.strip_suffix(b".0").unwrap_or(digits);
        let partition = str::from_utf8(digits).ok().and_then(|digits| digits.parse().ok());
        partition.filter(|partition| *partition < count.get()).ok_or_else(|| self.refuse(row, KeyError::OutOfRange))
    }

    fn refuse(&mut self, row: usize, error: KeyError) -> u8 {
        match self.refused.iter_mut().find(|(_, other, _)| *other == error) {
            Some((_, _, count)) => *count += 1,
            None => self.refused.push((row as u32, error, 1)),
        }
        LEFT_OUT
    }

    /// The partition of a row's key at a count, or [`NOWHERE`].
    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    pub(crate) fn partition_of(&self, row: usize, count: PartitionCount) -> u32 {
        self.dividend(row).map_or_else(|| self.otherwise(row, count), |dividend| count.rest(dividend))
    }

    /// What any count is divided into for a row's key, where it is as simple as that.
    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    pub(crate) fn dividend(&self, row: usize) -> Option<u32> {
        let is_simple = self.ways.get(row) == Some(&HASHED) && self.digests.is_empty();
        if is_simple { self.dividends.get(row).copied() } else { None }
    }

    fn otherwise(&self, row: usize, count: PartitionCount) -> u32 {
        match self.placement(row, count) {
            Some(Placement::At(partition)) => partition,
            _ => NOWHERE,
        }
    }

    /// How a row's key comes to its partition, or why it has none; `None` without a key, or where the format cannot take it.
    pub(crate) fn placement(&self, row: usize, count: PartitionCount) -> Option<Placement> {
        match *self.ways.get(row)? {
            HASHED => Some(Placement::At(match self.dividend(row) {
                Some(dividend) => count.rest(dividend),
                None => self.by.shards.reduce(self.by.client.partitioner(), *self.digests.get(row)?, count),
            })),
            way => self.others.get(way.checked_sub(OTHER)? as usize).copied(),
        }
    }

    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    pub(crate) fn is_rejected(&self, row: usize) -> bool {
        self.ways.get(row) == Some(&LEFT_OUT)
    }

    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    pub(crate) fn has_key(&self, row: usize) -> bool {
        self.ways.get(row) != Some(&NO_KEY)
    }

    /// Adds how many keys, and how much weight, are in the partition that comes with each row, before its weight, at each count.
    pub(crate) fn add_matches(
        &self,
        counts: &[u32],
        rows: impl Iterator<Item = (usize, u32, u64)>,
        sums: &mut [(u32, u64)],
    ) {
        let counts: Vec<_> = counts.iter().map(|count| Divisor::new(partitions(*count))).collect();
        for (row, at, weight) in rows {
            let dividend = self.dividend(row);
            if dividend.is_some_and(|dividend| dividend < at) {
                continue;
            }
            let less = dividend.map(|dividend| dividend - at);
            for (one, (keys, together)) in counts.iter().zip(&mut *sums) {
                let is_there = match less {
                    Some(less) => one.divides(less),
                    None => self.otherwise(row, one.count) == at,
                };
                // A lower count has no such partition.
                if is_there && one.count.get() > at {
                    *keys += 1;
                    *together = together.saturating_add(weight);
                }
            }
        }
    }

    /// Whether every partition is a remainder, so that it follows from the partition at a multiple of the count.
    pub(crate) fn is_modular(&self) -> bool {
        self.digests.is_empty()
    }
}
