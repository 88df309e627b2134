//! The axis titles and tooltips of both layouts of the Matrix chart. Lengths are in CSS pixels.

use alloc::{format, string::String};

use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::{Pen, Tooltip},
        scene::Font,
        side::Side,
    },
    copartition::Cell,
    report::{Report, TopicSettings},
    text::{Labels, labels::fill_all},
};

/// Longer topic names are shortened.
pub(super) const MAX_NAME_CHARS: usize = 18;
// The middle of the two lines of text above the matrix.
pub(super) const TITLE_Y: f64 = 8.0;
pub(super) const COLUMN_LABEL_Y: f64 = 33.0;
/// From a cell's edge to the outside of its focus ring.
pub(super) const FOCUS_OUTSET: f64 = 3.0;
/// From a cell's edge to the middle of its tooltip.
const TOOLTIP_OFFSET: f64 = 24.0;

// For the topics' letters in a small chart.
pub(super) const SMALL_MARGIN_LEFT: f64 = 18.0;
pub(super) const SMALL_MARGIN_BOTTOM: f64 = 14.0;

/// Names the axes of a small chart.
pub(super) fn draw_letters(pen: &mut Pen, area: Rect) {
    let color = pen.theme.ink3;
    pen.text_left((0.0, area.center_y()), Font::STRONG, color, Side::A.letter());
    pen.text_centered(
        (area.center_x(), area.bottom() + SMALL_MARGIN_BOTTOM / 2.0 + 1.0),
        Font::STRONG,
        color,
        Side::B.letter(),
    );
}

/// `notifications, 8 partitions`.
pub(super) fn axis_title(report: &Report, topic: &TopicSettings, labels: &Labels) -> String {
    let (name, count) = (report.topic_label(&topic.name, MAX_NAME_CHARS), number::count(topic.partitions, labels));
    fill_all(labels.topic_partitions(), &[("topic", &name), ("n", &count)])
}

/// Prefixes a title with the direction of its topic's axis.
pub(super) fn with_arrow(side: Side, title: &str) -> String {
    format!("{} {title}", side.select('↓', '→'))
}

/// Shows a cell's partitions and number of keys, above or below `rect`, whichever is towards the middle of the chart.
pub(super) fn draw_tooltip(pen: &mut Pen, report: &Report, cell: &Cell, rect: Rect, partitions: &str) {
    let dy = if rect.y > pen.look.height / 2.0 { -TOOLTIP_OFFSET } else { rect.height + TOOLTIP_OFFSET };
    let color = if cell.a == cell.b { pen.theme.on } else { pen.theme.off };
    let value = &number::cell_amount(report, cell, &pen.look.labels);
    pen.tooltip((rect.center_x(), rect.y + dy), Tooltip { name: partitions, value, color, has_focus_ring: false });
}
