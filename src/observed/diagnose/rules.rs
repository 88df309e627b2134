//! The diagnostic rules, one per file, and the order of their findings.
//!
//! A rule's module documentation lists its findings. The table in `docs/cluster-output.md` is generated from it.

use alloc::vec::Vec;
use serde::Serialize;

use super::{
    Case, Confidence, Finding, FindingKind, FindingPanel, Remark, RowKind, RuleKind, Step, Style, Value, View, Wording,
};
use crate::{choice::choice, observed::Note, tone::Tone};

mod balance;
mod cluster_state;
mod co_location;
mod commits;
mod config;
mod counts;
mod group_state;
mod idle;
mod internal_topic;
mod join_error;
mod lag;
mod lag_trend;
mod load;
mod producers;
mod redis_errors;
mod redis_follow_ups;
mod redis_keys;
mod redis_masters;
mod redis_slots;
mod redis_tags;
mod sampled_keys;
mod streams_join;
mod stuck;
mod unread;

/// A cause precedes its symptoms.
const RULES: [Rule; 23] = [
    join_error::RULE,
    internal_topic::RULE,
    group_state::RULE,
    stuck::RULE,
    commits::RULE,
    producers::RULE,
    sampled_keys::RULE,
    load::RULE,
    idle::RULE,
    balance::RULE,
    lag_trend::RULE,
    lag::RULE,
    streams_join::RULE,
    co_location::RULE,
    config::RULE,
    counts::RULE,
    cluster_state::RULE,
    redis_errors::RULE,
    redis_keys::RULE,
    redis_tags::RULE,
    redis_slots::RULE,
    redis_masters::RULE,
    redis_follow_ups::RULE,
];

struct Rule {
    kind: RuleKind,
    panel: FindingPanel,
    /// Returns nothing if the rule does not apply to the output.
    check: fn(&Case) -> Vec<Outcome>,
}

enum Outcome {
    Problem(Finding, Confidence),
    /// The output shows it, but whether it does harm depends on the application.
    Risk(Finding),
    /// No problem in what was checked.
    Clear(Finding),
    /// The output cannot tell. The step would.
    Undecided(Finding, Step),
}

choice! {
    /// The variants of [`Outcome`], the worst first; see [`Check::outcome`].
    #[derive(PartialOrd, Ord)]
    pub enum OutcomeKind {
        Problem = "problem",
        Risk = "risk",
        Undecided = "undecided",
        Clear = "clear",
    }
}

/// The outcome of one diagnostic rule on the output of a Kafka or Redis tool, in [`Diagnosis::checks`](super::Diagnosis::checks).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Check {
    /// The rule, such as `load`, `lag` or `cluster-state`. The [module documentation](crate::observed::diagnose) explains each.
    pub rule: RuleKind,
    /// The result: `problem`, `risk` (harmful only in some applications), `undecided` (the output cannot tell) or `clear` (no problem
    /// found). If the rule has several results, such as one per topic, it is the first of these that occurs.
    pub outcome: OutcomeKind,
}

impl Check {
    fn new(rule: RuleKind, outcome: OutcomeKind) -> Self {
        Self { rule, outcome }
    }
}

impl Outcome {
    /// A problem if the topics are known to be joined, and otherwise a risk.
    fn problem_if_joined(case: &Case, finding: Finding) -> Self {
        if case.is_joined() { Self::Problem(finding, Confidence::Certain) } else { Self::Risk(finding) }
    }

    fn map(self, change: impl FnOnce(Finding) -> Finding) -> Self {
        match self {
            Self::Problem(finding, confidence) => Self::Problem(change(finding), confidence),
            Self::Risk(finding) => Self::Risk(change(finding)),
            Self::Clear(finding) => Self::Clear(change(finding)),
            Self::Undecided(finding, step) => Self::Undecided(change(finding), step),
        }
    }

    const fn kind(&self) -> OutcomeKind {
        match self {
            Self::Problem(..) => OutcomeKind::Problem,
            Self::Risk(_) => OutcomeKind::Risk,
            Self::Undecided(..) => OutcomeKind::Undecided,
            Self::Clear(_) => OutcomeKind::Clear,
        }
    }

