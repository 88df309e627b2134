//! Which tool has printed a text, by what only that one prints.

use crate::data::{
    model::{Column, Form},
    text::find,
};

/// The tool, or the name of the form where nothing says so.
pub(super) fn of(text: &[u8], form: Form, columns: &[Column]) -> &'static str {
    let text = text.get(..1 << 14).unwrap_or(text);
    let has = |word: &str| find(text, word).is_some();
    let any = |words: &[&str]| words.iter().any(|word| has(word));
    let column = |name: &str| columns.iter().any(|column| column.name == name);
    match form {
        Form::Grid if any(&["┆", "shape: ("]) => "polars",
        Form::Grid if has("┏━") || (has("┌─") && !any(&["├", "╞"])) => "clickhouse",
        Form::Grid if has("┌") && has("├") => "duckdb",
        Form::Grid if has("Received a total of") || column("op") => "flink",
        Form::Grid if any(&["Query terminated", "Query Completed"]) => "ksqldb",
        Form::Grid if has("+--") && !has("\n+--") => "psql",
        // Spark puts no blanks beside its bars.
        Form::Grid if has("+--") && text.split(|byte| *byte == b'\n').any(is_narrow) => "spark",
        Form::Grid if has("+--") => "mysql",
        Form::Grid if has(" rows)") || has(" row)") => "psql",
        Form::Named if has(". row ***") => "mysql",
        Form::Named if has("-[ RECORD") => "psql",
        Form::Named if has("-RECORD ") => "spark",
        Form::Named if has("Row 1:") => "clickhouse",
        Form::Named if has("keyname: \"") => "redis-cli",
        Form::Named | Form::Raw | Form::ConsumerRecord => form.id(),
        Form::Replies => "redis-cli",
        Form::CountFirst => "uniq",
        Form::Binary => archive(text),
        _ if any(&["dtype: ", " columns]"]) => "pandas",
        _ if has("Processed a total of") => "console-consumer",
        _ if has("% ") && any(&["% Auto-selecting", "% Reached end", "% Waiting for group", "% Group"]) => "kcat",
        Form::Json | Form::JsonArray if column("tstype") && column("partition") => "kcat",
        _ => form.id(),
    }
}

/// What a file without text is, by its first bytes.
pub(super) fn archive(text: &[u8]) -> &'static str {
    // The names of what is in a zip archive stand there as they are.
    let has = |name| find(text.get(..1 << 12).unwrap_or(text), name).is_some();
    match text {
        // The parts of an Excel file have no date, and need version 2.0 to be taken out.
        [b'P', b'K', 3, 4, 20, 0, _, _, 8, 0, 0, 0, 33, 0, ..] | [0xd0, 0xcf, 0x11, 0xe0, ..] => "workbook",
        [b'P', b'K', 3, 4, ..] if has("xl/") || has("opendocument.spreadsheet") => "workbook",
        [b'P', b'K', 3, 4, ..]
        | [0x1f, 0x8b, ..]
        | [0x28, 0xb5, 0x2f, 0xfd, ..]
        | [b'B', b'Z', b'h', ..]
        | [0xfd, b'7', b'z', ..] => "compressed",
        [b'P', b'A', b'R', b'1', ..] | [b'O', b'R', b'C', ..] | [b'O', b'b', b'j', 1, ..] => "columnar",
        _ => "binary",
    }
}

fn is_narrow(line: &[u8]) -> bool {
    line.trim_ascii().strip_prefix(b"|").is_some_and(|row| !row.starts_with(b" ") || !row.ends_with(b" |"))
}
