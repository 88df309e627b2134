//! The input of a report: topics, keys, a consumer group and a Redis Cluster, with a default for every setting.
//!
//! Parse a [`Scenario`] from a [`link`], optionally with keys as [`rows`] of text, or change the fields of [`Scenario::default`]. Parsing
//! never fails: it returns the closest valid scenario, and an [`Issue`] for each value that it corrected or skipped. Pass both to
//! [`report`](crate::report::report()).

use alloc::{
    rc::Rc,
    string::{String, ToString},
    vec::Vec,
};

use crate::{
    key::Format,
    partitioner::{PartitionCount, Partitioner, Placement},
    redis::{self, cluster::Cluster},
    simulate::Workload,
};

mod choices;
pub mod client;
pub mod consumers;
pub(crate) mod counted;
pub(crate) mod hashed;
pub mod issue;
pub mod keyed;
pub(crate) mod layout;
pub mod link;
mod literal;
pub mod plan;
pub mod preset;
pub mod replay;
pub mod rows;
pub mod seen;
mod shards;
pub mod table;
mod topic_id;
mod topics;
pub(crate) mod weight;
mod written;

pub use choices::{Choices, Named, PresetChoice};
pub use client::Client;
pub use consumers::Consumers;
pub use issue::Issue;
pub use keyed::Keyed;
pub use seen::{Given, Seen, Sighting};
pub use shards::Shards;
#[cfg(feature = "say")]
pub(crate) use shards::id_of;
pub use table::{Row, Table};
pub use topic_id::{MAX_TOPICS, TopicId};
pub use topics::{Assumed, OtherTopic};
pub use weight::Weight;
pub use written::Written;

/// All inputs of a report: topics, keys, a consumer group, a Redis Cluster and display settings.
///
/// The default has ten weighted keys and two topics, of 6 and 8 partitions, both written by the Java client. After changing
/// [`data`](Self::data) or a topic's [`keyed`](Topic::keyed), call [`choose`](Self::choose).
///
/// ```
/// use copartition::scenario::Scenario;
/// let scenario = Scenario::default();
/// assert_eq!((scenario.a.partitions.get(), scenario.b.partitions.get()), (6, 8));
/// assert_eq!(scenario.rows.len(), 10);
/// ```
#[doc(alias = "configuration")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The input table with all of its columns, as given or generated.
    pub data: Rc<Table>,
    /// The parameters that generated `data`; `None` if the data was given.
    #[doc(alias = "generated")]
    pub drawn: Option<Drawn>,
    /// The distinct keys and their weights, in order of first occurrence. [`Scenario::choose`] derives them from `data`.
    ///
    /// If topics A and B are keyed differently, each row has two keys: topic A's, then topic B's.
    #[doc(alias = "keys")]
    pub rows: Rc<Table>,
    /// The first topic.
    pub a: Topic,
    /// The second topic. Ignored if the scenario has [one topic](Self::single).
    pub b: Topic,
    /// The third and later topics.
    pub others: Vec<OtherTopic>,
    /// Whether topic A is the only topic.
    pub single: bool,
    /// Whether the user started this scenario from nothing. Its [assumed](Self::assumed) counts are then placeholders, which no answer
    /// uses; see [`Report::missing`](crate::report::Report::missing).
    pub is_own: bool,
    /// Settings that are left over from an example.
    pub assumed: Vec<Assumed>,
    /// Whether Redis keys are hashed as typed; `None` for the default, see [`Scenario::has_literal_keys`].
    pub literal_keys: Option<bool>,
    /// The partitions in which records of topic A and of topic B were observed.
    pub seen: [Rc<Seen>; 2],
    /// The kind of join, which decides whether the topics must be co-partitioned.
    pub join: Join,
    /// A proposed partition count for topic A or B.
    pub change: Change,
    /// Inputs of the partition planner.
    pub plan: plan::Plan,
    /// What the Records panel replays.
    pub replay: replay::Replay,
    /// The topic to chart when only one topic's load is shown: `Some(true)` for B, `Some(false)` for A, `None` for the one with the hotter
    /// partition.
    pub load_of_b: Option<bool>,
    /// The consumer group that subscribes to all topics.
    pub consumers: Consumers,
    /// Whether the group is a share group, in which several consumers read one partition at once. The assignor is then ignored.
    pub share_group: bool,
    /// The Redis Cluster, its key patterns and its commands.
    pub redis: Redis,
    /// The selected panel and the display settings.
    pub view: View,
    /// Pasted output of Kafka and Redis tools.
    pub observed: Rc<crate::observed::Observed>,
}

