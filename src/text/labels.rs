//! The short localized labels that charts display, and the substitution of their placeholders.

use alloc::{string::String, sync::Arc};

use super::number::Separators;

/// Declares [`Labels`], with a field and an accessor for each `field = "name in the language file"`. Those after `;` are private.
macro_rules! labels {
    ($($(#[$doc:meta])* $field:ident = $name:literal,)+ ; $($private:ident = $private_name:literal,)+) => {
        /// The localized labels of the charts. [`Voice::labels`](crate::say::Voice::labels) provides them in English and Indonesian.
        ///
        /// `{n}`, `{m}` and `{topic}` are placeholders. The methods' descriptions quote the English labels.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct Labels(Arc<Fields>);

        /// Shared, because the page clones the labels for every frame.
        #[derive(Debug, PartialEq, Eq)]
        struct Fields { $($field: String,)+ $($private: String,)+ }

        impl Labels {
            /// Builds the labels by calling `word` with each label's name in the language file, such as `noPartition`.
            /// `Words::label` returns the built-in text for a name.
            pub fn read(word: &mut dyn FnMut(&str) -> String) -> Self {
                Self(Arc::new(Fields { $($field: word($name),)+ $($private: word($private_name),)+ }))
            }

            $($(#[$doc])* pub fn $field(&self) -> &str { &self.0.$field })+

            $(#[cfg(feature = "chart")] pub(crate) fn $private(&self) -> &str { &self.0.$private })+
        }
    };
}

labels! {
    /// The decimal separator.
    decimal = "decimal",
    /// The thousands separator.
    thousands = "thousands",
    /// The format of a percentage: `{n}%`.
    percent = "percent",
    /// The label for a partition that a topic does not have: `no partition {n}`.
    no_partition = "noPartition",
    /// The short form of [`no_partition`](Self::no_partition): `no {n}`.
    no_partition_short = "noPartitionShort",
    /// A number of keys, singular: `{n} key`.
    keys_one = "keysOne",
    /// A number of keys, plural: `{n} keys`.
    keys_many = "keysMany",
    /// The number of further items that are not listed: `+{n}`.
    more = "more",
    /// The heading for values in which each key counts by its traffic: `traffic`.
    traffic = "traffic",
    /// The heading for values counted in distinct keys: `keys`.
    keys = "keys",
    /// The heading of the row of partition counts in [`Chart::ByCount`](crate::chart::Chart::ByCount): `count`.
    count = "count",
    /// Marks the current partition count: `now`.
    now = "now",
    /// The label of the line at the mean load: `mean`.
    #[doc(alias = "mean")]
    fair = "fair",
    /// The title of a topic's partition axis: `partition of {topic}`.
    partition_of = "partitionOf",
    /// The heading of the consumer column: `consumer`.
    #[doc(alias = "consumer")]
    member = "member",
    /// The name of a partition: `partition {n}`.
    partition = "partition",
    /// The column heading in [`Chart::Consumers`](crate::chart::Chart::Consumers) for partition numbers that one consumer reads in both topics: `together`.
    together = "together",
    /// The column heading in [`Chart::Consumers`](crate::chart::Chart::Consumers) for partition numbers that different consumers read in the two topics: `split`.
    #[doc(alias = "split")]
    parted = "parted",
    /// The title of the hash slot axis: `slot`.
    slot = "slot",
    /// The name of a Redis Cluster master: `master {n}`.
    master = "master",
    /// A heading for the load of Redis masters: `load`.
    master_load = "masterLoad",
    /// The number of Redis keys on one master, out of all keys: `{n} of {m} keys`.
    redis_keys = "redisKeys",
    /// The heading for keys that share a hash slot: `same slot`.
    one_slot = "oneSlot",
    /// Marks the partition or consumer that something had in the [previous report](crate::chart::Look::before): `was {n}`.
    was = "was",
    /// Marks the recommended partition count in [`Chart::Plan`](crate::chart::Chart::Plan): `recommended`.
    recommended = "recommended",
    /// Marks the partition count that the user selected in [`Chart::Plan`](crate::chart::Chart::Plan): `selected`.
    selected = "selected",
    /// The title of the horizontal axis of [`Chart::Plan`](crate::chart::Chart::Plan): `partition count`.
    partition_count = "partitionCount",
    /// The title of the time axis of [`Chart::Lag`](crate::chart::Chart::Lag): `seconds`.
    seconds = "seconds",
    /// The title of [`Chart::Lag`](crate::chart::Chart::Lag): `Total lag in records (model)`.
    total_lag = "totalLag",
    /// The title of [`Chart::Flow`](crate::chart::Chart::Flow): `Lag per partition (model)`.
    partition_lag = "partitionLag",
    /// The heading of the column with each consumer's number of partitions in [`Chart::Consumers`](crate::chart::Chart::Consumers): `partitions`.
    partitions = "partitions",
    /// The number of further partitions that are not shown: `{n} more partitions`.
    more_partitions = "morePartitions",
    /// The title of a producer in [`Chart::Records`](crate::chart::Chart::Records): `producer`.
    producer = "producer",
    /// The label of a key's hash in [`Chart::Records`](crate::chart::Chart::Records): `hash`.
    hash = "hash",
    /// Marks a producer that does not choose the partition by key, in [`Chart::Records`](crate::chart::Chart::Records): `any partition`.
    any_partition = "anyPartition",
    /// The title of a join's output in [`Chart::Records`](crate::chart::Chart::Records): `output`.
    output = "output",
    /// The name of a consumer: `consumer {n}`.
    consumer = "consumer",
    /// The name of several consumers that are folded into one box, with their numbers as `{n}`: `consumers {n}`.
    consumer_range = "consumerRange",
    /// The name of a partition's state store in a join in [`Chart::Records`](crate::chart::Chart::Records): `store {n}`.
    store = "store",
    /// The name of several state stores that are folded into one box, with their numbers as `{n}`: `stores {n}`.
    store_range = "storeRange",
    /// The name of several partitions that are folded into one box, with their numbers as `{n}`: `partitions {n}`.
    partition_range = "partitionRange",
    /// A single partition: `{n} partition`.
    partitions_one = "partitionsOne",
    /// A number of partitions: `{n} partitions`.
    partitions_many = "partitionsMany",
    /// The title of a join's state in [`Chart::Records`](crate::chart::Chart::Records), if each consumer has one store: `memory of each consumer`.
    in_memory = "inMemory",
    /// The title of a join's state in [`Chart::Records`](crate::chart::Chart::Records), if each partition has a store: `one store per partition`.
    per_partition = "perPartition",
    /// The title of a join's state in [`Chart::Records`](crate::chart::Chart::Records), if it is a global table: `a full copy on each consumer`.
    global_table = "globalTable",
    /// Marks where the value is that a join's lookup missed: `value|is here`. A line may break at the bar.
    value_here = "valueHere",
    /// Replaces [`value_here`](Self::value_here) in the default example, whose values are prices: `price|is here`.
    price_here = "priceHere",
    /// Marks the state store in which a join's lookup finds no value: `not here`.
    not_here = "notHere",
    /// Marks a join's lookup that misses because the topics have different key columns or salts: `other key`.
    other_key = "otherKey",
    /// Marks a join's lookup that misses because the topics serialize the key differently: `other bytes`.
    other_bytes = "otherBytes",
    /// Marks a record with a null key in a join in [`Chart::Records`](crate::chart::Chart::Records): `no key`.
    no_key = "noKey",
    /// The title of a record sent before a partition count change, in [`Chart::Records`](crate::chart::Chart::Records): `sent before`.
    sent_before = "sentBefore",
    /// The title of a record sent after a partition count change, in [`Chart::Records`](crate::chart::Chart::Records): `sent after`.
    sent_after = "sentAfter",
    /// The name of a round in which consumers read one record from each partition, in [`Chart::Records`](crate::chart::Chart::Records): `turn {n}`.
    turn = "turn",
    /// A partition's number of unread records, its lag, in [`Chart::Records`](crate::chart::Chart::Records): `{n} unread`.
    unread = "unread",
    /// Marks an added partition in [`Chart::Records`](crate::chart::Chart::Records): `new`.
    new_partition = "newPartition",
    /// Marks a record that is read before an older one with the same key, after a partition count change: `newer, but read first`.
    overtakes = "overtakes",
    /// The title of the value that consumers keep for a key during a partition count change: `stored value`.
    stored = "stored",
    /// Marks a [`stored`](Self::stored) value that is not the key's newest: `stale`.
    stale = "stale",
    /// Marks a [`stored`](Self::stored) value that is the key's newest: `newest`.
    newest = "newest",
    /// The title of the option to add partitions while records are still unread, in [`Chart::Records`](crate::chart::Chart::Records): `add now`.
    add_now = "addNow",
    /// The title of the option to consume all records before adding partitions, in [`Chart::Records`](crate::chart::Chart::Records): `drain first`.
    drain_first = "drainFirst",
    /// The title of the option to move to a new topic instead of adding partitions, in [`Chart::Records`](crate::chart::Chart::Records): `new topic`.
    new_topic = "newTopic",
    /// The title of the reason why a join misses a value, in [`Chart::Records`](crate::chart::Chart::Records): `cause`.
    cause = "cause",
    /// Names different partition counts as the cause of a missed join: `partition|count`. A line may break at the bar.
    cause_count = "causeCount",
    /// Names different partitioners as the cause of a missed join: `partitioner`.
    cause_partitioner = "causePartitioner",
    /// Names different key serializers as the cause of a missed join: `key|serializer`. A line may break at the bar.
    cause_bytes = "causeBytes",
    /// Names different key columns as the cause of a missed join: `key|column`. A line may break at the bar.
    cause_key = "causeKey",
    /// Names different key salting as the cause of a missed join: `salt`.
    cause_salt = "causeSalt",
    /// Names the consumer group's assignor as the cause of a missed join: `assignor`.
    cause_assignor = "causeAssignor",
    /// Marks a producer that salts its keys: `salted`.
    salted = "salted",
    /// The number of values in a join's state store that are not shown: `+{n} more`.
    more_values = "moreValues",
    /// Marks a consumer without partitions: `idle`.
    idle = "idle",
    /// Marks a topic that has no partition for a consumer: `none left`.
    none_left = "noneLeft",
    /// The name of a line of a plan: `busiest consumer`.
    busiest_consumer = "busiestConsumer",
    /// The name of a line of a plan: `busiest partition`.
    busiest_partition = "busiestPartition",
    /// The name of a plan's lower bound: `lower bound`.
    best_possible = "bestPossible",
    /// The heading for values counted in records: `records`.
    records = "records",
    /// The name of a record: `record {n}`.
    record = "record",
    /// The title of a key whose producer ignores it: `One key, sent {n} times`.
    sent_times = "sentTimes",
    /// Marks a record that happens to match: `matches by chance`.
    by_chance = "byChance",
    /// Marks the reader's key: `yours`.
    yours = "yours",
    ;
    shown = "shown",
    one_more_partition = "oneMorePartition",
    shared_rows = "sharedRows",
    all_keys = "allKeys",
    all_traffic = "allTraffic",
    traffic_share = "trafficShare",
    key = "key",
    key_share = "keyShare",
    keys_shown = "keysShown",
    groups_shown = "groupsShown",
    pairs_shown = "pairsShown",
    in_one_slot = "inOneSlot",
    in_one_master = "inOneMaster",
    in_one_master_short = "inOneMasterShort",
    on_several_masters = "onSeveralMasters",
    on_several_masters_short = "onSeveralMastersShort",
    hot_from = "hotFrom",
    shown_of = "shownOf",
    busiest_partitions = "busiestPartitions",
    busiest_and_selected = "busiestAndSelected",
    records_one = "recordsOne",
    records_many = "recordsMany",
    only_in = "onlyIn",
    keys_in_a = "keysInA",
    plan_title = "planTitle",
    plan_capacity_title = "planCapacityTitle",
    below_join = "belowJoin",
    recommended_for_join = "recommendedForJoin",
    below_current = "belowCurrent",
    matching_records = "matchingRecords",
    last_seen = "lastSeen",
    first_seen = "firstSeen",
    unexplained = "unexplained",
    observed_in = "observedIn",
    computed = "computed",
    n_of_m = "nOfM",
    read_next = "readNext",
}

impl Labels {
    pub(crate) fn separators(&self) -> Separators<'_> {
        Separators { thousands: self.thousands(), decimal: self.decimal() }
    }
}

/// Replaces `{n}` in a label.
pub(crate) fn fill(template: &str, n: &str) -> String {
    fill_all(template, &[("n", n)])
}

/// Replaces each `{name}` in a label with its value. A placeholder without a value is removed.
pub(crate) fn fill_all(template: &str, values: &[(&str, &str)]) -> String {
    let mut pieces = template.split('{');
    let mut out = String::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        let (placeholder, rest) = piece.split_once('}').unwrap_or(("", piece));
        out.extend(values.iter().filter(|(name, _)| *name == placeholder).map(|(_, value)| *value));
        out.push_str(rest);
    }
    out
}
