//! Cartesian plots built with plotters' chart API.
//!
//! The API is instantiated once, for a backend that records into the scene and for one axis type, which keeps the engine small.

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
    number,
    pen::Pen,
    scene::{Point, Type, UNIT, unit},
    theme::Rgb,
};

/// Room around the plotting area, in CSS pixels.
const LEFT: f64 = 52.0;
const RIGHT: f64 = 12.0;
const TOP: f64 = 24.0;
const BOTTOM: f64 = 40.0;

/// A linear axis with ticks at multiples of 1, 2 or 5. Plotters' own `f64` axis calls the platform's `powf`, so its output could
/// differ between the CLI and the browser.
#[derive(Clone, Copy)]
pub(super) struct Axis<'a> {
    pub from: f64,
    pub to: f64,
    /// The smallest distance between ticks, a power of ten; `None` for an axis without ticks.
    pub resolution: Option<f64>,
    pub label: &'a dyn Fn(f64) -> String,
}

impl Ranged for Axis<'_> {
    type FormatOption = NoDefaultFormatting;
    type ValueType = f64;

    fn map(&self, value: &f64, (start, end): (i32, i32)) -> i32 {
        start + (f64::from(end - start) * number::within((value - self.from) / (self.to - self.from), 0.0, 1.0)) as i32
    }

    fn key_points<Hint: KeyPointHint>(&self, hint: Hint) -> Vec<f64> {
        self.ticks(hint.max_num_points())
    }

    fn range(&self) -> Range<f64> {
        self.from..self.to
    }
}

impl Axis<'_> {
    fn ticks(&self, max: usize) -> Vec<f64> {
        let Some(mut step) = self.resolution.filter(|_| max > 0) else { return Vec::new() };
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
    /// A line with its width in CSS pixels.
    Line(Vec<Point>, f64, Rgb),
    Area(Vec<Point>, Rgb),
}

/// The coordinate system of a drawn plot, for annotations and hit areas.
pub(super) struct Plot<'a>(Cartesian2d<Axis<'a>, Axis<'a>>);

impl<'a> Plot<'a> {
    /// Draws the grid, the tick labels and the series over the whole figure. `None` if the figure is too small.
    pub fn draw(pen: &mut Pen, x: Axis<'a>, y: Axis<'a>, series: Vec<Series>) -> Option<Self> {
        let (theme, width, height) = (pen.theme, pen.look.width - LEFT - RIGHT, pen.look.height - TOP - BOTTOM);
        if width < 1.0 || height < 1.0 {
            return None;
        }
        let area = Recorder(pen).into_drawing_area();
        let mut chart: ChartContext<_, _> = ChartBuilder::on(&area)
            .margin_top(unit(TOP))
            .margin_right(unit(RIGHT))
            .x_label_area_size(unit(BOTTOM))
            .y_label_area_size(unit(LEFT))
            .build_cartesian_2d(x, y)
            .ok()?;
        chart
            .configure_mesh()
            .disable_x_mesh()
            .max_light_lines(0)
            .x_labels((width / 48.0) as usize)
            .y_labels((height / 28.0) as usize)
            .set_all_tick_mark_size(unit(3.0))
            .bold_line_style(style(theme.line, 1.0))
            .axis_style(style(theme.edge, 1.0))
            .draw()
            .ok()?;
        for series in series {
            match series {
                Series::Line(points, width, color) => {
                    chart.draw_series([PathElement::new(points, style(color, width))])
                }
                Series::Area(points, color) => chart.draw_series([Polygon::new(points, style(color, 0.0))]),
            }
            .ok()?;
        }
        Some(Self(chart.as_coord_spec().clone()))
    }

    /// The position of a data point in CSS pixels, clamped to the plotting area.
    pub fn at(&self, x: f64, y: f64) -> Point {
        pixels(plotters::coord::CoordTranslate::translate(&self.0, &(x, y)))
    }

