//! The drawing API of all charts: shapes, lines, icons, text and tooltips. Lengths are in CSS pixels.

use alloc::{string::ToString, vec, vec::Vec};
use core::cell::Cell;

use super::{
    Before, Look, Meaning, Meanings,
    geometry::{Point, Rect},
    hit::Hits,
    scene::{Anchor, Dash, Font, Mark, Scene, to_units},
    surface::Heat,
    theme::{Rgb, Theme},
};

/// For a key or partition that does not match between the two topics.
pub(super) const MISMATCH_DASH: Dash = Dash { length: 8.0, gap: 3.0 };
/// Replaces `MISMATCH_DASH` on short lines and in the phone layout.
pub(super) const SHORT_MISMATCH_DASH: Dash = Dash { length: 6.0, gap: 3.0 };
/// For the line at the mean load.
pub(super) const MEAN_DASH: Dash = Dash { length: 2.0, gap: 3.0 };
/// For a key whose partition the producer chooses at random.
pub(super) const RANDOM_DASH: Dash = Dash { length: 2.0, gap: 3.0 };
/// For a *ghost*: a mark at its position in the previous report.
const GHOST_DASH: Dash = Dash { length: 1.5, gap: 4.0 };
pub(super) const GHOST_STROKE: f64 = 1.5;
const OUTLINE_DASH: Dash = Dash { length: 3.0, gap: 3.0 };

const FOCUS_STROKE: f64 = 2.0;
/// Half the height of a capital letter, as a fraction of the font size.
const HALF_CAP_HEIGHT: f64 = 0.36;

const TOOLTIP_HEIGHT: f64 = 26.0;
const TOOLTIP_PADDING: f64 = 12.0;
const TOOLTIP_BORDER: f64 = 1.5;
/// Between a tooltip's name and value.
const TOOLTIP_GAP: f64 = 14.0;
/// The minimum distance between a tooltip and the chart's edges.
const TOOLTIP_MARGIN: f64 = 4.0;

/// A one-line box with a name on the left and a value on the right.
#[derive(Clone, Copy)]
pub(super) struct Tooltip<'a> {
    pub name: &'a str,
    pub value: &'a str,
    /// The colour of the border and the value.
    pub color: Rgb,
    pub has_focus_ring: bool,
}

/// Collects a chart's marks and hit regions. Later marks cover earlier ones.
pub(super) struct Pen<'a> {
    pub theme: Theme,
    /// The chart's size, labels and other rendering options.
    pub look: &'a Look,
    pub scene: Scene,
    pub hits: Hits,
    /// What the marks so far mean.
    pub meanings: Cell<Meanings>,
    /// Whether a ghost has been drawn, so that the legend must explain it.
    pub has_ghosts: bool,
    /// Whether the chart is a small companion, which has few labels, and no tooltips or ghosts.
    pub is_small: bool,
}

impl<'a> Pen<'a> {
    /// Starts a chart by filling its background.
    pub fn new(look: &'a Look) -> Self {
        let mut pen = Self {
            theme: Theme::of(look),
            look,
            scene: Scene::default(),
            hits: Hits::default(),
            meanings: Cell::default(),
            has_ghosts: false,
            is_small: false,
        };
        pen.rect(0.0, 0.0, look.width, look.height, pen.theme.surface);
        pen
    }

    /// The colour for a mark that is being drawn. It gives the meaning an entry in the legend.
    pub fn paint(&self, meaning: Meaning) -> Rgb {
        self.meanings.update(|drawn| drawn.with(meaning));
        self.theme.color_of(meaning)
    }

    /// Whether the chart uses the phone layout.
    pub fn is_narrow(&self) -> bool {
        super::is_narrow(self.look.width)
    }

