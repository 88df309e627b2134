//! The backend that writes SVG, and the last touches to what it writes.

use alloc::{format, string::String};
use core::fmt::Write as _;

use plotters::{backend::SVGBackend, style::RGBColor};
use plotters_backend::{DrawingBackend, DrawingErrorKind};

use super::{
    Chart, Look, MONO, SANS,
    scene::UNIT,
    surface::{Heat, Surface},
    theme::Rgb,
};
use crate::report::Report;

impl Surface for SVGBackend<'_> {
    /// Renders one background rectangle, and one rectangle for each run of equal cells in a row.
    fn heat(&mut self, heat: &Heat) -> Result<(), DrawingErrorKind<Self::ErrorType>> {
        let (left, top) = heat.place;
        let (width, height) = (f64::from(heat.size.0), f64::from(heat.size.1));
        let mut rect = |x0: f64, y0: f64, x1: f64, y1: f64, color: Rgb| {
            let [red, green, blue] = color.bytes();
            let (from, to) = ((left + x0 as i32, top + y0 as i32), (left + x1 as i32, top + y1 as i32));
            self.draw_rect(from, to, &RGBColor(red, green, blue), true)
        };
        rect(0.0, 0.0, width, height, heat.ground)?;
        for (row, cells) in (0..).zip(heat.cells.chunks(heat.columns.max(1) as usize)) {
            let down = |cell| Heat::edge(cell, heat.rows(), height, UNIT / 2.0);
            let mut column = 0;
            for run in cells.chunk_by(|one, other| one == other) {
                let next = column + run.len() as u32;
                let color = run.first().copied().unwrap_or(heat.ground);
                if color != heat.ground {
                    let across = |cell| Heat::edge(cell, heat.columns, width, UNIT / 2.0);
                    rect(across(column), down(row), across(next), down(row + 1), color)?;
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
    let size = ((look.width * UNIT).round() as u32, (look.height * UNIT).round() as u32);
    let mut drawn = String::new();
    let mut backend = SVGBackend::with_string(&mut drawn, size);
    let done = super::draw(chart, &mut backend, report, look).is_ok() && backend.present().is_ok();
    drop(backend);
    let body = drawn.split_once('>').map_or("", |(_, body)| body);
    if done { finish(body, size, look) } else { String::new() }
}

/// Shows the picture in CSS pixels and leaves out what goes without saying.
fn finish(body: &str, (width, height): (u32, u32), look: &Look) -> String {
    // Quotes in keys and labels are escaped, so that none of these is found in a text.
    let body = [
        (" opacity=\"1\"", ""),
        (" stroke=\"none\"", ""),
        (" stroke-width=\"0\"", ""),
        (" text-anchor=\"start\"", ""),
        // Plotters puts the middle of small letters at a place; ours is the base line.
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
    let body = joined(&body);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}\" height=\"{}\" viewBox=\"0 0 {width} {height}\" \
         font-family=\"{}\" font-variant=\"tabular-nums\" stroke-linejoin=\"round\">{body}",
        look.width,
        look.height,
        SANS.replace('"', "'"),
    )
}

/// Writes strokes and rectangles as paths of small steps, half as long after compression, and makes one of those that follow each
/// other and look alike, such as the dashes of a line. Not of what shows through: where two of those cross, it is darker.
fn joined(body: &str) -> String {
    let mut out = String::new();
    let mut lines = body.split_inclusive('\n').peekable();
    while let Some(line) = lines.next() {
        let Some(Shape { look, from, steps, mut to }) = shape(line) else {
            // A text stands in one line with what encloses it.
            out.push_str(if line.starts_with("<text") { line.trim_end() } else { line });
            continue;
        };
        out.extend(["<path ", look, " d=\"m"]);
        step(&mut out, (0, 0), from);
        out.push_str(&steps);
        while let Some(next) = lines.peek().and_then(|next| shape(next)).filter(|next| next.look == look)
            && !look.contains("opacity=")
        {
            out.push('m');
            step(&mut out, to, next.from);
            out.push_str(&next.steps);
            to = next.to;
            lines.next();
        }
        out.push_str("\"/>\n");
    }
    out
}

/// A stroke or a filled rectangle: how it looks, where it begins, the steps from there, and where they end.
struct Shape<'a> {
    look: &'a str,
    from: (i32, i32),
    steps: String,
    to: (i32, i32),
}

fn shape(line: &str) -> Option<Shape<'_>> {
    if let Some(rest) = line.strip_prefix("<rect ") {
        let mut parts = rest.splitn(5, "\" ");
        let mut next = || parts.next()?.split_once('"')?.1.parse::<i32>().ok();
        let (from, width, height) = ((next()?, next()?), next()?, next()?);
        let steps = format!("h{width}v{height}h-{width}z");
        return Some(Shape { look: parts.next()?.split_once("/>")?.0, from, steps, to: from });
    }
    let (look, rest) = line.strip_prefix("<polyline ")?.split_once(" points=\"")?;
    let mut points = rest.split_once(" \"")?.0.split(' ').filter_map(|point| {
        let (x, y) = point.split_once(',')?;
        Some((x.parse().ok()?, y.parse().ok()?))
    });
    let from = points.next()?;
    let mut steps = String::new();
    let to = points.fold(from, |at, to| {
        step(&mut steps, at, to);
        to
    });
    Some(Shape { look, from, steps, to })
}

/// Writes how far it is; the sign of a number is enough between two.
fn step(out: &mut String, from: (i32, i32), to: (i32, i32)) {
    for step in [to.0 - from.0, to.1 - from.1] {
        if step >= 0 && !out.ends_with('m') {
            out.push(' ');
        }
        let _ = write!(out, "{step}");
    }
}
