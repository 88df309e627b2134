//! What was not as it should be, and in which lines.

use alloc::vec::Vec;

/// What was not as it should be. The words are the page's, found by [`Code::id`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    /// The file has no text at all.
    Empty,
    /// The file has NUL bytes where text should be; none of it was read.
    Binary,
    /// The file is a workbook: Excel can save its sheet as CSV.
    Workbook,
    /// The file is packed; what is in it can be read once it is unpacked.
    Compressed,
    /// The file is Parquet, ORC or Avro, which a query engine can write as CSV.
    Columnar,
    /// A UTF-16 file ends within a character.
    CutCharacter,
    /// A row is longer than [`ROW_LIMIT`](crate::data::ROW_LIMIT).
    RowTooLong,
    /// A field begins with a quote and does not end with one; the line is left out, and reading goes on after it.
    OpenQuote,
    /// A row has fewer fields than there are columns, so nobody can tell which is missing.
    TooFewFields,
    /// A row has more fields than there are columns.
    TooManyFields,
    /// A row is not JSON, or the array around the rows does not end.
    BrokenJson,
    /// A row is JSON of another kind than the first ones: a value among objects, an object among values, or text behind the array.
    OtherJson,
    /// A line beside the rows of a printed table.
    NotARow,
    /// A value with a NUL byte in a text file.
    NulByte,
    /// A row without a weight where a weight column is chosen.
    WeightMissing,
    /// A weight that is no number.
    WeightNotANumber,
    /// A weight below zero.
    WeightNegative,
    /// With this weight the sum would be more than 10^15.
    WeightTooLarge,
    /// A weight such as `1,500`: one and a half, or fifteen hundred.
    WeightAmbiguous,
    /// A weight with a decimal comma.
    WeightComma,
    /// A weight with more than three decimals, rounded.
    WeightRounded,
    /// A JSON object without a chosen field, which is null.
    FieldMissing,
    /// The word NULL in a printed table, which is null.
    NullText,
    /// A value that is not UTF-8; its bytes are used as they are.
    NotUtf8,
    /// A value with half a surrogate pair, from a UTF-16 file; it stands as its three bytes.
    LoneSurrogate,
    /// An empty field of a printed table, which is null: psql prints both alike.
    EmptyText,
    /// A key that the program that printed it had cut: `5f0c1b7e-9a34-4f1...`. Its partition is not the one of the whole key.
    KeyCut,
    /// The program that printed the table left rows out of it.
    TableCut,
    /// There are more different rows than [`TABLE_LIMIT`](crate::data::TABLE_LIMIT) has room for.
    TableFull,
    /// A key does not have the length that its prefix gives.
    KeyLength,
    /// A key is not valid base64.
    NotBase64,
}

impl Code {
    /// Every code.
    pub const ALL: [Self; 31] = [
        Self::Empty,
        Self::Binary,
        Self::Workbook,
        Self::Compressed,
        Self::Columnar,
        Self::CutCharacter,
        Self::RowTooLong,
        Self::OpenQuote,
        Self::TooFewFields,
        Self::TooManyFields,
        Self::BrokenJson,
        Self::OtherJson,
        Self::NotARow,
        Self::NulByte,
        Self::WeightMissing,
        Self::WeightNotANumber,
        Self::WeightNegative,
        Self::WeightTooLarge,
        Self::WeightAmbiguous,
        Self::WeightComma,
        Self::WeightRounded,
        Self::FieldMissing,
        Self::NullText,
        Self::NotUtf8,
        Self::LoneSurrogate,
        Self::EmptyText,
        Self::KeyCut,
        Self::TableCut,
        Self::TableFull,
        Self::KeyLength,
        Self::NotBase64,
    ];

    /// Its name for the language files.
    ///
    /// ```
    /// assert_eq!(copartition::data::Code::OpenQuote.id(), "open-quote");
    /// ```
    pub const fn id(self) -> &'static str {
        match self {
            Self::Empty => "file-empty",
            Self::Binary => "file-binary",
            Self::Workbook => "file-workbook",
            Self::Compressed => "file-compressed",
            Self::Columnar => "file-columnar",
            Self::CutCharacter => "cut-character",
            Self::RowTooLong => "row-too-long",
            Self::OpenQuote => "open-quote",
            Self::TooFewFields => "too-few-fields",
            Self::TooManyFields => "too-many-fields",
            Self::BrokenJson => "broken-json",
            Self::OtherJson => "other-json",
            Self::NotARow => "not-a-row",
            Self::NulByte => "nul-byte",
            Self::WeightMissing => "weight-missing",
            Self::WeightNotANumber => "weight-not-a-number",
            Self::WeightNegative => "weight-negative",
            Self::WeightTooLarge => "weight-too-large",
            Self::WeightAmbiguous => "weight-ambiguous",
            Self::WeightComma => "weight-comma",
            Self::WeightRounded => "weight-rounded",
            Self::FieldMissing => "field-missing",
            Self::NullText => "null-text",
            Self::NotUtf8 => "not-utf-8",
            Self::LoneSurrogate => "lone-surrogate",
            Self::EmptyText => "empty-text",
            Self::KeyCut => "key-cut",
            Self::TableCut => "table-cut",
            Self::TableFull => "table-full",
            Self::KeyLength => "key-length",
            Self::NotBase64 => "not-base64",
        }
    }

    /// Whether the rows with this note are in the table all the same.
    ///
    /// ```
    /// use copartition::data::Code;
    /// assert!(Code::WeightRounded.is_used());
    /// assert!(!Code::WeightNegative.is_used());
    /// ```
    pub const fn is_used(self) -> bool {
        matches!(
            self,
            Self::CutCharacter
                | Self::WeightComma
                | Self::WeightRounded
                | Self::FieldMissing
                | Self::NullText
                | Self::NotUtf8
                | Self::LoneSurrogate
                | Self::EmptyText
                | Self::KeyCut
                | Self::TableCut
        )
    }
}

/// How often something was not as it should be, and where first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// What it is.
    pub code: Code,
    /// How many lines.
    pub count: u32,
    /// The first [`Note::LINES`] line numbers, from 1.
    pub lines: Vec<u32>,
}

impl Note {
    /// So many line numbers are kept.
    pub const LINES: usize = 20;
}

/// Adds a line to the note with this code.
pub(crate) fn add(notes: &mut Vec<Note>, code: Code, line: u32) {
    let note = if let Some(at) = notes.iter().position(|note| note.code == code) {
        notes.get_mut(at)
    } else {
        notes.push(Note { code, count: 0, lines: Vec::new() });
        notes.last_mut()
    };
    if let Some(note) = note {
        note.count = note.count.saturating_add(1);
        if note.lines.len() < Note::LINES {
            note.lines.push(line);
        }
    }
}
