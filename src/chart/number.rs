//! Formats the counts, percentages and ranges in a chart's labels, in the chart's language, and works out the space for labels.

use alloc::{
    format,
    string::{String, ToString},
};

use super::scene::Font;
use crate::{
    copartition::Cell,
    report::Report,
    scenario::Measure,
    text::{
        Labels,
        labels::fill,
        number::{self, Precision},
        shorten::columns,
    },
};

/// An integer with thousands separators: `10,000`.
pub fn count(value: impl Into<u64>, labels: &Labels) -> String {
    number::localize(&value.into().to_string(), labels.thousands(), labels.decimal())
}

/// A share as a short percentage: `4.2%`, `17%`.
pub fn percent(share: f64, labels: &Labels) -> String {
    number::percent(share, Precision::Compact, labels.percent(), labels.separators())
}

/// A share as a percentage with up to one decimal: `16.7%`.
pub fn percent_tenths(share: f64, labels: &Labels) -> String {
    number::percent(share, Precision::Tenths, labels.percent(), labels.separators())
}

/// An inclusive range of partitions or consumers: `4–7`, or `4` if it has only one.
pub fn range(first: u32, last: u32) -> String {
    if last > first { format!("{first}–{last}") } else { first.to_string() }
}

/// The longest of `no partition 4–7`, `no 4–7` and `4–7` that fits in a width.
pub fn missing_partitions(range: String, width: f64, labels: &Labels) -> String {
    let texts = [labels.no_partition(), labels.no_partition_short()].map(|template| fill(template, &range));
    texts.into_iter().find(|text| Font::LABEL.words_fit(text, width)).unwrap_or(range)
}

/// `1 key`, `1,000 keys`.
pub fn keys(keys: u32, labels: &Labels) -> String {
    fill(if keys == 1 { labels.keys_one() } else { labels.keys_many() }, &count(keys, labels))
}

/// `1 partition`, `12 partitions`.
pub fn partitions(number: u32, labels: &Labels) -> String {
    fill(if number == 1 { labels.partitions_one() } else { labels.partitions_many() }, &count(number, labels))
}

/// `1 more partition`, `12 more partitions`.
pub fn more_partitions(number: u32, labels: &Labels) -> String {
    fill(if number == 1 { labels.one_more_partition() } else { labels.more_partitions() }, &count(number, labels))
}

/// `3 keys`, and `×3` for less room. A bare number would read as a key or a partition.
pub fn key_counts(number: u32, labels: &Labels) -> [String; 2] {
    [keys(number, labels), ["×", &count(number, labels)].concat()]
}

/// The number of keys in a pair of partitions, or that pair's share of the records if the input has only record counts.
pub fn cell_amount(report: &Report, cell: &Cell, labels: &Labels) -> String {
    if report.keys.has_only_record_counts {
        percent(report.alignment.share_of(cell, Measure::Traffic), labels)
    } else {
        keys(cell.keys as u32, labels)
    }
}

/// The smallest power of two `n` such that labelling every `n`th mark leaves `label_size` pixels per label. Marks are `pitch` pixels apart.
pub fn label_step(pitch: f64, label_size: f64) -> u32 {
    const MAX_STEP: u32 = 1 << 20;
    let mut step = 1;
    while pitch * f64::from(step) < label_size && step < MAX_STEP {
        step *= 2;
    }
    step
}

/// The width of the widest text in monospace columns; 0 if there are none.
pub fn max_columns(texts: &[String]) -> usize {
    texts.iter().map(|text| columns(text)).fold(0, usize::max)
}
