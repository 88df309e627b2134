//! The Mapping chart for many keys, as a Sankey diagram: one band per pair of partitions, as thick as its share of the traffic or keys.
//!
//! Topic A's partitions are [lanes](super::lanes) on the left, and topic B's on the right. A band between equal partition numbers is
//! horizontal and comes first in its lane. The others curve to another lane. Lengths are in CSS pixels.

use alloc::{format, vec, vec::Vec};

use super::{
    lanes::{LANE_GAP, Lanes},
    lines::overlay::{self, Occupied},
    link::{Link, TooltipTarget, back_to_front, tooltip_targets},
};
use crate::{
    chart::{
        geometry::{Point, clamp, curve},
        hit::{Layer, Shape},
        number,
        pen::{Pen, Tooltip},
        scene::{Font, snap_to_unit},
        side::Side,
        state::{State, States},
    },
    copartition::Cell,
    report::{Pick, Report},
};

/// The space above and below the bands of a lane, as a fraction of its height.
const LANE_PADDING_FRACTION: f64 = 0.11;
const MIN_LANE_PADDING: f64 = 0.5;
const MAX_LANE_PADDING: f64 = 6.0;
/// The gaps between the bands of a lane together take up to this fraction of its height.
const GAPS_FRACTION: f64 = 0.25;
const MAX_GAP: f64 = 2.0;
/// From a *rail*, a topic's vertical axis, to the end of a band.
const RAIL_INSET: f64 = 2.0;

const MIN_THICKNESS: f64 = 0.75;
/// The thickness of every band if there is no finite scale.
const UNSCALED_THICKNESS: f64 = 1.0;
/// Thinner bands are a single stroke, without fill and edges.
const MIN_FILLED_THICKNESS: f64 = 3.0;
/// The minimum stroke of a matching band, and the maximum of a mismatching one, so that matches are never fainter.
const THIN_STROKE: f64 = 1.5;
const EDGE_STROKE: f64 = 1.0;
const HIGHLIGHT_EXTRA_STROKE: f64 = 1.0;
const MISMATCH_OPACITY: f64 = 0.13;
const HIGHLIGHTED_MISMATCH_OPACITY: f64 = 0.34;

/// More dotted lines for former bands would hide the current ones.
const MAX_GHOSTS: usize = 12;
/// A tooltip this close to the previous one moves down by `TOOLTIP_SHIFT`.
const MIN_TOOLTIP_DISTANCE: f64 = 30.0;
const TOOLTIP_SHIFT: f64 = 32.0;
/// A larger number of keys fits in the gutter only without its unit.
const MAX_COUNT_WITH_UNIT: u32 = 9_999;

struct Band<'a> {
    /// The report's entry for this pair of partitions.
    cell: &'a Cell,
    share: f64,
    state: State,
    thickness: f64,
    /// The y of its upper edge at each *rail*, the vertical line of a topic.
    top: [f64; 2],
}

impl Link for Band<'_> {
    fn pick(&self) -> Pick {
        Pick::Pair { a: self.cell.a, b: self.cell.b }
    }

    fn state(&self) -> State {
        self.state
    }

    fn is_match(&self) -> bool {
        self.cell.a == self.cell.b
    }
}

impl Band<'_> {
    fn partition(&self, side: Side) -> u32 {
        side.select(self.cell.a, self.cell.b)
    }

    /// The left and right end of a line that runs `depth` below the upper edge.
    fn ends(&self, lanes: &Lanes, depth: f64) -> [Point; 2] {
        Side::BOTH.map(|side| (lanes.rail_x(side) + side.inward() * RAIL_INSET, self.top[side] + depth))
    }

    fn center_line_ends(&self, lanes: &Lanes) -> [Point; 2] {
        self.ends(lanes, self.thickness / 2.0)
    }

    fn extra_stroke(&self) -> f64 {
        if self.state.is_highlighted() { HIGHLIGHT_EXTRA_STROKE } else { 0.0 }
    }
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let lanes = Lanes::new(pen, report);
    lanes.draw(pen, report, states);
    let measure = report.settings.measure();
    let band_count = report.mapping.bands as usize;
    let largest_cells = report.alignment.widest(measure).into_iter().take(band_count);
    let mut bands: Vec<Band> = largest_cells
        .map(|cell| Band {
            cell,
            share: report.alignment.share_of(cell, measure),
            state: states.pair(cell.a, cell.b),
            thickness: 0.0,
            top: [0.0; 2],
        })
        .collect();
    lay_out(&lanes, &mut bands);

    for band in back_to_front(&bands) {
        if band.is_match() {
            draw_straight_band(pen, &lanes, band);
        } else {
            draw_curved_band(pen, &lanes, band);
        }
    }
    draw_ghosts(pen, &lanes, report);
    let occupied = draw_key_counts(pen, &lanes, report);
    if !lanes.is_small {
        add_hit_regions(pen, &lanes, &bands);
    }
    draw_tooltips(pen, &lanes, &bands, report, states);
    overlay::draw(pen, &lanes, report, states, occupied);
}

