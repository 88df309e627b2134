//! The hash by which rows are told apart: one multiplication for each 8 bytes.
//!
//! Source: NH, from John Black and others, "UMAC: fast and secure message authentication", CRYPTO 1999: both halves of 8 bytes are added
//! to secret numbers and multiplied with each other. Who does not know the seed finds no keys that collide, so none make the
//! reading crawl. Only speed depends on it, never a result.
#![expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]

use core::array;

use crate::rng::SplitMix64;

/// So many numbers of 32 bits are secret; beyond them the sum is multiplied, and they are used again.
const SECRETS: usize = 16;

/// What is secret about a hash.
#[derive(Clone, Debug)]
pub(super) struct Hasher {
    pairs: [(u32, u32); SECRETS / 2],
    /// Odd, so that no product loses what went into it.
    factor: u64,
}

impl Default for Hasher {
    fn default() -> Self {
        Self::new(0)
    }
}

impl Hasher {
    pub(super) fn new(seed: u64) -> Self {
        let mut rng = SplitMix64::new(seed);
        let pairs = array::from_fn(|_| {
            let secret = rng.next();
            (secret as u32, (secret >> 32) as u32)
        });
        Self { pairs, factor: rng.next() | 1 }
    }

    #[inline(always)]
    pub(super) fn key(&self, key: &[u8]) -> u32 {
        self.stir(self.sum(key) ^ key.len() as u64) as u32
    }

    #[inline(always)]
    fn stir(&self, sum: u64) -> u64 {
        let product = sum.wrapping_mul(self.factor);
        product ^ (product >> 32)
    }

    #[inline(always)]
    fn sum(&self, bytes: &[u8]) -> u64 {
        let product = |word: u64, (low, high): (u32, u32)| {
            u64::from((word as u32).wrapping_add(low)) * u64::from(((word >> 32) as u32).wrapping_add(high))
        };
        let ([first, last], between) = words(bytes);
        let mut sum = product(first, self.pairs[0]).wrapping_add(product(last, self.pairs[1]));
        for (at, word) in between.iter().enumerate() {
            let at = (at + 2) % self.pairs.len();
            if at == 0 {
                sum = self.stir(sum);
            }
            sum = sum.wrapping_add(product(u64::from_le_bytes(*word), self.pairs[at]));
        }
        sum
    }
}

/// The first and the last 8 bytes of a text, and those between them; some may be there twice. Up to 16 bytes need no loop.
#[inline(always)]
fn words(bytes: &[u8]) -> ([u64; 2], &[[u8; 8]]) {
    if let (Some(first), Some(last)) = (bytes.first_chunk::<8>(), bytes.last_chunk()) {
        let between = if bytes.len() > 16 { bytes[8..bytes.len() - 1].as_chunks().0 } else { &[] };
        ([u64::from_le_bytes(*first), u64::from_le_bytes(*last)], between)
    } else if let (Some(first), Some(last)) = (bytes.first_chunk::<4>(), bytes.last_chunk()) {
        ([u32::from_le_bytes(*first).into(), u32::from_le_bytes(*last).into()], &[])
    } else {
        ([bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)), 0], &[])
    }
}

/// Whether two texts are the same, 8 bytes at a time: they are short, and a call for each would take longer.
#[inline(always)]
pub(super) fn same(one: &[u8], other: &[u8]) -> bool {
    if one.len() != other.len() {
        return false;
    }
    let ((edges, between), (other_edges, other_between)) = (words(one), words(other));
    (edges[0] ^ other_edges[0]) | (edges[1] ^ other_edges[1]) == 0
        && between.iter().zip(other_between).all(|(one, other)| u64::from_le_bytes(*one) == u64::from_le_bytes(*other))
}

#[cfg(test)]
mod tests {
    use super::{Hasher, same};
    use alloc::{collections::BTreeSet, vec::Vec};

    #[test]
    fn keys_that_differ_have_hashes_that_differ() {
        for seed in [0, 1, 0x5eed] {
            let secret = Hasher::new(seed);
            let mut hashes = BTreeSet::new();
            let mut count = 0;
            // One byte set at each position of each length.
            for len in 0..80 {
                for at in 0..=len {
                    let mut bytes = [0].repeat(len);
                    bytes.iter_mut().skip(at).take(1).for_each(|byte| *byte = 0x80);
                    hashes.insert(secret.key(&bytes));
                    count += 1;
                }
            }
            assert!(hashes.len() + 2 > count, "{} of {count}", hashes.len());
        }
    }

    #[test]
    fn the_same_is_what_slices_say() {
        let text: Vec<u8> = (0..40).collect();
        for len in 0..40 {
            let one = &text[..len];
            assert!(same(one, one) && !same(one, &text[..=len]));
            for at in 0..len {
                let mut other = one.to_vec();
                other[at] ^= 1;
                assert!(!same(one, &other), "{len} {at}");
            }
        }
    }
}
