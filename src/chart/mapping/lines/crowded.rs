//! A lane of the Mapping chart with 21 to 40 keys: the left rail names those that fit, and the right rail counts.
//!
//! Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::{
    layout::{Line, count_keys, lines_in_lane},
    overflow::Overflow,
};
use crate::{
    chart::{
        key_labels,
        mapping::lanes::Lanes,
        scene::{snap_to_unit, to_units},
        side::Side,
    },
    order::OrderBy,
    report::Report,
};

const MIN_ROW_PITCH: f64 = 13.0;
const MAX_ROW_PITCH: f64 = 15.0;
/// Between the names of two lanes, which would otherwise read as one list.
const LANE_GAP: f64 = 10.0;
/// Between the ends of lines without a name.
const MAX_END_PITCH: f64 = 7.0;

/// So many positions around a centre, within a height.
fn positions(count: usize, center: f64, height: f64, max_pitch: f64) -> Vec<f64> {
    let pitch = (height / count as f64).min(max_pitch);
    (0..count).map(|index| snap_to_unit(center + pitch * (index as f64 + 0.5 - count as f64 / 2.0))).collect()
}

/// Names the `selected` keys and then the heaviest. The others share the last row.
pub(super) fn lay_out_left(lanes: &Lanes, lane: u32, key_lines: &mut [Line], selected: &[u32]) -> Overflow {
    let height = (lanes.lane_height - LANE_GAP).max(2.0 * MIN_ROW_PITCH);
    let (side, max_rows) = (Side::A, (height / MIN_ROW_PITCH) as usize);
    let mut named = lines_in_lane(key_lines, side, lane);
    let rank = |line: &Line| selected.iter().position(|id| *id == line.key.id).unwrap_or(selected.len());
    named.order_by_key(|&index| (key_lines[index].names[side].is_none(), rank(&key_lines[index])));
    let legible = named.partition_point(|&index| key_lines[index].names[side].is_some());
    let all_fit = legible == named.len() && legible <= max_rows;
    let mut unnamed = named.split_off(if all_fit { legible } else { legible.min(max_rows - 1) });
    let rows = positions(named.len() + usize::from(!all_fit), lanes.center_y(lane), height, MAX_ROW_PITCH);
    let y = rows.last().copied().unwrap_or_default();
    let ends = positions(unnamed.len(), y, MIN_ROW_PITCH, MAX_END_PITCH);
    for (indices, ys, has_row) in [(&mut named, rows, true), (&mut unnamed, ends, false)] {
        // This order avoids crossings, and does not depend on the selection.
        indices.order_by_key(|&index| (key_lines[index].partitions[Side::B], index));
        for (&index, y) in indices.iter().zip(ys) {
            (key_lines[index].y[side], key_lines[index].has_row[side]) = (y, has_row);
        }
    }
    Overflow { side, y, unnamed, indent: 0, is_only_row: named.is_empty() }
}

/// Counts the keys, and names the `selected` one if it fits whole. The left rail must be laid out first.
pub(super) fn lay_out_right(
    lanes: &Lanes,
    lane: u32,
    key_lines: &mut [Line],
    report: &Report,
    selected: Option<u32>,
) -> Overflow {
    let (side, center) = (Side::B, lanes.center_y(lane));
    let mut ends = lines_in_lane(key_lines, side, lane);
    let mut free = positions(ends.len(), center, lanes.lane_height - MAX_END_PITCH, MAX_END_PITCH);
    ends.order_by_key(|&index| (!key_lines[index].is_match(), to_units(key_lines[index].y[Side::A])));
    for index in ends {
        // A match is level, and takes the place of the nearest end.
        let level = key_lines[index].is_match().then_some(key_lines[index].y[Side::A]);
        let nearest = level.and_then(|y| (0..free.len()).min_by_key(|&at| to_units((free[at] - y).abs())));
        key_lines[index].y[side] = level.unwrap_or(free.remove(nearest.unwrap_or(0)));
    }

    let mut count = count_keys(lanes, lane, side, key_lines);
    let Some(position) = count.unnamed.iter().position(|&index| Some(key_lines[index].key.id) == selected) else {
        return count;
    };
    let (named, is_alone) = (&mut key_lines[count.unnamed[position]], count.unnamed.len() == 1);
    let name = key_labels::in_topic(named.key, side);
    named.names[side] = key_labels::label(report, name, lanes.max_key_chars(side)).filter(|label| label == name);
    let y = if named.is_match() || is_alone { named.y[side] } else { center - MIN_ROW_PITCH / 2.0 };
    let count_y = y + MIN_ROW_PITCH.copysign(center - y);
    let is_inside = |y: f64| 2.0 * (y - center).abs() + MIN_ROW_PITCH <= lanes.lane_height;
    if named.names[side].is_some() && is_inside(y) && (is_alone || is_inside(count_y)) {
        (named.y[side], named.has_row[side]) = (y, true);
        (count.y, count.is_only_row) = (count_y, false);
        count.unnamed.remove(position);
    }
    count
}
