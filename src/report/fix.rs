//! Suggested configuration changes, as data: the settings that each one edits, its preconditions, its risks and its measured effect.
//!
//! Each [`Fix`] is checked on a copy of the scenario's settings. Where its effect on the keys can be measured too ([`Fix::outcome`]), it is
//! offered only if the problem improves. Fixes for co-partitioning are in
//! [`Verdict::fixes`](super::Verdict::fixes), and all others in [`Report::panel_fixes`](super::Report::panel_fixes).
//!
//! A fix describes its change as edits of [link](crate::scenario::link) fields: the `name=value` pairs in which a scenario is serialized.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::scenario::TopicId;
use crate::{
    assignor::Assignor,
    key::Format,
    report::{Overall, kind::CheckKind},
};

#[cfg(feature = "say")]
pub(crate) mod command;
pub(crate) mod count;
pub(super) mod edit;
pub(crate) mod group;
mod kind;
pub(super) mod pair;
mod prerequisite;
pub(crate) mod shell;
mod verify;

pub(crate) use kind::{FixKind, Regression, Requirement, Risk, Target};
pub(super) use verify::{FixVerifier, is_clearly_lower};
pub use verify::{Metrics, Outcome};

/// A suggested change to topics, producers, consumers or Redis keys, with its preconditions, risks and measured effect.
///
/// Its settings have been checked on a copy of the scenario, and its effect has been measured if it has an [`outcome`](Self::outcome).
/// Fixes for co-partitioning are in [`Verdict::fixes`](super::Verdict::fixes), and all others in
/// [`Report::panel_fixes`](super::Report::panel_fixes).
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Fix {
    /// The kind of fix. For co-partitioning:
    ///
    /// - `more-partitions`: add partitions to a topic; also offered for skew
    /// - `new-topic`: replace a topic with one that has fewer partitions
    /// - `repartition`: repartition a topic in Kafka Streams
    /// - `client`: change the partitioner of one topic's producer
    /// - `both-clients`: set the producers of both topics to partitioners that agree with Java's default
    /// - `ascii`: like `client`, but the partitions match for ASCII keys only
    /// - `column`: key a topic by the other topic's key column
    /// - `format`: serialize a topic's keys as the other topic does
    /// - `assignor`: change the consumer group's assignor
    ///
    /// For skew and capacity:
    ///
    /// - `key`: use other key columns
    /// - `salt`: append a bucket number to keys, to spread each over several partitions
    /// - `rollout`: change the partition count of a topic in use, and of the topics joined with it
    /// - `create-topic`: create the planned topic
    /// - `salt-all`, `consumers`, `dedicated`: see [`PlanOption::id`](super::plan::PlanOption::id)
    ///
    /// For Redis:
    ///
    /// - `tags`: add hash tags to the keys
    /// - `argv`: pass a script its values in `ARGV` instead of `KEYS`
    /// - `split`: send one command per slot
    /// - `bullmq`: put a hash tag in the key prefix of a `BullMQ` queue
    pub id: FixKind,
    /// The problem that it fixes: a failed [co-partitioning check](super::Light::id) (`key`, `count`, `partitioner` or `consumers`), or
    /// `load` (partition skew), `change` (keys that a new partition count moves), `plan` (capacity) or `slot` (`CROSSSLOT` in Redis).
    #[serde(skip)]
    pub target: Target,
    /// The topic that the fix is for; `None` for a fix of the consumer group or of Redis. `edits` may change other topics too.
    ///
    /// In JSON it is `side`: `a`, `b` or an empty string.
    #[serde(rename = "side", serialize_with = "id_or_empty")]
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string"))]
    pub topic: Option<TopicId>,
    /// The partition count after the fix; `None` if the fix sets none.
    pub partitions: Option<u32>,
    /// The [catalog](crate::partitioner::catalog) id of the producer's new client and partitioner. The catalog has its setting.
    ///
    /// `None` unless `id` is `client`, `both-clients` or `ascii`.
    pub client: Option<String>,
    /// The id of the new key format (serializer); `None` unless `id` is `format`. [`Format::line`](crate::key::Format::line) has its
    /// setting.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string | null"))]
    pub format: Option<Format>,
    /// The id of the new assignor; `None` unless `id` is `assignor`. The [catalog](crate::assignor::catalog) has its setting.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string | null"))]
    pub assignor: Option<Assignor>,
    /// For an `assignor` fix, the id of the client library that the consumers are assumed to use. A scenario does not name their
    /// library, so this is the client of the producer of topic A or B.
    ///
    /// `None` for other fixes, and if no such assumption is made.
    pub library: Option<String>,
    /// The text to run or paste: shell commands for `localhost`, one per line, ksqlDB statements, Redis commands or client code.
    ///
    /// Empty if there is none, as when the fix only changes `client`, `format` or `assignor`.
    pub command: String,
    /// The [co-partitioning checks](super::Light::id) that fail both before and after the fix: any of `key`, `count` and `partitioner`.
    ///
    /// An `ascii` fix does not list `partitioner`.
    pub leaves: Vec<CheckKind>,
    /// Display order: lower is safer. Ranks need not be consecutive or distinct.
    pub rank: u32,
    /// The scenario settings that the fix changes, as `[name, value]` of [link](crate::scenario::link) fields, such as `["a", "8"]`.
    ///
    /// Values are not percent-encoded, and a newline separates key columns. Empty for `dedicated`, which a scenario cannot express.
    pub edits: Vec<[String; 2]>,
    /// The ids of its preconditions; empty if there are none.
    ///
    /// - `drained`: producers are stopped and the lag is zero
    /// - `joined-count`: the partition count is higher than requested, because a joined topic cannot shrink
    /// - `both-clients`: the other topic's producer changes too
    /// - `ksql-stream`: a ksqlDB stream exists on the topic
    /// - `assigner`: this project's own assignor is added to the consumers; it is for `KafkaJS`, which spells the word "assigner"
    /// - `library`: the consumers use the client in [`library`](Self::library)
    /// - `version`: the client is recent enough to have the partitioner
    /// - `murmur-gem`: the Ruby gem `digest-murmurhash` is installed
    /// - `cockroachdb`, `fluentd`, `materialize`, `spring-cloud-stream`, `watermill`: that producer needs a certain version or further
    ///   setup
    /// - `bullmq`: the queue is drained, and all of its clients get the new prefix
    pub requires: Vec<Requirement>,
    /// The ids of its risks and side effects. `say::SaidFix::risks` has them as sentences.
    ///
    /// Partition count:
    ///
    /// - `irreversible`: added partitions cannot be removed
    /// - `offset-reset`: consumers with `auto.offset.reset=latest` can skip records in new partitions
    /// - `old-records`: existing records are not moved, which can break per-key ordering and compaction
    /// - `moved-keys`: existing records are not moved, which can break per-key ordering; for systems other than Kafka
    /// - `streams-state`: Kafka Streams state needs a reset
    /// - `topic-config`, `empty-topic`: the new topic needs the old one's configuration, and its records
    /// - `internal-topic`: Kafka Streams adds an internal topic
    ///
    /// Keys and partitioners:
    ///
    /// - `every-producer`, `deserializers`: every producer, or every consumer's deserializer, must change
    /// - `leaves-murmur2`: the topic no longer uses the partitioner that Kafka Streams and ksqlDB expect
    /// - `ascii-only`: the partitions match for ASCII keys only
    /// - `new-stream`: ksqlDB writes a new topic, which the consumers must switch to
    /// - `key-order`: existing records keep their keys, and ordering is then per new key
    /// - `salt-order`, `salt-join`: salted keys lose their ordering, and a join needs the same bucket on both sides
    /// - `null-keys`: a salt does not move null keys
    ///
    /// Consumer group:
    ///
    /// - `rolling-restart`: the consumers restart one by one with both assignors, then again without the old one
    /// - `full-restart`: all consumers must stop before any starts with the new assignor
    /// - `broker-assignor`: the broker selects the assignor, so partitions can move at the first restart
    /// - `share-group`: without the share group, consumers beyond the partition count are idle
    ///
    /// Redis:
    ///
    /// - `renamed-keys`: stored keys must be migrated to their new names
    /// - `kept-key`: the same, except for the key inside the hash tag, which keeps its name and slot
    /// - `renamed-value`: a value that names a renamed key is renamed too
    /// - `changed-script`: the text of a script changes, and with it its SHA-1
    /// - `one-slot`: the keys of a hash tag share one slot, which cannot be split
    /// - `script`: a script may build further keys without the hash tag
    /// - `not-atomic`: the operation is no longer atomic
    ///
    /// `other-topics` means that a fix of the join leaves out a topic other than A and B, which is still not co-partitioned with them.
    ///
    /// `not-measured` means that the scenario is too large to compute [`outcome`](Self::outcome).
    pub risks: Vec<Risk>,
    /// Whether it can be undone; `false` if it adds partitions to an existing topic.
    pub reversible: bool,
    /// The ids of what gets worse with the fix. Loads count as worse only if they differ by more than 10%.
    ///
    /// - `key`: the topics may then salt different keys
    /// - `matches`: fewer keys have the same partition in both topics
    /// - `skipped`: a key format rejects more keys
    /// - `load-a`, `load-b`: the busiest partition of topic A or B has more load
    /// - `consumers`: matching partitions are then on different consumers
    /// - `idle`: more consumers have no partition
    /// - `consumer-load`: the busiest consumer has more load
    /// - `master`: the busiest Redis master has more load
    pub worsens: Vec<Regression>,
    /// The names of the topics, other than A and B, that are co-partitioned with a changed topic before the fix but not after it.
    pub breaks: Vec<String>,
    /// The metrics before and after the fix.
    ///
    /// `None` for Redis, for a topic that does not exist yet, without `edits`, if only record counts per partition are known, for very
    /// large scenarios, and for large ones in a preview.
    pub outcome: Option<Outcome>,
}

