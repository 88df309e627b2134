//! The Plan panel: how many partitions a topic needs, and what to do if no partition count is enough.
//!
//! The *planned topic* is the one that the plan is for. A plan's [`Outcome`] is a partition count with its group size and load. A
//! [`PlanOption`] is a remedy beyond the partition count, such as salting.

use alloc::{boxed::Box, vec::Vec};

use super::{
    Answer, AnswerId, Context, Fix, FixVerifier, PanelModel, Policy, Report, ReportUpdate, Resumable, Scenario,
    Subject,
    mapping::{self, MappingAnswer},
    those, when_report_is_built,
};
use crate::report::fix::{
    FixKind, Regression, Risk, Target,
    edit::{self, Edit},
};
use crate::report::kind::{OptionKind, SaltScope};
use crate::report::{
    dependency::{self, Dependency, Need},
    kind::{PlanAction, PlanReason},
};
use crate::{
    order::OrderBy,
    partitioner::catalog::is_kafka,
    report::{
        fix::count::{create, roll_out},
        plan::{self, EPSILON, Outcome, PlanOption, PlanReport, TARGET},
    },
    scenario::{Join, Setting, TopicId},
    tone::Tone,
};

pub(super) const MODEL: PanelModel = PanelModel {
    analyze,
    answer: |report| answer(report).into(),
    subjects: |report| [forecast_subjects(answer(report).into()), [Subject::Plan].into()].concat(),
    dependencies: |report, policy| dependencies(report, policy, need_for_producer(report), Need::Detail),
    needs_whole_topic: |_| true,
    fixes,
    // A new topic or a selected count has a command even if nothing is wrong.
    offered_fixes: |report| report.panel_fixes.iter().chain(join_fix(report)).collect(),
    ..super::DEFAULT
};

/// The subjects that a plan shares with the lag model.
pub(super) fn forecast_subjects(answer: Answer) -> Vec<Subject> {
    let is_good = answer.severity == Tone::Good;
    those([(Subject::Keys, true), (Subject::Traffic, is_good), (Subject::Forecast, is_good)])
}

fn analyze<'a>(context: &'a Context) -> Resumable<Option<ReportUpdate<'a>>> {
    let Some(plan) = compute(context)? else { return Ok(None) };
    update(context, plan)
}

/// Adds the plan to the report, without the options that would salt or isolate an empty key.
pub(super) fn update<'a>(context: &Context, mut plan: PlanReport) -> Resumable<Option<ReportUpdate<'a>>> {
    let group_with_headroom = plan::group_with_headroom(context.scenario, &plan, context.budget)?;
    Ok(when_report_is_built(|report| {
        if report.topic_with_hot_empty_key().is_some() {
            plan.options.retain(|option| !option.is_salt() && option.id != OptionKind::DedicatedPartition);
        }
        report.plan = Some(Box::new(plan));
        report.facts.group_with_headroom = group_with_headroom;
    }))
}

/// The plan, if the scenario has one. `?` on the result pauses the evaluation when the work budget runs out.
pub(super) fn compute(context: &Context) -> Resumable<Option<PlanReport>> {
    plan::report(context.scenario, context.budget)
}

/// What to do about the partition count.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlanAnswer {
    /// Only record counts are known.
    NeedsKeys,
    /// Another panel is open, or there is only cluster output. The Mapping panel's answer, which every report has, is given instead.
    NotEvaluated(MappingAnswer),
    /// The keys say nothing about the load, for this reason, so an even spread is assumed.
    AssumesEvenLoad(PlanReason),
    Recommends(PlanAction),
}

impl From<PlanAnswer> for Answer {
    fn from(answer: PlanAnswer) -> Self {
        match answer {
            PlanAnswer::NeedsKeys => Self::NEEDS_KEYS,
            PlanAnswer::NotEvaluated(answer) => answer.into(),
            PlanAnswer::AssumesEvenLoad(PlanReason::SmallSample) => Self::undecided(AnswerId::SmallSample),
            PlanAnswer::AssumesEvenLoad(_) => Self::undecided(AnswerId::EvenSpread),
            PlanAnswer::Recommends(PlanAction::KeepCount) => Self::good(AnswerId::KeepCount),
            PlanAnswer::Recommends(PlanAction::CreateTopic) => Self::good(AnswerId::CreateTopic),
            PlanAnswer::Recommends(PlanAction::IncreaseCount) => Self::problem(AnswerId::IncreaseCount),
            PlanAnswer::Recommends(PlanAction::NoCount) => Self::problem(AnswerId::NoCount),
        }
    }
}

