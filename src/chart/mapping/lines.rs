//! The Mapping chart for up to 40 keys: a line per key, from its partition in topic A on the left to that in topic B on the right.
//!
//! Each partition number has a horizontal [lane](super::lanes). A key with the same partition in both topics is a solid horizontal line,
//! and any other a dashed curve. If one producer chooses the partition at random, the line is a dotted stub that ends in a question mark.
//! Above 20 keys, the lines are solid, and [only some](crowded) have names. Lengths are in CSS pixels.
//!
//! A *rail* is a topic's vertical axis, at its end of the lanes.

use alloc::{format, string::ToString, vec, vec::Vec};

use self::{
    layout::{Emphasis, Line, MIN_LABEL_PITCH, UNLABELLED_PITCH},
    overflow::Overflow,
};
use super::lanes::Lanes;
use crate::{
    chart::{
        Look, Meaning,
        geometry::{Point, Rect, curve},
        hit::{Layer, Shape},
        key_labels,
        marked::partition_text,
        number,
        pen::{MISMATCH_DASH, Pen, RANDOM_DASH, SHORT_MISMATCH_DASH, Tooltip},
        scene::{Font, UNIT},
        side::Side,
        state::{State, States},
        theme::Rgb,
    },
    order::OrderBy,
    report::{Pick, Report},
    scenario::Measure,
    text::{distinct, labels::fill, shorten::columns},
};

mod crowded;
mod ghosts;
mod labels;
mod layout;
mod overflow;
pub(super) mod overlay;

const BASE_STROKE: f64 = 1.25;
/// Added for each percent of the traffic, or of the keys, that the line represents.
const STROKE_PER_PERCENT: f64 = 0.105;
const MAX_STROKE: f64 = 6.0;
/// Without weights, a thick line would only say that there are few keys.
const MAX_UNWEIGHTED_STROKE: f64 = 2.0;
const MAX_STUB_STROKE: f64 = 3.0;
/// For a key that is drawn over the others.
const MIN_MARKED_STROKE: f64 = 2.5;
const NARROW_STROKE_SCALE: f64 = 0.8;
const HIGHLIGHT_EXTRA_STROKE: f64 = 1.0;
const TYPED_STROKE: f64 = 3.0;
/// For the band behind a pinned line, and that of the key that the why strip follows.
const GLOW_STROKE: f64 = 12.0;
/// For the lines of a small chart, and those of an example beside typed keys.
const THIN_STROKE: f64 = 1.0;
/// For the strokes and end markers of the keys that stand out in a small chart.
const SMALL_SCALE: f64 = 0.7;

/// The part of the problem colour in a counted key's line. It leaves a contrast of 3:1.
const COUNTED_INTENSITY: f64 = 0.7;
/// Replaces `COUNTED_INTENSITY` behind lines that have names.
const UNNAMED_INTENSITY: f64 = 0.4;
const COUNTED_RADIUS: f64 = 2.0;

const START_RADIUS: f64 = 3.25;
const MATCH_END_RADIUS: f64 = 4.25;
const MISMATCH_END_RADIUS: f64 = 5.0;
// The width of the background-coloured rim that separates an end marker from the rail.
const CIRCLE_HALO: f64 = 1.5;
const DIAMOND_HALO: f64 = 1.75;

// From a rail to the ends of the line that leads to a callout.
const LEADER_START: f64 = 4.0;
const LEADER_END: f64 = 10.0;

const HIT_HALF_WIDTH: f64 = 1.5;
/// Extends a key label's hit region to the rail.
const LABEL_HIT_PADDING: f64 = 16.0;
/// A tooltip this close to the previous one moves to `TOOLTIP_GAP` below it.
const MIN_TOOLTIP_GAP: f64 = 4.0;
const TOOLTIP_GAP: f64 = 6.0;
/// What a tooltip needs beside its texts.
const TOOLTIP_FRAME: f64 = 48.0;

