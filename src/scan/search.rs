//! Substring search that ignores ASCII case.

use super::{BLOCK, marks};

/// Visits each offset at which `needle` occurs in `text`, in ascending order. An empty needle occurs nowhere.
///
/// Like `memmem`, it compares the needle's first and last byte with a block of the text at once, and only then the rest.
pub(crate) fn each_occurrence(text: &[u8], needle: &[u8], mut visit: impl FnMut(usize)) {
    let (Some(&first), Some(&last)) = (needle.first(), needle.last()) else { return };
    for block in (0..text.len()).step_by(BLOCK) {
        let mut candidates = in_either_case(text, block, first) & in_either_case(text, block + needle.len() - 1, last);
        while candidates != 0 {
            let start = block + candidates.trailing_zeros() as usize;
            candidates &= candidates - 1;
            if text.get(start..start + needle.len()).is_some_and(|part| is_equal(part, needle)) {
                visit(start);
            }
        }
    }
}

#[inline(always)]
fn in_either_case(text: &[u8], at: usize, byte: u8) -> u64 {
    let (lower, upper) = (byte.to_ascii_lowercase(), byte.to_ascii_uppercase());
    marks(text, at, lower, lower) | if lower == upper { 0 } else { marks(text, at, upper, upper) }
}

#[inline(always)]
fn is_equal(part: &[u8], needle: &[u8]) -> bool {
    part.iter().zip(needle).all(|(one, other)| one == other || one.eq_ignore_ascii_case(other))
}
