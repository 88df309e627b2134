//! The column of the Consumers chart that counts each consumer's co-located and split keys, or partitions. Each count has a line
//! of proportional length. Lengths are in CSS pixels.

use super::table::{HEADING_Y, Table};
use crate::{
    chart::{
        number,
        pen::{Pen, SHORT_MISMATCH_DASH},
        scene::Font,
    },
    report::Report,
};

const STROKE: f64 = 3.0;
const GAP: f64 = 4.0;
const MIN_LINE_LENGTH: f64 = 4.0;

pub(super) fn draw(pen: &mut Pen, table: &Table, report: &Report) {
    let (theme, labels, charted) = (pen.theme, &pen.look.labels, &report.consumers.charted);
    let connections = report.charted_connections();
    let Some(&max) = connections.iter().flatten().max().filter(|max| **max > 0) else { return };
    let center = f64::midpoint(table.right, table.totals_left).round();
    let max_length = center - table.right - Font::STRONG.text_width(&number::count(max, labels)) - 3.0 * GAP;
    let length = |count: u64| (max_length * count as f64 / max as f64).max(MIN_LINE_LENGTH).round();
    let unit = if charted.connects_keys { labels.keys() } else { labels.partitions() };
    pen.text_centered((center, HEADING_Y), Font::LABEL, theme.ink3, unit);
    for (row, &[co_located, split]) in connections.iter().enumerate() {
        let y = table.center_y(row);
        if co_located > 0 {
            let start = center - length(co_located);
            pen.hline(start, center, y, STROKE, theme.on);
            pen.text_right((start - GAP, y), Font::STRONG, theme.on, &number::count(co_located, labels));
        }
        if split > 0 {
            let end = center + GAP + length(split);
            pen.dashed_hline(center + GAP, end, y, STROKE, theme.off, SHORT_MISMATCH_DASH);
            pen.text_left((end + GAP, y), Font::STRONG, theme.off, &number::count(split, labels));
        }
    }
}
