//! The row of an id whose two prefixed keys share a slot because of hash tags: a curve leads to it from each key's slot without tags.
//!
//! Lengths are in CSS pixels.

use super::layout::Axis;
use crate::{
    chart::{
        geometry::{Rect, curve_with},
        pen::Pen,
        scene::Font,
    },
    report::{RedisRow, Report, label},
    text::shorten::cut,
};

const MIN_ROW_HEIGHT: f64 = 28.0;
const DISC_RADIUS: f64 = 10.0;
const SQUARE_SIZE: f64 = 8.0;
const SQUARE_BORDER: f64 = 1.5;
const MAX_LABEL_COLUMNS: usize = 12;
const CURVE_SEGMENTS: usize = 14;

/// Returns `false` without drawing if the row is of another kind, too low, or outside the zoomed range.
pub(super) fn draw(pen: &mut Pen, axis: &Axis, rect: Rect, row: &RedisRow, report: &Report) -> bool {
    let (Some(prefixes), [key, _], &[a, b]) = (report.redis_prefixes(), &row.keys[..], &row.other_slots[..]) else {
        return false;
    };
    if !row.together || a == b || rect.height < MIN_ROW_HEIGHT || !axis.is_visible(key.slot) {
        return false;
    }
    let (theme, disc) = (pen.theme, (axis.x(key.slot), rect.center_y() - 0.5));
    let lane = rect.height / 4.0;
    for (slot, prefix, is_first) in [(a, prefixes[0], true), (b, prefixes[1], false)] {
        if !axis.is_visible(slot) {
            continue;
        }
        let (x, y) = (axis.x(slot), if is_first { disc.1 - lane } else { disc.1 + lane });
        pen.path(curve_with(CURVE_SEGMENTS, (x, y), disc), 1.0, theme.line2);
        let square = Rect::centered((x, y), SQUARE_SIZE, SQUARE_SIZE);
        pen.fill_rect(square, theme.line2);
        if !is_first {
            pen.fill_rect(square.inset(SQUARE_BORDER), theme.surface);
        }
        // The label is on the side that the curve leaves free.
        let text = cut(&label(prefix.trim_end_matches(':').as_bytes()), MAX_LABEL_COLUMNS);
        let width = Font::LABEL.text_width(&text);
        let left = if x < disc.0 { x - SQUARE_SIZE - width } else { x + SQUARE_SIZE };
        if left >= axis.left && left + width <= axis.right && (x - disc.0).abs() > SQUARE_SIZE / 2.0 {
            pen.text_left((left, y), Font::LABEL, theme.ink3, &text);
        }
    }
    pen.circle(disc, DISC_RADIUS, theme.on);
    pen.text_centered(disc, Font::STRONG, theme.text_on_on, "2");
    true
}
