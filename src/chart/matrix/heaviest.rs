//! The labels of the heaviest keys in the Matrix chart. As in Load, no name is cut: all are whole, or all are badges with footnotes.
//! Lengths are in CSS pixels.

use alloc::{format, string::String, vec::Vec};
use core::ops::Range;

use super::{layout::Layout, marks::KeyMark};
use crate::{
    chart::{
        footnotes::{BADGE_HEIGHT, BADGE_WIDTH, Footnotes, MAX_BADGES, draw_badge},
        geometry::{Point, Rect, clamp},
        key_labels, number,
        pen::Pen,
        placement::Space,
        scene::Font,
        side::Side,
    },
    report::{KeyRow, Report},
};

const PADDING: f64 = 4.0;
const CORNER_RADIUS: f64 = 4.0;
const NAME_HEIGHT: f64 = 16.0;
/// From a mark to its label, which a line bridges.
const GAP: f64 = 4.0;
/// The distances at which a badge looks for a free place. A name has only the first.
const DISTANCES: [f64; 5] = [GAP, 1.0, 12.0, 20.0, 32.0];

pub(super) struct Label<'a> {
    pub key: &'a KeyRow,
    /// The middle of the key's mark.
    pub anchor: Point,
    /// The end of its line, in the key's cell.
    tip: Point,
    pub rect: Rect,
    text: String,
    is_badge: bool,
}

impl<'a> Label<'a> {
    fn new(layout: &Layout, key: &'a KeyRow, rect: Rect, text: String, is_badge: bool) -> Self {
        let mark = target(layout, key);
        let tip = nearest(cell_of(layout, key), nearest(mark, nearest(rect, mark.center())));
        Self { key, anchor: mark.center(), tip, rect, text, is_badge }
    }

    pub const fn shift(&mut self, (dx, dy): Point) {
        self.tip = (self.tip.0 + dx, self.tip.1 + dy);
        (self.rect.x, self.rect.y) = (self.rect.x + dx, self.rect.y + dy);
    }

    /// The marks and labels cover its ends.
    pub fn draw_line(&self, pen: &mut Pen) {
        let start = (nearest(self.rect, self.tip).0, self.rect.center_y());
        pen.path([start, self.tip].into(), 1.5, pen.theme.ink2);
    }

    pub fn draw(&self, pen: &mut Pen) {
        let theme = pen.theme;
        if self.is_badge {
            return draw_badge(pen, (self.rect.x, self.rect.center_y()), &self.text);
        }
        pen.rounded_rect(self.rect, CORNER_RADIUS, theme.edge);
        pen.rounded_rect(self.rect.inset(1.0), CORNER_RADIUS - 1.0, theme.surface);
        pen.text_centered(self.rect.center(), Font::KEY, theme.ink, &self.text);
    }
}

/// Up to three, if the keys have weights. None stands for others of the same weight.
pub(super) fn keys(report: &Report) -> &[KeyRow] {
    let rows = &report.keys.rows;
    let has_names = report.has_weights() && !report.keys.has_only_record_counts;
    let next_weight = rows.get(MAX_BADGES).map_or(0.0, |next| next.weight);
    let is_notable =
        |key: &&KeyRow| has_names && key.weight > next_weight && key.key.is_some() && key.lines_up.is_some();
    &rows[..rows.iter().take(MAX_BADGES).take_while(is_notable).count()]
}

/// `None` if any has no free place beside its mark.
pub(super) fn names<'a>(
    pen: &Pen,
    report: &Report,
    layout: &Layout,
    keys: impl Iterator<Item = &'a KeyRow>,
) -> Option<Vec<Label<'a>>> {
    let mut space = None;
    let label = |key: &'a KeyRow| {
        let space = space.get_or_insert_with(|| free_space(pen, report, layout));
        let name = key_labels::whole(key_labels::in_topic(key, Side::A), usize::MAX)?;
        let text = format!("{name} {}", number::percent(key.share?, &pen.look.labels));
        let (mark, width) = (target(layout, key), (Font::KEY.text_width(&text) + 2.0 * PADDING).ceil());
        let rect = space.claim(places(mark, [width, NAME_HEIGHT], GAP, layout.plane.area(report).x..pen.look.width))?;
        Some(Label::new(layout, key, rect, text, false))
    };
    keys.map(label).collect()
}