    fn into_finding(self, panel: FindingPanel) -> Finding {
        match self {
            Self::Problem(finding, confidence) => finding.rated(panel, Tone::Problem, confidence),
            Self::Risk(finding) => finding.rated(panel, Tone::Risk, Confidence::Certain),
            Self::Clear(finding) => finding.rated(panel, Tone::Good, Confidence::Certain),
            Self::Undecided(mut finding, step) => {
                finding.steps.insert(0, step);
                finding.rated(panel, Tone::Undecided, Confidence::Certain)
            }
        }
    }
}

/// The order of findings. Those of equal rank stay in the order of [`RULES`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Problem,
    Risk,
    Suspected,
    /// The group's findings cover all topics, so they precede those about one.
    GroupClear,
    Clear,
    Undecided,
    /// Partition counts and producer settings that show no problem.
    Background,
}

fn rank(finding: &Finding) -> Rank {
    match (finding.tone, finding.panel) {
        (Tone::Problem, _) => Rank::Problem,
        (Tone::Risk, _) => Rank::Risk,
        _ if finding.is_suspected => Rank::Suspected,
        (Tone::Good, FindingPanel::Consumers) => Rank::GroupClear,
        (_, FindingPanel::Mapping | FindingPanel::Producer) => Rank::Background,
        (Tone::Good, _) => Rank::Clear,
        (Tone::Undecided | Tone::None, _) => Rank::Undecided,
    }
}

/// Runs every rule. Returns the findings by [`Rank`], and the worst outcome of each rule that applies.
pub(super) fn run(case: &Case) -> (Vec<Finding>, Vec<Check>) {
    let outcomes_of = |rule: &Rule| -> Vec<_> {
        (rule.check)(case).into_iter().map(|outcome| unread::qualify(case, rule.kind, outcome)).collect()
    };
    let mut by_rule: Vec<_> = RULES.iter().map(outcomes_of).collect();
    lead_with_range_limit(case, &mut by_rule);
    let (mut findings, mut checks) = (Vec::new(), Vec::new());
    for (rule, outcomes) in RULES.iter().zip(by_rule) {
        checks.extend(outcomes.iter().map(Outcome::kind).min().map(|worst| Check::new(rule.kind, worst)));
        findings.extend(outcomes.into_iter().map(|outcome| outcome.into_finding(rule.panel)));
    }
    lead_with_lost_records(&mut findings);
    merge_lag_of_one(&mut findings);
    clear_explained_batches(&mut findings);
    summarize(case, &checks, &mut findings);
    let order = crate::order::ascending(findings.iter().map(|finding| rank(finding) as u64));
    (order.into_iter().map(|index| core::mem::take(&mut findings[index as usize])).collect(), checks)
}

/// If the group is behind and its assignor can use no more consumers, that limit is the problem, and more consumers are no remedy.
fn lead_with_range_limit(case: &Case, by_rule: &mut [Vec<Outcome>]) {
    let is_limit =
        |outcome: &Outcome| matches!(outcome, Outcome::Undecided(limit, _) if limit.id == FindingKind::RangeLimit);
    if !by_rule.iter().flatten().any(is_limit) {
        return;
    }
    let mut behind = None;
    for outcome in by_rule.iter_mut().flatten() {
        if let Outcome::Problem(finding, confidence) = outcome
            && finding.id == FindingKind::GroupBehind
            // No assignor splits a topic's only partition.
            && !finding.steps.contains(&Step::AddPartitions)
        {
            finding.steps.retain(|step| *step != Step::Scale);
            behind = Some(*confidence);
        }
    }
    let Some(confidence) = behind else { return };
    for outcome in by_rule.iter_mut().flatten().filter(|outcome| is_limit(outcome)) {
        if let Outcome::Undecided(limit, step) = outcome {
            let lag = case.observations.total_lag().unwrap_or(0);
            let mut finding = core::mem::take(limit).remark(Remark::GroupIsBehind).count("lag", lag);
            finding.steps.insert(0, step.clone());
            // The assignor is often inferred.
            let confidence = if confidence == Confidence::Certain { Confidence::Likely } else { confidence };
            *outcome = Outcome::Problem(finding, confidence);
        }
    }
}

