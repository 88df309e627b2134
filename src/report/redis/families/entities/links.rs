//! Links the variables that have the same values into entities.

use alloc::{vec, vec::Vec};
use core::{cmp::Reverse, ops::Range};

use super::{
    super::formats::{could_count_windows, number},
    Entity, Variable,
};
use crate::{
    cache::{Budget, Resumable},
    order::OrderBy,
    report::redis::counter::Counter,
};

/// Only this many stems, those with the most keys, can be linked to. It bounds the work for each value.
const TARGETS: usize = u64::BITS as usize;
/// This many consecutive numbers from 1 are a counter, such as a table's primary key.
const MIN_COUNTER: u32 = 10;
const COST_PER_VALUE: usize = 2;

/// A variable of all the families whose templates are equal up to it, such as `user:<id>`.
pub(super) struct Stem {
    /// The word before it, in lower case and singular.
    noun: Vec<u8>,
    families: u32,
    keys: u32,
    is_time: bool,
    /// Its bit in [`Links::stems_of_value`], or 0.
    bit: u64,
    values: u32,
    values_with_digits: u32,
    /// Whether it is the only variable of a family.
    is_alone: bool,
    /// The smallest and the largest value; `None` unless all are numbers.
    bounds: Option<(u64, u64)>,
    /// The number of its values that each target has too.
    overlaps: [u32; TARGETS],
}

impl Stem {
    pub fn new(noun: &[u8]) -> Self {
        let noun = noun.strip_suffix(b"s").unwrap_or(noun).to_ascii_lowercase();
        let bounds = Some((u64::MAX, 0));
        Self {
            noun,
            families: 0,
            keys: 0,
            is_time: true,
            bit: 0,
            values: 0,
            values_with_digits: 0,
            is_alone: false,
            bounds,
            overlaps: [0; TARGETS],
        }
    }

    pub const fn add_family(&mut self, keys: u32, could_be_time: bool, is_only_variable: bool) {
        self.families += 1;
        self.keys += keys;
        self.is_time &= could_be_time;
        self.is_alone |= is_only_variable;
    }

    /// The number of keys that a value has in one family, on average.
    const fn repeats(&self) -> u32 {
        self.keys / self.families / self.values
    }

    fn counts_windows(&self) -> bool {
        !self.is_alone && self.bounds.is_some_and(|(min, max)| could_count_windows(min, max)) && self.repeats() >= 3
    }

    fn counts_from_one(&self) -> bool {
        self.bounds.is_some_and(|(min, max)| min <= 1 && max - min == u64::from(self.values - 1))
    }

    fn has_noun_of(&self, other: &Self) -> bool {
        !self.noun.is_empty() && self.noun == other.noun
    }

    /// Whether it stands for the same things as a stem that has `overlap` of its values, and at least as many.
    fn matches(&self, target: &Self, overlap: u32) -> bool {
        if target.is_time || target.values < self.values || 4 * overlap < self.values {
            return false;
        }
        let Some((min, max)) = target.bounds.filter(|_| !self.has_noun_of(target)) else { return true };
        // Numbers are often equal by chance: products 1 to 60 are not users 1 to 80, nor is a version or a line number a user.
        let is_long = self.values >= MIN_COUNTER;
        let is_other_counter = self.counts_from_one() && is_long && 10 * overlap < 9 * target.values;
        let is_category = self.repeats() > 1 && (4 * overlap < target.values || self.counts_from_one() && !is_long);
        let by_chance = u64::from(self.values) * u64::from(target.values) / (max - min).saturating_add(1);
        let is_chance = 3 * overlap < 2 * self.values && u64::from(overlap) < 2 * by_chance;
        !is_other_counter && !is_category && !is_chance
    }
}

#[derive(Default)]
pub(super) struct Links {
    stems: Vec<Stem>,
    targets: Vec<usize>,
    values: Counter,
    /// For each value, the targets that have it.
    stems_of_value: Vec<u64>,
    /// Counts the keys by stem and value.
    uses: Counter,
    uncompared: Range<usize>,
    /// Each stem's entity, once all values are compared.
    entity_of: Vec<usize>,
    entities: Vec<Entity>,
    /// Each group's weight is the number of keys with one value of one entity.
    totals: Counter,
    unsummed: Range<usize>,
}

fn pair(owner: usize, value: u32) -> [u8; 8] {
    ((owner as u64) << 32 | u64::from(value)).to_le_bytes()
}

fn unpair(bytes: &[u8]) -> (usize, u32) {
    let both = u64::from_le_bytes(bytes.try_into().unwrap_or_default());
    ((both >> 32) as usize, both as u32)
}