/// The bands that end in one partition.
struct Stack {
    side: Side,
    lane: u32,
    /// Indices of the bands from top to bottom: the matching one, then by the partition at the other end.
    indices: Vec<usize>,
    gap: f64,
}

impl Stack {
    fn new(lanes: &Lanes, bands: &[Band], side: Side, lane: u32) -> Self {
        let band_to = |target: u32| {
            bands.iter().position(|band| band.partition(side) == lane && band.partition(side.opposite()) == target)
        };
        let other_lanes = (0..lanes.partition_counts[side.opposite()]).filter(|&target| target != lane);
        let indices: Vec<_> = core::iter::once(lane).chain(other_lanes).filter_map(band_to).collect();
        let gap = (lanes.lane_height * GAPS_FRACTION / indices.len().max(1) as f64).min(MAX_GAP);
        Self { side, lane, indices, gap }
    }
}

/// Sets the thickness and position of every band. All use the same scale, at which the fullest lane just fits.
fn lay_out(lanes: &Lanes, bands: &mut [Band]) {
    let padding = clamp(lanes.lane_height * LANE_PADDING_FRACTION, MIN_LANE_PADDING, MAX_LANE_PADDING);
    let available = (lanes.lane_height - LANE_GAP - 2.0 * padding).max(1.0);
    let mut stacks = Vec::new();
    for side in Side::BOTH {
        stacks.extend((0..lanes.partition_counts[side]).map(|lane| Stack::new(lanes, bands, side, lane)));
    }

    // Pixels per unit of share. It stays infinite if every share is 0.
    let mut scale = f64::INFINITY;
    for stack in &stacks {
        let share: f64 = stack.indices.iter().map(|&index| bands[index].share).sum();
        if share > 0.0 {
            scale = scale.min((available - stack.gap * (stack.indices.len() - 1) as f64) / share);
        }
    }
    for band in bands.iter_mut() {
        band.thickness =
            if scale.is_finite() { snap_to_unit(band.share * scale).max(MIN_THICKNESS) } else { UNSCALED_THICKNESS };
    }

    for Stack { side, lane, indices, gap } in stacks {
        let needed: f64 = indices.iter().map(|&index| bands[index].thickness + gap).sum();
        // The minimum thickness can overfill a lane. Its bands then overlap.
        let compression = (available / needed.max(1.0)).min(1.0);
        let mut offset = 0.0;
        for index in indices {
            bands[index].top[side] = snap_to_unit(lanes.top(lane) + padding + offset * compression);
            offset += bands[index].thickness + gap;
        }
    }
}

fn draw_straight_band(pen: &mut Pen, lanes: &Lanes, band: &Band) {
    let theme = pen.theme;
    let (fill, edge) = if band.state == State::Dim { (theme.sunken, theme.line2) } else { (theme.on_mid, theme.on) };
    let [(left, y), (right, _)] = band.center_line_ends(lanes);
    let thickness = band.thickness.max(THIN_STROKE) + band.extra_stroke();
    if thickness < MIN_FILLED_THICKNESS {
        return pen.hline(left, right, y, thickness, edge);
    }
    pen.hline(left, right, y, thickness, fill);
    let stroke = EDGE_STROKE + band.extra_stroke();
    for top in [y - thickness / 2.0, y + thickness / 2.0 - stroke] {
        pen.rect(left, top, right - left, stroke, edge);
    }
}

