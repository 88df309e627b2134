//! The message ids of each finding in pasted cluster output. The English text is in `say/messages/observed.en.json`.

use crate::observed::diagnose::{Confidence, Finding, FindingKind, RuleKind, Wording};

pub(super) struct FindingMessages {
    pub headline: &'static str,
    /// The evidence and the likely causes.
    pub explanation: Option<&'static str>,
}

/// The messages of a finding's kind, unless it has a [`Wording`]: a special case with messages of its own.
pub(super) fn messages(finding: &Finding) -> FindingMessages {
    match finding.wording {
        Some(wording) => of_wording(wording),
        None => of_kind(finding.kind()),
    }
}

const fn explained(headline: &'static str, explanation: &'static str) -> FindingMessages {
    FindingMessages { headline, explanation: Some(explanation) }
}

const fn headline_only(headline: &'static str) -> FindingMessages {
    FindingMessages { headline, explanation: None }
}

#[expect(clippy::too_many_lines, reason = "one arm per finding")]
const fn of_kind(kind: FindingKind) -> FindingMessages {
    match kind {
        FindingKind::CountDiffers => explained("observed.count-differs", "observed.count-differs.why"),
        FindingKind::CountUnknown => explained("observed.count-unknown", "observed.count-unknown.why"),
        FindingKind::CountsEqual => explained("observed.counts-equal", "observed.counts-equal.why"),
        FindingKind::InternalTopic => explained("observed.internal-topic", "observed.internal-topic.why"),
        FindingKind::ChangelogCount => explained("observed.changelog-count", "observed.changelog-count.why"),
        FindingKind::Rebalancing => explained("observed.rebalancing", "observed.rebalancing.why"),
        FindingKind::NoConsumers => explained("observed.no-consumers", "observed.no-consumers.why"),
        FindingKind::ManualAssignment => explained("observed.manual-assignment", "observed.manual-assignment.why"),
        FindingKind::Unassigned => explained("observed.unassigned", "observed.unassigned.why"),
        FindingKind::ShareGroup => explained("observed.share-group", "observed.share-group.why"),
        FindingKind::Stuck => explained("observed.stuck", "observed.stuck.why"),
        FindingKind::StillOffset => explained("observed.still-offset", "observed.still-offset.why"),
        FindingKind::OpenTransaction => explained("observed.open-transaction", "observed.open-transaction.why"),
        FindingKind::NeverCommitted => explained("observed.never-committed", "observed.never-committed.why"),
        FindingKind::LagOfOne => explained("observed.lag-of-one", "observed.lag-of-one.why"),
        FindingKind::SeveralPartitioners => explained("observed.several-writers", "observed.several-writers.why"),
        FindingKind::SampledClient => explained("observed.sampled-client", "observed.sampled-client.why"),
        FindingKind::HotKey => explained("observed.hot-key", "observed.hot-key.why"),
        FindingKind::OtherDatabase => explained("observed.other-database", "observed.other-database.why"),
        FindingKind::NullKeys => explained("observed.null-keys", "observed.null-keys.why"),
        FindingKind::EmptyKeys => explained("observed.empty-keys", "observed.empty-keys.why"),
        FindingKind::FewKeys => explained("observed.few-keys", "observed.few-keys.why"),
        FindingKind::ManyKeys => explained("observed.many-keys", "observed.many-keys.why"),
        FindingKind::CompactedSample => explained("observed.compacted-sample", "observed.compacted-sample.why"),
        FindingKind::StickyBatches => explained("observed.sticky-batches", "observed.sticky-batches.why"),
        FindingKind::HotPartition => explained("observed.hot-partition", "observed.hot-partition.why"),
        FindingKind::OnePartition => explained("observed.one-partition", "observed.one-partition.why"),
        FindingKind::Alternating => explained("observed.alternating", "observed.alternating.why"),
        FindingKind::EmptyPartitions => explained("observed.empty-partitions", "observed.empty-partitions.why"),
        FindingKind::StarvedPartitions => explained("observed.starved-partitions", "observed.starved-partitions.why"),
        FindingKind::AddedLater => explained("observed.added-later", "observed.added-later.why"),
        FindingKind::UnevenBatches => explained("observed.uneven-batches", "observed.uneven-batches.why"),
        FindingKind::FewRecords => explained("observed.few-records", "observed.few-records.why"),
        FindingKind::PartialTable => explained("observed.partial-table", "observed.partial-table.why"),
        FindingKind::SinglePartition => headline_only("observed.single-partition"),
        FindingKind::StartOffsets => explained("observed.start-offsets", "observed.start-offsets.why"),
        FindingKind::EvenLoad => explained("observed.even-load", "observed.even-load.why"),
        FindingKind::MildSkew => explained("observed.mild-skew", "observed.mild-skew.why"),
        FindingKind::IdleConsumers => explained("observed.idle-members", "observed.idle-members.why"),
        FindingKind::IdleByAssignor => explained("observed.idle-by-assignor", "observed.idle-by-assignor.why"),
        FindingKind::RangeLimit => explained("observed.range-limit", "observed.range-limit.why"),
        FindingKind::Unbalanced => explained("observed.unbalanced", "observed.unbalanced.why"),
        FindingKind::NoAssignment => headline_only("observed.no-assignment"),
        FindingKind::BalanceUndecided => explained("observed.balance-undecided", "observed.balance-undecided.why"),
        FindingKind::EvenConsumers => explained("observed.even-members", "observed.even-members.why"),
        FindingKind::SlowConsumer => explained("observed.slow-consumer", "observed.slow-consumer.why"),
        FindingKind::HotLag => explained("observed.hot-lag", "observed.hot-lag.why"),
        FindingKind::UnevenShare => explained("observed.uneven-share", "observed.uneven-share.why"),
        FindingKind::GroupBehind => explained("observed.group-behind", "observed.group-behind.why"),
        FindingKind::CatchingUp => explained("observed.catching-up", "observed.catching-up.why"),
        FindingKind::LagUndecided => explained("observed.lag-undecided", "observed.lag-undecided.why"),
        FindingKind::KeepsUp => explained("observed.keeps-up", "observed.keeps-up.why"),
        FindingKind::PartitionLag => explained("observed.partition-lag", "observed.partition-lag.why"),
        FindingKind::LittleLag => explained("observed.little-lag", "observed.little-lag.why"),
        FindingKind::SilentJoin => explained("observed.silent-join", "observed.silent-join.why"),
        FindingKind::PartitionsSplit => explained("observed.pairs-parted", "observed.pairs-parted.why"),
        FindingKind::HealthyUnlessJoined => {
            explained("observed.healthy-unless-joined", "observed.healthy-unless-joined.why")
        }
        FindingKind::IgnoresKeys => explained("observed.ignores-keys", "observed.ignores-keys.why"),
        FindingKind::Partitioner => explained("observed.partitioner", "observed.partitioner.why"),
        FindingKind::ConsumerConfig => explained("observed.consumer-config", "observed.consumer-config.why"),
        FindingKind::Config => explained("observed.config", "observed.config.why"),
        FindingKind::OneTopic => explained("observed.one-topic", "observed.one-topic.why"),
        FindingKind::NoCountsEqual => explained("observed.no-counts-equal", "observed.no-counts-equal.why"),
        FindingKind::SomeCountsEqual => explained("observed.some-counts-equal", "observed.some-counts-equal.why"),
        FindingKind::MasterDown => explained("observed.master-down", "observed.master-down.why"),
        FindingKind::SlotsUncovered => explained("observed.slots-uncovered", "observed.slots-uncovered.why"),
        FindingKind::OpenSlots => explained("observed.open-slots", "observed.open-slots.why"),
        FindingKind::EmptyMaster => explained("observed.empty-master", "observed.empty-master.why"),
        FindingKind::FailedNode => explained("observed.failed-node", "observed.failed-node.why"),
        FindingKind::SlotsRepaired => explained("observed.slots-repaired", "observed.slots-repaired.why"),
        FindingKind::ClusterOk => explained("observed.cluster-ok", "observed.cluster-ok.why"),
        FindingKind::RedirectLoop => explained("observed.redirect-loop", "observed.redirect-loop.why"),
        FindingKind::NodesDisagree => explained("observed.nodes-disagree", "observed.nodes-disagree.why"),
        FindingKind::CrossSlot => explained("observed.crossslot", "observed.crossslot.why"),
        FindingKind::CommandFailed => explained("observed.command-failed", "observed.command-failed.why"),
        FindingKind::Moved => explained("observed.moved", "observed.moved.why"),
        FindingKind::Ask => explained("observed.ask", "observed.ask.why"),
        FindingKind::TryAgain => explained("observed.tryagain", "observed.tryagain.why"),
        FindingKind::ClusterDown => explained("observed.clusterdown", "observed.clusterdown.why"),
        FindingKind::PipedKeys => explained("observed.piped-keys", "observed.piped-keys.why"),
        FindingKind::NonLocalKey => explained("observed.non-local-key", "observed.non-local-key.why"),
        FindingKind::BigKey => explained("observed.big-key", "observed.big-key.why"),
        FindingKind::NoBigKey => explained("observed.no-big-key", "observed.no-big-key.why"),
        FindingKind::HotRedisKey => explained("observed.hot-redis-key", "observed.hot-redis-key.why"),
        FindingKind::NoHotKey => explained("observed.no-hot-key", "observed.no-hot-key.why"),
        FindingKind::HotTag => explained("observed.hot-tag", "observed.hot-tag.why"),
        FindingKind::LittleTraffic => explained("observed.little-traffic", "observed.little-traffic.why"),
        FindingKind::BigTag => explained("observed.big-tag", "observed.big-tag.why"),
        FindingKind::NoBigTag => explained("observed.no-big-tag", "observed.no-big-tag.why"),
        FindingKind::HotSlot => explained("observed.hot-slot", "observed.hot-slot.why"),
        FindingKind::EvenSlots => explained("observed.even-slots", "observed.even-slots.why"),
        FindingKind::LittleData => explained("observed.little-data", "observed.little-data.why"),
        FindingKind::UnevenMasters => explained("observed.uneven-masters", "observed.uneven-masters.why"),
        FindingKind::UnevenSlots => explained("observed.uneven-slots", "observed.uneven-slots.why"),
        FindingKind::UnevenKeys => explained("observed.uneven-keys", "observed.uneven-keys.why"),
        FindingKind::UnevenMemory => explained("observed.uneven-memory", "observed.uneven-memory.why"),
        FindingKind::UnevenTraffic => explained("observed.uneven-traffic", "observed.uneven-traffic.why"),
        FindingKind::FullMaster => explained("observed.full-master", "observed.full-master.why"),
        FindingKind::EvenMasters => explained("observed.even-masters", "observed.even-masters.why"),
        FindingKind::Layout => explained("observed.layout", "observed.layout.why"),
        FindingKind::RejectedCommands => explained("observed.rejected-commands", "observed.rejected-commands.why"),
        FindingKind::NoneRejected => explained("observed.none-rejected", "observed.none-rejected.why"),
        FindingKind::RebalancePlan => explained("observed.rebalance-plan", "observed.rebalance-plan.why"),
        FindingKind::NoRebalance => explained("observed.no-rebalance", "observed.no-rebalance.why"),
        FindingKind::Healthy => explained("observed.healthy", "observed.healthy.why"),
        FindingKind::NeedsKeys => explained("observed.needs-keys", "observed.needs-keys.why"),
        FindingKind::NeedsCounts => headline_only("observed.needs-counts"),
        FindingKind::NeedsGroup => headline_only("observed.needs-group"),
        FindingKind::NeedsRedis => headline_only("observed.needs-redis"),
    }
}

