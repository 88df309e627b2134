//! Shortens a key so that it keeps the part that tells it from other keys.

use alloc::{borrow::ToOwned, format, string::String, vec::Vec};
use core::ops::Range;

use super::shorten::{columns, cut};

/// The length of the first group of a UUID, which is usually enough to identify it.
const UUID_HEAD: usize = 8;
const UUID_LENGTH: usize = 36;

/// Shortens `key` to `max_columns`. `others` are the keys that it could be confused with, and may include it.
///
/// What they all share goes first, word by word: `prod.eu.customer.1042` becomes `…customer.1042`. A UUID keeps its first eight
/// characters. If the label could also be another key's, it moves to the place where those two differ.
pub(crate) fn shorten<'a>(key: &str, others: impl IntoIterator<Item = &'a str>, max_columns: usize) -> String {
    if columns(key) <= max_columns {
        return key.into();
    }
    let others: Vec<_> = others.into_iter().filter(|other| *other != key).collect();
    let first_choice = excerpt(key, whole_words(key, difference(key, &others)), max_columns);
    let lookalikes: Vec<_> = others.iter().copied().filter(|other| could_be(&first_choice, other)).collect();
    if lookalikes.is_empty() {
        return first_choice;
    }
    let differing = difference(key, &lookalikes);
    let words = whole_words(key, differing.clone());
    let ranges = [words.clone(), words.start..differing.end, differing];
    let mut labels = ranges.into_iter().map(|range| window(key, range, max_columns)).chain([cut(key, max_columns)]);
    labels.find(|label| !others.iter().any(|other| could_be(label, other))).unwrap_or(first_choice)
}

/// The bytes of `key` between the prefix and the suffix that it shares with all `others`; all of it if there are none.
fn difference(key: &str, others: &[&str]) -> Range<usize> {
    let prefix = |other: &&str| key.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    let suffix = |other: &&str| key.bytes().rev().zip(other.bytes().rev()).take_while(|(a, b)| a == b).count();
    let shared_start = others.iter().map(prefix).min().unwrap_or(0);
    let shared_end = key.len() - others.iter().map(suffix).min().unwrap_or(0);
    // At least one character remains, even if the key is the beginning of the others.
    let start = key.char_indices().map(|(offset, _)| offset).rfind(|offset| *offset <= shared_start).unwrap_or(0);
    let end = (shared_end.max(start + 1)..key.len()).find(|offset| key.is_char_boundary(*offset));
    start..end.unwrap_or(key.len())
}

/// The offsets at which a word begins or ends, including both ends of the key.
fn word_edges(key: &str) -> impl DoubleEndedIterator<Item = usize> {
    let is_in_word = |offset: usize| {
        key[..offset].ends_with(char::is_alphanumeric) && key[offset..].starts_with(char::is_alphanumeric)
    };
    (0..=key.len()).filter(move |offset| key.is_char_boundary(*offset) && !is_in_word(*offset))
}

/// Widens a range so that it splits no word or number.
fn whole_words(key: &str, range: Range<usize>) -> Range<usize> {
    let start = word_edges(key).rfind(|edge| *edge <= range.start).unwrap_or(0);
    start..word_edges(key).find(|edge| *edge >= range.end).unwrap_or(key.len())
}

/// A [`window`] on the differing part, or on the head of the UUID that begins it.
fn excerpt(key: &str, differing: Range<usize>, max_columns: usize) -> String {
    if !starts_with_uuid(&key[differing.start..]) {
        return window(key, differing, max_columns);
    }
    let head = &key[..differing.start + UUID_HEAD];
    window(head, differing.start..head.len(), max_columns.saturating_sub(1)).trim_end_matches('…').to_owned() + "…"
}

fn starts_with_uuid(text: &str) -> bool {
    let fits = |(index, byte): (usize, &u8)| match index {
        8 | 13 | 18 | 23 => *byte == b'-',
        _ => byte.is_ascii_hexdigit(),
    };
    text.as_bytes().get(..UUID_LENGTH).is_some_and(|bytes| bytes.iter().enumerate().all(fits))
}

