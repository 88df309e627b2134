//! Load by Redis master, slot, hash tag and key, and whether resharding can help.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{
    Context, Diagnosis, Finding, Stats, Value, View, at, lower_quartile, ranked,
    replies::{self, Answer},
};
use crate::{
    observed::{Observed, Source, source::Fact},
    redis::hashed_range,
};

/// Untagged keys spread far more evenly over masters than this.
const UNEVEN: f64 = 1.25;
/// The usual limits from which a collection or a value counts as a big key.
const BIG_ELEMENTS: u64 = 5_000;
const BIG_BYTES: u64 = 1 << 20;
/// The most slots in a table.
const MAX_SLOTS: usize = 20;

/// An observed Redis master.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct ObservedMaster {
    /// Host and port.
    pub address: String,
    /// The number of keys; `null` if unknown.
    pub keys: Option<u64>,
    /// The number of slots; `null` if unknown.
    pub slots: Option<u64>,
}

pub(super) fn diagnose(observed: &Observed, context: &Context, out: &mut Diagnosis, findings: &mut Vec<Finding>) {
    let latest = |kind: &str| observed.sources.iter().rfind(|source| source.kind == kind);
    if let Some(source) = latest("masters") {
        for fact in source.all("master") {
            out.masters.push(ObservedMaster { address: fact.name.clone(), keys: fact.at(0), slots: fact.at(1) });
        }
    } else if latest("keyspace").is_some() {
        out.masters = keyspaces(observed, context);
    } else if latest("layout").is_some() && context.has_layout {
        for master in &context.cluster.masters {
            let slots = master.ranges.iter().map(|range| range.len() as u64).sum();
            out.masters.push(ObservedMaster { address: master.address.clone(), keys: None, slots: Some(slots) });
        }
    }
    // The latest paste is usually the most specific.
    let mut answers = Vec::new();
    for source in observed.sources.iter().rev() {
        answers.extend(match source.kind {
            "crossslot" if latest("command").is_none() => {
                Some((Finding { steps: "rejected", ..Finding::new("redis", "crossslot") }, Vec::new()))
            }
            "slot-stats" if latest("slot-stats") == Some(source) => slots(observed, source.kind, context, &out.masters),
            "monitor" => monitor(observed, source, context),
            "bigkeys" | "memkeys" | "lfu" | "hotkeys" => keys(source),
            "redis-error" => replies::error(source),
            "tags" => replies::tags(source, context, &out.masters),
            "commandstats" => Some(replies::rejected(source)),
            "rebalance" => Some(replies::rebalance(source)),
            _ => None,
        });
    }
    answers.extend(masters(&out.masters));
    let mut best = u64::MAX;
    for (finding, views) in answers {
        if context.panel == "redis" {
            let index = if finding.rank() < best { 0 } else { out.views.len() };
            for view in views.into_iter().rev() {
                out.views.insert(index, view);
            }
        }
        best = best.min(finding.rank());
        findings.push(finding);
    }
}

/// The nodes of all pasted `INFO keyspace` replies. Those without an address are numbered.
fn keyspaces(observed: &Observed, context: &Context) -> Vec<ObservedMaster> {
    let mut masters: Vec<ObservedMaster> = Vec::new();
    let sources = observed.sources.iter().filter(|source| source.kind == "keyspace");
    for fact in sources.flat_map(|source| source.all("master")) {
        masters.retain(|master| master.address != fact.name);
        let known = context.cluster.masters.iter().find(|master| context.has_layout && master.address == fact.name);
        masters.push(ObservedMaster {
            address: if fact.name.is_empty() { format!("#{}", masters.len() + 1) } else { fact.name.clone() },
            keys: fact.at(0),
            slots: known.map(|master| master.ranges.iter().map(|range| range.len() as u64).sum()),
        });
    }
    masters
}

fn masters(masters: &[ObservedMaster]) -> Answer {
    let (keys, slots): (Vec<_>, Vec<_>) = masters.iter().map(|master| (master.keys, master.slots)).unzip();
    let (by_keys, by_slots) = (Stats::of(&keys), Stats::of(&slots));
    let stats = if by_keys.total > 0 { by_keys } else { by_slots };
    let top = masters.get(stats.top)?;
    let mut out = Finding::new("redis", "");
    out.stats(stats).text("node", &top.address).count("n", masters.len() as u64);
    if !top.address.starts_with('#') {
        out.text("address", &top.address);
    }
    out.share("slotShare", top.slots.unwrap_or(0), by_slots.total).unit(if by_keys.total > 0 {
        "keys"
    } else {
        "slots"
    });
    let slot_skew = top.slots.unwrap_or(0) as f64 / by_slots.mean().max(1.0);
    if stats.skew() >= UNEVEN && stats.is_significant() {
        if by_slots.count < masters.len() as u64 {
            out.problem("uneven-keys", "certain", "cluster-info");
        } else if stats.skew() < slot_skew * 1.15 {
            out.problem("uneven-slots", "certain", "rebalance");
        } else {
            out.problem("uneven-masters", "likely", "slot-stats scan-tags");
        }
    } else if by_keys.total == 0 || masters.len() == 1 || stats.skew() >= UNEVEN {
        out.undecided("layout", "cluster-info");
    } else if slots.contains(&Some(0)) {
        out.problem("uneven-slots", "certain", "rebalance");
    } else {
        out.healthy("even-masters");
    }
    let mut view = View::new("master", masters.len(), &|row| masters[row].address.clone());
    view.values("keys", Some(marked(&out, by_keys.max.max(1))), &keys);
    view.values("slots", Some(u64::MAX), &slots);
    Some((out, [view].into()))
}

