//! The output of commands that other findings suggest.
//!
//! - `rejected-commands`, `none-rejected`: the commands with rejected calls in `INFO commandstats`.
//! - `rebalance-plan`, `no-rebalance`: the moves of `redis-cli --cluster rebalance`.

use alloc::{format, vec::Vec};

use super::{Case, Finding, Outcome, Rule, Step, View};
use crate::observed::stats::sum;

pub(super) const RULE: Rule = Rule { id: "redis-follow-ups", panel: "redis", check };

fn check(case: &Case) -> Vec<Outcome> {
    let rejected = case.seen.redis.rejected.as_deref().map(|commands| {
        let labels = commands.iter().map(|(name, calls)| format!("{} ({calls})", name.to_ascii_uppercase()));
        let out = Finding::new(if commands.is_empty() { "none-rejected" } else { "rejected-commands" });
        Outcome::Undecided(with_table(out.list("list", labels), "command", "rejected", commands), Step::Rejected)
    });
    let moves = case.seen.redis.moves.as_deref().map(|moves| {
        let out = Finding::new(if moves.is_empty() { "no-rebalance" } else { "rebalance-plan" });
        let out = out.count("n", sum(moves.iter().map(|(_, slots)| *slots)));
        Outcome::Undecided(with_table(out, "move", "slots", moves), Step::ClusterInfo)
    });
    rejected.into_iter().chain(moves).collect()
}

fn with_table(out: Finding, of: &'static str, unit: &str, rows: &[(&str, u64)]) -> Finding {
    if rows.is_empty() { out } else { out.view(View::named(of, unit, rows)) }
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn rejected_calls_do_not_prove_crossslot() {
        assert_eq!(RULE.on("source+commandstats;command+mget+4"), "undecided rejected-commands");
        assert_eq!(RULE.on("source+rebalance"), "undecided no-rebalance");
    }
}
