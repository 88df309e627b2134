//! Cartesian plots built with plotters' chart API.
//!
//! That API is generic. It is instantiated only once, which keeps the WebAssembly module small: for one axis type, and for a backend that
//! appends to the chart's list of marks, the *scene*.
//!
//! Plotters' coordinates are integers, so it works in *backend units*, of which a CSS pixel has [`UNIT`].

use alloc::{string::String, vec::Vec};
use core::{convert::Infallible, ops::Range};

use plotters::{
    chart::{ChartBuilder, ChartContext},
    coord::{
        cartesian::Cartesian2d,
        ranged1d::{KeyPointHint, NoDefaultFormatting, Ranged, ValueFormatter},
    },
    drawing::IntoDrawingArea,
    element::{PathElement, Polygon},
    style::{Color, RGBColor, ShapeStyle},
};
use plotters_backend::{
    BackendColor, BackendCoord, BackendStyle, BackendTextStyle, DrawingBackend, DrawingErrorKind, text_anchor::HPos,
};

use super::{
    geometry::{Point, Rect, clamp},
    pen::Pen,
    scene::{Font, UNIT, to_units},
    theme::Rgb,
};

// Lengths are in CSS pixels.
const MARGIN_LEFT: f64 = 52.0;
const MARGIN_RIGHT: f64 = 12.0;
const MARGIN_TOP: f64 = 24.0;
const MARGIN_BOTTOM: f64 = 40.0;
const MIN_X_TICK_SPACING: f64 = 48.0;
const MIN_Y_TICK_SPACING: f64 = 28.0;
const TICK_SIZE: f64 = 3.0;
/// From the top of an x tick label, where plotters anchors it, to its middle.
const X_LABEL_OFFSET: f64 = 7.0;
/// From the x axis to the middle of its title.
const X_TITLE_OFFSET: f64 = 30.0;
const NO_STROKE: f64 = 0.0;
/// Lets the grid show through area series.
const AREA_OPACITY: f64 = 0.2;

/// A linear axis with ticks at multiples of 1, 2 or 5. Plotters' own `f64` axis calls the platform's `powf`, so its output could
/// differ between the CLI and the browser.
#[derive(Clone, Copy)]
pub(super) struct Axis<'a> {
    pub from: f64,
    pub to: f64,
    /// The smallest distance between ticks, a power of ten; `None` for an axis without ticks.
    pub min_tick_step: Option<f64>,
    /// Formats a tick value.
    pub label: &'a dyn Fn(f64) -> String,
}

impl Ranged for Axis<'_> {
    type FormatOption = NoDefaultFormatting;
    type ValueType = f64;

    fn map(&self, value: &f64, (start, end): (i32, i32)) -> i32 {
        start + (f64::from(end - start) * clamp((value - self.from) / (self.to - self.from), 0.0, 1.0)) as i32
    }

    fn key_points<Hint: KeyPointHint>(&self, hint: Hint) -> Vec<f64> {
        self.ticks(hint.max_num_points())
    }

    fn range(&self) -> Range<f64> {
        self.from..self.to
    }
}

impl Axis<'_> {
    /// Up to `max + 1` tick values. The step is the minimum times 1, 2, 5, 10, 20 and so on.
    fn ticks(&self, max: usize) -> Vec<f64> {
        let Some(mut step) = self.min_tick_step else { return Vec::new() };
        if max == 0 {
            return Vec::new();
        }
        let mut factors = [2.0, 2.5, 2.0].iter().cycle();
        while step * (max as f64) < self.to - self.from {
            step *= factors.next().unwrap_or(&2.0);
        }
        let ticks = (0..=max).map(|tick| ((self.from / step).ceil() + tick as f64) * step);
        ticks.take_while(|tick| *tick <= self.to).collect()
    }
}

impl ValueFormatter<f64> for Axis<'_> {
    fn format_ext(&self, value: &f64) -> String {
        (self.label)(*value)
    }
}

/// A data series, in axis units.
pub(super) enum Series {
    /// A line, `stroke` CSS pixels wide.
    Line { points: Vec<Point>, stroke: f64, color: Rgb },
    /// A translucent polygon.
    Area { points: Vec<Point>, color: Rgb },
}

/// The coordinate system of a rendered plot, for annotations and hit areas.
pub(super) struct Plot<'a>(Cartesian2d<Axis<'a>, Axis<'a>>);

impl<'a> Plot<'a> {
    /// Draws the grid, the tick labels and the series over the whole figure. `None` if the figure is too small.
    pub fn draw(pen: &mut Pen, x: Axis<'a>, y: Axis<'a>, series: Vec<Series>) -> Option<Self> {
        Self::draw_below(pen, 0.0, x, y, series)
    }

