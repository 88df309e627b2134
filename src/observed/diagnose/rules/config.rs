//! What client configuration says about routing.
//!
//! - `ignores-keys`: the producer's partitioner does not use the key. It is a risk, since keys may not matter.
//! - `partitioner`, `consumer-config`, `config`: it names a partitioner, only an assignor, or neither.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, Finding, Outcome, Rule, Step, Value};
use crate::partitioner::{self, catalog::resolve};

pub(super) const RULE: Rule = Rule { id: "config", panel: "producer", check };

fn check(case: &Case) -> Vec<Outcome> {
    let Some(config) = &case.seen.config else { return Vec::new() };
    let client = config.client.filter(|client| *client != "custom");
    let out = Finding::new(if client.is_some() { "partitioner" } else { "config" });
    let out = out.set("client", Value::Clients(Vec::from_iter(client.map(Into::into))));
    let out =
        out.text("format", config.format.unwrap_or_default()).text("assignor", config.assignor.unwrap_or_default());
    let is_uniform = config.assignor == Some("uniform");
    if client.is_none() && config.format.is_none() && config.assignor.is_some() {
        return vec![Outcome::Undecided(
            out.named("consumer-config").remark_if(is_uniform, "uniform-4.0"),
            Step::Describe,
        )];
    }
    let out = out.remark_if(config.format.is_some(), "format").remark_if(config.assignor.is_some(), "assignor");
    vec![match client.and_then(resolve).map(|client| client.rule) {
        Some(partitioner::Rule::IgnoresKey(_)) if client == Some("java-round-robin") => {
            let out = out.named("ignores-keys").remark("round-robin").steps([Step::Offsets, Step::RoundRobin]);
            Outcome::Problem(out, Confidence::Conditional)
        }
        Some(partitioner::Rule::IgnoresKey(_)) => {
            Outcome::Problem(out.named("ignores-keys").step(Step::SampleAll), Confidence::Conditional)
        }
        _ => Outcome::Undecided(out, Step::SampleAll),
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
