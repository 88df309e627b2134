//! The slots and masters of a scenario's keys in a Redis Cluster, with and without hash tags. Start at [`RedisReport`].
//!
//! An *input key* that is an *id*, such as `BBCA`, gives one Redis key per key pattern, such as `market:BBCA` and `notif:BBCA`. The public
//! types call these a *pair*. A multi-key command on them fails with `CROSSSLOT` if they are *split* over several slots. Other input keys
//! are *literal*, and are hashed as typed. The scenario's [`Reading`] says which keys are ids, and `KeyTable` gives each key's names.

use alloc::{boxed::Box, rc::Rc, string::String, vec::Vec};
use core::ops::Range;
use serde::Serialize;

use super::{Placed, Placements, kind::TagOption, label};
use crate::{
    cache::{Budget, Job, Resumable, Search, empty},
    judge::{
        balance::{Balance, Loads, Subject, balance},
        keys::{NEVER_HOT, SMALL_LIST},
    },
    redis::{Slot, cluster::Cluster, hashed_range, slot},
    scenario::{Listed, Reading, Redis, Scenario, Table, Weight},
};

#[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
pub(crate) mod beside;
mod blocks;
mod collisions;
mod command;
mod difference;
#[cfg(feature = "say")]
mod example;
mod families;
mod ids;
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(super) mod list;
mod load;
#[cfg(feature = "say")]
mod prefixes;
pub(crate) mod reading;
mod recording;
mod slots;
#[cfg(feature = "chart")]
pub(crate) mod spread;
#[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
pub(crate) mod switch;
mod table;
mod tagging;
mod tags;
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
mod unlisted;

pub(crate) use blocks::{Block, Member};
pub use command::{CommandReport, CommandRow, MAX_COMMANDS, MAX_WORDS, Word};
pub use difference::DifferenceRow;
#[cfg(feature = "say")]
pub(crate) use example::Example;
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) use families::EditableFamily;
#[cfg(feature = "say")]
pub(crate) use families::Reason as FamilyReason;
#[cfg(feature = "say")]
pub(crate) use families::with_keys_of_commands;
pub use families::{FamilyChoice, FamilyPart};
pub(crate) use families::{Flaw as TagFlaw, Objection};
pub use load::{MasterRow, SlotRow, TagRow};
pub use recording::{ObstacleRow, RecordingReport};
use slots::{SlotTable, SlotsByStrategy};
pub use table::KeyMode;
pub(crate) use table::KeyTable;
use table::slots_of;
pub(crate) use tagging::IdReport;
pub use tagging::{FamilyPattern, FamilyRow, GroupMember, KeyGroup, KeyPart, TaggingReport};
use tagging::{Rename, WhatIf};
pub use tags::HotTag;

