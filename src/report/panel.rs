//! One module per panel: its analysis, its answer and its fixes.
//!
//! A panel is a view of the report that answers one question, such as whether a partition is hot. The scenario selects the *open* panel.
//! Each module has an enum of its answers, which converts to an [`Answer`].
//!
//! - *Cluster output* is pasted output of Kafka or Redis tools. Where it answers a panel's question, it replaces the computed answer.
//! - A *finding* is one conclusion from cluster output, and the *diagnosis* ([`Report::observations`]) has all of them. A panel's
//!   *leading* finding is the first that concerns it, and becomes its headline.
//! - An *own scenario* is one that the user started from nothing, rather than from a built-in example. Its unset values are placeholders.
//! - A panel's *section* is the part of the report that only this panel computes.
//!
//! To add a panel:
//!
//! 1. Add a `Panel` variant in `src/scenario.rs`.
//! 2. Write its answer enum and `PanelModel`, with its subjects, in a new file of `src/report/panel`, and its `PanelText` in one of `src/say/panel`.
//!    Register them in the two `panel.rs` files. For numbers of its own, add a field to `Report` in `src/report.rs`, start it
//!    empty in `src/report/evaluate.rs`, and fill it in `analyze`.
//! 3. Add the messages `tabs.ID` and `tabs.asks.ID`.
//! 4. Register its parts in `www/panels/panels.js`, its tab in `www/app/tabs.js` and its row of controls in
//!    `www/app/controls.js`. Where it differs from the defaults, name it in `www/app/details.js`, `www/figure/legend.js`,
//!    `www/styles/tabs.css`, `src/say/caption/line.rs` (its result line), `www/base/heights.js` (its reserved height) and the
//!    CLI's choice of static chart.
//! 5. Add scenarios to `tests/fixtures/say/links.txt` and the panel to `tests/browser/pictures.spec.mjs`. List the ID in
//!    `tests/links/ids.txt` and `docs/links.md`, and add a task to the guide.

use alloc::{boxed::Box, vec::Vec};

use super::{
    Answer, AnswerId, Fix, Report, Subject,
    assumptions::{Policy, Unset},
    context::Context,
    dependency::{self, Dependency, Need},
    fix::FixVerifier,
};
use crate::{
    cache::Resumable,
    observed::diagnose::Finding,
    order::OrderBy,
    scenario::{Panel, Scenario, Setting, TopicId},
};

pub(crate) mod alignment;
pub(crate) mod change;
#[cfg(feature = "say")]
pub(crate) mod cluster_output;
pub(crate) mod consumers;
pub(crate) mod lag;
pub(crate) mod load;
pub(crate) mod mapping;
pub(crate) mod plan;
pub(crate) mod producer;
pub(crate) mod records;
pub(crate) mod redis;
pub(crate) mod trace;

/// Stores a panel's own results in the report. It is a closure because the panels are analyzed before the report is built.
pub(super) type ReportUpdate<'a> = Box<dyn FnOnce(&mut Report) + 'a>;

/// Defers `update` until the shared sections of the report exist. It cannot pause, so work that may pause must be done beforehand.
#[expect(clippy::unnecessary_wraps, reason = "`analyze` returns `None` if it has nothing to store")]
fn when_report_is_built<'a>(update: impl FnOnce(&mut Report) + 'a) -> Option<ReportUpdate<'a>> {
    Some(Box::new(update))
}

/// What a panel computes and how it answers. Each panel's module defines one, as overrides of [`DEFAULT`].
pub(super) struct PanelModel {
    /// Computes what only this panel shows. Slow steps are cached, and `?` on them pauses when the budget runs out.
    pub analyze: for<'a> fn(&'a Context) -> Resumable<Option<ReportUpdate<'a>>>,
    /// Its answer. This is also called while another panel is open, when its own section may be missing.
    pub answer: fn(&Report) -> Answer,
    /// What its answer makes a claim about, which selects the rules that look for [concerns](super::concern).
    pub subjects: fn(&Report) -> Vec<Subject>,
    /// The settings that its answer depends on, and what each is needed for.
    pub dependencies: fn(&Report, Policy) -> Vec<Dependency>,
    /// Whether its answer depends on the traffic of the whole topic, which a capped or partial sample does not show.
    pub needs_whole_topic: fn(&Report) -> bool,
    /// Its verified fixes, for [`Report::panel_fixes`].
    pub fixes: fn(&FixVerifier, &Report) -> Resumable<Vec<Fix>>,
    /// The fixes to show with its answer, selected from [`Report::panel_fixes`] or from the report's co-partitioning fixes.
    pub offered_fixes: fn(&Report) -> Vec<&Fix>,
    /// Whether the leading finding for this panel may replace the computed answer. If nothing can be computed, it always does.
    ///
    /// It is applied when the report is built, and decides whether [`Report::observations`] returns the diagnosis.
    pub yields_to_finding: fn(&Finding, &Scenario) -> bool,
    /// Whether sampled records refute its computed answer, so that the answer of Producer replaces it.
    pub yields_to_records: fn(&Report) -> bool,
    /// Whether to try every assignor on the consumer group.
    pub compares_assignors: fn(&Context) -> bool,
    /// Whether it needs individual keys, so that record counts by partition are of no use and are analyzed as an empty input.
    pub needs_keys: bool,
    /// Whether `analyze` also runs while another panel is open. Even so, it runs only for few keys, or if every section was requested.
    pub is_in_every_report: bool,
}