/// Draws the lanes, and on them the lines, their end markers, the key labels and the tooltips.
pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let mut lanes = Lanes::new(pen, report);
    let (mut key_lines, overflows) = layout::lay_out(&mut lanes, report, states);
    let notable = if lanes.names_some() {
        states.lasting_keys()
    } else if lanes.is_small {
        Vec::new()
    } else {
        labels::notable_keys(report, states)
    };
    for line in &mut key_lines {
        line.is_notable = notable.contains(&line.key.id);
    }
    let callouts = Side::BOTH.map(|side| key_lines.iter().filter_map(|line| line.callout_y[side]).collect());
    lanes.draw_around(pen, report, states, &callouts);
    // A ghost marks the partition that a key had in the previous report.
    let ghosts = ghosts::apply_transition(pen, &mut key_lines, states);

    let has_glow = |line: &&Line| line.state == State::Pinned || states.is_explained(line.key.id);
    for line in key_lines.iter().filter(has_glow).filter(|_| !lanes.is_small) {
        draw_glow(pen, &lanes, line);
    }
    ghosts::draw_trails(pen, &lanes, &key_lines, &ghosts);
    let mut stacked: Vec<_> = key_lines.iter().collect();
    let is_counted = |line: &Line| !report.mapping.names_keys && !line.stands_out();
    stacked.order_by_key(|line| (!is_counted(line), line.state, line.emphasis, line.is_match(), line.has_row));
    let (counted, stacked) = stacked.split_at(stacked.partition_point(|line| is_counted(line)));
    for line in counted {
        draw_counted_line(pen, &lanes, report, line);
    }
    for line in stacked {
        draw_line(pen, &lanes, line, stroke_width(&lanes, report, line));
    }
    for line in stacked.iter().filter(|line| !lanes.is_small || line.state.is_highlighted()) {
        draw_end_markers(pen, &lanes, line);
    }
    ghosts::draw_rings(pen, &lanes, &key_lines, &ghosts);
    for line in &key_lines {
        draw_key_labels(pen, &lanes, line);
    }
    for overflow in &overflows {
        draw_overflow(pen, &lanes, overflow);
    }
    if !lanes.names_some() {
        labels::name_notable_keys(pen, &lanes, report, states, &key_lines, &notable);
    }
    let occupied = overlay::Occupied::by_lines(&key_lines);
    add_hit_regions(pen, &lanes, &key_lines);
    draw_tooltips(pen, &lanes, report, &key_lines, states);
    overlay::draw(pen, &lanes, report, states, occupied);
}

fn stroke_width(lanes: &Lanes, report: &Report, line: &Line) -> f64 {
    let share = match report.settings.by {
        Measure::Keys => 1.0 / f64::from(report.keys.distinct.max(1)),
        Measure::Traffic => line.key.share.unwrap_or(0.0),
    };
    let max_stroke = if report.has_weights() { MAX_STROKE } else { MAX_UNWEIGHTED_STROKE };
    let mut stroke = (BASE_STROKE + STROKE_PER_PERCENT * share * 100.0).min(max_stroke);
    if lanes.is_narrow {
        stroke *= NARROW_STROKE_SCALE;
    }
    if line.emphasis == Emphasis::Typed && !report.has_traffic_widths() {
        stroke = TYPED_STROKE;
    }
    if line.is_notable && lanes.is_crowded && !report.has_traffic_widths() {
        stroke = stroke.max(MIN_MARKED_STROKE);
    }
    if line.is_own() {
        stroke *= mark_scale(lanes);
    } else if lanes.is_small || (line.emphasis == Emphasis::Example && !report.has_traffic_widths()) {
        stroke = THIN_STROKE;
    }
    if line.state.is_highlighted() { stroke + HIGHLIGHT_EXTRA_STROKE } else { stroke }
}

