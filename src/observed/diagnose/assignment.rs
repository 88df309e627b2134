//! Which consumer has which partitions, and what other assignors and group sizes would give.

use alloc::{vec, vec::Vec};

use crate::{
    assignor::{self, Assignor},
    observed::{
        GroupType,
        model::{Group, Metric, Observations, ObservedTopic},
        stats::{Stats, at, indexes},
    },
};

/// Their result depends only on the order of the consumer ids.
const STATELESS: [Assignor; 5] =
    [Assignor::Range, Assignor::RoundRobin, Assignor::SaramaRange, Assignor::KafkaGoRange, Assignor::KafkaGoRoundRobin];
/// Assignors are not run beyond this product of topics and consumers.
const MAX_SUBSCRIPTIONS: usize = 50_000;

/// The consumer of each partition of each topic.
type Owners = Vec<Vec<Option<u64>>>;

pub struct Assignment<'a> {
    pub group: &'a Group<'a>,
    /// The topics that the group has a consumer for.
    pub topics: Vec<&'a ObservedTopic>,
    /// The best measure of load that all of them have.
    pub metric: Metric,
    pub now: Distribution,
    /// Whether other assignments can be computed.
    pub can_simulate: bool,
    /// The assignors that give exactly this assignment.
    pub matching: Vec<Assignor>,
    /// What the usual assignors of this type of group would give.
    pub alternatives: Vec<(Assignor, Distribution)>,
}

/// What an assignment gives each consumer.
#[derive(Clone, Default)]
pub struct Distribution {
    pub load: Vec<Option<u64>>,
    pub idle: u64,
    /// Partition numbers of topics with equal counts, and those of them that are on different consumers.
    pub numbers: u64,
    pub split: u64,
}

impl<'a> Assignment<'a> {
    pub fn of(observations: &'a Observations) -> Option<Self> {
        let group = observations.group.as_ref().filter(|group| group.is_stable() && group.kind != GroupType::Share)?;
        let topics: Vec<_> = observations.topics.iter().filter(|topic| Stats::of(&topic.consumers).max > 0).collect();
        let is_usable = |metric: &Metric| {
            topics.iter().all(|topic| !topic.values(*metric).is_empty())
                && topics.iter().any(|topic| *metric == Metric::Records || topic.metric() == *metric)
        };
        let metric = [Metric::Recent, Metric::Retained, Metric::Records].into_iter().find(is_usable);
        let members = group.held.len();
        let owners: Owners = topics.iter().map(|topic| topic.consumers.clone()).collect();
        let mut out = Self {
            // Kafka Streams assigns tasks with its own assignor.
            can_simulate: group.is_complete
                && !group.kind.is_streams()
                && (1..=MAX_SUBSCRIPTIONS).contains(&(topics.len() * members)),
            metric: metric.unwrap_or(Metric::Partitions),
            now: Distribution::default(),
            matching: Vec::new(),
            alternatives: Vec::new(),
            group,
            topics,
        };
        out.now = out.distribution(&owners, members);
        if out.metric == Metric::Partitions {
            out.now.load.clone_from(&group.held);
        }
        if out.can_simulate {
            let matches = |one: &Assignor| out.assign(*one, members).as_ref() == Some(&owners);
            out.matching = STATELESS.into_iter().filter(matches).collect();
            let usual = [out.co_locating(), out.spreading()];
            out.alternatives = usual.into_iter().filter_map(|one| Some((one, out.simulate(one, members)?))).collect();
        }
        Some(out)
    }

    /// The assignor that keeps equal partition numbers on one consumer.
    pub fn co_locating(&self) -> Assignor {
        if self.group.kind == GroupType::Consumer { Assignor::RangeServer } else { Assignor::Range }
    }

    /// The assignor that spreads the partitions of all topics over all consumers.
    pub fn spreading(&self) -> Assignor {
        if self.group.kind == GroupType::Consumer { Assignor::UniformSince4_1 } else { Assignor::RoundRobin }
    }

