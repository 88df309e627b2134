//! Single keys in both layouts of the Matrix chart: a dot for a match, and a diamond for a mismatch. Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};

use crate::{
    chart::{
        Meaning,
        geometry::{Point, Rect, clamp},
        marked::PILL_HEIGHT,
        number,
        pen::Pen,
        scene::{Anchor, Font},
        theme::Rgb,
    },
    copartition::Cell,
    report::{KeyRow, Report},
    scenario::Measure,
};

const MIN_RADIUS: f64 = 2.0;
pub(super) const MIN_DRAFT_RADIUS: f64 = 3.5;
pub(super) const MAX_RADIUS: f64 = 4.5;
/// Gives a dot the area of a diamond.
const DOT_SCALE: f64 = 0.8;
/// From one large mark to the next.
const LARGE_PITCH: f64 = 18.0;
pub(super) const NAME_HEIGHT: f64 = 13.0;
/// For the mark before a name.
pub(super) const NAME_INDENT: f64 = 10.0;
const DIAGONAL_STROKE: f64 = 2.0;

/// The range of the largest mark by traffic, which may exceed a tiny cell.
const LARGEST_RADIUS: [f64; 2] = [9.0, 22.0];
const SMALL_LARGEST_RADIUS: [f64; 2] = [5.0, 9.0];
/// A lighter key never has the largest mark.
const MIN_LARGEST_SHARE: f64 = 0.25;
/// Between marks of different sizes.
const GAP: f64 = 2.0;

/// The radii of marks whose area follows their share of the traffic.
#[derive(Clone, Copy)]
pub(super) struct Sizes {
    largest_radius: f64,
    largest_share: f64,
}

impl Sizes {
    /// `None` unless the chart measures the traffic of weighted keys.
    pub fn new(report: &Report, largest_radius: f64) -> Option<Self> {
        let Report { alignment, keys, settings, .. } = report;
        (settings.by == Measure::Traffic && report.has_weights() && !keys.has_only_record_counts).then(|| {
            let largest = if report.has_key_marks() {
                keys.rows.first().and_then(|key| key.share).unwrap_or(0.0)
            } else {
                alignment.cells.iter().map(|cell| alignment.share_of(cell, Measure::Traffic)).fold(0.0, f64::max)
            };
            Self { largest_radius, largest_share: largest.max(MIN_LARGEST_SHARE) }
        })
    }

    /// The same with the largest mark that a cell has room for.
    pub fn in_cell(pen: &Pen, report: &Report, cell: Rect) -> Option<Self> {
        let [least, most] = if pen.is_small { SMALL_LARGEST_RADIUS } else { LARGEST_RADIUS };
        Self::new(report, clamp(cell.width.min(cell.height) / 2.0 - 1.0, least, most))
    }

    pub fn radius(self, share: f64) -> f64 {
        let least = clamp(self.largest_radius / 3.0, MIN_RADIUS, MIN_DRAFT_RADIUS);
        (self.largest_radius * (share / self.largest_share).sqrt()).max(least)
    }
}

/// A mark, a text or both.
pub(super) struct KeyMark<'a> {
    /// `None` if it stands for several keys.
    pub key: Option<&'a KeyRow>,
    pub is_match: bool,
    pub center: Point,
    pub shape: Shape,
    pub text: Option<Caption>,
}

#[derive(Clone, Copy)]
pub(super) enum Shape {
    None,
    /// With this radius, like all others.
    Plain(f64),
    /// With this radius, which follows its share.
    Sized(f64),
    /// Too many keys to tell apart, in this width and height.
    Block(f64, f64),
}

pub(super) struct Caption {
    /// From the mark's centre to its start; `None` centres it.
    pub indent: Option<f64>,
    pub font: Font,
    pub color: Rgb,
    pub text: String,
}

impl KeyMark<'_> {
    pub fn bounds(&self) -> Rect {
        let (x, y) = self.center;
        let (width, height) = match self.shape {
            Shape::None => (0.0, 0.0),
            Shape::Plain(radius) | Shape::Sized(radius) => (2.0 * radius, 2.0 * radius),
            Shape::Block(width, height) => (width, height),
        };
        let mark = Rect::new(x - width / 2.0, y - height / 2.0, width, height);
        self.text.as_ref().map_or(mark, |Caption { indent, font, text, .. }| {
            let width = font.text_width(text);
            mark.union(Rect::new(x + indent.unwrap_or(-width / 2.0), y - NAME_HEIGHT / 2.0, width, NAME_HEIGHT))
        })
    }

    pub fn draw(&self, pen: &mut Pen) {
        let (meaning, (x, y)) =
            (if self.is_match { Meaning::MatchingKey } else { Meaning::MismatchedKey }, self.center);
        match self.shape {
            Shape::None => {}
            Shape::Plain(radius) => draw_key(pen, self.center, radius, self.is_match, pen.paint(meaning)),
            Shape::Sized(radius) => {
                pen.paint(Meaning::Area);
                draw_key(pen, self.center, radius, self.is_match, pen.paint(meaning));
            }
            Shape::Block(..) => pen.fill_rect(self.bounds(), pen.paint(meaning)),
        }
        if let Some(Caption { indent, font, color, text }) = &self.text {
            let anchor = if indent.is_some() { Anchor::Start } else { Anchor::Middle };
            pen.text((x + indent.unwrap_or(0.0), y), anchor, *font, *color, text);
        }
    }
}

