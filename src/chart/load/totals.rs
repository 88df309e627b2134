//! The percentages above the bars of the Load chart: for every bar if they fit, and otherwise for the busiest three.
//! A hot partition's is larger, and has a warning triangle. Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};

use super::layout::{MIN_DETAILED_BAR_WIDTH, Plot, Style};
use crate::{
    chart::{
        geometry::{Point, clamp},
        number,
        pen::Pen,
        scene::Font,
    },
    order::descending,
    text::Labels,
};

/// From the top of a bar to the middle of its label.
const LABEL_OFFSET: f64 = 9.0;
const LABEL_HEIGHT: f64 = 14.0;
const MIN_LABEL_GAP: f64 = 3.0;
const EMPTY_BAR_HEIGHT: f64 = 2.0;

// When only the busiest bars are labelled:
const MAX_SPARSE_LABELS: usize = 3;
const MIN_SPARSE_DISTANCE: f64 = 44.0;
/// How far the centre of a label may be beyond the plot on the right.
const MAX_CENTER_OVERHANG: f64 = 20.0;
/// Within this vertical distance of the mean, a label must end before the mean's own label in the right margin.
const MEAN_LABEL_CLEARANCE: f64 = 22.0;
const MAX_OVERHANG_NEAR_MEAN: f64 = 6.0;
/// Within this vertical distance, the mean line is hidden behind a label.
const MEAN_LINE_CLEARANCE: f64 = 8.0;

/// Converts shares to integer sort keys.
const SORT_SCALE: f64 = 1e12;

#[derive(Clone, Copy)]
enum Format {
    Percent,
    PercentDigits,
}

impl Format {
    fn text(self, share: f64, labels: &Labels) -> String {
        match self {
            Self::Percent => number::percent(share, labels),
            Self::PercentDigits => number::percent_digits(share, labels),
        }
    }
}

struct Labelling {
    format: Format,
    /// The number of bars that get a label, starting with the busiest.
    label_count: usize,
}

pub(super) fn draw(pen: &mut Pen, plot: &Plot) {
    let (labels, bars) = (&pen.look.labels, &plot.load.bars);
    let Labelling { format, label_count } = choose_labelling(plot, labels);
    let is_sparse = label_count < bars.len();
    // If a bar has several partitions, the hot one need not be in the tallest bar.
    let busiest_first = descending(
        bars.iter()
            .enumerate()
            .map(|(index, bar)| if plot.hot_bar == Some(index) { u64::MAX } else { (bar.share * SORT_SCALE) as u64 }),
    );
    let mut label_xs: Vec<f64> = Vec::new();
    for index in busiest_first.into_iter().take(label_count).map(|index| index as usize) {
        let bar = &bars[index];
        let text = format.text(bar.share, labels);
        let mut x = plot.center_x(index);
        let bar_top = plot.bar_top(&plot.bars[index]).min(plot.baseline - EMPTY_BAR_HEIGHT);
        let y = bar_top - LABEL_OFFSET;
        if is_sparse {
            x = keep_inside(plot, (x, y), &text);
            let min_distance = MIN_SPARSE_DISTANCE.max(Font::MEDIUM.text_width(&text) + MIN_LABEL_GAP);
            if bar.share <= 0.0 || label_xs.iter().any(|label_x| (label_x - x).abs() < min_distance) {
                continue;
            }
            label_xs.push(x);
        }
        if plot.hot_bar == Some(index) {
            draw_hot_label(pen, plot, (x, bar_top), &text);
            continue;
        }
        let is_on_mean_line = (y - plot.mean_y()).abs() < MEAN_LINE_CLEARANCE;
        if is_on_mean_line && plot.bar_width > MIN_DETAILED_BAR_WIDTH {
            pen.fill_rect(plot.bar_rect(index, y - LABEL_HEIGHT / 2.0, y + LABEL_HEIGHT / 2.0), pen.theme.surface);
        }
        pen.text_centered((x, y), Font::STRONG, if bar.share > 0.0 { pen.theme.ink } else { pen.theme.ink3 }, &text);
    }
}

/// Dropping the percent sign is preferred to dropping labels, if the y axis shows the unit.
fn choose_labelling(plot: &Plot, labels: &Labels) -> Labelling {
    let bars = &plot.load.bars;
    let all_fit = |format: Format, overestimate: f64| {
        let width = |share: f64| Font::STRONG.text_width(&format.text(share, labels)) - overestimate;
        bars.iter().all(|bar| width(bar.share) + MIN_LABEL_GAP <= plot.pitch)
    };
    // Some languages write `17 %`. The width estimate counts that space as a whole character, but it is only half as wide.
    let overestimate = if labels.percent().contains(' ') { Font::STRONG.width(1) / 2.0 } else { 0.0 };
    if all_fit(Format::Percent, overestimate) {
        Labelling { format: Format::Percent, label_count: bars.len() }
    } else if plot.style == Style::Axes && all_fit(Format::PercentDigits, 0.0) {
        Labelling { format: Format::PercentDigits, label_count: bars.len() }
    } else {
        Labelling { format: Format::Percent, label_count: MAX_SPARSE_LABELS }
    }
}

/// Shifts a label's centre horizontally, away from the y axis and from the mean's label.
fn keep_inside(plot: &Plot, (x, y): Point, text: &str) -> f64 {
    if plot.style == Style::Pair {
        let half_width = Font::MEDIUM.text_width(text) / 2.0;
        return clamp(x, plot.left + half_width, plot.right - half_width);
    }

    let half_width = Font::STRONG.text_width(text) / 2.0;
    let is_near_mean = (y - plot.mean_y()).abs() < MEAN_LABEL_CLEARANCE;
    let max_x =
        if is_near_mean { plot.right + MAX_OVERHANG_NEAR_MEAN - half_width } else { plot.right + MAX_CENTER_OVERHANG };
    clamp(x, plot.left + half_width, max_x)
}

/// The warning triangle is left of the text if both fit above the bar, and otherwise above the text.
fn draw_hot_label(pen: &mut Pen, plot: &Plot, (x, bar_top): Point, text: &str) {
    const INLINE_ICON_WIDTH: f64 = 20.0;
    const INLINE_ICON_SIZE: f64 = 13.0;
    const STACKED_ICON_SIZE: f64 = 11.0;
    let (color, width) = (pen.theme.off, Font::LARGE.text_width(text));
    if width + INLINE_ICON_WIDTH <= plot.pitch {
        // The text moves right, so that it and the icon are centred together.
        let text_center = (x + 9.0, bar_top - 13.0);
        let icon_base = (x - width / 2.0 - 2.0, bar_top - 7.0);
        pen.text_centered(text_center, Font::LARGE, color, text);
        pen.triangle(icon_base, INLINE_ICON_SIZE, color);
    } else {
        let text_center = (x, bar_top - 10.0);
        let icon_base = (x, bar_top - 19.0);
        pen.text_centered(text_center, Font::MEDIUM, color, text);
        pen.triangle(icon_base, STACKED_ICON_SIZE, color);
    }
}