/// Lost records matter more than the stopped or slow consumer that lost them, and restarting it blindly loses more.
fn lead_with_lost_records(findings: &mut [Finding]) {
    if let Some(index) = findings.iter().position(|finding| finding.id == FindingKind::Expired) {
        findings[..=index].rotate_right(1);
    }
}

/// A lag of 1 would outrank and hide `range-limit`, which matters more, so it becomes a remark on that finding.
fn merge_lag_of_one(findings: &mut Vec<Finding>) {
    let position = |kind| findings.iter().position(|finding| finding.id == kind);
    if let (Some(lag), Some(limit)) = (position(FindingKind::LagOfOne), position(FindingKind::RangeLimit)) {
        findings[limit].remarks.push(Remark::LagOfOne);
        findings.remove(lag);
    }
}

/// Uneven totals are no longer suspect once a sample shows that the records have no key.
fn clear_explained_batches(findings: &mut [Finding]) {
    let explained = findings.iter().filter(|finding| finding.id == FindingKind::StickyBatches);
    let topics: Vec<_> = explained.map(|finding| finding.topic.clone()).collect();
    for finding in findings.iter_mut().filter(|finding| finding.id == FindingKind::UnevenBatches) {
        finding.is_suspected &= !topics.contains(&finding.topic);
    }
}

/// If no rule found anything in a whole group description, says what was checked and what the output cannot show.
fn summarize(case: &Case, checks: &[Check], findings: &mut Vec<Finding>) {
    let observations = case.observations;
    let clear: Vec<_> =
        checks.iter().filter(|check| check.outcome == OutcomeKind::Clear).map(|check| check.rule).collect();
    let is_low_lag = |finding: &&Finding| matches!(finding.id, FindingKind::LittleLag | FindingKind::KeepsUp);
    let Some(lag) = findings.iter().find(is_low_lag) else { return };
    let Some(group) = observations.group.as_ref().filter(|_| clear.contains(&RuleKind::Balance)) else { return };
    let is_truncated = [Note::SizeLimit, Note::GroupLimit, Note::OtherSeries, Note::SkippedLines]
        .into_iter()
        .any(|note| observations.has_note(note));
    let has_gaps = observations.topics.iter().any(|topic| !topic.gaps().is_empty());
    let is_join_risk = |finding: &Finding| finding.id == FindingKind::PartitionsSplit && finding.tone == Tone::Risk;
    let has_other_concern = findings.iter().any(|finding| rank(finding) <= Rank::Suspected && !is_join_risk(finding));
    if is_truncated || has_gaps || has_other_concern {
        return;
    }
    if let Some(index) = findings.iter().position(is_join_risk) {
        findings[index] = findings[index].with_kind(FindingKind::HealthyUnlessJoined);
        return;
    }
    let may_hide_idle = !group.lists_idle;
    let healthy = lag
        .with_kind(FindingKind::Healthy)
        .set("checked", Value::Rules(clear))
        .remark(Remark::TotalLag)
        .remark_if(lag.id == FindingKind::LittleLag, Remark::NoTrend)
        .remark_if(
            matches!(&observations.topics[..], [topic] if super::capacity::has_one_partition(case, topic)),
            Remark::OnlyPartition,
        )
        .remark_if(may_hide_idle, Remark::IdleUnlisted)
        .steps(may_hide_idle.then_some(Step::ListIdle));
    findings.insert(0, healthy);
}

#[cfg(test)]
impl Rule {
    /// The rule's outcomes for the facts of a link, each as its kind and finding id.
    fn on(&self, facts: &str) -> alloc::string::String {
        self.with(facts, &super::Context::default())
    }

    fn with(&self, facts: &str, context: &super::Context) -> alloc::string::String {
        use crate::observed::{Observed, Source, model::Observations};

        let observed = Observed { sources: Source::read(facts).unwrap(), ..Observed::default() };
        let observations = Observations::merge(&observed, None);
        let outcomes = (self.check)(&Case {
            observations: &observations,
            context,
            assignment: super::Assignment::of(&observations),
        });
        let named = |outcome: Outcome| [outcome.kind().id(), outcome.into_finding(self.panel).id.id()].join(" ");
        outcomes.into_iter().map(named).collect::<Vec<_>>().join(", ")
    }
}
