//! The types that all stages share. Imports nothing else from `data`.

pub(crate) mod diagnostic;
mod encoding;
mod form;
pub(crate) mod names;
mod options;
mod schema;
mod warning;

pub use diagnostic::{Code, Note};
pub use encoding::Encoding;
pub use form::{Form, Separator};
pub use options::{Options, UnknownColumn};
pub use schema::{Choice, Column, Doubt, Shape, Sight};
pub(crate) use schema::{Dialect, JsonPath, KeyCoding, Mark, Row, Style, values};
pub use warning::{Setting, Warning, WarningKind};

/// The number of leading bytes that normally decide the format.
pub const HEAD: usize = 1 << 18;

/// The most bytes that sniffing reads. It goes past [`HEAD`] only when the first row does.
pub const SNIFF_LIMIT: usize = ROW_LIMIT + HEAD;

/// The maximum size of a row in bytes: 1 MiB, about Kafka's default message size limit.
pub const ROW_LIMIT: usize = 1 << 20;

/// The maximum size in bytes of a quoted row that spans several lines. Beyond it, a quote is treated as unclosed.
pub const SPAN_LIMIT: usize = 1 << 16;
