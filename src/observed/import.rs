//! The earlier interface of [`input::classify`](crate::input::classify), which tells more kinds of input apart.

use alloc::string::String;

pub use crate::input::{HEAD_BYTES, MAX_BYTES};
use crate::input::{Input, Rows, classify};

/// The classification of pasted text or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Import {
    /// Cluster output, client configuration or Redis commands, as fields to append to a link.
    Fields(String),
    /// Text that has neither keys nor observations, as the id of the message that says so.
    Unsupported(&'static str),
    /// Logged records of the topic with this name, for the key reader.
    Records(String),
    /// Keys that look like those of Redis.
    RedisKeys,
    /// Other keys or records, for the key reader.
    Keys,
}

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
    match classify(bytes) {
        Input::ClusterOutput(fields) | Input::Configuration(fields) | Input::RedisCommand(fields) => {
            Import::Fields(fields)
        }
        Input::Unrecognised(text) => Import::Unsupported(text.kind.message_id()),
        Input::Records(Rows { topic: Some(topic), .. }) => Import::Records(topic),
        Input::Keys(Rows { is_redis: true, extracted: None, .. }) => Import::RedisKeys,
        Input::Keys(_) | Input::Records(_) => Import::Keys,
    }
}
