//! The rows of the Slots chart for a few literal keys. Each key hangs from its slot on the axis, with its hashed part highlighted.
//!
//! Lengths are in CSS pixels.

use alloc::{format, string::String, vec, vec::Vec};

use super::layout::Plot;
use crate::{
    chart::{
        geometry::{Rect, clamp},
        hit::Layer,
        pen::Pen,
        placement::keep_inside,
        scene::Font,
        state::States,
    },
    order::OrderBy,
    report::{Pick, Report, redis::RedisKey},
    text::{shorten::cut, tagged},
};

const STEM_STROKE: f64 = 2.0;
/// The stems of nearby slots fork to this distance, so that they do not look like one slot.
const MIN_STEM_GAP: f64 = 32.0;
const FORK_HEIGHT: f64 = 16.0;
const MARKER_SIZE: f64 = 10.0;
const LINE_HEIGHT: f64 = 22.0;
const PADDING: f64 = 12.0;
const HASHED_PADDING: f64 = 3.0;
const CARD_HEIGHT: f64 = 56.0;

pub(super) fn draw(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let theme = pen.theme;
    let stems = stems(plot, report);
    let stem_x = |slot| stems.iter().find(|stem| stem.0 == slot).map(|stem| stem.1);
    let Some(first) = plot.rows.first() else { return };
    let fork_y = (plot.rows_top + FORK_HEIGHT).min(first.rect.center_y() - f64::midpoint(CARD_HEIGHT, MARKER_SIZE));
    let mut lower_stems = Vec::new();
    // From the bottom up, so that no stem crosses a card.
    for (place, row) in plot.key_rows().rev() {
        let Some(key) = row.keys.first() else { continue };
        let (rect, pick, slot_x) = (place.rect, Pick::Key { id: row.id }, plot.axis.x(key.slot).round());
        let x = stem_x(key.slot).unwrap_or(slot_x);
        if plot.axis.is_visible(key.slot) {
            pen.path(vec![(slot_x, plot.rows_top), (x, fork_y), (x, rect.center_y())], STEM_STROKE, theme.ink);
            pen.fill_rect(Rect::centered((x, fork_y), MARKER_SIZE, MARKER_SIZE), theme.ink);
            lower_stems.push(x);
        }
        let card = draw_card(pen, rect, x, key, &lower_stems);
        pen.outline(card, if states.key(row.id).is_highlighted() { STEM_STROKE } else { 1.0 }, theme.ink);
        if states.is_focused(&pick) {
            pen.focus_ring(rect);
        }
        pen.hits.add_rect(pick, rect, Layer::Back, place.number);
    }
}

/// Each visible slot, with the x coordinate of its stem, which stays below the slot's master.
fn stems(plot: &Plot, report: &Report) -> Vec<(u16, f64)> {
    let keys = report.redis.rows.iter().filter_map(|row| row.keys.first());
    let mut slots: Vec<_> = keys.map(|key| key.slot).filter(|slot| plot.axis.is_visible(*slot)).collect();
    slots.order_by(Ord::cmp);
    slots.dedup();
    let mut stems = Vec::new();
    let mut min_x = plot.axis.left;
    for (index, &slot) in slots.iter().enumerate() {
        let mut ranges = report.redis.masters.iter().flat_map(|master| master.ranges.iter().copied());
        let [first, last] = ranges.find(|&[first, last]| (first..=last).contains(&slot)).unwrap_or([slot; 2]);
        let (left, right) = (plot.axis.clip(plot.axis.x(first)), plot.axis.clip(plot.axis.x(last)));
        let later = slots[index + 1..].iter().filter(|later| **later <= last).count();
        let max_x = right - MARKER_SIZE - MIN_STEM_GAP * later as f64;
        let x = clamp(plot.axis.x(slot).min(max_x).max(min_x), left, right).round();
        stems.push((slot, x));
        min_x = x + MIN_STEM_GAP;
    }
    stems
}

/// Writes a key above its slot number, on its stem at `x` and, if there is room, clear of the other `stems`. Returns the bounds.
fn draw_card(pen: &mut Pen, row: Rect, x: f64, key: &RedisKey, stems: &[f64]) -> Rect {
    let theme = pen.theme;
    let font = Font::STRONG_KEY;
    let [before, hashed, after] = fit(key, font.columns_in(row.width - 2.0 * (PADDING + HASHED_PADDING)));
    let hashed_width = font.text_width(&hashed) + 2.0 * HASHED_PADDING;
    let key_width = font.text_width(&before) + hashed_width + font.text_width(&after);
    let slot = format!("{} {}", pen.look.labels.slot(), key.slot);
    let width = key_width.max(Font::MEDIUM.text_width(&slot)) + 2.0 * PADDING;
    let reach = width / 2.0 - PADDING;
    let centers = [x, x - reach, x + reach].map(|center| keep_inside(center, width, 0.0..=row.width));
    let covered = |center: &f64| stems.iter().filter(|stem| (*stem - center).abs() < width / 2.0 + PADDING).count();
    let center = centers.into_iter().min_by_key(covered).unwrap_or(x);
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

/// The text before, in and after a key's hashed part, in `available` columns.
pub(super) fn fit(key: &RedisKey, available: usize) -> [String; 3] {
    let whole = [&*key.before, &key.hashed, &key.after].concat();
    let parts = tagged::parts(&whole, &[], available).filter(|_| !key.before.is_empty());
    parts.unwrap_or_else(|| [String::new(), cut(&whole, available), String::new()])
}