/// A topic and its producer: name, partition count, client, key format and key columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    /// A legal topic name, see [`is_topic_name`].
    pub name: String,
    /// The partition count, 1 to [`MAX_PARTITIONS`].
    pub partitions: PartitionCount,
    /// The shards of a Kinesis stream whose hash ranges are unequal; otherwise the default.
    pub shards: Shards,
    /// The producer's client, which determines the partitioner.
    pub client: Client,
    /// The key format (serializer), which turns a key's text into bytes. A Schema Registry format has the id in [`Topic::schema`].
    pub format: Format,
    /// The schema id that Schema Registry formats put before the key, 1 to [`MAX_SCHEMA`].
    pub schema: u32,
    /// The key template of [`Format::Pattern`]. [`PLACEHOLDER`] is replaced with the key, and [`OWN_NAME`] with the topic name.
    pub pattern: String,
    /// The percentage of records with a null key, 0 to [`MAX_NULL_SHARE`]. These are in addition to any null keys in the rows.
    pub null_share: u8,
    /// The columns and the salt that form the record key.
    pub keyed: Keyed,
}

/// The parameters of a generated workload. The same parameters generate the same data on every platform.
#[doc(alias = "generated", alias = "synthetic")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Drawn {
    /// The kind of events.
    pub workload: Workload,
    /// The number of events, 1 to [`MAX_EVENTS`].
    pub events: u32,
    /// The seed of the random number generator.
    pub seed: u32,
}

impl Drawn {
    /// Generates the events as a table. Identical events become one row, whose weight is their number.
    ///
    /// ```
    /// use copartition::{scenario::Drawn, simulate::Workload};
    /// let drawn = Drawn { workload: Workload::Orders, events: 120, seed: 7 };
    /// assert_eq!(drawn.table().len(), 120);
    /// ```
    pub fn table(self) -> Table {
        let mut table = Table::of(self.workload.columns().iter().map(|name| (*name).into()).collect());
        self.workload.events(self.events, self.seed.into(), &mut |values| {
            table.push(values.iter().map(|value| Some(value.as_bytes())), Weight::ONE);
        });
        table.distinct()
    }
}

/// A proposed partition count for topic A or B.
#[doc(alias = "resize")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Change {
    /// The new partition count; `None` for twice the current count, up to [`MAX_PARTITIONS`].
    pub count: Option<PartitionCount>,
    /// Whether topic B changes rather than topic A.
    pub of_b: bool,
}

impl Change {
    /// The topic that changes.
    pub const fn topic(self) -> TopicId {
        if self.of_b { TopicId::B } else { TopicId::A }
    }
}

impl Topic {
    /// The weight of the [null share](Self::null_share), given that of the records with a key.
    pub(crate) fn null_weight(&self, keyed: u64) -> u64 {
        let percent = u64::from(self.null_share);
        keyed.saturating_mul(percent) / 100_u64.saturating_sub(percent).max(1)
    }

    /// The partitioner of the topic's client.
    pub fn partitioner(&self) -> &Partitioner {
        self.client.partitioner()
    }

    /// The partition of a record with this serialized key; pass `None` for a null key.
    ///
    /// The key format is not applied here. Use [`written`](Self::written) to serialize a key first.
    ///
    /// ```
    /// use copartition::{partitioner::Placement, scenario::Scenario};
    ///
    /// assert_eq!(Scenario::default().a.place(Some(b"BBCA")), Placement::At(0));
    /// ```
    #[doc(alias = "partition")]
    pub fn place(&self, key: Option<&[u8]>) -> Placement {
        self.shards.place(self.partitioner(), key, self.partitions)
    }

    /// Whether all hashes are divided into the same ranges as those of another topic, where ranges are not equal.
    pub(crate) fn divides_as(&self, other: &Self) -> bool {
        self.ranges(self.partitions).eq(other.ranges(other.partitions))
    }

    /// The last hash of each range where the topic has so many partitions and their ranges are not equal; else none.
    pub(crate) fn ranges(&self, count: PartitionCount) -> impl Iterator<Item = u128> {
        self.shards.ends(self.partitioner(), count)
    }

