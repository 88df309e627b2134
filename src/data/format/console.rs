//! The console consumer and `kcat -K`: labelled metadata, headers, key and value, with one separator and no quoting.
//!
//! The field order is that of Kafka's `DefaultMessageFormatter`.

// Manual: Console consumer | `print.key=true` with partition, offset, timestamp, headers or a JSON value; also `kcat -K` with JSON values

use alloc::{string::ToString, vec::Vec};

use super::{Schema, values::length};
use crate::data::{
    model::{Dialect, Form, Row, Separator, Warning, WarningKind, values},
    text::{
        cells::{Cells, Empty},
        find, split_once,
    },
};

const LABELS: [&str; 7] =
    ["CreateTime:", "LogAppendTime:", "NoTimestampType:", "Partition:", "Offset:", "Delivery:", "Epoch:"];

/// The metadata field at the start of a text, and what follows it.
fn labelled(text: &[u8]) -> Option<(&[u8], &[u8])> {
    let rest = text.strip_prefix(b"NO_TIMESTAMP").or_else(|| {
        let value = LABELS.iter().find_map(|label| text.strip_prefix(label.as_bytes()))?;
        let digits = value.iter().take_while(|byte| byte.is_ascii_digit()).count();
        value.strip_prefix(b"NOT_PRESENT").or(value.strip_prefix(b"-1")).or(value.get(digits..).filter(|_| digits > 0))
    })?;
    Some(text.split_at(text.len() - rest.len()))
}

/// The same without the separator that must follow. A terminal may have turned a tab into several spaces.
fn next_metadata<'a>(text: &'a [u8], separator: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    let (field, rest) = labelled(text)?;
    let rest = rest.strip_prefix(separator)?;
    Some((field, if separator == b" " { rest.trim_ascii_start() } else { rest }))
}

/// Splits the key from the value. Any separator but a tab may also occur in a key or in JSON: `user:1:{"n":1}`.
fn key_and_value<'a>(text: &'a [u8], separator: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    let at = |end: usize| Some((text.get(..end)?, text.get(end..)?.strip_prefix(separator)?));
    match separator {
        b"\t" => split_once(text, separator),
        _ if text.starts_with(b"{\"") => at(length(text)?),
        _ => {
            let start = value(text).or(text.strip_suffix(b"null").map(<[u8]>::len));
            let (key, value) = start
                .and_then(|start| at(start.checked_sub(separator.len())?))
                .or_else(|| split_once(text, separator))?;
            Some((if separator == b" " { key.trim_ascii_end() } else { key }, value))
        }
    }
}

/// Writes the fields of a line, as far as it fits.
pub(crate) fn split(line: &[u8], separator: &[u8], dialect: &Dialect, cells: &mut Cells) {
    let mut rest = line;
    for place in 0..dialect.metadata + usize::from(dialect.has_headers) {
        let next = if place < dialect.metadata { next_metadata(rest, separator) } else { split_once(rest, separator) };
        let Some((field, after)) = next else { return };
        cells.push(field, Empty::Null);
        rest = after;
    }
    let pair = if dialect.has_value { key_and_value(rest, separator) } else { None };
    let key = pair.map_or(rest, |(key, _)| key);
    // The console consumer prints a null key as `null`, so its empty field is the empty key. kcat's is null.
    cells.push(key, if dialect.prints_null && key != b"null" { Empty::Text } else { Empty::Null });
    if let Some((_, value)) = pair {
        cells.push(value, Empty::Null);
    }
}

/// The dialect of lines with this separator.
pub(crate) fn dialect(separator: Separator, lines: &[&[u8]]) -> Dialect {
    let mark = separator.as_bytes();
    let (mut rests, mut metadata) = (lines.to_vec(), 0);
    while metadata < LABELS.len() {
        let next: Vec<&[u8]> = rests.iter().filter_map(|rest| Some(next_metadata(rest, mark)?.1)).collect();
        // Lines without the first label continue a multi-line value.
        if next.is_empty() || metadata > 0 && next.len() < rests.len() {
            break;
        }
        (rests, metadata) = (next, metadata + 1);
    }
    let starts_with_headers = |rest: &&[u8]| {
        split_once(rest, b"\t")
            .is_some_and(|(first, rest)| first.contains(&b':') && !first.starts_with(b"{") && rest.contains(&b'\t'))
    };
    let has_headers = rests.iter().any(|rest| rest.starts_with(b"NO_HEADERS"))
        || !rests.is_empty() && rests.iter().all(starts_with_headers);
    if has_headers {
        rests = rests.iter().filter_map(|rest| Some(split_once(rest, mark)?.1)).collect();
    }
    let pairs = rests.iter().filter(|rest| key_and_value(rest, mark).is_some()).count();
    let has_value = if metadata > 0 { pairs == rests.len() } else { pairs > 0 };
    let has_null = |rest: &&[u8]| key_and_value(rest, mark).is_some_and(|(key, _)| key == b"null");
    let prints_null = metadata > 0 || rests.iter().any(has_null);
    Dialect { metadata, has_headers, has_value, prints_null, ..Form::Record(separator).into() }
}

