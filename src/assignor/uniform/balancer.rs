//! Which member is given the next partition, and which one gives one up, so that loads become even.
//!
//! See the parent module for the source, `MemberAssignmentBalancer`. Members with the fewest partitions are the left part of a
//! sorted list, those with the most its right part; each part is gone through as one level, and grows when its level is done.

use alloc::vec::Vec;

use crate::{assignor::space::Space, order::OrderBy};

pub(super) struct Balancer {
    /// The members, those that had the fewest partitions at the start first.
    members: Vec<usize>,
    /// The end of the part with the fewest, what each there had when its level began, and who is next.
    low_end: usize,
    low: i64,
    low_next: usize,
    /// The same from the other side; beyond `high_end` are those that have nothing to give.
    high_start: usize,
    high_end: usize,
    high: i64,
    /// One beyond who is next.
    high_next: usize,
}

impl Balancer {
    /// For these members, at least one; `space` says how many partitions each has, here and below as of now.
    pub(super) fn new(mut members: Vec<usize>, space: &Space) -> Self {
        members.order_by_key(|&member| space.sizes[member]);
        let end = members.len();
        let size = |place: usize| i64::from(space.sizes[members[place]]);
        let (low, high) = (size(0) - 1, size(end - 1) + 1);
        Self { members, low_end: 0, low, low_next: 0, high_start: end, high_end: end, high, high_next: end }
    }

    fn size(&self, space: &Space, place: usize) -> i64 {
        i64::from(space.sizes[self.members[place]])
    }

    /// How many more partitions than the first the last member has.
    pub(super) fn spread(&self) -> i64 {
        self.high - self.low - 2
    }

    /// Whether the two levels are as close as they get.
    pub(super) fn is_balanced(&self) -> bool {
        self.high - self.low <= 1
    }

    /// The member to give the next partition to.
    pub(super) fn next_low(&mut self, space: &Space) -> usize {
        if self.low_next >= self.low_end {
            self.low += 1;
            while self.low_end < self.members.len() && self.size(space, self.low_end) == self.low {
                self.low_end += 1;
            }
            self.low_next = 0;
        }
        self.low_next += 1;
        self.members[self.low_next - 1]
    }

    /// The member to take the next partition from; `None` when no more have any to give.
    pub(super) fn next_high(&mut self, space: &Space) -> Option<usize> {
        if self.high_next <= self.high_start {
            let is_empty = self.high_end <= self.high_start && self.high_start > 0;
            self.high = if is_empty { self.size(space, self.high_start - 1) } else { self.high - 1 };
            while self.high_start > 0 && self.size(space, self.high_start - 1) == self.high {
                self.high_start -= 1;
            }
            self.high_next = self.high_end;
        }
        self.high_next = self.high_next.checked_sub(1)?;
        Some(self.members[self.high_next])
    }

    /// Takes the member that [`Self::next_high`] just named out of those that give.
    pub(super) fn exclude_high(&mut self) {
        self.high_end -= 1;
        self.members.swap(self.high_next, self.high_end);
    }
}