/// A panel that computes nothing extra and has no fixes of its own.
const DEFAULT: PanelModel = PanelModel {
    analyze: |_| Ok(None),
    // Placeholders: every panel overrides these three.
    answer: |_| Answer::NO_KEYS,
    subjects: |_| Vec::new(),
    dependencies: |_, _| Vec::new(),
    needs_whole_topic: |_| false,
    fixes: |_, _| Ok(Vec::new()),
    offered_fixes: panel_fixes_if_problem,
    yields_to_finding: |_, _| false,
    yields_to_records: |_| false,
    compares_assignors: |_| false,
    needs_keys: false,
    is_in_every_report: false,
};

fn panel_fixes_if_problem(report: &Report) -> Vec<&Fix> {
    if report.answer.is_problem() { report.panel_fixes.iter().collect() } else { Vec::new() }
}

pub(super) fn model(panel: Panel) -> &'static PanelModel {
    match panel {
        Panel::Mapping => &mapping::MODEL,
        Panel::Producer => &producer::MODEL,
        Panel::Alignment => &alignment::MODEL,
        Panel::Load => &load::MODEL,
        Panel::Consumers => &consumers::MODEL,
        Panel::Change => &change::MODEL,
        Panel::Trace => &trace::MODEL,
        Panel::Redis => &redis::MODEL,
        Panel::Plan => &plan::MODEL,
        Panel::Lag => &lag::MODEL,
        Panel::Records => &records::MODEL,
    }
}

/// A panel's answer: the leading finding if cluster output is shown, a request for input if some is missing, or else the computed one.
///
/// [`Report::result`] adds the reservations and further problems.
pub(crate) fn answer(report: &Report, panel: Panel) -> Answer {
    if report.facts.lacks_data {
        return Answer::MISSING_DATA;
    }
    if let Some(diagnosis) = report.observations() {
        // If the output says nothing about this panel, only keys could answer it.
        return diagnosis.lead(panel.id()).map_or(Answer::NEEDS_KEYS, Answer::from);
    }
    let unset = unset(report, panel);
    if !unset.missing().is_empty() {
        Answer::MISSING_VALUE
    } else if needs_wider_sample(report, panel) {
        Answer::PARTIAL_SAMPLE
    } else {
        unset.qualify((model(answering(report, panel)).answer)(report))
    }
}

/// The panel whose answer stands for this one's. What was observed outranks what was computed.
pub(crate) fn answering(report: &Report, panel: Panel) -> Panel {
    let has_records = !report.evidence.judgement.topics.is_empty() && report.observations().is_none();
    // Records with only null keys leave a panel nothing to route.
    let yields = || (model(panel).yields_to_records)(report) || (model(panel).answer)(report) == Answer::NO_KEYS;
    if has_records && yields() { Panel::Producer } else { panel }
}

/// A panel's answer if every assumed value is right.
pub(crate) fn computed_answer(report: &Report, panel: Panel) -> Answer {
    (model(answering(report, panel)).answer)(report)
}

pub(super) fn subjects(report: &Report, panel: Panel) -> Vec<Subject> {
    (model(answering(report, panel)).subjects)(report)
}

/// The subjects whose condition holds.
fn those<const N: usize>(subjects: [(Subject, bool); N]) -> Vec<Subject> {
    subjects.into_iter().filter_map(|(subject, holds)| holds.then_some(subject)).collect()
}

/// The fixes that the open panel offers.
pub(crate) fn offered(report: &Report) -> Vec<&Fix> {
    (model(answering(report, report.panel())).offered_fixes)(report)
}

/// The settings that a panel's answer depends on, sorted.
pub(crate) fn dependencies(report: &Report, panel: Panel) -> Vec<Dependency> {
    dependencies_under(report, report.origins.policy, panel)
}

pub(super) fn dependencies_under(report: &Report, policy: Policy, panel: Panel) -> Vec<Dependency> {
    let mut all = match report.observations() {
        // Observed values depend on no setting, but a load that is computed from keys and charted beside them does.
        Some(diagnosis) if diagnosis.charts_computed_load() => dependency::routing(report, &[TopicId::A], Need::Detail),
        Some(_) => Vec::new(),
        None => (model(answering(report, panel)).dependencies)(report, policy),
    };
    if all.iter().any(|dependency| dependency.setting.topic() == Some(TopicId::B)) {
        all.push(Need::Detail.of(Setting::Topics));
    }
    all.order_by_key(|dependency| dependency.setting);
    all
}

/// Those of a panel's dependencies that have only a placeholder.
pub(crate) fn unset(report: &Report, panel: Panel) -> Unset {
    report.origins.policy.unset(report, panel)
}

/// Whether a panel needs the traffic of the whole topic, and the keys are a sample that does not show it.
pub(crate) fn needs_wider_sample(report: &Report, panel: Panel) -> bool {
    (model(answering(report, panel)).needs_whole_topic)(report)
        && report.observations().is_none()
        && report.biased_sample().is_some()
}
