//! The Plan chart: the busiest consumer's and the busiest partition's share of the traffic, as lines over the candidate partition counts.
//!
//! A band shows the range of the busiest consumer's share if the keys were replaced by random ones with the same traffic. Dashed lines
//! mark the lowest possible share and a consumer's capacity, and vertical markers the recommended, selected and current count.
//! Lengths are in CSS pixels.
//!
//! The theme's `on` colours mark what is good, `off` marks a problem, and the others are greys.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use self::names::{Names, Side};
use super::{
    geometry::Rect,
    hit::{FIRST_KEYBOARD_ROW, Layer},
    number,
    pen::{MEAN_DASH, MISMATCH_DASH, Pen, Tooltip},
    placement::Space,
    plot::{Axis, Plot, Series},
    scene::{Dash, Font},
    state::States,
    theme::Theme,
};
use crate::report::{
    Pick, Report,
    plan::{PlanReport, PlanRow},
};

mod names;

/// The top of the y axis, relative to the largest share. It leaves room for a name.
const HEADROOM: f64 = 1.12;
/// Ticks above 100%, allowing for rounding, have no label.
const MAX_TICK: f64 = 1.0001;
const CONSUMER_STROKE: f64 = 2.0;
/// With more counts, a bold line would merge into a solid area.
const MAX_BOLD_COUNTS: usize = 150;
const DENSE_STROKE: f64 = 0.75;
const PARTITION_STROKE: f64 = 1.25;
const LIMIT_STROKE: f64 = 1.5;
const LOWEST_SHARE_DASH: Dash = MEAN_DASH;
const CAPACITY_DASH: Dash = MISMATCH_DASH;
/// Each count gets a dot if the counts are at least this far apart.
const MIN_DOT_PITCH: f64 = 7.0;
const DOT_RADIUS: f64 = 2.5;

/// A tooltip is this far above its point, or below it if the point is within `TOOLTIP_CLEARANCE` of the top.
const TOOLTIP_OFFSET: f64 = 24.0;
const TOOLTIP_CLEARANCE: f64 = 44.0;

/// How far a marker's line extends above the plot.
const MARKER_OVERHANG: f64 = 4.0;
const MARKER_RADIUS: f64 = 4.5;
const MARKER_STROKE: f64 = 2.0;
const MARKER_LABEL_Y: f64 = 10.0;
const MARKER_LABEL_GAP: f64 = 0.5;

/// Returns `None` if the report has no plan, or the chart is too small.
pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) -> Option<()> {
    let plan = report.plan.as_deref()?;
    let (theme, labels, rows) = (pen.theme, &pen.look.labels, &plan.by_count);
    // A consumer that could handle more than all of the traffic needs no line.
    let capacity = plan.capacity_share.filter(|share| *share <= 1.0);
    let row_max = |row: &PlanRow| busiest_consumer(row).max(busiest_partition(row)).max(random_keys_high(row));
    let max_share = report.shared_peak(|report| {
        report.plan.iter().flat_map(|plan| &plan.by_count).map(row_max).fold(capacity.unwrap_or(0.0), f64::max)
    });
    let (from, to) = (f64::from(rows.first()?.count) - 0.5, f64::from(rows.last()?.count) + 0.5);
    let x = Axis { from, to, min_tick_step: Some(1.0), label: &|count| (count as u32).to_string() };
    let y = Axis {
        from: 0.0,
        to: max_share * HEADROOM,
        min_tick_step: Some(0.001),
        label: &|share| if share > MAX_TICK { String::new() } else { number::percent_tenths(share, labels) },
    };
    let plot = Plot::draw(pen, x, y, series(rows, &theme))?;
    plot.x_title(pen, labels.partition_count());

    let (area, lowest_possible_share) = (plot.area(), plan.floor);
    pen.dashed_hline(
        area.x,
        area.right(),
        plot.at(from, lowest_possible_share).1,
        LIMIT_STROKE,
        theme.ink,
        LOWEST_SHARE_DASH,
    );
    if let Some(capacity) = capacity {
        pen.dashed_hline(area.x, area.right(), plot.at(from, capacity).1, LIMIT_STROKE, theme.off, CAPACITY_DASH);
    }
    let pitch = area.width / rows.len() as f64;
    for row in rows {
        let (x, y) = plot.at(row.count.into(), busiest_consumer(row));
        if pitch >= MIN_DOT_PITCH {
            pen.circle((x, y), DOT_RADIUS, theme.on);
        }
        pen.hits.add_rect(
            pick(row),
            Rect::new(x - pitch / 2.0, 0.0, pitch, pen.look.height),
            Layer::Back,
            FIRST_KEYBOARD_ROW,
        );
    }
    let marker_xs = draw_markers(pen, &plot, plan, to);
    draw_line_names(pen, &plot, plan, capacity, marker_xs);
    if let Some(row) = rows.iter().rfind(|row| states.is_hovered(&pick(row))) {
        draw_tooltip(pen, &plot, row, states);
    }
    Some(())
}

/// The busiest consumer's share of all records, including those without a key.
fn busiest_consumer(row: &PlanRow) -> f64 {
    row.total_consumer_share
}

/// The busiest partition's share of all records, including those without a key.
fn busiest_partition(row: &PlanRow) -> f64 {
    row.total_partition_share
}

