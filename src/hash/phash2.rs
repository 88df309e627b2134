//! Erlang's `erlang:phash2/1`, for the terms that can be a Kafka key: a binary or a list of bytes.
//!
//! - Source: `erlang/otp` 25, `erts/emulator/beam/utils.c`, `make_hash2`; documented as stable across machines and releases.
//! - Parameters: Jenkins' lookup2 mix, with the golden ratio `0x9e3779b9` and its multiples to distinguish term types.
//! - Result: 27 bits, 0 to 2^27 - 1.
//! - Empty input: the empty binary and the empty list each have a fixed hash.
//! - Check: the binary `BBCA` → 96167517, the list → 115381437.
//! - Implemented here because no known crate provides it.

use super::words::{add, little_endian};

const GOLDEN: u32 = 0x9e37_79b9;
const LIST_OF_BYTES: u32 = GOLDEN.wrapping_mul(4);
const EMPTY_LIST: u32 = 3_468_870_702;
const END_OF_LIST: u32 = GOLDEN.wrapping_mul(2);
const BINARY: u32 = GOLDEN.wrapping_mul(13);

/// The tag of the empty list, which ends every list.
const NIL: u32 = 2;

/// The `erlang:phash2/1` hash of a binary: 0 to 2^27 - 1.
///
/// Source: `erlang/otp` 25, `make_hash2`.
///
/// ```
/// use copartition::hash::phash2;
///
/// assert_eq!(phash2::binary(b"BBCA"), 96_167_517);
/// assert_eq!(phash2::binary(b""), 0x00d1_2e65);
/// ```
pub fn binary(key: &[u8]) -> u32 {
    if key.is_empty() {
        return cut(BINARY);
    }
    let mut state = [GOLDEN, GOLDEN, BINARY];
    let (blocks, tail) = key.as_chunks::<12>();

    // Step 1: whole blocks of twelve bytes, four to each word.
    for block in blocks {
        add(&mut state, block);
        mix(&mut state);
    }

    // Step 2: what is left over, with the length in the low byte of the third word.
    let (head, third) = tail.split_at(tail.len().min(8));
    add(&mut state, head);
    state[2] = state[2].wrapping_add(key.len() as u32).wrapping_add(little_endian(third) << 8);
    mix(&mut state);
    cut(state[2])
}

/// The `erlang:phash2/1` hash of a list of bytes, such as an Erlang string: 0 to 2^27 - 1.
///
/// Source: `erlang/otp` 25, `make_hash2`.
///
/// ```
/// use copartition::hash::phash2;
///
/// assert_eq!(phash2::list(b"BBCA"), 115_381_437);
/// assert_eq!(phash2::list(b""), 113_427_502);
/// ```
pub fn list(key: &[u8]) -> u32 {
    if key.is_empty() {
        return cut(EMPTY_LIST);
    }
    let big_endian = |bytes: &[u8]| bytes.iter().fold(0, |word, byte| (word << 8) | u32::from(*byte));
    let hash = key.chunks(4).fold(0, |hash, bytes| mixed(hash, LIST_OF_BYTES, big_endian(bytes)));
    cut(if hash == 0 { EMPTY_LIST } else { mixed(hash, END_OF_LIST, NIL) })
}

/// A hash with one more word in it.
fn mixed(hash: u32, kind: u32, word: u32) -> u32 {
    let mut state = [kind.wrapping_add(word), kind, hash];
    mix(&mut state);
    state[2]
}

fn mix([a, b, c]: &mut [u32; 3]) {
    for [first, second, third] in [[13, 8, 13], [12, 16, 5], [3, 10, 15]] {
        *a = a.wrapping_sub(*b).wrapping_sub(*c) ^ (*c >> first);
        *b = b.wrapping_sub(*c).wrapping_sub(*a) ^ (*a << second);
        *c = c.wrapping_sub(*a).wrapping_sub(*b) ^ (*b >> third);
    }
}

/// The low 27 bits, which is all that `phash2/1` gives.
fn cut(hash: u32) -> u32 {
    hash & 0x07ff_ffff
}
