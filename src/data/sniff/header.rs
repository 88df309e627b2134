//! Whether the first row is a header. It is dropped only on positive evidence.

use alloc::{string::String, vec::Vec};

use super::profile::{ValueShape, is_index, is_number, mostly_numbers};
use crate::data::{
    model::{
        Form, Row, Style,
        names::{Meaning, is_column_name, is_value_like},
        values,
    },
    text::is_null,
};

/// Fewer rows do not show the shape of a column.
const MIN_ROWS_FOR_SHAPE: usize = 3;

/// Among this many rows, a row of data would have a word that occurs again.
const MIN_ROWS_FOR_NOVELTY: usize = 20;

/// What the first row is, from certainly data to certainly a header.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FirstRow {
    Data,
    ProbablyData,
    ProbablyHeader,
    Header,
}

impl FirstRow {
    pub(super) const fn is_header(self) -> bool {
        matches!(self, Self::ProbablyHeader | Self::Header)
    }

    /// The first rule that applies decides.
    pub(super) fn of(rows: &[Row]) -> Self {
        let Some((first, rest)) = rows.split_first() else { return Self::Data };
        let cells: Vec<Cell> =
            (0..).zip(first).filter_map(|(place, text)| Some(Cell::of(text.as_ref()?, rest, place))).collect();
        let count = |test: fn(&Cell) -> bool| cells.iter().filter(|cell| test(cell)).count();
        let any = |test: fn(&Cell) -> bool| count(test) > 0;

        // Spreadsheets save empty columns, and pandas an unnamed index.
        let may_be_unnamed = |place| values(rest, place).next().is_none() || (place == 0 && is_index(rest, 0));
        let has_gap = (0..).zip(first).any(|(place, text)| text.is_none() && !may_be_unnamed(place));
        let (is_table, known) = (first.len() > 1, count(|cell| cell.is_known_name));
        let (repeats, contrasts) = (any(|cell| cell.repeats), count(|cell| cell.is_word_above_codes));
        let names_key = cells.iter().any(Cell::names_key);
        let names_entity = any(|cell| cell.stands_out && matches!(cell.meaning, Meaning::Entity | Meaning::Group));
        let only_words = !any(|cell| cell.is_value_like);
        let shows_shapes = rest.len() >= MIN_ROWS_FOR_SHAPE;
        // `user-1,n/a` above `user-2,5` is a row with a missing number.
        let lacks_number = (repeats || any(|cell| cell.is_value_like && !cell.is_above_numbers))
            && !any(|cell| cell.is_above_numbers && cell.meaning != Meaning::Unknown && !cell.text.starts_with('-'))
            && known == 0;
        // `api_key` above other words, or `ID` above other country codes.
        let may_be_key = !is_table && names_key && contrasts == 0 && !any(|cell| cell.text.eq_ignore_ascii_case("key"));

        let rules = [
            (cells.is_empty(), Self::Data),
            (
                has_gap || cells.iter().any(Cell::is_number_or_null),
                if known > 1 { Self::ProbablyData } else { Self::Data },
            ),
            (rest.is_empty(), if known > 1 && known == cells.len() { Self::Header } else { Self::Data }),
            (known > 0 && first.first() == Some(&None), Self::Header),
            (
                is_table && any(|cell| cell.is_above_numbers),
                if lacks_number { Self::ProbablyData } else { Self::Header },
            ),
            (repeats, if names_key || known > 1 { Self::ProbablyData } else { Self::Data }),
            (may_be_key, Self::ProbablyHeader),
            (names_key || count(|cell| cell.stands_out) > 1, Self::Header),
            (contrasts > 0 && (names_entity || is_table && known > 0), Self::Header),
            (is_table && names_entity && only_words && rest.len() >= MIN_ROWS_FOR_NOVELTY, Self::Header),
            // The row has another shape than its columns.
            (
                shows_shapes
                    && is_table
                    && (contrasts > 1 || only_words && (contrasts > 0 || !any(|cell| !cell.differs))),
                Self::Header,
            ),
            (only_words && (names_entity || shows_shapes && contrasts > 0), Self::ProbablyHeader),
            (any(|cell| cell.stands_out) || contrasts > 0 && rest.len() > 1, Self::ProbablyData),
        ];
        rules.into_iter().find(|(applies, _)| *applies).map_or(Self::Data, |(_, first_row)| first_row)
    }
}

/// A cell of the first row, compared with the rest of its column.
#[expect(clippy::struct_excessive_bools, reason = "independent findings")]
struct Cell<'a> {
    text: &'a str,
    meaning: Meaning,
    is_known_name: bool,
    is_value_like: bool,
    /// Whether it is a known name, and most values below it are not.
    stands_out: bool,
    /// Whether it occurs again in its column.
    repeats: bool,
    is_above_numbers: bool,
    /// As `shipment` is above `SH-40020`.
    is_word_above_codes: bool,
    /// Whether the values below it have one shape, and it has another.
    differs: bool,
}

impl<'a> Cell<'a> {
    fn of(text: &'a str, rest: &[Row], place: usize) -> Self {
        const COMPARED: usize = 20;
        let (text, below) = (text.trim(), || values(rest, place));
        let is_known_name = is_column_name(text);
        let known_below = || below().take(COMPARED).filter(|value| is_column_name(value)).count();
        // A few odd values do not change what a column is.
        let is_above_codes = 10 * below().filter(|value| is_value_like(value)).count() > 9 * below().count();
        Self {
            text,
            meaning: Meaning::of(text),
            is_known_name,
            is_value_like: is_value_like(text),
            stands_out: is_known_name && 2 * known_below() < rest.len().min(COMPARED),
            repeats: below().any(|value| value == text),
            is_above_numbers: mostly_numbers(rest, place),
            is_word_above_codes: !is_value_like(text) && is_above_codes,
            differs: ValueShape::common(rest, place).is_some_and(|shape| shape != ValueShape::of(text)),
        }
    }

    fn names_key(&self) -> bool {
        self.stands_out && matches!(self.meaning, Meaning::Key | Meaning::Id)
    }

    fn is_number_or_null(&self) -> bool {
        is_number(self.text.trim_start_matches('-'), Style::default()) || is_null(self.text.as_bytes(), Form::Lines)
    }
}

/// The number of title rows above the header: text with empty fields next to it, or the upper row of a two-row header.
pub(super) fn titles(rows: &[Row], width: usize) -> usize {
    let is_full = |row: &Row| row.len() == width && row.iter().all(Option::is_some);
    let is_text = |row: &Row| row.iter().flatten().all(|text: &String| !is_number(text, Style::default()));
    let count = rows.iter().take_while(|row| width > 1 && row.len() == width && !is_full(row) && is_text(row)).count();
    let is_named = |rows: &[Row]| rows.first().is_some_and(is_full) && FirstRow::of(rows) == FirstRow::Header;
    let is_known = |row: &Row| row.iter().flatten().all(|name| is_column_name(name));
    let has_two_rows = matches!(&rows[count..], [upper, lower, rest @ ..]
        if width > 1 && is_full(upper) && is_full(lower) && is_text(upper) && !is_known(upper) && is_known(lower)
            && (0..width).any(|place| mostly_numbers(rest, place)));
    let count = count + usize::from(has_two_rows);
    if count > 0 && rows.get(count..).is_some_and(is_named) { count } else { 0 }
}
