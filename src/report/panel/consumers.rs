//! The Consumers panel: whether one consumer reads a key in both joined topics or, without a join, whether the group is balanced.
//!
//! A key is *co-located* if the same consumer reads it in both topics, and otherwise *split*. Only a *join by key* needs co-located
//! keys. The other kinds of join are with a global table and by foreign key.

use alloc::vec::Vec;

use super::{
    Answer, AnswerId, Context, Fix, PanelModel, Policy, Report, Subject,
    mapping::{self, MappingAnswer},
    those,
};
use crate::{
    assignor::Assignor,
    report::{
        consumers,
        dependency::{self, Dependency, Need},
    },
    scenario::{MAX_PARTITIONS, Setting},
};

/// Comparing assignors runs hundreds of assignments, so a preview does it only up to this many partitions in all topics.
const MAX_PARTITIONS_IN_PREVIEW: u32 = 64;
/// The most partitions, in all topics, for which a full report compares assignors: two topics of the maximum size.
const MAX_PARTITIONS_IN_FULL_REPORT: u32 = 2 * MAX_PARTITIONS;

pub(super) const MODEL: PanelModel = PanelModel {
    answer: |report| match answer(report) {
        together @ (ConsumersAnswer::KeysTogether | ConsumersAnswer::EqualPartitions)
            if report.settings.is_joined_by_key() && depends_on_history(report) =>
        {
            Answer::risk(Answer::from(together).id)
        }
        unequal @ ConsumersAnswer::UnequalPartitions if report.facts.group_doubts.has_headroom() => {
            Answer::good(Answer::from(unequal).id)
        }
        answer => answer.into(),
    },
    subjects,
    dependencies,
    // Without a join the question is the balance of the load, which depends on every partition.
    needs_whole_topic: |report| {
        !report.settings.is_joined()
            && !matches!(answer(report), ConsumersAnswer::IdleConsumers | ConsumersAnswer::ShareGroup)
    },
    offered_fixes,
    // Any finding in a pasted description of the real group takes precedence over the simulated assignment.
    yields_to_finding: |_finding, _scenario| true,
    yields_to_records: |report| match answer(report) {
        ConsumersAnswer::KeysTogether | ConsumersAnswer::EqualPartitions => report.verdict.is_overruled(),
        ConsumersAnswer::Balanced | ConsumersAnswer::HotConsumer => super::load::is_not_hashed(report),
        _ => false,
    },
    compares_assignors,
    ..super::DEFAULT
};

fn subjects(report: &Report) -> Vec<Subject> {
    use ConsumersAnswer::{Balanced, EqualPartitions, KeysSplit, KeysTogether};
    let (answer, settings) = (answer(report), &report.settings);
    those([
        (Subject::Group, true),
        (Subject::Join, true),
        // Whether a consumer is idle does not depend on the keys.
        (Subject::Keys, !settings.is_joined() && report.consumers.idle == 0),
        (Subject::Traffic, answer == Balanced),
        (Subject::Balance, answer == Balanced),
        (Subject::CoLocation, matches!(answer, KeysSplit | KeysTogether)),
        (Subject::Assignor, settings.is_joined_by_key() && matches!(answer, KeysTogether | EqualPartitions)),
    ])
}

/// Whether the assignment suits the join or, without one, spreads the work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConsumersAnswer {
    NoKeys,
    /// A share group, which is harmless without a join by key.
    ShareGroup,
    ShareGroupBreaksJoin,
    IdleConsumers,
    /// One key in one topic, which one consumer reads.
    SingleKey,
    HotConsumer,
    Balanced,
    /// No key has a known consumer in both topics. The Mapping panel's answer says why.
    Unassigned(MappingAnswer),
    /// Some keys are read by different consumers in the two topics.
    KeysSplit,
    /// The keys of topics A and B reach the same consumers, but those of another joined topic do not.
    TopicsDiffer,
    /// Every key is read by the same consumer in both topics.
    KeysTogether,
    /// Without keys: joined topics have different partition counts.
    CountsDiffer,
    /// Without keys: the same partition number of two joined topics is on different consumers.
    PartitionsSplit,
    /// Without keys: every consumer has the same number of partitions.
    EqualPartitions,
    /// Without keys: some consumers have more partitions than others.
    UnequalPartitions,
}

