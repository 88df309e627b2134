//! The titles, legends and measures of charts.

use alloc::{borrow::ToOwned, format, string::String, vec::Vec};
use serde::Serialize;

use super::Voice;
use crate::report::{Report, TopicSettings};

/// A statistic shown below a chart, with its label.
#[doc(alias = "statistic", alias = "metric")]
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidMeasure {
    /// The statistic's stable id.
    pub id: &'static str,
    /// The localized label.
    pub label: String,
    /// The formatted values: one for each of topics A and B, or a single one.
    pub values: Vec<String>,
}

/// An entry of a chart's legend.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct LegendEntry {
    /// The CSS classes of the swatch; empty if the entry is about the whole chart.
    pub swatch: &'static str,
    /// The localized explanation.
    pub text: String,
}

/// The title and the text alternative of a chart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidChart {
    /// The chart's id, as given by `Chart::id`.
    pub id: &'static str,
    /// The title; `None` if the headline serves as one.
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
