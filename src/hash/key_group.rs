//! The hash from which Flink computes key groups: `MurmurHash3` of the key's `String.hashCode`.
//!
//! - Source: `apache/flink` 2.3, `flink-core/…/util/MathUtils.java`, `murmurHash`, before it takes the absolute value.
//! - Parameters: seed 0; the 32-bit hash code is hashed as four bytes.
//! - Result: 32 bits as `u32`. Flink then takes the absolute value, with 0 for `i32::MIN`.
//! - Empty input: the hash of the hash code 0, `0x2362f9de`.
//! - Check: equals `murmur3` of the hash code's four bytes, little-endian.

use super::{java_string, murmur3};

/// Flink's key group hash of a UTF-8 string, before the absolute value is taken. The empty string is hashed like any other.
///
/// Source: `apache/flink` 2.3, `MathUtils.java`, `murmurHash` of `String.hashCode`.
///
/// ```
/// assert_eq!(copartition::hash::key_group(b""), 0x2362_f9de);
/// ```
pub fn key_group(text: &[u8]) -> u32 {
    murmur3(&java_string(text).to_le_bytes())
}
