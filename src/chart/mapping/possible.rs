//! The Mapping chart without a key that has two fixed partitions: where records can go. Lengths are in CSS pixels.

use alloc::string::{String, ToString};

use super::{
    lanes::Lanes,
    lines::overlay::{self, Occupied},
};
use crate::{
    chart::{
        Meaning,
        geometry::{Point, Rect, curve},
        key_labels, number,
        pen::{Pen, SHORT_MISMATCH_DASH},
        scene::{Anchor, Font},
        side::Side,
        state::States,
        theme::Rgb,
    },
    order::OrderBy,
    report::{KeyRow, Report, kind::PlacementKind, possible::Pairs, sample::spread},
    text::{distinct, labels::fill},
};

const MAX_PAIRS: usize = 144;
const SMALL_MAX_PAIRS: usize = 48;
const MAX_RECORDS: usize = 64;
const MAX_CHIPS: u32 = 12;
const STROKE: f64 = 1.25;
const MATCH_STROKE: f64 = 2.5;
const END_RADIUS: f64 = 3.5;
const CHIP_HEIGHT: f64 = 18.0;
const PADDING: f64 = 8.0;
/// From a line to the middle of the label above it.
const LABEL_OFFSET: f64 = 12.0;

/// A line for each pair of partitions that a key can have.
pub(super) fn pairs(pen: &mut Pen, report: &Report, states: &States, pairs: Pairs) {
    let lanes = Lanes::new(pen, report);
    lanes.draw(pen, report, states);
    let mut pairs = pairs.list(report, if lanes.is_small { SMALL_MAX_PAIRS } else { MAX_PAIRS });
    pairs.order_by_key(|[a, b]| a == b);
    for [a, b] in pairs {
        let [from, to] = [(Side::A, a), (Side::B, b)].map(|(side, lane)| (lanes.rail_x(side), lanes.center_y(lane)));
        draw_line(pen, from, to, Some(a == b));
    }
    overlay::draw(pen, &lanes, report, states, Occupied::default());
}

/// One key, with a record in each partition of the topic whose producer ignores it.
pub(super) fn fan_out(pen: &mut Pen, report: &Report, states: &States, key: &KeyRow) {
    let (lanes, theme, labels) = (Lanes::new(pen, report), pen.theme, &pen.look.labels);
    lanes.draw(pen, report, states);
    let target = if key.routes()[Side::B].is_spread() && !report.is_single() { Side::B } else { Side::A };
    let (source, count, fixed) = (target.opposite(), lanes.partition_counts[target], key.a.or(key.b));
    let start = (lanes.rail_x(source), fixed.map_or(pen.look.height / 2.0, |lane| lanes.center_y(lane)));
    let target_label = key_labels::label(report, key_labels::in_topic(key, target), lanes.max_key_chars(target));
    let mut occupied = Occupied::default();
    occupied.rows[source].push(start.1);
    if !lanes.is_small {
        let name = key_labels::in_topic(key, source);
        let name = key_labels::fit(report, name, lanes.max_key_chars(source).max(distinct::MIN_COLUMNS));
        lanes.text_at_rail(pen, source, start.1.min(pen.look.height - PADDING), Font::STRONG_KEY, theme.ink, &name);
    }

    let is_in_turn = key.routes()[target].placement == PlacementKind::RoundRobin;
    let name = |lane: u32| fill(labels.record(), &if is_in_turn { (lane + 1).to_string() } else { String::new() });
    let has_chips = count <= MAX_CHIPS && lanes.lane_height > CHIP_HEIGHT && !lanes.is_narrow;
    let chip_width = Font::LABEL.text_width(&name(count - 1)).ceil() + 2.0 * PADDING;
    let rail = lanes.rail_x(target);
    let end_x = rail + target.inward() * if has_chips { chip_width + PADDING } else { 0.0 };
    let matching = fixed.filter(|lane| *lane < count);
    for lane in spread(count, MAX_RECORDS).filter(|lane| Some(*lane) != matching).chain(matching) {
        let y = lanes.center_y(lane);
        let color = draw_line(pen, start, (end_x, y), fixed.map(|fixed| fixed == lane));
        if has_chips {
            let chip = Rect::centered((end_x - target.inward() * chip_width / 2.0, y), chip_width, CHIP_HEIGHT);
            let (fill, text) =
                if Some(lane) == matching { (theme.on, theme.text_on_on) } else { (theme.surface, theme.ink) };
            pen.path([(end_x, y), (rail, y)].into(), STROKE, color);
            pen.fill_rect(chip, color);
            pen.fill_rect(chip.inset(1.0), fill);
            pen.text_centered(chip.center(), Font::LABEL, text, name(lane).trim());
        }
        if lanes.has_room_for_text() {
            pen.circle((rail, y), END_RADIUS, color);
            if let Some(label) = &target_label {
                lanes.text_at_rail(pen, target, y, Font::KEY, theme.ink2, label);
            }
        }
    }
    pen.circle(start, END_RADIUS + 1.0, theme.ink);
    let title = fill(labels.sent_times(), &number::count(count, labels));
    let room = (end_x - start.0).abs() - Font::STRONG.text_width(&title) - 2.0 * PADDING;
    let y = (start.1 - LABEL_OFFSET).max(PADDING);
    if room > 0.0 && !lanes.is_small {
        annotate(pen, source, (start.0, y), theme.ink, &title);
    }
    if matching.is_some() && room > Font::STRONG.text_width(labels.by_chance()) + PADDING {
        annotate(pen, target, (end_x, y), theme.on, labels.by_chance());
    }
    // The fan is this key's line.
    occupied.keys.push(key.id);
    if states.key(key.id).is_highlighted() {
        pen.ring(start, END_RADIUS + 1.0, MATCH_STROKE, theme.ink, theme.surface);
    }
    overlay::draw(pen, &lanes, report, states, occupied);
}

/// Text that runs inward from a point, on a background that hides the lines.
fn annotate(pen: &mut Pen, side: Side, (x, y): Point, color: Rgb, text: &str) {
    let (x, width) = (x + side.inward() * PADDING, Font::STRONG.text_width(text));
    pen.fill_rect(Rect::centered((x + side.inward() * width / 2.0, y), width, 2.0 * PADDING), pen.theme.surface);
    pen.text((x, y), side.select(Anchor::Start, Anchor::End), Font::STRONG, color, text);
}

/// Returns the line's colour. `is_match` is `None` with one topic.
fn draw_line(pen: &mut Pen, from: Point, to: Point, is_match: Option<bool>) -> Rgb {
    let color = is_match.map_or(pen.theme.ink3, |is_match| {
        pen.paint(if is_match { Meaning::MatchingLine } else { Meaning::MismatchedDashes })
    });
    if is_match == Some(true) {
        pen.path([from, to].into(), MATCH_STROKE, color);
    } else {
        pen.dashed_path(&curve(from, to), STROKE, color, SHORT_MISMATCH_DASH);
    }
    color
}
