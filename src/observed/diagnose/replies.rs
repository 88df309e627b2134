//! Redis errors other than CROSSSLOT, and the output of the commands that other findings suggest.

use alloc::{format, string::ToString, vec::Vec};

use super::{Context, Finding, ObservedMaster, Stats, Value, View, lower_quartile};
use crate::{
    observed::{Source, source::Fact},
    redis::Slot,
};

/// A tag with a fifth of a master's keys is why the master is full.
const BIG_TAG_ONE_IN: u64 = 5;
/// Fewer keys under one tag are normal.
const MIN_BIG_TAG: u64 = 100;

pub(super) type Answer = Option<(Finding, Vec<View>)>;

fn counts(facts: &[&Fact]) -> Vec<Option<u64>> {
    facts.iter().map(|fact| fact.at(0)).collect()
}

fn table(of: &'static str, unit: &str, facts: &[&Fact]) -> Vec<View> {
    let mut view = View::new(of, facts.len(), &|row| facts[row].name.clone());
    view.values(unit, Some(u64::MAX), &counts(facts));
    (!facts.is_empty()).then_some(view).into_iter().collect()
}

pub(super) fn error(source: &Source) -> Answer {
    let error = source.get("error")?;
    let (id, steps) = match error.name.as_str() {
        "moved" => ("moved", "cluster-client"),
        "ask" => ("ask", "cluster-client cluster-info"),
        "tryagain" => ("tryagain", "cluster-info"),
        "non-local-key" => ("non-local-key", "declare-keys"),
        _ => return None,
    };
    let mut out = Finding::new("redis", "");
    out.problem(id, "certain", steps).text("top", &error.at(0).unwrap_or(0).to_string());
    if let Some(master) = source.get("master") {
        out.text("address", &master.name);
    }
    Some((out, Vec::new()))
}

/// The hash tags of one master's keys, the commonest first.
pub(super) fn tags(source: &Source, context: &Context, masters: &[ObservedMaster]) -> Answer {
    let tags = source.all("key");
    let (top, keys, slot) = tags.first().and_then(|top| Some((top, top.at(0)?, top.at(1)?)))?;
    let owner = Slot::new(slot as u16).and_then(|slot| context.cluster.owner(slot)).filter(|_| context.has_layout);
    let owner = owner.and_then(|owner| context.cluster.masters.get(usize::from(owner)));
    let address = owner.map_or(source.name("master"), |owner| &owner.address);
    let total = masters
        .iter()
        .find(|master| master.address == address)
        .and_then(|master| master.keys)
        .filter(|total| *total >= keys);
    let mut out = Finding::new("redis", "");
    out.set("tag", Value::Key(top.name.clone())).count("max", keys).text("top", &slot.to_string());
    let stands_out = tags.len() == 1 || keys >= BIG_TAG_ONE_IN * lower_quartile(&counts(&tags));
    match total {
        Some(total) if keys >= MIN_BIG_TAG && keys * BIG_TAG_ONE_IN >= total => {
            out.problem("big-tag", "certain", "retag")
        }
        None if keys >= MIN_BIG_TAG && stands_out => out.problem("big-tag", "possible", "retag cluster-info"),
        _ => out.undecided("no-big-tag", ""),
    };
    if let Some(total) = total {
        out.remark("of-master").share("share", keys, total).count("total", total).text("address", address);
    }
    Some((out, table("tag", "keys", &tags)))
}

/// The commands with rejected calls, the most first.
pub(super) fn rejected(source: &Source) -> (Finding, Vec<View>) {
    let commands = source.all("command");
    let mut out = Finding::new("redis", "");
    out.list("list", commands.len(), &|index| {
        format!("{} ({})", commands[index].name.to_ascii_uppercase(), commands[index].at(0).unwrap_or(0))
    });
    out.undecided(if commands.is_empty() { "none-rejected" } else { "rejected-commands" }, "");
    (out, table("command", "rejected", &commands))
}

/// The moves of `redis-cli --cluster rebalance`.
pub(super) fn rebalance(source: &Source) -> (Finding, Vec<View>) {
    let moves = source.all("move");
    let mut out = Finding::new("redis", "");
    out.count("n", Stats::of(&counts(&moves)).total);
    out.undecided(if moves.is_empty() { "no-rebalance" } else { "rebalance-plan" }, "cluster-info");
    (out, table("move", "slots", &moves))
}
