//! Size limits. A workbook of a few kilobytes can expand to gigabytes, by compression or by repeating a shared string.

use std::io::{self, Cursor, Read};

use zip::ZipArchive;

use crate::Fault;

/// The size of one sheet as CSV, before quoting.
pub const CSV_BYTES: usize = 128 << 20;
const MAX_SHARED_STRINGS: u64 = 16_000_000;
/// The uncompressed size of the whole archive.
const ARCHIVE_BYTES: u64 = 512 << 20;
const SHARED_STRINGS: &str = "sharedstrings.xml";
/// The uncompressed size of a sheet. A cell takes at least 15 bytes, so a sheet has under 16 million.
const SHEET_BYTES: u64 = 224 << 20;
/// The uncompressed sizes of the parts that calamine holds in memory, and of any other.
const PART_BYTES: [(&str, u64); 3] = [(SHARED_STRINGS, 128 << 20), ("styles.xml", 8 << 20), (".xml", SHEET_BYTES)];

/// Checks the sizes that the archive declares, and that they are true, before any XML is parsed.
pub fn check_archive(file: &[u8]) -> Result<(), Fault> {
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(|_| Fault::Damaged)?;
    let mut remaining = ARCHIVE_BYTES;
    for index in 0..archive.len() {
        // calamine cannot open such a part either, and reports it if it needs the part.
        let Ok(part) = archive.by_index(index) else { continue };
        let (name, size) = (part.name_raw().to_ascii_lowercase(), part.size());
        remaining = remaining.checked_sub(size).ok_or(Fault::TooLarge)?;
        if PART_BYTES.iter().any(|(ending, limit)| name.ends_with(ending.as_bytes()) && size > *limit) {
            return Err(Fault::TooLarge);
        }
        let (mut part, mut head) = (part.take(size + 1), Vec::new());
        part.by_ref().take(4096).read_to_end(&mut head).map_err(|_| Fault::Damaged)?;
        io::copy(&mut part, &mut io::sink()).map_err(|_| Fault::Damaged)?;
        let count = if name.ends_with(SHARED_STRINGS.as_bytes()) { declared_strings(&head) } else { None };
        if part.limit() == 0 || count > Some(MAX_SHARED_STRINGS) {
            return Err(Fault::Damaged);
        }
    }
    Ok(())
}

/// The number of shared strings that calamine reserves memory for.
fn declared_strings(head: &[u8]) -> Option<u64> {
    String::from_utf8_lossy(head).split_once("uniqueCount")?.1.split(['"', '\'']).nth(1)?.parse().ok()
}
