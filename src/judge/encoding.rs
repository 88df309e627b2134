//! How keys are serialized, judged by their bytes.

use alloc::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
    string::ToString,
    vec::Vec,
};

use core::ops::Range;

use crate::order::tree_of;
use serde::Serialize;

/// More distinct ids after a zero byte are taken for other binary data.
const MAX_SCHEMA_IDS: usize = 4;
/// The years 2001 to 2096, in milliseconds.
pub const TIMESTAMPS: Range<u64> = 1_000_000_000_000..4_000_000_000_000;
const LONG: usize = size_of::<i64>();

/// What the bytes of most of a topic's keys look like.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case", tag = "id", content = "schemas")]
pub enum Encoding {
    /// No sampled record has a key with any bytes.
    None,
    /// UTF-8 without control characters, except a final line ending.
    Text,
    /// Text in quotes or braces.
    Json,
    /// Eight binary bytes, as `LongSerializer` writes.
    Long,
    /// A Schema Registry header with one of these ids.
    Schema(Vec<u32>),
    /// Any other bytes, or a mix of encodings without a majority.
    Binary,
}

/// The encoding of one key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyEncoding {
    Text,
    Json,
    Long,
    Schema(u32),
    Binary,
}

/// Classifies the keys of one topic. Only all of them together tell a schema header from other bytes that start with zero.
pub struct Classifier {
    schemas: BTreeSet<u32>,
}

impl Classifier {
    pub fn new(keys: &[&[u8]]) -> Self {
        let mut by_id = BTreeMap::<u32, Vec<&[u8]>>::new();
        for (key, (id, _)) in keys.iter().filter_map(|key| Some((key, unframe(key)?))) {
            by_id.entry(id).or_default().push(key);
        }
        let has_few_ids = by_id.len() <= MAX_SCHEMA_IDS;
        let are_all_framed = by_id.values().map(Vec::len).sum::<usize>() == keys.len();
        by_id.retain(|_, keys| {
            let are_longs = keys.iter().all(|key| key.len() == LONG) && !keys.iter().all(|key| has_avro_payload(key));
            let are_timestamped =
                keys.iter().all(|key| is_join_store_key(key)) && !keys.iter().all(|key| has_avro_payload(&key[..LONG]));
            has_few_ids && !are_longs && !are_timestamped && (keys.len() > 1 || are_all_framed)
        });
        Self { schemas: tree_of(by_id.into_keys()) }
    }

    pub fn of(&self, key: &[u8]) -> KeyEncoding {
        match (key, unframe(key)) {
            ([b'"', .., b'"'] | [b'{', .., b'}'], _) if is_text(key) => KeyEncoding::Json,
            _ if is_text(key) => KeyEncoding::Text,
            (_, Some((id, _))) if self.schemas.contains(&id) => KeyEncoding::Schema(id),
            _ if key.len() == LONG => KeyEncoding::Long,
            _ => KeyEncoding::Binary,
        }
    }

    /// The encoding of more than half of the keys, and the number of others.
    pub fn majority(&self, keys: &[&[u8]]) -> (Encoding, u32) {
        let all: Vec<_> = keys.iter().map(|key| self.of(key)).collect();
        let count = |wanted| all.iter().filter(|encoding| **encoding == wanted).count();
        let framed = all.iter().filter(|encoding| matches!(encoding, KeyEncoding::Schema(_))).count();
        let counts = [
            (Encoding::Text, count(KeyEncoding::Text)),
            (Encoding::Json, count(KeyEncoding::Json)),
            (Encoding::Long, count(KeyEncoding::Long)),
            (Encoding::Schema(self.schemas.iter().copied().collect()), framed),
            (Encoding::Text, count(KeyEncoding::Text) + count(KeyEncoding::Json)),
        ];
        match counts.into_iter().find(|(_, count)| 2 * count > keys.len()) {
            Some((encoding, count)) => (encoding, (keys.len() - count) as u32),
            None if keys.is_empty() => (Encoding::None, 0),
            None => (Encoding::Binary, 0),
        }
    }
}

impl KeyEncoding {
    /// The key without its serialization, as far as its bytes show that.
    pub fn value(self, key: &[u8]) -> Cow<'_, [u8]> {
        match (self, key.try_into(), unframe(key)) {
            (Self::Long, Ok(long), _) => i64::from_be_bytes(long).to_string().into_bytes().into(),
            (Self::Schema(_), _, Some((_, payload))) => avro_string(payload).unwrap_or(unquoted(payload)).into(),
            _ => unquoted(key).into(),
        }
    }
}

fn is_text(key: &[u8]) -> bool {
    // A line ending that was left on a key does not make it binary.
    let line = key.strip_suffix(b"\n").unwrap_or(key);
    let line = line.strip_suffix(b"\r").unwrap_or(line);
    !line.is_empty() && str::from_utf8(line).is_ok_and(|text| !text.contains(char::is_control))
}

fn unquoted(key: &[u8]) -> &[u8] {
    if let [b'"', inner @ .., b'"'] = key { inner } else { key }
}

/// The schema id and the payload.
pub fn unframe(key: &[u8]) -> Option<(u32, &[u8])> {
    let (id, payload) = key.strip_prefix(&[0])?.split_first_chunk()?;
    Some((u32::from_be_bytes(*id), payload)).filter(|(id, _)| *id > 0 && !payload.is_empty())
}

/// A string of up to 63 bytes, whose zigzag length takes one byte.
fn avro_string(payload: &[u8]) -> Option<&[u8]> {
    let (length, text) = payload.split_first()?;
    (usize::from(*length) == 2 * text.len() && is_text(text)).then_some(text)
}

/// Whether the three bytes after a header are one Avro string or number, the number possibly in a union with null.
fn has_avro_payload(key: &[u8]) -> bool {
    unframe(key).is_some_and(|(_, payload)| {
        avro_string(payload).is_some() || matches!(payload, [2 | 0x80..=0xff, 0x80..=0xff, 1..0x80])
    })
}

/// Whether a key starts with a timestamp and a side, as in the changelog of an outer join of Kafka Streams.
fn is_join_store_key(key: &[u8]) -> bool {
    matches!(key.split_first_chunk(), Some((time, [0 | 1, _, ..])) if TIMESTAMPS.contains(&u64::from_be_bytes(*time)))
}

/// The first field name of a JSON object, in its quotes.
pub fn json_field(key: &[u8]) -> Option<&[u8]> {
    let name = key.strip_prefix(b"{")?.split(|byte| *byte == b':').next()?.trim_ascii();
    matches!(name, [b'"', .., b'"']).then_some(name)
}
