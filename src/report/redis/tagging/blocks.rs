//! Chooses the [blocks](Block) of complete keys: all keys of a small list, or else some groups or keys.

use alloc::{collections::BTreeMap, vec::Vec};

use super::WhatIf;
use crate::{
    order::{OrderBy, tree_of},
    redis::{lookup, recording::Recording, slot},
    report::{
        label,
        redis::{Block, Member, Owners, RedisKey, families::key_at},
        sample,
    },
    scenario::Scenario,
};

/// In a large list, the most members of a group.
const MAX_MEMBERS: usize = 12;
/// The number of keys that stand for a large list without groups.
const SAMPLED_KEYS: usize = 24;

/// Its ids are rows of the what-if's keys.
pub(super) struct Blocks<'a> {
    pub what_if: &'a WhatIf,
    pub owners: &'a Owners,
}

impl Blocks<'_> {
    /// Every key once: those of each typed command, then the groups, then the others.
    pub fn of_small_list(&self, scenario: &Scenario) -> Vec<Block> {
        let groups = &self.what_if.groups;
        let mut blocks: Vec<_> = self.sets_of_commands(scenario).iter().map(|ids| self.of_keys(ids)).collect();
        // The rows stay in the groups that a bad tag splits or merges.
        let bad_tag = self.what_if.objection.as_ref().filter(|objection| objection.is_problem());
        for id in (0..self.what_if.keys.len() as u32).filter(|id| key_at(&self.what_if.keys, *id as usize).is_some()) {
            let is_free = |id: u32| !blocks.iter().any(|block| block.has_key(id));
            if !is_free(id) {
                continue;
            }
            if let Some((part, ids)) = bad_tag.and_then(|tag| tag.suggested.iter().find(|(_, ids)| ids.contains(&id))) {
                blocks.push(Block { part: part.clone(), ..self.of_keys(ids) });
            } else {
                let keeps_group =
                    |id: u32| bad_tag.is_none_or(|tag| tag.suggested.is_empty()) || self.what_if.has_id(id);
                let is_free = |id: u32| is_free(id) && keeps_group(id);
                blocks.push(match groups.of_key(id).filter(|group| groups.keys_of(*group).all(is_free)) {
                    Some(group) => self.of_group(group, groups.keys_of(group)),
                    None => self.of_keys(&[id]),
                });
            }
        }
        blocks.order_by_key(|block| block.keys == 1);
        blocks
    }

    /// One group of each family and the heaviest groups, or else the heaviest keys. The pinned key and the heaviest tag are among them.
    /// The keys of typed commands come first, in place of their groups.
    pub fn of_large_list(&self, scenario: &Scenario, pinned: Option<u32>) -> Vec<Block> {
        let groups = &self.what_if.groups;
        let mut listed: Vec<u32> = Vec::new();
        for group in groups.by_listed_row.iter().filter_map(|(_, heaviest)| *heaviest).chain(groups.listed.clone()) {
            listed.extend((!listed.contains(&group)).then_some(group));
        }
        let pinned_group = pinned.and_then(|id| groups.of_key(id));
        listed.splice(..0, pinned_group.filter(|group| !listed.contains(group)));
        let block = |&group: &u32| {
            let known = groups.members.get(&group).cloned().unwrap_or_else(|| groups.keys_of(group).collect());
            let mut ids = sample::evenly(&known, MAX_MEMBERS);
            ids.extend(pinned.filter(|id| pinned_group == Some(group) && !ids.contains(id)));
            self.of_group(group, ids.into_iter())
        };
        let mut blocks: Vec<_> = listed.iter().map(block).collect();
        if blocks.is_empty() {
            let weight = |row: u32| self.what_if.keys.weight(row as usize).thousandths();
            let sampled = sample::heaviest(self.what_if.keys.by_weight(), weight, SAMPLED_KEYS);
            blocks.extend(sampled.iter().map(|id| self.of_keys(&[*id])).filter(|block| block.keys > 0));
        }
        let tag = self.of_heaviest_tag().filter(|tag| !blocks.iter().any(|block| block.has_key(tag.members[0].id)));
        blocks.splice(..0, tag);
        let sets = self.sets_of_commands(scenario);
        blocks.retain(|block| !sets.iter().flatten().any(|id| block.has_key(*id)));
        blocks.splice(..0, sets.iter().map(|ids| self.of_keys(ids)));
        blocks
    }

    /// The heaviest hash tag and one of its keys, unless that key is in a group.
    fn of_heaviest_tag(&self) -> Option<Block> {
        let slots = &self.what_if.renamed.slots;
        let tag = slots
            .literal_tags
            .rows(self.owners, slots.no_tag.load.total)
            .into_iter()
            .next()
            .filter(|tag| tag.keys > 1)?;
        let id = slots.no_tag.load.heaviest_row(tag.slot).filter(|id| self.what_if.groups.of_key(*id).is_none())?;
        Some(Block { keys: tag.keys, ..self.of_keys(&[id]) })
    }

    /// The listed keys that the user's commands need in one slot. Commands that share a key are one set.
    fn sets_of_commands(&self, scenario: &Scenario) -> Vec<Vec<u32>> {
        let lines = scenario.redis.command.as_deref().map_or_default(lookup::commands);
        let Recording { keys, units, .. } = Recording::of_commands(lines.into_iter().filter_map(|line| line.words));
        if keys.len() < 2 {
            return Vec::new();
        }
        let mut ids: BTreeMap<&[u8], Option<u32>> = tree_of(keys.iter().map(|key| (&key[..], None)));
        for row in 0..self.what_if.keys.len() {
            if let Some(id) = key_at(&self.what_if.keys, row).and_then(|key| ids.get_mut(&*key)) {
                id.get_or_insert(row as u32);
            }
        }
        let id_of = |key: &u32| ids[&keys[*key as usize][..]];
        let mut sets: Vec<Vec<u32>> = Vec::new();
        for unit in &units {
            let mut ids: Vec<_> = unit.keys.iter().filter_map(id_of).collect();
            let (joined, apart): (Vec<_>, _) = sets.into_iter().partition(|set| set.iter().any(|id| ids.contains(id)));
            ids.extend(joined.concat());
            ids.order_by(Ord::cmp);
            ids.dedup();
            sets = apart;
            sets.extend((ids.len() > 1).then_some(ids));
        }
        sets.order_by(Ord::cmp);
        sets
    }

    fn of_group(&self, group: u32, ids: impl Iterator<Item = u32>) -> Block {
        let WhatIf { groups, renamed, .. } = self.what_if;
        let totals = &groups.counter.groups[group as usize];
        Block {
            part: label(groups.name(group)),
            keys: totals.keys,
            slot: renamed.spreads[group as usize].slot(),
            family: groups.listed_row(group),
            weight: totals.weight,
            members: ids.filter_map(|id| self.member(id)).collect(),
        }
    }

    fn of_keys(&self, ids: &[u32]) -> Block {
        let weight =
            ids.iter().map(|id| self.what_if.keys.weight(*id as usize).thousandths()).fold(0, u64::saturating_add);
        Block { weight, ..Block::of(ids.iter().filter_map(|id| self.member(*id)).collect()) }
    }

    fn member(&self, id: u32) -> Option<Member> {
        let key = key_at(&self.what_if.keys, id as usize)?;
        let renamed = RedisKey::new(&self.what_if.rename.apply(&key), self.owners);
        Some(Member { id, input: label(&key), typed_slot: slot(&key).get(), key: renamed })
    }
}
