//! The band below the load bars of the Slots chart: the name of each Redis master, and its slot numbers.
//!
//! Lengths are in CSS pixels.

use alloc::{
    string::{String, ToString},
    vec,
};

use super::layout::{Axis, Plot, Span};
use crate::{
    chart::{
        geometry::Rect,
        hit::{FIRST_KEYBOARD_ROW, Layer, Shape},
        number,
        pen::Pen,
        scene::Font,
        state::States,
    },
    order::OrderBy,
    report::{Pick, Report},
    text::labels::fill,
};

const SLOT_DIGITS: usize = 5;
const MIN_TICK_LABEL_GAP: f64 = 12.0;
const ONE_LINE_HEIGHT: f64 = 26.0;
pub(super) const TWO_LINE_HEIGHT: f64 = 34.0;
const LINE_HEIGHT: f64 = 15.0;
const PADDING: f64 = 6.0;
const MIN_WIDTH_FOR_BOUNDARY: f64 = 12.0;

/// The band has one line if every slot range fits beside its master's name.
pub(super) fn height(pen: &Pen, axis: &Axis, report: &Report) -> f64 {
    let fits = |span: &Span| {
        Font::STRONG.text_width(&name(pen, span)) + Font::LABEL.text_width(&range(span)) + 2.0 * PADDING <= span.width
    };
    if axis.spans(report).iter().all(fits) { ONE_LINE_HEIGHT } else { TWO_LINE_HEIGHT }
}

pub(super) fn name(pen: &Pen, span: &Span) -> String {
    fill(pen.look.labels.master(), &span.master.master.to_string())
}

fn range(span: &Span) -> String {
    number::range(span.slots[0].into(), span.slots[1].into())
}

/// Draws the band and the boundaries between the masters, and makes each master selectable together with its bar.
pub(super) fn draw(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let (theme, labels, axis, top) = (pen.theme, &pen.look.labels, &plot.axis, plot.bars_height + 1.0);
    let is_one_line = plot.rows_top - plot.bars_height < TWO_LINE_HEIGHT;
    let (middle, offset) =
        (f64::midpoint(plot.bars_height, plot.rows_top), if is_one_line { 0.0 } else { LINE_HEIGHT / 2.0 });
    let (name_y, slots_y) = (middle - offset, middle + offset);
    pen.rect(0.0, plot.rows_top - 1.0, pen.look.width, 1.0, theme.line);
    pen.rect(axis.right, top, 1.0, plot.bottom() - top, theme.line);
    let mut has_full_name = false;
    for span in axis.spans(report) {
        let (pick, region) =
            (Pick::Master { master: span.master.master }, Rect::new(span.x, 0.0, span.width, plot.rows_top));
        if span.width >= MIN_WIDTH_FOR_BOUNDARY {
            for x in [span.x, region.right()] {
                pen.rect(x, top, 1.0, plot.bottom() - top, theme.line);
            }
        }
        let (name, digits) = (name(pen, &span), span.master.master.to_string());
        if Font::STRONG.text_width(&name) + PADDING <= span.width {
            pen.text_left((span.x + PADDING, name_y), Font::STRONG, theme.ink, &name);
            has_full_name = true;
        } else if Font::STRONG.text_width(&digits) + PADDING <= span.width {
            pen.text_centered((region.center_x(), name_y), Font::STRONG, theme.ink, &digits);
        }
        if is_one_line {
            pen.text_right((region.right() - PADDING, slots_y), Font::LABEL, theme.ink3, &range(&span));
        }
        if span.is_widest && states.is_focused(&pick) {
            pen.focus_ring(region);
        } else if states.is_selected(&pick) {
            pen.outline(region, 1.0, theme.ink);
        }
        if span.is_widest {
            pen.hits.add_rect(pick, region, Layer::Back, FIRST_KEYBOARD_ROW);
        } else {
            pen.hits.add_pointer_only(pick, Shape::Rect(region), Layer::Back);
        }
    }
    pen.text_right((axis.left - PADDING, slots_y), Font::LABEL, theme.ink3, labels.slot());
    if !is_one_line {
        draw_ticks(pen, axis, slots_y, report);
        if !has_full_name {
            pen.text_right((axis.left - PADDING, name_y), Font::LABEL, theme.ink3, fill(labels.master(), "").trim());
        }
    }
    // The heading of the pairs' icons.
    if !pen.is_narrow() && !report.settings.literal_keys && !plot.rows.is_empty() {
        pen.text_right((pen.look.width, name_y), Font::LABEL, theme.ink3, labels.one_slot());
    }
}

/// Labels both ends of the axis, and the first slot of each range unless it would overlap another label.
fn draw_ticks(pen: &mut Pen, axis: &Axis, y: f64, report: &Report) {
    let color = pen.theme.ink3;
    let range_starts = report.redis.masters.iter().flat_map(|master| &master.ranges).map(|&[first, _]| first);
    let mut ticks = vec![axis.first_slot];
    ticks.extend(range_starts.filter(|slot| *slot > axis.first_slot && *slot <= axis.last_slot));
    // `order_by` is a sort that keeps the WebAssembly module small.
    ticks.order_by(Ord::cmp);
    // The part of the axis that has no label yet. Its right end is reserved for the last slot.
    let mut free_from = axis.left;
    let free_until = axis.right - Font::LABEL.width(SLOT_DIGITS);
    for slot in ticks {
        let (text, x) = (slot.to_string(), axis.x(slot));
        let end = x + (Font::LABEL.text_width(&text) + MIN_TICK_LABEL_GAP);
        if x >= free_from && end <= free_until {
            pen.text_left((x + PADDING, y), Font::LABEL, color, &text);
            free_from = end;
        }
    }
    pen.text_right((axis.right - 2.0, y), Font::LABEL, color, &axis.last_slot.to_string());
}
