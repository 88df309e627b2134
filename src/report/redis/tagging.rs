//! The hash-tag what-if for complete Redis keys: which keys share a part, and where they would be with that part in braces.

use alloc::{borrow::Cow, rc::Rc, string::String, vec::Vec};

use serde::Serialize;

use super::slots::SlotsByStrategy;
use crate::{
    cache::{Budget, Resumable},
    key,
    redis::{lookup, server::Server, slot, tag::segments, typed},
    report::label,
    scenario::{
        Scenario, Table,
        tagging::{BareKey, Part, Rename},
    },
};

mod groups;
mod parts;

use groups::{Groups, Renamed, Spread};
use parts::Candidates;

/// Literal keys, grouped by one of their parts. A *group* is two or more keys in which that part is equal.
///
/// If keys are [`renamed`](Self::renamed), the rest of the [`RedisReport`](super::RedisReport) is about their new names.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TaggingReport {
    /// Whether the part is in braces: as `redis.tags` says, or else if it is the keys' own hash tag.
    pub is_on: bool,
    /// The part, as a value of the link field `redis.part`.
    pub part: String,
    /// The part that applies without that field.
    pub preselected: String,
    /// The parts of the pinned key, or else of the first key that has the part.
    pub parts: Vec<KeyPart>,
    /// The number of keys that would get another name.
    pub renamed: u32,
    /// The number of keys without the part, which get no tag.
    pub without_part: u32,
    /// The number of keys whose new name is that of an earlier key.
    pub collisions: u32,
    /// The number of groups.
    pub groups: u32,
    /// The number of groups whose keys are in several slots.
    pub split: u32,
    /// The 12 heaviest groups, heaviest first.
    pub rows: Vec<KeyGroup>,
    /// Whether the user has picked the part. Otherwise the grouping is a guess.
    #[serde(skip)]
    pub(crate) is_picked: bool,
    #[serde(skip)]
    pub(crate) rename: Rename,
}

/// A part of a key that can go in braces.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct KeyPart {
    /// The value of `redis.part` that selects it.
    pub id: String,
    /// The text between it and the previous part.
    pub separator: String,
    /// Its text, escaped for display.
    pub text: String,
}

/// The keys in which the selected part is equal.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct KeyGroup {
    /// The part's value, escaped for display.
    pub name: String,
    /// The number of keys.
    pub keys: u32,
    /// Their slot; `None` if they have several.
    pub slot: Option<u16>,
    /// The first 48 keys.
    pub members: Vec<GroupMember>,
}

/// A key of a [`KeyGroup`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupMember {
    /// The key's [id](crate::report::KeyRow::id).
    pub id: u32,
    /// The segments that tell it from the other members, such as `cart`; may be empty.
    pub label: String,
    /// Its slot under its new name.
    pub slot: u16,
    /// Its slot under the name that it has.
    pub slot_today: u16,
}

fn key_at(rows: &Table, row: usize) -> Option<Cow<'_, [u8]>> {
    rows.cell(row, 0).map(key::text)
}

/// The finished jobs of the what-if.
pub(super) struct WhatIf {
    candidates: Rc<Candidates>,
    groups: Rc<Groups>,
    renamed: Rc<Renamed>,
    part: Part,
    is_on: bool,
    pub rename: Rename,
}

impl WhatIf {
    /// `None` unless the Redis panel is open on literal keys.
    pub fn of(scenario: &Scenario, budget: &Budget) -> Resumable<Option<Self>> {
        let rows = &*scenario.rows;
        if !scenario.lists_literal_keys() || rows.is_empty() {
            return Ok(None);
        }
        let candidates = Candidates::of(rows, budget)?;
        let part = scenario.tagging().part.unwrap_or_else(|| candidates.preselected());
        let are_tagged = [part, candidates.preselected()].contains(&Part::Tag);
        let is_on = scenario.tagging().is_on.unwrap_or(are_tagged);
        let rename = match (is_on, are_tagged) {
            (true, _) if part != Part::Tag => Rename::Tag(part),
            (false, true) => Rename::Untag,
            _ => Rename::Keep,
        };
        let groups = Groups::of(rows, part, budget)?;
        let renamed = Renamed::of(rows, &groups, (part, rename), budget)?;
        Ok(Some(Self { candidates, groups, renamed, part, is_on, rename }))
    }

    /// The slots of the keys under their new names.
    pub fn slots(&self) -> &SlotsByStrategy {
        &self.renamed.slots
    }

    pub fn report(&self, scenario: &Scenario, pinned: Option<u32>) -> TaggingReport {
        let (rows, Self { groups, renamed, .. }) = (&*scenario.rows, self);
        let sample =
            pinned.and_then(|row| key_at(rows, row as usize)).or_else(|| self.candidates.example(rows, self.part));
        let group = |(&index, members): (&u32, &Vec<u32>)| KeyGroup {
            name: label(groups.counter.name(index)),
            keys: groups.counter.groups[index as usize].keys,
            slot: if let Spread::OneSlot(slot) = renamed.spreads[index as usize] { Some(slot.get()) } else { None },
            members: self.members(rows, members),
        };
        TaggingReport {
            is_on: self.is_on,
            part: self.part.id(),
            preselected: self.candidates.preselected().id(),
            parts: sample.map(|key| self.candidates.split(&key, self.part)).unwrap_or_default(),
            renamed: renamed.changed,
            without_part: groups.without_part,
            collisions: renamed.collisions,
            groups: groups.shared,
            split: renamed.split,
            rows: groups.listed.iter().zip(&renamed.members).map(group).collect(),
            is_picked: scenario.tagging().part.is_some(),
            rename: self.rename,
        }
    }

    fn members(&self, rows: &Table, ids: &[u32]) -> Vec<GroupMember> {
        /// A label needs no more of a key's segments.
        const MAX_SEGMENTS: usize = 12;
        let keys: Vec<_> = ids.iter().filter_map(|id| key_at(rows, *id as usize)).collect();
        let bare: Vec<_> = keys.iter().map(|key| BareKey::new(key).name).collect();
        let split: Vec<Vec<_>> =
            bare.iter().map(|name| segments(name).take(MAX_SEGMENTS).map(|range| &name[range]).collect()).collect();
        let mut common = split.first().cloned().unwrap_or_default();
        common.retain(|segment| split.iter().all(|other| other.contains(segment)));
        let mut members = Vec::new();
        for ((&id, key), mut own) in ids.iter().zip(&keys).zip(split) {
            own.retain(|segment| !common.contains(segment));
            members.push(GroupMember {
                id,
                label: label(&own.join(&b':')),
                slot: slot(&self.rename.apply(key)).get(),
                slot_today: slot(key).get(),
            });
        }
        members
    }
}

/// Commands with their keys renamed, on the same lines. A line that cannot be parsed stays as it is.
pub(super) fn rename_in_commands(text: &[u8], server: Server, rename: Rename) -> Vec<u8> {
    let (mut renamed, mut line_number) = (Vec::new(), 1);
    for line in lookup::commands(text) {
        let number = line.number.max(line_number + u32::from(!renamed.is_empty()));
        renamed.extend((line_number..number).map(|_| b'\n'));
        line_number = number;
        let Some(words) = line.words else {
            renamed.extend(text.split(|byte| *byte == b'\n').nth(line.number as usize - 1).unwrap_or_default());
            continue;
        };
        let keys = lookup::positions(server, &words);
        for (position, word) in (0..).zip(&words) {
            typed::quote(&if keys.contains(&position) { rename.apply(word) } else { word.into() }, &mut renamed);
            renamed.push(b' ');
        }
    }
    renamed
}
