//! A column for each partition, without names: for many partitions, small charts and the cards of key columns. Lengths are in CSS pixels.

use alloc::{string::ToString, vec};

use super::model::{Emphasis, HOT_KEY_INSET, Row, RowState, Topic, paint};
use crate::{
    chart::{
        Meaning,
        geometry::Rect,
        hit::Layer,
        number,
        pen::{MEAN_DASH, Pen},
        placement::{LINE_HEIGHT, Space, keep_inside},
        scene::{Font, fast_round},
        theme::Rgb,
    },
    report::load::hot::Tone,
};

pub(super) const NUMBERS_HEIGHT: f64 = 17.0;
const NUMBER_GAP: f64 = 8.0;
/// A column's width as a fraction of the pitch.
const COLUMN_FRACTION: f64 = 0.9;
const MAX_WIDTH: f64 = 120.0;
/// Thinner columns have no room for an outline, and would hide their colour.
const MIN_DISTINCT_WIDTH: f64 = 3.0;
/// So many of the tallest columns have their share above them, if they are hot.
const MAX_SHARES: usize = 5;
const MARKER_RADIUS: f64 = 4.5;

pub(super) struct Columns<'a> {
    topic: &'a Topic<'a>,
    area: Rect,
    pitch: f64,
    width: f64,
}

impl<'a> Columns<'a> {
    pub fn new(topic: &'a Topic, area: Rect) -> Self {
        let pitch = area.width / topic.rows.len().max(1) as f64;
        Self { topic, area, pitch, width: (pitch * COLUMN_FRACTION).min(MAX_WIDTH).min(pitch - 1.0).max(1.0).round() }
    }

    fn y(&self, length: f64) -> f64 {
        self.area.bottom() - fast_round(self.area.height * length)
    }

    /// The part of a column between two lengths.
    pub fn part(&self, index: usize, [start, end]: [f64; 2]) -> Rect {
        let x = fast_round(self.area.x + self.pitch * (index as f64 + 0.5) - self.width / 2.0);
        Rect::new(x, self.y(end), self.width, self.y(start) - self.y(end))
    }

    fn rows(&self) -> impl Iterator<Item = (usize, &'a Row<'a>)> {
        self.topic.rows.iter().enumerate()
    }

    /// Adds a hit region for each column with its number, and shades the selected one.
    pub fn make_selectable(&self, pen: &mut Pen, keyboard_row: u32) {
        for (index, row) in self.rows() {
            let (x, y) = (self.area.x + self.pitch * index as f64, self.area.y - LINE_HEIGHT);
            let column = Rect::new(x, y, self.pitch, self.area.bottom() + NUMBERS_HEIGHT - y);
            if row.state > RowState::Plain {
                pen.fill_rect(Rect { width: self.pitch.max(1.0), ..column }, pen.theme.sunken);
            }
            if row.state == RowState::Focused {
                pen.focus_ring(column);
            }
            pen.hits.add_rect(row.pick, column, Layer::Back, keyboard_row);
        }
    }

    pub fn draw(&self, pen: &mut Pen) {
        // A thin hot column is widened over its neighbours.
        for is_hot in [false, true] {
            for (index, row) in self.rows().filter(|(_, row)| row.is_hot == is_hot) {
                self.draw_column(pen, index, row);
            }
        }
        pen.rect(self.area.x, self.area.bottom(), self.area.width, 1.0, pen.theme.edge);
        for (index, row) in self.rows().filter(|(_, row)| has_marker(row)) {
            let column = self.part(index, [0.0, row.length]);
            let x = keep_inside(column.center_x(), 2.0 * MARKER_RADIUS, 0.0..=pen.look.width);
            let (y, ink) = (column.y - MARKER_RADIUS - 1.0, pen.theme.ink);
            if row.emphasis() == Emphasis::Draft {
                pen.diamond((x, y), MARKER_RADIUS, ink);
            } else {
                pen.polygon(
                    vec![(x, column.y - 2.0), (x - MARKER_RADIUS, y - 2.0), (x + MARKER_RADIUS, y - 2.0)],
                    ink,
                    1.0,
                );
            }
        }
    }

    fn draw_column(&self, pen: &mut Pen, index: usize, row: &Row) {
        let (theme, is_thin) = (pen.theme, self.width < MIN_DISTINCT_WIDTH);
        let fill = |pen: &mut Pen, ends, tone, emphasis| {
            let mut rect = self.part(index, ends);
            if is_thin && row.is_hot && self.topic.leading == Some(index) {
                rect.x =
                    keep_inside(rect.center_x(), MIN_DISTINCT_WIDTH, 0.0..=pen.look.width) - MIN_DISTINCT_WIDTH / 2.0;
                rect.width = MIN_DISTINCT_WIDTH;
            }
            let color = match tone {
                // A column has no room for an outline.
                Tone::Plain | Tone::Bucket if emphasis >= Emphasis::Selected => theme.ink,
                Tone::Plain if is_thin => theme.rest,
                _ => paint(pen, tone),
            };
            if tone == Tone::HotKey && rect.width.min(rect.height) > 4.0 * HOT_KEY_INSET {
                rect = rect.inset(HOT_KEY_INSET);
            }
            pen.fill_rect(Rect { y: rect.y.min(rect.bottom() - 1.0), height: rect.height.max(1.0), ..rect }, color);
        };
        match self.part(index, [row.fixed, row.length]) {
            spread if spread.height < 2.0 => {}
            spread if is_thin => pen.fill_rect(spread, theme.line),
            spread => pen.dashed_outline(spread, pen.paint(Meaning::Spread)),
        }
        if row.fixed > 0.0 {
            fill(pen, [0.0, row.fixed], row.rest_tone, Emphasis::None);
        }
        for (key, ends) in
            row.stacked().filter(|(key, _)| key.tone != row.rest_tone || key.emphasis == Emphasis::Selected)
        {
            fill(pen, ends, key.tone, key.emphasis);
        }
    }

