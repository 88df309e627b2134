//! SHA-1, as used by pykafka.
//!
//! - Source: FIPS 180-4; `Parsely/pykafka` 2.8, `pykafka/partitioners.py`, for its use.
//! - Result: 20 bytes, which pykafka reads as one big-endian integer.
//! - Empty input: hashed like any other.
//! - Check: `abc` → `a9993e364706816aba3e25717850c26c9cd0d89d`.
//! - Computed by the `sha1_smol` crate.

/// The 20-byte SHA-1 digest of `key`. The empty key is hashed like any other.
///
/// Source: FIPS 180-4.
///
/// ```
/// assert_eq!(copartition::hash::sha1(b"abc")[..4], [0xa9, 0x99, 0x3e, 0x36]);
/// ```
pub fn sha1(key: &[u8]) -> [u8; 20] {
    sha1_smol::Sha1::from(key).digest().bytes()
}
