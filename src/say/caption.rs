//! What a captioned figure shows: one chart, a legend if the chart needs one, and a line with the result.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    LegendEntry, SaidChart, Text, Voice, key_names,
    legend::{Legend, Swatch},
    panel::chart_area_text,
};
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
    /// The legend under the chart, if the chart cannot be read without it.
    pub legend: Vec<LegendEntry>,
    /// The legend of any other chart. A figure that asks for it has it beside the result.
    pub marks: Vec<LegendEntry>,
}

impl SaidCaption {
    pub(crate) fn of(voice: &Voice) -> Self {
        let simple = SimpleChart::of(voice.report);
        let chart = (chart_area_text(voice).charts)(voice).into_iter().next();
        let chart = chart.map(|chart| SaidChart { id: simple.map_or(chart.id, SimpleChart::id), ..chart });
        let (legend, marks) = match (simple, voice.panel) {
            _ if chart.is_none() => Default::default(),
            (Some(SimpleChart::LoadUnits), _) => (units_legend(voice), Vec::new()),
            (Some(SimpleChart::SlotPairs), _) => (Vec::new(), pairs_legend(voice)),
            (None, Panel::Records) if voice.report.records.as_ref().is_some_and(|records| records.resize.is_some()) => {
                Default::default()
            }
            (None, Panel::Records) => (Vec::new(), voice.legend()),
            (None, Panel::Mapping) if voice.report.maps_as_load() => (voice.legend(), Vec::new()),
            (None, Panel::Mapping | Panel::Change) if voice.report.possible().is_none() => (Vec::new(), voice.legend()),
            (None, _) => (voice.legend(), Vec::new()),
        };
        let marks = marks.into_iter().filter(|entry| entry.swatch != Swatch::Selectable.id()).collect();
        let yours = yours::sentence(voice);
        let your_sign = yours.as_ref().map_or("", |_| yours::sign(voice));
        let (line, sign) = (line::result(voice), voice.report.result(voice.panel).glyph());
        Self { yours: yours.unwrap_or_default(), your_sign, line, sign, chart, legend, marks }
    }

    /// Both sentences as one line.
    pub(crate) fn text(&self) -> Text {
        Text::join([self.yours.clone(), self.line.clone()])
    }
}

fn pairs_legend(voice: &Voice) -> Vec<LegendEntry> {
    let has_row = |is_together| voice.report.redis.rows.iter().any(|row| row.together == is_together);
    Legend::new(voice)
        .entry_if(has_row(true), Swatch::Dot, "legend.sharedSlot")
        .entry_if(has_row(false), Swatch::DashedLine, "legend.twoSlots")
        .finish()
}

fn units_legend(voice: &Voice) -> Vec<LegendEntry> {
    let load = &voice.report.load;
    let Some(units) = &load.units else { return Vec::new() };
    let unit = if units.may_be_percentages { "caption.unit.percent" } else { "caption.unit.record" };
    let legend = Legend::new(voice).entry(Swatch::FaintSquareA, unit);
    let marked: Vec<_> = units.marked.iter().map(String::as_str).collect();
    if marked.is_empty() {
        return legend.finish();
    }
    let swatch = if load.a.all_traffic().has_hot_key() { Swatch::HotBar } else { Swatch::SquareA };
    let text = voice.message_with("caption.unit.marked", &values![key = key_names::brief(voice, &marked)]);
    legend.push(swatch, text.plain()).finish()
}
