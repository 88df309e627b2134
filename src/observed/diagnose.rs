//! The diagnosis of the output of Kafka and Redis tools: hot partitions, lag, idle consumers, join errors and Redis Cluster problems.
//!
//! [`Report::observed`](crate::report::Report::observed) has the [`Diagnosis`]. Each rule that applies to the output gives one [`Check`],
//! and may give [`Finding`]s.
//!
//! # Rules and findings
//!
//! These are the values of [`Check::rule`](field@Check::rule), each with its values of [`Finding::id`]. A snapshot is one run of a command that prints offsets
//! or lag. The thresholds are heuristics, which the files in `src/observed/diagnose/rules` document.
//!
//! - **`join-error`**: a Kafka Streams or ksqlDB co-partitioning error, where the partition counts differ (`count-differs`), are not given
//!   (`count-unknown`) or are equal now (`counts-equal`).
//! - **`internal-topic`**: a changelog or repartition topic has the wrong partition count (`internal-topic`), or no listed topic
//!   has the count of a changelog (`changelog-count`).
//! - **`group-state`**: the group is `rebalancing`, has `no-consumers`, commits without members (`manual-assignment`), has `unassigned`
//!   partitions, or is a `share-group`.
//! - **`stuck`**: a committed offset did not move between two snapshots although records were waiting (`stuck`), or did not move for what
//!   may be a harmless reason (`still-offset`). `inspect` also finds a group that waits for an `open-transaction`.
//! - **`commits`**: a partition has a consumer and records, but no committed offset (`never-committed`), or the lag is exactly 1
//!   nearly everywhere (`lag-of-one`), or retention has deleted records that the group had not read (`expired`).
//! - **`producers`**: sampled records match several partitioners (`several-writers`) or one (`sampled-client`).
//! - **`sampled-keys`**: a sample of the busiest partition shows a `hot-key`, `null-keys`, `empty-keys`, `few-keys`, `sticky-batches` of
//!   records without a key, or no dominant key (`many-keys`, or `compacted-sample` if compaction may hide one).
//! - **`load`**: the busiest partition has under 1.2 times the mean (`even-load`), under 1.5 times (`mild-skew`), more (`hot-partition`) or
//!   nearly everything (`one-partition`). Some partitions have no or few records (`empty-partitions`, `starved-partitions`), every second
//!   one has few (`alternating`), or the last ones seem `added-later`. Batching or chance may explain the skew (`uneven-batches`,
//!   `few-records`), or the output lacks data (`partial-table`, `single-partition`, `start-offsets`).
//! - **`idle`**: consumers have no partition (`idle-members`), even though others have several (`idle-by-assignor`), or the range assignor
//!   could use no further consumers (`range-limit`).
//! - **`balance`**: the consumers' loads are `unbalanced`, similar (`even-members`), or cannot be judged (`no-assignment`,
//!   `balance-undecided`).
//! - **`lag-trend`**, for two snapshots: lag is not shrinking on some consumers (`slow-consumer`), on hot partitions (`hot-lag`) or on most
//!   consumers (`group-behind`). Otherwise the group is `catching-up` or `keeps-up`, or the output cannot tell (`lag-undecided`).
//! - **`lag`**, for one snapshot: lag is high on some consumers (`slow-consumer`), on hot partitions (`hot-lag`), overall (`group-behind`)
//!   or on the only listed partition (`partition-lag`). Otherwise it is moderate (`lag-undecided`) or low (`little-lag`).
//!   Both lag rules give `uneven-share` if exactly the consumers with an extra partition lag.
//! - **`streams-join`**: a Kafka Streams application reads topics with different partition counts, and does not check them (`silent-join`).
//! - **`co-location`**: equal partition numbers of topics with equal counts are on different consumers (`pairs-parted`, or
//!   `healthy-unless-joined` if no other rule found anything).
//! - **`config`**: client configuration names a partitioner that `ignores-keys`, another `partitioner`, only an assignor
//!   (`consumer-config`), or neither (`config`).
//! - **`counts`**: there is `one-topic`, or none, some or all topics have equal partition counts (`no-counts-equal`, `some-counts-equal`,
//!   `counts-equal`).
//! - **`cluster-state`**: a Redis master with slots has failed (`master-down`), slots have no master (`slots-uncovered`) or are migrating
//!   (`open-slots`), a master has no slots (`empty-master`), or a node without slots has failed (`failed-node`).
//!   `CLUSTER INFO` gives `cluster-ok` or `clusterdown`, and a finished `redis-cli --cluster fix` gives `slots-repaired`.
//! - **`redis-errors`**: the error of that name (`crossslot`, `moved`, `ask`, `tryagain`, `clusterdown`, `non-local-key`),
//!   a database other than 0 (`other-database`), or another error
//!   (`command-failed`). A cluster client gave up (`redirect-loop`), or the nodes have different slot maps (`nodes-disagree`).
//!   A shell pipeline gives one command many keys, or lists those of one node (`piped-keys`).
//! - **`redis-keys`**: whether a key is large (`big-key`, `no-big-key`) or busy (`hot-redis-key`, `no-hot-key`), the busiest keys share a
//!   hash tag (`hot-tag`), or too little was recorded (`little-traffic`).
//! - **`redis-tags`**: whether one hash tag has a fifth of a master's keys (`big-tag`, `no-big-tag`).
//! - **`redis-slots`**: whether one slot has a fifth of the load (`hot-slot`, `even-slots`), or there is too `little-data`.
//! - **`redis-masters`**: one master has 1.25 times the mean (`uneven-masters`; `uneven-slots` if its slots explain that, `uneven-keys` if
//!   they are unknown), none has (`even-masters`), or the balance is not judged (`layout`). `inspect` also finds `uneven-memory`,
//!   `uneven-traffic` and a master at its memory limit (`full-master`).
//! - **`redis-follow-ups`**: whether `INFO commandstats` has rejected calls (`rejected-commands`, `none-rejected`), and whether
//!   `redis-cli --cluster rebalance` moves slots (`rebalance-plan`, `no-rebalance`).
//!
//! The finding `healthy` belongs to no rule: it comes first if a complete description of a consumer group shows no problem.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    ConsumerLibrary, Field, GroupType, Metric, Note, Observed, client_ids, inspection::Inspection, model::Observations,
    stats::Stats,
};
use crate::{
    judge::spread::{self, Spread},
    redis::cluster::Cluster,
    tone::Tone,
};

