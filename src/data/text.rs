//! Decoding, lines, cells and numbers.

pub(crate) mod banner;
pub(crate) mod cells;
pub(crate) mod comment;
pub(crate) mod decode;
pub(crate) mod lines;
pub(crate) mod number;
pub(crate) mod time;

use alloc::string::String;

use super::model::Form;

/// A text to be shown; where it is not UTF-8, each byte that is not ASCII becomes U+FFFD.
pub(crate) fn lossy(text: &[u8]) -> String {
    let byte = |&byte: &u8| if byte.is_ascii() { char::from(byte) } else { char::REPLACEMENT_CHARACTER };
    core::str::from_utf8(text).map_or_else(|_| text.iter().map(byte).collect(), String::from)
}

/// Where a word is. The lines are short, and a searcher for long texts would be a tenth of the module.
pub(crate) fn find(text: &[u8], word: &str) -> Option<usize> {
    text.windows(word.len()).position(|part| part == word.as_bytes())
}

/// Whether all bytes are ASCII, and none is below `lowest`. It tests eight at a time, since keys are too short for a search to pay.
#[inline]
pub(crate) fn is_ascii_from(text: &[u8], lowest: u8) -> bool {
    let Some(last) = text.last_chunk() else { return text.iter().all(|byte| (lowest..0x80).contains(byte)) };
    let outside = |word: &[u8; 8]| {
        let word = u64::from_le_bytes(*word);
        word | word.wrapping_sub(u64::from_le_bytes([lowest; 8]))
    };
    let bits = text.as_chunks().0.iter().fold(outside(last), |bits, word| bits | outside(word));
    bits & u64::from_le_bytes([0x80; 8]) == 0
}

/// The length of the longest text for which [`is_na`] or [`is_null`] holds.
pub(crate) const MAX_NULL_WORD: usize = "<null>".len();

/// Whether R or a spreadsheet has printed this for a missing value. That is certain only among numbers, since `NA` is also a region.
pub(crate) fn is_na(text: &[u8]) -> bool {
    matches!(text, b"NA" | b"N/A" | b"#N/A")
}

/// Whether a tool has printed this for nothing: `NULL`, `null`, the `\N` of dumps, `None` and `NaN` of pandas.
#[inline]
pub(crate) fn is_null(text: &[u8], form: Form) -> bool {
    match form {
        Form::Grid => text.eq_ignore_ascii_case(b"null"),
        Form::Raw | Form::KcatLength => false,
        _ if form.is_json() => false,
        // ksqlDB's `PRINT`.
        Form::Named if text == b"<null>" => true,
        Form::Spaces | Form::Gaps | Form::CountLast if text == b"NaN" || text == b"None" => true,
        _ => text.len() < 5 && matches!(text, b"NULL" | b"null" | b"\\N"),
    }
}

/// A value without the label of its column, such as `Partition:`.
pub(crate) fn unlabelled<'a>(text: &'a [u8], label: &str) -> &'a [u8] {
    if label.is_empty() {
        return text;
    }
    text.strip_prefix(label.as_bytes()).and_then(|rest| rest.strip_prefix(b":")).unwrap_or(text)
}

/// The text before and after the first separator.
pub(crate) fn split_once<'a>(text: &'a [u8], separator: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    let at = text.windows(separator.len().max(1)).position(|part| part == separator)?;
    Some((text.get(..at)?, text.get(at + separator.len()..)?))
}

/// Whether a text is digits, or the `-1` that Kafka tools print for "none".
pub(crate) fn is_integer(text: &[u8]) -> bool {
    text == b"-1" || !text.is_empty() && text.iter().all(u8::is_ascii_digit)
}
