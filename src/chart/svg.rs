//! Renders a chart with plotters' SVG backend, and minifies the output.

use alloc::{format, string::String};
use core::fmt::Write as _;

use plotters::{backend::SVGBackend, style::RGBColor};
use plotters_backend::{DrawingBackend, DrawingErrorKind};

use super::{
    Chart, Drawing, Look, MONO, SANS, SimpleChart,
    scene::UNIT,
    surface::{Heat, Surface},
    theme::Rgb,
};
use crate::report::Report;

/// The edges of a heat map's cells are rounded to half a CSS pixel, which is a device pixel at a ratio of 2.
const CELL_EDGE_STEP: f64 = UNIT / 2.0;

impl Surface for SVGBackend<'_> {
    /// Renders one background rectangle, and one rectangle for each run of equal cells in a row.
    fn heat(&mut self, heat: &Heat) -> Result<(), DrawingErrorKind<Self::ErrorType>> {
        let (left, top) = heat.place;
        let background = heat.ground;
        let (width, height) = (f64::from(heat.size.0), f64::from(heat.size.1));
        let mut rect = |x0: f64, y0: f64, x1: f64, y1: f64, color: Rgb| {
            let [red, green, blue] = color.bytes();
            let (from, to) = ((left + x0 as i32, top + y0 as i32), (left + x1 as i32, top + y1 as i32));
            self.draw_rect(from, to, &RGBColor(red, green, blue), true)
        };
        rect(0.0, 0.0, width, height, background)?;
        for (row, cells) in (0..).zip(heat.cells.chunks(heat.columns.max(1) as usize)) {
            let row_edge = |cell| Heat::edge(cell, heat.rows(), height, CELL_EDGE_STEP);
            let mut column = 0;
            for run in cells.chunk_by(PartialEq::eq) {
                let next = column + run.len() as u32;
                let color = run.first().copied().unwrap_or(background);
                if color != background {
                    let column_edge = |cell| Heat::edge(cell, heat.columns, width, CELL_EDGE_STEP);
                    rect(column_edge(column), row_edge(row), column_edge(next), row_edge(row + 1), color)?;
                }
                column = next;
            }
        }
        Ok(())
    }
}

/// Renders a chart as an SVG document with the size given in `look`.
///
/// The output is byte-identical on every platform. It is empty if rendering fails.
pub fn svg(chart: Chart, report: &Report, look: &Look) -> String {
    let simple = look.is_captioned.then(|| SimpleChart::of(report)).flatten();
    render(simple.map_or(Drawing::Full(chart), Drawing::Simple), report, look)
}

/// Like [`svg`], for any drawing.
pub(crate) fn render(drawing: Drawing, report: &Report, look: &Look) -> String {
    elements(drawing, report, look).map_or_default(|body| finish(&body, look))
}

fn size(look: &Look) -> (u32, u32) {
    ((look.width * UNIT).round() as u32, (look.height * UNIT).round() as u32)
}

/// Plotters' own output, which has the same elements in either theme.
pub(crate) fn elements(drawing: Drawing, report: &Report, look: &Look) -> Option<String> {
    let mut raw = String::new();
    let mut backend = SVGBackend::with_string(&mut raw, size(look));
    let is_rendered = super::draw_with(drawing, &mut backend, report, look).is_ok() && backend.present().is_ok();
    drop(backend);
    // Drops plotters' opening `<svg>` tag, which `finish` replaces. The closing tag stays.
    let body = raw.split_once('>').map_or("", |(_, body)| body);
    is_rendered.then(|| body.into())
}

/// Wraps plotters' elements in a root element that is sized in CSS pixels, and removes attributes that have their default value.
pub(crate) fn finish(body: &str, look: &Look) -> String {
    let (width, height) = size(look);
    // Quotes in keys and labels are escaped, so these patterns cannot match text content.
    let body = [
        (" opacity=\"1\"", ""),
        (" stroke=\"none\"", ""),
        (" stroke-width=\"0\"", ""),
        (" text-anchor=\"start\"", ""),
        // Plotters centres text vertically, but our positions are baselines.
        (" dy=\"0.5ex\"", ""),
        (" font-family=\"sans-serif\"", ""),
        ("\n</text>", "</text>"),
        ("font-family=\"monospace\"", &format!("font-family=\"{}\"", MONO.replace('"', "'"))),
        ("font-weight=\"bold\"", "font-weight=\"600\""),
        // Not allowed in XML.
        ("\u{fffe}", "\u{fffd}"),
        ("\u{ffff}", "\u{fffd}"),
    ]
    .into_iter()
    .fold(String::from(body), |body, (from, to)| body.replace(from, to));
    let body = merge_into_paths(&round_font_sizes(&body));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}\" height=\"{}\" viewBox=\"0 0 {width} {height}\" \
         font-family=\"{}\" font-variant=\"tabular-nums\" stroke-linejoin=\"round\">{body}",
        look.width,
        look.height,
        SANS.replace('"', "'"),
    )
}

