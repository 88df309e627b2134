//! The hash-tag what-if for complete Redis keys: which keys share a part, and where they would be with that part in braces.

use alloc::{rc::Rc, string::String, sync::Arc, vec::Vec};

use serde::Serialize;

use super::{
    Block, Owners,
    families::{Basis, Objection, Plan, Profile, key_at},
    slots::SlotsByStrategy,
};
use crate::{
    cache::{Budget, Job, Resumable},
    judge::keys::SMALL_LIST,
    redis::{slot, tag::segments},
    report::label,
    scenario::{
        Scenario, Table,
        tagging::{BareKey, MAX_TAGGED_KEYS, Part},
    },
};

mod blocks;
mod family_rows;
mod groups;
mod key_parts;
mod rename;
mod replay;

use blocks::Blocks;
use family_rows::Listing;
pub use family_rows::{FamilyChoice, FamilyPart, FamilyRow};
use groups::{Groups, Renamed};
pub(crate) use rename::Rename;
use rename::Selector;
pub(crate) use replay::Replay;

/// Literal keys, grouped by the part that is or would be their hash tag. A *group* is two or more keys in which that part is equal.
///
/// Each [family](FamilyRow) of keys has its own part, unless the link field `redis.part` selects one for all keys.
///
/// If keys are [`renamed`](Self::renamed), the rest of the [`RedisReport`](super::RedisReport) is about their new names.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the what-if")]
pub struct TaggingReport {
    /// Whether the part is in braces: as `redis.tags` says, or else if most keys have a tag and no other is suggested.
    pub is_on: bool,
    /// The part, as a value of the link field `redis.part`.
    pub part: String,
    /// The part that the largest tagged family has in braces without that field.
    pub preselected: String,
    /// The parts of the pinned key, or else of a key of that family.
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
    /// The 12 heaviest groups, heaviest first. Equally heavy ones are sampled.
    pub rows: Vec<KeyGroup>,
    /// Up to 24 rows of linked families: first those that get a tag or ask for a choice, each kind by size. Empty with `redis.part`.
    pub families: Vec<FamilyRow>,
    /// The number of further rows.
    pub more_families: u32,
    /// Whether `redis.tags` has a tag to add or remove.
    #[serde(skip)]
    pub(crate) can_rename: bool,
    /// Whether the user has picked a part. Otherwise the grouping is a guess.
    #[serde(skip)]
    pub(crate) is_picked: bool,
    /// Whether the user has picked a part that may have few values, such as a region.
    #[serde(skip)]
    pub(crate) is_other_part: bool,
    /// The number of keys whose existing tag would change or go.
    #[serde(skip)]
    pub(crate) retagged: u32,
    /// The entries of `redis.families` that match no key.
    #[serde(skip)]
    pub(crate) unmatched: Vec<String>,
    #[serde(skip)]
    pub(crate) rename: Rename,
    /// The recording under the new names, if there is one.
    #[serde(skip)]
    pub(crate) replay: Option<Replay>,
    /// Whether only the keys' names say which are used together.
    #[serde(skip)]
    pub(crate) is_from_names: bool,
    /// The link field `redis.linked` for the recording, if there is one.
    #[serde(skip)]
    pub(crate) linked_families: Option<Vec<String>>,
    /// The keys of the slot chart. A small list has all.
    #[serde(skip)]
    pub(crate) blocks: Vec<Block>,
    /// The index in `families` of the row that decides the pinned key's tag.
    #[serde(skip)]
    pub(crate) pinned_family: Option<usize>,
    /// What speaks against the part that the user chose in a small list. If it is a problem, `blocks` has the suggested groups.
    #[serde(skip)]
    pub(crate) objection: Option<Objection>,
}

impl TaggingReport {
    /// The entries of the link field `redis.families` that match no key, and so have no effect.
    pub fn unmatched_families(&self) -> &[String] {
        &self.unmatched
    }

    /// Whether keys get tags that neither the user nor commands at hand have asked for.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        self.is_on && self.renamed > 0 && !self.is_picked && !self.families.iter().any(FamilyRow::is_confirmed)
    }

    /// The number of groups that the chart and the text are about, and of those that are split.
    pub(crate) fn shown_groups(&self) -> [u32; 2] {
        if !self.objection.as_ref().is_some_and(Objection::is_problem) {
            return [self.groups, self.split];
        }
        let groups = || self.blocks.iter().filter(|block| block.keys > 1);
        [groups().count(), groups().filter(|block| block.slot.is_none()).count()].map(|count| count as u32)
    }

    /// The first row that is tagged on a guess.
    pub(crate) fn guess(&self) -> Option<&FamilyRow> {
        self.families.iter().find(|row| row.is_guess())
    }

    /// The first row that is not tagged until the user chooses.
    pub(crate) fn question(&self) -> Option<&FamilyRow> {
        self.families.iter().find(|row| row.asks())
    }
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
    /// Whether it is the hash tag of the key's new name.
    pub is_tagged: bool,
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
    /// Up to 48 keys, evenly spaced in the order of the input.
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

/// The finished jobs of the what-if.
pub(super) struct WhatIf {
    plan: Arc<Plan>,
    /// `None` if the user selects one part for all keys.
    listing: Option<Rc<Listing>>,
    groups: Rc<Groups>,
    renamed: Rc<Renamed>,
    today: Rc<Renamed>,
    replay: Option<Replay>,
    is_on: bool,
    can_rename: bool,
    objection: Option<Objection>,
    pub rename: Rename,
    /// The names that the switch gives.
    pub when_on: Rename,
}

