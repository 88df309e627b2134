//! Writes the name of each line of the Plan chart in the nearest free space. Lengths are in CSS pixels.

use alloc::vec::Vec;

use crate::chart::{
    geometry::{Point, Rect, clamp},
    pen::Pen,
    scene::Font,
    theme::Rgb,
};

const HEIGHT: f64 = 14.0;
/// Between a name and any mark.
const GAP: f64 = 4.0;
/// The number of horizontal positions that are tried.
const POSITIONS: u32 = 24;
/// A name that is further than this from its line gets a leader line.
const MAX_UNLINKED_DISTANCE: f64 = 6.0;
const LEADER_DOT_RADIUS: f64 = 2.0;
/// Added to a position's distance from its line for each line or name that it covers.
const OVERLAP_COST: f64 = 10_000.0;
/// The same for a vertical marker, which stays readable with a gap.
const MARKER_COST: f64 = 60.0;
const WRONG_SIDE_COST: f64 = 200.0;

/// The side of its line on which a name is least likely to be taken for another line's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Above,
    Below,
}

/// The marks that names avoid. The points of each line are in ascending order of x.
pub(super) struct Names<'a> {
    pub area: Rect,
    /// The upper and lower edge of each band. Both edges of a line are that line.
    pub bands: Vec<[&'a [Point]; 2]>,
    pub marker_xs: Vec<f64>,
    /// The names and leader lines drawn so far.
    pub placed: Vec<Rect>,
}

impl Names<'_> {
    pub fn draw(&mut self, pen: &mut Pen, line: &[Point], side: Side, color: Rgb, name: &str) {
        let Some(rect) = self.place(line, side, Font::STRONG.text_width(name)) else { return };
        let leader = leader(rect, line);
        pen.fill_rect(rect, pen.theme.surface);
        pen.text_centered(rect.center(), Font::STRONG, color, name);
        if leader.height > MAX_UNLINKED_DISTANCE {
            pen.fill_rect(leader, color);
            pen.circle((leader.center_x(), y_at(line, leader.x)), LEADER_DOT_RADIUS, color);
        }
        self.placed.extend([rect, leader]);
    }

    /// The best position just above or below a mark, preferring the right; `None` if other names leave no room for it.
    fn place(&self, line: &[Point], side: Side, width: f64) -> Option<Rect> {
        let area = self.area;
        let slack = area.width - width - GAP;
        if slack < 0.0 {
            return None;
        }
        let mut candidates = Vec::new();
        for step in 0..POSITIONS {
            let x = area.right() - width - slack * f64::from(step) / f64::from(POSITIONS - 1);
            let (left, right) = (x - GAP, x + width + GAP);
            let bands =
                self.bands.iter().map(|[upper, lower]| bounds(upper, left, right).union(bounds(lower, left, right)));
            let marks: Vec<_> = bands.chain(self.placed.iter().copied()).collect();
            let markers = self.marker_xs.iter().filter(|x| (left..right).contains(x)).count();
            for y in marks.iter().flat_map(|mark| [mark.y - GAP - HEIGHT, mark.bottom() + GAP]) {
                let rect = Rect::new(x, clamp(y, area.y - GAP, area.bottom() - HEIGHT), width, HEIGHT);
                if self.placed.iter().any(|name| name.overlaps(rect)) {
                    continue;
                }
                let leader = leader(rect, line);
                let covered = marks.iter().filter(|mark| mark.overlaps(rect)).count()
                    + self.placed.iter().filter(|name| name.overlaps(leader)).count();
                let is_wrong_side = (leader.y > rect.y) != (side == Side::Above);
                let cost = leader.height + WRONG_SIDE_COST * f64::from(is_wrong_side);
                candidates.push((cost + OVERLAP_COST * covered as f64 + MARKER_COST * markers as f64, rect));
            }
        }
        candidates.into_iter().min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, rect)| rect)
    }
}

/// The vertical line from the middle of a name to its line.
fn leader(name: Rect, line: &[Point]) -> Rect {
    let x = name.center_x().round();
    let end = y_at(line, x);
    let start = clamp(end, name.y, name.bottom());
    Rect::new(x, start.min(end), 1.0, (end - start).abs())
}

/// A line is taken to be level beyond its ends.
fn y_at(line: &[Point], x: f64) -> f64 {
    let (before, after) = line.split_at(line.partition_point(|point| point.0 < x));
    match (before.last(), after.first()) {
        (Some((x0, y0)), Some((x1, y1))) => y0 + (y1 - y0) * (x - x0) / (x1 - x0),
        (last, first) => last.or(first).map_or(0.0, |point| point.1),
    }
}

/// The bounding box of the part of a line from `left` to `right`.
fn bounds(line: &[Point], left: f64, right: f64) -> Rect {
    let at = |x, y| Rect::new(x, y, 0.0, 0.0);
    let ends = at(left, y_at(line, left)).union(at(right, y_at(line, right)));
    line.iter().filter(|(x, _)| (left..right).contains(x)).fold(ends, |all, &(x, y)| all.union(at(x, y)))
}
