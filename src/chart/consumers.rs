//! Who consumes what: a row for each member, a column for each partition number, one line where a member has both sides. Topics that
//! are not joined have no lines; in a share group each partition stands before all members. Few partitions are drawn as [`rails`].

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{
    Labels, number,
    pen::{FAIR_DASH, OFF_DASH_SHORT, Pen},
    scene::{Point, Type},
    state::States,
};
use crate::{
    report::{MemberRow, Pick, Report},
    scenario::{Join, consumers::SHARE_GROUP},
};

mod counts;
mod rails;

/// Where the rows begin.
const TOP: f64 = 24.0;
/// What stands below the rows.
const BELOW: f64 = 20.0;
/// Past so many numbers a row says only how many it has.
const MAX_COLUMNS: u32 = 32;
/// The same in a narrower column.
const LEAST_PITCH: f64 = 14.0;

/// The width of the column of consumers: with names, and with bare numbers under a heading.
const NAMES: f64 = 104.0;
const NUMBERS: f64 = 64.0;
/// The lowest and the highest row. Between them, the rows fill the chart.
const ROW: [f64; 2] = [13.0, 172.0];

/// So wide is a partition that stands before all members.
const BAR: f64 = 10.0;

/// Where everything is.
struct Plot<'a> {
    rows: &'a [MemberRow],
    left: f64,
    right: f64,
    row: f64,
    columns: u32,
    pitch: f64,
    is_joined: bool,
    topics: u32,
    is_shared: bool,
}

impl<'a> Plot<'a> {
    fn new(pen: &Pen, report: &'a Report) -> Self {
        let rows = &report.consumers.drawn_rows[..];
        let side = if pen.narrow() { 88.0 } else { 150.0 };
        // Nobody knows the loads of a share group.
        let is_shared = report.settings.assignor == SHARE_GROUP;
        let right = if is_shared { pen.look.width } else { pen.look.width - side };
        let room = pen.look.height - TOP - BELOW;
        let row = number::within((room / rows.len().max(1) as f64).floor(), ROW[0], ROW[1]);
        let columns = report.settings.a.partitions.max(report.settings.b.partitions);
        let needed = if columns <= MAX_COLUMNS { f64::from(columns) * LEAST_PITCH } else { 0.0 };
        let left = if !pen.narrow() && NAMES + needed <= right { NAMES } else { NUMBERS };
        Self {
            rows,
            left,
            right,
            row,
            columns,
            pitch: (right - left) / f64::from(columns),
            is_joined: report.settings.join != Join::None.id(),
            topics: report.settings.topics,
            is_shared,
        }
    }

    fn top(&self, row: usize) -> f64 {
        TOP + self.row * row as f64
    }

    fn middle(&self, row: usize) -> f64 {
        self.top(row) + self.row / 2.0
    }

    fn bottom(&self) -> f64 {
        self.top(self.rows.len())
    }

    fn has_columns(&self) -> bool {
        self.topics <= 2 && self.columns <= MAX_COLUMNS && self.pitch >= LEAST_PITCH
    }

    /// The row of the member that has a partition, if that one is drawn.
    fn row_of(&self, owners: &[Option<u32>], number: u32) -> Option<usize> {
        let owner = owners.get(number as usize).copied().flatten()?;
        self.rows.iter().position(|row| row.member == owner)
    }

    /// The size of a partition's box.
    fn size(&self) -> (f64, f64) {
        let width = number::within((self.pitch * 0.76 / f64::from(self.topics)).floor(), 6.0, 30.0);
        (width, if width < 12.0 { 8.0 } else { number::within(self.row - 6.0, 8.0, 26.0) })
    }

    /// What stands in a box of a width: the topic's letter, and the number where all numbers have room.
    fn name(&self, of: &Partitions, width: f64) -> String {
        if self.topics == 1 {
            return number::group(of.number, of.last);
        }
        let letter = if of.topic == 0 { "A" } else { "B" };
        let has_room = Type::STRONG.room(1 + (self.columns - 1).to_string().len()) + 2.0 <= width;
        if of.number == of.last && has_room { format!("{letter}{}", of.number) } else { letter.into() }
    }

    /// The middle of a box: topic A's is left in its column, topic B's right.
    fn place(&self, topic: usize, number: u32, row: usize) -> Point {
        let part = if self.topics == 1 {
            0.5
        } else if topic == 0 {
            0.25
        } else {
            0.75
        };
        ((self.left + self.pitch * (f64::from(number) + part)).round(), self.middle(row).round())
    }
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let plot = Plot::new(pen, report);
    if plot.topics == 2
        && plot.is_joined
        && !plot.is_shared
        && let Some(rails) = rails::Rails::new(pen, report)
    {
        return rails.draw(pen, report, states);
    }
    if plot.has_columns() {
        draw_columns(pen, &plot);
    }
    draw_rows(pen, &plot, states);
    if plot.is_shared {
        draw_shared(pen, &plot, report, states);
        return;
    }
    if plot.has_columns() {
        draw_numbers(pen, &plot, report, states);
    } else if plot.topics == 2 {
        counts::draw(pen, &plot);
    } else {
        counts::draw_totals(pen, &plot);
    }
    draw_loads(pen, &plot, report);
}

