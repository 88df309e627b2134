//! The answer to the question that a scenario selects (its [panel](crate::scenario::Panel)), as a machine-readable id and a tone.

use serde::Serialize;

use super::Reason;
use crate::{
    observed::diagnose::{Finding, FindingKind},
    tone::Tone,
};

mod id;

pub use id::AnswerId;

/// The answer to the question that the scenario selects (its [panel](crate::scenario::Panel)), as an id and a tone.
///
/// In contrast, [`Verdict`](super::Verdict) is always about co-partitioning. For the answer as a sentence, use `say::Voice::sentence`.
#[doc(alias = "result")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The result. Where sampled records refute a computed one, it is that of [`Panel::Producer`](crate::scenario::Panel::Producer).
    pub id: AnswerId,
    /// The sign before the headline, with every reservation and problem counted:
    ///
    /// - `on` (blue): there is nothing to add
    /// - `off` (orange): a problem
    /// - `luck` (grey): a risk, a reservation, or a result that is right only by chance
    /// - `random` (grey): undecided
    /// - `none`: a plain lookup, or a request for keys
    #[doc(alias = "severity", alias = "status")]
    pub tone: Tone,
    /// The reservation or problem that changed the tone, if one did.
    pub reason: Option<Reason>,
    /// What the id alone means. Fixes are offered by this, since none removes a reservation.
    #[serde(skip)]
    pub(crate) severity: Tone,
    /// Whether a problem is that partitions, consumers, slots or values differ. That has its own glyph.
    #[serde(skip)]
    pub(crate) is_mismatch: bool,
}

impl Answer {
    /// The scenario has no keys.
    pub(crate) const NO_KEYS: Self = Self::undecided(AnswerId::NoKeys).unsigned();
    /// The question is about keys, but only record counts or cluster output are known.
    pub(crate) const NEEDS_KEYS: Self = Self::undecided(AnswerId::NeedsKeys).unsigned();
    /// There is no result until the user gives a value.
    pub(crate) const MISSING_VALUE: Self = Self::undecided(AnswerId::MissingValue);
    /// There is a result, but only for an assumed value.
    pub(crate) const UNCONFIRMED: Self = Self::undecided(AnswerId::AssumedValue);
    /// The keys are a sample that does not represent the whole topic.
    pub(crate) const PARTIAL_SAMPLE: Self = Self::undecided(AnswerId::PartialSample);
    /// The link was written without its imported data.
    pub(crate) const MISSING_DATA: Self = Self::undecided(AnswerId::MissingData);

    const fn new(id: AnswerId, tone: Tone) -> Self {
        Self { id, tone, reason: None, severity: tone, is_mismatch: false }
    }

    pub(crate) const fn good(id: AnswerId) -> Self {
        Self::new(id, Tone::Good)
    }

    pub(crate) const fn risk(id: AnswerId) -> Self {
        Self::new(id, Tone::Risk)
    }

    pub(crate) const fn problem(id: AnswerId) -> Self {
        Self::new(id, Tone::Problem)
    }

    pub(crate) const fn mismatch(id: AnswerId) -> Self {
        Self { is_mismatch: true, ..Self::problem(id) }
    }

    pub(crate) const fn undecided(id: AnswerId) -> Self {
        Self::new(id, Tone::Undecided)
    }

    pub(crate) const fn unsigned(self) -> Self {
        Self { tone: Tone::None, ..self }
    }

    /// Gives it this tone, and the reason if that is a change.
    pub(crate) fn because(self, reason: Reason, tone: Tone) -> Self {
        if tone == self.tone { self } else { Self { tone, reason: Some(reason), ..self } }
    }

    /// Makes it the problem that partitions or slots differ.
    pub(crate) fn mismatch_because(self, reason: Reason) -> Self {
        Self { is_mismatch: true, ..self.because(reason, Tone::Problem) }
    }

    /// Whether it is this answer, whatever has changed its tone.
    pub(crate) fn is(self, other: impl Into<Self>) -> bool {
        let other = other.into();
        (self.id, self.severity) == (other.id, other.severity)
    }

    /// Whether its [severity](Self::severity) is a problem.
    pub(crate) fn is_problem(self) -> bool {
        self.severity == Tone::Problem
    }

    /// The same, or whether a match by chance is a problem because one of the pair differs from the other topics.
    pub(crate) fn is_problem_of_pair(self) -> bool {
        self.is_problem() || self.reason == Some(Reason::TopicsDiffer)
    }

    /// The name of the sign that shows its tone; empty for none.
    #[cfg(feature = "say")]
    pub(crate) fn glyph(self) -> &'static str {
        match self.tone {
            Tone::Problem if self.is_mismatch => "off",
            Tone::Undecided if self.reason == Some(Reason::AssumedValue) => "neutral",
            tone => tone.glyph(),
        }
    }
}

impl From<&Finding> for Answer {
    fn from(finding: &Finding) -> Self {
        use FindingKind::{CountDiffers, CrossSlot, PartitionsSplit, SeveralPartitioners};
        let is_mismatch = matches!(finding.id, CountDiffers | CrossSlot | PartitionsSplit | SeveralPartitioners);
        Self { is_mismatch: is_mismatch && finding.tone == Tone::Problem, ..Self::new(finding.id.into(), finding.tone) }
    }
}
