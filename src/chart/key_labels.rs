//! Shortens a key so that it can still be told from the other keys.

use alloc::{format, string::String, vec::Vec};

use core::ops::Range;

use super::side::Side;
use crate::{
    report::{KeyRow, Report},
    text::shorten::{columns, cut},
};

/// With fewer columns, there is no room to show a difference between two ellipses.
const MIN_COLUMNS_FOR_DIFFERENCE: usize = 4;
/// A label is compared with this many of the heaviest keys: more than any chart labels at once.
const MAX_COMPARED_KEYS: usize = 48;

/// The heaviest keys.
fn keys(report: &Report) -> impl Iterator<Item = &str> {
    report.keys.rows.iter().take(MAX_COMPARED_KEYS).flat_map(|row| [&row.key, &row.key_b]).filter_map(Option::as_deref)
}

/// A row's key in one topic; empty if it is null.
pub(super) fn in_topic(row: &KeyRow, side: Side) -> &str {
    side.select(None, row.key_b.as_deref()).or(row.key.as_deref()).unwrap_or_default()
}

/// The columns that the longest of the heaviest keys needs.
pub(super) fn widest(report: &Report) -> usize {
    keys(report).map(columns).max().unwrap_or(0)
}

/// One of a report's keys, shortened to `max_columns`. The empty key is `""`.
pub(super) fn fit(report: &Report, key: &str, max_columns: usize) -> String {
    match key {
        "" => "\"\"".into(),
        _ if columns(key) <= max_columns => key.into(),
        _ => distinct(key, keys(report).collect(), max_columns),
    }
}

/// Cuts the middle of a key. If that makes it look like other keys, shows the part in which they differ instead.
///
/// For example, `sales.eu@example.com` next to `sales.us@example.com` becomes `…es.eu…`.
fn distinct<'a>(key: &'a str, all_keys: Vec<&'a str>, max_columns: usize) -> String {
    let label = cut(key, max_columns);
    let mut lookalikes = all_keys;
    lookalikes.retain(|other| *other != key && cut(other, max_columns) == label);
    if lookalikes.is_empty() || max_columns < MIN_COLUMNS_FOR_DIFFERENCE {
        return label;
    }
    let difference = differing_range(key, &lookalikes);
    // Keep the whole end of the key if that fits, and otherwise end after the difference. Start as early as fits.
    for (end, ellipsis) in [(key.len(), ""), (difference.end, "…")] {
        for start in char_offsets(key).take_while(|offset| *offset <= difference.start) {
            let label = format!("…{}{ellipsis}", &key[start..end]);
            if columns(&label) <= max_columns {
                return label;
            }
        }
    }
    // Even the difference alone is too long. Shorten it in the same way, to fit between two ellipses.
    let common_suffix_len = key.len() - difference.end;
    let middle = |other: &'a str| &other[difference.start..other.len() - common_suffix_len];
    let short_middle = distinct(middle(key), lookalikes.into_iter().map(middle).collect(), max_columns - 2);
    format!("…{}…", short_middle.trim_matches('…'))
}

/// The bytes of `key` between the prefix and the suffix that it has in common with all `others`. These two do not overlap in any key.
fn differing_range(key: &str, others: &[&str]) -> Range<usize> {
    let ends_common_prefix = |offset: &usize| others.iter().all(|other| other.starts_with(&key[..*offset]));
    let start = char_offsets(key).take_while(ends_common_prefix).last().unwrap_or(0);
    let starts_common_suffix =
        |offset: &usize| *offset >= start && others.iter().all(|other| other[start..].ends_with(&key[*offset..]));
    let end = char_offsets(key).find(starts_common_suffix).unwrap_or(key.len());
    start..end
}

/// The byte offset of each character.
fn char_offsets(text: &str) -> impl Iterator<Item = usize> {
    text.char_indices().map(|(offset, _)| offset)
}

#[cfg(test)]
mod tests {
    use super::{columns, distinct};
    use alloc::{string::String, vec::Vec};

    fn labels(keys: &[&str], max_columns: usize) -> Vec<String> {
        keys.iter().map(|key| distinct(key, keys.into(), max_columns)).collect()
    }

    #[test]
    fn the_difference_stays_visible() {
        assert_eq!(labels(&["user:1001", "user:2001", "cache:home"], 8), ["…er:1001", "…er:2001", "cach…ome"]);
        assert_eq!(labels(&["tenant:{acme}:order:123", "tenant:{zeta}:order:123"], 9), ["…t:{acme…", "…t:{zeta…"]);
        assert_eq!(labels(&["sales.eu@example.com", "sales.us@example.com"], 7), ["…es.eu…", "…es.us…"]);
    }

    proptest::proptest! {
        #[test]
        fn labels_fit(keys in proptest::collection::vec("[aé東]{0,14}", 1..12), max_columns in 1..12_usize) {
            let keys: Vec<_> = keys.iter().map(String::as_str).collect();
            assert!(labels(&keys, max_columns).iter().all(|label| columns(label) <= max_columns));
        }
    }
}