    /// Like [`draw`](Self::draw), with a free band of this height above the plot.
    pub fn draw_below(pen: &mut Pen, band: f64, x: Axis<'a>, y: Axis<'a>, series: Vec<Series>) -> Option<Self> {
        let (theme, top) = (pen.theme, MARGIN_TOP + band);
        let (width, height) = (pen.look.width - MARGIN_LEFT - MARGIN_RIGHT, pen.look.height - top - MARGIN_BOTTOM);
        if width < 1.0 || height < 1.0 {
            return None;
        }
        let area = Recorder(pen).into_drawing_area();
        let mut chart: ChartContext<_, _> = ChartBuilder::on(&area)
            .margin_top(to_units(top))
            .margin_right(to_units(MARGIN_RIGHT))
            .x_label_area_size(to_units(MARGIN_BOTTOM))
            .y_label_area_size(to_units(MARGIN_LEFT))
            .build_cartesian_2d(x, y)
            .ok()?;
        chart
            .configure_mesh()
            .disable_x_mesh()
            .max_light_lines(0)
            .x_labels((width / MIN_X_TICK_SPACING) as usize)
            .y_labels((height / MIN_Y_TICK_SPACING) as usize)
            .set_all_tick_mark_size(to_units(TICK_SIZE))
            .bold_line_style(style(theme.line, 1.0))
            .axis_style(style(theme.edge, 1.0))
            .draw()
            .ok()?;
        for series in series {
            match series {
                Series::Line { points, stroke, color } => {
                    chart.draw_series([PathElement::new(points, style(color, stroke))])
                }
                Series::Area { points, color } => chart.draw_series([Polygon::new(points, style(color, NO_STROKE))]),
            }
            .ok()?;
        }
        Some(Self(chart.as_coord_spec().clone()))
    }

    /// The position of a data point in CSS pixels, clamped to the plotting area.
    pub fn at(&self, x: f64, y: f64) -> Point {
        to_pixels(plotters::coord::CoordTranslate::translate(&self.0, &(x, y)))
    }

    /// The plotting area, without the margins.
    pub fn area(&self) -> Rect {
        // `at` clamps these extremes to the corners.
        let ((left, top), (right, bottom)) = (self.at(f64::MIN, f64::MAX), self.at(f64::MAX, f64::MIN));
        Rect::new(left, top, right - left, bottom - top)
    }

    pub fn x_title(&self, pen: &mut Pen, title: &str) {
        let area = self.area();
        pen.text_centered((area.center_x(), area.bottom() + X_TITLE_OFFSET), Font::LABEL, pen.theme.ink3, title);
    }
}

fn style(color: Rgb, width: f64) -> ShapeStyle {
    let [red, green, blue] = color.bytes();
    Color::stroke_width(&RGBColor(red, green, blue), to_units(width) as u32)
}

fn to_pixels((x, y): BackendCoord) -> Point {
    (f64::from(x) / UNIT, f64::from(y) / UNIT)
}

/// A plotters backend that writes into the scene.
struct Recorder<'a, 'b>(&'a mut Pen<'b>);

type DrawResult<T = ()> = Result<T, DrawingErrorKind<Infallible>>;

impl Recorder<'_, '_> {
    #[expect(clippy::float_cmp, reason = "the points are whole backend units")]
    fn stroke(&mut self, points: Vec<Point>, width: u32, color: BackendColor) {
        let (width, color) = (f64::from(width) / UNIT, Rgb::new(color.rgb.into()));
        match points[..] {
            // Rectangles snap to device pixels, which keeps the grid sharp.
            [(x0, y0), (x1, y1)] if x0 == x1 || y0 == y1 => {
                let (rect_width, rect_height) = ((x1 - x0).abs().max(width), (y1 - y0).abs().max(width));
                self.0.rect(x0.min(x1).round(), y0.min(y1).round(), rect_width, rect_height, color);
            }
            _ => self.0.path(points, width, color),
        }
    }
}

impl DrawingBackend for Recorder<'_, '_> {
    type ErrorType = Infallible;

    fn get_size(&self) -> (u32, u32) {
        (to_units(self.0.look.width) as u32, to_units(self.0.look.height) as u32)
    }

    fn ensure_prepared(&mut self) -> DrawResult {
        Ok(())
    }

    fn present(&mut self) -> DrawResult {
        Ok(())
    }

    fn draw_pixel(&mut self, point: BackendCoord, color: BackendColor) -> DrawResult {
        self.draw_line(point, point, &color)
    }

    fn draw_line<S: BackendStyle>(&mut self, from: BackendCoord, to: BackendCoord, style: &S) -> DrawResult {
        self.stroke([to_pixels(from), to_pixels(to)].into(), style.stroke_width(), style.color());
        Ok(())
    }

    fn draw_path<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(&mut self, path: I, style: &S) -> DrawResult {
        self.stroke(path.into_iter().map(to_pixels).collect(), style.stroke_width(), style.color());
        Ok(())
    }

    fn fill_polygon<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        corners: I,
        style: &S,
    ) -> DrawResult {
        self.0.polygon(corners.into_iter().map(to_pixels).collect(), Rgb::new(style.color().rgb.into()), AREA_OPACITY);
        Ok(())
    }

    /// Plotters draws only tick labels here: to the left of the y axis, or below the x axis.
    fn draw_text<S: BackendTextStyle>(&mut self, text: &str, style: &S, position: BackendCoord) -> DrawResult {
        let ((x, y), color) = (to_pixels(position), self.0.theme.ink3);
        if let HPos::Right = style.anchor().h_pos {
            self.0.text_right((x, y), Font::LABEL, color, text);
        } else {
            let max_x = self.0.look.width - Font::LABEL.width(text.len()) / 2.0;
            self.0.text_centered((x.min(max_x), y + X_LABEL_OFFSET), Font::LABEL, color, text);
        }
        Ok(())
    }

    /// The default would measure text in the DOM, which a strict CSP forbids.
    fn estimate_text_size<S: BackendTextStyle>(&self, text: &str, _: &S) -> DrawResult<(u32, u32)> {
        Ok((to_units(Font::LABEL.width(text.len())) as u32, to_units(Font::LABEL.size()) as u32))
    }
}
