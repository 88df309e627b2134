//! Single keys in both layouts of the Matrix chart: a dot for a match, and a diamond for a mismatch. Lengths are in CSS pixels.

use super::names::Names;
use crate::{
    chart::{
        geometry::{Point, Rect, clamp},
        marked::{PILL_HEIGHT, Role},
        number,
        pen::Pen,
        placement::{Space, keep_inside},
        scene::Font,
        side::Side,
        state::States,
        theme::Rgb,
    },
    copartition::Cell,
    report::{KeyRow, Report},
};

const MIN_RADIUS: f64 = 2.0;
const MIN_DRAFT_RADIUS: f64 = 3.5;
const MAX_RADIUS: f64 = 4.5;
/// Gives a dot about the area of a diamond.
const DOT_SCALE: f64 = 0.75;
/// From one large mark to the next.
const LARGE_PITCH: f64 = 18.0;
pub(super) const NAME_HEIGHT: f64 = 13.0;
/// For the mark before a name.
pub(super) const NAME_INDENT: f64 = 10.0;
const DIAGONAL_STROKE: f64 = 2.0;
const HALO: f64 = 1.5;
const RING_STROKE: f64 = 2.0;
/// The minimum width and height of the ring around a selected key's cell.
const MIN_RING_SIZE: f64 = 10.0;

fn draw_key(pen: &mut Pen, center: Point, radius: f64, is_match: bool, color: Rgb) {
    if is_match {
        pen.circle(center, radius * DOT_SCALE, color);
    } else {
        pen.diamond(center, radius, color);
    }
}

/// A faint line through the cells from `first` to `last`, in which keys would match.
pub(super) fn draw_diagonal_line(pen: &mut Pen, first: Rect, last: Rect) {
    let stroke = if pen.is_small { 1.0 } else { DIAGONAL_STROKE };
    pen.path([(first.x, first.y), (last.right(), last.bottom())].into(), stroke, pen.theme.on_mid);
}

/// The mark before a text that starts [`NAME_INDENT`] after `x`.
pub(super) fn draw_bullet(pen: &mut Pen, cell: &Cell, (x, y): Point) {
    draw_key(pen, (x + MAX_RADIUS, y), MIN_DRAFT_RADIUS, cell.a == cell.b, cell_color(pen, cell));
}

fn cell_color(pen: &Pen, cell: &Cell) -> Rgb {
    if cell.a == cell.b { pen.theme.on } else { pen.theme.off }
}

/// The box of each of a cell's marks, row by row. In high cells, they leave a label's height between two rows.
fn boxes(pen: &Pen, cell: &Cell, rect: Rect) -> impl Iterator<Item = Rect> + use<> {
    // Marks may exceed a tiny cell.
    let (keys, least) = (cell.keys as u32, if pen.is_small { 2.0 * MIN_RADIUS } else { 2.0 * MAX_RADIUS });
    let most = if pen.is_small { 2.0 * MAX_RADIUS } else { clamp(rect.height - PILL_HEIGHT, NAME_HEIGHT, LARGE_PITCH) };
    let [width, height] = [rect.width, rect.height].map(|length| (length - 2.0).max(least));
    let pitch_with = |rows: u32| (width / f64::from(keys.div_ceil(rows))).min(height / f64::from(rows)).min(most);
    let rows = (1..=keys).fold(1, |best, rows| if pitch_with(rows) > pitch_with(best) { rows } else { best });
    let (columns, pitch, (x, y)) = (keys.div_ceil(rows), pitch_with(rows), rect.center());
    let offset = move |index: u32, count: u32| pitch / 2.0 * (f64::from(2 * index + 1) - f64::from(count));
    let size = pitch.min((2.0 * MAX_RADIUS).max(pitch - 2.0));
    (0..keys).map(move |key| {
        Rect::centered((x + offset(key % columns, columns), y + offset(key / columns, rows)), size, size)
    })
}

