//! Derives the final tone of an answer: that of the panel's own answer, changed by its first concern.
//!
//! A view of one key or one step is never better than that.

use super::{Answer, Effect, Reason, Report, kind::CheckKind, panel, records::EventOutcome};
use crate::{scenario::Panel, tone::Tone};

#[cfg(all(test, feature = "say"))]
mod tests;

impl Report {
    /// Sets [`Report::answer`], which is about the headline: the open panel's result, or the step that its replay shows.
    pub(super) fn conclude(&mut self) {
        let result = self.result(self.panel());
        let step = self.records.as_ref().filter(|records| records.steps > 0).map(|records| records.event(records.step));
        let is_about_step = result.tone != Tone::Undecided && self.leading_concern(self.panel()).is_none();
        self.answer = match step.filter(|_| is_about_step).map(|event| event?.outcome) {
            None => result,
            Some(None) => result.because(Reason::Step, Tone::None),
            Some(Some(EventOutcome::Luck)) => result.because(Reason::Step, Tone::Risk),
            Some(Some(outcome)) => {
                self.about_one(result, matches!(outcome, EventOutcome::Hit | EventOutcome::Newest), Reason::Step)
            }
        };
    }

    /// A panel's answer about all its keys, with its final tone.
    pub(crate) fn result(&self, panel: Panel) -> Answer {
        let answer = panel::answer(self, panel);
        let first = self.concerns(panel).into_iter().next().filter(|concern| {
            let has_result = ![Answer::MISSING_VALUE, Answer::UNCONFIRMED, Answer::MISSING_DATA].contains(&answer);
            has_result && (answer != Answer::PARTIAL_SAMPLE || concern.effect == Effect::Voids)
        });
        let Some(concern) = first else {
            let is_by_chance = answer.tone == Tone::Problem && self.traced_key_matches(panel);
            return if is_by_chance { answer.because(Reason::ByChance, Tone::Risk) } else { answer };
        };
        let tone = match (concern.effect, answer.tone) {
            (Effect::Voids, _) => Tone::Undecided,
            (effect, _) if effect.is_problem() => Tone::Problem,
            (_, Tone::Good | Tone::Problem) => Tone::Risk,
            (_, tone) => tone,
        };
        let reason = (tone != answer.tone || concern.reason.label().is_some()).then_some(concern.reason);
        Answer { tone, reason, is_mismatch: concern.effect == Effect::Mismatch, ..answer }
    }

    /// Whether a key with different partitions, or a lookup that misses, is shown as a problem.
    pub(crate) fn marks_mismatches(&self, panel: Panel) -> bool {
        match panel {
            Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Consumers => !self.join_ignores(CheckKind::Count),
            Panel::Records => {
                !self.concerns(panel).iter().any(|one| matches!(one.reason, Reason::NotReplayed | Reason::SaltedLookup))
            }
            _ => true,
        }
    }

    /// The answer about one key, which matches or does not, or has nothing to match. It is no better than the whole result.
    #[cfg(feature = "say")]
    pub(crate) fn answer_about_key(&self, matches: Option<bool>) -> Answer {
        let result = self.result(self.panel());
        matches.map_or(result.unsigned(), |matches| self.about_one(result, matches, Reason::ByChance))
    }

    /// The answer about the key with this id, or else [`Report::answer`].
    #[cfg(feature = "svg")]
    pub(crate) fn answer_about(&self, key: Option<u32>) -> Answer {
        let row = self.keys.rows.iter().find(|row| Some(row.id) == key && self.answer.tone != Tone::Undecided);
        row.map_or(self.answer, |row| self.answer_about_key(row.lines_up))
    }

    fn about_one(&self, result: Answer, matches: bool, reason: Reason) -> Answer {
        match (matches, result.tone) {
            (_, Tone::Undecided) => result,
            (false, _) if self.marks_mismatches(self.panel()) => result.mismatch_because(reason),
            // A slot is never grey because of load.
            (true, Tone::Problem) if self.panel() == Panel::Redis && !result.is_mismatch => {
                result.because(reason, Tone::Good)
            }
            (false, _) | (true, Tone::Problem) => result.because(reason, Tone::Risk),
            (true, _) => result,
        }
    }

    fn traced_key_matches(&self, panel: Panel) -> bool {
        let trace = self.trace.as_ref().filter(|_| panel == Panel::Trace && !self.misroutes_foreign_keys());
        trace.is_some_and(|trace| trace.a.partition.is_some() && trace.a.partition == trace.b.partition)
    }
}
