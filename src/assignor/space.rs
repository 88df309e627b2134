//! The partitions of a group as one row of places, so that who has them is one list.

use alloc::{vec, vec::Vec};
use core::mem::replace;

use super::{Assignment, Group, Held, Partition};
use crate::order::OrderBy;

/// All partitions of some topics, topic after topic, and after them what members own beyond a topic's count.
pub(super) struct Space<'a> {
    pub group: &'a Group,
    /// How many of the places are partitions that exist.
    pub real: usize,
    /// The partition at each place.
    pub partitions: Vec<Partition>,
    /// The first place of each topic of the group; `None` for one that is left out.
    pub starts: Vec<Option<usize>>,
    /// Who has each place.
    pub owners: Vec<Option<usize>>,
    /// How many places each member has.
    pub sizes: Vec<u32>,
}

impl<'a> Space<'a> {
    /// The partitions of these topics, in their order, all with nobody.
    pub(super) fn new(group: &'a Group, topics: &[u32]) -> Self {
        let mut starts = vec![None; group.topics.len()];
        let mut partitions = Vec::new();
        for &topic in topics {
            if let Some(start) = starts.get_mut(topic as usize) {
                *start = Some(partitions.len());
            }
            partitions.extend((0..group.partitions(topic)).map(|number| Partition { topic, number }));
        }
        let real = partitions.len();
        Self { group, real, partitions, starts, owners: vec![None; real], sizes: vec![0; group.members.len()] }
    }

    /// What these members say that they own: each time the member and the place.
    pub(super) fn claims(&mut self, members: &[usize]) -> Vec<(usize, usize)> {
        let group = self.group;
        let owned =
            members.iter().flat_map(|&member| group.members[member].owned.iter().map(move |owned| (member, owned)));
        owned.filter_map(|(member, partition)| Some((member, self.place(*partition)?))).collect()
    }

    /// Adds a place behind all others, with nobody, and says which it is.
    pub(super) fn push(&mut self, partition: Partition) -> usize {
        self.partitions.push(partition);
        self.owners.push(None);
        self.owners.len() - 1
    }

    /// The place of a partition; `None` if its topic is left out. One beyond the topic's count is added.
    pub(super) fn place(&mut self, partition: Partition) -> Option<usize> {
        let start = (*self.starts.get(partition.topic as usize)?)?;
        if partition.number < self.group.partitions(partition.topic) {
            return Some(start + partition.number as usize);
        }
        let added = (self.real..self.partitions.len()).find(|&place| self.partitions[place] == partition);
        Some(added.unwrap_or_else(|| self.push(partition)))
    }

    /// Gives a place to a member, or takes it from all with `None`.
    pub(super) fn give(&mut self, place: usize, member: Option<usize>) {
        if let Some(before) = replace(&mut self.owners[place], member) {
            self.sizes[before] -= 1;
        }
        if let Some(member) = member {
            self.sizes[member] += 1;
        }
    }

    /// All places by number, then in the order of topics.
    pub(super) fn by_number(&self) -> Vec<usize> {
        let mut places: Vec<usize> = (0..self.partitions.len()).collect();
        places.order_by_key(|&place| {
            let Partition { topic, number } = self.partitions[place];
            (number, self.starts[topic as usize])
        });
        places
    }

    /// What everyone has.
    pub(super) fn assignment(&self) -> Assignment {
        let held =
            |(&partition, owner): (&Partition, &Option<usize>)| Some(Held { partition, member: (*owner)? as u32 });
        Assignment { held: self.partitions.iter().zip(&self.owners).filter_map(held).collect() }
    }
}
