//! Small steps over the bytes of commands and of what a server prints.

use alloc::vec::Vec;
use core::str::from_utf8;

/// What stands before the first such byte and what stands after it; everything and nothing where there is none.
pub(super) fn cut(text: &[u8], byte: u8) -> (&[u8], &[u8]) {
    let at = text.iter().position(|other| *other == byte).unwrap_or(text.len());
    (&text[..at], text.get(at + 1..).unwrap_or_default())
}

/// The parts between blanks, commas and square brackets that are not empty.
pub(super) fn parts(line: &[u8]) -> Vec<&[u8]> {
    let parts = line.split(|byte| matches!(byte, b' ' | b'\r' | b'\t' | b',' | b'[' | b']'));
    parts.filter(|part| !part.is_empty()).collect()
}

/// The word at that place; the empty one where there is none.
pub(super) fn word(words: &[Vec<u8>], place: usize) -> &[u8] {
    words.get(place).map_or_default(Vec::as_slice)
}

/// Digits without a plus, blanks or zeros in front, with a minus or not, within 64 bits: the server's `string2ll`.
pub(super) fn integer(text: &[u8]) -> Option<i64> {
    match text.strip_prefix(b"-").unwrap_or(text) {
        [b'1'..=b'9', ..] => from_utf8(text).ok()?.parse().ok(),
        _ => (text == b"0").then_some(0),
    }
}

/// A finite decimal number as the server's `strtold` reads it, such as `1e3` or `+5`.
pub(crate) fn float(text: &[u8]) -> Option<f64> {
    from_utf8(text).ok()?.parse().ok().filter(|number: &f64| number.is_finite())
}
