//! The Slots chart of a captioned figure: a row for each pair, with the full names of both keys and their slots.
//!
//! Lengths are in CSS pixels.

use alloc::{format, string::ToString, vec::Vec};

use super::{
    axis::{Axis, LAST_SLOT},
    load, masters,
    motion::Motion,
    names::fit,
};
use crate::{
    chart::{
        Meaning,
        geometry::{Point, Rect},
        hit::Layer,
        number,
        pen::{Pen, SHORT_MISMATCH_DASH},
        scene::Font,
        state::States,
    },
    report::{Pick, RedisRow, Report, redis::RedisKey, yours::YourKey},
    text::{
        labels::{fill, fill_all},
        shorten::columns,
    },
};

const AXIS_HEIGHT: f64 = 18.0;
const MIN_BARS_HEIGHT: f64 = 30.0;
const MAX_ROW_HEIGHT: f64 = 48.0;
const MIN_STACKED_ROW_HEIGHT: f64 = 24.0;
const LINE_HEIGHT: f64 = 14.0;
const MARKER_SIZE: f64 = 10.0;
const STROKE: f64 = 2.0;
const ICON_RADIUS: f64 = 7.0;
const GAP: f64 = 6.0;
const SLOT_WIDTH: f64 = 47.0;
/// The fraction of the chart's width that the names may take.
const MAX_NAMES_FRACTION: f64 = 0.48;

pub(in crate::chart) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let (theme, width) = (pen.theme, pen.look.width);
    let mut rows: Vec<_> = report.your_redis_row().into_iter().chain(&report.redis.rows).collect();
    // Every name has room for braces, so that the axis stays in place when hash tags are toggled.
    let length = |key: &RedisKey| columns(&key.hashed) + (columns(&key.before) + columns(&key.after)).max("{}".len());
    let longest = rows.iter().flat_map(|row| &row.keys).map(length).max().unwrap_or(0);
    let max_width = width * MAX_NAMES_FRACTION;
    let name_columns = longest.min(Font::KEY.columns_in(max_width));
    let name_width = (MARKER_SIZE + GAP + Font::KEY.width(name_columns)).ceil();
    let is_stacked = 2.0 * name_width > max_width;
    let (left, slots_width) = if is_stacked {
        (name_width + SLOT_WIDTH + GAP, 0.0)
    } else {
        (2.0 * (name_width + 2.0 * GAP), SLOT_WIDTH + GAP)
    };
    let icon_x = width - slots_width - ICON_RADIUS - 1.0;
    let right = icon_x - ICON_RADIUS - slots_width - GAP;
    let axis = Axis { left, right, first_slot: 0, last_slot: LAST_SLOT };
    let motion = Motion::new(pen, false);
    let min_row = if is_stacked { MIN_STACKED_ROW_HEIGHT } else { LINE_HEIGHT };
    let omitted =
        keep_fitting(&mut rows, ((pen.look.height - MIN_BARS_HEIGHT - AXIS_HEIGHT) / min_row) as usize, report);
    let count = (rows.len() + usize::from(omitted > 0)).max(1) as f64;
    let preferred_row = LINE_HEIGHT * if is_stacked { 2.0 } else { 1.5 };
    let bars_height = load::height(pen.look.height, AXIS_HEIGHT + preferred_row * count).max(MIN_BARS_HEIGHT);
    let top = bars_height + AXIS_HEIGHT;
    let row_height = ((pen.look.height - top) / count).floor().min(MAX_ROW_HEIGHT);
    let line_offset = LINE_HEIGHT.min((row_height / 2.0).floor()) / 2.0;

    load::draw(pen, &axis, bars_height, report);
    draw_axis(pen, &axis, top - AXIS_HEIGHT / 2.0, report);
    if omitted > 0 {
        let (labels, all) = (&pen.look.labels, report.redis.input_keys);
        let [shown, all] = [all - omitted, all].map(|count| number::count(count, labels));
        let text = fill_all(labels.shown_of(), &[("n", &shown), ("m", &all)]);
        pen.text_left((0.0, top + row_height * (count - 0.5)), Font::LABEL, theme.ink3, &text);
    }
    for (index, row) in (0..).zip(rows) {
        // The reader's key can be a complete one, which has no partner.
        let is_pair = row.keys.len() > 1;
        let line_offset = if is_pair { line_offset } else { 0.0 };
        let rect = Rect::new(0.0, top + row_height * f64::from(index), width, row_height);
        let (y, pick) = (rect.center_y(), Pick::Key { id: row.id });
        if states.key(row.id).is_highlighted() {
            pen.fill_rect(rect, theme.sunken);
        }
        pen.rect(0.0, rect.y, width, 1.0, theme.line);
        for x in [left, right] {
            pen.rect(x, rect.y, 1.0, row_height, theme.line);
        }
        let x_of =
            |(nth, key): (usize, &RedisKey)| motion.x(&axis, motion.previous_slot(&row.key, nth), key.slot).round();
        let xs: Vec<_> = row.keys.iter().enumerate().map(x_of).collect();
        let have_met = row.together && matches!(xs[..], [a, b, ..] if (a - b).abs() < 1.0);
        let (font, color) = if have_met { (Font::STRONG, theme.on) } else { (Font::LABEL, theme.ink2) };
        for (key, is_first) in row.keys.iter().zip([true, false]) {
            let (x, y, slot_right) = match (is_stacked, is_first) {
                (true, true) => (0.0, y - line_offset, left - GAP),
                (true, false) => (0.0, y + line_offset, left - GAP),
                (false, true) => (0.0, y, icon_x - ICON_RADIUS - GAP),
                (false, false) => (left / 2.0, y, width - GAP),
            };
            draw_marker(pen, (x + MARKER_SIZE / 2.0, y), is_first);
            draw_name(pen, (x + MARKER_SIZE + GAP, y), key, name_columns);
            pen.text_right((slot_right, y), font, color, &key.slot.to_string());
        }
        match xs[..] {
            [a, b, ..] => draw_pair(pen, have_met, [a, b], (icon_x, y)),
            [x] => draw_marker(pen, (x, y), true),
            [] => {}
        }
        if states.is_focused(&pick) {
            pen.focus_ring(rect);
        }
        pen.hits.add_rect(pick, rect, Layer::Back, index);
    }
}

