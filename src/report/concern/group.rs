//! The rules about the consumer group.

use super::{Case, Concern, Effect, Subject};
use crate::{
    judge::balance::is_somewhat_uneven,
    partitioner::{Rule, catalog::resolve},
    report::{fix::group::library_without_assignor, panel::plan::current_utilization, plan::EPSILON, weight},
    tone::Tone,
};

/// A plan's own problem is about the future, so today's overload leads it.
pub(super) fn over_capacity(case: &Case) -> Option<Concern> {
    if case.is_about(Subject::Plan) {
        return Effect::LeadingProblem.when(current_utilization(case.plan.as_deref()?)? > 1.0 + EPSILON);
    }
    Effect::Problem.when(case.result.tone != Tone::None && case.facts.group_doubts.is_over_capacity())
}

pub(super) fn uneven_consumers(case: &Case) -> Option<Concern> {
    let (group, load) = (&case.consumers, &case.load.a);
    let fair_partitions = f64::from(group.partitions) / f64::from(group.members);
    // Some consumers must take the remainder of the partitions.
    let allowed = |partitions: u32| f64::from(partitions).clamp(fair_partitions, libm::ceil(fair_partitions));
    let busiest = group.charted_rows.iter().find(|row| Some(row.member) == group.busiest)?;
    let fair_share = allowed(busiest.partitions) / f64::from(group.partitions);
    let (skew, mean) = (busiest.share? / fair_share, weight(load.total) * fair_share);
    Effect::Reservation.when(is_somewhat_uneven(skew, mean, load.traits.dispersion))
}

pub(super) fn doubled_partitions(case: &Case) -> Option<Concern> {
    let (group, [fewest, _]) = (case.facts.group_doubts, case.consumers.partitions_each);
    Effect::Reservation.counting(group.doubled).filter(|_| fewest > 0 && !group.has_headroom())
}

pub(super) fn uncounted_records(case: &Case) -> Option<Concern> {
    let (group, [_, most]) = (&case.consumers, case.consumers.partitions_each);
    let hashes_keys = |client| resolve(client).is_some_and(|client| matches!(client.rule, Rule::Hash(..)));
    let may_spread = case.load.a.spread_weight + case.load.b.spread_weight > 0.0
        || case.topics.iter().any(|row| row.null_percent > 0 || !hashes_keys(&row.client));
    let mut counts = case.topics.iter().map(|row| row.partitions).chain([case.settings.b.partitions]);
    let are_shared_equally =
        counts.all(|count| count == case.settings.a.partitions) && most <= group.partitions.div_ceil(group.members);
    Effect::Reservation.when(may_spread && group.members > 1 && !are_shared_equally)
}

pub(super) fn missing_assignor(case: &Case) -> Option<Concern> {
    Effect::Reservation.when(case.consumers.members > 1 && library_without_assignor(&case.settings).is_some())
}

pub(super) fn other_default(case: &Case) -> Option<Concern> {
    Effect::Reservation.when(case.facts.group_doubts.other_default.is_some())
}
