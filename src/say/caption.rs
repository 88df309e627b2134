//! What a captioned figure shows: one chart, a legend if the chart needs one, and a line with the result.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    LegendEntry, SaidChart, Text, Voice, key_names,
    legend::{Legend, Swatch},
    panel::chart_area_text,
};
use crate::{report::simple_chart::SimpleChart, scenario::Panel, tone::Tone};

#[cfg(feature = "svg")]
mod labels;
mod line;

/// The content of a captioned figure.
#[derive(Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct SaidCaption {
    /// The result, as one sentence.
    pub line: Text,
    /// The tone of the verdict, `hot` for a problem of load, or empty for a lookup.
    pub sign: &'static str,
    pub chart: Option<SaidChart>,
    pub legend: Vec<LegendEntry>,
}

impl SaidCaption {
    pub(crate) fn of(voice: &Voice) -> Self {
        let simple = SimpleChart::of(voice.report);
        let chart = (chart_area_text(voice).charts)(voice).into_iter().next();
        let chart = chart.map(|chart| SaidChart { id: simple.map_or(chart.id, SimpleChart::id), ..chart });
        let legend = match (simple, voice.panel) {
            _ if chart.is_none() => Vec::new(),
            (Some(SimpleChart::LoadUnits), _) => units_legend(voice),
            (Some(SimpleChart::SlotPairs), _) | (None, Panel::Records) => Vec::new(),
            (None, Panel::Mapping) if voice.report.maps_as_load() => voice.legend(),
            (None, Panel::Mapping | Panel::Change) if voice.report.possible().is_none() => Vec::new(),
            (None, _) => voice.legend(),
        };
        Self { line: line::result(voice), sign: sign(voice), chart, legend }
    }
}

fn sign(voice: &Voice) -> &'static str {
    const MISMATCHES: [&str; 7] =
        ["differ", "apart", "parted", "crossslot", "several-writers", "lookups-miss", "stale"];
    match (voice.report.answer.id, tone(voice)) {
        ("placed" | "one-topic" | "no-keys" | "needs-keys" | "nothing-seen", _) => "",
        (id, Tone::Problem) if !MISMATCHES.iter().any(|part| id.contains(part)) => "hot",
        (_, tone) => tone.id(),
    }
}

/// That of the verdict, except that a traced key can match although its topics are not co-partitioned.
fn tone(voice: &Voice) -> Tone {
    let trace = voice.report.trace.as_ref().filter(|_| voice.panel == Panel::Trace);
    let key_matches = trace.is_some_and(|trace| trace.a.partition.is_some() && trace.a.partition == trace.b.partition);
    match Tone::named(voice.verdict().tone) {
        Tone::Problem if key_matches => Tone::Risk,
        tone => tone,
    }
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
    let swatch = if load.a.has_hot_key() { Swatch::HotBar } else { Swatch::SquareA };
    let text = voice.message_with("caption.unit.marked", &values![key = key_names::brief(voice, &marked)]);
    legend.push(swatch, text.plain()).finish()
}