mod assignment;
mod capacity;
mod finding;
mod follow_up;
mod group_advice;
mod kind;
mod placeholder;
mod progress;
mod remark;
mod rules;
mod step;
mod view;

pub(crate) use super::model::Caveat;
pub use super::model::{ObservedTopic, redis::ObservedMaster};
use assignment::Assignment;
pub use finding::Finding;
pub(crate) use kind::{Confidence, FindingKind, FindingPanel, RuleKind, Wording, with_finding_kinds};
pub(crate) use placeholder::{Placeholders, Value};
pub(crate) use remark::Remark;
pub use rules::Check;
pub(crate) use step::Step;
#[cfg(feature = "say")]
pub(crate) use view::Column;
use view::Style;
pub(crate) use view::{RowKind, View};

/// The findings in the output of Kafka and Redis tools, and the values that they rest on. It is in
/// [`Report::observed`](crate::report::Report::observed); start with [`findings`](Self::findings).
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Diagnosis {
    /// One `[kind, consumer group]` for each parsed piece of output, in the order added. The group is empty if it names none.
    ///
    /// - Kafka: `group` (a consumer group description), `offsets`, `log-dirs`, `counts` (by partition), `topics` (descriptions), `config`
    ///   (of a client), `sample` (a read that returned no records), and the errors `streams`, `ksql` and `internal-topic`.
    /// - Redis: `command`, `crossslot`, `redis-error` (any other error), `layout` (slot ranges), `masters` (keys by master), `tags` (keys
    ///   by hash tag), `lfu` (`redis-cli --hotkeys`), `hotkeys` (`HOTKEYS GET`), and, named after their commands, `slot-stats`, `bigkeys`,
    ///   `memkeys`, `monitor`, `keyspace`, `commandstats` and `rebalance`. `cluster-state` is `CLUSTER INFO`, or a check that lists no nodes.
    pub sources: Vec<[String; 2]>,
    /// The names of all consumer groups in the output, in order of first occurrence.
    pub groups: Vec<String>,
    /// The name of the consumer group that is diagnosed: [`Observed::group`], or else the one with the most lag on one topic. Empty if the
    /// output names no group.
    pub group: String,
    /// The name of the topic whose partitions are shown: [`Observed::topic`], or else the one with the most serious finding, or else the
    /// first. Empty if the output names no topic.
    pub topic: String,
    /// The topics of the diagnosed group and of output without a group, sorted by name. Internal topics (`__…`) are skipped if there are
    /// others.
    pub topics: Vec<ObservedTopic>,
    /// The number of consumers in the diagnosed group; `None` if unknown. Idle consumers count only if the output includes them, as
    /// `kafka-consumer-groups --describe --members` does.
    pub members: Option<u32>,
    /// How many of [`members`](Self::members) have no partition; `None` if unknown. It is 0 if the output lists only consumers with
    /// partitions.
    pub idle: Option<u32>,
    /// The seconds between the last two snapshots of offsets and lag, from [`Observed::interval`] or from `date` lines in the output;
    /// `None` if unknown.
    pub interval: Option<u64>,
    /// The [ids](crate::assignor::Assignor::id) of the assignors that give exactly the observed assignment. Empty if none does, or if the
    /// assignment is incomplete or that of Kafka Streams.
    ///
    /// Only `range`, `roundrobin`, `sarama-range`, `kafka-go-range` and `kafka-go-roundrobin` are tried. Sticky assignors depend on the
    /// group's history.
    pub assignors: Vec<&'static str>,
    /// The Redis Cluster masters in the output, with their numbers of keys and slots; empty if it describes none.
    pub masters: Vec<ObservedMaster>,
    /// What the rules concluded: problems first, then risks, then the rest, and a cause before its symptoms. A finding can also say that
    /// nothing is wrong, so check its [`tone`](field@Finding::tone).
    pub findings: Vec<Finding>,
    /// The outcome of each [rule](crate::observed::diagnose) that applies to the output, in the order in which they ran.
    pub checks: Vec<Check>,
    /// Whether the report answers the selected [question](crate::scenario::Panel) from the tool output, rather than by hashing the
    /// scenario's keys.
    ///
    /// It does if there are no keys or Redis commands to evaluate, or if a finding answers the question and [`Observed::computed`] is not
    /// set.
    pub shown: bool,
    /// Whether both the tool output and the scenario's keys can answer the selected [question](crate::scenario::Panel), so that
    /// [`Observed::computed`] chooses between them.
    pub switchable: bool,
    /// Whether the scenario has keys in addition to the tool output: [`Scenario::data`](crate::scenario::Scenario::data) is not empty.
    pub has_keys: bool,
    /// The assignor id and the number of consumers that are simulated for comparison with the real assignment: [`Observed::assignor`] and
    /// [`Observed::members`] as text, each empty if it is not set.
    ///
    /// `None` unless the question is [`Panel::Consumers`](crate::scenario::Panel::Consumers) and the output has a complete assignment that
    /// can be simulated.
    pub what_if: Option<[String; 2]>,
    /// Another consumer group that has a problem, if the diagnosed one has none and was not selected.
    #[serde(skip)]
    pub(crate) group_with_problem: Option<String>,
    /// Decides which tool and settings the next steps name.
    #[serde(skip)]
    pub(crate) group_type: GroupType,
    #[serde(skip)]
    pub(crate) consumer_library: Option<ConsumerLibrary>,
    /// By consumer, the client id that `inspect` read; empty where it is unknown.
    #[serde(skip)]
    pub(crate) client_ids: Vec<String>,
    /// By consumer, the name of its first partition.
    #[serde(skip)]
    pub(crate) first_partitions: Vec<Option<String>>,
    /// Selects the pasted client ids that apply.
    #[serde(skip)]
    pub(crate) fingerprint: Option<String>,
    /// A Redis master that commands can be sent to.
    #[serde(skip)]
    pub(crate) live_master: Option<String>,
    /// Whether the Redis cluster has keys outside database 0; `None` if that is unknown.
    #[serde(skip)]
    pub(crate) has_other_databases: Option<bool>,
    /// What is missing from the output or assumed about it.
    #[serde(skip)]
    pub(crate) caveats: Vec<Caveat>,
    #[serde(skip)]
    pub(crate) inspection: Inspection,
    /// The tables of the open panel. The first is also its chart.
    #[serde(skip)]
    pub(crate) views: Vec<View>,
}