/// `consumer 3`, or only the number.
pub(super) fn consumer(labels: &Labels, number: u32, is_named: bool) -> String {
    if is_named { format!("{} {number}", labels.member()) } else { number.to_string() }
}

/// Every partition before all members; of too many one box for each topic.
fn draw_shared(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let marked = marked(report, states);
    let topics = [&report.settings.a, &report.settings.b];
    for (topic, settings) in topics.into_iter().enumerate().take(plot.topics as usize) {
        let last = settings.partitions - 1;
        let boxes =
            if plot.has_columns() { (0..=last).map(|number| (number, number)).collect() } else { vec![(0, last)] };
        for (number, last) in boxes {
            let (middle, width) = if plot.has_columns() {
                (plot.place(topic, number, 0).0, plot.size().0.min(BAR))
            } else {
                (f64::midpoint(plot.left, plot.right).round() + if topic == 0 { -40.0 } else { 40.0 }, 60.0)
            };
            let place = (middle, f64::midpoint(plot.top(0), plot.bottom()));
            let size = (width, plot.bottom() - plot.top(0) - 12.0);
            let is_marked = marked.iter().any(|places| places[topic].is_some_and(|at| (number..=last).contains(&at)));
            let of = Partitions { topic, number, last, row: 0 };
            draw_box(pen, &plot.name(&of, width), place, size, &of, is_marked, states);
        }
    }
}

/// The lanes of the numbers, and the numbers above them.
fn draw_columns(pen: &mut Pen, plot: &Plot) {
    let theme = pen.theme;
    let long = number::fill(pen.look.labels.partition(), &(plot.columns - 1).to_string());
    let is_long = Type::LABEL.room(number::columns(&long)) + 6.0 <= plot.pitch;
    let every = number::every(plot.pitch, 22.0);
    for column in 0..plot.columns {
        let left = plot.left + plot.pitch * f64::from(column);
        pen.rect(left + 1.0, TOP, plot.pitch - 2.0, plot.bottom() - TOP, theme.chrome);
        if column.is_multiple_of(every) {
            let digits = column.to_string();
            let text = if is_long { number::fill(pen.look.labels.partition(), &digits) } else { digits };
            pen.mid_text((left + plot.pitch / 2.0, 11.0), Type::LABEL, theme.ink3, &text);
        }
    }
}

/// Names, hairlines, and the ground of what is pointed at.
fn draw_rows(pen: &mut Pen, plot: &Plot, states: &States) {
    let theme = pen.theme;
    let width = pen.look.width;
    let is_named = plot.left >= NAMES;
    if !is_named {
        pen.start_text((0.0, 11.0), Type::LABEL, theme.ink3, pen.look.labels.member());
    }
    pen.rect(0.0, TOP, width, 1.0, theme.line);
    for (place, row) in plot.rows.iter().enumerate() {
        let area = [0.0, plot.top(place), width, plot.row];
        let pick = Pick::Member { member: row.member };
        if states.marked(&pick) {
            pen.rect(area[0], area[1], area[2], area[3], theme.sunken);
        }
        pen.rect(0.0, area[1] + plot.row, width, 1.0, theme.line);
        if states.focused(&pick) {
            pen.focus_ring(area);
        }
        let name = consumer(&pen.look.labels, row.member, is_named);
        pen.start_text((4.0, plot.middle(place)), Type::STRONG, theme.ink, &name);
        pen.hits.area(pick, area, 0, place as u32);
    }
}

/// Both sides of each number, and the line between them.
fn draw_numbers(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let [a, b] = &report.consumers.owners;
    for number in 0..plot.columns {
        if let (true, Some(one), Some(other)) = (plot.is_joined, plot.row_of(a, number), plot.row_of(b, number)) {
            draw_line(pen, plot, number, one, other);
        }
    }
    draw_ghosts(pen, plot, [a, b]);
    let marked = marked(report, states);
    for &(topic, owners) in &[(0, a), (1, b)] {
        for number in 0..plot.columns {
            if let Some(row) = plot.row_of(owners, number) {
                let is_marked = marked.iter().any(|places| places.get(topic) == Some(&Some(number)));
                let (place, of) = (plot.place(topic, number, row), Partitions { topic, number, last: number, row });
                draw_box(pen, &plot.name(&of, plot.size().0), place, plot.size(), &of, is_marked, states);
            }
        }
    }
}

/// Where the keys are that stand out.
fn marked(report: &Report, states: &States) -> Vec<[Option<u32>; 2]> {
    report.keys.rows.iter().filter(|row| states.key(row.id).stands_out()).map(|row| [row.a, row.b]).collect()
}

