//! One sheet of a workbook as CSV, with its cells as people see them. Used by the CLI and, as WebAssembly, by the page.

// Manual: Excel | `.xlsx`: the first visible sheet with several columns, or else with any cells. Data on other visible sheets gets a warning; select one with *Sheet* (`--sheet`). Numbers keep their leading zeros; dates become ISO 8601.

mod limits;
#[cfg(target_arch = "wasm32")]
mod wasm;

use std::collections::BTreeSet;
use std::fmt::Write;
use std::io::Cursor;

use calamine::{DataRef, ExcelDateTime, Reader, SheetType, SheetVisible, Style, Xlsx, XlsxError};

type Workbook<'a> = Xlsx<Cursor<&'a [u8]>>;

/// A spreadsheet keeps 15 digits of a number.
const ROUNDED_FROM: f64 = 1e15;

/// A sheet with its name.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// Empty where the workbook has no other visible sheet.
    pub name: String,
    /// Its rows; nothing where no sheet has any.
    pub csv: String,
    /// The names of the other visible worksheets that have a non-empty cell, in workbook order. One that cannot be parsed is
    /// listed too, since it may have data.
    pub others: Vec<String>,
}

/// Why there is no sheet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The file is something else.
    Other,
    /// A password keeps it shut.
    Locked,
    /// The archive or its XML is invalid.
    Damaged,
    /// The workbook expands beyond a size limit.
    TooLarge,
    /// No worksheet has the requested name. Holds the names of the visible worksheets.
    NoSheet(Vec<String>),
}

impl Fault {
    /// The id that selects the error message.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        match self {
            Self::Other => "other",
            Self::Locked => "locked",
            Self::Damaged => "damaged",
            Self::TooLarge => "too-large",
            Self::NoSheet(_) => "no-sheet",
        }
    }
}

impl From<XlsxError> for Fault {
    fn from(error: XlsxError) -> Self {
        match error {
            XlsxError::Password => Self::Locked,
            XlsxError::FileNotFound(_) | XlsxError::RelationshipNotFound => Self::Other,
            _ => Self::Damaged,
        }
    }
}

/// Reads the worksheet with this name, even a hidden one. An exact match is preferred to one that differs in case.
///
/// Without a name, reads the first visible worksheet that has several columns, or else the first with any cells.
pub fn read(file: &[u8], name: Option<&str>) -> Result<Sheet, Fault> {
    let is_zip = file.starts_with(b"PK");
    if is_zip {
        limits::check_archive(file)?;
    }
    let mut book = Xlsx::new(Cursor::new(file)).map_err(|error| match error.into() {
        Fault::Damaged if !is_zip => Fault::Other,
        fault => fault,
    })?;
    let worksheets = || book.sheets_metadata().iter().filter(|sheet| sheet.typ == SheetType::WorkSheet);
    let is_visible = |sheet: &&calamine::Sheet| sheet.visible == SheetVisible::Visible;
    let mut visible: Vec<_> = worksheets().filter(is_visible).map(|sheet| sheet.name.clone()).collect();
    let (name, csv) = if let Some(wanted) = name {
        let lowercase = wanted.to_lowercase();
        let exact = worksheets().find(|sheet| sheet.name == wanted);
        let found = exact.or_else(|| worksheets().find(|sheet| sheet.name.to_lowercase() == lowercase));
        let Some(name) = found.map(|sheet| sheet.name.clone()) else { return Err(Fault::NoSheet(visible)) };
        let (csv, _) = csv(&mut book, &name)?;
        (name, csv)
    } else {
        let Some(sheet) = default_sheet(&mut book, &visible)? else { return Ok(Sheet::default()) };
        sheet
    };
    visible.retain(|other| *other != name);
    let name = if visible.is_empty() { String::new() } else { name };
    visible.retain(|other| has_data(&mut book, other).unwrap_or(true));
    Ok(Sheet { name, csv, others: visible })
}

/// The name and CSV of the first of these sheets that has several columns, or else of the first with any cells.
fn default_sheet(book: &mut Workbook, names: &[String]) -> Result<Option<(String, String)>, Fault> {
    let mut lone = None;
    for name in names {
        let (csv, columns) = csv(book, name)?;
        match columns {
            0 => {}
            // A list of keys, or what is to be read first of all.
            1 => lone = lone.or(Some((name.clone(), csv))),
            _ => return Ok(Some((name.clone(), csv))),
        }
    }
    Ok(lone)
}

