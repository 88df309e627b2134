//! Counts keys and their weight by a name, such as their hash tag. It takes one key at a time, so that a job can pause.

use alloc::{vec, vec::Vec};
use core::{iter::successors, ops::Range};

use crate::hash::murmur2;

/// A hash table with chaining. The number of keys is known beforehand, so it never rehashes.
#[derive(Clone, Default)]
pub(super) struct Counter {
    /// The newest group of each bucket.
    buckets: Vec<Option<u32>>,
    names: Vec<u8>,
    /// In the order of their first keys.
    pub groups: Vec<Group>,
}

#[derive(Clone)]
pub(super) struct Group {
    name: Range<usize>,
    /// The previous group of the same bucket.
    next: Option<u32>,
    pub keys: u32,
    /// In thousandths.
    pub weight: u64,
}

impl Counter {
    pub fn for_keys(count: usize) -> Self {
        Self { buckets: vec![None; count.max(1)], ..Self::default() }
    }

    /// Counts a key, and returns the index of its group.
    pub fn add(&mut self, name: &[u8], weight: u64) -> u32 {
        let bucket = self.bucket(name);
        let newest = self.buckets[bucket];
        let index = self.find_in(bucket, name).unwrap_or_else(|| {
            let start = self.names.len();
            self.names.extend_from_slice(name);
            self.groups.push(Group { name: start..self.names.len(), next: newest, keys: 0, weight: 0 });
            *self.buckets[bucket].insert(self.groups.len() as u32 - 1)
        });
        let group = &mut self.groups[index as usize];
        group.keys += 1;
        group.weight = group.weight.saturating_add(weight);
        index
    }

    pub fn find(&self, name: &[u8]) -> Option<u32> {
        self.find_in(self.bucket(name), name)
    }

    fn bucket(&self, name: &[u8]) -> usize {
        murmur2(name) as usize % self.buckets.len()
    }

    fn find_in(&self, bucket: usize, name: &[u8]) -> Option<u32> {
        successors(self.buckets[bucket], |index| self.groups[*index as usize].next)
            .find(|index| self.name(*index) == name)
    }

    pub fn name(&self, index: u32) -> &[u8] {
        &self.names[self.groups[index as usize].name.clone()]
    }

    /// The number of groups with several keys.
    pub fn shared(&self) -> u32 {
        self.groups.iter().filter(|group| group.keys > 1).count() as u32
    }

    /// The `count` heaviest groups among those with at least `min_keys`, heaviest first. The earlier one wins a tie.
    pub fn heaviest(&self, count: usize, min_keys: u32) -> Vec<u32> {
        let mut top: Vec<u32> = Vec::new();
        for (index, group) in (0..).zip(&self.groups).filter(|(_, group)| group.keys >= min_keys) {
            let rank = top.partition_point(|other| self.groups[*other as usize].weight >= group.weight);
            if rank < count {
                top.insert(rank, index);
                top.truncate(count);
            }
        }
        top
    }
}
