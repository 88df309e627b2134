//! What client configuration says about routing.
//!
//! - `ignores-keys`: The producer's partitioner does not use the key. It is a risk, since keys may not matter.
//! - `partitioner`, `consumer-config`, `config`: The configuration names a partitioner, only an assignor, or neither.

use alloc::{vec, vec::Vec};

use super::{Case, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step, Value, Wording};
use crate::{
    observed::Note,
    partitioner::{
        self,
        catalog::{
            facts::{Quirk, quirks},
            resolve,
        },
    },
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::Config, panel: FindingPanel::Producer, check };

fn check(case: &Case) -> Vec<Outcome> {
    let Some(config) = &case.observations.config else { return Vec::new() };
    let client = config.client.filter(|client| *client != "custom");
    let finding = Finding::new(if client.is_some() { FindingKind::Partitioner } else { FindingKind::Config });
    let finding = finding.set("client", Value::Clients(Vec::from_iter(client.map(Into::into))));
    let finding =
        finding.text("format", config.format.unwrap_or_default()).text("assignor", config.assignor.unwrap_or_default());
    if case.observations.has_unread_config() {
        return vec![Outcome::Undecided(finding.worded(Wording::UnreadConfig), Step::SampleAll)];
    }
    let is_uniform = config.assignor == Some("uniform");
    if client.is_none() && config.assignor.is_none() && case.observations.has_note(Note::SinkConnector) {
        return vec![Outcome::Undecided(finding.worded(Wording::SinkConnector), Step::DescribeSink)];
    }
    if client.is_none() && config.format.is_none() && config.assignor.is_some() {
        return vec![Outcome::Undecided(
            finding.with_kind(FindingKind::ConsumerConfig).remark_if(is_uniform, Remark::AssumesUniform4_0),
            Step::Describe,
        )];
    }
    let finding = finding
        .remark_if(config.format.is_some(), Remark::KeyFormat)
        .remark_if(config.assignor.is_some(), Remark::Assignor);
    vec![match client.and_then(resolve).map(|client| client.rule) {
        Some(partitioner::Rule::IgnoresKey(_))
            if client.is_some_and(|id| quirks(id).contains(&Quirk::SkipsPartitions)) =>
        {
            let finding = finding
                .with_kind(FindingKind::IgnoresKeys)
                .remark(Remark::RoundRobin)
                .steps([Step::Offsets, Step::RoundRobin]);
            Outcome::Risk(finding)
        }
        Some(partitioner::Rule::IgnoresKey(_)) => {
            Outcome::Risk(finding.with_kind(FindingKind::IgnoresKeys).step(Step::SampleAll))
        }
        _ => Outcome::Undecided(finding, Step::SampleAll),
    }]
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn only_a_partitioner_that_ignores_keys_is_a_risk() {
        assert_eq!(RULE.on("source+config;client+java-round-robin"), "risk ignores-keys");
        assert_eq!(RULE.on("source+config;client+java"), "undecided partitioner");
        assert_eq!(RULE.on("source+config;assignor+range"), "undecided consumer-config");
    }
}
