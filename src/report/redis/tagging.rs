//! The hash-tag what-if for complete Redis keys: which keys share a part, and where they would be with that part in braces.

use alloc::{boxed::Box, collections::BTreeSet, rc::Rc, string::String, sync::Arc, vec::Vec};

use serde::Serialize;

use super::{
    Block, CommandReport, Owners, Placements, command,
    families::{Basis, Objection, Plan, Profile, key_at},
    ids::Names,
};
use crate::{
    cache::{Budget, Job, Resumable},
    judge::keys::SMALL_LIST,
    order::tree_of,
    redis::{slot, tag::segments},
    report::label,
    scenario::{
        Listed, Scenario, Table,
        tagging::{BareKey, Part},
    },
};

mod blocks;
mod family_rows;
mod groups;
mod key_parts;
mod reader;
mod rename;

use blocks::Blocks;
use family_rows::Listing;
pub use family_rows::{FamilyPattern, FamilyRow};
use groups::{Groups, Renamed};
use reader::ReaderKey;
pub(crate) use rename::Rename;
use rename::Selector;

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
    /// Whether keys are renamed although no listed one is: only commands have them. Absent from the JSON otherwise.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(optional))]
    pub(crate) renames_unlisted: bool,
    /// The number of keys without the part, which get no tag.
    pub without_part: u32,
    /// The number of keys that keep their name, because the new one is that of another key.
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
    /// Each family that the hash-tag switch renames, and up to 24 others, in the order of [`families`](Self::families).
    pub patterns: Vec<FamilyPattern>,
    /// The number of further families.
    pub more_patterns: u32,
    /// The keys that are read as ids, if there are any. The other numbers here count the Redis keys that they give.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(optional))]
    pub(crate) ids: Option<IdReport>,
    #[serde(skip)]
    pub(crate) reader_key: Option<ReaderKey>,
    /// Whether `redis.tags` has a tag to add or remove.
    #[serde(skip)]
    pub(crate) can_rename: bool,
    /// Whether the user has picked a part. Otherwise the grouping is a guess.
    #[serde(skip)]
    pub(crate) is_picked: bool,
    /// Whether the user has picked a part that may have few values, such as a region.
    #[serde(skip)]
    pub(crate) is_other_part: bool,
    /// The number of input keys that have a tag as they are typed, or in a prefix.
    #[serde(skip)]
    pub(crate) typed_tags: u32,
    /// The number of split groups whose slots are all on one master.
    #[serde(skip)]
    pub(crate) split_on_one_master: u32,
    /// The replies to the user's commands under the typed names, if a tag gathers all ids.
    #[serde(skip)]
    pub(crate) typed_command: Option<Box<CommandReport>>,
    /// The number of keys whose existing tag would change or go.
    #[serde(skip)]
    pub(crate) retagged: u32,
    #[serde(skip)]
    pub(crate) plan: Arc<Plan>,
    /// Whether only the keys' names say which are used together.
    #[serde(skip)]
    pub(crate) is_from_names: bool,
    /// The keys of the slot chart. A small list has all.
    #[serde(skip)]
    pub(crate) blocks: Vec<Block>,
    /// What speaks against the part that the user chose in a small list. If it is a problem, `blocks` has the suggested groups.
    #[serde(skip)]
    pub(crate) objection: Option<Objection>,
}

impl TaggingReport {
    /// The entries of the link field `redis.families` that match no key, and so have no effect.
    #[doc(hidden)]
    pub fn unmatched_families(&self) -> &[String] {
        &self.plan.unmatched
    }

