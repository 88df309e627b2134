//! Kafka Streams on the classic protocol checks partition counts only if the topology has a repartition topic.
//!
//! - `silent-join`: A Streams application without a repartition topic reads topics with different counts. It is a risk, since they may
//!   not be joined.

use alloc::{format, vec, vec::Vec};

use super::{Case, Finding, FindingKind, FindingPanel, Outcome, Rule, RuleKind, Step};
use crate::judge::join::by_counts;
use crate::observed::{
    GroupType,
    stats::{Stats, indexes},
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::StreamsJoin, panel: FindingPanel::Mapping, check };

fn check(case: &Case) -> Vec<Outcome> {
    let is_classic = case.observations.group.as_ref().is_some_and(|group| group.kind == GroupType::StreamsClassic);
    let topics: Vec<_> = case.observations.topics.iter().filter(|topic| !topic.consumers.is_empty()).collect();
    let counts: Vec<_> = topics.iter().map(|topic| topic.partitions.map(u64::from)).collect();
    let stats = Stats::of(&counts);
    let is_broken = by_counts(topics.iter().map(|topic| topic.partitions)).is_broken();
    if !is_classic || !is_broken || topics.iter().any(|topic| is_repartition(&topic.name)) {
        return Vec::new();
    }
    let labels = topics.iter().map(|topic| format!("{} ({})", topic.name, topic.consumers.len()));
    let smaller = indexes(counts.len(), &|index| counts[index] < Some(stats.max));
    let finding =
        Finding::new(FindingKind::SilentJoin).list("smaller", smaller.iter().map(|index| topics[*index].name.clone()));
    let finding = finding.list("list", labels).number("count", stats.max).step(Step::Repartition(stats.max));
    vec![Outcome::problem_if_joined(case, finding)]
}

/// The subscription topics of a foreign-key join are repartition topics too, which is why it needs no co-partitioning.
fn is_repartition(topic: &str) -> bool {
    let topic = topic.to_ascii_lowercase();
    let is_subscription =
        ["-subscription-registration-", "-subscription-response-"].iter().any(|part| topic.contains(part));
    topic.ends_with("-repartition") || (is_subscription && topic.ends_with("-topic"))
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn a_repartition_topic_would_have_raised_the_error() {
        assert_eq!(RULE.on("source+group;type+streams-classic;owner+a+1;owner+b+1,1"), "risk silent-join");
        assert_eq!(RULE.on("source+group;type+streams-classic;owner+a+1;owner+b-repartition+1,1"), "");
        assert_eq!(RULE.on("source+group;owner+a+1;owner+b+1,1"), "");
    }
}