/// The slots, masters and load of the Redis keys, and the replies to commands. It is [`Report::redis`](super::Report::redis).
///
/// A *pair* is the Redis keys built from one input key, one per key pattern, such as `market:BBCA` and `notif:BBCA` for `BBCA`. With
/// [literal keys](KeyMode::Literal) it is the input key alone. *Heaviest* means with the most traffic.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct RedisReport {
    /// Which input keys are ids.
    pub mode: KeyMode,
    /// The number of [pairs](crate::report::redis): one per distinct input key, each with one Redis key per pattern.
    ///
    /// `pairs` in JSON.
    #[serde(rename = "pairs")]
    pub input_keys: u32,
    /// The number of `pairs` whose keys are all in one slot, with the current hash tag setting, [`Redis::tags`].
    ///
    /// `together` in JSON.
    #[doc(alias = "same slot")]
    #[serde(rename = "together")]
    pub keys_in_one_slot: u32,
    /// The number of `pairs` whose keys are all in one slot if no hash tags are added.
    pub together_plain: u32,
    /// The number of `pairs` whose keys are all in one slot if the input key is the hash tag, as in `market:{BBCA}`; 0 for literal keys.
    ///
    /// `togetherTagged` in JSON.
    #[serde(rename = "togetherTagged")]
    pub keys_in_one_slot_with_tags: u32,
    /// The number of pairs whose keys are on one master but in different slots. These still fail with `CROSSSLOT`.
    pub same_master_only: u32,
    /// Whether there are pairs, none is in one slot, and no key has a hash tag.
    ///
    /// If the patterns differ only in their prefix, no other keys of the same lengths could be in one slot either: CRC16 is linear, so the
    /// XOR of a pair's slots then depends only on the prefixes and the key's length.
    pub never: bool,
    /// The XOR of a pair's two slots, if it is the same for every pair and no key has a hash tag.
    pub xor: Option<u16>,
    /// An example redis-cli `MGET` with hash tags, for the heaviest pair that needs no escaping; `None` if tags are on or do not help.
    ///
    /// `fix` in JSON.
    #[serde(rename = "fix")]
    pub tagged_example: Option<String>,
    /// The heaviest pairs, heaviest first, up to the report's row limit.
    pub rows: Vec<RedisRow>,
    /// The number of pairs after those in `rows`.
    pub more: u32,
    /// `pairs`, but at most [`MAX_DRAWN`]. The slot chart shows as many as its height allows.
    pub drawn: u32,
    /// The pair that serves as the example in the report's text and in the default `MGET` command; `None` without pairs.
    ///
    /// It is the pair that [`View::pin`](crate::scenario::View::pin) selects, otherwise the heaviest that spans slots, otherwise the
    /// heaviest.
    ///
    /// `spoken` in JSON.
    #[serde(rename = "spoken")]
    pub example: Option<RedisRow>,
    /// The XOR of a pair's slots for up to five key lengths, most common first.
    ///
    /// Empty with hash tags, literal keys, patterns with different suffixes, or more than two patterns.
    pub differences: Vec<DifferenceRow>,
    /// All masters with their slots and load, in the order of [`MasterRow::master`].
    pub masters: Vec<MasterRow>,
    /// Up to five of the busiest slots, busiest first. A slot cannot be split across masters.
    pub slots: Vec<SlotRow>,
    /// The effect of each hash tag strategy, in the order listed at [`TagRow::id`]; empty for literal keys.
    pub tags: Vec<TagRow>,
    /// The number of the 16,384 slots that have at least one key, with the current hash tag setting.
    pub slots_used: u32,
    /// Up to five hash tags with the most traffic, heaviest first; empty unless the keys are [literal](KeyMode::Literal).
    pub hot_tags: Vec<HotTag>,
    /// The replies to the scenario's commands.
    pub command: CommandReport,
    /// The keys' groups and the hash-tag what-if; `None` unless the open panel lists the slots of literal keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tagging: Option<Box<TaggingReport>>,
    /// Whether recorded commands would run; `None` without the output of `MONITOR`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recording: Option<RecordingReport>,
    #[serde(skip)]
    pub(crate) table: KeyTable,
    /// Whether the keys have weights, so that a master's share is one of the traffic and not of the keys.
    #[serde(skip)]
    pub(crate) is_weighted: bool,
    /// The slot of the only input key as it is typed, without a pattern.
    #[serde(skip)]
    pub(crate) only_slot: Option<u16>,
}

