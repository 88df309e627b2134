//! Texts that were read once and are held to what they were.

use std::{env, fs, path::Path};

/// Fails with the first lines that differ; `BLESS=1` writes the file anew, to be read as a visitor would.
pub fn golden(file: &str, now: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(file);
    if env::var_os("BLESS").is_some() {
        fs::write(&path, now).unwrap();
    }
    let was = fs::read_to_string(&path).unwrap();
    let differences = was.lines().zip(now.lines()).filter(|(was, now)| was != now).take(20);
    let told: Vec<_> = differences.map(|(was, now)| format!("was: {was}\nnow: {now}")).collect();
    assert!(was == now, "BLESS=1 writes {file} anew, to be read:\n{}", told.join("\n"));
}

/// Like [`golden`], for the rows of the table in `docs/{page}` that starts with `header`.
/// Use it from one test per page, because `BLESS=1` rewrites the whole page.
pub fn golden_table(page: &str, header: &str, rows: &[String]) {
    assert!(!rows.is_empty(), "no rows for {header}");
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs").join(page)).unwrap();
    let (before, table) = text.split_once(&format!("\n| {header} |\n")).expect(header);
    let (_, after) = table.split_once("\n\n").unwrap();
    let rule = "---|".repeat(header.split(" | ").count());
    let rows = rows.join(" |\n| ");
    golden(&format!("../../docs/{page}"), &format!("{before}\n| {header} |\n|{rule}\n| {rows} |\n\n{after}"));
}
