//! The Load chart: a bar per partition for its share of the topic's traffic, with a dotted line at the mean.
//!
//! Two topics share one y scale. [`layout`] arranges them. This file draws the axes and reference lines, [`bars`] the bars, [`totals`] the
//! percentages above them, [`names`] the keys' names, [`marks`] single keys, and [`inside`] the open partition. [`motion`] moves the bars
//! after a change. Lengths are in CSS pixels.

use alloc::{format, string::ToString, vec::Vec};

use self::{
    inside::OpenBar,
    layout::{Plot, Scale, Style, TICK_LABEL_GAP},
};
use super::{
    Chart, Extras, Goal,
    geometry::Rect,
    number,
    pen::{MEAN_DASH, Pen},
    scene::Font,
    side::Side,
    state::States,
    topic_labels,
};
use crate::{
    report::{Report, TopicLoad},
    text::{labels::fill_all, shorten::cut},
};

mod bars;
pub(super) mod candidate;
mod inside;
mod layout;
mod marks;
mod motion;
mod names;
pub(super) mod salt;
#[cfg(test)]
mod tests;
mod totals;
pub(super) mod units;

/// How far the mean and goal lines extend beyond the plot on the right.
const LINE_OVERHANG: f64 = 4.0;
/// From the plot's right edge to their labels.
const LINE_LABEL_OFFSET: f64 = 8.0;
const MEAN_STROKE: f64 = 1.5;
/// The distance between the two lines of the mean's label.
const MEAN_LABEL_LINE_HEIGHT: f64 = 16.0;
/// How far above the plot that label moves if the mean exceeds the scale.
const MAX_MEAN_OVERSHOOT: f64 = 18.0;
const GOAL_STROKE: f64 = 2.0;
const GOAL_HALO_STROKE: f64 = 4.0;
/// How far a *ghost*, the dotted mark at a bar's previous height, extends beyond the bar.
const GHOST_OVERHANG: f64 = 2.0;

// From the baseline down to the middle of the partition numbers, and of the axis title.
const PARTITION_LABEL_OFFSET: f64 = 14.0;
const AXIS_TITLE_OFFSET: f64 = 32.0;
const SMALL_LABEL_OFFSET: f64 = 10.0;

/// The minimum gap between partition numbers. Below thin bars they act as a scale, which reads better with a wider gap.
const PARTITION_LABEL_GAP: f64 = 6.0;
const THIN_BAR_LABEL_GAP: f64 = 20.0;
/// How far the first partition number may extend beyond the plot on the left.
const FIRST_LABEL_OVERHANG: f64 = 8.0;

/// Draws a plot for each topic of `chart`.
pub(super) fn compose(pen: &mut Pen, chart: Chart, report: &Report, states: &States, extras: &Extras) {
    let sides: &[Side] = match chart {
        Chart::Load if !report.is_single() => &Side::BOTH,
        Chart::LoadB => &[Side::B],
        _ => &[Side::A],
    };
    let goal = extras.goal;
    let style = Style::choose(pen, sides, goal.is_some());
    let previous = pen.before().filter(|_| !extras.is_traceless).map(super::Before::charted_report);
    let scale = if style == Style::Small { Scale::small(report) } else { scale(report, previous, goal, style) };
    // A chart of one named topic is compared with another, such as that of a fix's preview.
    let has_only_bars = extras.is_captioned || matches!(chart, Chart::LoadA | Chart::LoadB);
    let open_bar = OpenBar::choose(pen, report).filter(|_| !has_only_bars);
    let reserved_height = if open_bar.is_some() { inside::HEIGHT } else { 0.0 };
    let mut plots = layout::plots(pen, report, sides, scale, style, reserved_height);
    if let Some(before) = pen.before() {
        let previous_scale = self::scale(before.charted_report(), None, goal, style);
        for plot in &mut plots {
            motion::apply(plot, before, previous_scale);
        }
    }
    let mut names = Vec::new();
    for plot in &plots {
        if style == Style::Axes {
            draw_y_axis(pen, plot);
        }
        names.push(bars::draw(pen, plot, report, states));
        pen.rect(plot.left, plot.baseline, plot.right - plot.left, 1.0, pen.theme.edge);
        draw_mean(pen, plot);
        if open_bar.is_none() {
            draw_axis_title(pen, plot, report);
        }
        if style == Style::Small {
            continue;
        }
        if let Some(previous) = pen.look.ghost_report().filter(|_| !extras.is_traceless) {
            draw_ghosts(pen, plot, previous.load.topic(plot.side.topic()));
        }
        if let Some(goal) = goal {
            draw_goal(pen, plot, goal);
        }
    }
    let open_number = open_bar.zip(plots.first()).map(|(open_bar, plot)| open_bar.draw(pen, plot, report, states));
    // These texts come last, so that no line crosses them. Drawing them together saves font changes, which are slow on a canvas.
    let mut followed = states.followed_keys();
    followed.retain(|marked| !pen.is_small && names.iter().flatten().all(|name| name.id != marked.key.id));
    let mut spaces: Vec<_> = plots.iter().map(Plot::space).collect();
    for ((plot, names), space) in plots.iter().zip(&names).zip(&mut spaces) {
        if style != Style::Small && plot.load.total > 0 {
            let totals = totals::draw(pen, plot, space);
            space.reserve(Rect::new(plot.left, plot.mean_y() - 1.0, plot.right - plot.left, 2.0));
            let beside = names::draw(pen, plot, report, names, &followed, (&totals, space));
            followed.retain(|marked| !beside.contains(&marked.key.id));
        }
        if plot.has_numbers {
            // A shared axis has the numbers of the topic with more partitions.
            let longer = plots.iter().find(|other| !other.has_numbers && other.right > plot.right);
            draw_partition_numbers(pen, longer.unwrap_or(plot), plot.baseline, open_number);
        }
    }
    for marked in followed {
        marks::draw_followed(pen, &plots, &mut spaces, marked);
    }
    for (plot, space) in plots.iter().zip(&mut spaces) {
        marks::draw(pen, plot, space, states, open_bar.and_then(OpenBar::marked_id));
    }
}

