//! What the question of the open panel comes to, as one id that programs can ask for.

use serde::Serialize;

/// What the open panel answers. [`Verdict`](super::Verdict) is about the alignment, whatever is open.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// - in Load `even-load`, `hot-key`, `hot-partition`, `too-few-keys`, `small-sample`, `partial-sample`, `one-partition-sample`, or `drawn-load` where clients spread records whatever their key
    /// - in Consumers `pairs-together`, `pairs-parted`, or `idle-members`; of topics that are not joined `even-members`, `hot-member`, or
    ///   `idle-members`; of a share group `pairs-shared`, or `members-share` where that does no harm
    /// - in Change `keys-stay` or `keys-move`
    /// - in Plan `keep-count`, `increase-count`, `create-topic`, `no-count`, or `even-spread` and `small-sample` without enough keys
    /// - in Lag `no-lag`, `lag-drains`, `lag-stays`, `lag-grows`, or `no-model` without rate and capacity
    /// - in Producer `written-alike` or `written-apart` where the client is certain, `several-writers`, `few-records`, `no-rule`, or `nothing-seen`
    /// - in Redis `one-slot`, `uneven-masters` or `crossslot`; of commands that somebody typed `answered`, `crossslot`, `undeclared-key` or `refused`
    /// - with one topic `placed` in Mapping and Trace, `one-topic` in Alignment, and `identified` in Producer
    /// - with three or more topics `topics-differ` where the compared pair matches and another topic does not
    /// - with literal Redis keys `placed`, `hot-tag`, `uneven-masters` or `even-masters`
    /// - elsewhere the id of the verdict, or `not-computed` where nobody knows how a client hashes
    /// - `no-keys` where there is nothing to answer, and `needs-keys` where only numbers of records are known
    pub id: &'static str,
    /// `on` where all is well, `luck` where it only looks so, `off` where it is not, `random` where nothing can be said.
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
