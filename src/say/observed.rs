//! The diagnosis of cluster output in words. A finding `x` has the messages `observed.x` and `observed.x.why`.

use alloc::{format, string::String, vec::Vec};

use super::{Block, Note, SaidFix, SaidNext, SaidVerdict, Sentence, Text, Voice, names, number::cut, words::Value};
use crate::{
    observed::{
        Diagnosis,
        diagnose::{self, Finding},
    },
    scenario::Panel,
};

mod commands;
mod views;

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

    /// The problems in pasted cluster output that the open panel does not lead with, one sentence each.
    pub fn other_findings(&self) -> Vec<Text> {
        let Some(observations) = self.observations() else { return Vec::new() };
        observations.others().into_iter().map(|other| observations.headline(other)).collect()
    }

    /// What is missing from the pasted output, or assumed about it.
    pub(super) fn observed_caveats(&self) -> Text {
        let mut text = Text::default();
        if let Some(diagnosis) = &self.report.observed {
            for caveat in &diagnosis.caveats {
                text = Text::join([
                    text,
                    Observations { voice: self, diagnosis }.fill(caveat, ["caveat.", caveat.id, ""]),
                ]);
            }
        }
        text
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
                diagnose::Value::Client(id) => names::title(id, words),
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

    /// The panel's finding, or what the panel needs.
    fn lead(&self, panel: Panel) -> Finding {
        self.diagnosis.lead(panel.id()).cloned().unwrap_or_else(|| {
            let (id, steps) = match panel {
                Panel::Load => ("needs-counts", "offsets sample-all"),
                Panel::Consumers => ("needs-group", "describe"),
                Panel::Redis => ("needs-redis", "cluster-info"),
                _ => ("needs-keys", "sample-all"),
            };
            Finding { steps, tone: "random", ..Finding::new(panel.id(), id) }
        })
    }

    fn headline(&self, finding: &Finding) -> Text {
        self.fill(finding, ["", finding.id, ""])
    }

    pub(super) fn sentence(&self, panel: Panel) -> Sentence {
        let finding = self.lead(panel);
        let confidence =
            if finding.tone == "off" { self.word("confidence", finding.confidence) } else { String::new() };
        let mut rest = Text::join([confidence.into(), self.fill(&finding, ["", finding.id, ".why"])]);
        for remark in &finding.remarks {
            rest = Text::join([rest, self.fill(&finding, ["remark.", remark, ""])]);
        }

        Sentence { counts: Text::default(), lead: self.headline(&finding), rest }
    }

    /// The problems that the open panel does not lead with.
    fn others(&self) -> Vec<&Finding> {
        let lead = self.diagnosis.lead(self.voice.report.settings.panel);
        let problems = self.diagnosis.findings.iter().filter(|finding| matches!(finding.tone, "off" | "luck"));
        problems.filter(|finding| lead.is_none_or(|lead| !core::ptr::eq(lead, *finding))).take(MAX_OTHERS).collect()
    }

    pub(super) fn verdict(&self) -> SaidVerdict {
        let report = self.voice.report;
        let finding = self.lead(report.panel());
        let mut fixes = Vec::new();
        for (rank, step) in (0..).zip(finding.steps.split_terminator(' ')) {
            let text = |suffix| self.fill(&finding, ["step.", step, suffix]).plain();
            let command = commands::command(step, &finding, self.diagnosis);
            fixes.push(SaidFix {
                id: format!("observed-{step}"),
                title: text(""),
                is_line: command.is_some(),
                command: command.unwrap_or_else(|| text(".how")),
                not: text(".note"),
                set: Vec::new(),
                rank,
            });
        }
        let others = self.others().into_iter().filter(|other| fixes.is_empty() && other.panel != finding.panel);
        let next =
            others.take(2).map(|other| SaidNext { panel: other.panel, text: self.headline(other).plain() }).collect();
        SaidVerdict { id: report.answer.id, tone: finding.tone, lights: Vec::new(), fixes, advice: None, next }
    }

    pub(super) fn notes(&self) -> Vec<Note> {
        let list = self.voice.other_findings();
        if list.is_empty() {
            return Vec::new();
        }
        [Note { id: "findings", title: self.word("others", "title"), body: [Block::List { list }].into() }].into()
    }
}
