//! Fixes as data: the edits that a printed command causes, its preconditions and its risks.
//!
//! One module per problem proposes fixes. Each proposal is applied to a copy of the scenario and offered only if the problem improves.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{MAX_ROWS, Report};
use crate::scenario::{Panel, Scenario, TopicId};

pub(crate) mod count;
pub(crate) mod group;
mod load;
pub(super) mod pair;
mod verify;

use verify::Trial;
pub(super) use verify::is_lower;
pub use verify::{Metrics, Outcome};

/// A change that fixes a problem.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Fix {
    /// - partition count: `more-partitions`, `new-topic`, or `repartition` in Kafka Streams
    /// - partitioner: `client`, `both-clients` where both producers change, or `ascii` where the result is right for ASCII keys only
    /// - key: `column` or `format`
    /// - consumer group: `assignor`
    /// - only in [`Report::panel_fixes`]: `key`, `salt`, `rollout`, and for Redis `tags`, `split` and `bullmq`
    pub id: &'static str,
    /// The check that it fixes, or `load`, `change` or `slot`.
    #[serde(skip)]
    pub light: &'static str,
    /// `a` or `b`, the topic that changes; empty for the consumer group and Redis.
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
    /// The checks that still fail afterwards.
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
    /// What gets worse: `key`, `matches`, `skipped`, `load-a`, `load-b`, `consumers`, `idle`, `consumer-load` or `master`.
    pub worsens: Vec<&'static str>,
    /// Topics outside the compared pair that are co-partitioned with a changed topic now, and not afterwards.
    pub breaks: Vec<String>,
    /// The measured effect. `null` for Redis, for very large scenarios, and for large ones in a report with short lists.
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

    fn edit_topic(&mut self, topic: TopicId, suffix: &str, value: &dyn ToString) {
        self.edits.push([format!("{}{suffix}", topic.id()), value.to_string()]);
    }

    /// The value that the fix gives to a link field.
    pub fn value(&self, field: &str) -> Option<&str> {
        self.edits.iter().find(|[name, _]| name == field).map(|[_, value]| value.as_str())
    }
}

/// Measures the verdict's fixes and adds those of the open panel.
pub(super) fn complete(scenario: &Scenario, report: &mut Report, listed: usize) {
    let is_full = matches!(listed, MAX_ROWS | usize::MAX);
    let trial = Trial::new(scenario, report);
    let mut fixes = match report.panel() {
        Panel::Load => load::propose(scenario, report),
        Panel::Change => count::rollout(scenario, report).into_iter().collect(),
        Panel::Redis => super::redis::fixes(&report.redis),
        Panel::Mapping
        | Panel::Producer
        | Panel::Alignment
        | Panel::Consumers
        | Panel::Trace
        | Panel::Plan
        | Panel::Lag => Vec::new(),
    };
    // Redis fixes are verified where commands are answered.
    if report.panel() != Panel::Redis {
        let is_full = is_full || !report.load.choices.is_empty();
        fixes.retain_mut(|fix| verify::settings(scenario, fix) && trial.measure(fix, is_full));
    }
    report.panel_fixes = fixes;
    report.verdict.fixes.retain_mut(|fix| trial.measure(fix, is_full));
}
