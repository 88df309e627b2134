//! The load with one candidate key column. All candidates share a scale, so the columns need no axis. Lengths are in CSS pixels.

use alloc::{format, string::String};

use super::{
    columns::{Columns, NUMBERS_HEIGHT},
    model::{Scale, Segment, Topic},
};
use crate::{
    chart::{
        Meaning,
        geometry::Rect,
        key_labels, number,
        pen::Pen,
        placement::{LINE_HEIGHT, Space, keep_inside},
        scene::Font,
        side::Side,
        state::States,
    },
    report::{Report, load::Bar},
    scenario::TopicId,
};

/// For the share above the tallest column, and a key's marker.
const MARGIN_TOP: f64 = 30.0;
const LABEL_OFFSET: f64 = 11.0;
const GAP: f64 = 4.0;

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
    columns.draw_mean(pen, pen.paint(Meaning::Mean));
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

    let Some(index) = topic.leading.filter(|_| topic.headline.is_some()) else { return };
    let Some((key, ends)) = topic.rows[index].stacked().find(|(key, _)| key.id == topic.headline) else { return };
    let mut space = Space::new(Rect::new(0.0, 0.0, width, area.bottom()));
    space.reserve(Rect::centered((x, y), 2.0 * half, 2.0 * LABEL_OFFSET));
    space.reserve(Rect { y: columns.part(0, [0.0, topic.mean]).y, height: 1.0, ..area });
    (0..topic.rows.len()).for_each(|index| space.reserve(columns.extent(index)));
    label_hot_key(pen, key, columns.part(index, ends), &mut space);
}

/// Writes the key's name and its own share beside its segment, or else the share within it.
fn label_hot_key(pen: &mut Pen, key: &Segment, segment: Rect, space: &mut Space) {
    let share = number::percent(key.share, &pen.look.labels);
    let name = key.name.and_then(|name| key_labels::whole(name, usize::MAX));
    let is_inside = Font::STRONG.text_width(&share) + GAP <= segment.width && LINE_HEIGHT <= segment.height;
    if is_inside {
        pen.text_centered(segment.center(), Font::STRONG, pen.theme.text_on_off, &share);
    }
    let texts = if is_inside {
        [name.map(String::from), None]
    } else {
        [name.map(|name| format!("{name} {share}")), Some(share)]
    };
    for text in texts.into_iter().flatten() {
        let width = Font::STRONG_KEY.text_width(&text);
        let tops = (0..=(segment.height - LINE_HEIGHT / 2.0) as u32).map(|down| segment.y + f64::from(down));
        let places = tops.flat_map(|y| {
            [segment.right() + GAP, segment.x - GAP - width].map(|x| Rect::new(x, y, width, LINE_HEIGHT))
        });
        if let Some(place) = space.claim(places) {
            let color = pen.theme.color_of(Meaning::HotKey);
            return pen.text_left((place.x, place.center_y()), Font::STRONG_KEY, color, &text);
        }
    }
}