/// A *pair*: the Redis keys built from one input key, such as `market:BBCA` and `notif:BBCA`, with their slots and masters.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct RedisRow {
    /// The input key's zero-based index in [`Scenario::rows`].
    pub id: u32,
    /// The input key before a pattern is applied, [escaped for display](label()): `BBCA` for `market:BBCA`.
    pub key: String,
    /// The Redis keys, one per pattern: those of topics A and B, then any others.
    pub keys: Vec<RedisKey>,
    /// The slot of each of `keys` if [`Redis::tags`] were toggled: with hash tags if they are off, and without if they are on.
    pub other_slots: Vec<u16>,
    /// Each of `keys` if [`Redis::tags`] were toggled, escaped for display: `market:{BBCA}` for `market:BBCA`, or the reverse.
    pub other_keys: Vec<String>,
    /// The zero-based index of the master that owns the first of `other_slots`; `None` if the slot is unassigned.
    pub other_master: Option<u16>,
    /// Whether all keys are in one slot, so that one command can use them.
    #[doc(alias = "same slot")]
    pub together: bool,
    /// Whether all keys are on one master, regardless of their slots.
    pub one_master: bool,
    /// Each of `keys` before the hash-tag switch, escaped for display; empty for a key that is also an id's name.
    #[serde(skip)]
    pub(crate) typed_keys: Vec<String>,
}

/// A Redis key, split around the part that is hashed, with its slot and master. Each part is [escaped for display](label()).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct RedisKey {
    /// The text up to and including the `{` of the hash tag; empty without a hash tag.
    pub before: String,
    /// The hashed part: the content of the hash tag, or else the whole key.
    pub hashed: String,
    /// The text from the `}` of the hash tag on; empty without a hash tag.
    pub after: String,
    /// The hash slot, 0 to 16383.
    pub slot: u16,
    /// The zero-based index of the slot's master; `None` if the slot is unassigned.
    pub master: Option<u16>,
}

