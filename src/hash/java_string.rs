//! Java's `String.hashCode`, which several clients and systems use for partitioning.
//!
//! - Source: the documentation of `java.lang.String.hashCode`: `hash = 31 * hash + unit` for each UTF-16 code unit.
//! - Result: 32 bits as `u32`; Java prints the same bits as a signed integer.
//! - Empty input: 0.
//! - Check: `polygenelubricants` → `-2147483648` signed.
//! - Implemented here because no known crate provides it.

/// Java's `String.hashCode` of a string. Cast it with `as i32` to get the number that Java prints. Empty input gives 0.
///
/// `text` is UTF-8. Each invalid sequence is read as one U+FFFD, as browsers and Node.js decode it.
///
/// Source: `java.lang.String.hashCode`; `SOHU-Co/kafka-node` 5.0, `lib/partitioner.js`, for the decoding.
///
/// ```
/// use copartition::hash::java_string;
///
/// assert_eq!(java_string(b"polygenelubricants") as i32, i32::MIN);
/// assert_eq!(java_string("é".as_bytes()), 0xe9);
/// assert_eq!(java_string(b"\xff"), 0xfffd);
/// ```
#[doc(alias = "hashCode")]
pub fn java_string(text: &[u8]) -> u32 {
    let mut hash = 0_u32;
    each_code_unit(text, |unit| hash = hash.wrapping_mul(31).wrapping_add(u32::from(unit)));
    hash
}

/// The `String.hashCode` formula over signed bytes, as Pulsar's C++ client computes it on x86-64. Equals [`java_string()`] for ASCII.
///
/// Source: `apache/pulsar-client-cpp` 4.2, `lib/JavaStringHash.cc`.
///
/// ```
/// use copartition::hash::{java_string, java_string::of_signed_bytes};
///
/// assert_eq!(of_signed_bytes(b"BBCA"), java_string(b"BBCA"));
/// assert_eq!(of_signed_bytes(b"\xff") as i32, -1);
/// ```
pub fn of_signed_bytes(text: &[u8]) -> u32 {
    let add = |hash: u32, byte: &u8| hash.wrapping_mul(31).wrapping_add_signed(byte.cast_signed().into());
    text.iter().fold(0, add)
}

/// The UTF-16 code units of a text, U+FFFD for each part that is not UTF-8.
pub(crate) fn each_code_unit(text: &[u8], mut take: impl FnMut(u16)) {
    for chunk in text.utf8_chunks() {
        chunk.valid().encode_utf16().for_each(&mut take);
        if !chunk.invalid().is_empty() {
            take(0xfffd);
        }
    }
}
