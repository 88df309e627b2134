//! Single keys in both layouts of the Matrix chart: a dot for a match, and a diamond for a mismatch. Lengths are in CSS pixels.

use crate::{
    chart::{
        geometry::{Point, Rect, clamp},
        marked::{MarkedKey, PILL_HEIGHT, Role},
        number,
        pen::Pen,
        placement::Space,
        scene::Font,
        side::Side,
        state::States,
        theme::Rgb,
    },
    copartition::Cell,
    report::Report,
};

const MIN_RADIUS: f64 = 2.0;
const MIN_DRAFT_RADIUS: f64 = 3.5;
const MAX_RADIUS: f64 = 4.5;
/// Gives a dot about the area of a diamond.
const DOT_SCALE: f64 = 0.75;
/// More marks than this cannot be counted at a glance.
const MAX_COUNTABLE: u32 = 6;
pub(super) const NAME_HEIGHT: f64 = 13.0;
/// For the mark before a name.
pub(super) const NAME_INDENT: f64 = 10.0;
const DIAGONAL_STROKE: f64 = 2.0;
const HALO: f64 = 1.5;
const RING_STROKE: f64 = 2.0;
/// The minimum width and height of the ring around a selected key's cell.
const MIN_RING_SIZE: f64 = 10.0;
/// Between a cell and its pill.
const PILL_GAP: f64 = 2.0;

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

/// Draws a mark for each key of a cell. A full cell has one mark and its count, or else is filled.
pub(super) fn draw_countable(pen: &mut Pen, cell: &Cell, rect: Rect) {
    let (keys, color) = (cell.keys as u32, cell_color(pen, cell));
    // Marks may exceed a tiny cell.
    let least = if pen.is_small { 2.0 * MIN_RADIUS } else { 2.0 * MAX_RADIUS };
    let inner = Rect { width: (rect.width - 2.0).max(least), height: (rect.height - 2.0).max(least), ..rect };
    let radius_with = |rows: u32| {
        (inner.width / f64::from(keys.div_ceil(rows))).min(inner.height / f64::from(rows)).min(2.0 * MAX_RADIUS) / 2.0
    };
    let rows = (1..=keys).fold(1, |best, rows| if radius_with(rows) > radius_with(best) { rows } else { best });
    let (columns, radius) = (keys.div_ceil(rows), radius_with(rows));
    let count = number::count(keys, &pen.look.labels);
    let width = NAME_INDENT + Font::STRONG.text_width(&count);
    let is_full = radius < MIN_DRAFT_RADIUS || keys > MAX_COUNTABLE;
    if is_full && !pen.is_small && width <= rect.width && rect.height >= NAME_HEIGHT {
        let (x, y) = (rect.center_x() - width / 2.0, rect.center_y());
        draw_bullet(pen, cell, (x, y));
        return pen.text_left((x + NAME_INDENT, y), Font::STRONG, pen.theme.ink, &count);
    }
    if radius < MIN_RADIUS {
        return pen.fill_rect(Rect::centered(rect.center(), inner.width, inner.height), color);
    }
    let offset = |index: u32, count: u32| radius * (f64::from(2 * index + 1) - f64::from(count));
    for key in 0..keys {
        let center = (rect.center_x() + offset(key % columns, columns), rect.center_y() + offset(key / columns, rows));
        draw_key(pen, center, radius, cell.a == cell.b, color);
    }
}

/// Marks the cells of the selected keys and the draft. A key with a partition in only one topic has its whole row or column.
///
/// `area` is the matrix, and `cell_rect` gives the part of it for a partition of topic A and one of topic B.
pub(super) fn draw_marked_keys(
    pen: &mut Pen,
    report: &Report,
    states: &States,
    area: Rect,
    cell_rect: &dyn Fn(u32, u32) -> Rect,
) {
    if let Some((a, b)) = states.explained.and_then(|key| key.a.zip(key.b)).filter(|_| !pen.is_small) {
        let cell = cell_rect(a, b);
        let ring = Rect::centered(cell.center(), cell.width.max(MIN_RING_SIZE), cell.height.max(MIN_RING_SIZE));
        pen.outline(ring, 1.0, pen.theme.ink);
    }
    for marked in states.marked_keys().into_iter().filter(|marked| marked.role != Role::Typed) {
        let (a, b) = (marked.key.a, marked.key.b);
        let rect = match (a, b) {
            (Some(a), Some(b)) => cell_rect(a, b),
            (Some(a), None) => Rect { x: area.x, width: area.width, ..cell_rect(a, 0) },
            (None, Some(b)) => Rect { y: area.y, height: area.height, ..cell_rect(0, b) },
            (None, None) => area,
        };
        let keys_in_cell = report
            .alignment
            .cells
            .iter()
            .find(|cell| (Some(cell.a), Some(cell.b)) == (a, b))
            .map_or(0, |cell| cell.keys);
        let ring = Rect::centered(rect.center(), rect.width.max(MIN_RING_SIZE), rect.height.max(MIN_RING_SIZE));
        let is_draft_in_cell = marked.role == Role::Draft && a.and(b).is_some();
        if is_draft_in_cell && (pen.is_small || rect.height < PILL_HEIGHT) {
            draw_draft(pen, rect, a == b, keys_in_cell > 0);
        } else {
            pen.outline(ring, RING_STROKE, pen.theme.ink);
        }
        if !pen.is_small && (marked.role == Role::Draft || !report.has_key_marks()) {
            let mut space = Space::new(Rect { x: 0.0, width: pen.look.width, ..area });
            for cell in report.alignment.cells.iter().take(if report.mapping.has_few_keys { usize::MAX } else { 0 }) {
                space.reserve(cell_rect(cell.a, cell.b));
            }
            draw_pill(pen, marked, ring, keys_in_cell > u64::from(marked.role != Role::Draft), &mut space);
        }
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

/// A pill is inside its cell if it hides nothing there. Otherwise it is next to it: in free `space`, or else towards the chart's middle.
fn draw_pill(pen: &mut Pen, marked: MarkedKey, cell: Rect, has_other_keys: bool, space: &mut Space) {
    let pill = marked.pill(Side::A, pen.look.width);
    let (x, y) = cell.center();
    if !has_other_keys && cell.height >= PILL_HEIGHT && cell.width >= pill.width() {
        return pill.draw(pen, (x, y));
    }
    if cell.height >= 3.0 * PILL_HEIGHT && !marked.report.has_key_marks() {
        return pill.draw(pen, (x, y - PILL_HEIGHT));
    }
    let dx = f64::midpoint(cell.width, pill.width()) + PILL_GAP;
    let dy = (f64::midpoint(cell.height, PILL_HEIGHT) + PILL_GAP).copysign(pen.look.height / 2.0 - cell.y);
    let centers = [(x, y + dy), (x + dx, y), (x - dx, y), (x, y - dy)];
    let free = space.claim(centers.map(|center| Rect::centered(center, pill.width(), PILL_HEIGHT)));
    pill.draw(pen, free.map_or(centers[0], Rect::center));
}
