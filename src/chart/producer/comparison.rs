//! Bands from the partition in which records were observed to the one that a client computes. A level band is a match.

use alloc::{
    string::{String, ToString},
    vec,
};

use super::{Heading, LINE};
use crate::{
    chart::{
        geometry::{Rect, curve},
        number,
        pen::{MISMATCH_DASH, Pen},
        scene::Font,
    },
    report::{
        client_names::title,
        evidence::{Against, Found},
    },
    text::{
        labels::{Labels, fill_all},
        shorten,
    },
};

/// A narrower chart has only the last comparison, which is with the other topic if there is one.
const MIN_WIDTH_FOR_TWO: f64 = 560.0;
const GAP: f64 = 24.0;
/// The room for a partition's number.
const EDGE: f64 = 30.0;
const RAIL: f64 = 2.0;
const MIN_BAND: f64 = 1.5;
const MAX_BAND: f64 = 28.0;
/// The part of a partition's height that its records can fill.
const BAND_FILL: f64 = 0.7;

pub(super) fn draw(pen: &mut Pen, area: Rect, topic: &str, found: &Found) {
    let skipped = if area.width < MIN_WIDTH_FOR_TWO { found.against.len().saturating_sub(1) } else { 0 };
    let shown = &found.against[skipped..];
    let pitch = (area.width + GAP) / shown.len() as f64;
    for (index, against) in shown.iter().enumerate() {
        let part = Rect { x: area.x + pitch * index as f64, width: pitch - GAP, ..area };
        draw_headings(pen, part, topic, against, found);
        draw_bands(pen, Rect::snapped(part.x, 2.0 * LINE, part.width, area.height - 2.0 * LINE - 1.0), against);
    }
}

/// The partition count if the comparisons differ in it, or else the key format if they do.
fn differing_setting(against: &Against, all: &[Against], labels: &Labels) -> Option<String> {
    if all.iter().any(|other| other.partitions != against.partitions) {
        Some(number::partitions(against.partitions, labels))
    } else {
        all.iter().any(|other| other.format != against.format).then(|| against.format.id().into())
    }
}

fn draw_headings(pen: &mut Pen, area: Rect, topic: &str, against: &Against, found: &Found) {
    let records = found.records_with_key;
    let (labels, ink, y) = (&pen.look.labels, pen.theme.ink2, 1.5 * LINE);
    let [n, m] = [against.explained, records].map(|count| number::count(count, labels));
    let result = fill_all(labels.n_of_m(), &[("n", &n), ("m", &m)]);
    let is_match = Some(against.explained == records);
    let setting = differing_setting(against, &found.against, labels);
    Heading { client: &title(&against.client), setting, remark: "", result: &result, is_match }.draw(pen, area);
    let room = Font::LABEL.columns_in(area.width - Font::LABEL.text_width(labels.computed()));
    let observed = fill_all(labels.observed_in(), &[("topic", topic)]);
    pen.text_left((area.x, y), Font::LABEL, ink, &shorten::cut(&observed, room));
    pen.text_right((area.right(), y), Font::LABEL, ink, labels.computed());
}

fn draw_bands(pen: &mut Pen, area: Rect, Against { lanes, flows, .. }: &Against) {
    let (theme, pitch) = (pen.theme, area.height / f64::from(*lanes));
    let middle = |partition: u32| area.y + pitch * (f64::from(partition) + 0.5);
    pen.fill_rect(area, theme.chrome);
    let step = number::label_step(pitch, Font::STRONG.size());
    for partition in 0..*lanes {
        pen.hline(area.x, area.right(), (middle(partition) - pitch / 2.0).round() + 0.5, 1.0, theme.line);
        for x in [area.x + EDGE / 2.0, area.right() - EDGE / 2.0].into_iter().filter(|_| partition % step == 0) {
            pen.text_centered((x, middle(partition)), Font::STRONG, theme.ink, &partition.to_string());
        }
    }
    for x in [area.x, area.right() - RAIL] {
        pen.rect(x, area.y, RAIL, area.height, theme.ink);
    }
    let mut totals = vec![0.0; *lanes as usize];
    for flow in flows {
        totals[flow.seen as usize] += f64::from(flow.records);
    }
    let scale = (pitch * BAND_FILL).min(MAX_BAND) / totals.into_iter().fold(1.0, f64::max);
    let (left, right) = (area.x + EDGE, area.right() - EDGE);
    let width = |records: u32| (f64::from(records) * scale).max(MIN_BAND);
    for flow in flows.iter().filter(|flow| flow.seen != flow.computed) {
        let points = curve((left, middle(flow.seen)), (right, middle(flow.computed)));
        if width(flow.records) > MIN_BAND {
            pen.path(points.clone(), width(flow.records), theme.off_tint);
        }
        pen.dashed_path(&points, 1.0, theme.off, MISMATCH_DASH);
    }
    for flow in flows.iter().filter(|flow| flow.seen == flow.computed) {
        pen.hline(left, right, middle(flow.seen), width(flow.records), theme.on_mid);
    }
}
