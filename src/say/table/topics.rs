//! Tables for scenarios that do not have exactly two topics.

use alloc::format;

use super::{Maker, SaidRow, SaidTable};
use crate::say::{Text, Voice, names};

/// The ids of columns that describe topic B or the pair.
const SECOND_TOPIC: [&str; 6] = ["b", "lines-up", "together", "join", "ratio-b", "busiest-b"];

pub(super) fn without_second_topic(mut table: SaidTable) -> SaidTable {
    while let Some(index) = table.columns.iter().position(|column| SECOND_TOPIC.contains(&&*column.id)) {
        table.columns.remove(index);
        for row in &mut table.rows {
            row.cells.remove(index);
        }
    }
    for column in table.columns.iter_mut().filter(|column| column.id == "a") {
        column.badge = None;
    }
    table
}

/// Three or more topics, grouped into sets of co-partitioned topics.
pub(super) fn overview(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [
        maker.text("topic", "table.topic"),
        maker.number("partitions", "table.partitions"),
        maker.text("partitioner", "topics.partitioner"),
        maker.text("serializer", "topics.serializer"),
        maker.number("set", "topics.set"),
    ];
    maker.table(
        columns,
        &report.topics,
        |topic| {
            let cells = [
                topic.name.clone(),
                words.count(topic.partitions),
                names::title(&topic.client, words),
                words.text(&format!("format.{}", topic.format)),
                words.count(topic.class + 1),
            ];
            SaidRow::new(None, "", cells.map(Text::from))
        },
        0,
    )
}
