//! 32-bit `MurmurHash2`, as the Java producer computes it.
//!
//! - Source: `apache/kafka` 4.0, `clients/src/main/java/org/apache/kafka/common/utils/Utils.java`, `murmur2`; unchanged since at least 2.8.
//! - Parameters: seed `0x9747b28c`, multiplier `0x5bd1e995`, four-byte blocks read little-endian.
//! - Result: 32 bits as `u32`; Java prints the same bits as a signed integer.
//! - Empty input: hashed like any other, `0x106e08d9`. For null keys, see [`crate::partitioner`].
//! - Check: `foobar` → `-790332482` signed.
//! - Implemented here because the `murmur2` crate 0.1.0, which gives the same result, does not forbid `unsafe` and has had only one
//!   release.
#![expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]

const SEED: u32 = 0x9747_b28c;
const M: u32 = 0x5bd1_e995;

/// The 32-bit `MurmurHash2` of `key`, as Java's `Utils.murmur2` computes it.
///
/// Cast it with `as i32` to get the number that Java prints. The empty key is hashed like any other. A length above `u32::MAX` bytes, which
/// is impossible in Java, is truncated to 32 bits.
///
/// Source: `apache/kafka` 4.0, `Utils.java`, `murmur2`.
///
/// ```
/// use copartition::hash::murmur2;
///
/// assert_eq!(murmur2(b"21") as i32, -973_932_308);
/// assert_eq!(murmur2(b"foobar") as i32, -790_332_482);
/// assert_eq!(murmur2(b""), 0x106e_08d9);
/// ```
#[inline(always)]
pub fn murmur2(key: &[u8]) -> u32 {
    observed(key, |_, _, _| {})
}

/// A step before the final mix.
#[derive(Clone, Copy)]
pub(crate) enum Stage {
    Seed,
    Block,
    Tail,
}

/// [`murmur2()`], which calls `observe` with each stage, the word that it read and the state after it. An empty closure compiles away.
#[inline(always)]
pub(crate) fn observed(key: &[u8], observe: impl FnMut(Stage, u32, u32)) -> u32 {
    with_tail(
        key,
        observe,
        #[inline(always)]
        |tail| {
            // The first, the middle and the last byte are all of one to three, and no branch has to guess how many there are.
            let (middle, last) = (tail.len() / 2, tail.len() - 1);
            u32::from(tail[0]) | u32::from(tail[middle]) << (8 * middle) | u32::from(tail[last]) << (8 * last)
        },
    )
}

/// The hash with the one to three bytes left over made a word by `tail_word`.
#[inline(always)]
pub(super) fn with_tail(key: &[u8], mut observe: impl FnMut(Stage, u32, u32), tail_word: impl Fn(&[u8]) -> u32) -> u32 {
    // Step 1: the length goes into the start value.
    let mut hash = SEED ^ key.len() as u32;
    observe(Stage::Seed, 0, hash);

    // Step 2: whole blocks; four in a turn, since a browser takes as long for a turn as for a block.
    let mut tail = key;
    while let Some((blocks, rest)) = tail.split_first_chunk::<16>() {
        hash = mix(hash, blocks, 0, &mut observe);
        hash = mix(hash, blocks, 1, &mut observe);
        hash = mix(hash, blocks, 2, &mut observe);
        hash = mix(hash, blocks, 3, &mut observe);
        tail = rest;
    }
    if let Some((blocks, rest)) = tail.split_first_chunk::<8>() {
        hash = mix(hash, blocks, 0, &mut observe);
        hash = mix(hash, blocks, 1, &mut observe);
        tail = rest;
    }
    if let Some((block, rest)) = tail.split_first_chunk::<4>() {
        (hash, tail) = (mix(hash, block, 0, &mut observe), rest);
    }

    // Step 3: the one to three bytes left over, low byte first.
    if !tail.is_empty() {
        let word = tail_word(tail);
        hash = (hash ^ word).wrapping_mul(M);
        observe(Stage::Tail, word, hash);
    }

    // Step 4: the last mix.
    hash = (hash ^ (hash >> 13)).wrapping_mul(M);
    hash ^ (hash >> 15)
}

/// The hash with one more of these blocks in it.
#[inline(always)]
fn mix(hash: u32, blocks: &[u8], nth: usize, observe: &mut impl FnMut(Stage, u32, u32)) -> u32 {
    let block = u32::from_le_bytes(blocks.as_chunks().0[nth]);
    let word = block.wrapping_mul(M);
    let hash = hash.wrapping_mul(M) ^ (word ^ (word >> 24)).wrapping_mul(M);
    observe(Stage::Block, block, hash);
    hash
}
