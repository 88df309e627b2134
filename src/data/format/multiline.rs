//! Tables whose quoted cells have line breaks. Detection works on lines, so it needs each row on one line.

use alloc::vec::Vec;
use core::ops::Range;

use memchr::{memchr_iter, memchr2};

use super::delimited::Delimited;
use crate::data::{
    model::SPAN_LIMIT,
    text::{cells::Cells, comment::is_marked},
};

/// A table with spaces for the line breaks in its cells, so that byte offsets stay valid. `None` if it has no such cell, or is no table.
///
/// Unless the text `is_complete`, its unfinished last row is dropped.
pub(crate) fn unfold(text: &[u8], is_complete: bool) -> Option<Vec<u8>> {
    let has_open_quote = |line: &[u8]| memchr_iter(b'"', line).count() % 2 == 1;
    if !text.split(|byte| is_line_end(*byte)).any(has_open_quote) {
        return None;
    }
    b",\t;|".iter().find_map(|separator| unfold_rows(text, &rows(text, *separator, is_complete)))
}

const fn is_line_end(byte: u8) -> bool {
    matches!(byte, b'\n' | b'\r')
}

struct Row {
    bytes: Range<usize>,
    /// The number of fields; 0 for a line whose quote never closes.
    width: usize,
}

fn rows(text: &[u8], separator: u8, is_complete: bool) -> Vec<Row> {
    let (parser, mut cells) = (Delimited::new(separator), Cells::default());
    let (mut rows, mut start) = (Vec::new(), 0);
    while let Some(gap) = text[start..].iter().position(|byte| !is_line_end(*byte)) {
        start += gap;
        let rest = &text[start..];
        let is_near_end = rest.len() <= SPAN_LIMIT;
        let record = parser.record(rest.get(..=SPAN_LIMIT).unwrap_or(rest), is_complete && is_near_end, &mut cells);
        let (len, width) = match record {
            Some(record) if record.closed => (record.len, cells.count()),
            None if is_near_end => break,
            _ => (memchr2(b'\n', b'\r', rest).unwrap_or(rest.len()), 0),
        };
        rows.push(Row { bytes: start..start + len, width });
        start += len;
    }
    rows
}

fn unfold_rows(text: &[u8], rows: &[Row]) -> Option<Vec<u8>> {
    let content = |row: &Row| &text[row.bytes.clone()];
    let multiline = || rows.iter().filter(|row| memchr2(b'\n', b'\r', content(row)).is_some());
    let width = multiline().next_back()?.width;
    let fitting = rows.iter().filter(|row| row.width == width).count();
    let others = rows.iter().filter(|row| row.width != width && !is_marked(content(row))).count();
    if width < 2 || fitting <= others.max(1) {
        return None;
    }
    let mut unfolded = text.get(..=rows.last()?.bytes.end).unwrap_or(text).to_vec();
    for row in multiline() {
        unfolded[row.bytes.clone()].iter_mut().filter(|byte| is_line_end(**byte)).for_each(|byte| *byte = b' ');
    }
    Some(unfolded)
}
