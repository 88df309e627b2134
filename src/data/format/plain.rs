//! Finds the keys of plain rows, which need no parser: lines and CSV rows without quotes, and JSON objects without nesting or escapes.
//! They have no control characters, and their key is ASCII.
//!
//! Most rows of a large file are plain. Any other row ends the run, and takes the reader's general path.

mod objects;

pub(crate) use objects::ObjectKeys;

use crate::{
    data::{
        model::{Form, SPAN_LIMIT},
        text::{banner::is_banner_without_blanks, is_null},
    },
    scan::Found,
};

/// What plain rows look like in a format.
#[derive(Clone, Copy)]
pub(crate) enum Layout<'a> {
    Fields(Fields),
    /// One JSON object per line, with the key in the field of this name.
    Objects(&'a str),
}

/// Iterates over the keys of the plain rows at the start of a text. It must not be resumed after `None`.
pub(crate) trait PlainKeys<'a>: Iterator<Item = &'a [u8]> {
    /// The length of the rows so far, with their line endings.
    fn consumed(&self) -> usize;
}

/// How a row is split into fields.
#[derive(Clone, Copy)]
pub(crate) struct Fields {
    /// `None` if the line is one field. It then must not have a space, because a tool's banner lines do.
    pub separator: Option<u8>,
    pub count: usize,
}

/// The [`PlainKeys`] of lines and CSV rows.
pub(crate) struct FieldKeys<'a> {
    text: &'a [u8],
    fields: Fields,
    key_field: usize,
    special_bytes: Found<'a, 3>,
    consumed: usize,
}

impl<'a> FieldKeys<'a> {
    pub fn new(text: &'a [u8], fields: Fields, key_field: usize) -> Self {
        const CONTROL_OR_NOT_ASCII: [u8; 2] = [0x7f, 0x1f];
        let (separator, quote) = fields.separator.map_or((b' ', b' '), |separator| (separator, b'"'));
        let special_bytes = Found::new(text, [CONTROL_OR_NOT_ASCII, [separator; 2], [quote; 2]]);
        Self { text, fields, key_field, special_bytes, consumed: 0 }
    }
}

impl<'a> PlainKeys<'a> for FieldKeys<'a> {
    fn consumed(&self) -> usize {
        self.consumed
    }
}

impl<'a> Iterator for FieldKeys<'a> {
    type Item = &'a [u8];

    #[inline]
    fn next(&mut self) -> Option<&'a [u8]> {
        let (mut field, mut start, mut key) = (0, self.consumed, &self.text[..0]);
        loop {
            let end = self.special_bytes.next()?;
            let (next_start, ends_row) = match self.text[end..] {
                [b'\n', ..] => (end + 1, true),
                [byte, ..] if Some(byte) == self.fields.separator => (end + 1, false),
                [b'\r', b'\n', ..] => (self.special_bytes.next()? + 1, true),
                [0x80..=0xff, ..] if field != self.key_field => continue,
                _ => return None,
            };
            if field == self.key_field {
                key = &self.text[start..end];
            }
            (field, start) = (field + 1, next_start);
            if ends_row {
                break;
            }
        }
        let is_text = key.len() > "NULL".len() || !(key.is_empty() || is_null(key, Form::Lines));
        let is_plain = field == self.fields.count
            && start - self.consumed < SPAN_LIMIT
            && is_text
            && !is_banner_without_blanks(key);
        is_plain.then(|| {
            self.consumed = start;
            key
        })
    }
}