/// What the scenario adds to the observations.
pub(crate) struct Context<'a> {
    /// The open panel, whose tables are built; `None` for a panel that no finding can answer.
    pub panel: Option<FindingPanel>,
    /// The Redis cluster, and whether it was pasted rather than redis-cli's default.
    pub cluster: Cluster,
    pub has_layout: bool,
    /// Whether the user said that the topics are joined.
    pub is_joined: bool,
    /// The id of the producer's client, if the user selected it for a topic.
    pub client: &'a dyn Fn(&ObservedTopic) -> Option<String>,
    /// The user's records of a topic's partition.
    pub sample: &'a dyn Fn(&ObservedTopic, u32) -> Option<Sample>,
    /// Whether the user has records of every partition of a topic that is not known to be empty.
    pub is_fully_sampled: &'a dyn Fn(&ObservedTopic) -> bool,
    /// Whether the user has enough records of a topic, and none has a key.
    pub is_keyless: &'a dyn Fn(&ObservedTopic) -> bool,
    /// The clients that certainly wrote the user's records.
    pub writers: &'a [String],
    /// The weight that the user's keys give each partition of a topic; empty without keys.
    pub computed: &'a dyn Fn(&ObservedTopic) -> Vec<u64>,
    /// The hash tag that most of the user's keys in a slot have.
    pub tag: &'a dyn Fn(u64) -> Option<String>,
}

