//! One damaged record loses no others without a warning.

use copartition::{
    data::{WarningKind, look, read, warnings},
    rng::SplitMix64,
};

const RECORDS: u32 = 60;
const OBJECT: &str = r#"{"user":"u#","item":"tea"}"#;

/// The start, a record with `#` for its number, the separator and the end.
const FORMATS: [[&str; 4]; 19] = [
    ["user,item\n", "u#,tea", "\n", ""],
    ["user,item\n", r#"u#,"tea, green""#, "\n", ""],
    ["\"user\";\"item\"\n", r#""u#";"tea""#, "\n", ""],
    ["user\titem\n", "u#\ttea", "\n", ""],
    ["", OBJECT, "\n", ""],
    ["[", OBJECT, ",", "]"],
    ["[\n", OBJECT, ",\n", "\n]"],
    [r#"{"rows":["#, OBJECT, ",", "]}"],
    ["", "{\n  \"user\": \"u#\",\n  \"item\": \"tea\"\n}", "\n", ""],
    ["[", r#""u#""#, ",", "]"],
    ["{", r#""u#":3"#, ",", "}"],
    ["", r#"{"before":null,"after":{"id":#},"op":"c"}"#, "\n", ""],
    ["", "Partition:1\tOffset:#\tu#\t{\"a\":1}", "\n", ""],
    ["", "u#\t1\t#\t1760000000000", "\n", ""],
    ["", "4\tu#\t1\t#\t1760000000000", "\n", ""],
    ["", "key=u# partition=1 offset=#", "\n", ""],
    ["", "ConsumerRecord(topic='t', partition=1, offset=#, key=b'u#', value=b'x')", "\n", ""],
    ["+------+------+\n| user | item |\n+------+------+\n", "| u# | tea  |", "\n", "\n+------+------+"],
    ["", "   3 u#", "\n", ""],
];

#[test]
fn the_rows_add_up_or_a_warning_says_that_the_rest_was_not_read() {
    let (mut random, mut losses) = (SplitMix64::new(7), Vec::new());
    for [start, record, separator, end] in FORMATS {
        for round in 0..60 {
            let mut records: Vec<_> = (100..100 + RECORDS).map(|id| record.replace('#', &id.to_string())).collect();
            let damaged = &mut records[5 + random.below(RECORDS - 5) as usize];
            let at = random.below(damaged.len() as u32) as usize;
            match round % 3 {
                0 => damaged.insert(at, '"'),
                1 => _ = damaged.remove(at),
                _ => damaged.truncate(at.max(4)),
            }
            let damaged = damaged.clone();
            let file = format!("{start}{}{end}\n", records.join(separator)).into_bytes();
            let (table, _) = read(&file);
            // In a log, a damaged record looks like any other line, and counts as skipped.
            let counted = table.rows_read + table.rows_unread + table.passed.min(1);
            let warns = warnings(&look(&file), &table).iter().any(|warning| warning.kind == WarningKind::RestUnread);
            // Input without any row is refused.
            if counted < RECORDS && table.rows_read > 0 && !warns {
                losses.push(format!("{start}{damaged}: {counted}"));
            }
        }
    }
    assert!(losses.is_empty(), "{losses:#?}");
}