fn mark_scale(lanes: &Lanes) -> f64 {
    if lanes.is_small { SMALL_SCALE } else { 1.0 }
}

/// Ink for the reader's key, grey for a stub, the success colour for a match, and the problem colour for a mismatch.
fn outcome_color(pen: &Pen, lanes: &Lanes, line: &Line) -> Rgb {
    if line.is_yours() {
        pen.theme.ink
    } else if line.stub_side().is_some() {
        pen.theme.ink3
    } else if line.is_match() {
        pen.paint(if lanes.is_crowded { Meaning::MatchingLine } else { Meaning::MatchingLineWithDot })
    } else {
        pen.paint(if lanes.is_crowded { Meaning::MismatchedLine } else { Meaning::MismatchedDashesWithDiamond })
    }
}

fn draw_glow(pen: &mut Pen, lanes: &Lanes, line: &Line) {
    let [from, to] = line.ends(lanes);
    if line.stub_side().is_none() {
        let color = if line.is_match() { pen.theme.on_tint } else { pen.theme.off_tint };
        pen.path(lanes.curve(from, to), GLOW_STROKE, color);
    }
}

/// One of many lines. A mismatch without a name is pale, unless forced colours leave only the dashes to tell it.
fn draw_counted_line(pen: &mut Pen, lanes: &Lanes, report: &Report, line: &Line) {
    let (mut color, ends @ [from, to]) = (outcome_color(pen, lanes, line), line.ends(lanes));
    let stroke = stroke_width(lanes, report, line);
    if line.is_match() || line.has_row[Side::A] || line.stub_side().is_some() || pen.look.forced.is_some() {
        draw_line(pen, lanes, line, stroke);
    } else {
        color = pen.theme.surface.mix(color, if lanes.names_some() { UNNAMED_INTENSITY } else { COUNTED_INTENSITY });
        pen.path(lanes.curve(from, to), if report.has_traffic_widths() { stroke } else { THIN_STROKE }, color);
    }
    for side in Side::BOTH.into_iter().filter(|&side| line.partitions[side].is_some() && !lanes.is_small) {
        pen.circle(ends[side], COUNTED_RADIUS, color);
    }
}

fn draw_line(pen: &mut Pen, lanes: &Lanes, line: &Line, stroke: f64) {
    let color = outcome_color(pen, lanes, line);
    let ends = line.ends(lanes);
    let [from, to] = ends;
    let is_horizontal = from.1.to_bits() == to.1.to_bits();
    if let Some(side) = line.stub_side() {
        pen.dashed_hline(from.0, to.0, from.1, stroke.min(MAX_STUB_STROKE), color, RANDOM_DASH);
        // Lines that are too dense for labels have no room for the icon either.
        if line.has_row[side] {
            pen.random_icon(ends[side.opposite()], color);
        }
    } else if !line.is_match() && !line.is_yours() && (!lanes.is_crowded || pen.look.forced.is_some()) {
        let dash = if lanes.is_narrow { SHORT_MISMATCH_DASH } else { MISMATCH_DASH };
        pen.dashed_path(&lanes.curve(from, to), stroke, color, dash);
    } else if is_horizontal {
        pen.hline(from.0, to.0, from.1, stroke, color);
    } else {
        // During a transition from the previous report, the ends of a match are still at different heights.
        pen.path(lanes.curve(from, to), stroke, color);
    }
}

/// A line starts with a dot. It ends with a larger dot for a match, or a diamond for a mismatch.
fn draw_end_markers(pen: &mut Pen, lanes: &Lanes, line: &Line) {
    let (color, halo, scale) = (outcome_color(pen, lanes, line), pen.theme.surface, mark_scale(lanes));
    let ends = line.ends(lanes);
    let mut dot = |center: Point, radius: f64| {
        pen.circle(center, (radius + CIRCLE_HALO) * scale, halo);
        pen.circle(center, radius * scale, color);
    };
    if let Some(side) = line.stub_side() {
        return dot(ends[side], START_RADIUS);
    }
    dot(ends[Side::A], START_RADIUS);
    if line.is_match() {
        dot(ends[Side::B], MATCH_END_RADIUS);
    } else {
        pen.diamond(ends[Side::B], (MISMATCH_END_RADIUS + DIAMOND_HALO) * scale, halo);
        pen.diamond(ends[Side::B], MISMATCH_END_RADIUS * scale, color);
    }
}

