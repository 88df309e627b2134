//! The inner loops that evaluate many partition counts: weights summed by `hash % modulus`.
//!
//! `hash % n` follows from `hash % m` whenever `n` divides `m`, so one pass over the keys serves every partition count that
//! divides its modulus. For example, the sums by `hash % 12` can be *folded* into those by `hash % 4` and by `hash % 6`.

use alloc::{vec, vec::Vec};

use crate::copartition::gcd;

/// A larger histogram falls out of the CPU cache and takes longer to fold than another pass.
const MAX_MODULUS: u32 = 32_768;

/// Removes a batch of partition counts that one pass over the keys can serve: the largest of the ascending `counts`, and each further one
/// that keeps their least common multiple within `limit`.
///
/// Returns that multiple, which is the modulus of the pass, and the batch. The modulus exceeds `limit` only for a batch of one count.
///
/// Folding takes time in proportion to the modulus, so callers base `limit` on the number of keys.
///
/// For example, the counts `[4, 5, 6]` with a limit of 12 give `(12, [6, 4])`, and leave `[5]` for the next call.
pub(super) fn next_batch(counts: &mut Vec<u32>, limit: u32) -> (u32, Vec<u32>) {
    let limit = limit.min(MAX_MODULUS);
    let Some(largest) = counts.pop() else { return (1, Vec::new()) };
    let mut batch = vec![largest];
    let mut modulus = largest;
    // The next multiple of the modulus is twice as large. If even that exceeds the limit, no other count is tried, not even a
    // divisor of the modulus. That affects only the number of passes, not their results.
    if modulus * 2 > limit {
        return (modulus, batch);
    }
    for index in (0..counts.len()).rev() {
        let common_multiple = counts[index] / gcd(counts[index], modulus) * modulus;
        if common_multiple <= limit {
            modulus = common_multiple;
            batch.push(counts.remove(index));
        }
    }
    (modulus, batch)
}

/// Sums the weights of `(hash, weight)` pairs by `hash % modulus`. Their total must fit into 64 bits.
///
/// Two multiplications replace the division: Lemire, Kaser, Kurz, "Faster remainder by direct computation", 2019. Rounding the
/// fraction up to 32 bits avoids a 128-bit product, which WebAssembly lacks. The fraction is then less than 2^-31 too large, so the
/// remainder is exact for any modulus up to 2^31.
pub(super) fn histogram(keys: &[(u32, u64)], modulus: u32) -> Vec<u64> {
    #[expect(clippy::inline_always, reason = "a call takes as long as the work")]
    #[inline(always)]
    fn add(sums: &mut [u64], inverse: u64, (hash, weight): (u32, u64)) {
        let modulus = sums.len() as u64;
        // The fractional part of `hash / modulus`, rounded up to 32 bits. Multiplied by the modulus, its integer part is the remainder:
        // 14 / 4 is 3.5, and 0.5 × 4 is 2.
        let fraction = (inverse.wrapping_mul(hash.into()) >> 32) + 1;
        let remainder = (fraction * modulus) >> 32;
        // The remainder is always in range. `get_mut` only avoids a panic path.
        if let Some(sum) = sums.get_mut(remainder as usize) {
            *sum += weight;
        }
    }

    let mut histogram = vec![0_u64; modulus as usize];
    let sums = histogram.as_mut_slice();
    // 2^64 / modulus, rounded up. It wraps to 0 for a modulus of 1, which gives the correct remainder of 0.
    let inverse = (u64::MAX / u64::from(modulus)).wrapping_add(1);
    // The crate is optimised for size, so the compiler neither inlines nor unrolls this on its own.
    let (blocks, rest) = keys.as_chunks::<4>();
    for [a, b, c, d] in blocks {
        add(sums, inverse, *a);
        add(sums, inverse, *b);
        add(sums, inverse, *c);
        add(sums, inverse, *d);
    }
    for key in rest {
        add(sums, inverse, *key);
    }
    histogram
}

/// Converts a [`histogram`] to the weights by `hash % count`. `count` must divide its length.
pub(super) fn fold(histogram: &[u64], count: u32) -> Vec<u64> {
    let mut sums = vec![0; count as usize];
    for block in histogram.chunks_exact(count as usize) {
        for (sum, weight) in sums.iter_mut().zip(block) {
            *sum += weight;
        }
    }
    sums
}
