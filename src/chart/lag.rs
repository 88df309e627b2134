//! The two charts of the consumer lag model, at a time in seconds. Lengths are in CSS pixels.
//!
//! - The timeline is a line chart of the total lag, filled up to that time.
//! - The flow has a column per partition, with a bar for its lag. Arriving records fall through a band above the scale.
//!   Below the columns, a box per consumer shows its
//!   utilization.
//!
//! The model runs in *phases*, during each of which the assignment and the partitions' record rates are constant.
//!
//! The theme's `on` colours mark what is good, `off` marks a problem, and the others are greys.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{
    geometry::{Point, Rect},
    number,
    pen::Pen,
    placement::Space,
    plot::{Axis, Plot, Series},
    scene::Font,
};
use crate::{
    order::OrderBy,
    report::{
        Report,
        plan::lag::{LagPhase, LagReport, sum},
    },
    text::Labels,
};

const TITLE_POSITION: Point = (0.0, 10.0);
/// The y axis covers at least this many records.
const MIN_Y_MAX: f64 = 10.0;

/// The top of the y axis, relative to the largest lag.
const HEADROOM: f64 = 1.05;

/// The width of the timeline up to the current time.
const PLAYED_STROKE: f64 = 2.0;
/// The ring at the current time.
const PLAYHEAD_RADIUS: f64 = 4.0;

/// A bar's width as a fraction of its column.
const BAR_FRACTION: f64 = 0.7;
const MAX_BAR_WIDTH: f64 = 48.0;
const MAX_DOT_SIZE: f64 = 4.0;
/// The partition with the highest rate has this many dots in flight.
const MAX_DOTS: f64 = 6.0;
/// The band of the dots, as a fraction of the chart's height.
const BAND_FRACTION: f64 = 0.16;
/// The model time that a dot takes to fall through the band.
const FALL_SECONDS: f64 = 3.0;
/// The golden ratio keeps the dots of neighbouring partitions out of step.
const DOT_SHIFT_PER_PARTITION: f64 = 0.618;
// From the x axis down to the middle of the partition numbers, and to the top of the consumers' boxes.
const PARTITION_LABEL_OFFSET: f64 = 10.0;
const CONSUMER_BOX_OFFSET: f64 = 20.0;
const CONSUMER_BOX_HEIGHT: f64 = 18.0;
const GAP: f64 = 2.0;

/// The model, and the time limited to its duration; `None` if the report has no model.
fn model_at(report: &Report, time: f64) -> Option<(&LagReport, f64)> {
    let model = report.plan.as_ref()?.lag.as_ref()?;
    let duration = end_second(model.phases.last()?);
    Some((model, time.min(duration).max(0.0)))
}

fn end_second(phase: &LagPhase) -> f64 {
    phase.until.into()
}

/// Interpolates a value that is known at whole seconds.
fn interpolate(time: f64, value_at: &dyn Fn(usize) -> f64) -> f64 {
    let (before, after) = (value_at(time as usize), value_at(time.ceil() as usize));
    before + (after - before) * time.fract()
}

/// A tick label with an SI prefix, such as `20k` or `1.5M`.
fn si_label(value: f64, labels: &Labels) -> String {
    let prefixes = [(1e9, "G"), (1e6, "M"), (1e3, "k")];
    let (unit, prefix) = prefixes.into_iter().find(|(unit, _)| value >= *unit).unwrap_or((1.0, ""));
    let tenths = (value * 10.0 / unit + 0.5) as u32;
    match tenths % 10 {
        0 => format!("{}{prefix}", tenths / 10),
        digit => format!("{}{}{digit}{prefix}", tenths / 10, labels.decimal()),
    }
}

fn max(values: &[f64]) -> f64 {
    values.iter().copied().fold(0.0, f64::max)
}

/// The peak of the report's model, or that of its counterpart's if it is higher.
fn shared_peak(report: &Report, peak: impl Fn(&LagReport) -> f64) -> f64 {
    report.shared_peak(|report| report.plan.as_ref().and_then(|plan| plan.lag.as_ref()).map_or(0.0, &peak))
}

