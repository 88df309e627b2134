//! The labels of topics A and B, by the [rules for names](distinct::label). Widths are in CSS pixels.

use alloc::string::String;

use super::{number, scene::Font, side::Side};
use crate::{
    report::Report,
    text::{Labels, distinct},
};

fn name(report: &Report, side: Side) -> &str {
    &report.settings.topic(side.topic()).name
}

/// A topic's name, or its letter if the name must be left out.
pub(super) fn fit(report: &Report, side: Side, font: Font, width: f64) -> String {
    let others = (!report.is_single()).then(|| name(report, side.opposite()));
    distinct::label(name(report, side), others, font.columns_in(width)).unwrap_or_else(|| side.letter().into())
}

/// A `title` that contains the topic's name if that fits, and otherwise only the name.
pub(super) fn title(report: &Report, side: Side, font: Font, width: f64, title: String) -> String {
    if font.text_width(&title) <= width { title } else { fit(report, side, font, width) }
}

/// `notifications, 8 partitions`.
pub(super) fn with_count(report: &Report, side: Side, labels: &Labels) -> String {
    [name(report, side), &number::partitions(report.settings.topic(side.topic()).partitions, labels)].join(", ")
}

/// Both names on one line. Each gets half of the width, or all that the other leaves.
pub(super) fn pair(report: &Report, font: Font, width: f64) -> [String; 2] {
    let room = |side: Side| width - font.text_width(name(report, side.opposite())).min(width / 2.0);
    Side::BOTH.map(|side| fit(report, side, font, room(side)))
}
