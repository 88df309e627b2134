//! The fields of one row.
#![expect(clippy::inline_always, reason = "run for each field of a large file, where a call takes as long as the work")]

use alloc::vec::Vec;
use core::ops::Range;

use crate::data::model::Code;

/// Where the fields of one row are: in the row's own text, or copied if they had to be decoded.
#[derive(Clone, Default)]
pub(crate) struct Cells {
    copies: Vec<u8>,
    spans: Vec<Span>,
    /// The fields that spoil the row for whoever needs them, each with the reason to reject it. Without one, the row is skipped.
    pub(crate) faults: Vec<(usize, Option<Code>)>,
}

#[derive(Clone, Copy)]
struct Span {
    start: u32,
    end: u32,
    is_copied: bool,
    empty: Empty,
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
    #[inline(always)]
    pub(crate) fn clear(&mut self) {
        self.copies.clear();
        self.spans.clear();
        self.faults.clear();
    }

    pub(crate) const fn count(&self) -> usize {
        self.spans.len()
    }

    /// Adds the field at this range of the row's text.
    #[inline(always)]
    pub(crate) fn push_range(&mut self, range: Range<usize>, empty: Empty) {
        self.spans.push(Span { start: range.start as u32, end: range.end as u32, is_copied: false, empty });
    }

    /// Adds a copy of a field.
    pub(crate) fn push(&mut self, text: &[u8], empty: Empty) {
        self.push_with(empty, |copies| copies.extend_from_slice(text));
    }

    /// Adds the field that `write` appends.
    pub(crate) fn push_with<T>(&mut self, empty: Empty, write: impl FnOnce(&mut Vec<u8>) -> T) -> T {
        let start = self.copies.len() as u32;
        let result = write(&mut self.copies);
        self.spans.push(Span { start, end: self.copies.len() as u32, is_copied: true, empty });
        result
    }

    /// The bytes of a copied field.
    pub(crate) fn text(&self, place: usize) -> &[u8] {
        self.of(b"").text(place)
    }

    /// Whether there are several fields, and none has any text.
    #[inline(always)]
    pub(crate) fn is_empty_row(&self) -> bool {
        self.spans.iter().all(|span| span.start == span.end) && self.count() > 1
    }

    /// The fields of the row with this text.
    #[inline(always)]
    pub(crate) const fn of<'a>(&'a self, source: &'a [u8]) -> Fields<'a> {
        Fields { source, cells: self }
    }
}

/// A row's text, split into fields.
#[derive(Clone, Copy)]
pub(crate) struct Fields<'a> {
    source: &'a [u8],
    cells: &'a Cells,
}

impl<'a> Fields<'a> {
    pub(crate) const fn count(self) -> usize {
        self.cells.count()
    }

    /// The bytes of a field; empty for null and for no field.
    #[inline(always)]
    pub(crate) fn text(self, place: usize) -> &'a [u8] {
        let Some(span) = self.cells.spans.get(place) else { return &[] };
        let bytes = if span.is_copied { &self.cells.copies } else { self.source };
        bytes.get(span.start as usize..span.end as usize).unwrap_or_default()
    }

    /// What a field is if it has no text.
    #[inline(always)]
    pub(crate) fn empty(self, place: usize) -> Empty {
        self.cells.spans.get(place).map_or(Empty::Missing, |span| span.empty)
    }

    /// Whether a field stood in quotes.
    pub(crate) fn is_quoted(self, place: usize) -> bool {
        self.empty(place) == Empty::Text
    }

    #[inline(always)]
    pub(crate) fn get(self, place: usize) -> Cell<'a> {
        match (self.text(place), self.empty(place)) {
            ([], Empty::Null) => Cell::Null,
            ([], Empty::Missing) => Cell::Missing,
            (text, _) => Cell::Text(text),
        }
    }

    /// See [`Cells::faults`].
    #[inline(always)]
    pub(crate) fn faults(self) -> &'a [(usize, Option<Code>)] {
        &self.cells.faults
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
