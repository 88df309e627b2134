//! Names the keys of a full lane's last row side by side, as far as the gutter can grow. Widths are in columns of the key font.

use alloc::{string::ToString, vec::Vec};

use super::layout::Line;
use crate::{
    chart::{mapping::lanes::Lanes, side::Side},
    order::OrderBy,
    report::Report,
    text::shorten::columns,
};

/// The last row of a full lane, which ends in the number of keys that it cannot name.
pub(super) struct Overflow {
    pub side: Side,
    pub y: f64,
    /// The indices of its lines that have no label.
    pub unnamed: Vec<usize>,
    /// The width of its labels.
    pub indent: usize,
    /// Whether none of the lane's keys has a label.
    pub is_only_row: bool,
}

impl Overflow {
    /// Labels the newest typed key, one match, and then the heaviest. A row's first label seems to name its level line.
    pub fn name_keys(&mut self, lanes: &mut Lanes, report: &Report, key_lines: &mut [Line]) {
        let level = self.unnamed.iter().copied().filter(|&index| key_lines[index].is_match()).min();
        let is_newest = |index: usize| Some(&key_lines[index].key.id) == report.facts.typed.first();
        self.unnamed.order_by_key(|&index| (!is_newest(index), Some(index) != level, index));
        let labels = self.unnamed.iter().map_while(|&index| key_lines[index].names[self.side].as_deref());
        // Each with a space.
        let widths: Vec<_> = labels.map(|label| columns(label) + 1).collect();
        let row_width = |named: usize| {
            let (labels, rest) = (widths[..named].iter().sum::<usize>(), self.unnamed.len() - named);
            if rest == 0 { labels - 1 } else { labels + "+".len() + rest.to_string().len() }
        };
        let named = (1..=widths.len()).rev().find(|named| lanes.make_room(row_width(*named))).unwrap_or(0);
        for (index, width) in self.unnamed.drain(..named).zip(widths) {
            (key_lines[index].has_row[self.side], key_lines[index].indent[self.side]) = (true, self.indent);
            self.indent += width;
        }
        self.is_only_row &= named == 0;
    }
}