impl Links {
    pub fn new(mut stems: Vec<Stem>, keys: usize) -> Self {
        let mut targets: Vec<_> = (0..stems.len()).filter(|stem| !stems[*stem].is_time).collect();
        targets.order_by_key(|stem| Reverse(stems[*stem].keys));
        targets.truncate(TARGETS);
        for (position, stem) in targets.iter().enumerate() {
            stems[*stem].bit = 1 << position;
        }
        let [values, uses, totals] = [keys; 3].map(Counter::for_keys);
        Self { stems, targets, values, uses, totals, ..Self::default() }
    }

    pub fn add(&mut self, index: usize, text: &[u8]) {
        let stem = &mut self.stems[index];
        if stem.is_time {
            return;
        }
        let value = self.values.add(text, 0);
        if self.uses.add(&pair(index, value), 0) as usize == self.uncompared.end {
            self.uncompared.end += 1;
            self.unsummed.end += 1;
            self.stems_of_value.resize(self.values.groups.len(), 0);
            self.stems_of_value[value as usize] |= stem.bit;
            stem.values += 1;
            stem.values_with_digits += u32::from(text.iter().any(u8::is_ascii_digit));
            stem.bounds = stem.bounds.zip(number(text)).map(|((min, max), number)| (min.min(number), max.max(number)));
        }
    }

    /// Returns the entities, and completes the variables, whose `entity` is still their stem.
    pub fn finish<'a>(
        &mut self,
        variables: impl Iterator<Item = &'a mut Variable>,
        budget: &Budget,
    ) -> Resumable<Vec<Entity>> {
        budget.scan(&mut self.uncompared, COST_PER_VALUE, |range| {
            for (stem, value) in range.map(|index| unpair(self.uses.name(index as u32))) {
                let mut others = self.stems_of_value[value as usize] & !self.stems[stem].bit;
                while others != 0 {
                    self.stems[stem].overlaps[others.trailing_zeros() as usize] += 1;
                    others &= others - 1;
                }
            }
        })?;
        if self.entity_of.is_empty() {
            self.link();
        }
        budget.scan(&mut self.unsummed, COST_PER_VALUE, |range| {
            for index in range {
                let ((stem, value), keys) = (unpair(self.uses.name(index as u32)), self.uses.groups[index].keys);
                let total = self.totals.add(&pair(self.entity_of[stem], value), keys.into());
                let sum = self.totals.groups[total as usize].weight as u32;
                let entity = &mut self.entities[self.entity_of[stem]];
                entity.values += u32::from(sum == keys);
                entity.shared += u32::from(sum > 1 && sum - keys <= 1);
                entity.largest = entity.largest.max(sum);
            }
        })?;
        let Self { stems, entity_of, entities, .. } = core::mem::take(self);
        for variable in variables {
            let stem = &stems[variable.entity];
            // Some random ids lack digits, and some names have them.
            variable.is_name &= 2 * stem.values_with_digits <= stem.values;
            (variable.entity, variable.is_time) = (entity_of[variable.entity], stem.is_time);
        }
        Ok(entities)
    }

    /// Joins each stem to the targets that it matches.
    fn link(&mut self) {
        self.entity_of = (0..self.stems.len()).collect();
        self.entities = vec![Entity::default(); self.stems.len()];
        for stem in self.stems.iter_mut().filter(|stem| !stem.is_time) {
            stem.is_time = stem.counts_windows();
        }
        let mut counters = Vec::new();
        for (index, stem) in self.stems.iter().enumerate().filter(|(_, stem)| !stem.is_time) {
            let matches = || {
                let targets = self.targets.iter().map(|target| (*target, &self.stems[*target])).zip(stem.overlaps);
                targets.filter(|((_, target), overlap)| stem.matches(target, *overlap))
            };
            // A number under another noun can be in many targets by chance, so only the closest count.
            let likeness = |target: &Stem, overlap: u32| {
                (u64::from(overlap) << 16) / u64::from(stem.values + target.values - overlap)
            };
            let closest = matches().map(|((_, target), overlap)| likeness(target, overlap)).max();
            for ((other, target), overlap) in matches() {
                if stem.bounds.is_some() && !stem.has_noun_of(target) && Some(likeness(target, overlap)) != closest {
                    continue;
                }
                let (from, to) = (self.entity_of[index], self.entity_of[other]);
                self.entity_of.iter_mut().filter(|entity| **entity == from).for_each(|entity| *entity = to);
                counters.extend((target.counts_from_one() && !stem.has_noun_of(target)).then_some(index));
            }
        }
        for stem in counters {
            self.entities[self.entity_of[stem]].joins_counters = true;
        }
    }
}
