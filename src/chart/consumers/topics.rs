//! The topic columns of the Consumers chart, with each partition in its consumer's row.
//!
//! If all partitions fit side by side, each hangs from its topic's heading. Otherwise a row lists ranges. Lengths are in CSS pixels.

use alloc::{string::ToString, vec::Vec};

use core::ops::RangeInclusive;

use super::{
    boxes::{PartitionBox, draw_box, highlighted_keys},
    table::{HEADING_Y, MARGIN_TOP, Table},
};
use crate::{
    chart::{
        geometry::{Rect, clamp},
        number,
        pen::Pen,
        scene::Font,
        side::Side,
        state::States,
        topic_labels,
    },
    report::{KeyRow, Report, consumers::TopicAssignment},
    text::{distinct, labels::fill},
};

/// The topics that do not fit at this width are only counted, in a heading of [`MORE_TOPICS_WIDTH`].
const MIN_COLUMN_WIDTH: f64 = 56.0;
const MORE_TOPICS_WIDTH: f64 = 28.0;
const COLUMN_GAP: f64 = 16.0;
const NARROW_COLUMN_GAP: f64 = 6.0;
const HEADING_RULE: f64 = 2.0;
const PADDING: f64 = 4.0;

/// Larger topics always have ranges, and their partitions cannot be selected.
const MAX_SINGLE_PARTITIONS: u32 = 32;
const MIN_PITCH: f64 = 21.0;
const MAX_PITCH: f64 = 64.0;
const MIN_BOX_SIZE: f64 = 13.0;
const MAX_BOX_SIZE: f64 = 28.0;
const BOX_GAP: f64 = 2.0;

struct Column<'a> {
    table: &'a Table<'a>,
    topic: &'a TopicAssignment,
    /// `None` for a topic other than A and B.
    side: Option<Side>,
    is_outlined: bool,
    left: f64,
    width: f64,
    highlighted: &'a [&'a KeyRow],
}

pub(super) fn draw(pen: &mut Pen, table: &Table, report: &Report, states: &States) {
    let all = &report.consumers.charted.topics;
    let mut available = table.right - table.left;
    let topics = &all[..all.len().min(((available / MIN_COLUMN_WIDTH) as usize).max(Side::BOTH.len()))];
    if topics.len() < all.len() {
        available -= MORE_TOPICS_WIDTH;
        let text = fill(pen.look.labels.more(), &(all.len() - topics.len()).to_string());
        pen.text_left((table.left + available, HEADING_Y), Font::STRONG, pen.theme.ink2, &text);
    }
    let step = (available / topics.len() as f64).floor();
    let width = step - if pen.is_narrow() { NARROW_COLUMN_GAP } else { COLUMN_GAP };
    let most_partitions = topics.iter().map(|topic| topic.partitions).fold(1, u32::max);
    let pitch = (width / f64::from(most_partitions)).min(MAX_PITCH).floor();
    let highlighted = &highlighted_keys(report, states);
    for (index, topic) in topics.iter().enumerate() {
        let left = table.left + step * index as f64;
        let is_outlined = index == 1 && report.consumers.joins_pair();
        let column =
            Column { table, topic, is_outlined, side: Side::BOTH.get(index).copied(), left, width, highlighted };
        column.draw_heading(pen, report, step - PADDING);
        if report.settings.is_share_group() {
            column.draw_shared(pen, states);
        } else if most_partitions <= MAX_SINGLE_PARTITIONS && pitch >= MIN_PITCH {
            let previous = pen.look.ghost_report().and_then(|before| before.consumers.charted.topics.get(index));
            column.draw_partitions(pen, pitch, previous, states);
        } else {
            for row in 0..table.rows.len() {
                column.draw_ranges(pen, row, states);
            }
        }
        column.draw_vacancies(pen);
    }
}

