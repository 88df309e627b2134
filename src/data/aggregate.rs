//! Aggregates the whole input into distinct keys, their weights and their observed partitions.

mod key;
mod observed;
mod total;
mod warnings;

use alloc::{string::String, vec::Vec};

use super::{
    counter::BATCH,
    format::{
        plain::{FieldKeys, Layout, ObjectKeys, PlainKeys},
        reader::{Reader, Sink},
    },
    model::{Choice, Code, Dialect, Form, Note, Shape, Sight, Style, diagnostic},
    table::{NULL, TABLE_LIMIT, Table},
    text::{
        cells::{Cell, Cells},
        decode::Decoder,
        is_na, is_null, number, unlabelled,
    },
};
use crate::key::Format;
use crate::{data::model::Repair, scenario::candidates::Damage};
use crate::{
    key::has_lone_surrogate,
    scenario::{Weight, candidates::ColumnNotes},
};
use key::KeyDecoder;
use observed::Partitions;
use total::TotalRow;
pub use warnings::warnings;

/// From this many distinct rows on, the start of the input predicts the size of the table.
const MIN_RESERVED_ROWS: usize = 1 << 18;
const RESERVE_MARGIN: f64 = 1.02;

/// The column that is examined for damage.
struct KeyColumn {
    place: usize,
    is_text: bool,
    repair: Option<Repair>,
}

/// A streaming parser that aggregates a file of keys into distinct rows and sums their [`Weight`]s.
///
/// Create it from a detected [`Shape`], [`feed`](Self::feed) it the whole input from the first byte, and call [`finish`](Self::finish).
/// Chunks may be split at any byte.
///
/// ```
/// use copartition::data::{Choice, Gatherer, look};
///
/// let file = b"{\"region\":\"medan\",\"customer\":7}\n{\"customer\":7}\n{\"customer\":7}\n";
/// let mut gatherer = Gatherer::new(&look(file), &Choice { columns: vec![1, 0], weight: None });
/// gatherer.feed(file);
/// let table = gatherer.finish();
/// assert_eq!(table.names, ["customer", "region"]);
/// let rows: Vec<_> = table.iter().map(|(cells, weight)| (cells, weight.thousandths())).collect();
/// assert_eq!(rows[0], (vec![Some(&b"7"[..]), Some(b"medan")], 1_000));
/// assert_eq!(rows[1], (vec![Some(&b"7"[..]), None], 2_000));
/// ```
#[doc(alias = "aggregator", alias = "parser")]
pub struct Gatherer {
    decoder: Decoder,
    key: KeyColumn,
    reader: Reader,
    picker: Picker,
    total_row: TotalRow,
    decodes_longs: bool,
    /// The input's size in bytes, if it is known and memory has not been reserved for it yet.
    size: Option<usize>,
    /// The number of bytes read.
    fed: usize,
}

impl Gatherer {
    /// Creates a parser for an input with this schema and column selection. A column that the schema lacks is missing from every row.
    pub fn new(shape: &Shape, choice: &Choice) -> Self {
        Self::seeing(shape, choice, None)
    }

