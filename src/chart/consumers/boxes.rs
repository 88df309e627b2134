//! The boxes that represent partitions in the Consumers chart. Lengths are in CSS pixels.

use alloc::vec::Vec;

use core::ops::RangeInclusive;

use crate::{
    chart::{geometry::Rect, hit::Layer, pen::Pen, scene::Font, side::Side, state::States},
    report::{KeyRow, Pick, Report},
};

const HIGHLIGHT_OUTSET: f64 = 3.0;
const HIGHLIGHT_STROKE: f64 = 1.5;

/// One partition, or a range of them.
pub(super) struct PartitionBox {
    pub side: Side,
    pub partitions: RangeInclusive<u32>,
    /// Its consumer's row, for keyboard navigation.
    pub row: usize,
    pub rect: Rect,
}

/// The keys that are hovered, focused or pinned, or the only key. The boxes of their partitions are outlined.
pub(super) fn highlighted_keys<'a>(report: &'a Report, states: &States) -> Vec<&'a KeyRow> {
    report.keys.rows.iter().filter(|key| report.asks_about_one_key() || states.key(key.id).is_highlighted()).collect()
}

impl PartitionBox {
    fn pick(&self) -> Pick {
        self.side.pick_range(*self.partitions.start(), *self.partitions.end())
    }

    pub fn make_selectable(&self, pen: &mut Pen) {
        pen.hits.add_rect(self.pick(), self.rect, Layer::Front, self.row as u32);
    }

    /// Outlines the box if it is selected or focused, or has a highlighted key.
    pub fn draw_state(&self, pen: &mut Pen, highlighted_keys: &[&KeyRow], states: &States) {
        let (theme, rect, pick) = (pen.theme, self.rect, self.pick());
        let mut highlighted = highlighted_keys.iter().filter_map(|key| self.side.select(key.a, key.b));
        if states.is_selected(&pick) || highlighted.any(|partition| self.partitions.contains(&partition)) {
            pen.outline(rect.outset(HIGHLIGHT_OUTSET), HIGHLIGHT_STROKE, theme.ink);
        }
        if states.is_focused(&pick) {
            pen.focus_ring(rect.outset(HIGHLIGHT_OUTSET));
        }
    }
}

/// Topic B of a joined pair is outlined, and any other is filled.
pub(super) fn draw_box(pen: &mut Pen, rect: Rect, label: &str, is_outlined: bool) {
    let (ink, surface) = (pen.theme.ink, pen.theme.surface);
    pen.fill_rect(rect, ink);
    if is_outlined {
        pen.fill_rect(rect.inset(1.0), surface);
    }
    pen.text_centered(rect.center(), Font::STRONG, if is_outlined { ink } else { surface }, label);
}