/// Returns `None`, and leaves the chart blank, if the report has no model or the chart is too small.
pub(super) fn compose_timeline(pen: &mut Pen, report: &Report, time: f64) -> Option<()> {
    let (model, time) = model_at(report, time)?;
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let total_lags = &model.by_second;
    let peak = shared_peak(report, |model| max(&model.by_second));
    let all: Vec<Point> = total_lags.iter().enumerate().map(|(second, total)| (second as f64, *total)).collect();
    let &(duration, _) = all.last()?;
    let current_lag = interpolate(time, &|second| total_lags[second]);
    let played = [&all[..=time as usize], &[(time, current_lag)]].concat();
    let ever_lags = max(total_lags) > 0.0;
    let color = if ever_lags { theme.off } else { theme.on };
    let series = vec![
        Series::Line { points: all, stroke: 1.0, color: theme.edge },
        Series::Area { points: [&played[..], &[(time, 0.0)]].concat(), color },
        Series::Line { points: played, stroke: PLAYED_STROKE, color },
    ];
    let x = Axis { from: 0.0, to: duration, min_tick_step: Some(1.0), label: &|second| (second as u32).to_string() };
    let y = Axis {
        from: 0.0,
        to: peak.max(MIN_Y_MAX) * HEADROOM,
        min_tick_step: Some(1.0),
        label: &|value| si_label(value, labels),
    };
    let plot = Plot::draw(pen, x, y, series)?;
    plot.x_title(pen, labels.seconds());
    pen.text_left(TITLE_POSITION, Font::STRONG, theme.ink, labels.total_lag());
    // A vertical line separates each phase of the model from the next.
    let (_, all_but_last) = model.phases.split_last()?;
    for phase in all_but_last {
        let (end_x, _) = plot.at(end_second(phase), 0.0);
        pen.fill_rect(Rect { x: end_x.round(), width: 1.0, ..plot.area() }, theme.ink);
    }
    pen.ring(plot.at(time, current_lag), PLAYHEAD_RADIUS, PLAYED_STROKE, color, theme.surface);
    Some(())
}

/// Returns `None`, and leaves the chart blank, if the report has no model or the chart is too small.
pub(super) fn compose_flow(pen: &mut Pen, report: &Report, time: f64) -> Option<()> {
    let (model, time) = model_at(report, time)?;
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let phase = model.phases.iter().find(|phase| time < end_second(phase)).or(model.phases.last())?;
    // Only the busiest partitions are charted. `lags_by_second[second][i]` is the lag of `charted_partitions[i]`.
    let LagReport { drawn: charted_partitions, frames: lags_by_second, .. } = model;
    // Some of them may not exist until a later phase.
    let partition_count = phase.rates.len();
    let columns = charted_partitions.iter().filter(|partition| (**partition as usize) < partition_count).count() as f64;
    let peak = shared_peak(report, |model| model.frames.iter().map(|lags| max(lags)).fold(MIN_Y_MAX, f64::max));
    let y = Axis { from: 0.0, to: peak * HEADROOM, min_tick_step: Some(1.0), label: &|value| si_label(value, labels) };
    // The x axis has no ticks, because the columns are not in partition order. Their numbers are drawn below.
    let x = Axis { from: 0.0, to: columns, min_tick_step: None, label: &|_| String::new() };
    let band = (pen.look.height * BAND_FRACTION).round();
    let plot = Plot::draw_below(pen, band, x, y, Vec::new())?;
    pen.text_left(TITLE_POSITION, Font::STRONG, theme.ink, labels.partition_lag());

    let (area, max_rate) = (plot.area(), max(&phase.rates));
    let mut column = Rect { width: area.width / columns, ..area };
    let numbers_fit = column.width >= Font::LABEL.text_width(&partition_count.to_string()) + GAP;
    let mut consumers = Vec::new();
    // Each consumer's partitions get adjacent columns.
    for partitions in &phase.consumers {
        let left = column.x;
        for &partition in partitions {
            let Some(index) = charted_partitions.iter().position(|charted| *charted == partition) else { continue };
            let (_, bar_top) = plot.at(0.0, interpolate(time, &|second| lags_by_second[second][index]));
            let width = (column.width * BAR_FRACTION).min(MAX_BAR_WIDTH);
            pen.rect(column.center_x() - width / 2.0, bar_top, width, column.bottom() - bar_top, theme.off);
            let dots = FallingDots::new(partition, phase.rates[partition as usize], max_rate, time);
            dots.draw(pen, Rect { y: area.y - band, height: band - 2.0 * MAX_DOT_SIZE, ..column });
            if numbers_fit {
                let position = (column.center_x(), area.bottom() + PARTITION_LABEL_OFFSET);
                pen.text_centered(position, Font::LABEL, theme.ink3, &partition.to_string());
            }
            column.x += column.width;
        }
        let has_columns = column.x > left;
        if has_columns {
            let rect = Rect::new(
                left + GAP / 2.0,
                area.bottom() + CONSUMER_BOX_OFFSET,
                column.x - left - GAP,
                CONSUMER_BOX_HEIGHT,
            );
            consumers.push((rect, sum(&phase.rates, partitions)));
        }
    }
    draw_consumers(pen, phase, consumers);
    Some(())
}

