//! `boost::hash` of a `std::string`, the default hash of Pulsar's C++ client, for Boost 1.82 and later and for Boost 1.80 and earlier.
//!
//! - Source: `boostorg/container_hash`, `detail/hash_range.hpp` and `detail/mulx.hpp` of 1.83; `hash.hpp` of 1.80.
//! - Parameters: seed 0 and a 64-bit `std::size_t`. The 32-bit variants and that of Boost 1.81 are different and not implemented.
//! - Result: 64 bits, of which Pulsar uses the low 31.
//! - Empty input: 0 before 1.81; otherwise hashed like any other.
//! - Check: `BBCA` → `0xe62ade27f614bbde`, before 1.81 `0xef1418971fe5f530`.
//! - Implemented here because no known crate provides either version.

use super::words::little_endian;

/// Added to the running word for each block: 2^64 by the golden ratio.
const STEP: u64 = 0x9e37_79b9_7f4a_7c15;
/// The square of [`STEP`], with which blocks are multiplied.
const FACTOR: u64 = 0xdf44_2d22_ce48_59b9;

/// The `boost::hash` of `key` in Boost 1.82 and later. The empty key is hashed like any other.
///
/// Source: `boostorg/container_hash` 1.83, `detail/hash_range.hpp`.
///
/// ```
/// use copartition::hash::boost;
///
/// assert_eq!(boost(b"BBCA"), 0xe62a_de27_f614_bbde);
/// assert_eq!(boost(b""), 0x1c97_da6f_7f24_eba6);
/// ```
pub fn boost(key: &[u8]) -> u64 {
    let mut word = fold(STEP);
    let mut hash = word ^ key.len() as u64;
    let mut take = |block: u64| {
        word = word.wrapping_add(STEP);
        hash ^= fold(block.wrapping_add(word));
    };

    // Step 1: whole blocks of eight bytes.
    let (blocks, rest) = key.as_chunks();
    for block in blocks {
        take(u64::from_le_bytes(*block));
    }

    // Step 2: what is left, and be it nothing. Of four bytes and more the last four stand in the upper half, shifted down over the first.
    take(match rest.split_last_chunk::<4>() {
        Some((before, last)) => {
            let first = u64::from(little_endian(rest.get(..4).unwrap_or_default()));
            u64::from(u32::from_le_bytes(*last)) << (8 * before.len()) | first
        }
        None => little_endian(rest).into(),
    });

    // Step 3: the last mix.
    fold(hash.wrapping_add(word))
}

/// The two halves of the product with [`FACTOR`], one over the other.
fn fold(word: u64) -> u64 {
    let product = u128::from(word) * u128::from(FACTOR);
    product as u64 ^ (product >> 64) as u64
}

/// The `boost::hash` of `key` before Boost 1.81, on platforms with a signed `char`, such as x86-64.
///
/// Bytes of `0x80` and above count as negative. The empty key hashes to 0.
///
/// Source: `boostorg/container_hash` 1.80, `hash.hpp`.
///
/// ```
/// use copartition::hash::boost::before_1_81;
///
/// assert_eq!(before_1_81(b"BBCA"), 0xef14_1897_1fe5_f530);
/// assert_eq!(before_1_81(b""), 0);
/// ```
pub fn before_1_81(key: &[u8]) -> u64 {
    const FACTOR: u64 = 0xc6a4_a793_5bd1_e995;
    key.iter().fold(0, |hash, byte| {
        let word = i64::from(byte.cast_signed()).cast_unsigned().wrapping_mul(FACTOR);
        let word = (word ^ word >> 47).wrapping_mul(FACTOR);
        (hash ^ word).wrapping_mul(FACTOR).wrapping_add(0xe654_6b64)
    })
}
