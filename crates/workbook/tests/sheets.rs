//! Which sheet is read, and which others are reported.

mod support;

use copartition_workbook::{Fault, Sheet, read};

const LIST: &str = "<row><c><v>7</v></c></row>";
const TABLE: &str = "<row><c><v>1</v></c><c><v>2</v></c></row>";
/// A formatted cell without a value, and an empty string.
const BLANK: &str = r#"<row><c s="0"/><c t="inlineStr"><is><t></t></is></c></row>"#;
/// The cell reference is invalid.
const INVALID: &str = r#"<row><c r="?"><v>1</v></c></row>"#;

fn workbook(sheets: &[(&str, &str, &str)]) -> Vec<u8> {
    support::workbook("<sst></sst>", sheets)
}

fn sheet(name: &str, csv: &str, others: &[&str]) -> Sheet {
    Sheet { name: name.into(), csv: csv.into(), others: others.iter().map(|&other| other.into()).collect() }
}

#[test]
fn the_first_table_is_read_and_other_sheets_with_data_are_listed_in_order() {
    let late = format!("{BLANK}{LIST}");
    let file = workbook(&[
        ("Notes", "visible", LIST),
        ("Empty", "visible", ""),
        ("EU", "visible", TABLE),
        ("Blank", "visible", BLANK),
        ("US", "visible", TABLE),
        ("Late", "visible", &late),
    ]);
    assert_eq!(read(&file, None), Ok(sheet("EU", "1,2\n", &["Notes", "US", "Late"])));
    assert_eq!(read(&file, Some("Late")), Ok(sheet("Late", "7\n", &["Notes", "EU", "US"])));
    assert_eq!(read(&file, Some("Blank")), Ok(sheet("Blank", "", &["Notes", "EU", "US", "Late"])));
}

#[test]
fn without_a_table_the_first_list_is_read() {
    let file = workbook(&[("Blank", "visible", BLANK), ("A", "visible", LIST), ("B", "visible", LIST)]);
    assert_eq!(read(&file, None), Ok(sheet("A", "7\n", &["B"])));
}

#[test]
fn a_workbook_without_data_gives_an_empty_sheet() {
    assert_eq!(read(&workbook(&[("A", "visible", BLANK), ("B", "visible", "")]), None), Ok(Sheet::default()));
}

#[test]
fn a_sheet_has_its_name_only_beside_another_visible_sheet() {
    let alone = workbook(&[("A", "visible", LIST)]);
    assert_eq!(read(&alone, None), Ok(sheet("", "7\n", &[])));
    assert_eq!(read(&alone, Some("A")), Ok(sheet("", "7\n", &[])));
    assert_eq!(read(&workbook(&[("A", "visible", LIST), ("B", "visible", "")]), None), Ok(sheet("A", "7\n", &[])));
}

#[test]
fn hidden_sheets_are_skipped_unless_named() {
    let file = workbook(&[("Old", "hidden", TABLE), ("Keys", "visible", LIST), ("Lookup", "veryHidden", TABLE)]);
    assert_eq!(read(&file, None), Ok(sheet("", "7\n", &[])));
    for name in ["Old", "Lookup"] {
        assert_eq!(read(&file, Some(name)), Ok(sheet(name, "1,2\n", &["Keys"])));
    }
}

#[test]
fn a_name_matches_exactly_or_else_in_any_case() {
    let file = workbook(&[("März", "visible", LIST), ("märz", "visible", TABLE)]);
    assert_eq!(read(&file, Some("märz")), Ok(sheet("märz", "1,2\n", &["März"])));
    assert_eq!(read(&file, Some("MÄRZ")), Ok(sheet("März", "7\n", &["märz"])));
}

#[test]
fn an_unknown_name_is_refused_with_the_visible_names() {
    let file = workbook(&[("EU", "visible", TABLE), ("Old", "hidden", TABLE), ("Empty", "visible", "")]);
    assert_eq!(read(&file, Some("US")), Err(Fault::NoSheet(vec!["EU".into(), "Empty".into()])));
}

#[test]
fn a_damaged_sheet_is_listed_and_fails_only_if_it_is_read() {
    let file = workbook(&[("EU", "visible", TABLE), ("US", "visible", INVALID)]);
    assert_eq!(read(&file, None), Ok(sheet("EU", "1,2\n", &["US"])));
    assert_eq!(read(&file, Some("US")), Err(Fault::Damaged));
}

#[test]
fn a_number_of_more_than_15_digits_gets_no_invented_digits() {
    let rows = ["999999999999999", "1e15", "1.234567890193457e+18"].map(|id| format!("<row><c><v>{id}</v></c></row>"));
    let csv = "999999999999999\n1E+15\n1.234567890193457E+18\n";
    assert_eq!(read(&workbook(&[("A", "visible", &rows.concat())]), None), Ok(sheet("", csv, &[])));
}