    /// The previous state, which a small chart ignores.
    pub fn before(&self) -> Option<&'a Before> {
        self.look.before.as_ref().filter(|_| !self.is_small)
    }

    /// Fills a rectangle, unless it is empty.
    pub fn fill_rect(&mut self, rect: Rect, color: Rgb) {
        if rect.width > 0.0 && rect.height > 0.0 {
            self.scene.marks.push(Mark::Rect { rect, color });
        }
    }

    /// Shorthand for [`fill_rect`](Self::fill_rect).
    pub fn rect(&mut self, x: f64, y: f64, width: f64, height: f64, color: Rgb) {
        self.fill_rect(Rect { x, y, width, height }, color);
    }

    /// Fills a rectangle with slightly rounded corners, as one polygon.
    pub fn rounded_rect(&mut self, rect: Rect, radius: f64, color: Rgb) {
        const QUARTER_CIRCLE: [Point; 4] = [(1.0, 0.0), (0.866, 0.5), (0.5, 0.866), (0.0, 1.0)];
        let (inner, mut arc, mut points) = (rect.inset(radius), QUARTER_CIRCLE, Vec::new());
        for (x, y) in
            [(inner.right(), inner.bottom()), (inner.x, inner.bottom()), (inner.x, inner.y), (inner.right(), inner.y)]
        {
            points.extend(arc.map(|(dx, dy)| (x + dx * radius, y + dy * radius)));
            arc = arc.map(|(dx, dy)| (-dy, dx));
        }
        self.polygon(points, color, 1.0);
    }

    /// Outlines a rectangle on its inside. It uses four filled rectangles, which the canvas snaps to device pixels.
    pub fn outline(&mut self, Rect { x, y, width, height }: Rect, stroke: f64, color: Rgb) {
        self.rect(x, y, width, stroke, color);
        self.rect(x, y + height - stroke, width, stroke, color);
        self.rect(x, y + stroke, stroke, height - 2.0 * stroke, color);
        self.rect(x + width - stroke, y + stroke, stroke, height - 2.0 * stroke, color);
    }

    /// Outlines a rectangle on its inside with 1-pixel dashes.
    pub fn dashed_outline(&mut self, rect: Rect, color: Rgb) {
        let Dash { length, gap } = OUTLINE_DASH;
        self.dashed_hline(rect.x, rect.right(), rect.y + 0.5, 1.0, color, OUTLINE_DASH);
        self.dashed_hline(rect.x, rect.right(), rect.bottom() - 0.5, 1.0, color, OUTLINE_DASH);
        let (mut y, end) = (rect.y + length + gap, rect.bottom() - 1.0);
        while y < end {
            let height = length.min(end - y);
            self.rect(rect.x, y, 1.0, height, color);
            self.rect(rect.right() - 1.0, y, 1.0, height, color);
            y += length + gap;
        }
    }

    /// A line's position in the previous report.
    pub fn ghost_path(&mut self, points: &[Point]) {
        self.has_ghosts = true;
        self.dashed_path(points, GHOST_STROKE, self.theme.ink2, GHOST_DASH);
    }

    /// A bar's height in the previous report.
    pub fn ghost_hline(&mut self, left: f64, right: f64, y: f64) {
        self.has_ghosts = true;
        self.dashed_hline(left, right, y, GHOST_STROKE, self.theme.ink2, GHOST_DASH);
    }

    /// A box's position in the previous report.
    pub fn ghost_outline(&mut self, rect: Rect) {
        self.has_ghosts = true;
        self.dashed_outline(rect, self.theme.ink2);
    }

    /// Marks the element with keyboard focus.
    pub fn focus_ring(&mut self, rect: Rect) {
        self.outline(rect, FOCUS_STROKE, self.theme.ink);
    }

    /// A horizontal line, centred on `y`.
    pub fn hline(&mut self, x0: f64, x1: f64, y: f64, stroke: f64, color: Rgb) {
        self.rect(x0, y - stroke / 2.0, x1 - x0, stroke, color);
    }

    /// A dashed horizontal line, centred on `y`.
    pub fn dashed_hline(&mut self, x0: f64, x1: f64, y: f64, stroke: f64, color: Rgb, dash: Dash) {
        self.scene.marks.push(Mark::Dashes { rect: Rect::new(x0, y - stroke / 2.0, x1 - x0, stroke), dash, color });
    }

    pub fn path(&mut self, points: Vec<Point>, stroke: f64, color: Rgb) {
        self.scene.marks.push(Mark::Path { points, stroke, color });
    }

    /// A dashed polyline, as one path per dash. A dash continues around corners.
    pub fn dashed_path(&mut self, points: &[Point], stroke: f64, color: Rgb, dash: Dash) {
        let mut current_dash: Vec<Point> = Vec::new();
        // Whether we are in a dash or a gap, and how much of it remains.
        let (mut in_dash, mut remaining) = (true, dash.length);
        for segment in points.windows(2) {
            let &[(x0, y0), (x1, y1)] = segment else { continue };
            let (dx, dy) = (x1 - x0, y1 - y0);
            let length = (dx * dx + dy * dy).sqrt();
            if length <= 0.0 {
                continue;
            }
            if in_dash && current_dash.is_empty() {
                current_dash.push((x0, y0));
            }
            let mut walked = 0.0;
            while length - walked > remaining {
                walked += remaining;
                current_dash.push((x0 + dx * walked / length, y0 + dy * walked / length));
                if in_dash {
                    self.path(core::mem::take(&mut current_dash), stroke, color);
                }
                in_dash = !in_dash;
                remaining = if in_dash { dash.length } else { dash.gap };
            }
            remaining -= length - walked;
            if in_dash {
                current_dash.push((x1, y1));
            }
        }
        if in_dash && current_dash.len() > 1 {
            self.path(current_dash, stroke, color);
        }
    }

    pub fn polygon(&mut self, points: Vec<Point>, color: Rgb, opacity: f64) {
        self.scene.marks.push(Mark::Polygon { points, color, opacity });
    }

    pub fn circle(&mut self, center: Point, radius: f64, color: Rgb) {
        self.scene.marks.push(Mark::Circle { center, radius, color });
    }

    /// A circle with a stroke centred on `radius`.
    pub fn ring(&mut self, center: Point, radius: f64, stroke: f64, color: Rgb, fill: Rgb) {
        self.circle(center, radius + stroke / 2.0, color);
        self.circle(center, radius - stroke / 2.0, fill);
    }

    pub fn diamond(&mut self, (x, y): Point, radius: f64, color: Rgb) {
        self.polygon(vec![(x, y - radius), (x + radius, y), (x, y + radius), (x - radius, y)], color, 1.0);
    }

    /// A triangle that points up, `size` wide and high, positioned by the middle of its base.
    pub fn triangle(&mut self, (x, base): Point, size: f64, color: Rgb) {
        self.polygon(vec![(x, base - size), (x + size / 2.0, base), (x - size / 2.0, base)], color, 1.0);
    }

    /// A circle with `=`.
    pub fn match_icon(&mut self, (x, y): Point, radius: f64) {
        const STROKE: f64 = 1.5;
        const BAR_OFFSET: f64 = 2.0;
        let half_bar = radius * 0.5;
        self.circle((x, y), radius, self.theme.on);
        for dy in [-BAR_OFFSET, BAR_OFFSET] {
            self.hline(x - half_bar, x + half_bar, y + dy, STROKE, self.theme.text_on_on);
        }
    }

    /// A diamond with `≠`.
    pub fn mismatch_icon(&mut self, (x, y): Point, radius: f64) {
        const STROKE: f64 = 1.25;
        const BAR_OFFSET: f64 = 1.5;
        const SLASH_DX: f64 = 1.5;
        const SLASH_DY: f64 = 4.0;
        let (half_bar, color) = (radius * 0.4, self.theme.text_on_off);
        self.diamond((x, y), radius, self.theme.off);
        for dy in [-BAR_OFFSET, BAR_OFFSET] {
            self.hline(x - half_bar, x + half_bar, y + dy, STROKE, color);
        }
        self.path(vec![(x - SLASH_DX, y + SLASH_DY), (x + SLASH_DX, y - SLASH_DY)], STROKE, color);
    }

    /// A ring with `?`, for a partition that the producer chooses at random.
    pub fn random_icon(&mut self, center: Point, color: Rgb) {
        const RADIUS: f64 = 7.0;
        const STROKE: f64 = 1.5;
        self.ring(center, RADIUS, STROKE, color, self.theme.surface);
        self.text_centered(center, Font::STRONG, color, "?");
    }

    /// One line of text, with its capital letters centred on `y`.
    pub fn text(&mut self, (x, y): Point, anchor: Anchor, font: Font, color: Rgb, text: &str) {
        // A baseline on a whole pixel keeps the glyphs sharp.
        let position = (x, (y + font.size() * HALF_CAP_HEIGHT).round());
        self.scene.marks.push(Mark::Text { position, anchor, font, color, text: text.to_string() });
    }

    /// Left-aligned [`text`](Self::text).
    pub fn text_left(&mut self, position: Point, font: Font, color: Rgb, text: &str) {
        self.text(position, Anchor::Start, font, color, text);
    }

    /// Right-aligned [`text`](Self::text).
    pub fn text_right(&mut self, position: Point, font: Font, color: Rgb, text: &str) {
        self.text(position, Anchor::End, font, color, text);
    }

    pub fn text_centered(&mut self, position: Point, font: Font, color: Rgb, text: &str) {
        self.text(position, Anchor::Middle, font, color, text);
    }

    /// A bitmap of `cells` in row-major order, scaled to fill `rect`.
    pub fn heat_map(&mut self, rect: Rect, columns: u32, cells: Vec<Rgb>, background: Rgb) {
        let (place, size) = ((to_units(rect.x), to_units(rect.y)), (to_units(rect.width), to_units(rect.height)));
        self.scene.marks.push(Mark::Heat(Heat { place, size, columns, ground: background, cells }));
    }

    /// Draws a tooltip around a point, shifted to stay inside the chart. Returns its bounds. A small chart has none.
    pub fn tooltip(&mut self, (x, y): Point, Tooltip { name, value, color, has_focus_ring }: Tooltip) -> Rect {
        if self.is_small {
            return Rect::default();
        }
        let (Theme { surface, ink, .. }, font) = (self.theme, Font::STRONG_KEY);
        let gap = if name.is_empty() || value.is_empty() { 0.0 } else { TOOLTIP_GAP };
        let width = (font.text_width(name) + gap + font.text_width(value) + 2.0 * TOOLTIP_PADDING).ceil();
        let start = |center: f64, size: f64, chart_size: f64| {
            (center - size / 2.0).min(chart_size - size - TOOLTIP_MARGIN).max(TOOLTIP_MARGIN).round()
        };
        let (left, top) = (start(x, width, self.look.width), start(y, TOOLTIP_HEIGHT, self.look.height));
        let rect = Rect::new(left, top, width, TOOLTIP_HEIGHT);
        if has_focus_ring {
            self.fill_rect(rect.outset(2.0 * FOCUS_STROKE), ink);
            self.fill_rect(rect.outset(FOCUS_STROKE), surface);
        }
        self.fill_rect(rect, color);
        self.fill_rect(rect.inset(TOOLTIP_BORDER), surface);
        self.text_left((rect.x + TOOLTIP_PADDING, rect.center_y()), font, ink, name);
        self.text_right((rect.right() - TOOLTIP_PADDING, rect.center_y()), font, color, value);
        rect
    }
}
