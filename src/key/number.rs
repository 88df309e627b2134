//! Integer keys, parsed as Java's `Short`, `Integer` and `Long` do: decimal ASCII digits with an optional sign.

use core::str::from_utf8;

use super::KeyError;

/// Parses a signed 16-bit decimal integer, as for `ShortSerializer`.
///
/// Returns [`KeyError::NotANumber`] unless the text is ASCII digits with an optional sign, and [`KeyError::OutOfRange`] on overflow.
///
/// ```
/// use copartition::key::{KeyError, number::short};
///
/// assert_eq!(short(b"-32768"), Ok(i16::MIN));
/// assert_eq!(short(b"32768"), Err(KeyError::OutOfRange));
/// ```
pub fn short(text: &[u8]) -> Result<i16, KeyError> {
    whole(text, 16).map(|number| number as i16)
}

/// Parses a signed 32-bit decimal integer, as for `IntegerSerializer`.
///
/// Returns [`KeyError::NotANumber`] unless the text is ASCII digits with an optional sign, and [`KeyError::OutOfRange`] on overflow.
///
/// ```
/// use copartition::key::{KeyError, number::integer};
///
/// assert_eq!(integer(b"+42"), Ok(42));
/// assert_eq!(integer(b"4.2"), Err(KeyError::NotANumber));
/// ```
pub fn integer(text: &[u8]) -> Result<i32, KeyError> {
    whole(text, 32).map(|number| number as i32)
}

/// Parses a signed 64-bit decimal integer, as for `LongSerializer`.
///
/// Returns [`KeyError::NotANumber`] unless the text is ASCII digits with an optional sign, and [`KeyError::OutOfRange`] on overflow.
///
/// ```
/// use copartition::key::{KeyError, number::long};
///
/// assert_eq!(long(b"-9223372036854775808"), Ok(i64::MIN));
/// assert_eq!(long(b"9223372036854775808"), Err(KeyError::OutOfRange));
/// assert_eq!(long(b" 1"), Err(KeyError::NotANumber));
/// ```
pub fn long(text: &[u8]) -> Result<i64, KeyError> {
    whole(text, 64)
}

/// A whole number of at most so many bits, one of them the sign.
pub(super) fn whole(text: &[u8], bits: u32) -> Result<i64, KeyError> {
    let (_, digits) = signed(text);
    if digits.is_empty() || !digits.iter().all(u8::is_ascii_digit) {
        return Err(KeyError::NotANumber);
    }
    let number: i64 = from_utf8(text).ok().and_then(|text| text.parse().ok()).ok_or(KeyError::OutOfRange)?;
    let most = i64::MAX >> (64 - bits);
    if (!most..=most).contains(&number) { Ok(number) } else { Err(KeyError::OutOfRange) }
}

/// Whether a number has a minus, and what stands behind its sign if it has one.
pub(super) fn signed(text: &[u8]) -> (bool, &[u8]) {
    match text {
        [b'-', rest @ ..] => (true, rest),
        [b'+', rest @ ..] => (false, rest),
        _ => (false, text),
    }
}