/// Evaluates the scenario's keys and commands in a Redis Cluster, and lists the input keys whose rank by traffic is in `page`.
///
/// Without `placements`, only the cluster and the commands that the user typed are evaluated. Also returns each master's share of the
/// load before hash tags are added or removed.
pub(super) fn report(
    scenario: &Scenario,
    placements: Option<&Placements>,
    max_keys: usize,
    budget: &Budget,
) -> Resumable<(RedisReport, Vec<Option<f64>>)> {
    // For literal keys, these settings have a single pattern that adds nothing.
    let redis = &*scenario.effective_redis();
    let cluster = redis.cluster();
    let owners = Owners(cluster.owners());
    let what_if = if placements.is_some() { WhatIf::of(scenario, budget)? } else { None };
    let names = what_if.as_ref().and_then(|what_if| what_if.names.as_deref());
    let rename = what_if.as_ref().map_or(&Rename::Keep, |what_if| &what_if.rename);
    let table = &KeyTable::new(scenario, names.map(|names| names.ids.clone()), rename.clone());
    let row_of = |key: &Placed| table.row(&owners, key.id, [key.key, key.key_b]);
    let as_given = match placements.filter(|_| what_if.is_none()) {
        Some(placements) => SlotsByStrategy::of(redis, placements.rows, budget)?,
        None => Rc::default(),
    };
    let by_strategy = what_if.as_ref().map_or(&*as_given, |what_if| &what_if.renamed.slots);
    let as_typed = what_if.as_ref().map_or(by_strategy, |what_if| &what_if.today.slots);
    let current = by_strategy.table(redis.tags);
    let mut same_master_only = 0;
    let mut example = None;
    if let Some(placements) = placements {
        same_master_only = count_same_master_only(table, current, &cluster, &owners, placements)?;
        example = placements.pinned().or(default_example_key(table, current, placements)?);
    }
    let keys_ranked = |count| placements.map_or_default(|all| all.ranked().keys().take(count).collect::<Vec<_>>());
    let (input_keys, heaviest) = (placements.map_or(0, |placements| placements.keys), keys_ranked(FIX_CANDIDATES));
    let has_weight = |(placements, key): (&Placements, &Placed)| placements.rows.weight(key.id as usize) != Weight::ONE;
    let is_untagged = !current.has_hash_tag;
    let is_always_split = input_keys > 0 && current.load.input_keys_in_one_slot == 0;
    // Literal keys have no related keys, so there is no default `MGET` for them.
    let command_example = example.as_ref().filter(|_| scenario.uses_patterns());
    let [together_plain, together_tagged] = match names {
        Some(names) => names.split_ids.map(|split| input_keys - split),
        None => [&by_strategy.no_tag, &by_strategy.whole_key].map(|table| table.load.input_keys_in_one_slot),
    };
    let key_of = |row: u32| match &what_if {
        Some(what_if) => what_if.new_name(row),
        None => Some(placements?.get(row)?.key.into()),
    };
    let plan = what_if.as_ref().map(|what_if| &*what_if.plan);
    let are_ids_tagged = table.tags_ids && (names.is_some() || redis.tags);
    let report = RedisReport {
        mode: table.mode(input_keys),
        recording: placements.map_or(Ok(None), |_| recording::report(scenario, (plan, rename), &owners, budget))?,
        input_keys,
        keys_in_one_slot: if are_ids_tagged { together_tagged } else { together_plain },
        together_plain,
        keys_in_one_slot_with_tags: together_tagged,
        same_master_only,
        never: is_always_split && is_untagged,
        xor: if is_untagged { current.constant_xor() } else { None },
        tagged_example: tagged_mget(table, &heaviest),
        more: (input_keys as usize).saturating_sub(max_keys) as u32,
        rows: keys_ranked(max_keys).iter().map(row_of).collect(),
        drawn: input_keys.min(MAX_DRAWN as u32),
        example: example.as_ref().map(row_of),
        differences: difference::report(redis, &cluster, &by_strategy.key_lengths),
        masters: current.load.master_rows(&cluster, &owners),
        slots: placements.map_or_default(|_| current.load.busiest_slots(&owners, &key_of)),
        tags: by_strategy.strategies(&cluster, &owners, placements),
        slots_used: current.load.slots_used(),
        hot_tags: by_strategy.literal_tags.rows(&owners, current.load.total),
        command: if *rename == Rename::Keep {
            let rows = placements.map_or(&*scenario.rows, |placements| placements.rows);
            let mut command = cached_command_report(redis, table, &cluster, &owners, command_example, rows, budget)?;
            if let Some(what_if) = &what_if {
                command.spell_fix_as(&what_if.when_on, redis, &cluster, &owners);
            }
            command
        } else {
            renamed_command_report(redis, &cluster, &owners, rename)
        },
        tagging: what_if
            .as_ref()
            .zip(placements)
            .filter(|_| scenario.listed() != Listed::Topics)
            .map(|(what_if, placements)| what_if.report(scenario, &owners, placements).map(Box::new))
            .transpose()?,
        table: table.clone(),
        is_weighted: placements.zip(heaviest.first()).is_some_and(has_weight)
            || current.load.input_weight() != Weight::whole(input_keys.into()),
        only_slot: heaviest.first().filter(|_| input_keys == 1).map(|only| slot(&crate::key::text(only.key)).get()),
    };
    Ok((report, as_typed.no_tag.load.master_rows(&cluster, &owners).iter().map(|row| row.share).collect()))
}

/// Evaluates the user's commands, or else an `MGET` of the Redis keys of `example`. No Kafka setting changes the result.
fn cached_command_report(
    redis: &Redis,
    table: &KeyTable,
    cluster: &Cluster,
    owners: &Owners,
    example: Option<&Placed>,
    rows: &Table,
    budget: &Budget,
) -> Resumable<CommandReport> {
    static COMMANDS: Job<(Redis, Option<u32>), CommandReport> = Job::with_cache_size(2);
    let example = example.filter(|_| redis.command.is_none());
    let compute = || {
        let names = example.map(|key| table.of_listed([key.key, key.key_b]));
        let mut report = command::report(redis, cluster, owners, names.clone());
        // `command::report` has to guess which part of the keys to tag. Here it is the input key, or else the part that topics A and B share.
        if let Some((key, names)) = example.zip(names).filter(|(_, names)| report.is_example && is_split(names))
            && let Some(tagged) = keys_fixed_by_tag(table, key)
                .or_else(|| crate::redis::tag::in_braces(&names.iter().map(Vec::as_slice).collect::<Vec<_>>()))
        {
            report.mended.get_or_insert_with(|| command::mget(&tagged));
        }
        Ok(report)
    };
    let at = (rows.cache(), (redis.clone(), example.map(|key| key.id)));
    Ok(Rc::unwrap_or_clone(COMMANDS.once(at, budget, 0, compute)?))
}

