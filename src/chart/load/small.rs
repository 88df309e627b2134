//! The small Load chart beside another panel's: the columns of both topics above each other, without values. Lengths are in CSS pixels.

use super::{
    columns::{Columns, NUMBERS_HEIGHT},
    model::{Scale, Topic},
};
use crate::{
    chart::{geometry::Rect, pen::Pen, scene::Font, side::Side, state::States},
    report::Report,
};

/// For the topic's letter.
const MARGIN_LEFT: f64 = 18.0;
/// For the marker of a key.
const MARGIN_TOP: f64 = 10.0;
/// Up to this many unweighted keys in a partition are countable squares.
const MAX_SQUARES: f64 = 8.0;
const MIN_SQUARE_ROWS: f64 = 3.0;
/// Up to this ratio of their partition counts, the topics share one axis.
const MAX_RATIO: f64 = 4.0;

pub(super) fn compose(pen: &mut Pen, report: &Report, sides: &[Side], states: &States) {
    let peak = report.load.peak();
    let unweighted = Side::BOTH.map(|side| report.load.topic(side.topic())).into_iter().find(|load| load.is_unique);
    let square = unweighted.map(|load| 1.0 / load.all_weight()).filter(|share| (peak / share).round() <= MAX_SQUARES);
    let scale = Scale::up_to(peak.max(square.unwrap_or(0.0) * MIN_SQUARE_ROWS));
    let [a, b] = Side::BOTH.map(|side| f64::from(report.settings.topic(side.topic()).partitions));
    let has_one_axis = sides.len() > 1 && a.max(b) <= MAX_RATIO * a.min(b);
    let [shared_margin, own_margin] = if has_one_axis { [NUMBERS_HEIGHT, 0.0] } else { [0.0, NUMBERS_HEIGHT] };
    let height = ((pen.look.height - shared_margin) / sides.len() as f64).floor();
    for (position, &side) in (0..).zip(sides) {
        let width = (pen.look.width - MARGIN_LEFT) * if has_one_axis { side.select(a, b) / a.max(b) } else { 1.0 };
        let area =
            Rect::new(MARGIN_LEFT, height * f64::from(position) + MARGIN_TOP, width, height - MARGIN_TOP - own_margin);
        let topic = Topic::of(pen, report, side, states, &scale);
        let columns = Columns::new(&topic, area);
        columns.draw(pen);
        if square.is_some() {
            for (index, row) in topic.rows.iter().enumerate() {
                for (_, ends) in row.stacked().filter(|(key, _)| key.length > 0.0) {
                    pen.fill_rect(Rect { height: 1.0, ..columns.part(index, ends) }, pen.theme.surface);
                }
            }
        } else if topic.leading.is_some() {
            columns.draw_mean(pen, pen.theme.ink);
        }
        pen.text_left((0.0, area.bottom() - Font::STRONG.size() / 2.0), Font::STRONG, pen.theme.ink3, side.letter());
        if !has_one_axis {
            columns.draw_numbers(pen, area.bottom());
        } else if side.select(a > b, b >= a) {
            columns.draw_numbers(pen, 2.0 * height);
        }
    }
}