    pub fn draw_mean(&self, pen: &mut Pen, color: Rgb) {
        pen.dashed_hline(self.area.x, self.area.right(), self.y(self.topic.mean) + 0.5, 1.0, color, MEAN_DASH);
    }

    /// Numbers the partitions at a step that fits: 1, 2 or 5 times a power of ten.
    pub fn draw_numbers(&self, pen: &mut Pen, baseline: f64) {
        let (Some(first), Some(last)) = (self.topic.rows.first(), self.topic.rows.last()) else { return };
        let (pitch, last) = (self.pitch / f64::from(first.partitions[1] + 1), last.partitions[1]);
        let distance = Font::LABEL.text_width(&last.to_string()) + NUMBER_GAP;
        let mut steps = [1, 10, 100, 1_000].into_iter().flat_map(|power| [power, 2 * power, 5 * power]);
        let step = steps.find(|step| f64::from(*step) * pitch >= distance).unwrap_or(last + 1);
        for partition in (0..=last).step_by(step as usize) {
            let text = partition.to_string();
            let half_width = Font::LABEL.text_width(&text) / 2.0;
            let x = self.area.x + (pitch * (f64::from(partition) + 0.5)).max(half_width);
            if x + half_width <= self.area.right() {
                pen.text_centered(
                    (x, baseline + NUMBERS_HEIGHT - LINE_HEIGHT / 2.0),
                    Font::LABEL,
                    pen.theme.ink3,
                    &text,
                );
            }
        }
    }

    /// A column with its marker.
    pub fn extent(&self, index: usize) -> Rect {
        let row = &self.topic.rows[index];
        let (column, marker) = (self.part(index, [0.0, row.length]), 2.0 * MARKER_RADIUS * f64::from(has_marker(row)));
        Rect { y: column.y - marker, height: column.height + marker, ..column }
    }

    /// Adds the goal, the expected and previous heights, and the shares that have a free place.
    pub fn annotate(&self, pen: &mut Pen, space: &mut Space) {
        let (theme, area) = (pen.theme, self.area);
        for (index, row) in self.rows() {
            let column = self.extent(index);
            space.reserve(column);
            if let Some(length) = row.expected {
                pen.rect(
                    column.center_x(),
                    self.y(length) - 1.0,
                    column.width / 2.0,
                    2.0,
                    pen.paint(Meaning::Expected),
                );
            }
            if let Some(y) = row.previous.map(|length| self.y(length)).filter(|y| (y - self.y(row.length)).abs() >= 1.0)
            {
                pen.ghost_hline(column.x, column.right(), y);
            }
        }
        space.reserve(Rect { y: self.y(self.topic.mean), height: 1.0, ..area });
        if let Some((length, label)) = self.topic.goal {
            let (y, width) = (self.y(length), Font::STRONG.text_width(label));
            pen.hline(area.x, area.right(), y, 4.0, theme.surface);
            pen.hline(area.x, area.right(), y, 2.0, theme.on);
            let places =
                [area.right(), area.x, area.center_x()].map(|x| space.line_at((x, y - LINE_HEIGHT / 2.0 - 2.0), width));
            if let Some(rect) = space.claim(places) {
                pen.text_centered(rect.center(), Font::STRONG, theme.on, label);
            }
        }
        for (rank, index) in self.topic.busiest_first().into_iter().take(MAX_SHARES).enumerate() {
            let (row, column) = (&self.topic.rows[index], self.extent(index));
            let text = number::percent(row.share, &pen.look.labels);
            let (width, y) = (Font::STRONG.text_width(&text) + 2.0, column.y - LINE_HEIGHT / 2.0 - 1.0);
            let xs = [column.center_x(), column.x + width / 2.0, column.right() - width / 2.0];
            let places = xs.map(|x| space.line_at((x, y), width));
            // A label on a lower column would make it seem the next.
            let Some(rect) = space.claim(places).filter(|_| row.is_hot || rank == 0) else { break };
            pen.text_centered(rect.center(), Font::STRONG, if row.is_hot { theme.off } else { theme.ink }, &text);
        }
    }
}

fn has_marker(row: &Row) -> bool {
    row.emphasis() >= Emphasis::Selected
}
