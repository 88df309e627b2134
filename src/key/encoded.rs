//! Decoders for keys given as hex or base64, and encoders for JSON keys.

use alloc::vec::Vec;

use super::KeyError;
use crate::hash::hex_digit;

/// Decodes pairs of hex digits, in upper or lower case, without separators or a prefix. Returns [`KeyError::NotHex`] for any other text.
///
/// ```
/// use copartition::key::{KeyError, encoded::hex};
///
/// assert_eq!(hex(b"00fF"), Ok(vec![0, 255]));
/// assert_eq!(hex(b"0"), Err(KeyError::NotHex));
/// ```
pub fn hex(text: &[u8]) -> Result<Vec<u8>, KeyError> {
    let (pairs, rest) = text.as_chunks();
    let mut out = Vec::with_capacity(pairs.len());
    for &[high, low] in pairs {
        let (Some(high), Some(low)) = (hex_value(high), hex_value(low)) else { return Err(KeyError::NotHex) };
        out.push((high << 4) | low);
    }
    if rest.is_empty() { Ok(out) } else { Err(KeyError::NotHex) }
}

/// Decodes base64 in the standard or URL-safe alphabet, with full padding or none. Returns [`KeyError::NotBase64`] for any other text.
///
/// Unused trailing bits must be 0, so that texts that differ only in those bits do not decode to the same key.
///
/// Source: RFC 4648, sections 4 and 5.
///
/// ```
/// use copartition::key::{KeyError, encoded::base64};
///
/// assert_eq!(base64(b"QkJDQQ=="), Ok(b"BBCA".to_vec()));
/// assert_eq!(base64(b"QkJDQQ"), Ok(b"BBCA".to_vec()));
/// assert_eq!(base64(b"QkJDQR"), Err(KeyError::NotBase64));
/// assert_eq!(base64(b"Q"), Err(KeyError::NotBase64));
/// ```
pub fn base64(text: &[u8]) -> Result<Vec<u8>, KeyError> {
    let digits = match text {
        [digits @ .., b'=', b'='] | [digits @ .., b'='] if text.len().is_multiple_of(4) => digits,
        _ => text,
    };
    let mut out = Vec::with_capacity(digits.len());
    let (mut bits, mut waiting) = (0_u32, 0);
    for digit in digits {
        bits = (bits << 6) | u32::from(base64_value(*digit).ok_or(KeyError::NotBase64)?);
        waiting += 6;
        if waiting >= 8 {
            waiting -= 8;
            out.push((bits >> waiting) as u8);
        }
    }
    let rest = bits & ((1 << waiting) - 1);
    if waiting < 6 && rest == 0 { Ok(out) } else { Err(KeyError::NotBase64) }
}

/// What a hex digit stands for.
pub(crate) const fn hex_value(digit: u8) -> Option<u8> {
    match digit {
        b'0'..=b'9' => Some(digit - b'0'),
        b'a'..=b'f' => Some(digit - b'a' + 10),
        b'A'..=b'F' => Some(digit - b'A' + 10),
        _ => None,
    }
}

const fn base64_value(digit: u8) -> Option<u8> {
    match digit {
        b'A'..=b'Z' => Some(digit - b'A'),
        b'a'..=b'z' => Some(digit - b'a' + 26),
        b'0'..=b'9' => Some(digit - b'0' + 52),
        b'+' | b'-' => Some(62),
        b'/' | b'_' => Some(63),
        _ => None,
    }
}

/// Encodes a JSON string as `JSON.stringify` does, escaping only what JSON requires and lone surrogates.
///
/// The input is UTF-8 that may contain lone surrogates, as for [`text`](super::text()).
///
/// ```
/// use copartition::key::encoded::json;
///
/// assert_eq!(json("é\"\n\u{1}".as_bytes()), "\"é\\\"\\n\\u0001\"".as_bytes());
/// assert_eq!(json(b"\xed\xa0\x80"), b"\"\\ud800\"");
/// ```
pub fn json(text: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len() + 2);
    quote(&mut out, text, Writer::JavaScript);
    out
}

