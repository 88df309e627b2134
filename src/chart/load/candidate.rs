//! The load with one candidate key column. All candidates share a scale, so the columns need no axis. Lengths are in CSS pixels.

use super::{
    columns::{Columns, NUMBERS_HEIGHT},
    model::{Scale, Topic},
};
use crate::{
    chart::{
        geometry::Rect, key_labels, number, pen::Pen, placement::keep_inside, scene::Font, side::Side, state::States,
    },
    report::{Report, load::Bar},
    scenario::TopicId,
};

/// For the share above the tallest column, and a key's marker.
const MARGIN_TOP: f64 = 30.0;
const LABEL_OFFSET: f64 = 11.0;
const GAP: f64 = 6.0;

pub(in crate::chart) fn compose(pen: &mut Pen, report: &Report, states: &States, index: usize) {
    let Some(candidate) = report.load.candidates.get(index) else { return };
    let (heat, width) = (report.candidate_heat(candidate), pen.look.width);
    let all_bars = report.load.candidates.iter().flat_map(|one| &one.load.all_traffic().bars);
    let scale = Scale::up_to(all_bars.map(Bar::height).fold(0.0, f64::max));
    let mut topic = Topic::new(heat, Side::A, &scale, false);
    // The report's keys are those of the selected column.
    if candidate.is_key {
        topic.emphasize(states, if report.load.of == TopicId::B { Side::B } else { Side::A }, &scale);
    }
    let area = Rect::new(0.0, MARGIN_TOP, width, pen.look.height - MARGIN_TOP - NUMBERS_HEIGHT - 2.0);
    let columns = Columns::new(&topic, area);
    columns.draw(pen);
    columns.draw_mean(pen);
    columns.draw_numbers(pen, area.bottom());

    let load = heat.load;
    let Some(busiest) = load.busiest.map(|partition| load.bar_index(partition)).filter(|at| *at < topic.rows.len())
    else {
        return;
    };
    let share = number::percent(load.busiest_share.unwrap_or(0.0), &pen.look.labels);
    let (column, half) = (columns.extent(busiest), Font::LARGE.text_width(&share) / 2.0);
    let (x, y) = (keep_inside(column.center_x(), 2.0 * half, 0.0..=width), column.y - LABEL_OFFSET);
    let color = if heat.is_orange { pen.theme.off } else { pen.theme.ink };
    pen.text_centered((x, y), Font::LARGE, color, &share);
    let room = Font::STRONG_KEY.columns_in(x.max(width - x) - half - GAP);
    let hot_key = load.busiest_key.as_ref().filter(|_| heat.is_orange && load.has_hot_key());
    match hot_key.and_then(|key| key_labels::whole(key, room)) {
        Some(name) if x > width / 2.0 => pen.text_right((x - half - GAP, y), Font::STRONG_KEY, color, name),
        Some(name) => pen.text_left((x + half + GAP, y), Font::STRONG_KEY, color, name),
        None => {}
    }
}
