//! The rows of the Load chart: a partition's number, its share, and a bar with a segment for each heavy key. Lengths are in CSS pixels.

use alloc::{vec, vec::Vec};

use super::{
    TEXT_LINE,
    labels::{GAP, Label, Labeller, PADDING},
    layout::Place,
    mean_label,
    model::{Emphasis, HOT_KEY_INSET, MIN_HEAVY, Row, RowState, Topic, paint},
};
use crate::{
    chart::{
        Meaning,
        footnotes::{Footnotes, draw_badge},
        geometry::Rect,
        hit::{Layer, Shape},
        number,
        pen::Pen,
        placement::{LINE_HEIGHT, Space},
        scene::Font,
    },
    report::{Pick, load::hot::Tone},
    text::{distinct::MIN_COLUMNS, labels::fill, shorten::columns},
};

/// A line of text, and the pointer at the mean.
pub(super) const HEADER_HEIGHT: f64 = TEXT_LINE + POINTER_SIZE + 1.0;
const POINTER_SIZE: f64 = 4.0;
/// A narrower topic has no warning triangles, and counts a single key only in a hot row.
const MIN_ROOMY_WIDTH: f64 = 250.0;
const ICON_SIZE: f64 = 9.0;
const BAR_FRACTION: f64 = 0.74;
const MAX_BAR_HEIGHT: f64 = 96.0;
/// Thinner segments are not set apart, unless they are selected.
const MIN_SEGMENT_WIDTH: f64 = 3.0;
const MARK_STROKE: f64 = 2.0;

/// From this width, a part of each row stays free for the names that follow the longest bar.
const MIN_WIDTH_FOR_NAMES: f64 = 400.0;
const NAMES_FRACTION: f64 = 0.2;

/// What the rows of both topics share, so that their bars have one scale.
pub(super) struct Rows<'a> {
    number_width: f64,
    /// From a row's left edge to its bar.
    margin: f64,
    is_narrow: bool,
    /// From the start of a bar to the end of its row, and to that of the scale.
    end: f64,
    scale_width: f64,
    /// `None` if the rows have names.
    badges: Option<&'a Footnotes<'a>>,
}

impl<'a> Rows<'a> {
    /// `name_room` stays free after the longest bar.
    pub fn new(pen: &Pen, topics: &[Topic], width: f64, name_room: f64) -> Self {
        let is_narrow = width < MIN_ROOMY_WIDTH;
        let last_rows = topics.iter().flat_map(|topic| topic.rows.iter().rev().take(2));
        let numbers =
            last_rows.map(|row| Font::STRONG.text_width(&number::range(row.partitions[0], row.partitions[1])));
        let shares = topics.iter().flat_map(|topic| &topic.rows).map(|row| row.share).filter(|share| *share > 0.0);
        let extremes = [shares.clone().fold(0.1, f64::min), shares.fold(0.1, f64::max)];
        let [least, most] = extremes.map(|share| Font::STRONG.text_width(&number::percent(share, &pen.look.labels)));
        let number_width = (numbers.fold(0.0, f64::max) + if is_narrow { 4.0 } else { 14.0 }).ceil();
        let margin = (number_width + least.max(most) + if is_narrow { 9.0 } else { 18.0 + ICON_SIZE }).ceil();
        let end = (width - margin - MARK_STROKE).max(1.0);
        let usual_room = if end < MIN_WIDTH_FOR_NAMES { 0.0 } else { (end * NAMES_FRACTION).round() };
        let scale_width = (end - name_room.max(usual_room)).max(1.0);
        Self { number_width, margin, is_narrow, end, scale_width, badges: None }
    }

    /// Whether a row lacks the room for its hot key's name, or for its heaviest key's if that is long.
    pub fn would_cut(&self, pen: &Pen, topic: &Topic) -> bool {
        topic.rows.iter().any(|row| {
            let Some(lead) = row.segments.iter().find(|key| key.id.is_some()) else { return false };
            let is_heavy = topic.has_few_keys || lead.share >= MIN_HEAVY * topic.mean_share;
            let mut labeller = Labeller::new(pen, row, self.scale_width, self.end);
            labeller.add_names(1);
            labeller.named == 0
                && (lead.id == topic.headline || (is_heavy && lead.name.map(columns) > Some(MIN_COLUMNS)))
        })
    }

    /// Replaces the names by badges. Among few keys, each bar leaves room for its count.
    pub fn use_badges(&mut self, pen: &Pen, topics: &[Topic], footnotes: &'a Footnotes) {
        let rows = topics.iter().filter(|topic| topic.has_few_keys).flat_map(|topic| &topic.rows);
        if let Some(count) = rows.filter_map(|row| row.keys).max().map(|keys| number::keys(keys, &pen.look.labels)) {
            self.scale_width = (self.end - Font::LABEL.text_width(&count) - GAP).floor().max(1.0);
        }
        self.badges = Some(footnotes);
    }