pub(super) fn draw_key(pen: &mut Pen, center: Point, radius: f64, is_match: bool, color: Rgb) {
    if is_match {
        pen.circle(center, radius * DOT_SCALE, color);
    } else {
        pen.diamond(center, radius, color);
    }
}

/// A faint line through the cells from `first` to `last`, in which keys would match.
pub(super) fn draw_diagonal_line(pen: &mut Pen, first: Rect, last: Rect) {
    let stroke = if pen.is_small { 1.0 } else { DIAGONAL_STROKE };
    pen.path([(first.x, first.y), (last.right(), last.bottom())].into(), stroke, pen.paint(Meaning::Diagonal));
}

/// The listed keys of a cell, heaviest first.
pub(super) fn keys_of<'a>(report: &'a Report, cell: &Cell) -> impl Iterator<Item = &'a KeyRow> + use<'a> {
    let (size, pair) = (report.alignment.group.max(1), [Some(cell.a), Some(cell.b)]);
    report.keys.rows.iter().filter(move |key| [key.a, key.b].map(|partition| Some(partition? / size * size)) == pair)
}

/// A mark for each key of a cell. With equal marks, a full cell has one mark and its count, or else is filled.
pub(super) fn of_cell<'a>(
    pen: &Pen,
    report: &'a Report,
    cell: &Cell,
    rect: Rect,
    sizes: Option<Sizes>,
) -> Vec<KeyMark<'a>> {
    let mark = |key, center, shape| KeyMark { key, is_match: cell.a == cell.b, center, shape, text: None };
    let mut listed = keys_of(report, cell);
    let keys: Vec<_> = (0..cell.keys).map(|_| listed.next()).collect();
    if let Some(sizes) = sizes {
        let radii: Vec<_> = keys.iter().map(|key| sizes.radius(key.and_then(|key| key.share).unwrap_or(0.0))).collect();
        let placed = keys.into_iter().zip(pack(&radii, rect)).zip(&radii);
        return placed.map(|((key, center), radius)| mark(key, center, Shape::Sized(*radius))).collect();
    }
    let (boxes, text): (Vec<_>, _) = (boxes(pen, cell, rect).collect(), number::count(cell.keys, &pen.look.labels));
    let radius = boxes.first().map_or(0.0, |first| first.width / 2.0);
    let width = NAME_INDENT + Font::STRONG.text_width(&text);
    if radius < MIN_DRAFT_RADIUS && !pen.is_small && width <= rect.width && rect.height >= NAME_HEIGHT {
        let text = Caption { indent: Some(NAME_INDENT - MAX_RADIUS), font: Font::STRONG, color: pen.theme.ink, text };
        let center = (rect.center_x() - width / 2.0 + MAX_RADIUS, rect.center_y());
        [KeyMark { text: Some(text), ..mark(None, center, Shape::Plain(MIN_DRAFT_RADIUS)) }].into()
    } else if radius < MIN_RADIUS {
        let block = boxes.into_iter().reduce(Rect::union).unwrap_or(rect);
        [mark(None, block.center(), Shape::Block(block.width, block.height))].into()
    } else {
        keys.into_iter().zip(boxes).map(|(key, place)| mark(key, place.center(), Shape::Plain(radius))).collect()
    }
}

/// The centres of marks with descending radii, in centred rows. Rows that would exceed the cell overlap.
fn pack(radii: &[f64], rect: Rect) -> Vec<Point> {
    let (mut centers, mut top, mut others) = (Vec::new(), 0.0, radii);
    while let Some(&largest) = others.first() {
        let (mut count, mut width) = (1, 2.0 * largest);
        while let Some(next) = others.get(count).filter(|next| width + GAP + 2.0 * *next <= rect.width - GAP) {
            (count, width) = (count + 1, width + GAP + 2.0 * next);
        }
        let mut left = rect.center_x() - width / 2.0;
        for radius in &others[..count] {
            centers.push((left + radius, top + largest));
            left += 2.0 * radius + GAP;
        }
        (top, others) = (top + 2.0 * largest, &others[count..]);
    }
    let squeeze = (rect.height / top).min(1.0);
    centers.into_iter().map(|(x, y)| (x, rect.center_y() + (y - top / 2.0) * squeeze)).collect()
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
