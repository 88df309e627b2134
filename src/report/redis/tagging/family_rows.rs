//! The key families as the report lists them, with the load of each choice.

use alloc::{collections::BTreeMap, rc::Rc, string::String, sync::Arc, vec::Vec};

use serde::Serialize;

use super::{Groups, KeyGroup, Rename, Selector};
use crate::{
    cache::{Budget, Job, Resumable},
    order::tree_of,
    redis::cluster::Cluster,
    report::{
        label,
        redis::{
            Owners,
            families::{COST_PER_KEY, FamilyChoice, FamilyPart, Plan, Reason, Row, each_key, key_at},
            ids::Ids,
            load::Load,
            slots::slot_of_hashed,
        },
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
    /// The templates of up to six more of the row's families.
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

/// The names of a [family](FamilyRow) of keys before and after the hash-tag switch, with `<id>`, `<name>` or `<time>` for what varies.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[non_exhaustive]
pub struct FamilyPattern {
    /// As typed, such as `user:<id>:cart`.
    pub old: String,
    /// With the suggested or chosen tag, such as `user:{<id>}:cart`; without a tag while the switch removes them.
    pub new: String,
    /// The number of listed keys.
    pub keys: u32,
    /// The index of its row in [`TaggingReport::families`](super::TaggingReport::families); `None` if that is not listed.
    pub row: Option<usize>,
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
    /// Those of all rows, listed or not.
    families: Vec<u16>,
    /// The index in `rows` of each listed family.
    by_family: BTreeMap<u16, usize>,
    /// For the first alternatives, in the order of the rows: the tags, and their load.
    loads: Vec<(Selector, Load)>,
}

impl Listing {
    pub fn of(table: &Table, plan: &Arc<Plan>, ids: Option<&Arc<Ids>>, budget: &Budget) -> Resumable<Rc<Self>> {
        static LISTING: Job<Arc<Plan>, Listing> = Job::with_cache_size(2);
        let start = || {
            let mut rows = plan.rows();
            let (all, families) = (rows.len(), rows.iter().flat_map(|row| row.families.clone()).collect());
            let open = rows.partition_point(|row| row.reason.adds_tag() || row.reason == Reason::TooBroad);
            rows.drain(open.min(MAX_ROWS - MIN_ROWS_LEFT_ALONE.min(all - open))..open);
            rows.truncate(MAX_ROWS);
            let alternatives = rows.iter().flat_map(|row| &row.alternatives).take(MAX_LOADS);
            let plans = alternatives
                .map(|one| Arc::new(plan.with_choices(&one.value.split(';').map(String::from).collect::<Vec<_>>())));
            let loads: Vec<_> = plans.map(|plan| (Selector::Families(plan).after(ids), Load::default())).collect();
            let more = (all - rows.len()) as u32 + plan.skipped_families();
            let listed = rows.iter().enumerate().flat_map(|(at, row)| row.families.iter().map(move |one| (*one, at)));
            let by_family = tree_of(listed);
            Ok(Self { plan: Arc::clone(plan), rows, more, families, by_family, loads })
        };
        LISTING.scan((table.cache(), Arc::clone(plan)), budget, start, |Self { loads, .. }, passes| {
            if loads.is_empty() {
                return Ok(());
            }
            each_key(passes, table, COST_PER_KEY * loads.len(), |row, key| {
                let name = BareKey::new(key).name;
                for (selector, load) in &mut *loads {
                    let hashed = selector.find_in_row(row, key).map_or(key, |tag| &name[tag.range]);
                    load.add(&[slot_of_hashed(hashed)], row as u32, table.weight(row).thousandths());
                }
            })
        })
    }

    /// The families that are renamed and the largest others, and the number of the rest.
    pub fn patterns(&self, rename: &Rename) -> (Vec<FamilyPattern>, u32) {
        let (plan, mut patterns, mut unchanged) = (&self.plan, Vec::new(), 0);
        for &family in &self.families {
            let (old, new) = (plan.typed_template(family), rename.suggested_pattern(plan, family));
            unchanged += usize::from(new == old);
            if new != old || unchanged <= MAX_ROWS {
                let (keys, row) = (plan.listed_keys(family), self.row_of_family(family));
                patterns.push(FamilyPattern { old, new, keys, row });
            }
        }
        (patterns, unchanged.saturating_sub(MAX_ROWS) as u32 + plan.skipped_families())
    }

    pub fn row_of_family(&self, family: u16) -> Option<usize> {
        self.by_family.get(&family).copied()
    }

    pub fn report(
        &self,
        table: &Table,
        groups: &Groups,
        (cluster, owners): (&Cluster, &Owners),
        group: &dyn Fn(u32) -> KeyGroup,
    ) -> Vec<FamilyRow> {
        let mut loads = self.loads.iter().map(|(_, load)| load.busiest_master(cluster, owners));
        let describe = |(row, &(count, heaviest)): (&Row, &(u32, Option<u32>))| {
            let members = heaviest.iter().flat_map(|index| &groups.members[index]);
            let is_of_row = |key: &[u8]| self.plan.find(key).is_some_and(|tag| row.families.contains(&tag.family));
            let member = members.filter_map(|id| key_at(table, *id as usize)).filter(|key| is_of_row(key)).min();
            let key = member.as_deref().unwrap_or_else(|| self.plan.smallest_key(row.families[0]));
            let (family, parts) = self.plan.parts(row, key).unwrap_or((row.families[0], Vec::new()));
            let others = row.families.iter().filter(|other| **other != family).take(MAX_OTHERS);
            let choices = row
                .alternatives
                .iter()
                .map(|one| FamilyChoice { busiest_master: loads.next().flatten(), ..one.clone() });
            let row = FamilyRow {
                template: self.plan.template(family),
                keys: row.keys,
                groups: count,
                state: "",
                parts,
                others: others.map(|other| label(self.plan.template(*other).as_bytes())).collect(),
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
}
