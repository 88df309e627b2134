//! Positions the keys of the Mapping chart, in which a line connects each key's partition in topic A (left) with that in topic B (right).
//!
//! Each partition number has a horizontal *lane*, which stacks its keys in rows on each side. Keys that do not fit share the last row,
//! the *overflow row*. A key *matches* if it has the same partition in both topics. Lengths are in CSS pixels.
//!
//! A *rail* is a topic's vertical axis, at its end of the lanes.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::{
    crowded,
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
/// Replaces `MIN_LABEL_PITCH` unless the names have only capital letters and digits.
const MIN_MIXED_CASE_PITCH: f64 = 13.0;
/// For the lines of keys that are only counted.
const MAX_COUNTED_PITCH: f64 = 7.0;
pub(super) const UNLABELLED_PITCH: f64 = 4.0;
/// The height of a lane that its rows leave free.
const PADDING: f64 = 8.0;
/// Replaces `PADDING` in a lane without labels.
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
    /// The key as it fits the gutter; `None` if it must be left out there.
    pub names: [Option<String>; 2],
    /// Whether this end has a place of its own for a label.
    pub has_row: [bool; 2],
    /// The columns of other labels between its own and the rail.
    pub indent: [usize; 2],
    /// In lanes that are too thin for text, where the label is. It then includes the partition number.
    pub callout_y: [Option<f64>; 2],
    pub state: State,
    pub emphasis: Emphasis,
    /// Whether it is named in any case, and stands out among counted keys.
    pub is_notable: bool,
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
            names: Default::default(),
            has_row: [false; 2],
            indent: [0; 2],
            callout_y: [None; 2],
            state: states.key(key.id),
            emphasis,
            is_notable: false,
        }
    }

    pub fn pick(&self) -> Pick {
        Pick::Key { id: self.key.id }
    }

    pub fn is_match(&self) -> bool {
        self.partitions[Side::A] == self.partitions[Side::B]
    }

    /// The text at one end, if it has any.
    pub fn label(&self, side: Side) -> Option<&str> {
        self.names[side].as_deref().filter(|_| self.has_row[side] && self.partitions[side].is_some())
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

    /// Whether it is drawn in full among keys that are only counted.
    pub fn stands_out(&self) -> bool {
        self.is_notable || self.is_own() || self.state.is_highlighted()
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
    for line in &mut key_lines {
        for side in Side::BOTH.into_iter().filter(|&side| lanes.has_names[side]) {
            line.names[side] =
                key_labels::label(report, key_labels::in_topic(line.key, side), lanes.max_key_chars(side));
        }
    }
    let mut overflows = Vec::new();
    let used_lanes: BTreeSet<_> = tree_of(key_lines.iter().flat_map(|line| line.partitions).flatten());
    if lanes.names_some() {
        let selected = states.lasting_keys();
        overflows.extend(used_lanes.iter().map(|&lane| crowded::lay_out_left(lanes, lane, &mut key_lines, &selected)));
        for lane in used_lanes {
            overflows.push(crowded::lay_out_right(lanes, lane, &mut key_lines, report, selected.first().copied()));
        }
    } else {
        let (rows, mut quota) = (Rows::new(lanes, report), Quota::default());
        for lane in used_lanes {
            lay_out_lane(lanes, lane, &rows, &mut key_lines, &mut overflows, &mut quota);
            if lanes.is_crowded && lanes.has_room_for_text() {
                overflows.extend(Side::BOTH.map(|side| count_keys(lanes, lane, side, &key_lines)));
            }
        }
    }
    for overflow in overflows.iter_mut().filter(|_| report.mapping.names_keys) {
        overflow.name_keys(lanes, report, &mut key_lines);
    }
    overflows.retain(|overflow| !overflow.unnamed.is_empty());
    for side in Side::BOTH {
        for index in 0..key_lines.len() {
            if let Some(owner) = shared_end(&key_lines, index, side) {
                (key_lines[index].y[side], key_lines[index].has_row[side]) = (key_lines[owner].y[side], false);
            }
        }
    }
    if !lanes.has_room_for_text() {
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

/// A row that only counts the keys of a lane.
pub(super) fn count_keys(lanes: &Lanes, lane: u32, side: Side, key_lines: &[Line]) -> Overflow {
    let mut unnamed = lines_in_lane(key_lines, side, lane);
    // If the topics have different keys, one of them can have several matches.
    let key =
        |index: &usize| key_lines[*index].key.key_b.as_ref().map(|_| key_labels::in_topic(key_lines[*index].key, side));
    unnamed.order_by(|one, other| key(one).cmp(&key(other)));
    unnamed.dedup_by(|one, other| key(one).is_some() && key(one) == key(other));
    Overflow { side, y: lanes.center_y(lane), unnamed, indent: 0, is_only_row: true }
}

/// How many rows a lane can have, and how far apart.
struct Rows {
    are_labelled: bool,
    max: usize,
    /// The height that they share.
    available: f64,
    min_pitch: f64,
    max_pitch: f64,
}

impl Rows {
    fn new(lanes: &Lanes, report: &Report) -> Self {
        if !lanes.has_room_for_text() || !report.mapping.names_keys {
            let max_pitch = if lanes.has_room_for_text() { MAX_COUNTED_PITCH } else { UNLABELLED_PITCH };
            let available = (lanes.lane_height - TIGHT_PADDING).max(0.0);
            return Self { are_labelled: false, max: MAX_UNLABELLED_ROWS, available, min_pitch: 0.0, max_pitch };
        }
        let is_capital = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
        let has_only_capitals = report.listed_keys().all(|key| key.bytes().all(is_capital));
        let min_pitch = if has_only_capitals { MIN_LABEL_PITCH } else { MIN_MIXED_CASE_PITCH };
        // A full lane gives up its padding before it omits a label.
        let max = (((lanes.lane_height - LANE_GAP) / min_pitch) as usize).max(1);
        Self { are_labelled: true, max, available: lanes.lane_height - PADDING, min_pitch, max_pitch: MAX_LABEL_PITCH }
    }
}

/// Centres the rows of one lane, on both sides.
fn lay_out_lane(
    lanes: &Lanes,
    lane: u32,
    &Rows { are_labelled, max: max_rows, available, min_pitch, max_pitch }: &Rows,
    key_lines: &mut [Line],
    overflows: &mut Vec<Overflow>,
    quota: &mut Quota,
) {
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
        let first_y = lanes.center_y(lane) - pitch * last_row as f64 / 2.0;
        let row_y = |row: usize| first_y + pitch * row as f64;
        for (row, &index) in named.iter().enumerate() {
            (key_lines[index].y[side], key_lines[index].has_row[side]) = (snap_to_unit(row_y(row)), are_labelled);
        }
        for &index in &unnamed {
            (key_lines[index].y[side], key_lines[index].has_row[side]) = (snap_to_unit(row_y(last_row)), false);
        }
        if has_overflow && are_labelled && lanes.has_names[side] {
            overflows.push(Overflow { side, y: row_y(last_row), unnamed, indent: 0, is_only_row: named.is_empty() });
        }
    }
}

/// The indices of the lines that have an end of their own in a lane, heaviest first.
pub(super) fn lines_in_lane(key_lines: &[Line], side: Side, lane: u32) -> Vec<usize> {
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
