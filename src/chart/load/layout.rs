//! Where the topics of the Load chart are. Lengths are in CSS pixels.
//!
//! Two topics are side by side, unless only the whole width has room for their names. That depends on the keys and the chart's size, and
//! never on a partition count, so a step of the count cannot flip it.

use alloc::vec::Vec;

use super::{MIN_HEIGHT_FOR_BUSIEST, TEXT_LINE, model::Topic, rows::HEADER_HEIGHT};
use crate::{
    chart::{footnotes, geometry::Rect, pen::Pen, scene::Font},
    report::{KeyRow, Report},
    text::{distinct::MIN_COLUMNS, shorten::columns},
};

const MIN_ROW_HEIGHT: f64 = 16.0;
const MAX_ROW_HEIGHT: f64 = 160.0;
/// Between two topics side by side, as a fraction of the chart's width.
const GAP_FRACTION: f64 = 0.03;
/// Between two stacked topics.
const STACK_GAP: f64 = 8.0;
/// For a stacked topic's columns and its busiest row.
const MIN_STACKED_HEIGHT: f64 = 118.0;
/// In a lower chart, the title of a stacked topic shares the line of its mean.
const MIN_HEIGHT_FOR_TITLE_LINES: f64 = 380.0;

/// About what a partition's number and share take.
const ROW_MARGIN: f64 = 72.0;
/// For the gaps around a name, and the number of further keys.
const BESIDE_NAME: f64 = 44.0;
/// The part of a row that names may take from the bars, with the whole width and with half of it.
const MAX_NAME_FRACTION: f64 = 0.62;
const MAX_NAME_FRACTION_SIDE_BY_SIDE: f64 = 0.5;
/// Among many keys, a lighter one gets no room for its name.
const MIN_NAMED_SHARE: f64 = 0.01;

pub(super) struct Layout {
    pub is_stacked: bool,
    /// Of one topic.
    pub width: f64,
    /// After the longest bar; 0 if the names are short, or too long for any layout.
    pub name_room: f64,
    /// Above each topic's area.
    pub title_height: f64,
    gap: f64,
}

/// A topic's part of the chart.
pub(super) struct Place {
    pub index: usize,
    pub area: Rect,
    /// `None` if its rows do not fit, so that it has columns.
    pub row_height: Option<f64>,
    pub first_keyboard_row: u32,
    pub keyboard_row_of_columns: u32,
}

impl Layout {
    pub fn new(pen: &Pen, report: &Report, topics: usize) -> Self {
        let (full, height) = (pen.look.width, pen.look.height - footnotes::LINE);
        let gap = (full * GAP_FRACTION).round();
        let half = ((full - gap) / 2.0).floor();
        let needed = room_for_names(report);
        let fits_in_full = needed <= (full - ROW_MARGIN) * MAX_NAME_FRACTION;
        let fits_in_half = needed <= (half - ROW_MARGIN).max(0.0) * MAX_NAME_FRACTION_SIDE_BY_SIDE;
        let is_stacked = topics > 1 && !fits_in_half && fits_in_full && height >= 2.0 * MIN_STACKED_HEIGHT + STACK_GAP;
        let (width, fits) = if topics == 1 || is_stacked { (full, fits_in_full) } else { (half, fits_in_half) };
        let has_title_line = !report.is_single() && (!is_stacked || height >= MIN_HEIGHT_FOR_TITLE_LINES);
        Self {
            is_stacked,
            width,
            name_room: if fits { needed } else { 0.0 },
            title_height: if has_title_line { TEXT_LINE } else { 0.0 },
            gap: if is_stacked { STACK_GAP } else { gap },
        }
    }

    /// The height that footnotes may take from topics that are not stacked.
    pub fn room_for_footnotes(&self, pen: &Pen, topics: &[Topic]) -> f64 {
        let room = pen.look.height - self.title_height - footnotes::LINE;
        let for_rows = height_of_rows(topics.iter().map(|topic| topic.rows.len()).max().unwrap_or(0));
        room - if for_rows <= room { for_rows } else { MIN_HEIGHT_FOR_BUSIEST }
    }

    pub fn places(&self, topics: &[Topic], height: f64) -> Vec<Place> {
        let rows: Vec<_> = topics.iter().map(|topic| topic.rows.len().max(1)).collect();
        let place = |index: usize, area: Rect, rows: usize, first_keyboard_row: usize| {
            let row_height = ((area.height - HEADER_HEIGHT) / rows as f64).floor().min(MAX_ROW_HEIGHT);
            Place {
                index,
                area,
                row_height: (row_height >= MIN_ROW_HEIGHT).then_some(row_height),
                first_keyboard_row: first_keyboard_row as u32,
                keyboard_row_of_columns: (first_keyboard_row + index) as u32,
            }
        };
        let first = Rect::new(0.0, self.title_height, self.width, height - self.title_height);
        if let (true, &[a, b]) = (self.is_stacked, &rows[..]) {
            // An even height gives the columns of both topics one scale.
            let both = 2.0 * ((height - self.gap) / 2.0 - self.title_height).floor();
            let upper = Rect { height: height_of_upper([a, b], both), ..first };
            let lower = Rect { y: upper.bottom() + self.gap + self.title_height, height: both - upper.height, ..first };
            return [place(0, upper, a, 0), place(1, lower, b, a)].into();
        }
        let most = rows.iter().copied().max().unwrap_or(1);
        let beside = |index: usize| place(index, Rect { x: (self.width + self.gap) * index as f64, ..first }, most, 0);
        (0..rows.len()).map(beside).collect()
    }
}

fn height_of_rows(rows: usize) -> f64 {
    HEADER_HEIGHT + MIN_ROW_HEIGHT * rows as f64
}

/// Divides a height between stacked topics. If not all rows fit, the smaller topic keeps its rows as long as the other has room for columns.
fn height_of_upper([a, b]: [usize; 2], height: f64) -> f64 {
    let [for_a, for_b] = [a, b].map(height_of_rows);
    if for_a + for_b <= height {
        let row_height = ((height - 2.0 * HEADER_HEIGHT) / (a + b) as f64).floor();
        HEADER_HEIGHT + row_height * a as f64
    } else if a == b || for_a.min(for_b) > height - MIN_STACKED_HEIGHT {
        height / 2.0
    } else if a < b {
        for_a
    } else {
        height - for_b
    }
}

/// The width that the longest name of a notable key needs after a bar; 0 if it is short.
fn room_for_names(report: &Report) -> f64 {
    let is_notable = |key: &&KeyRow| report.mapping.has_few_keys || key.share >= Some(MIN_NAMED_SHARE);
    let names = report.keys.rows.iter().take_while(is_notable).flat_map(|key| [&key.key, &key.key_b]).flatten();
    let longest = names.map(|name| columns(name)).max().unwrap_or(0);
    if longest <= MIN_COLUMNS || report.keys.has_only_record_counts {
        0.0
    } else {
        (Font::KEY.width(longest) + BESIDE_NAME).ceil()
    }
}
