//! Percent-encoding of link values.

use alloc::{string::String, vec::Vec};

use crate::{hash::hex_digit, key::encoded::hex_value};

/// Percent-encoding of all but letters, digits and these signs.
pub(crate) fn encode(bytes: &[u8], plain: &[u8]) -> String {
    let mut out = String::with_capacity(bytes.len());
    for &byte in bytes {
        if byte.is_ascii_alphanumeric() || plain.contains(&byte) {
            out.push(byte.into());
        } else {
            out.push('%');
            for digit in [byte >> 4, byte] {
                out.push(hex_digit(digit).to_ascii_uppercase().into());
            }
        }
    }
    out
}

/// A percent sign without two hex digits behind it stands for itself.
pub(crate) fn decode(text: &str) -> Vec<u8> {
    let mut out = Vec::new();
    let mut rest = text.as_bytes();
    while let Some((&byte, after)) = rest.split_first() {
        rest = after;
        out.push(match after {
            [high, low, after @ ..] if byte == b'%' => match (hex_value(*high), hex_value(*low)) {
                (Some(high), Some(low)) => {
                    rest = after;
                    (high << 4) | low
                }
                _ => byte,
            },
            _ => byte,
        });
    }
    out
}

pub(crate) fn decode_text(text: &str) -> String {
    String::from_utf8_lossy(&decode(text)).into_owned()
}
