//! The checksums of many keys by vector instructions, without a table.
//!
//! The polynomial is x^16 + x^12 + x^5 + 1, and its eighth power is the same with bytes in place of bits. So one formula of shifts
//! first folds each key into 16 bytes that have its checksum, and then those of eight keys at once into 16 bits each.
#![expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]

use core::{
    arch::wasm32::{
        u8x16_shuffle, u8x16_swizzle, u16x8, u16x8_shl, u16x8_shr, u16x8_splat, u64x2_extract_lane, v128,
        v128_xor as xor,
    },
    hint::black_box,
    ops::Range,
};

use super::TOGETHER;
use crate::scan::vector;

/// From its nth byte on, the places that move n bytes to the end of a vector; 16 is none, and gives a zero.
static TO_THE_END: [u8; 32] = [
    16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 16, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
    15,
];

/// 16 bytes of two vectors end to end, from a place on.
macro_rules! window {
    ($one:expr, $other:expr, $at:expr) => { window!($one, $other, $at; 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15) };
    ($one:expr, $other:expr, $at:expr; $($nth:literal)+) => { u8x16_shuffle::<$({ $at + $nth }),+>($one, $other) };
}

/// The checksums of up to [`TOGETHER`] parts of a text.
#[inline(never)] // For speed: browsers optimize a function once it is called again.
pub(crate) fn many(text: &[u8], parts: &[Range<usize>]) -> [u16; TOGETHER] {
    // Browsers make a constant vector anew wherever it is used.
    let zero = black_box(u16x8_splat(0));
    let mut folded = [[[0; 2]; 8]; TOGETHER];
    for (folded, part) in folded.iter_mut().zip(parts) {
        folded.as_flattened_mut().copy_from_slice(&bytes(fold(
            text.split_at(part.start).1,
            part.end - part.start,
            zero,
        )));
    }
    let mut sums = [0; TOGETHER];
    for (sums, keys) in sums.as_chunks_mut::<8>().0.iter_mut().zip(folded.as_chunks::<8>().0) {
        let eight = bytes(four_words(four_words(zero, keys, 0), keys, 4));
        *sums = core::array::from_fn(|key| u16::from_le_bytes(eight.as_chunks().0[key]));
    }
    sums
}

/// Eight keys, each folded into eight words.
type Eight = [[[u8; 2]; 8]; 8];

#[inline(always)]
fn four_words(sums: v128, keys: &Eight, at: usize) -> v128 {
    word(word(word(word(sums, keys, at), keys, at + 1), keys, at + 2), keys, at + 3)
}

/// The checksums with one more word of each key.
#[inline(always)]
fn word(sums: v128, keys: &Eight, at: usize) -> v128 {
    let of = |key: usize| u16::from_le_bytes(keys[key][at]);
    let words = u16x8(of(0), of(1), of(2), of(3), of(4), of(5), of(6), of(7));
    let digits = xor(sums, xor(u16x8_shl(words, 8), u16x8_shr(words, 8)));
    let fours = xor(digits, u16x8_shr(digits, 4));
    let quotient = xor(xor(fours, u16x8_shr(fours, 8)), u16x8_shr(digits, 11));
    xor(xor(quotient, u16x8_shl(quotient, 5)), u16x8_shl(quotient, 12))
}

/// 16 bytes with the checksum of the first so many of a text.
#[inline(always)]
fn fold(text: &[u8], len: usize, zero: v128) -> v128 {
    // Zeros in front change nothing, so what fills no block is the end of one.
    let (head, blocks) = text[..len].as_rchunks::<16>();
    let first = text.first_chunk().map_or_else(|| padded(text), vector);
    let head = u8x16_swizzle(first, vector(&TO_THE_END.split_at(head.len()).1.as_chunks().0[0]));
    blocks.iter().fold(head, |digits, block| {
        let fours = xor(digits, window!(zero, digits, 16 - 4));
        let quotient = xor(xor(fours, window!(zero, fours, 16 - 8)), window!(zero, digits, 16 - 11));
        xor(xor(quotient, window!(quotient, zero, 5)), xor(window!(quotient, zero, 12), vector(block)))
    })
}

#[cold]
fn padded(text: &[u8]) -> v128 {
    vector(&core::array::from_fn(|at| text.get(at).copied().unwrap_or(0)))
}

#[inline(always)]
fn bytes(vector: v128) -> [u8; 16] {
    (u128::from(u64x2_extract_lane::<0>(vector)) | u128::from(u64x2_extract_lane::<1>(vector)) << 64).to_le_bytes()
}