impl WhatIf {
    /// `None` unless the Redis panel is open on literal keys, and they are within the limit.
    pub fn of(scenario: &Scenario, budget: &Budget) -> Resumable<Option<Self>> {
        static PLAN: Job<(Basis, Vec<String>), Arc<Plan>> = Job::with_cache_size(2);
        let (rows, options) = (&*scenario.rows, scenario.tagging());
        if !scenario.lists_literal_keys() || rows.is_empty() || rows.len() > MAX_TAGGED_KEYS {
            return Ok(None);
        }
        let choices = if options.part.is_some() { &[] } else { scenario.family_choices() };
        let plan_on = |basis: Basis| {
            let compute = || {
                let keys = basis.all_keys(&scenario.rows, budget)?;
                Ok(Arc::new(Plan::of(Profile::of(&keys, budget)?, &keys, basis.clone(), choices, budget)?))
            };
            PLAN.once((rows.cache(), (basis.clone(), choices.into())), budget, 0, compute)
                .map(|plan| Arc::clone(&*plan))
        };
        let plan = plan_on(Basis::of(scenario, options.is_on == Some(true)))?;
        let plan_when_on = plan_on(Basis::of(scenario, true))?;
        let are_tagged = match options.part {
            Some(part) => part == Part::Tag || plan.is_mostly_tagged(),
            None => plan.is_mostly_tagged() && !plan.adds_tags(),
        };
        let is_on = options.is_on.unwrap_or(are_tagged);
        let selector = options.part.map_or_else(|| Selector::Families(Arc::clone(&plan)), Selector::Part);
        let adds_tags = options.part.map_or(plan.adds_tags(), |part| part != Part::Tag);
        let rename = match (is_on, are_tagged) {
            (true, _) if adds_tags => Rename::Tag(selector.clone()),
            (false, true) => Rename::Untag,
            _ => Rename::Keep,
        };
        let listing = options.part.is_none().then(|| Listing::of(rows, &plan, budget)).transpose()?;
        let groups = Groups::of(rows, &selector, listing.as_deref(), budget)?;
        let today = Renamed::of(rows, &groups, (&selector, &Rename::Keep), budget)?;
        let renamed = Renamed::of(rows, &groups, (&selector, &rename), budget)?;
        let replay =
            scenario.recording().map(|recording| Replay::of(recording, rows, &plan, &rename, budget)).transpose()?;
        let is_free_choice = (options.part.is_some() || plan.has_choice())
            && plan.basis == Basis::Names
            && scenario.redis.command.is_none();
        let objection = if is_free_choice && groups.keys <= SMALL_LIST {
            plan.review(rows, &|key| selector.find(key))
        } else {
            None
        };
        Ok(Some(Self {
            plan,
            listing,
            groups,
            renamed,
            today,
            replay,
            is_on,
            can_rename: adds_tags || are_tagged || options.part.is_none() && plan_when_on.adds_tags(),
            when_on: Rename::Tag(options.part.map_or(Selector::Families(plan_when_on), Selector::Part)),
            objection,
            rename,
        }))
    }

    /// The slots of the keys under their new names.
    pub fn slots(&self) -> &SlotsByStrategy {
        &self.renamed.slots
    }

    /// The slots of the keys under the names that they have.
    pub fn slots_today(&self) -> &SlotsByStrategy {
        &self.today.slots
    }

    pub fn report(&self, scenario: &Scenario, owners: &Owners, pinned: Option<u32>) -> TaggingReport {
        let (rows, Self { plan, listing, groups, renamed, .. }) = (&*scenario.rows, self);
        let preselected = key_parts::suggested(plan);
        let picked = scenario.tagging().part;
        let part = picked.unwrap_or(preselected);
        let pinned_key = pinned.and_then(|row| key_at(rows, row as usize));
        let pinned_family = pinned
            .and_then(|row| groups.listed_row(groups.of_key(row)?))
            .or_else(|| listing.as_ref()?.row_of(pinned_key.as_deref()?));
        let blocks = Blocks { what_if: self, rows, owners };
        let group = |index: u32| KeyGroup {
            name: label(groups.name(index)),
            keys: groups.counter.groups[index as usize].keys,
            slot: renamed.spreads[index as usize].slot(),
            members: self.members(rows, &groups.members[&index]),
        };
        TaggingReport {
            is_on: self.is_on,
            part: part.id(),
            preselected: preselected.id(),
            parts: pinned_key
                .as_deref()
                .or(plan.example())
                .map(|key| key_parts::split(key, &self.rename, [part, preselected]))
                .unwrap_or_default(),
            renamed: renamed.changed,
            without_part: groups.without_part,
            collisions: renamed.collisions,
            groups: groups.shared,
            split: renamed.split,
            rows: groups.listed.iter().copied().map(group).collect(),
            families: listing.as_ref().map(|listing| listing.report(rows, groups, owners, &group)).unwrap_or_default(),
            more_families: listing.as_ref().map_or(0, |listing| listing.more),
            can_rename: self.can_rename && (self.rename == Rename::Keep || renamed.changed > 0),
            is_picked: picked.is_some() || plan.has_choice(),
            is_other_part: part != preselected || plan.has_choice(),
            retagged: renamed.retagged,
            unmatched: plan.unmatched.clone(),
            rename: self.rename.clone(),
            replay: self.replay.clone(),
            is_from_names: plan.basis == Basis::Names,
            linked_families: self.replay.is_some().then(|| plan.linked_families()),
            blocks: if groups.keys <= SMALL_LIST {
                blocks.of_small_list(scenario)
            } else {
                blocks.of_large_list(scenario, pinned)
            },
            pinned_family,
            objection: self.objection.clone(),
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
