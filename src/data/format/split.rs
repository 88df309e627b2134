//! Lines taken apart without quotes: what terminals print beside tables and CSV.

// Manual: Redis | `KEYS`, `SCAN`; `--hotkeys` and other reports are [cluster output](cluster-output.md)
// Manual: Shell | `sort \| uniq -c`, a key and its count, a list on one line, with or without counts (`north 64, south 14`, a Python dictionary), `kafka-dump-log`

use super::{access_log, console, kcat};
use crate::{
    data::{
        model::{Dialect, Form},
        text::cells::{Cells, Empty},
    },
    redis::typed,
};

/// Writes the fields of a line; no field where it has not the form.
pub(crate) fn split(dialect: &Dialect, line: &[u8], cells: &mut Cells) {
    match dialect.form {
        Form::Spaces if dialect.is_access_log => access_log::split(line, cells),
        Form::Spaces => blanks(line, 1, cells),
        Form::Gaps => blanks(line, 2, cells),
        Form::CountFirst => {
            let line = line.trim_ascii_start();
            let digits = line.iter().take_while(|byte| byte.is_ascii_digit()).count();
            let (count, key) = line.split_at(digits);
            if let (false, Some(key)) = (count.is_empty(), key.strip_prefix(b" ").or(key.strip_prefix(b"\t"))) {
                push(count, cells);
                push(key, cells);
            }
        }
        Form::CountLast => {
            let line = line.trim_ascii();
            let at = line.iter().rposition(u8::is_ascii_whitespace).map_or(line.len(), |at| at + 1);
            let (key, count) = line.split_at(if at == line.len() { 0 } else { at });
            if key.is_empty() {
                push(count, cells);
            } else {
                push(key.trim_ascii_end(), cells);
                push(count, cells);
            }
        }
        Form::Record(separator) => console::split(line, separator.as_bytes(), dialect, cells),
        Form::Kcat => kcat::split(line, dialect.metadata, cells),
        Form::Replies => reply(line, cells),
        _ => push(line, cells),
    }
}

fn push(field: &[u8], cells: &mut Cells) {
    cells.push(field, Empty::Null);
}

fn blanks(line: &[u8], least: usize, cells: &mut Cells) {
    let is_blank = |byte: &u8| matches!(byte, b' ' | b'\t');
    let mut rest = line.trim_ascii();
    while !rest.is_empty() {
        let mut end = 0;
        let gap = loop {
            let Some(at) = rest.get(end..).unwrap_or_default().iter().position(is_blank) else {
                end = rest.len();
                break 0;
            };
            end += at;
            let gap = rest.get(end..).unwrap_or_default().iter().take_while(|byte| is_blank(byte)).count();
            if gap >= least || rest.get(end) == Some(&b'\t') {
                break gap;
            }
            end += gap;
        };
        push(rest.get(..end).unwrap_or_default(), cells);
        rest = rest.get(end + gap..).unwrap_or_default();
    }
}

/// A value of redis-cli without its number: `1) "user:1"`, `(integer) 5`, `(nil)`.
fn reply(line: &[u8], cells: &mut Cells) {
    let (_, value) = numbered(line);
    if value == b"(nil)" {
        return push(b"", cells);
    }
    if value.starts_with(b"\"") {
        let Some([text]) = typed::words(value).map_or_default(|words| <[_; 1]>::try_from(words).ok()) else {
            return;
        };
        return cells.push(&text, Empty::Text);
    }
    let value = value.strip_prefix(b"(integer) ").or(value.strip_prefix(b"(double) ")).unwrap_or(value);
    if !value.is_empty() && !value.starts_with(b"(") {
        push(value, cells);
    }
}

/// How many numbers stand in front of a value, and the value: `2) 1) "key:12"` has two.
pub(crate) fn numbered(line: &[u8]) -> (usize, &[u8]) {
    let (mut depth, mut rest) = (0, line.trim_ascii());
    loop {
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        match rest.get(digits..).and_then(|rest| rest.strip_prefix(b") ")) {
            Some(after) if digits > 0 => (depth, rest) = (depth + 1, after.trim_ascii_start()),
            _ => return (depth, rest),
        }
    }
}

/// Each item of a list, without its quotes and brackets.
pub(crate) fn items(line: &[u8], mut each: impl FnMut(&[u8])) {
    let mut rest = line.trim_ascii();
    for (open, close) in [(b"[", b"]"), (b"(", b")"), (b"{", b"}")] {
        rest = rest.strip_prefix(open).and_then(|inner| inner.strip_suffix(close)).unwrap_or(rest);
    }
    let separator = list_separator(rest);
    while !rest.trim_ascii_start().is_empty() {
        rest = rest.trim_ascii_start();
        let quote = rest.first().filter(|byte| matches!(byte, b'"' | b'\''));
        let quoted = quote.and_then(|quote| rest.iter().skip(1).position(|byte| byte == quote));
        let behind = quoted.map_or(0, |len| len + 2);
        let end = rest.iter().skip(behind).position(|byte| *byte == separator).map_or(rest.len(), |at| behind + at);
        let item = quoted.map_or(0..end, |len| 1..len + 1);
        let item = rest.get(item).unwrap_or_default();
        let item = if quoted.is_some() { item } else { item.trim_ascii() };
        if quoted.is_some() || !item.is_empty() {
            each(item);
        }
        rest = rest.get(end + 1..).unwrap_or_default();
    }
}

/// What stands between the items of this line.
pub(crate) fn list_separator(line: &[u8]) -> u8 {
    b",;\t".iter().copied().find(|separator| line.contains(separator)).unwrap_or(b' ')
}

/// The keys and counts of a list such as `north 64, south 14` or `{'north': 64, 'south': 14}`; `None` for an item without a count.
pub(crate) fn counted_items(line: &[u8]) -> impl Iterator<Item = Option<(&[u8], &[u8])>> {
    let line = line.trim_ascii();
    let line = [&b"Counter({"[..], b"{", b"["].iter().find_map(|open| line.strip_prefix(*open)).unwrap_or(line);
    let line = [&b"})"[..], b"}", b"]"].iter().find_map(|close| line.strip_suffix(*close)).unwrap_or(line);
    let (separator, mut quote) = (list_separator(line), None);
    let mut is_item_start = true;
    let ends_item = move |byte: &u8| {
        match quote {
            Some(open) if open == *byte => quote = None,
            None if is_item_start && matches!(byte, b'"' | b'\'') => quote = Some(*byte),
            _ => {}
        }
        let is_end = quote.is_none() && *byte == separator && separator != b' ';
        is_item_start = is_end || (is_item_start && *byte == b' ');
        is_end
    };
    line.split(ends_item).map(<[u8]>::trim_ascii).filter(|item| !item.is_empty()).map(counted_item)
}

/// The count follows a space or `=`, or a colon and a space or quote. `user:42` is a key.
fn counted_item(item: &[u8]) -> Option<(&[u8], &[u8])> {
    let digits = item.iter().rev().take_while(|byte| byte.is_ascii_digit() || **byte == b'.').count();
    let (key, count) = item.split_at(item.len() - digits);
    let is_separated = matches!(key, [.., b' ' | b'='] | [.., b'\'' | b'"', b':']);
    let key = key.trim_ascii_end();
    let key = key.strip_suffix(b":").or(key.strip_suffix(b"=")).unwrap_or(key).trim_ascii_end();
    let key = match key {
        [open @ (b'"' | b'\''), inner @ .., close] if open == close => inner,
        key => key,
    };
    (is_separated && !key.is_empty() && count.first().is_some_and(u8::is_ascii_digit)).then_some((key, count))
}
