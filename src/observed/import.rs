//! Detects the output of Kafka and Redis tools and converts it to link fields. Independent of the scenario and the report.

use alloc::{format, string::String, vec::Vec};

use super::source::Source;

mod commands;
mod config;
mod labelled;
mod lists;
mod partitions;
mod redis;
mod table;
mod text;
mod topics;
mod unsupported;
#[cfg(all(feature = "reader", target_arch = "wasm32"))]
mod wasm;
mod wrapped;

/// [`read`] needs at most this many bytes to tell cluster output from keys.
pub const HEAD_BYTES: usize = 64 << 10;
/// [`read`] ignores input beyond this many bytes, and the answer says so.
pub const MAX_BYTES: usize = 32 << 20;

/// What a text turned out to be.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Import {
    /// Cluster output, as fields to append to a link.
    Fields(String),
    /// Output that has neither keys nor observations, as the id of the message that says so.
    Unsupported(&'static str),
    /// Logged records of the topic with this name, for the key reader.
    Records(String),
    /// Keys that look like those of Redis.
    RedisKeys,
    /// Anything else, for the key reader.
    Keys,
}

/// What the parsers found.
#[derive(Default)]
struct Output {
    sources: Vec<Source>,
    /// Other link fields, each with a leading `&`.
    fields: String,
}

impl Output {
    fn set(&mut self, field: &str, value: &[u8]) {
        self.fields.extend(["&", field, "=", &crate::percent::encode(value, b"")]);
    }
}

/// A terminal session can hold the output of several commands, so every parser of a system sees all lines.
type Parser = fn(&[&str], &mut Output);

const KAFKA: &[Parser] = &[
    config::read,
    topics::descriptions,
    lists::log_dirs,
    table::read,
    lists::offsets,
    labelled::read,
    lists::counts,
    topics::join_error,
];
const REDIS: &[Parser] =
    &[redis::layout, redis::masters, redis::key_scans, redis::replies, commands::monitor, commands::read];

/// Reads pasted text or a file.
///
/// ```
/// use copartition::observed::import::{Import, read};
///
/// let fields = "observed.add=source+offsets;end+orders+120,7";
/// assert_eq!(read(b"orders:0:120\norders:1:7\n"), Import::Fields(fields.into()));
/// assert_eq!(read(b"user:17:3\nuser:99:1\n"), Import::Keys);
/// ```
pub fn read(bytes: &[u8]) -> Import {
    let text = text::decode(bytes.get(..MAX_BYTES).unwrap_or(bytes));
    let lines = text::lines(&text);
    if unsupported::has_records(&lines) {
        return topics::of_records(&lines).map_or(Import::Keys, |topic| Import::Records(topic.into()));
    }
    let mut output = Output::default();
    for parsers in [KAFKA, REDIS] {
        if output.sources.is_empty() {
            for parse in parsers {
                parse(&lines, &mut output);
            }
        }
    }
    let Some(last) = output.sources.last_mut() else {
        let keys = if redis::is_key_list(&lines) { Import::RedisKeys } else { Import::Keys };
        return unsupported::kind(&lines).map_or(keys, Import::Unsupported);
    };
    if bytes.len() > MAX_BYTES {
        last.push("note", "limit", &[]);
    }
    Import::Fields(format!("observed.add={}{}", Source::write(&output.sources), output.fields))
}
