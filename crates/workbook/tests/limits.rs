//! Small workbooks that would expand beyond the limits.

use std::io::{Cursor, Write};

use copartition_workbook::{Fault, first_sheet};
use zip::{ZipWriter, write::SimpleFileOptions};

const STRINGS: &str = "<sst><si><t>key</t></si></sst>";
const ROW: &str = r#"<row><c t="s"><v>0</v></c></row>"#;

fn workbook(strings: &str, rows: &str) -> Vec<u8> {
    let schema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let link = |kind: &str, target: &str| {
        format!(r#"<Relationships><Relationship Id="r" Type="{schema}/{kind}" Target="{target}"/></Relationships>"#)
    };
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
        ("xl/_rels/workbook.xml.rels", link("worksheet", "worksheets/1.xml")),
        ("xl/workbook.xml", r#"<workbook><sheets><sheet name="S" r:id="r"/></sheets></workbook>"#.into()),
        ("xl/sharedStrings.xml", strings.into()),
        ("xl/worksheets/1.xml", format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")),
    ] {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

#[test]
fn a_repeated_shared_string_counts_every_time() {
    let strings = STRINGS.replace("key", &"a".repeat(32_000));
    assert_eq!(first_sheet(&workbook(&strings, &ROW.repeat(2))).unwrap().csv.len(), 64_002);
    assert_eq!(first_sheet(&workbook(&strings, &ROW.repeat(5000))).err(), Some(Fault::TooLarge));
}

#[test]
fn empty_cells_of_a_sparse_sheet_count() {
    let rows = format!("<row>{}</row>{}", "<c><v>1</v></c>".repeat(16_000), ROW.repeat(10_000));
    assert_eq!(first_sheet(&workbook(STRINGS, &rows)).err(), Some(Fault::TooLarge));
}

#[test]
fn declared_sizes_are_limited_and_verified() {
    for (size, fault) in [(1_u32 << 30, Fault::TooLarge), (10, Fault::Damaged)] {
        let mut file = workbook(STRINGS, ROW);
        let entry = file.windows(4).rposition(|bytes| bytes == b"PK\x01\x02").unwrap();
        file[entry + 24..][..4].copy_from_slice(&size.to_le_bytes());
        assert_eq!(first_sheet(&file).err(), Some(fault));
    }
    let strings = STRINGS.replace("<sst>", r#"<sst uniqueCount="4000000000">"#);
    assert_eq!(first_sheet(&workbook(&strings, ROW)).err(), Some(Fault::Damaged));
}
