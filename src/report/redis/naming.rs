//! The Redis keys that an input key has: in the key patterns or as typed, and after the hash-tag what-if.

use alloc::{borrow::Cow, rc::Rc, vec::Vec};

use super::{
    Owners, RedisKey, RedisReport, RedisRow, RelatedKeys, Rename, ids::Names, is_one_slot, reading::looks_like_id,
    slots::Tagging, tagging::has_unrelated_command,
};
use crate::{
    cache::Budget,
    key,
    redis::slot,
    report::label,
    scenario::{Redis, Scenario},
};

pub(in crate::report) struct Naming<'a> {
    /// The settings for a key that is no id.
    pub(super) redis: Cow<'a, Redis>,
    /// Those for an id; `None` unless each key has its own reading.
    for_ids: Option<Redis>,
    pub(super) names: Option<Rc<Names>>,
    pub(super) rename: &'a Rename,
}

impl<'a> Naming<'a> {
    /// Ids have their prefixes only in the panels that show slots, since finding them is a pass over all keys.
    pub fn new(scenario: &'a Scenario, report: &'a RedisReport) -> Self {
        let shows_slots = scenario.shows_slots() && scenario.can_tag();
        let names = shows_slots.then(|| Budget::unlimited(|budget| Names::of(scenario, budget))).flatten();
        Self::with(scenario, names, report.tagging.as_ref().map(|tagging| &tagging.rename))
    }

    /// `rename` is that of the what-if, if the report has one.
    pub(super) fn with(scenario: &'a Scenario, names: Option<Rc<Names>>, rename: Option<&'a Rename>) -> Self {
        // Beside a command with other keys, the what-if is off whatever the link says.
        let is_off = names.as_ref().is_some_and(|names| match rename {
            Some(rename) => *rename == Rename::Keep,
            None => has_unrelated_command(scenario, &names.all),
        });
        let for_ids = scenario.redis_for_ids().map(|redis| Redis { tags: redis.tags && !is_off, ..redis });
        Self { redis: scenario.effective_redis(), for_ids, names, rename: rename.unwrap_or(&Rename::Keep) }
    }

    pub(super) fn is_id(&self, listed_key: &[u8]) -> bool {
        self.names.as_ref().is_some_and(|names| names.ids.contains(&key::text(listed_key)))
    }

    /// The names of a listed key, given its text in topics A and B.
    pub fn of_listed(&self, key: [&[u8]; 2]) -> Vec<Vec<u8>> {
        self.names_with(self.settings(self.is_id(key[0])), key)
    }

    /// The names that a key would have if it were added.
    pub fn of_new(&self, key: &[u8]) -> Vec<Vec<u8>> {
        self.names_with(self.settings(looks_like_id(key)), [key; 2])
    }

    fn settings(&self, is_id: bool) -> &Redis {
        self.for_ids.as_ref().filter(|_| is_id).unwrap_or(&self.redis)
    }

    fn names_with(&self, redis: &Redis, key: [&[u8]; 2]) -> Vec<Vec<u8>> {
        // The what-if may give a listed id another tag, if a command needs that.
        let is_renamed = *self.rename != Rename::Keep && self.is_id(key[0]);
        let tagging = if is_renamed { Tagging::NoTag } else { Tagging::current(redis) };
        RelatedKeys::of(redis, key, tagging).keys.iter().map(|name| self.rename.apply(name).into()).collect()
    }

    /// The report's row for a listed key.
    pub(super) fn row(&self, owners: &Owners, id: u32, key: [&[u8]; 2]) -> RedisRow {
        row(self.settings(self.is_id(key[0])), owners, id, key, &self.of_listed(key))
    }
}

/// The row of an input key that has these names under the settings `redis`.
pub(super) fn row(redis: &Redis, owners: &Owners, id: u32, key: [&[u8]; 2], names: &[Vec<u8>]) -> RedisRow {
    let toggled = RelatedKeys::of(redis, key, Tagging::current(redis).toggled());
    let slots: Vec<_> = names.iter().map(|name| slot(name)).collect();
    RedisRow {
        id,
        key: label(key[0]),
        keys: names.iter().map(|name| RedisKey::new(name, owners)).collect(),
        other_slots: toggled.slots.iter().map(|slot| slot.get()).collect(),
        other_keys: toggled.keys.iter().map(|key| label(key)).collect(),
        other_master: toggled.slots.first().and_then(|slot| owners.of(*slot)),
        together: is_one_slot(&slots),
        one_master: owners.have_one_master(&slots),
    }
}