/// The scale of a full-size chart.
fn scale(report: &Report, previous: Option<&Report>, goal: Option<Goal>, style: Style) -> Scale {
    let load = &report.load;
    let previous_peak = previous.map_or(0.0, |previous| previous.load.peak());
    let larger_mean = load.a.fair_share.max(load.b.fair_share);
    let goal_share = goal.map_or(0.0, |(multiple_of_mean, _)| multiple_of_mean * larger_mean);
    // Covering the previous report's tallest bar too makes the two reports comparable.
    let peak = load.peak().max(load.min_scale).max(previous_peak).max(goal_share);
    // Without an axis, the scale need not end at a round number.
    if style == Style::Pair && peak > 0.0 { Scale { step: peak, max: peak } } else { Scale::covering(peak) }
}

/// Draws the grid lines, and their labels unless another plot is on the left.
fn draw_y_axis(pen: &mut Pen, plot: &Plot) {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let has_labels = pen.is_narrow() || plot.index == 0;
    let label_x = plot.left - TICK_LABEL_GAP;
    let top_tick = (plot.scale.max / plot.scale.step).round() as u32;
    for tick in 0..=top_tick {
        let share = f64::from(tick) * plot.scale.step;
        let y = plot.y(share);
        if tick > 0 {
            pen.rect(plot.left, y, plot.right - plot.left, 1.0, theme.line);
        }
        let text = number::percent(share, labels);
        if has_labels && Font::LABEL.text_width(&text) <= label_x {
            pen.text_right((label_x, y), Font::LABEL, theme.ink3, &text);
        }
    }
}

/// Draws a dotted line at the mean share, labelled in the right margin if there is one.
fn draw_mean(pen: &mut Pen, plot: &Plot) {
    let (theme, labels, mean) = (pen.theme, &pen.look.labels, plot.mean());
    if plot.style != Style::Axes {
        if mean <= plot.scale.max && plot.load.total > 0 && !plot.is_countable {
            pen.dashed_hline(plot.left, plot.right, plot.mean_y() + 0.5, 1.0, theme.ink, MEAN_DASH);
        }
        return;
    }
    let (x, y) = (plot.right + LINE_LABEL_OFFSET, plot.mean_y().max(plot.top - MAX_MEAN_OVERSHOOT));
    if mean <= plot.scale.max {
        pen.dashed_hline(plot.left, plot.right + LINE_OVERHANG, y, MEAN_STROKE, theme.ink, MEAN_DASH);
    }
    // Two lines: `mean`, and its value.
    pen.text_left((x, y - MEAN_LABEL_LINE_HEIGHT / 2.0), Font::LABEL, theme.ink3, labels.fair());
    pen.text_left(
        (x, y + MEAN_LABEL_LINE_HEIGHT / 2.0),
        Font::LABEL,
        theme.ink3,
        &number::percent_tenths(mean, labels),
    );
}

