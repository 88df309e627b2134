//! The rows of the Slots chart for a few literal keys. Each key hangs from its slot on the axis, with its hashed part highlighted.
//!
//! Lengths are in CSS pixels.

use alloc::format;

use super::{layout::Plot, masters::BLOCK_BOTTOM};
use crate::{
    chart::{
        geometry::{Rect, clamp},
        hit::Layer,
        pen::Pen,
        scene::Font,
        state::States,
    },
    report::{Pick, Report, redis::RedisKey},
    text::shorten::{columns, cut},
};

const STEM_STROKE: f64 = 2.0;
const MARKER_SIZE: f64 = 10.0;
const LINE_HEIGHT: f64 = 22.0;
const PADDING: f64 = 12.0;
const HASHED_PADDING: f64 = 3.0;
const CARD_HEIGHT: f64 = 56.0;

pub(super) fn draw(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let theme = pen.theme;
    // From the bottom up, so that no stem crosses a card.
    for (index, row) in report.redis.rows.iter().enumerate().rev() {
        let Some(key) = row.keys.first() else { continue };
        let (rect, pick, x) = (plot.row(index), Pick::Key { id: row.id }, plot.x(key.slot).round());
        if plot.is_visible(key.slot) {
            pen.rect(x - STEM_STROKE / 2.0, BLOCK_BOTTOM, STEM_STROKE, rect.center_y() - BLOCK_BOTTOM, theme.ink);
            pen.fill_rect(Rect::centered((x, BLOCK_BOTTOM), MARKER_SIZE, MARKER_SIZE), theme.ink);
        }
        let card = draw_card(pen, rect, x, key);
        pen.outline(card, if states.key(row.id).is_highlighted() { STEM_STROKE } else { 1.0 }, theme.ink);
        if states.is_focused(&pick) {
            pen.focus_ring(rect);
        }
        // Keyboard row 0 has the masters.
        pen.hits.add_rect(pick, rect, Layer::Back, index as u32 + 1);
    }
}

/// Writes a key above its slot number, as close to `x` as the row allows. Returns the bounds.
fn draw_card(pen: &mut Pen, row: Rect, x: f64, key: &RedisKey) -> Rect {
    let theme = pen.theme;
    let font = Font::STRONG_KEY;
    let parts = [&key.before, &key.hashed, &key.after];
    let available = font.columns_in(row.width - 2.0 * (PADDING + HASHED_PADDING));
    // The longest parts are shortened first.
    let lengths = parts.map(|part| columns(part));
    let fits = |limit: &usize| lengths.iter().map(|length| length.min(limit)).sum::<usize>() <= available;
    let limit = (1..=available).rev().find(fits).unwrap_or(1);
    let [before, hashed, after] = parts.map(|part| cut(part, limit));
    let hashed_width = font.text_width(&hashed) + 2.0 * HASHED_PADDING;
    let key_width = font.text_width(&before) + hashed_width + font.text_width(&after);
    let slot = format!("{} {}", pen.look.labels.slot(), key.slot);
    let width = key_width.max(Font::MEDIUM.text_width(&slot)) + 2.0 * PADDING;
    let center = clamp(x, width / 2.0, row.width - width / 2.0);
    let card = Rect::centered((center, row.center_y()), width, CARD_HEIGHT);
    pen.fill_rect(card, theme.surface);
    let left = center - key_width / 2.0 + font.text_width(&before);
    let highlight = Rect::new(left, card.center_y() - LINE_HEIGHT, hashed_width, LINE_HEIGHT);
    pen.fill_rect(highlight, theme.line);
    pen.text_centered(highlight.center(), font, theme.ink, &hashed);
    if !before.is_empty() {
        pen.text_right((left, highlight.center_y()), font, theme.ink2, &before);
        pen.text_left((highlight.right(), highlight.center_y()), font, theme.ink2, &after);
    }
    pen.text_centered((center, card.bottom() - CARD_HEIGHT / 4.0), Font::MEDIUM, theme.ink, &slot);
    card
}
