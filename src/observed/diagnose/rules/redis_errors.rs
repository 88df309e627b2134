//! Errors that a Redis server or client returned.
//!
//! - `crossslot`: CROSSSLOT without a command, or with one whose keys share a slot.
//! - `command-failed`: another error, as the reply to a command whose keys share a slot.
//! - `moved`, `ask`, `tryagain`, `clusterdown`, `non-local-key`: as the error states.

use alloc::vec::Vec;

use super::{Case, Confidence, Finding, Outcome, Rule, Step};
use crate::observed::model::redis::Error;

pub(super) const RULE: Rule = Rule { id: "redis-errors", panel: "redis", check };

fn check(case: &Case) -> Vec<Outcome> {
    let finding = |error: &Error| match *error {
        Error::CrossSlot => Finding::new("crossslot").step(Step::Rejected),
        Error::Reply("CROSSSLOT") => Finding::new("crossslot").worded("crossslot-elsewhere").step(Step::Rejected),
        Error::Reply(code) => Finding::new("command-failed").text("code", code),
        Error::Redirect { is_ask, slot, address } => {
            let out = Finding::new(if is_ask { "ask" } else { "moved" }).number("top", slot).text("address", address);
            out.step(Step::ClusterClient).steps(is_ask.then_some(Step::ClusterInfo))
        }
        Error::TryAgain => Finding::new("tryagain").step(Step::ClusterInfo),
        Error::ClusterDown => Finding::new("clusterdown").step(Step::ClusterNodes),
        Error::NonLocalKey => Finding::new("non-local-key").step(Step::DeclareKeys),
    };
    case.seen.redis.errors.iter().map(|error| Outcome::Problem(finding(error), Confidence::Certain)).collect()
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn a_pasted_error_outweighs_the_model() {
        assert_eq!(RULE.on("source+command"), "");
        assert_eq!(RULE.on("source+command;note+refused"), "problem crossslot");
        assert_eq!(RULE.on("source+command;error+WRONGTYPE"), "problem command-failed");
        assert_eq!(RULE.on("source+crossslot;source+command"), "");
    }
}
