//! The marks of a replay: cards, record chips, routes and verdicts.

use alloc::{string::String, vec, vec::Vec};

use crate::{
    chart::{
        number,
        pen::{OFF_DASH_SHORT, Pen},
        scene::{Point, Type},
        theme::Rgb,
    },
    report::Pick,
};

pub(super) const CHIP_HEIGHT: f64 = 20.0;
/// The room between chips.
pub(super) const CHIP_GAP: f64 = 3.0;
const ARROW: f64 = 7.0;
const BEND_RADIUS: f64 = 7.0;

#[derive(Clone, Copy, Default)]
pub(super) struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    /// A rectangle on whole pixels, so that its edges are sharp.
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x: x.round(), y: y.round(), width: width.round(), height: height.round() }
    }

    /// A chip with this left edge, around a height.
    pub fn chip(x: f64, middle: f64, width: f64) -> Self {
        Self::new(x, middle - CHIP_HEIGHT / 2.0, width, CHIP_HEIGHT)
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn center(self) -> Point {
        (self.x + self.width / 2.0, self.middle())
    }

    pub fn middle(self) -> f64 {
        self.y + self.height / 2.0
    }

    /// The outline with rounded corners, `inset` pixels inside the edges.
    fn outline(self, inset: f64, radius: f64) -> Vec<Point> {
        let (left, top, right, bottom) = (self.x + inset, self.y + inset, self.right() - inset, self.bottom() - inset);
        let start = (left.midpoint(right), top);
        rounded(&[start, (right, top), (right, bottom), (left, bottom), (left, top), start], radius - inset)
    }
}

/// A line through these points with its corners rounded.
pub(super) fn rounded(points: &[Point], radius: f64) -> Vec<Point> {
    let mut line = Vec::from_iter(points.first().copied());
    for window in points.windows(3) {
        let &[before, corner, after] = window else { continue };
        let radius = radius.min(distance(before, corner) / 2.0).min(distance(corner, after) / 2.0);
        let [from, to] = [before, after].map(|end| mix(corner, end, radius / distance(corner, end).max(0.001)));
        line.extend([0.0, 0.25, 0.5, 0.75, 1.0].map(|t| mix(mix(from, corner, t), mix(corner, to, t), t)));
    }
    line.extend(points.last());
    line
}

/// A line that runs level, changes its height at `bend`, and runs level again.
pub(super) fn elbow(from: Point, bend: f64, to: Point) -> Vec<Point> {
    rounded(&[from, (bend, from.1), (bend, to.1), to], BEND_RADIUS)
}

fn distance((x0, y0): Point, (x1, y1): Point) -> f64 {
    ((x1 - x0) * (x1 - x0) + (y1 - y0) * (y1 - y0)).sqrt()
}

fn mix((x0, y0): Point, (x1, y1): Point, part: f64) -> Point {
    (x0 + (x1 - x0) * part, y0 + (y1 - y0) * part)
}

fn length(line: &[Point]) -> f64 {
    line.windows(2).map(|pair| distance(pair[0], pair[1])).sum()
}

/// The first `length` pixels of a line.
fn head(line: &[Point], mut length: f64) -> Vec<Point> {
    let mut head = Vec::from_iter(line.first().copied());
    for pair in line.windows(2) {
        let piece = distance(pair[0], pair[1]);
        if piece > length {
            head.push(mix(pair[0], pair[1], length.max(0.0) / piece));
            break;
        }
        head.push(pair[1]);
        length -= piece;
    }
    head
}

/// How a record is drawn. Values are filled and lookups are outlined; the followed key is ink.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Chip {
    Value,
    Lookup,
    FollowedValue,
    FollowedLookup,
    Hit,
    Stale,
    /// The place of a value that is not there.
    Missing,
    /// A record that has been read.
    Read,
}

pub(super) fn chip_width(text: &str) -> f64 {
    (Type::KEY.room(number::columns(text)) + 12.0).ceil()
}

/// A key that is cut to a number of columns.
pub(super) fn key_text(key: &str, columns: usize) -> String {
    if key.is_empty() { "\"\"".into() } else { number::cut(key, columns) }
}

