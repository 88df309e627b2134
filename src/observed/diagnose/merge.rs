//! Combines the Kafka sources: later values replace earlier ones, and two snapshots of end offsets give recent traffic.

use alloc::{string::String, vec::Vec};
use core::mem::replace;
use serde::Serialize;

use super::{Diagnosis, Finding, Stats, at, indexes};
use crate::observed::{
    Observed, Source,
    source::{Fact, MAX_COUNT},
};

/// An observed topic. Lists are by partition, have `null` for an unknown value, and are absent if nothing is known.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ObservedTopic {
    /// Empty if the output does not name it.
    pub name: String,
    /// The stated partition count, or the highest partition number plus one; `null` if unknown.
    pub partitions: Option<u32>,
    /// Record counts, or the latest end offsets.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub records: Vec<Option<u64>>,
    /// Records between the last two snapshots.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub recent: Vec<Option<u64>>,
    /// The size of the largest replica.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub bytes: Vec<Option<u64>>,
    /// The group's lag.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lag: Vec<Option<u64>>,
    /// Its lag in the earlier snapshot.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lag_before: Vec<Option<u64>>,
    /// The consumer's number, from 1; 0 for none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub consumers: Vec<Option<u64>>,
    /// The busiest partition ÷ the mean, by recent records, else records, else bytes; `null` without any.
    pub skew: Option<f64>,
    /// Whether `records` are end offsets.
    #[serde(skip)]
    pub(super) is_lifetime: bool,
    /// The end offsets that go with `lag_before` and with `lag`.
    #[serde(skip)]
    pub(super) lag_ends: [Vec<Option<u64>>; 2],
}

/// What is known about the group and the clients as a whole.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Group<'a> {
    pub exists: bool,
    /// The number of partitions of each consumer.
    pub held: Vec<Option<u64>>,
    /// Whether the output would have listed idle consumers.
    pub lists_idle: bool,
    /// Whether every partition's consumer is known.
    pub is_complete: bool,
    pub is_rebalancing: bool,
    pub assignor: &'a str,
    pub client: &'a str,
}

impl ObservedTopic {
    /// The best measure of load, and its id.
    pub(super) fn load(&self) -> (&'static str, &[Option<u64>]) {
        match () {
            () if Stats::of(&self.recent).total >= 10 * self.recent.len().max(1) as u64 => ("recent", &self.recent),
            () if self.records.is_empty() => ("bytes", &self.bytes),
            () => ("records", &self.records),
        }
    }

    /// Adds the facts of one source about this topic. Returns a caveat, if any.
    fn add(&mut self, facts: &[&Fact]) -> Option<&'static str> {
        let get =
            |field| facts.iter().find(|fact| fact.field == field).map(|fact| fact.values.clone()).unwrap_or_default();
        let (end, lag) = (get("end"), get("lag"));
        for fact in facts {
            let count = if fact.field == "count" { fact.at(0) } else { Some(fact.values.len() as u64) };
            self.partitions =
                self.partitions.max(count.and_then(|count| count.try_into().ok()).filter(|count| *count > 0));
        }
        let (mut is_older, mut caveat) = (false, None);
        if self.is_lifetime && !end.is_empty() {
            let pair = |index| at(&self.records, index).zip(at(&end, index));
            let grew = !indexes(end.len(), &|index| pair(index).is_some_and(|(old, new)| new > old)).is_empty();
            let shrank = !indexes(end.len(), &|index| pair(index).is_some_and(|(old, new)| new < old)).is_empty();
            is_older = shrank && !grew;
            if grew && shrank {
                caveat = Some("not-comparable");
                self.recent.clear();
                self.lag.clear();
            } else {
                self.recent = (0..end.len()).map(|index| pair(index).map(|(old, new)| old.abs_diff(new))).collect();
            }
        }
        if !lag.is_empty() && (lag != self.lag || end != self.lag_ends[1]) {
            if is_older && !self.lag.is_empty() {
                (self.lag_before, self.lag_ends[0]) = (lag, end.clone());
            } else {
                self.lag_before = replace(&mut self.lag, lag);
                self.lag_ends[0] = replace(&mut self.lag_ends[1], end.clone());
            }
        }
        for fact in facts {
            let list = match fact.field {
                "end" | "records" => {
                    self.is_lifetime = fact.field == "end";
                    &mut self.records
                }
                "bytes" => &mut self.bytes,
                "owner" => &mut self.consumers,
                _ => continue,
            };
            if !is_older || list.is_empty() {
                list.clone_from(&fact.values);
            }
        }
        caveat
    }

    /// Gives all lists the same length. Returns the partitions that have an unknown value.
    fn finish(&mut self) -> Vec<usize> {
        let count = MAX_COUNT.min(self.partitions.unwrap_or(0) as usize);
        let Self { records, recent, bytes, lag, lag_before, consumers, .. } = self;
        for list in [records, recent, bytes, lag, lag_before, consumers] {
            if !list.is_empty() {
                list.resize(count, None);
            }
        }
        let load = Stats::of(self.load().1);
        self.skew = (load.count > 0).then(|| load.skew());
        // An empty partition has no committed offset.
        let lists = [self.load().1, &self.lag, &self.consumers];
        let listed = if lists.iter().all(|list| list.is_empty()) { 0 } else { count };
        indexes(listed, &|index| {
            at(&self.records, index) != Some(0) && lists.iter().any(|list| list.get(index) == Some(&None))
        })
    }
}

