//! The Load chart: a row for each partition, with its share of the topic's traffic. Two topics stand side by side on one scale.
//!
//! The [`model`] reads the report once. [`rows`] draws it, with the [`labels`] that fit. No name is cut: a chart
//! that lacks the room for whole ones has badges and [`footnotes`]. Where the rows would be too low, [`columns`]
//! shows all partitions, and only the busiest have a row. Lengths are in CSS pixels.

use alloc::{format, string::String, vec::Vec};

use self::{
    columns::Columns,
    footnotes::Footnotes,
    model::{Scale, Topic},
    rows::Rows,
};
use super::{
    Chart,
    geometry::Rect,
    marked::Role,
    number,
    pen::{MEAN_DASH, Pen},
    placement::Space,
    scene::Font,
    side::Side,
    state::States,
    topic_labels,
};
use crate::{report::Report, text::labels::fill_all};

pub(super) mod candidate;
mod columns;
mod footnotes;
mod labels;
mod model;
mod rows;
pub(super) mod salt;
mod small;
#[cfg(test)]
mod tests;
pub(super) mod units;

const TEXT_LINE: f64 = 16.0;
const MIN_ROW_HEIGHT: f64 = 16.0;
const MAX_ROW_HEIGHT: f64 = 160.0;
/// Between two topics, as a fraction of the chart's width.
const GAP_FRACTION: f64 = 0.03;

// Below the columns:
const BUSIEST_ROWS: usize = 3;
const BUSIEST_ROW_HEIGHT: f64 = 20.0;
/// A lower chart has one row.
const MIN_HEIGHT_FOR_BUSIEST: f64 = 220.0;

pub(super) fn compose(pen: &mut Pen, chart: Chart, report: &Report, states: &States) {
    let sides: &[Side] = match chart {
        Chart::Load if !report.is_single() => &Side::BOTH,
        Chart::LoadB => &[Side::B],
        _ => &[Side::A],
    };
    if pen.is_small {
        return small::compose(pen, report, sides, states);
    }
    let scale = Scale::of(pen, report);
    let mut topics: Vec<_> = sides.iter().map(|side| Topic::of(pen, report, *side, states, &scale)).collect();
    let gap = (pen.look.width * GAP_FRACTION).round();
    let width = ((pen.look.width + gap) / topics.len() as f64 - gap).floor();
    let top = if report.is_single() { 0.0 } else { TEXT_LINE };
    let most_rows = topics.iter().map(|topic| topic.rows.len()).max().unwrap_or(0).max(1);
    let mut rows = Rows::new(pen, &topics, width);
    let mut footnotes = Footnotes::default();
    if topics.iter().any(|topic| rows.would_cut(pen, topic)) {
        let for_rows = top + rows::HEADER_HEIGHT + MIN_ROW_HEIGHT * most_rows as f64;
        let for_chart = if for_rows <= pen.look.height { for_rows } else { MIN_HEIGHT_FOR_BUSIEST };
        Topic::lighten_all_but_hot_keys(&mut topics);
        footnotes = Footnotes::new(&topics, pen.look.height - for_chart);
        rows.use_badges(pen, &topics, &footnotes);
    }
    let height = pen.look.height - footnotes.height() - top;
    let row_height = ((height - rows::HEADER_HEIGHT) / most_rows as f64).floor().min(MAX_ROW_HEIGHT);
    for ((index, topic), side) in (0..).zip(&topics).zip(sides) {
        let area = Rect::new((width + gap) * f64::from(index), top, width, height);
        if !report.is_single() {
            let title =
                fill_all(pen.look.labels.partition_of(), &[("topic", &report.settings.topic(side.topic()).name)]);
            let title = topic_labels::title(report, *side, Font::LABEL, width, title);
            pen.text_left((area.x, TEXT_LINE / 2.0), Font::LABEL, pen.theme.ink3, &title);
        }
        if row_height >= MIN_ROW_HEIGHT {
            rows.draw_all(pen, topic, area, row_height, index == 0);
        } else {
            draw_overview(pen, topic, &rows, area, index);
        }
    }
    footnotes.draw(pen, report, states.marked_keys().pop().filter(|key| key.role != Role::Typed), sides[0]);
}

fn mean_label(pen: &Pen, topic: &Topic) -> String {
    format!("{} {}", pen.look.labels.fair(), number::percent_tenths(topic.mean_share, &pen.look.labels))
}

/// A column for each partition, above the rows of the busiest.
fn draw_overview(pen: &mut Pen, topic: &Topic, rows: &Rows, area: Rect, keyboard_row: u32) {
    const SWATCH_WIDTH: f64 = 18.0;
    let count = if area.bottom() + footnotes::LINE < MIN_HEIGHT_FOR_BUSIEST { 1 } else { BUSIEST_ROWS };
    let rows_top = area.bottom() - BUSIEST_ROW_HEIGHT * count as f64;
    let baseline = rows_top - columns::NUMBERS_HEIGHT - if count > 1 { TEXT_LINE + 4.0 } else { 4.0 };
    let top = area.y + 2.0 * TEXT_LINE;
    let columns = Columns::new(topic, Rect { y: top, height: (baseline - top).max(1.0), ..area });
    let (mean, y) = (mean_label(pen, topic), area.y + TEXT_LINE / 2.0);
    if SWATCH_WIDTH + Font::LABEL.text_width(&mean) <= area.width {
        pen.dashed_hline(area.x, area.x + SWATCH_WIDTH - 4.0, y + 0.5, 1.0, pen.theme.ink, MEAN_DASH);
        pen.text_left((area.x + SWATCH_WIDTH, y), Font::LABEL, pen.theme.ink3, &mean);
    }
    columns.make_selectable(pen, keyboard_row);
    columns.draw(pen);
    columns.draw_mean(pen);
    columns.draw_numbers(pen, baseline);
    columns.annotate(pen, &mut Space::new(Rect { y: top - TEXT_LINE, height: baseline - top + TEXT_LINE, ..area }));

    let (shown, has_selection) = topic.notable_rows(count);
    let title =
        if has_selection { pen.look.labels.busiest_and_selected() } else { pen.look.labels.busiest_partitions() };
    if count > 1 && !shown.is_empty() && Font::LABEL.text_width(title) <= area.width {
        pen.text_left((area.x, rows_top - TEXT_LINE / 2.0), Font::LABEL, pen.theme.ink3, title);
    }
    for (position, row) in (0..).zip(shown) {
        let y = rows_top + BUSIEST_ROW_HEIGHT * f64::from(position);
        rows.draw_one(pen, topic, row, Rect { y, height: BUSIEST_ROW_HEIGHT, ..area });
    }
}
