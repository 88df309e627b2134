//! Links the variables that have the same values into entities.

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;

use super::{
    super::formats::{could_count_windows, number},
    Entity, Variable,
};
use crate::{
    cache::{Budget, Resumable},
    order::OrderBy,
};

/// Only this many stems, those with the most keys, can be linked to. It bounds the work for each value.
const TARGETS: usize = u64::BITS as usize;
/// This many consecutive numbers from 1 are a counter, such as a table's primary key.
const MIN_COUNTER: u32 = 10;
/// Uses are sorted in this many parts, each of which fits the processor's cache and one step of the job.
const BUCKETS: usize = 256;

/// A variable of all the families whose templates are equal up to it, such as `user:<id>`.
#[derive(Default)]
pub(super) struct Stem {
    /// The word before it, in lower case and singular.
    noun: Vec<u8>,
    families: u32,
    keys: u32,
    is_time: bool,
    /// Its bit in a set of targets, or 0.
    bit: u64,
    values: u32,
    values_with_digits: u32,
    /// Whether it is the only variable of a family.
    is_alone: bool,
    /// The smallest and the largest value; `None` unless all are numbers.
    bounds: Option<(u64, u64)>,
    /// The number of its values that each target has too.
    overlaps: Vec<u32>,
}

impl Stem {
    pub fn new(noun: &[u8]) -> Self {
        let noun = noun.strip_suffix(b"s").unwrap_or(noun).to_ascii_lowercase();
        Self { noun, is_time: true, bounds: Some((u64::MAX, 0)), overlaps: vec![0; TARGETS], ..Self::default() }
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

/// One variable of one key.
#[derive(Clone, Copy)]
struct Use {
    /// A hash with 64 bits, so that millions of values do not collide.
    value: u64,
    /// Its stem, and later its entity.
    owner: u16,
    has_digit: bool,
}

/// Sorts the uses, and returns those of each value.
fn by_value(uses: &mut [Use]) -> impl Iterator<Item = &[Use]> {
    uses.sort_unstable_by_key(|one| (one.value, one.owner));
    uses.chunk_by(|one, other| one.value == other.value)
}

fn by_owner(uses: &[Use]) -> impl Iterator<Item = &[Use]> {
    uses.chunk_by(|one, other| one.owner == other.owner)
}

#[derive(Default)]
pub(super) struct Links {
    stems: Vec<Stem>,
    targets: Vec<usize>,
    /// By a remainder of their value.
    uses: Vec<Vec<Use>>,
    /// The number of buckets that are compared.
    compared: usize,
    /// Each stem's entity, once all values are compared.
    entity_of: Vec<usize>,
    entities: Vec<Entity>,
}

impl Links {
    pub fn new(mut stems: Vec<Stem>) -> Self {
        let mut targets: Vec<_> = (0..stems.len()).filter(|stem| !stems[*stem].is_time).collect();
        targets.order_by_key(|stem| Reverse(stems[*stem].keys));
        targets.truncate(TARGETS);
        for (position, stem) in targets.iter().enumerate() {
            stems[*stem].bit = 1 << position;
        }
        Self { stems, targets, uses: vec![Vec::new(); BUCKETS], ..Self::default() }
    }

    pub fn add(&mut self, index: usize, text: &[u8]) {
        let stem = &mut self.stems[index];
        if !stem.is_time {
            stem.bounds = stem.bounds.and_then(|(min, max)| number(text).map(|one| (min.min(one), max.max(one))));
            let (value, has_digit) = (seahash::hash(text), text.iter().any(u8::is_ascii_digit));
            self.uses[value as usize % BUCKETS].push(Use { value, owner: index as u16, has_digit });
        }
    }

    /// Counts each value of a bucket for the stems that have it.
    fn compare(stems: &mut [Stem], bucket: &mut [Use]) {
        for uses in by_value(bucket) {
            let targets = by_owner(uses).fold(0, |targets, same| targets | stems[usize::from(same[0].owner)].bit);
            for same in by_owner(uses) {
                let stem = &mut stems[usize::from(same[0].owner)];
                stem.values += 1;
                stem.values_with_digits += u32::from(same[0].has_digit);
                let mut others = targets & !stem.bit;
                while others != 0 {
                    stem.overlaps[others.trailing_zeros() as usize] += 1;
                    others &= others - 1;
                }
            }
        }
    }

    /// Returns the entities, and completes the variables, whose `entity` is still their stem.
    pub fn finish<'a>(
        &mut self,
        variables: impl Iterator<Item = &'a mut Variable>,
        budget: &Budget,
    ) -> Resumable<Vec<Entity>> {
        for bucket in self.uses.iter_mut().skip(self.compared) {
            budget.spend(bucket.len())?;
            Self::compare(&mut self.stems, bucket);
            self.compared += 1;
        }
        if self.entity_of.is_empty() {
            self.link();
        }
        while let Some(bucket) = self.uses.last_mut() {
            budget.spend(bucket.len())?;
            for one in &mut *bucket {
                one.owner = self.entity_of[usize::from(one.owner)] as u16;
            }
            for same in by_value(bucket).flat_map(by_owner) {
                let entity = &mut self.entities[usize::from(same[0].owner)];
                entity.values += 1;
                entity.shared += u32::from(same.len() > 1);
                entity.largest = entity.largest.max(same.len() as u32);
            }
            self.uses.pop();
        }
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
                let targets = self
                    .targets
                    .iter()
                    .map(|target| (*target, &self.stems[*target]))
                    .zip(stem.overlaps.iter().copied());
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