pub(crate) fn answer(report: &Report) -> PlanAnswer {
    if report.keys.has_only_record_counts {
        return PlanAnswer::NeedsKeys;
    }
    match &report.plan {
        None => PlanAnswer::NotEvaluated(mapping::answer(report)),
        Some(plan) if assumes_even_load(plan) => PlanAnswer::AssumesEvenLoad(plan.reason),
        Some(plan) => PlanAnswer::Recommends(plan.action),
    }
}

/// Whether the plan assumes an even load, because the keys are too few or have no fixed partitions.
pub(crate) fn assumes_even_load(plan: &PlanReport) -> bool {
    matches!(plan.reason, PlanReason::EvenSpread | PlanReason::SmallSample)
}

/// Whether the recommended count leaves the busiest consumer above the [`TARGET`] share of its capacity.
pub(crate) fn is_tight(plan: &PlanReport) -> bool {
    utilization(plan, plan.recommended).is_some_and(|utilization| utilization > TARGET * (1.0 + EPSILON))
}

/// The busiest consumer's share of its capacity today; `None` for a new topic.
pub(crate) fn current_utilization(plan: &PlanReport) -> Option<f64> {
    utilization(plan, plan.current?)
}

/// Like [`Outcome::utilization`], but on an even load where the plan assumes one.
fn utilization(plan: &PlanReport, Outcome { count, consumers, share, .. }: Outcome) -> Option<f64> {
    let even_share = f64::from(count.div_ceil(consumers)) / f64::from(count);
    Some(if assumes_even_load(plan) { even_share } else { share } / plan.capacity_share?)
}

/// The partition counts, the group, and the planned topic's producer, which has this `need` if the plan uses the load of the keys.
pub(super) fn dependencies(report: &Report, policy: Policy, need: Need, for_unset_count: Need) -> Vec<Dependency> {
    let mut all = dependency::counts(&dependency::topics(report, |topic| needs_partition_count(report, topic)));
    all.extend(unset_count(report, policy).map(|count| for_unset_count.of(count)));
    all.push(Need::Result.of(Setting::Consumers));
    if let Some(plan) = report.plan.as_ref().filter(|_| !report.has_no_records()) {
        all.extend(dependency::routing(report, &[plan.of], if assumes_even_load(plan) { Need::Detail } else { need }));
        all.push(Need::Detail.of(Setting::Assignor));
    }
    all
}

/// The partition count of the planned topic, if that is treated as a new one because the user has given none.
fn unset_count(report: &Report, policy: Policy) -> Option<Setting> {
    let count = Setting::Partitions(report.plan.as_ref().filter(|plan| is_new_topic(plan))?.of);
    policy.is_unset(report, count).then_some(count)
}

/// A key that overloads a consumer does so whichever hash is used.
fn need_for_producer(report: &Report) -> Need {
    let has_hot_key =
        report.plan.as_ref().is_some_and(|plan| !plan.has_recommendation() && plan.heaviest_share > plan.limit);
    if has_hot_key { Need::Fix } else { need_unless_group_is_too_small(report) }
}

/// A group that is too small for an even load is so with any producer.
pub(super) fn need_unless_group_is_too_small(report: &Report) -> Need {
    let is_too_small = report.plan.as_ref().is_some_and(|plan| {
        !plan.has_recommendation()
            && plan.heaviest_share <= plan.limit
            && plan.min_consumers > Some(plan.recommended.consumers)
    });
    if is_too_small { Need::Detail } else { Need::Verdict }
}

/// Whether the plan depends on this topic's current partition count.
fn needs_partition_count(report: &Report, topic: TopicId) -> bool {
    let Some(plan) = &report.plan else { return false };
    if topic == plan.of {
        // A topic with neither a count nor sampled records is planned as a new one.
        !is_new_topic(plan)
    } else {
        joined_topics(plan).any(|joined| joined == topic)
    }
}

/// The fix that carries out the headline, and after it the plan's options. A selected count that leaves an overload is last.
fn fixes(verifier: &FixVerifier, report: &Report) -> Resumable<Vec<Fix>> {
    let Some(plan) = &report.plan else { return Ok(Vec::new()) };
    let outcome = tried_count(plan).or(count_worth_proposing(plan));
    // A headline that sizes the group leaves no room for another size.
    let sized_group = outcome.map(|outcome| outcome.consumers).filter(|size| *size != report.consumers.members);
    let mut options = plan.options.clone();
    options.retain(|option| sized_group.is_none_or(|size| size == option.consumers));
    let mut fixes = verified_fixes(verifier, report, outcome, &options)?;
    for fix in &mut fixes {
        let is_headline = matches!(fix.id, FixKind::CreateTopic | FixKind::Rollout);
        fix.rank = match is_headline {
            true if tries_too_little(plan) => Disruption::High as u32 + 2,
            true => 0,
            false => fix.rank + 1,
        };
    }
    fixes.order_by_key(|fix| fix.rank);
    Ok(fixes)
}