/// The Redis keys with the input key as their hash tag; `None` unless patterns split them now and that tag puts them in one slot.
fn keys_fixed_by_tag(table: &KeyTable, key: &Placed) -> Option<Vec<Vec<u8>>> {
    let key = (table.reading == Reading::Patterns).then_some([key.key, key.key_b])?;
    Some(table.fill(key, true)).filter(|tagged| is_split(&table.of_listed(key)) && !is_split(tagged))
}

/// Counts the input keys whose Redis keys are on one master, but in different slots.
fn count_same_master_only(
    table: &KeyTable,
    slots: &SlotTable,
    cluster: &Cluster,
    owners: &Owners,
    placements: &Placements,
) -> Resumable<u32> {
    static SAME_MASTER: Job<(KeyTable, Cluster), u32> = Job::with_cache_size(2);
    let Placements { rows, budget, .. } = *placements;
    let is_same_master_only = |slots: &&[Slot]| !is_one_slot(slots) && owners.have_one_master(slots);
    Ok(*SAME_MASTER.scan((rows.cache(), (table.clone(), cluster.clone())), budget, empty, |count, passes| {
        passes.slice(rows.len(), 1, |rows| *count += slots.slots_in(rows).filter(is_same_master_only).count() as u32)
    })?)
}

/// The example for the report's text if the user selected none: the heaviest input key whose Redis keys are split, or else the heaviest.
fn default_example_key<'a>(
    table: &KeyTable,
    slots: &SlotTable,
    placements: &Placements<'a>,
) -> Resumable<Option<Placed<'a>>> {
    static EXAMPLE: Job<KeyTable, Search> = Job::with_cache_size(2);
    let Placements { rows, budget, keys: input_keys, .. } = *placements;
    let heaviest_first = rows.by_weight();
    let wants_split_keys = table.reading == Reading::Patterns && slots.load.input_keys_in_one_slot != input_keys;
    let is_example = |rank: usize| {
        let key = placements.get(heaviest_first[rank]);
        key.is_some_and(|key| !wants_split_keys || is_split(&table.of_listed([key.key, key.key_b])))
    };
    let rank = EXAMPLE.find((rows.cache(), table.clone()), budget, heaviest_first.len(), &is_example)?;
    Ok(rank.and_then(|rank| placements.get(heaviest_first[rank])))
}

/// The replies to the user's commands if their keys had the new names. The text stays as it was typed.
fn renamed_command_report(redis: &Redis, cluster: &Cluster, owners: &Owners, rename: &Rename) -> CommandReport {
    let command = redis.command.as_ref().map(|text| rename.in_commands(text, redis.server));
    let renamed = command::report(&Redis { command, ..redis.clone() }, cluster, owners, None);
    // A fix would rewrite the typed text, which has other names.
    CommandReport { text: command::report(redis, cluster, owners, None).text, fixes: Vec::new(), ..renamed }
}

impl RedisReport {
    /// The row that the reader's key would have among the scenario's.
    pub(super) fn row_of(&self, scenario: &Scenario, id: u32, key: &[u8]) -> RedisRow {
        let in_group = self.tagging.as_ref().and_then(|tagging| Some(tagging.reader_key.as_ref()?.names.clone()));
        self.table.row_of_new(&Owners(scenario.redis.cluster().owners()), id, key, in_group)
    }

