//! The axis titles and tooltips of both layouts of the Matrix chart. Lengths are in CSS pixels.

use alloc::format;

use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::{Pen, Tooltip},
        scene::Font,
        side::Side,
        topic_labels,
    },
    copartition::Cell,
    report::Report,
    text::labels::fill_all,
};

// The middle of the lines of text above the matrix.
const TITLE_Y: f64 = 8.0;
const BRACKET_Y: f64 = 22.0;
pub(super) const COLUMN_LABEL_Y: f64 = 36.0;
const BRACKET_DEPTH: f64 = 4.0;
/// Reserved for the arrows before the topics' names, and the gap between them.
const ARROWS_WIDTH: f64 = 48.0;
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

/// Names the topics, each after the direction of its axis.
pub(super) fn draw_titles(pen: &mut Pen, report: &Report) {
    let (font, color, width) = (Font::LABEL, pen.theme.ink3, pen.look.width);
    let long = Side::BOTH.map(|side| topic_labels::with_count(report, side, &pen.look.labels));
    let fits = !pen.is_narrow() && font.text_width(&long.concat()) + ARROWS_WIDTH <= width;
    let [a, b] = if fits { long } else { topic_labels::pair(report, font, width - ARROWS_WIDTH) };
    pen.text_left((0.0, TITLE_Y), font, color, &format!("↓ {a}"));
    pen.text_right((width, TITLE_Y), font, color, &format!("→ {b}"));
}

/// Among few keys, marks the partitions that only one topic has. `cell_rect` gives the cell for a partition of A and one of B.
pub(super) fn draw_bracket(pen: &mut Pen, report: &Report, cell_rect: &dyn Fn(u32, u32) -> Rect) {
    let (theme, [a, b]) = (pen.theme, [report.settings.a.partitions, report.settings.b.partitions]);
    if a == b || !report.has_key_marks() {
        return;
    }
    let only_in = |topic: &str| fill_all(pen.look.labels.only_in(), &[("topic", topic)]);
    if a > b {
        let rows = cell_rect(b, 0).union(cell_rect(a - 1, 0));
        let (text, x) = (format!("{} {}", number::range(b, a - 1), only_in("A")), rows.x - BRACKET_DEPTH - 0.5);
        // The label has a small copy, since no text fits beside the rows.
        for (top, bottom) in [(rows.y, rows.bottom()), (BRACKET_Y - 5.0, BRACKET_Y + 5.0)] {
            pen.path([(rows.x - 1.0, top), (x, top), (x, bottom), (rows.x - 1.0, bottom)].into(), 1.0, theme.edge);
        }
        return pen.text_left((rows.x + BRACKET_DEPTH, BRACKET_Y), Font::LABEL, theme.ink3, &text);
    }
    let columns = cell_rect(0, a).union(cell_rect(0, b - 1));
    let width = |text: &str| Font::LABEL.words_width(text) + 2.0 * BRACKET_DEPTH;
    let fits = |text: &str| width(text) + 2.0 * BRACKET_DEPTH <= columns.width;
    let text = Some(only_in(&report.settings.b.name)).filter(|text| fits(text)).unwrap_or_else(|| only_in("B"));
    let (left, right, y) = (columns.x + 0.5, columns.right() - 0.5, BRACKET_Y + 0.5);
    pen.path([(left, y + BRACKET_DEPTH), (left, y), (right, y), (right, y + BRACKET_DEPTH)].into(), 1.0, theme.edge);
    let x = if fits(&text) { columns.center_x() } else { (left - width(&text) / 2.0).max(width(&text) / 2.0) };
    pen.fill_rect(Rect::centered((x, BRACKET_Y), width(&text) - 2.0, Font::LABEL.size()), theme.surface);
    pen.text_centered((x, BRACKET_Y), Font::LABEL, theme.ink3, &text);
}

/// Shows a cell's partitions and number of keys, above or below `rect`, whichever is towards the middle of the chart.
pub(super) fn draw_tooltip(pen: &mut Pen, report: &Report, cell: &Cell, rect: Rect, partitions: &str) {
    let dy = if rect.y > pen.look.height / 2.0 { -TOOLTIP_OFFSET } else { rect.height + TOOLTIP_OFFSET };
    let color = if cell.a == cell.b { pen.theme.on } else { pen.theme.off };
    let value = &number::cell_amount(report, cell, &pen.look.labels);
    pen.tooltip((rect.center_x(), rect.y + dy), Tooltip { name: partitions, value, color, has_focus_ring: false });
}
