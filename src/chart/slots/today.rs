//! In a what-if, each master's load bar has a second one to its left: the load under the keys' present names.

use super::{layout::Span, load::label_top};
use crate::{
    chart::{geometry::Rect, number, pen::Pen, scene::Font},
    report::Report,
    text::labels::fill,
};

/// In CSS pixels. Anything narrower has only the new load.
const MIN_SPAN_WIDTH: f64 = 64.0;
const LINE_HEIGHT: f64 = 14.0;

/// The master's share of the load today; `None` if it has no bar.
pub(super) fn share(span: &Span, report: &Report) -> Option<f64> {
    let share = *report.redis.what_if()?.shares_today.get(usize::from(span.master.master))?;
    share.filter(|_| span.width >= MIN_SPAN_WIDTH)
}

/// Labels a bar, inside it or above a low one.
pub(super) fn draw_label(pen: &mut Pen, bar: Rect, share: f64, mean_y: Option<f64>) {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let percent = number::percent(share, labels);
    let texts = [fill(labels.today(), &percent), percent];
    let Some(text) = texts.iter().find(|text| Font::LABEL.words_fit(text, bar.width)) else { return };
    let width = Font::LABEL.words_width(text);
    let label =
        Rect::new(bar.center_x() - width / 2.0, label_top(bar, (width, LINE_HEIGHT), mean_y), width, LINE_HEIGHT);
    let is_inside = label.y >= bar.y;
    let color = if is_inside && pen.look.forced.is_some() { theme.surface } else { theme.ink2 };
    pen.text_centered(label.center(), Font::LABEL, color, text);
}
