//! The start of every CSV table in both languages, as scripts read it.

use copartition::report::{Options, compute};
use copartition::say::{CsvForm, CsvPart, Piece, Text, Voice, Words};
use copartition::scenario::{Lang, link};
use serde_json::Value;

#[test]
fn headers_and_values_are_unchanged() {
    for line in include_str!("../../fixtures/say/csv.jsonl").lines() {
        let case: Value = serde_json::from_str(line).unwrap();
        let field = |name: &str| case[name].as_str().unwrap();
        let (scenario, _) = link::read(field("link"), None);
        let report = compute(&scenario, &[], &Options::export(1000));
        for lang in [Lang::En, Lang::Id] {
            let voice = Voice::new(&report, &Words::of(lang).for_programs()).with_whole_names();
            let expected = field(lang.id());
            let form = CsvForm { line_end: "\r\n", for_sheets: false };
            let part = CsvPart { rows: 0..expected.lines().count() - 1, ..CsvPart::whole(field("table")) };
            let csv = voice.csv(&scenario, &part, form).unwrap();
            assert_eq!(String::from_utf8(csv).unwrap(), expected, "{}", field("link"));
        }
    }
}

/// The CSV of a scenario's first table, in parts of this many rows.
fn in_parts(link: &str, size: usize) -> String {
    let (scenario, _) = link::read(link, None);
    let (report, words) = (compute(&scenario, &[], &Options::export(1)), Words::of(Lang::En).for_programs());
    let (voice, form) = (Voice::new(&report, &words), CsvForm { line_end: "\n", for_sheets: false });
    let part = |first| CsvPart { rows: first..first + size, ..CsvPart::whole(voice.tables()[0]) };
    let parts = (0..).step_by(size).map_while(|first| voice.csv(&scenario, &part(first), form));
    String::from_utf8(parts.flatten().collect()).unwrap()
}

#[test]
fn the_parts_of_a_table_of_keys_have_the_rows_of_the_displayed_table() {
    let rows = (0..28).map(|n| format!("user-{n},{}.5", n % 4)).collect::<Vec<_>>().join(";");
    for fields in [
        "panel=mapping",
        "topics=1",
        "b.client=java-round-robin",
        "a.format=long",
        "panel=change&change=9",
        "panel=redis",
        "panel=redis&redis.keys=auto&redis.tags=on",
        "panel=redis&redis.keys=literal",
    ] {
        for more in ["", ";!null,7;12"] {
            let link = format!("v1:{fields}&rows={rows}{more}");
            let report = compute(&link::read(&link, None).0, &[], &Options::COMPLETE);
            let words = Words::of(Lang::En).for_programs();
            let table = Voice::new(&report, &words).first_table(usize::MAX).unwrap();
            let field = |cell: &Text| match cell.pieces() {
                [Piece::NoKey { .. }] => String::new(),
                _ => cell.plain().replace(['–', '—'], ""),
            };
            let shown = table.rows.iter().map(|row| row.cells.iter().map(field).collect::<Vec<_>>().join(","));
            assert_eq!(in_parts(&link, 7).lines().skip(1).collect::<Vec<_>>(), shown.collect::<Vec<_>>(), "{link}");
        }
    }
}

#[test]
fn each_topic_has_its_exact_key() {
    let csv = in_parts("v1:columns=x+y&rows=a%5Cb+%20c;d+!null&b.key=y", 1);
    let keys: Vec<Vec<_>> = csv.lines().skip(1).map(|line| line.split(',').take(2).collect()).collect();
    assert_eq!(keys, [["a\\b", "\" c\""], ["d", ""]]);
}
