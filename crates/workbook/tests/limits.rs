//! Small workbooks that would expand beyond the limits.

mod support;

use copartition_workbook::{Fault, read};

const STRINGS: &str = "<sst><si><t>key</t></si></sst>";
const ROW: &str = r#"<row><c t="s"><v>0</v></c></row>"#;

fn workbook(strings: &str, rows: &str) -> Vec<u8> {
    support::workbook(strings, &[("S", "visible", rows)])
}

#[test]
fn a_repeated_shared_string_counts_every_time() {
    let strings = STRINGS.replace("key", &"a".repeat(32_000));
    assert_eq!(read(&workbook(&strings, &ROW.repeat(2)), None).unwrap().csv.len(), 64_002);
    assert_eq!(read(&workbook(&strings, &ROW.repeat(5000)), None).err(), Some(Fault::TooLarge));
}

#[test]
fn empty_cells_of_a_sparse_sheet_count() {
    let rows = format!("<row>{}</row>{}", "<c><v>1</v></c>".repeat(16_000), ROW.repeat(10_000));
    assert_eq!(read(&workbook(STRINGS, &rows), None).err(), Some(Fault::TooLarge));
}

#[test]
fn declared_sizes_are_limited_and_verified() {
    for (size, fault) in [(1_u32 << 30, Fault::TooLarge), (10, Fault::Damaged)] {
        let mut file = workbook(STRINGS, ROW);
        let entry = file.windows(4).rposition(|bytes| bytes == b"PK\x01\x02").unwrap();
        file[entry + 24..][..4].copy_from_slice(&size.to_le_bytes());
        assert_eq!(read(&file, None).err(), Some(fault));
    }
    let strings = STRINGS.replace("<sst>", r#"<sst uniqueCount="4000000000">"#);
    assert_eq!(read(&workbook(&strings, ROW), None).err(), Some(Fault::Damaged));
}

#[test]
fn a_sheet_counts_only_if_it_is_read() {
    let strings = STRINGS.replace("key", &"a".repeat(32_000));
    let table = "<row><c><v>1</v></c><c><v>2</v></c></row>";
    let file = support::workbook(&strings, &[("Small", "visible", table), ("Large", "visible", &ROW.repeat(5000))]);
    assert_eq!(read(&file, None).unwrap().others, ["Large"]);
    assert_eq!(read(&file, Some("Large")).err(), Some(Fault::TooLarge));
}