impl Column<'_> {
    fn box_size(&self) -> f64 {
        clamp(self.table.row_height - 2.0 * PADDING, MIN_BOX_SIZE, MAX_BOX_SIZE)
    }

    /// The topic's name, which may extend to `name_width`, and if there is room its partition count.
    fn draw_heading(&self, pen: &mut Pen, report: &Report, name_width: f64) {
        let theme = pen.theme;
        pen.rect(self.left, MARGIN_TOP - HEADING_RULE, self.width, HEADING_RULE, theme.ink);
        let (whole, room) = (&*self.topic.name, Font::STRONG.columns_in(name_width));
        let name = match self.side {
            Some(side) if !report.has_three_or_more_topics() => {
                topic_labels::fit(report, side, Font::STRONG, name_width)
            }
            // Further topics have no letter to stand for them.
            _ => distinct::shorten(whole, report.topic_names(), room.max(1)),
        };
        pen.text_left((self.left, HEADING_Y), Font::STRONG, theme.ink, &name);
        let count = number::count(self.topic.partitions, &pen.look.labels);
        if !pen.is_narrow() && Font::STRONG.text_width(&name) + PADDING + Font::LABEL.text_width(&count) <= self.width {
            pen.text_right((self.left + self.width, HEADING_Y), Font::LABEL, theme.ink2, &count);
        }
    }

    /// A box for each partition, and an outline in the row that it has left since `previous`.
    fn draw_partitions(&self, pen: &mut Pen, pitch: f64, previous: Option<&TopicAssignment>, states: &States) {
        let width = (pitch - BOX_GAP).min(MAX_BOX_SIZE);
        for partition in 0..self.topic.partitions {
            let row_in = |topic: &TopicAssignment| {
                let owner = topic.owners.get(partition as usize).copied().flatten()?;
                self.table.rows.iter().position(|row| row.member == owner)
            };
            let Some(row) = row_in(self.topic) else { continue };
            let x = (self.left + pitch * f64::from(partition) + width / 2.0).round();
            let rect = |row| Rect::centered((x, self.table.center_y(row)), width, self.box_size());
            pen.rect(x, MARGIN_TOP, 1.0, rect(row).y - MARGIN_TOP, pen.theme.edge);
            if let Some(old_row) = previous.and_then(row_in).filter(|old_row| *old_row != row) {
                pen.ghost_outline(rect(old_row));
            }
            self.draw_box(pen, partition..=partition, row, rect(row), states);
        }
    }

    /// A consumer's ranges, on as many lines as its row has room for, and then the number of partitions that did not fit.
    fn draw_ranges(&self, pen: &mut Pen, row: usize, states: &States) {
        let ranges = owned_ranges(self.topic, self.table.rows[row].member);
        let (size, template) = (self.box_size(), pen.look.labels.more());
        let line_height = size + BOX_GAP;
        let mut unlisted: u32 = ranges.iter().map(|[first, last]| last - first + 1).sum();
        let more_width = Font::LABEL.text_width(&fill(template, &unlisted.to_string())) + BOX_GAP;
        let is_last_line = |y: f64| y + 2.0 * line_height + 2.0 * PADDING > self.table.row_height;
        let (mut x, mut y, mut boxes) = (0.0, 0.0, Vec::new());
        for [first, last] in ranges {
            let width = (Font::STRONG.text_width(&number::range(first, last)) + 2.0 * PADDING).max(size).ceil();
            if x > 0.0 && x + width > self.width && !is_last_line(y) {
                (x, y) = (0.0, y + line_height);
            }
            let remaining = unlisted - (last - first + 1);
            let reserved = if remaining > 0 && is_last_line(y) { more_width } else { 0.0 };
            if x + width + reserved > self.width {
                break;
            }
            boxes.push((first..=last, Rect::new(self.left + x, y, width, size)));
            (x, unlisted) = (x + width + BOX_GAP, remaining);
        }
        let top = (self.table.center_y(row) - f64::midpoint(y, size)).round();
        for (partitions, rect) in boxes {
            self.draw_box(pen, partitions, row, Rect { y: top + rect.y, ..rect }, states);
        }
        if unlisted > 0 {
            let text = fill(template, &unlisted.to_string());
            pen.text_left((self.left + x, top + y + size / 2.0), Font::LABEL, pen.theme.ink2, &text);
        }
    }

    /// In a share group every consumer reads every partition, so one box spans all rows.
    fn draw_shared(&self, pen: &mut Pen, states: &States) {
        let last = self.topic.partitions - 1;
        let width = (Font::STRONG.text_width(&number::range(0, last)) + 2.0 * PADDING).ceil();
        let rect = Rect::new(self.left, MARGIN_TOP, width, self.table.bottom() - MARGIN_TOP);
        self.draw_box(pen, 0..=last, 0, rect, states);
    }

    /// An empty box for each idle consumer. The first says why.
    fn draw_vacancies(&self, pen: &mut Pen) {
        let (theme, size, text) = (pen.theme, self.box_size(), pen.look.labels.none_left());
        for (index, row) in self.table.idle_rows().enumerate() {
            let rect = Rect::centered((self.left + size / 2.0, self.table.center_y(row)), size, size);
            pen.fill_rect(rect, theme.surface);
            pen.dashed_outline(rect, theme.off);
            if index == 0 && size + 2.0 * PADDING + Font::LABEL.text_width(text) <= self.width {
                pen.text_left((rect.right() + 2.0 * PADDING, rect.center_y()), Font::LABEL, theme.off, text);
            }
        }
    }

    fn draw_box(&self, pen: &mut Pen, partitions: RangeInclusive<u32>, row: usize, rect: Rect, states: &States) {
        let (first, last) = (*partitions.start(), *partitions.end());
        if let Some(side) = self.side {
            let partition_box = PartitionBox { side, partitions, row, rect };
            partition_box.draw_state(pen, self.highlighted, states);
            if first == last && self.topic.partitions <= MAX_SINGLE_PARTITIONS {
                partition_box.make_selectable(pen);
            }
        }
        draw_box(pen, rect, &number::range(first, last), self.is_outlined);
    }
}

/// The first and last partition of each run that a consumer has.
fn owned_ranges(topic: &TopicAssignment, consumer: u32) -> Vec<[u32; 2]> {
    let mut ranges: Vec<[u32; 2]> = Vec::new();
    for (partition, _) in (0..).zip(&topic.owners).filter(|(_, owner)| **owner == Some(consumer)) {
        match ranges.last_mut() {
            Some([_, last]) if *last + 1 == partition => *last = partition,
            _ => ranges.push([partition; 2]),
        }
    }
    ranges
}
