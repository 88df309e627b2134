//! The Plan chart: a bar for each candidate partition count, with the busiest consumer's share of the traffic, or of a stated capacity.
//!
//! If the keys keep changing, the whisker of a marked count shows the range for other keys with the same traffic. Where bars would be too thin, a line and
//! a band replace them. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{
    geometry::Rect,
    hit::{FIRST_KEYBOARD_ROW, Layer},
    number,
    pen::{MEAN_DASH, MISMATCH_DASH, Pen, Tooltip},
    placement::{LINE_HEIGHT, Space},
    plot::{Axis, Plot, Series},
    scene::Font,
    side::Side,
    state::States,
    theme::{Rgb, Theme},
    topic_labels,
};
use crate::{
    report::{
        Pick, Report,
        plan::{EPSILON, Outcome, PlanReport, PlanRow, TARGET},
    },
    text::labels::{fill, fill_all},
};

/// The plot's margins, across and down.
const MARGINS: f64 = 64.0;
/// Above the tallest bar, for its share and the reason for the shading.
const HEADROOM: f64 = 34.0;
/// Ticks above 100%, allowing for rounding, have no label.
const MAX_TICK: f64 = 1.0001;
/// Higher shares of a capacity are too long for the margin.
const MAX_CAPACITY_TICK: f64 = 99.0;
const MIN_BAR_PITCH: f64 = 4.0;
const BAR_FRACTION: f64 = 0.76;
const MAX_BAR_WIDTH: f64 = 64.0;
const LINE_STROKE: f64 = 0.75;
const STROKE: f64 = 1.5;
const RING_RADIUS: f64 = 4.0;
const SHADE_OPACITY: f64 = 0.06;
const GAP: f64 = 4.0;

/// The recommended, tried or current count.
struct Marker<'a> {
    outcome: &'a Outcome,
    name: &'a str,
    color: Rgb,
}

struct Bars<'a> {
    plan: &'a PlanReport,
    plot: Plot<'a>,
    pitch: f64,
    markers: Vec<Marker<'a>>,
}