/// The value from which bars are marked: none unless the finding is a problem.
fn marked(finding: &Finding, from: u64) -> u64 {
    if finding.tone == "off" { from } else { u64::MAX }
}

fn tag_of(key: &str) -> Option<String> {
    let range = hashed_range(key.as_bytes());
    key.get(range).filter(|tag| tag.len() < key.len()).map(|tag| format!("{{{tag}}}"))
}

/// Each metric by slot, over all sources of a kind: every master reports its own slots.
fn by_slot<'a>(observed: &'a Observed, kind: &str) -> Vec<(&'a str, Vec<Option<u64>>)> {
    let mut metrics: Vec<(&str, Vec<Option<u64>>)> = Vec::new();
    for fact in observed.sources.iter().filter(|source| source.kind == kind).flat_map(|source| source.all("slots")) {
        let index = metrics.iter().position(|(name, _)| *name == fact.name).unwrap_or(metrics.len());
        if index == metrics.len() && index < 8 {
            metrics.push((&fact.name, alloc::vec![None; crate::redis::SLOTS.into()]));
        }
        for [slot, value] in fact.values.as_chunks().0 {
            if let Some(cell) = slot.and_then(|slot| metrics.get_mut(index)?.1.get_mut(slot as usize)) {
                *cell = *value;
            }
        }
    }
    metrics
}

fn slots(observed: &Observed, kind: &str, context: &Context, masters: &[ObservedMaster]) -> Answer {
    let metrics = by_slot(observed, kind);
    let is_hot = |values: &[Option<u64>]| {
        let stats = Stats::of(values);
        let is_all = stats.count == 1 && kind == "monitor";
        stats.max >= 10 && stats.max * 5 >= stats.total && (is_all || stats.max >= 5 * lower_quartile(values))
    };
    let (unit, values) = metrics.iter().find(|(_, values)| is_hot(values)).or(metrics.first())?;
    let stats = Stats::of(values);
    let mut out = Finding::new("redis", "");
    out.stats(stats).unit(unit).count("n", stats.count);
    let cluster_keys = masters.iter().filter_map(|master| master.keys).fold(0, u64::saturating_add);
    let has_total = *unit == "keys" && cluster_keys >= stats.total;
    if is_hot(values) && (!has_total || stats.max * 20 >= cluster_keys / masters.len().max(1) as u64) {
        out.problem("hot-slot", if has_total { "certain" } else { "likely" }, "slot-keys");
        let keys = observed.sources.iter().flat_map(|source| source.all("key"));
        let tag = keys.filter(|key| key.at(1) == Some(stats.top as u64)).find_map(|key| tag_of(&key.name));
        if let Some(tag) = tag.or_else(|| (context.tag)(stats.top as u64)) {
            out.remark("tag").set("tag", Value::Key(tag)).steps = "retag";
        }
        if has_total {
            out.remark(if stats.max > cluster_keys / masters.len().max(1) as u64 { "over-fair" } else { "under-fair" });
            out.share("clusterShare", stats.max, cluster_keys);
        }
        if let Some(owner) = crate::redis::Slot::new(stats.top as u16)
            .and_then(|slot| context.cluster.owner(slot))
            .filter(|_| context.has_layout)
        {
            out.remark("owner").text("address", &context.cluster.masters.get(usize::from(owner))?.address);
        }
    } else if stats.count < 2 {
        out.undecided("even-slots", "slot-stats");
    } else {
        out.healthy("even-slots");
    }
    let order = ranked(values);
    let mut view = View::new("slot", MAX_SLOTS.min(stats.count as usize), &|row| order[row].to_string());
    for (name, values) in &metrics {
        view.column(name, (name == unit).then(|| marked(&out, stats.max)), &|row| values[order[row] as usize]);
    }
    Some((out, [view].into()))
}

