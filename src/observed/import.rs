//! Classifies text as keys, records or the output of Kafka and Redis tools.
//!
//! Prefer [`input::classify`](crate::input::classify), which this module wraps and which distinguishes more kinds of input.

use alloc::string::String;

pub use crate::input::{HEAD_BYTES, MAX_BYTES};
use crate::input::{Input, Rows, classify};

/// The kind of content that [`read`] found in a text or file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Import {
    /// Output of a Kafka or Redis tool, client configuration or Redis commands. The string has `field=value` pairs to append to a
    /// [link](crate::scenario::link), after `v1:` or `&`.
    Fields(String),
    /// Text that is neither keys nor supported tool output, such as prose or a stack trace. The string is the [id of the
    /// message](crate::input::TextKind::message_id) that says so, such as `observed.unsupported.prose`.
    Unsupported(&'static str),
    /// Kafka records that name their topic; the string is that name. Parse the input with [`data`](crate::data).
    Records(String),
    /// Redis keys: they have hash tags, or redis-cli printed them. Parse the input with [`data`](crate::data).
    RedisKeys,
    /// Any other list or table of keys or records. Parse the input with [`data`](crate::data).
    Keys,
}

/// Classifies the bytes of a text or file, and converts tool output to link fields. It never fails, and ignores input beyond [`MAX_BYTES`].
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