impl Default for Context<'_> {
    fn default() -> Self {
        Self {
            panel: None,
            cluster: Cluster::default(),
            has_layout: false,
            is_joined: false,
            client: &|_| None,
            sample: &|_, _| None,
            is_fully_sampled: &|_| false,
            is_keyless: &|_| false,
            writers: &[],
            computed: &|_| Vec::new(),
            tag: &|_| None,
        }
    }
}

/// Records read from one partition.
#[derive(Clone, Default)]
pub(crate) struct Sample {
    pub records: u64,
    /// The number of distinct keys in this partition, and in all sampled partitions.
    pub keys: u64,
    pub all_keys: u64,
    /// The commonest key; `None` for null.
    pub key: Option<String>,
    /// Whether that key has zero bytes.
    pub is_key_empty: bool,
    /// The records of the commonest key, and of the next.
    pub key_records: u64,
    pub second_records: u64,
    /// The number of offsets from the first record to the last.
    pub span: Option<u64>,
    /// The variance that the other keys' repeats give a partition's count, divided by its mean.
    pub dispersion: f64,
    /// The partition count of the one identified producer, if that is lower than the topic's.
    pub earlier_count: Option<u32>,
    /// The client whose partitioner explains the keys, if one is certain.
    pub client: Option<String>,
}

impl Sample {
    /// Whether the commonest key is the cause of the skew of the busiest partition, which was sampled.
    fn explains_excess(&self, topic: &ObservedTopic) -> bool {
        let (share, stats) = (self.key_records as f64 / self.records as f64, Stats::of(topic.load()));
        // Of several hot keys in one partition, none need have half of the excess.
        spread::explains_excess(share, stats) || (self.has_uneven_keys() && share * stats.skew() > 1.0)
    }

    /// Whether the commonest key has three times the records of the mean key.
    fn has_uneven_keys(&self) -> bool {
        self.key_records.saturating_mul(self.keys) > 3 * self.records
    }

    /// With few keys, the commonest has a large share without standing out.
    fn has_outstanding_key(&self) -> bool {
        self.key_records >= 2 * self.second_records || self.has_uneven_keys()
    }
}

/// What a rule examines.
struct Case<'a> {
    observations: &'a Observations<'a>,
    context: &'a Context<'a>,
    /// `None` unless a consumer group is stable.
    assignment: Option<Assignment<'a>>,
}

impl Case<'_> {
    /// The id of a topic's producer client: from a configuration, or else as the user selected it.
    fn client(&self, topic: &ObservedTopic) -> Option<String> {
        let configured = self.observations.config.as_ref().and_then(|config| config.client);
        configured.map(String::from).or_else(|| (self.context.client)(topic))
    }

    /// How a topic's load is spread, and the user's sample of its busiest partition.
    fn spread(&self, topic: &ObservedTopic) -> (Spread, Option<Sample>) {
        let sample = (self.context.sample)(topic, Stats::of(topic.load()).top as u32);
        let measure = match topic.metric() {
            Metric::Recent => spread::Measure::Recent { ends: &topic.records },
            Metric::Bytes => spread::Measure::Bytes,
            _ => spread::Measure::Records,
        };
        let keys = match sample.as_ref().filter(|sample| sample.key.is_some()) {
            Some(sample) if sample.explains_excess(topic) && sample.has_outstanding_key() => spread::Keys::Hot,
            Some(_) => spread::Keys::Present,
            None => spread::Keys::Unknown,
        };
        let is_chance = keys == spread::Keys::Present
            && sample.as_ref().is_some_and(|sample| spread::is_chance(Stats::of(topic.load()), sample.dispersion));
        let spread = match Spread::of(topic.load(), measure, keys) {
            Spread::Hot(_) if is_chance => Spread::FewRecords,
            spread => spread,
        };
        (spread, sample)
    }

    /// Whether the topics are known to be joined.
    fn is_joined(&self) -> bool {
        self.context.is_joined || self.observations.join_error.is_some()
    }
}