    /// Whether the keys look like the output of `redis-cli --scan`, which reads only one node.
    #[cfg(feature = "say")]
    pub(crate) fn seems_scanned_from_one_node(&self) -> bool {
        /// Keys in this many slots are not all on one of several masters by chance.
        const MIN_SLOTS: u32 = 20;
        let masters_used = self.masters.iter().filter(|master| master.keys > 0).count();
        self.slots_used >= MIN_SLOTS && self.masters.len() > 1 && masters_used == 1
    }

    /// The keys that are read as ids, if there are any.
    pub(crate) fn ids(&self) -> Option<&IdReport> {
        self.tagging.as_ref()?.ids.as_ref()
    }

    /// Whether a master's share of the traffic can differ from its share of the keys. An id's keys divide its weight, and so are
    /// lighter than the Redis keys beside them.
    #[cfg(feature = "chart")]
    pub(crate) fn has_unequal_keys(&self) -> bool {
        self.is_weighted || self.mode == KeyMode::Mixed
    }

    /// The number of Redis keys, of which an id has several. Under patterns, that of the input keys.
    pub(crate) fn hashed_keys(&self) -> u32 {
        self.ids().map_or(self.input_keys, |ids| ids.keys)
    }

    /// The hash-tag what-if, if it renames any key.
    pub(crate) fn what_if(&self) -> Option<&TaggingReport> {
        self.tagging.as_deref().filter(|tagging| tagging.renamed > 0)
    }

    /// What speaks against the chosen tag, while keys are renamed.
    pub(crate) fn objection(&self) -> Option<&Objection> {
        self.what_if().filter(|tagging| tagging.is_on)?.objection.as_ref()
    }

    /// A key of the slot chart under its new name.
    #[cfg(feature = "say")]
    pub(crate) fn charted_key(&self, id: u32) -> Option<&RedisKey> {
        let mut members = self.tagging.as_ref()?.blocks.iter().flat_map(|block| &block.members);
        members.find(|member| member.id == id).map(|member| &member.key)
    }

    /// The number of Redis keys on the masters.
    fn placed_keys(&self) -> u32 {
        self.masters.iter().map(|master| master.keys).sum()
    }

    /// Whether there are so few Redis keys that the text and the chart count them, instead of giving shares.
    pub(crate) fn is_small(&self) -> bool {
        self.input_keys <= SMALL_LIST && (self.placed_keys() <= SMALL_LIST || self.ids().is_some())
    }

    /// Whether the keys are too few to overload anything. One slot for all of them is what a hash tag is for.
    pub(crate) fn is_never_hot(&self) -> bool {
        self.input_keys <= NEVER_HOT && self.placed_keys() <= NEVER_HOT && !self.is_weighted
    }

    /// Adds these keys to `rows`, unless the section lists no keys or all of them.
    #[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
    pub(super) fn list(&mut self, scenario: &Scenario, keys: &[Placed]) {
        let mut unlisted = keys.iter().filter(|key| self.rows.iter().all(|row| row.id != key.id)).peekable();
        if self.more == 0 || unlisted.peek().is_none() {
            return;
        }
        let owners = Owners(scenario.redis.cluster().owners());
        let rows: Vec<_> = unlisted.map(|key| self.table.row(&owners, key.id, [key.key, key.key_b])).collect();
        self.more -= rows.len() as u32;
        self.rows.extend(rows);
    }

    /// The busiest master's share of the load without hash tags, and with each key as its tag.
    pub(crate) fn busiest_master_by_tags(&self) -> [Option<f64>; 2] {
        [TagOption::NoTag, TagOption::WholeKey]
            .map(|option| self.tags.iter().find(|row| row.id == option)?.busiest_master)
    }

    /// The busiest master's index and its share of the load.
    pub(crate) fn busiest(&self) -> Option<(u16, f64)> {
        let shares = self.masters.iter().filter_map(|row| Some((row.master, row.share?)));
        shares.max_by(|(_, left), (_, right)| left.total_cmp(right))
    }

    pub(super) fn skew(&self) -> Option<f64> {
        Some(self.busiest()?.1 * self.masters.len() as f64)
    }

