//! The titles, legends and measures of charts.

use alloc::{borrow::ToOwned, format, string::String, vec::Vec};
use serde::Serialize;

use super::Voice;
use crate::report::{Report, TopicSettings};

/// A statistic about the load on partitions or consumers, formatted and labelled. Returned by [`Voice::measures`].
#[doc(alias = "statistic", alias = "metric")]
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidMeasure {
    /// The statistic's stable id.
    ///
    /// In the Load panel, per topic:
    ///
    /// - `verdict`: whether the load is even, in words
    /// - `ratio`: the busiest partition's load divided by the mean
    /// - `busiest`: that partition's share and number
    /// - `idle`, `keys`: the numbers of empty partitions and of distinct keys
    /// - `deviation`, `chance`: the coefficient of variation of the load, and the one expected for keys of equal weight
    /// - `gini`: the Gini coefficient of the load
    ///
    /// In the Consumers panel:
    ///
    /// - `numbers`: how many partition numbers are assigned to the same consumer in both topics
    /// - `keys`, `traffic`: the share of keys and of traffic that one consumer reads in both topics
    /// - `ratio`: the busiest consumer's load divided by the mean
    /// - `idle`: the number of idle consumers
    pub id: &'static str,
    /// The statistic's localized name, such as "empty partitions".
    pub label: String,
    /// The formatted values, such as `2 of 8`. The Load panel has topic A's, then topic B's if there is one; the Consumers panel has one.
    pub values: Vec<String>,
}

/// An entry of a chart's legend. Returned by [`Voice::legend`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct LegendEntry {
    /// The symbol to show before the text, as space-separated CSS classes of the web page, such as `level` (a horizontal line), `dashed` or
    /// `fair` (the line at the mean). Empty if the entry is about the whole chart and has no symbol.
    pub swatch: &'static str,
    /// The localized meaning of the symbol, such as "same partition".
    pub text: String,
}

/// The title and the text alternative of a chart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidChart {
    /// The chart's id, such as `mapping` or `load`. Pass it to `chart::Chart::from_id` to render the chart.
    pub id: &'static str,
    /// The localized title; `None` if the [headline](super::Sentence) serves as one.
    pub title: Option<String>,
    /// The text alternative for screen readers.
    #[doc(alias = "alt text")]
    pub label: String,
}

impl Voice<'_> {
    pub(super) fn measure(&self, panel: &str, id: &'static str, values: Vec<String>) -> SaidMeasure {
        SaidMeasure { id, label: self.words.text(&format!("{panel}.{id}")), values }
    }

    #[expect(clippy::unnecessary_wraps, reason = "a legend is a list of optional entries")]
    pub(super) fn entry(&self, swatch: &'static str, id: &str) -> Option<LegendEntry> {
        Some(LegendEntry { swatch, text: self.words.text(id) })
    }

    #[expect(clippy::unnecessary_wraps, reason = "a legend is a list of optional entries")]
    pub(super) fn topic_entry(&self, swatch: &'static str, id: &str, topic: &TopicSettings) -> Option<LegendEntry> {
        Some(LegendEntry { swatch, text: self.say(id, &[("topic", self.name(topic).into())]).plain() })
    }

    /// Says that a chart shows only some of its rows, if so.
    pub(super) fn part_entry(&self, id: &str, shown: u32, all: u32) -> Option<LegendEntry> {
        (shown < all)
            .then(|| LegendEntry { swatch: "", text: self.say(id, &[("n", shown.into()), ("m", all.into())]).plain() })
    }

    pub(super) fn charts(&self, ids: &[&'static str]) -> Vec<SaidChart> {
        let Report { settings, change, .. } = self.report;
        let chart = |&id: &&'static str| {
            let name = if change.is_some() { format!("chartTitle.change.{id}") } else { format!("chartTitle.{id}") };
            let by_measure = format!("{name}.{}", settings.by);
            let title = if self.words.has(&by_measure) { by_measure } else { name };
            let title = self
                .words
                .has(&format!("chartTitle.{id}"))
                .then(|| self.plain(&title, &[("b", self.name(&settings.b).into())]));
            SaidChart { id, title, label: self.label_of(id) }
        };
        ids.iter().map(chart).collect()
    }

    pub(super) fn label_of(&self, chart: &str) -> String {
        let Report { settings, change, records, .. } = self.report;
        let chart = records.as_ref().map_or(chart, |records| records.story.id());
        let id = if change.is_some() { format!("chartLabel.change.{chart}") } else { format!("chartLabel.{chart}") };
        let values =
            [("a", self.name(&settings.a).into()), ("b", self.name(&settings.b).into()), ("sentence", "".into())];
        self.say(&id, &values).plain().trim_end().to_owned()
    }
}
