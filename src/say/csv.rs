//! Exports a table as machine-readable CSV. Numbers are unformatted, and truncated text is omitted.
//!
//! The input is a table that is formatted for display, so this module has to undo some formatting: see [`is_verbatim`] and [`text_field`].
//! A key is written with its exact bytes, or as null if they cannot be recovered.

use alloc::{borrow::Cow, format, string::String, vec::Vec};

use super::{
    Piece, SaidColumn, SaidRow, SaidTable, Text, Voice,
    voice::Topic,
    words::{BETWEEN_KEYS, NOTHING},
};
use crate::{redis::hashed_part, report::Keys, scenario::TopicId};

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

/// Looks up the exact bytes of a key by its id; see [`Table::name`](crate::scenario::Table::name).
type ExactKeyBytes<'a> = &'a dyn Fn(usize) -> Option<Cow<'a, [u8]>>;

/// The bytes of a CSV field; `None` for a null value, which is written without quotes to tell it from the empty string.
type Field<'a> = Option<Cow<'a, [u8]>>;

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
    /// Writes a table as CSV. To write a large table in pages, set `with_header` for the first page only.
    ///
    /// Create this `Voice`, and `table` from it, with [`Words::for_programs`](super::Words::for_programs). That is not checked: with other
    /// words, numbers are rounded and localized.
    ///
    /// `key_bytes` returns the bytes of the key with a given [id](crate::report::KeyRow::id), so that escaped or truncated keys are written
    /// exactly. If the topics have different key columns or salts, such keys are null instead. A null value is an empty field, and the
    /// empty string is `""`.
    ///
    /// ```
    /// use copartition::{report::report, say::{CsvForm, Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let scenario = Scenario::default();
    /// let report = report(&scenario, Vec::new());
    /// let voice = Voice::new(&report, &Words::of(Lang::En).for_programs());
    /// let table = voice.table("mapping").ok_or("a table")?;
    /// let file = voice.csv(&table, true, &|row| scenario.rows.name(row), CsvForm { line_end: "\n", for_sheets: false });
    /// assert!(file.starts_with(b"key,market-updates,notifications,lines up,weight\nBBCA,0,2,no,24\n"));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn csv(&self, table: &SaidTable, with_header: bool, key_bytes: ExactKeyBytes, form: CsvForm) -> Vec<u8> {
        let input_row = InputRow::of(&self.report.keys);
        // The Mapping table shows both keys in its first cell, as in "jakarta · user-7". CSV gives each its own column.
        let splits_key_column = input_row == InputRow::KeyPerTopic && table.id == "mapping";
        let mut out = Vec::new();
        if with_header {
            if form.for_sheets {
                out.extend(BYTE_ORDER_MARK.bytes());
            }
            let headers = self.headers(table, splits_key_column);
            write_row(headers.into_iter().map(|header| Some(Cow::Owned(header.into_bytes()))), form, &mut out);
        }
        let lists_redis_keys = matches!(table.id, "redis-keys" | "redis-renames");
        // An id has one row for each of its Redis keys.
        for (index, row) in
            table.rows.chunk_by(|one, next| one.pick == next.pick).flat_map(|rows| rows.iter().enumerate())
        {
            // `key_bytes` returns one key per id, so it is of use only if a row has exactly one.
            let key_id = if input_row == InputRow::SharedKey { key_id(row) } else { None };
            let mut fields = row_fields(row, key_id, key_bytes, splits_key_column);
            // Labels lack the exact bytes of a Redis key, and only its input key has an id.
            if let Some(key) = key_id.filter(|_| lists_redis_keys).and_then(key_bytes)
                && let Some(name) = self.report.redis.table.names([&key; 2]).into_iter().nth(index)
                && let [typed, hashed, ..] = &mut fields[..]
            {
                let shown = if table.id == "redis-keys" { hashed_part(&name.hashed) } else { &name.hashed };
                (*typed, *hashed) = (Some(name.typed.into()), Some(shown.to_vec().into()));
            }
            write_row(fields, form, &mut out);
        }
        out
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

/// The fields of a row: one per cell, or one per key for a cell of keys.
fn row_fields<'a>(
    row: &SaidRow,
    key_id: Option<usize>,
    key_bytes: ExactKeyBytes<'a>,
    splits_key_column: bool,
) -> Vec<Field<'a>> {
    const SPLIT_KEY_COLUMNS: usize = 2;
    let mut fields = Vec::new();
    for (column, cell) in row.cells.iter().enumerate() {
        match key_fields(cell, key_id, key_bytes) {
            Some(one_per_key) => fields.extend(one_per_key),
            None => fields.push(text_field(&cell.plain())),
        }
        if splits_key_column && column == 0 {
            // A cell with only one key is padded with a null, to stay aligned with the header.
            fields.resize(SPLIT_KEY_COLUMNS, None);
        }
    }
    fields
}

