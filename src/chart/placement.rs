//! Places labels inside a chart and clear of each other. Lengths are in CSS pixels.

use alloc::vec::Vec;
use core::ops::RangeInclusive;

use super::geometry::{Point, Rect, clamp};

pub(super) const LINE_HEIGHT: f64 = 14.0;

/// The centre of a label of this length, moved as little as keeps it within `bounds`.
pub(super) fn keep_inside(center: f64, length: f64, bounds: RangeInclusive<f64>) -> f64 {
    clamp(center, bounds.start() + length / 2.0, bounds.end() - length / 2.0)
}

/// An area for labels, and the marks and labels that occupy it.
pub(super) struct Space {
    bounds: Rect,
    taken: Vec<Rect>,
}

impl Space {
    pub const fn new(bounds: Rect) -> Self {
        Self { bounds, taken: Vec::new() }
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
    use super::spread;

    #[test]
    fn only_colliding_labels_move_and_all_stay_in_bounds() {
        assert_eq!(
            spread(&[0.0, 49.0, 51.0, 80.0, 99.0, 100.0], 10.0, 5.0..=100.0),
            [5.0, 45.0, 55.0, 80.0, 90.0, 100.0]
        );
    }
}
