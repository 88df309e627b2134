//! Positions the keys of the Mapping chart, in which a line connects each key's partition in topic A (left) with that in topic B (right).
//!
//! Each partition number has a horizontal *lane*, which stacks its keys in rows on each side. Keys that do not fit share the last row,
//! the *overflow row*. A key *matches* if it has the same partition in both topics. Lengths are in CSS pixels.
//!
//! A *rail* is a topic's vertical axis, at its end of the lanes.

use alloc::vec::Vec;

use crate::{
    chart::{
        geometry::Point,
        key_labels,
        mapping::{
            lanes::{LANE_GAP, Lanes},
            link::Link,
        },
        scene::snap_to_unit,
        side::Side,
        state::{State, States},
    },
    order::OrderBy,
    report::{KeyRow, Pick, Report, yours::YourKey},
};

// The vertical distance between the rows of a lane.
const MAX_LABEL_PITCH: f64 = 16.0;
pub(super) const MIN_LABEL_PITCH: f64 = 11.5;
pub(super) const UNLABELLED_PITCH: f64 = 4.0;
/// The height of a lane that its rows leave free.
const PADDING: f64 = 8.0;
/// Replaces `PADDING` in a lane that has its partition number above the keys, or is too thin for text.
const TIGHT_PADDING: f64 = 3.0;
/// The chart has at most 40 keys, so a lane that is too thin for text never overflows. Its rows only get closer together.
const MAX_UNLABELLED_ROWS: usize = 40;
/// The length of a stub, as a fraction of the distance between the two topics.
const STUB_FRACTION: f64 = 0.16;

/// A key's line from topic A to topic B. The arrays have one entry per [`Side`].
pub(super) struct Line<'a> {
    pub key: &'a KeyRow,
    /// `None`, on one side at most, if the producer does not choose the partition by key. The line is then a *stub* on the other side.
    pub partitions: [Option<u32>; 2],
    pub y: [f64; 2],
    /// Whether there is room to write the key next to this end of the line.
    pub has_label: [bool; 2],
    pub state: State,
    pub emphasis: Emphasis,
}

/// How a line stands out once the user has typed keys into an example, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Emphasis {
    Example,
    Normal,
    Typed,
}

impl Link for Line<'_> {
    fn pick(&self) -> Pick {
        Pick::Key { id: self.key.id }
    }

    fn state(&self) -> State {
        self.state
    }

    fn is_match(&self) -> bool {
        self.partitions[Side::A] == self.partitions[Side::B]
    }
}

impl<'a> Line<'a> {
    /// A line that has yet to be positioned.
    pub fn new(key: &'a KeyRow, states: &States) -> Self {
        let emphasis = if states.is_typed(key.id) {
            Emphasis::Typed
        } else if states.has_typed_keys() && key.id != YourKey::ID {
            Emphasis::Example
        } else {
            Emphasis::Normal
        };
        Self { key, partitions: [key.a, key.b], y: [0.0; 2], has_label: [true; 2], state: states.key(key.id), emphasis }
    }

    /// Whether it is the reader's key or the draft, which is not counted and cannot be selected.
    pub fn is_yours(&self) -> bool {
        self.key.id == YourKey::ID
    }

    /// For a stub, the side that has a partition.
    pub fn stub_side(&self) -> Option<Side> {
        Side::BOTH.into_iter().find(|side| self.partitions[side.opposite()].is_none())
    }

    /// The key, or `""` if it is empty. A row without a key has no label.
    pub fn label(&self) -> &str {
        self.key.key.as_deref().map_or("", |key| if key.is_empty() { "\"\"" } else { key })
    }

    /// The left and right end.
    pub fn ends(&self, lanes: &Lanes) -> [Point; 2] {
        let ([left, right], [y_a, y_b]) = (Side::BOTH.map(|side| lanes.rail_x(side)), self.y);
        let stub_length = STUB_FRACTION * (right - left);
        match self.stub_side() {
            Some(Side::A) => [(left, y_a), (left + stub_length, y_a)],
            Some(Side::B) => [(right - stub_length, y_b), (right, y_b)],
            None => [(left, y_a), (right, y_b)],
        }
    }
}

/// The last row of a full lane, which shows a number of keys instead of a label.
pub(super) struct Overflow {
    pub side: Side,
    pub y: f64,
    pub key_count: u32,
    /// Whether the lane has room for no other row, so that none of its keys has a label.
    pub is_only_row: bool,
}

/// Returns a line for each key that has a partition in either topic, heaviest first, and the overflow rows.
pub(super) fn lay_out<'a>(lanes: &Lanes, report: &'a Report, states: &States) -> (Vec<Line<'a>>, Vec<Overflow>) {
    // The reader's key and typed keys are first, so that they have a label in a full lane.
    let yours = report.yours.iter().map(|yours| &yours.row);
    let keys = yours.chain(&report.keys.rows).filter(|key| key.a.is_some() || key.b.is_some());
    let mut key_lines: Vec<_> = keys.map(|key| Line::new(key, states)).collect();
    key_lines.order_by_key(|line| line.emphasis == Emphasis::Example);
    let mut overflows = Vec::new();
    for lane in 0..lanes.lane_count() {
        lay_out_lane(lanes, lane, &mut key_lines, &mut overflows);
    }
    for side in Side::BOTH {
        for index in 0..key_lines.len() {
            if let Some(owner) = shared_end(&key_lines, index, side) {
                (key_lines[index].y[side], key_lines[index].has_label[side]) = (key_lines[owner].y[side], false);
            }
        }
    }
    if !lanes.has_room_for_text() && !lanes.is_small {
        // No lane can label all of its keys, but a few labels still fit by extending over the neighbouring lanes.
        label_without_overlap(&mut key_lines);
    }
    (key_lines, overflows)
}

