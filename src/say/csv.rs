//! Exports a table as machine-readable CSV. Numbers are unformatted, keys have their exact bytes, and truncated text is omitted.
//!
//! The tables of keys are in [`keys`]. Any other is formatted for display first, which [`is_verbatim`] and [`text_field`] undo.

use alloc::{format, string::String, vec::Vec};
use core::ops::Range;

use super::{
    Piece, SaidColumn, SaidRow, SaidTable, Text, Voice,
    voice::Topic,
    words::{BETWEEN_KEYS, NOTHING},
};
use crate::{
    report::Keys,
    scenario::{Scenario, TopicId},
};

pub mod formula;
mod keys;
mod writer;

use keys::KeyTable;
use writer::Writer;

/// Spreadsheets need it to detect UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";

/// Options for [`Voice::csv`].
///
/// ```
/// use copartition::say::CsvForm;
///
/// // As RFC 4180 has it.
/// let form = CsvForm { line_end: "\r\n", for_sheets: false };
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CsvForm {
    /// The text that ends each row, normally `"\n"` or `"\r\n"`.
    pub line_end: &'static str,
    /// Whether the file is for a spreadsheet. It then starts with a byte order mark, and a field that looks like a formula, such as
    /// `=1+1`, is prefixed with `'`.
    pub for_sheets: bool,
}

/// The part of a table that [`Voice::csv`] writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CsvPart<'a> {
    /// The table's [id](SaidTable::id).
    pub table: &'a str,
    /// The rows, from 0. In a table of keys it counts keys, of which one can have several rows.
    pub rows: Range<usize>,
    /// Limits a table of keys to one partition of topic A or B.
    pub partition: Option<(TopicId, u32)>,
}

impl<'a> CsvPart<'a> {
    /// All rows of a table.
    pub const fn whole(table: &'a str) -> Self {
        Self { table, rows: 0..usize::MAX, partition: None }
    }
}

/// What a row of the input identifies.
#[derive(Clone, Copy, PartialEq, Eq)]
enum InputRow {
    /// One key, which both topics share. This is the usual case.
    SharedKey,
    /// A key for each topic, because the topics have different key columns or salts.
    KeyPerTopic,
    /// No key: the input has only record counts per partition.
    RecordCount,
}

impl InputRow {
    fn of(keys: &Keys) -> Self {
        // The report counts rows instead of distinct keys whenever a row is not exactly one key.
        if !keys.counts_rows {
            Self::SharedKey
        } else if keys.has_only_record_counts {
            Self::RecordCount
        } else {
            Self::KeyPerTopic
        }
    }
}

