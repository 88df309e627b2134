//! The load of each Redis master, as a bar above its slots on a scale from 0 to 100%. Lengths are in CSS pixels.
//!
//! A master with several slot ranges has its whole share above each of them, and one label.

use alloc::{format, string::String, vec::Vec};

use super::axis::{Axis, Span};
use crate::{
    chart::{
        Meaning,
        geometry::{Rect, clamp},
        number,
        pen::{MEAN_DASH, Pen},
        scene::Font,
    },
    report::{
        MasterRow, Report,
        panel::redis::{fair_share, hot_master},
    },
    text::{Labels, labels::fill},
};

const LINE_HEIGHT: f64 = 14.0;
const LABEL_GAP: f64 = 6.0;
const SIGN_SIZE: f64 = 9.0;
const MIN_HOT_WIDTH: f64 = 3.0;
const MIN_WIDTH_FOR_GAP: f64 = 12.0;

/// The height that a chart can spare for the bars if the rest of it needs `reserved`. It can be negative.
pub(super) fn height(chart_height: f64, reserved: f64) -> f64 {
    const MAX_FRACTION: f64 = 0.28;
    (chart_height - reserved).min(chart_height * MAX_FRACTION).floor()
}

/// Draws the bars from the top of the chart down to `height`.
pub(super) fn draw(pen: &mut Pen, axis: &Axis, height: f64, report: &Report) {
    let (theme, hot) = (pen.theme, hot_master(report));
    let spans = axis.spans(report);
    let is_hot = |span: &Span| hot == Some(span.master.master);
    let bar = |span: &Span| full_bar(span, span.master.share.unwrap_or(0.0), height);
    for span in &spans {
        pen.fill_rect(full_bar(span, 1.0, height), theme.chrome);
    }
    for span in &spans {
        pen.fill_rect(bar(span), theme.line2);
    }
    for bar in spans.iter().filter(|span| is_hot(span)).map(bar) {
        pen.fill_rect(Rect { width: bar.width.max(MIN_HOT_WIDTH), ..bar }, pen.paint(Meaning::HotMaster));
    }
    let mean_y = (report.redis.masters.len() > 1).then(|| (height * (1.0 - fair_share(&report.redis))).floor() + 0.5);
    draw_scale(pen, axis, height, mean_y, report);
    for span in spans.iter().filter(|span| span.is_widest && span.master.share.is_some()) {
        let texts = texts(span.master, report, &pen.look.labels, false);
        draw_label(pen, bar(span), &texts, is_hot(span), mean_y);
    }
    pen.rect(axis.left, height, axis.right - axis.left, 1.0, theme.ink);
}

/// A bar as wide as its span. Any load is at least a pixel high.
fn full_bar(span: &Span, share: f64, full_height: f64) -> Rect {
    let gap = if span.width >= MIN_WIDTH_FOR_GAP { 2.0 } else { 0.0 };
    let height = (full_height * share).ceil().min(full_height);
    Rect::new(span.x + gap, full_height - height, span.width - 2.0 * gap, height)
}

fn draw_scale(pen: &mut Pen, axis: &Axis, height: f64, mean_y: Option<f64>, report: &Report) {
    let (theme, labels, x) = (pen.theme, &pen.look.labels, axis.left - LABEL_GAP);
    let (long, short) = if report.redis.has_unequal_keys() {
        (labels.all_traffic(), labels.traffic())
    } else {
        (labels.all_keys(), labels.keys())
    };
    // The chart may have only the keys of a typed command.
    let has_all = !report.redis.command.is_typed();
    let top = if has_all && Font::LABEL.words_fit(long, x - 2.0 * LABEL_GAP) { long } else { short };
    pen.text_right((x, LINE_HEIGHT / 2.0), Font::LABEL, theme.ink3, top);
    if let Some(y) = mean_y {
        pen.dashed_hline(axis.left, axis.right, y, 1.0, theme.ink, MEAN_DASH);
        let label_y = clamp(y, 1.5 * LINE_HEIGHT, height - LINE_HEIGHT / 2.0);
        pen.text_right((x, label_y), Font::LABEL, theme.ink3, labels.fair());
    }
}