    /// Like [`new`](Self::new), and also collects each record's partition from the columns in `sight`. See [`Gatherer::finish_seeing`].
    ///
    /// ```
    /// use copartition::{data::{Gatherer, look}, scenario::{Seen, Table}};
    ///
    /// let file = b"{\"partition\":3,\"ts\":1760000000000,\"key\":\"c-7\"}\n{\"partition\":0,\"ts\":1760000000001,\"key\":\"c-9\"}\n";
    /// let shape = look(file);
    /// let mut gatherer = Gatherer::seeing(&shape, &shape.proposal(), shape.sight().as_ref());
    /// gatherer.feed(file);
    /// let (table, seen) = gatherer.finish_seeing();
    /// assert_eq!(table.len(), 2);
    /// let seen = seen.and_then(|seen| Table::from_bytes(&seen.to_bytes())).ok_or("partitions")?;
    /// let seen = Seen::new(seen, "a.seen", &mut Vec::new());
    /// assert_eq!(seen.at(0).map(|one| (one.partition, one.times)), Some((3, Some([1_760_000_000_000; 2]))));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn seeing(shape: &Shape, choice: &Choice, sight: Option<&Sight>) -> Self {
        let chosen = choice.columns.get(..Choice::COLUMNS).unwrap_or(&choice.columns);
        let name = |&column: &u32| {
            let column = shape.columns.get(column as usize);
            column.map_or_default(|column| column.name.clone())
        };
        // Of an object only the chosen fields are taken, so their places are among those.
        let mut names: Vec<String> = Vec::new();
        let mut place = |column: &u32| {
            if !shape.form.has_objects() {
                return *column as usize;
            }
            let name = name(column);
            names.iter().position(|known| *known == name).unwrap_or_else(|| {
                names.push(name);
                names.len() - 1
            })
        };
        let column = |place: &u32| shape.columns.get(*place as usize);
        let label = |place: &u32| column(place).map_or_default(|column| column.label.clone());
        let key = shape.choice.columns.first();
        let is_binary = shape.coding.base64
            || matches!(shape.form, Form::KcatLength | Form::ConsumerRecord)
            || shape.tool == "kcat" && shape.form.is_json();
        let mut picker = Picker {
            key_decoder: key.filter(|_| shape.coding.base64 || shape.coding.null_flag.is_some()).map(|key| {
                KeyDecoder::new(place(key), shape.coding.base64, shape.coding.null_flag.as_ref().map(&mut place))
            }),
            binary_key: chosen.iter().position(|column| is_binary && Some(column) == key),
            missing: (!shape.coding.optional).then_some(Code::FieldMissing),
            labels: chosen.iter().map(label).collect(),
            has_na: chosen.iter().map(|at| shape.sight.is_none() && column(at).is_some_and(|one| one.has_na)).collect(),
            style: choice.weight.as_ref().and_then(column).map_or_default(|column| column.style),
            has_nulls: shape.has_nulls,
            may_be_scan: shape.may_be_scan && choice.weight.is_none(),
            columns: chosen.iter().map(&mut place).collect(),
            weight: choice.weight.as_ref().map(&mut place),
            observed: sight.map(|sight| {
                Partitions::new(sight.columns().map(|column| column.map(|column| (place(&column), label(&column)))))
            }),
            changes: shape.columns.iter().position(|column| column.name == "op").filter(|_| shape.tool == "flink"),
            form: shape.form,
            other_bytes: if shape.encoding.is_utf16() { Code::LoneSurrogate } else { Code::NotUtf8 },
            table: Table::new(chosen.iter().map(name).collect()),
            bytes: Vec::new(),
            ends: Vec::new(),
        };
        if let ([column], true) = (chosen, shape.is_table) {
            let is_guess = shape.is_key_guessed && Some(column) == key;
            let is_not_id = shape.ids.get(*column as usize) == Some(&false);
            picker.table.column_notes = ColumnNotes { is_guess, is_not_id, ..ColumnNotes::default() };
        }
        (1..=shape.titles).for_each(|line| picker.pass(line));
        match shape.form {
            Form::Empty => diagnostic::add(&mut picker.table.notes, Code::Empty, 1),
            Form::Binary => {
                let code = match shape.tool {
                    "workbook" => Code::Workbook,
                    "compressed" => Code::Compressed,
                    "columnar" => Code::Columnar,
                    _ => Code::Binary,
                };
                diagnostic::add(&mut picker.table.notes, code, 1);
            }
            _ => {}
        }
        let reader = Reader::new(
            Dialect { form: shape.form, ..shape.dialect.clone() },
            shape.columns.len(),
            shape.header,
            names,
        );
        let key = KeyColumn {
            place: chosen.iter().position(|column| Some(column) == key).unwrap_or(0),
            is_text: !matches!(shape.form, Form::KcatLength | Form::Raw) && !shape.coding.base64,
            repair: shape.coding.repair,
        };
        let (decoder, total_row) = (Decoder::new(shape.encoding), TotalRow::new(shape, choice));
        Self { decoder, key, reader, picker, total_row, decodes_longs: false, size: None, fed: 0 }
    }

    /// Seeds the hash table that finds duplicate rows. Call it before the first [`feed`](Self::feed).
    ///
    /// A random seed protects against input crafted to cause hash collisions. The result is the same with any seed.
    #[must_use]
    pub fn with_seed(mut self, seed: u64) -> Self {
        self.picker.table.counter().seed(seed);
        self.picker.observed.iter_mut().for_each(|observed| observed.seed(seed));
        self
    }

    /// Optimizes for a large input of `bytes` bytes, or 0 if the size is unknown. Call it before the first [`feed`](Self::feed).
    ///
    /// If most rows turn out to be distinct, memory for all of them is then allocated at once.
    ///
    /// ```
    /// use copartition::data::{Gatherer, look};
    ///
    /// let file = b"BBCA\nBBRI\nBBCA\n";
    /// let shape = look(file);
    /// let mut gatherer = Gatherer::new(&shape, &shape.proposal()).for_size(file.len());
    /// gatherer.feed(file);
    /// assert_eq!(gatherer.finish().len(), 2);
    /// ```
    #[must_use]
    pub fn for_size(mut self, bytes: usize) -> Self {
        self.size = Some(bytes).filter(|bytes| *bytes > 0);
        self
    }

    /// Parses the next chunk of the input, which may end anywhere. It never fails: problems are recorded in [`Table::notes`].
    pub fn feed(&mut self, chunk: &[u8]) {
        let text = self.decoder.feed(chunk);
        self.total_row.feed(&text);
        self.reader.feed(&text, &mut self.picker);
        self.fed = self.fed.saturating_add(chunk.len());
        let table = &mut self.picker.table;
        table.counter().flush();
        if let Some(size) =
            self.size.take_if(|_| table.len() >= MIN_RESERVED_ROWS && 2 * table.len() >= table.rows_read as usize)
        {
            let factor = (size as f64 / self.fed as f64).min(TABLE_LIMIT as f64 / table.size() as f64);
            table.counter().reserve(factor * RESERVE_MARGIN);
        }
    }

    /// The table of the complete rows read so far, for showing progress.
    pub(crate) const fn so_far(&self) -> &Table {
        &self.picker.table
    }

    /// Parses any buffered input and returns the table.
    pub fn finish(self) -> Table {
        self.finish_seeing().0
    }

    /// Like [`finish`](Self::finish), and also returns the partitions that the records were read from, with one row per key and partition.
    ///
    /// That table is `None` if no record has a partition, or the parser was not given a [`Sight`]. It has the columns that
    /// [`Seen::new`](crate::scenario::Seen::new) expects.
    pub fn finish_seeing(mut self) -> (Table, Option<Table>) {
        let (rest, cut) = self.decoder.finish();
        self.total_row.feed(&rest);
        self.reader.feed(&rest, &mut self.picker);
        let line = self.reader.line();
        self.reader.finish(&mut self.picker);
        if cut && !matches!(self.picker.form, Form::Empty | Form::Binary) {
            diagnostic::add(&mut self.picker.table.notes, Code::CutCharacter, line);
        }
        self.picker.table.counter().finish();
        self.picker.observed.iter_mut().for_each(Partitions::flush);
        self.total_row.skip(&mut self.picker.table, self.picker.observed.as_mut());
        self.picker.table.unread_partition = self.picker.observed.as_mut().and_then(Partitions::first_unread);
        if self.picker.may_be_scan {
            self.picker.table.skip_repeats_of_scan();
        }
        let (mut table, mut seen) = (self.picker.table, self.picker.observed.and_then(Partitions::finish));
        table.column_notes.is_incomplete = table.notes.iter().any(|note| note.code == Code::TableFull);
        table.column_notes.has_rejected_rows = table.rows_unread > 0;
        table.empty_lines = self.reader.empty_lines();
        match (warnings::damage(&table, self.key.place, self.key.is_text), self.key.repair) {
            (_, Some(Repair::Keep)) => {}
            (Some(Damage::Decimals), Some(Repair::Whole)) => {
                let whole = |id: &[u8], out: &mut Vec<u8>| out.extend(id.strip_suffix(b".0").unwrap_or(id));
                (table, seen) = (table.map_column(self.key.place, whole), seen.map(|seen| seen.map_column(0, whole)));
            }
            (damage, _) => table.column_notes.damage = damage,
        }
        let (key, format) = match self.picker.binary_key {
            Some(key) if self.decodes_longs && table.has_longs(key) => (key, Format::Long),
            Some(key) if table.find_value(key, 0xed, has_lone_surrogate).is_some() => (key, Format::Hex),
            _ => return (table, seen),
        };
        (table.into_format(key, format), seen.map(|seen| seen.into_format(0, format)))
    }

    /// Decodes keys as the numbers that `LongSerializer` wrote, if every key has eight bytes and at least one is not printable UTF-8.
    /// It is off by default. [`Table::key_format`] says whether the keys were decoded.
    #[must_use]
    pub fn decoding_longs(self, decodes_longs: bool) -> Self {
        Self { decodes_longs, ..self }
    }
}

