//! Whether the first row is a header. It is dropped only on positive evidence.

use alloc::{string::String, vec::Vec};

use super::statistics::{is_index, is_number, mostly_numbers};
use crate::data::{
    model::{
        Form, Row, Style,
        names::{Meaning, is_column_name, is_value_like},
        values,
    },
    text::is_null,
};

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

    pub(super) fn of(rows: &[Row]) -> Self {
        let Some((first, rest)) = rows.split_first() else { return Self::Data };
        let names: Vec<(usize, &str)> =
            (0..).zip(first).filter_map(|(place, name)| Some((place, name.as_ref()?.trim()))).collect();
        let count =
            |test: &dyn Fn(usize, &str) -> bool| names.iter().filter(|(place, name)| test(*place, name)).count();
        // Spreadsheets save empty columns, and pandas an unnamed index.
        let may_be_unnamed = |place| values(rest, place).next().is_none() || (place == 0 && is_index(rest, 0));
        if names.is_empty() {
            return Self::Data;
        }
        let known = count(&|_, name| is_column_name(name));
        if count(&|_, name| {
            is_number(name.trim_start_matches('-'), Style::default()) || is_null(name.as_bytes(), Form::Lines)
        }) > 0
            || (0..).zip(first).any(|(place, name)| name.is_none() && !may_be_unnamed(place))
        {
            return if known > 1 { Self::ProbablyData } else { Self::Data };
        }
        if rest.is_empty() {
            return if known > 1 && known == names.len() { Self::Header } else { Self::Data };
        }
        if known > 0 && first.first() == Some(&None) {
            return Self::Header;
        }
        let repeats = count(&|place, name| values(rest, place).any(|value| value == name)) > 0;
        let above_numbers = count(&|place, _| mostly_numbers(rest, place));
        if first.len() > 1 && above_numbers > 0 {
            let is_named = count(&|place, name| {
                mostly_numbers(rest, place) && Meaning::of(name) != Meaning::Unknown && !name.starts_with('-')
            }) > 0;
            // `user-1,n/a` above `user-2,5` is a row with a missing number.
            let like_data = repeats || count(&|place, name| is_value_like(name) && !mostly_numbers(rest, place)) > 0;
            return if like_data && !is_named && known == 0 { Self::ProbablyData } else { Self::Header };
        }
        // `customer` above `c-17`, or `email` above addresses.
        let contrasts = |place, name: &str| {
            !is_value_like(name)
                && values(rest, place).next().is_some()
                && values(rest, place).all(|value| is_value_like(value))
        };
        // In a list of such words, the first is no more a name than the others.
        let stands_out = |place, name: &str| {
            is_column_name(name)
                && 2 * values(rest, place).take(20).filter(|value| is_column_name(value)).count() < rest.len().min(20)
        };
        let names_key =
            |place, name: &str| stands_out(place, name) && matches!(Meaning::of(name), Meaning::Key | Meaning::Id);
        let names_entity =
            |place, name: &str| stands_out(place, name) && matches!(Meaning::of(name), Meaning::Usual | Meaning::Group);
        match () {
            () if repeats => {
                if count(&names_key) > 0 || known > 1 {
                    Self::ProbablyData
                } else {
                    Self::Data
                }
            }
            // `api_key` above other words, or `ID` above other country codes.
            () if first.len() == 1
                && count(&|place, name| {
                    names_key(place, name) && !contrasts(place, name) && !name.eq_ignore_ascii_case("key")
                }) > 0 =>
            {
                Self::ProbablyHeader
            }
            () if count(&names_key) > 0 || count(&stands_out) > 1 || count(&contrasts) > 1 && rest.len() > 2 => {
                Self::Header
            }
            () if count(&contrasts) > 0 && (count(&names_entity) > 0 || first.len() > 1 && known > 0) => Self::Header,
            () if count(&names_entity) > 0 && count(&|_, name| is_value_like(name)) == 0 => Self::ProbablyHeader,
            () if count(&stands_out) > 0 || count(&contrasts) > 0 && rest.len() > 1 => Self::ProbablyData,
            () => Self::Data,
        }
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
