//! The scales of the Slots chart: Redis hash slots from left to right, and rows from top to bottom. Lengths are in CSS pixels.

use crate::{
    chart::{
        geometry::{Rect, clamp},
        key_labels,
        pen::Pen,
        scene::Font,
    },
    report::{MasterRow, Report, redis::MAX_DRAWN},
};

/// For the slot axis and the masters.
const MARGIN_TOP: f64 = 54.0;
/// The left margin has the row labels, and grows with them up to a fraction of the chart.
const MIN_MARGIN_LEFT: f64 = 84.0;
const NARROW_MIN_MARGIN_LEFT: f64 = 72.0;
const MAX_MARGIN_LEFT_FRACTION: f64 = 0.42;
/// From the chart's left edge to a row label.
pub(super) const LABEL_X: f64 = 8.0;
/// The space on both sides of a row label together.
const LABEL_PADDING: f64 = 20.0;
/// The right margin has an icon for whether a row's keys share a slot, or the slot number of a single key.
const MARGIN_RIGHT: f64 = 62.0;
const NARROW_MARGIN_RIGHT: f64 = 28.0;
const SLOT_NUMBER_MARGIN_RIGHT: f64 = 52.0;
/// From a slot number to the chart's right edge.
pub(super) const SLOT_NUMBER_PADDING: f64 = 2.0;
const MIN_ROW_HEIGHT: f64 = 16.0;
const MAX_ROW_HEIGHT: f64 = 56.0;
const MAX_CALLOUTS: usize = 4;
const MIN_CALLOUT_HEIGHT: f64 = 62.0;
const MAX_CALLOUT_HEIGHT: f64 = 240.0;

pub(super) struct Plot {
    pub left: f64,
    pub right: f64,
    pub row_height: f64,
    /// The first visible slot. The user can zoom in on a range.
    pub first_slot: u16,
    /// The last visible slot.
    pub last_slot: u16,
    /// Whether the keys are written at their slots, so that the axis needs no margins.
    pub has_callouts: bool,
    rows: usize,
    chart_width: f64,
}

impl Plot {
    pub fn new(pen: &Pen, report: &Report) -> Self {
        let chart_width = pen.look.width;
        let (min_left, margin_right) = if pen.is_narrow() {
            (NARROW_MIN_MARGIN_LEFT, NARROW_MARGIN_RIGHT)
        } else {
            (MIN_MARGIN_LEFT, MARGIN_RIGHT)
        };
        let label_width = (LABEL_PADDING + Font::KEY.width(key_labels::widest(report))).ceil();
        let left = label_width.min((chart_width * MAX_MARGIN_LEFT_FRACTION).floor()).max(min_left);
        let right = chart_width - if report.settings.literal_keys { SLOT_NUMBER_MARGIN_RIGHT } else { margin_right };
        let rows = report.redis.rows.len().min(MAX_DRAWN);
        let available = ((pen.look.height - MARGIN_TOP) / rows.max(1) as f64).floor();
        let has_callouts =
            report.settings.literal_keys && (1..=MAX_CALLOUTS).contains(&rows) && available >= MIN_CALLOUT_HEIGHT;
        let (left, right, row_height) = if has_callouts {
            (LABEL_X, chart_width - LABEL_X, available.min(MAX_CALLOUT_HEIGHT))
        } else {
            (left, right, clamp(available, MIN_ROW_HEIGHT, MAX_ROW_HEIGHT))
        };
        // The range that the user has zoomed in on.
        let [first_slot, last_slot] = report.settings.slots;
        Self { left, right, row_height, first_slot, last_slot, has_callouts, rows, chart_width }
    }

    /// The x coordinate of a slot. It is outside the plot if the slot is not visible.
    pub fn x(&self, slot: u16) -> f64 {
        let (first, last) = (f64::from(self.first_slot), f64::from(self.last_slot));
        self.left + (self.right - self.left) * (f64::from(slot) - first) / (last - first).max(1.0)
    }

    /// Limits an x coordinate to the plot.
    pub fn clip(&self, x: f64) -> f64 {
        clamp(x, self.left, self.right)
    }

    pub fn is_visible(&self, slot: u16) -> bool {
        (self.first_slot..=self.last_slot).contains(&slot)
    }

    /// The maximum length of a row label.
    pub fn label_columns(&self) -> usize {
        Font::KEY.columns_in(self.left - LABEL_PADDING)
    }

    /// A row, across the whole chart.
    pub fn row(&self, index: usize) -> Rect {
        Rect::new(0.0, MARGIN_TOP + self.row_height * index as f64, self.chart_width, self.row_height)
    }

    pub fn bottom(&self) -> f64 {
        self.row(self.rows).y
    }
}

/// The first and last slot of a master's largest range, which carries its labels.
pub(super) fn largest_range(master: &MasterRow) -> [u16; 2] {
    let size = |[first, last]: [u16; 2]| last - first;
    master.ranges.iter().fold([0, 0], |largest, &range| if size(range) > size(largest) { range } else { largest })
}
