//! The table of each key's partitions.
//!
//! A key's *route* in a topic is its partition, or the reason why it has no fixed one. It *matches* if it has the same partition number in
//! topics A and B.

use alloc::{format, string::String, vec};
use core::iter::once;

use crate::{
    report::{KeyRow, Keys, Pick},
    say::{
        Piece, Voice,
        table::{Cell, Row, Table, TableBuilder, Value},
    },
};

/// The key of records that are only counted.
pub(in crate::say) const OTHER_KEYS: Value = Value::Label("table.otherKeys");

/// One row per key: its partition in each topic, whether they match, and its traffic.
pub(super) fn keys(table: &TableBuilder) -> Table {
    let Voice { report, words, .. } = table.voice;
    let (keys, is_single) = (&report.keys, report.is_single());
    let has_key = has_key_column(keys);
    let [a, b] = table.topic_columns();
    let columns = [
        has_key.then(|| table.text_column("key", "table.key")),
        Some(a),
        (!is_single).then_some(b),
        (!is_single).then(|| table.text_column("lines-up", "table.linesUp")),
        Some(table.number_column("weight", "table.weight")),
    ];
    let rows = keys.rows.iter().map(|row| {
        // `key_b` is the key in topic B, if that differs from the one in topic A.
        let key = has_key.then(|| match (row.key.as_deref(), row.key_b.as_deref()) {
            (None, None) if keys.has_only_record_counts => table.cell(OTHER_KEYS),
            (key_a, key_b) => words.keys(key_a, key_b).into(),
        });
        let cells = key_values(row, is_single).map(|value| table.cell(value));
        Row::new(key.into_iter().chain(cells)).describing(Pick::Key { id: row.id })
    });
    table.build_truncated("table.mapping", columns.into_iter().flatten(), rows, keys.more)
}

/// Among record counts, only the keys that the user named are known. Without any, the table has no key column.
pub(in crate::say) fn has_key_column(keys: &Keys) -> bool {
    !keys.has_only_record_counts || keys.rows.iter().any(|row| row.key.is_some())
}

/// The cells after the key.
pub(in crate::say) fn key_values(row: &KeyRow, is_single: bool) -> impl Iterator<Item = Value> {
    let [a, b] = row.routes().map(Value::from);
    let comparison = [b, lines_up(row)].into_iter().filter(move |_| !is_single);
    once(a).chain(comparison).chain([Value::Weight(row.weight)])
}

/// Where the other common partitioners put the only key, each with a button that selects it.
pub(super) fn other_clients(table: &TableBuilder) -> Table {
    let voice = table.voice;
    let columns = [
        table.text_column("client", "others.client"),
        table.text_column("also", "others.also"),
        table.number_column("partition", "table.partition"),
        table.text_column("use", "choices.take"),
    ];
    let rows = voice.report.mapping.other_partitioners.iter().map(|&(id, partition)| {
        let [name, also] = ["name", "also"].map(|part| voice.plain_message(&format!("others.{id}.{part}")));
        let set = vec![["a.client", id].map(String::from)];
        let button = Piece::Set { set, text: voice.plain_message("choices.take"), title: name.clone() };
        Row::new([name.into(), also.into(), Cell::index(Some(partition)), button.into()])
    });
    table.build("others.title", columns, rows)
}

/// Whether the key's partitions match, or why that cannot be said.
fn lines_up(row: &KeyRow) -> Value {
    match row.lines_up {
        Some(true) => Value::Match("table.yes"),
        Some(false) => Value::Label("table.no"),
        None => match row.routes().into_iter().find(|route| route.partition.is_none()) {
            // Says why the key has no fixed partition in that topic.
            Some(route_without_partition) => route_without_partition.into(),
            // The key has its partitions, but they are not compared: there is one topic, or it is the null key.
            None => Value::Label("table.noJoin"),
        },
    }
}
