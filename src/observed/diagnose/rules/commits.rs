//! Whether the group commits offsets.
//!
//! - `never-committed`: a partition has a consumer and records, but no committed offset.

use alloc::vec::Vec;

use super::{Case, Confidence, Finding, Outcome, Rule, Step};
use crate::observed::stats::{at, sum};

pub(super) const RULE: Rule = Rule { id: "commits", panel: "consumers", check };

fn check(case: &Case) -> Vec<Outcome> {
    let topics = case.seen.topics.iter().filter(|topic| !topic.uncommitted.is_empty());
    let outcomes = topics.map(|topic| {
        let records = sum(topic.uncommitted.iter().filter_map(|partition| at(&topic.records, *partition)));
        let out = Finding::new("never-committed").about(&topic.name).count("records", records);
        Outcome::Problem(out.numbers("list", &topic.uncommitted).step(Step::Commit), Confidence::Certain)
    });
    outcomes.collect()
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn an_empty_partition_needs_no_offset() {
        assert_eq!(RULE.on("source+group;end+t+50,70;lag+t+,0;owner+t+1,2"), "problem never-committed");
        assert_eq!(RULE.on("source+group;end+t+0,70;lag+t+,0;owner+t+1,2"), "");
    }
}