/// The partition count that the user selected, unless the topic has it already or it is the recommended one.
pub(crate) fn tried_count(plan: &PlanReport) -> Option<Outcome> {
    let known = [plan.current, count_worth_proposing(plan)];
    plan.selected.filter(|selected| known.iter().flatten().all(|outcome| outcome.count != selected.count))
}

/// Whether the partition count that the user selected leaves a consumer above its capacity, and an option does not.
pub(crate) fn tries_too_little(plan: &PlanReport) -> bool {
    tried_count(plan).and_then(|tried| utilization(plan, tried)) > Some(1.0 + EPSILON)
        && plan.options.iter().any(|option| option.enough)
}

/// The first fix of the join, if it also gives the planned topic the recommended partition count.
pub(crate) fn join_fix(report: &Report) -> Option<&Fix> {
    let plan = report
        .plan
        .as_ref()
        .filter(|plan| plan.selected.is_none() && !is_new_topic(plan) && !plan.followers.is_empty())?;
    let first = report.verdict.fixes.iter().min_by_key(|fix| fix.rank)?;
    let reaches_plan = first.topic == Some(plan.of) && first.partitions == Some(count_worth_proposing(plan)?.count);
    reaches_plan.then_some(first)
}

/// The recommended partition count; `None` if no count is enough.
pub(super) fn count_worth_proposing(plan: &PlanReport) -> Option<Outcome> {
    plan.has_recommendation().then_some(plan.recommended)
}

/// The verified fixes that apply `outcome`, and each of `options` that gives enough capacity, the least disruptive first.
pub(super) fn verified_fixes(
    verifier: &FixVerifier,
    report: &Report,
    outcome: Option<Outcome>,
    options: &[PlanOption],
) -> Resumable<Vec<Fix>> {
    let Some(plan) = &report.plan else { return Ok(Vec::new()) };
    let scenario = &without_left_over_join(verifier.scenario);
    let mut fixes = Vec::new();
    if let Some(outcome) = outcome {
        fixes.extend(partition_count_fix(scenario, report, plan, outcome));
    }
    for option in options.iter().filter(|option| option.enough) {
        fixes.push(option_fix(scenario, report, plan, option));
    }
    let mut fixes = FixVerifier { scenario, ..*verifier }.verify(fixes)?;

    fixes.order_by_key(disruption);
    for fix in &mut fixes {
        fix.rank = disruption(fix) as u32;
        // There is nothing to compare with before a topic exists, and nothing to measure without edits.
        if is_new_topic(plan) || fix.edits.is_empty() {
            discard_measurements(fix);
        }
    }
    Ok(fixes)
}

/// A copy of the scenario that has no join if topic B is only left over from a built-in example, and so need not stay co-partitioned.
fn without_left_over_join(scenario: &Scenario) -> Scenario {
    let user_chose_topics = !scenario.assumed.contains(&Setting::Topics);
    let join = if user_chose_topics { scenario.join } else { Join::None };
    Scenario { join, ..scenario.clone() }
}

/// Whether the planned topic has no current partition count, and so is yet to be created.
fn is_new_topic(plan: &PlanReport) -> bool {
    plan.current.is_none()
}

/// Removes a fix's before-and-after metrics, and the regressions that were found by comparing them.
fn discard_measurements(fix: &mut Fix) {
    fix.outcome = None;
    // `KeysDiffer` is the only regression that follows from the settings alone.
    fix.worsens.retain(|id| *id == Regression::KeysDiffer.id());
}

/// How much a fix disrupts a running system. The value orders the fixes, as their [rank](Fix::rank).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Disruption {
    /// It creates the topic or only adds consumers, so running producers are unaffected.
    Low = 0,
    /// Any other change that can be undone.
    Medium = 1,
    /// It cannot be undone, or is a rollout of a new partition count.
    High = 2,
}

fn disruption(fix: &Fix) -> Disruption {
    match fix.id {
        // This holds even if joined topics have to grow.
        FixKind::CreateTopic => Disruption::Low,
        FixKind::Rollout => Disruption::High,
        // More consumers may need more partitions too, which cannot be undone.
        FixKind::MoreConsumers if fix.reversible => Disruption::Low,
        _ if fix.reversible => Disruption::Medium,
        _ => Disruption::High,
    }
}