/// Takes the chosen cells and the weight out of each row.
struct Picker {
    key_decoder: Option<KeyDecoder>,
    /// The key among the chosen columns, if the format can carry any byte in it.
    binary_key: Option<usize>,
    /// The diagnostic for a missing field.
    missing: Option<Code>,
    columns: Vec<usize>,
    weight: Option<usize>,
    /// What stands in front of the values of each column.
    labels: Vec<String>,
    /// For each column, whether `NA` is null in it.
    has_na: Vec<bool>,
    style: Style,
    has_nulls: bool,
    may_be_scan: bool,
    form: Form,
    /// What bytes that are not UTF-8 are.
    other_bytes: Code,
    table: Table,
    observed: Option<Partitions>,
    /// The column in which Flink says whether a row is new or takes back what it said before.
    changes: Option<usize>,
    /// The chosen cells of a row end to end, and where each of them ends.
    bytes: Vec<u8>,
    ends: Vec<u32>,
}

impl Picker {
    /// Adds plain rows from this line on, and returns their length and their number.
    fn add_plain<'a>(&mut self, line: u32, mut keys: impl PlainKeys<'a>) -> (usize, u32) {
        let (mut batch, mut count) = (Vec::new(), 0);
        loop {
            let start = keys.consumed();
            batch.clear();
            batch.extend(keys.by_ref().take(BATCH));
            if !batch.is_empty() {
                self.add_batch(line.saturating_add(count), &batch, keys.consumed() - start);
                count += batch.len() as u32;
            }
            if batch.len() < BATCH {
                return (keys.consumed(), count);
            }
        }
    }

    fn add_batch(&mut self, line: u32, keys: &[&[u8]], max_bytes: usize) {
        if self.table.add_keys(keys, max_bytes) {
            self.table.rows_read = self.table.rows_read.saturating_add(keys.len() as u32);
            return;
        }
        // Near a limit, the order of the rows decides which are rejected.
        self.table.counter().prefetch(keys);
        for (index, key) in (0..).zip(keys) {
            match self.table.add_key(Some(key), Weight::ONE) {
                Ok(()) => self.table.rows_read = self.table.rows_read.saturating_add(1),
                Err(code) => self.note(line.saturating_add(index), code),
            }
        }
    }

    /// Adds a row to the table; what is to be said about it, or why it is left out.
    fn add(&mut self, cells: &Cells) -> Result<[Option<Code>; 5], Code> {
        let (weight, weight_note) = match self.weight.map(|place| cells.get(place)) {
            None => (Weight::ONE, None),
            Some(Cell::Text(text)) if !text.trim_ascii().is_empty() => number::read(text, self.style)?,
            Some(_) => return Err(Code::WeightMissing),
        };
        let (mut missing, mut null_text, mut other_bytes, mut cut) = (None, None, None, None);
        self.bytes.clear();
        self.ends.clear();
        for ((&place, label), &has_na) in self.columns.iter().zip(&self.labels).zip(&self.has_na) {
            let mut null = NULL;
            match cells.get(place) {
                Cell::Text(text)
                    if self.has_nulls
                        && (is_null(text, self.form) || has_na && is_na(text))
                        && (self.form == Form::Grid || !cells.is_quoted(place)) =>
                {
                    null_text = Some(Code::NullText);
                }
                Cell::Text(text) => {
                    if !self.form.has_escapes() && self.binary_key.is_none() && text.contains(&0) {
                        return Err(Code::NulByte);
                    }
                    let text = unlabelled(text, label);
                    if self.binary_key.is_none() && core::str::from_utf8(text).is_err() {
                        other_bytes = Some(self.other_bytes);
                    }
                    if self.form.is_printed() && is_cut(text) {
                        cut = Some(Code::KeyCut);
                    }
                    self.bytes.extend_from_slice(text);
                    null = 0;
                }
                Cell::Null if self.form == Form::Grid => missing = Some(Code::EmptyText),
                Cell::Null => {}
                Cell::Missing => missing = self.missing,
            }
            self.ends.push(self.bytes.len() as u32 | null);
        }
        if self.changes.is_some_and(|place| matches!(cells.get(place), Cell::Text(b"-U" | b"-D"))) {
            self.table.retract(&mut self.bytes, &self.ends, weight);
        } else {
            self.table.add(&mut self.bytes, &self.ends, weight)?;
        }
        if let Some(observed) = &mut self.observed {
            let (has_nulls, form) = (self.has_nulls, self.form);
            let is_null = |text: &[u8], place| {
                has_nulls && is_null(text, form) && (form == Form::Grid || !cells.is_quoted(place))
            };
            observed.add(cells, weight, &is_null);
        }
        Ok([weight_note, missing, null_text, other_bytes, cut])
    }
}