    /// The part of an area that the scale spans.
    fn plot(&self, area: Rect) -> Rect {
        Rect { x: area.x + self.margin, width: self.scale_width, ..area }
    }

    /// Every row, below the labels of the mean and the goal. A key is a stop of the keyboard only in the first topic.
    pub fn draw_all(&self, pen: &mut Pen, topic: &Topic, place: &Place, height: f64, header: &mut Space) {
        let area = place.area;
        self.draw_header(pen, topic, area, header);
        for (index, row) in (0..).zip(&topic.rows) {
            let rect = Rect { y: area.y + HEADER_HEIGHT + height * f64::from(index), height, ..area };
            let keyboard_row = place.first_keyboard_row + index;
            pen.hits.add_rect(row.pick, rect, Layer::Back, keyboard_row);
            self.draw(pen, topic, row, rect, (place.index == 0 && topic.has_few_keys).then_some(keyboard_row));
            if row.state == RowState::Focused {
                pen.focus_ring(rect);
            }
        }
    }

    /// A row whose column is the stop of the keyboard.
    pub fn draw_one(&self, pen: &mut Pen, topic: &Topic, row: &Row, rect: Rect) {
        pen.hits.add_pointer_only(row.pick, Shape::Rect(rect), Layer::Back);
        self.draw(pen, topic, row, rect, None);
    }

    fn draw_header(&self, pen: &mut Pen, topic: &Topic, area: Rect, space: &mut Space) {
        let (theme, plot, y) = (pen.theme, self.plot(area), area.y + TEXT_LINE / 2.0);
        let mean = mean_label(pen, topic);
        let goal = topic.goal.map(|(length, label)| (length, label, Font::STRONG, theme.on));
        for (length, text, font, color) in goal.into_iter().chain([(topic.mean, &*mean, Font::LABEL, theme.ink3)]) {
            let (x, width) = (x_of(plot, length), font.text_width(text) + 2.0 * PADDING);
            // The later places are for a title on the same line.
            let shifts = [0.0, -0.5, 0.5, 0.75, 1.0, 1.25, 1.5];
            let places = shifts.map(|shift| space.line_at((x + shift * (width - 4.0 * PADDING), y), width));
            let Some(rect) = space.claim(places) else { continue };
            pen.text_centered(rect.center(), font, color, text);
            let (top, half) = (area.y + TEXT_LINE, POINTER_SIZE.min(area.right() - x));
            pen.polygon(vec![(x - half, top), (x + half, top), (x, top + POINTER_SIZE)], color, 1.0);
        }
        // Two topics have it in their titles.
        let title = fill(pen.look.labels.partition(), "");
        if area.y == 0.0 && space.claim([space.line_at((area.x, y), Font::LABEL.words_width(title.trim()))]).is_some() {
            pen.text_left((area.x, y), Font::LABEL, theme.ink3, title.trim());
        }
    }

    fn draw(&self, pen: &mut Pen, topic: &Topic, row: &Row, rect: Rect, keyboard_row: Option<u32>) {
        let (theme, plot) = (pen.theme, self.plot(rect));
        let height = (rect.height * BAR_FRACTION).clamp(LINE_HEIGHT, MAX_BAR_HEIGHT);
        let inset = ((rect.height - height) / 2.0).floor();
        let bar = Rect { y: rect.y + inset, height: rect.height - 2.0 * inset, ..plot };
        if row.state > RowState::Plain {
            pen.fill_rect(rect, theme.chrome);
        }
        pen.fill_rect(span(plot, [0.0, topic.mean]), theme.sunken);
        pen.rect(plot.x - 1.0, rect.y, 1.0, rect.height, theme.edge);
        self.draw_margin(pen, row, Rect { x: rect.x, ..bar });

        let mut labeller = Labeller::new(pen, row, self.scale_width, self.end);
        match self.badges {
            Some(footnotes) => labeller.add_badges(footnotes),
            // A selected row has its numbers after the bar.
            None => labeller.add_names(if row.state < RowState::Pinned { usize::MAX } else { row.is_hot.into() }),
        }
        let is_brief = self.is_narrow && !row.is_hot && self.badges.is_none();
        labeller.add_count(1 + u32::from(is_brief), x_of(plot, topic.mean) - plot.x);
        let labels = labeller.labels;
        draw_bar(pen, row, bar, keyboard_row);
        draw_marks(pen, topic, row, plot, &labels);
        for Label { x, text, style } in labels {
            match style {
                Some((font, color)) => pen.text_left((bar.x + x, bar.center_y()), font, color, &text),
                None => draw_badge(pen, (bar.x + x, bar.center_y()), &text),
            }
        }
    }