/// The index of another line from whose end this one starts. If the topics have different keys, a key can have several lines.
///
/// A match keeps its own end, so that it stays horizontal.
fn shared_end(key_lines: &[Line], index: usize, side: Side) -> Option<usize> {
    let end = |index: usize| (key_labels::in_topic(key_lines[index].key, side), key_lines[index].partitions[side]);
    let has_two_keys = |index: usize| key_lines[index].key.key_b.is_some();
    if !has_two_keys(index) || key_lines[index].is_match() {
        return None;
    }
    let with_same_end = (0..key_lines.len()).filter(|&other| has_two_keys(other) && end(other) == end(index));
    with_same_end.min_by_key(|&other| !key_lines[other].is_match()).filter(|owner| *owner != index)
}

/// Centres the rows of one lane, on both sides.
fn lay_out_lane(lanes: &Lanes, lane: u32, key_lines: &mut [Line], overflows: &mut Vec<Overflow>) {
    let has_room_for_text = lanes.has_room_for_text();
    let padding = if has_room_for_text && !lanes.has_header() { PADDING } else { TIGHT_PADDING };
    let available = (lanes.lane_height - lanes.header_height - padding).max(0.0);
    let (max_rows, min_pitch, max_pitch) = if has_room_for_text {
        // A full lane gives up its padding before it omits a label.
        let unpadded = available + padding - LANE_GAP;
        (((unpadded / MIN_LABEL_PITCH) as usize).max(1), MIN_LABEL_PITCH, MAX_LABEL_PITCH)
    } else {
        (MAX_UNLABELLED_ROWS, 0.0, UNLABELLED_PITCH)
    };
    let orders = Side::BOTH.map(|side| lines_from_top(key_lines, side, lane, max_rows));
    let has_match = key_lines.iter().any(|line| line.partitions == [Some(lane); 2]);
    for side in Side::BOTH {
        let order = &orders[side];
        // Matches come first on both sides. Their lines are horizontal only if both sides also have the same number of rows.
        let wanted_rows = if has_match { order.len().max(orders[side.opposite()].len()) } else { order.len() };
        let rows = wanted_rows.clamp(1, max_rows);
        let last_row = rows - 1;
        let pitch = max_pitch.min(available / rows as f64).max(min_pitch);
        let first_y = lanes.body_center_y(lane) - pitch * last_row as f64 / 2.0;
        let row_y = |row: usize| first_y + pitch * row as f64;
        let has_overflow = order.len() > rows;
        for (position, &index) in order.iter().enumerate() {
            let row = position.min(last_row);
            let is_in_overflow_row = has_overflow && row == last_row;
            key_lines[index].y[side] = snap_to_unit(row_y(row));
            key_lines[index].has_label[side] = has_room_for_text && !is_in_overflow_row;
        }
        if has_overflow && has_room_for_text {
            let key_count = order[last_row..].len() as u32;
            overflows.push(Overflow { side, y: row_y(last_row), key_count, is_only_row: rows == 1 });
        }
    }
}

/// The indices of the lines that end in a lane on one side, from top to bottom.
///
/// Matches come first, then the mismatches that get their own row, and then those in the overflow row. `key_lines` is sorted heaviest
/// first, so the lightest mismatches overflow.
fn lines_from_top(key_lines: &[Line], side: Side, lane: u32, max_rows: usize) -> Vec<usize> {
    let in_lane = (0..key_lines.len()).filter(|&index| key_lines[index].partitions[side] == Some(lane));
    let in_lane = in_lane.filter(|&index| shared_end(key_lines, index, side).is_none());
    let (matches, mut mismatches): (Vec<_>, Vec<_>) = in_lane.partition(|&index| key_lines[index].is_match());
    let mismatches_with_own_row = if matches.len() + mismatches.len() <= max_rows {
        mismatches.len()
    } else {
        let rows_above_overflow = max_rows - 1;
        rows_above_overflow.saturating_sub(matches.len())
    };
    // Sorting by the partition at the other end avoids crossings. Stubs have none, and go last.
    mismatches[..mismatches_with_own_row].order_by_key(|&index| {
        let other_partition = key_lines[index].partitions[side.opposite()];
        let is_stub = other_partition.is_none();
        (is_stub, other_partition)
    });
    [matches, mismatches].concat()
}

/// Labels that extend over several thin lanes need space between them to show which lane is theirs.
const SPARSE_LABEL_PITCH: f64 = 28.0;

/// Labels keys greedily, heaviest first, and skips those whose label would overlap an earlier one.
fn label_without_overlap(key_lines: &mut [Line]) {
    for side in Side::BOTH {
        let mut label_ys: Vec<f64> = Vec::new();
        for line in &mut *key_lines {
            let y = line.y[side];
            line.has_label[side] = label_ys.iter().all(|label_y| (label_y - y).abs() >= SPARSE_LABEL_PITCH);
            if line.has_label[side] {
                label_ys.push(y);
            }
        }
    }
}
