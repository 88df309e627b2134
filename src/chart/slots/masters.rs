//! The header of the Slots chart: the hash slot axis, and below it a block for each slot range of each Redis master.
//!
//! Lengths are in CSS pixels.

use alloc::{string::ToString, vec};

use super::layout::{LABEL_X, Plot, largest_range};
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
    report::{MasterRow, Pick, Report},
    text::labels::{fill, fill_all},
};

const LAST_SLOT: u16 = 16_383;
const SLOT_DIGITS: usize = 5;
const DEFAULT_KEY_PATTERNS: u32 = 2;

/// The middle of the axis labels.
const AXIS_Y: f64 = 8.0;
const MIN_TICK_LABEL_GAP: f64 = 16.0;
/// From the boundary of a range to its label.
const TICK_LABEL_OFFSET: f64 = 5.0;

const BLOCK_TOP: f64 = 20.0;
const BLOCK_HEIGHT: f64 = 24.0;
pub(super) const BLOCK_BOTTOM: f64 = BLOCK_TOP + BLOCK_HEIGHT;
const BLOCK_PADDING: f64 = 8.0;
const MIN_WIDTH_FOR_BOUNDARY: f64 = 4.0;
const MIN_WIDTH_FOR_NUMBER: f64 = 26.0;
/// The width that a percentage needs next to the master's name, with padding.
const SHARE_WIDTH: f64 = 52.0;

/// Labels both ends of the axis, and the first slot of each range unless it would overlap another label.
pub(super) fn draw_axis(pen: &mut Pen, plot: &Plot, report: &Report) {
    let (color, labels) = (pen.theme.ink3, &pen.look.labels);
    if !plot.has_callouts {
        pen.text_left((LABEL_X, AXIS_Y), Font::LABEL, color, labels.slot());
    }
    draw_icon_heading(pen, report);
    let range_starts = report.redis.masters.iter().flat_map(|master| &master.ranges).map(|&[first, _]| first);
    let mut ticks = vec![plot.first_slot];
    ticks.extend(range_starts.filter(|slot| *slot > plot.first_slot && *slot <= plot.last_slot));
    // `order_by` is a sort that keeps the WebAssembly module small.
    ticks.order_by(Ord::cmp);
    // The part of the axis that has no label yet. Its right end is reserved for the last slot.
    let mut free_from = plot.left;
    let free_until = plot.right - Font::LABEL.width(SLOT_DIGITS);
    for slot in ticks {
        let (text, x) = (slot.to_string(), plot.x(slot));
        let end = x + (Font::LABEL.text_width(&text) + MIN_TICK_LABEL_GAP);
        if x >= free_from && end <= free_until {
            let offset = if slot == plot.first_slot { 0.0 } else { TICK_LABEL_OFFSET };
            pen.text_left((x + offset, AXIS_Y), Font::LABEL, color, &text);
            free_from = end;
        }
    }
    pen.text_right((plot.right, AXIS_Y), Font::LABEL, color, &plot.last_slot.to_string());
}

/// Writes `same slot` right of the blocks, above the icons that say whether the Redis keys of an input key share a slot.
fn draw_icon_heading(pen: &mut Pen, report: &Report) {
    // Literal keys are hashed as they are, one Redis key each, so that column has slot numbers instead of icons.
    if !pen.is_narrow() && !report.settings.literal_keys {
        let position = (pen.look.width, BLOCK_TOP + BLOCK_HEIGHT / 2.0);
        pen.text_right(position, Font::LABEL, pen.theme.ink3, pen.look.labels.one_slot());
    }
}

