//! Fixes as data: the edits that a printed command causes, its preconditions and its risks.
//!
//! One module per problem proposes fixes. Each proposal is applied to a copy of the scenario and offered only if the problem improves.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use crate::scenario::TopicId;

#[cfg(feature = "say")]
pub(crate) mod command;
pub(super) mod count;
pub(crate) mod group;
pub(super) mod pair;
pub(crate) mod shell;
mod verify;

pub(super) use verify::{LIMIT, Trial, is_lower};
pub use verify::{Metrics, Outcome};

/// A verified change that fixes a problem: the settings to edit, with its preconditions, risks and measured effect.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Fix {
    /// The kind of fix:
    ///
    /// - partition count: `more-partitions`, `new-topic`, or `repartition` in Kafka Streams
    /// - partitioner: `client`, `both-clients` if both producers change, or `ascii` if the result is right for ASCII keys only
    /// - key: `column` or `format`
    /// - consumer group: `assignor`
    /// - only in [`Report::panel_fixes`](super::Report::panel_fixes): `key`, `salt` and `rollout`; for Redis `tags`, `split` and `bullmq`;
    ///   for Plan and Lag `create-topic` and the [ids of their options](super::plan::PlanOption::id)
    pub id: &'static str,
    /// The [id of the check](super::Light::id) that it fixes, or `load`, `change`, `plan` or `slot`.
    #[doc(alias = "check")]
    #[serde(skip)]
    pub light: &'static str,
    /// The topic that changes, `a` or `b`; empty for a fix of the consumer group or of Redis.
    pub side: &'static str,
    /// The new partition count, if it changes.
    pub partitions: Option<u32>,
    /// The new client id, if the partitioner changes. The catalog has its setting.
    pub client: Option<String>,
    /// The id of the new key format, if it changes. See [`Format::line`](crate::key::Format::line).
    pub format: Option<&'static str>,
    /// The id of the new assignor, if it changes. The catalog has its setting.
    pub assignor: Option<&'static str>,
    /// The id of the client that consumers are assumed to use, where the assignor does not identify it.
    pub library: Option<String>,
    /// The command to run; empty where the catalog has the setting or there is none.
    pub command: String,
    /// The ids of the checks that still fail after the fix.
    pub leaves: Vec<&'static str>,
    /// Display order: lower is safer. Ranks need not be consecutive or distinct.
    pub rank: u32,
    /// The link fields that the fix changes, with unencoded values. A newline separates key columns.
    pub edits: Vec<[String; 2]>,
    /// The ids of its preconditions.
    pub requires: Vec<&'static str>,
    /// The ids of its risks.
    pub risks: Vec<&'static str>,
    /// Whether it can be undone.
    pub reversible: bool,
    /// The metrics that get worse: `key`, `matches`, `skipped`, `load-a`, `load-b`, `consumers`, `idle`, `consumer-load` or `master`.
    pub worsens: Vec<&'static str>,
    /// The names of the topics, other than A and B, that are co-partitioned with a changed topic before the fix but not after it.
    pub breaks: Vec<String>,
    /// The measured effect. `None` for Redis, for very large scenarios, and for large ones in a report with short lists.
    pub outcome: Option<Outcome>,
}

/// The kinds of fix, safest first. Those that leave the topics untouched come before those that move keys or cannot be undone.
const BY_SAFETY: &str = "repartition assignor bullmq tags split client both-clients ascii format column key salt new-topic more-partitions rollout";
/// Added to the rank of a fix that moves away from murmur2 or plain text.
const UNUSUAL: u32 = 100;
/// Added to the rank of a fix that breaks co-partitioning with further topics.
const BREAKING: u32 = 200;

impl Fix {
    pub(super) fn new(id: &'static str, light: &'static str, side: &'static str, risks: &[&'static str]) -> Self {
        let rank = BY_SAFETY.split(' ').take_while(|kind| *kind != id).count() as u32;
        Self { id, light, side, rank, risks: risks.into(), reversible: true, ..Self::default() }
    }

    pub(super) fn edit(&mut self, field: &str, value: &str) {
        self.edits.push([field.into(), value.into()]);
    }

    pub(super) fn edit_topic(&mut self, topic: TopicId, suffix: &str, value: &dyn ToString) {
        self.edits.push([format!("{}{suffix}", topic.id()), value.to_string()]);
    }

    /// Adds the risks of another key, or of a salt.
    pub(super) fn add_key_risks(&mut self, salt: u32, pins_null_keys: bool) {
        let is_salt = salt > 0;
        let risks = [
            ("key-order", !is_salt),
            ("salt-order", is_salt),
            ("salt-join", is_salt),
            ("null-keys", is_salt && pins_null_keys),
        ];
        self.risks.extend(risks.into_iter().filter_map(|(risk, applies)| applies.then_some(risk)));
    }

    /// The value that the fix gives to a link field.
    pub fn value(&self, field: &str) -> Option<&str> {
        self.edits.iter().find(|[name, _]| name == field).map(|[_, value]| value.as_str())
    }
}
