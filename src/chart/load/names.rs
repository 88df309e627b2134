//! The names of the keys in the Load chart: inside their segments and, for a hot key that does not fit there, beside its bar.
//!
//! Lengths are in CSS pixels.

use alloc::string::String;

use super::{layout::Plot, totals::Totals};
use crate::{
    chart::{
        geometry::Rect,
        key_labels,
        pen::Pen,
        placement::{BarPart, Space},
        scene::Font,
        theme::Rgb,
    },
    report::{Report, load::HotKey},
    text::shorten::columns,
};

const MIN_LABELLED_HEIGHT: f64 = 17.0;
/// A shorter label would not identify the key.
pub(super) const MIN_COLUMNS: usize = 7;
/// A key of up to `MIN_COLUMNS` is still recognizable at this length.
const MIN_SHORT_COLUMNS: usize = 5;
/// With less room, the hot key's name is beside its bar rather than shortened.
const MIN_HOT_COLUMNS: usize = 14;
const MAX_HOT_COLUMNS: usize = 24;
const PADDING: f64 = 8.0;
/// A label is centred within this distance from the top of its segment.
const LABEL_BOX_HEIGHT: f64 = 22.0;
/// The minimum distance between the middle of a label and the mean line.
const MEAN_CLEARANCE: f64 = 9.0;

const MAX_NAMES_BESIDE: usize = 8;

/// Names a key inside its segment, and returns whether there was room.
pub(super) fn draw_inside(pen: &mut Pen, plot: &Plot, report: &Report, segment: Rect, id: u32, color: Rgb) -> bool {
    let Some((text, y)) = label_inside(plot, report, segment, id) else { return false };
    if Font::KEY.text_width(&text) + 2.0 * PADDING <= segment.width {
        pen.text_left((segment.x + PADDING, y), Font::STRONG_KEY, color, &text);
    } else {
        pen.text_centered((segment.center_x(), y), Font::STRONG_KEY, color, &text);
    }
    true
}

/// The text and the vertical position of a segment's label, if it has room for one.
fn label_inside(plot: &Plot, report: &Report, segment: Rect, id: u32) -> Option<(String, f64)> {
    let room = Font::KEY.columns_in(segment.width - 1.0);
    // Most segments are too small, so this comes before the search for the key.
    if segment.height < MIN_LABELLED_HEIGHT || room == 0 {
        return None;
    }
    let y = label_y(segment, plot.mean_y())?;
    if let Some(HotKey { key, .. }) = plot.hot_key(id) {
        let text = key_labels::fit(report, key, room.max(MIN_HOT_COLUMNS));
        return (columns(&text) <= room).then_some((text, y));
    }
    let key = key_labels::in_topic(report.keys.rows.iter().find(|row| row.id == id)?, plot.side);
    let is_short = columns(key) <= MIN_COLUMNS;
    let min_columns = columns(key).min(if is_short { MIN_SHORT_COLUMNS } else { MIN_COLUMNS });
    // Fragments of many equally heavy ids would tell nothing. The tooltip has the key.
    let is_fragment_of_id = !is_short && plot.load.is_unique && plot.load.keys > 1 && columns(key) > room;
    (!key.is_empty() && room >= min_columns && !is_fragment_of_id).then(|| (key_labels::fit(report, key, room), y))
}

/// The middle of a segment's label: near its top, or moved off the mean line. `None` if it fits neither below nor above that line.
fn label_y(segment: Rect, mean_y: f64) -> Option<f64> {
    let preferred = label_level(segment);
    let (above, below, half_height) = (mean_y - MEAN_CLEARANCE, mean_y + MEAN_CLEARANCE, Font::KEY.size() / 2.0);
    if (preferred - mean_y).abs() >= MEAN_CLEARANCE {
        Some(preferred)
    } else if below + half_height <= segment.bottom() {
        Some(below)
    } else {
        (above - half_height > segment.y).then_some(above)
    }
}

/// Names the hot keys beside their bars, unless their segments have the names.
pub(super) fn draw_beside(pen: &mut Pen, plot: &Plot, report: &Report, totals: &Totals, space: &mut Space) {
    for hot in plot.hot_keys.iter().take(MAX_NAMES_BESIDE) {
        let (Some(segment), index) = (plot.hot_segment(hot), plot.load.bar_index(hot.partition)) else { continue };
        let has_segment = plot.segments(&plot.bars[index]).iter().any(|piece| piece.id == hot.id);
        if !has_segment || label_inside(plot, report, segment, hot.id).is_none() {
            let bar = plot.whole_bar(index);
            let part = BarPart { bar, top: totals.top_of(index).unwrap_or(bar.y), level: label_level(segment) };
            draw_hot_key(pen, report, &hot.key, part, space);
        }
    }
}

/// Joins a hot key's name to its bar. The name is shortened if there is no place for it whole.
pub(super) fn draw_hot_key(pen: &mut Pen, report: &Report, key: &str, part: BarPart, space: &mut Space) {
    let placed = [MAX_HOT_COLUMNS, MIN_HOT_COLUMNS, MIN_COLUMNS].into_iter().find_map(|max_columns| {
        let text = key_labels::fit(report, key, max_columns);
        Some((space.claim_beside(part, Font::STRONG_KEY.text_width(&text))?, text))
    });
    if let Some((callout, text)) = placed {
        callout.draw(pen, Font::STRONG_KEY, pen.theme.off, &text);
    }
}

/// Near the top of a segment.
pub(super) fn label_level(segment: Rect) -> f64 {
    segment.y + segment.height.min(LABEL_BOX_HEIGHT) / 2.0
}
