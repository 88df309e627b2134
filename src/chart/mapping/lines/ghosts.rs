//! The transition of the Mapping chart from the previous report. Lines slide to their new positions, and each key that changed
//! partition leaves a *ghost*: a ring in its former lane, with a dotted trail. Lengths are in CSS pixels.
//!
//! A *lane* is the horizontal strip of one partition number. A *rail* is a topic's vertical axis, at its end of the lanes.

use alloc::{string::ToString, vec::Vec};

use super::layout::{Line, lay_out};
use crate::{
    chart::{
        geometry::{Point, curve},
        mapping::lanes::Lanes,
        pen::{GHOST_STROKE, Pen},
        scene::{Anchor, Font},
        side::Side,
        state::States,
    },
    text::labels::fill,
};

/// From a topic's rail to its rings, which keeps them clear of the lines' end markers.
const RING_INSET: f64 = 22.0;
const RING_RADIUS: f64 = 4.0;
/// The maximum vertical distance between the rings of one lane.
const RING_PITCH: f64 = 6.0;
/// With more ghosts than this, only those of highlighted keys have a label.
const MAX_LABELLED: usize = 3;
/// From a ring's centre to its label.
const LABEL_OFFSET: f64 = 9.0;
const LABEL_PADDING: f64 = 2.0;
const LABEL_HEIGHT: f64 = 16.0;

/// A partition that a key has left.
pub(super) struct Ghost {
    line_index: usize,
    side: Side,
    lane: u32,
}

/// Moves each line back towards its previous position by the part of the transition that remains. Returns the ghosts.
pub(super) fn apply_transition(pen: &Pen, key_lines: &mut [Line], states: &States) -> Vec<Ghost> {
    let Some(before) = pen.before() else { return Vec::new() };
    let previous = before.charted_report();
    if !previous.mapping.has_few_keys || previous.is_single() {
        return Vec::new();
    }
    let (old_lines, _) = lay_out(&mut Lanes::new(pen, previous), previous, states);
    let remaining = before.remaining();
    let mut ghosts = Vec::new();
    for (line_index, line) in key_lines.iter_mut().enumerate() {
        // `name` identifies a key across reports. Different keys can have the same label.
        let Some(old) = old_lines.iter().find(|old| old.key.name == line.key.name) else { continue };
        for side in Side::BOTH {
            let (Some(old_lane), Some(lane)) = (old.partitions[side], line.partitions[side]) else { continue };
            line.y[side] += (old.y[side] - line.y[side]) * remaining;
            if old_lane != lane {
                ghosts.push(Ghost { line_index, side, lane: old_lane });
            }
        }
    }
    ghosts
}

/// Each ghost with its line.
fn with_lines<'a>(ghosts: &'a [Ghost], key_lines: &'a [Line<'a>]) -> impl Iterator<Item = (&'a Ghost, &'a Line<'a>)> {
    ghosts.iter().map(|ghost| (ghost, &key_lines[ghost.line_index]))
}

/// Draws a dotted curve from each ring to the key's end in the other topic, or to its other ring if both ends moved.
pub(super) fn draw_trails(pen: &mut Pen, lanes: &Lanes, key_lines: &[Line], ghosts: &[Ghost]) {
    for (ghost, line) in with_lines(ghosts, key_lines) {
        let far_side = ghost.side.opposite();
        let far_end = match ghosts.iter().find(|far| far.line_index == ghost.line_index && far.side == far_side) {
            // Both ends moved. Their rings share one trail, which side B's ghost draws.
            Some(_) if ghost.side == Side::A => continue,
            Some(far) => ring_center(pen, lanes, ghosts, far),
            None => (lanes.rail_x(far_side), line.y[far_side]),
        };
        let trail = curve(far_end, ring_center(pen, lanes, ghosts, ghost));
        pen.ghost_path(&trail);
    }
}

/// Draws the rings, with labels such as `was 3`.
pub(super) fn draw_rings(pen: &mut Pen, lanes: &Lanes, key_lines: &[Line], ghosts: &[Ghost]) {
    let (color, background) = (pen.theme.ink2, pen.theme.surface);
    for (ghost, line) in with_lines(ghosts, key_lines) {
        let (x, y) = ring_center(pen, lanes, ghosts, ghost);
        pen.ring((x, y), RING_RADIUS, GHOST_STROKE, color, background);
        if ghosts.len() <= MAX_LABELLED || line.state.is_highlighted() {
            let text = fill(pen.look.labels.was(), &ghost.lane.to_string());
            let (label_x, width) = (x + LABEL_OFFSET * ghost.side.inward(), Font::LABEL.text_width(&text));
            let (anchor, left) = ghost.side.select((Anchor::Start, label_x), (Anchor::End, label_x - width));
            pen.rect(
                left - LABEL_PADDING,
                y - LABEL_HEIGHT / 2.0,
                width + 2.0 * LABEL_PADDING,
                LABEL_HEIGHT,
                background,
            );
            pen.text((label_x, y), anchor, Font::LABEL, color, &text);
        }
    }
}

/// The rings of a lane are stacked around its middle. Those of a lane that no longer exists are at the bottom of the chart.
fn ring_center(pen: &Pen, lanes: &Lanes, ghosts: &[Ghost], ghost: &Ghost) -> Point {
    let in_lane = || ghosts.iter().filter(|other| (other.side, other.lane) == (ghost.side, ghost.lane));
    let count = in_lane().count() as f64;
    let position = in_lane().take_while(|other| other.line_index != ghost.line_index).count() as f64;
    let pitch = RING_PITCH.min(lanes.lane_height / count);
    let y = lanes.center_y(ghost.lane) + pitch * (position - (count - 1.0) / 2.0);
    (lanes.rail_x(ghost.side) + ghost.side.inward() * RING_INSET, y.min(pen.look.height - RING_PITCH))
}
