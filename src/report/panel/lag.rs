//! The Lag panel: whether the consumers keep up with the producers.
//!
//! It builds on the Plan panel ([`plan`]), which recommends a partition count, and adds a model of the lag over time to its report.

use alloc::vec::Vec;

use super::{
    Answer, AnswerId, Context, Fix, FixVerifier, PanelModel, Report, ReportUpdate, Resumable,
    plan::{self, PlanAnswer},
};
use crate::report::{
    dependency::Need,
    plan::{PlanReport, lag},
};

pub(super) const MODEL: PanelModel = PanelModel {
    analyze,
    answer: |report| answer(report).into(),
    fixes,
    subjects: |report| plan::forecast_subjects(answer(report).into()),
    // Like a plan, it needs the partition counts, the group size and the traffic of the whole topic, and shows every fix that it has.
    dependencies: |report, policy| {
        plan::dependencies(report, policy, plan::need_unless_group_is_too_small(report), Need::Verdict)
    },
    needs_whole_topic: plan::MODEL.needs_whole_topic,
    offered_fixes: plan::MODEL.offered_fixes,
    ..super::DEFAULT
};

/// Computes the plan and its lag model. The panels are analyzed before the report exists, so the result is a deferred update of it.
///
/// Each `?` is a pause, not an error: when the work budget runs out, the caller calls again later, and finished work comes from a cache.
fn analyze<'a>(context: &'a Context) -> Resumable<Option<ReportUpdate<'a>>> {
    let Some(mut plan_report) = plan::compute(context)? else { return Ok(None) };
    plan_report.lag = lag::report(context.scenario, modeled_partition_count(&plan_report), context.budget)?;
    plan::update(context, plan_report)
}

/// The partition count that the user is trying out, or else the topic's current one. A topic that has neither gets the recommended one.
fn modeled_partition_count(&PlanReport { selected, current, recommended, .. }: &PlanReport) -> u32 {
    selected.or(current).unwrap_or(recommended).count
}

/// Whether the consumers keep up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LagAnswer {
    /// There is no plan to model. The Plan panel's answer says why.
    NotEvaluated(PlanAnswer),
    /// The record rate or the capacity is unknown or only assumed, or the group is a share group.
    NoModel,
    Grows,
    /// The lag neither grows nor drains.
    Stays,
    Drains,
    NoLag,
}

impl From<LagAnswer> for Answer {
    fn from(answer: LagAnswer) -> Self {
        match answer {
            LagAnswer::NotEvaluated(answer) => answer.into(),
            LagAnswer::NoModel => Self::undecided(AnswerId::NoModel),
            LagAnswer::Grows => Self::problem(AnswerId::LagGrows),
            LagAnswer::Stays => Self::problem(AnswerId::LagStays),
            LagAnswer::Drains => Self::good(AnswerId::LagDrains),
            LagAnswer::NoLag => Self::good(AnswerId::NoLag),
        }
    }
}

pub(crate) fn answer(report: &Report) -> LagAnswer {
    let is_assumed = report.plan.is_some() && !report.assumed_rates.is_empty() && !report.is_as_given();
    if is_assumed { LagAnswer::NoModel } else { modeled_answer(report) }
}

/// The answer if the assumed rates are right.
pub(crate) fn modeled_answer(report: &Report) -> LagAnswer {
    let Some(plan_report) = &report.plan else { return LagAnswer::NotEvaluated(plan::answer(report)) };
    let Some(lag) = &plan_report.lag else { return LagAnswer::NoModel };
    if lag.growth > 0.0 {
        return LagAnswer::Grows;
    }
    // The time until no lag is left is `None` if that never happens.
    match lag.drain_seconds {
        None => LagAnswer::Stays,
        Some(0.0) => LagAnswer::NoLag,
        Some(_) => LagAnswer::Drains,
    }
}

/// The plan's recommendations if the consumers do not keep up. Otherwise only the partition count that the user selected, if any.
fn fixes(verifier: &FixVerifier, report: &Report) -> Resumable<Vec<Fix>> {
    let Some(plan_report) = &report.plan else { return Ok(Vec::new()) };
    if report.answer.is_problem() {
        // The plan's options are remedies other than a partition count, such as salting.
        plan::verified_fixes(verifier, report, plan::count_worth_proposing(plan_report), &plan_report.options)
    } else {
        let no_options = &[];
        plan::verified_fixes(verifier, report, plan_report.selected, no_options)
    }
}
