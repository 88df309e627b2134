//! 64-bit `SeaHash`, as Materialize computes it for its Kafka sinks.
//!
//! - Source: the `seahash` crate 4.1, which Materialize uses, with the crate's default seeds.
//! - Result: 64 bits. The partition is the full value modulo the partition count.
//! - Check: `to be or not to be` → `1988685042348123509`.

/// The 64-bit `SeaHash` of `key`.
///
/// ```
/// assert_eq!(copartition::hash::seahash(b"to be or not to be"), 1_988_685_042_348_123_509);
/// ```
pub fn seahash(key: &[u8]) -> u64 {
    ::seahash::hash(key)
}
