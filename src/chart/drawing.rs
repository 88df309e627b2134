//! Everything that can be drawn: a [`Chart`], or the simpler form that it has in a captioned figure.

use super::Chart;
use crate::report::simple_chart::SimpleChart;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Drawing {
    Full(Chart),
    #[cfg_attr(not(any(feature = "svg", all(feature = "wasm", target_arch = "wasm32"))), expect(dead_code))]
    Simple(SimpleChart),
}

#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
impl Drawing {
    pub fn from_id(id: &str) -> Option<Self> {
        Chart::from_id(id).map(Self::Full).or_else(|| SimpleChart::from_id(id).map(Self::Simple))
    }

    /// The preferred height for a width, both in CSS pixels.
    pub fn height(self, width: f64) -> f64 {
        const SIMPLE_HEIGHT: f64 = 340.0;
        match self {
            Self::Full(chart) => chart.height(width),
            Self::Simple(_) => SIMPLE_HEIGHT,
        }
    }
}
