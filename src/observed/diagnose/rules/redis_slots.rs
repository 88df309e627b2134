//! Load by slot, from `CLUSTER SLOT-STATS` or `MONITOR`.
//!
//! - `hot-slot`, `even-slots`: A slot, or no slot, has a fifth of the load. `SLOT-STATS` lists only some slots, so there it also needs 5×
//!   the lower quartile. Many keys are no problem on a master that is known to have under 1.25× the mean.
//! - `little-data`: The listed slots have under 100 keys, 100 KB of memory, 10 ms of CPU time and 10 KB of traffic.

use alloc::{string::ToString, vec, vec::Vec};

use super::{
    Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Remark, RowKind, Rule, RuleKind, Step, Style, View,
    Wording,
};
use crate::observed::{
    Unit,
    diagnose::rules::{
        redis_keys::{least_total, tag_of},
        redis_tags::with_remedy,
    },
    model::redis::BySlot,
    stats::{Stats, lower_quartile, ranked, sum},
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::RedisSlots, panel: FindingPanel::Redis, check };

const HOT_ONE_IN: u64 = 5;
/// A slot with less than this part of a master's mean number of keys does not matter.
const RELEVANT_ONE_IN: u64 = 20;
/// The most slots in a table.
const MAX_ROWS: usize = 20;

fn check(case: &Case) -> Vec<Outcome> {
    let monitored = case
        .observations
        .redis
        .monitored
        .as_ref()
        .and_then(|monitored| monitor(case, &monitored.by_slot, monitored.commands));
    statistics(case).into_iter().chain(monitored).collect()
}

fn statistics(case: &Case) -> Option<Outcome> {
    let redis = &case.observations.redis;
    let is_enough = |metric: &BySlot| Stats::of(&metric.values).total >= least_total(&metric.unit);
    let stands_out = |metric: &BySlot| {
        let stats = Stats::of(&metric.values);
        is_enough(metric)
            && stats.max * HOT_ONE_IN >= stats.total
            && stats.max >= HOT_ONE_IN * lower_quartile(&metric.values)
    };
    let fits = |metric: &BySlot| {
        let stats = Stats::of(&metric.values);
        metric.unit == Unit::Keys && redis.has_room_for(stats.max, redis.owner(stats.top as u64))
    };
    let is_hot = |metric: &BySlot| stands_out(metric) && !fits(metric);
    let metric = redis.slot_stats.iter().find(|metric| is_hot(metric)).or(redis.slot_stats.first())?;
    let stats = Stats::of(&metric.values);
    let cluster_keys = sum(redis.masters.iter().filter_map(|master| master.keys));
    let fair = (metric.unit == Unit::Keys && cluster_keys >= stats.total)
        .then(|| cluster_keys / redis.masters.len().max(1) as u64);
    let is_hot = is_hot(metric) && fair.is_none_or(|fair| stats.max * RELEVANT_ONE_IN >= fair);
    let finding = Finding::new(FindingKind::EvenSlots).stats(stats).unit(metric.unit.clone()).count("n", stats.count);
    let finding = finding.view(table(&redis.slot_stats, metric, is_hot));
    Some(match fair {
        Some(fair) if is_hot => {
            let finding = hot(case, &finding, stats, true).remark(if stats.max > fair {
                Remark::OverFairShare
            } else {
                Remark::UnderFairShare
            });
            Outcome::Problem(finding.share("clusterShare", stats.max, cluster_keys), Confidence::Certain)
        }
        None if is_hot => Outcome::Problem(hot(case, &finding, stats, false), Confidence::Likely),
        _ if !redis.slot_stats.iter().any(is_enough) => {
            Outcome::Undecided(finding.with_kind(FindingKind::LittleData), Step::ClusterInfo)
        }
        _ if stands_out(metric) && fits(metric) => Outcome::Clear(finding.worded(Wording::SlotFitsMaster)),
        _ if stats.count < 2 => Outcome::Undecided(finding, Step::SlotStats(None)),
        _ => Outcome::Clear(finding),
    })
}

