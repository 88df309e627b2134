//! Where the keys of the Slots chart were in the previous report. They slide from there, and may leave a ghost.

use alloc::vec::Vec;

use super::axis::Axis;
use crate::{chart::pen::Pen, report::redis::Block};

pub(super) struct Motion {
    previous: Vec<Block>,
    /// The part of the way that is left, 1 to 0.
    remaining: f64,
    pub has_ghosts: bool,
}

impl Motion {
    pub fn new(pen: &Pen, has_ghosts: bool) -> Self {
        let before = pen.before().filter(|before| before.progress.is_finite());
        let previous = before.map(|before| before.charted_report().slot_blocks(before.charted_report().settings.pin));
        let time = before.map_or(1.0, |before| before.progress.clamp(0.0, 1.0));
        Self { previous: previous.unwrap_or_default(), remaining: 1.0 - time * time * (3.0 - 2.0 * time), has_ghosts }
    }

    /// The previous slot of an input key under its `nth` pattern. Ids differ between reports, so it is found by its label.
    pub fn previous_slot(&self, input: &str, nth: usize) -> Option<u16> {
        let named = || self.previous.iter().flat_map(|block| &block.members).filter(|member| member.input == input);
        let member = named().nth(nth)?;
        named().all(|other| other.id == member.id).then_some(member.key.slot)
    }

    /// Whether a group has one slot, and its marks at these x coordinates have met.
    pub fn have_met(&self, block: &Block, xs: impl Iterator<Item = f64> + Clone) -> bool {
        let width = xs.clone().fold(f64::NEG_INFINITY, f64::max) - xs.fold(f64::INFINITY, f64::min);
        block.slot.is_some() && (self.remaining == 0.0 || width < 1.0)
    }

    /// The x coordinate of a key on its way to `slot`.
    pub fn x(&self, axis: &Axis, previous: Option<u16>, slot: u16) -> f64 {
        axis.x(slot) + (axis.x(previous.unwrap_or(slot)) - axis.x(slot)) * self.remaining
    }
}
