//! The diagnostic rules, one per file, and the order of their findings.
//!
//! A rule's module documentation lists its findings. The table in `docs/cluster-output.md` is generated from it.

use alloc::vec::Vec;
use serde::Serialize;

use super::{Case, Finding, Step, Value, View};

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
    id: &'static str,
    panel: &'static str,
    /// Returns nothing if the rule does not apply to the output.
    check: fn(&Case) -> Vec<Outcome>,
}

enum Outcome {
    Problem(Finding, Confidence),
    /// No problem in what was checked.
    Clear(Finding),
    /// The output cannot tell. The step would.
    Undecided(Finding, Step),
}

#[derive(Clone, Copy)]
enum Confidence {
    /// The output shows it.
    Certain,
    /// It is the usual cause.
    Likely,
    /// Several causes fit.
    Possible,
    /// The output shows it, but whether it does harm depends on the application. This is called a risk.
    Conditional,
}

/// The outcome of one diagnostic rule on the output of a Kafka or Redis tool, in [`Diagnosis::checks`](super::Diagnosis::checks).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Check {
    /// The rule, such as `load`, `lag` or `cluster-state`. The [module documentation](crate::observed::diagnose) explains each.
    pub rule: &'static str,
    /// The result: `problem`, `risk` (harmful only in some applications), `undecided` (the output cannot tell) or `clear` (no problem
    /// found). If the rule has several results, such as one per topic, it is the first of these that occurs.
    pub outcome: &'static str,
}

impl Outcome {
    fn map(self, change: impl FnOnce(Finding) -> Finding) -> Self {
        match self {
            Self::Problem(finding, confidence) => Self::Problem(change(finding), confidence),
            Self::Clear(finding) => Self::Clear(change(finding)),
            Self::Undecided(finding, step) => Self::Undecided(change(finding), step),
        }
    }

    /// Its severity, the worst lowest, and its id.
    const fn kind(&self) -> (u8, &'static str) {
        match self {
            Self::Problem(_, Confidence::Conditional) => (1, "risk"),
            Self::Problem(..) => (0, "problem"),
            Self::Undecided(..) => (2, "undecided"),
            Self::Clear(_) => (3, "clear"),
        }
    }

    fn into_finding(self, panel: &'static str) -> Finding {
        let (finding, tone, confidence) = match self {
            Self::Problem(finding, Confidence::Certain) => (finding, "off", "certain"),
            Self::Problem(finding, Confidence::Likely) => (finding, "off", "likely"),
            Self::Problem(finding, Confidence::Possible) => (finding, "off", "possible"),
            Self::Problem(finding, Confidence::Conditional) => (finding, "luck", "certain"),
            Self::Clear(finding) => (finding, "on", "certain"),
            Self::Undecided(mut finding, step) => {
                finding.steps.insert(0, step);
                (finding, "random", "certain")
            }
        };
        Finding { panel, tone, confidence, ..finding }
    }
}

/// Problems, risks and suspicions come first. Of the rest the group's findings do, because they cover all topics.
fn rank(finding: &Finding) -> u64 {
    match (finding.tone, finding.panel) {
        ("off", _) => 0,
        ("luck", _) => 1,
        _ if finding.is_suspected => 2,
        ("on", "consumers") => 3,
        (_, "mapping" | "producer") => 6,
        ("on", _) => 4,
        _ => 5,
    }
}

pub(super) fn run(case: &Case) -> (Vec<Finding>, Vec<Check>) {
    let (mut findings, mut checks) = (Vec::new(), Vec::new());
    for rule in &RULES {
        let outcomes = (rule.check)(case);
        checks.extend(outcomes.iter().map(Outcome::kind).min().map(|(_, outcome)| Check { rule: rule.id, outcome }));
        findings.extend(outcomes.into_iter().map(|outcome| outcome.into_finding(rule.panel)));
    }
    summarize(case, &checks, &mut findings);
    let order = crate::order::ascending(findings.iter().map(rank));
    (order.into_iter().map(|index| core::mem::take(&mut findings[index as usize])).collect(), checks)
}

/// If no rule found anything in a whole group description, says what was checked and what the output cannot show.
fn summarize(case: &Case, checks: &[Check], findings: &mut Vec<Finding>) {
    let clear: Vec<_> = checks.iter().filter(|check| check.outcome == "clear").map(|check| check.rule).collect();
    let Some(lag) = findings.iter().find(|finding| matches!(finding.id, "little-lag" | "keeps-up")) else { return };
    let (Some(group), true) = (&case.seen.group, clear.contains(&"balance")) else { return };
    let is_cut = ["limit", "group-limit", "skipped"].iter().any(|id| case.seen.has_note(id));
    let has_gaps = case.seen.topics.iter().any(|topic| !topic.gaps().is_empty());
    let mut notable = findings.iter().filter(|finding| rank(finding) <= 2);
    if is_cut || has_gaps || notable.clone().any(|finding| (finding.id, finding.tone) != ("pairs-parted", "luck")) {
        return;
    }
    if notable.next().is_some() {
        let parted = findings.iter_mut().filter(|finding| finding.id == "pairs-parted");
        parted.for_each(|finding| *finding = finding.named("healthy-unless-joined"));
        return;
    }
    let may_hide_idle =
        !group.lists_idle && case.seen.topics.iter().all(|topic| topic.consumers.len() <= group.held.len());
    let out = lag.named("healthy").set("checked", Value::Rules(clear)).remark("total-lag");
    let out = out.remark_if(lag.id == "little-lag", "no-trend").remark_if(may_hide_idle, "idle-unlisted");
    findings.insert(0, out.steps(may_hide_idle.then_some(Step::ListIdle)));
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
        let seen = Observations::merge(&observed, None);
        let outcomes = (self.check)(&Case { seen: &seen, context, assignment: super::Assignment::of(&seen) });
        let named = |outcome: Outcome| [outcome.kind().1, outcome.into_finding(self.panel).id].join(" ");
        outcomes.into_iter().map(named).collect::<Vec<_>>().join(", ")
    }
}
