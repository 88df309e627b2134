//! The By-count chart: a bar for each partition count that topic B could have, showing the share that would match topic A.
//!
//! A key *matches* if it has the same partition in both topics. A tick across each bar marks the share expected by chance.
//! Two rows below the bars label the counts and the shares. The current count is shaded; if it exceeds the candidates, its bar is
//! detached at the right. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    geometry::{Rect, clamp},
    hit::{FIRST_KEYBOARD_ROW, Layer},
    number,
    pen::{Pen, Tooltip},
    scene::Font,
    share::share_heading,
    state::States,
    theme::Rgb,
};
use crate::{
    report::{Pick, Report},
    scenario::Measure,
};

const MARGIN_TOP: f64 = 24.0;
const MARGIN_BOTTOM: f64 = 44.0;
const MARGIN_LEFT: f64 = 72.0;
const NARROW_MARGIN_LEFT: f64 = 54.0;
const AXIS_LABEL_GAP: f64 = 10.0;
// From the bottom of the chart to the middle of each row of labels.
const COUNT_ROW_OFFSET: f64 = 29.0;
const SHARE_ROW_OFFSET: f64 = 10.0;

/// The right margin when there is a detached bar. It contains an ellipsis and that bar's band.
const DETACHED_MARGIN: f64 = 62.0;
const DETACHED_BAND_WIDTH: f64 = 36.0;
// From the right edge of the chart to their centres.
const DETACHED_BAR_OFFSET: f64 = 20.0;
const ELLIPSIS_OFFSET: f64 = 47.0;

/// A bar's width as a fraction of its band, which is the horizontal space of one count.
const BAR_FRACTION: f64 = 0.58;
const MAX_BAR_WIDTH: f64 = 24.0;
const MIN_SHADE_WIDTH: f64 = 3.0;
/// Half the width of a chance tick, relative to the bar's width. It overhangs the bar on both sides.
const CHANCE_HALF_WIDTH_RATIO: f64 = 0.68;
const CHANCE_STROKE: f64 = 2.0;
const GHOST_OVERHANG: f64 = 2.0;
const NOW_LABEL_Y: f64 = 9.0;
const NOW_LABEL_PADDING: f64 = 4.0;
const TOOLTIP_Y: f64 = 42.0;

/// Up to this many candidates, the chart is *sparse*, and every bar is labelled if it is wide enough.
const MAX_SPARSE_BARS: usize = 16;
const MIN_SPARSE_COUNT_PITCH: f64 = 16.0;
const MIN_DENSE_COUNT_PITCH: f64 = 26.0;
const MIN_SHARE_PITCH: f64 = 24.0;
const MIN_LABEL_GAP: f64 = 3.0;

struct Bar {
    /// Topic B's partition count.
    count: u32,
    /// The share of the traffic or keys that has the same partition in both topics.
    share: f64,
    /// The share that would match by chance.
    chance: Option<f64>,
    is_current: bool,
    center_x: f64,
    band_width: f64,
}

impl Bar {
    fn pick(&self) -> Pick {
        Pick::Count { count: self.count }
    }

    fn is_full_match(&self) -> bool {
        self.share >= 1.0
    }

    /// The full-height column behind the bar.
    fn shade(&self, chart_height: f64) -> Rect {
        let width = self.band_width.round().max(MIN_SHADE_WIDTH);
        Rect::new((self.center_x - width / 2.0).round(), 0.0, width, chart_height)
    }
}

struct Plot {
    bars: Vec<Bar>,
    left: f64,
    baseline: f64,
    /// The distance from one bar to the next.
    pitch: f64,
    bar_width: f64,
    is_sparse: bool,
    has_detached_bar: bool,
}