/// The possible labels of a master's load, longest first. `is_bare` omits the unit.
pub(super) fn texts(master: &MasterRow, report: &Report, labels: &Labels, is_bare: bool) -> Vec<String> {
    /// Hash tags that change a share by this much have it shown before and after.
    const NOTABLE_CHANGE: f64 = 0.05;
    let (redis, share) = (&report.redis, master.share.unwrap_or(0.0));
    let percent = number::percent(share, labels);
    let as_typed = report.facts.master_shares_as_typed.get(usize::from(master.master)).copied().flatten();
    let before = as_typed.filter(|before| !redis.is_small() && (before - share).abs() >= NOTABLE_CHANGE);
    let change = before.map(|before| format!("{} → {percent}", number::percent(before, labels)));
    let (with_unit, bare) = match (redis.has_unequal_keys(), redis.is_small()) {
        (true, _) => (fill(labels.traffic_share(), &percent), percent),
        (false, true) => (number::keys(master.keys, labels), number::count(master.keys, labels)),
        (false, false) => (fill(labels.key_share(), &percent), percent),
    };
    change.into_iter().chain((!is_bare).then_some(with_unit)).chain([bare]).collect()
}

/// The top of a bar's label: inside the bar or else above it, where the mean line does not cross it.
fn label_top(bar: Rect, (width, height): (f64, f64), mean_y: Option<f64>) -> f64 {
    let padding = ((bar.height - height) / 2.0).min(4.0).floor();
    let inside = [bar.bottom() - height - padding, bar.y + padding, bar.bottom() - height, bar.y];
    let above = [bar.y, mean_y.unwrap_or(0.0).floor().min(bar.y)].map(|bottom| (bottom - height - 1.0).max(0.0));
    let mut tops = inside.into_iter().filter(|_| bar.height >= height && width <= bar.width).chain(above);
    tops.find(|top| !mean_y.is_some_and(|y| (*top..top + height).contains(&y))).unwrap_or(0.0)
}

/// Writes the first text that fits in a bar, or above a low one. A hot bar has its sign even if none fits.
fn draw_label(pen: &mut Pen, bar: Rect, texts: &[String], is_hot: bool, mean_y: Option<f64>) {
    let theme = pen.theme;
    let is_large = is_hot && bar.height >= 3.0 * LINE_HEIGHT && bar.width >= Font::LARGE.width(20);
    let (font, height) = if is_large { (Font::LARGE, 2.0 * LINE_HEIGHT) } else { (Font::STRONG, LINE_HEIGHT) };
    let sign_width = if is_hot { SIGN_SIZE + 2.0 } else { 0.0 };
    let text = texts.iter().find(|text| font.text_width(text) + sign_width <= bar.width);
    let width = sign_width + text.map_or(0.0, |text| font.text_width(text));
    let top = label_top(bar, (width, height), mean_y);
    let color = match (top >= bar.y && width <= bar.width, is_hot) {
        (true, true) => theme.text_on_off,
        (true, false) if pen.look.forced.is_some() => theme.surface,
        (true, false) => theme.ink,
        (false, true) => theme.off,
        (false, false) => theme.ink2,
    };
    let label = Rect::new(bar.center_x() - width / 2.0, top, width, height);
    if let Some(text) = text {
        pen.text_centered((label.center_x() + sign_width / 2.0, label.center_y()), font, color, text);
    }
    if is_hot {
        pen.triangle((label.x + sign_width / 2.0, label.center_y() + SIGN_SIZE / 2.0), SIGN_SIZE, color);
    }
}

#[cfg(test)]
mod tests {
    use super::{LINE_HEIGHT, Rect, label_top};

    #[test]
    fn a_label_is_crossed_by_neither_the_mean_line_nor_the_top_of_its_bar() {
        for (full, masters) in [40, 60, 110].into_iter().flat_map(|full| [2.0, 3.0, 6.0].map(|masters| (full, masters)))
        {
            let mean_y = (f64::from(full) * (1.0 - 1.0 / masters)).floor() + 0.5;
            for y in (0..full).map(f64::from) {
                let top = label_top(Rect::new(0.0, y, 80.0, f64::from(full) - y), (30.0, LINE_HEIGHT), Some(mean_y));
                // Digits leave two pixels of their line free.
                let is_crossed = |line: f64| top + 2.0 < line && line < top + LINE_HEIGHT - 2.0;
                assert!(!is_crossed(mean_y) && !is_crossed(y), "{y} of {full} with {masters} masters");
            }
        }
    }
}