#[expect(clippy::ref_option, clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference to the field")]
fn id_or_empty<S: serde::Serializer>(topic: &Option<TopicId>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&topic.map_or_default(TopicId::id))
}

impl Fix {
    /// A reversible fix without risks or edits, which belongs to no topic. Its rank is the position of `kind` in [`FixKind`].
    pub(super) fn new(kind: FixKind, target: Target) -> Self {
        Self { id: kind, target, rank: kind as u32, reversible: true, ..Self::default() }
    }

    /// Sets the topic that the fix changes.
    pub(super) fn for_topic(self, topic: TopicId) -> Self {
        Self { topic: Some(topic), ..self }
    }

    pub(super) fn with_risks(self, risks: &[Risk]) -> Self {
        Self { risks: risks.to_vec(), ..self }
    }

    /// Whether it adds partitions to an existing topic. Kafka cannot remove them, and nothing else makes a fix irreversible.
    pub(crate) const fn adds_partitions(&self) -> bool {
        !self.reversible
    }

    /// Whether its command creates or alters a topic. Any option of a plan can include a resize.
    pub(super) fn has_topic_command(&self) -> bool {
        let resizes = matches!(self.id, FixKind::NewTopic | FixKind::MorePartitions | FixKind::Rollout);
        (resizes || self.target == Target::Capacity) && !self.command.is_empty()
    }

