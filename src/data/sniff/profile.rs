//! The profile of a sampled column: its type, and how many are distinct. The rules for roles read only this.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use crate::data::{
    model::{
        Code, Column, Row, Style,
        names::{Meaning, is_value_like},
        values,
    },
    text::{
        number::{self, Known},
        time::moment,
    },
};

/// What a value looks like.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueShape {
    Number,
    /// A date, with or without a time.
    Date,
    /// Text with digits or punctuation, such as `SH-40020` or an address.
    Code,
    UpperCase,
    LowerCase,
    MixedCase,
    /// More than a few words.
    Prose,
}

impl ValueShape {
    pub fn of(text: &str) -> Self {
        const MAX_WORDS: usize = 4;
        let starts_with_date =
            matches!(text.as_bytes(), [b'1' | b'2', _, _, _, b'-' | b'/', _, _, b'-' | b'/', _, _, ..]);
        match (text.contains(char::is_uppercase), text.contains(char::is_lowercase)) {
            _ if is_number(text.trim_start_matches('-'), Style::default()) => Self::Number,
            _ if starts_with_date && (text.len() == "2000-01-01".len() || moment(text.as_bytes()).is_some()) => {
                Self::Date
            }
            _ if text.split(' ').nth(MAX_WORDS).is_some() => Self::Prose,
            _ if is_value_like(text) => Self::Code,
            (true, false) => Self::UpperCase,
            (true, true) => Self::MixedCase,
            (false, _) => Self::LowerCase,
        }
    }

    /// The shape that nine in ten of a column's values have.
    pub fn common(rows: &[Row], place: usize) -> Option<Self> {
        let shapes: Vec<Self> = values(rows, place).map(|value| Self::of(value)).collect();
        let is_common = |shape: &Self| 10 * shapes.iter().filter(|other| *other == shape).count() >= 9 * shapes.len();
        [Self::Number, Self::Date, Self::Code, Self::UpperCase, Self::LowerCase, Self::MixedCase, Self::Prose]
            .into_iter()
            .find(is_common)
            .filter(|_| !shapes.is_empty())
    }
}

pub(super) struct Profile {
    /// What the column's name suggests.
    pub meaning: Meaning,
    /// Whether most values are non-negative numbers.
    pub is_number: bool,
    pub distinct: usize,
    pub non_null: usize,
    /// The values, if all are integers.
    pub integers: Option<Vec<u64>>,
}

impl Profile {
    pub fn of(rows: &[Row], place: usize, column: &Column) -> Self {
        let integer = |value: &String| {
            let (weight, _) = number::read(value.as_bytes(), column.style).ok()?;
            (weight.thousandths() % 1_000 == 0).then_some(weight.thousandths() / 1_000)
        };
        Self {
            meaning: Meaning::of(&column.name),
            is_number: column.is_number,
            distinct: values(rows, place).collect::<BTreeSet<_>>().len(),
            non_null: values(rows, place).count(),
            integers: values(rows, place).map(integer).collect(),
        }
    }

    pub const fn is_unique(&self) -> bool {
        self.distinct == self.non_null
    }

    pub fn is_constant(&self) -> bool {
        self.distinct < 2 && self.non_null > 1
    }

    /// Whether the values are seconds, milliseconds or microseconds since 1970, between 2001 and 2065.
    pub fn is_time(&self) -> bool {
        let is_time = |number: &u64| {
            [1, 1_000, 1_000_000].iter().any(|unit| (1_000_000_000..3_000_000_000).contains(&(number / unit)))
        };
        self.integers.as_ref().is_some_and(|numbers| !numbers.is_empty() && numbers.iter().all(is_time))
    }

    pub fn is_sorted(&self, ordered: fn(&u64, &u64) -> bool) -> bool {
        self.integers.as_ref().is_some_and(|numbers| numbers.is_sorted_by(ordered))
    }
}

/// One broken weight does not hide the column.
pub(super) fn mostly_numbers(rows: &[Row], place: usize) -> bool {
    let style = style(rows, place, Known::default());
    2 * values(rows, place).filter(|value| is_number(value, style)).count() > values(rows, place).count()
}

pub(super) fn is_number(value: &str, style: Style) -> bool {
    !matches!(number::read(value.as_bytes(), style), Err(Code::WeightNotANumber | Code::WeightNegative))
}

pub(super) fn style(rows: &[Row], place: usize, known: Known) -> Style {
    Style::of(values(rows, place).map(String::as_bytes), known)
}

/// Whether a column numbers its rows from 0 or 1.
pub(super) fn is_index(rows: &[Row], place: usize) -> bool {
    let numbers: Vec<u64> = values(rows, place).map_while(|value| value.parse().ok()).collect();
    let first = numbers.first().copied().unwrap_or(2);
    numbers.len() == rows.len()
        && first < 2
        && numbers.iter().zip(first..).all(|(number, expected)| *number == expected)
}
