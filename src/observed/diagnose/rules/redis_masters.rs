//! Keys and slots by master.
//!
//! - `uneven-masters`, `uneven-slots`, `uneven-keys`: one has 1.25× the mean; the second if its slots explain that, the third if they
//!   are unknown.
//! - `even-masters`: none has.
//! - `layout`: the output has too few keys or masters to tell, or the cluster's state comes first.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, Finding, Outcome, Rule, Step, View};
use crate::observed::{diagnose::rules::cluster_state::is_settled, stats::Stats};

pub(super) const RULE: Rule = Rule { id: "redis-masters", panel: "redis", check };

/// Untagged keys spread far more evenly over masters than this.
const UNEVEN: f64 = 1.25;
/// Slots explain a master's keys if it has at most this multiple of their share.
const EXPLAINED: f64 = 1.15;

fn check(case: &Case) -> Vec<Outcome> {
    let redis = &case.seen.redis;
    let masters = &redis.masters;
    let (keys, slots): (Vec<_>, Vec<_>) = masters.iter().map(|master| (master.keys, master.slots)).unzip();
    let (by_keys, by_slots) = (Stats::of(&keys), Stats::of(&slots));
    let (stats, unit) = if by_keys.total > 0 { (by_keys, "keys") } else { (by_slots, "slots") };
    let Some(top) = masters.get(stats.top) else { return Vec::new() };
    let out = Finding::new("even-masters")
        .stats(stats)
        .unit(unit)
        .text("address", &top.address)
        .count("n", masters.len() as u64);
    let out = out.share("slotShare", top.slots.unwrap_or(0), by_slots.total);
    let slot_skew = top.slots.unwrap_or(0) as f64 / by_slots.mean().max(1.0);
    let (is_uneven, is_settled) = (stats.skew() >= UNEVEN && stats.is_significant(), is_settled(case));
    let outcome = if is_uneven && by_slots.count < masters.len() as u64 {
        Outcome::Problem(out.named("uneven-keys").step(Step::ClusterInfo), Confidence::Certain)
    } else if is_uneven && stats.skew() >= slot_skew * EXPLAINED {
        let address = Some(top.address.clone()).filter(|address| redis.is_reachable(address));
        Outcome::Problem(
            out.named("uneven-masters").steps([Step::SlotStats(address.clone()), Step::ScanTags(address)]),
            Confidence::Likely,
        )
    } else if is_uneven && is_settled {
        Outcome::Problem(out.named("uneven-slots").step(Step::Rebalance), Confidence::Certain)
    } else if !is_settled || by_keys.total == 0 || masters.len() == 1 || stats.skew() >= UNEVEN {
        Outcome::Undecided(out.named("layout"), Step::ClusterInfo)
    } else {
        Outcome::Clear(out)
    };
    let mut view = View::new("master", masters.len(), &|row| masters[row].address.clone());
    view.values(
        "keys",
        Some(if matches!(outcome, Outcome::Problem(..)) { by_keys.max.max(1) } else { u64::MAX }),
        &keys,
    );
    view.values("slots", Some(u64::MAX), &slots);
    vec![outcome.map(|out| out.view(view))]
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn no_rebalance_is_suggested_while_slots_are_open() {
        assert_eq!(RULE.on("source+masters;master+a:1+9000,12288;master+b:1+3000,4096"), "problem uneven-slots");
        assert_eq!(RULE.on("source+masters;master+a:1+9000,12288;master+b:1+3000,4096;open++7"), "undecided layout");
        assert_eq!(RULE.on("source+masters;master+a:1+9000,8192;master+b:1+3000,8192"), "problem uneven-masters");
    }
}
