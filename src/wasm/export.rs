//! Exports: a chart as SVG, and the escaped formulas of CSV.

use alloc::{string::String, vec::Vec};

use tsify::Ts;
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

use super::{
    View,
    draw::{DrawOptions, chart_of},
};
use crate::{chart::svg, say::formula};

#[wasm_bindgen]
impl View {
    /// Renders a chart as an SVG document. It has no goal line or typed keys, and does not use the pixel ratio.
    pub fn svg(&self, chart: &str, options: &Ts<DrawOptions>) -> Result<String, JsError> {
        let (chart, options) = (chart_of(chart)?, options.to_rust()?);
        let (report, look) = self.look(chart, &options);
        Ok(svg::render(chart, report, &look))
    }
}

/// Whether a formula was escaped in whole rows of `View.csv`, given without a byte order mark.
#[wasm_bindgen(js_name = hasEscapedFormulas)]
pub fn has_escaped_formulas(csv: &[u8]) -> bool {
    formula::has_escapes(csv)
}

/// Restores the exact form of a CSV file for spreadsheets, given without its byte order mark.
#[wasm_bindgen(js_name = unescapeFormulas)]
pub fn unescape_formulas(csv: &[u8]) -> Vec<u8> {
    formula::unescape(csv)
}