/// Draws each consumer's box, with the utilization of its rate if that fits. The most overloaded one widens its box to fit.
fn draw_consumers(pen: &mut Pen, phase: &LagPhase, mut consumers: Vec<(Rect, f64)>) {
    let (theme, mut space) = (pen.theme, Space::new(Rect::new(0.0, 0.0, pen.look.width, pen.look.height)));
    let colors =
        |rate| if phase.exceeds_capacity(rate) { (theme.off, theme.text_on_off) } else { (theme.on_mid, theme.ink) };
    for &(rect, rate) in &consumers {
        pen.fill_rect(rect, colors(rate).0);
    }
    consumers.order_by(|one, other| other.1.total_cmp(&one.1));
    for (rank, (rect, rate)) in consumers.into_iter().enumerate() {
        let (text, (background, color)) = (number::percent(rate / phase.capacity, &pen.look.labels), colors(rate));
        let place = space.line_at(rect.center(), Font::STRONG.text_width(&text) + GAP);
        let fits = place.width <= rect.width;
        if (fits || (rank == 0 && phase.exceeds_capacity(rate))) && space.claim([place]).is_some() {
            if !fits {
                pen.fill_rect(place.outset(GAP), background);
            }
            pen.text_centered(place.center(), Font::STRONG, color, &text);
        }
    }
}

/// The evenly spaced dots that stand for the records which arrive in a partition.
#[derive(Clone, Copy)]
struct FallingDots {
    /// The number of dots that would fill the band's height, in proportion to the partition's rate. It can be fractional, or 0.
    per_column: f64,
    /// How far the highest dot is below the top, as a fraction of the spacing between dots.
    top_offset: f64,
}

impl FallingDots {
    fn new(partition: u32, rate: f64, max_rate: f64, time: f64) -> Self {
        let per_column = MAX_DOTS * rate / max_rate;
        let columns_fallen = time / FALL_SECONDS;
        let spacings_fallen = columns_fallen * per_column;
        let stagger = f64::from(partition) * DOT_SHIFT_PER_PARTITION;
        // After each whole spacing, a new dot enters at the top.
        Self { per_column, top_offset: (spacings_fallen + stagger).fract() }
    }

    fn draw(self, pen: &mut Pen, area: Rect) {
        let size = (area.width * BAR_FRACTION).min(MAX_DOT_SIZE);
        let mut spacings_from_top = self.top_offset;
        while spacings_from_top < self.per_column {
            let depth = spacings_from_top / self.per_column * area.height;
            pen.rect(area.center_x() - size / 2.0, area.y + depth, size, size, pen.theme.on);
            spacings_from_top += 1.0;
        }
    }
}