    /// The topic's key serializer: its format and, for [`Format::Pattern`], its pattern with the topic name filled in.
    ///
    /// ```
    /// use copartition::{key::Format, scenario::Scenario};
    ///
    /// let mut topic = Scenario::default().a;
    /// topic.format = Format::Pattern;
    /// topic.pattern = "<topic>/<key>".into();
    /// assert_eq!(topic.written().bytes(b"BBCA").as_deref(), Ok(&b"market-updates/BBCA"[..]));
    /// ```
    #[doc(alias = "serializer")]
    pub fn written(&self) -> Written {
        let is_pattern = self.format == Format::Pattern;
        let pattern = if is_pattern { self.pattern.replace(OWN_NAME, &self.name) } else { String::new() };
        Written { format: self.format, pattern }
    }
}

/// The Redis Cluster of a scenario: its masters, its key patterns and the commands to evaluate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Redis {
    /// The number of masters, 1 to [`MAX_MASTERS`]. Slots are assigned as by `redis-cli --cluster create`.
    pub masters: u16,
    /// An explicit cluster topology, which overrides `masters`.
    #[doc(alias = "topology")]
    pub layout: Option<Cluster>,
    /// Whether to wrap the key in braces as a hash tag, so that the rest of a pattern is not hashed.
    #[doc(alias = "hash tags")]
    pub tags: bool,
    /// The pattern of the Redis keys for topic A's keys, such as `market:<key>`. [`PLACEHOLDER`] is replaced with the key.
    pub pattern_a: String,
    /// The pattern of the Redis keys for topic B's keys.
    pub pattern_b: String,
    /// The patterns of further keys of the same multi-key command, at most [`MAX_MORE_PATTERNS`].
    pub more_patterns: Vec<String>,
    /// The commands to evaluate, in redis-cli syntax. `None` means `MGET` of the [example pair](crate::report::RedisReport::spoken).
    pub command: Option<Vec<u8>>,
    /// The zero-based index of the master that receives the commands. `None` means the owner of the first key, as in a cluster client.
    pub node: Option<u16>,
    /// The client library that sends the commands; `None` for redis-cli.
    pub client: Option<&'static redis::client::Client>,
    /// The server product and version that replies.
    pub server: redis::server::Server,
}

/// The selected panel and the display settings. They decide what a report includes and shows, not where keys go.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// The selected ("open") panel: the question that the report answers.
    pub panel: Panel,
    /// Whether charts measure traffic or keys; `None` for the panel's default. See [`View::by`].
    pub measure: Option<Measure>,
    /// The first and last Redis slot to show, spanning at least [`MIN_SLOTS`]; `None` for all slots.
    pub slots: Option<[u16; 2]>,
    /// The pinned (selected) key, which is highlighted and traced. See [`Table::name`].
    pub pin: Option<Vec<u8>>,
    /// The language; `None` for the user's preferred language.
    pub lang: Option<Lang>,
    /// The colour theme.
    pub theme: Theme,
}

/// The maximum partition count of a topic in a scenario.
pub const MAX_PARTITIONS: u32 = 10_000;
/// The largest Schema Registry schema id.
pub const MAX_SCHEMA: u32 = i32::MAX as u32;
/// The maximum percentage of records with a null key. At 100% there would be no keys to analyze.
pub const MAX_NULL_SHARE: u8 = 99;
/// The maximum number of Redis masters in a scenario.
pub const MAX_MASTERS: u16 = 1_000;
/// The maximum number of generated events.
pub const MAX_EVENTS: u32 = 100_000;
/// The maximum Zipf exponent, in hundredths: 300 means 3.0.
pub const MAX_ZIPF: u16 = 300;
/// The maximum number of distinct keys in the uniform workload.
pub const MAX_KEYS: u32 = 10_000;
/// The placeholder for the key in a Kafka or Redis key pattern.
pub const PLACEHOLDER: &str = "<key>";
/// The placeholder for the topic name in [`Topic::pattern`].
#[doc(alias = "topic placeholder")]
pub const OWN_NAME: &str = "<topic>";
/// The default key pattern: Debezium's JSON key, with schemas enabled, for a table whose primary key is an integer `id`.
///
/// Debezium names the key schema after the topic, followed by `.Key`.
pub const DEBEZIUM: &str = "{\"schema\":{\"type\":\"struct\",\"fields\":[{\"type\":\"int32\",\"optional\":false,\"field\":\"id\"}],\
    \"optional\":false,\"name\":\"<topic>.Key\"},\"payload\":{\"id\":<key>}}";
/// The minimum number of slots in [`View::slots`].
pub const MIN_SLOTS: u16 = 16;
/// The maximum number of Redis key patterns in addition to those of topics A and B.
pub const MAX_MORE_PATTERNS: usize = 6;

