//! The scales and plot areas of the Load chart, which has one bar chart per topic. Lengths are in CSS pixels.

use alloc::vec::Vec;

use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::Pen,
        scene::{Font, fast_round},
        side::Side,
    },
    report::{Report, TopicLoad, TopicSettings, load::Bar},
};

/// For the percentages above the bars.
pub(super) const MARGIN_TOP: f64 = 34.0;
/// For the partition numbers and the axis title.
const MARGIN_BOTTOM: f64 = 42.0;
/// For the label of the mean.
const MARGIN_RIGHT: f64 = 55.0;
const MIN_MARGIN_LEFT: f64 = 46.0;
/// Between the y axis labels and the plot.
pub(super) const TICK_LABEL_GAP: f64 = 7.0;

/// A bar's width as a fraction of the pitch.
const BAR_FRACTION: f64 = 0.92;
const MAX_BAR_WIDTH: f64 = 120.0;
/// Thinner bars get less detail.
pub(super) const MIN_DETAILED_BAR_WIDTH: f64 = 12.0;
const MAX_TICKS: f64 = 4.0;

/// The y axis, in shares of a topic's traffic. Shares are relative to the records with a fixed partition, so
/// randomly assigned records, which are stacked on top, can take a bar above 1.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    /// The distance between grid lines: 1, 2 or 5 times a power of ten.
    pub step: f64,
    /// The top of the axis, a multiple of `step`.
    pub max: f64,
}

impl Scale {
    /// The smallest scale that contains this share.
    pub fn covering(share: f64) -> Self {
        /// Keeps rounding error in an exact multiple from adding a step.
        const EPSILON: f64 = 1e-9;
        let share = if share > 0.0 { share } else { 1.0 };
        let fractions = [0.000_5, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5];
        let integers = (0..).map(|exponent| 10_f64.powi(exponent)).flat_map(|power| [power, power * 2.0, power * 5.0]);
        let step = fractions.into_iter().chain(integers).find(|step| share <= step * MAX_TICKS).unwrap_or(share);
        Self { step, max: (share / step - EPSILON).ceil().max(1.0) * step }
    }
}

/// One topic's bar chart.
pub(super) struct Plot<'a> {
    /// Its position among the plots, from the left or top.
    pub index: u32,
    pub side: Side,
    pub topic: &'a TopicSettings,
    pub load: &'a TopicLoad,
    /// The number of records in all bars, if the weights are counts.
    pub records: Option<u64>,
    pub scale: Scale,
    pub left: f64,
    pub right: f64,
    pub top: f64,
    pub baseline: f64,
    /// The distance from one bar to the next.
    pub pitch: f64,
    pub bar_width: f64,
}

/// Places the topics' plots side by side, or one above the other in the phone layout.
pub(super) fn plots<'a>(pen: &Pen, report: &'a Report, sides: &[Side], scale: Scale) -> Vec<Plot<'a>> {
    let (width, height, count) = (pen.look.width, pen.look.height, sides.len() as f64);
    // Tick labels that would take a third of the chart get no extra margin, and are omitted.
    let label_width = Font::LABEL.text_width(&number::percent(scale.max, &pen.look.labels)) + TICK_LABEL_GAP;
    let margin_left = if label_width < width / 3.0 { label_width.max(MIN_MARGIN_LEFT) } else { MIN_MARGIN_LEFT };
    let plot = |(index, &side): (u32, &Side)| {
        let (left, right, top, bottom) = if pen.is_narrow() {
            let row_height = height / count;
            (margin_left, width - MARGIN_RIGHT, row_height * f64::from(index), row_height * f64::from(index + 1))
        } else {
            let column_width = (width - margin_left) / count;
            let left = margin_left + column_width * f64::from(index);
            (left, left + column_width - MARGIN_RIGHT, 0.0, height)
        };
        let (topic, load) = (report.settings.topic(side.topic()), report.load.topic(side.topic()));
        let pitch = (right - left) / load.bars.len().max(1) as f64;
        let bar_width = (pitch * BAR_FRACTION).min(MAX_BAR_WIDTH).min(pitch - 1.0).max(1.0).round();
        let (top, baseline) = (top + MARGIN_TOP, bottom - MARGIN_BOTTOM);
        Plot {
            index,
            side,
            topic,
            load,
            records: report.counted_records(load),
            scale,
            left,
            right,
            top,
            baseline,
            pitch,
            bar_width,
        }
    };
    (0..).zip(sides).map(plot).collect()
}

impl Plot<'_> {
    /// The y coordinate of a share, a whole number of pixels above the baseline.
    pub fn y(&self, share: f64) -> f64 {
        self.baseline - fast_round((self.baseline - self.top) * share / self.scale.max)
    }

    /// A bar's share under an even load.
    pub fn mean(&self) -> f64 {
        self.load.fair_share * f64::from(self.load.partitions_per_bar())
    }

    pub fn mean_y(&self) -> f64 {
        self.y(self.mean())
    }

    /// The top of a bar, including the records that the producer assigns at random.
    pub fn bar_top(&self, bar: &Bar) -> f64 {
        self.y(bar.share + bar.random)
    }

    pub fn center_x(&self, bar_index: usize) -> f64 {
        self.left + self.pitch * (bar_index as f64 + 0.5)
    }

    /// The part of a bar between two y coordinates.
    pub fn bar_rect(&self, bar_index: usize, top: f64, bottom: f64) -> Rect {
        Rect::new(fast_round(self.center_x(bar_index) - self.bar_width / 2.0), top, self.bar_width, bottom - top)
    }

    pub fn has_thin_bars(&self) -> bool {
        self.bar_width < MIN_DETAILED_BAR_WIDTH
    }
}
