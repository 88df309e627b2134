//! The busiest partition's share for each number of salt buckets: a bar each, above the slider. Lengths are in CSS pixels.

use alloc::string::String;

use crate::{
    chart::{
        Meaning,
        geometry::Rect,
        number,
        pen::{MEAN_DASH, Pen},
        placement::{LINE_HEIGHT, Space},
        scene::Font,
    },
    report::{Report, load::HOT},
    text::labels::fill,
};

const BAR_FRACTION: f64 = 0.78;
const MARKER_SIZE: f64 = 7.0;
const CHOSEN_STROKE: f64 = 2.0;
const LABEL_GAP: f64 = 4.0;

/// Draws the first `count` bars, in equal parts of the width.
pub(in crate::chart) fn compose(pen: &mut Pen, report: &Report, count: u32) {
    let Some(curve) = &report.load.salt_curve else { return };
    let (theme, labels, width, height) = (pen.theme, &pen.look.labels, pen.look.width, pen.look.height);
    let (chosen, limit) = (report.settings.topic(curve.topic).salt, HOT * report.load.topic(curve.topic).fair_share);
    let peak = curve.busiest.iter().copied().fold(limit, f64::max);
    let (pitch, y) = (width / f64::from(count), |share: f64| (height * (1.0 - share / peak)).round().min(height - 1.0));
    let lowest = report.least_hot_salt();
    let mut space = Space::new(Rect::new(0.0, 0.0, width, height));
    for (buckets, &share) in (1..=count).zip(&curve.busiest) {
        let center = pitch * (f64::from(buckets) - 0.5);
        let bar = Rect::snapped(center - pitch * BAR_FRACTION / 2.0, y(share), pitch * BAR_FRACTION, height - y(share));
        space.reserve(bar);
        let is_chosen = buckets == chosen;
        let color = match (share >= limit, is_chosen) {
            (true, _) => pen.paint(Meaning::HotPartition),
            (false, true) => theme.on,
            (false, false) => theme.line2,
        };
        pen.fill_rect(bar, color);
        if is_chosen && bar.width.min(bar.height) > 2.0 * CHOSEN_STROKE {
            pen.outline(bar, CHOSEN_STROKE, theme.ink);
        }
        if Some(buckets) == lowest {
            let marker =
                Rect::centered((center, (bar.y - MARKER_SIZE).max(MARKER_SIZE / 2.0)), MARKER_SIZE, MARKER_SIZE);
            space.reserve(marker);
            pen.diamond(marker.center(), MARKER_SIZE / 2.0, theme.ink);
        }
    }
    pen.dashed_hline(0.0, width, y(limit) + 0.5, 1.0, theme.ink, MEAN_DASH);

    let mut write = |text: String, x: f64, y: f64| {
        let width = Font::LABEL.words_width(&text);
        let places = [y, y - 1.5 * MARKER_SIZE].map(|y| space.line_at((x + width / 2.0, y), width));
        if let Some(place) = space.claim(places) {
            pen.text_centered(place.center(), Font::LABEL, theme.ink2, &text);
        }
    };
    if let Some(&unsalted) = curve.busiest.first() {
        write(number::percent_tenths(unsalted, labels), pitch + LABEL_GAP, y(unsalted) + LINE_HEIGHT / 2.0);
    }
    // Above the line, and above the last bars if those are hot.
    let last = curve.busiest.iter().take(count as usize).skip(count as usize / 2).copied().fold(limit, f64::max);
    write(fill(labels.hot_from(), &number::percent_tenths(limit, labels)), width, y(last) - LINE_HEIGHT / 2.0 - 1.0);
}
