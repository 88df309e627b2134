//! The text for pasted cluster output, such as that of `kafka-consumer-groups.sh`. If the output answers the open panel's question, this
//! text replaces the panel's own.
//!
//! The output has already been turned into a [`Diagnosis`]: [`Finding`]s, each with next steps, and [`View`]s, which are tables of the
//! observed values. `report.observed` has the diagnosis of any pasted output. `report.observations()` has it only if it answers the open
//! panel, and the functions here return nothing without it. A panel's main finding is its [`lead`].

use alloc::{format, string::String, vec::Vec};

use super::PanelText;
use crate::{
    observed::{
        Diagnosis,
        diagnose::{Finding, FindingKind, Step, View},
    },
    report::panel::cluster_output::{command, lead, other_problems},
    say::{
        Block, LegendEntry, Note, SaidChart, SaidFix, SaidNext, Sentence, Text, Voice,
        chart::ChartKind,
        key_names,
        legend::{Legend, Swatch},
    },
    scenario::Panel,
    tone::Tone,
};

pub(in crate::say) mod caveats;
mod details;
mod findings;
mod labels;
mod remarks;
mod steps;
mod tables;
mod template;

use details::Details;
use template::Template;

/// The maximum number of links to problems in other panels.
const MAX_LINKED_PROBLEMS: usize = 2;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    caveat: small_print,
    fixes,
    other_problems: problems_in_other_panels,
    charts,
    chart_label: |voice, _| subject(voice),
    shown_tables: tables::ids,
    tables: tables::ALL,
    legend,
    notes,
    subject,
    mark: tables::tooltip,
    ..super::DEFAULT
};

/// The headlines of the problems and risks besides the open panel's main finding, the most serious first.
pub(in crate::say) fn other_findings(voice: &Voice) -> Vec<Text> {
    let Some(diagnosis) = voice.report.observations() else { return Vec::new() };
    let problems = other_problems(diagnosis, voice.report.panel());
    problems.into_iter().map(|problem| headline_of(voice, diagnosis, problem)).collect()
}

/// What is missing from the pasted output, or assumed about it. This is shown even if the output does not answer the open panel.
pub(in crate::say) fn caveats(voice: &Voice) -> Text {
    let Some(diagnosis) = &voice.report.observed else { return Text::default() };
    // The simulated reply to a command must not hide what the real cluster reported.
    let is_simulated = !diagnosis.shown && voice.panel == Panel::Redis && voice.report.redis.command.is_typed();
    let is_hidden = |finding: &&Finding| {
        is_simulated
            && finding.tone == Tone::Problem
            && finding.panel == Panel::Redis.id()
            && finding.id != FindingKind::CrossSlot
    };
    let hidden = diagnosis.findings.iter().filter(is_hidden).map(|finding| headline_of(voice, diagnosis, finding));
    Text::join(hidden.chain(diagnosis.caveats.iter().filter_map(|caveat| caveats::text(voice, diagnosis, caveat))))
}

/// The panel's main finding, and one sentence about it.
fn headline(voice: &Voice) -> Sentence {
    let Some(diagnosis) = voice.report.observations() else { return Sentence::default() };
    let finding = lead(diagnosis, voice.panel);
    Sentence::new(headline_of(voice, diagnosis, &finding), Details::of(voice, diagnosis, &finding).sentence)
}

/// Everything else about the panel's main finding.
fn small_print(voice: &Voice) -> Text {
    let Some(diagnosis) = voice.report.observations() else { return Text::default() };
    Details::of(voice, diagnosis, &lead(diagnosis, voice.panel)).small_print
}

pub(in crate::say) fn headline_of(voice: &Voice, diagnosis: &Diagnosis, finding: &Finding) -> Text {
    if let Some(keys) = several_hot_keys(voice, finding) {
        let topic = labels::topic(voice, finding.topic.as_ref().unwrap_or(&diagnosis.topic));
        return voice.message_with("observed.hot-keys", &values![keys = key_names::brief(voice, &keys), topic = topic]);
    }
    Template::of_finding(voice, diagnosis, finding).fill(&findings::messages(finding, &voice.words).headline)
}

/// The hot keys, if a sample of the whole topic shows more of them than the one in the finding's partition.
fn several_hot_keys<'a>(voice: &Voice<'a>, finding: &Finding) -> Option<Vec<&'a str>> {
    let keys: Vec<_> = voice.report.sampled_hot_keys().iter().map(|hot| hot.key.as_str()).collect();
    let is_sampled_topic = voice.report.is_single() || finding.topic.as_ref() == Some(&voice.report.settings.a.name);
    (finding.id == FindingKind::HotKey && keys.len() > 1 && is_sampled_topic).then_some(keys)
}

