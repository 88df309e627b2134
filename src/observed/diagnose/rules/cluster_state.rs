//! Whether a Redis cluster serves all its slots. While it does not, no rebalance is suggested.
//!
//! - `master-down`: A master that owns slots is flagged as failed.
//! - `slots-uncovered`: No listed master owns some slots.
//! - `open-slots`: Slots are migrating or importing.
//! - `empty-master`: A live master has no slots.
//! - `failed-node`: A node without slots has failed. It is a risk, since its master may have no other replica.
//! - `slots-repaired`: `redis-cli --cluster fix` closed or assigned slots without an error.
//! - `cluster-ok`: `CLUSTER INFO` reports no failure. Otherwise it gives `slots-uncovered` or `clusterdown`.

use alloc::{format, string::String, vec::Vec};

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step, Wording};
use crate::{
    observed::{
        Note,
        model::redis::{Info, Redis},
        stats::sum,
    },
    redis::SLOTS,
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::ClusterState, panel: FindingPanel::Redis, check };

fn check(case: &Case) -> Vec<Outcome> {
    let redis = &case.observations.redis;
    let failed = || redis.failed.iter().copied().map(String::from);
    let down: Vec<_> = redis.masters.iter().filter(|master| redis.failed.contains(&&*master.address)).collect();
    let mut outcomes = Vec::new();
    let live = redis.masters.iter().filter(|master| !redis.failed.contains(&&*master.address));
    // In output from before and after a failover, both nodes have the slots.
    if !down.is_empty() && sum(live.filter_map(|master| master.slots)) != u64::from(SLOTS) {
        let finding =
            Finding::new(FindingKind::MasterDown).count("slots", sum(down.iter().filter_map(|master| master.slots)));
        let finding = finding.list("list", down.iter().map(|master| master.address.clone()));
        outcomes.push(Outcome::Problem(finding.steps([Step::Restore, Step::ClusterNodes]), Confidence::Certain));
    }
    if let Some(slots) = uncovered(redis) {
        let ranges = redis.layout.as_ref().map_or_default(crate::redis::cluster::Cluster::unowned);
        let finding = Finding::new(FindingKind::SlotsUncovered)
            .count("slots", slots)
            .remark_if(!ranges.is_empty(), Remark::SlotRanges);
        let finding = finding.list("ranges", ranges.iter().map(|range| format!("{}-{}", range.start(), range.end())));
        let finding = finding.remark_if(!redis.failed.is_empty(), Remark::UnreachableNodes).list("list", failed());
        // The output may have been filtered.
        let is_certain = redis.has_note(Note::UncoveredSlots) || !redis.failed.is_empty();
        let finding = finding
            .remark_if(!is_certain, Remark::MaybeTruncated)
            .steps((!redis.failed.is_empty()).then_some(Step::Restore));
        outcomes.push(Outcome::Problem(
            finding.step(Step::ClusterNodes),
            if is_certain { Confidence::Certain } else { Confidence::Possible },
        ));
    }
    if outcomes.is_empty() {
        outcomes.extend(reported_outage(redis));
    }
    let is_served = outcomes.is_empty();
    if !redis.open.is_empty() {
        let finding = Finding::new(FindingKind::OpenSlots)
            .numbers("list", &redis.open)
            .steps(is_served.then_some(Step::FixSlots));
        // A running reshard always has an open slot.
        outcomes.push(Outcome::Problem(finding, Confidence::Possible));
    }
    let empty: Vec<_> = redis.masters.iter().filter(|master| master.slots == Some(0)).collect();
    if !empty.is_empty() {
        let finding =
            Finding::new(FindingKind::EmptyMaster).list("list", empty.iter().map(|master| master.address.clone()));
        outcomes
            .push(Outcome::Problem(finding.steps(outcomes.is_empty().then_some(Step::Rebalance)), Confidence::Certain));
    }
    if is_served && !redis.failed.is_empty() {
        let finding = Finding::new(FindingKind::FailedNode).list("list", failed());
        outcomes.push(Outcome::Risk(if redis.is_partial() && redis.layout.is_none() {
            finding.worded(Wording::FailedNodeOfUnknownRole).step(Step::ClusterInfo)
        } else {
            finding.step(Step::Forget)
        }));
    }
    if redis.has_note(Note::Repaired) {
        outcomes.push(Outcome::Undecided(Finding::new(FindingKind::SlotsRepaired).suspected(), Step::ClusterInfo));
    }
    if outcomes.is_empty() && redis.info.is_some() && redis.masters.is_empty() {
        outcomes.push(Outcome::Clear(Finding::new(FindingKind::ClusterOk).step(Step::ClusterInfo)));
    }
    outcomes
}

/// An outage that the output states without naming its masters.
fn reported_outage(redis: &Redis) -> Option<Outcome> {
    let uncovered = Finding::new(FindingKind::SlotsUncovered);
    let (finding, confidence) = match redis.info {
        Some(Info { is_down, unserved, suspected }) if unserved + suspected > 0 => (
            uncovered.count("slots", unserved + suspected).remark_if(is_down, Remark::ClusterIsDown),
            if unserved > 0 { Confidence::Certain } else { Confidence::Possible },
        ),
        Some(Info { is_down: true, .. }) => {
            (Finding::new(FindingKind::ClusterDown).worded(Wording::StateIsFail), Confidence::Certain)
        }
        _ if redis.has_note(Note::UncoveredSlots) => {
            (uncovered.worded(Wording::SomeSlotsUncovered), Confidence::Certain)
        }
        _ => return None,
    };
    Some(Outcome::Problem(finding.step(Step::ClusterNodes), confidence))
}

/// The number of slots without a master, if there are any.
fn uncovered(redis: &Redis) -> Option<u64> {
    // A fix lists the masters before it assigns slots.
    if redis.has_note(Note::Repaired) && !redis.has_note(Note::UncoveredSlots) {
        return None;
    }
    let owned = match &redis.layout {
        Some(cluster) => cluster.owners().iter().flatten().count() as u64,
        // `INFO keyspace` and cut output leave masters out.
        None if redis.is_partial() || redis.masters.is_empty() => return None,
        None => sum(redis.masters.iter().map(|master| master.slots).collect::<Option<Vec<_>>>()?),
    };
    u64::from(SLOTS).checked_sub(owned).filter(|slots| *slots > 0)
}

/// Whether slots can be moved: all are served, none is open, and every master has some.
pub(super) fn is_settled(case: &Case) -> bool {
    check(case).iter().all(|outcome| matches!(outcome, Outcome::Risk(_)))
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