/// Whether a sheet has a non-empty cell. Nothing after the first such cell is parsed.
fn has_data(book: &mut Workbook, name: &str) -> Result<bool, XlsxError> {
    let mut reader = book.worksheet_cells_reader(name)?;
    let mut text = String::new();
    while text.is_empty()
        && let Some(cell) = reader.next_cell()?
    {
        write(cell.get_value(), 0, &mut text);
    }
    Ok(!text.is_empty())
}

/// The rows of a sheet, and how many columns they have; rows and columns without any cell are left out.
fn csv(book: &mut Workbook, name: &str) -> Result<(String, usize), Fault> {
    let mut reader = book.worksheet_cells_reader(name)?;
    let digits: Vec<usize> = reader.styles().iter().map(digits).collect();
    // All texts in one piece, and where each cell has its own: a stray cell far away makes no larger table.
    let (mut text, mut cells, mut columns) = (String::new(), Vec::new(), BTreeSet::new());
    while let Some((cell, style)) = reader.next_cell_with_style_id()? {
        let (start, (row, column)) = (text.len(), cell.get_position());
        write(cell.get_value(), digits.get(style).copied().unwrap_or_default(), &mut text);
        if text.len() > limits::CSV_BYTES {
            return Err(Fault::TooLarge);
        }
        if text.len() > start {
            columns.insert(column);
            cells.push((row, column, start..text.len()));
        }
    }
    let rows = || cells.chunk_by(|one, next| one.0 == next.0);
    // Empty cells take a separator too, so a sparse sheet can be far larger than its text.
    let size = rows().count().saturating_mul(columns.len()).saturating_add(text.len());
    if size > limits::CSV_BYTES {
        return Err(Fault::TooLarge);
    }
    let mut csv = String::with_capacity(size);
    for row in rows() {
        let mut row = row.iter().peekable();
        for (place, column) in columns.iter().enumerate() {
            csv.push_str(if place > 0 { "," } else { "" });
            let cell = row.next_if(|cell| cell.1 == *column);
            quote(cell.and_then(|cell| text.get(cell.2.clone())).unwrap_or_default(), &mut csv);
        }
        csv.push('\n');
    }
    Ok((csv, columns.len()))
}

/// How many digits a number has at least: `00042` has the format `00000`.
fn digits(style: &Style) -> usize {
    let format = style.number_format.as_ref().map_or_default(|format| format.format_code.as_str());
    if format.bytes().all(|sign| sign == b'0') { format.len().min(255) } else { 0 }
}

/// A cell as it is shown, but for what would change its value: no marks between thousands, no rounding, dates by ISO 8601.
fn write(cell: &DataRef, digits: usize, text: &mut String) {
    // Nothing fails that writes into a text.
    let _ = match cell {
        DataRef::Empty => Ok(()),
        // As the spreadsheet shows it. In full, it would pass for an exact id.
        DataRef::Float(number) if number.abs() >= ROUNDED_FROM => {
            text.write_str(&format!("{number:E}").replace('E', "E+"))
        }
        DataRef::Float(number) if number.fract() == 0.0 => write!(text, "{number:0digits$.0}"),
        DataRef::DateTime(time) => date(time, text),
        DataRef::Bool(is) => text.write_str(if *is { "TRUE" } else { "FALSE" }),
        DataRef::Error(error) => write!(text, "{error}"),
        DataRef::Int(number) => write!(text, "{number:0digits$}"),
        DataRef::Float(number) => write!(text, "{number}"),
        DataRef::String(said) | DataRef::DateTimeIso(said) | DataRef::DurationIso(said) => text.write_str(said),
        DataRef::SharedString(said) => text.write_str(said),
    };
}

/// A day, a time, or both.
fn date(time: &ExcelDateTime, text: &mut String) -> std::fmt::Result {
    let days = time.as_f64();
    if time.is_duration() {
        let seconds = (days * 86_400.0).round() as i64;
        return write!(text, "{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }
    let (year, month, day, hour, minute, second, milli) = time.to_ymd_hms_milli();
    if days >= 1.0 {
        write!(text, "{year:04}-{month:02}-{day:02}")?;
    }
    if days.fract() != 0.0 || days < 1.0 {
        let between = if days >= 1.0 { "T" } else { "" };
        write!(text, "{between}{hour:02}:{minute:02}:{second:02}")?;
    }
    if milli > 0 { write!(text, ".{milli:03}") } else { Ok(()) }
}

/// Adds a field, in quotes where it needs them.
fn quote(field: &str, csv: &mut String) {
    if field.contains([',', '"', '\n', '\r']) {
        csv.push('"');
        csv.push_str(&field.replace('"', "\"\""));
        csv.push('"');
    } else {
        csv.push_str(field);
    }
}
