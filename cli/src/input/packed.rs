//! Files that come packed: the text of a `.gz`, and a sheet of a workbook as CSV.

use std::io::{self, Cursor, Read};

use copartition::say::Words;
use copartition_workbook::Fault;
use flate2::read::MultiGzDecoder;

use super::nearest::with_names;
use crate::Result;

/// What is in a file; any other file is as it is.
pub struct Inside<'a> {
    input: Box<dyn Read + Send + 'a>,
    /// The name of the workbook's sheet; empty where it has no other.
    pub sheet: Option<String>,
    /// The workbook's other sheets that have data.
    pub other_sheets: Vec<String>,
    /// What is to be said where it cannot be unpacked.
    damaged: Option<String>,
}

impl<'a> Inside<'a> {
    /// `sheet` selects one of a workbook.
    pub fn of(mut input: impl Read + Send + 'a, sheet: Option<&str>, words: &Words) -> Result<Self> {
        let said = |id: &str| words.text(&format!("unread.file-{id}"));
        let mut head = Vec::new();
        input.by_ref().take(4).read_to_end(&mut head)?;
        let is_gzip = head.starts_with(&[0x1f, 0x8b]);
        let is_book = matches!(head[..], [b'P', b'K', 3, 4] | [0xd0, 0xcf, 0x11, 0xe0]);
        let mut input: Box<dyn Read + Send> = Box::new(Cursor::new(head).chain(input));
        if is_gzip {
            return Ok(Self {
                input: Box::new(MultiGzDecoder::new(input)),
                sheet: None,
                other_sheets: Vec::new(),
                damaged: Some(said("damaged")),
            });
        }
        if is_book {
            let mut file = Vec::new();
            input.read_to_end(&mut file)?;
            match copartition_workbook::read(&file, sheet) {
                Ok(sheet) => {
                    return Ok(Self {
                        input: Box::new(Cursor::new(sheet.csv)),
                        sheet: Some(sheet.name),
                        other_sheets: sheet.others,
                        damaged: None,
                    });
                }
                // The reader says what to do with it.
                Err(Fault::Other) => input = Box::new(Cursor::new(file)),
                Err(Fault::NoSheet(names)) => {
                    let message = words.with("cli.noSheet", &[("given", sheet.unwrap_or_default())], 1);
                    return Err(with_names(words, message, &names).into());
                }
                Err(fault) => return Err(said(fault.id()).into()),
            }
        }
        Ok(Self { input, sheet: None, other_sheets: Vec::new(), damaged: None })
    }

    /// The next so many bytes, or fewer at its end.
    pub fn piece(&mut self, size: usize, piece: &mut Vec<u8>) -> Result {
        piece.clear();
        self.read_rest(|rest| rest.take(size as u64).read_to_end(piece).map(drop))
    }

    /// Lets `read` take what is left. Its error is reported as damage if the input is compressed.
    pub fn read_rest(&mut self, read: impl FnOnce(&mut (dyn Read + Send)) -> io::Result<()>) -> Result {
        read(&mut self.input).map_err(|error| self.damaged.take().map_or_else(|| error.into(), Into::into))
    }

    /// The next `size` bytes, which are then read again.
    pub fn peek(&mut self, size: usize) -> Result<Vec<u8>> {
        let mut head = Vec::new();
        self.piece(size, &mut head)?;
        let rest = std::mem::replace(&mut self.input, Box::new(io::empty()));
        // A terminal would wait for a second end of file.
        self.input = Box::new(Cursor::new(head.clone()).chain(rest.take(if head.len() < size { 0 } else { u64::MAX })));
        Ok(head)
    }
}
