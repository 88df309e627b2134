//! The current lookup of the join replay: its route from topic B's producer to a state store, its hit or miss there, and the output.
//!
//! A miss leaves a dashed placeholder, and an arrow then points from it to where the value is. Lengths are in CSS pixels.
//!
//! A *chip* is the small card of one record, and a [`StoreGroup`] the card of a state store. The frame's *followed row* has the current
//! lookup and the value that it should find. A miss looks like this in each [`Arrangement`], where `(x)` is its icon:
//!
//! ```text
//!   ConsumerRows                        PartitionRows                   NarrowColumns
//!            [bob=7] <-.  value         value is here [bob=7] <-.                    (x)
//!                      |  is here                               |       [bob=7] <- [bob?]
//!   not here [bob?]--(x)                     not here [bob?]--(x)    value is here not here
//! ```
//!
//! The theme's `on` colours mark what is good, `off` marks a problem, and the others are greys.

use alloc::{string::ToString, vec};

use super::{
    frame::{Frame, LOOKUP_PARTITION_ARRIVAL},
    layout::{Arrangement, StoreGroup},
    stores::chip_positions,
};
use crate::{
    chart::{
        geometry::Rect,
        pen::Pen,
        records::{
            marks::{Chip, Emphasis, ROUTE_STROKE, RouteStyle, chip_rect, chip_width},
            phase,
            polyline::rounded,
        },
        scene::Font,
        side::Side,
    },
    report::records::MissCause,
};

// The progress of the step at which the lookup reaches its store, and at which the arrow of a miss starts and ends.
const LOOKUP_STORE_ARRIVAL: f64 = 0.5;
const ARROW_START: f64 = 0.6;
const ARROW_END: f64 = 0.9;

/// From the right edge of the result's chip to the centre of its icon.
const ICON_OFFSET: f64 = 19.0;
const HIT_ICON_RADIUS: f64 = 8.0;
const MISS_ICON_RADIUS: f64 = 10.0;
const ARROW_CORNER_RADIUS: f64 = 9.0;

/// Between a chip and a note on its left.
const NOTE_GAP: f64 = 7.0;
/// From a chip to the middle of a note below it.
const NOTE_BELOW_OFFSET: f64 = 12.0;
/// Between the vertical part of the arrow and a note on its right.
const ARROW_NOTE_GAP: f64 = 8.0;
/// Marks where a label may wrap.
const WRAP_MARK: char = '|';
const NOTE_LINE_HEIGHT: f64 = 14.0;
/// Raises that note clear of the lookup's own route, if both are in one store.
const SAME_STORE_NOTE_RAISE: f64 = 9.0;

const OUTPUT_TITLE_Y: f64 = 13.0;
const OUTPUT_CHIP_Y: f64 = 35.0;
const OUTPUT_CHIP_EXTRA_WIDTH: f64 = 12.0;
const NARROW_OUTPUT_CHIP_X: f64 = 60.0;

/// Draws the lookup's way through `lane`, its partition, to the store that it searches, and the result.
pub(super) fn draw(pen: &mut Pen, frame: &Frame, lane: Rect, searched: &StoreGroup) {
    let (layout, lookup, progress) = (&frame.layout, frame.followed_lookup, frame.lookup_progress);
    let positions = chip_positions(frame, searched);
    let chip = if lookup.hit { positions.value } else { positions.miss };
    let (icon_x, icon_y) = if layout.arrangement == Arrangement::NarrowColumns {
        (chip.right(), chip.y)
    } else {
        (chip.right() + ICON_OFFSET, chip.center_y())
    };
    let icon = (icon_x, icon_y);
    // The route is the same for a hit and a miss. The larger icon of a miss covers its tip.
    let route_end = (icon_x + HIT_ICON_RADIUS, icon_y);
    let to_store = layout.route_to_store(Side::B, lane, searched.rect, Some(route_end));
    // Each leg is a line, and the lookup's progress along it.
    let legs = [
        (layout.route_to_lane(Side::B, lane), phase(progress, 0.0, LOOKUP_PARTITION_ARRIVAL)),
        (to_store, phase(progress, LOOKUP_PARTITION_ARRIVAL, LOOKUP_STORE_ARRIVAL)),
    ];
    for (line, progress) in &legs {
        pen.route(line, *progress, RouteStyle::Record);
    }
    if progress > LOOKUP_STORE_ARRIVAL {
        if lookup.hit {
            pen.chip(chip, Chip::Hit, &frame.value_text(lookup));
            pen.hline(chip.right(), icon_x, icon_y, ROUTE_STROKE, pen.theme.on);
            pen.match_icon(icon, HIT_ICON_RADIUS);
        } else {
            draw_miss(pen, frame, searched, chip, icon_x);
            draw_arrow_to_value(pen, frame, searched, chip, icon_x);
            pen.mismatch_icon(icon, MISS_ICON_RADIUS);
        }
    }
    draw_output(pen, frame);
    for (line, progress) in &legs {
        pen.moving_chip(line, *progress, Chip::FollowedLookup, &frame.key_text(Side::B, lookup));
    }
}