    /// Whether keys get tags that neither the user nor commands at hand have asked for.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        let has_only_certain_tags = self.ids.is_some() && self.families.iter().all(FamilyRow::is_alone);
        let is_asked = self.is_picked || self.families.iter().any(FamilyRow::is_confirmed);
        self.is_on && self.renamed > 0 && !has_only_certain_tags && !is_asked
    }

    /// Whether every group is the two keys of an id.
    #[cfg(feature = "say")]
    pub(crate) fn has_only_pairs(&self) -> bool {
        self.ids.as_ref().is_some_and(|ids| ids.are_only_pairs)
    }

    /// The number of groups that the chart and the text are about, and of those that are split.
    pub(crate) fn shown_groups(&self) -> [u32; 2] {
        if !self.objection.as_ref().is_some_and(Objection::is_problem) {
            return [self.groups, self.split];
        }
        let groups = || self.blocks.iter().filter(|block| block.keys > 1);
        [groups().count(), groups().filter(|block| block.slot.is_none()).count()].map(|count| count as u32)
    }

    /// A family with an id whose keys all get one tag, without its braces.
    pub(crate) fn gathered_family(&self) -> Option<&str> {
        self.families.iter().find_map(|row| row.gathered.as_deref()).filter(|_| self.is_on && self.renames_any())
    }

    pub(crate) const fn renames_any(&self) -> bool {
        self.renamed > 0 || self.renames_unlisted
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

/// The input keys that get the key patterns under `redis.keys=auto`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub(crate) struct IdReport {
    pub count: u32,
    /// The patterns of the link fields `redis.a` and `redis.b`.
    pub patterns: [String; 2],
    /// The number of distinct Redis keys in the whole list.
    pub keys: u32,
    /// Whether every group is the two keys of an id.
    #[serde(skip)]
    pub are_only_pairs: bool,
}

