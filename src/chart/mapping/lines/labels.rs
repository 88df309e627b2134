//! Chooses the keys that the Mapping chart names if it cannot name them all. Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::layout::Line;
use crate::{
    chart::{
        geometry::{Point, Rect, curve},
        mapping::lanes::Lanes,
        marked::{MarkedKey, PILL_HEIGHT, Pill, Role},
        pen::Pen,
        placement::{Space, capacity, keep_inside, spread},
        scene::to_units,
        side::Side,
        state::States,
    },
    order::OrderBy,
    report::Report,
};

const CALLOUT_PITCH: f64 = 15.0;
/// The part of a rail that callouts may fill. More of them would be pushed far from their lines.
const MAX_FILL: f64 = 0.6;
/// This many keys get a callout even if that fills the rail.
const FEW_KEYS: usize = 10;
/// Only the newest typed keys are named between the rails, since their pills cover lines.
const MAX_PILLS: usize = 6;
/// As many as a headline names.
const MAX_HOT_PILLS: usize = 3;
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
            (key_lines[index].has_row[side], key_lines[index].callout_y[side]) = (true, Some(y));
        }
    }
}

/// The indices of up to `room` lines: the user's own keys, then the heaviest matches and mismatches.
fn choose(key_lines: &[Line], side: Side, room: usize) -> Vec<usize> {
    let placed = (0..key_lines.len())
        .filter(|&index| key_lines[index].partitions[side].is_some() && key_lines[index].names[side].is_some());
    let (mut named, others): (Vec<_>, Vec<_>) = placed.partition(|&index| key_lines[index].is_own());
    named.truncate(room);
    let (matches, mismatches): (Vec<usize>, Vec<_>) = others.iter().partition(|&&index| key_lines[index].is_match());
    let labels = (room - named.len()).min(others.len());
    let named_matches = Quota::default().take(labels, matches.len(), others.len());
    named.extend(matches[..named_matches].iter().chain(&mismatches[..labels - named_matches]));
    named
}

/// The ids of the keys that are named in any case: the newest typed ones, the why strip's, and the hottest.
pub(super) fn notable_keys(report: &Report, states: &States) -> Vec<u32> {
    let typed = report.facts.typed.iter().copied().take(if report.mapping.names_keys { MAX_PILLS } else { 0 });
    let followed = states.followed_keys().into_iter().map(|marked| marked.key.id);
    let hot = report.load.hotter_topic().map_or(&[][..], |topic| report.colored_keys(topic));
    let mut ids = Vec::new();
    for id in followed.chain(typed).chain(hot.iter().take(MAX_HOT_PILLS).map(|hot| hot.id)) {
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids
}

/// Puts a pill on the line of each notable key that has no label. The newest typed key gets one at each rail where others have names.
pub(super) fn name_notable_keys(
    pen: &mut Pen,
    lanes: &Lanes,
    report: &Report,
    states: &States,
    key_lines: &[Line],
    ids: &[u32],
) {
    // The pill of a draft would cover half of a name in its lane.
    let draft = states.marked_keys().into_iter().find(|marked| marked.role == Role::Draft);
    let draft_y = draft.and_then(|draft| draft.key.a).map(|lane| lanes.center_y(lane));
    let reach = f64::midpoint(lanes.lane_height.max(PILL_HEIGHT), PILL_HEIGHT);
    let place = |style| place_pills(lanes, report, key_lines, ids, style);
    let complete = [PillStyle::WithRoute, PillStyle::OffMatches]
        .into_iter()
        .map(place)
        .find(|(_, are_all_placed)| *are_all_placed);
    let (pills, _) = complete.unwrap_or_else(|| place(PillStyle::Anywhere));
    for PlacedPill { pill, center, is_at_rail } in pills {
        if is_at_rail || draft_y.is_none_or(|y| (center.1 - y).abs() >= reach) {
            pill.draw(pen, center);
        }
    }
}

/// From the clearest to the one that needs the least room.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PillStyle {
    /// Like `OffMatches`, with the key's partitions after its name.
    WithRoute,
    /// Avoids the level lines of other keys, on which the key would seem to match.
    OffMatches,
    Anywhere,
}

struct PlacedPill {
    pill: Pill,
    center: Point,
    is_at_rail: bool,
}

/// The pills, and whether all have a place.
fn place_pills(
    lanes: &Lanes,
    report: &Report,
    key_lines: &[Line],
    ids: &[u32],
    style: PillStyle,
) -> (Vec<PlacedPill>, bool) {
    let [left, right] = Side::BOTH.map(|side| lanes.rail_x(side) + side.inward() * PILL_GAP);
    let mut space = Space::new(Rect::new(left, 0.0, right - left, lanes.height()));
    let (mut pills, mut are_all_placed) = (Vec::new(), true);
    for line in ids.iter().filter_map(|id| key_lines.iter().find(|line| line.key.id == *id)) {
        let marked = MarkedKey { report, key: line.key, role: Role::Typed };
        let pill = |side| marked.pill(side, right - left);
        let is_missing = |&side: &Side| line.label(side).is_none() && line.partitions[side].is_some();
        let fits_twice = lanes.has_names == [true; 2] && 2.0 * pill(Side::A).width() <= right - left;
        if fits_twice && report.facts.typed.first() == Some(&line.key.id) {
            for side in Side::BOTH.into_iter().filter(is_missing) {
                let pill = pill(side);
                let x = side.select(left, right) + side.inward() * pill.width() / 2.0;
                let y = line.y[side].min(lanes.height() - PILL_HEIGHT / 2.0).max(PILL_HEIGHT / 2.0);
                space.reserve(Rect::centered((x, y), pill.width() - 1.0, PILL_HEIGHT));
                pills.push(PlacedPill { pill, center: (x, y), is_at_rail: true });
            }
            continue;
        }
        if Side::BOTH.into_iter().any(|side| line.label(side).is_some()) {
            continue;
        }
        let pill = if style == PillStyle::WithRoute { marked.pill_with_route(right - left) } else { pill(Side::A) };
        let [from, to] = line.ends(lanes);
        let points = curve(from, to);
        // A crowded line has further pills above and below it, unless they would seem to be in another partition's row.
        let centers = [0.0, -1.0, 1.0, -2.0, 2.0]
            .into_iter()
            .take(if lanes.lane_height < PILL_HEIGHT { 5 } else { 1 })
            .flat_map(|rows| points.iter().map(move |(x, y)| (*x, y + rows * (PILL_HEIGHT + 1.0))));
        let place = |(x, y)| {
            let center =
                (keep_inside(x, pill.width(), left..=right), keep_inside(y, PILL_HEIGHT, 0.0..=lanes.height()));
            Rect::centered(center, pill.width().min(right - left), PILL_HEIGHT)
        };
        let matches = key_lines
            .iter()
            .filter(|other| style != PillStyle::Anywhere && other.key.id != line.key.id && other.is_match());
        let covers_match =
            |place: &Rect| matches.clone().any(|other| (place.y..place.bottom()).contains(&other.y[Side::A]));
        let (covering, free): (Vec<_>, Vec<_>) = centers.map(place).partition(covers_match);
        let place = space.claim(free.into_iter().chain(covering));
        are_all_placed &= place.is_some() && pill.width() <= right - left;
        pills.extend(place.map(|place| PlacedPill { pill, center: place.center(), is_at_rail: false }));
    }
    (pills, are_all_placed)
}