/// One field per key of a cell; `None` unless the cell consists only of keys.
///
/// A cell has a key's display label. If that differs from the key, its bytes are looked up by `key_id`; without an id, the field is null.
fn key_fields<'a>(cell: &Text, key_id: Option<usize>, key_bytes: ExactKeyBytes<'a>) -> Option<Vec<Field<'a>>> {
    let mut fields = Vec::new();
    for piece in cell.pieces() {
        match piece {
            Piece::Text(text) if text == BETWEEN_KEYS => {}
            Piece::Key { key, .. } if is_verbatim(key) => fields.push(Some(Cow::Owned(key.as_bytes().to_vec()))),
            Piece::Key { .. } => fields.push(key_id.and_then(key_bytes)),
            Piece::NoKey { .. } => fields.push(None),
            _ => return None,
        }
    }
    (!fields.is_empty()).then_some(fields)
}

/// Whether a key's label is the key itself, without escapes or truncation; see [`label`](crate::report::label()).
fn is_verbatim(label: &str) -> bool {
    // A label has `\` in escapes, `·` for outer spaces, `…` if truncated, and Unicode control pictures for control characters.
    !label.contains(|character| matches!(character, '\\' | '·' | '…' | '\u{2400}'..='\u{2421}'))
}

/// A cell's text without layout characters. It is null for the dash of a missing value, and for truncated text.
fn text_field<'a>(shown: &str) -> Field<'a> {
    const WORD_JOINER: char = '\u{2060}';
    let is_missing = shown == NOTHING;
    let is_truncated = shown.ends_with('…');
    if is_missing || is_truncated {
        return None;
    }
    Some(Cow::Owned(shown.replace(WORD_JOINER, "").replace('\n', " ").into_bytes()))
}

fn write_row<'a>(fields: impl IntoIterator<Item = Field<'a>>, form: CsvForm, out: &mut Vec<u8>) {
    for (index, field) in fields.into_iter().enumerate() {
        if index > 0 {
            out.push(b',');
        }
        if let Some(field) = field {
            write_field(&field, form, out);
        }
    }
    out.extend_from_slice(form.line_end.as_bytes());
}

fn write_field(field: &[u8], form: CsvForm, out: &mut Vec<u8>) {
    let is_quoted = needs_quotes(field);
    if is_quoted {
        out.push(b'"');
    }
    for (index, &byte) in field.iter().enumerate() {
        // A spreadsheet that expects another separator ignores the quotes, and starts a cell inside the field.
        let may_start_cell = index == 0 || b";\t\n\r".contains(&field[index - 1]);
        if form.for_sheets && may_start_cell && looks_like_formula(&field[index..]) {
            out.push(b'\'');
        }
        if byte == b'"' {
            out.push(b'"');
        }
        out.push(byte);
    }
    if is_quoted {
        out.push(b'"');
    }
}

/// Besides what RFC 4180 requires, this quotes what a parser could alter: invalid UTF-8, the empty string, outer white space and a
/// leading byte order mark.
fn needs_quotes(field: &[u8]) -> bool {
    let Ok(text) = core::str::from_utf8(field) else { return true };
    text.is_empty() || text.trim() != text || text.starts_with('\u{feff}') || text.contains(['"', ',', '\r', '\n'])
}

/// Whether a spreadsheet would evaluate the field. Leading apostrophes are ignored, so that removing one always undoes the escaping.
fn looks_like_formula(field: &[u8]) -> bool {
    let first = field.iter().find(|byte| **byte != b'\'');
    first.is_some_and(|byte| b"=+-@\t\r".contains(byte))
}

#[cfg(test)]
mod tests {
    use alloc::{borrow::Cow, string::String, vec::Vec};

    use super::{CsvForm, write_row};

    fn written(fields: &[Option<&[u8]>], for_sheets: bool) -> Vec<u8> {
        let mut out = Vec::new();
        write_row(
            fields.iter().map(|field| field.map(Cow::Borrowed)),
            CsvForm { line_end: "\r\n", for_sheets },
            &mut out,
        );
        out
    }

    #[test]
    fn quoting_follows_rfc_4180_and_tells_null_from_the_empty_string() {
        for (field, text) in [
            ("a,b", "\"a,b\""),
            ("say \"x\"", "\"say \"\"x\"\"\""),
            ("two\nlines", "\"two\nlines\""),
            ("", "\"\""),
            ("=1+1", "=1+1"),
            (" edge ", "\" edge \""),
            ("\u{feff}x", "\"\u{feff}x\""),
        ] {
            let line = written(&[Some(field.as_bytes()), None, Some(b"1")], false);
            assert_eq!(String::from_utf8(line), Ok([text, ",,1\r\n"].concat()));
        }
        assert_eq!(written(&[Some(&[0xff, b'"', b'A'])], false), [b'"', 0xff, b'"', b'"', b'A', b'"', b'\r', b'\n']);
    }

    #[test]
    fn a_spreadsheet_finds_no_formula() {
        for (field, text) in [
            ("=1", "'=1"),
            ("'=1", "''=1"),
            ("@x", "'@x"),
            ("a;=2;b", "a;'=2;b"),
            ("a\r=2", "\"a\r'=2\""),
            ("\tt", "\"'\tt\""),
            ("'plain", "'plain"),
        ] {
            assert_eq!(String::from_utf8(written(&[Some(field.as_bytes())], true)), Ok([text, "\r\n"].concat()));
        }
    }
}