impl Pen<'_> {
    /// A rounded box with an optional border of a width and colour.
    pub(super) fn card(&mut self, rect: Rect, fill: Rgb, border: Option<(f64, Rgb)>) {
        let radius = if rect.height > 40.0 { 9.0 } else { 5.0 };
        // With forced colours, fills are the background's.
        let border = border.or(self.look.forced.map(|_| (1.0, self.theme.line)));
        let (width, color) = border.unwrap_or((0.0, fill));
        self.area(rect.outline(0.0, radius), color, 1.0);
        if border.is_some() {
            self.area(rect.outline(width, radius), fill, 1.0);
        }
    }

    /// A partition. That of the followed key has an ink border.
    pub(super) fn lane(&mut self, rect: Rect, is_followed: bool) {
        self.card(rect, self.theme.sunken, is_followed.then_some((1.5, self.theme.ink)));
    }

    /// A consumer, a store or a result.
    pub(super) fn panel(&mut self, rect: Rect, is_involved: bool) {
        self.card(rect, self.theme.chrome, Some((1.0, if is_involved { self.theme.edge } else { self.theme.line2 })));
    }

    pub(super) fn chip(&mut self, rect: Rect, chip: Chip, text: &str) {
        let theme = self.theme;
        let (fill, border, color) = match chip {
            Chip::Value => (theme.line2, None, theme.ink),
            Chip::Lookup => (theme.surface, Some((1.0, theme.edge)), theme.ink2),
            Chip::FollowedValue => (theme.ink, None, theme.surface),
            Chip::FollowedLookup => (theme.surface, Some((1.5, theme.ink)), theme.ink),
            Chip::Hit => (theme.on, None, theme.text_on_on),
            Chip::Stale => (theme.off, None, theme.text_on_off),
            Chip::Missing => (theme.off_tint, None, theme.off),
            Chip::Read => (theme.sunken, Some((1.0, theme.line2)), theme.ink3),
        };
        self.card(rect, fill, border);
        if chip == Chip::Missing {
            self.dashed(&rect.outline(0.75, 5.0), 1.5, theme.off, [4.0, 3.0]);
        }
        let is_plain = matches!(chip, Chip::Value | Chip::Lookup | Chip::Read);
        self.mid_text(rect.center(), if is_plain { Type::KEY } else { Type::STRONG_KEY }, color, text);
    }

    /// Lets a chip be clicked, to follow its key. The keyboard stops at each key once.
    pub(super) fn pickable(&mut self, rect: Rect, id: Option<u32>) {
        let Some(pick) = id.map(|id| Pick::Key { id }) else { return };
        let area = [rect.x, rect.y, rect.width, rect.height];
        if self.hits.bounds(&pick).is_some() {
            self.hits.also(pick, crate::chart::hit::Shape::Area(area), 0);
        } else {
            self.hits.area(pick, area, 0, rect.y as u32);
        }
        if [self.look.hover, self.look.focus].contains(&Some(pick)) {
            self.path(rect.outline(-1.5, 5.0), 2.0, self.theme.ink);
        }
    }

    /// The first part of a route, 0 to 1. It ends in an arrow once it is complete.
    pub(super) fn route(&mut self, line: &[Point], part: f64, color: Rgb, is_dashed: bool) {
        let (length, Some(&tip)) = (length(line), line.last()) else { return };
        let shaft = head(line, (length * part).min(length - ARROW));
        let Some(&base) = shaft.last().filter(|_| part > 0.0) else { return };
        if is_dashed {
            self.dashed(&shaft, 2.0, color, OFF_DASH_SHORT);
        } else {
            self.path(shaft, 2.0, color);
        }
        if part >= 1.0 {
            let (across, down) = ((tip.1 - base.1) * 0.6, (base.0 - tip.0) * 0.6);
            self.area(vec![tip, (base.0 + across, base.1 + down), (base.0 - across, base.1 - down)], color, 1.0);
        }
    }

    /// A chip on its way along a route; nothing before it starts or after it has arrived.
    pub(super) fn travelling(&mut self, line: &[Point], part: f64, chip: Chip, text: &str) {
        let eased = part * part * (3.0 - 2.0 * part);
        if let Some(&(x, y)) = head(line, length(line) * eased).last().filter(|_| part > 0.0 && part < 1.0) {
            self.chip(Rect::chip(x - chip_width(text) / 2.0, y, chip_width(text)), chip, text);
        }
    }

    /// The sign of a good or a bad result, and a word after it.
    pub(super) fn verdict(&mut self, (x, y): Point, is_good: bool, word: &str) {
        if is_good {
            self.sign_on((x + 8.0, y), 7.5);
        } else {
            self.sign_off((x + 8.0, y), 9.0);
        }
        self.start_text((x + 20.0, y), Type::STRONG, if is_good { self.theme.on } else { self.theme.off }, word);
    }
}
