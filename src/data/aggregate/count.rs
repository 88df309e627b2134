//! Adds the rows of each block to one table. Blocks come in the order of the input, so the result does not depend on how they were cut.

use alloc::vec::Vec;
use core::ops::Range;

use super::{
    observed::Partitions,
    rows::{ExceptionKind, Remarks, Rows},
    select::binary_key,
    total::{Tail, TotalRow},
    warnings,
};
use crate::{
    data::{
        model::{Choice, Code, Form, Note, Repair, Shape, diagnostic},
        table::{TABLE_LIMIT, Table},
    },
    key::{Format, has_lone_surrogate},
    scenario::candidates::{ColumnNotes, Damage},
};

/// From this many distinct rows on, the start of the input predicts the size of the table.
const MIN_RESERVED_ROWS: usize = 1 << 16;
const RESERVE_MARGIN: f64 = 1.02;

/// The column that is examined for damage.
struct KeyColumn {
    place: usize,
    is_text: bool,
    repair: Option<Repair>,
}

pub(super) struct Count {
    pub table: Table,
    observed: Partitions,
    key: KeyColumn,
    /// The key among the chosen columns, if the format can carry any byte in it.
    binary_key: Option<usize>,
    total_row: TotalRow,
    has_partitions: bool,
    may_be_scan: bool,
    is_reserved: bool,
}

impl Count {
    pub(super) fn new(shape: &Shape, choice: &Choice, has_partitions: bool) -> Self {
        let name = |column: &u32| shape.columns.get(*column as usize).map_or_default(|column| column.name.clone());
        let key = shape.choice.columns.first();
        let mut table = Table::new(choice.columns.iter().map(name).collect());
        if let ([column], true) = (&choice.columns[..], shape.is_table) {
            let is_guess = shape.is_key_guessed && Some(column) == key;
            let is_not_id = shape.ids.get(*column as usize) == Some(&false);
            table.column_notes = ColumnNotes {
                is_guess,
                is_not_id,
                is_composite: *column as usize >= shape.width(),
                ..ColumnNotes::default()
            };
        }
        let mut count = Self {
            table,
            observed: Partitions::default(),
            key: KeyColumn {
                place: choice.columns.iter().position(|column| Some(column) == key).unwrap_or(0),
                is_text: !matches!(shape.form, Form::KcatLength | Form::Raw) && !shape.coding.base64,
                repair: shape.coding.repair,
            },
            binary_key: binary_key(shape, &choice.columns),
            total_row: TotalRow::new(shape, choice),
            has_partitions,
            may_be_scan: shape.may_be_scan && choice.weight.is_none(),
            is_reserved: false,
        };
        (1..=shape.titles).for_each(|line| count.skip(line));
        let fault = match (shape.form, shape.tool) {
            (Form::Empty, _) => Some(Code::Empty),
            (Form::Binary, "workbook") => Some(Code::Workbook),
            (Form::Binary, "compressed") => Some(Code::Compressed),
            (Form::Binary, "columnar") => Some(Code::Columnar),
            (Form::Binary, _) => Some(Code::Binary),
            _ => None,
        };
        if let Some(code) = fault {
            diagnostic::add(&mut count.table.notes, code, 1);
        }
        count
    }

    pub(super) fn seed(&mut self, seed: u64) {
        self.table.counter().seed(seed);
        self.observed.seed(seed);
    }

    /// Adds a block whose line numbers are too low by `offset`.
    pub(super) fn add(&mut self, rows: &Rows, offset: u32) {
        let mut next = 0;
        for exception in &rows.exceptions {
            self.add_run(rows, next..exception.position, offset);
            next = exception.position;
            let line = exception.line.saturating_add(offset);
            match exception.kind {
                ExceptionKind::Skipped => self.skip(line),
                ExceptionKind::Note(code) => self.note(line, code),
                ExceptionKind::Row(remarks) => {
                    self.add_row(rows, next, line, remarks);
                    next += 1;
                }
            }
        }
        self.add_run(rows, next..rows.lines.len(), offset);
        if let Some(observed) = &rows.observed {
            self.observed.add(observed);
        }
    }