/// Returns `None` if the report has no plan, or the chart is too small.
pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) -> Option<()> {
    let plan = report.plan.as_deref()?;
    let (theme, labels, rows) = (pen.theme, &pen.look.labels, &plan.by_count);
    let (capacity, unit) = (plan.capacity_share, plan.chart_unit());
    let peak = report.shared_peak(|report| {
        let tops = report.plan.iter().flat_map(|plan| plan.by_count.iter().map(|row| top(plan, row)));
        tops.fold(capacity.unwrap_or(0.0), f64::max)
    });
    let (from, to) = (f64::from(rows.first()?.count) - 0.5, f64::from(rows.last()?.count) + 0.5);
    let max_tick = if capacity.is_some() { MAX_CAPACITY_TICK } else { MAX_TICK };
    let x = Axis { from, to, min_tick_step: None, label: &|_| String::new() };
    let y = Axis {
        from: 0.0,
        to: peak / unit / (1.0 - HEADROOM / (pen.look.height - MARGINS)).max(0.5),
        min_tick_step: Some(0.001),
        label: &|share| if share > max_tick { String::new() } else { number::percent_tenths(share, labels) },
    };
    let pitch = (pen.look.width - MARGINS) / (to - from);
    let plot = Plot::draw(pen, x, y, if pitch < MIN_BAR_PITCH { line_and_band(plan, &theme) } else { Vec::new() })?;
    // In a preview, the scenario's count may be the proposed one.
    let current = if report.facts.counterpart.is_some() { labels.shown() } else { labels.now() };
    let is_for_join = plan.current.is_some_and(|now| now.count < plan.recommended.count)
        && plan.followers.iter().any(|topic| topic.partitions == plan.recommended.count);
    let recommended = if is_for_join { labels.recommended_for_join() } else { labels.recommended() };
    let markers = [
        (plan.has_recommendation().then_some(&plan.recommended), recommended, theme.on),
        (plan.selected.as_ref(), labels.selected(), theme.ink),
        (plan.current.as_ref(), current, theme.ink3),
    ];
    let markers =
        markers.into_iter().filter_map(|(outcome, name, color)| Some(Marker { outcome: outcome?, name, color }));
    let (area, markers) = (plot.area(), markers.filter(|marker| plan.row(marker.outcome.count).is_some()).collect());
    let bars = Bars { plan, plot, pitch, markers };

    let title = if capacity.is_some() { labels.plan_capacity_title() } else { labels.plan_title() };
    let title = |topic: &str| fill_all(title, &[("topic", topic)]);
    let room = pen.look.width - Font::STRONG.words_width(&title(""));
    let topic = topic_labels::fit(report, plan.of.select(Side::A, Side::B), Font::STRONG, room);
    pen.text_left((0.0, LINE_HEIGHT / 2.0 + 1.0), Font::STRONG, theme.ink, &title(&topic));
    let mut space = Space::new(Rect::new(area.x, area.y, pen.look.width - area.x, pen.look.height - area.y));
    bars.shade_excluded(pen, &mut space);
    for (index, row) in rows.iter().enumerate() {
        bars.draw_bar(pen, row, states);
        // A wide plan skips counts, and their room belongs to the nearest row.
        let gap = |other: usize| f64::from(rows.get(other).map_or(1, |other| other.count.abs_diff(row.count)));
        let [left, right] = [index.wrapping_sub(1), index + 1].map(|other| pitch * gap(other) / 2.0);
        let band = Rect::new(bars.x(row.count) - left, 0.0, left + right, pen.look.height);
        pen.hits.add_rect(pick(row), band, Layer::Back, FIRST_KEYBOARD_ROW);
    }
    let target = (capacity.map(|share| share * TARGET), theme.ink3, MISMATCH_DASH);
    for (share, color, dash) in [(Some(plan.floor), theme.ink, MEAN_DASH), target, (capacity, theme.off, MISMATCH_DASH)]
    {
        let Some((_, y)) = share.map(|share| bars.plot.at(from, share / unit)) else { continue };
        pen.dashed_hline(area.x, area.right(), y, STROKE, color, dash);
        space.reserve(Rect { y, height: 1.0, ..area });
    }
    bars.draw_labels(pen, &mut space);
    if let Some(row) = rows.iter().rfind(|row| states.is_hovered(&pick(row))) {
        let [consumer, partition] = [row.total_consumer_share, row.total_partition_share]
            .map(|share| number::percent_tenths(share / unit, labels));
        let (name, value) =
            (&format!("{}: {consumer}", row.count), &format!("{} {partition}", labels.busiest_partition()));
        let tooltip = Tooltip { name, value, color: theme.ink2, has_focus_ring: states.is_focused(&pick(row)) };
        pen.tooltip((bars.x(row.count), area.y), tooltip);
    }
    Some(())
}

fn pick(row: &PlanRow) -> Pick {
    Pick::Count { count: row.count }
}

/// The share at the top of a bar or its whisker.
fn top(plan: &PlanReport, row: &PlanRow) -> f64 {
    row.total_consumer_share.max(if plan.stable_keys { 0.0 } else { row.other_keys.high })
}

fn line_and_band(plan: &PlanReport, theme: &Theme) -> Vec<Series> {
    let points = |share: fn(&PlanRow) -> f64| {
        plan.by_count.iter().map(move |row| (f64::from(row.count), share(row) / plan.chart_unit()))
    };
    let band = points(|row| row.other_keys.low).rev().chain(points(|row| row.other_keys.high));
    let band = (!plan.stable_keys).then(|| Series::Area { points: band.collect(), color: theme.edge });
    band.into_iter()
        .chain([Series::Line {
            points: points(|row| row.total_consumer_share).collect(),
            stroke: LINE_STROKE,
            color: if plan.capacity_share.is_some() { theme.ink2 } else { theme.on },
        }])
        .collect()
}

