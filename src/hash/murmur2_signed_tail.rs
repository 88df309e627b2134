//! The `MurmurHash2` variant that ruby-kafka's C extension computes on platforms with a signed `char`.
//!
//! - Source: `ksss/digest-murmurhash` 1.1.1, `ext/digest/murmurhash/2.c`, which ruby-kafka 1.5 calls for `:murmur2`.
//! - Parameters: those of [`murmur2`](super::murmur2()), but the trailing one to three bytes are sign-extended, so a byte of `0x80` or
//!   above also flips the higher bits.
//! - Result: 32 bits as `u32`. Where `char` is unsigned, as on 64-bit ARM Linux, the same extension gives Java's hash.
//! - Empty input: hashed like any other, `0x106e08d9`.
//! - Check: equals [`murmur2`](super::murmur2()) if no trailing byte has its high bit set.
//! - Implemented here because no crate reproduces the bug.

use super::murmur2::with_tail;

/// The `MurmurHash2` of `key` with the trailing one to three bytes read as signed. The empty key is hashed like any other.
///
/// Source: `ksss/digest-murmurhash` 1.1.1, `ext/digest/murmurhash/2.c`, on x86-64.
///
/// ```
/// use copartition::hash::{murmur2, murmur2_signed_tail};
///
/// assert_eq!(murmur2_signed_tail(b"BBCA1"), murmur2(b"BBCA1"));
/// assert_ne!(murmur2_signed_tail(b"BBCA\xe9"), murmur2(b"BBCA\xe9"));
/// ```
pub fn murmur2_signed_tail(key: &[u8]) -> u32 {
    with_tail(
        key,
        |_, _, _| {},
        |tail| tail.iter().rev().fold(0, |word, byte| (word << 8) ^ i32::from(byte.cast_signed())).cast_unsigned(),
    )
}