// Stored lessons ask for these ids, in which a "member" is a consumer, and a "pair" is one key in both topics.
impl From<ConsumersAnswer> for Answer {
    fn from(answer: ConsumersAnswer) -> Self {
        match answer {
            ConsumersAnswer::NoKeys => Self::NO_KEYS,
            ConsumersAnswer::ShareGroup => Self::good(AnswerId::ShareGroupWithoutJoin),
            ConsumersAnswer::ShareGroupBreaksJoin => Self::problem(AnswerId::ShareGroupBreaksJoin),
            ConsumersAnswer::IdleConsumers => Self::problem(AnswerId::IdleConsumers),
            ConsumersAnswer::SingleKey => Self::good(AnswerId::Placed).unsigned(),
            ConsumersAnswer::HotConsumer => Self::problem(AnswerId::HotConsumer),
            ConsumersAnswer::Balanced => Self::good(AnswerId::EvenConsumers),
            ConsumersAnswer::Unassigned(answer) => answer.into(),
            ConsumersAnswer::KeysSplit | ConsumersAnswer::PartitionsSplit => Self::mismatch(AnswerId::PartitionsSplit),
            ConsumersAnswer::CountsDiffer => Self::mismatch(AnswerId::CountDiffers),
            ConsumersAnswer::EqualPartitions => Self::good(AnswerId::EqualPartitions),
            ConsumersAnswer::UnequalPartitions => Self::risk(AnswerId::UnequalPartitions),
            ConsumersAnswer::TopicsDiffer => Self::mismatch(AnswerId::TopicsDiffer),
            ConsumersAnswer::KeysTogether => Self::good(AnswerId::KeysTogether),
        }
    }
}

pub(crate) fn answer(report: &Report) -> ConsumersAnswer {
    answer_under(report, report.origins.policy)
}

fn answer_under(report: &Report, policy: Policy) -> ConsumersAnswer {
    let settings = &report.settings;
    if report.has_no_records() && !report.has_only_settings() {
        ConsumersAnswer::NoKeys
    } else if settings.is_share_group() && !settings.is_joined_by_key() {
        ConsumersAnswer::ShareGroup
    } else if settings.is_share_group() && (report.consumers.keys > 0 || report.has_only_settings()) {
        ConsumersAnswer::ShareGroupBreaksJoin
    } else if report.has_only_settings() {
        without_keys(report, policy)
    } else if settings.is_joined() {
        with_join(report)
    } else {
        without_join(report)
    }
}

fn without_keys(report: &Report, policy: Policy) -> ConsumersAnswer {
    let group = &report.consumers;
    let [fewest, most] = group.partitions_each;
    if dependency::counts_differ_under(report, policy) {
        ConsumersAnswer::CountsDiffer
    } else if group.splits_partitions() && report.settings.is_joined_by_key() {
        ConsumersAnswer::PartitionsSplit
    } else if group.idle > 0 {
        ConsumersAnswer::IdleConsumers
    } else if fewest < most {
        ConsumersAnswer::UnequalPartitions
    } else {
        ConsumersAnswer::EqualPartitions
    }
}

fn without_join(report: &Report) -> ConsumersAnswer {
    let group = &report.consumers;
    if group.idle > 0 {
        ConsumersAnswer::IdleConsumers
    } else if is_single_key(report) {
        ConsumersAnswer::SingleKey
    } else if group.is_uneven() {
        ConsumersAnswer::HotConsumer
    } else {
        ConsumersAnswer::Balanced
    }
}

fn with_join(report: &Report) -> ConsumersAnswer {
    let group = &report.consumers;
    if is_single_key(report) {
        ConsumersAnswer::SingleKey
    } else if group.keys == 0 {
        ConsumersAnswer::Unassigned(mapping::answer(report))
    } else if group.keys_together < group.keys {
        ConsumersAnswer::KeysSplit
    } else if splits_further_topic(report) {
        ConsumersAnswer::TopicsDiffer
    } else if group.idle > 0 {
        ConsumersAnswer::IdleConsumers
    } else {
        ConsumersAnswer::KeysTogether
    }
}

/// Whether a join of three or more topics has keys that are split between consumers in a topic other than A and B.
fn splits_further_topic(report: &Report) -> bool {
    let group = &report.consumers;
    let assigns_co_partitioned_topics_differently = group.split.is_some();
    let has_topic_that_is_not_co_partitioned = report.outlier_pair().is_some();
    // A single consumer reads every partition, so nothing can be split.
    let has_several_consumers = group.members > 1;
    report.settings.is_joined_by_key()
        && has_several_consumers
        && (assigns_co_partitioned_topics_differently || has_topic_that_is_not_co_partitioned)
}

