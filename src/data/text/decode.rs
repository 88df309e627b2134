//! Bytes of a file as UTF-8.

use alloc::{borrow::Cow, vec::Vec};

use crate::data::model::Encoding;

/// Takes the mark away and makes UTF-8 of UTF-16, a chunk at a time.
pub(crate) struct Decoder {
    encoding: Encoding,
    /// How many bytes of the mark are still to come.
    mark: usize,
    /// The byte of a unit whose other byte is in the next chunk.
    half: Option<u8>,
    /// The first half of a surrogate pair, likewise.
    high: Option<u16>,
}

impl Decoder {
    pub(crate) const fn new(encoding: Encoding) -> Self {
        Self { encoding, mark: encoding.mark(), half: None, high: None }
    }

    pub(crate) fn feed<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        let mark = self.mark.min(chunk.len());
        self.mark -= mark;
        let chunk = chunk.get(mark..).unwrap_or_default();
        if !self.encoding.is_utf16() {
            return Cow::Borrowed(chunk);
        }
        let mut text = Vec::with_capacity(chunk.len());
        for &byte in chunk {
            match self.half.take() {
                None => self.half = Some(byte),
                Some(first) if self.encoding.has_low_byte_first() => self.unit([byte, first], &mut text),
                Some(first) => self.unit([first, byte], &mut text),
            }
        }
        Cow::Owned(text)
    }

    /// A unit by its high and its low byte.
    fn unit(&mut self, bytes: [u8; 2], text: &mut Vec<u8>) {
        let unit = u16::from_be_bytes(bytes);
        match (self.high.take(), unit) {
            (Some(high), 0xdc00..=0xdfff) => {
                return push_char(text, 0x1_0000 + (u32::from(high) - 0xd800) * 0x400 + u32::from(unit) - 0xdc00);
            }
            (Some(high), _) => push_char(text, u32::from(high)),
            (None, _) => {}
        }
        if matches!(unit, 0xd800..=0xdbff) {
            self.high = Some(unit);
        } else {
            push_char(text, u32::from(unit));
        }
    }

    /// What is left at the end, and whether the file ends within a character.
    pub(crate) fn finish(&mut self) -> (Vec<u8>, bool) {
        let mut text = Vec::new();
        if let Some(high) = self.high.take() {
            push_char(&mut text, u32::from(high));
        }
        (text, self.half.take().is_some())
    }
}

/// Adds a character; a lone half of a surrogate pair as its three bytes, as elsewhere in this crate.
pub(crate) fn push_char(text: &mut Vec<u8>, code: u32) {
    match char::from_u32(code) {
        Some(char) => text.extend_from_slice(char.encode_utf8(&mut [0; 4]).as_bytes()),
        None => text.extend([0xed, 0x80 | (code >> 6 & 0x3f) as u8, 0x80 | (code & 0x3f) as u8]),
    }
}