impl IdReport {
    fn of(scenario: &Scenario, names: &Names, groups: &Groups) -> Option<Self> {
        let redis = scenario.redis_for_ids()?;
        let count = names.ids.count();
        Some(Self {
            count,
            patterns: [redis.pattern_a, redis.pattern_b],
            keys: names.all.len() as u32,
            are_only_pairs: groups.shared == count && groups.shared_keys == 2 * count,
        })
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
    /// The Redis keys: the scenario's rows, or their names if some are ids.
    keys: Rc<Table>,
    pub names: Option<Rc<Names>>,
    selector: Selector,
    pub plan: Arc<Plan>,
    /// `None` if the user selects one part for all keys.
    listing: Option<Rc<Listing>>,
    groups: Rc<Groups>,
    /// The keys under their new names, and as they are typed.
    pub renamed: Rc<Renamed>,
    pub today: Rc<Renamed>,
    is_on: bool,
    is_small: bool,
    can_rename: bool,
    objection: Option<Objection>,
    pub rename: Rename,
    /// The names that the switch gives.
    pub when_on: Rename,
}

/// Whether the Redis headline is about a command with none of these keys. The ids' tags would only make its answer a what-if.
fn has_unrelated_command(scenario: &Scenario, keys: &Table) -> bool {
    let Some(text) = &scenario.redis.command else { return false };
    let used = scenario.keys_of(text);
    let used: BTreeSet<_> = tree_of(used.rows().filter_map(|(key, _)| key.filter(|key| !key.is_empty())));
    !used.is_empty() && !keys.rows().any(|(key, _)| key.is_some_and(|key| used.contains(key)))
}

impl WhatIf {
    /// `None` unless the keys are literal and within the limit. A panel without slots needs it only if a key may get another name.
    pub fn of(scenario: &Scenario, budget: &Budget) -> Resumable<Option<Self>> {
        static PLAN: Job<(Basis, Vec<String>), Arc<Plan>> = Job::with_cache_size(2);
        if scenario.uses_patterns() || !scenario.can_tag() {
            return Ok(None);
        }
        let (names, options) = (Names::of(scenario, budget)?, &scenario.redis.tagging);
        if names.is_none() && options.is_on.is_none() && options.part.is_none() && scenario.listed() == Listed::Topics {
            return Ok(None);
        }
        let ids = names.as_ref().map(|names| &names.ids);
        let (rows, guessed) =
            names.as_ref().map_or((&scenario.rows, &scenario.rows), |names| (&names.all, &names.others));
        let choices = if options.part.is_some() { &[] } else { &scenario.redis.tagging.family_choices[..] };
        let plan_on = |basis: Basis| {
            let compute = || {
                let keys = basis.all_keys(guessed, budget)?;
                let plan = Plan::of(Profile::of(&keys, budget)?, &keys, basis.clone(), choices, budget)?;
                Ok(Arc::new(plan.without_keys(&keys, guessed.len()..keys.len())))
            };
            PLAN.once((rows.cache(), (basis.clone(), choices.into())), budget, 0, compute)
                .map(|plan| Arc::clone(&*plan))
        };
        let plan = plan_on(Basis::of(scenario, options.is_on == Some(true)))?;
        let plan_when_on = plan_on(Basis::of(scenario, true))?;
        let are_tagged = match options.part {
            _ if ids.is_some() => false,
            Some(part) => part == Part::Tag || plan.is_mostly_tagged(),
            None => plan.is_mostly_tagged() && !plan.adds_new_tags(),
        };
        let is_on = options.is_on.unwrap_or(are_tagged) && !(ids.is_some() && has_unrelated_command(scenario, rows));
        let selector_for = |plan| options.part.map_or(Selector::Families(plan), Selector::Part).after(ids);
        let selector = selector_for(Arc::clone(&plan));
        let adds_tags = ids.is_some() || options.part.map_or(plan.adds_tags(), |part| part != Part::Tag);
        let rename = match (is_on, are_tagged) {
            (true, _) if adds_tags && (options.is_on.is_some() || options.part.is_some()) => {
                Rename::Tag(selector.clone())
            }
            (false, true) => Rename::Untag,
            _ => Rename::Keep,
        };
        let listing = options.part.is_none().then(|| Listing::of(rows, &plan, ids, budget)).transpose()?;
        let groups = Groups::of(rows, &selector, listing.as_deref(), budget)?;
        let rename = rename.without_collisions(rows, &groups, budget)?;
        let today = Renamed::of(rows, &groups, (&selector, &Rename::Keep), budget)?;
        let renamed = Renamed::of(rows, &groups, (&selector, &rename), budget)?;
        let is_free_choice = (options.part.is_some() || plan.has_choice())
            && plan.basis == Basis::Names
            && scenario.redis.command.is_none();
        let is_small = names.as_ref().map_or(groups.keys, |_| scenario.rows.len() as u32) <= SMALL_LIST;
        let mut what_if = Self {
            keys: Rc::clone(rows),
            plan,
            listing,
            groups,
            renamed,
            today,
            is_on,
            can_rename: adds_tags || are_tagged || options.part.is_none() && plan_when_on.adds_tags(),
            when_on: Rename::Tag(selector_for(plan_when_on)),
            objection: None,
            is_small,
            rename,
            selector,
            names,
        };
        if is_free_choice && is_small {
            let Self { keys, plan, selector, .. } = &what_if;
            let guessed: Vec<_> = (0..keys.len() as u32).filter(|row| !what_if.has_id(*row)).collect();
            what_if.objection = plan.review(keys, &guessed, &|key| selector.find(key));
        }
        Ok(Some(what_if))
    }

    /// Whether the key in a row has a listed id.
    fn has_id(&self, row: u32) -> bool {
        self.names.as_ref().and_then(|names| names.ids.find(&key_at(&self.keys, row as usize)?)).is_some()
    }

    /// The id of the input key that has the key in a row.
    fn input_row(&self, row: u32) -> u32 {
        self.names.as_ref().map_or(row, |names| names.input_row(row))
    }

    /// The key in a row, under its new name.
    pub fn new_name(&self, row: u32) -> Option<Vec<u8>> {
        Some(self.rename.apply(&key_at(&self.keys, row as usize)?).into())
    }

