//! The transition of the Slots chart: keys slide from the slots that they had in the previous report. Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::layout::Axis;
use crate::{
    chart::{geometry::Rect, pen::Pen},
    report::{
        RedisRow,
        redis::{GroupMember, KeyGroup},
    },
};

const SQUARE_SIZE: f64 = 9.0;

/// The keys of one row on their way. They are drawn in place of the row's markers.
pub(super) struct Slide {
    /// Each key's previous and current slot.
    moves: Vec<[u16; 2]>,
    /// The eased progress, 0 to 1.
    progress: f64,
}

impl Slide {
    /// `None` unless a transition is under way and moves one of the row's keys.
    pub fn of_keys(pen: &Pen, row: &RedisRow) -> Option<Self> {
        let previous = &pen.before()?.charted_report().redis;
        let old = previous.rows.iter().find(|old| old.id == row.id && old.key == row.key)?;
        Self::new(pen, old.keys.iter().zip(&row.keys).map(|(old, new)| [old.slot, new.slot]).collect())
    }

    /// Like [`of_keys`](Self::of_keys). A key that the previous chart did not show starts at the slot that it has today.
    pub fn of_group(pen: &Pen, group: &KeyGroup) -> Option<Self> {
        let previous = pen.before()?.charted_report().charted_groups();
        let slots = |member: &GroupMember| {
            let mut members = previous.iter().flat_map(|group| &group.members);
            let old = members.find(|old| old.id == member.id && old.slot_today == member.slot_today);
            [old.map_or(member.slot_today, |old| old.slot), member.slot]
        };
        Self::new(pen, group.members.iter().map(slots).collect())
    }

    fn new(pen: &Pen, moves: Vec<[u16; 2]>) -> Option<Self> {
        let time = pen.before()?.progress();
        let is_moving = (0.0..1.0).contains(&time) && moves.iter().any(|[from, to]| from != to);
        is_moving.then_some(Self { moves, progress: time * time * (3.0 - 2.0 * time) })
    }

    /// The keys arrive at `y`. They start above one another, spread over the height `spread`.
    pub fn draw(&self, pen: &mut Pen, axis: &Axis, y: f64, spread: f64) {
        let (count, remaining) = (self.moves.len() as f64, 1.0 - self.progress);
        for (index, &[from, to]) in (0..).zip(&self.moves) {
            let x = axis.x(to) + (axis.x(from) - axis.x(to)) * remaining;
            let offset = spread * ((f64::from(index) + 0.5) / count - 0.5) * remaining;
            if (axis.left..=axis.right).contains(&x) {
                let square = Rect::centered((x, y + offset), SQUARE_SIZE, SQUARE_SIZE);
                pen.fill_rect(square.outset(1.0), pen.theme.surface);
                pen.fill_rect(square, pen.theme.ink);
            }
        }
    }
}
