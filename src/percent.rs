//! Percent-encoding of link values.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

pub(crate) use percent_encoding::{AsciiSet, NON_ALPHANUMERIC};
use percent_encoding::{percent_decode_str, percent_encode};

/// The bytes to encode in a key or a name.
pub(crate) const PLAIN: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b':').remove(b'/').remove(b'@');

/// A `~` after `:` is always encoded, since browsers cut a fragment at `:~:`.
pub(crate) fn encode(bytes: &[u8], encoded: &'static AsciiSet) -> String {
    let text = percent_encode(bytes, encoded).to_string();
    if text.contains(":~") { text.replace(":~", ":%7E") } else { text }
}

/// A percent sign without two hex digits after it stands for itself.
pub(crate) fn decode(text: &str) -> Vec<u8> {
    percent_decode_str(text).collect()
}

pub(crate) fn decode_text(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
