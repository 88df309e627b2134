//! One key's steps to its partitions or slots, for the why strip. Those to a partition are computed by [`trace`].

use alloc::{string::String, vec::Vec};

use super::{
    KeyRow, Pick, Report, TraceSide,
    evidence::Weighted,
    label,
    placed::{KEY_COLUMN_A, key_column_b},
    redis::RedisKey,
    trace,
};
use crate::{
    cache::Budget,
    hash::crc16,
    redis::hashed_part,
    scenario::{Panel, Scenario, Topic, TopicId, rows},
};

/// The strip has room for this many topics or Redis keys.
const MAX_PATHS: usize = 2;

pub(crate) struct Why {
    /// The key's row; `None` for a key that is still being typed.
    pub id: Option<u32>,
    pub paths: Paths,
}

pub(crate) enum Paths {
    /// For each topic, the key as it is displayed, or `None` if it is null, and its steps.
    Partitions(Vec<(Option<String>, TraceSide)>),
    /// Each Redis key, with its checksum.
    Slots(Vec<(RedisKey, u16)>),
}

impl Paths {
    fn to_slots<'a>(names: impl Iterator<Item = &'a [u8]>) -> Self {
        Self::Slots(names.map(|name| (RedisKey::without_master(name), crc16(hashed_part(name)))).collect())
    }
}

impl Report {
    /// Whether the open panel's chart places keys that the strip can follow.
    pub(crate) fn has_why(&self) -> bool {
        matches!(self.panel(), Panel::Mapping | Panel::Alignment | Panel::Load | Panel::Redis)
            && self.observations().is_none()
            && !self.keys.has_only_record_counts
    }

    /// The steps of the key that is being typed on `line`, or else of the `selected` one, or else of the heaviest that shows the problem.
    pub(crate) fn why(&self, scenario: &Scenario, line: &[u8], selected: Option<u32>) -> Option<Why> {
        let (typed, _) = rows::read(line);
        if let Some(key) = self.draft(scenario, line).and_then(|_| typed.cell(0, KEY_COLUMN_A)) {
            let is_listed = self.keys.rows.iter().any(|row| row.key.as_deref() == Some(&label(key)));
            return Some(Why { id: None, paths: self.paths(scenario, [Some(key); 2], is_listed)? });
        }
        let weighted = Budget::unlimited(|budget| Weighted::of(scenario, budget));
        let table = &weighted.as_ref().map_or(scenario, |weighted| &weighted.scenario).rows;
        let of_row = |id: u32| {
            let keys = [KEY_COLUMN_A, key_column_b(table)].map(|column| table.cell(id as usize, column));
            Some(Why { id: Some(id), paths: self.paths(scenario, keys, true)? })
        };
        selected
            .filter(|id| (*id as usize) < table.len())
            .and_then(of_row)
            .or_else(|| of_row(self.followed_key(None).or_else(|| self.telling_key())?))
    }

    /// The steps of the command's first key, and of the first in another slot or else the second. The rows are the commands' keys.
    #[cfg(all(feature = "wasm", target_arch = "wasm32"))]
    pub(crate) fn why_of_first_keys(&self, scenario: &Scenario) -> Option<Why> {
        let (first, others) = self.redis.command.keys.split_first()?;
        let second = others.iter().find(|key| key.slot != first.slot).or(others.first());
        let rows = [Some(first), second].map(|key| self.redis.rows.iter().find(|row| row.keys.first() == key));
        let names = rows.into_iter().filter_map(|row| scenario.rows.cell(row?.id as usize, KEY_COLUMN_A));
        Some(Why { id: None, paths: Paths::to_slots(names) })
    }

    /// The heaviest key of the partition that the Mapping chart follows, preferably one that misses; `None` for other charts.
    pub(crate) fn followed_key(&self, selection: Option<&Pick>) -> Option<u32> {
        let follows = self.panel() == Panel::Mapping && self.has_mapping_bars();
        follows.then(|| self.mapping.flows.heaviest_key(self.followed(selection)))?
    }

    /// The heaviest listed key that shows the open panel's problem, or else the heaviest.
    fn telling_key(&self) -> Option<u32> {
        let rows = &self.keys.rows;
        let heaviest = |shows: &dyn Fn(&KeyRow) -> bool| {
            // The null key is listed last, whatever its weight.
            rows.iter().rev().filter(|row| shows(row)).max_by(|one, other| one.weight.total_cmp(&other.weight))
        };
        let telling = match self.panel() {
            Panel::Redis => {
                let in_group = self.example_group().and_then(|example| example.telling_key());
                return in_group.or_else(|| Some(self.redis.example.as_ref()?.id));
            }
            Panel::Load => {
                let topic = self.load.hotter_topic().unwrap_or(TopicId::A);
                let load = self.load.topic(topic);
                let busiest = load.hot_keys.first().map(|hot| hot.partition).or(load.busiest);
                heaviest(&|row| busiest.is_some() && topic.select(row.a, row.b) == busiest)
            }
            _ => heaviest(&|row| row.lines_up == Some(false)),
        };
        Some(telling.or(rows.first())?.id)
    }

    /// `None` for a null key in Redis, which has none.
    fn paths(&self, scenario: &Scenario, [key_a, key_b]: [Option<&[u8]>; 2], is_listed: bool) -> Option<Paths> {
        if self.panel() == Panel::Redis {
            let (table, key) = (&self.redis.table, [key_a.or(key_b)?, key_b.or(key_a)?]);
            let names = if is_listed { table.of_listed(key) } else { table.of_new(key[0]) };
            return Some(Paths::to_slots(names.iter().take(MAX_PATHS).map(Vec::as_slice)));
        }
        let path = |((_, topic), key): ((_, &Topic), Option<&[u8]>)| (key.map(label), trace::of_key(topic, key));
        Some(Paths::Partitions(scenario.topics().zip([key_a, key_b]).map(path).collect()))
    }
}
