//! The sentences that a rule can add to a finding's explanation.

/// A further sentence. It uses the placeholders of its finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Remark {
    // Load by partition
    EndOffsetsIncludeHistory,
    SizesDependOnRetention,
    ListedPartitionsOnly,
    LittleRecentTraffic,
    EarlierSkew,
    PartitionsAdded,
    HotPartitionCauses,
    OnePartitionCauses,
    PartitionZeroCauses,
    /// The producer ignores keys, which rules out the usual causes.
    CausesWithoutKeys,
    /// The producer chooses the partition by something other than the key, such as the source table.
    PlacedByProducer,
    EmptyCauses,
    StarvedCauses,
    /// The sample has too many keys for their number to be the cause.
    CausesWithManyKeys,
    RegularStride,
    LagOfHotPartition,
    RoundRobin,
    RoundRobinRestarts,
    // Sampled records and client configuration
    SampledKey,
    SampledEmptyKey,
    MatchingClient,
    NoMatchingClient,
    MaybeCustomPartitioner,
    MaybeSetPartition,
    KeyFormat,
    // Lag
    TotalLag,
    LagInSeconds,
    LagOfOne,
    LagGrew,
    LagChanged,
    CatchUpTime,
    MoreTraffic,
    NormalLoad,
    /// The same in offsets that cover a longer time than the lag.
    NormalTotal,
    MaybeSlower,
    MaybeNoConsumer,
    MaybeRareCommits,
    MaybeTransaction,
    MaybeWaitingTurn,
    LateRecords,
    AllPartitionsLag,
    OtherPartitionsKeepUp,
    OtherConsumersKeepUp,
    OthersUndecided,
    /// The finding explains why the group is behind.
    GroupIsBehind,
    OneSnapshot,
    NoTrend,
    AssumedInterval,
    // Assignment
    Assignor,
    MatchingAssignors,
    NoMatchingAssignor,
    PartitionsCoLocated,
    BetterAssignor,
    SimulatedAssignment,
    AssumesUniform4_0,
    AssumesUniform4_1,
    IdleUnlisted,
    MembersUnchecked,
    RangeAssignsByTopic,
    JoinLimitsConsumers,
    SubscriptionsDiffer,
    MaybeRange,
    NotRange,
    /// The group uses range, which would not give this assignment.
    OtherRange,
    OnlyPartition,
    AssumesRange,
    // Redis slots and masters
    SlotRanges,
    UnreachableNodes,
    MaybeTruncated,
    MayIncludeReplicas,
    ClusterIsDown,
    SlotOwner,
    HashTag,
    OverFairShare,
    UnderFairShare,
    CommandsByMaster,
    CommandsByAssumedMaster,
    SimilarTags,
    OthersHaveRoom,
    OthersEvictLess,
    EvenEvictions,
    PastEvictions,
    UnequalLimits,
    // Redis keys
    ShareOfTotal,
    ShareOfMaster,
    LeaderByOtherMetric,
    ReshardingDoesNotHelp,
    MissingIdInKey,
    LfuIsLogarithmic,
    LargestPerType,
    OneNodeOnly,
}

impl Remark {
    /// Whether it lists causes that a producer which ignores keys rules out.
    pub const fn blames_keys(self) -> bool {
        matches!(
            self,
            Self::HotPartitionCauses
                | Self::OnePartitionCauses
                | Self::PartitionZeroCauses
                | Self::EmptyCauses
                | Self::StarvedCauses
        )
    }
}
