//! Reduces a scenario's settings and sampled records to what the judge takes, and keeps its results.

use alloc::{sync::Arc, vec::Vec};

use super::{Found, fit::Tester, hypothesis::Hypothesis, identify_topic, weighting::traffic};
use crate::{
    cache::{Budget, Job, Resumable},
    hash::crc32,
    judge::{
        encoding::unframe,
        join::{Join, join},
        sample::{Sample, Shared},
        topic::{Fault, Records, TopicFacts},
    },
    key::Format,
    partitioner::{Partitioner, catalog::resolve},
    report::is_computed,
    scenario::{self, Scenario, Seen, Setting, Topic, TopicId},
};

/// Of more pairs of key and partition, about this many are compared.
const MAX_COMPARED_ROWS: usize = 50_000;

/// The results for a scenario with sampled records.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Judgement {
    /// Every topic, by position; empty without records.
    pub topics: Vec<TopicFacts>,
    /// The worst pair of a join by key.
    pub pair: Option<JudgedPair>,
    /// Whether the settings of some topic do not compute the partitions of its records.
    pub contradicts_settings: bool,
    /// The topics whose settings do.
    pub reproduced: Vec<TopicId>,
    /// Whether the values that are not assumed break the join by themselves.
    pub is_broken_as_given: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct JudgedPair {
    pub topics: [TopicId; 2],
    pub join: Join,
    /// `None` unless both topics have records.
    pub shared: Option<Shared>,
}

impl Judgement {
    pub(super) fn of(scenario: &Scenario, budget: &Budget) -> Resumable<Self> {
        let mut judgement = Self::default();
        if scenario.topics().all(|(id, _)| scenario.records_of(id).is_empty()) {
            return Ok(judgement);
        }
        for (id, topic) in scenario.topics() {
            let Some(found) = identify_topic(scenario, id, budget)? else {
                judgement.topics.push(configured(topic));
                continue;
            };
            let tester = Tester { seen: scenario.records_of(id), budget };
            let explained = Hypothesis::configured(topic).map(|producer| tester.explained_by(producer)).transpose()?;
            let is_reproduced = explained.map(|explained| explained.records == found.records_with_key);
            judgement.contradicts_settings |= is_reproduced == Some(false);
            judgement.reproduced.extend((is_reproduced == Some(true)).then_some(id));
            judgement.topics.push(observed(scenario, (id, topic), &found, is_reproduced, &tester)?);
        }
        // An example's topics are compared even without a join.
        if scenario.compares_topics() && matches!(scenario.join, scenario::Join::Keyed | scenario::Join::None) {
            judgement.pair = pairs(&judgement.topics).min_by_key(|pair| pair.join);
            let given: Vec<_> = scenario.topics().map(|(id, topic)| given(scenario, id, topic)).collect();
            judgement.is_broken_as_given = pairs(&given).any(|pair| pair.join.is_broken())
                || scenario.topics().any(|(_, topic)| !scenario.have_same_key(&scenario.a, topic));
        }
        Ok(judgement)
    }

    pub fn faults(&self) -> impl Iterator<Item = (Fault, TopicId)> {
        self.topics.iter().enumerate().filter_map(|(index, topic)| topic.fault().zip(TopicId::new(index)))
    }

    /// The result that replaces the one for the settings. Given values that break the join stand, since they may be a what-if.
    pub fn overrules(&self, computed: Join) -> Option<Join> {
        let JudgedPair { join, shared, .. } = self.pair?;
        let adds_nothing = matches!(join, Join::Undecided(_)) && shared.is_none() && !self.contradicts_settings;
        let is_refuted = join != computed || (shared.is_some() && self.contradicts_settings);
        (is_refuted && !adds_nothing && !(computed.is_broken() && self.is_broken_as_given)).then_some(join)
    }
}

/// Topics A and B with each later topic.
fn pairs(topics: &[TopicFacts]) -> impl Iterator<Item = JudgedPair> {
    TopicId::PAIR.into_iter().flat_map(move |first| {
        (first.index() + 1..topics.len()).map_while(TopicId::new).map(move |second| {
            let (join, shared) = join(&topics[first.index()], &topics[second.index()]);
            JudgedPair { topics: [first, second], join, shared }
        })
    })
}

