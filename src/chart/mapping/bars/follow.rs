//! The lines of one partition in the Mapping chart for many keys: where its keys are in the other topic. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use core::cmp::Ordering;

use super::Bars;
use crate::{
    chart::{
        geometry::{Point, Rect, clamp, curve_with},
        number,
        pen::{Pen, SHORT_MISMATCH_DASH},
        placement::{capacity, spread},
        scene::{Anchor, Font},
        side::Side,
        theme::Rgb,
    },
    order::OrderBy,
    report::{
        Report,
        flows::{Amount, Source},
    },
    scenario::Measure,
    text::labels::fill,
};

/// The number of destinations that have a label. The others are summed.
const MAX_LABELLED: usize = 4;
/// More lines than this to the other destinations would form a solid area.
const MAX_OTHER_LINES: usize = 48;
const OTHER_SEGMENTS: usize = 14;
const MIN_STROKE: f64 = 1.25;
/// For a destination that has the whole partition.
const MAX_STROKE: f64 = 5.5;
const RADIUS: f64 = 4.5;
const HALO: f64 = 1.5;
const BADGE_HEIGHT: f64 = 18.0;
const BADGE_MARGIN: f64 = 2.0;
const LABEL_HEIGHT: f64 = 16.0;
/// From a line to the middle of its label.
const LABEL_OFFSET: f64 = 13.0;
/// The same from the middle of a selected key's tooltip.
const LABEL_OFFSET_FROM_KEY: f64 = 23.0;
/// From a rail to the labels.
const LABEL_INSET: f64 = 10.0;

struct Label {
    y: f64,
    text: String,
    font: Font,
    color: Rgb,
}

/// Draws the lines with their labels, and a badge with the partition number at each end. Returns the badges' y coordinates.
///
/// `has_key` says that a selected key is drawn on top.
pub(super) fn draw(pen: &mut Pen, bars: &Bars, source: Source, has_key: bool) -> [Vec<f64>; 2] {
    let (lanes, report) = (&bars.lanes, bars.report);
    let (flows, measure) = (&report.mapping.flows, report.settings.by);
    let side = source.topic.select(Side::A, Side::B);
    let start = (lanes.rail_x(side), lanes.center_y(source.partition));
    let end = |partition| (lanes.rail_x(side.opposite()), lanes.center_y(partition));
    let mut labelled = flows.destinations(source, measure);
    let room = capacity(BADGE_HEIGHT + 1.0, &(BADGE_HEIGHT..=lanes.height() - BADGE_HEIGHT));
    let others = labelled.split_off(labelled.len().min(MAX_LABELLED).min(room));

    let theme = pen.theme;
    for &(partition, _) in others.iter().take(MAX_OTHER_LINES) {
        let color = if partition == source.partition { theme.on_mid } else { theme.off_mid };
        pen.path(curve_with(OTHER_SEGMENTS, start, end(partition)), 1.0, color);
    }
    let whole = flows.get(source).total().get(measure).max(1);
    let max_stroke = if pen.is_small { MAX_STROKE / 2.0 } else { MAX_STROKE };
    for &(partition, amount) in labelled.iter().rev() {
        let stroke = MIN_STROKE + (max_stroke - MIN_STROKE) * amount.get(measure) as f64 / whole as f64;
        draw_line(pen, bars, [start, end(partition)], stroke, partition == source.partition);
    }
    pen.ring(start, radius(pen) + HALO / 2.0, HALO, theme.surface, theme.ink);
    if pen.is_small {
        return Default::default();
    }

    labelled.order_by_key(|(partition, _)| *partition);
    // A selected key's tooltip lies on a matching line, and stays inside the chart.
    let key_y = clamp(start.1, LABEL_OFFSET_FROM_KEY, lanes.height() - LABEL_OFFSET_FROM_KEY);
    let label_y = |partition: u32| match partition.cmp(&source.partition) {
        Ordering::Equal if has_key && key_y < LABEL_OFFSET_FROM_KEY + LABEL_HEIGHT => key_y + LABEL_OFFSET_FROM_KEY,
        Ordering::Equal if has_key => key_y - LABEL_OFFSET_FROM_KEY,
        // On the side of the line that the curve does not come from.
        Ordering::Greater => end(partition).1 + LABEL_OFFSET,
        _ => end(partition).1 - LABEL_OFFSET,
    };
    let label = |&(partition, amount): &(u32, Amount)| Label {
        y: label_y(partition),
        text: amount_label(pen, report, amount),
        font: Font::STRONG,
        color: if partition == source.partition { theme.on } else { theme.off },
    };
    let labels: Vec<_> = labelled.iter().map(label).chain(sum_label(pen, bars, &others)).collect();
    draw_labels(pen, bars, side.opposite(), &labels);
    let destinations: Vec<_> = labelled.iter().map(|(partition, _)| *partition).collect();
    let own = [source.partition];
    Side::BOTH.map(|at| draw_badges(pen, bars, at, if at == side { &own } else { &destinations }))
}