fn monitor(observed: &Observed, source: &Source, context: &Context) -> Answer {
    let (by_slots, slot_views) = slots(observed, "monitor", context, &[])?;
    let (by_keys, mut views) = keys(source)?;
    let mut out = if by_keys.id != "hot-redis-key" && by_slots.tone == "off" { by_slots } else { by_keys };
    let masters = &context.cluster.masters;
    let mut loads = alloc::vec![Some(0); masters.len()];
    for (owner, value) in context.cluster.owners().into_iter().zip(&by_slot(observed, "monitor").first()?.1) {
        if let Some(Some(load)) = owner.and_then(|owner| loads.get_mut(usize::from(owner))) {
            *load += value.unwrap_or(0);
        }
    }
    out.remark(if context.has_layout { "by-master" } else { "by-assumed-master" })
        .count("masters", masters.len() as u64);
    out.list("loads", loads.len(), &|index| at(&loads, index).unwrap_or(0).to_string());
    let mut view = View::new("master", masters.len(), &|row| {
        if context.has_layout { masters[row].address.clone() } else { row.to_string() }
    });
    view.values("computed", None, &loads);
    views.push(view);
    views.extend(slot_views);
    Some((out, views))
}

/// Keys ranked by one metric.
struct Ranking<'a> {
    unit: &'a str,
    /// Over all keys of the node.
    total: Option<u64>,
    /// Not empty; largest first.
    keys: Vec<&'a Fact>,
}

fn value(key: &Fact) -> u64 {
    key.at(0).unwrap_or(0)
}

impl Ranking<'_> {
    fn is_big(&self) -> bool {
        let max = value(self.keys[0]);
        max >= if self.unit == "elements" { BIG_ELEMENTS } else { BIG_BYTES }
            || (max >= BIG_BYTES / 10 && self.total.is_some_and(|total| max * 5 >= total))
    }

    fn is_hot(&self) -> bool {
        let max = value(self.keys[0]);
        let values: Vec<_> = self.keys.iter().map(|key| key.at(0)).collect();
        let stands_out = values.len() == 1 || max >= 3 * lower_quartile(&values);
        // An LFU counter starts at 5, and with the default factor reaches about 18 after 1,000 accesses.
        if self.unit == "counter" {
            max >= 18 && (max == 255 || max >= 2 * lower_quartile(&values) || stands_out)
        } else {
            stands_out && max >= 5 && max * 5 >= self.total.unwrap_or(Stats::of(&values).total)
        }
    }
}

fn keys(source: &Source) -> Answer {
    let mut rankings: Vec<Ranking> = Vec::new();
    for fact in &source.facts {
        match (fact.field, rankings.last_mut()) {
            ("total", _) => rankings.push(Ranking { unit: &fact.name, total: fact.at(0), keys: Vec::new() }),
            ("key", Some(ranking)) => ranking.keys.push(fact),
            _ => {}
        }
    }
    rankings.retain(|ranking| !ranking.keys.is_empty());
    let is_size = matches!(source.kind, "bigkeys" | "memkeys");
    let notable = rankings.iter().position(|ranking| if is_size { ranking.is_big() } else { ranking.is_hot() });
    rankings.first()?;
    rankings.swap(0, notable.unwrap_or(0));
    let Ranking { unit, total, keys } = &rankings[0];
    let top = keys[0];
    let mut out = Finding::new("redis", "");
    out.unit(unit)
        .set("key", Value::Key(top.name.clone()))
        .count("max", value(top))
        .text("top", &top.at(1)?.to_string());
    let in_slot = keys.iter().filter(|key| key.at(1) == top.at(1)).count();
    let tag = tag_of(&top.name).filter(|_| in_slot >= 3 && in_slot * 2 > keys.len());
    let rival = rankings.get(1).filter(|other| !is_size && other.keys[0].name != top.name);
    match tag {
        _ if is_size && notable.is_some() => {
            out.problem("big-key", "certain", if *unit == "elements" { "memkeys split-key" } else { "split-key" })
        }
        _ if is_size => out.healthy("no-big-key"),
        Some(tag) if notable.is_none() || rival.is_some() => out
            .problem("hot-tag", "likely", "retag")
            .set("tag", Value::Key(tag))
            .count("inSlot", in_slot as u64)
            .count("listed", keys.len() as u64),
        _ if notable.is_some() => out.problem("hot-redis-key", "likely", "spread-key"),
        _ => out.healthy("no-hot-key"),
    };
    if let Some(total) = *total {
        out.remark("of-total").share("share", value(top), total).count("total", total);
    }
    if let Some(rival) = rival {
        out.remark("rival")
            .set("rival", Value::Key(rival.keys[0].name.clone()))
            .set("rivalUnit", Value::Unit(rival.unit.into()));
    }
    if out.tone == "off" {
        out.remark("no-reshard");
        if top.name.split([':', '{', '}']).any(|part| matches!(part, "null" | "undefined" | "None" | "nil")) {
            out.remark("missing-id");
        }
    }
    out.remark(match source.kind {
        "lfu" => "lfu",
        _ if is_size => "per-type",
        _ => "one-node",
    });
    let mut views = Vec::new();
    for Ranking { unit, keys, .. } in &rankings {
        let mut view = View::new("key", keys.len(), &|row| keys[row].name.clone());
        view.column(unit, Some(marked(&out, value(keys[0]))), &|row| keys[row].at(0));
        view.column("slot", None, &|row| keys[row].at(1));
        views.push(view);
    }
    Some((out, views))
}
