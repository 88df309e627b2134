//! Whether a Redis cluster serves all its slots. While it does not, no rebalance is suggested.
//!
//! - `master-down`: a master that owns slots is flagged as failed.
//! - `slots-uncovered`: no listed master owns some slots.
//! - `open-slots`: slots are migrating or importing.
//! - `empty-master`: a live master has no slots.
//! - `failed-node`: a node without slots has failed. It is a risk, since its master may have no other replica.

use alloc::{format, string::String, vec::Vec};

use super::{Case, Confidence, Finding, Outcome, Rule, Step};
use crate::{
    observed::{model::redis::Redis, stats::sum},
    redis::SLOTS,
};

pub(super) const RULE: Rule = Rule { id: "cluster-state", panel: "redis", check };

fn check(case: &Case) -> Vec<Outcome> {
    let redis = &case.seen.redis;
    let failed = || redis.failed.iter().copied().map(String::from);
    let down: Vec<_> = redis.masters.iter().filter(|master| redis.failed.contains(&&*master.address)).collect();
    let mut outcomes = Vec::new();
    if !down.is_empty() {
        let out = Finding::new("master-down").count("slots", sum(down.iter().filter_map(|master| master.slots)));
        let out = out.list("list", down.iter().map(|master| master.address.clone()));
        outcomes.push(Outcome::Problem(out.steps([Step::Restore, Step::ClusterNodes]), Confidence::Certain));
    }
    if let Some(slots) = uncovered(redis) {
        let ranges = redis.layout.as_ref().map(crate::redis::cluster::Cluster::unowned).unwrap_or_default();
        let out = Finding::new("slots-uncovered").count("slots", slots).remark_if(!ranges.is_empty(), "ranges");
        let out = out.list("ranges", ranges.iter().map(|range| format!("{}-{}", range.start(), range.end())));
        let out = out.remark_if(!redis.failed.is_empty(), "unreachable").list("list", failed());
        // The output may have been filtered.
        let is_certain = redis.states_uncovered || !redis.failed.is_empty();
        let out = out.remark_if(!is_certain, "maybe-cut").steps((!redis.failed.is_empty()).then_some(Step::Restore));
        outcomes.push(Outcome::Problem(
            out.step(Step::ClusterNodes),
            if is_certain { Confidence::Certain } else { Confidence::Possible },
        ));
    }
    let is_served = outcomes.is_empty();
    if !redis.open.is_empty() {
        let out = Finding::new("open-slots").numbers("list", &redis.open).steps(is_served.then_some(Step::FixSlots));
        outcomes.push(Outcome::Problem(out, Confidence::Certain));
    }
    let empty: Vec<_> = redis.masters.iter().filter(|master| master.slots == Some(0)).collect();
    if !empty.is_empty() {
        let out = Finding::new("empty-master").list("list", empty.iter().map(|master| master.address.clone()));
        outcomes.push(Outcome::Problem(out.steps(outcomes.is_empty().then_some(Step::Rebalance)), Confidence::Certain));
    }
    if is_served && !redis.failed.is_empty() {
        outcomes.push(Outcome::Problem(
            Finding::new("failed-node").list("list", failed()).step(Step::Forget),
            Confidence::Conditional,
        ));
    }
    outcomes
}

/// The number of slots without a master, if there are any.
fn uncovered(redis: &Redis) -> Option<u64> {
    let owned = match &redis.layout {
        Some(cluster) => cluster.owners().iter().flatten().count() as u64,
        // `INFO keyspace` and cut output leave masters out.
        None if redis.is_partial || redis.masters.is_empty() => return None,
        None => sum(redis.masters.iter().map(|master| master.slots).collect::<Option<Vec<_>>>()?),
    };
    u64::from(SLOTS).checked_sub(owned).filter(|slots| *slots > 0)
}

/// Whether slots can be moved: all are served, none is open, and every master has some.
pub(super) fn is_settled(case: &Case) -> bool {
    check(case).iter().all(|outcome| matches!(outcome, Outcome::Problem(_, Confidence::Conditional)))
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn state_is_read_from_slots_and_flags() {
        assert_eq!(RULE.on("source+masters;master+a:1+9,8192;master+b:1+9,8192"), "");
        assert_eq!(RULE.on("source+masters;master+a:1+9,8192;failed+b:1"), "problem slots-uncovered");
        assert_eq!(RULE.on("source+masters;master+a:1+9,8192;master+b:1+9,8192;failed+b:1"), "problem master-down");
        assert_eq!(
            RULE.on("source+masters;master+a:1+9,16384;master+b:1+0,0;open++7"),
            "problem open-slots, problem empty-master"
        );
        assert_eq!(RULE.on("source+masters;master+a:1+9,16384;master+b:1+0,0;failed+b:1"), "risk failed-node");
    }
}
