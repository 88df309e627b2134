//! Takes the chosen cells and the weight out of each row of a block. This needs no earlier block, so any thread can do it.
#![expect(clippy::inline_always, reason = "run for each row of a large file, where a call takes as long as the work")]

use alloc::{string::String, vec::Vec};

use super::{
    key::KeyDecoder,
    observed::Observations,
    rows::{Exception, ExceptionKind, Remarks, Rows},
};
use crate::{
    data::{
        format::reader::Sink,
        model::{Choice, Code, Form, Shape, Sight, Style, composite},
        table::NULL,
        text::{
            MAX_NULL_WORD,
            cells::{Cell, Fields},
            is_ascii_from, is_na, is_null, number, unlabelled,
        },
    },
    scenario::{Weight, keyed::BETWEEN},
};

#[derive(Clone)]
struct Column {
    place: usize,
    /// What stands in front of its values.
    label: String,
    /// Whether `NA` is null in it.
    has_na: bool,
}

/// How the rows of an input are read for one table.
#[derive(Clone)]
struct Rules {
    /// The parts of each chosen column. Only a composite one has several.
    columns: Vec<Vec<Column>>,
    weight: Option<usize>,
    style: Style,
    form: Form,
    has_nulls: bool,
    /// Whether the key is among the columns, and the format can carry any byte in it.
    is_binary: bool,
    /// The diagnostic for a missing field.
    missing: Option<Code>,
    /// The diagnostic for bytes that are not UTF-8.
    other_bytes: Code,
    /// The column in which Flink says whether a row is new or a retraction.
    changes: Option<usize>,
}

#[derive(Clone)]
pub(super) struct Selector {
    rules: Rules,
    key_decoder: Option<KeyDecoder>,
    /// The fields that make up the only column; empty if they or their row need more than [`Self::add_ordinary`].
    ordinary: Vec<usize>,
    /// Every field that is used.
    places: Vec<usize>,
    /// Where each cell of a row ends.
    ends: Vec<u32>,
    pub rows: Rows,
}

/// The position of the key among the chosen columns, if the format can carry any byte in it.
pub(super) fn binary_key(shape: &Shape, chosen: &[u32]) -> Option<usize> {
    let is_binary = shape.coding.base64
        || matches!(shape.form, Form::KcatLength | Form::ConsumerRecord)
        || shape.tool == "kcat" && shape.form.is_json();
    chosen.iter().position(|column| is_binary && Some(column) == shape.choice.columns.first())
}

impl Selector {
    /// Of an object, the reader takes only the fields in `names`, so those that are used here are added to them.
    pub(super) fn new(shape: &Shape, choice: &Choice, sight: Option<&Sight>, names: &mut Vec<String>) -> Self {
        let column = |index: u32| shape.columns.get(index as usize);
        let label = |index| column(index).map_or_default(|column| column.label.clone());
        let mut places = Vec::new();
        let mut place = |index: u32| {
            let name = column(index).map_or("", |column| &column.name);
            let place = match names.iter().position(|known| known == name) {
                _ if !shape.form.has_objects() => index as usize,
                Some(place) => place,
                None => {
                    names.push(name.into());
                    names.len() - 1
                }
            };
            places.push(place);
            place
        };
        let (key, coding) = (shape.choice.columns.first(), &shape.coding);
        let key_decoder = (key.filter(|_| coding.base64 || coding.null_flag.is_some()))
            .map(|key| KeyDecoder::new(place(*key), coding.base64, coding.null_flag.map(&mut place)));
        let has_na = |index| shape.sight.is_none() && column(index).is_some_and(|column| column.has_na);
        let mut part = |index: u32| Column { place: place(index), label: label(index), has_na: has_na(index) };
        let chosen = |&index: &u32| shape.parts(index).into_iter().map(&mut part).collect();
        let rules = Rules {
            columns: choice.columns.iter().map(chosen).collect(),
            weight: choice.weight.map(&mut place),
            style: choice.weight.and_then(column).map_or_default(|column| column.style),
            form: shape.form,
            has_nulls: shape.has_nulls,
            is_binary: binary_key(shape, &choice.columns).is_some(),
            missing: (!coding.optional).then_some(Code::FieldMissing),
            other_bytes: if shape.encoding.is_utf16() { Code::LoneSurrogate } else { Code::NotUtf8 },
            changes: shape.columns.iter().position(|column| column.name == "op").filter(|_| shape.tool == "flink"),
        };
        let observed = sight.map(|sight| {
            let mut field = |index: u32| (place(index), label(index));
            let key = shape.parts(sight.key).into_iter().map(&mut field).collect();
            Observations::new(key, [Some(sight.partition), sight.offset, sight.time].map(|index| index.map(&mut field)))
        });
        let is_ordinary = key_decoder.is_none() && rules.changes.is_none() && !shape.form.is_printed();
        let ordinary = match &rules.columns[..] {
            [parts] if is_ordinary && parts.iter().all(|part| part.label.is_empty()) => {
                parts.iter().map(|part| part.place).collect()
            }
            _ => Vec::new(),
        };
        Self { rules, key_decoder, ordinary, places, ends: Vec::new(), rows: Rows { observed, ..Rows::default() } }
    }

