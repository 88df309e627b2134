//! Points, rectangles and curves, in CSS pixels from the chart's top left corner.

use alloc::vec::Vec;

/// `(x, y)`.
pub(super) type Point = (f64, f64);

/// An axis-aligned rectangle. `x` and `y` are its top left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub const fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    /// A rectangle rounded to whole pixels, so that its edges are sharp.
    pub fn snapped(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self::new(x.round(), y.round(), width.round(), height.round())
    }

    /// A rectangle around a centre, with its top left corner on a whole pixel.
    pub fn centered((x, y): Point, width: f64, height: f64) -> Self {
        Self::new((x - width / 2.0).round(), (y - height / 2.0).round(), width, height)
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn center_x(self) -> f64 {
        self.x + self.width / 2.0
    }

    pub fn center_y(self) -> f64 {
        self.y + self.height / 2.0
    }

    pub fn center(self) -> Point {
        (self.center_x(), self.center_y())
    }

    /// Moves every edge outwards.
    pub fn outset(self, by: f64) -> Self {
        Self::new(self.x - by, self.y - by, self.width + 2.0 * by, self.height + 2.0 * by)
    }

    /// Moves every edge inwards.
    pub fn inset(self, by: f64) -> Self {
        self.outset(-by)
    }

    /// Rectangles that only touch do not overlap.
    pub fn overlaps(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// The smallest rectangle that contains both.
    pub fn union(self, other: Self) -> Self {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Self::new(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }
}

/// Like [`f64::clamp`], but returns `max` instead of panicking if `min > max`, as happens in very small charts.
pub(super) fn clamp(value: f64, min: f64, max: f64) -> f64 {
    value.max(min).min(max)
}

/// An S-shaped cubic Bézier curve with horizontal tangents at both ends, as a polyline.
pub(super) fn curve(from: Point, to: Point) -> Vec<Point> {
    const SEGMENTS: usize = 40;
    curve_with(SEGMENTS, from, to)
}

/// A [`curve`] with this number of segments.
pub(super) fn curve_with(segments: usize, (x0, y0): Point, (x1, y1): Point) -> Vec<Point> {
    /// The distance from an end to its control point, as a fraction of the curve's width.
    const HANDLE: f64 = 0.46;

    let handle = (x1 - x0) * HANDLE;
    let point = |segment: usize| {
        let t = segment as f64 / segments as f64;
        let s = 1.0 - t;
        let bezier = |p0: f64, p1: f64, p2: f64, p3: f64| {
            s * s * s * p0 + 3.0 * s * s * t * p1 + 3.0 * s * t * t * p2 + t * t * t * p3
        };
        (bezier(x0, x0 + handle, x1 - handle, x1), bezier(y0, y0, y1, y1))
    };
    (0..=segments).map(point).collect()
}