impl Plot {
    fn new(pen: &Pen, report: &Report) -> Self {
        let (width, rows) = (pen.look.width, &report.alignment.by_count);
        let left = if pen.is_narrow() { NARROW_MARGIN_LEFT } else { MARGIN_LEFT };
        // The candidates are 1, 2, 3 and so on. A last row that breaks this sequence is a larger current count.
        let has_detached_bar = rows.last().is_some_and(|row| row.count as usize > rows.len());
        let (candidates, margin_right) =
            if has_detached_bar { (rows.len() - 1, DETACHED_MARGIN) } else { (rows.len(), 0.0) };
        let pitch = (width - left - margin_right) / candidates.max(1) as f64;
        let bars = rows.iter().enumerate().map(|(index, row)| {
            let share = match report.settings.measure() {
                Measure::Keys => row.share_keys,
                Measure::Traffic => row.share_weight,
            };
            let (center_x, band_width) = if index < candidates {
                (left + pitch * (index as f64 + 0.5), pitch)
            } else {
                (width - DETACHED_BAR_OFFSET, DETACHED_BAND_WIDTH)
            };
            let is_current = row.count == report.settings.b.partitions;
            Bar { count: row.count, share: share.unwrap_or(0.0), chance: row.chance, is_current, center_x, band_width }
        });
        Self {
            bars: bars.collect(),
            left,
            baseline: pen.look.height - MARGIN_BOTTOM,
            pitch,
            bar_width: clamp(pitch * BAR_FRACTION, 1.0, MAX_BAR_WIDTH).round(),
            is_sparse: candidates <= MAX_SPARSE_BARS,
            has_detached_bar,
        }
    }

    fn y(&self, share: f64) -> f64 {
        self.baseline - ((self.baseline - MARGIN_TOP) * share).round()
    }

    fn labels_every_share(&self) -> bool {
        self.is_sparse && self.pitch >= MIN_SHARE_PITCH
    }
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let plot = Plot::new(pen, report);
    draw_axes(pen, &plot, report);
    for bar in &plot.bars {
        draw_background(pen, bar, states);
    }
    pen.rect(plot.left, plot.baseline, pen.look.width - plot.left, 1.0, pen.theme.edge);
    for bar in &plot.bars {
        draw_bar(pen, &plot, bar);
    }
    if let Some(before) = &pen.look.before {
        draw_ghosts(pen, &plot, &Plot::new(pen, before.charted_report()));
    }
    draw_labels(pen, &plot, states);
    if !plot.labels_every_share() {
        draw_tooltips(pen, &plot, states);
    }
}

/// Draws the grid at 0%, 50% and 100%, and the headings of the two rows of labels.
fn draw_axes(pen: &mut Pen, plot: &Plot, report: &Report) {
    let (theme, labels, x) = (pen.theme, &pen.look.labels, plot.left - AXIS_LABEL_GAP);
    for share in [0.0, 0.5, 1.0] {
        if share > 0.0 {
            pen.rect(plot.left, plot.y(share), pen.look.width - plot.left, 1.0, theme.line);
        }
        pen.text_right((x, plot.y(share)), Font::LABEL, theme.ink3, &number::percent(share, labels));
    }
    let heading = format!("{}{}", share_heading(report, labels), if pen.is_narrow() { "" } else { ", %" });
    pen.text_right((x, pen.look.height - COUNT_ROW_OFFSET), Font::LABEL, theme.ink3, labels.count());
    pen.text_right((x, pen.look.height - SHARE_ROW_OFFSET), Font::LABEL, theme.ink3, &heading);
}

/// Shades the current and the selected count, and labels the current one `now`.
fn draw_background(pen: &mut Pen, bar: &Bar, states: &States) {
    let (theme, look) = (pen.theme, pen.look);
    let shade = bar.shade(look.height);
    if bar.is_current || states.is_selected(&bar.pick()) {
        pen.fill_rect(shade, if bar.is_current { theme.sunken } else { theme.chrome });
    }
    if states.is_focused(&bar.pick()) {
        pen.focus_ring(shade);
    }
    if bar.is_current {
        let max_x = look.width - (Font::STRONG.text_width(look.labels.now()) / 2.0 + NOW_LABEL_PADDING);
        pen.text_centered((bar.center_x.min(max_x), NOW_LABEL_Y), Font::STRONG, theme.ink, look.labels.now());
    }
}

fn draw_bar(pen: &mut Pen, plot: &Plot, bar: &Bar) {
    let (x, top) = (bar.center_x, plot.y(bar.share));
    pen.rect((x - plot.bar_width / 2.0).round(), top, plot.bar_width, plot.baseline - top, pen.theme.on);
    if let Some(chance) = bar.chance {
        let half_width =
            clamp(plot.bar_width * CHANCE_HALF_WIDTH_RATIO, plot.bar_width / 2.0 + 1.0, bar.band_width / 2.0);
        pen.rect(x - half_width, plot.y(chance) - CHANCE_STROKE / 2.0, half_width * 2.0, CHANCE_STROKE, pen.theme.ink);
    }
    pen.hits.add_rect(
        bar.pick(),
        Rect::new(x - bar.band_width / 2.0, 0.0, bar.band_width, pen.look.height),
        Layer::Back,
        FIRST_KEYBOARD_ROW,
    );
}

