//! The whole names in a cell of the Matrix chart: the pinned and the heaviest first, and the number of the others. Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};

use super::marks::{NAME_HEIGHT, NAME_INDENT, draw_bullet};
use crate::{
    chart::{geometry::Rect, key_labels, number, pen::Pen, scene::Font, state::States},
    copartition::Cell,
    order::OrderBy,
    report::{KeyRow, Pick, Report},
    text::labels::fill,
};

const MAX_PADDING: f64 = 4.5;
/// Between a name and the number that follows it.
const GAP: f64 = 4.0;

pub(super) struct Names<'a> {
    cell: Cell,
    rect: Rect,
    /// Each key's id and label. They fill one column of `lines` after the other.
    pub keys: Vec<(u32, &'a str)>,
    /// Such as `+2`; empty if all keys are named.
    rest: String,
    lines: usize,
    column_width: f64,
}

impl<'a> Names<'a> {
    /// `None` if not even the heaviest key fits.
    pub fn new(pen: &Pen, report: &'a Report, cell: &Cell, rect: Rect) -> Option<Self> {
        let is_in_cell = |row: &&KeyRow| (row.a, row.b) == (Some(cell.a), Some(cell.b));
        let mut keys: Vec<_> =
            report.keys.rows.iter().filter(is_in_cell).filter_map(|row| Some((row.id, row.key.as_deref()?))).collect();
        keys.order_by_key(|(id, _)| pen.look.pin != Some(Pick::Key { id: *id }));
        let (labels, max_lines) = (&pen.look.labels, (rect.height / NAME_HEIGHT) as usize);
        let with_first = |named: usize| {
            let unnamed = cell.keys.saturating_sub(named as u64);
            let more = if unnamed > 0 { fill(labels.more(), &number::count(unnamed, labels)) } else { String::new() };
            let lines = max_lines.min(named + usize::from(unnamed > 0));
            let column_width = rect.width / named.div_ceil(lines) as f64;
            let shares_line = unnamed > 0 && named.is_multiple_of(lines);
            let label = |(index, &(id, key)): (usize, &(u32, &'a str))| {
                let taken = if shares_line && index + 1 == named { GAP + Font::LABEL.text_width(&more) } else { 0.0 };
                let room = Font::KEY.columns_in((column_width - NAME_INDENT - taken).max(0.0));
                Some((id, key_labels::whole(key, room)?))
            };
            let keys = keys[..named].iter().enumerate().map(label).collect::<Option<_>>()?;
            Some(Self { cell: *cell, rect, keys, rest: more, lines, column_width })
        };
        (max_lines > 0).then(|| (1..=keys.len()).rev().find_map(with_first))?
    }

    pub fn draw(&self, pen: &mut Pen, states: &States) {
        let Self { rect, lines, column_width, .. } = *self;
        let shares_line = self.keys.len().is_multiple_of(lines);
        let last_width = self.keys.last().map_or(0.0, |(_, text)| Font::KEY.text_width(text));
        let rest_width = if self.rest.is_empty() { 0.0 } else { GAP + Font::LABEL.text_width(&self.rest) };
        let last_line = if shares_line { last_width + rest_width } else { rest_width };
        let widest = self.keys.iter().map(|(_, text)| Font::KEY.text_width(text)).fold(last_line, f64::max);
        let padding = ((column_width - NAME_INDENT - widest) / 2.0).min(MAX_PADDING);
        let place = |index: usize| {
            let line = (index % lines) as f64 + 0.5 - lines as f64 / 2.0;
            (rect.x + column_width * (index / lines) as f64 + padding, rect.center_y() + NAME_HEIGHT * line)
        };
        for (index, (id, text)) in self.keys.iter().enumerate() {
            let is_bold = states.is_typed(*id) || states.is_explained(*id) || states.key(*id).is_highlighted();
            let ((x, y), font) = (place(index), if is_bold { Font::STRONG_KEY } else { Font::KEY });
            draw_bullet(pen, &self.cell, (x, y));
            pen.text_left((x + NAME_INDENT, y), font, pen.theme.ink, text);
        }
        if !self.rest.is_empty() {
            let (x, y) = place(self.keys.len() - usize::from(shares_line));
            let indent = NAME_INDENT + if shares_line { last_width + GAP } else { 0.0 };
            pen.text_left((x + indent, y), Font::LABEL, pen.theme.ink2, &self.rest);
        }
    }
}