/// Encodes a JSON array of one string, as in the key of a `CockroachDB` changefeed.
///
/// HTML characters are not escaped. U+0008 and U+000C use the `\u` form, and U+2028 and U+2029 are escaped.
///
/// Source: `cockroachdb/cockroach`, `pkg/util/json/json.go`, `encodeJSONString`.
///
/// ```
/// use copartition::key::encoded::json_array;
///
/// assert_eq!(json_array(b"BBCA"), b"[\"BBCA\"]");
/// assert_eq!(json_array("\u{8}\u{2028}".as_bytes()), b"[\"\\u0008\\u2028\"]");
/// ```
pub fn json_array(text: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len() + 4);
    out.push(b'[');
    quote(&mut out, text, Writer::Go);
    out.push(b']');
    out
}

/// Encodes a JSON string as Jackson's UTF-8 generator does, as in the keys that a Java REST proxy produces.
///
/// Characters above U+FFFF are escaped, and escapes use upper-case hex digits.
///
/// Source: recorded from jackson-core 2.15.2.
///
/// ```
/// use copartition::key::encoded::json_java;
///
/// assert_eq!(json_java("é\u{1f600}\u{1f}".as_bytes()), "\"é\\uD83D\\uDE00\\u001F\"".as_bytes());
/// ```
#[doc(alias = "Jackson")]
pub fn json_java(text: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len() + 2);
    quote(&mut out, &super::text(text), Writer::Jackson);
    out
}

/// Encodes a JSON object with the string field `id`, as Kafka Connect's `JsonConverter` does with schemas disabled.
///
/// This is Debezium's key for a table whose primary key is the single column `id`. Characters above U+FFFF are escaped, and escapes use
/// upper-case hex digits.
///
/// Source: `apache/kafka` 4.3, `connect/json`, with Debezium 3.6.
///
/// ```
/// use copartition::key::encoded::json_id;
///
/// assert_eq!(json_id(b"BBCA"), b"{\"id\":\"BBCA\"}");
/// assert_eq!(json_id("é\u{1f600}".as_bytes()), "{\"id\":\"é\\uD83D\\uDE00\"}".as_bytes());
/// ```
pub fn json_id(text: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len() + 9);
    out.extend_from_slice(b"{\"id\":");
    quote(&mut out, &super::text(text), Writer::Jackson);
    out.push(b'}');
    out
}

/// Who escapes a text.
#[derive(Clone, Copy, PartialEq)]
enum Writer {
    JavaScript,
    Go,
    /// Java's usual library, when it writes UTF-8.
    Jackson,
}

/// Writes a text between quotes, with what has to be escaped as this writer does it.
fn quote(out: &mut Vec<u8>, text: &[u8], writer: Writer) {
    out.push(b'"');
    let mut rest = text;
    while let Some((&first, mut tail)) = rest.split_first() {
        let short = match first {
            b'"' | b'\\' => first,
            0x08 if writer != Writer::Go => b'b',
            b'\t' => b't',
            b'\n' => b'n',
            0x0c if writer != Writer::Go => b'f',
            b'\r' => b'r',
            _ => 0,
        };
        match *rest {
            _ if short != 0 => out.extend_from_slice(&[b'\\', short]),
            [0..0x20, ..] => escape(out, first.into(), writer),
            [0xed, high @ 0xa0..=0xbf, low @ 0x80..=0xbf, ref after @ ..] => {
                escape(out, 0xd000 | (u16::from(high & 0x3f) << 6) | u16::from(low & 0x3f), writer);
                tail = after;
            }
            [0xe2, 0x80, low @ 0xa8..=0xa9, ref after @ ..] if writer == Writer::Go => {
                escape(out, 0x2000 | u16::from(low & 0x3f), writer);
                tail = after;
            }
            [0xf0..=0xf4, ref after @ ..] if writer == Writer::Jackson && after.len() >= 3 => {
                let (rest, after) = after.split_at(3);
                let bits = rest.iter().fold(u32::from(first & 7), |bits, byte| bits << 6 | u32::from(byte & 0x3f));
                let beyond = bits.wrapping_sub(0x1_0000);
                escape(out, 0xd800 | (beyond >> 10 & 0x3ff) as u16, writer);
                escape(out, 0xdc00 | (beyond & 0x3ff) as u16, writer);
                tail = after;
            }
            _ => out.push(first),
        }
        rest = tail;
    }
    out.push(b'"');
}

fn escape(out: &mut Vec<u8>, unit: u16, writer: Writer) {
    out.extend_from_slice(b"\\u");
    for shift in [12, 8, 4, 0] {
        let digit = hex_digit((unit >> shift) as u8);
        out.push(if writer == Writer::Jackson { digit.to_ascii_uppercase() } else { digit });
    }
}
