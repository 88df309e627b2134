//! The busiest consumer's and busiest partition's share at every candidate partition count.

use alloc::{format, string::ToString, vec, vec::Vec};

use super::{
    number,
    pen::{FAIR_DASH, OFF_DASH, Pen},
    plot::{Axis, Plot, Series},
    scene::Type,
    state::States,
};
use crate::report::{
    Pick, Report,
    plan::{PlanReport, PlanRow},
};

/// Each count has its own dot from this many CSS pixels per count.
const DOT_PITCH: f64 = 7.0;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) -> Option<()> {
    let plan = report.plan.as_deref()?;
    let (theme, labels, rows) = (pen.theme, &pen.look.labels, &plan.by_count);
    let points = |share: fn(&PlanRow) -> f64| rows.iter().map(|row| (row.count.into(), share(row))).collect::<Vec<_>>();
    let mut band = points(|row| row.other_keys.low);
    band.reverse();
    band.append(&mut points(|row| row.other_keys.high));
    let series = vec![
        Series::Area(band, theme.on),
        Series::Line(points(|row| row.total_partition_share), 1.25, theme.edge),
        Series::Line(points(|row| row.total_consumer_share), 2.0, theme.on),
    ];
    let capacity = plan.capacity_share.filter(|share| *share <= 1.0);
    let shares =
        rows.iter().map(|row| row.total_consumer_share.max(row.total_partition_share).max(row.other_keys.high));
    let highest = shares.fold(capacity.unwrap_or(0.0), f64::max);
    let (from, to) = (f64::from(rows.first()?.count) - 0.5, f64::from(rows.last()?.count) + 0.5);
    let x = Axis { from, to, resolution: Some(1.0), label: &|count| (count as u32).to_string() };
    let label = &|share| number::exact_percent(share, labels);
    let plot = Plot::draw(pen, x, Axis { from: 0.0, to: highest * 1.08, resolution: Some(0.001), label }, series)?;
    plot.x_title(pen, labels.partition_count());

    let [left, top, right, bottom] = plot.edges();
    pen.level_dashed(left, right, plot.at(from, plan.floor).1, 1.5, theme.ink, FAIR_DASH);
    if let Some(capacity) = capacity {
        pen.level_dashed(left, right, plot.at(from, capacity).1, 1.5, theme.off, OFF_DASH);
    }
    let pitch = (right - left) / rows.len() as f64;
    let mut hovered = None;
    for row in rows {
        let (pick, point) = (Pick::Count { count: row.count }, plot.at(row.count.into(), row.total_consumer_share));
        if pitch >= DOT_PITCH {
            pen.disc(point, 2.5, theme.on);
        }
        pen.hits.area(pick, [point.0 - pitch / 2.0, 0.0, pitch, pen.look.height], 0, 0);
        if states.hovered(&pick) {
            hovered = Some((row, point, states.focused(&pick)));
        }
    }
    draw_markers(pen, &plot, plan, to);
    let (row, (x, y), focused) = hovered?;
    pen.rect(x.round(), top, 1.0, bottom - top, theme.ink3);
    let y = if y > top + 44.0 { y - 24.0 } else { y + 24.0 };
    pen.label((x, y), &row.count.to_string(), &label(row.total_consumer_share), theme.on, focused);
    Some(())
}

/// Marks the recommended, selected and current count. A label gives way to the earlier ones.
fn draw_markers(pen: &mut Pen, plot: &Plot, plan: &PlanReport, end: f64) {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let [_, top, _, bottom] = plot.edges();
    let mut taken: Vec<(f64, f64)> = Vec::new();
    for (outcome, name, color) in [
        (Some(&plan.recommended).filter(|_| plan.has_recommendation()), labels.recommended(), theme.on),
        (plan.selected.as_ref(), labels.selected(), theme.ink),
        (plan.current.as_ref(), labels.now(), theme.ink2),
    ] {
        let Some(outcome) = outcome.filter(|outcome| f64::from(outcome.count) < end) else { continue };
        let (x, y) = plot.at(outcome.count.into(), outcome.share);
        pen.rect(x.round() - 0.5, top - 4.0, 1.0, bottom - top + 4.0, color);
        pen.ring((x, y), 4.5, 2.0, color, theme.surface);
        let text = format!("{name}: {}", outcome.count);
        let half = Type::STRONG.room(number::columns(&text)) / 2.0;
        let middle = number::within(x, half, pen.look.width - half);
        // Step aside from a neighbouring label, as long as the label stays near its marker.
        let aside = |&(other, room): &(f64, f64)| other + (room + half + 0.5).copysign(x - other);
        let is_free = |at: &f64| {
            (half..=pen.look.width - half).contains(at)
                && (at - x).abs() <= 2.0 * half
                && taken.iter().all(|(other, room)| (other - at).abs() >= room + half)
        };
        if let Some(middle) = [middle].into_iter().chain(taken.iter().map(aside)).find(is_free) {
            pen.mid_text((middle, 10.0), Type::STRONG, color, &text);
            taken.push((middle, half));
        }
    }
}
