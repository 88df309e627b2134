//! The fields of one row.

use alloc::vec::Vec;

/// The fields of one row, end to end.
#[derive(Default)]
pub(crate) struct Cells {
    pub(crate) bytes: Vec<u8>,
    /// Where each field ends; only the first `count` are of this row.
    pub(crate) ends: Vec<usize>,
    pub(crate) count: usize,
    /// What an empty field is; null where nothing is said.
    pub(crate) empty: Vec<Empty>,
}

/// What a field without text is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Empty {
    Text,
    Null,
    Missing,
}

/// A field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cell<'a> {
    Text(&'a [u8]),
    Null,
    /// The row has no such field.
    Missing,
}

impl Cells {
    pub(crate) fn clear(&mut self) {
        self.bytes.clear();
        self.ends.clear();
        self.empty.clear();
        self.count = 0;
    }

    /// Adds a field; not for rows that a library has written into `bytes`.
    pub(crate) fn push(&mut self, text: &[u8], empty: Empty) {
        self.bytes.extend_from_slice(text);
        self.ends.push(self.bytes.len());
        self.empty.push(empty);
        self.count += 1;
    }

    /// The bytes of a field; empty for null and for no field.
    pub(crate) fn text(&self, place: usize) -> &[u8] {
        let begin = place.checked_sub(1).map_or(Some(0), |before| self.ends.get(before).copied());
        let end = self.ends.get(place).copied();
        begin.zip(end).and_then(|(begin, end)| self.bytes.get(begin..end)).unwrap_or_default()
    }

    /// Whether there are several fields, and none has any text.
    pub(crate) fn is_empty_row(&self) -> bool {
        self.count > 1 && self.ends.get(self.count - 1) == Some(&0)
    }

    /// Whether a field stood in quotes.
    pub(crate) fn is_quoted(&self, place: usize) -> bool {
        self.empty.get(place) == Some(&Empty::Text)
    }

    pub(crate) fn get(&self, place: usize) -> Cell<'_> {
        let text = self.text(place);
        if place >= self.count {
            return Cell::Missing;
        }
        match self.empty.get(place) {
            _ if !text.is_empty() => Cell::Text(text),
            Some(Empty::Text) => Cell::Text(text),
            Some(Empty::Missing) => Cell::Missing,
            Some(Empty::Null) | None => Cell::Null,
        }
    }
}

/// The fields of one line, with their quotes.
pub(crate) fn raw_fields(line: &[u8], separator: u8) -> impl Iterator<Item = &[u8]> {
    let (mut is_quoted, mut may_open) = (false, true);
    line.split(move |&byte| {
        if byte == b'"' && (is_quoted || may_open) {
            // A doubled quote closes and opens again.
            (is_quoted, may_open) = (!is_quoted, true);
        } else {
            may_open = byte == separator || may_open && byte == b' ';
        }
        byte == separator && !is_quoted
    })
}
