//! MD5, as used by Kinesis, and the sum of its bytes, as used by kaffe.
//!
//! - Source: RFC 1321; `spreedly/kaffe` 2.2, `lib/kaffe/partition_selector.ex`, for the sum.
//! - Result: 16 bytes, or their sum, 0 to 4080.
//! - Empty input: hashed like any other.
//! - Check: `abc` → `900150983cd24fb0d6963f7d28e17f72`, sum 1960.
//! - Computed by the `md5` crate.

/// The 16-byte MD5 digest of `key`. The empty key is hashed like any other.
///
/// Source: RFC 1321.
///
/// ```
/// assert_eq!(copartition::hash::md5(b"abc")[..4], [0x90, 0x01, 0x50, 0x98]);
/// ```
pub fn md5(key: &[u8]) -> [u8; 16] {
    ::md5::compute(key).0
}

/// The sum of the 16 bytes of [`md5()`], 0 to 4080, as kaffe computes it.
///
/// Source: `spreedly/kaffe` 2.2, `lib/kaffe/partition_selector.ex`.
///
/// ```
/// assert_eq!(copartition::hash::md5::sum(b"abc"), 1960);
/// ```
pub fn sum(key: &[u8]) -> u32 {
    md5(key).iter().map(|byte| u32::from(*byte)).sum()
}
