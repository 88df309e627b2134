//! The rules about plans, lag forecasts and resizes.

use super::{Case, Concern, Effect, Subject};
use crate::{
    observed::diagnose::FindingPanel,
    report::plan::{EPSILON, TARGET},
    scenario::Setting,
    tone::Tone,
};

pub(super) fn assumed_count(case: &Case) -> Option<Concern> {
    let records = case.records.as_ref()?;
    Effect::Voids.when(!case.is_as_given() && records.resize.is_some() && records.is_count_suggested)
}

pub(super) fn observed_problem(case: &Case) -> Option<Concern> {
    Effect::Reservation.when(case.observed.as_ref()?.findings.iter().any(|finding| {
        finding.tone == Tone::Problem && matches!(finding.panel, FindingPanel::Load | FindingPanel::Consumers)
    }))
}

pub(super) fn assumed_group(case: &Case) -> Option<Concern> {
    let is_for_group = case.plan.as_ref()?.recommended.consumers == case.consumers.members;
    Effect::Reservation.when(is_for_group && case.pending.contains(&Setting::Consumers))
}

pub(super) fn no_headroom(case: &Case) -> Option<Concern> {
    let is_tight = case.plan.as_ref()?.final_utilization()? > TARGET * (1.0 + EPSILON);
    Effect::Reservation.when(is_tight && case.assumed_rates.is_empty())
}

pub(super) fn spare_consumers(case: &Case) -> Option<Concern> {
    let plan = case.plan.as_ref().filter(|_| case.is_about(Subject::Forecast) && !case.settings.is_share_group())?;
    Effect::Reservation.counting(plan.recommended.consumers.saturating_sub(plan.recommended.count))
}

pub(super) fn one_topic(case: &Case) -> Option<Concern> {
    let plan = case.plan.as_ref().filter(|plan| plan.capacity_share.is_some() && !case.is_single());
    Effect::Reservation.about(plan.map(|plan| plan.of))
}

pub(super) fn other_hot_keys(case: &Case) -> Option<Concern> {
    let topic = case.settings.topic(case.change.as_ref()?.of);
    Effect::Reservation.when(topic.salt > 0 && topic.salted == "hot")
}