impl Bars<'_> {
    fn x(&self, count: u32) -> f64 {
        self.plot.at(count.into(), 0.0).0
    }

    fn y(&self, share: f64) -> f64 {
        self.plot.at(0.0, share / self.plan.chart_unit()).1.round()
    }

    fn marker(&self, row: &PlanRow) -> Option<&Marker<'_>> {
        self.markers.iter().find(|marker| marker.outcome.count == row.count)
    }

    /// Shades the counts below the topic's own or a joined topic's, and says why they are out.
    fn shade_excluded(&self, pen: &mut Pen, space: &mut Space) {
        let (labels, area, current) =
            (&pen.look.labels, self.plot.area(), self.plan.current.map_or(0, |now| now.count));
        let least = self.plan.followers.iter().map(|topic| topic.partitions).fold(current, u32::max);
        if self.plan.by_count.first().is_none_or(|row| row.count >= least) {
            return;
        }
        let right = self.plot.at(f64::from(least) - 0.5, 0.0).0;
        let corners = vec![(area.x, area.y), (right, area.y), (right, area.bottom()), (area.x, area.bottom())];
        let text = fill(if least > current { labels.below_join() } else { labels.below_current() }, &least.to_string());
        let place =
            space.claim([Rect::new(area.x + GAP, area.y + GAP / 2.0, Font::LABEL.words_width(&text), LINE_HEIGHT)]);
        // It interrupts the grid.
        pen.fill_rect(place.unwrap_or_default(), pen.theme.surface);
        pen.polygon(corners, pen.theme.ink, SHADE_OPACITY);
        if let Some(place) = place {
            pen.text_left((place.x, place.center_y()), Font::LABEL, pen.theme.ink2, &text);
        }
    }

    fn draw_bar(&self, pen: &mut Pen, row: &PlanRow, states: &States) {
        let (theme, marker, x, y) = (pen.theme, self.marker(row), self.x(row.count), self.y(row.total_consumer_share));
        let (is_thin, is_hovered) = (self.pitch < MIN_BAR_PITCH, states.is_hovered(&pick(row)));
        let width = if is_thin { 1.0 } else { (self.pitch * BAR_FRACTION).min(MAX_BAR_WIDTH).round() };
        let color = marker.map_or(if is_hovered { theme.edge } else { theme.line2 }, |marker| marker.color);
        if !is_thin || marker.is_some() || is_hovered {
            // A recommendation for more consumers can be too much for the present ones.
            let is_over =
                self.plan.capacity_share.is_some_and(|most| row.total_consumer_share > most * (1.0 + EPSILON));
            pen.rect(
                (x - width / 2.0).round(),
                y,
                width,
                self.y(0.0) - y,
                if is_over && color == theme.on { theme.off } else { color },
            );
        }
        let [low, high] = [row.other_keys.low, row.other_keys.high].map(|share| self.y(share));
        if !is_thin && !self.plan.stable_keys && high < low && (marker.is_some() || is_hovered) {
            let cap = (width / 4.0).min(GAP);
            pen.rect(x.round() - 0.5, high, 1.0, low - high, theme.edge);
            for y in [low, high] {
                pen.hline(x.round() - cap, x.round() + cap, y, 1.0, theme.edge);
            }
        }
        // A recommendation can assume more consumers than the bars do, or an even spread.
        if let Some(ring_y) =
            marker.map(|marker| self.y(marker.outcome.share)).filter(|ring_y| is_thin || (ring_y - y).abs() > GAP)
        {
            pen.ring((x, ring_y), RING_RADIUS, STROKE, color, theme.surface);
        }
    }

    /// Labels the marked counts, and then the others as far as there is room.
    fn draw_labels(&self, pen: &mut Pen, space: &mut Space) {
        let (theme, labels, rows, area) = (pen.theme, &pen.look.labels, &self.plan.by_count, self.plot.area());
        let [count_y, name_y] = [1.0, 2.0].map(|line| area.bottom() + LINE_HEIGHT * line);
        let share = |row: &PlanRow| number::percent(row.total_consumer_share / self.plan.chart_unit(), labels);
        let busiest = rows.iter().max_by(|one, other| one.total_consumer_share.total_cmp(&other.total_consumer_share));
        let longest = busiest.map_or(0, |row| share(row).len()).max("100%".len());
        for row in rows {
            let y = self.y(top(self.plan, row));
            space.reserve(Rect::new(
                self.x(row.count) - self.pitch * BAR_FRACTION / 2.0,
                y,
                self.pitch * BAR_FRACTION,
                area.bottom() - y,
            ));
        }
        // Above a whisker, a share would be read as its end.
        let are_shares_inside = !self.plan.stable_keys
            && self.pitch * BAR_FRACTION >= Font::STRONG.words_width(&"0".repeat(longest))
            && area.bottom() - self.y(self.plan.floor) >= LINE_HEIGHT + GAP
            && pen.look.forced.is_none();
        for row in rows.iter().filter(|_| are_shares_inside) {
            let (font, color) = self.marker(row).map_or((Font::LABEL, theme.ink), |_| (Font::STRONG, theme.surface));
            let position = (self.x(row.count), area.bottom() - f64::midpoint(LINE_HEIGHT, GAP));
            pen.text_centered(position, font, color, &share(row));
        }
        let mut write = |places: &[(f64, f64)], font: Font, color, text: &str| {
            let places: Vec<_> =
                places.iter().map(|center| space.line_at(*center, font.text_width(text) + 1.0)).collect();
            if let Some(place) = space.claim(places) {
                pen.text_centered(place.center(), font, color, text);
            }
        };
        let widest = rows.last().map_or(0.0, |row| Font::STRONG.text_width(&row.count.to_string()));
        let step = number::label_step(self.pitch, widest + GAP);
        let has_all_shares = self.plan.stable_keys && self.pitch >= Font::STRONG.width(longest);
        let notable = self.markers.iter().filter_map(|marker| self.plan.row(marker.outcome.count));
        let mut labelled: Vec<_> = Vec::new();
        for row in notable.chain(rows.iter().filter(|row| row.count.is_multiple_of(step))) {
            if labelled.contains(&row.count) {
                continue;
            }
            labelled.push(row.count);
            let (marker, x, y) =
                (self.marker(row), self.x(row.count), self.y(top(self.plan, row)) - LINE_HEIGHT / 2.0 - 1.0);
            let (font, color) = marker.map_or((Font::LABEL, theme.ink3), |marker| (Font::STRONG, marker.color));
            write(&[(x, count_y)], font, color, &row.count.to_string());
            if !are_shares_inside && (marker.is_some() || has_all_shares) {
                let places = [0.0, 0.5, 1.1, 2.0].map(|lines| (x, y - lines * LINE_HEIGHT));
                write(&places, font, color, &share(row));
            }
        }
        // From the left, so that a name can give way to the right. It has its count, since it may not be below its bar.
        labelled.truncate(self.markers.len());
        labelled.sort_unstable();
        for count in labelled {
            let markers: Vec<_> = self.markers.iter().filter(|marker| marker.outcome.count == count).collect();
            let Some(marker) = markers.first() else { continue };
            let names: Vec<_> = markers.iter().rev().map(|marker| marker.name).collect();
            let shifts = (0..40).map(f64::from).flat_map(|steps| [steps * GAP, -steps * GAP]);
            let places: Vec<_> = shifts.map(|shift| (self.x(count) + shift, name_y)).collect();
            write(&places, Font::STRONG, marker.color, &format!("{}: {count}", names.join(", ")));
        }
        write(&[(area.right(), name_y), (area.x, name_y)], Font::LABEL, theme.ink3, labels.partition_count());
    }
}
