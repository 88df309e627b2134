//! The key families as the report lists them, with the load of each choice.

use alloc::{collections::BTreeMap, rc::Rc, string::String, sync::Arc, vec, vec::Vec};
use core::ops::Range;

use serde::Serialize;

use super::{Groups, KeyGroup, Rename, Selector};
use crate::{
    cache::{Budget, Job, Resumable},
    order::tree_of,
    redis::{SLOTS, slot},
    report::{
        label,
        redis::{
            Owners,
            families::{Basis, COST_PER_KEY, Plan, Reason, Row, key_at},
            ids::Ids,
        },
        share,
    },
    scenario::{Table, tagging::BareKey},
};

/// [`Groups`] has one bit of a `u32` for each.
const MAX_ROWS: usize = 24;
/// However many rows get a tag, up to this many of those that are left alone are listed.
const MIN_ROWS_LEFT_ALONE: usize = 6;
const MAX_OTHERS: usize = 6;
/// The load of each choice takes a pass over all keys, so further choices have none.
const MAX_LOADS: usize = 6;

/// Linked families of keys, and their hash tag. A *family* is the keys that differ only in ids, names and times, such as `user:<id>:cart`.
///
/// Without commands, their links are a guess from the keys' text. They do not depend on `redis.tags`, apart from the slots in [`group`](Self::group).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FamilyRow {
    /// The family of [`parts`](Self::parts) with its tag in braces, as an entry of the link field `redis.families`.
    pub template: String,
    /// The number of keys in all of the row's families.
    pub keys: u32,
    /// The number of groups that have some of those keys.
    pub groups: u32,
    /// `tagged`; `guess` if it is tagged but another choice could be right; `asks` if it is not tagged until the user chooses; or `alone`.
    pub state: &'static str,
    /// An example key.
    pub parts: Vec<FamilyPart>,
    /// Short labels of up to six more of the row's families, such as `prefs`.
    pub others: Vec<String>,
    /// The parts between which the keys cannot decide, the suggested one first.
    pub choices: Vec<FamilyChoice>,
    /// The heaviest group.
    pub group: Option<KeyGroup>,
    #[serde(skip)]
    pub(crate) reason: Reason,
    /// The command that links its keys, or is to be split; may be empty.
    #[serde(skip)]
    pub(crate) command: String,
    /// One of its families that has an id, if commands give all their keys one tag.
    #[serde(skip)]
    pub(crate) gathered: Option<String>,
}

/// A part of the example key of a [`FamilyRow`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FamilyPart {
    /// The text between it and the previous part.
    pub separator: String,
    /// Its text, escaped for display.
    pub text: String,
    /// Whether it is in the tag that the key gets or has.
    pub is_tagged: bool,
    /// Whether it is an id or a name.
    pub is_variable: bool,
    /// The value of `redis.families` that tags it or, if it gets a tag, leaves the row alone; `None` if there is none.
    pub value: Option<String>,
}

/// A part that a [`FamilyRow`] could be tagged by.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FamilyChoice {
    /// The word before the part, such as `user`, or else an example of the part.
    pub name: String,
    /// A key with this tag, escaped for display.
    pub example: String,
    /// The number of the part's values that several keys have.
    pub groups: u32,
    /// The busiest master's share of all keys or traffic with this choice, 0 to 1. Only the first six choices of a report have it.
    pub busiest_master: Option<f64>,
    /// Whether the row is tagged by it.
    pub is_chosen: bool,
    /// The value of `redis.families` that selects it.
    pub value: String,
    #[serde(skip)]
    pub(crate) template: String,
    /// The number of keys of its largest group.
    #[serde(skip)]
    pub(crate) largest: u32,
}

impl FamilyRow {
    pub(crate) const fn asks(&self) -> bool {
        matches!(self.reason, Reason::TooBroad)
    }

    pub(crate) const fn is_alone(&self) -> bool {
        !self.reason.adds_tag() && !self.asks()
    }

    pub(crate) const fn is_sure(&self) -> bool {
        matches!((self.reason, self.choices.is_empty()), (Reason::Chosen, _) | (Reason::Shared, true))
            || self.reason.is_required()
    }

    /// Whether more than their names says that its keys belong together.
    pub(crate) const fn is_confirmed(&self) -> bool {
        matches!(self.reason, Reason::Chosen) || self.reason.is_required()
    }

    pub(crate) const fn is_guess(&self) -> bool {
        self.reason.adds_tag() && !self.is_sure()
    }
}

/// The rows of a plan.
pub(super) struct Listing {
    plan: Arc<Plan>,
    pub rows: Vec<Row>,
    pub more: u32,
    /// The index in `rows` of each listed family.
    by_family: BTreeMap<u16, usize>,
    /// For the first alternatives, in the order of the rows: the new names, and the weight of each slot.
    loads: Vec<(Rename, Vec<u64>)>,
    remaining: Range<usize>,
}

