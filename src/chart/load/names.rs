//! The names of the keys in the Load chart: inside their segments and, for a hot key that does not fit there, beside its bar.
//!
//! Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};
use core::ops::RangeInclusive;

use super::layout::Plot;
use crate::{
    chart::{geometry::Rect, key_labels, number, pen::Pen, scene::Font, theme::Rgb},
    order::OrderBy,
    report::{
        Report,
        load::{Bar, HotKey},
    },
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

/// Between a bar and the name beside it.
const GAP: f64 = 6.0;
/// From the top of another bar up to the middle of that name, which leaves room for the bar's percentage.
const TOTAL_CLEARANCE: f64 = 24.0;
/// How far such a percentage can be from the middle of its bar.
const TOTAL_REACH: f64 = 40.0;
/// The name of any but the first hot key is left out if it would be further above its bar than this.
const MAX_LIFT: f64 = 44.0;
/// Nearer to another bar, it would seem to belong to that one.
const MIN_DISTANCE_TO_OTHERS: f64 = 24.0;
const LINE_HEIGHT: f64 = 15.0;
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
    let preferred = segment.y + segment.height.min(LABEL_BOX_HEIGHT) / 2.0;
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
pub(super) fn draw_beside(pen: &mut Pen, plot: &Plot, report: &Report) {
    let mut taken: Vec<Rect> = Vec::new();
    for (rank, hot) in plot.hot_keys.iter().enumerate().take(MAX_NAMES_BESIDE) {
        let (Some(segment), bar) = (plot.hot_segment(hot), &plot.bars[plot.load.bar_index(hot.partition)]) else {
            continue;
        };
        let has_segment = plot.segments(bar).iter().any(|piece| piece.id == hot.id);
        if has_segment && label_inside(plot, report, segment, hot.id).is_some() {
            continue;
        }
        let is_clear = |(text, rect): &(String, Rect)| {
            let is_readable = *text == hot.key || columns(text) >= MIN_COLUMNS;
            let is_near = rect.center_y() >= (plot.bar_top(bar) - MAX_LIFT).max(plot.top - TOTAL_CLEARANCE);
            let competes = |(index, other): (usize, &Bar)| {
                let distance = (plot.center_x(index) - rect.center_x()).abs() - rect.width / 2.0;
                other.first != bar.first && plot.bar_top(other) < rect.bottom() && distance < MIN_DISTANCE_TO_OTHERS
            };
            let is_unambiguous = !plot.bars.iter().enumerate().any(competes);
            rank == 0 || (is_readable && is_near && is_unambiguous && !taken.iter().any(|other| overlap(*other, *rect)))
        };
        let Some((text, rect)) = places_beside(pen, plot, report, hot, segment).into_iter().find(is_clear) else {
            continue;
        };
        pen.text_left((rect.x, rect.center_y()), Font::STRONG_KEY, pen.theme.off, &text);
        taken.push(rect);
    }
}

fn overlap(one: Rect, other: Rect) -> bool {
    one.x < other.right() + GAP && other.x < one.right() + GAP && one.y < other.bottom() && other.y < one.bottom()
}

/// A hot key's name on each side of its bar, the side with more room first. It is level with the key's segment, or as much higher as
/// the neighbouring bars require.
fn places_beside(pen: &Pen, plot: &Plot, report: &Report, hot: &HotKey, segment: Rect) -> [(String, Rect); 2] {
    let index = plot.load.bar_index(hot.partition);
    let full_width = Font::KEY.text_width(&key_labels::fit(report, &hot.key, MAX_HOT_COLUMNS));
    let (room_left, room_right) = (segment.x - plot.left, plot.right - segment.right());
    let total_width = Font::LARGE.text_width(&number::percent(plot.load.bars[index].share, &pen.look.labels));
    let prefers_right = room_right >= room_left.min(full_width + GAP + total_width);
    [prefers_right, !prefers_right].map(|is_right| {
        let (room, near_edge, direction) =
            if is_right { (room_right, segment.right(), 1.0) } else { (room_left, segment.x, -1.0) };
        let level = (segment.y + segment.height.min(LABEL_BOX_HEIGHT) / 2.0).min(plot.mean_y() - MEAN_CLEARANCE);
        let tops_within = |reach: RangeInclusive<f64>| {
            let is_near =
                |other: &usize| *other != index && reach.contains(&((plot.center_x(*other) - near_edge) * direction));
            (0..plot.bars.len()).filter(is_near).map(|other| plot.bar_top(&plot.bars[other])).collect::<Vec<_>>()
        };
        let length = full_width + GAP + (total_width - segment.width).max(0.0) / 2.0;
        let below = tops_within(0.0..=length + plot.bar_width / 2.0);
        let mut y = below.into_iter().map(|top| top - TOTAL_CLEARANCE).fold(level, f64::min);
        // A bar that is only nearby matters if its percentage is level with the name.
        let mut nearby = tops_within(-TOTAL_REACH..=length + total_width + TOTAL_REACH);
        nearby.order_by(|one, other| other.total_cmp(one));
        for top in nearby {
            if (top - TOTAL_CLEARANCE..top + LINE_HEIGHT / 2.0).contains(&y) {
                y = top - TOTAL_CLEARANCE;
            }
        }

        // Above its bar, the name must also clear the bar's own percentage, which is shifted inwards at the ends of the plot.
        let is_above_bar = y - Font::KEY.size() / 2.0 < plot.bar_top(&plot.bars[index]);
        let overhang =
            ((total_width - segment.width) / 2.0).max(total_width - segment.width - room_left.min(room_right));
        let indent = GAP + if is_above_bar { overhang.max(0.0) } else { 0.0 };
        let text = key_labels::fit(report, &hot.key, Font::KEY.columns_in(room - indent).min(MAX_HOT_COLUMNS));
        let width = Font::STRONG_KEY.text_width(&text);
        let x = if is_right { near_edge + indent } else { near_edge - indent - width };
        (text, Rect::new(x, y - LINE_HEIGHT / 2.0, width, LINE_HEIGHT))
    })
}
