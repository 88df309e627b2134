//! Finding bytes in much text, 64 at a time: a search of its own for each short line would take longer than its hash.
#![expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]

#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) mod search;

/// So many bytes are looked at together: several short keys at once.
const BLOCK: usize = 64;

/// A bit for each of the [`BLOCK`] bytes from a position on that is in one of the inclusive ranges. The first byte's is the lowest.
/// A range may wrap around from 255 to 0.
#[inline(always)]
fn marks<const N: usize>(text: &[u8], at: usize, ranges: [[u8; 2]; N]) -> u64 {
    let rest = text.split_at(at.min(text.len())).1;
    match (rest.first_chunk(), text.last_chunk()) {
        (Some(block), _) => of_block(block, ranges),
        (None, Some(last)) => of_block(last, ranges).unbounded_shr((BLOCK - rest.len()) as u32),
        (None, None) => of_short(rest, ranges),
    }
}

fn of_short<const N: usize>(bytes: &[u8], ranges: [[u8; 2]; N]) -> u64 {
    let mut block = [0; BLOCK];
    block[..bytes.len()].copy_from_slice(bytes);
    of_block(&block, ranges) & ((1 << bytes.len()) - 1)
}

#[cfg(target_feature = "simd128")]
#[inline(always)]
fn of_block<const N: usize>(block: &[u8; BLOCK], ranges: [[u8; 2]; N]) -> u64 {
    use core::arch::wasm32::{u8x16_bitmask, u8x16_le, u8x16_splat, u8x16_sub, v128_or};

    // Not a closure, which a build for size does not inline.
    #[inline(always)]
    fn quarter<const N: usize>(block: &[u8; BLOCK], nth: usize, ranges: [[u8; 2]; N]) -> u64 {
        let (bytes, mut found, mut index) = (vector(&block.as_chunks().0[nth]), u8x16_splat(0), 0);
        while index < N {
            let [low, high] = ranges[index];
            found = v128_or(found, u8x16_le(u8x16_sub(bytes, u8x16_splat(low)), u8x16_splat(high.wrapping_sub(low))));
            index += 1;
        }
        u64::from(u8x16_bitmask(found)) << (16 * nth)
    }
    quarter(block, 0, ranges) | quarter(block, 1, ranges) | quarter(block, 2, ranges) | quarter(block, 3, ranges)
}

/// 16 bytes as a vector.
#[cfg(target_feature = "simd128")]
#[inline(always)]
pub(crate) fn vector(bytes: &[u8; 16]) -> core::arch::wasm32::v128 {
    let bits = u128::from_le_bytes(*bytes);
    core::arch::wasm32::u64x2(bits as u64, (bits >> 64) as u64)
}

#[cfg(not(target_feature = "simd128"))]
#[inline(always)]
fn of_block<const N: usize>(block: &[u8; BLOCK], ranges: [[u8; 2]; N]) -> u64 {
    use wide::u8x16;

    let mut marks = 0;
    for bytes in block.as_chunks().0.iter().rev() {
        let mut found = u8x16::ZERO;
        for [low, high] in ranges {
            let offset = u8x16::from_array(*bytes) - u8x16::splat(low);
            found |= offset.min(u8x16::splat(high.wrapping_sub(low))).simd_eq(offset);
        }
        marks = marks << 16 | u64::from(found.to_bitmask());
    }
    marks
}

/// The same as the standard function, which takes one byte at a time in a build for size.
pub(crate) fn is_ascii(text: &[u8]) -> bool {
    Found::new(text, [[0x80, 0xff]]).next().is_none()
}

/// The positions of all bytes that are in one of `N` inclusive ranges. Ranges that are a type of their own are constants in the code.
#[derive(Clone)]
pub(crate) struct Found<'a, const N: usize, Ranges = [[u8; 2]; N]> {
    text: &'a [u8],
    ranges: Ranges,
    block: usize,
    /// Those of this block that are still to come.
    marks: u64,
}

impl<'a, const N: usize, Ranges: Copy + Into<[[u8; 2]; N]>> Found<'a, N, Ranges> {
    #[inline(always)]
    pub(crate) fn new(text: &'a [u8], ranges: Ranges) -> Self {
        let mut found = Self { text, ranges, block: 0, marks: 0 };
        found.mark_block();
        found
    }

    #[inline(always)]
    fn mark_block(&mut self) {
        self.marks = marks(self.text, self.block, self.ranges.into());
    }
}

impl<const N: usize, Ranges: Copy + Into<[[u8; 2]; N]>> Iterator for Found<'_, N, Ranges> {
    type Item = usize;

    #[inline(always)]
    fn next(&mut self) -> Option<usize> {
        while self.marks == 0 {
            if self.block + BLOCK >= self.text.len() {
                return None;
            }
            self.block += BLOCK;
            self.mark_block();
        }
        let place = self.block + self.marks.trailing_zeros() as usize;
        self.marks &= self.marks - 1;
        Some(place)
    }
}

#[cfg(test)]
mod tests {
    use super::Found;
    use proptest::{collection::vec, prelude::any, prop_assert, proptest};

    proptest! {
        #[test]
        fn it_finds_what_a_look_at_each_byte_finds(text in vec(any::<u8>(), 0..400)) {
            let places = 0..text.len();
            prop_assert!(Found::new(&text, [[b'\n'; 2]]).eq(places.clone().filter(|at| text[*at] == b'\n')));
            prop_assert!(Found::new(&text, [[0x7f, b' '], [b','; 2]]).eq(places.filter(|at| !text[*at].is_ascii_graphic() || text[*at] == b',')));
        }
    }
}
