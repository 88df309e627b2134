//! The ids of answers. Stored lessons and figures contain them.

use crate::{
    choice::choice,
    observed::diagnose::{FindingKind, with_finding_kinds},
};

macro_rules! declare_answer_id {
    ($($(#[$doc:meta])* $finding:ident = $id:literal,)+) => {
        choice! {
            /// What an [`Answer`](super::Answer) says. It can be compared with its id as a string.
            ///
            /// Where [cluster output](crate::report::Report::observations) answers the question, it is that of the leading finding.
            pub enum AnswerId {
                // Requests for input
                /// The scenario has no keys.
                NoKeys = "no-keys",
                /// The answer needs a value that is [not set](crate::report::Report::missing).
                MissingValue = "missing-value",
                /// The verdict depends on a value that is [only assumed](crate::report::Report::unconfirmed).
                AssumedValue = "assumed-value",
                /// The link was written without its imported data.
                MissingData = "missing-data",
                /// The keys are a sample that omits or truncates partitions.
                PartialSample = "partial-sample",
                // Mapping, Alignment and Trace
                /// The keys have partitions, consumers or slots, and there is nothing to judge.
                Placed = "placed",
                /// A client's partitioner is not simulated.
                NotComputed = "not-computed",
                /// The topics are not joined.
                NotJoined = "not-joined",
                /// The kind of join needs no co-partitioning, and its own conditions hold.
                NotNeeded = "not-needed",
                /// The topics are co-partitioned.
                Aligned = "aligned",
                /// The topics are co-partitioned, but matching partitions are on different consumers.
                SplitByConsumers = "parted-consumers",
                /// The topics are not co-partitioned, although every given key matches.
                AlignedByLuck = "aligned-by-luck",
                /// The key columns or salts differ.
                KeyDiffers = "key-differs",
                /// The key formats differ.
                BytesDiffer = "bytes-differ",
                /// The partitioners differ.
                HashDiffers = "hash-differs",
                /// Topics A and B match, but another topic does not.
                TopicsDiffer = "topics-differ",
                /// Sampled records neither confirm nor refute that the topics are co-partitioned.
                Undecided = "undecided",
                // Load
                /// There are so few keys that chance alone usually makes some partition hot.
                TooFewKeys = "too-few-keys",
                /// The producers spread records regardless of their key.
                SpreadLoad = "drawn-load",
                /// There are too few keys to tell skew from chance.
                SmallSample = "small-sample",
                /// The keys appear to have been read from one partition.
                OnePartitionSample = "one-partition-sample",
                // Consumers
                /// One consumer reads each key in both topics.
                KeysTogether = "pairs-together",
                /// Without a join, a consumer has too much of the load.
                HotConsumer = "hot-member",
                /// Without keys, every consumer has the same number of partitions.
                EqualPartitions = "even-partitions",
                /// Without keys, some consumers have more partitions than others.
                UnequalPartitions = "uneven-partitions",
                /// A share group breaks the join by key.
                ShareGroupBreaksJoin = "pairs-shared",
                /// The consumers form a share group, which is harmless without a join by key.
                ShareGroupWithoutJoin = "members-share",
                // Change
                /// No key changes its partition.
                KeysStay = "keys-stay",
                /// Some keys change their partition.
                KeysMove = "keys-move",
                // Plan
                /// The plan keeps the partition count.
                KeepCount = "keep-count",
                /// The plan increases the partition count.
                IncreaseCount = "increase-count",
                /// The plan creates the topic.
                CreateTopic = "create-topic",
                /// No partition count keeps the busiest consumer within its limit.
                NoCount = "no-count",
                /// No key has a known partition, so the plan assumes an even spread.
                EvenSpread = "even-spread",
                // Lag
                /// There is no lag.
                NoLag = "no-lag",
                /// The lag clears.
                LagDrains = "lag-drains",
                /// The lag does not clear.
                LagStays = "lag-stays",
                /// The lag increases.
                LagGrows = "lag-grows",
                /// The record rate or the consumer capacity is not known, or the group is a share group.
                NoModel = "no-model",
                // Producer
                /// Sampled records show that the topics are co-partitioned.
                WrittenAlike = "written-alike",
                /// Sampled records show that the topics are not co-partitioned.
                WrittenApart = "written-apart",
                /// One client is identified, and there is no join to check.
                Identified = "identified",
                /// One key is in several partitions.
                SplitKeys = "split-keys",
                /// One key has two schema ids or formats.
                MixedKeys = "mixed-keys",
                /// The records fit a lower partition count.
                EarlierCount = "earlier-count",
                /// No known partitioner explains the records.
                NoPartitionerFits = "no-rule",
                /// No record has a known partition.
                NoRecords = "nothing-seen",
                // Redis
                /// The Redis keys of each id or group share a slot.
                OneSlot = "one-slot",
                /// A cluster accepts all commands.
                Answered = "answered",
                /// A script accesses a key outside the slot of its declared keys.
                UndeclaredKey = "undeclared-key",
                /// A cluster refuses a command with another error than `CROSSSLOT`.
                Refused = "refused",
                // Records
                /// Every lookup of the join finds its key.
                LookupsHit = "lookups-hit",
                /// Every lookup finds its key, although a co-partitioning check fails.
                LookupsHitByLuck = "lookups-hit-by-luck",
                /// Some lookups miss.
                LookupsMiss = "lookups-miss",
                /// A resize keeps the order of the key's records.
                OrderKept = "order-kept",
                /// The key moved and kept its order, but nothing ensured that.
                OrderKeptByLuck = "order-by-luck",
                /// After a resize, an older record of a key overwrites a newer one.
                StaleValue = "stale-value",
                /// The partition count does not increase, so there is no resize to replay.
                NoGrowth = "no-growth",
                $($(#[$doc])* $finding = $id,)+
            }
        }

        impl From<FindingKind> for AnswerId {
            fn from(kind: FindingKind) -> Self {
                match kind { $(FindingKind::$finding => Self::$finding,)+ }
            }
        }
    };
}
with_finding_kinds!(declare_answer_id);
