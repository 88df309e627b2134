//! What stands in a column.

use alloc::{string::String, vec::Vec};

use crate::{
    data::{
        model::{Code, Column, Row, Style, names::Meaning, values},
        table::Table,
        text::number::{self, Known},
    },
    scenario::Weight,
};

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

/// Whether a column counts its rows from 0 or 1.
pub(super) fn is_index(rows: &[Row], place: usize) -> bool {
    let numbers: Vec<u64> = values(rows, place).map_while(|value| value.parse().ok()).collect();
    let first = numbers.first().copied().unwrap_or(2);
    numbers.len() == rows.len()
        && first < 2
        && numbers.iter().zip(first..).all(|(number, expected)| *number == expected)
}

/// What a column has in it.
pub(super) struct Facts {
    pub(super) meaning: Meaning,
    pub(super) is_number: bool,
    pub(super) distinct: usize,
    pub(super) filled: usize,
    /// Its numbers, if all of them are whole.
    pub(super) whole: Option<Vec<u64>>,
}

impl Facts {
    pub(super) fn of(rows: &[Row], place: usize, name: &str, column: &Column) -> Self {
        let mut distinct = Table::new([String::new()].into());
        for value in values(rows, place) {
            // A table that is full has as many rows as anybody asks for.
            let _ = distinct.add(value.as_bytes(), &[value.len() as u32], Weight::ONE);
        }
        let filled = values(rows, place).count();
        let whole = values(rows, place).map(|value| {
            let (weight, _) = number::read(value.as_bytes(), column.style).ok()?;
            (weight.thousandths() % 1_000 == 0).then_some(weight.thousandths() / 1_000)
        });
        let whole: Option<Vec<u64>> = whole.collect();
        Self { meaning: Meaning::of(name), is_number: column.is_number, distinct: distinct.len(), filled, whole }
    }

    pub(super) fn is_constant(&self) -> bool {
        self.distinct < 2 && self.filled > 1
    }

    /// Seconds, milliseconds, microseconds or nanoseconds since 1970, between 2001 and 2065.
    pub(super) fn is_time(&self) -> bool {
        let is_time = |number: &u64| {
            [1, 1_000, 1_000_000].iter().any(|unit| (1_000_000_000..3_000_000_000).contains(&(number / unit)))
        };
        self.whole.as_ref().is_some_and(|numbers| !numbers.is_empty() && numbers.iter().all(is_time))
    }

    pub(super) fn is_sorted(&self, ordered: fn(&u64, &u64) -> bool) -> bool {
        self.whole.as_ref().is_some_and(|numbers| numbers.is_sorted_by(ordered))
    }
}
