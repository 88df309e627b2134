//! Places labels inside a chart and clear of each other. Lengths are in CSS pixels.
//!
//! A label is at its mark, is joined to it by a *leader* line, or is left out.

use alloc::{vec, vec::Vec};
use core::ops::RangeInclusive;

use super::{
    geometry::{Point, Rect, clamp},
    pen::Pen,
    scene::Font,
    theme::Rgb,
};

pub(super) const LINE_HEIGHT: f64 = 14.0;
/// From a bar to the label beside it.
const LEADER_LENGTH: f64 = 8.0;
/// Between a label and its leader, or the next mark.
const PADDING: f64 = 2.0;
/// How far a label may be above the level that it wants.
const MAX_LIFT: f64 = 120.0;
pub(super) const LIFT_STEP: f64 = 3.0;

/// The centre of a label of this length, moved as little as keeps it within `bounds`.
pub(super) fn keep_inside(center: f64, length: f64, bounds: RangeInclusive<f64>) -> f64 {
    clamp(center, bounds.start() + length / 2.0, bounds.end() - length / 2.0)
}

/// An area for labels, and the marks and labels that occupy it.
pub(super) struct Space {
    bounds: Rect,
    taken: Vec<Rect>,
}

/// What a label beside a bar names.
#[derive(Clone, Copy)]
pub(super) struct BarPart {
    pub bar: Rect,
    /// The top of the bar, or of its own label above it.
    pub top: f64,
    /// The y coordinate of the part.
    pub level: f64,
}

/// A label's box, and the leader from it to its mark.
pub(super) struct Callout {
    rect: Rect,
    leader: Vec<Point>,
}

impl Callout {
    pub fn draw(self, pen: &mut Pen, font: Font, color: Rgb, text: &str) {
        pen.text_centered(self.rect.center(), font, color, text);
        pen.path(self.leader, 1.0, color);
    }
}

impl Space {
    pub const fn new(bounds: Rect) -> Self {
        Self { bounds, taken: Vec::new() }
    }

