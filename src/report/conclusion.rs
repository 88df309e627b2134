//! Derives the final tone of an answer: that of the panel's own answer, changed by a certain problem or by the first reservation.

use super::{
    Answer, Reason, Report,
    kind::VerdictKind,
    panel::{self, plan::current_utilization},
    plan::EPSILON,
    records::EventOutcome,
};
use crate::{
    judge::topic::{MAX_NULL_SHARE, TopicFacts},
    scenario::{Panel, TopicId, replay::Story},
    tone::Tone,
};

#[cfg(all(test, feature = "say"))]
mod tests;

impl Report {
    /// Sets [`Report::answer`], which is about the headline: the open panel's result, or the step that its replay shows.
    pub(super) fn conclude(&mut self) {
        // The reservations about an all-clear read the answer so far.
        self.answer = panel::answer(self, self.panel());
        let result = self.result(self.panel());
        let step = self.records.as_ref().filter(|records| records.steps > 0).map(|records| records.event(records.step));
        let is_about_step = result.tone != Tone::Undecided && self.leading_reason(self.panel()).is_none();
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
        if self.has_suggested_resize() {
            return answer.because(Reason::AssumedCount, Tone::Undecided);
        }
        let has_result = [Answer::MISSING_VALUE, Answer::UNCONFIRMED, Answer::PARTIAL_SAMPLE, Answer::MISSING_DATA]
            .into_iter()
            .all(|request| !answer.is(request));
        let reason = self.leading_reason(panel);
        if reason == Some(Reason::DamagedKeys) && (has_result || answer.is(Answer::PARTIAL_SAMPLE)) {
            return Answer { tone: Tone::Undecided, reason, is_mismatch: false, ..answer };
        }
        let reason = reason.filter(|_| has_result);
        let tone = match answer.tone {
            _ if reason.is_some() && reason == self.problem(panel) => {
                return Answer { tone: Tone::Problem, reason, is_mismatch: false, ..answer };
            }
            Tone::Good if reason.is_some() => Tone::Risk,
            Tone::Problem if self.doubts_problem(panel) => Tone::Risk,
            Tone::Good if self.has_open_all_clear() => return answer.because(Reason::AssumedValue, Tone::Undecided),
            Tone::Problem if self.traced_key_matches(panel) => return answer.because(Reason::ByChance, Tone::Risk),
            Tone::Risk if self.names_outliers(panel, answer) => return answer.mismatch_because(Reason::TopicsDiffer),
            tone => tone,
        };
        Answer { tone, reason: reason.or(answer.reason), ..answer }
    }

    /// The problem or reservation that the panel's text starts with.
    pub(crate) fn leading_reason(&self, panel: Panel) -> Option<Reason> {
        if let Some(diagnosis) = self.observations() {
            return self.problem(panel).or_else(|| diagnosis.reservation(panel));
        }
        if panel::answering(self, panel) != panel {
            return None;
        }
        self.about_missing_keys(panel).or_else(|| self.problem(panel)).or_else(|| self.reservation(panel))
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

    /// A certain failure that the panel's own answer does not look for. It yields to that answer's problem, except in Plan and Redis.
    pub(crate) fn problem(&self, panel: Panel) -> Option<Reason> {
        if let Some(diagnosis) = self.observations() {
            return diagnosis.problem(panel);
        }
        let computed = panel::computed_answer(self, panel);
        let has_own_problem = computed.is_problem() && self.about_kind_of_join(panel).is_none();
        let is_about_join = match panel {
            Panel::Mapping | Panel::Alignment | Panel::Consumers => true,
            Panel::Trace => panel::trace::slot(self).is_none(),
            Panel::Records => self.records.as_ref().is_some_and(|records| records.story == Story::Join),
            _ => false,
        };
        match panel {
            Panel::Plan => {
                (current_utilization(self.plan.as_deref()?)? > 1.0 + EPSILON).then_some(Reason::OverCapacity)
            }
            Panel::Redis => (self.redis.tagging.as_ref()?.collisions > 0).then_some(Reason::CollidingName),
            _ if has_own_problem => None,
            Panel::Consumers if computed.tone != Tone::None && self.group_doubts.is_over_capacity() => {
                Some(Reason::OverCapacity)
            }
            _ => (is_about_join && self.loses_null_keys()).then_some(Reason::NullKeys),
        }
    }

    /// Whether more than a few records of a join by key have none.
    #[doc(hidden)]
    pub fn loses_null_keys(&self) -> bool {
        let sampled = &self.evidence.judgement.topics;
        let lacks_keys = |topic| {
            // A sample also needs a least number of them.
            if sampled.iter().any(|facts| facts.records.is_some()) {
                panel::records::null_share(self.settings.topic(topic)) >= MAX_NULL_SHARE
                    || sampled.iter().any(TopicFacts::lacks_keys)
            } else {
                self.null_key_share(topic) >= MAX_NULL_SHARE - EPSILON
            }
        };
        self.settings.is_joined_by_key() && TopicId::PAIR.into_iter().any(lacks_keys)
    }

    /// Whether the result rests on a new partition count that the user has not given.
    fn has_suggested_resize(&self) -> bool {
        !self.is_as_given()
            && self.records.as_ref().is_some_and(|records| records.resize.is_some() && records.is_count_suggested)
    }

    /// Whether the headline says that one of three or more topics differs, although the compared pair matches by chance.
    fn names_outliers(&self, panel: Panel, answer: Answer) -> bool {
        matches!(panel, Panel::Mapping | Panel::Alignment)
            && answer.id == VerdictKind::AlignedByLuck.id()
            && self.outliers().next().is_some()
    }

    fn traced_key_matches(&self, panel: Panel) -> bool {
        let trace = self.trace.as_ref().filter(|_| panel == Panel::Trace && !self.misroutes_foreign_keys());
        trace.is_some_and(|trace| trace.a.partition.is_some() && trace.a.partition == trace.b.partition)
    }
}
