//! Floating-point keys, parsed as Java's `Float` and `Double` do: rounded to the nearest value, with ties to even.
//!
//! The accepted syntax is an optional sign, digits with an optional decimal point, and an optional exponent; or `NaN` or `Infinity`. Java's
//! hexadecimal notation, `d` and `f` suffixes and surrounding whitespace are rejected, as are Rust's other spellings of `NaN` and
//! `Infinity`.
//!
//! Source: `apache/kafka` 4.0, `FloatSerializer.java`, `DoubleSerializer.java`; `java.lang.Double.parseDouble` for the syntax.

use core::str::{FromStr, from_utf8};

use super::KeyError;
use super::number::signed;

/// Parses a 32-bit float and returns its IEEE 754 bits.
///
/// Returns [`KeyError::OutOfRange`] if the number overflows, or if it is non-zero and would round to 0. Returns [`KeyError::NotANumber`] if
/// the text does not have the [accepted syntax](self).
///
/// ```
/// use copartition::key::{KeyError, float::float_bits};
///
/// assert_eq!(float_bits(b"0.1"), Ok(0x3dcc_cccd));
/// assert_eq!(float_bits(b"-1.4E-45"), Ok(0x8000_0001));
/// assert_eq!(float_bits(b"1e39"), Err(KeyError::OutOfRange));
/// ```
pub fn float_bits(text: &[u8]) -> Result<u32, KeyError> {
    let number: f32 = read(text)?;
    if number.is_nan() {
        return Ok(0x7fc0_0000);
    }
    check_range(text, number.into())?;
    Ok(number.to_bits())
}

/// Parses a 64-bit double and returns its IEEE 754 bits. It rejects invalid text, overflow and underflow as [`float_bits`] does.
///
/// ```
/// use copartition::key::{KeyError, float::double_bits};
///
/// assert_eq!(double_bits(b"0.1"), Ok(0x3fb9_9999_9999_999a));
/// assert_eq!(double_bits(b"-Infinity"), Ok(0xfff0_0000_0000_0000));
/// assert_eq!(double_bits(b"1,5"), Err(KeyError::NotANumber));
/// ```
pub fn double_bits(text: &[u8]) -> Result<u64, KeyError> {
    let number: f64 = read(text)?;
    if number.is_nan() {
        return Ok(NAN);
    }
    check_range(text, number)?;
    Ok(number.to_bits())
}

/// The bytes that `FloatSerializer` writes for a float's IEEE 754 bits: big-endian, with NaN payloads preserved.
///
/// ```
/// assert_eq!(copartition::key::float::float(0x7fc0_0001), [0x7f, 0xc0, 0, 1]);
/// ```
pub const fn float(bits: u32) -> [u8; 4] {
    bits.to_be_bytes()
}

/// The bytes that `DoubleSerializer` writes for a double's IEEE 754 bits: big-endian, with every NaN replaced by the canonical NaN.
///
/// ```
/// assert_eq!(copartition::key::float::double(0xfff8_0000_0000_0001), [0x7f, 0xf8, 0, 0, 0, 0, 0, 0]);
/// ```
pub const fn double(bits: u64) -> [u8; 8] {
    let is_number = bits << 1 <= INFINITY << 1;
    (if is_number { bits } else { NAN }).to_be_bytes()
}

const INFINITY: u64 = 0x7ff0_0000_0000_0000;
const NAN: u64 = 0x7ff8_0000_0000_0000;

/// The nearest number to a text, which may be 0 or infinite.
fn read<T: FromStr>(text: &[u8]) -> Result<T, KeyError> {
    let (_, unsigned) = signed(text);
    let is_word = matches!(unsigned, b"NaN" | b"Infinity");
    if !is_word && unsigned.iter().any(|byte| byte.is_ascii_alphabetic() && !matches!(byte, b'e' | b'E')) {
        return Err(KeyError::NotANumber);
    }
    from_utf8(text).ok().and_then(|text| text.parse().ok()).ok_or(KeyError::NotANumber)
}

/// Refuses a text whose number became infinite or 0 though it is not.
fn check_range(text: &[u8], number: f64) -> Result<(), KeyError> {
    let (_, unsigned) = signed(text);
    let mut mantissa = unsigned.iter().take_while(|byte| !matches!(byte, b'e' | b'E'));
    let is_refused = match number {
        0.0 => mantissa.any(|byte| matches!(byte, b'1'..=b'9')),
        _ => number.is_infinite() && unsigned != b"Infinity",
    };
    if is_refused { Err(KeyError::OutOfRange) } else { Ok(()) }
}
