//! The partitions of the join replay: a *lane* each, connected to its state store, with a chip for each record that has reached it.
//!
//! Lengths are in CSS pixels.
//!
//! Topic A's lanes have the *values* that get stored, and are left of the stores. Topic B's have the *lookups*, and are right of them.
//! The *followed row* has the value and lookup that the current step highlights. A lane is either one *expanded* partition, which shows
//! its records, or a range of collapsed ones. A [`StoreGroup`] is a state store's card with the lanes that feed it.

use alloc::{format, string::ToString, vec::Vec};

use super::{
    frame::Frame,
    layout::{Arrangement, Lane, StoreGroup},
};
use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::Pen,
        records::marks::{CHIP_GAP, CONNECTOR_STROKE, Chip, Emphasis, chip_rect, chip_width},
        scene::Font,
        side::Side,
    },
    report::records::Lookup,
};

/// From the store's end of a lane to its first chip.
const CHIP_INSET: f64 = 5.0;
/// On each side of a partition's number.
const NUMBER_PADDING: f64 = 8.0;
const MIN_NUMBER_PADDING: f64 = 2.0;
/// The space for the number of records that do not fit, such as `+3`.
const OVERFLOW_WIDTH: f64 = 18.0;

/// Draws the lanes that feed one store, in both topics.
pub(super) fn draw(pen: &mut Pen, frame: &Frame, group: &StoreGroup) {
    for side in Side::BOTH {
        for lane in &group.lanes[side] {
            pen.path(frame.layout.route_to_store_edge(side, lane.rect, group.rect), CONNECTOR_STROKE, pen.theme.line2);
            draw_lane(pen, frame, side, lane);
        }
        if frame.layout.arrangement == Arrangement::PartitionRows
            && group.lanes[side].is_empty()
            && let Some(counterpart) = group.lanes[side.opposite()].first()
        {
            draw_missing_partition(pen, counterpart);
        }
    }
}

fn draw_lane(pen: &mut Pen, frame: &Frame, side: Side, lane @ Lane { partitions, rect }: &Lane) {
    let has_followed_record = partitions.contains(frame.followed_lookup.routes[side].partition)
        && frame.has_reached_partition(side, frame.followed_index);
    pen.lane(*rect, Emphasis::active_if(has_followed_record));
    let color = if has_followed_record { pen.theme.ink } else { pen.theme.ink3 };
    if frame.layout.arrangement == Arrangement::NarrowColumns {
        // These lanes are side by side, and too narrow for records.
        match partitions.numbers[..] {
            [number] => pen.text_centered(rect.center(), Font::STRONG, color, &number.to_string()),
            _ => pen.text_centered(rect.center(), Font::LABEL, color, "…"),
        }
    } else if partitions.is_expanded {
        draw_records(pen, frame, side, lane);
    } else {
        // `partitions 4–7`, or only `4–7`.
        let label = partitions.partitions_label(&pen.look.labels);
        let is_too_long = !Font::LABEL.words_fit(&label, rect.width);
        let text = if is_too_long && partitions.is_contiguous() { partitions.range_text() } else { label };
        pen.text_centered(rect.center(), Font::LABEL, color, &text);
    }
}

/// Mirrors the lane of a partition that only the other topic has, as a dashed outline.
fn draw_missing_partition(pen: &mut Pen, counterpart: &Lane) {
    let (labels, rect) = (&pen.look.labels, Rect { x: pen.look.width - counterpart.rect.right(), ..counterpart.rect });
    pen.dashed_outline(rect, pen.theme.line2);
    let text = number::missing_partitions(counterpart.partitions.range_text(), rect.width, labels);
    pen.text_centered(rect.center(), Font::LABEL, pen.theme.ink3, &text);
}

/// Draws a partition's records, the oldest nearest the store, and its number at the far end.
///
/// The newest records are dropped until the rest fit, but never that of the key which the current step follows.
fn draw_records(pen: &mut Pen, frame: &Frame, side: Side, Lane { partitions, rect: lane }: &Lane) {
    let has_arrived = |index: usize, row: &Lookup| {
        partitions.contains(row.routes[side].partition) && frame.has_reached_partition(side, index)
    };
    let mut shown: Vec<_> =
        frame.records.lookups.iter().enumerate().filter(|(index, row)| has_arrived(*index, row)).collect();
    let (total, number) = (shown.len(), partitions.first().to_string());
    let number_width = Font::MEDIUM.text_width(&number);
    let fits = |rows: &[(usize, &Lookup)]| {
        let chips_width: f64 = rows.iter().map(|(_, row)| chip_width(&frame.key_text(side, row)) + CHIP_GAP).sum();
        let overflow_width = if rows.len() < total { OVERFLOW_WIDTH } else { 0.0 };
        chips_width + overflow_width <= lane.width - number_width - 2.0 * NUMBER_PADDING
    };
    while !fits(&shown)
        && let Some(newest) = shown.iter().rposition(|(index, _)| *index != frame.followed_index)
    {
        shown.remove(newest);
    }

    // Offsets are measured from the store's end of the lane.
    let x = |offset: f64| match side {
        Side::A => lane.right() - offset,
        Side::B => lane.x + offset,
    };
    let mut offset = CHIP_INSET;
    for &(index, row) in &shown {
        let text = frame.key_text(side, row);
        let width = chip_width(&text);
        let rect = chip_rect(x(offset).min(x(offset + width)), lane.center_y(), width);
        let chip = match (side, index == frame.followed_index) {
            (Side::A, true) => Chip::FollowedValue,
            (Side::A, false) => Chip::Value,
            (Side::B, true) => Chip::FollowedLookup,
            (Side::B, false) => Chip::Lookup,
        };
        pen.chip(rect, chip, &text);
        pen.make_selectable(rect, row.id);
        offset += width + CHIP_GAP;
    }
    // The followed record stays even if it leaves no room for the count.
    if shown.len() < total && fits(&shown) {
        let position = (x(offset + OVERFLOW_WIDTH / 2.0), lane.center_y());
        pen.text_centered(position, Font::LABEL, pen.theme.ink3, &format!("+{}", total - shown.len()));
    }
    // In a short lane, the number moves outwards to clear that record.
    let padding = (lane.width - offset - number_width).clamp(MIN_NUMBER_PADDING, NUMBER_PADDING);
    let position = (x(lane.width - padding - number_width / 2.0), lane.center_y());
    pen.text_centered(position, Font::MEDIUM, pen.theme.ink2, &number);
}
