//! A co-partitioning error of Kafka Streams or ksqlDB.
//!
//! - `count-differs`: The error, or a later topic description, gives different partition counts.
//! - `count-unknown`: The error does not give the counts.
//! - `counts-equal`: The partition counts are equal now, so only records can show another cause.

use alloc::{format, string::String, vec, vec::Vec};

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Rule, RuleKind, Step};
use crate::judge::join::{Join, Need, by_counts};
use crate::observed::stats::{Stats, indexes};

pub(super) const RULE: Rule = Rule { kind: RuleKind::JoinError, panel: FindingPanel::Mapping, check };

fn check(case: &Case) -> Vec<Outcome> {
    let Some(error) = case.observations.join_error.as_ref().filter(|error| !error.sides.is_empty()) else {
        return Vec::new();
    };
    let names = &error.sides;
    let counts: Vec<_> = names.iter().map(|name| case.observations.topic(name)?.partitions.map(u64::from)).collect();
    let most = Stats::of(&counts).max;
    let labels = names.iter().zip(&counts).map(|(name, count)| match count {
        Some(count) => format!("{name} ({count})"),
        None => String::from(*name),
    });
    let finding = Finding::new(FindingKind::CountDiffers).about(names[0]).list("list", labels).number("count", most);
    let smaller = indexes(counts.len(), &|index| counts[index].is_some_and(|count| count < most));
    let join = by_counts(names.iter().map(|name| case.observations.topic(name)?.partitions));
    vec![if join == Join::Undecided(Need::Counts) {
        let step = Step::Topics(names.iter().copied().map(String::from).collect());
        Outcome::Problem(finding.with_kind(FindingKind::CountUnknown).step(step), Confidence::Certain)
    } else if join.is_broken() {
        let finding =
            finding.text("source", names[smaller[0]]).list("smaller", smaller.iter().map(|index| names[*index].into()));
        Outcome::Problem(
            finding.step(if error.is_ksql { Step::Ksql(most) } else { Step::Repartition(most) }),
            Confidence::Certain,
        )
    } else {
        Outcome::Undecided(finding.with_kind(FindingKind::CountsEqual), Step::SampleAll)
    }]
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn the_counts_come_from_the_error_or_from_a_later_paste() {
        assert_eq!(RULE.on("source+streams;count+a+6;count+b+8"), "problem count-differs");
        assert_eq!(RULE.on("source+streams;count+a+;count+b+"), "problem count-unknown");
        assert_eq!(
            RULE.on("source+streams;count+a+;count+b+;source+topics;count+a+6;count+b+6"),
            "undecided counts-equal"
        );
    }
}
