//! The tables of values that were read from pasted cluster output, such as that of `kafka-consumer-groups.sh`, and the chart's tooltip.
//!
//! The *diagnosis* of that output has [`View`]s. A view has one row per partition, consumer or the like, and one column per quantity, such
//! as lag. Each view becomes a table, and the first is also shown as a bar chart.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::labels;
use crate::{
    observed::{
        Unit,
        client_ids::ConsumerName,
        diagnose::{Column, RowKind, View},
    },
    report::Pick,
    say::{
        SaidColumn, Text, Voice, Words,
        panel::TableSpec,
        table::{Cell, Highlight, Row, Table, TableBuilder},
        words::NOTHING,
    },
};

/// The table ids of a diagnosis's views, in order. Further views are not shown.
const IDS: [&str; 4] = ["observed", "observed-2", "observed-3", "observed-4"];

/// The message ids of a caption's first word, which says where the values come from.
const OBSERVED_CAPTION: &str = "observed.view.observed";
const SIMULATED_CAPTION: &str = "observed.view.computed";

/// One function builds all four tables, and finds the view by the requested id.
pub(super) const ALL: &[TableSpec] = &[(IDS[0], table), (IDS[1], table), (IDS[2], table), (IDS[3], table)];

/// The ids of the tables that the diagnosis has.
pub(super) fn ids(voice: &Voice) -> &'static [&'static str] {
    let view_count = voice.report.observations().map_or(0, |diagnosis| diagnosis.views.len());
    &IDS[..view_count.min(IDS.len())]
}

/// The table of the view that has the requested id.
fn table(builder: &TableBuilder) -> Table {
    let voice = builder.voice;
    let words = &voice.words;
    let index = IDS.iter().position(|id| *id == builder.id).unwrap_or_default();
    let empty_table = || builder.build(OBSERVED_CAPTION, [], []);
    let Some(diagnosis) = voice.report.observations() else { return empty_table() };
    let Some(view) = diagnosis.views.get(index) else { return empty_table() };
    let is_charted = index == 0;
    let rows = (0..row_count(view)).map(|row| {
        // Links the row to its bar in the chart. The chart reuses `Pick::Count` for this: `count` is the row's index.
        let bar = if is_charted { Some(Pick::Count { count: row as u32 }) } else { None };
        Row::new(cells(voice, view, row))
            .describing(bar)
            .highlight_if(view.columns.iter().any(|column| column.is_hot(row)), Highlight::Busiest)
    });
    let compares_assignors = view.row_kind == RowKind::Assignor;
    let caption = if compares_assignors { SIMULATED_CAPTION } else { OBSERVED_CAPTION };
    let mut table = builder.build(caption, columns(words, view), rows);
    // Such as "by partition of orders".
    let caption_end = labels::by_row(voice, view.row_kind, &diagnosis.topic);
    table.caption.extend(format!(" {caption_end}"));
    // "{n} more", or nothing if the requested page reaches the last row.
    table.unlisted_text = voice.count_if_any("table.more", table.remaining()).plain();
    table
}

/// The name and all values of the selected row of the chart.
pub(super) fn tooltip(voice: &Voice, pick: &Pick) -> Option<Text> {
    let Pick::Count { count: row_index } = *pick else { return None };
    let row = row_index as usize;
    let view = super::chart_view(voice)?;
    if row >= row_count(view) {
        return None;
    }
    let words = &voice.words;
    let kind_of_row = labels::row(words, view.row_kind);
    // Such as "partition 3".
    let name = format!("{kind_of_row} {}", row_name(voice, view, row));
    let values = view
        .columns
        .iter()
        .map(|column| format!("{}: {}", labels::unit(words, &column.unit), cell(voice, column, row).text.plain()));
    Some([name].into_iter().chain(values).collect::<Vec<_>>().join("; ").into())
}

/// The column headers: one for the rows' names, then one per quantity. In machine-readable output (JSON and CSV), a heading is its id.
fn columns(words: &Words, view: &View) -> Vec<SaidColumn> {
    let number_column = |id: &str, heading: String| {
        let head = if words.is_machine_readable() { id.into() } else { heading };
        SaidColumn { id: id.into(), head, badge: None, group: None, is_number: true }
    };
    let names = SaidColumn { is_number: false, ..number_column(view.row_kind.id(), labels::row(words, view.row_kind)) };
    let values = view.columns.iter().map(|column| number_column(column.unit.id(), labels::unit(words, &column.unit)));
    [names].into_iter().chain(values).collect()
}

/// A row's name, then its values.
fn cells(voice: &Voice, view: &View, row: usize) -> Vec<Cell> {
    let name = row_name(voice, view, row);
    let name_cell = match view.row_kind {
        RowKind::Key | RowKind::HashTag => Text::key(&name).into(),
        // Numeric names, such as partitions, sort by value.
        _ => Cell::number(name.as_str(), name.parse::<u32>().ok().map(f64::from)),
    };
    [name_cell].into_iter().chain(view.columns.iter().map(|column| cell(voice, column, row))).collect()
}

fn row_count(view: &View) -> usize {
    view.labels.len()
}

/// `index` starts at 0. JSON and CSV number the consumers from 1 instead.
fn consumer_name(voice: &Voice, index: usize) -> Option<String> {
    Some(match voice.report.observed.as_ref()?.consumer_name(index, &voice.client_ids) {
        ConsumerName::ClientId(id) => id.into(),
        ConsumerName::ReaderOf(partition) => {
            voice.message_with("observed.reader-of", &values![partition = partition]).plain()
        }
        ConsumerName::Position(position) => format!("#{position}"),
    })
}

/// What identifies a row, such as its partition number or its key.
fn row_name(voice: &Voice, view: &View, row: usize) -> String {
    if view.row_kind == RowKind::Consumer && !voice.words.is_machine_readable() {
        consumer_name(voice, row).unwrap_or_default()
    } else {
        view.labels[row].clone()
    }
}

/// A value, or a dash if it is unknown.
fn cell(voice: &Voice, column: &Column, row: usize) -> Cell {
    let value = column.values[row];
    let text = value.and_then(|value| format_value(voice, &column.unit, value));
    let sort_value = value.map(|value| value as f64);
    Cell::number(text.unwrap_or_else(|| NOTHING.into()), sort_value)
}

/// A value as text; `None` if it has none to show.
fn format_value(voice: &Voice, unit: &Unit, value: u64) -> Option<String> {
    match unit {
        // In the diagnosis, 0 means that the partition has no consumer.
        Unit::ConsumerNumber if !voice.words.is_machine_readable() => {
            consumer_name(voice, (value as usize).checked_sub(1)?)
        }
        // Identifiers have no thousands separator.
        Unit::ConsumerNumber | Unit::SlotNumber => Some(value.to_string()),
        // `weight` formats any quantity, with thousands separators.
        _ => Some(voice.words.weight(value as f64)),
    }
}