/// A recording has every slot that was touched, so the others had no traffic.
fn monitor(case: &Case, slots: &BySlot, commands: u64) -> Option<Outcome> {
    let stats = (commands >= least_total(&slots.unit)).then(|| Stats::of(&slots.values))?;
    let is_hot = stats.max * HOT_ONE_IN >= commands;
    let cluster = &case.context.cluster;
    let mut loads = vec![0_u64; cluster.masters.len()];
    for (owner, value) in cluster.owners().into_iter().zip(&slots.values) {
        if let Some(load) = owner.and_then(|owner| loads.get_mut(usize::from(owner))) {
            *load = load.saturating_add(value.unwrap_or(0));
        }
    }
    let has_layout = case.context.has_layout;
    let name = |row: usize| if has_layout { cluster.masters[row].address.clone() } else { row.to_string() };
    let mut masters = View::new(RowKind::Master, loads.len(), &name);
    masters.column(Unit::Computed, Style::TableOnly, &|row| Some(loads[row]));
    let finding = Finding::new(FindingKind::EvenSlots)
        .stats(stats)
        .unit(slots.unit.clone())
        .share("share", stats.max, commands)
        .count("total", commands);
    let finding = finding
        .remark(if has_layout { Remark::CommandsByMaster } else { Remark::CommandsByAssumedMaster })
        .count("masters", loads.len() as u64);
    let finding = finding.list("loads", loads.iter().map(u64::to_string)).count("n", stats.count);
    let finding = finding.view(table(core::slice::from_ref(slots), slots, is_hot)).view(masters);
    Some(if is_hot {
        Outcome::Problem(hot(case, &finding, stats, false).worded(Wording::HotSlotInRecording), Confidence::Likely)
    } else {
        Outcome::Clear(finding.worded(Wording::EvenSlotsInRecording))
    })
}

/// Names the slot's master and hash tag, where other output or the user's keys show them.
fn hot(case: &Case, finding: &Finding, stats: Stats, is_by_keys: bool) -> Finding {
    let (redis, slot) = (&case.observations.redis, stats.top as u64);
    let scanned = redis.scans.iter().flat_map(|scan| &scan.rankings).flat_map(|ranking| &ranking.keys);
    let mut keys =
        scanned.chain(redis.tag_counts.iter().flat_map(|master| &master.tags)).filter(|key| key.slot == slot);
    let owner = redis.owner(slot);
    let finding = finding
        .with_kind(FindingKind::HotSlot)
        .remark_if(owner.is_some(), Remark::SlotOwner)
        .text("address", owner.unwrap_or_default());
    match keys.find_map(|key| tag_of(key.name)).or_else(|| (case.context.tag)(slot)) {
        Some(tag) if is_by_keys => with_remedy(redis, slot, finding.remark(Remark::HashTag).key("tag", &tag)),
        Some(tag) => finding.remark(Remark::HashTag).key("tag", &tag).step(Step::Retag),
        None => finding.step(Step::SlotKeys(owner.filter(|address| redis.is_reachable(address)).map(Into::into), slot)),
    }
}

fn table(metrics: &[BySlot], drawn: &BySlot, marks_top: bool) -> View {
    let (order, stats) = (ranked(&drawn.values), Stats::of(&drawn.values));
    let mut view = View::new(RowKind::Slot, MAX_ROWS.min(stats.count as usize), &|row| order[row].to_string());
    for BySlot { unit, values } in metrics {
        let style = if *unit == drawn.unit { Style::bars(marks_top.then_some(stats.max)) } else { Style::TableOnly };
        view.column(unit.clone(), style, &|row| values[order[row] as usize]);
    }
    view
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn tiny_values_are_not_hot() {
        assert_eq!(RULE.on("source+slot-stats;slots+bytes+1,32,2,0,3,0"), "undecided little-data");
        assert_eq!(RULE.on("source+slot-stats;slots+keys+1,900,2,3,3,4"), "problem hot-slot");
    }

    #[test]
    fn a_recording_is_compared_with_the_slots_that_it_did_not_touch() {
        assert_eq!(RULE.on("source+monitor;slots+commands+1,50,2,50;total+commands+100"), "problem hot-slot");
        assert_eq!(RULE.on("source+slot-stats;slots+keys+1,500,2,500"), "clear even-slots");
    }
}