impl Listing {
    pub fn of(table: &Table, plan: &Arc<Plan>, ids: Option<&Arc<Ids>>, budget: &Budget) -> Resumable<Rc<Self>> {
        static LISTING: Job<Arc<Plan>, Listing> = Job::with_cache_size(2);
        let start = || {
            let mut rows = plan.rows();
            let all = rows.len();
            let open = rows.partition_point(|row| row.reason.adds_tag() || row.reason == Reason::TooBroad);
            rows.drain(open.min(MAX_ROWS - MIN_ROWS_LEFT_ALONE.min(all - open))..open);
            rows.truncate(MAX_ROWS);
            let alternatives = rows.iter().flat_map(|row| &row.alternatives).take(MAX_LOADS);
            let plans = alternatives.map(|one| Arc::new(plan.with_choices(&one.choices)));
            let renames = plans.map(|plan| Rename::Tag(Selector::Families(plan).after(ids)));
            let loads: Vec<_> = renames.map(|rename| (rename, vec![0; SLOTS.into()])).collect();
            let remaining = 0..if loads.is_empty() { 0 } else { table.len() };
            let more = (all - rows.len()) as u32 + plan.skipped_families();
            let families = rows.iter().enumerate().flat_map(|(at, row)| row.families.iter().map(move |one| (*one, at)));
            let by_family = tree_of(families);
            Ok(Self { plan: Arc::clone(plan), rows, more, by_family, loads, remaining })
        };
        LISTING.run((table.cache(), Arc::clone(plan)), budget, start, |Self { loads, remaining, .. }| {
            budget.scan(remaining, COST_PER_KEY * loads.len().max(1), |range| {
                for (row, key) in range.filter_map(|row| Some((row, key_at(table, row)?))) {
                    for (rename, weights) in &mut *loads {
                        let weight: &mut u64 = &mut weights[usize::from(slot(&rename.apply(&key)).get())];
                        *weight = weight.saturating_add(table.weight(row).thousandths());
                    }
                }
            })
        })
    }

    pub fn row_of_family(&self, family: u16) -> Option<usize> {
        self.by_family.get(&family).copied()
    }

    pub fn row_of(&self, key: &[u8]) -> Option<usize> {
        self.row_of_family(self.plan.family_of(key)?)
    }

    pub fn report(
        &self,
        table: &Table,
        groups: &Groups,
        owners: &Owners,
        group: &dyn Fn(u32) -> KeyGroup,
    ) -> Vec<FamilyRow> {
        let mut loads = self.loads.iter().map(|(_, weights)| busiest_master(weights, owners));
        // A command fails unless all its families are renamed.
        let max_others = if self.plan.basis == Basis::Names { MAX_OTHERS } else { usize::MAX };
        let describe = |(row, &(count, heaviest)): (&Row, &(u32, Option<u32>))| {
            let members = heaviest.iter().flat_map(|index| &groups.members[index]);
            let is_of_row = |key: &[u8]| self.plan.find(key).is_some_and(|tag| row.families.contains(&tag.family));
            let member = members.filter_map(|id| key_at(table, *id as usize)).filter(|key| is_of_row(key)).min();
            let key = member.as_deref().unwrap_or_else(|| self.plan.smallest_key(row.families[0]));
            let (family, parts) = self.parts(row, key).unwrap_or((row.families[0], Vec::new()));
            let others = row.families.iter().filter(|other| **other != family).take(max_others);
            let choices = row.alternatives.iter().map(|one| FamilyChoice {
                name: label(&one.name),
                example: label(&one.example),
                groups: one.groups,
                busiest_master: loads.next().flatten(),
                is_chosen: one.is_chosen,
                value: one.choices.join(";"),
                template: one.template.clone(),
                largest: one.largest,
            });
            let row = FamilyRow {
                template: self.plan.template(family),
                keys: row.keys,
                groups: count,
                state: "",
                parts,
                others: others.map(|other| label(self.plan.difference(*other, family).as_bytes())).collect(),
                choices: choices.collect(),
                group: heaviest.map(group),
                reason: row.reason,
                command: row.command.clone(),
                gathered: matches!(row.reason, Reason::OneTag | Reason::Prefixed)
                    .then(|| row.families.iter().find_map(|family| self.plan.template_with_id(*family)))
                    .flatten(),
            };
            let state = match row {
                _ if row.asks() => "asks",
                _ if row.is_alone() => "alone",
                _ if row.is_sure() => "tagged",
                _ => "guess",
            };
            FamilyRow { state, ..row }
        };
        self.rows.iter().zip(&groups.by_listed_row).map(describe).collect()
    }

    fn parts(&self, row: &Row, key: &[u8]) -> Option<(u16, Vec<FamilyPart>)> {
        let (family, buttons) = self.plan.buttons(row, key)?;
        let (name, mut parts, mut end) = (BareKey::new(key).name, Vec::new(), 0);
        for button in buttons {
            parts.push(FamilyPart {
                separator: label(&name[end..button.range.start]),
                text: label(&name[button.range.clone()]),
                is_tagged: button.is_tagged,
                is_variable: button.is_variable,
                value: button.choices.map(|choices| choices.join(";")),
            });
            end = button.range.end;
        }
        if end < name.len() {
            let (separator, text) = (String::new(), label(&name[end..]));
            parts.push(FamilyPart { separator, text, is_tagged: false, is_variable: false, value: None });
        }
        if let (Some(prefix), Some(first)) = (self.plan.prefix(family), parts.first_mut()) {
            first.separator.insert(0, ':');
            let (separator, text) = (String::new(), prefix.into());
            parts.insert(0, FamilyPart { separator, text, is_tagged: true, is_variable: false, value: None });
        }
        Some((family, parts))
    }
}

fn busiest_master(slots: &[u64], owners: &Owners) -> Option<f64> {
    let (mut masters, mut total) = (BTreeMap::new(), 0_u64);
    for (weight, owner) in slots.iter().zip(&owners.0).filter(|(weight, _)| **weight > 0) {
        total = total.saturating_add(*weight);
        let sum: &mut u64 = masters.entry(owner).or_default();
        *sum = sum.saturating_add(*weight);
    }
    masters.remove(&None);
    share(masters.into_values().max()?, total)
}