    fn draw_margin(&self, pen: &mut Pen, row: &Row, area: Rect) {
        let (theme, chip) = (pen.theme, Rect { width: self.number_width, ..area });
        let is_marked = row.state >= RowState::Pinned || row.emphasis() >= Emphasis::Selected;
        let (fill, color) = if is_marked { (theme.ink, theme.surface) } else { (theme.sunken, theme.ink) };
        pen.fill_rect(chip, fill);
        pen.text_centered(chip.center(), Font::STRONG, color, &number::range(row.partitions[0], row.partitions[1]));
        let plain = if row.share > 0.0 { theme.ink } else { theme.ink3 };
        let (font, color) = if row.is_hot { (Font::STRONG, theme.off) } else { (Font::LABEL, plain) };
        let right = area.x + self.margin - if self.is_narrow { 4.0 } else { 7.0 };
        pen.text_right((right, chip.center_y()), font, color, &number::percent(row.share, &pen.look.labels));
        if row.is_hot && !self.is_narrow {
            pen.triangle((chip.right() + ICON_SIZE, chip.center_y() + ICON_SIZE / 2.0), ICON_SIZE, color);
        }
    }
}

fn x_of(plot: Rect, length: f64) -> f64 {
    plot.x + (plot.width * length).round()
}

fn span(plot: Rect, [start, end]: [f64; 2]) -> Rect {
    Rect { x: x_of(plot, start), width: x_of(plot, end) - x_of(plot, start), ..plot }
}

fn draw_bar(pen: &mut Pen, row: &Row, plot: Rect, keyboard_row: Option<u32>) {
    let (fixed, spread) = (span(plot, [0.0, row.fixed]), span(plot, [row.fixed, row.length]));
    if spread.width >= MARK_STROKE {
        pen.dashed_outline(spread, pen.paint(Meaning::Spread));
    }
    if row.fixed > 0.0 {
        pen.fill_rect(Rect { width: fixed.width.max(1.0), ..fixed }, paint(pen, row.rest_tone));
    }
    let mut selected = Vec::new();
    for (segment, ends) in row.stacked() {
        let rect = span(plot, ends);
        let has_frame = segment.tone == Tone::HotKey && rect.width > 4.0 * HOT_KEY_INSET;
        if segment.tone != row.rest_tone && rect.width > 0.0 {
            pen.fill_rect(if has_frame { rect.inset(HOT_KEY_INSET) } else { rect }, paint(pen, segment.tone));
        }
        if segment.emphasis == Emphasis::Selected {
            selected.push(Rect { width: rect.width.max(1.0), ..rect });
        }
        if rect.width < MIN_SEGMENT_WIDTH {
            continue;
        }
        if rect.right() < fixed.right() {
            pen.rect(rect.right() - 1.0, rect.y, 1.0, rect.height, pen.theme.surface);
        }
        match (segment.id.filter(|_| segment.name.is_some()), keyboard_row) {
            (Some(id), Some(index)) => pen.hits.add_rect(Pick::Key { id }, rect, Layer::Front, index),
            (Some(id), None) => pen.hits.add_pointer_only(Pick::Key { id }, Shape::Rect(rect), Layer::Front),
            (None, _) => {}
        }
    }
    for rect in selected {
        pen.outline(rect.outset(1.0), MARK_STROKE, pen.theme.ink);
    }
}

/// The goal, the expected share and the previous length. No line crosses a text.
fn draw_marks(pen: &mut Pen, topic: &Topic, row: &Row, plot: Rect, labels: &[Label]) {
    let clear = ((plot.height - LINE_HEIGHT) / 2.0).max(MARK_STROKE);
    let pieces = |length: f64| {
        let line = Rect { x: x_of(plot, length) - MARK_STROKE / 2.0, width: MARK_STROKE, ..plot };
        if labels.iter().any(|label| label.x < line.right() - plot.x && line.x - plot.x < label.right()) {
            vec![Rect { height: clear, ..line }, Rect { y: plot.bottom() - clear, height: clear, ..line }]
        } else {
            vec![line]
        }
    };
    // Forced colours hide the pale band.
    for piece in pen.look.forced.iter().flat_map(|_| pieces(topic.mean)) {
        pen.fill_rect(Rect { width: 1.0, ..piece }, pen.theme.edge);
    }
    for piece in topic.goal.iter().flat_map(|(length, _)| pieces(*length)) {
        pen.fill_rect(Rect { x: piece.x - 1.0, width: MARK_STROKE + 2.0, ..piece }, pen.theme.surface);
        pen.fill_rect(piece, pen.theme.on);
    }
    if let Some(tick) = row.expected.and_then(|length| pieces(length).pop()) {
        let height = tick.height.min(plot.height / 2.0).round();
        pen.fill_rect(Rect { y: tick.bottom() - height, height, ..tick }, pen.paint(Meaning::Expected));
    }
    for piece in
        row.previous.filter(|length| (length - row.length).abs() * plot.width >= 1.0).into_iter().flat_map(pieces)
    {
        pen.ghost_path(&[(piece.center_x(), piece.y), (piece.center_x(), piece.bottom())]);
    }
}