const fn of_wording(wording: Wording) -> FindingMessages {
    match wording {
        Wording::IdleStreamThreads => explained("observed.idle-threads", "observed.idle-threads.why"),
        Wording::NoMembers => explained("observed.no-members", "observed.no-members.why"),
        Wording::PositionLagUndecided => explained("observed.lag-undecided", "observed.position-lag.why"),
        Wording::IdleBesideBusyThreads => explained("observed.idle-threads", "observed.idle-threads.causes"),
        Wording::LagUndecidedInTwoSnapshots => {
            explained("observed.lag-undecided-twice", "observed.lag-undecided-twice.why")
        }
        Wording::SlowConsumerInTwoSnapshots => {
            explained("observed.slow-consumer-twice", "observed.slow-consumer-twice.why")
        }
        Wording::LagOnOnlyPartition => explained("observed.only-partition-lag", "observed.only-partition-lag.why"),
        Wording::OnePartitionSoFar => explained("observed.one-partition", "observed.one-so-far.why"),
        Wording::Quiet => explained("observed.quiet", "observed.empty-partitions.why"),
        Wording::QuietWithEvenTotals => explained("observed.quiet", "observed.quiet.why"),
        Wording::FullWithoutEvictions => explained("observed.full-without-evictions", "observed.full-master.refuses"),
        Wording::TagFitsMaster => explained("observed.tag-fits", "observed.tag-fits.why"),
        Wording::SlotFitsMaster => explained("observed.slot-fits", "observed.tag-fits.why"),
        Wording::EvenBesideMemory => explained("observed.even-masters", "observed.even-keys.why"),
        Wording::SinkConnector => headline_only("observed.sink-config"),
        Wording::UnreadConfig => headline_only("observed.unread-config"),
        Wording::NoRecords => explained("observed.no-records", "observed.no-records.why"),
        Wording::HotOrOldestPartition => explained("observed.hot-or-first", "observed.hot-or-first.why"),
        Wording::Unlisted => explained("observed.unlisted", "observed.unlisted.why"),
        Wording::CrossSlotElsewhere => explained("observed.crossslot-elsewhere", "observed.crossslot-elsewhere.why"),
        Wording::PartlyRead => headline_only("observed.partly-read"),
        Wording::CrossSlotSplittable => explained("observed.crossslot-splittable", "observed.crossslot-splittable.why"),
        Wording::CrossSlotInTransaction => {
            explained("observed.crossslot-transaction", "observed.crossslot-transaction.why")
        }
        Wording::CrossSlotInReshard => explained("observed.crossslot-reshard", "observed.crossslot-reshard.why"),
        Wording::PipedBatch => explained("observed.piped-batch", "observed.piped-batch.why"),
        Wording::PipedListing => explained("observed.piped-listing", "observed.piped-listing.why"),
        Wording::MovedToUnknown => explained("observed.moved-unknown", "observed.moved.why"),
        Wording::AskToUnknown => explained("observed.ask-unknown", "observed.ask.why"),
        Wording::ErrorWithoutCommand => explained("observed.error-reply", "observed.error-reply.why"),
        Wording::StateIsFail => explained("observed.state-fail", "observed.state-fail.why"),
        Wording::SomeSlotsUncovered => explained("observed.some-uncovered", "observed.slots-uncovered.why"),
        Wording::FailedNodeOfUnknownRole => explained("observed.failed-unlisted", "observed.failed-unlisted.why"),
        Wording::EvenNodes => explained("observed.even-nodes", "observed.even-masters.why"),
        Wording::ListedNodes => explained("observed.nodes", "observed.layout.why"),
        Wording::HotSlotInRecording => explained("observed.hot-slot-monitored", "observed.hot-slot-monitored.why"),
        Wording::EvenSlotsInRecording => {
            explained("observed.even-slots-monitored", "observed.even-slots-monitored.why")
        }
    }
}