/// A topic's settings, including the assumed ones. The rule for assumptions qualifies what follows from those.
fn configured(topic: &Topic) -> TopicFacts {
    TopicFacts {
        partitions: Some(topic.partitions.get()),
        format: Some(after_decoding(topic.format)),
        partitioners: Vec::from_iter(is_computed(topic.client.id()).then(|| *topic.partitioner())),
        records: None,
    }
}

fn given(scenario: &Scenario, id: TopicId, topic: &Topic) -> TopicFacts {
    let mut facts = configured(topic);
    let has_client = !scenario.assumes(Setting::Client(id));
    facts.partitions.take_if(|_| scenario.assumes(Setting::Partitions(id)));
    facts.format.take_if(|format| *format == Format::Text && !has_client);
    facts.partitioners.retain(|_| has_client);
    facts
}

/// What the records show, and the given values that they do not contradict. `is_reproduced` is `None` for a client without a hash.
fn observed(
    scenario: &Scenario,
    (id, topic): (TopicId, &Topic),
    found: &Found,
    is_reproduced: Option<bool>,
    tester: &Tester,
) -> Resumable<TopicFacts> {
    let given = given(scenario, id, topic);
    let (coverage, keyed) = (&found.coverage, found.records_with_key);
    let partitions = given.partitions.filter(|count| *count >= coverage.least_count).or(coverage.count);
    let fits = is_reproduced == Some(true)
        || (coverage.partitions == 1 && coverage.count.is_some() && coverage.count == partitions)
        || found.candidates.iter().any(|candidate| {
            candidate.explained == keyed && partitions.is_none_or(|count| count == candidate.partitions)
        });
    let contradicts_client = !given.partitioners.is_empty() && is_reproduced == Some(false);
    let producer = found.current_producer();
    let identified_format = producer.map(|producer| producer.format);
    let sample = sample(tester, identified_format.unwrap_or(topic.format) == Format::Hex)?;
    let producers = found.identified_producers().map(|producer| producer.partitions).collect();
    let nulls = found.no_key.saturating_sub(coverage.empty_keys.records);
    let is_partial = coverage.partitions == 1
        && traffic(scenario, id).is_some_and(|(_, records)| records.iter().filter(|records| **records > 0).count() > 1);
    Ok(TopicFacts {
        partitions,
        format: identified_format.map(after_decoding).or(given.format),
        partitioners: match producer {
            Some(producer) => distinct(&producer.alike),
            None if contradicts_client => Vec::new(),
            None => given.partitioners,
        },
        records: Some(Records { sample, keyed, nulls, producers, fits, contradicts_client, is_partial }),
    })
}

fn distinct(clients: &[&str]) -> Vec<Partitioner> {
    let mut all: Vec<_> = clients.iter().copied().filter_map(resolve).collect();
    all.dedup_by(|one, other| one.agrees(other));
    all
}

/// Hex only displays bytes. A [`Sample`] has the bytes themselves, which the text format leaves unchanged.
fn after_decoding(format: Format) -> Format {
    if format == Format::Hex { Format::Text } else { format }
}

fn sample(&Tester { seen, budget }: &Tester, is_hex: bool) -> Resumable<Arc<Sample>> {
    static SAMPLE: Job<bool, Arc<Sample>> = Job::with_cache_size(1);
    let sample = SAMPLE
        .once((seen.table().cache(), is_hex), budget, seen.len(), || Ok(Arc::new(compared_keys(seen, is_hex))))?;
    Ok(Arc::clone(&sample))
}

/// Keys are selected by their hash, so that every topic selects the same ones, under any schema id.
pub(crate) fn compared_keys(seen: &Seen, is_hex: bool) -> Sample {
    let max_hash = u32::MAX / seen.len().div_ceil(MAX_COMPARED_ROWS).max(1) as u32;
    let pairs = (0..seen.len()).filter_map(|row| {
        let (key, partition) = seen.key_and_partition(row).filter(|(key, _)| !key.is_empty())?;
        let key = if is_hex { Format::Hex.bytes(key).unwrap_or(key.into()) } else { key.into() };
        (crc32(unframe(&key).map_or(&key, |(_, payload)| payload)) <= max_hash).then_some((key, partition))
    });
    Sample::new(pairs.collect())
}