pub(super) fn badges<'a>(
    pen: &Pen,
    report: &Report,
    layout: &Layout,
    keys: &'a [KeyRow],
) -> (Vec<Label<'a>>, Footnotes<'a>) {
    let (mut space, mut footnotes) = (free_space(pen, report, layout), Footnotes::default());
    let area = layout.plane.area(report);
    let (across, mut texts) = (area.x..pen.look.width, Space::new(area));
    let outside = [Rect::new(0.0, 0.0, pen.look.width, area.y), Rect { y: area.bottom() + GAP, ..area }];
    let written = layout.marks.iter().filter(|mark| mark.text.is_some()).map(KeyMark::bounds);
    written.chain(outside).chain([Rect { x: 0.0, width: area.x, ..area }]).for_each(|rect| texts.reserve(rect));
    let label = |key: &'a KeyRow| {
        let (name, mark) = (key_labels::in_topic(key, Side::A), target(layout, key));
        footnotes.add(name, key.share.unwrap_or(0.0));
        let places =
            || DISTANCES.into_iter().flat_map(|gap| places(mark, [BADGE_WIDTH, BADGE_HEIGHT], gap, across.clone()));
        // Without a free place, it may cover a mark, but never a text.
        let rect = space
            .claim(places())
            .or_else(|| places().find(|place| texts.is_clear(*place) && place.right() <= across.end))?;
        space.reserve(rect);
        texts.reserve(rect);
        Some(Label::new(layout, key, rect, footnotes.badge(name)?, true))
    };
    let labels = keys.iter().filter_map(label).collect();
    (labels, footnotes)
}

fn free_space(pen: &Pen, report: &Report, layout: &Layout) -> Space {
    let area = layout.plane.area(report);
    let mut space = Space::new(Rect { width: pen.look.width - area.x, ..area });
    for mark in &layout.marks {
        space.reserve(mark.bounds());
    }
    for key in keys(report) {
        space.reserve(target(layout, key));
    }
    space
}

fn nearest(rect: Rect, (x, y): Point) -> Point {
    (clamp(x, rect.x, rect.right()), clamp(y, rect.y, rect.bottom()))
}

fn cell_of(layout: &Layout, key: &KeyRow) -> Rect {
    layout.plane.cell(key.a.unwrap_or(0), key.b.unwrap_or(0))
}

/// The key's mark, or else what its cell has.
fn target(layout: &Layout, key: &KeyRow) -> Rect {
    let cell = cell_of(layout, key);
    let in_cell = || layout.marks.iter().find(|mark| cell.overlaps(Rect::centered(mark.center, 1.0, 1.0)));
    layout.mark_of(key).or_else(in_cell).map_or(cell, KeyMark::bounds)
}

/// To the right and the left of a mark, and then above and below it.
fn places(mark: Rect, [width, height]: [f64; 2], gap: f64, across: Range<f64>) -> impl Iterator<Item = Rect> {
    let (x, y) = mark.center();
    let beside = [mark.right() + gap, mark.x - gap - width].map(|left| (left, y - height / 2.0));
    let lefts = [x - width / 2.0, x - 2.0 * PADDING, x + 2.0 * PADDING - width];
    let lefts = lefts.map(|left| clamp(left, across.start, across.end - width));
    let stacked =
        lefts.into_iter().flat_map(move |left| [mark.y - gap - height, mark.bottom() + gap].map(|top| (left, top)));
    beside.into_iter().chain(stacked).map(move |(left, top)| Rect::snapped(left, top, width, height))
}