    /// Adds rows without remarks.
    fn add_run(&mut self, rows: &Rows, run: Range<usize>, offset: u32) {
        if self.table.add_keys(&rows.keys, run.clone()) {
            self.table.rows_read = self.table.rows_read.saturating_add(run.len() as u32);
            return;
        }
        // Near a limit, the order of the rows decides which are rejected.
        for row in run {
            self.add_row(rows, row, rows.lines[row].saturating_add(offset), Remarks::default());
        }
    }

    fn add_row(&mut self, rows: &Rows, row: usize, line: u32, remarks: Remarks) {
        let (key, weight) = ((!remarks.is_null).then(|| rows.keys.key(row)), rows.keys.values[row]);
        if remarks.is_retraction {
            self.table.retract(key, weight);
        } else if let Err(code) = self.table.add_key(key, weight) {
            return self.note(line, code);
        }
        self.table.rows_read = self.table.rows_read.saturating_add(1);
        remarks.codes().for_each(|code| self.note(line, code));
    }

    fn skip(&mut self, line: u32) {
        if self.table.passed_lines.len() < Note::LINES {
            self.table.passed_lines.push(line);
        }
        self.table.passed = self.table.passed.saturating_add(1);
    }

    pub(super) fn note(&mut self, line: u32, code: Code) {
        if !code.is_used() {
            self.table.rows_unread = self.table.rows_unread.saturating_add(1);
        }
        diagnostic::add(&mut self.table.notes, code, line);
    }

    /// Allocates for the whole input, which is this multiple of what was read, once nearly all rows have turned out to be distinct.
    pub(super) fn reserve(&mut self, factor: f64) {
        let table = &mut self.table;
        if !self.is_reserved && table.len() >= MIN_RESERVED_ROWS && table.len() >= table.rows_read as usize / 20 * 19 {
            let factor = factor.min(TABLE_LIMIT as f64 / table.size() as f64);
            table.counter().reserve(factor * RESERVE_MARGIN);
            self.is_reserved = true;
        }
    }

    /// The table, and that of the observed partitions.
    pub(super) fn finish(mut self, tail: &Tail, empty_lines: u32, decodes_longs: bool) -> (Table, Option<Table>) {
        self.table.counter().finish();
        self.observed.flush();
        self.total_row.skip(&mut self.table, self.has_partitions.then_some(&mut self.observed), tail);
        self.table.unread_partition = self.observed.first_unread();
        if self.may_be_scan {
            self.table.skip_repeats_of_scan();
        }
        let (mut table, mut seen) = (self.table, self.observed.finish());
        table.column_notes.is_incomplete = table.notes.iter().any(|note| note.code == Code::TableFull);
        table.column_notes.has_rejected_rows = table.rows_unread > 0;
        table.empty_lines = empty_lines;
        match (warnings::damage(&table, self.key.place, self.key.is_text), self.key.repair) {
            (_, Some(Repair::Keep)) => {}
            (Some(Damage::Decimals), Some(Repair::Whole)) => {
                let whole = |id: &[u8], out: &mut Vec<u8>| out.extend(id.strip_suffix(b".0").unwrap_or(id));
                (table, seen) = (table.map_column(self.key.place, whole), seen.map(|seen| seen.map_column(0, whole)));
            }
            (damage, _) => table.column_notes.damage = damage,
        }
        let (key, format) = match self.binary_key {
            Some(key) if decodes_longs && table.has_longs(key) => (key, Format::Long),
            Some(key) if table.find_value(key, 0xed, has_lone_surrogate).is_some() => (key, Format::Hex),
            _ => return (table, seen),
        };
        (table.into_format(key, format), seen.map(|seen| seen.into_format(0, format)))
    }
}
