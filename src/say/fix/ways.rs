//! The fixes of a panel as *ways* to one *goal*. The goal follows from the cause, so it is the same in every panel that shows that cause.
//!
//! Each position of a salt's slider is a preview of its own.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{SaidFix, placeholders::target_topic, salt, scope};
use crate::{
    report::{
        Fix, Report,
        fix::{FixKind, Target},
        panel::{self, plan},
    },
    say::{Text, Voice, key_names},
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
    let mut of_join = fixes.iter().filter(|fix| is_of_join(fix.target())).map(|fix| fix.target());
    let first = fixes.iter().min_by_key(|fix| fix.rank)?;
    let join = of_join.next();
    let has_several_causes = of_join.any(|target| Some(target) != join) || first.remaining_failures().next().is_some();
    let topic = target_topic(first);
    let id = match join.unwrap_or_else(|| first.target()) {
        _ if join.is_some() && has_several_causes => "goal.join",
        Target::Count => "goal.count",
        Target::Key => "goal.key",
        Target::Partitioner => "goal.partitioner",
        Target::Consumers if report.settings.is_joined_by_key() => "goal.coLocate",
        Target::Consumers => "goal.balance",
        Target::CrossSlot => "goal.slot",
        Target::MovedKeys => return None,
        Target::Load => return Some(spread(voice, topic)),
        Target::Capacity => {
            let plan = report.plan.as_ref()?;
            if !report.answer.is_problem() || plan::tried_count(plan).is_some() {
                return None;
            } else if plan.heaviest_share > plan.limit && report.load.topic(topic).has_hot_key() {
                return Some(spread(voice, topic));
            }
            "goal.capacity"
        }
    };
    Some(voice.message_with(id, &values![pair = scope::pair(voice)]).plain())
}

const fn is_of_join(target: Target) -> bool {
    matches!(target, Target::Key | Target::Count | Target::Partitioner)
}

/// The goal for a topic with a hot partition.
fn spread(voice: &Voice, topic: TopicId) -> String {
    let load = voice.report.load.topic(topic);
    let id = match load.hot_keys.len() {
        0 => "goal.spread",
        _ if load.has_constant_key() => "goal.finerKey",
        _ => "goal.spreadKeys",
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
            result: fix.map(|fix| result(voice, fix)).unwrap_or_default(),
            risks: said.risks.clone(),
            is_costly: fix.is_some_and(|fix| fix.adds_partitions() || fix.is_salt()),
        }
    };
    voice.verdict().ranked().into_iter().map(way).collect()
}

/// The metrics that the fix is for, as far as they were measured.
fn result(voice: &Voice, fix: &Fix) -> String {
    let report = voice.report;
    let (after, topic) = (fix.outcome.map(|outcome| outcome.after), target_topic(fix));
    let name = voice.topic_name(report.settings.topic(topic));
    let say = |id, share: Option<f64>| {
        share.map(|share| voice.message_with(id, &values![share = voice.percent(share), topic = &*name]))
    };
    let busiest = after.map_or_else(|| salt::skew_after(voice, fix)?.busiest, |after| after.busiest[topic.index()]);
    let partition = say("way.partition", busiest);
    let phrases = match fix.target() {
        Target::Key | Target::Count | Target::Partitioner => {
            let is_solved = fix.remaining_failures().next().is_none() && fix.kind() != FixKind::AsciiClient;
            let matches = say("way.matches", after.and_then(|after| after.matches));
            [matches.or_else(|| is_solved.then(|| voice.message("way.coPartitioned"))), partition]
        }
        Target::Load if !report.is_single() => [say("way.partition.of", busiest), None],
        Target::Load | Target::MovedKeys => [partition, None],
        Target::Consumers => {
            let keys = after.filter(|_| report.settings.is_joined_by_key()).map(|after| ("way.split", after.split));
            let count = keys.or(after.map(|after| ("way.idle", after.idle)));
            let count = count.map(|(id, n)| voice.plural_message(id, &values![n = n], n));
            [count, say("way.consumer", after.and_then(|after| after.busiest_consumer))]
        }
        Target::Capacity => [say("way.consumer", planned_share(report, fix)), None],
        Target::CrossSlot => [Some(voice.message("way.slot")), None],
    };
    phrases.iter().flatten().map(Text::plain).collect::<Vec<_>>().join(" · ")
}

/// The busiest consumer's share of the planned topic.
fn planned_share(report: &Report, fix: &Fix) -> Option<f64> {
    let plan = report.plan.as_ref()?;
    let mut outcomes = [plan::tried_count(plan), Some(plan.recommended)].into_iter().flatten();
    let at_count = outcomes.find(|outcome| Some(outcome.count) == fix.partitions);
    plan::applied_option(report, fix).map(|option| option.share).or(at_count.map(|outcome| outcome.share))
}
