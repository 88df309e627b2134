//! The effect of changing a topic's partition count, computed by comparing the topic before and after.

use alloc::{boxed::Box, vec::Vec};
use serde::Serialize;

use super::Report;

/// The effect of changing a topic's partition count: which keys move, and the resulting load.
#[doc(alias = "resize")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ChangeReport {
    /// The topic that changes: `a` or `b`.
    pub of: &'static str,
    /// Whether the new partition count is a multiple of the old one. With `hash % count`, a key's new partition then determines its old
    /// one.
    pub keeps_remainders: bool,
    /// A report that compares the topic before the change, as topic A, with the topic after it, as topic B. Matching keys do not move.
    ///
    /// Its own `change` is `None`, and its consumer and Redis sections are not meaningful.
    #[doc(alias = "before and after")]
    pub held: Box<Report>,
    /// The effect of each candidate partition count, including the new one.
    pub curve: Vec<CurveRow>,
}

/// The effect of changing a topic to one partition count.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CurveRow {
    /// The new partition count.
    pub count: u32,
    /// The share of keys that would move to another partition; `None` without keys.
    pub moved_keys: Option<f64>,
    /// Those keys' share of the weight.
    pub moved_weight: Option<f64>,
    /// The skew: the busiest partition's load divided by the mean load.
    pub max_over_mean: Option<f64>,
    /// The share of keys, or of [rows](super::Keys::by_row), that would match between topics A and B; `None` with one topic.
    pub together: Option<f64>,
}
