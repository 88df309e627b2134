//! The tables of a partition count change.
//!
//! Here [`Report::shown`] compares the topic with itself: topic A is the topic before the change, and topic B after it.
//! A column is given as (id, header message), and a row's [`Pick`] is the chart element that the row describes.

use crate::{
    report::{KeyRow, Pick, Report},
    say::table::{Cell, Highlight, Row, Table, TableBuilder, Value},
};

/// Each key's partition before and after the change.
pub(super) fn keys(table: &TableBuilder) -> Table {
    let keys = &table.voice.report.shown().keys;
    let columns = [
        table.text_column("key", "table.key"),
        table.number_column("before", "table.before"),
        table.number_column("after", "table.after"),
        table.text_column("moves", "table.moves"),
        table.number_column("weight", "table.weight"),
    ];
    let rows = keys.rows.iter().map(|row| {
        let key = table.voice.words.key(row.key.as_deref()).into();
        let cells = key_values(row).map(|value| table.cell(value));
        Row::new([key].into_iter().chain(cells)).describing(Pick::Key { id: row.id })
    });
    table.build_truncated("table.change", columns, rows, keys.more)
}

/// The cells after the key.
pub(in crate::say) fn key_values(row: &KeyRow) -> [Value; 4] {
    let [before, after] = row.routes().map(Value::from);
    let moves = match row.lines_up {
        None => Value::Missing,
        Some(true) => Value::Label("table.stays"),
        Some(false) => Value::Label("table.moved"),
    };
    [before, after, moves, Value::Weight(row.weight)]
}

/// For each new partition count: what would move, the skew, and the share of keys with the same partition in the scenario's other topic.
pub(super) fn by_count(table: &TableBuilder) -> Table {
    let report = table.voice.report;
    let columns = [
        table.number_column("count", "table.count"),
        table.number_column("moved", "table.movedKeys"),
        table.number_column("traffic", "table.movedTraffic"),
        table.number_column("ratio", "load.ratio"),
        table.number_column("together", "table.bothLineUp"),
    ];
    let candidate_counts = report.change.iter().flat_map(|change| &change.curve);
    let rows = candidate_counts.map(|row| {
        let matching_other_topic = row.together;
        let cells = [
            Cell::index(Some(row.count)),
            table.percent(row.moved_keys),
            table.percent(row.moved_weight),
            table.ratio(row.max_over_mean),
            table.percent(matching_other_topic),
        ];
        let is_selected = row.count == report.shown().settings.b.partitions;
        Row::new(cells).describing(Pick::Count { count: row.count }).highlight_if(is_selected, Highlight::Current)
    });
    table.build("table.change-curve", columns, rows)
}

/// The keys that go from each old partition to each new one. Those that stay are highlighted.
pub(super) fn flows(table: &TableBuilder) -> Table {
    let Report { alignment, settings, .. } = table.voice.report.shown();
    let columns = [
        table.number_column("from", "table.before"),
        table.number_column("to", "table.after"),
        table.number_column("keys", "table.keys"),
        table.number_column("share", "table.traffic"),
    ];
    // With many partitions, a row covers this many adjacent ones.
    let group_size = alignment.group;
    let rows = alignment.rows.iter().map(|row| {
        let from = Cell::partition_group(row.a, group_size, &settings.a);
        let to = Cell::partition_group(row.b, group_size, &settings.b);
        Row::new([from, to, table.count(row.keys), table.percent(row.share)])
            .describing(Pick::Pair { a: row.a, b: row.b })
            .highlight_if(row.a == row.b, Highlight::Current)
    });
    let unlisted_rows = alignment.more;
    table.build_truncated("table.change-flows", columns, rows, unlisted_rows)
}
