//! Lines, words and numbers of terminal output.

use alloc::vec::Vec;

use crate::observed::source::MAX_VALUE;

pub fn words(line: &str) -> Vec<&str> {
    line.split_ascii_whitespace().collect()
}

/// Replaces `cells[first..=last]`, which are slices of `line`, with the text that they span.
pub fn merge<'a>(line: &'a str, cells: &mut Vec<&'a str>, first: usize, last: usize) {
    let start = |cell: &str| cell.as_ptr().addr() - line.as_ptr().addr();
    cells[first] = &line[start(cells[first])..start(cells[last]) + cells[last].len()];
    cells.drain(first + 1..=last);
}

/// Keeps `2 GB` and `[0 1 2]` together. The words are slices of `line`.
pub fn join_values<'a>(line: &'a str, words: &[&'a str]) -> Vec<&'a str> {
    let mut cells: Vec<&str> = Vec::new();
    for word in words {
        let (last, count) = (cells.last().copied().unwrap_or(""), cells.len());
        cells.push(word);
        let is_unit = || {
            is_one_of(word, &["k", "m", "b", "kb", "mb", "gb", "tb", "kib", "mib", "gib", "tib", "million", "billion"])
                && scaled(&[last, "k"].concat(), 1).is_some()
        };
        if (last.starts_with('[') && !last.ends_with(']')) || is_unit() {
            merge(line, &mut cells, count - 1, count);
        }
    }
    cells
}

pub fn first_word(line: &str) -> &str {
    line.split_ascii_whitespace().next().unwrap_or("")
}

/// Whether a word is in a list, ignoring ASCII case.
pub fn is_one_of(word: &str, list: &[&str]) -> bool {
    list.iter().any(|known| known.eq_ignore_ascii_case(word))
}

pub fn split<'a>(text: &'a str, marker: &str) -> Option<(&'a str, &'a str)> {
    // `contains` rejects a line much faster than `split_once`.
    if text.contains(marker) { text.split_once(marker) } else { None }
}

pub fn after<'a>(text: &'a str, marker: &str) -> Option<&'a str> {
    Some(split(text, marker)?.1.trim_start())
}

pub fn has(text: &str, marker: &str) -> bool {
    split(text, marker).is_some()
}

/// Whether a line has one of the markers, which are separated by `|`.
pub fn mentions(lines: &[&str], markers: &str) -> bool {
    markers.split('|').any(|marker| lines.iter().any(|line| has(line, marker)))
}

/// A whole number, with or without thousands separators.
pub fn number(text: &str) -> Option<u64> {
    let mut value = 0_u64;
    for (index, group) in text.trim().trim_end_matches(".0").split([',', '.', ' ', '_']).enumerate() {
        if index > 0 && group.len() != 3 || group.starts_with('+') {
            return None;
        }
        value = value.checked_mul(1000)?.checked_add(group.parse().ok()?)?;
    }
    (value <= MAX_VALUE).then_some(value)
}

/// The digits that a text starts with.
pub fn leading_number(text: &str) -> Option<u64> {
    number(&text[..text.bytes().take_while(u8::is_ascii_digit).count()])
}

/// A number that may have a unit, such as `406.40K`, `1.2e+06` or `1.2 GiB`; `base` is what K stands for.
pub fn scaled(text: &str, base: u64) -> Option<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = text[digits.len()..].to_ascii_uppercase();
    let prefix = match unit.as_str() {
        "MILLION" => "M",
        "BILLION" => "G",
        unit => unit.trim_end_matches(['B', 'I']),
    };
    let power = ["", "K", "M", "G", "T"].iter().position(|known| *known == prefix)?;
    let (digits, scale) = match digits.split_once(['e', 'E']) {
        Some((digits, exponent)) if power == 0 => (digits, 10_u64.checked_pow(exponent.parse().ok()?)?),
        _ if power == 0 => return number(digits),
        _ => (digits, base.pow(power as u32)),
    };
    let (whole, fraction) = digits.trim().split_once('.').unwrap_or((digits, "0"));
    let divisor = 10_u64.checked_pow(fraction.len() as u32)?;
    let fraction = u64::try_from(u128::from(number(fraction)?) * u128::from(scale) / u128::from(divisor)).ok()?;
    number(whole)?.checked_mul(scale)?.checked_add(fraction).filter(|value| *value <= MAX_VALUE)
}

pub fn unquoted(text: &str) -> &str {
    text.trim_matches([' ', '\t', '"', '\'', '`', ',', ';', '*'])
}

pub fn is_topic(name: &str) -> bool {
    (1..=249).contains(&name.len())
        && name.bytes().any(|byte| byte.is_ascii_alphanumeric())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

/// `orders-3` as topic and partition.
pub fn topic_partition(text: &str) -> Option<(&str, u64)> {
    let (topic, partition) = text.rsplit_once('-')?;
    is_topic(topic).then_some((topic, number(partition)?))
}

/// A shell prompt, comment, log line, table border, row of column types or total: expected around output, and not data.
pub fn is_banner(line: &str) -> bool {
    let line = line.trim();
    let first = first_word(line.trim_start_matches(['|', '*'])).split([':', ',', '*']).next().unwrap_or("");
    !line.chars().any(char::is_alphanumeric)
        || line.starts_with(['$', '#', '%', '(', '['])
        || line.ends_with(['$', '#'])
        || is_one_of(first, &["note", "warning", "warn", "total", "sum", "slf4j", "defaulted"])
        || is_one_of(first, &["int16", "int32", "int64", "varchar", "i16", "i32", "i64", "u32", "str"])
        || mentions(&[line], " --|$ |rpk |dtype: ")
}

/// Whether a line marks rows that were left out.
pub fn is_ellipsis(line: &str) -> bool {
    matches!(line.trim().trim_matches(['[', ']', '(', ')']), "..." | "…" | "....")
}
