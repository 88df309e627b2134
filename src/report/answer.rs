//! The answer to the question that a scenario selects (its [panel](crate::scenario::Panel)), as a machine-readable id and a tone.

use serde::Serialize;

use super::Reason;
use crate::{
    observed::diagnose::{Finding, FindingKind},
    scenario::TopicId,
    tone::Tone,
};

/// The answer to the question that the scenario selects (its [panel](crate::scenario::Panel)), as an id and a tone.
///
/// In contrast, [`Verdict`](super::Verdict) is always about co-partitioning. For the answer as a sentence, use `say::Voice::sentence`.
#[doc(alias = "result")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The id of the result. Its values depend on the selected [panel](crate::scenario::Panel).
    ///
    /// Mapping, Alignment and Trace:
    ///
    /// - the [id of the verdict](super::Verdict::id), or `not-computed` if a client's partitioner is not simulated
    /// - `placed`: there is one topic, and the keys' partitions are computed
    /// - `one-topic`: in Alignment instead of `placed`, since there is nothing to compare
    ///
    /// Load:
    ///
    /// - `even-load`, or the [cause of the skew](super::load::verdict()): `hot-key`, `hot-partition` or `too-few-keys`
    /// - `drawn-load`: the producers spread records regardless of their key
    /// - `small-sample`, `partial-sample`, `one-partition-sample`: the keys cannot show the skew, because they are too few, are a sample
    ///   that omits or truncates partitions, or appear to come from one partition
    ///
    /// Consumers:
    ///
    /// - `pairs-together`, `pairs-parted`: one consumer reads each key in both topics, or not
    /// - `idle-members`: a consumer has no partition
    /// - `even-members`, `hot-member`: without a join, the load is balanced, or a consumer has too much of it
    /// - `even-partitions`, `uneven-partitions`: without keys, every consumer has the same number of partitions, or not
    /// - `pairs-shared`: a share group breaks the join by key
    /// - `members-share`: a share group without such a join, which is harmless
    ///
    /// Change:
    ///
    /// - `keys-stay`, `keys-move`: no key changes its partition, or some do
    ///
    /// Plan:
    ///
    /// - the [recommended action](super::plan::PlanReport::action): `keep-count`, `increase-count`, `create-topic` or `no-count`
    /// - `even-spread`: no key has a known partition, so the records are assumed to be spread evenly
    /// - `small-sample`: there are too few keys
    ///
    /// Lag:
    ///
    /// - `no-lag`: there is no lag
    /// - `lag-drains`: the lag clears
    /// - `lag-stays`: the lag does not clear
    /// - `lag-grows`: the lag increases
    /// - `no-model`: the record rate or the consumer capacity is not known, or the group is a share group
    ///
    /// Producer:
    ///
    /// - `written-alike`, `written-apart`: the records show that the topics are co-partitioned, or that they are not
    /// - `undecided`: they show neither
    /// - `identified`: one client is identified, and there is one topic
    /// - `several-writers`: several producers are identified
    /// - `split-keys`, `mixed-keys`: one key is in several partitions, or has two schema ids or formats
    /// - `one-partition`: different keys are all in one partition, although a hash would spread them
    /// - `earlier-count`: the records fit a lower partition count
    /// - `null-keys`: the records of a joined topic have no keys
    /// - `few-records`: there are too few keys
    /// - `no-rule`: no known partitioner fits
    /// - `nothing-seen`: no record has a known partition
    ///
    /// Redis:
    ///
    /// - for key patterns: `one-slot` if the Redis keys built from each key share a slot, `uneven-masters` if they do but a master has too
    ///   much of the load, otherwise `crossslot`
    /// - for the user's commands: `answered` (all are accepted), `crossslot`, `undeclared-key` (a script accesses a key outside the slot of
    ///   its declared keys) or `refused` (any other error)
    /// - for [literal keys](super::Settings::literal_keys): `even-masters`, `uneven-masters`, `hot-tag` (one hash tag causes the imbalance)
    ///   or `placed` (too few keys to judge); with `redis.tags` or `redis.part`, also `one-slot` or `crossslot` for the keys' groups
    ///
    /// Records:
    ///
    /// - `lookups-hit`, `lookups-miss`: every lookup of the join finds its key, or not; `lookups-hit-by-luck` if they do although a check
    ///   fails
    /// - `stale-value`: after a partition count change, an older record of a key overwrites a newer one; otherwise `order-kept`, or
    ///   `order-by-luck` if the key moved and nothing ensured the order
    /// - nothing is simulated: `share-group`, `not-joined`, `no-growth` (the partition count does not increase) or `not-computed`
    ///
    /// Special cases:
    ///
    /// - the answer of Producer if sampled records refute the computed one
    /// - `no-keys` if there are no keys, and `needs-keys` if only record counts are known
    /// - `missing-value` if the panel needs a value that is [not set](super::Report::missing)
    /// - `assumed-value` if the verdict depends on a value that is [only assumed](super::Report::unconfirmed)
    /// - `partial-sample` in Plan, in Lag, and in Consumers without a join, if the keys are a sample of one partition
    /// - with three or more topics: `topics-differ` if topics A and B match and another topic does not
    /// - in a scenario that is [not based on an example](crate::scenario::Scenario::is_own):
    ///   - topics that are not joined get the answer for one topic, except for `not-joined` in Alignment
    ///   - one key in one topic gets `placed` in Consumers, unless consumers are idle
    /// - if the answer comes from [cluster output](super::Report::observations): the id of a
    ///   [`Finding`], or `needs-keys` if there is none for the panel
    pub id: &'static str,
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
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string | null"))]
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
    pub(crate) const NO_KEYS: Self = Self::undecided("no-keys").unsigned();
    /// The question is about keys, but only record counts or cluster output are known.
    pub(crate) const NEEDS_KEYS: Self = Self::undecided("needs-keys").unsigned();
    /// There is no result until the user gives a value.
    pub(crate) const MISSING_VALUE: Self = Self::undecided("missing-value");
    /// There is a result, but only for an assumed value.
    pub(crate) const UNCONFIRMED: Self = Self::undecided("assumed-value");
    /// The keys are a sample that does not represent the whole topic.
    pub(crate) const PARTIAL_SAMPLE: Self = Self::undecided("partial-sample");
    /// The link was written without its imported data.
    pub(crate) const MISSING_DATA: Self = Self::undecided("missing-data");

    const fn new(id: &'static str, tone: Tone) -> Self {
        Self { id, tone, reason: None, severity: tone, is_mismatch: false }
    }

    pub(crate) const fn good(id: &'static str) -> Self {
        Self::new(id, Tone::Good)
    }

    pub(crate) const fn risk(id: &'static str) -> Self {
        Self::new(id, Tone::Risk)
    }

    pub(crate) const fn problem(id: &'static str) -> Self {
        Self::new(id, Tone::Problem)
    }

    pub(crate) const fn mismatch(id: &'static str) -> Self {
        Self { is_mismatch: true, ..Self::problem(id) }
    }

    pub(crate) const fn undecided(id: &'static str) -> Self {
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
        use FindingKind::{CountDiffers, CrossSlot, MildSkew, PartitionsSplit, SeveralPartitioners};
        let answer = Self::new(finding.id.id(), finding.tone);
        match (finding.tone, finding.id) {
            (Tone::Good, MildSkew) => answer.because(Reason::UnevenPartitions(TopicId::A), Tone::Risk),
            (Tone::Problem, CountDiffers | CrossSlot | PartitionsSplit | SeveralPartitioners) => {
                Self::mismatch(answer.id)
            }
            _ => answer,
        }
    }
}
