//! The fixes of a panel as *ways* to one *goal*. The goal follows from the cause, so it is the same in every panel that shows that cause.
//!
//! Each position of a salt's slider is a preview of its own.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    SaidFix,
    placeholders::target_topic,
    promise::{Promise, promises},
    scope,
};
use crate::{
    report::{
        Fix,
        fix::{FixKind, Target},
        panel::{self, plan},
    },
    say::{Voice, key_names, topics},
    scenario::TopicId,
};

#[cfg(test)]
mod tests;

/// A fix as the preview lists it.
#[derive(Debug, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct Way {
    /// Its title and command.
    pub fix: SaidFix,
    /// What it gives, in a phrase; may be empty.
    pub result: String,
    /// The main one first.
    pub risks: Vec<String>,
    /// Whether it cannot be undone, or gives up the ordering of a key.
    pub is_costly: bool,
}

/// What the offered fixes are for; `None` if there are none, or if they make a change that cures no problem.
pub(crate) fn goal(voice: &Voice) -> Option<String> {
    let report = voice.report;
    let fixes = panel::offered(report);
    // In Plan, a count that differs from a joined topic's has its fix among the others.
    let mut of_join = fixes.iter().filter(|fix| is_of_join(fix.target)).map(|fix| fix.target);
    let first = fixes.iter().min_by_key(|fix| fix.rank)?;
    let join = of_join.next();
    let has_several_causes = of_join.any(|target| Some(target) != join) || !first.leaves.is_empty();
    let topic = target_topic(first);
    let id = match join.unwrap_or(first.target) {
        _ if join.is_some() && has_several_causes => "goal.join",
        Target::Count => "goal.count",
        Target::Key => "goal.key",
        Target::Partitioner if report.has_foreign_key_join() => "goal.foreignTable",
        Target::Partitioner => "goal.partitioner",
        Target::Consumers if report.settings.is_joined_by_key() => "goal.coLocate",
        Target::Consumers => "goal.balance",
        Target::CrossSlot => "goal.slot",
        Target::MovedKeys => return None,
        Target::Load => return Some(spread(voice, topic, &fixes)),
        Target::Capacity => {
            let plan = report.plan.as_ref()?;
            if !report.answer.is_problem() || plan::tried_count(plan).is_some() {
                return None;
            } else if plan.heaviest_share > plan.limit && report.load.topic(topic).has_hot_key() {
                return Some(spread(voice, topic, &fixes));
            }
            "goal.capacity"
        }
    };
    Some(
        voice
            .message_with(id, &values![pair = scope::pair(voice), table = voice.topic_name(&report.settings.b)])
            .plain(),
    )
}

const fn is_of_join(target: Target) -> bool {
    matches!(target, Target::Key | Target::Count | Target::Partitioner)
}

/// The goal for a topic with a hot partition. It names the hot keys only if every way divides their traffic.
fn spread(voice: &Voice, topic: TopicId, fixes: &[&Fix]) -> String {
    let load = voice.report.load.topic(topic);
    let splits_keys = |fix: &&Fix| matches!(fix.id, FixKind::Salt | FixKind::SaltAll | FixKind::OtherKey);
    let id = if load.hot_keys.is_empty() || !fixes.iter().all(splits_keys) {
        "goal.spread"
    } else if load.has_constant_key() {
        "goal.finerKey"
    } else {
        "goal.spreadKeys"
    };
    let keys = key_names::brief(voice, &load.hot_key_names());
    voice.message_with(id, &values![keys = keys, topic = voice.topic_name(voice.report.settings.topic(topic))]).plain()
}

/// The verdict's fixes, in display order.
pub(crate) fn all(voice: &Voice) -> Vec<Way> {
    let offered = panel::offered(voice.report);
    let way = |said: &SaidFix| {
        let fix = offered.iter().find(|fix| !fix.edits.is_empty() && (&fix.edits, fix.rank) == (&said.set, said.rank));
        Way {
            fix: said.clone(),
            result: fix.map_or_default(|fix| result(voice, fix)),
            risks: said.risks.clone(),
            is_costly: fix.is_some_and(|fix| fix.adds_partitions() || fix.is_salt()),
        }
    };
    voice.verdict().ranked().into_iter().map(way).collect()
}

fn result(voice: &Voice, fix: &Fix) -> String {
    let share = |id, share: f64| {
        let topic = voice.topic_name(voice.report.settings.topic(target_topic(fix)));
        voice.message_with(id, &values![share = voice.percent(share), topic = topic])
    };
    let count = |id, n: u32| voice.plural_message(id, &values![n = n], n);
    let names_topic = fix.target == Target::Load && !voice.report.is_single();
    let phrase = |promise| match promise {
        Promise::Breaks => {
            let broken: Vec<_> = voice.report.topics.iter().filter(|topic| fix.breaks.contains(&topic.name)).collect();
            voice.message_with("way.breaks", &values![topics = topics::list(voice, &broken)])
        }
        Promise::Skips => voice.message("way.skips"),
        Promise::LeavesOut => voice.message("way.leavesOut"),
        Promise::Matches(matching) => share("way.matches", matching),
        Promise::CoPartitioned => voice.message("way.coPartitioned"),
        Promise::BusiestPartition(_, busiest) if names_topic => share("way.partition.of", busiest),
        Promise::BusiestPartition(_, busiest) => share("way.partition", busiest),
        Promise::SplitKeys(keys) => count("way.split", keys),
        Promise::Idle(consumers) => count("way.idle", consumers),
        Promise::BusiestConsumer(busiest) | Promise::PlannedConsumer(_, busiest) => share("way.consumer", busiest),
        Promise::OneSlot => voice.message("way.slot"),
    };
    let routes_lookups = voice.report.has_foreign_key_join()
        && fix.target == Target::Partitioner
        && fix.id != FixKind::AsciiClient
        && fix.leaves.is_empty();
    let of_lookups = routes_lookups.then(|| voice.message("way.foreignLookups"));
    let phrases = of_lookups.into_iter().chain(promises(voice, fix).into_iter().map(phrase));
    phrases.map(|phrase| phrase.plain()).collect::<Vec<_>>().join(" · ")
}