const NOTES: &str = "skipped limit guessed inferred custom-partitioner custom-serializer schema-serializer custom-assignor several-clients \
    masters-missing unfinished rounded crossing list-cut refused one-node example group-limit extracted positions no-records \
    values-dropped sink-connector default-partitioner unknown-library";

fn caveat<'a>(caveats: &'a mut Vec<Finding>, id: &'static str) -> &'a mut Finding {
    let index = caveats.iter().position(|known| known.id == id).unwrap_or(caveats.len());
    if index == caveats.len() {
        caveats.push(Finding::new("", id));
    }
    &mut caveats[index]
}

fn add_topics(source: &Source, out: &mut Diagnosis) {
    let is_of_topic = |fact: &&Fact| matches!(fact.field, "count" | "end" | "records" | "bytes" | "lag" | "owner");
    let facts: Vec<_> = source.facts.iter().filter(is_of_topic).collect();
    for facts in facts.chunk_by(|one, other| one.name == other.name) {
        let name = &facts[0].name;
        let index = out.topics.partition_point(|topic| topic.name < *name);
        if out.topics.get(index).is_none_or(|topic| topic.name != *name) {
            out.topics.insert(index, ObservedTopic { name: name.clone(), ..ObservedTopic::default() });
        }
        if let Some(id) = out.topics[index].add(facts) {
            caveat(&mut out.caveats, id).topic = Some(name.clone());
        }
    }
}

/// Lists the sources and groups. Without a selection, the group with the most lag is diagnosed.
fn select_group(observed: &Observed, out: &mut Diagnosis) {
    let mut most = None;
    for source in &observed.sources {
        let name = String::from(source.name("group"));
        if !name.is_empty() {
            let lag = source.all("lag").iter().map(|fact| Stats::of(&fact.values).total).max().unwrap_or(0);
            let lag = Some(if name == observed.group { u64::MAX } else { lag });
            if lag > most {
                (most, out.group) = (lag, name.clone());
            }
            if !out.groups.contains(&name) {
                out.groups.push(name.clone());
            }
        }
        out.sources.push([source.kind.into(), name]);
    }
    if out.groups.len() > 1 {
        caveat(&mut out.caveats, "groups").list("list", out.groups.len(), &|index| out.groups[index].clone());
    }
}

pub(super) fn kafka<'a>(observed: &'a Observed, out: &mut Diagnosis) -> Group<'a> {
    select_group(observed, out);
    let (mut group, mut stated) = (Group::default(), None);
    for source in &observed.sources {
        if !["", &out.group].contains(&source.name("group")) {
            continue;
        }
        add_topics(source, out);
        if source.kind == "group" {
            (group.exists, group.is_rebalancing) = (true, source.has_note("rebalancing"));
        }
        for fact in &source.facts {
            match fact.field {
                "members" => stated = fact.at(0).map(|count| count.min(MAX_COUNT as u64) as usize),
                "held" => (stated, group.held) = (Some(fact.values.len()), fact.values.clone()),
                "assignor" => group.assignor = &fact.name,
                "client" => group.client = &fact.name,
                "note" => {
                    if let Some(id) = NOTES.split(' ').find(|id| *id == fact.name) {
                        caveat(&mut out.caveats, id)
                            .count("n", fact.at(0).unwrap_or(0))
                            .count("m", fact.at(1).unwrap_or(0));
                    }
                }
                _ => {}
            }
        }
    }
    // Kafka's internal topics are skewed by design.
    if out.topics.iter().any(|topic| !topic.name.starts_with("__")) {
        out.topics.retain(|topic| !topic.name.starts_with("__"));
    }
    let (mut held, mut has_owners, mut has_gaps) = (Vec::new(), false, false);
    for topic in &mut out.topics {
        let unknown = topic.finish();
        if !unknown.is_empty() {
            caveat(&mut out.caveats, "unknown").numbers("list", &unknown).topic = Some(topic.name.clone());
        }
        for owner in &mut topic.consumers {
            *owner = owner.filter(|owner| *owner <= MAX_COUNT as u64);
            has_owners |= owner.is_some();
            has_gaps |= owner.is_none();
            if let Some(owner @ 1..) = owner.map(|owner| owner as usize) {
                held.resize(held.len().max(owner), Some(0));
                held[owner - 1] = held[owner - 1].map(|count| count + 1);
            }
        }
    }
    group.is_complete = has_owners
        && !has_gaps
        && Stats::of(&held).total >= Stats::of(&group.held).total
        && out.caveats.iter().all(|caveat| !matches!(caveat.id, "limit" | "skipped"));
    group.lists_idle = stated.is_some_and(|stated| stated >= held.len());
    if group.is_complete || group.held.is_empty() {
        held.resize(held.len().max(stated.unwrap_or(0)), group.is_complete.then_some(0));
        group.held = held;
    }
    if stated.is_some() || (has_owners && !group.is_rebalancing) {
        out.members = Some(group.held.len() as u32);
        out.idle =
            (!group.held.contains(&None)).then(|| group.held.iter().filter(|held| **held == Some(0)).count() as u32);
    }
    group
}