    /// Whether the assignor is or may be one that assigns each topic separately.
    pub fn may_be_range(&self) -> bool {
        !self.group.kind.is_streams() && self.group.assignor.is_none_or(|id| id.contains("range"))
    }

    /// Whether several consumers share each topic, and read no other. A sticky assignor also gives a consumer one topic, but then all of it.
    pub fn reads_one_topic_each(&self) -> bool {
        let reads_one = |consumer: u64| {
            let held = self
                .topics
                .iter()
                .map(|topic| topic.consumers.iter().filter(|owner| **owner == Some(consumer)).count());
            matches!(held.filter(|count| *count > 0).collect::<Vec<_>>()[..], [count] if count > 1)
        };
        let (topics, members) = (self.topics.len(), self.group.held.len());
        topics > 1
            && members >= 2 * topics
            && self.may_be_range()
            && self.matching.is_empty()
            && (1..=members as u64).all(reads_one)
    }

    fn assign(&self, assignor: Assignor, members: usize) -> Option<Owners> {
        if self.topics.len() * members > MAX_SUBSCRIPTIONS {
            return None;
        }
        let topics: Vec<_> = self.topics.iter().map(|topic| (&*topic.name, topic.consumers.len() as u32)).collect();
        let mut owners: Owners = topics.iter().map(|(_, count)| vec![None; *count as usize]).collect();
        for held in assignor.assign(&assignor::Group::even(&topics, members as u32))?.held {
            *owners.get_mut(held.partition.topic as usize)?.get_mut(held.partition.number as usize)? =
                Some(u64::from(held.member) + 1);
        }
        Some(owners)
    }

    pub fn simulate(&self, assignor: Assignor, members: usize) -> Option<Distribution> {
        Some(self.distribution(&self.assign(assignor, members)?, members))
    }

    /// The lag of each consumer.
    pub fn lag(&self) -> Vec<Option<u64>> {
        let owners: Owners = self.topics.iter().map(|topic| topic.consumers.clone()).collect();
        self.sums(&owners, self.group.held.len(), &|topic, partition| at(&topic.lag, partition))
    }

    /// A value summed by consumer; unknown for a consumer whose partitions all lack it.
    fn sums(
        &self,
        owners: &Owners,
        members: usize,
        value: &dyn Fn(&ObservedTopic, usize) -> Option<u64>,
    ) -> Vec<Option<u64>> {
        let (mut sums, mut is_idle) = (vec![None; members], vec![true; members]);
        for (topic, owners) in self.topics.iter().zip(owners) {
            for (partition, owner) in owners.iter().enumerate() {
                let index = owner.and_then(|owner| (owner as usize).checked_sub(1));
                let Some(index) = index.filter(|index| *index < members) else { continue };
                is_idle[index] = false;
                if let Some(value) = value(topic, partition) {
                    sums[index] = Some(value.saturating_add(sums[index].unwrap_or(0)));
                }
            }
        }
        if Stats::of(&sums).count > 0 {
            for index in indexes(members, &|index| is_idle[index]) {
                sums[index] = Some(0);
            }
        }
        sums
    }

    fn distribution(&self, owners: &Owners, members: usize) -> Distribution {
        let held = self.sums(owners, members, &|_, _| Some(1));
        let idle = held.iter().filter(|held| **held == Some(0)).count() as u64;
        let load = match self.metric {
            Metric::Partitions => held,
            metric => self.sums(owners, members, &|topic, partition| at(topic.values(metric), partition)),
        };
        let mut out = Distribution { load, idle, ..Distribution::default() };
        let mut counts = Vec::new();
        for first in owners {
            if counts.contains(&first.len()) {
                continue;
            }
            counts.push(first.len());
            let same: Vec<_> = owners.iter().filter(|other| other.len() == first.len()).collect();
            if same.len() > 1 {
                let split = indexes(first.len(), &|index| same.iter().any(|other| other[index] != first[index]));
                out.numbers += first.len() as u64;
                out.split += split.len() as u64;
            }
        }
        out
    }
}
