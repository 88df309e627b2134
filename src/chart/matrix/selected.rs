//! The selected keys and the draft in the Matrix chart. Lengths are in CSS pixels.

use super::{
    layout::Layout,
    marks::{MAX_RADIUS, MIN_DRAFT_RADIUS, draw_key},
};
use crate::{
    chart::{
        geometry::{Rect, clamp},
        marked::{PILL_HEIGHT, Role},
        pen::Pen,
        placement::{Space, keep_inside},
        side::Side,
        state::States,
    },
    report::{KeyRow, Report},
};

const HALO: f64 = 1.5;
const RING_STROKE: f64 = 2.0;
/// The minimum width and height of the ring around a selected key's cell.
const MIN_RING_SIZE: f64 = 10.0;

/// A key's cell. One with a partition in only one topic has its whole row or column.
fn place(key: &KeyRow, report: &Report, layout: &Layout) -> Rect {
    let [first, last] = [[0, 0], [report.settings.a.partitions - 1, report.settings.b.partitions - 1]];
    let [first, last] = [first, last].map(|[a, b]| layout.plane.cell(key.a.unwrap_or(a), key.b.unwrap_or(b)));
    let rect = first.union(last);
    Rect::centered(rect.center(), rect.width.max(MIN_RING_SIZE), rect.height.max(MIN_RING_SIZE))
}

/// Outlines the cell of the key that the why strip follows.
pub(super) fn draw_explained(pen: &mut Pen, report: &Report, states: &States, layout: &Layout) {
    if let Some(key) = states.explained.filter(|key| key.a.and(key.b).is_some() && !pen.is_small) {
        pen.outline(place(key, report, layout), 1.0, pen.theme.ink);
    }
}

/// Rings the selected keys and the draft, and names those that the layout does not.
pub(super) fn draw(pen: &mut Pen, report: &Report, states: &States, layout: &Layout) {
    let (cells, area) = (&report.alignment.cells, layout.plane.area(report));
    for marked in states.marked_keys().into_iter().filter(|marked| marked.role != Role::Typed) {
        let (key, rect) = (marked.key, place(marked.key, report, layout));
        let cell = cells.iter().find(|cell| (Some(cell.a), Some(cell.b)) == (key.a, key.b));
        let mark =
            layout.mark_of(key).filter(|mark| mark.text.is_none() && !pen.is_small && marked.role != Role::Draft);
        let ring = mark.map_or(rect, |mark| mark.bounds().outset(1.0 + RING_STROKE));
        if marked.role == Role::Draft && key.a.and(key.b).is_some() && (pen.is_small || rect.height < PILL_HEIGHT) {
            draw_draft(pen, rect, key.a == key.b, cell.is_some());
        } else {
            pen.outline(ring, RING_STROKE, pen.theme.ink);
        }
        if pen.is_small || layout.names(key) {
            continue;
        }
        // The label takes the nearest place that has no mark, text or partition number.
        let (pill, (x, y), right) = (marked.pill(Side::A, pen.look.width), ring.center(), pen.look.width - 1.0);
        let mut space = Space::new(Rect::new(0.0, area.y, pen.look.width, pen.look.height - area.y));
        space.reserve(Rect { x: 0.0, width: area.x, ..area });
        space.reserve(if cell.is_some() || rect.height < PILL_HEIGHT { ring } else { Rect::default() });
        space.reserve(Rect::new(0.0, pen.look.height - layout.footnotes.height(), right, layout.footnotes.height()));
        layout.marks.iter().take_while(|_| report.has_key_marks()).for_each(|mark| space.reserve(mark.bounds()));
        layout.labels.iter().for_each(|label| space.reserve(label.rect));
        let center = keep_inside(x, pill.width(), if pill.width() < right - area.x { area.x } else { 1.0 }..=right);
        let ys = (0..pen.look.height as u32)
            .map(f64::from)
            .flat_map(|distance| [y.round() - distance, y.round() + distance]);
        let label = space.claim(ys.map(|y| Rect::centered((center, y), pill.width(), PILL_HEIGHT)));
        let label_y = label.map_or(ring.y - PILL_HEIGHT / 2.0, Rect::center_y);
        let (top, bottom) = if label_y < y { (label_y, ring.y) } else { (ring.bottom(), label_y) };
        pen.rect(x.round() - 0.5, top, 1.0, (bottom - top).max(0.0), pen.theme.ink);
        pill.draw(pen, (center, label_y));
    }
}

/// In a cell with other keys, the draft is in the top right corner.
fn draw_draft(pen: &mut Pen, cell: Rect, is_match: bool, has_other_keys: bool) {
    let radius = clamp(cell.width.min(cell.height) / 2.0 - 1.0, MIN_DRAFT_RADIUS, MAX_RADIUS);
    let (x, y) = cell.center();
    let center = if has_other_keys { (x.max(cell.right() - radius), y.min(cell.y + radius)) } else { (x, y) };
    draw_key(pen, center, radius + HALO, is_match, pen.theme.surface);
    draw_key(pen, center, radius, is_match, pen.theme.ink);
}