    pub fn taken(&self) -> &[Rect] {
        &self.taken
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Whether it overlaps nothing. It may be out of bounds.
    pub fn is_clear(&self, rect: Rect) -> bool {
        !self.taken.iter().any(|other| other.overlaps(rect))
    }

    /// The box of a one-line label around a point, moved horizontally into the bounds.
    pub fn line_at(&self, (x, y): Point, width: f64) -> Rect {
        let x = keep_inside(x, width, self.bounds.x..=self.bounds.right());
        Rect::new(x - width / 2.0, y - LINE_HEIGHT / 2.0, width, LINE_HEIGHT)
    }

    /// Takes the first of these boxes that is clear and in bounds.
    pub fn claim(&mut self, candidates: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let rect = candidates.into_iter().find(|rect| self.is_free(*rect))?;
        self.reserve(rect);
        Some(rect)
    }

    /// Takes the lowest free place for a label beside a bar or above it, on the side with more room if both are free.
    pub fn claim_beside(&mut self, part: BarPart, width: f64) -> Option<Callout> {
        let roomier = (self.bounds.center_x() - part.bar.center_x()).signum();
        let levels = (0..=(MAX_LIFT / LIFT_STEP) as u32).map(|step| part.level - LIFT_STEP * f64::from(step));
        let mut places = levels.flat_map(|y| [roomier, -roomier].map(|direction| (y.floor() + 0.5, direction)));
        let (callout, boxes) = places.find_map(|(y, direction)| {
            let callout = callout(part, y, direction, width)?;
            let boxes = boxes(&callout);
            boxes.iter().all(|rect| self.is_free(*rect)).then_some((callout, boxes))
        })?;
        self.taken.extend(boxes);
        Some(callout)
    }

    fn is_free(&self, rect: Rect) -> bool {
        const ROUNDING: f64 = 0.01;
        let Rect { x, y, .. } = self.bounds;
        let rect_is_inside = rect.x >= x - ROUNDING
            && rect.y >= y
            && rect.right() <= self.bounds.right() + ROUNDING
            && rect.bottom() <= self.bounds.bottom();
        rect_is_inside && self.is_clear(rect)
    }
}

/// A label at the level `y`, right of a bar if `direction` is 1 and left if it is -1. `None` at the level of the bar's own label.
fn callout(BarPart { bar, top, .. }: BarPart, y: f64, direction: f64, width: f64) -> Option<Callout> {
    let x = |distance: f64| bar.center_x() + direction * distance;
    let (start, end) = if y > bar.y {
        let edge = bar.width / 2.0;
        (edge + LEADER_LENGTH, vec![(x(edge), y)])
    } else if y < top - LINE_HEIGHT / 2.0 {
        (LEADER_LENGTH, vec![(x(0.0), y), (x(0.0), top)])
    } else {
        return None;
    };
    let rect = Rect::new(x(start + width / 2.0) - width / 2.0, y - LINE_HEIGHT / 2.0, width, LINE_HEIGHT);
    Some(Callout { rect, leader: [vec![(x(start - PADDING), y)], end].concat() })
}

/// The room that a label and each segment of its leader need.
fn boxes(Callout { rect, leader }: &Callout) -> Vec<Rect> {
    let at = |(x, y): Point| Rect::new(x, y, 0.0, 0.0);
    let segments = leader.windows(2).map(|ends| at(ends[0]).union(at(ends[1])));
    segments.chain([Rect { x: rect.x - PADDING, width: rect.width + 2.0 * PADDING, ..*rect }]).collect()
}

/// Positions near the `wanted` ones, in the same order, that are at least `pitch` apart and within `bounds`.
///
/// `wanted` must be ascending, and no more than fit. Labels that would collide are centred on their mean.
pub(super) fn spread(wanted: &[f64], pitch: f64, bounds: RangeInclusive<f64>) -> Vec<f64> {
    struct Run {
        len: usize,
        /// The sum of the wanted positions.
        sum: f64,
    }
    let extent = |run: &Run| pitch * (run.len - 1) as f64;
    let start =
        |run: &Run| (run.sum / run.len as f64 - extent(run) / 2.0).min(bounds.end() - extent(run)).max(*bounds.start());
    let mut runs: Vec<Run> = Vec::new();
    for &position in wanted {
        let mut run = Run { len: 1, sum: position };
        while let Some(previous) = runs.pop_if(|previous| start(previous) + extent(previous) + pitch > start(&run)) {
            run = Run { len: previous.len + run.len, sum: previous.sum + run.sum };
        }
        runs.push(run);
    }
    runs.iter().flat_map(|run| (0..run.len).map(move |index| start(run) + pitch * index as f64)).collect()
}

/// The number of labels that [`spread`] can place.
pub(super) fn capacity(pitch: f64, bounds: &RangeInclusive<f64>) -> usize {
    ((bounds.end() - bounds.start()) / pitch + 1.0) as usize
}

#[cfg(test)]
mod tests {
    use super::{BarPart, Rect, Space, spread};

    #[test]
    fn a_name_is_beside_its_bar_or_above_its_neighbours_or_left_out() {
        let bar = Rect::new(100.0, 60.0, 4.0, 40.0);
        let leader = |neighbours_top: f64| {
            let mut space = Space::new(Rect::new(0.0, 0.0, 300.0, 100.0));
            for x in [90.0, 110.0] {
                space.reserve(Rect::new(x, neighbours_top, 4.0, 100.0 - neighbours_top));
            }
            Some(space.claim_beside(BarPart { bar, top: bar.y, level: 70.0 }, 50.0)?.leader)
        };
        assert_eq!(leader(90.0).unwrap(), [(110.0, 70.5), (104.0, 70.5)]);
        assert_eq!(leader(50.0).unwrap(), [(108.0, 40.5), (102.0, 40.5), (102.0, 60.0)]);
        assert_eq!(leader(5.0), None);
    }

    #[test]
    fn only_colliding_labels_move_and_all_stay_in_bounds() {
        assert_eq!(
            spread(&[0.0, 49.0, 51.0, 80.0, 99.0, 100.0], 10.0, 5.0..=100.0),
            [5.0, 45.0, 55.0, 80.0, 90.0, 100.0]
        );
    }
}