fn radius(pen: &Pen) -> f64 {
    if pen.is_small { RADIUS / 2.0 } else { RADIUS }
}

/// A match is solid and ends in a dot. A mismatch is dashed and ends in a diamond.
fn draw_line(pen: &mut Pen, bars: &Bars, [start, end]: [Point; 2], stroke: f64, is_match: bool) {
    let (theme, radius) = (pen.theme, radius(pen));
    if is_match {
        pen.hline(start.0.min(end.0), start.0.max(end.0), start.1, stroke, theme.on);
        pen.ring(end, radius + HALO / 2.0, HALO, theme.surface, theme.on);
    } else {
        pen.dashed_path(&bars.lanes.curve(start, end), stroke, theme.off, SHORT_MISMATCH_DASH);
        pen.diamond(end, radius + 1.5 * HALO, theme.surface);
        pen.diamond(end, radius + HALO / 2.0, theme.off);
    }
}

/// `25 keys · 7.6%`. The share is omitted on a phone, and where it would only repeat the number of keys.
pub(super) fn amount_label(pen: &Pen, report: &Report, amount: Amount) -> String {
    let labels = &pen.look.labels;
    let share = number::percent(report.mapping.flows.share(amount, Measure::Traffic), labels);
    let keys = number::keys(amount.keys as u32, labels);
    if report.keys.has_only_record_counts {
        share
    } else if pen.is_narrow() || report.settings.by == Measure::Keys || !report.has_weights() {
        keys
    } else {
        format!("{keys} · {share}")
    }
}

/// `12 more partitions: 30 keys`, at the bottom.
fn sum_label(pen: &Pen, bars: &Bars, others: &[(u32, Amount)]) -> Option<Label> {
    let labels = &pen.look.labels;
    let mut sum = Amount::default();
    for &(_, amount) in others {
        sum += amount;
    }
    let amount = amount_label(pen, bars.report, sum);
    let partitions = number::more_partitions(others.len() as u32, labels);
    let long = format!("{partitions}: {amount}");
    let text = if Font::LABEL.words_fit(&long, label_room(bars)) { long } else { fill(labels.more(), &amount) };
    (!others.is_empty()).then_some(Label { y: bars.lanes.height(), text, font: Font::LABEL, color: pen.theme.ink2 })
}

fn label_room(bars: &Bars) -> f64 {
    bars.lanes.inner_width() - LABEL_INSET
}

/// Draws labels, which are in order from the top, beside a rail. Their background hides the lines.
fn draw_labels(pen: &mut Pen, bars: &Bars, side: Side, labels: &[Label]) {
    let wanted: Vec<_> = labels.iter().map(|label| label.y).collect();
    let bounds = LABEL_HEIGHT / 2.0..=bars.lanes.height() - LABEL_HEIGHT / 2.0;
    let x = bars.lanes.rail_x(side) + side.inward() * LABEL_INSET;
    for (Label { text, font, color, .. }, y) in labels.iter().zip(spread(&wanted, LABEL_HEIGHT, bounds)) {
        if font.words_fit(text, label_room(bars)) {
            let width = font.words_width(text);
            let background = Rect::centered((x + side.inward() * width / 2.0, y), width, LABEL_HEIGHT - 2.0);
            pen.fill_rect(background, pen.theme.surface);
            pen.text((x, y), side.select(Anchor::Start, Anchor::End), *font, *color, text);
        }
    }
}

/// Numbers these partitions, which are ascending, in ink. Returns where.
fn draw_badges(pen: &mut Pen, bars: &Bars, side: Side, partitions: &[u32]) -> Vec<f64> {
    let wanted: Vec<_> = partitions.iter().map(|partition| bars.lanes.center_y(*partition)).collect();
    let ys = spread(&wanted, BADGE_HEIGHT + 1.0, BADGE_HEIGHT / 2.0..=bars.lanes.height() - BADGE_HEIGHT / 2.0);
    for (partition, &y) in partitions.iter().zip(&ys) {
        let rect = Rect::centered((bars.number_x(pen, side), y), bars.number_width - 2.0 * BADGE_MARGIN, BADGE_HEIGHT);
        pen.rounded_rect(rect, 2.0 * BADGE_MARGIN, pen.theme.ink);
        pen.text_centered(rect.center(), Font::STRONG, pen.theme.surface, &partition.to_string());
    }
    ys
}
