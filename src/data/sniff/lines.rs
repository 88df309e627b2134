//! What the first lines of a file say of its form, each by itself.

use alloc::{collections::BTreeSet, vec::Vec};

use crate::data::{
    format::{
        console::value,
        grid::{has_bars, is_plain, is_rule, titles},
        named::{fields, is_mark},
        split::{counted_items, list_separator},
        values::length,
    },
    model::{Separator, names::Meaning},
    text::cells::Cells,
};

/// What stands between keys and JSON values, or between a key and a number where it is more than a character.
pub(super) fn record(lines: &[&[u8]]) -> Option<Separator> {
    let is_mark =
        |byte: &u8| !byte.is_ascii_alphanumeric() && !matches!(byte, b'"' | b'\'' | b')' | b']' | b'}' | 0x80..);
    let before = |line: &[u8], at: usize| {
        let key = line.get(..at).unwrap_or_default();
        let marks = key.iter().rev().take_while(|byte| is_mark(byte)).count();
        key.get(key.len() - marks..).unwrap_or_default().to_vec()
    };
    let json = lines.iter().filter_map(|line| {
        // A JSON key ends at its closing brace.
        let key = if line.starts_with(b"{\"") { length(line)? } else { 0 };
        Some(before(line, key + value(line.get(key..)?)?))
    });
    let mut marks: Vec<Vec<u8>> = json.collect();
    if marks.is_empty() {
        let number = |line: &&[u8]| {
            let digits = line.iter().rev().take_while(|byte| byte.is_ascii_digit()).count();
            let mark = before(line, line.len() - digits);
            (digits > 0 && mark.len() > 1 && mark.ends_with(b" ") && mark.iter().any(|byte| *byte != b' '))
                .then_some(mark)
        };
        // With a header or a third column, `, ` separates the fields of a table.
        let fields = |line: &[u8]| line.windows(2).filter(|pair| pair == b", ").count() + 1;
        let is_table = lines.iter().all(|line| fields(line) > 1 + usize::from(number(&lines[0]).is_some()));
        marks = lines.iter().filter(|_| !is_table).filter_map(number).collect();
    }
    // A key may end with a mark too; what all have in common is the separator.
    let first = marks.first()?;
    let common =
        |len: &usize| marks.iter().all(|mark| mark.ends_with(first.get(first.len() - len..).unwrap_or_default()));
    let len = (1..=first.len()).rev().find(common)?;
    let separator = Separator::new(first.get(first.len() - len..)?)?;
    let tombstones = lines
        .iter()
        .filter_map(|line| line.strip_suffix(b"null"))
        .filter(|key| key.ends_with(separator.as_bytes()))
        .count();
    (10 * (marks.len() + tombstones) >= 9 * lines.len() && separator.as_bytes() != b"\t").then_some(separator)
}

/// Whether fields say their names: each on its line under the number of a row, or several in a line with a key among them.
pub(super) fn is_named(lines: &[&[u8]]) -> bool {
    let has_key = |line: &&&[u8]| {
        let (mut count, mut has_key) = (0, false);
        fields(line, |name, _| {
            count += 1;
            has_key |= core::str::from_utf8(name).is_ok_and(|name| Meaning::of(name) == Meaning::Key);
        });
        has_key && count > 1
    };
    // Under a CSV header, such text is the content of a cell.
    let has_header =
        lines.first().is_some_and(|line| !has_key(&line) && line.iter().any(|byte| b",;\t".contains(byte)));
    lines.iter().any(|line| is_mark(line))
        || !has_header && lines.iter().filter(has_key).count() * 10 >= lines.len() * 9
}

/// Whether these lines are a table with a frame, or with a line of dashes under its names.
pub(super) fn is_grid(lines: &[&[u8]]) -> bool {
    let is_row = |line: &&[u8]| !is_rule(line.trim_ascii()) && has_bars(line);
    let rules = || lines.iter().filter(|line| is_rule(line.trim_ascii()));
    let is_titled = |line: &&[u8]| titles(line.trim_ascii(), &mut Cells::default());
    if lines.iter().any(is_row) {
        return rules().next().is_some() || lines.iter().any(is_titled);
    }
    // Names, dashes of the same width, values.
    let under = |pair: &[&[u8]]| match pair {
        [names, rule] => {
            is_plain(rule)
                && is_rule(rule)
                && !is_rule(names)
                && rule.trim_ascii().len() >= names.trim_ascii().len().max(2)
        }
        _ => false,
    };
    lines.windows(2).any(under) && rules().count() == 1
}

/// Whether these lines are a list in one line, or one whose lines end in commas.
pub(super) fn is_list(lines: &[&[u8]]) -> bool {
    let Some((last, rest)) = lines.split_last() else { return false };
    if !rest.is_empty() {
        let item = |line: &[u8]| line.split(|byte| *byte == b',').nth(2).is_none();
        return rest.iter().all(|line| line.trim_ascii().ends_with(b",") && item(line))
            && item(last)
            && !last.contains(&b'\t');
    }
    let separator = list_separator(last);
    let mut items: Vec<&[u8]> = last.split(|byte| *byte == separator).map(<[u8]>::trim_ascii).collect();
    items.retain(|item| !item.is_empty());
    let is_number = |item: &&[u8]| item.iter().all(u8::is_ascii_digit);
    let has_digit = |item: &&[u8]| item.iter().any(u8::is_ascii_digit);
    let known =
        |item: &&[u8]| !has_digit(item) && core::str::from_utf8(item).is_ok_and(|item| Meaning::of(item).is_known());
    let spaced = separator == b',' && last.windows(2).any(|pair| pair == b", ") && !items.iter().any(is_number);
    match separator {
        b' ' => items.len() > 2 && items.iter().all(has_digit) && !items.iter().any(is_number),
        _ => (items.len() > 2 || (items.len() == 2 && spaced)) && !items.iter().any(known),
    }
}

/// Whether these lines are a list of different keys with their counts: on one line, or in braces with a comma after each line.
pub(super) fn has_counted_items(lines: &[&[u8]]) -> bool {
    let is_dictionary = || {
        let is_continued = |line: &&[u8]| matches!(line.trim_ascii_end().last(), Some(b',' | b'{' | b'}' | b')'));
        let is_open = |first: &&[u8]| first.trim_ascii().starts_with(b"{") && !first.contains(&b'}');
        lines.first().is_some_and(is_open) && lines.iter().rev().skip(2).all(is_continued)
    };
    if lines.len() > 1 && !is_dictionary() {
        return false;
    }
    let items: Option<Vec<_>> = lines.iter().flat_map(|line| counted_items(line)).collect();
    let keys: BTreeSet<&[u8]> = items.iter().flatten().map(|(key, _)| *key).collect();
    // `partition 3, offset 17` describes a record.
    let is_field = |key: &&[u8]| str::from_utf8(key).is_ok_and(|name| Meaning::of(name) == Meaning::Other);
    items.is_some_and(|items| items.len() > 1 && keys.len() == items.len()) && !keys.iter().any(is_field)
}
