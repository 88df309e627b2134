//! Kafka Streams on the classic protocol checks partition counts only if the topology has a repartition topic.
//!
//! - `silent-join`: such an application has none, and reads topics with different counts. It is a risk, since they may not be joined.

use alloc::{format, vec, vec::Vec};

use super::{Case, Confidence, Finding, Outcome, Rule, Step};
use crate::observed::{
    GroupType,
    stats::{Stats, indexes},
};

pub(super) const RULE: Rule = Rule { id: "streams-join", panel: "mapping", check };

fn check(case: &Case) -> Vec<Outcome> {
    let is_classic = case.seen.group.as_ref().is_some_and(|group| group.kind == GroupType::StreamsClassic);
    let topics: Vec<_> = case.seen.topics.iter().filter(|topic| !topic.consumers.is_empty()).collect();
    let counts: Vec<_> = topics.iter().map(|topic| topic.partitions.map(u64::from)).collect();
    let stats = Stats::of(&counts);
    if !is_classic || stats.min == stats.max || topics.iter().any(|topic| topic.name.ends_with("-repartition")) {
        return Vec::new();
    }
    let labels = topics.iter().map(|topic| format!("{} ({})", topic.name, topic.consumers.len()));
    let smaller = indexes(counts.len(), &|index| counts[index] < Some(stats.max));
    let out = Finding::new("silent-join").list("smaller", smaller.iter().map(|index| topics[*index].name.clone()));
    let out = out.list("list", labels).number("count", stats.max).step(Step::Repartition(stats.max));
    vec![Outcome::Problem(out, if case.is_joined() { Confidence::Certain } else { Confidence::Conditional })]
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
