//! A topic's sampled records, and how their keys are serialized.

use alloc::{rc::Rc, string::ToString, vec::Vec};

use serde::Serialize;

use crate::{
    hash::hex_digit,
    judge::encoding::Encoding,
    key::Format,
    report::evidence::compared_keys,
    scenario::{Seen, Sighting, Table, Weight},
};

/// The sampled records of one topic.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Sample {
    /// The number of records.
    pub records: u32,
    /// How many of them have a null key.
    pub null_keys: u32,
    /// How many of them have an empty key.
    pub empty_keys: u32,
    /// The number of keys that are in several partitions.
    pub scattered_keys: u32,
    /// What the keys look like.
    pub encoding: Encoding,
    /// The number of keys that look different.
    pub exceptions: u32,
    /// The format that serializes the keys of `seen` to their bytes.
    #[serde(skip)]
    pub(super) format: Format,
    #[serde(skip)]
    pub(super) seen: Rc<Seen>,
    /// The part of `seen` that shows the load.
    #[serde(skip)]
    pub(super) newest: Rc<Seen>,
    #[serde(skip)]
    pub(super) log: super::LogFacts,
}

impl Sample {
    pub(super) fn new(records: &Seen, newest: &Seen) -> Self {
        let keys = compared_keys(records, false);
        let entries: Vec<_> = records.iter().collect();
        let count = |test: fn(&&Sighting) -> bool| entries.iter().filter(test).map(|entry| entry.records).sum::<u32>();
        let empty_keys = count(|entry| entry.key.is_some_and(<[u8]>::is_empty));
        let format = match keys.encoding {
            Encoding::None | Encoding::Text | Encoding::Json => Format::Text,
            Encoding::Long if keys.mixed.is_none() => Format::Long,
            _ => Format::Hex,
        };
        let displayed = |records: &Seen| {
            if format == Format::Text {
                return Rc::new(records.clone());
            }
            // Among longs, any other key is only counted.
            let entries = || {
                records
                    .iter()
                    .filter(|entry| format != Format::Long || entry.key.is_none_or(|key| key.len() == size_of::<i64>()))
            };
            let texts: Vec<_> = entries().map(|entry| entry.key.map(|key| as_text(key, format))).collect();
            Rc::new(Seen::of(entries().zip(&texts).map(|(entry, key)| Sighting { key: key.as_deref(), ..entry })))
        };
        let seen = displayed(records);
        Self {
            records: count(|_| true),
            null_keys: count(|entry| entry.key.is_none()),
            empty_keys,
            scattered_keys: keys.split,
            encoding: keys.encoding,
            exceptions: keys.exceptions,
            format,
            newest: if newest == records { Rc::clone(&seen) } else { displayed(newest) },
            seen,
            log: super::LogFacts::default(),
        }
    }
}

/// The distinct keys, weighted by their sampled records.
pub(super) fn keys(seen: &Seen) -> Table {
    let mut keys = Table::new([""]);
    for entry in seen.iter() {
        keys.push([entry.key], Weight::whole(entry.records.into()));
    }
    keys.distinct()
}

pub(super) fn as_text(key: &[u8], format: Format) -> Vec<u8> {
    match (format, key.try_into()) {
        (Format::Long, Ok(long)) => i64::from_be_bytes(long).to_string().into_bytes(),
        (Format::Hex, _) => key.iter().flat_map(|byte| [hex_digit(byte >> 4), hex_digit(byte & 15)]).collect(),
        _ => key.into(),
    }
}