/// Draws a block for each visible range. Only a master's largest range shows its load and takes the keyboard focus.
pub(super) fn draw_ranges(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    for master in &report.redis.masters {
        let largest = largest_range(master);
        for &range in master.ranges.iter().filter(|[first, last]| *first <= plot.last_slot && *last >= plot.first_slot)
        {
            let block = draw_block(pen, plot, master, range, states);
            let (pick, region) = (pick(master), Shape::Rect(Rect { y: 0.0, height: block.bottom(), ..block }));
            if range == largest {
                if states.is_focused(&pick) {
                    pen.focus_ring(block);
                }
                pen.hits.add(pick, region, Layer::Back, FIRST_KEYBOARD_ROW);
            } else {
                pen.hits.add_pointer_only(pick, region, Layer::Back);
            }
            let full_name_width = draw_name(pen, block, master);
            // With too many keys to list, the chart starts with summary rows, the first of which already shows each master's load.
            if let Some(name_width) = full_name_width
                && range == largest
                && report.summary_rows() == 0
                && !(report.settings.literal_keys && report.redis.input_keys() == 1)
            {
                draw_load(pen, block, name_width, report, master);
            }
            if range[0] > plot.first_slot && block.width >= MIN_WIDTH_FOR_BOUNDARY {
                pen.rect(block.x.round(), 0.0, 1.0, plot.bottom(), pen.theme.edge);
            }
        }
    }
}

fn pick(master: &MasterRow) -> Pick {
    Pick::Master { master: master.master }
}

/// Fills the visible part of a range, and returns it. A range narrower than a pixel becomes a darker line.
fn draw_block(pen: &mut Pen, plot: &Plot, master: &MasterRow, [first, last]: [u16; 2], states: &States) -> Rect {
    // A block extends to the start of the next range. The last one ends with the axis, at `LAST_SLOT`.
    let end_slot = last.saturating_add(1).min(LAST_SLOT);
    let (left, right) = (plot.clip(plot.x(first)), plot.clip(plot.x(end_slot)));
    let (x, width, color) = if right - left < 1.0 {
        (left.floor(), 1.0, pen.theme.edge)
    } else {
        (left, right - left, if states.is_selected(&pick(master)) { pen.theme.line2 } else { pen.theme.sunken })
    };
    let block = Rect::new(x, BLOCK_TOP, width, BLOCK_HEIGHT);
    pen.fill_rect(block, color);
    if plot.has_callouts && master.keys > 0 {
        pen.rect(x, BLOCK_BOTTOM, width, plot.bottom() - BLOCK_BOTTOM, pen.theme.chrome);
    }
    block
}

/// Labels a block with `master 2`, `2` or nothing, whichever fits. Returns the label's width if it is the full name.
fn draw_name(pen: &mut Pen, block: Rect, master: &MasterRow) -> Option<f64> {
    let digits = master.master.to_string();
    let name = fill(pen.look.labels.master(), &digits);
    let name_width = Font::STRONG.text_width(&name);
    if block.width >= name_width + 2.0 * BLOCK_PADDING {
        pen.text_left((block.x + BLOCK_PADDING, block.center_y()), Font::STRONG, pen.theme.ink, &name);
        return Some(name_width);
    }
    if block.width >= MIN_WIDTH_FOR_NUMBER {
        pen.text_centered(block.center(), Font::STRONG, pen.theme.ink, &digits);
    }
    None
}

/// Adds `7 of 20 keys` after the name. If that does not fit and each input key is a single Redis key, adds the master's share instead.
fn draw_load(pen: &mut Pen, block: Rect, name_width: f64, report: &Report, master: &MasterRow) {
    let (labels, position) = (&pen.look.labels, (block.right() - BLOCK_PADDING, block.center_y()));
    // Each input key gives one Redis key per key pattern.
    let redis_keys_per_input = report.redis.rows.first().map_or(DEFAULT_KEY_PATTERNS, |row| row.keys.len() as u32);
    let keys = number::count(master.keys, labels);
    let total = number::count(report.redis.input_keys() * redis_keys_per_input, labels);
    // `{n} of {m} keys`.
    let text = fill_all(labels.redis_keys(), &[("n", &keys), ("m", &total)]);
    if block.width >= name_width + Font::LABEL.text_width(&text) + 2.0 * BLOCK_PADDING {
        pen.text_right(position, Font::LABEL, pen.theme.ink3, &text);
    } else if redis_keys_per_input == 1
        && block.width >= name_width + SHARE_WIDTH
        && let Some(share) = master.share
    {
        pen.text_right(position, Font::LABEL, pen.theme.ink3, &number::percent(share, labels));
    }
}
