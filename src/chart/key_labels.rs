//! The labels of a report's keys, by the [rules for names](distinct::label).

use alloc::string::String;

use super::side::Side;
use crate::{
    report::{KeyRow, MAX_LINES, Report},
    text::{distinct, shorten::columns},
};

/// A row's key in one topic; empty if it is null.
pub(super) fn in_topic(row: &KeyRow, side: Side) -> &str {
    side.select(None, row.key_b.as_deref()).or(row.key.as_deref()).unwrap_or_default()
}

/// The columns of the longest name.
pub(super) fn widest(report: &Report) -> usize {
    report.listed_keys().take(2 * MAX_LINES as usize).map(|key| columns(visible(key))).max().unwrap_or(0)
}

/// One of a report's keys in `max_columns`; `None` if it must be left out.
pub(super) fn label(report: &Report, key: &str, max_columns: usize) -> Option<String> {
    distinct::label(visible(key), report.listed_keys(), max_columns)
}

/// The same for a chart that shortens no name.
pub(super) fn whole(key: &str, max_columns: usize) -> Option<&str> {
    Some(visible(key)).filter(|key| columns(key) <= max_columns)
}

/// Like [`label`], for a key that is named in any case.
pub(super) fn fit(report: &Report, key: &str, max_columns: usize) -> String {
    distinct::shorten(visible(key), report.listed_keys(), max_columns)
}

/// A key of the replay, which may be too light to be listed; `None` if it must be left out.
pub(crate) fn in_replay(report: &Report, key: &str, max_columns: usize) -> Option<String> {
    distinct::label(visible(key), replayed_keys(report), max_columns)
}

/// The same for a chip, which may have room for only a few characters. Any that tell the key from the others will do.
pub(crate) fn on_chip(report: &Report, key: &str, max_columns: usize) -> Option<String> {
    let label = distinct::shorten(visible(key), replayed_keys(report), max_columns);
    (!replayed_keys(report).any(|other| other != key && distinct::could_be(&label, other))).then_some(label)
}

fn replayed_keys(report: &Report) -> impl Iterator<Item = &str> {
    let replayed = report.records.iter().flat_map(|records| &records.lookups).flat_map(|row| [&row.key, &row.key_b]);
    report.listed_keys().chain(replayed.filter_map(Option::as_deref))
}

fn visible(key: &str) -> &str {
    if key.is_empty() { "\"\"" } else { key }
}