    /// Left, top, right and bottom of the plotting area.
    pub fn edges(&self) -> [f64; 4] {
        let ((left, top), (right, bottom)) = (self.at(f64::MIN, f64::MAX), self.at(f64::MAX, f64::MIN));
        [left, top, right, bottom]
    }

    pub fn x_title(&self, pen: &mut Pen, title: &str) {
        let [left, _, right, bottom] = self.edges();
        pen.mid_text((left.midpoint(right), bottom + 30.0), Type::LABEL, pen.theme.ink3, title);
    }
}

fn style(color: Rgb, width: f64) -> ShapeStyle {
    let [red, green, blue] = color.bytes();
    Color::stroke_width(&RGBColor(red, green, blue), unit(width) as u32)
}

fn pixels((x, y): BackendCoord) -> Point {
    (f64::from(x) / UNIT, f64::from(y) / UNIT)
}

/// A plotters backend that writes into the scene.
struct Recorder<'a, 'b>(&'a mut Pen<'b>);

type Drawn<T = ()> = Result<T, DrawingErrorKind<Infallible>>;

impl Recorder<'_, '_> {
    #[expect(clippy::float_cmp, reason = "the points are whole backend units")]
    fn stroke(&mut self, points: Vec<Point>, width: u32, color: BackendColor) {
        let (width, color) = (f64::from(width) / UNIT, Rgb::new(color.rgb.into()));
        match points[..] {
            // Rectangles snap to device pixels, which keeps the grid sharp.
            [(x0, y0), (x1, y1)] if x0 == x1 || y0 == y1 => {
                let (across, down) = ((x1 - x0).abs().max(width), (y1 - y0).abs().max(width));
                self.0.rect(x0.min(x1).round(), y0.min(y1).round(), across, down, color);
            }
            _ => self.0.path(points, width, color),
        }
    }
}

impl DrawingBackend for Recorder<'_, '_> {
    type ErrorType = Infallible;

    fn get_size(&self) -> (u32, u32) {
        (unit(self.0.look.width) as u32, unit(self.0.look.height) as u32)
    }

    fn ensure_prepared(&mut self) -> Drawn {
        Ok(())
    }

    fn present(&mut self) -> Drawn {
        Ok(())
    }

    fn draw_pixel(&mut self, point: BackendCoord, color: BackendColor) -> Drawn {
        self.draw_line(point, point, &color)
    }

    fn draw_line<S: BackendStyle>(&mut self, from: BackendCoord, to: BackendCoord, style: &S) -> Drawn {
        self.stroke([pixels(from), pixels(to)].into(), style.stroke_width(), style.color());
        Ok(())
    }

    fn draw_path<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(&mut self, path: I, style: &S) -> Drawn {
        self.stroke(path.into_iter().map(pixels).collect(), style.stroke_width(), style.color());
        Ok(())
    }

    fn fill_polygon<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(&mut self, corners: I, style: &S) -> Drawn {
        // The grid shows through.
        self.0.area(corners.into_iter().map(pixels).collect(), Rgb::new(style.color().rgb.into()), 0.2);
        Ok(())
    }

    /// Plotters draws only tick labels here: to the left of the y axis, or below the x axis.
    fn draw_text<S: BackendTextStyle>(&mut self, text: &str, style: &S, position: BackendCoord) -> Drawn {
        let ((x, y), color) = (pixels(position), self.0.theme.ink3);
        if let HPos::Right = style.anchor().h_pos {
            self.0.end_text((x, y), Type::LABEL, color, text);
        } else {
            let last = self.0.look.width - Type::LABEL.room(text.len()) / 2.0;
            self.0.mid_text((x.min(last), y + 7.0), Type::LABEL, color, text);
        }
        Ok(())
    }

    /// The default would measure text in the DOM, which a strict CSP forbids.
    fn estimate_text_size<S: BackendTextStyle>(&self, text: &str, _: &S) -> Drawn<(u32, u32)> {
        Ok((unit(Type::LABEL.room(text.len())) as u32, unit(Type::LABEL.size()) as u32))
    }
}
