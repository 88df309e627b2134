//! Splits a key into parts, at its strongest kind of punctuation.
//!
//! These are the segments of [`crate::redis::tag`], except that ids in common formats stay whole.

use alloc::vec::Vec;
use core::ops::Range;

use super::{ID, formats};

/// The last part takes the rest of a longer key.
pub(super) const MAX_PARTS: usize = 16;

/// A set of parts, by position.
pub(super) type PartSet = u16;

pub(super) struct Part {
    pub range: Range<usize>,
    /// The part without the words around its id, such as `7001` in `account_7001`; `None` for a word.
    pub id: Option<Range<usize>>,
}

/// How strongly a byte separates parts; 0 for a letter or digit. A table has no branch that random ids would mispredict.
const fn strength(byte: u8) -> u8 {
    const STRENGTHS: [u8; 256] = {
        let (mut all, mut byte) = ([0; 256], 0_u8);
        while byte.is_ascii() {
            all[byte as usize] = match byte {
                b':' | b'/' | b'|' | b'#' | b',' | b' ' | b'{' | b'}' => 3,
                b'_' | b'.' => 2,
                _ => !byte.is_ascii_alphanumeric() as u8,
            };
            byte += 1;
        }
        all
    };
    STRENGTHS[byte as usize]
}

/// Whether the byte separates parts in any key.
pub(super) const fn always_separates(byte: u8) -> bool {
    strength(byte) == 3
}

/// The words and ids of a key, and the strength of the strongest punctuation between them.
fn words(key: &[u8]) -> (Vec<Part>, u8) {
    let has_address = key.contains(&b'@');
    let (mut words, mut strongest, mut at) = (Vec::with_capacity(8), 1, 0);
    while let Some(&byte) = key.get(at) {
        if strength(byte) > 0 {
            strongest = strongest.max(strength(byte));
            at += 1;
            continue;
        }
        let rest = &key[at..];
        let formatted = has_address.then(|| formats::email(rest)).flatten().or_else(|| formats::punctuated_id(rest));
        let length = formatted.unwrap_or_else(|| rest.iter().take_while(|byte| strength(**byte) == 0).count());
        let is_id = formatted.is_some() || formats::is_id(&rest[..length]);
        words.push(Part { range: at..at + length, id: is_id.then_some(at..at + length) });
        at += length;
    }
    (words, strongest)
}

pub(super) fn split(key: &[u8]) -> Vec<Part> {
    let (mut parts, strongest) = words(key);
    let separates = |byte: &u8| strength(*byte) == strongest;
    let mut count = 1;
    parts.dedup_by(|word, part| {
        if count < MAX_PARTS && key[part.range.end..word.range.start].iter().any(separates) {
            count += 1;
            return false;
        }
        part.range.end = word.range.end;
        if let Some(id) = &word.id {
            part.id.get_or_insert_with(|| id.clone()).end = id.end;
        }
        true
    });
    // Weaker punctuation belongs to the part beside it.
    let is_weaker = |byte: &&u8| (1..strongest).contains(&strength(**byte));
    for Part { range, id } in &mut parts {
        range.start -= key[..range.start].iter().rev().take_while(is_weaker).count();
        range.end += key[range.end..].iter().take_while(is_weaker).count();
        if formats::is_token(&key[range.clone()]) {
            *id = Some(range.clone());
        }
    }
    parts
}

/// What a part probably is, by its position.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Id,
    /// The word of a key that has only it and an id, as in `user:7`.
    Type,
    /// A type, a tenant or a queue.
    BeforeId,
    /// A word directly after an id, as in `user:7:cart`.
    Field,
    Word,
}

/// The role of the last part in a range of a key or template.
pub(super) fn role(text: &[u8], range: &Range<usize>) -> Role {
    let parts = split(text);
    let position = parts.iter().rposition(|part| part.range.start < range.end).unwrap_or(0);
    let is_id =
        |at: usize| parts.get(at).is_some_and(|part| part.id.is_some() || text[part.range.clone()].contains(&ID));
    match position {
        _ if is_id(position) => Role::Id,
        0 if is_id(1) && parts.len() == 2 => Role::Type,
        1.. if is_id(position - 1) => Role::Field,
        _ if is_id(position + 1) => Role::BeforeId,
        _ => Role::Word,
    }
}