/// One choice out of a few, each with the id that stands in links for ever.
macro_rules! choice {
    ($(#[$doc:meta])* $name:ident { $($(#[$vdoc:meta])* $variant:ident = $id:literal),+ $(,)? }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($(#[$vdoc])* $variant),+ }

        impl Default for $name {
            /// The first variant.
            fn default() -> Self {
                Self::ALL[0]
            }
        }

        impl $name {
            /// Every variant, in display order.
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            const IDS: &[&str] = &[$($id),+];

            /// The stable id used in links and HTML attributes.
            pub const fn id(self) -> &'static str {
                Self::IDS[self as usize]
            }

            /// The variant with this [id](Self::id), or `None` if there is none.
            pub fn from_id(id: &str) -> Option<Self> {
                place_of(id, Self::IDS).and_then(|place| Self::ALL.get(place).copied())
            }
        }
    };
}

use choice;

fn place_of(id: &str, ids: &[&str]) -> Option<usize> {
    ids.iter().position(|one| *one == id)
}

choice! {
    /// The question that a report answers. Each is one panel of the web page.
    #[doc(alias = "question")]
    Panel {
        /// Which partition does each key go to in each topic?
        Mapping = "mapping",
        /// Which client produced the observed records?
        Producer = "producer",
        /// How many keys have matching partitions, and is that by chance?
        Alignment = "alignment",
        /// Is a partition hot, and is a hot key the cause?
        Load = "load",
        /// Does one consumer read a key's partitions in both topics?
        Consumers = "consumers",
        /// Which keys move when the partition count changes?
        Change = "change",
        /// How is one key's partition computed, and where would other clients send it?
        Trace = "trace",
        /// Are these Redis keys in one slot, so that one command can use them?
        Redis = "redis",
        /// How many partitions does the topic need?
        Plan = "plan",
        /// Do the consumers keep up?
        Lag = "lag",
        /// What happens to each record when a join misses, or when a resize breaks the order?
        Records = "records",
    }
}

choice! {
    /// The kind of join between the topics, which decides the conditions of co-partitioning that apply.
    Join {
        /// A join of streams or tables by record key. It needs co-partitioned topics.
        Keyed = "keyed",
        /// A join with a `GlobalKTable` of topic B. Every instance has the whole table, so only the key bytes must match.
        Global = "global",
        /// A foreign-key table join into topic B. Lookups go to the partition that Java's default partitioner selects, so topic B's
        /// partitioner must agree with it.
        ForeignKey = "foreign-key",
        /// No join: the topics need not be co-partitioned.
        None = "none",
    }
}

choice! {
    /// What a chart measures: traffic or distinct keys.
    Measure {
        /// The total weight of the keys.
        Traffic = "traffic",
        /// The number of distinct keys.
        Keys = "keys",
    }
}

choice! {
    /// The language of messages and chart labels.
    Lang {
        /// English.
        En = "en",
        /// Indonesian.
        Id = "id",
    }
}

choice! {
    /// The colour theme of the web page.
    Theme {
        /// Follows the embedding page or the system setting.
        Auto = "auto",
        /// Light.
        Light = "light",
        /// Dark.
        Dark = "dark",
    }
}

/// The ten symbols of the default scenario with their weights.
const SYMBOLS: [(&str, u64); 10] = [
    ("BBCA", 24),
    ("BBRI", 18),
    ("TLKM", 14),
    ("BMRI", 12),
    ("ASII", 8),
    ("GOTO", 8),
    ("ANTM", 6),
    ("UNVR", 4),
    ("ICBP", 3),
    ("INDF", 3),
];

/// A count from a number within range, the nearest one from any other.
pub(crate) fn partitions(count: u32) -> PartitionCount {
    PartitionCount::new(count.min(MAX_PARTITIONS)).unwrap_or(PartitionCount::ONE)
}