/// Drops the last rows that are neither the reader's nor pinned, and leaves one free to say so. Returns how many it dropped.
fn keep_fitting(rows: &mut Vec<&RedisRow>, capacity: usize, report: &Report) -> u32 {
    let all = rows.len();
    let can_go = |row: &&RedisRow| row.id != YourKey::ID && Some(row.id) != report.settings.pin;
    while all > capacity && rows.len() >= capacity.max(2) {
        let Some(last) = rows.iter().rposition(can_go) else { break };
        rows.remove(last);
    }
    (all - rows.len()) as u32
}

fn draw_pair(pen: &mut Pen, have_met: bool, [a, b]: [f64; 2], (icon_x, y): Point) {
    if have_met {
        pen.circle((a, y), ICON_RADIUS - 1.0, pen.paint(Meaning::SameSlot));
        pen.match_icon((icon_x, y), ICON_RADIUS);
    } else {
        // Nearby slots are staggered, so that they do not look like one.
        let stagger = if (a - b).abs() <= MARKER_SIZE { LINE_HEIGHT / 2.0 - 1.0 } else { 0.0 };
        pen.dashed_hline(a.min(b), a.max(b), y, STROKE, pen.paint(Meaning::DifferentSlotsLine), SHORT_MISMATCH_DASH);
        draw_marker(pen, (a, y - stagger), true);
        draw_marker(pen, (b, y + stagger), false);
        pen.mismatch_icon((icon_x, y), ICON_RADIUS);
    }
}

/// Labels the ends of the axis, and the masters whose names fit between them.
fn draw_axis(pen: &mut Pen, axis: &Axis, y: f64, report: &Report) {
    let (theme, last) = (pen.theme, LAST_SLOT.to_string());
    pen.text_right((axis.left + GAP, y), Font::LABEL, theme.ink3, &format!("{} 0", pen.look.labels.slot()));
    let last_x = (axis.right - GAP).min(pen.look.width - Font::LABEL.text_width(&last));
    pen.text_left((last_x, y), Font::LABEL, theme.ink3, &last);
    let mut has_names = false;
    for span in axis.spans(report) {
        let name = masters::name(pen, &span);
        if Font::STRONG.text_width(&name) + 2.0 * (axis.right - last_x) <= span.width {
            pen.text_centered((span.x + span.width / 2.0, y), Font::STRONG, theme.ink, &name);
            has_names = true;
        }
    }
    let all = fill(pen.look.labels.master(), &number::range(0, report.redis.masters.len().saturating_sub(1) as u32));
    if !has_names && Font::STRONG.text_width(&all) <= last_x - axis.left - GAP {
        pen.text_centered((f64::midpoint(axis.left + GAP, last_x), y), Font::STRONG, theme.ink, &all);
    }
}

fn draw_marker(pen: &mut Pen, center: Point, is_filled: bool) {
    let square = Rect::centered(center, MARKER_SIZE, MARKER_SIZE);
    pen.fill_rect(square, pen.theme.ink);
    if !is_filled {
        pen.fill_rect(square.inset(STROKE), pen.theme.surface);
    }
}

/// Writes a key with its hash tag in bold.
fn draw_name(pen: &mut Pen, (mut x, y): Point, key: &RedisKey, available: usize) {
    let theme = pen.theme;
    let hashed_font = if key.before.is_empty() { Font::KEY } else { Font::STRONG_KEY };
    let parts = [(Font::KEY, theme.ink3), (hashed_font, theme.ink), (Font::KEY, theme.ink3)];
    for (text, (font, color)) in fit(key, &[], available).iter().zip(parts).filter(|(text, _)| !text.is_empty()) {
        pen.text_left((x, y), font, color, text);
        x += font.text_width(text);
    }
}
