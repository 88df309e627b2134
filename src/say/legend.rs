//! The legend of a panel's charts.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::Voice;
use crate::{choice::choice, scenario::Panel};

#[cfg(feature = "chart")]
mod meaning;

/// An entry of a chart's legend. Returned by [`Voice::legend`] and `Voice::legend_of`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct LegendEntry {
    /// The symbol to show before the text, as space-separated CSS classes of the web page, such as `level` (a solid line with a dot),
    /// `dashed` or `fair` (the line at the mean). Empty if the entry is about the whole chart and has no symbol.
    pub swatch: &'static str,
    /// The localized meaning of the symbol, such as "same partition".
    pub text: String,
}

choice! {
    /// The symbol of a legend entry. Its id is the CSS classes that draw it; see [`LegendEntry::swatch`].
    pub(super) enum Swatch {
        /// The entry is about the whole chart.
        None = "",
        /// The entry says what can be selected, which a phone has no room for.
        Selectable = "selectable",
        SolidLine = "level flat",
        SolidLineWithDot = "level",
        ThinLine = "thin",
        DashedLine = "dashed",
        TargetLine = "target",
        DashedLineWithDiamond = "crosses",
        MatchingCell = "same",
        Diagonal = "diagonal",
        MismatchedCell = "other",
        ShadedCell = "much",
        MatchingBar = "on solid",
        MissingBar = "off solid",
        ChanceLine = "chance",
        DottedLine = "fair",
        Tick = "tick",
        HotBar = "hot",
        HotKeyBar = "hot key",
        BucketBar = "bucket",
        Warning = "warning",
        DottedBar = "drawn",
        ObservedBar = "observed",
        ComputedOutline = "computed",
        SquareA = "squarea",
        SquareB = "squarea b",
        FaintSquareA = "squarea ghost",
        Dot = "ring full",
        Diamond = "diamond",
        Underline = "underline",
        ConsumerLine = "consumer",
        OtherKeysBand = "otherkeys",
        RecordsBar = "records",
        BacklogBar = "backlog",
    }
}

/// Collects the entries of a legend.
pub(super) struct Legend<'a> {
    voice: &'a Voice<'a>,
    entries: Vec<LegendEntry>,
}

impl<'a> Legend<'a> {
    pub fn new(voice: &'a Voice<'a>) -> Self {
        Self { voice, entries: Vec::new() }
    }

    /// Adds a symbol, and the message with the id `message` as its meaning.
    pub fn entry(self, swatch: Swatch, message: &str) -> Self {
        self.entry_if(true, swatch, message)
    }

    pub fn entry_if(self, is_shown: bool, swatch: Swatch, message: &str) -> Self {
        if !is_shown {
            return self;
        }
        let text = self.voice.plain_message(message);
        self.push(swatch, text)
    }

    /// If the chart shows only `shown` of `all` rows, an entry that says so. Its message has them as `{n}` and `{m}`.
    pub fn truncated(self, message: &str, shown: u32, all: u32) -> Self {
        if shown >= all {
            return self;
        }
        let text = self.voice.message_with(message, &values![n = shown, m = all]).plain();
        self.push(Swatch::None, text)
    }

    /// Adds a symbol with text that is already localized.
    pub fn push(mut self, swatch: Swatch, text: String) -> Self {
        self.entries.push(LegendEntry { swatch: swatch.id(), text });
        self
    }

    pub fn finish(self) -> Vec<LegendEntry> {
        let Voice { report, panel, .. } = *self.voice;
        // Such a chart has neither colour.
        if matches!(panel, Panel::Mapping | Panel::Alignment)
            && !report.marks_mismatches(panel)
            && report.observations().is_none()
        {
            return Self::new(self.voice).entry(Swatch::None, "legend.notNeeded").entries;
        }
        self.entries
    }
}
