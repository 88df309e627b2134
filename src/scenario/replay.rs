//! The settings of the Records panel, which replays a join or a resize record by record.

use serde::Serialize;

use super::{choice, place_of};

/// The maximum number of unread records in [`Replay::backlog`].
pub const MAX_BACKLOG: u32 = 1_000_000_000;

/// What the Records panel replays, and how far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replay {
    /// The story to replay. A scenario with one topic always replays [`Story::Resize`].
    pub story: Story,
    /// Where a join looks keys up. `None` means a global table for [`Join::Global`](super::Join::Global), and otherwise consumer memory.
    #[doc(alias = "lookup")]
    pub store: Option<Store>,
    /// How the topic gets its new partition count, which is in [`Change`](super::Change).
    pub rollout: Rollout,
    /// The number of unread records when the topic grows. `None` means the observed lag, or else 1.5 records per partition.
    pub backlog: Option<u32>,
    /// The number of steps played. `None` means the pinned key's lookup, the first miss or stale value, or else the end.
    pub step: Option<u32>,
}

choice! {
    /// What the Records panel replays.
    #[derive(Serialize)]
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
    #[serde(rename_all = "kebab-case")]
    #[non_exhaustive]
    Story {
        /// Topic A's records are stored by key, and each record of topic B looks its key up.
        Join = "join",
        /// A topic gets more partitions while its consumers have a backlog.
        Resize = "resize",
    }
}

choice! {
    /// Where a join keeps topic A's values, and so which of them a lookup can find.
    #[derive(Serialize)]
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
    #[serde(rename_all = "kebab-case")]
    #[non_exhaustive]
    Store {
        /// Each consumer keeps the values of all its partitions in one map.
        Consumer = "consumer",
        /// There is one store per partition number, as in Kafka Streams.
        Partition = "partition",
        /// Every consumer has all values, as with a `GlobalKTable`.
        Global = "global",
    }
}

choice! {
    /// How a topic with unread records gets more partitions.
    #[derive(Serialize)]
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
    #[serde(rename_all = "kebab-case")]
    #[non_exhaustive]
    Rollout {
        /// Partitions are added at once.
        Now = "now",
        /// Producers pause until the lag is zero, and partitions are added then.
        Drain = "drain",
        /// Producers switch to a new topic, which the consumers read after they have finished the old one.
        NewTopic = "new-topic",
    }
}