/// The next steps of the panel's main finding, in order. Each is a command to copy, or else instructions.
fn fixes(voice: &Voice) -> Vec<SaidFix> {
    let Some(diagnosis) = voice.report.observations() else { return Vec::new() };
    let finding = lead(diagnosis, voice.panel);
    let template = Template::of_finding(voice, diagnosis, &finding);
    let describe_step = |(rank, step): (u32, &Step)| {
        let messages = steps::messages(step, diagnosis.group_type);
        let command = command(step, &finding, diagnosis);
        let is_command = command.is_some();
        let [title, body, note] = salt_of_several_keys(voice, step, &finding).unwrap_or_else(|| {
            let body = command.unwrap_or_else(|| template.fill_optional(messages.instructions).plain());
            let notes = [steps::database_warning(step, diagnosis.has_other_databases), messages.note];
            [
                template.fill(messages.title).plain(),
                body,
                Text::join(notes.map(|id| template.fill_optional(id))).plain(),
            ]
        });
        let fix = SaidFix::step(format!("observed-{}", step.id()), title, body, note);
        SaidFix { is_line: is_command, rank, ..fix }
    };
    (0..).zip(&finding.steps).map(describe_step).collect()
}

/// The title, instructions and note of the salt step for several hot keys.
fn salt_of_several_keys(voice: &Voice, step: &Step, finding: &Finding) -> Option<[String; 3]> {
    several_hot_keys(voice, finding).filter(|_| matches!(step, Step::Salt)).map(|keys| {
        let values = values![keys = key_names::brief(voice, &keys), keyList = key_names::complete(voice, &keys)];
        let ids = ["observed.step.salt-keys", "observed.step.salt-keys.how", "observed.step.salt-keys.note"];
        ids.map(|id| voice.message_with(id, &values).plain())
    })
}

/// Links to the problems in other panels; none if this panel has next steps, which the user should take first.
fn problems_in_other_panels(voice: &Voice) -> Vec<SaidNext> {
    let Some(diagnosis) = voice.report.observations() else { return Vec::new() };
    if !lead(diagnosis, voice.panel).steps.is_empty() {
        return Vec::new();
    }
    // `voice.panel` is the panel that is being described, which need not be the open one.
    let open_panel = voice.report.panel();
    other_problems(diagnosis, open_panel)
        .into_iter()
        .filter(|problem| Panel::from(problem.panel) != voice.panel)
        .take(MAX_LINKED_PROBLEMS)
        .map(|problem| SaidNext { panel: problem.panel.id(), text: headline_of(voice, diagnosis, problem).plain() })
        .collect()
}

/// The view that the chart shows: the first.
fn chart_view<'a>(voice: &'a Voice) -> Option<&'a View> {
    voice.report.observations()?.views.first()
}

/// What the chart shows, such as "Observed records by partition of orders".
fn subject(voice: &Voice) -> String {
    let Some(diagnosis) = voice.report.observations() else { return String::new() };
    let Some(view) = chart_view(voice) else { return voice.words.text("observed.view.observed") };
    let charted_columns = view.bars();
    let unit =
        |index: usize| charted_columns.get(index).map_or_default(|column| labels::unit(&voice.words, &column.unit));
    let by_row = labels::by_row(voice, view.row_kind, &diagnosis.topic);
    // "Observed {first} (top) and {second} (bottom) {by}", or "Observed {first} {by}"
    let id = if charted_columns.len() > 1 { "observed.chart.two" } else { "observed.chart" };
    voice.message_with(id, &values![first = unit(0), second = unit(1), by = by_row]).plain()
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    if chart_view(voice).is_none() {
        return Vec::new();
    }
    Vec::from([SaidChart { id: ChartKind::Load.id(), title: Some(subject(voice)), label: subject(voice) + "." }])
}

fn legend(voice: &Voice) -> Vec<LegendEntry> {
    let Some(view) = chart_view(voice) else { return Vec::new() };
    let has_mean = view.bars().iter().any(|column| column.mean > 0.0);
    // The load that the user's keys would give, which is outlined over the observed bars.
    let has_computed_load = view.computed().is_some();
    Legend::new(voice)
        .entry(Swatch::ObservedBar, "observed.legend.observed")
        .entry_if(has_computed_load, Swatch::ComputedOutline, "observed.legend.computed")
        .entry_if(has_mean, Swatch::DottedLine, "observed.legend.fair") // "mean"
        .finish()
}

fn notes(voice: &Voice) -> Vec<Note> {
    let list = other_findings(voice);
    if list.is_empty() {
        return Vec::new();
    }
    let title = voice.words.text("observed.others.title");
    Vec::from([Note { id: "findings", title, body: Vec::from([Block::List { list }]) }])
}