fn draw_key_labels(pen: &mut Pen, lanes: &Lanes, line: &Line) {
    let (theme, is_highlighted) = (pen.theme, line.state.is_highlighted());
    let (font, color) = match line.state {
        State::Plain if line.emphasis == Emphasis::Example => {
            (Font::KEY, if line.is_match() { theme.on } else { theme.ink2 })
        }
        _ if line.is_match() => (Font::STRONG_KEY, theme.on),
        State::Plain if line.emphasis == Emphasis::Normal && !(lanes.is_crowded && line.is_notable) => {
            (Font::KEY, theme.ink)
        }
        _ => (Font::STRONG_KEY, theme.ink),
    };
    let is_empty_key = line.key.key.as_deref().is_some_and(str::is_empty);
    let color = if is_empty_key && !is_highlighted { theme.ink3 } else { color };
    for side in Side::BOTH {
        if let Some(label) = line.label(side) {
            lanes.indented_text(pen, side, (line.indent[side], line.label_y(side)), font, color, label);
        }
        if let (Some(y), Some(partition)) = (line.callout_y[side], line.partitions[side]) {
            lanes.text_at_edge(pen, side, y, Font::STRONG, color, &partition.to_string());
            let x = |distance| lanes.rail_x(side) - side.inward() * distance;
            pen.path(vec![(x(LEADER_START), line.y[side]), (x(LEADER_END), y)], 1.0, theme.ink3);
        }
    }
}

/// `+3` after a lane's key labels, or `4 keys` in place of them.
fn draw_overflow(pen: &mut Pen, lanes: &Lanes, overflow: &Overflow) {
    let (color, labels, count) = (pen.theme.ink3, &pen.look.labels, overflow.unnamed.len() as u32);
    let [long, short] = if overflow.is_only_row {
        number::key_counts(count, labels)
    } else {
        let long = if lanes.is_crowded { labels.more_values() } else { labels.more() };
        [long, labels.more()].map(|template| fill(template, &number::count(count, labels)))
    };
    let text = if Font::LABEL.words_fit(&long, lanes.label_width(overflow.side)) { long } else { short };
    lanes.indented_text(pen, overflow.side, (overflow.indent, overflow.y), Font::LABEL, color, &text);
}

/// The keyboard order is each partition of topic A followed by its keys, and then each of topic B followed by its stubs.
fn add_hit_regions(pen: &mut Pen, lanes: &Lanes, key_lines: &[Line]) {
    for lane in 0..lanes.partition_counts[Side::A] {
        lanes.add_hit_region(pen, Side::A, lane);
        let mut in_lane: Vec<&Line> = key_lines.iter().filter(|line| line.partitions[Side::A] == Some(lane)).collect();
        // From top to bottom.
        in_lane.order_by_key(|line| (line.y[Side::A].max(0.0) * UNIT) as u64);
        for line in in_lane {
            add_line_regions(pen, lanes, line, Side::A, lane);
        }
    }
    for lane in 0..lanes.partition_counts[Side::B] {
        lanes.add_hit_region(pen, Side::B, lane);
        for line in key_lines.iter().filter(|line| line.partitions == [None, Some(lane)]) {
            add_line_regions(pen, lanes, line, Side::B, lane);
        }
    }
}

