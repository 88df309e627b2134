//! The rules about what the input lacks.

use super::{Case, Concern, Effect, Subject};
use crate::{observed::diagnose::FindingPanel, report::Answer, tone::Tone};

fn has_result(case: &Case) -> bool {
    ![Answer::NO_KEYS, Answer::NEEDS_KEYS].contains(&case.result)
}

pub(super) fn missing_keys(case: &Case) -> Option<Concern> {
    let count = case.facts.missing_keys?;
    Some(Concern { count, ..Effect::DoubtsProblem.when(has_result(case))? })
}

/// A problem of the settings stands, but their all-clear does not: its chart has the wrong partitions.
pub(super) fn damaged_keys(case: &Case) -> Option<Concern> {
    let is_affected = case.is_about(Subject::Keys) || !case.result.is_problem();
    Effect::Voids.when(case.facts.key_damage.is_some() && is_affected && has_result(case))
}

pub(super) fn skipped_keys(case: &Case) -> Option<Concern> {
    let hotter = case.load.hotter_topic().filter(|_| case.result.is_problem() && case.keys.distinct > 0);
    let explains_skew = hotter.is_some_and(|topic| case.load.topic(topic).may_be_hot_by_skipping());
    let effect = if explains_skew { Effect::DoubtsProblem } else { Effect::Reservation };
    effect.counting(case.keys.skipped_keys).filter(|_| case.result.severity != Tone::Undecided)
}

pub(super) fn rejected_rows(case: &Case) -> Option<Concern> {
    Effect::Reservation.when(case.load.has_rejected_rows)
}

pub(super) fn higher_count(case: &Case) -> Option<Concern> {
    Effect::Reservation.about(case.topic_ids().find(|topic| case.count_above_stated(*topic).is_some()))
}

/// Whether the result is a finding of this kind, and shows no problem.
fn is_good_finding(case: &Case, is_wanted: fn(FindingPanel) -> bool) -> bool {
    case.result.severity == Tone::Good && case.finding.is_some_and(|finding| is_wanted(finding.panel))
}

pub(super) fn other_group(case: &Case) -> Option<Concern> {
    case.observed.as_ref()?.group_with_problem.as_ref()?;
    Effect::Reservation.when(is_good_finding(case, |panel| panel != FindingPanel::Redis))
}

pub(super) fn assumed_order(case: &Case) -> Option<Concern> {
    let is_reordered = case.observed.as_ref()?.topics.iter().any(|topic| topic.is_reordered);
    Effect::Reservation.when(is_reordered && is_good_finding(case, |panel| panel == FindingPanel::Consumers))
}