/// Whether the user only looks up one key in one topic. That key has all the load, so its consumer is not reported as hot.
fn is_single_key(report: &Report) -> bool {
    let key_has_consumer = report.consumers.busiest.is_some();
    report.asks_about_one_key() && key_has_consumer
}

/// The settings of every topic, and the group.
fn dependencies(report: &Report, policy: Policy) -> Vec<Dependency> {
    let topics = dependency::topics(report, |_| true);
    let answer = answer_under(report, policy);
    let producers = match answer {
        ConsumersAnswer::HotConsumer | ConsumersAnswer::Balanced => dependency::routing(report, &topics, Need::Verdict),
        ConsumersAnswer::KeysSplit
        | ConsumersAnswer::KeysTogether
        | ConsumersAnswer::TopicsDiffer
        | ConsumersAnswer::Unassigned(_)
        | ConsumersAnswer::CountsDiffer => dependency::join(report, policy, &topics, Need::Verdict),
        _ => dependency::routing(report, &topics, Need::Detail),
    };
    let assignor = match answer {
        ConsumersAnswer::HotConsumer => Need::Fix,
        // Every assignor divides the partitions of one topic evenly.
        _ if report.is_single() => Need::Detail,
        ConsumersAnswer::KeysTogether | ConsumersAnswer::Balanced | ConsumersAnswer::EqualPartitions => Need::Verdict,
        _ => Need::Fix,
    };
    let group = [Need::Result.of(Setting::Consumers), assignor.of(Setting::Assignor)];
    let mut all = [dependency::counts(&topics), producers, group.into()].concat();
    if report.facts.group_doubts.is_too_small || report.breaks_join_without_keys(policy) {
        // The group is overloaded, or the join broken, whatever the other values are.
        all.iter_mut().filter(|one| one.need == Need::Verdict).for_each(|one| one.need = Need::Fix);
    }
    all
}

/// The co-partitioning fixes that help with the answer.
fn offered_fixes(report: &Report) -> Vec<&Fix> {
    let answer = answer(report);
    let settings = &report.settings;
    let helps = |fix: &&Fix| match answer {
        // An assignor that gives the idle consumers work would separate the joined partitions.
        ConsumersAnswer::IdleConsumers if settings.is_joined() => false,
        // Only the assignor matters here. Whatever else is fixed, a share group never gives one consumer both sides of a join.
        ConsumersAnswer::IdleConsumers
        | ConsumersAnswer::HotConsumer
        | ConsumersAnswer::PartitionsSplit
        | ConsumersAnswer::ShareGroupBreaksJoin => fix.assignor.is_some(),
        // The fixes are for joins by key. Other kinds of join do not need a key to be co-located.
        ConsumersAnswer::KeysSplit => settings.is_joined_by_key(),
        _ => true,
    };
    mapping::offered_fixes(report).into_iter().filter(helps).collect()
}

/// Whether to try every assignor: not if there are no keys but only pasted output of Kafka's tools, nor if there are too many partitions.
fn compares_assignors(Context { scenario, options, .. }: &Context) -> bool {
    let has_only_cluster_output = scenario.rows.is_empty() && !scenario.observed.is_empty();
    let max_partitions =
        if options.is_full_report() { MAX_PARTITIONS_IN_FULL_REPORT } else { MAX_PARTITIONS_IN_PREVIEW };
    !has_only_cluster_output && consumers::all_partitions(scenario) <= max_partitions
}

/// The most consumers that can have work. In a join by key, one consumer reads the same partition number of every topic.
pub(crate) fn max_busy(report: &Report) -> u32 {
    let counts = dependency::topics(report, |_| true).into_iter().map(|topic| report.topic_summary(topic).partitions);
    if report.settings.is_joined_by_key() { counts.max().unwrap_or(0) } else { counts.sum() }
}

/// Whether the assignor may put equal partition numbers on different consumers after a rebalance.
pub(crate) fn depends_on_history(report: &Report) -> bool {
    report.consumers.members > 1 && report.settings.assignor.is_some_and(Assignor::depends_on_history)
}
