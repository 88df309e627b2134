//! A backend-independent display list.
//!
//! Charts append marks to a [`Scene`] in CSS pixels, and [`render`] replays them on a plotters backend. Chart code is therefore compiled
//! once, not per backend. Text is never measured: it has fixed anchors and estimated widths.

use alloc::{string::String, vec::Vec};

use core::convert::Infallible;

use plotters_backend::{
    BackendColor, BackendCoord, BackendStyle, BackendTextStyle, DrawingErrorKind, FontFamily, FontStyle,
    text_anchor::{HPos, Pos, VPos},
};

use super::{
    geometry::{Point, Rect},
    surface::{Heat, Surface},
    theme::Rgb,
};
use crate::text::shorten::columns;

/// The number of backend units per CSS pixel. Backend coordinates are integers, and 1/8 pixel is precise enough for every stroke.
pub const UNIT: f64 = 8.0;
/// Plotters' SVG backend divides font sizes by this, so they are multiplied by it first.
pub(super) const TEXT_SCALE: f64 = 1.24;

/// A drawing primitive, in CSS pixels. Shapes are filled.
#[derive(PartialEq)]
pub(super) enum Mark {
    Rect {
        rect: Rect,
        color: Rgb,
    },
    /// A rectangle that is filled with dashes from left to right.
    Dashes {
        rect: Rect,
        dash: Dash,
        color: Rgb,
    },
    /// A polyline, `stroke` pixels wide.
    Path {
        points: Vec<Point>,
        stroke: f64,
        color: Rgb,
    },
    Polygon {
        points: Vec<Point>,
        color: Rgb,
        opacity: f64,
    },
    Circle {
        center: Point,
        radius: f64,
        color: Rgb,
    },
    /// One line of text. `position` is on its baseline.
    Text {
        position: Point,
        anchor: Anchor,
        font: Font,
        color: Rgb,
        text: String,
    },
    /// A heat map, as one bitmap.
    Heat(Heat),
}

/// A dash pattern, in CSS pixels.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Dash {
    pub length: f64,
    pub gap: f64,
}

/// The horizontal alignment of a text, like SVG's `text-anchor`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Anchor {
    Start,
    Middle,
    End,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Font {
    size: u8,
    is_bold: bool,
    is_monospace: bool,
}

impl Font {
    /// The default, for labels and tick values.
    pub const LABEL: Self = Self { size: 12, is_bold: false, is_monospace: false };
    pub const STRONG: Self = Self { is_bold: true, ..Self::LABEL };
    pub const MEDIUM: Self = Self { size: 13, ..Self::STRONG };
    /// For partition numbers.
    pub const NUMBER: Self = Self { size: 15, ..Self::STRONG };
    pub const LARGE: Self = Self { size: 16, ..Self::STRONG };
    /// For record keys.
    pub const KEY: Self = Self { is_monospace: true, ..Self::LABEL };
    pub const STRONG_KEY: Self = Self { is_bold: true, ..Self::KEY };
    pub const LARGE_KEY: Self = Self { size: 15, ..Self::KEY };

    pub const fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    /// The font size in CSS pixels.
    pub fn size(self) -> f64 {
        self.size.into()
    }

    /// The width of this many characters in CSS pixels. It is exact for monospace fonts, and otherwise allows for wide system fonts.
    pub fn width(self, columns: usize) -> f64 {
        let ems_per_column = match self {
            Self { is_monospace: true, .. } => 0.602,
            Self { is_bold: true, .. } => 0.7,
            _ => 0.64,
        };
        columns as f64 * ems_per_column * self.size()
    }

    /// The [`width`](Self::width) of a text.
    pub fn text_width(self, text: &str) -> f64 {
        self.width(columns(text))
    }

    /// The width of lowercase words, which are narrower than [`width`](Self::width) allows for.
    pub fn words_width(self, text: &str) -> f64 {
        const LOWERCASE_FACTOR: f64 = 0.85;
        self.text_width(text) * LOWERCASE_FACTOR
    }

    /// Whether lowercase words fit in a width.
    pub fn words_fit(self, text: &str, width: f64) -> bool {
        self.words_width(text) <= width
    }

    /// The number of characters that fit in a width.
    pub fn columns_in(self, width: f64) -> usize {
        (width / self.width(1)) as usize
    }
}

/// A chart's marks, from back to front.
#[derive(Default)]
pub(super) struct Scene {
    pub marks: Vec<Mark>,
}