impl Voice<'_> {
    /// Writes a part of a table as CSV, with the header if it starts at row 0. `None` past the last row, or if there is no such table.
    ///
    /// Create this `Voice` from a report of `scenario`, with [`Words::for_programs`](super::Words::for_programs). That is not checked:
    /// with other words, numbers are rounded and localized. A null value is an empty field, and the empty string is `""`.
    ///
    /// ```
    /// use copartition::{report::report, say::{CsvForm, CsvPart, Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let scenario = Scenario::default();
    /// let report = report(&scenario, Vec::new());
    /// let voice = Voice::new(&report, &Words::of(Lang::En).for_programs());
    /// let form = CsvForm { line_end: "\n", for_sheets: false };
    /// let file = voice.csv(&scenario, &CsvPart::whole("mapping"), form).ok_or("a table")?;
    /// assert!(file.starts_with(b"key,market-updates,notifications,lines up,weight\nBBCA,0,2,no,24\n"));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn csv(&self, scenario: &Scenario, part: &CsvPart, form: CsvForm) -> Option<Vec<u8>> {
        let (input_row, key_table) = (InputRow::of(&self.report.keys), KeyTable::from_id(part.table));
        let (mut out, is_first) = (Writer::new(form), part.rows.start == 0);
        if is_first {
            // The Mapping table shows both keys in its first cell, as in "jakarta · user-7". CSV gives each its own column.
            let splits_key_column = input_row == InputRow::KeyPerTopic && key_table == Some(KeyTable::Mapping);
            if form.for_sheets {
                out.bytes.extend(BYTE_ORDER_MARK.bytes());
            }
            for header in self.headers(&self.part_of_table(part.table, 0..0)?, splits_key_column) {
                out.field(Some(header.as_bytes()));
            }
            out.end_row();
        }
        let written = if let Some(key_table) = key_table {
            key_table.write(self, scenario, part, &mut out)
        } else {
            let rows = self.part_of_table(part.table, part.rows.clone())?.rows;
            for row in &rows {
                // An id stands for one key only if the topics share it.
                let key =
                    key_id(row).filter(|_| input_row == InputRow::SharedKey).and_then(|id| scenario.rows.name(id));
                row.cells.iter().for_each(|cell| write_cell(cell, key.as_deref(), &mut out));
                out.end_row();
            }
            rows.len()
        };
        (is_first || written > 0).then_some(out.bytes)
    }

    /// The header row. Headers that would be equal get their topic's name, as in "key (orders)".
    fn headers(&self, table: &SaidTable, splits_key_column: bool) -> Vec<String> {
        let with_topic = |header: &str, topic: Topic| format!("{header} ({})", topic.settings.name);
        let mut headers = Vec::new();
        for column in &table.columns {
            let header = &column.head;
            if splits_key_column && column.id == "key" {
                headers.extend(self.pair().map(|topic| with_topic(header, topic)));
                continue;
            }
            let is_duplicate = table.columns.iter().filter(|other| other.head == *header).count() > 1;
            headers.push(match topic_of(column) {
                Some(topic) if is_duplicate => with_topic(header, self.topic(topic)),
                _ => header.clone(),
            });
        }
        headers
    }
}

/// The topic that a column describes, from the letter on its badge; `None` if it has no badge.
fn topic_of(column: &SaidColumn) -> Option<TopicId> {
    column.badge.map(|letter| if letter == "B" { TopicId::B } else { TopicId::A })
}

/// The id of the key that a row describes, from the [id of its chart element](SaidRow::pick), such as `key:3`.
fn key_id(row: &SaidRow) -> Option<usize> {
    row.pick.as_ref()?.strip_prefix("key:")?.parse().ok()
}

/// Writes one field, or one per key if the cell has only keys. `exact` replaces a label that is not the key itself.
fn write_cell(cell: &Text, exact: Option<&[u8]>, out: &mut Writer) {
    let pieces = || cell.pieces().iter().filter(|piece| !matches!(piece, Piece::Text(text) if text == BETWEEN_KEYS));
    if pieces().next().is_none() || !pieces().all(|piece| matches!(piece, Piece::Key { .. } | Piece::NoKey { .. })) {
        return out.field(text_field(&cell.plain()).as_deref());
    }
    for piece in pieces() {
        out.field(match piece {
            Piece::Key { key, .. } if is_verbatim(key) => Some(key.as_bytes()),
            Piece::Key { .. } => exact,
            _ => None,
        });
    }
}

/// Whether a key's label is the key itself, without escapes or truncation; see [`label`](crate::report::label()).
fn is_verbatim(label: &str) -> bool {
    // A label has `\` in escapes, `·` for outer spaces, `…` if truncated, and Unicode control pictures for control characters.
    !label.contains(|character| matches!(character, '\\' | '·' | '…' | '\u{2400}'..='\u{2421}'))
}

/// A cell's text without layout characters. It is null for the dash of a missing value, and for truncated text.
fn text_field(shown: &str) -> Option<Vec<u8>> {
    const WORD_JOINER: char = '\u{2060}';
    let is_missing = shown == NOTHING;
    let is_truncated = shown.ends_with('…');
    if is_missing || is_truncated {
        return None;
    }
    Some(shown.replace(WORD_JOINER, "").replace('\n', " ").into_bytes())
}
