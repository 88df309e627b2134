//! Compares a metric before and after a fix, for the headline of its preview. Each panel chooses its own metrics.

use alloc::string::String;

use super::{Sentence, Text, Voice, words::Value};
use crate::report::{Report, kind::VerdictKind};

/// The reports before and after a fix.
pub(super) struct Preview<'a> {
    /// Describes the report before the fix.
    pub voice: &'a Voice<'a>,
    pub after: &'a Report,
    /// What the headline calls the fix: "this fix" or "salting".
    pub fix_name: String,
}

/// How a metric is formatted.
#[derive(Clone, Copy)]
pub(super) enum Unit {
    Share,
    Ratio,
    Number,
}

/// A metric before and after the fix; `None` where a report does not have it.
#[derive(Clone, Copy)]
pub(super) struct Change {
    pub unit: Unit,
    pub before: Option<f64>,
    pub after: Option<f64>,
}

impl Preview<'_> {
    /// Reads a metric from both reports.
    pub fn measure(&self, unit: Unit, metric: impl Fn(&Report) -> Option<f64>) -> Change {
        Change { unit, before: metric(self.voice.report), after: metric(self.after) }
    }

    /// A sentence about a metric; empty if it is unknown after the fix.
    ///
    /// In `message`, `{after}` is the new value, and `{now}` a clause such as ", compared with 96% now" or ", the same as now".
    pub fn detail(&self, message: &str, change: Change) -> Text {
        self.detail_with(message, change, &[])
    }

    /// Like [`detail`](Self::detail), with `more` placeholders for the message.
    pub fn detail_with(&self, message: &str, Change { unit, before, after }: Change, more: &[(&str, Value)]) -> Text {
        let Some(new_value) = after else { return Text::default() };
        let [before_text, after_text] = [before, after].map(|number| self.format(unit, number));
        let comparison = if before.is_none() {
            Text::default()
        } else if before_text == after_text {
            // ", the same as now"
            self.voice.message("preview.same")
        } else {
            // ", compared with {before} now". Unlike a percentage, a formatted ratio does not include its symbol.
            let symbol = if matches!(unit, Unit::Ratio) { "×" } else { "" };
            self.voice.message_with("preview.now", &values![before = before_text + symbol])
        };
        let values = [&values![after = after_text, now = comparison], more].concat();
        // The cast is exact for a count. For a share or ratio it truncates, so their messages must not have a singular.
        self.voice.plural_message(message, &values, new_value as u32)
    }

    /// The headline for a fix whose effect the panel's own metrics do not show.
    pub fn fallback(&self) -> Sentence {
        let voice = self.voice;
        let is_aligned = |report: &Report| report.verdict.kind() == VerdictKind::Aligned;
        if is_aligned(self.after) && !is_aligned(voice.report) {
            Sentence::new(voice.message("preview.aligned"), voice.message("preview.newRecords"))
        } else {
            Sentence::new(voice.message("preview.result"), Voice::new(self.after, &voice.words).sentence().lead)
        }
    }

    fn format(&self, unit: Unit, number: Option<f64>) -> String {
        let words = &self.voice.words;
        match unit {
            Unit::Share => words.share(number),
            Unit::Ratio => words.ratio(number),
            Unit::Number => words.weight(number.unwrap_or(0.0)),
        }
    }
}