    pub(super) fn clear(&mut self) {
        let Rows { keys, lines, exceptions, observed } = &mut self.rows;
        keys.truncate(0);
        lines.clear();
        exceptions.clear();
        observed.iter_mut().for_each(Observations::clear);
    }

    fn except(&mut self, line: u32, kind: ExceptionKind) {
        self.rows.exceptions.push(Exception { position: self.rows.lines.len(), line, kind });
    }

    /// Why a row is of no use for these columns, although it may be for others.
    fn fault(&self, fields: Fields) -> Option<ExceptionKind> {
        let faults = || fields.faults().iter().filter(|(place, _)| self.places.contains(place));
        let is_absent = self.rules.form == Form::Named && self.places.iter().all(|at| fields.get(*at) == Cell::Missing);
        let rejected = faults().find_map(|(_, code)| code.map(ExceptionKind::Note));
        rejected.or((is_absent || faults().next().is_some()).then_some(ExceptionKind::Skipped))
    }

    /// Like [`Self::add`], for a row that certainly gets no remark. For any other it does nothing, and returns `None`.
    #[inline(always)]
    fn add_ordinary(&mut self, line: u32, fields: Fields) -> Option<()> {
        let (last, others) = self.ordinary.split_last().filter(|_| fields.faults().is_empty())?;
        for place in &self.ordinary {
            let text = fields.text(*place);
            let is_word =
                text.len() <= MAX_NULL_WORD && (text.is_empty() || is_null(text, self.rules.form) || is_na(text));
            if is_word || !is_ascii_from(text, 1) {
                return None;
            }
        }
        let weight = match self.rules.weight {
            Some(place) => number::count(fields.text(place))?,
            None => Weight::ONE,
        };
        for place in others {
            self.rows.keys.bytes.extend_from_slice(fields.text(*place));
            self.rows.keys.bytes.push(BETWEEN);
        }
        self.rows.keys.push(fields.text(*last), weight);
        self.rows.end_row(line, fields, weight, &self.rules);
        Some(())
    }

    #[inline(never)]
    fn add_any(&mut self, line: u32, fields: Fields) {
        if let Some(kind) = self.fault(fields).or_else(|| self.add(line, fields).err().map(ExceptionKind::Note)) {
            self.except(line, kind);
        }
    }

