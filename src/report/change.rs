//! What another partition count does to a topic: it is held against itself with the new count, as two topics are.

use alloc::{boxed::Box, vec::Vec};
use serde::Serialize;

use super::Report;

/// What another partition count does to a topic.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ChangeReport {
    /// `a` or `b`, the topic that changes.
    pub of: &'static str,
    /// Whether the new count is a whole number of old ones: a key's new number then still says what the old one was.
    pub keeps_remainders: bool,
    /// The topic before, as topic A, against the same topic after, as topic B: what lines up is what stays. It has no change of
    /// its own; its group and its Redis say nothing.
    pub held: Box<Report>,
    /// Every count that the topic could have, and the new one.
    pub curve: Vec<CurveRow>,
}

/// What a count would give.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CurveRow {
    /// The count.
    pub count: u32,
    /// The share of the keys that would move; `null` without keys.
    pub moved_keys: Option<f64>,
    /// Their share of the weight.
    pub moved_weight: Option<f64>,
    /// The load of the busiest partition ÷ the mean load.
    pub max_over_mean: Option<f64>,
    /// The share of the keys, or of the rows, that would have the same partition in both topics.
    pub together: Option<f64>,
}