/// Marks each bar's height in the previous report, and the count that was current.
fn draw_ghosts(pen: &mut Pen, plot: &Plot, previous: &Plot) {
    let half_width = plot.bar_width / 2.0 + GHOST_OVERHANG;
    for (bar, old) in plot.bars.iter().zip(&previous.bars).filter(|(bar, old)| bar.count == old.count) {
        let y = plot.y(old.share);
        if (plot.y(bar.share) - y).abs() >= 1.0 {
            pen.ghost_hline(bar.center_x - half_width, bar.center_x + half_width, y);
        }
        if old.is_current && !bar.is_current {
            pen.ghost_outline(bar.shade(pen.look.height));
        }
    }
}

/// Decides which of two overlapping labels is shown, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    Ellipsis,
    Plain,
    FullMatch,
    Selected,
    Current,
}

impl Priority {
    fn of(bar: &Bar, states: &States) -> Self {
        if bar.is_current {
            Self::Current
        } else if states.is_selected(&bar.pick()) {
            Self::Selected
        } else if bar.is_full_match() {
            Self::FullMatch
        } else {
            Self::Plain
        }
    }

    fn is_notable(self) -> bool {
        self > Self::Plain
    }
}

/// A count or share below the bars.
struct Label {
    text: String,
    center_x: f64,
    half_width: f64,
    priority: Priority,
    color: Rgb,
}

impl Label {
    fn new(pen: &Pen, text: String, center_x: f64, priority: Priority, color: Rgb) -> Self {
        let half_width = Font::STRONG.text_width(&text) / 2.0;
        Self { text, center_x: center_x.min(pen.look.width - half_width), half_width, priority, color }
    }

    /// Whether it overlaps a label with a higher priority, or with the same priority on its left.
    fn is_hidden_by(&self, other: &Self) -> bool {
        let overlaps = (other.center_x - self.center_x).abs() < self.half_width + other.half_width + MIN_LABEL_GAP;
        let wins_tie = other.priority == self.priority && other.center_x < self.center_x;
        overlaps && (other.priority > self.priority || wins_tie)
    }
}

/// Labels the counts at regular steps, and the shares if all fit. A current, selected or fully matching bar gets both
/// in any case. Labels that would overlap are then hidden by priority.
fn draw_labels(pen: &mut Pen, plot: &Plot, states: &States) {
    let (theme, look) = (pen.theme, pen.look);
    let step =
        number::label_step(plot.pitch, if plot.is_sparse { MIN_SPARSE_COUNT_PITCH } else { MIN_DENSE_COUNT_PITCH });
    let (mut counts, mut shares) = (Vec::new(), Vec::new());
    for bar in &plot.bars {
        let priority = Priority::of(bar, states);
        if priority.is_notable() || bar.count.is_multiple_of(step) {
            counts.push(Label::new(pen, bar.count.to_string(), bar.center_x, priority, theme.ink));
        }
        if priority.is_notable() || plot.labels_every_share() {
            let color = if bar.is_full_match() {
                theme.on
            } else if priority.is_notable() {
                theme.ink
            } else {
                theme.ink3
            };
            let text = number::percent_digits(bar.share, &look.labels);
            shares.push(Label::new(pen, text, bar.center_x, priority, color));
        }
    }
    if plot.has_detached_bar {
        counts.push(Label::new(pen, "…".into(), look.width - ELLIPSIS_OFFSET, Priority::Ellipsis, theme.ink3));
    }
    let all_fit = plot.is_sparse && step == 1;
    for (row, offset) in [(counts, COUNT_ROW_OFFSET), (shares, SHARE_ROW_OFFSET)] {
        for label in &row {
            if !all_fit && row.iter().any(|other| label.is_hidden_by(other)) {
                continue;
            }
            let font = if label.priority.is_notable() { Font::STRONG } else { Font::LABEL };
            pen.text_centered((label.center_x, look.height - offset), font, label.color, &label.text);
        }
    }
}

fn draw_tooltips(pen: &mut Pen, plot: &Plot, states: &States) {
    for bar in plot.bars.iter().filter(|bar| states.is_hovered(&bar.pick())) {
        let (name, value) = (&bar.count.to_string(), &number::percent(bar.share, &pen.look.labels));
        pen.tooltip((bar.center_x, TOOLTIP_Y), Tooltip { name, value, color: pen.theme.on, has_focus_ring: false });
    }
}
