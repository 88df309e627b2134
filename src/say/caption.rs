//! What a captioned figure shows: one chart, a legend if the chart needs one, and a line with the result.

use alloc::vec::Vec;
use serde::Serialize;

use super::{LegendEntry, SaidChart, Text, Voice, legend::Swatch, panel::chart_area_text};
use crate::{report::simple_chart::SimpleChart, scenario::Panel};

#[cfg(feature = "svg")]
mod labels;
mod line;
mod yours;

/// The content of a captioned figure.
#[derive(Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct SaidCaption {
    /// Where the reader's key goes, which is said first; empty without one.
    pub yours: Text,
    #[serde(rename = "yourSign")]
    pub your_sign: &'static str,
    /// The result for the scenario's keys.
    pub line: Text,
    /// The name of the sign before it.
    pub sign: &'static str,
    pub chart: Option<SaidChart>,
    /// What follows the entries of the chart's own marks.
    pub legend: Vec<LegendEntry>,
    /// Whether the chart cannot be read without its legend. Otherwise a figure that asks for it has it beside the result.
    #[serde(rename = "needsLegend")]
    pub needs_legend: bool,
}

impl SaidCaption {
    pub(crate) fn of(voice: &Voice) -> Self {
        let simple = SimpleChart::of(voice.report);
        let chart = (chart_area_text(voice).charts)(voice).into_iter().next();
        let chart = chart.map(|chart| SaidChart { id: simple.map_or(chart.id, SimpleChart::id), ..chart });
        let report = voice.report;
        let is_resize =
            voice.panel == Panel::Records && report.records.as_ref().is_some_and(|one| one.resize.is_some());
        let mut legend = if chart.is_none() || simple.is_some() || is_resize { Vec::new() } else { voice.legend() };
        let needs_legend = match (simple, voice.panel) {
            (Some(SimpleChart::SlotPairs), _) | (None, Panel::Records) => false,
            (None, Panel::Mapping) if report.maps_as_load() => true,
            (None, Panel::Mapping | Panel::Change) => report.possible().is_some(),
            (Some(SimpleChart::LoadUnits) | None, _) => true,
        };
        legend.retain(|entry| needs_legend || entry.swatch != Swatch::Selectable.id());
        let yours = yours::sentence(voice);
        let your_sign = yours.as_ref().map_or("", |_| yours::sign(voice));
        let (line, sign) = (line::result(voice), voice.report.result(voice.panel).glyph());
        Self { yours: yours.unwrap_or_default(), your_sign, line, sign, chart, legend, needs_legend }
    }

    /// Both sentences as one line.
    pub(crate) fn text(&self) -> Text {
        Text::join([self.yours.clone(), self.line.clone()])
    }
}