    pub(crate) fn is_salt(&self) -> bool {
        matches!(self.id, FixKind::Salt | FixKind::SaltAll)
    }

    /// The client id that the consumers are assumed to have in common with a producer, such as `confluent-kafka-dotnet`.
    fn consumer_client_id(&self) -> Option<&str> {
        self.library.as_deref()
    }

    /// Records checks that fail both before and after the fix. A check that is repeated consecutively is listed once.
    fn add_remaining_failures(&mut self, checks: &[CheckKind]) {
        self.leaves.extend(checks);
        self.leaves.dedup();
    }

    pub(super) fn require(&mut self, requirements: impl IntoIterator<Item = Requirement>) {
        self.requires.extend(requirements);
    }

    pub(super) fn add_risks(&mut self, risks: impl IntoIterator<Item = Risk>) {
        self.risks.extend(risks);
    }

    pub(super) fn add_regressions(&mut self, regressions: impl IntoIterator<Item = Regression>) {
        self.worsens.extend(regressions);
    }

    /// Adds an edit of a link field that has no function in the `edit` module.
    pub(super) fn edit(&mut self, field: &str, value: &str) {
        self.edits.push([field.into(), value.into()]);
    }

    /// Adds the risks of salting the keys of a topic that has this load.
    pub(super) fn add_salt_risks(&mut self, load: Overall) {
        self.add_risks([Risk::SaltOrder, Risk::SaltJoin]);
        let null_keys_share_one_partition = load.no_key.partition.is_some();
        if null_keys_share_one_partition {
            self.add_risks([Risk::NullKeys]);
        }
    }

    /// The value that [`edits`](Self::edits) gives to a [link](crate::scenario::link) field such as `b.client`; `None` if it is not edited.
    #[doc(hidden)]
    pub fn value(&self, field: &str) -> Option<&str> {
        self.edits.iter().find(|[name, _]| name == field).map(|[_, value]| value.as_str())
    }
}