impl Default for Scenario {
    /// Ten weighted keys, and two topics of 6 and 8 partitions.
    fn default() -> Self {
        let mut symbols = Table::of(Vec::from([String::new()]));
        for (key, weight) in SYMBOLS {
            symbols.push([Some(key.as_bytes())], Weight::whole(weight));
        }
        let data = Rc::new(symbols);
        Self {
            rows: Rc::clone(&data),
            data,
            drawn: None,
            a: Topic::default_for(TopicId::A),
            b: Topic::default_for(TopicId::B),
            others: Vec::new(),
            single: false,
            is_own: false,
            assumed: Vec::new(),
            literal_keys: None,
            seen: Default::default(),
            join: Join::default(),
            change: Change::default(),
            plan: plan::Plan::default(),
            replay: replay::Replay::default(),
            load_of_b: None,
            consumers: Consumers::default(),
            share_group: false,
            redis: Redis {
                masters: 3,
                layout: None,
                tags: false,
                pattern_a: "market:<key>".to_string(),
                pattern_b: "notif:<key>".to_string(),
                more_patterns: Vec::new(),
                command: None,
                node: None,
                client: None,
                server: redis::server::Server::default(),
            },
            view: View::default(),
            observed: Rc::default(),
        }
    }
}

impl View {
    /// The measure in effect: [`measure`](Self::measure) if set, otherwise keys in the Alignment and Consumers panels and traffic in the
    /// others.
    pub fn by(&self) -> Measure {
        let counts_keys = matches!(self.panel, Panel::Alignment | Panel::Consumers);
        let usual = if counts_keys { Measure::Keys } else { Measure::Traffic };
        self.measure.unwrap_or(usual)
    }
}

impl Scenario {
    /// One topic of the compared pair.
    pub(crate) fn side(&self, id: TopicId) -> &Topic {
        id.select(&self.a, &self.b)
    }

    /// The id of the group's assignor, or the one that stands for a share group.
    pub(crate) fn assignor_id(&self) -> &'static str {
        if self.share_group { consumers::SHARE_GROUP } else { self.consumers.assignor.id() }
    }

    /// The topic that [`change`](Self::change) applies to, and its new partition count.
    pub fn changed(&self) -> (&Topic, PartitionCount) {
        let topic = self.side(self.change.topic());
        (topic, self.change.count.unwrap_or_else(|| partitions(topic.partitions.get().saturating_mul(2))))
    }
}

impl Redis {
    /// The cluster in effect: [`layout`](Self::layout) if set, otherwise the one that redis-cli creates with [`masters`](Self::masters).
    pub fn cluster(&self) -> Cluster {
        self.layout.clone().unwrap_or_else(|| Cluster::created(self.masters))
    }

    /// All non-empty key patterns, those of topics A and B first.
    pub fn patterns(&self) -> impl Iterator<Item = &str> {
        [&self.pattern_a, &self.pattern_b]
            .into_iter()
            .chain(&self.more_patterns)
            .map(String::as_str)
            .filter(|pattern| !pattern.is_empty())
    }

    /// Builds a Redis key by replacing every [`PLACEHOLDER`] in `pattern` with `key`, wrapped in braces if `tags` is true.
    ///
    /// Braces in the pattern or the key are left unchanged.
    ///
    /// ```
    /// use copartition::scenario::Redis;
    /// assert_eq!(Redis::fill("market:<key>", b"BBCA", false), b"market:BBCA");
    /// assert_eq!(Redis::fill("market:<key>", b"BBCA", true), b"market:{BBCA}");
    /// ```
    pub fn fill(pattern: &str, key: &[u8], tags: bool) -> Vec<u8> {
        let mut out = Vec::new();
        Self::fill_into(&mut out, pattern, key, tags);
        out
    }

    /// The same at the end of what there is.
    pub(crate) fn fill_into(out: &mut Vec<u8>, pattern: &str, key: &[u8], tags: bool) {
        let (open, close): (&[u8], &[u8]) = if tags { (b"{", b"}") } else { (b"", b"") };
        let mut rest = pattern.as_bytes();
        while let Some((&byte, after)) = rest.split_first() {
            if let Some(after) = rest.strip_prefix(PLACEHOLDER.as_bytes()) {
                for part in [open, key, close] {
                    out.extend_from_slice(part);
                }
                rest = after;
            } else {
                out.push(byte);
                rest = after;
            }
        }
    }
}

/// Whether this is a legal Kafka topic name: 1 to 249 of `a-z A-Z 0-9 . _ -`, and not `.` or `..`.
///
/// Source: `apache/kafka`, `clients/…/common/internals/Topic.java`.
///
/// ```
/// use copartition::scenario::is_topic_name;
/// assert!(is_topic_name("market-updates"));
/// assert!(!is_topic_name("market updates") && !is_topic_name("..") && !is_topic_name(""));
/// ```
pub fn is_topic_name(name: &str) -> bool {
    (1..=249).contains(&name.len())
        && name != "."
        && name != ".."
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}