/// Whether a program has cut this text to fit its column.
fn is_cut(text: &[u8]) -> bool {
    ["...", "…", "⋯"].iter().any(|dots| text.len() > dots.len() && text.ends_with(dots.as_bytes()))
}

impl Sink for Picker {
    fn row(&mut self, line: u32, cells: &Cells) {
        let added = if let Some(mut decoder) = self.key_decoder.take() {
            let added = decoder.decode(cells).and_then(|cells| self.add(cells));
            self.key_decoder = Some(decoder);
            added
        } else {
            self.add(cells)
        };
        match added {
            Err(code) => self.note(line, code),
            Ok(codes) => {
                self.table.rows_read = self.table.rows_read.saturating_add(1);
                for code in codes.into_iter().flatten() {
                    self.note(line, code);
                }
            }
        }
    }

    fn plain_rows(&mut self, line: u32, text: &[u8], layout: Layout) -> (usize, u32) {
        let is_simple = self.weight.is_none() && self.observed.is_none() && self.key_decoder.is_none();
        let ([key_field], true) =
            (&self.columns[..], is_simple && self.labels.iter().all(String::is_empty) && self.has_na == [false])
        else {
            return (0, 0);
        };
        match layout {
            Layout::Fields(fields) => self.add_plain(line, FieldKeys::new(text, fields, *key_field)),
            Layout::Objects(key_name) => self.add_plain(line, ObjectKeys::new(text, key_name)),
        }
    }

    fn pass(&mut self, line: u32) {
        if self.table.passed_lines.len() < Note::LINES {
            self.table.passed_lines.push(line);
        }
        self.table.passed = self.table.passed.saturating_add(1);
    }

    fn note(&mut self, line: u32, code: Code) {
        if !code.is_used() {
            self.table.rows_unread = self.table.rows_unread.saturating_add(1);
        }
        diagnostic::add(&mut self.table.notes, code, line);
    }
}
