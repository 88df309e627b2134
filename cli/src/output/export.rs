//! `--json` and `--csv`.

use std::io;

use copartition::report::topics::SECOND_TOPIC;
use copartition::report::{MAX_ROWS, Options, Report, compute, label};
use copartition::say::{CsvForm, CsvPart, Voice, Words};
use copartition::scenario::Scenario;
use serde_json::Value;

use super::{formula, terminal};
use crate::Result;
use crate::args::Formulas;

/// Rows that are formatted at a time.
const PART: usize = 65_536;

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

/// Prints the first table of the open panel, with exact keys and plain numbers.
pub fn csv(scenario: &Scenario, report: &Report, words: &Words, formulas: Formulas) -> Result {
    let Some(id) = Voice::new(report, &words.for_programs()).tables().first() else { return Ok(()) };
    let report = compute(scenario, &[], &Options::export(MAX_ROWS));
    table_as_csv(scenario, &report, &CsvPart::whole(id), words, formulas)
}

/// Prints all rows of a table.
pub fn table_as_csv(
    scenario: &Scenario,
    report: &Report,
    table: &CsvPart,
    words: &Words,
    formulas: Formulas,
) -> Result {
    let words = words.for_programs();
    let voice = Voice::new(report, &words).with_whole_names();
    let for_sheets = formulas == Formulas::Escape;
    let form = CsvForm { line_end: if for_sheets { "\r\n" } else { "\n" }, for_sheets };
    let write_from = |first| voice.csv(scenario, &CsvPart { rows: first..first + PART, ..table.clone() }, form);
    // With a refusal, nothing is printed.
    let mut pending = Vec::new();
    for part in (0..).step_by(PART).map_while(write_from) {
        if formulas != Formulas::Refuse {
            terminal::write_data(&part)?;
        } else if let Some(cell) = formula::find(&part, &words) {
            return Err(words.with("cli.formula", &[("given", &label(cell.as_bytes()))], 1).into());
        } else {
            pending.push(part);
        }
    }
    Ok(pending.iter().try_for_each(|part| terminal::write_data(part))?)
}
