//! Collapses the partitions, consumers or state stores that a replay step does not involve, so that `4, 5, 6, 7` is one box, `4–7`.

use alloc::{string::String, vec, vec::Vec};

use crate::{
    chart::number,
    text::{Labels, labels::fill},
};

/// The numbers that share a box: one expanded number, or several collapsed neighbours.
pub(super) struct Run {
    /// In ascending order, and never empty. There can be gaps, as between the partitions of one consumer.
    pub numbers: Vec<u32>,
    /// Whether the box shows its contents.
    pub is_expanded: bool,
}

/// Gives each expanded number its own run, and merges the numbers between them.
pub(super) fn runs(numbers: impl IntoIterator<Item = u32>, is_expanded: &dyn Fn(u32) -> bool) -> Vec<Run> {
    let mut runs: Vec<Run> = Vec::new();
    for number in numbers {
        let is_expanded = is_expanded(number);
        match runs.last_mut() {
            Some(last) if !last.is_expanded && !is_expanded => last.numbers.push(number),
            _ => runs.push(Run { numbers: vec![number], is_expanded }),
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

    pub fn contains(&self, number: u32) -> bool {
        self.numbers.binary_search(&number).is_ok()
    }

    pub fn is_contiguous(&self) -> bool {
        (self.last() - self.first()) as usize + 1 == self.numbers.len()
    }

    /// `4` or `4–7`.
    pub fn range_text(&self) -> String {
        number::range(self.first(), self.last())
    }

    /// Fills the template that fits, as in `consumer 4` or `consumers 4–7`.
    pub fn label(&self, singular: &str, plural: &str) -> String {
        fill(if self.numbers.len() == 1 { singular } else { plural }, &self.range_text())
    }

    /// `partition 4`, `partitions 4–7`, or `3 partitions` if they are not contiguous.
    pub fn partitions_label(&self, labels: &Labels) -> String {
        if self.is_contiguous() {
            self.label(labels.partition(), labels.partition_range())
        } else {
            number::partitions(self.numbers.len() as u32, labels)
        }
    }
}