    pub(super) fn balance(&self) -> Balance {
        let is_enough = self.input_keys > 1 && !self.is_never_hot();
        let Some(skew) = self.skew().filter(|_| is_enough) else { return Balance::Undecided };
        let mean_keys = f64::from(self.input_keys) / self.masters.len() as f64;
        let loads = if self.is_weighted { Loads::Weights { skew } } else { Loads::Counts { skew, mean: mean_keys } };
        balance(loads, Subject::Masters { mean_keys })
    }

    /// The busiest master's index and its share of the load, if that is too much.
    pub(crate) fn overloaded_master(&self) -> Option<(u16, f64)> {
        // One slot for all keys is no coincidence, even if they are too few to judge the balance.
        let is_one_slot = self.slots_used == 1 && self.input_keys > 1 && self.masters.len() > 1;
        self.busiest().filter(|_| is_one_slot && !self.is_never_hot() || self.balance() == Balance::Uneven)
    }
}

/// The index of each slot's master.
struct Owners(Vec<Option<u16>>);

impl Owners {
    fn of(&self, slot: Slot) -> Option<u16> {
        self.0.get(usize::from(slot.get())).copied().flatten()
    }

    /// Whether all `slots` are assigned to the same master.
    fn have_one_master(&self, slots: &[Slot]) -> bool {
        let mut masters = slots.iter().map(|slot| self.of(*slot));
        let first = masters.next().flatten();
        first.is_some() && masters.all(|master| master == first)
    }
}

impl RedisKey {
    /// The whole key.
    #[cfg(feature = "say")]
    pub(crate) fn name(&self) -> String {
        [&*self.before, &self.hashed, &self.after].concat()
    }

    fn new(key: &[u8], owners: &Owners) -> Self {
        Self { master: owners.of(slot(key)), ..Self::without_master(key) }
    }

    pub(super) fn without_master(key: &[u8]) -> Self {
        let hashed = hashed_range(key);
        let part = |range: Range<usize>| label(key.get(range).unwrap_or_default());
        Self {
            before: part(0..hashed.start),
            hashed: part(hashed.clone()),
            after: part(hashed.end..key.len()),
            slot: slot(key).get(),
            master: None,
        }
    }
}

/// The maximum of [`RedisReport::drawn`].
pub const MAX_DRAWN: usize = 14;
/// Number of heaviest input keys that are searched for an example of [`RedisReport::tagged_example`].
const FIX_CANDIDATES: usize = 100;
/// The longest key in [`RedisReport::tagged_example`]. A longer one would make the command unreadable.
const MAX_FIX_KEY_BYTES: usize = 40;

/// A redis-cli `MGET` for the first input key whose Redis keys hash tags would put in one slot, and that need no escaping in a shell.
fn tagged_mget(table: &KeyTable, keys: &[Placed]) -> Option<String> {
    let is_quotable = |tagged_keys: &Vec<Vec<u8>>| tagged_keys.iter().all(|key| fits_in_single_quotes(key));
    let tagged_keys = keys.iter().filter_map(|key| keys_fixed_by_tag(table, key)).find(is_quotable)?;
    let arguments: Vec<_> = tagged_keys.iter().map(|key| String::from_utf8_lossy(key)).collect();
    Some(alloc::format!("redis-cli -c -h localhost MGET '{}'", arguments.join("' '")))
}

/// Whether a key is short, and can be put between a shell's single quotes as it is.
fn fits_in_single_quotes(key: &[u8]) -> bool {
    let is_safe = |&byte: &u8| (byte.is_ascii_graphic() || byte == b' ') && byte != b'\'';
    key.len() <= MAX_FIX_KEY_BYTES && key.iter().all(is_safe)
}

fn is_split(names: &[Vec<u8>]) -> bool {
    !is_one_slot(&slots_of(names))
}

fn is_one_slot(slots: &[Slot]) -> bool {
    slots.windows(2).all(|slots| slots[0] == slots[1])
}