/// Draws the placeholder in the store that was searched, with a note such as `not here`.
fn draw_miss(pen: &mut Pen, frame: &Frame, searched: &StoreGroup, miss: Rect, icon_x: f64) {
    let (color, labels, lookup) = (pen.theme.off, &pen.look.labels, frame.followed_lookup);
    pen.chip(miss, Chip::Missing, &frame.key_text(Side::B, lookup));
    pen.hline(miss.right(), icon_x, miss.center_y(), ROUTE_STROKE, color);
    let note = match lookup.cause {
        // The chip already says `no key`.
        Some(MissCause::NullKey) if lookup.key_b.is_none() => "",
        // The topics have different key columns or salt suffixes.
        Some(MissCause::Key | MissCause::Salt) => labels.other_key(),
        // The producers serialize the same key differently.
        Some(MissCause::Bytes) => labels.other_bytes(),
        _ => labels.not_here(),
    };
    match frame.layout.arrangement {
        Arrangement::NarrowColumns => draw_note_below(pen, miss, note),
        // The value's chip is directly left of the placeholder, so the note goes left of both.
        Arrangement::PartitionRows if frame.has_followed_value(searched) => {
            draw_note_left(pen, chip_positions(frame, searched).value, note);
        }
        Arrangement::PartitionRows | Arrangement::ConsumerRows => draw_note_left(pen, miss, note),
    }
}

/// Points from the placeholder to the value, with a note such as `value is here`. Draws nothing if there is no room between them.
fn draw_arrow_to_value(pen: &mut Pen, frame: &Frame, searched: &StoreGroup, miss: Rect, icon_x: f64) {
    let arrangement = frame.layout.arrangement;
    let is_same_store = frame.has_followed_value(searched);
    // Within one store, only `ConsumerRows` can have an arrow. The other arrangements put the value right next to the placeholder.
    let has_room_for_arrow = !is_same_store || arrangement == Arrangement::ConsumerRows;
    if !has_room_for_arrow {
        return;
    }
    let store_with_value = if is_same_store {
        Some(searched)
    } else {
        frame.layout.groups.iter().find(|group| frame.has_followed_value(group))
    };
    let Some(store_with_value) = store_with_value else { return };
    let value = chip_positions(frame, store_with_value).value;
    let y = miss.center_y();
    let line = match arrangement {
        Arrangement::NarrowColumns if value.x < miss.x => vec![(miss.x, y), (value.right(), y)],
        Arrangement::NarrowColumns => vec![(miss.right(), y), (value.x, y)],
        Arrangement::ConsumerRows | Arrangement::PartitionRows => {
            rounded(&[(icon_x, y), (icon_x, value.center_y()), (value.right(), value.center_y())], ARROW_CORNER_RADIUS)
        }
    };
    pen.route(&line, phase(frame.lookup_progress, ARROW_START, ARROW_END), RouteStyle::Miss);
    if frame.lookup_progress >= ARROW_END {
        draw_value_note(pen, frame, value, icon_x, is_same_store);
    }
}

/// Labels the value at which the arrow points. In the two row arrangements, the arrow's vertical part is at `arrow_x`.
fn draw_value_note(pen: &mut Pen, frame: &Frame, value: Rect, arrow_x: f64, is_same_store: bool) {
    let labels = &pen.look.labels;
    // The default example's values are prices.
    let note = if frame.report.has_prices() { labels.price_here() } else { labels.value_here() };
    match frame.layout.arrangement {
        Arrangement::NarrowColumns => draw_note_below(pen, value, &note.replace(WRAP_MARK, " ")),
        Arrangement::PartitionRows => draw_note_left(pen, value, &note.replace(WRAP_MARK, " ")),
        Arrangement::ConsumerRows => {
            let first_y =
                value.center_y() - NOTE_LINE_HEIGHT / 2.0 - if is_same_store { SAME_STORE_NOTE_RAISE } else { 0.0 };
            for (line, text) in note.split(WRAP_MARK).enumerate() {
                pen.text_left(
                    (arrow_x + ARROW_NOTE_GAP, first_y + NOTE_LINE_HEIGHT * line as f64),
                    Font::STRONG,
                    pen.theme.off,
                    text,
                );
            }
        }
    }
}

fn draw_note_left(pen: &mut Pen, chip: Rect, note: &str) {
    pen.text_right((chip.x - NOTE_GAP, chip.center_y()), Font::STRONG, pen.theme.off, note);
}

fn draw_note_below(pen: &mut Pen, chip: Rect, note: &str) {
    pen.text_centered((chip.center_x(), chip.bottom() + NOTE_BELOW_OFFSET), Font::STRONG, pen.theme.off, note);
}

/// Shows the value that the join emits, or `…` while the lookup is under way.
fn draw_output(pen: &mut Pen, frame: &Frame) {
    let (rect, title, lookup) = (frame.layout.output, pen.look.labels.output(), frame.followed_lookup);
    if frame.layout.arrangement == Arrangement::NarrowColumns {
        pen.text_left((0.0, rect.center_y()), Font::LABEL, pen.theme.ink3, title);
    } else {
        pen.panel(rect, Emphasis::Normal);
        pen.text_centered((rect.center_x(), rect.y + OUTPUT_TITLE_Y), Font::STRONG, pen.theme.ink, title);
    }
    let chip = output_chip(frame);
    let (style, known_from) = if lookup.hit { (Chip::Hit, LOOKUP_STORE_ARRIVAL) } else { (Chip::Wrong, ARROW_END) };
    if frame.lookup_progress > known_from {
        pen.chip(chip, style, &lookup.found.map_or_else(|| "null".into(), |value| value.to_string()));
    } else {
        pen.chip(chip, Chip::Faded, "…");
    }
}

/// Where the join's output value is drawn.
pub(super) fn output_chip(frame: &Frame) -> Rect {
    let (rect, width) = (frame.layout.output, chip_width("null") + OUTPUT_CHIP_EXTRA_WIDTH);
    if frame.layout.arrangement == Arrangement::NarrowColumns {
        chip_rect(NARROW_OUTPUT_CHIP_X, rect.center_y(), width)
    } else {
        chip_rect(rect.center_x() - width / 2.0, rect.y + OUTPUT_CHIP_Y, width)
    }
}
