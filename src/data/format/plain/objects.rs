//! Plain JSON objects, one per line. Without escapes, quotes split such a line into strings and the syntax between them.
#![expect(clippy::inline_always, reason = "run several times for each row, where a call takes as long as the work")]

use super::PlainKeys;
use crate::{
    data::{format::json::is_scalar, model::SPAN_LIMIT},
    scan::Found,
};

/// The [`PlainKeys`] of JSON objects. A row whose key is null or missing is not plain.
pub(crate) struct ObjectKeys<'a> {
    text: &'a [u8],
    key_name: &'a [u8],
    special_bytes: Found<'a, 3>,
    /// The start of the next string or syntax.
    position: usize,
    consumed: usize,
}

/// What ends a stretch of syntax.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Quote,
    Line,
}

impl<'a> ObjectKeys<'a> {
    pub fn new(text: &'a [u8], key_name: &'a str) -> Self {
        const CONTROL: [u8; 2] = [0, 0x1f];
        let special_bytes = Found::new(text, [CONTROL, [b'"'; 2], [b'\\'; 2]]);
        Self { text, key_name: key_name.as_bytes(), special_bytes, position: 0, consumed: 0 }
    }

    /// The text up to the next quote or line ending; `None` if another special byte comes first.
    #[inline(always)]
    fn stretch(&mut self) -> Option<(&'a [u8], End)> {
        let end = self.special_bytes.next()?;
        let stretch = &self.text[self.position..end];
        self.position = end + 1;
        match self.text[end..] {
            [b'"', ..] => Some((stretch, End::Quote)),
            [b'\n', ..] => Some((stretch, End::Line)),
            [b'\r', b'\n', ..] => {
                self.position = self.special_bytes.next()? + 1;
                Some((stretch, End::Line))
            }
            _ => None,
        }
    }

    /// The string whose opening quote has been read.
    #[inline(always)]
    fn string(&mut self) -> Option<&'a [u8]> {
        self.stretch().filter(|(_, end)| *end == End::Quote).map(|(text, _)| text)
    }

    /// The value after a field's name, and whether it is the object's last. A null is `None`.
    #[inline(always)]
    fn value(&mut self) -> Option<(Option<&'a [u8]>, bool)> {
        let (value, after, end) = match self.stretch()? {
            (b":" | b": ", End::Quote) => {
                let string = self.string()?;
                let (after, end) = self.stretch()?;
                (Some(string), after, end)
            }
            ([b':', rest @ ..], end) => {
                let (scalar, after) = rest.split_at(rest.iter().rposition(|byte| *byte != b' ')?);
                let scalar = Some(scalar.trim_ascii()).filter(|scalar| is_scalar(scalar))?;
                (Some(scalar).filter(|scalar| *scalar != b"null"), after, end)
            }
            _ => return None,
        };
        match (after, end) {
            (b"," | b", ", End::Quote) => Some((value, false)),
            (b"}", End::Line) => Some((value, true)),
            _ => None,
        }
    }
}

impl<'a> PlainKeys<'a> for ObjectKeys<'a> {
    fn consumed(&self) -> usize {
        self.consumed
    }
}

impl<'a> Iterator for ObjectKeys<'a> {
    type Item = &'a [u8];

    #[inline]
    fn next(&mut self) -> Option<&'a [u8]> {
        let (b"{", End::Quote) = self.stretch()? else { return None };
        let mut key = None;
        loop {
            let name = self.string()?;
            let (value, is_last) = self.value()?;
            // As in the general path, the last field of that name counts.
            if name == self.key_name {
                key = value;
            }
            if is_last {
                break;
            }
        }
        let key = key.filter(|key| key.is_ascii() && self.position - self.consumed < SPAN_LIMIT)?;
        self.consumed = self.position;
        Some(key)
    }
}