/// Makes a line and its labels selectable. The keyboard stops at the label on `side`.
fn add_line_regions(pen: &mut Pen, lanes: &Lanes, line: &Line, side: Side, partition: u32) {
    let (pick, is_stub) = (line.pick(), line.stub_side().is_some());
    pen.hits.add(pick, label_region(lanes, line, side), Layer::Front, lanes.keyboard_row(side, partition));
    let [from, to] = line.ends(lanes);
    let points = if line.is_match() || is_stub { vec![from, to] } else { curve(from, to) };
    pen.hits.add_pointer_only(pick, Shape::Line { points, half_width: HIT_HALF_WIDTH }, Layer::Front);
    if !is_stub {
        pen.hits.add_pointer_only(pick, label_region(lanes, line, side.opposite()), Layer::Front);
    }
}

/// The area of a key's label, or a small one at the end of its line if it has none.
fn label_region(lanes: &Lanes, line: &Line, side: Side) -> Shape {
    let (label_columns, height) =
        line.label(side).map_or((0, UNLABELLED_PITCH), |label| (columns(label), MIN_LABEL_PITCH));
    let reach = |columns| Font::KEY.width(columns) + LABEL_HIT_PADDING;
    let (near, far) = (line.indent[side].checked_sub(1).map_or(0.0, reach), reach(line.indent[side] + label_columns));
    let rect = lanes.rect_at_rail(side, line.label_y(side) - height / 2.0, far - near, height);
    Shape::Rect(Rect { x: rect.x - side.inward() * near, ..rect })
}

/// The lines of the pinned, hovered and focused element, in that order and each once. A partition counts if it highlights only one line.
fn tooltip_targets<'a, 'b>(look: &Look, key_lines: &'a [Line<'b>]) -> Vec<&'a Line<'b>> {
    let target = |selected: Option<Pick>, state: State| {
        let pick = selected?;
        let highlighted: Vec<_> = key_lines.iter().filter(|line| line.state == state).collect();
        let only = if let [line] = highlighted[..] { Some(line) } else { None };
        key_lines.iter().find(|line| line.pick() == pick).or(only)
    };
    let pin = look.pin.filter(|_| look.pin != look.hover && look.pin != look.focus);
    let hover = look.hover.filter(|_| look.hover != look.focus);
    let all = [target(pin, State::Pinned), target(hover, State::Hover), target(look.focus, State::Hover)];
    let mut targets: Vec<_> = all.into_iter().flatten().collect();
    targets.dedup_by_key(|line| line.key.id);
    targets
}

/// A tooltip shows a selected key and its partitions, in the middle of its line.
fn draw_tooltips(pen: &mut Pen, lanes: &Lanes, report: &Report, key_lines: &[Line], states: &States) {
    let mut previous: Option<Rect> = None;
    // Among many lines, a lasting tooltip would hide some.
    let is_needed = |line: &&Line| !lanes.names_some() || line.state == State::Hover;
    for line in tooltip_targets(pen.look, key_lines).into_iter().filter(is_needed) {
        let [from, to] = line.ends(lanes);
        let (x, mut y) = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
        if let Some(previous) = previous
            && (y - previous.center_y()).abs() < previous.height + MIN_TOOLTIP_GAP
        {
            y = previous.center_y() + previous.height + TOOLTIP_GAP;
        }
        let [a, b] = line.partitions.map(partition_text);
        let value = format!("{a} → {b}");
        // Beyond the rails, it would cover names and partition numbers.
        let room = if lanes.is_small { pen.look.width } else { lanes.inner_width() };
        let key_columns =
            Font::KEY.columns_in(room - TOOLTIP_FRAME - Font::KEY.text_width(&value)).max(distinct::MIN_COLUMNS);
        let tooltip = Tooltip {
            name: &key_labels::fit(report, key_labels::in_topic(line.key, Side::A), key_columns),
            value: &value,
            color: outcome_color(pen, lanes, line),
            has_focus_ring: states.is_focused(&line.pick()),
        };
        previous = Some(pen.tooltip((x, y), tooltip));
    }
}