/// Where the boxes that moved were.
fn draw_ghosts(pen: &mut Pen, plot: &Plot, owners: [&Vec<Option<u32>>; 2]) {
    let Some(before) = pen.look.traced() else { return };
    let (width, height) = plot.size();
    for (topic, (now, then)) in owners.into_iter().zip(&before.consumers.owners).enumerate() {
        for number in 0..plot.columns {
            let (Some(now), Some(then)) = (plot.row_of(now, number), plot.row_of(then, number)) else { continue };
            if now != then {
                let (x, y) = plot.place(topic, number, then);
                let area = [(x - width / 2.0).round(), (y - height / 2.0).round(), width, height];
                pen.frame_dashed(area, pen.theme.edge);
            }
        }
    }
}

/// Level where one member has both, slanted where two have one each.
fn draw_line(pen: &mut Pen, plot: &Plot, number: u32, one: usize, other: usize) {
    let theme = pen.theme;
    let half = plot.size().0 / 2.0;
    let ((x0, y0), (x1, y1)) = (plot.place(0, number, one), plot.place(1, number, other));
    let (from, to) = ((x0 + half, y0), (x1 - half, y1));
    if one == other {
        pen.level(from.0, to.0, y0, 3.0, theme.on);
        return;
    }
    pen.dashed(&[from, to], 1.5, theme.off, OFF_DASH_SHORT);
    let middle = (f64::midpoint(from.0, to.0), f64::midpoint(y0, y1));
    if plot.row >= 24.0 && plot.pitch >= 40.0 {
        pen.sign_off(middle, 7.0);
    } else {
        pen.diamond(middle, 4.0, theme.off);
    }
}

/// What a box stands for.
struct Partitions {
    topic: usize,
    number: u32,
    last: u32,
    /// The row that it is in for the keyboard.
    row: usize,
}

/// Topic A's partition is filled, topic B's an outline.
fn draw_box(
    pen: &mut Pen,
    text: &str,
    (x, y): Point,
    (width, height): (f64, f64),
    &Partitions { topic, number, last, row }: &Partitions,
    is_marked: bool,
    states: &States,
) {
    let theme = pen.theme;
    let (left, top) = ((x - width / 2.0).round(), (y - height / 2.0).round());
    let id = ["a", "b"].get(topic).copied().unwrap_or_default();
    let pick = Pick::Partition { topic: id, partition: number, last };
    let around = [left - 3.0, top - 3.0, width + 6.0, height + 6.0];
    if is_marked || states.marked(&pick) {
        pen.frame(around, 1.5, theme.ink);
    }
    if states.focused(&pick) {
        pen.focus_ring(around);
    }
    pen.rect(left, top, width, height, theme.ink);
    if topic == 1 {
        // A low one needs the room for its number.
        let stroke = if (13.0..18.0).contains(&height) { 1.0 } else { 1.5 };
        pen.rect(left + stroke, top + stroke, width - 2.0 * stroke, height - 2.0 * stroke, theme.surface);
    }
    if Type::STRONG.room(text.len()) + 2.0 <= width && height >= 13.0 {
        let color = if topic == 0 { theme.surface } else { theme.ink };
        pen.mid_text((x, y), Type::STRONG, color, text);
    }
    pen.hits.area(pick, [left, top, width, height], 1, row as u32);
}

/// The load of each member as a bar and per cent, and a line at the fair share.
fn draw_loads(pen: &mut Pen, plot: &Plot, report: &Report) {
    let theme = pen.theme;
    let labels = &pen.look.labels;
    let left = plot.right + 12.0;
    let full = pen.look.width - left - 48.0;
    pen.start_text((left, 11.0), Type::LABEL, theme.ink3, labels.traffic());
    let Some(most) = report.consumers.busiest_share else { return };
    let bar = |share: f64| (full * share / most).round();
    for (place, row) in plot.rows.iter().enumerate() {
        let (share, y) = (row.share.unwrap_or(0.0), plot.middle(place));
        let long = if share > 0.0 { bar(share).max(2.0) } else { 0.0 };
        pen.rect(left, (y - 3.0).round(), long, 6.0, theme.edge);
        pen.end_text((pen.look.width, y), Type::LABEL, theme.ink, &number::percent(share, labels));
    }
    let fair = report.consumers.fair_share;
    let x = left + bar(fair);
    let mut y = TOP;
    while y < plot.bottom() {
        pen.rect(x, y, 1.5, FAIR_DASH[0], theme.ink);
        y += FAIR_DASH[0] + FAIR_DASH[1];
    }
    let text = format!("{} {}", labels.fair(), number::percent(fair, labels));
    let half = Type::LABEL.room(number::columns(&text)) / 2.0;
    let middle = number::within(x, plot.left, pen.look.width - half);
    pen.mid_text((middle, plot.bottom() + 11.0), Type::LABEL, theme.ink3, &text);
}
