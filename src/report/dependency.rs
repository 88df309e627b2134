//! The settings that an answer depends on. Each panel declares its own with these functions, and `assumptions` applies the rule.

use alloc::vec::Vec;

use super::{Report, assumptions::Policy, conditions::is_needed, kind::CheckKind};
use crate::{
    judge::join::by_counts,
    partitioner::{Rule, catalog::resolve},
    scenario::{Join, Setting, TopicId},
};

/// What a setting is needed for, from the least to the most. That decides what happens while its value is only assumed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Need {
    /// For the numbers of a lookup or a what-if. The answer stands, and names the value.
    Detail,
    /// For a fix. The answer stands and names the value, but no fix that another value could make harmful is offered.
    Fix,
    /// For the verdict. The answer is undecided, and gives the result for the assumed value.
    Verdict,
    /// For any result. The answer is undecided. Only a conditional voice gives the result for the assumed value.
    Result,
}

/// A setting that a panel's answer depends on.
#[derive(Clone, Copy)]
pub(crate) struct Dependency {
    pub setting: Setting,
    pub need: Need,
}

impl Need {
    pub(crate) const fn of(self, setting: Setting) -> Dependency {
        Dependency { setting, need: self }
    }
}

/// The topics that `is_selected` accepts.
pub(super) fn topics(report: &Report, is_selected: impl Fn(TopicId) -> bool) -> Vec<TopicId> {
    report.topic_ids().filter(|topic| is_selected(*topic)).collect()
}

/// Topics A and B, and the further ones in a join by key.
pub(super) fn compared_topics(report: &Report) -> Vec<TopicId> {
    topics(report, |topic| TopicId::PAIR.contains(&topic) || report.settings.is_joined_by_key())
}

/// The partition counts of these topics.
pub(super) fn counts(topics: &[TopicId]) -> Vec<Dependency> {
    topics.iter().map(|topic| Need::Result.of(Setting::Partitions(*topic))).collect()
}

/// What decides the partitions of the keys in these topics, besides the counts. Without keys, nothing is routed.
pub(super) fn routing(report: &Report, topics: &[TopicId], need: Need) -> Vec<Dependency> {
    if report.has_no_records() {
        return Vec::new();
    }
    let of_topic = |&topic: &TopicId| {
        // If the records really are where the assumed client puts them, the verdict does not rest on that assumption.
        let need = if report.reproduces_sample(topic) { need.min(Need::Fix) } else { need };
        producer(report, topic, ProducerNeeds { client: need, format: Need::Detail, schema: need })
    };
    topics.iter().flat_map(of_topic).collect()
}

/// What decides whether a join of these topics works, besides the counts. `need` applies unless the join fails anyway.
pub(super) fn join(report: &Report, policy: Policy, topics: &[TopicId], need: Need) -> Vec<Dependency> {
    join_of_kind(report, policy, report.settings.join, topics, need)
}

/// The same for another kind of join than the scenario's.
pub(super) fn join_of_kind(
    report: &Report,
    policy: Policy,
    join: Join,
    topics: &[TopicId],
    need: Need,
) -> Vec<Dependency> {
    if join == Join::None {
        return routing(report, topics, Need::Detail);
    }
    let need = if join_fails_regardless(report, policy) { need.min(Need::Fix) } else { need };
    let need_if = |is_decisive: bool| if is_decisive { need } else { Need::Detail };
    let compares_bytes = is_needed(CheckKind::Key, join);
    // The usual key format is only named. But a difference from a format that nobody gave would be a guess.
    let formats_differ =
        topics.iter().any(|topic| report.topic_summary(*topic).format.id() != report.settings.a.format.id());
    let of_topic = |&topic: &TopicId| {
        let compares_partitioner = join == Join::Keyed || (join == Join::ForeignKey && topic == TopicId::B);
        let needs = ProducerNeeds {
            client: need_if(compares_partitioner),
            format: need_if(compares_bytes && (formats_differ || report.unknown_key_bytes(topic).is_some())),
            schema: need_if(compares_bytes),
        };
        producer(report, topic, needs)
    };
    topics.iter().flat_map(of_topic).collect()
}

#[derive(Clone, Copy)]
struct ProducerNeeds {
    client: Need,
    format: Need,
    schema: Need,
}

/// A topic's client, key format and, if that format has one, schema id.
fn producer(report: &Report, topic: TopicId, needs: ProducerNeeds) -> Vec<Dependency> {
    let mut all = Vec::from([needs.client.of(Setting::Client(topic)), needs.format.of(Setting::Format(topic))]);
    if has_schema(report, topic) {
        all.push(needs.schema.of(Setting::Schema(topic)));
    }
    all
}

fn has_schema(report: &Report, topic: TopicId) -> bool {
    report.topic_summary(topic).format.has_schema()
}

/// Whether the known values alone break the join.
fn join_fails_regardless(report: &Report, policy: Policy) -> bool {
    let breaks = |check| check != CheckKind::Consumers && is_decided_under(report, policy, check);
    counts_differ_under(report, policy)
        || report.topic_losing_null_keys().is_some()
        || report.verdict.failed().any(breaks)
}

/// Whether topics that are joined by key are known to have different partition counts.
pub(super) fn counts_differ_under(report: &Report, policy: Policy) -> bool {
    let known = topics(report, |topic| !policy.is_unset(report, Setting::Partitions(topic)));
    let counts = known.into_iter().map(|topic| Some(report.topic_summary(topic).partitions));
    report.settings.is_joined_by_key() && by_counts(counts).is_broken()
}

#[cfg(feature = "say")]
pub(crate) fn counts_differ(report: &Report) -> bool {
    counts_differ_under(report, report.origins.policy)
}

#[cfg(feature = "say")]
pub(crate) fn is_decided(report: &Report, check: CheckKind) -> bool {
    is_decided_under(report, report.origins.policy, check)
}

/// Whether a check of co-partitioning has the same result whatever the unset values are. Two default key formats count as equal.
pub(super) fn is_decided_under(report: &Report, policy: Policy, check: CheckKind) -> bool {
    let settings = &report.settings;
    let compared = compared_topics(report);
    let is_set = |setting| !policy.is_unset(report, setting);
    let are_set = |setting: fn(TopicId) -> Setting| compared.iter().all(|topic| is_set(setting(*topic)));
    match check {
        CheckKind::Count => are_set(Setting::Partitions),
        CheckKind::Key if settings.a.key != settings.b.key || settings.a.salt != settings.b.salt => true,
        CheckKind::Key
            if compared.iter().any(|topic| report.topic_summary(*topic).format.id() != settings.a.format.id()) =>
        {
            are_set(Setting::Format)
        }
        CheckKind::Key => !has_schema(report, TopicId::A) || are_set(Setting::Schema),
        CheckKind::Partitioner if settings.join == Join::ForeignKey => is_set(Setting::Client(TopicId::B)),
        CheckKind::Partitioner => {
            are_set(Setting::Client)
                || compared.iter().any(|topic| is_set(Setting::Client(*topic)) && !hashes_keys(report, *topic))
        }
        // A share group has no assignment at any size.
        CheckKind::Consumers => settings.is_share_group() || is_set(Setting::Consumers),
    }
}

fn hashes_keys(report: &Report, topic: TopicId) -> bool {
    resolve(report.topic_summary(topic).client).is_some_and(|client| matches!(client.rule, Rule::Hash(..)))
}
