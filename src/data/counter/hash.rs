//! The hash by which rows are told apart: three multiplications for each 16 bytes.
//!
//! Source: NH, from John Black and others, "UMAC: fast and secure message authentication", CRYPTO 1999: both halves of 8 bytes are added
//! to secret numbers and multiplied with each other. Who does not know the seed finds no keys that collide, so none make the
//! reading crawl. Only speed depends on it, never a result.
#![expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]

use crate::rng::SplitMix64;

/// What is secret about a hash.
#[derive(Clone, Debug)]
pub(super) struct Hasher {
    /// For the two words of a key's last block, and for those of any other.
    pairs: [[(u32, u32); 2]; 2],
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
        let mut pair = || {
            let secret = rng.next();
            (secret as u32, (secret >> 32) as u32)
        };
        let pairs = [[pair(), pair()], [pair(), pair()]];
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
        let (blocks, last) = split(bytes);
        let mut sum = products(last, self.pairs[0]);
        for block in blocks {
            sum = self.stir(sum).wrapping_add(products(words(block), self.pairs[1]));
        }
        sum
    }
}

#[inline(always)]
fn products(words: [u64; 2], pairs: [(u32, u32); 2]) -> u64 {
    let product = |word: u64, (low, high): (u32, u32)| {
        u64::from((word as u32).wrapping_add(low)) * u64::from(((word >> 32) as u32).wrapping_add(high))
    };
    product(words[0], pairs[0]).wrapping_add(product(words[1], pairs[1]))
}

#[inline(always)]
const fn words(block: &[u8; 16]) -> [u64; 2] {
    let bits = u128::from_le_bytes(*block);
    [bits as u64, (bits >> 64) as u64]
}

/// The blocks of a text, and its end as two words, which may overlap them. Up to 16 bytes have no blocks.
#[inline(always)]
fn split(bytes: &[u8]) -> (&[[u8; 16]], [u64; 2]) {
    if let Some(last) = bytes.last_chunk() {
        (bytes[..bytes.len() - 1].as_chunks().0, words(last))
    } else if let (Some(first), Some(last)) = (bytes.first_chunk::<8>(), bytes.last_chunk::<8>()) {
        (&[], [u64::from_le_bytes(*first), u64::from_le_bytes(*last)])
    } else if let (Some(first), Some(last)) = (bytes.first_chunk(), bytes.last_chunk()) {
        (&[], [u32::from_le_bytes(*first).into(), u32::from_le_bytes(*last).into()])
    } else {
        (&[], [bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)), 0])
    }
}

/// Whether two texts are the same, 16 bytes at a time: they are short, and a call for each would take longer.
#[inline(always)]
pub(super) fn same(one: &[u8], other: &[u8]) -> bool {
    if one.len() != other.len() {
        return false;
    }
    let differing = |one: [u64; 2], other: [u64; 2]| (one[0] ^ other[0]) | (one[1] ^ other[1]);
    let ((blocks, last), (other_blocks, other_last)) = (split(one), split(other));
    let mut bits = differing(last, other_last);
    for (one, other) in blocks.iter().zip(other_blocks) {
        bits |= differing(words(one), words(other));
    }
    bits == 0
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