/// Draws a solid line at a multiple of the mean, with a halo that keeps it visible across the bars.
fn draw_goal(pen: &mut Pen, plot: &Plot, (multiple_of_mean, label): Goal) {
    let (theme, y) = (pen.theme, plot.y(multiple_of_mean * plot.load.fair_share));
    pen.hline(plot.left, plot.right + LINE_OVERHANG, y, GOAL_HALO_STROKE, theme.surface);
    pen.hline(plot.left, plot.right + LINE_OVERHANG, y, GOAL_STROKE, theme.on);
    pen.text_left((plot.right + LINE_LABEL_OFFSET, y), Font::STRONG, theme.on, label);
}

/// Marks the height that each bar had in the previous report, if it differs.
fn draw_ghosts(pen: &mut Pen, plot: &Plot, previous: &TopicLoad) {
    for (index, (bar, old)) in plot.load.bars.iter().zip(&previous.bars).enumerate() {
        let y = plot.bar_top(old);
        if (bar.first, bar.last) == (old.first, old.last) && (plot.bar_top(bar) - y).abs() >= 1.0 {
            let ghost = plot.bar_rect(index, y, y).outset(GHOST_OVERHANG);
            pen.ghost_hline(ghost.x, ghost.right(), y);
        }
    }
}

/// Names a plot's topic. Without a y axis, a second line has the mean.
fn draw_axis_title(pen: &mut Pen, plot: &Plot, report: &Report) {
    let (color, labels, width) = (pen.theme.ink3, &pen.look.labels, plot.right - plot.left);
    let name = &*plot.topic.name;
    let is_brief = plot.style == Style::Pair && pen.is_narrow();
    let title = if is_brief { name.into() } else { fill_all(labels.partition_of(), &[("topic", name)]) };
    let title = topic_labels::title(report, plot.side, Font::LABEL, width, title);
    let (x, y) = (f64::midpoint(plot.left, plot.right), plot.baseline + AXIS_TITLE_OFFSET);
    match plot.style {
        Style::Axes => pen.text_centered((x, y), Font::LABEL, color, &title),
        Style::Small => {
            pen.text_left((0.0, plot.baseline - Font::STRONG.size() / 2.0), Font::STRONG, color, plot.side.letter());
        }
        Style::Pair => {
            let mean = format!("{} {}", labels.fair(), number::percent_tenths(plot.mean(), labels));
            pen.text_centered((x, y), Font::LABEL, color, &title);
            pen.text_centered(
                (x, y + MEAN_LABEL_LINE_HEIGHT),
                Font::LABEL,
                color,
                &cut(&mean, Font::LABEL.columns_in(width)),
            );
        }
    }
}

/// Numbers the partitions at a step that fits: 1, 2 or 5 times a power of ten. `taken` has the number of the open partition.
fn draw_partition_numbers(pen: &mut Pen, plot: &Plot, baseline: f64, taken: Option<Rect>) {
    let (font, color, offset) = if pen.is_small {
        (Font::LABEL, pen.theme.ink3, SMALL_LABEL_OFFSET)
    } else {
        (Font::STRONG, pen.theme.ink, PARTITION_LABEL_OFFSET)
    };
    let Some(last) = plot.load.bars.last().map(|bar| bar.last) else { return };
    let pitch = plot.pitch / f64::from(plot.load.partitions_per_bar());
    let gap = if plot.has_thin_bars() { THIN_BAR_LABEL_GAP } else { PARTITION_LABEL_GAP };
    let min_distance = Font::STRONG.text_width(&last.to_string()) + gap;
    let mut steps = [1, 10, 100, 1_000].into_iter().flat_map(|power| [power, 2 * power, 5 * power]);
    let step = steps.find(|step| f64::from(*step) * pitch >= min_distance).unwrap_or(last + 1);
    for partition in (0..=last).step_by(step as usize) {
        let text = partition.to_string();
        let half_width = Font::STRONG.text_width(&text) / 2.0;
        let x =
            plot.left + (pitch * (f64::from(partition) + 0.5)).max(half_width - FIRST_LABEL_OVERHANG.min(plot.left));
        let is_free = taken.is_none_or(|taken| (x - taken.center_x()).abs() > half_width + taken.width / 2.0);
        if is_free && (partition == 0 || x + half_width <= (plot.right + LINE_OVERHANG).min(pen.look.width)) {
            pen.text_centered((x, baseline + offset), font, color, &text);
        }
    }
}
