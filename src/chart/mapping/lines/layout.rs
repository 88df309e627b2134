//! Positions the keys of the Mapping chart, in which a line connects each key's partition in topic A (left) with that in topic B (right).
//!
//! Each partition number has a horizontal *lane*, which stacks its keys in rows on each side. Keys that do not fit share the last row,
//! the *overflow row*. A key *matches* if it has the same partition in both topics. Lengths are in CSS pixels.
//!
//! A *rail* is a topic's vertical axis, at its end of the lanes.

use alloc::{collections::BTreeSet, vec::Vec};

use super::{
    labels::{self, Quota},
    overflow::Overflow,
};
use crate::{
    chart::{
        geometry::Point,
        key_labels,
        mapping::lanes::{LANE_GAP, Lanes},
        scene::snap_to_unit,
        side::Side,
        state::{State, States},
    },
    order::{OrderBy, tree_of},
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
    /// The columns of other labels between its own and the rail.
    pub indent: [usize; 2],
    /// In lanes that are too thin for text, where the label is. It then includes the partition number.
    pub callout_y: [Option<f64>; 2],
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
        Self {
            key,
            partitions: [key.a, key.b],
            y: [0.0; 2],
            has_label: [true; 2],
            indent: [0; 2],
            callout_y: [None; 2],
            state: states.key(key.id),
            emphasis,
        }
    }

    pub fn pick(&self) -> Pick {
        Pick::Key { id: self.key.id }
    }

    pub fn is_match(&self) -> bool {
        self.partitions[Side::A] == self.partitions[Side::B]
    }

    pub fn label_y(&self, side: Side) -> f64 {
        self.callout_y[side].unwrap_or(self.y[side])
    }

    /// Whether it is the reader's key or the draft, which is not counted and cannot be selected.
    pub fn is_yours(&self) -> bool {
        self.key.id == YourKey::ID
    }

    /// Whether the user typed it. Such keys are labelled before an example's.
    pub fn is_own(&self) -> bool {
        self.is_yours() || self.emphasis == Emphasis::Typed
    }

    /// For a stub, the side that has a partition.
    pub fn stub_side(&self) -> Option<Side> {
        Side::BOTH.into_iter().find(|side| self.partitions[side.opposite()].is_none())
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

/// Returns a line for each key that has a partition in either topic, heaviest first, and the overflow rows. These can widen the gutters.
pub(super) fn lay_out<'a>(lanes: &mut Lanes, report: &'a Report, states: &States) -> (Vec<Line<'a>>, Vec<Overflow>) {
    // Typed keys are first, so that they have a label in a full lane.
    let keys = report.keys.rows.iter().filter(|key| key.a.is_some() || key.b.is_some());
    let mut key_lines: Vec<_> = keys.map(|key| Line::new(key, states)).collect();
    key_lines.order_by_key(|line| line.emphasis == Emphasis::Example);
    let mut overflows = Vec::new();
    let used_lanes: BTreeSet<_> = tree_of(key_lines.iter().flat_map(|line| line.partitions).flatten());
    let mut quota = Quota::default();
    for lane in used_lanes {
        lay_out_lane(lanes, lane, &mut key_lines, &mut overflows, &mut quota);
    }
    // Among many keys, more names would be noise, and would misrepresent the share of matches.
    if key_lines.len() <= labels::MAX_NAMED_KEYS {
        for overflow in &mut overflows {
            overflow.name_keys(lanes, report, &mut key_lines);
        }
    }
    overflows.retain(|overflow| !overflow.unnamed.is_empty());
    for side in Side::BOTH {
        for index in 0..key_lines.len() {
            if let Some(owner) = shared_end(&key_lines, index, side) {
                (key_lines[index].y[side], key_lines[index].has_label[side]) = (key_lines[owner].y[side], false);
            }
        }
    }
    if !lanes.has_room_for_text() && !lanes.is_small {
        labels::place_callouts(lanes, &mut key_lines);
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
fn lay_out_lane(lanes: &Lanes, lane: u32, key_lines: &mut [Line], overflows: &mut Vec<Overflow>, quota: &mut Quota) {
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
    let in_lane = Side::BOTH.map(|side| lines_in_lane(key_lines, side, lane));
    let matches = in_lane[Side::A].iter().filter(|&&index| key_lines[index].is_match()).count();
    let fullest = in_lane[Side::A].len().max(in_lane[Side::B].len());
    // A match has the same row on both sides, so that its line is horizontal.
    let named_matches = if fullest > max_rows {
        let own = |side: Side, is_match: bool| {
            let ends = in_lane[side].iter().map(|&index| &key_lines[index]);
            ends.filter(|line| line.is_own() && line.is_match() == is_match).count()
        };
        let rows = max_rows - 1;
        let left_by_own = rows.saturating_sub(own(Side::A, false).max(own(Side::B, false)));
        quota.take(rows, matches, fullest).min(left_by_own).max(own(Side::A, true).min(rows))
    } else {
        matches
    };
    for side in Side::BOTH {
        let rows = if matches > 0 { fullest } else { in_lane[side].len() }.clamp(1, max_rows);
        let has_overflow = in_lane[side].len() > rows || named_matches < matches;
        let own_rows = if has_overflow { rows - 1 } else { rows };
        let (named, unnamed) = lines_from_top(key_lines, &in_lane[side], side, named_matches, own_rows);
        let last_row = rows - 1;
        let pitch = max_pitch.min(available / rows as f64).max(min_pitch);
        let first_y = lanes.body_center_y(lane) - pitch * last_row as f64 / 2.0;
        let row_y = |row: usize| first_y + pitch * row as f64;
        for (row, &index) in named.iter().enumerate() {
            (key_lines[index].y[side], key_lines[index].has_label[side]) =
                (snap_to_unit(row_y(row)), has_room_for_text);
        }
        for &index in &unnamed {
            (key_lines[index].y[side], key_lines[index].has_label[side]) = (snap_to_unit(row_y(last_row)), false);
        }
        if has_overflow && has_room_for_text {
            overflows.push(Overflow { side, y: row_y(last_row), unnamed, indent: 0, is_only_row: named.is_empty() });
        }
    }
}

/// The indices of the lines that have an end of their own in a lane, heaviest first.
fn lines_in_lane(key_lines: &[Line], side: Side, lane: u32) -> Vec<usize> {
    let in_lane = (0..key_lines.len()).filter(|&index| key_lines[index].partitions[side] == Some(lane));
    in_lane.filter(|&index| shared_end(key_lines, index, side).is_none()).collect()
}

/// Splits the lines of a lane into those with a row of their own, from top to bottom, and those in the overflow row.
fn lines_from_top(
    key_lines: &[Line],
    in_lane: &[usize],
    side: Side,
    named_matches: usize,
    rows: usize,
) -> (Vec<usize>, Vec<usize>) {
    let (mut matches, mut mismatches): (Vec<usize>, Vec<usize>) =
        in_lane.iter().partition(|&&index| key_lines[index].is_match());
    let mut unnamed = matches.split_off(named_matches.min(matches.len()));
    unnamed.extend(mismatches.split_off((rows - matches.len()).min(mismatches.len())));
    // Sorting by the partition at the other end avoids crossings. Stubs have none, and go last.
    mismatches.order_by_key(|&index| {
        let other_partition = key_lines[index].partitions[side.opposite()];
        (other_partition.is_none(), other_partition)
    });
    ([matches, mismatches].concat(), unnamed)
}