/// Renders every mark on a backend.
pub(super) fn render<DB: Surface>(scene: &Scene, backend: &mut DB) -> Result<(), DrawingErrorKind<DB::ErrorType>> {
    backend.ensure_prepared()?;
    for mark in &scene.marks {
        match mark {
            &Mark::Rect { rect, color } => {
                let (from, to) = corners(rect);
                backend.draw_rect(from, to, &ShapeStyle::fill(color, 1.0), true)?;
            }
            &Mark::Dashes { rect, dash, color } => {
                let (from, to) = corners(rect);
                backend.dashes(from, to, [dash.length, dash.gap].map(to_units), backend_color(color, 1.0))?;
            }
            Mark::Path { points, stroke, color } => {
                let style = ShapeStyle { width: to_units(*stroke) as u32, ..ShapeStyle::fill(*color, 1.0) };
                backend.draw_path(points.iter().copied().map(to_coord), &style)?;
            }
            Mark::Polygon { points, color, opacity } => {
                backend.fill_polygon(points.iter().copied().map(to_coord), &ShapeStyle::fill(*color, *opacity))?;
            }
            &Mark::Circle { center, radius, color } => {
                backend.draw_circle(to_coord(center), to_units(radius) as u32, &ShapeStyle::fill(color, 1.0), true)?;
            }
            &Mark::Text { position, anchor, font, color, ref text } => {
                backend.draw_text(text, &TextStyle { font, anchor, color }, to_coord(position))?;
            }
            Mark::Heat(heat) => backend.heat(heat)?,
        }
    }
    Ok(())
}

pub(super) struct ShapeStyle {
    pub color: BackendColor,
    /// The stroke width in backend units.
    pub width: u32,
}

impl ShapeStyle {
    fn fill(color: Rgb, opacity: f64) -> Self {
        Self { color: backend_color(color, opacity), width: 0 }
    }
}

impl BackendStyle for ShapeStyle {
    fn color(&self) -> BackendColor {
        self.color
    }

    fn stroke_width(&self) -> u32 {
        self.width
    }
}

struct TextStyle {
    font: Font,
    anchor: Anchor,
    color: Rgb,
}

impl BackendTextStyle for TextStyle {
    type FontError = Infallible;

    fn color(&self) -> BackendColor {
        backend_color(self.color, 1.0)
    }

    fn size(&self) -> f64 {
        self.font.size() * UNIT * TEXT_SCALE
    }

    fn anchor(&self) -> Pos {
        let h_pos = match self.anchor {
            Anchor::Start => HPos::Left,
            Anchor::Middle => HPos::Center,
            Anchor::End => HPos::Right,
        };
        Pos::new(h_pos, VPos::Center)
    }

    fn style(&self) -> FontStyle {
        if self.font.is_bold { FontStyle::Bold } else { FontStyle::Normal }
    }

    fn family(&self) -> FontFamily<'_> {
        if self.font.is_monospace { FontFamily::Monospace } else { FontFamily::SansSerif }
    }

    /// Unused: charts never measure text.
    fn layout_box(&self, _: &str) -> Result<((i32, i32), (i32, i32)), Self::FontError> {
        Ok(((0, 0), (0, 0)))
    }

    /// Unused: the backends render text themselves.
    fn draw<E, DrawFunc: FnMut(i32, i32, BackendColor) -> Result<(), E>>(
        &self,
        _: &str,
        _: BackendCoord,
        _: DrawFunc,
    ) -> Result<Result<(), E>, Self::FontError> {
        Ok(Ok(()))
    }
}

fn backend_color(color: Rgb, alpha: f64) -> BackendColor {
    let [red, green, blue] = color.bytes();
    BackendColor { alpha, rgb: (red, green, blue) }
}

/// The top left and bottom right corners.
fn corners(rect: Rect) -> (BackendCoord, BackendCoord) {
    (to_coord((rect.x, rect.y)), to_coord((rect.right(), rect.bottom())))
}

fn to_coord((x, y): Point) -> BackendCoord {
    (to_units(x), to_units(y))
}

/// Converts CSS pixels to the nearest whole number of backend units.
pub(super) fn to_units(pixels: f64) -> i32 {
    fast_round(pixels * UNIT) as i32
}

/// Rounds CSS pixels to a whole backend unit, so that positions that differ only by floating-point error become equal.
pub(super) fn snap_to_unit(pixels: f64) -> f64 {
    f64::from(to_units(pixels)) / UNIT
}

/// [`f64::round`] without the library call that it needs in WebAssembly. Every mark rounds several coordinates.
pub(super) fn fast_round(number: f64) -> f64 {
    // Adding exactly 0.5 would round the largest number below 0.5 up to 1.
    (number + 0.5_f64.next_down().copysign(number)).trunc()
}
