//! The lag model at a point in time: records flowing into partitions, and total lag over time.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{
    Labels, number,
    pen::Pen,
    plot::{Axis, Plot, Series},
    scene::Type,
};
use crate::report::{
    Report,
    plan::lag::{self, LagReport},
};

/// The partition with the highest rate has this many dots in flight.
const MAX_DOTS: f64 = 14.0;
/// The seconds of model time that a dot takes to fall through the plot.
const FALL: f64 = 3.0;

/// The model, and the time limited to its duration.
fn model(report: &Report, time: f64) -> Option<(&LagReport, f64)> {
    let lag = report.plan.as_ref()?.lag.as_ref()?;
    Some((lag, time.min(lag.phases.last()?.until.into()).max(0.0)))
}

/// Interpolates a value that is known at whole seconds.
fn at_time(time: f64, value: &dyn Fn(usize) -> f64) -> f64 {
    let (before, after) = (value(time as usize), value(time.ceil() as usize));
    before + (after - before) * time.fract()
}

/// A tick label with an SI prefix, such as `20k` or `1.5M`.
fn records(value: f64, labels: &Labels) -> String {
    let prefixes = [(1e9, "G"), (1e6, "M"), (1e3, "k")];
    let (unit, prefix) = prefixes.into_iter().find(|(unit, _)| value >= *unit).unwrap_or((1.0, ""));
    let tenths = (value * 10.0 / unit + 0.5) as u32;
    match tenths % 10 {
        0 => format!("{}{prefix}", tenths / 10),
        digit => format!("{}{}{digit}{prefix}", tenths / 10, labels.decimal()),
    }
}

fn max(values: &[f64]) -> f64 {
    values.iter().copied().fold(0.0, f64::max)
}

pub(super) fn compose_timeline(pen: &mut Pen, report: &Report, time: f64) -> Option<()> {
    let (lag, time) = model(report, time)?;
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let all: Vec<_> = lag.by_second.iter().enumerate().map(|(second, lag)| (second as f64, *lag)).collect();
    let (end, now) = (all.last()?.0, at_time(time, &|second| lag.by_second[second]));
    let mut played = all[..=time as usize].to_vec();
    played.push((time, now));
    let mut area = played.clone();
    area.push((time, 0.0));
    let color = if max(&lag.by_second) > 0.0 { theme.off } else { theme.on };
    let series = vec![Series::Line(all, 1.0, theme.edge), Series::Area(area, color), Series::Line(played, 2.0, color)];
    let x = Axis { from: 0.0, to: end, resolution: Some(1.0), label: &|second| (second as u32).to_string() };
    let y = Axis { to: max(&lag.by_second).max(10.0) * 1.05, label: &|value| records(value, labels), ..x };
    let plot = Plot::draw(pen, x, y, series)?;
    plot.x_title(pen, labels.seconds());
    pen.start_text((0.0, 10.0), Type::STRONG, theme.ink, labels.total_lag());
    let [_, top, _, bottom] = plot.edges();
    for phase in lag.phases.split_last()?.1 {
        pen.rect(plot.at(phase.until.into(), 0.0).0.round(), top, 1.0, bottom - top, theme.ink);
    }
    pen.ring(plot.at(time, now), 4.0, 2.0, color, theme.surface);
    Some(())
}

pub(super) fn compose_flow(pen: &mut Pen, report: &Report, time: f64) -> Option<()> {
    let (lag, time) = model(report, time)?;
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let phase = lag.phases.iter().find(|phase| time < phase.until.into()).or(lag.phases.last())?;
    let columns = lag.drawn.iter().filter(|partition| (**partition as usize) < phase.rates.len()).count() as f64;
    let highest = lag.frames.iter().map(|frame| max(frame)).fold(10.0, f64::max);
    let y = Axis { from: 0.0, to: highest * 1.4, resolution: Some(1.0), label: &|value| records(value, labels) };
    let plot = Plot::draw(pen, Axis { to: columns, resolution: None, ..y }, y, Vec::new())?;
    pen.start_text((0.0, 10.0), Type::STRONG, theme.ink, labels.partition_lag());
    let [left, top, right, bottom] = plot.edges();
    let (pitch, fastest) = ((right - left) / columns, max(&phase.rates));
    let has_numbers = pitch >= Type::LABEL.room(phase.rates.len().to_string().len()) + 2.0;
    let mut x = left;
    for partitions in &phase.consumers {
        let (start, rate) = (x, lag::sum(&phase.rates, partitions));
        for partition in partitions {
            let Some(index) = lag.drawn.iter().position(|drawn| drawn == partition) else { continue };
            let (middle, width) = (x + pitch / 2.0, (pitch * 0.7).min(48.0));
            let pile = plot.at(0.0, at_time(time, &|second| lag.frames[second][index])).1;
            pen.rect(middle - width / 2.0, pile, width, bottom - pile, theme.off);
            let dots = MAX_DOTS * phase.rates[*partition as usize] / fastest;
            // The offset keeps neighbouring partitions out of step.
            let mut dot = (time / FALL * dots + f64::from(*partition) * 0.618).fract();
            let size = width.min(4.0);
            while dot * (bottom - top) < dots * (pile - size - top) {
                pen.rect(middle - size / 2.0, top + dot / dots * (bottom - top), size, size, theme.on);
                dot += 1.0;
            }
            if has_numbers {
                pen.mid_text((middle, bottom + 10.0), Type::LABEL, theme.ink3, &partition.to_string());
            }
            x += pitch;
        }
        let (fill, ink) =
            if phase.exceeds_capacity(rate) { (theme.off, theme.text_on_off) } else { (theme.on_mid, theme.ink) };
        pen.rect(start + 1.0, bottom + 20.0, x - start - 2.0, 18.0, fill);
        let text = number::fill(labels.percent(), &number::count((rate / phase.capacity * 100.0 + 0.5) as u64, labels));
        if Type::STRONG.room(number::columns(&text)) + 4.0 <= x - start {
            pen.mid_text((start.midpoint(x), bottom + 29.0), Type::STRONG, ink, &text);
        }
    }
    Some(())
}
