//! The reservations and problems that change the tone of an answer.

use serde::Serialize;

use crate::scenario::TopicId;

/// The reservation or problem that gives an [`Answer`](super::Answer) another tone than its id suggests, in order of precedence.
///
/// JSON has only its name, such as `over-capacity`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Reason {
    /// The link could not hold this many keys, on which the result depends.
    MissingKeys(#[serde(skip)] u32),
    /// An export has changed the keys: it rounded or truncated them, added `.0`, or is not UTF-8.
    DamagedKeys,
    /// The busiest consumer's share of a stated rate exceeds its stated capacity.
    OverCapacity,
    /// A chosen hash tag would give a key the name of another.
    CollidingName,
    /// This many recorded Redis commands and transactions have keys in several slots.
    CrossSlotTraffic(#[serde(skip)] u64),
    /// Another consumer group of the output has a problem.
    OtherGroup,
    /// Lag rose without new records between two snapshots without dates, so they were taken as newest first.
    AssumedOrder,
    /// The result is about a condition that this kind of join does not need.
    NotNeeded,
    /// Records replays a join by key in place of a foreign-key join.
    NotReplayed,
    /// One topic of a join with a global table has a salt, which the lookup may drop.
    SaltedLookup,
    /// A key format rejects keys, which no load includes.
    SkippedKeys,
    /// The file reader rejected rows, of which one may be a hot key.
    RejectedRows,
    /// The keys are days, hours or minutes.
    KeyedByTime(#[serde(skip)] TopicId),
    /// At least a fifth of the traffic has no key.
    MostlyKeyless(#[serde(skip)] TopicId),
    /// The busiest partition is clearly above the mean, but not hot.
    UnevenPartitions(#[serde(skip)] TopicId),
    /// The same for the busiest consumer.
    UnevenConsumers,
    /// This many consumers have at least twice the partitions of another.
    DoubledPartitions(#[serde(skip)] u32),
    /// A further topic places its keys unlike topics A and B, so their load says nothing about it.
    UncheckedTopic(#[serde(skip)] TopicId),
    /// Consumers get unequal parts of the records without a fixed partition, which their load omits.
    UncountedRecords,
    /// Both topics of a join have a salt, so it works only if one is copied to every bucket.
    SaltedJoin,
    /// The assignor splits partition numbers that the given keys of topics A and B do not have.
    SplitElsewhere,
    /// The join needs no matching partitions, but a producer ignores keys, which a table cannot afford.
    UnorderedTable,
    /// The producers' library, which the consumers are assumed to use, lacks the assignor.
    MissingAssignor,
    /// The assignor is assumed, and that library has another default, which changes the result.
    OtherDefault,
    /// A joined topic has records without a key. Topic A's are never stored, and topic B's miss. From 2%, that is a problem.
    NullKeys,
    /// Keys match, but their topics are not co-partitioned.
    ByChance,
    /// Cluster output shows a problem of the load or the consumers, but the plan is modelled from the keys alone.
    ObservedProblem,
    /// The recommended partition count rests on an assumed number of consumers.
    AssumedGroup,
    /// The busiest consumer is above the target utilization of a stated capacity.
    NoHeadroom,
    /// The recommended partition count leaves this many consumers without a partition of the planned topic.
    SpareConsumers(#[serde(skip)] u32),
    /// The consumers' capacity is compared with one topic's rate, but they read other topics too.
    OneTopic(#[serde(skip)] TopicId),
    /// A resize is compared with today's salted keys, but the partition count decides which keys are hot.
    OtherHotKeys,
    /// The tag that commands need is a constant or a field's name, so it puts all ids of a family in one slot.
    OneSlotForAllIds,
    /// A blocking command has no number where its timeout belongs. That value is removed, and may have been a variable.
    NoTimeout,
    /// A join's all-clear waits for a schema id or a key format.
    AssumedValue,
    /// A resize is replayed with a new partition count that was not given.
    AssumedCount,
    /// The sampled records fit a higher partition count than the stated one.
    HigherCount,
    /// The compared keys match by chance, and one of three or more topics differs.
    TopicsDiffer,
    /// The headline is about one step of a replay.
    Step,
    /// A chosen hash tag splits or merges the groups of Redis keys.
    ChosenTag,
    /// Redis keys that seem to belong together are in different slots.
    SplitGroups,
    /// Which Redis keys belong together is a guess.
    GuessedGroups,
}