/// The fix that creates or resizes the topic for `outcome`; `None` if every topic already has that partition count.
fn partition_count_fix(scenario: &Scenario, report: &Report, plan: &PlanReport, outcome: Outcome) -> Option<Fix> {
    let kind = if is_new_topic(plan) { FixKind::CreateTopic } else { FixKind::Rollout };
    let fix = Fix::new(kind, Target::Capacity).for_topic(plan.of);
    let mut fix = with_partition_count(scenario, plan, fix, outcome.count);
    if fix.edits.is_empty() {
        return None;
    }
    fix.edits.extend(plan_applied_edits(report, outcome.consumers));
    Some(fix)
}

/// The fix that applies one of the plan's options.
fn option_fix(scenario: &Scenario, report: &Report, plan: &PlanReport, option: &PlanOption) -> Fix {
    let mut fix = Fix::new(FixKind::from(option.id), Target::Capacity).for_topic(plan.of);
    match option.id {
        OptionKind::DedicatedPartition => {
            let adds_partition_to_existing_topic = !is_new_topic(plan);
            if adds_partition_to_existing_topic {
                fix.reversible = false;
                fix.add_risks([Risk::Irreversible]);
            }
            // A scenario cannot express a dedicated partition, so the fix has no edits or commands.
            return fix;
        }
        OptionKind::Key | OptionKind::SaltHotKeys | OptionKind::SaltAllKeys => {
            if option.salt > 0 {
                fix.add_salt_risks(report.load.topic(plan.of));
            } else {
                fix.add_risks([Risk::KeyOrder]);
            }
        }
        OptionKind::MoreConsumers => {}
    }
    // The resize supplies the commands and risks. The option's edits include the partition counts, so they replace those of the resize.
    let resized = with_partition_count(scenario, plan, fix, option.count);
    Fix { edits: edits(report, plan, option), ..resized }
}

/// The topics that are joined with the planned one by key, and so need the same partition count.
fn joined_topics(plan: &PlanReport) -> impl Iterator<Item = TopicId> {
    plan.followers.iter().map(|topic| topic.id)
}

/// Adds the edits, risks and commands that give the planned topic, and those joined with it, this partition count.
fn with_partition_count(scenario: &Scenario, plan: &PlanReport, mut fix: Fix, count: u32) -> Fix {
    let planned_topic = scenario.pair_topic(plan.of);
    let mut topics_to_resize = Vec::new();
    if is_new_topic(plan) {
        fix.edits.push(edit::partition_count(plan.of, count));
        fix.command = create(&planned_topic.name, count);
    } else {
        topics_to_resize.push(plan.of);
    }
    topics_to_resize.extend(joined_topics(plan));
    let mut fix = roll_out(scenario, fix, &topics_to_resize, count);
    // The commands are Kafka's, but the topic's client may be for another system, such as Kinesis.
    if !is_kafka(planned_topic.client.id()) {
        fix.command.clear();
    }
    fix
}

/// The edits that make the scenario describe the state after a plan is carried out: the topic exists, and this many consumers read it.
fn plan_applied_edits(report: &Report, consumers: u32) -> Vec<Edit> {
    let mut edits = Vec::from([edit::clear_selected_count(), edit::mark_planned_topic_as_existing()]);
    if consumers != report.consumers.members {
        // Simulated membership changes would alter the new size.
        edits.extend([edit::clear_membership_changes(), edit::group_size(consumers)]);
    }
    edits
}

/// The option that a fix applies; `None` for one that only sets the partition count.
///
/// A fix does not record its option. But it takes its kind from the option and its edits from [`edits`], so comparing both finds it.
#[cfg(feature = "say")]
pub(crate) fn applied_option<'a>(report: &'a Report, fix: &Fix) -> Option<&'a PlanOption> {
    let plan = report.plan.as_ref()?;
    plan.options.iter().find(|option| fix.id == FixKind::from(option.id) && edits(report, plan, option) == fix.edits)
}

/// The edits that apply an option to the scenario; none for a dedicated partition, which a scenario cannot express.
pub(crate) fn edits(report: &Report, plan: &PlanReport, option: &PlanOption) -> Vec<Edit> {
    if option.id == OptionKind::DedicatedPartition {
        return Vec::new();
    }
    let changes_keys = option.id != OptionKind::MoreConsumers;
    let scope = if option.id == OptionKind::SaltHotKeys { SaltScope::HotKeys } else { SaltScope::AllKeys };
    let mut edits = Vec::new();
    for topic in [plan.of].into_iter().chain(joined_topics(plan)) {
        edits.push(edit::partition_count(topic, option.count));
        if changes_keys {
            edits.push(edit::key_columns(topic, &option.key));
            edits.push(edit::salt_buckets(topic, option.salt));
            edits.push(edit::salt_scope(topic, scope.id()));
        }
    }
    edits.extend(plan_applied_edits(report, option.consumers));
    edits
}
