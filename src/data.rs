//! Reads keys from files and tool output, such as CSV, JSON or kcat's, into distinct rows with weights.
//!
//! A row is the values of the selected columns, usually only the key. Its [weight](crate::scenario::Weight) is its traffic: the number of
//! times it occurs, or the sum of a weight column such as `count`. [`read`] parses a whole input in one call.
//!
//! [`sniff()`] (or [`look`], without options) finds the format and the column roles from the start of the input. A [`Gatherer`] then reads
//! all of it, in chunks cut anywhere. Rejected rows are counted under a [`Code`], and [`warnings()`] lists what is ambiguous.
//!
//! Each module imports only those before it: `model`, `text`, `counter`, `table`, `format`, `sniff`, `aggregate`.
//!
//! ```
//! use copartition::data::{Gatherer, look};
//!
//! let file = b"symbol,venue,count\nBBCA,IDX,24\nBBRI,IDX,18\nBBCA,OTC,1\nTLKM,IDX\n";
//! let shape = look(file);
//! let names: Vec<_> = shape.columns.iter().map(|column| column.name.as_str()).collect();
//! assert_eq!(names, ["symbol", "venue", "count"]);
//!
//! let mut gatherer = Gatherer::new(&shape, &shape.proposal());
//! for chunk in file.chunks(10) {
//!     gatherer.feed(chunk);
//! }
//! let table = gatherer.finish();
//! let rows: Vec<_> = table.iter().map(|(cells, weight)| (cells[0], weight.to_string())).collect();
//! assert_eq!(rows, [(Some(&b"BBCA"[..]), "25".into()), (Some(&b"BBRI"[..]), "18".into())]);
//! assert_eq!((table.rows_read, table.rows_unread), (3, 1));
//! assert_eq!((table.notes[0].code.id(), &table.notes[0].lines[..]), ("too-few-fields", &[5][..]));
//! ```

mod aggregate;
mod carry;
mod counter;
#[doc(hidden)]
pub mod flag;
mod format;
mod json;
mod model;
mod reading;
mod sniff;
mod table;
mod text;
#[cfg(all(feature = "reader", target_arch = "wasm32"))]
pub mod wasm;

pub use aggregate::{BlockCounter, BlockParser, Gathered, Gatherer, Sequencer, warnings};
pub use model::{
    Choice, Code, Column, Doubt, Encoding, Form, HEAD, Note, Options, ROW_LIMIT, Repair, SNIFF_LIMIT, SPAN_LIMIT,
    Separator, Setting, Shape, Sight, UnknownColumn, Warning, WarningKind,
};
pub use reading::{ReadColumn, Reading};
pub use sniff::{look, sniff};
pub use table::{TABLE_LIMIT, Table};
pub(crate) use {
    format::{multiline::unfold, values::length as json_length},
    model::names::Meaning,
    text::{
        banner::{continued_command, is_certain_banner},
        comment,
        time::epoch_seconds,
    },
};

/// A whole input as UTF-8, without its byte order mark.
pub(crate) fn to_utf8(input: &[u8]) -> alloc::borrow::Cow<'_, [u8]> {
    text::decode::Decoder::new(Encoding::of(input)).feed(input)
}

/// Parses a whole input with the detected format and columns. Returns its distinct keys and a summary of how it was read. It never fails:
/// problems are in [`Table::notes`].
///
/// ```
/// use copartition::data::read;
///
/// let (table, reading) = read(b"    954 order-1\n     31 order-2\n");
/// let rows: Vec<_> = table.iter().map(|(cells, weight)| (cells[0], weight.to_string())).collect();
/// assert_eq!(rows, [(Some(&b"order-1"[..]), "954".into()), (Some(&b"order-2"[..]), "31".into())]);
/// assert_eq!(reading.form, "uniq");
/// ```
#[doc(alias = "parse")]
pub fn read(text: &[u8]) -> (Table, Reading) {
    let shape = look(text);
    let choice = shape.proposal();
    let mut gatherer = Gatherer::new(&shape, &choice);
    gatherer.feed(text);
    let table = gatherer.finish();
    let reading = Reading::of(&shape, &choice, &table);
    (table, reading)
}
