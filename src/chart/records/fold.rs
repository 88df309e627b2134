//! Folds the partitions and consumers that a step is not about into ranges.

use alloc::{string::String, vec::Vec};

use crate::chart::{Labels, number};

/// One open partition, consumer or store, or several that are folded together.
pub(super) struct Run {
    /// In ascending order, and never empty.
    pub numbers: Vec<u32>,
    pub is_open: bool,
}

pub(super) fn runs(numbers: impl IntoIterator<Item = u32>, is_open: &dyn Fn(u32) -> bool) -> Vec<Run> {
    let mut runs: Vec<Run> = Vec::new();
    for number in numbers {
        let is_open = is_open(number);
        match runs.last_mut().filter(|last| !last.is_open && !is_open) {
            Some(last) => last.numbers.push(number),
            None => runs.push(Run { numbers: Vec::from([number]), is_open }),
        }
    }
    runs
}

impl Run {
    pub fn first(&self) -> u32 {
        self.numbers[0]
    }

    fn last(&self) -> u32 {
        self.numbers[self.numbers.len() - 1]
    }

    pub fn has(&self, number: u32) -> bool {
        self.numbers.binary_search(&number).is_ok()
    }

    /// Whether there is no gap between its numbers.
    pub fn is_range(&self) -> bool {
        (self.last() - self.first()) as usize + 1 == self.numbers.len()
    }

    /// `4` or `4–7`.
    pub fn range(&self) -> String {
        number::group(self.first(), self.last())
    }

    /// Its numbers in the label for one, or in that for several.
    pub fn name(&self, one: &str, several: &str) -> String {
        number::fill(if self.numbers.len() == 1 { one } else { several }, &self.range())
    }

    pub fn partitions(&self, labels: &Labels) -> String {
        if self.is_range() {
            self.name(labels.partition(), labels.partition_range())
        } else {
            number::fill(labels.partitions_many(), &number::count(self.numbers.len() as u32, labels))
        }
    }
}