/// Font sizes are whole units, but plotters' division leaves some as 119.99999999999999.
fn round_font_sizes(body: &str) -> String {
    const ATTRIBUTE: &str = " font-size=\"";
    let mut parts = body.split(ATTRIBUTE);
    let mut out = String::from(parts.next().unwrap_or_default());
    for (size, rest) in parts.filter_map(|part| part.split_once('"')) {
        let _ = write!(out, "{ATTRIBUTE}{}\"{rest}", size.parse().map_or(0.0, f64::round));
    }
    out
}

/// Rewrites polylines and rectangles as paths with relative coordinates, which halves their compressed size. Consecutive shapes with the
/// same attributes, such as the dashes of a line, become one path. Translucent ones do not, because their overlaps must stay darker.
fn merge_into_paths(body: &str) -> String {
    let mut out = String::new();
    let mut lines = body.split_inclusive('\n').peekable();
    while let Some(line) = lines.next() {
        let Some(Shape { attributes, from, commands, mut to }) = parse_shape(line) else {
            // Joins a text's opening tag and its content on one line.
            out.push_str(if line.starts_with("<text") { line.trim_end() } else { line });
            continue;
        };
        out.extend(["<path ", attributes, " d=\"m"]);
        push_offset(&mut out, (0, 0), from);
        out.push_str(&commands);
        let is_opaque = !attributes.contains("opacity=");
        while is_opaque
            && let Some(next) = lines.peek().and_then(|next| parse_shape(next))
            && next.attributes == attributes
        {
            out.push('m');
            push_offset(&mut out, to, next.from);
            out.push_str(&next.commands);
            to = next.to;
            lines.next();
        }
        out.push_str("\"/>\n");
    }
    out
}

/// A polyline or rectangle as relative path commands.
struct Shape<'a> {
    /// The presentation attributes, such as `fill="#14171A"`.
    attributes: &'a str,
    from: (i32, i32),
    /// The path data that follows the move to `from`.
    commands: String,
    /// The current point after `commands`.
    to: (i32, i32),
}

/// Parses a line of plotters' output; `None` unless it is a `<rect>` or `<polyline>`.
fn parse_shape(line: &str) -> Option<Shape<'_>> {
    if let Some(rest) = line.strip_prefix("<rect ") {
        // `rest` is like `x="8" y="0" width="16" height="24" fill="#14171A"/>`: four numbers, and then the other attributes.
        let mut parts = rest.splitn(5, "\" ");
        let mut next_number = || parts.next()?.split_once('"')?.1.parse::<i32>().ok();
        let from = (next_number()?, next_number()?);
        let (width, height) = (next_number()?, next_number()?);
        let commands = format!("h{width}v{height}h-{width}z");
        return Some(Shape { attributes: parts.next()?.split_once("/>")?.0, from, commands, to: from });
    }
    // For example, `<polyline fill="none" stroke="#14171A" points="0,0 8,16 "/>`.
    let (attributes, rest) = line.strip_prefix("<polyline ")?.split_once(" points=\"")?;
    let mut points = rest.split_once(" \"")?.0.split(' ').filter_map(|point| {
        let (x, y) = point.split_once(',')?;
        Some((x.parse().ok()?, y.parse().ok()?))
    });
    let from = points.next()?;
    let mut commands = String::new();
    let mut to = from;
    for point in points {
        push_offset(&mut commands, to, point);
        to = point;
    }
    Some(Shape { attributes, from, commands, to })
}

/// Appends the relative coordinates from one point to another. A minus sign needs no space before it.
fn push_offset(out: &mut String, from: (i32, i32), to: (i32, i32)) {
    for delta in [to.0 - from.0, to.1 - from.1] {
        if delta >= 0 && !out.ends_with('m') {
            out.push(' ');
        }
        let _ = write!(out, "{delta}");
    }
}
