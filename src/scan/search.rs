//! Substring search that ignores case.

use alloc::{string::String, vec::Vec};
use core::ops::Range;

use super::{BLOCK, marks};

/// A text to search for. A letter also matches its other cases, if they have as many bytes: `É` finds `é`, but `SS` does not find `ß`.
pub(crate) struct Needle<'a> {
    text: &'a [u8],
    /// The text, if it is UTF-8 and not only ASCII.
    unicode: Option<&'a str>,
    /// The text as it is and in each case. A character has the same offset in all of them.
    spellings: Vec<Vec<u8>>,
}

impl<'a> Needle<'a> {
    pub(crate) fn new(text: &'a [u8]) -> Self {
        fn respell<Mapped: ExactSizeIterator<Item = char>>(text: &str, map: fn(char) -> Mapped) -> String {
            let other_case = |letter: char| {
                let mut mapped = map(letter);
                mapped.next().filter(|other| mapped.len() == 0 && other.len_utf8() == letter.len_utf8())
            };
            text.chars().map(|letter| other_case(letter).unwrap_or(letter)).collect()
        }
        let unicode = str::from_utf8(text).ok().filter(|text| !text.is_ascii());
        let mut spellings = Vec::from([text.into(), text.to_ascii_lowercase(), text.to_ascii_uppercase()]);
        if let Some(unicode) = unicode {
            let upper = respell(unicode, char::to_uppercase);
            let lower = respell(&upper, char::to_lowercase);
            let final_sigmas = lower.chars().map(|letter| if letter == 'σ' { 'ς' } else { letter }).collect();
            spellings.extend([upper, lower, final_sigmas].map(String::into_bytes));
        }
        Self { text, unicode, spellings }
    }

    /// The bytes of its first occurrence.
    pub(crate) fn find(&self, text: &str) -> Option<Range<usize>> {
        let mut first = None;
        self.each_occurrence(text.as_bytes(), |start| first = first.or(Some(start)));
        first.map(|start| start..start + self.text.len())
    }

    /// Visits each offset at which it occurs, in ascending order. An empty needle occurs nowhere.
    ///
    /// Like `memmem`, it compares the needle's first and last byte with a block of the text at once, and only then the rest.
    pub(crate) fn each_occurrence(&self, text: &[u8], mut visit: impl FnMut(usize)) {
        let Some(last) = self.text.len().checked_sub(1) else { return };
        let [first_bytes, last_bytes] = [0, last].map(|offset| self.bytes_at(offset));
        let is_equal = |part: &[u8]| match self.unicode {
            Some(unicode) => self.spells(unicode, part),
            None => part.eq_ignore_ascii_case(self.text),
        };
        for block in (0..text.len()).step_by(BLOCK) {
            let mut candidates = any_of(text, block, &first_bytes) & any_of(text, block + last, &last_bytes);
            while candidates != 0 {
                let start = block + candidates.trailing_zeros() as usize;
                candidates &= candidates - 1;
                if text.get(start..=start + last).is_some_and(is_equal) {
                    visit(start);
                }
            }
        }
    }

    /// The distinct bytes that the spellings have at an offset.
    fn bytes_at(&self, offset: usize) -> Vec<u8> {
        let mut bytes = Vec::new();
        for byte in self.spellings.iter().map(|spelling| spelling[offset]) {
            if !bytes.contains(&byte) {
                bytes.push(byte);
            }
        }
        bytes
    }

    /// Whether each character of `part`, which has the needle's length, is that of some spelling.
    fn spells(&self, unicode: &str, part: &[u8]) -> bool {
        unicode.char_indices().all(|(start, letter)| {
            let bytes = start..start + letter.len_utf8();
            self.spellings.iter().any(|spelling| spelling[bytes.clone()] == part[bytes.clone()])
        })
    }
}

#[inline(always)]
fn any_of(text: &[u8], at: usize, bytes: &[u8]) -> u64 {
    let mut found = 0;
    for byte in bytes {
        found |= marks(text, at, [[*byte; 2]]);
    }
    found
}
