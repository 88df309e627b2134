//! The key rows of the Slots chart. A row has one literal Redis key, or the keys that the key patterns produce for one value.
//!
//! Keys that share a hash slot are one circle. Otherwise each is a square at its slot, and a dashed line connects them. Fainter markers
//! show the slots that they would have with hash tags toggled. Lengths are in CSS pixels.

use alloc::{string::ToString, vec::Vec};

use super::{
    groups::Sign,
    layout::{Axis, LABEL_X, Plot, SLOT_NUMBER_PADDING},
    prefixes,
    slide::Slide,
};
use crate::{
    chart::{
        geometry::{Point, Rect},
        hit::Layer,
        key_labels,
        pen::{Pen, SHORT_MISMATCH_DASH},
        scene::Font,
        state::{State, States},
        theme::Rgb,
    },
    report::{Pick, RedisRow, Report},
};

/// From the chart's right edge to the centre of a row's icon.
const ICON_OFFSET: f64 = 14.0;
const NARROW_ICON_OFFSET: f64 = 12.0;

/// The background-coloured rim that separates a marker from the lines behind it.
const HALO: f64 = 1.5;
const CIRCLE_RADIUS: f64 = 5.0;
const RING_RADIUS: f64 = 4.5;
const RING_STROKE: f64 = 1.75;
const RING_HALO_RADIUS: f64 = 7.0;
const SQUARE_SIZE: f64 = 10.0;
const SQUARE_BORDER: f64 = 1.5;
const LINE_STROKE: f64 = 1.5;
const HIGHLIGHTED_LINE_STROKE: f64 = 2.5;
/// From the centre of a square to the end of the dashed line.
const LINE_INSET: f64 = 8.0;

/// The middle of a row without its 1-pixel bottom rule.
fn marker_y(row: Rect) -> f64 {
    row.center_y() - 0.5
}

/// Draws each row's background and margins, and makes it selectable.
pub(super) fn draw_rows(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let theme = pen.theme;
    for (place, row) in plot.key_rows() {
        let (rect, pick, state) = (place.rect, Pick::Key { id: row.id }, states.key(row.id));
        if state.is_highlighted() || states.is_explained(row.id) {
            pen.fill_rect(rect, theme.sunken);
        }
        pen.rect(0.0, rect.bottom() - 1.0, rect.width, 1.0, theme.line);
        if states.is_focused(&pick) {
            pen.focus_ring(rect);
        }
        pen.hits.add_rect(pick, rect, Layer::Back, place.number);

        let font = if state.is_highlighted() || states.is_typed(row.id) { Font::STRONG_KEY } else { Font::KEY };
        let color = theme.ink;
        pen.text_left(
            (LABEL_X, rect.center_y()),
            font,
            color,
            &key_labels::fit_redis(report, &row.key, plot.axis.label_columns()),
        );
        if let [key] = &row.keys[..] {
            pen.text_right((rect.right() - SLOT_NUMBER_PADDING, rect.center_y()), font, color, &key.slot.to_string());
        } else {
            draw_icon(pen, rect, row, report);
        }
    }
}

/// Shows in the right margin whether a row's keys share a slot.
fn draw_icon(pen: &mut Pen, rect: Rect, row: &RedisRow, report: &Report) {
    let center = (rect.right() - if pen.is_narrow() { NARROW_ICON_OFFSET } else { ICON_OFFSET }, marker_y(rect));
    Sign::of(row.keys.first().filter(|_| row.together).map(|key| key.slot), report).draw(pen, center);
}

/// Marks a row's slots. If toggling hash tags would separate its keys, adds faint squares; if it would unite them, adds a ring.
pub(super) fn draw_slots(pen: &mut Pen, axis: &Axis, rect: Rect, row: &RedisRow, report: &Report, state: State) {
    let (theme, y) = (pen.theme, marker_y(rect));
    if let Some(slide) = Slide::of_keys(pen, row) {
        return slide.draw(pen, axis, y, 0.0);
    }
    if prefixes::draw(pen, axis, rect, row, report) {
        return;
    }
    let [ink, match_color, mismatch_color] = [theme.ink, theme.on, theme.off];
    let background = if state.is_highlighted() { theme.sunken } else { theme.surface };
    let slots: Vec<u16> = row.keys.iter().map(|key| key.slot).collect();
    if slots.len() == 1 {
        return draw_squares(pen, axis, rect, &slots, ink, background);
    }
    let is_one_slot = row.together;
    // The slots with hash tags added, or removed if the keys have them.
    let toggled_slots = &row.other_slots;
    let is_one_slot_if_toggled = toggled_slots.windows(2).all(|pair| pair[0] == pair[1]);
    if is_one_slot {
        if !is_one_slot_if_toggled {
            draw_squares(pen, axis, rect, toggled_slots, theme.line2, background);
        }
        if let Some(center) = common_slot_center(axis, y, &slots) {
            pen.circle(center, CIRCLE_RADIUS + HALO, background);
            pen.circle(center, CIRCLE_RADIUS, match_color);
        }
        return;
    }
    let (min, max) = slots.iter().fold((u16::MAX, 0), |(min, max), slot| (min.min(*slot), max.max(*slot)));
    let (left, right) = (axis.clip(axis.x(min) + LINE_INSET), axis.clip(axis.x(max) - LINE_INSET));
    let stroke = if state.is_highlighted() { HIGHLIGHTED_LINE_STROKE } else { LINE_STROKE };
    pen.dashed_hline(left, right, y, stroke, mismatch_color, SHORT_MISMATCH_DASH);
    if is_one_slot_if_toggled && let Some(center) = common_slot_center(axis, y, toggled_slots) {
        pen.circle(center, RING_HALO_RADIUS, background);
        pen.ring(center, RING_RADIUS, RING_STROKE, match_color, background);
    }
    draw_squares(pen, axis, rect, &slots, ink, background);
}

/// The position of `slots`, which are all equal; `None` if the chart is zoomed in on other slots.
fn common_slot_center(axis: &Axis, y: f64, slots: &[u16]) -> Option<Point> {
    let slot = *slots.first()?;
    axis.is_visible(slot).then(|| (axis.x(slot), y))
}

/// The first key's square is filled, the second's is an outline, and any further one is an outline with a filled centre.
fn draw_squares(pen: &mut Pen, axis: &Axis, rect: Rect, slots: &[u16], color: Rgb, background: Rgb) {
    let stagger = (SQUARE_SIZE + HALO).min(rect.height - SQUARE_SIZE - HALO) / 2.0;
    // In reverse, so that the first keys are on top.
    for (index, &slot) in slots.iter().enumerate().rev().filter(|(_, slot)| axis.is_visible(**slot)) {
        // Squares of nearby slots are staggered, so that they do not look like one slot.
        let is_near = |other: u16| (axis.x(other) - axis.x(slot)).abs() < SQUARE_SIZE;
        let has_lower = slots.iter().any(|&other| other < slot && is_near(other));
        let has_higher = slots.iter().any(|&other| other > slot && is_near(other));
        let y = marker_y(rect) + stagger * (f64::from(has_lower) - f64::from(has_higher));
        let square = Rect::centered((axis.x(slot), y), SQUARE_SIZE, SQUARE_SIZE);
        pen.fill_rect(square.outset(HALO), background);
        pen.fill_rect(square, color);
        if index > 0 {
            pen.fill_rect(square.inset(SQUARE_BORDER), background);
        }
        if index > 1 {
            pen.fill_rect(square.inset(2.0 * SQUARE_BORDER), color);
        }
    }
}