/// The message id of a sentence such as "Confidence: high."
pub(super) const fn confidence(confidence: Confidence) -> &'static str {
    match confidence {
        Confidence::Certain => "observed.confidence.certain",
        Confidence::Likely => "observed.confidence.likely",
        Confidence::Possible => "observed.confidence.possible",
    }
}

/// The message id of a diagnostic rule's name. If no problem is found, the explanation lists the rules that ran, as in "Checked: load by
/// partition, lag." `None` for a rule that clears nothing about a consumer group, and so is not listed.
pub(super) const fn rule_name(rule: RuleKind) -> Option<&'static str> {
    match rule {
        RuleKind::Producers => Some("observed.rule.producers"),
        RuleKind::SampledKeys => Some("observed.rule.sampled-keys"),
        RuleKind::Load => Some("observed.rule.load"),
        RuleKind::Balance => Some("observed.rule.balance"),
        RuleKind::LagTrend => Some("observed.rule.lag-trend"),
        RuleKind::Lag => Some("observed.rule.lag"),
        RuleKind::JoinError
        | RuleKind::InternalTopic
        | RuleKind::GroupState
        | RuleKind::Stuck
        | RuleKind::Commits
        | RuleKind::Idle
        | RuleKind::StreamsJoin
        | RuleKind::CoLocation
        | RuleKind::Config
        | RuleKind::Counts
        | RuleKind::ClusterState
        | RuleKind::RedisErrors
        | RuleKind::RedisKeys
        | RuleKind::RedisTags
        | RuleKind::RedisSlots
        | RuleKind::RedisMasters
        | RuleKind::RedisFollowUps => None,
    }
}
