//! The Load chart: a row for each partition, with its share of the topic's traffic. Two topics share one scale.
//!
//! The [`model`] reads the report once, and the [`layout`] puts two topics side by side or above each other. [`rows`] draws them, with
//! the [`labels`] that fit. No name is cut: a chart that lacks the room for whole ones has badges and [`Footnotes`]. Where the rows
//! would be too low, [`columns`] shows all partitions, and only the busiest have a row. Lengths are in CSS pixels.

use alloc::{format, string::String, vec::Vec};

use self::{
    columns::Columns,
    layout::{Layout, Place},
    model::{Scale, Topic},
    rows::Rows,
};
use super::{
    Chart,
    footnotes::{self, Footnotes},
    geometry::Rect,
    key_labels,
    marked::Role,
    number,
    pen::{MEAN_DASH, Pen},
    placement::Space,
    scene::{Font, Mark},
    side::Side,
    state::States,
    topic_labels,
};
use crate::{
    report::Report,
    text::labels::{fill, fill_all},
};

pub(super) mod candidate;
mod columns;
mod labels;
mod layout;
mod model;
mod rows;
pub(super) mod salt;
mod small;
#[cfg(test)]
mod tests;
pub(super) mod units;

const TEXT_LINE: f64 = 16.0;

// Below the columns:
const BUSIEST_ROWS: usize = 3;
const BUSIEST_ROW_HEIGHT: f64 = 20.0;
/// A lower topic has one row.
const MIN_HEIGHT_FOR_BUSIEST: f64 = 185.0;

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
    let layout = Layout::new(pen, report, sides.len());
    let mut rows = Rows::new(pen, &topics, layout.width, layout.name_room);
    let mut footnotes = Footnotes::default();
    if !layout.is_stacked && topics.iter().any(|topic| rows.would_cut(pen, topic)) {
        footnotes = labels::footnotes(&topics, layout.room_for_footnotes(pen, &topics));
        rows.use_badges(pen, &topics, &footnotes);
    }
    // The selected key's line is always kept, so that hovering and typing move nothing.
    let bottom = pen.look.height - footnotes::LINE - footnotes.height();
    for (place, side) in layout.places(&topics, bottom).iter().zip(sides) {
        let (topic, area) = (&mut topics[place.index], place.area);
        topic.animate(pen, *side, &scale);
        let mut header = Space::new(Rect { height: TEXT_LINE, ..area });
        if !report.is_single() {
            draw_title(pen, report, *side, &layout, area, &mut header);
        }
        match place.row_height {
            Some(height) => rows.draw_all(pen, topic, place, height, &mut header),
            None => draw_overview(pen, topic, &rows, place, &mut header),
        }
    }
    footnotes.draw(pen, report, bottom);
    draw_last_line(pen, &topics, &footnotes, states, sides[0]);
}

/// Names the selected key if the chart has not, or else gives a hot key's share that had no room.
fn draw_last_line(pen: &mut Pen, topics: &[Topic], footnotes: &Footnotes, states: &States, side: Side) {
    let (labels, y) = (&pen.look.labels, pen.look.height - footnotes::LINE / 2.0);
    let has_text = |is_it: &dyn Fn(&str, Font) -> bool| {
        pen.scene.marks.iter().any(|mark| matches!(mark, Mark::Text { text, font, .. } if is_it(text, *font)))
    };
    let selected = states.marked_keys().pop().filter(|marked| {
        let name = key_labels::in_topic(marked.key, side);
        let is_named = || has_text(&|text, font| font == Font::STRONG_KEY && text == name);
        marked.role != Role::Typed && footnotes.badge(name).is_none() && !is_named()
    });
    let hot_key = topics.iter().find_map(|topic| {
        let key =
            topic.rows.get(topic.leading?)?.segments.iter().find(|key| key.id.is_some() && key.id == topic.headline)?;
        let share = number::percent(key.share, labels);
        let text = format!("{} {}", key.name?, fill(labels.traffic_share(), &share));
        (!has_text(&|text, _| text.split(' ').any(|word| word == share))).then_some(text)
    });
    if let Some(marked) = selected {
        marked.pill(side, pen.look.width).draw(pen, (0.0, y));
    } else if let Some(text) = hot_key.filter(|text| Font::LABEL.text_width(text) <= pen.look.width) {
        pen.text_left((0.0, y), Font::LABEL, pen.theme.ink2, &text);
    }
}

/// Names the topic above its area or, in a low chart, in the first line of it.
fn draw_title(pen: &mut Pen, report: &Report, side: Side, layout: &Layout, area: Rect, header: &mut Space) {
    let (font, color) = if layout.is_stacked { (Font::STRONG, pen.theme.ink) } else { (Font::LABEL, pen.theme.ink3) };
    let title = if layout.title_height > 0.0 {
        let title = fill_all(pen.look.labels.partition_of(), &[("topic", &report.settings.topic(side.topic()).name)]);
        topic_labels::title(report, side, font, area.width, title)
    } else {
        let name = topic_labels::fit(report, side, font, area.width / 2.0);
        header.reserve(Rect { width: font.text_width(&name), height: TEXT_LINE, ..area });
        name
    };
    pen.text_left((area.x, area.y - layout.title_height + TEXT_LINE / 2.0), font, color, &title);
}

fn mean_label(pen: &Pen, topic: &Topic) -> String {
    format!("{} {}", pen.look.labels.fair(), number::percent_tenths(topic.mean_share, &pen.look.labels))
}

/// A column for each partition, above the rows of the busiest.
fn draw_overview(pen: &mut Pen, topic: &Topic, rows: &Rows, place: &Place, header: &mut Space) {
    const SWATCH_WIDTH: f64 = 18.0;
    let area = place.area;
    let count = if area.height < MIN_HEIGHT_FOR_BUSIEST { 1 } else { BUSIEST_ROWS };
    let rows_top = area.bottom() - BUSIEST_ROW_HEIGHT * count as f64;
    let baseline = rows_top - columns::NUMBERS_HEIGHT - if count > 1 { TEXT_LINE + 4.0 } else { 4.0 };
    let top = area.y + 2.0 * TEXT_LINE;
    let columns = Columns::new(topic, Rect { y: top, height: (baseline - top).max(1.0), ..area });
    let (mean, y) = (mean_label(pen, topic), area.y + TEXT_LINE / 2.0);
    let width = SWATCH_WIDTH + Font::LABEL.text_width(&mean);
    if let Some(Rect { x, .. }) = header.claim([area.x, area.right()].map(|x| header.line_at((x, y), width))) {
        pen.dashed_hline(x, x + SWATCH_WIDTH - 4.0, y + 0.5, 1.0, pen.theme.ink, MEAN_DASH);
        pen.text_left((x + SWATCH_WIDTH, y), Font::LABEL, pen.theme.ink3, &mean);
    }
    columns.make_selectable(pen, place.keyboard_row_of_columns);
    columns.draw(pen);
    columns.draw_mean(pen, pen.theme.ink);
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
