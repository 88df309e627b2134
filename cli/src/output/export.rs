//! `--json` and `--csv`.

use std::io;

use copartition::report::topics::SECOND_TOPIC;
use copartition::report::{Report, report_part};
use copartition::say::{CsvForm, Piece, SaidTable, Text, Voice, Words};
use copartition::scenario::Scenario;
use serde_json::Value;

use super::terminal;

/// Rows that are formatted at a time.
const BATCH: usize = 1024;
/// A table of keys is computed in at most this many parts. Each part scans the keys before it, so a fixed size would take quadratic time.
const PARTS: usize = 48;

pub fn json(report: &Report) -> io::Result<()> {
    let text = if report.is_single() {
        serde_json::to_string_pretty(&value(report)?)
    } else {
        serde_json::to_string_pretty(report)
    };
    terminal::write_data((text? + "\n").as_bytes())
}

/// The report as JSON, in which a topic B that does not exist is null.
pub fn value(report: &Report) -> serde_json::Result<Value> {
    let mut value = serde_json::to_value(report)?;
    if report.is_single() {
        for path in SECOND_TOPIC {
            set_null(&mut value, &path.split('.').collect::<Vec<_>>());
        }
    }
    Ok(value)
}

fn set_null(value: &mut Value, path: &[&str]) {
    match path {
        [] => *value = Value::Null,
        ["*", rest @ ..] => value.as_array_mut().into_iter().flatten().for_each(|item| set_null(item, rest)),
        [name, rest @ ..] => value.get_mut(name).into_iter().for_each(|field| set_null(field, rest)),
    }
}

/// Streams the first table of the open panel, with exact keys and plain numbers.
pub fn csv(scenario: &Scenario, report: &Report, words: &Words, for_sheets: bool) -> io::Result<()> {
    let words = words.for_programs();
    let Some(id) = Voice::new(report, &words).tables().first() else { return Ok(()) };
    let keys = if Voice::lists_keys(id) { scenario.rows.len() } else { 0 };
    let size = keys.div_ceil(PARTS).max(4 * BATCH);
    let mut writer = CsvWriter::new(&words, for_sheets);
    for first_key in (0..=keys).step_by(size) {
        let part = report_part(scenario, first_key..first_key + size);
        let voice = Voice::new(&part, &words).with_whole_names();
        for first_row in (0..).step_by(BATCH) {
            let Some(table) = voice.part_of_table(id, first_row..first_row + BATCH) else { break };
            writer.write(&voice, &table, scenario)?;
            if table.rows.len() < BATCH {
                break;
            }
        }
    }
    Ok(())
}

/// Prints the parts of one table.
pub struct CsvWriter {
    form: CsvForm,
    needs_header: bool,
    /// What to say at the first key that a spreadsheet would run as a formula.
    formula_note: Option<String>,
}

impl CsvWriter {
    pub fn new(words: &Words, for_sheets: bool) -> Self {
        let form = CsvForm { line_end: if for_sheets { "\r\n" } else { "\n" }, for_sheets };
        Self { form, needs_header: true, formula_note: (!for_sheets).then(|| words.text("cli.formula")) }
    }

    pub fn write(&mut self, voice: &Voice, table: &SaidTable, scenario: &Scenario) -> io::Result<()> {
        // A label shows a tab or carriage return as its control picture.
        let is_formula =
            |piece: &Piece| matches!(piece, Piece::Key { key, .. } if key.starts_with(['=', '+', '-', '@', '␉', '␍']));
        let mut pieces = table.rows.iter().flat_map(|row| &row.cells).flat_map(Text::pieces);
        if let Some(note) = self.formula_note.take_if(|_| pieces.any(is_formula)) {
            terminal::note(&note);
        }
        terminal::write_data(&voice.csv(
            table,
            std::mem::take(&mut self.needs_header),
            &|row| scenario.rows.name(row),
            self.form,
        ))
    }
}