/// A range of the key, with as many of the words before it as fit. If the range alone is too long, its middle is cut.
fn window(key: &str, range: Range<usize>, max_columns: usize) -> String {
    let ellipsis = |is_cut: bool| if is_cut { "…" } else { "" };
    let label = |start, end| format!("{}{}{}", ellipsis(start > 0), &key[start..end], ellipsis(end < key.len()));
    let word_starts = word_edges(key).filter(|edge| *edge == 0 || key[*edge..].starts_with(char::is_alphanumeric));
    let starts = word_starts.take_while(|start| *start < range.start).chain([range.start]);
    let widest = starts.map(|start| label(start, range.end)).find(|label| columns(label) <= max_columns);
    widest.unwrap_or_else(|| {
        let text = &key[range.clone()];
        let (before, after) = (ellipsis(range.start > 0), ellipsis(range.end < key.len()));
        let room = max_columns.saturating_sub(columns(before) + columns(after));
        if room == 0 {
            cut(key, max_columns)
        } else if text.bytes().all(|byte| byte.is_ascii_digit()) && text.len() >= max_columns - columns(after) {
            // Ids differ in their last digits.
            format!("…{}{after}", &text[text.len() - (max_columns - columns(after)).saturating_sub(1)..])
        } else {
            format!("{before}{}{after}", cut(text, room)).replace("……", "…")
        }
    })
}

/// Whether a label could stand for `key`, with any text in place of each `…`.
fn could_be(label: &str, key: &str) -> bool {
    let Some((head, rest)) = label.split_once('…') else { return label == key };
    let (middle, tail) = rest.rsplit_once('…').unwrap_or(("", rest));
    let inside = key.strip_prefix(head).and_then(|key| key.strip_suffix(tail));
    inside.and_then(|inside| middle.split('…').try_fold(inside, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}

#[cfg(test)]
mod tests {
    use alloc::{string::String, vec::Vec};

    use super::{columns, could_be, shorten};

    fn labels(keys: &[&str], max_columns: usize) -> Vec<String> {
        keys.iter().map(|key| shorten(key, keys.iter().copied(), max_columns)).collect()
    }

    #[test]
    fn the_shared_words_go_first() {
        assert_eq!(
            labels(&["prod.eu.customer.1042", "prod.eu.customer.77"], 15),
            ["…customer.1042", "…eu.customer.77"]
        );
        assert_eq!(labels(&["tenant-0001", "tenant-2036"], 7), ["…0001", "…2036"]);
        assert_eq!(labels(&["sales.eu@example.com", "sales.us@example.com"], 9), ["sales.eu…", "sales.us…"]);
        assert_eq!(labels(&["tenant:{acme}:order:123", "tenant:{zeta}:order:123"], 9), ["…acme…", "…zeta…"]);
    }

    #[test]
    fn lookalikes_among_other_keys_show_their_difference() {
        assert_eq!(labels(&["user:1001", "user:2001", "cache:home"], 8), ["…1001", "…2001", "cach…ome"]);
    }

    #[test]
    fn a_long_number_keeps_its_last_digits() {
        assert_eq!(labels(&["id-900000001234", "id-900000005678"], 6), ["…01234", "…05678"]);
    }

    #[test]
    fn a_uuid_has_eight_characters_unless_that_is_ambiguous() {
        let [one, other, twin] = [
            "6513270e-269e-4d37-b2a7-4de452e6b438",
            "d23f0824-128b-4f33-8c5c-7fd0a6a3a450",
            "6513270e-11aa-4d37-b2a7-4de452e6b438",
        ];
        assert_eq!(labels(&[one], 24), ["6513270e…"]);
        assert_eq!(labels(&[one, other, twin], 24), ["6513270e-269e…", "d23f0824…", "6513270e-11aa…"]);
        let [one, other] = [one, other].map(|uuid| String::from("order:") + uuid);
        assert_eq!(labels(&[&one, &other], 24), ["order:6513270e…", "order:d23f0824…"]);
    }

    proptest::proptest! {
        #[test]
        fn a_label_fits_and_could_be_its_key(
            keys in proptest::collection::vec("[a1é東.]{0,14}", 1..12),
            max_columns in 1..12_usize,
        ) {
            let keys: Vec<_> = keys.iter().map(String::as_str).collect();
            for (key, label) in keys.iter().zip(labels(&keys, max_columns)) {
                assert!(columns(&label) <= max_columns && could_be(&label, key), "{key} became {label}");
            }
        }
    }
}
