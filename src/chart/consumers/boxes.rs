//! The boxes that represent partitions in the Consumers chart. Lengths are in CSS pixels.

use alloc::vec::Vec;

use core::ops::RangeInclusive;

use crate::{
    chart::{
        geometry::{Point, Rect},
        hit::Layer,
        pen::Pen,
        scene::Font,
        side::Side,
        state::States,
    },
    report::{KeyRow, Pick, Report},
};

/// The line between two partitions, if one consumer has both.
pub(super) const CO_LOCATED_STROKE: f64 = 3.0;
/// The line between two partitions that are on different consumers.
pub(super) const SPLIT_STROKE: f64 = 1.5;

const BORDER: f64 = 1.5;
/// A box that is barely high enough for text has a thinner border.
const THIN_BORDER: f64 = 1.0;
const MIN_HEIGHT_FOR_TEXT: f64 = 13.0;
const MIN_HEIGHT_FOR_TEXT_AND_BORDER: f64 = 18.0;
const TEXT_PADDING: f64 = 2.0;
const HIGHLIGHT_OUTSET: f64 = 3.0;
const HIGHLIGHT_STROKE: f64 = 1.5;

/// One partition, or a range of them.
pub(super) struct PartitionBox {
    pub side: Side,
    pub partitions: RangeInclusive<u32>,
    /// Its consumer's row, for keyboard navigation.
    pub row: usize,
    pub center: Point,
    pub width: f64,
    pub height: f64,
}

/// Whether a label of this many characters fits a box of this width.
fn label_fits(columns: usize, width: f64) -> bool {
    Font::STRONG.width(columns) + TEXT_PADDING <= width
}

/// The keys that are hovered, focused or pinned, or the only key. The boxes of their partitions are outlined.
pub(super) fn highlighted_keys<'a>(report: &'a Report, states: &States) -> Vec<&'a KeyRow> {
    report.keys.rows.iter().filter(|key| report.asks_about_one_key() || states.key(key.id).is_highlighted()).collect()
}

impl PartitionBox {
    fn rect(&self) -> Rect {
        Rect::centered(self.center, self.width, self.height)
    }

    fn pick(&self) -> Pick {
        self.side.pick_range(*self.partitions.start(), *self.partitions.end())
    }

    pub fn make_selectable(&self, pen: &mut Pen) {
        pen.hits.add_rect(self.pick(), self.rect(), Layer::Front, self.row as u32);
    }

    /// Outlines the box if it is selected or focused, or has a highlighted key.
    pub fn draw_state(&self, pen: &mut Pen, highlighted_keys: &[&KeyRow], states: &States) {
        let (theme, rect, pick) = (pen.theme, self.rect(), self.pick());
        let mut highlighted = highlighted_keys.iter().filter_map(|key| self.side.select(key.a, key.b));
        if states.is_selected(&pick) || highlighted.any(|partition| self.partitions.contains(&partition)) {
            pen.outline(rect.outset(HIGHLIGHT_OUTSET), HIGHLIGHT_STROKE, theme.ink);
        }
        if states.is_focused(&pick) {
            pen.focus_ring(rect.outset(HIGHLIGHT_OUTSET));
        }
    }

    /// Draws a selectable box on a rail, with its label if that fits: filled for topic A, and outlined for topic B.
    pub fn draw(&self, pen: &mut Pen, label: &str, highlighted_keys: &[&KeyRow], states: &States) {
        let (theme, rect) = (pen.theme, self.rect());
        self.draw_state(pen, highlighted_keys, states);
        pen.fill_rect(rect, theme.ink);
        if self.side == Side::B {
            let is_tight = (MIN_HEIGHT_FOR_TEXT..MIN_HEIGHT_FOR_TEXT_AND_BORDER).contains(&rect.height);
            pen.fill_rect(rect.inset(if is_tight { THIN_BORDER } else { BORDER }), theme.surface);
        }
        if label_fits(label.len(), rect.width) && rect.height >= MIN_HEIGHT_FOR_TEXT {
            pen.text_centered(self.center, Font::STRONG, self.side.select(theme.surface, theme.ink), label);
        }
        self.make_selectable(pen);
    }
}