/// The punctuation that follows the first label on every line.
fn separator_after_label(lines: &[&[u8]]) -> Option<Separator> {
    let rests: Vec<&[u8]> = lines.iter().filter_map(|line| Some(labelled(line)?.1)).collect();
    if labelled(lines.first()?).is_none() && 2 * rests.len() <= lines.len() {
        return None;
    }
    let first = rests.first()?;
    let is_shared = |(at, byte): &(usize, &u8)| {
        b"\t ,;:|-=>#~".contains(byte) && rests.iter().all(|rest| rest.get(*at) == Some(byte))
    };
    let mark = first.get(..first.iter().enumerate().take_while(is_shared).count())?;
    Separator::new(if mark.starts_with(b"\t") || mark.trim_ascii().is_empty() { mark.get(..1)? } else { mark })
}

fn has_summary(text: &[u8]) -> bool {
    find(text, "Processed a total of ").is_some()
}

pub(crate) fn detect(text: &[u8], lines: &[&[u8]]) -> Option<Dialect> {
    if let Some(separator) = separator_after_label(lines) {
        // `Offset:1:a` is as likely one key.
        let joins_keys = matches!(separator.as_bytes(), b":" | b"-") && !has_summary(text);
        return Some(dialect(separator, lines)).filter(|found| !joins_keys || found.metadata > 1);
    }
    lines.first().filter(|line| line.contains(&b'\t'))?;
    let dialect = dialect(Separator::new(b"\t")?, lines);
    let values: Vec<&[u8]> = lines
        .iter()
        .filter_map(|line| line.splitn(2 + usize::from(dialect.has_headers), |byte| *byte == b'\t').skip(1).last())
        .collect();
    let is_json = |value: &&[u8]| {
        matches!(
            value.trim_ascii_end(),
            [b'{', .., b'}'] | [b'[', .., b']'] | [b'S', b't', b'r', b'u', b'c', b't', b'{', ..]
        )
    };
    let has_json = values.iter().any(is_json)
        && values.iter().all(|value| is_json(value) || matches!(*value, b"null" | b"NULL" | b""));
    let is_console = has_json || lines.iter().any(|line| line.starts_with(b"NO_HEADERS\t")) || has_summary(text);
    (is_console && 2 * values.len() > lines.len()).then_some(dialect)
}

/// `None` for a key and a number, such as `bogor -> 12`, which is a generic table.
pub(crate) fn schema(text: &[u8], dialect: &Dialect, rows: &[Row]) -> Option<Schema> {
    let key = dialect.metadata + usize::from(dialect.has_headers);
    let is_console = key > 0 || has_summary(text);
    if !is_console && values(rows, 1).all(|value| value.starts_with(|char: char| char.is_ascii_digit())) {
        return None;
    }
    // Without print.key=true the last field is the value. Keys rarely have more than three members.
    let document = values(rows, key).next().filter(|text| !dialect.has_value && text.matches("\":").count() > 3);
    let warning =
        document.map(|text| Warning::new(WarningKind::MaybeValue, text).confirmed_by("key", &(key + 1).to_string()));
    // Small numbers before small objects may be `kcat -f '%p\t%k\n'` on JSON keys.
    let has_tabs = matches!(dialect.form, Form::Record(separator) if separator.as_bytes() == b"\t");
    let is_swapped = !is_console && has_tabs && rows.iter().all(|row| matches!(row.as_slice(), [Some(key), Some(value)] if key.parse::<u8>().is_ok() && value.matches(',').count() < 2));
    let warning = warning.or_else(|| {
        is_swapped.then(|| Warning::new(WarningKind::KeyColumn, "1").or("key", "2").confirmed_by("key", "1"))
    });
    let is_blank =
        |line: &[u8]| matches!(dialect.form, Form::Record(separator) if line.starts_with(separator.as_bytes()));
    let has_blanks = key == 0 && !dialect.prints_null && text.split(|byte| *byte == b'\n').any(is_blank);
    let blanks = has_blanks.then(|| Warning::new(WarningKind::BlankKeys, ""));
    Some(Schema {
        tool: is_console.then_some("console-consumer"),
        key: key as u32,
        warnings: warning.into_iter().chain(blanks).collect(),
        ..Schema::default()
    })
}

/// Where the JSON object or array begins that this line ends with, unless the line is nothing else. `cart:{1}` has none.
pub(crate) fn value(line: &[u8]) -> Option<usize> {
    let line = line.trim_ascii_end();
    let open = match line.last()? {
        b'}' => b'{',
        b']' => b'[',
        _ => return None,
    };
    let begins = |at: &usize| {
        let inner = line.get(at + 1..).unwrap_or_default().trim_ascii_start();
        *at > 0 && line.get(*at) == Some(&open) && matches!(inner.first(), Some(b'"' | b'{' | b'}' | b']' | b'['))
    };
    (0..line.len()).find(begins)
}