/// Draws a mark for each key of a cell. A full cell has one mark and its count, or else is filled.
pub(super) fn draw_countable(pen: &mut Pen, cell: &Cell, rect: Rect) {
    let (color, count) = (cell_color(pen, cell), number::count(cell.keys, &pen.look.labels));
    let radius = boxes(pen, cell, rect).next().map_or(0.0, |mark| mark.width / 2.0);
    let width = NAME_INDENT + Font::STRONG.text_width(&count);
    if radius < MIN_DRAFT_RADIUS && !pen.is_small && width <= rect.width && rect.height >= NAME_HEIGHT {
        let (x, y) = (rect.center_x() - width / 2.0, rect.center_y());
        draw_bullet(pen, cell, (x, y));
        pen.text_left((x + NAME_INDENT, y), Font::STRONG, pen.theme.ink, &count);
    } else if radius < MIN_RADIUS {
        pen.fill_rect(boxes(pen, cell, rect).reduce(Rect::union).unwrap_or(rect), color);
    } else {
        boxes(pen, cell, rect).for_each(|mark| draw_key(pen, mark.center(), radius, cell.a == cell.b, color));
    }
}

/// Rings the selected keys and the draft, and names those that the cells' `names` do not. A key with a partition in only one topic
/// has its whole row or column. `area` is the matrix, and `cell_rect` gives its part for a partition of topic A and one of topic B.
pub(super) fn draw_marked_keys(
    pen: &mut Pen,
    report: &Report,
    states: &States,
    area: Rect,
    names: Option<&[Names]>,
    cell_rect: &dyn Fn(u32, u32) -> Rect,
) {
    let (cells, has_marks) = (&report.alignment.cells, report.has_key_marks() && names.is_none() && !pen.is_small);
    let place = |key: &KeyRow| {
        let [first, last] = [[0, 0], [report.settings.a.partitions - 1, report.settings.b.partitions - 1]];
        let [first, last] = [first, last].map(|[a, b]| cell_rect(key.a.unwrap_or(a), key.b.unwrap_or(b)));
        let rect = first.union(last);
        Rect::centered(rect.center(), rect.width.max(MIN_RING_SIZE), rect.height.max(MIN_RING_SIZE))
    };
    if let Some(key) = states.explained.filter(|key| key.a.and(key.b).is_some() && !pen.is_small) {
        pen.outline(place(key), 1.0, pen.theme.ink);
    }
    for marked in states.marked_keys().into_iter().filter(|marked| marked.role != Role::Typed) {
        let (key, rect) = (marked.key, place(marked.key));
        let cell = cells.iter().find(|cell| (Some(cell.a), Some(cell.b)) == (key.a, key.b));
        let rank =
            report.keys.rows.iter().filter(|row| (row.a, row.b) == (key.a, key.b)).position(|row| row.id == key.id);
        let mark = cell
            .zip(rank)
            .filter(|_| has_marks)
            .and_then(|(cell, rank)| boxes(pen, cell, cell_rect(cell.a, cell.b)).nth(rank));
        let ring = mark
            .filter(|mark| mark.width >= 2.0 * MIN_DRAFT_RADIUS)
            .map_or(rect, |mark| mark.outset(1.0 + RING_STROKE));
        if marked.role == Role::Draft && key.a.and(key.b).is_some() && (pen.is_small || rect.height < PILL_HEIGHT) {
            draw_draft(pen, rect, key.a == key.b, cell.is_some());
        } else {
            pen.outline(ring, RING_STROKE, pen.theme.ink);
        }
        if pen.is_small || names.into_iter().flatten().flat_map(|cell| &cell.keys).any(|(id, _)| *id == key.id) {
            continue;
        }
        // The label takes the nearest place that has no mark, text or partition number.
        let (pill, (x, y), right) = (marked.pill(Side::A, pen.look.width), ring.center(), pen.look.width - 1.0);
        let mut space = Space::new(Rect::new(0.0, area.y, pen.look.width, pen.look.height - area.y));
        space.reserve(Rect { x: 0.0, width: area.x, ..area });
        space.reserve(if cell.is_some() || rect.height < PILL_HEIGHT { ring } else { Rect::default() });
        for cell in cells.iter().take_while(|_| report.has_key_marks()) {
            let rect = cell_rect(cell.a, cell.b);
            let marks = boxes(pen, cell, rect).reduce(Rect::union).filter(|_| has_marks);
            space.reserve(
                marks.map_or(rect, |marks| {
                    marks.union(Rect::centered(rect.center(), 0.0, NAME_HEIGHT.min(rect.height)))
                }),
            );
        }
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
