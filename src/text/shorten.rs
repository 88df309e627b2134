//! Shortens text with an ellipsis.

use alloc::{
    format,
    string::{String, ToString},
};

/// The width of a text in monospace columns.
pub fn columns(text: &str) -> usize {
    text.chars().map(width).sum()
}

/// Shortens a text to `max_columns` by replacing its middle with `…`. Both ends stay, so `user-00017` and `user-00018` still differ.
pub fn cut(text: &str, max_columns: usize) -> String {
    if columns(text) <= max_columns {
        return text.to_string();
    }
    let available = max_columns.saturating_sub(1);
    let tail_columns = available / 2;
    let (mut remaining, mut used) = (columns(text), 0);
    let (mut head_end, mut tail_start) = (0, text.len());
    for (offset, character) in text.char_indices() {
        if remaining <= tail_columns {
            tail_start = tail_start.min(offset);
        }
        remaining -= width(character);
        used += width(character);
        if used <= available - tail_columns {
            head_end = offset + character.len_utf8();
        }
    }
    format!("{}…{}", text.get(..head_end).unwrap_or_default(), text.get(tail_start..).unwrap_or_default())
}

/// Shortens a text to `max_units` UTF-16 code units, as browsers count length, by replacing its end with `…`. No character is split.
pub fn truncate(text: &str, max_units: usize) -> String {
    if text.encode_utf16().count() <= max_units {
        return text.to_string();
    }
    let mut units = 0;
    let fits = |character: &char| {
        units += character.len_utf16();
        units < max_units
    };
    text.chars().take_while(fits).chain(['…']).collect()
}

/// The end of the longest beginning of a text that has at most `max_columns`.
pub(super) fn head_end(text: &str, max_columns: usize) -> usize {
    let mut used = 0;
    let overflows = |character: char| {
        used += columns(character.encode_utf8(&mut [0; 4]));
        used > max_columns
    };
    text.find(overflows).unwrap_or(text.len())
}

/// The start of the longest end of a text that has at most `max_columns`.
pub(super) fn tail_start(text: &str, max_columns: usize) -> usize {
    let mut used = 0;
    let fits = |character: char| {
        used += columns(character.encode_utf8(&mut [0; 4]));
        used <= max_columns
    };
    text.trim_end_matches(fits).len()
}

/// East Asian characters and emoji take two columns. To be safe, so does everything else from U+2E80 up.
const fn width(character: char) -> usize {
    if matches!(character, '\u{1100}'..='\u{115f}' | '\u{2e80}'..) { 2 } else { 1 }
}

#[cfg(test)]
mod tests {
    use super::truncate;

    #[test]
    fn truncation_splits_no_character() {
        assert_eq!(truncate("abcd", 4), "abcd");
        assert_eq!(truncate("abcde", 4), "abc…");
        assert_eq!(truncate("ab😀de", 4), "ab…");
    }
}
