//! The headline of a fix's preview. Each panel compares its own metrics before and after the fix, and [`headline`] adds what the whole
//! scenario says: the other topics, the problems that remain, and the assumed values.

use alloc::string::String;

use super::{Sentence, Text, Voice, all_clear, conditional, panel::regular_text, reservation, topics, words::Value};
use crate::{
    report::{Report, kind::VerdictKind},
    scenario::Panel,
};

mod remainder;

/// What a fix would change. `voice` describes the report before it, and `fix_name` is "this fix" or "salting".
pub(super) fn headline(voice: &Voice, after: &Report, fix_name: String) -> Sentence {
    let applied = applied(voice, after);
    let conditions = conditional::of_numbers(&applied);
    // If the fix replaces an assumed client, only the result after it is known.
    let has_baseline = !conditions.is_empty() || conditional::of_numbers(voice).is_empty();
    let voice = &if conditions.is_empty() { voice.clone() } else { voice.with_variant("@if") };
    let preview = Preview { voice, after, fix_name, has_baseline };

    let Sentence { lead, mut rest, .. } = preview.comparison();
    let problems = remainder::describe(&preview);
    if !problems.is_empty() {
        rest = problems;
    } else if !conditions.is_empty() && preview.is_about_join() {
        rest = conditional::explanation(&applied, &conditions).unwrap_or(rest);
    } else if let Some(deciding) = all_clear::explanation(&applied).filter(|_| !applied.report.pending.is_empty()) {
        rest = deciding;
    }
    let lead = conditional::assuming(&applied, &conditions, lead);
    Sentence::new(reservation::before_preview(voice.report, &applied, lead), rest)
}

/// A formatter for the report after a fix. It gives results for assumed values, since the preview's headline names those.
fn applied<'a>(voice: &Voice, after: &'a Report) -> Voice<'a> {
    Voice { name_width: voice.name_width, ..Voice::new(after, &voice.words).conditional() }
}

/// The reports before and after a fix.
pub(super) struct Preview<'a> {
    /// Describes the report before the fix.
    pub voice: &'a Voice<'a>,
    pub after: &'a Report,
    /// What the headline calls the fix: "this fix" or "salting".
    pub fix_name: String,
    /// Whether the metrics before the fix rest on nothing but what the headline assumes.
    has_baseline: bool,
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
        Change { unit, before: metric(self.voice.report).filter(|_| self.has_baseline), after: metric(self.after) }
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

    /// A formatter for the report after the fix.
    pub fn applied(&self) -> Voice<'_> {
        applied(self.voice, self.after)
    }

    /// Whether the open panel's fixes are those for the join.
    fn is_about_join(&self) -> bool {
        match self.voice.panel {
            Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Records | Panel::Producer => true,
            Panel::Consumers => self.after.settings.is_joined_by_key(),
            Panel::Load | Panel::Change | Panel::Plan | Panel::Lag | Panel::Redis => false,
        }
    }

    /// The panel's own comparison, unless that is about topics A and B while some topic would not be co-partitioned.
    fn comparison(&self) -> Sentence {
        let after = Voice { words: self.voice.words.clone(), ..self.applied() };
        let ids = ["preview.topics.none", "preview.topics.outlier"];
        match topics::name_outliers(&after, ids).filter(|_| self.is_about_join()) {
            Some(lead) => Sentence::new(lead, Text::default()),
            None => (regular_text(self.voice).preview)(self).unwrap_or_else(|| self.fallback()),
        }
    }

    /// The headline for a fix whose effect the panel's own metrics do not show.
    fn fallback(&self) -> Sentence {
        let (voice, after) = (self.voice, self.applied());
        let is_aligned = |report: &Report| report.verdict.kind() == VerdictKind::Aligned;
        if self.is_about_join() && remainder::join_problem(self.after).is_some() {
            Sentence::new(voice.message("preview.stillFails"), Text::default())
        } else if self.is_about_join() && voice.report.misroutes_foreign_keys() && !self.after.misroutes_foreign_keys()
        {
            Sentence::new(voice.message("preview.foreignLookups"), voice.message("preview.foreignLookups.rest"))
        } else if is_aligned(self.after) && !is_aligned(voice.report) {
            let rest = all_clear::deciding_value(&after).unwrap_or_else(|| voice.message("preview.newRecords"));
            Sentence::new(voice.message("preview.aligned"), rest)
        } else {
            Sentence::new(voice.message("preview.result"), after.sentence().lead)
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
