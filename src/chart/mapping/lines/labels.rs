//! Chooses the keys that the Mapping chart names if it cannot name them all. Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::layout::Line;
use crate::{
    chart::{
        geometry::{Rect, curve},
        mapping::lanes::Lanes,
        marked::{MarkedKey, PILL_HEIGHT, Role},
        pen::Pen,
        placement::{Space, capacity, spread},
        scene::to_units,
        side::Side,
    },
    order::OrderBy,
    report::Report,
};

const CALLOUT_PITCH: f64 = 15.0;
/// The part of a rail that callouts may fill. More of them would be pushed far from their lines.
const MAX_FILL: f64 = 0.6;
/// This many keys get a callout even if that fills the rail.
const FEW_KEYS: usize = 10;
/// Up to this many keys, the chart names as many as fit.
pub(super) const MAX_NAMED_KEYS: usize = 20;
/// Only the newest typed keys are named between the rails, since their pills cover lines.
const MAX_PILLS: usize = 6;
const PILL_GAP: f64 = 6.0;

/// Divides labels between matching and other keys in proportion to their numbers.
#[derive(Default)]
pub(super) struct Quota {
    /// The labels that matches have lost or gained by rounding so far.
    owed: f64,
}

impl Quota {
    /// The number of matches among `labels` that name some of `keys`, which must be at least as many.
    pub fn take(&mut self, labels: usize, matches: usize, keys: usize) -> usize {
        let due = self.owed + (labels * matches) as f64 / keys.max(1) as f64;
        let taken = (due.round() as usize).clamp(labels.saturating_sub(keys - matches), labels.min(matches));
        self.owed = due - taken as f64;
        taken
    }
}

/// Labels the heaviest keys beside lanes that are too thin for text, and moves the labels apart.
pub(super) fn place_callouts(lanes: &Lanes, key_lines: &mut [Line]) {
    for side in Side::BOTH {
        let bounds = lanes.label_bounds(side, CALLOUT_PITCH);
        let capacity = capacity(CALLOUT_PITCH, &bounds);
        let room = ((capacity as f64 * MAX_FILL) as usize).max(FEW_KEYS).min(capacity);
        let mut named = choose(key_lines, side, room);
        named.order_by_key(|&index| to_units(key_lines[index].y[side]));
        let wanted: Vec<_> = named.iter().map(|&index| key_lines[index].y[side]).collect();
        for (index, y) in named.into_iter().zip(spread(&wanted, CALLOUT_PITCH, bounds)) {
            (key_lines[index].has_label[side], key_lines[index].callout_y[side]) = (true, Some(y));
        }
    }
}

/// The indices of up to `room` lines: the user's own keys, then the heaviest matches and mismatches.
fn choose(key_lines: &[Line], side: Side, room: usize) -> Vec<usize> {
    let placed = (0..key_lines.len()).filter(|&index| key_lines[index].partitions[side].is_some());
    let (mut named, others): (Vec<_>, Vec<_>) = placed.partition(|&index| key_lines[index].is_own());
    named.truncate(room);
    let (matches, mismatches): (Vec<usize>, Vec<_>) = others.iter().partition(|&&index| key_lines[index].is_match());
    let labels = (room - named.len()).min(others.len());
    let named_matches = Quota::default().take(labels, matches.len(), others.len());
    named.extend(matches[..named_matches].iter().chain(&mismatches[..labels - named_matches]));
    named
}

/// Puts a pill at each unlabelled end of the newest typed key, and on the line of each other one that has no label at either rail.
pub(super) fn name_typed_keys(pen: &mut Pen, lanes: &Lanes, report: &Report, key_lines: &[Line]) {
    let [left, right] = Side::BOTH.map(|side| lanes.rail_x(side) + side.inward() * PILL_GAP);
    let mut space = Space::new(Rect::new(left, 0.0, right - left, lanes.height()));
    let is_named =
        |line: &Line| Side::BOTH.into_iter().any(|side| line.has_label[side] && line.partitions[side].is_some());
    let typed = report.typed.iter().take(MAX_PILLS).filter_map(|id| key_lines.iter().find(|line| line.key.id == *id));
    let pill = |line: &Line, side| {
        MarkedKey { report, key: line.key, role: Role::Typed }.pill(side, (right - left) / 2.0 - PILL_GAP / 2.0)
    };
    let mut typed = typed.filter(|_| !lanes.is_small);
    if let Some(line) = typed.next() {
        for side in Side::BOTH.into_iter().filter(|&side| !line.has_label[side] && line.partitions[side].is_some()) {
            let pill = pill(line, side);
            let x = side.select(left, right) + side.inward() * pill.width() / 2.0;
            let y = line.y[side].min(lanes.height() - PILL_HEIGHT / 2.0).max(PILL_HEIGHT / 2.0);
            space.claim([Rect::centered((x, y), pill.width() - 1.0, PILL_HEIGHT)]);
            pill.draw(pen, (x, y));
        }
    }
    for line in typed.filter(|line| !is_named(line)) {
        let pill = pill(line, Side::A);
        let [from, to] = line.ends(lanes);
        let points = curve(from, to);
        // A crowded line has further pills above and below it.
        let centers = [0.0, -1.0, 1.0, -2.0, 2.0]
            .into_iter()
            .flat_map(|rows| points.iter().map(move |(x, y)| (*x, y + rows * (PILL_HEIGHT + 1.0))));
        if let Some(place) = space.claim(centers.map(|center| Rect::centered(center, pill.width(), PILL_HEIGHT))) {
            pill.draw(pen, place.center());
        }
    }
}
