//! Suggests the variable to tag in each family.
//!
//! 1. A part with a digit or an `@` is an id, except a version such as `v2`. UUIDs, addresses and random tokens stay whole. An id
//!    is a time if all its values look like dates or Unix times.
//! 2. A word is a name if it varies in the same way in two templates, as a queue's name does, or has 20 values.
//! 3. A part is linked to one that has a quarter of its values. Numbers under different nouns need more: products 1 to 60 are not
//!    users 1 to 80.
//! 4. The tag is the first linked part that has keys of its own (`order:7` beside `order:7:line:2`), or else the shared part with
//!    the most values. It is never a time or a constant.
//! 5. A family is left alone if it shares nothing, has tags, or has a key that is the tag of others. So are all but the 1,000 largest
//!    families.
//! 6. In a list of up to 40 keys, a word that two keys share can be a name, and `user1` an id.
//! 7. If one tag would hold over a third of the keys, and more than 12, nothing is renamed until you choose it.

use alloc::{vec, vec::Vec};

use super::{
    entities::{Entity, Family, Profile, Variable},
    plan::Reason,
};
use crate::judge::keys::{NEVER_HOT, SMALL_LIST};

/// One id with more keys than this is a constant, such as a version.
const MAX_KEYS_OF_ONE_ID: u32 = 64;

/// How the families use an entity.
#[derive(Clone, Copy, Default)]
struct Usage {
    families: u32,
    /// Whether a family has no other id after it, as `order:7` is beside `order:7:line:2`.
    has_own_keys: bool,
    is_beside_other_ids: bool,
    is_beside_candidate: bool,
}

pub(super) struct Rules<'a> {
    profile: &'a Profile,
    usage: Vec<Usage>,
}

impl<'a> Rules<'a> {
    pub fn new(profile: &'a Profile) -> Self {
        let mut rules = Self { profile, usage: vec![Usage::default(); profile.entities.len()] };
        for family in &profile.families {
            let varying = rules.varying(family);
            for (index, variable) in family.variables.iter().enumerate() {
                let usage = &mut rules.usage[variable.entity];
                usage.families +=
                    u32::from(family.variables[..index].iter().all(|other| other.entity != variable.entity));
                usage.has_own_keys |= varying.last().is_some_and(|last| last.at == variable.at);
                usage.is_beside_other_ids |= !varying.is_empty();
            }
        }
        for family in &profile.families {
            let has_candidate = rules.shared_part(family).is_some();
            for variable in &family.variables {
                rules.usage[variable.entity].is_beside_candidate |= has_candidate;
            }
        }
        rules
    }

    fn entity(&self, variable: &Variable) -> &Entity {
        &self.profile.entities[variable.entity]
    }

