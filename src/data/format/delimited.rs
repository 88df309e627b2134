//! CSV, TSV and the like.
//!
//! `csv-core` takes fields out of their quotes. It takes any bytes, so a quote that never closes would swallow the lines
//! after it; [`Delimited::record`] therefore holds each row with quotes against the bytes it came from.

// Manual: Files | Lines, CSV, copied cells, NDJSON and JSON, in UTF-8, or UTF-16 with a byte order mark, also as `.gz`

use alloc::vec::Vec;

use csv_core::{ReadRecordResult, Reader, ReaderBuilder};

use crate::data::{
    model::{Dialect, Form, ROW_LIMIT},
    text::cells::{Cells, Empty, raw_fields},
};

/// The dialect of delimited lines.
pub(crate) fn dialect(separator: u8, lines: &[&[u8]]) -> Dialect {
    let all_rows = |test: fn(usize, &[u8]) -> bool| {
        let fits = |line: &&[u8]| {
            let fields: Vec<_> = raw_fields(line, separator).collect();
            fields.len() > 1 && fields.into_iter().enumerate().all(|(place, field)| test(place, field))
        };
        lines.len() > 1 && lines.iter().all(fits)
    };
    Dialect {
        is_padded: b",;|".contains(&separator)
            && all_rows(
                |place, field| if place == 0 { !field.ends_with(b" ") } else { matches!(field, [] | [b' ', ..]) },
            ),
        is_all_quoted: all_rows(|_, field| matches!(field.trim_ascii_start(), [b'"', .., b'"'])),
        ..Form::Delimited(separator).into()
    }
}

/// Corrects the cells of a row for what `csv-core` has no option for.
pub(crate) fn adjust(dialect: &Dialect, row: &[u8], cells: &mut Cells) {
    if let (Form::Delimited(separator), true) = (dialect.form, dialect.is_padded) {
        cells.clear();
        for field in raw_fields(row, separator) {
            match if cells.count == 0 { field } else { field.trim_ascii_start() } {
                [b'"', text @ .., b'"'] => {
                    let parts: Vec<_> = text.split(|byte| *byte == b'"').step_by(2).collect();
                    cells.push(&parts.join(&b'"'), Empty::Text);
                }
                text => cells.push(text, Empty::Null),
            }
        }
    }
    if dialect.is_all_quoted {
        for place in 0..cells.empty.len() {
            if cells.text(place).is_empty() {
                cells.empty[place] = Empty::Null;
            }
        }
    }
}

pub(crate) struct Delimited {
    separator: u8,
    reader: Reader,
}

/// A row that was found.
pub(crate) struct Record {
    /// How many bytes it has, without the line end.
    pub(crate) len: usize,
    /// Whether it has quotes, and so may hold line ends.
    pub(crate) quoted: bool,
    /// Whether each quote closes where a field ends.
    pub(crate) closed: bool,
}

impl Delimited {
    pub(crate) fn new(separator: u8) -> Self {
        let mut new = Self { separator, reader: ReaderBuilder::new().delimiter(separator).build() };
        new.reset();
        new
    }

    /// Forgets the row that it is in.
    pub(crate) fn reset(&mut self) {
        self.reader.reset();
        // It would skip a byte order mark in front of its first bytes. The file's is gone, and others are text.
        self.reader.read_record(b"\n", &mut [0], &mut [0]);
    }

    /// The row at the beginning of this text, or `None` where it is not complete.
    pub(crate) fn record(&mut self, text: &[u8], last: bool, cells: &mut Cells) -> Option<Record> {
        let mut rest = text.get(..ROW_LIMIT + 2).unwrap_or(text);
        let last = last && rest.len() == text.len();
        let (mut read, mut written, mut count) = (0, 0, 0);
        let at_end = loop {
            if cells.bytes.len() <= written {
                cells.bytes.resize(2 * written + 256, 0);
            }
            if cells.ends.len() <= count {
                cells.ends.resize(2 * count + 16, 0);
            }
            let (Some(bytes), Some(ends)) = (cells.bytes.get_mut(written..), cells.ends.get_mut(count..)) else {
                return None;
            };
            let at_end = rest.is_empty();
            let (result, nin, nout, nends) = self.reader.read_record(rest, bytes, ends);
            (read, written, count) = (read + nin, written + nout, count + nends);
            rest = rest.get(nin..).unwrap_or_default();
            match result {
                ReadRecordResult::Record => break at_end,
                ReadRecordResult::End => return None,
                // An empty text would tell it that this is the end.
                _ if rest.is_empty() && !last => {
                    self.reset();
                    return None;
                }
                _ => {}
            }
        };
        cells.count = count;
        cells.empty.clear();
        let raw = text.get(..read).unwrap_or_default();
        let content = raw.get(..if at_end { read } else { read.saturating_sub(1) }).unwrap_or_default();
        let whole = |closed, quoted| Some(Record { len: content.len(), quoted, closed });
        // Nothing but the separators is missing: there were no quotes to take off.
        if content.len() + 1 == written + count { whole(true, false) } else { whole(self.closes(content, cells), true) }
    }

    /// Whether these fields are what stands in this row when each quoted one begins and ends with its quote.
    fn closes(&self, content: &[u8], cells: &mut Cells) -> bool {
        let mut at = 0;
        for place in 0..cells.count {
            let text = cells.text(place);
            let quoted = content.get(at) == Some(&b'"');
            let doubled = || text.iter().map(|&byte| usize::from(byte == b'"')).sum::<usize>();
            at += text.len() + if quoted { doubled() + 2 } else { 0 };
            if quoted && content.get(at - 1) != Some(&b'"') {
                return false;
            }
            let is_last = place + 1 == cells.count;
            if content.get(at) != if is_last { None } else { Some(&self.separator) } {
                return false;
            }
            at += 1;
            cells.empty.push(if quoted { Empty::Text } else { Empty::Null });
        }
        true
    }
}
