//! Bytes of a file as UTF-8.

use alloc::{borrow::Cow, vec::Vec};

use crate::data::model::Encoding;

/// Takes the mark away and makes UTF-8 of UTF-16, a chunk at a time.
pub(crate) struct Decoder {
    encoding: Encoding,
    /// How many bytes of the mark are still to come.
    mark: usize,
    /// The bytes of a character that goes on in the next chunk.
    pending: Vec<u8>,
}

impl Decoder {
    pub(crate) const fn new(encoding: Encoding) -> Self {
        Self { encoding, mark: encoding.mark(), pending: Vec::new() }
    }

    pub(crate) fn feed<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        let mark = self.mark.min(chunk.len());
        self.mark -= mark;
        let chunk = chunk.get(mark..).unwrap_or_default();
        if !self.encoding.is_utf16() {
            return Cow::Borrowed(chunk);
        }
        self.pending.extend_from_slice(chunk);
        let ends_in_pair = matches!(self.units().next_back(), Some(0xd800..=0xdbff));
        Cow::Owned(self.take(self.pending.len() / 2 - usize::from(ends_in_pair)))
    }

    fn units(&self) -> impl DoubleEndedIterator<Item = u16> {
        let unit = if self.encoding == Encoding::Utf16Le { u16::from_le_bytes } else { u16::from_be_bytes };
        self.pending.as_chunks().0.iter().copied().map(unit)
    }

    /// Decodes this many of the pending code units.
    fn take(&mut self, count: usize) -> Vec<u8> {
        let mut text = Vec::with_capacity(count);
        for decoded in char::decode_utf16(self.units().take(count)) {
            push_char(&mut text, decoded.map_or_else(|error| error.unpaired_surrogate().into(), u32::from));
        }
        self.pending.drain(..2 * count);
        text
    }

    /// What is left at the end, and whether the file ends within a character.
    pub(crate) fn finish(&mut self) -> (Vec<u8>, bool) {
        (self.take(self.pending.len() / 2), !self.pending.is_empty())
    }
}

/// Adds a character; a lone half of a surrogate pair as its three bytes, as elsewhere in this crate.
pub(crate) fn push_char(text: &mut Vec<u8>, code: u32) {
    match char::from_u32(code) {
        Some(char) => text.extend_from_slice(char.encode_utf8(&mut [0; 4]).as_bytes()),
        None => text.extend([0xed, 0x80 | (code >> 6 & 0x3f) as u8, 0x80 | (code & 0x3f) as u8]),
    }
}
