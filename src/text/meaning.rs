//! What the marks of Mapping, Alignment, Load and Redis mean. A chart returns the meanings that it drew, and `say` words them.

use crate::choice::choice;

choice! {
    /// A kind of mark, in the order of a legend.
    pub(crate) enum Meaning {
        MatchingLine = "matching-line",
        MatchingLineWithDot = "matching-line-with-dot",
        MatchingBar = "matching-bar",
        MatchingKey = "matching-key",
        MatchingCell = "matching-cell",
        MatchingTile = "matching-tile",
        MismatchedLine = "mismatched-line",
        MismatchedDashes = "mismatched-dashes",
        MismatchedDashesWithDiamond = "mismatched-dashes-with-diamond",
        MismatchedBar = "mismatched-bar",
        MismatchedKey = "mismatched-key",
        MismatchedCell = "mismatched-cell",
        MismatchedTile = "mismatched-tile",
        Diagonal = "diagonal",
        /// The area of a mark is its share of the traffic.
        Area = "area",
        /// One record of a small load.
        Record = "record",
        /// One with the commonest value of a column that is not the key.
        MarkedRecord = "marked-record",
        HotKeyRecord = "hot-key-record",
        HotPartition = "hot-partition",
        HotKey = "hot-key",
        /// A bucket of the heaviest key, which is salted.
        Bucket = "bucket",
        Mean = "mean",
        Expected = "expected",
        /// Records without a fixed partition.
        Spread = "spread",
        SameSlot = "same-slot",
        DifferentSlots = "different-slots",
        DifferentSlotsLine = "different-slots-line",
        HotMaster = "hot-master",
        HotSlot = "hot-slot",
        HashedPart = "hashed-part",
    }
}

/// The kinds of mark that a chart has. [`Voice::legend_of`](crate::say::Voice::legend_of) explains them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Meanings(pub(crate) u32);

const _: () = assert!(Meaning::ALL.len() <= u32::BITS as usize);

impl Meanings {
    pub(crate) const fn with(self, meaning: Meaning) -> Self {
        Self(self.0 | 1 << meaning as u32)
    }

    pub(crate) fn has(self, meaning: Meaning) -> bool {
        self.with(meaning) == self
    }
}