    pub fn report(&self, scenario: &Scenario, owners: &Owners, placements: &Placements) -> Resumable<TaggingReport> {
        let (rows, Self { plan, listing, groups, renamed, .. }) = (&*self.keys, self);
        let cluster = scenario.redis.cluster();
        let split_on_one_master =
            renamed.split_on_one_master(rows, (&self.selector, &self.rename), &cluster, placements.budget)?;
        let pinned =
            placements.pinned_row.and_then(|row| self.names.as_ref().map_or(Some(row), |names| names.name_row(row)));
        let preselected = key_parts::suggested(plan);
        let picked = scenario.redis.tagging.part;
        let part = picked.unwrap_or(preselected);
        let pinned_key = pinned.and_then(|row| key_at(rows, row as usize));
        let example = pinned_key.as_deref().or(plan.example());
        let blocks = Blocks { what_if: self, owners };
        let mut blocks =
            if self.is_small { blocks.of_small_list(scenario) } else { blocks.of_large_list(scenario, pinned) };
        let reader_key = scenario.yours.as_ref().and_then(|key| self.reader_key(key, &blocks));
        for member in blocks.iter_mut().flat_map(|block| &mut block.members) {
            member.id = self.input_row(member.id);
            member.input = label(&key_at(&scenario.rows, member.id as usize).unwrap_or_default());
        }
        let mut objection = self.objection.clone();
        objection.iter_mut().flat_map(Objection::ids_mut).for_each(|id| *id = self.input_row(*id));
        let group = |index: u32| KeyGroup {
            name: label(groups.name(index)),
            keys: groups.counter.groups[index as usize].keys,
            slot: renamed.spreads[index as usize].slot(),
            members: self.members(rows, &groups.members[&index]),
        };
        let (patterns, more_patterns) = listing.as_ref().map_or_default(|one| one.patterns(&self.rename));
        let has_new_names = renamed.changed + self.rename.collisions() > 0;
        let renames_unlisted =
            self.is_on && self.rename != Rename::Keep && plan.basis != Basis::Names && !has_new_names;
        let mut report = TaggingReport {
            is_on: self.is_on,
            part: part.id(),
            preselected: preselected.id(),
            parts: example.map_or_default(|key| key_parts::split(key, &self.rename, [part, preselected])),
            renamed: renamed.changed,
            renames_unlisted,
            without_part: groups.without_part,
            collisions: self.rename.collisions(),
            groups: groups.shared,
            split: renamed.split,
            rows: groups.listed.iter().copied().map(group).collect(),
            families: listing
                .as_ref()
                .map_or_default(|listing| listing.report(rows, groups, (&cluster, owners), &group)),
            patterns,
            more_patterns,
            more_families: listing.as_ref().map_or(0, |listing| listing.more),
            can_rename: self.can_rename && (self.rename == Rename::Keep || has_new_names || renames_unlisted),
            is_picked: picked.is_some() || plan.has_choice(),
            is_other_part: part != preselected || plan.has_choice(),
            retagged: renamed.retagged,
            plan: Arc::clone(plan),
            is_from_names: plan.basis == Basis::Names,
            blocks,
            objection,
            ids: self.names.as_ref().and_then(|names| IdReport::of(scenario, names, groups)),
            reader_key,
            typed_tags: self.names.as_ref().map_or(groups.tagged, |names| names.tagged_inputs),
            split_on_one_master,
            typed_command: None,
        };
        if report.gathered_family().is_some() && scenario.redis.command.is_some() {
            report.typed_command = Some(command::report(&scenario.effective_redis(), &cluster, owners, None).into());
        }
        Ok(report)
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
            let [slot, slot_today] = [&self.rename.apply(key), key].map(|name| slot(name).get());
            members.push(GroupMember { id: self.input_row(id), label: label(&own.join(&b':')), slot, slot_today });
        }
        members
    }
}
