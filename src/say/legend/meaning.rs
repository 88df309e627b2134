//! What the marks of Mapping, Alignment, Load and Redis mean. Those charts return the meanings that they drew, and their legend has an
//! entry for each.

use alloc::{string::String, vec::Vec};

use super::{LegendEntry, Swatch};
use crate::{
    choice::choice,
    say::{Voice, key_names, panel::mapping::outcome_messages},
};

choice! {
    /// A kind of mark, in the order of a legend.
    pub(crate) enum Meaning {
        MatchingLine = "matching-line",
        MatchingLineWithDot = "matching-line-with-dot",
        MatchingBar = "matching-bar",
        MatchingKey = "matching-key",
        MatchingCell = "matching-cell",
        MismatchedLine = "mismatched-line",
        MismatchedDashes = "mismatched-dashes",
        MismatchedDashesWithDiamond = "mismatched-dashes-with-diamond",
        MismatchedBar = "mismatched-bar",
        MismatchedKey = "mismatched-key",
        MismatchedCell = "mismatched-cell",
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

/// A set of meanings, as one bit each.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Meanings(pub u32);

const _: () = assert!(Meaning::ALL.len() <= u32::BITS as usize);

impl Meanings {
    pub const fn with(self, meaning: Meaning) -> Self {
        Self(self.0 | 1 << meaning as u32)
    }

    pub fn has(self, meaning: Meaning) -> bool {
        self.with(meaning) == self
    }
}

impl Voice<'_> {
    /// The legend of the marks that a chart of this report has drawn.
    pub(crate) fn explain(&self, drawn: Meanings) -> Vec<LegendEntry> {
        let entry = |meaning: &Meaning| {
            let (swatch, message) = self.symbol_and_message(*meaning);
            let text = match meaning {
                Meaning::MarkedRecord | Meaning::HotKeyRecord => self.about_marked_records(message),
                _ => self.plain_message(message),
            };
            LegendEntry { swatch: swatch.id(), text }
        };
        Meaning::ALL.iter().filter(|meaning| drawn.has(**meaning)).map(entry).collect()
    }

    fn about_marked_records(&self, message: &str) -> String {
        let marked: Vec<_> =
            self.report.load.units.iter().flat_map(|units| &units.marked).map(String::as_str).collect();
        self.message_with(message, &values![key = key_names::brief(self, &marked)]).plain()
    }

    fn symbol_and_message(&self, meaning: Meaning) -> (Swatch, &'static str) {
        let ([matches, misses], load) = (outcome_messages(self), &self.report.load);
        match meaning {
            Meaning::MatchingLine => (Swatch::SolidLine, matches),
            Meaning::MatchingLineWithDot => (Swatch::SolidLineWithDot, matches),
            Meaning::MatchingBar => (Swatch::MatchingBar, matches),
            Meaning::MatchingKey => (Swatch::Dot, "legend.same"),
            Meaning::MatchingCell => (Swatch::MatchingCell, "legend.same"),
            Meaning::MismatchedLine => (Swatch::ThinLine, misses),
            Meaning::MismatchedDashes => (Swatch::DashedLine, misses),
            Meaning::MismatchedDashesWithDiamond => (Swatch::DashedLineWithDiamond, misses),
            Meaning::MismatchedBar => (Swatch::MissingBar, misses),
            Meaning::MismatchedKey => (Swatch::Diamond, "legend.other"),
            Meaning::MismatchedCell => (Swatch::MismatchedCell, "legend.other"),
            Meaning::Diagonal => (Swatch::Diagonal, "legend.diagonal"),
            Meaning::Area => (Swatch::None, "legend.area"),
            Meaning::Record if load.units.as_ref().is_some_and(|units| units.may_be_percentages) => {
                (Swatch::FaintSquareA, "caption.unit.percent")
            }
            Meaning::Record => (Swatch::FaintSquareA, "caption.unit.record"),
            Meaning::MarkedRecord => (Swatch::SquareA, "caption.unit.marked"),
            Meaning::HotKeyRecord => (Swatch::HotKeyBar, "caption.unit.marked"),
            Meaning::HotPartition => (Swatch::HotBar, "legend.hotPartition"),
            Meaning::HotKey => (Swatch::HotKeyBar, "legend.hotKey"),
            Meaning::Bucket => (Swatch::BucketBar, "legend.salted"),
            Meaning::Mean => (Swatch::DottedLine, "legend.fair"),
            Meaning::Expected => (Swatch::Tick, "legend.expected"),
            Meaning::Spread => {
                let is_simulated = |topic: crate::say::voice::Topic| {
                    topic.load.spread_weight > 0.0 && topic.load.seen_null_keys.is_none()
                };
                (Swatch::DottedBar, if self.topics().any(is_simulated) { "legend.drawn" } else { "legend.seen" })
            }
            Meaning::SameSlot => (Swatch::Dot, "legend.sharedSlot"),
            Meaning::DifferentSlots => (Swatch::Diamond, "legend.twoSlots"),
            Meaning::DifferentSlotsLine => (Swatch::DashedLine, "legend.twoSlots"),
            Meaning::HotMaster => (Swatch::HotBar, "legend.hotMaster"),
            Meaning::HotSlot => (Swatch::Warning, "legend.hotSlot"),
            Meaning::HashedPart => (Swatch::Underline, "legend.hashed"),
        }
    }
}