/// The lower end of the band: the range of [`busiest_consumer`] with random keys.
fn random_keys_low(row: &PlanRow) -> f64 {
    row.other_keys.low
}

/// The upper end of that band.
fn random_keys_high(row: &PlanRow) -> f64 {
    row.other_keys.high
}

fn pick(row: &PlanRow) -> Pick {
    Pick::Count { count: row.count }
}

fn series(rows: &[PlanRow], theme: &Theme) -> Vec<Series> {
    let points = |share: fn(&PlanRow) -> f64| rows.iter().map(move |row| (f64::from(row.count), share(row)));
    let band = points(random_keys_low).rev().chain(points(random_keys_high));
    let stroke = if rows.len() > MAX_BOLD_COUNTS { DENSE_STROKE } else { CONSUMER_STROKE };
    vec![
        Series::Area { points: band.collect(), color: theme.on },
        Series::Line { points: points(busiest_partition).collect(), stroke: PARTITION_STROKE, color: theme.edge },
        Series::Line { points: points(busiest_consumer).collect(), stroke, color: theme.on },
    ]
}

fn draw_line_names(pen: &mut Pen, plot: &Plot, plan: &PlanReport, capacity: Option<f64>, marker_xs: Vec<f64>) {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let [consumer, partition, low, high] = [busiest_consumer, busiest_partition, random_keys_low, random_keys_high]
        .map(|share| plan.by_count.iter().map(|row| plot.at(row.count.into(), share(row))).collect::<Vec<_>>());
    let level = |share| vec![plot.at(0.0, share)];
    let (floor, capacity) = (level(plan.floor), capacity.map(level));
    let lines = [&consumer, &partition, &floor].into_iter().chain(&capacity);
    let bands = lines.map(|line| [line.as_slice(); 2]).chain([[high.as_slice(), low.as_slice()]]).collect();
    let mut names = Names { area: plot.area(), bands, marker_xs, placed: Vec::new() };
    let bound = format!("{} {}", labels.best_possible(), number::percent_tenths(plan.floor, labels));
    names.draw(pen, &consumer, Side::Above, theme.on, labels.busiest_consumer());
    names.draw(pen, &floor, Side::Below, theme.ink, &bound);
    names.draw(pen, &partition, Side::Below, theme.ink3, labels.busiest_partition());
}

fn draw_tooltip(pen: &mut Pen, plot: &Plot, row: &PlanRow, states: &States) {
    let (area, (x, y)) = (plot.area(), plot.at(row.count.into(), busiest_consumer(row)));
    pen.fill_rect(Rect { x: x.round(), width: 1.0, ..area }, pen.theme.ink3);
    let tooltip = Tooltip {
        name: &row.count.to_string(),
        value: &number::percent_tenths(busiest_consumer(row), &pen.look.labels),
        color: pen.theme.on,
        has_focus_ring: states.is_focused(&pick(row)),
    };
    pen.tooltip((x, if y > area.y + TOOLTIP_CLEARANCE { y - TOOLTIP_OFFSET } else { y + TOOLTIP_OFFSET }), tooltip);
}

/// Marks the recommended, selected and current count, if they are below `axis_end`. Earlier labels take precedence.
/// Returns the markers' x coordinates.
fn draw_markers(pen: &mut Pen, plot: &Plot, plan: &PlanReport, axis_end: f64) -> Vec<f64> {
    let (theme, labels, area) = (pen.theme, &pen.look.labels, plot.area());
    let recommended = plan.has_recommendation().then_some(&plan.recommended);
    let (mut space, mut xs) = (Space::new(Rect::new(0.0, 0.0, pen.look.width, pen.look.height)), Vec::new());
    for (outcome, name, color) in [
        (recommended, labels.recommended(), theme.on),
        (plan.selected.as_ref(), labels.selected(), theme.ink),
        (plan.current.as_ref(), labels.now(), theme.ink2),
    ] {
        let Some(outcome) = outcome.filter(|outcome| f64::from(outcome.count) < axis_end) else { continue };
        let busiest_consumer_share = outcome.share;
        let (x, y) = plot.at(outcome.count.into(), busiest_consumer_share);
        pen.rect(x.round() - 0.5, area.y - MARKER_OVERHANG, 1.0, area.height + MARKER_OVERHANG, color);
        pen.ring((x, y), MARKER_RADIUS, MARKER_STROKE, color, theme.surface);
        xs.push(x);
        let text = format!("{name}: {}", outcome.count);
        if let Some(label) = place_label(&mut space, x, Font::STRONG.text_width(&text)) {
            pen.text_centered(label.center(), Font::STRONG, color, &text);
        }
    }
    xs
}

/// Centres a label on its marker, or puts it next to a placed label so that it still touches the marker.
fn place_label(space: &mut Space, marker_x: f64, width: f64) -> Option<Rect> {
    let at = |x: f64| space.line_at((x, MARKER_LABEL_Y), width);
    // On the side of the placed label on which the marker is.
    let next_to = |placed: &Rect| {
        let distance = f64::midpoint(placed.width, width) + MARKER_LABEL_GAP;
        at(placed.center_x() + distance.copysign(marker_x - placed.center_x()))
    };
    let mut places: Vec<_> = [at(marker_x)].into_iter().chain(space.taken().iter().map(next_to)).collect();
    places.retain(|place| (place.center_x() - marker_x).abs() <= width / 2.0 + MARKER_LABEL_GAP);
    space.claim(places)
}