impl Diagnosis {
    pub(crate) fn new(observed: &Observed, context: &Context) -> Self {
        let observations = Observations::merge(observed, context.has_layout.then_some(&context.cluster));
        let case = Case { observations: &observations, context, assignment: Assignment::of(&observations) };
        let (mut findings, checks) = rules::run(&case);
        let selected = observations.topic(&observed.topic).filter(|_| !observed.topic.is_empty());
        let topic_of = |finding: &Finding| observations.topic(finding.topic.as_ref()?);
        let worst =
            || findings.iter().filter(|finding| matches!(finding.tone, Tone::Problem | Tone::Risk)).find_map(topic_of);
        let lag = |topic: &&ObservedTopic| topic.lag.iter().flatten().fold(0_u64, |sum, lag| sum.saturating_add(*lag));
        let most_behind = || observations.topics.iter().rev().max_by_key(lag).filter(|topic| lag(topic) > 0);
        let any = || findings.iter().find_map(topic_of).or(observations.topics.first());
        let topic = selected.or_else(worst).or_else(most_behind).or_else(any);
        for finding in &mut findings {
            follow_up::use_pasted(&case, &observed.sources, topic, finding);
        }
        group_advice::complete(&case, &mut findings);
        let (group, redis) = (observations.group.as_ref(), &observations.redis);
        let mut out = Self {
            sources: observed
                .sources
                .iter()
                .map(|source| [source.kind.id().into(), source.name(Field::Group).into()])
                .collect(),
            topic: topic.map_or_default(|topic| topic.name.clone()),
            members: group.and_then(|group| group.members),
            idle: group.and_then(|group| group.idle),
            interval: observations.interval,
            assignors: case.assignment.iter().flat_map(|assignment| &assignment.matching).map(|one| one.id()).collect(),
            group_type: group.map_or_default(|group| group.kind),
            consumer_library: group.and_then(|group| group.library),
            first_partitions: client_ids::first_partitions(&observations.topics),
            client_ids: group.map_or_default(|group| group.client_ids.clone()),
            fingerprint: group.and_then(|group| group.fingerprint.clone()),
            live_master: redis.masters.iter().map(|master| &master.address).find(|at| redis.is_reachable(at)).cloned(),
            has_other_databases: redis.has_other_databases(),
            caveats: observations.caveats.clone(),
            inspection: Inspection::read(observed),
            findings,
            checks,
            ..Self::default()
        };
        view::add(&case, observed, topic, &mut out);
        Self {
            groups: observations.groups,
            group: observations.group_name,
            topics: observations.topics,
            masters: observations.redis.masters,
            ..out
        }
    }

    /// Whether the findings may rest on incomplete input: lines or groups were skipped, masters are missing, a scan was unfinished, a
    /// sample had no records, or lines that were read as counts could also be keys.
    #[doc(hidden)]
    pub fn is_incomplete(&self) -> bool {
        const LOST_INPUT: &[Note] = &[
            Note::SkippedLines,
            Note::UnreadCommands,
            Note::LineLimit,
            Note::SizeLimit,
            Note::GroupLimit,
            Note::OtherSeries,
            Note::ConfigLimit,
            Note::GuessedCounts,
            Note::MastersMissing,
            Note::MasterLimit,
            Note::UnfinishedScan,
            Note::NoRecords,
        ];
        LOST_INPUT.iter().any(|note| self.has_note(*note))
    }

    /// Whether a part of the client configuration could decide the partition, but was not understood or exceeds a limit. The partitioner
    /// is then unknown.
    #[doc(hidden)]
    pub fn has_unread_config(&self) -> bool {
        Note::UNREAD.into_iter().any(|note| self.has_note(note))
    }

    /// Whether `inspect` watched the group.
    #[cfg(feature = "say")]
    pub(crate) fn is_watched(&self) -> bool {
        self.has_note(Note::CommitInterval)
    }

    pub(crate) fn has_note(&self, note: Note) -> bool {
        self.caveats.iter().any(|caveat| caveat.is_note(note))
    }

    /// The first finding whose [`panel`](field@Finding::panel) is `panel`, such as `load`, `consumers` or `redis`; `None` if there is none.
    ///
    /// For `load`, only findings about [`topic`](Self::topic) count.
    pub fn lead(&self, panel: &str) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.panel == panel && self.can_lead(finding))
    }

    /// Whether a finding can be the headline of its panel. Load shows only the selected topic.
    pub(crate) fn can_lead(&self, finding: &Finding) -> bool {
        finding.panel != FindingPanel::Load || finding.topic.as_ref() == Some(&self.topic)
    }
}
