//! The result of the open panel, as a machine-readable id and a severity.

use serde::Serialize;

/// The result of the open panel. In contrast, [`Verdict`](super::Verdict) is always about co-partitioning.
#[doc(alias = "result")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The id of the result. Its values depend on the panel:
    ///
    /// - Load: `even-load`, `hot-key`, `hot-partition`, `too-few-keys`, `small-sample`, `partial-sample`, `one-partition-sample`, or
    ///   `drawn-load` if the producers spread records regardless of their key
    /// - Consumers: `pairs-together` (matching partitions share a consumer), `pairs-parted` (they do not) or `idle-members`. For topics
    ///   that are not joined, `even-members`, `hot-member` or `idle-members`. For a share group, `pairs-shared`, or `members-share` if
    ///   sharing partitions is harmless
    /// - Change: `keys-stay` or `keys-move`
    /// - Plan: `keep-count`, `increase-count`, `create-topic` or `no-count`; without enough keys, `even-spread` or `small-sample`
    /// - Lag: `no-lag`, `lag-drains`, `lag-stays`, `lag-grows`, or `no-model` without a rate and a capacity
    /// - Producer: `written-alike` or `written-apart` if the client is identified; otherwise `several-writers`, `few-records`, `no-rule`
    ///   (no known partitioner fits) or `nothing-seen` (no observed partitions)
    /// - Redis: `one-slot`, `uneven-masters` or `crossslot`. For the user's commands, `answered`, `crossslot`, `undeclared-key` or
    ///   `refused`. For literal keys, `placed`, `hot-tag`, `uneven-masters` or `even-masters`
    /// - other panels: the id of the verdict, or `not-computed` if a client's partitioner is not simulated
    ///
    /// Special cases:
    ///
    /// - with one topic: `placed` in Mapping and Trace, `one-topic` in Alignment, and `identified` in Producer
    /// - with three or more topics: `topics-differ` if the compared pair matches and another topic does not
    /// - in an own scenario whose topics are not joined: as with one topic, but `not-joined` in Alignment
    /// - in an own scenario with one key and one topic: `placed` in Consumers, unless consumers are idle
    /// - `partial-sample` in Plan, in Lag, and in Consumers without a join, if the keys are a sample of one partition
    /// - `missing-value` if the panel needs a value that is [not set](super::Report::missing)
    /// - `no-keys` if there are no keys, and `needs-keys` if only record counts are known
    pub id: &'static str,
    /// The severity: `on` for no problem, `luck` for a result that only looks right, `off` for a problem, or `random` if undetermined.
    #[doc(alias = "severity", alias = "status")]
    pub tone: &'static str,
}

impl Answer {
    pub(crate) const NO_KEYS: Self = Self::unknown("no-keys");
    pub(crate) const NEEDS_KEYS: Self = Self::unknown("needs-keys");

    pub(crate) const fn good(id: &'static str) -> Self {
        Self { id, tone: "on" }
    }

    pub(crate) const fn problem(id: &'static str) -> Self {
        Self { id, tone: "off" }
    }

    pub(crate) const fn unknown(id: &'static str) -> Self {
        Self { id, tone: "random" }
    }

    pub(crate) fn is_problem(self) -> bool {
        self.tone == "off"
    }
}