    fn add(&mut self, line: u32, fields: Fields) -> Result<(), Code> {
        let Self { rules, key_decoder, ends, rows, .. } = self;
        let fields = key_decoder.as_mut().map_or(Ok(fields), |decoder| decoder.decode(fields))?;
        let mut remarks = Remarks::default();
        let weight = rules.weight(fields, &mut remarks)?;
        let start = rows.keys.bytes.len();
        ends.clear();
        for parts in &rules.columns {
            let cells = parts.iter().map(|part| rules.cell(fields, part, &mut remarks));
            let has_value =
                composite::append(cells, &mut rows.keys.bytes).inspect_err(|_| rows.keys.bytes.truncate(start))?;
            ends.push((rows.keys.bytes.len() - start) as u32 | if has_value { 0 } else { NULL });
        }
        match ends[..] {
            [end] => remarks.is_null = end == NULL,
            _ => rows.keys.bytes.extend(ends.iter().flat_map(|end| end.to_le_bytes())),
        }
        rows.keys.push(&[], weight);
        remarks.is_retraction = rules.changes.is_some_and(|place| matches!(fields.text(place), b"-U" | b"-D"));
        if remarks != Remarks::default() {
            rows.exceptions.push(Exception { position: rows.lines.len(), line, kind: ExceptionKind::Row(remarks) });
        }
        rows.end_row(line, fields, weight, rules);
        Ok(())
    }
}

impl Rows {
    /// Completes the row whose key was added last.
    #[inline(always)]
    fn end_row(&mut self, line: u32, fields: Fields, weight: Weight, rules: &Rules) {
        self.lines.push(line);
        if let Some(observed) = &mut self.observed {
            observed.add(fields, weight, |text, place| is_null(text, rules.form) && rules.may_be_null(fields, place));
        }
    }
}

impl Rules {
    fn weight(&self, fields: Fields, remarks: &mut Remarks) -> Result<Weight, Code> {
        let Some(text) = self.weight.map(|place| fields.text(place)) else { return Ok(Weight::ONE) };
        if text.trim_ascii().is_empty() {
            return Err(Code::WeightMissing);
        }
        let (weight, code) = number::read(text, self.style)?;
        remarks.weight = code;
        Ok(weight)
    }

    /// Whether a word such as `NULL` in this field means null.
    fn may_be_null(&self, fields: Fields, place: usize) -> bool {
        self.has_nulls && (self.form == Form::Grid || !fields.is_quoted(place))
    }

    /// A column's value; `None` is null.
    fn cell<'a>(&self, fields: Fields<'a>, column: &Column, remarks: &mut Remarks) -> Result<Option<&'a [u8]>, Code> {
        let text = match fields.get(column.place) {
            Cell::Text(text) => text,
            Cell::Null => {
                remarks.missing = (self.form == Form::Grid).then_some(Code::EmptyText).or(remarks.missing);
                return Ok(None);
            }
            Cell::Missing => {
                remarks.missing = self.missing;
                return Ok(None);
            }
        };
        if (is_null(text, self.form) || column.has_na && is_na(text)) && self.may_be_null(fields, column.place) {
            remarks.null_text = Some(Code::NullText);
            return Ok(None);
        }
        let value = unlabelled(text, &column.label);
        if !self.is_binary && !is_ascii_from(text, 1) {
            if !self.form.has_escapes() && text.contains(&0) {
                return Err(Code::NulByte);
            }
            remarks.other_bytes = str::from_utf8(value).is_err().then_some(self.other_bytes).or(remarks.other_bytes);
        }
        if self.form.is_printed() && is_cut(value) {
            remarks.cut = Some(Code::KeyCut);
        }
        Ok(Some(value))
    }
}

/// Whether a program has cut this text to fit its column.
fn is_cut(text: &[u8]) -> bool {
    ["...", "…", "⋯"].iter().any(|dots| text.len() > dots.len() && text.ends_with(dots.as_bytes()))
}

impl Sink for Vec<Selector> {
    fn row(&mut self, line: u32, fields: Fields) {
        for selector in self {
            if selector.add_ordinary(line, fields).is_none() {
                selector.add_any(line, fields);
            }
        }
    }

    fn pass(&mut self, line: u32) {
        for selector in self {
            selector.except(line, ExceptionKind::Skipped);
        }
    }

    fn note(&mut self, line: u32, code: Code) {
        for selector in self {
            selector.except(line, ExceptionKind::Note(code));
        }
    }
}
