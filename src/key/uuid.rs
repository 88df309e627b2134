//! UUID keys: as the string that `UUIDSerializer` writes, or as 16 bytes.

use alloc::vec::Vec;

use super::KeyError;
use super::encoded::{hex, hex_value};
use crate::hash::hex_digit;

/// Normalizes a UUID to the string that Java prints: lower case, with each group zero-padded.
///
/// Short groups are accepted, as in Java. Groups with too many digits are rejected, whereas Java would truncate them. The only error is
/// [`KeyError::NotAUuid`].
///
/// Source: `apache/kafka` 4.0, `UUIDSerializer.java`; `java.util.UUID.fromString`.
///
/// ```
/// use copartition::key::{KeyError, uuid::text};
///
/// assert_eq!(text(b"1-2-3-4-A").as_ref(), Ok(b"00000001-0002-0003-0004-00000000000a"));
/// assert_eq!(text(b"1-2-3-4"), Err(KeyError::NotAUuid));
/// assert_eq!(text(b"1-2-3-4-g"), Err(KeyError::NotAUuid));
/// ```
pub fn text(text: &[u8]) -> Result<[u8; 36], KeyError> {
    let mut out = *b"00000000-0000-0000-0000-000000000000";
    let mut rest = text;
    for (start, end) in [(0, 8), (9, 13), (14, 18), (19, 23), (24, 36)] {
        let length = rest.iter().position(|byte| *byte == b'-').unwrap_or(rest.len());
        let (group, after) = rest.split_at(length);
        if !(1..=end - start).contains(&length) || after.is_empty() != (end == 36) {
            return Err(KeyError::NotAUuid);
        }
        for (slot, digit) in out.iter_mut().take(end).rev().zip(group.iter().rev()) {
            *slot = hex_digit(hex_value(*digit).ok_or(KeyError::NotAUuid)?);
        }
        rest = after.get(1..).unwrap_or_default();
    }
    Ok(out)
}

/// Parses a UUID into 16 big-endian bytes, as in Java's `ByteBuffer`, Python's `UUID.bytes` and Go's `[16]byte`.
///
/// Returns [`KeyError::NotAUuid`] for a text that [`text()`] rejects.
///
/// ```
/// use copartition::key::uuid::bytes;
///
/// let key = bytes(b"00112233-4455-6677-8899-aabbccddeeff");
/// assert_eq!(key.map(u128::from_be_bytes), Ok(0x0011_2233_4455_6677_8899_aabb_ccdd_eeff));
/// ```
pub fn bytes(text: &[u8]) -> Result<[u8; 16], KeyError> {
    let digits: Vec<u8> = self::text(text)?.into_iter().filter(|byte| *byte != b'-').collect();
    hex(&digits)?.try_into().map_err(|_| KeyError::NotAUuid)
}

/// Parses a UUID into the 16 bytes of .NET's `Guid.ToByteArray()`, in which the first three groups are little-endian.
///
/// Returns [`KeyError::NotAUuid`] for a text that [`text()`] rejects.
///
/// Source: `dotnet/runtime`, `Guid.cs`, and Python's `UUID.bytes_le`, which gives the same.
///
/// ```
/// use copartition::key::uuid::dotnet;
///
/// let key = dotnet(b"00112233-4455-6677-8899-aabbccddeeff");
/// assert_eq!(key.map(u128::from_be_bytes), Ok(0x3322_1100_5544_7766_8899_aabb_ccdd_eeff));
/// ```
pub fn dotnet(text: &[u8]) -> Result<[u8; 16], KeyError> {
    let mut bytes = bytes(text)?;
    for group in [0..4, 4..6, 6..8] {
        bytes[group].reverse();
    }
    Ok(bytes)
}
