//! The traffic of every partition that the group consumes.

use alloc::{rc::Rc, vec, vec::Vec};

use super::load_of;
use crate::{
    assignor::{Assignment, Group, Partition},
    report::{LoadReport, Places, kept::Kept, placed::at, topics::ordered},
    scenario::{MAX_TOPICS, Scenario, Topic, TopicId, keyed::salted},
};

/// Weights in thousandths, by topic in subscription order and by partition. Null keys count if they all go to one partition.
#[derive(Clone, Default)]
pub(super) struct Weights(Vec<Rc<[u64]>>);

impl Weights {
    pub(super) fn new(scenario: &Scenario, places: &Places, load: &LoadReport) -> Self {
        let pair = TopicId::PAIR.map(|id| {
            let mut weights = vec![0; scenario.side(id).partitions.get() as usize];
            for spot in places.spots.iter() {
                add(&mut weights, id.select(spot.a, spot.b), spot.weight);
            }
            let no_key = &id.select(&load.a, &load.b).no_key;
            add(&mut weights, no_key.partition, (no_key.weight * 1_000.0 + 0.5) as u64);
            Rc::from(weights)
        });
        let of_topic = |(id, topic): (TopicId, &Topic)| {
            pair.get(id.index())
                .cloned()
                .or_else(|| cached(scenario, topic))
                .unwrap_or_else(|| compute(scenario, topic))
        };
        Self(ordered(scenario).into_iter().map(of_topic).collect())
    }

    /// The load of each consumer.
    pub(super) fn loads(&self, group: &Group, assigned: &Assignment) -> Vec<u64> {
        let weight = |Partition { topic, number }| self.0.get(topic as usize).map_or(0, |topic| load_of(topic, number));
        assigned.loads(group, &weight)
    }

    pub(super) fn total(&self) -> u64 {
        self.0.iter().flat_map(|topic| topic.iter()).fold(0, |sum, weight| sum.saturating_add(*weight))
    }
}

/// Computes the weights of one more topic outside the pair. Returns whether all were cached.
pub(super) fn prepare(scenario: &Scenario) -> bool {
    let missing = scenario.topics().skip(2).find(|(_, topic)| cached(scenario, topic).is_none());
    missing.map(|(_, topic)| compute(scenario, topic)).is_none()
}

fn add(weights: &mut [u64], partition: Option<u32>, weight: u64) {
    if let Some(sum) = partition.and_then(|partition| weights.get_mut(partition as usize)) {
        *sum = sum.saturating_add(weight);
    }
}

/// Whether two topics route every record alike.
fn same_routing(a: &Topic, b: &Topic) -> bool {
    (a.partitions, a.null_share, a.client.id()) == (b.partitions, b.null_share, b.client.id())
        && (&a.keyed, &a.shards, a.written()) == (&b.keyed, &b.shards, b.written())
}

fn cached(scenario: &Scenario, topic: &Topic) -> Option<Rc<[u64]>> {
    let kept = Kept::with(&scenario.data);
    let cache = kept.topic_weights.borrow();
    cache.iter().find(|(other, _)| same_routing(other, topic)).map(|(_, weights)| Rc::clone(weights))
}

/// Routes every key to a topic outside the pair, and caches the result.
fn compute(scenario: &Scenario, topic: &Topic) -> Rc<[u64]> {
    let data = &scenario.data;
    let keys = if data.columns().len() == 1 { Rc::clone(data) } else { data.plain(&topic.keyed.columns) };
    let written = topic.written();
    let mut weights = vec![0; topic.partitions.get() as usize];
    let (mut keyed, mut null) = (0_u64, 0_u64);
    let mut route = |key: &[u8], weight| {
        if let Ok(bytes) = written.bytes(key) {
            keyed = keyed.saturating_add(weight);
            add(&mut weights, at(topic.place(Some(&bytes))), weight);
        }
    };
    let mut is_salted = vec![false; keys.len()];
    salted(&keys, &topic.keyed, topic.partitions, |row, bucket, weight| match bucket {
        Some(bucket) => route(bucket, weight.thousandths()),
        None => is_salted[row] = true,
    });
    for ((key, weight), _) in keys.rows().zip(is_salted).filter(|(_, is_salted)| !is_salted) {
        match key {
            Some(key) => route(key, weight.thousandths()),
            None => null = weight.thousandths(),
        }
    }
    add(&mut weights, at(topic.place(None)), null.saturating_add(topic.null_weight(keyed)));

    let weights: Rc<[u64]> = weights.into();
    let kept = Kept::with(data);
    let mut cache = kept.topic_weights.borrow_mut();
    if cache.len() >= MAX_TOPICS {
        cache.retain(|(old, _)| scenario.topics().any(|(_, topic)| same_routing(old, topic)));
    }
    cache.push((topic.clone(), Rc::clone(&weights)));
    weights
}
