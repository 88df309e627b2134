//! CSV, TSV and the like, as in RFC 4180. A quote is special only at the start of a field.
//!
//! The tokenizer visits only separators, quotes and line ends, and copies only the fields that have a doubled quote.

// Manual: Files | Lines, CSV, copied cells, NDJSON and JSON, in UTF-8, or UTF-16 with a byte order mark, also as `.gz`

use alloc::vec::Vec;

use crate::{
    data::{
        model::{Dialect, Form, ROW_LIMIT},
        text::cells::{Cells, Empty, raw_fields},
    },
    scan::Found,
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

#[derive(Clone, Copy)]
pub(crate) struct Delimited {
    separator: u8,
    is_padded: bool,
    /// What `""` is.
    quoted_empty: Empty,
}

/// A row that was found.
pub(crate) struct Record {
    /// Its length, without the line end.
    pub(crate) len: usize,
    /// Whether a quoted field has a line break.
    pub(crate) is_multiline: bool,
    /// Whether each quote closes where a field ends.
    pub(crate) closed: bool,
}

type Special<'a> = Found<'a, 3>;

impl Delimited {
    pub(crate) const fn new(separator: u8) -> Self {
        Self { separator, is_padded: false, quoted_empty: Empty::Text }
    }

    pub(crate) const fn with_dialect(self, dialect: &Dialect) -> Self {
        let quoted_empty = if dialect.is_all_quoted { Empty::Null } else { Empty::Text };
        Self { is_padded: dialect.is_padded, quoted_empty, ..self }
    }

    /// The row at the start of this text, or `None` if it is not complete. `last` says that no text follows.
    pub(crate) fn record(self, text: &[u8], last: bool, cells: &mut Cells) -> Option<Record> {
        let (text, last) =
            text.get(..ROW_LIMIT + 2).map_or((text, last), |start| (start, last && start.len() == text.len()));
        let mut special = Special::new(text, [[self.separator; 2], [b'"'; 2], *b"\n\r"]);
        let mut record = Record { len: 0, is_multiline: false, closed: true };
        let mut start = 0;
        cells.clear();
        loop {
            let quoted = (text.get(start) == Some(&b'"')).then(|| closing_quote(text, &mut special, &mut record));
            let is_end = |byte: u8| byte == self.separator || byte == b'\n' || byte == b'\r';
            let end = special.find(|at| is_end(text[*at])).or(last.then_some(text.len()))?;
            match quoted {
                None => cells.push_range(start..end, Empty::Null),
                Some(Some((close, false))) if close + 1 == end => {
                    cells.push_range(start + 1..close, self.empty(close == start + 1));
                }
                Some(Some((close, true))) if close + 1 == end => self.push_unescaped(&text[start + 1..close], cells),
                Some(_) => {
                    record.closed = false;
                    cells.push_range(start..end, Empty::Text);
                }
            }
            if text.get(end) != Some(&self.separator) {
                record.len = end;
                break;
            }
            start = end + 1;
        }
        Some(record)
    }

    /// Splits a row again if a space follows each separator, since its quotes are then not at the start of their fields.
    #[inline]
    pub(crate) fn unpad(self, row: &[u8], cells: &mut Cells) {
        if !self.is_padded {
            return;
        }
        cells.clear();
        for field in raw_fields(row, self.separator) {
            match if cells.count() == 0 { field } else { field.trim_ascii_start() } {
                [b'"', text @ .., b'"'] => self.push_unescaped(text, cells),
                text => cells.push(text, Empty::Null),
            }
        }
    }

    const fn empty(self, is_empty: bool) -> Empty {
        if is_empty { self.quoted_empty } else { Empty::Text }
    }

    /// Adds the text between a field's quotes, with one quote for each pair.
    fn push_unescaped(self, text: &[u8], cells: &mut Cells) {
        cells.push_with(self.empty(text.is_empty()), |out| {
            for (index, part) in text.split(|byte| *byte == b'"').step_by(2).enumerate() {
                out.extend((index > 0).then_some(b'"'));
                out.extend_from_slice(part);
            }
        });
    }
}

/// The position of the quote that closes the next one, and whether doubled quotes are between them.
#[expect(clippy::inline_always, reason = "run for each field of a large file, where a call takes as long as the work")]
#[inline(always)]
fn closing_quote(text: &[u8], special: &mut Special, record: &mut Record) -> Option<(usize, bool)> {
    let mut has_escapes = false;
    special.next();
    loop {
        let at = special.next()?;
        match text[at..] {
            [b'"', b'"', ..] => has_escapes = special.next().is_some(),
            [b'"', ..] => return Some((at, has_escapes)),
            [b'\n' | b'\r', ..] => record.is_multiline = true,
            _ => {}
        }
    }
}
