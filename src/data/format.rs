//! One parser per format, and the detection of tool output, whose schema is fixed.
//!
//! For Kafka records as JSON or CSV with named fields, extend `src/data/format/envelope.rs`. For a new line format, follow
//! `src/data/format/consumer_record.rs`:
//!
//! 1. Add a `Form` variant in `src/data/model/form.rs` and a `data.form.ID` message.
//! 2. Write its detector, parser and schema in one file in `src/data/format`.
//! 3. Register them in `TOOL_FORMATS` and `schema` in `src/data/format.rs`, in `src/data/format/reader.rs`, and in
//!    `src/data/sniff/tool.rs`.
//! 4. Test it with real output of the tool in `tests/native/data/formats.rs`, and give it a `// Manual:` comment, which becomes
//!    its row in `docs/files.md`.

pub(crate) mod access_log;
pub(crate) mod changes;
pub(crate) mod console;
mod consumer_record;
pub(crate) mod delimited;
pub(crate) mod envelope;
mod events;
pub(crate) mod grid;
mod json;
pub(crate) mod kcat;
pub(crate) mod multiline;
pub(crate) mod named;
pub(crate) mod nested;
pub(crate) mod reader;
pub(crate) mod split;
pub(crate) mod values;

use alloc::{string::String, vec::Vec};

use super::model::{Dialect, Form, KeyCoding, Row, Warning};

/// Recognises a format from the start of the input and its first lines that are not banners.
type Detector = fn(&[u8], &[&[u8]]) -> Option<Dialect>;

/// The line formats of tools, most specific first.
pub(crate) const TOOL_FORMATS: [Detector; 5] =
    [events::detect, consumer_record::detect, kcat::detect, console::detect, access_log::detect];

/// The column roles that a tool's format defines.
#[derive(Default)]
pub(crate) struct Schema {
    /// The tool, if the layout identifies one.
    pub(crate) tool: Option<&'static str>,
    pub(crate) key: u32,
    /// The partition, offset and timestamp columns, if their positions define them rather than their names.
    pub(crate) metadata: [Option<u32>; 3],
    pub(crate) coding: KeyCoding,
    pub(crate) warnings: Vec<Warning>,
}

/// The fixed schema of the input; `None` for a generic table.
pub(crate) fn schema(text: &[u8], dialect: &Dialect, names: &[String], rows: &[Row]) -> Option<Schema> {
    let metadata = [1, 2, 3].map(|place| (place as usize <= dialect.metadata).then_some(place));
    match dialect.form {
        Form::Kcat | Form::KcatLength => Some(Schema { tool: Some("kcat"), metadata, ..Schema::default() }),
        Form::ConsumerRecord => Some(consumer_record::schema(rows)),
        Form::Record(_) => console::schema(text, dialect, rows),
        _ => envelope::schema(text, dialect, names, rows),
    }
}
