//! Builds workbooks in memory.

use std::fmt::Write as _;
use std::io::{Cursor, Write};

use zip::{ZipWriter, write::SimpleFileOptions};

const SCHEMA: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/// A workbook with these shared strings. Each sheet is its name, its `state` attribute and the XML of its rows.
pub fn workbook(strings: &str, sheets: &[(&str, &str, &str)]) -> Vec<u8> {
    let link = |id: usize, kind: &str, target: &str| {
        format!(r#"<Relationship Id="r{id}" Type="{SCHEMA}/{kind}" Target="{target}"/>"#)
    };
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, text: &str| {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    };
    add("_rels/.rels", &format!("<Relationships>{}</Relationships>", link(0, "officeDocument", "xl/workbook.xml")));
    let (mut links, mut entries) = (String::new(), String::new());
    for (id, (name, state, _)) in sheets.iter().enumerate() {
        links += &link(id, "worksheet", &format!("worksheets/{id}.xml"));
        write!(entries, r#"<sheet name="{name}" state="{state}" r:id="r{id}"/>"#).unwrap();
    }
    add("xl/_rels/workbook.xml.rels", &format!("<Relationships>{links}</Relationships>"));
    add("xl/workbook.xml", &format!("<workbook><sheets>{entries}</sheets></workbook>"));
    add("xl/sharedStrings.xml", strings);
    for (id, (_, _, rows)) in sheets.iter().enumerate() {
        add(&format!("xl/worksheets/{id}.xml"), &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"));
    }
    zip.finish().unwrap().into_inner()
}
