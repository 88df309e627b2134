//! The slots that keys had in the previous report, as labelled outlines. Lengths are in CSS pixels.

use alloc::{string::ToString, vec::Vec};

use super::layout::Plot;
use crate::{
    chart::{geometry::Rect, pen::Pen, scene::Font},
    report::{RedisRow, Report},
    text::labels::fill,
};

const SIZE: f64 = 12.0;

/// Outlines the former slot of each key whose pattern has changed. A literal key never changes its slot.
pub(super) fn draw(pen: &mut Pen, plot: &Plot, report: &Report) {
    let Some(previous) = pen.look.ghost_report() else { return };
    if report.settings.literal_keys || previous.settings.literal_keys {
        return;
    }
    for (place, row) in plot.key_rows() {
        let Some(old_row) = same_key(row, previous) else { continue };
        let y = place.rect.center_y();
        let mut markers = row.other_slots.clone();
        markers.extend(row.keys.iter().map(|key| key.slot));
        // The slots with hash tags toggled already have a marker.
        let mut old_slots: Vec<_> = old_row.keys.iter().map(|key| key.slot).collect();
        old_slots.retain(|slot| plot.axis.is_visible(*slot) && !markers.contains(slot));
        old_slots.dedup();
        markers.extend(&old_slots);
        for slot in old_slots {
            let (x, text) = (plot.axis.x(slot), fill(pen.look.labels.was(), &slot.to_string()));
            pen.ghost_outline(Rect::centered((x, y), SIZE, SIZE));
            let label = Rect::new(x + SIZE, y - SIZE / 2.0, Font::LABEL.text_width(&text), SIZE);
            let covers_marker = markers.iter().any(|other| *other > slot && plot.axis.x(*other) < label.right() + SIZE);
            if label.right() <= plot.axis.right && !covers_marker {
                pen.fill_rect(label, pen.theme.surface);
                pen.text_left((label.x, y), Font::LABEL, pen.theme.ink2, &text);
            }
        }
    }
}

/// Finds a row by its key, since ids differ between reports; `None` if several keys have its label.
fn same_key<'a>(row: &RedisRow, previous: &'a Report) -> Option<&'a RedisRow> {
    let mut matches = previous.redis.rows.iter().filter(|old| old.key == row.key);
    matches.next().filter(|_| matches.next().is_none())
}
