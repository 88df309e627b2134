//! Log lines with the Java client's `ConsumerRecord.toString()`, or the `repr` of kafka-python and aiokafka.
//!
//! The columns are key, partition, offset, timestamp, serialized key size and topic.

// Manual: Application logs | `ConsumerRecord(…)` of the Java client, kafka-python or aiokafka

use alloc::vec::Vec;

use super::{Schema, envelope::several_topics};
use crate::data::{
    model::{Dialect, Form, Row, Warning, WarningKind},
    text::{
        cells::{Cells, Empty},
        split_once,
        time::whole,
    },
};
use crate::key::encoded::hex;

const START: &[u8] = b"ConsumerRecord(topic";
const VALUE: &[u8] = b", value = ";

pub(crate) fn detect(text: &[u8], _: &[&[u8]]) -> Option<Dialect> {
    // A record of another tool may quote one in its value.
    let is_log = |line: &[u8]| {
        split_once(line, START).is_some_and(|(before, _)| !before.starts_with(b"{") && !before.ends_with(b"\""))
    };
    // Log lines count as banners elsewhere, and startup messages may come first.
    text.split(|byte| *byte == b'\n').any(is_log).then(|| Form::ConsumerRecord.into())
}

/// The records on a line, each from the `=` of its topic on: a batch listener logs a whole list.
pub(crate) fn records(line: &[u8]) -> impl Iterator<Item = &[u8]> {
    let mut rest = split_once(line, START).map(|(_, rest)| rest);
    core::iter::from_fn(move || {
        let text = rest?;
        let next = split_once(text, b"), ConsumerRecord(topic");
        rest = next.map(|(_, rest)| rest);
        Some(next.map_or(text, |(record, _)| record))
    })
}

/// Writes the fields of one of [`records`]; none if it is cut off.
pub(crate) fn split(record: &[u8], cells: &mut Cells) {
    let Some(record) = record.strip_prefix(b" = ") else { return split_python(record, cells) };
    // A header is printed as `RecordHeader(key = …`, without the comma.
    let Some((metadata, rest)) = split_once(record, b", key = ") else { return };
    let field = |name: &[u8]| {
        split_once(metadata, name).and_then(|(_, rest)| rest.split(|byte| *byte == b',').next()).unwrap_or_default()
    };
    let size = field(b"serialized key size = ");
    let sized =
        whole(size).and_then(|size| rest.split_at_checked(size as usize)).filter(|(_, rest)| rest.starts_with(VALUE));
    let Some((key, _)) = sized.or_else(|| split_once(rest, VALUE)) else { return };
    if key == b"null" && sized.is_none() {
        cells.push(b"", Empty::Null);
    } else {
        cells.push(key, Empty::Text);
    }
    let topic = metadata.split(|byte| *byte == b',').next().unwrap_or_default();
    for text in [field(b", partition = "), field(b", offset = "), field(b"Time = "), size, topic] {
        cells.push(text, Empty::Null);
    }
}

fn split_python(record: &[u8], cells: &mut Cells) {
    let field = |name: &[u8]| {
        split_once(record, name)
            .and_then(|(_, rest)| rest.split(|byte| b",)".contains(byte)).next())
            .unwrap_or_default()
    };
    let Some((_, rest)) = split_once(record, b", key=") else { return };
    match (python_literal(rest), split_once(rest, b", value=")) {
        (Some(key), _) => cells.push(&key, Empty::Text),
        (None, Some((b"None", _))) => cells.push(b"", Empty::Null),
        (None, Some((key, _))) => cells.push(key, Empty::Text),
        (None, None) => return,
    }
    for name in [", partition=", ", offset=", ", timestamp=", ", serialized_key_size=", "="] {
        cells.push(field(name.as_bytes()), Empty::Null);
    }
}

/// The content of the `b'…'` or `'…'` that a text starts with.
fn python_literal(text: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = text.strip_prefix(b"b").unwrap_or(text).iter().copied();
    let quote = bytes.next().filter(|byte| b"'\"".contains(byte))?;
    let mut content = Vec::new();
    loop {
        content.push(match bytes.next()? {
            byte if byte == quote => return Some(content),
            b'\\' => match bytes.next()? {
                b'n' => b'\n',
                b'r' => b'\r',
                b't' => b'\t',
                b'x' => hex(&[bytes.next()?, bytes.next()?]).ok()?.pop()?,
                other => other,
            },
            byte => byte,
        });
    }
}

pub(crate) fn schema(rows: &[Row]) -> Schema {
    let deserialized = rows.iter().find_map(|row| {
        let [Some(key), _, _, _, Some(size), _] = row.as_slice() else { return None };
        (whole(size.as_bytes())? != key.len() as u64 && !key.contains('\u{fffd}'))
            .then(|| Warning::new(WarningKind::Deserialized, key).confirmed_by("key", "1"))
    });
    let warnings = deserialized.into_iter().chain(several_topics(rows, 5)).collect();
    Schema { metadata: [Some(1), Some(2), Some(3)], warnings, ..Schema::default() }
}
