//! The legend's entry for each kind of mark that a chart has drawn.

use alloc::{string::String, vec::Vec};

use super::{LegendEntry, Swatch};
use crate::{
    say::{Voice, key_names, panel::mapping::outcome_messages},
    text::meaning::{Meaning, Meanings},
};

impl Voice<'_> {
    /// The whole legend of a chart of this report: an entry for each kind of mark that it has, and then [`legend`](Self::legend).
    ///
    /// ```
    /// use copartition::{chart::{self, Chart, Look}, report::report, say::{Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let (report, words) = (report(&Scenario::default(), Vec::new()), Words::of(Lang::En));
    /// let voice = Voice::new(&report, &words);
    /// let look = Look::new(Chart::Mapping, 692.0, voice.labels());
    /// let legend = voice.legend_of(chart::meanings(Chart::Mapping, &report, &look));
    /// assert_eq!((legend[0].swatch, legend[0].text.as_str()), ("level", "same partition"));
    /// ```
    pub fn legend_of(&self, drawn: Meanings) -> Vec<LegendEntry> {
        [self.explain(drawn), self.legend()].concat()
    }

    /// The entries of the marks alone.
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
            Meaning::MatchingTile => (Swatch::MatchingBar, "legend.same"),
            Meaning::MismatchedLine => (Swatch::ThinLine, misses),
            Meaning::MismatchedDashes => (Swatch::DashedLine, misses),
            Meaning::MismatchedDashesWithDiamond => (Swatch::DashedLineWithDiamond, misses),
            Meaning::MismatchedBar => (Swatch::MissingBar, misses),
            Meaning::MismatchedKey => (Swatch::Diamond, "legend.other"),
            Meaning::MismatchedCell => (Swatch::MismatchedCell, "legend.other"),
            Meaning::MismatchedTile => (Swatch::MissingBar, "legend.other"),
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
