//! Cluster output, in place of any panel that it answers. A finding `x` has the messages `observed.x` and `observed.x.why`.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    LegendEntry, Maker, Named, Note, PanelText, Pick, SaidChart, SaidFix, SaidNext, SaidTable, Sentence, Text, Voice,
};
use crate::{
    observed::{
        Diagnosis,
        diagnose::{self, Finding, View},
    },
    report::panel::cluster_output::{command, lead},
    say::{
        Block, SaidColumn, SaidRow, names,
        number::cut,
        words::{NOTHING, Value},
    },
};

const TABLES: [&str; 4] = ["observed", "observed-2", "observed-3", "observed-4"];

pub(super) const TEXT: PanelText = PanelText {
    headline,
    fixes,
    next,
    charts,
    chart_label: |voice, _| subject(voice),
    tables,
    legend,
    notes,
    subject,
    mark: |voice, pick| voice.observations()?.mark(pick),
    assumed,
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let Some(output) = voice.observations() else { return Sentence::default() };
    let finding = lead(output.diagnosis, voice.panel);
    let confidence = if finding.tone == "off" { output.word("confidence", finding.confidence) } else { String::new() };
    let mut rest = Text::join([confidence.into(), output.fill(&finding, ["", finding.message, ".why"])]);
    for remark in &finding.remarks {
        rest = Text::join([rest, output.fill(&finding, ["remark.", remark, ""])]);
    }

    Sentence { counts: Text::default(), lead: output.headline(&finding), rest }
}

fn fixes(voice: &Voice) -> Vec<SaidFix> {
    let Some(output) = voice.observations() else { return Vec::new() };
    let finding = lead(output.diagnosis, voice.panel);
    let step = |(rank, step): (u32, &diagnose::Step)| {
        let text = |suffix| output.fill(&finding, ["step.", step.id(), suffix]).plain();
        let lines = command(step, &finding, output.diagnosis);
        let (id, is_line, command) =
            (format!("observed-{}", step.id()), lines.is_some(), lines.unwrap_or_else(|| text(".how")));
        SaidFix { is_line, rank, ..SaidFix::step(id, text(""), command, text(".note")) }
    };
    (0..).zip(&finding.steps).map(step).collect()
}

fn next(voice: &Voice) -> Vec<SaidNext> {
    let Some(output) = voice.observations().filter(|output| lead(output.diagnosis, voice.panel).steps.is_empty())
    else {
        return Vec::new();
    };
    let others = output.others().into_iter().filter(|other| other.panel != voice.panel.id());
    others.take(2).map(|other| SaidNext { panel: other.panel, text: output.headline(other).plain() }).collect()
}

fn subject(voice: &Voice) -> String {
    voice.observations().map(|output| output.subject()).unwrap_or_default()
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    let chart = |_| SaidChart { id: "load", title: Some(subject(voice)), label: subject(voice) + "." };
    tables(voice).first().map(chart).into_iter().collect()
}

fn tables(voice: &Voice) -> &'static [&'static str] {
    &TABLES[..voice.report.observations().map_or(0, |diagnosis| diagnosis.views.len()).min(TABLES.len())]
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let Some(view) = voice.report.observations().and_then(|diagnosis| diagnosis.views.first()) else {
        return Vec::new();
    };
    let has_mean = view.bars().iter().any(|column| column.mean > 0.0);
    let entries = [("observed", true), ("computed", view.computed().is_some()), ("fair", has_mean)];
    entries
        .map(|(swatch, is_drawn)| voice.entry(swatch, &format!("observed.legend.{swatch}")).filter(|_| is_drawn))
        .into()
}

fn notes(voice: &Voice) -> Vec<Note> {
    let (list, title) = (voice.other_findings(), voice.words.text("observed.others.title"));
    Vec::from_iter((!list.is_empty()).then(|| Note { id: "findings", title, body: [Block::List { list }].into() }))
}

/// Only a load that is computed from keys and drawn over the observed one depends on the settings.
fn assumed(voice: &Voice) -> Vec<Named> {
    let view = voice.report.observations().and_then(|diagnosis| diagnosis.views.first());
    if view.is_some_and(|view| view.of == "partition" && view.computed().is_some()) {
        voice.assumed_topics()
    } else {
        Vec::new()
    }
}