fn draw_curved_band(pen: &mut Pen, lanes: &Lanes, band: &Band) {
    let color = match band.state {
        State::Dim => pen.theme.line2,
        // In a small chart, the full colour would hide the lines of single keys.
        State::Plain if lanes.is_small && pen.look.forced.is_none() => pen.theme.off_mid,
        _ => pen.theme.off,
    };
    let curve_at = |depth: f64| {
        let [from, to] = band.ends(lanes, depth);
        lanes.curve(from, to)
    };
    if band.thickness < MIN_FILLED_THICKNESS {
        let stroke = clamp(band.thickness, MIN_THICKNESS, THIN_STROKE) + band.extra_stroke();
        return pen.path(curve_at(band.thickness / 2.0), stroke, color);
    }
    let stroke = EDGE_STROKE + band.extra_stroke();
    let (upper, lower) = (curve_at(stroke / 2.0), curve_at(band.thickness - stroke / 2.0));
    let opacity = if band.state.is_highlighted() { HIGHLIGHTED_MISMATCH_OPACITY } else { MISMATCH_OPACITY };
    pen.polygon(upper.iter().chain(lower.iter().rev()).copied().collect(), color, opacity);
    pen.path(upper, stroke, color);
    pen.path(lower, stroke, color);
}

/// Draws dotted lines for the largest bands of the previous report that no longer exist.
fn draw_ghosts(pen: &mut Pen, lanes: &Lanes, report: &Report) {
    let Some(before) = pen.before() else { return };
    let previous = before.charted_report().alignment.widest(report.settings.measure());
    let has_lanes = |old: &&Cell| old.a < lanes.partition_counts[Side::A] && old.b < lanes.partition_counts[Side::B];
    let is_gone = |old: &&Cell| !report.alignment.cells.iter().any(|cell| (cell.a, cell.b) == (old.a, old.b));
    for old in previous.into_iter().filter(has_lanes).filter(is_gone).take(MAX_GHOSTS) {
        let [from, to] = Side::BOTH.map(|side| (lanes.rail_x(side), lanes.center_y(side.select(old.a, old.b))));
        pen.ghost_path(&curve(from, to));
    }
}

/// Labels each partition with its number of keys, unless the input has only record counts.
fn draw_key_counts(pen: &mut Pen, lanes: &Lanes, report: &Report) -> Occupied {
    let mut occupied = Occupied::default();
    if !lanes.has_room_for_text() || report.keys.has_only_record_counts() {
        return occupied;
    }
    let (color, labels) = (pen.theme.ink2, &pen.look.labels);
    let has_unit = !lanes.is_narrow
        && report.load.a.bars.iter().chain(&report.load.b.bars).all(|bar| bar.keys <= MAX_COUNT_WITH_UNIT);
    for side in Side::BOTH {
        for (lane, bar) in (0..).zip(&report.load.topic(side.topic()).bars) {
            let text = if has_unit { number::keys(bar.keys, labels) } else { number::count(bar.keys, labels) };
            lanes.text_at_rail(pen, side, lanes.center_y(lane), Font::LABEL, color, &text);
            occupied.rows[side].push(lanes.center_y(lane));
        }
    }
    occupied
}

/// The keyboard order is each partition of topic A followed by its bands, and then the partitions of topic B.
fn add_hit_regions(pen: &mut Pen, lanes: &Lanes, bands: &[Band]) {
    for lane in 0..lanes.partition_counts[Side::A] {
        lanes.add_hit_region(pen, Side::A, lane);
        for index in Stack::new(lanes, bands, Side::A, lane).indices {
            let band = &bands[index];
            let [from, to] = band.center_line_ends(lanes);
            let points = if band.is_match() { vec![from, to] } else { curve(from, to) };
            pen.hits.add(band.pick(), Shape::Line { points, half_width: band.thickness / 2.0 }, Layer::Front, lane);
        }
    }
    for lane in 0..lanes.partition_counts[Side::B] {
        lanes.add_hit_region(pen, Side::B, lane);
    }
}

/// A tooltip shows a selected band's partitions and number of keys. A selected key has its own line and tooltip.
fn draw_tooltips(pen: &mut Pen, lanes: &Lanes, bands: &[Band], report: &Report, states: &States) {
    let mut previous_y: Option<f64> = None;
    for TooltipTarget { link: band, cause: pick } in tooltip_targets(pen.look, bands) {
        if matches!(pick, Pick::Key { .. }) {
            continue;
        }
        let name = format!("{} → {}", band.cell.a, band.cell.b);
        let value = number::cell_amount(report, band.cell, &pen.look.labels);
        let [from, to] = band.center_line_ends(lanes);
        let (x, mut y) = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
        if previous_y.is_some_and(|previous| (previous - y).abs() < MIN_TOOLTIP_DISTANCE) {
            y += TOOLTIP_SHIFT;
        }
        previous_y = Some(y);
        let color = if band.is_match() { pen.theme.on } else { pen.theme.off };
        pen.tooltip((x, y), Tooltip { name: &name, value: &value, color, has_focus_ring: states.is_focused(&pick) });
    }
}