    /// The variables that could name an entity: no time, constant id or field.
    fn varying<'f>(&self, family: &'f Family) -> Vec<&'f Variable> {
        let is_constant = |variable: &Variable| !variable.is_name && self.entity(variable).values == 1;
        let is_version = |variable: &Variable| is_constant(variable) && family.noun(variable).is_empty();
        let is_field = |variable: &Variable| {
            let mut earlier = family.variables.iter().take_while(|other| other.at < variable.at);
            variable.is_name
                && variable.at + 1 == family.template.len()
                && earlier.any(|other| !other.is_time && !is_version(other))
        };
        family
            .variables
            .iter()
            .filter(|variable| !variable.is_time && !is_constant(variable) && !is_field(variable))
            .collect()
    }

    fn is_linked(&self, variable: &Variable) -> bool {
        self.usage[variable.entity].families > 1 && self.entity(variable).shared > 0
    }

    fn is_shared(&self, variable: &Variable) -> bool {
        let entity = self.entity(variable);
        self.is_linked(variable) || 4 * entity.shared >= entity.values
    }

    /// A name without keys of its own is a namespace, such as a region.
    fn can_be_suggested(&self, variable: &Variable) -> bool {
        !variable.is_name || self.usage[variable.entity].has_own_keys
    }

    /// Whether one tag would hold over a third of all keys.
    pub fn is_too_broad(&self, keys: u32) -> bool {
        keys > NEVER_HOT && keys > self.profile.keys / 3
    }

    fn is_broad(&self, variable: &Variable) -> bool {
        self.is_too_broad(self.entity(variable).largest)
    }

    /// The variable by which the family is linked to others, or else the one that its own keys share.
    fn shared_part<'f>(&self, family: &'f Family) -> Option<&'f Variable> {
        let mut varying = self.varying(family);
        let values = |variable: &&Variable| self.entity(variable).values;
        let linked =
            || varying.iter().copied().filter(|variable| self.is_linked(variable) && self.can_be_suggested(variable));
        if let Some(finest) = linked().max_by_key(values) {
            let owner = linked().find(|variable| self.usage[variable.entity].has_own_keys && variable.at < finest.at);
            // A tenant can be too large for a slot. A queue must stay whole: its job numbers follow its name directly.
            let can_be_divided = |owner: &Variable| !owner.is_name || !family.noun(finest).is_empty();
            return owner.filter(|owner| !(self.is_broad(owner) && can_be_divided(owner))).or(Some(finest));
        }
        // The last of several only tells the keys of a group apart, as a message number does.
        if varying.len() > 1 && varying.last().map(|last| last.at) == family.variables.last().map(|last| last.at) {
            varying.pop();
        }
        let shared = varying.into_iter().take_while(|variable| self.is_shared(variable));
        shared.filter(|variable| self.can_be_suggested(variable)).max_by_key(values)
    }

    /// The id of the only group of its kind, such as one user's keys.
    fn single_id<'f>(&self, family: &'f Family) -> Option<&'f Variable> {
        let example = self.profile.locate(&family.example)?;
        let is_group = |(variable, id): &(&Variable, core::ops::Range<usize>)| {
            let (entity, usage) = (self.entity(variable), self.usage[variable.entity]);
            let digits = example.bare.name[id.clone()].iter().filter(|byte| byte.is_ascii_digit()).count();
            // One digit is a version or an instance, as in `:1:`, `s3` or `eu-west-1`, unless it is a number after a noun.
            // In a small list, it can also end a word, as in `user1`.
            let noun = family.noun(variable).len();
            let follows_noun = id.len() == 1 && noun > 0 && variable.part.len() <= noun + 2;
            let ends_word = matches!(example.bare.name[id.clone()], [.., b'A'..=b'z', b'0'..=b'9']);
            let is_id = digits != 1 || id.len() > 8 || follows_noun || ends_word && self.profile.keys <= SMALL_LIST;
            let max_keys = match usage {
                Usage { is_beside_other_ids: false, .. } => MAX_KEYS_OF_ONE_ID,
                Usage { families: 2.., is_beside_candidate: false, .. } => NEVER_HOT,
                _ => 0,
            };
            is_id && !variable.is_name && entity.values == 1 && (2..=max_keys).contains(&entity.largest)
        };
        family.variables.iter().zip(example.holes()).filter(is_group).last().map(|(variable, _)| variable)
    }

    /// The variable that a family's reason is about, if any.
    pub fn suggest<'f>(&self, family: &'f Family) -> (Reason, Option<&'f Variable>) {
        let variable = self.shared_part(family).or_else(|| self.single_id(family));
        let reason = match variable.map(|variable| (variable, self.entity(variable))) {
            Some((variable, entity)) if entity.values == 1 && !(variable.is_name && self.is_broad(variable)) => {
                Reason::Single
            }
            Some((variable, _)) if self.is_broad(variable) => Reason::TooBroad,
            Some((variable, _)) if variable.is_name => Reason::Name,
            Some((_, entity)) if entity.joins_counters => Reason::Counters,
            Some(_) => Reason::Shared,
            None if !self.varying(family).is_empty() => Reason::Unshared,
            None if family.variables.iter().any(|variable| variable.is_time) => Reason::Time,
            None => Reason::NoId,
        };
        (reason, variable)
    }

    /// The variables that could be tagged instead of the suggested one: an enclosing one, or a finer one with a noun of its own.
    pub fn rivals<'f>(&self, family: &'f Family, suggested: &Variable) -> Vec<&'f Variable> {
        let is_rival = |other: &&Variable| {
            let values = [*other, suggested].map(|variable| self.entity(variable).values);
            let is_coarser = other.at < suggested.at && self.is_shared(other) && values[0] < values[1];
            let is_finer = self.is_linked(other) && !family.noun(other).is_empty() && values[0] > values[1];
            is_coarser || is_finer
        };
        self.varying(family).into_iter().filter(is_rival).collect()
    }
}
