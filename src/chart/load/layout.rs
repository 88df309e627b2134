//! The scales and plot areas of the Load chart, which has one bar chart per topic. Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};

use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::Pen,
        scene::{Font, fast_round},
        side::Side,
    },
    report::{Report, TopicLoad, TopicSettings, load::Bar},
    text::{Labels, number::write},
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
    /// The distance between grid lines. In the unit of the labels, it is 1, 2 or 5 times a power of ten.
    pub step: f64,
    /// The top of the axis, a multiple of `step`.
    pub max: f64,
    /// The number of records in each plot, if the labels are record counts and not percentages.
    pub records: Option<u64>,
}

impl Scale {
    /// The smallest scale that contains this share.
    pub fn covering(share: f64, records: Option<u64>) -> Self {
        /// Keeps rounding error in an exact multiple from adding a step.
        const EPSILON: f64 = 1e-9;
        let share = if share > 0.0 { share } else { 1.0 };
        let fractions = [0.000_5, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5];
        let integers = (0..).map(|exponent| 10_f64.powi(exponent)).flat_map(|power| [power, power * 2.0, power * 5.0]);
        let covers = |step: &f64| share <= step * MAX_TICKS;
        let step = match records {
            Some(total) => integers.map(|count| count / total as f64).find(covers),
            None => fractions.into_iter().chain(integers).find(covers),
        };
        let step = step.unwrap_or(share);
        Self { step, max: (share / step - EPSILON).ceil().max(1.0) * step, records }
    }

    /// A share in the unit of the axis.
    pub fn label(self, share: f64, labels: &Labels) -> String {
        match self.records {
            Some(total) => number::count((share * total as f64).round() as u64, labels),
            None => number::percent(share, labels),
        }
    }

    /// Like [`Self::label`], with a decimal for a percentage or a small count.
    pub fn mean_label(self, share: f64, labels: &Labels) -> String {
        const MIN_ROUNDED: f64 = 100.0;
        match self.records.map(|total| share * total as f64) {
            Some(mean) if mean >= MIN_ROUNDED => self.label(share, labels),
            Some(mean) => write(mean, 0, if mean < 1.0 { 3 } else { 1 }, labels.thousands(), labels.decimal()),
            None => number::percent_tenths(share, labels),
        }
    }
}

/// The number of records in each plot, if the weights are counts, the plots can share an axis of them, and its labels fit.
pub(super) fn records(pen: &Pen, report: &Report, sides: &[Side]) -> Option<u64> {
    /// The fraction of the chart's width that a label may take.
    const MAX_LABEL_WIDTH: f64 = 0.2;
    let mut totals = sides.iter().map(|side| report.counted_records(report.load.topic(side.topic())));
    let total = totals.next()??;
    let fits = Font::LABEL.text_width(&number::count(total, &pen.look.labels)) <= pen.look.width * MAX_LABEL_WIDTH;
    (fits && totals.all(|other| other == Some(total))).then_some(total)
}

/// One topic's bar chart.
pub(super) struct Plot<'a> {
    /// Its position among the plots, from the left or top.
    pub index: u32,
    pub side: Side,
    pub topic: &'a TopicSettings,
    pub load: &'a TopicLoad,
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
    let label_width = Font::LABEL.text_width(&scale.label(scale.max, &pen.look.labels)) + TICK_LABEL_GAP;
    let margin_left = if label_width < width / 3.0 { label_width.max(MIN_MARGIN_LEFT) } else { MIN_MARGIN_LEFT };
    // As a record count, the mean can be as wide as the top tick.
    let margin_right = if scale.records.is_some() { MARGIN_RIGHT.max(label_width + 1.0) } else { MARGIN_RIGHT };
    let plot = |(index, &side): (u32, &Side)| {
        let (left, right, top, bottom) = if pen.is_narrow() {
            let row_height = height / count;
            (margin_left, width - margin_right, row_height * f64::from(index), row_height * f64::from(index + 1))
        } else {
            let column_width = (width - margin_left) / count;
            let left = margin_left + column_width * f64::from(index);
            (left, left + column_width - margin_right, 0.0, height)
        };
        let (topic, load) = (report.settings.topic(side.topic()), report.load.topic(side.topic()));
        let pitch = (right - left) / load.bars.len().max(1) as f64;
        let bar_width = (pitch * BAR_FRACTION).min(MAX_BAR_WIDTH).min(pitch - 1.0).max(1.0).round();
        let (top, baseline) = (top + MARGIN_TOP, bottom - MARGIN_BOTTOM);
        Plot { index, side, topic, load, scale, left, right, top, baseline, pitch, bar_width }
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