/// The most findings that are listed besides the first.
const MAX_OTHERS: usize = 8;

/// Words for a report that has observations.
pub(super) struct Observations<'a> {
    voice: &'a Voice<'a>,
    diagnosis: &'a Diagnosis,
}

impl Voice<'_> {
    /// Set if the open panel shows observations.
    pub(super) fn observations(&self) -> Option<Observations<'_>> {
        Some(Observations { voice: self, diagnosis: self.report.observations()? })
    }

    /// The problems diagnosed in the output of a cluster's tools, besides the one in the [headline](Self::sentence): up to eight, one
    /// sentence each. Empty unless the report shows such a [diagnosis](crate::report::Report::observations).
    pub fn other_findings(&self) -> Vec<Text> {
        let Some(observations) = self.observations() else { return Vec::new() };
        observations.others().into_iter().map(|other| observations.headline(other)).collect()
    }

    /// What is missing from the pasted output, or assumed about it.
    pub(super) fn observed_caveats(&self) -> Text {
        let Some(diagnosis) = &self.report.observed else { return Text::default() };
        let output = Observations { voice: self, diagnosis };
        Text::join(diagnosis.caveats.iter().map(|caveat| output.fill(caveat, ["caveat.", caveat.id, ""])))
    }
}

impl Observations<'_> {
    fn word(&self, kind: &str, id: &str) -> String {
        self.voice.words.text(&["observed.", kind, ".", id].concat())
    }

    fn topic(&self, name: &str) -> String {
        if name.is_empty() { self.word("unnamed", "topic") } else { cut(name, self.voice.most_of_a_name.max(40)) }
    }

    /// A message with the values of a finding; empty if there is no such message.
    fn fill(&self, finding: &Finding, [prefix, id, suffix]: [&str; 3]) -> Text {
        let words = &self.voice.words;
        let topic = self.topic(finding.topic.as_ref().unwrap_or(&self.diagnosis.topic));
        let mut values: Vec<(&str, Value)> =
            [("topic", topic.into()), ("group", self.diagnosis.group.clone().into())].into();
        let mut count = None;
        for (name, value) in finding.values.iter().rev() {
            let text = match value {
                diagnose::Value::Count(number) => {
                    count = count.or((*name == "n").then_some(*number));
                    words.weight(*number as f64)
                }
                diagnose::Value::Share(share) => words.share(Some(*share)),
                diagnose::Value::Ratio(ratio) => words.ratio(Some(*ratio)),
                diagnose::Value::Text(text) => text.clone(),
                diagnose::Value::Unit(id) => self.word("unit", id),
                diagnose::Value::Seconds(seconds) => self.duration(*seconds),
                diagnose::Value::Clients(ids) => {
                    ids.iter().map(|id| names::title(id, words)).collect::<Vec<_>>().join(", ")
                }
                diagnose::Value::Rules(ids) => {
                    ids.iter().map(|id| self.word("rule", id)).collect::<Vec<_>>().join(", ")
                }
                diagnose::Value::Key(key) => {
                    values.push((name, Text::key(&cut(key, 60)).into()));
                    continue;
                }
            };
            values.push((name, text.into()));
        }
        let id = ["observed.", prefix, id, suffix].concat();
        if words.has(&id) { words.fill(&id, &values, u32::from(count == Some(1))) } else { Text::default() }
    }

    /// A time in the largest unit that leaves at least two of it.
    fn duration(&self, seconds: f64) -> String {
        let (id, unit) = [("hours", 3600.0), ("minutes", 60.0)]
            .into_iter()
            .find(|(_, unit)| seconds >= 2.0 * unit)
            .unwrap_or(("seconds", 1.0));
        let words = &self.voice.words;
        words.with(&["observed.", id].concat(), &[("value", &words.weight(libm::ceil(seconds / unit)))], 0)
    }

    fn headline(&self, finding: &Finding) -> Text {
        self.fill(finding, ["", finding.message, ""])
    }

    /// The problems that the open panel does not lead with.
    fn others(&self) -> Vec<&Finding> {
        let lead = self.diagnosis.lead(self.voice.report.settings.panel);
        let mut problems: Vec<_> = self.diagnosis.findings.iter().filter(|finding| finding.is_problem()).collect();
        // A cause in a sample already states the skew that it explains.
        let is_explained = |finding: &Finding| {
            let first =
                self.diagnosis.findings.iter().find(|other| (other.panel, &other.topic) == ("load", &finding.topic));
            finding.panel == "load" && first.is_some_and(|first| first.id != finding.id)
        };
        problems.retain(|finding| lead.is_none_or(|lead| !core::ptr::eq(lead, *finding)) && !is_explained(finding));
        problems.truncate(MAX_OTHERS);
        problems
    }

    pub fn table(&self, Maker { id, part, more, .. }: &Maker) -> Option<SaidTable> {
        let index = TABLES.iter().position(|known| known == id)?;
        let view = self.diagnosis.views.get(index)?;
        let column = |id: &str, is_number| {
            let head = if self.voice.words.is_plain() { id.into() } else { self.word("unit", id) };
            SaidColumn { id: id.into(), head, badge: None, group: None, is_number }
        };
        let mut columns = Vec::from([column(view.of, false)]);
        columns.extend(view.columns.iter().map(|one| column(&one.id, true)));
        let mut rows = Vec::new();
        for row in part.start..part.end.min(view.labels.len()) {
            let label = &*self.label(view, row)?;
            let mut cells = Vec::from([if matches!(view.of, "key" | "tag") { Text::key(label) } else { label.into() }]);
            cells.extend(view.columns.iter().map(|column| self.cell(&column.id, column.values[row]).into()));
            let is_hot =
                view.columns.iter().any(|column| column.hot_from.is_some() && column.values[row] >= column.hot_from);
            let pick = (index == 0).then(|| Pick::Count { count: row as u32 }.id());
            rows.push(SaidRow { pick, mark: if is_hot { "busiest" } else { "" }, cells });
        }
        let origin = if view.of == "assignor" { "computed" } else { "observed" };
        let caption = format!("{} {}", self.word("view", origin), self.rows_of(view)).into();
        more.set(view.labels.len().saturating_sub(part.end) as u32);
        let more = self.voice.some("table.more", more.get()).plain();
        Some(SaidTable { id: TABLES[index], caption, columns, rows, more })
    }

    fn mark(&self, pick: &Pick) -> Option<Text> {
        let (&Pick::Count { count }, view) = (pick, self.diagnosis.views.first()?) else { return None };
        let label = format!("{} {}", self.word("unit", view.of), self.label(view, count as usize)?);
        let values = view.columns.iter().map(|column| {
            format!("{}: {}", self.word("unit", &column.id), self.cell(&column.id, column.values[count as usize]))
        });
        Some([label].into_iter().chain(values).collect::<Vec<_>>().join("; ").into())
    }

    fn rows_of(&self, view: &View) -> String {
        self.voice.words.with(&["observed.by.", view.of].concat(), &[("topic", &self.topic(&self.diagnosis.topic))], 0)
    }

    /// The name of a row. Consumers are shown from 0, but numbered from 1 in JSON and CSV.
    fn label(&self, view: &View, row: usize) -> Option<String> {
        let label = view.labels.get(row)?;
        Some(if view.of == "consumer" && !self.voice.words.is_plain() { row.to_string() } else { label.clone() })
    }

    fn cell(&self, id: &str, value: Option<u64>) -> String {
        let is_shown_from_zero = id == "consumer" && !self.voice.words.is_plain();
        match value.and_then(|value| value.checked_sub(is_shown_from_zero.into())) {
            None => NOTHING.into(),
            Some(value) if matches!(id, "slot" | "consumer") => value.to_string(),
            Some(value) => self.voice.words.weight(value as f64),
        }
    }

    /// What the chart shows.
    fn subject(&self) -> String {
        let Some(view) = self.diagnosis.views.first() else { return self.word("view", "observed") };
        let bars = view.bars();
        let unit = |index: usize| bars.get(index).map(|column| self.word("unit", &column.id)).unwrap_or_default();
        let id = if bars.len() > 1 { "observed.chart.two" } else { "observed.chart" };
        self.voice.words.with(id, &[("first", &unit(0)), ("second", &unit(1)), ("by", &self.rows_of(view))], 0)
    }
}
