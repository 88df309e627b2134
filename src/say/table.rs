//! A table, and the helpers that the panels build theirs with.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use core::{cell::Cell, ops::Range};
use serde::Serialize;

use super::{Piece, Text, TopicSettings, Voice, words::NOTHING};
use crate::{report::Pick, scenario::TopicId};

/// A localized table with formatted cells. Returned by [`Voice::table`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidTable {
    /// The table's stable id, which [`Voice::table`] takes:
    ///
    /// - `mapping`: each key's partitions; `topics`: the topics, grouped into co-partitioned sets; `trace`: one key's partitioning steps
    /// - `alignment`: keys per pair of partitions; `alignment-by-count`: matches by partition count of topic B
    /// - `load`: each partition's load; `load-choices`: the load with other key columns or salts; `consumers`: the partition assignment
    /// - `change`: each key's partition before and after a resize; `change-curve`: what moves, by new partition count; `change-flows`: the
    ///   moves between partitions
    /// - `plan`: traffic shares by partition count; `plan-comparison`: benefit and cost; `plan-options`: alternatives to more partitions
    /// - `lag`, `lag-partitions`: modelled lag over time and per partition; `replay`: the events of a simulated join or resize
    /// - `producer`: candidate clients; `producer-misfits`: unexplained records; `producer-change`: where the producer changed;
    ///   `producer-causes`: causes of missed joins
    /// - `redis`, `redis-keys`: each key's slot; `masters`: the masters; `redis-slots`, `redis-hot-tags`: the busiest slots and hash tags;
    ///   `redis-tags`: hash tag options; `redis-command`: each command's reply
    /// - `observed`, and `observed-2` to `observed-4`: values from the output of a cluster's tools
    pub id: &'static str,
    /// The localized title of the table, such as "partition of each key".
    pub caption: Text,
    /// The column headers, from left to right.
    pub columns: Vec<SaidColumn>,
    /// The rows, each with one cell per column.
    pub rows: Vec<SaidRow>,
    /// A phrase with the number of omitted rows, such as "12 more"; empty if there are none. It does not count rows outside the range given
    /// to [`Voice::part_of_table`].
    pub more: String,
}

/// A column of a [`SaidTable`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidColumn {
    /// The column's id, which is the same in every language, such as `key`, or `a` for topic A's column.
    pub id: String,
    /// The localized header text, or the name of the column's topic.
    pub head: String,
    /// The letter of the column's topic, `A` or `B`, to display instead of the header; `None` to display `head`.
    pub badge: Option<&'static str>,
    /// A header that spans this column and the adjacent columns with the same group; `None` if there is none.
    pub group: Option<String>,
    /// Whether the column is numeric, and so is best aligned to the right. Its cells are still formatted text.
    pub is_number: bool,
}

/// A row of a [`SaidTable`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidRow {
    /// The key, partition or other chart element that the row describes, as an id for [`Pick::from_id`], such as `key:3`; `None` if there
    /// is none.
    pub pick: Option<String>,
    /// Why the row is highlighted; empty if it is not.
    ///
    /// - `now`: the row to look at first, usually the current setting or step
    /// - `busiest`: the busiest or a hot partition, consumer or the like
    /// - `parts`: the partitioning step at which the two topics diverge
    /// - `runs`, `refused`: a Redis command that is accepted, or that fails
    pub mark: &'static str,
    /// The cells, one per column. A newline separates paragraphs in a cell.
    pub cells: Vec<Text>,
}

impl SaidRow {
    pub(super) fn new(
        pick: impl Into<Option<Pick>>,
        mark: &'static str,
        cells: impl IntoIterator<Item = Text>,
    ) -> Self {
        Self { pick: pick.into().map(|pick| pick.id()), mark, cells: cells.into_iter().collect() }
    }
}

pub(super) type Make = fn(&Maker) -> SaidTable;

/// What a table is made with.
pub(super) struct Maker<'a> {
    pub voice: &'a Voice<'a>,
    pub id: &'static str,
    /// The rows that are wanted.
    pub part: Range<usize>,
    /// How many there are behind them.
    pub more: Cell<u32>,
}

impl Maker<'_> {
    /// A table whose caption has its name in the words.
    pub(super) fn table<T>(
        &self,
        columns: impl IntoIterator<Item = SaidColumn>,
        rows: impl IntoIterator<Item = T>,
        more: u32,
        row: impl FnMut(T) -> SaidRow,
    ) -> SaidTable {
        let mut all = rows.into_iter().skip(self.part.start);
        let rows = all.by_ref().take(self.part.len()).map(row).collect();
        self.more.set(more + all.count() as u32);
        let table = SaidTable {
            id: self.id,
            caption: self.voice.say(&format!("table.{}", self.id), &[]),
            columns: columns.into_iter().collect(),
            rows,
            more: self.voice.some("table.more", more).plain(),
        };
        if self.voice.report.is_single() { without_second_topic(table) } else { table }
    }

    pub(super) fn word(&self, id: &str) -> String {
        self.voice.words.text(id)
    }

    /// A consumer's name: "consumer 0" for people, and its id in CSV.
    pub(super) fn consumer(&self, member: u32) -> String {
        self.voice.plain("consumer.name", &[("n", member.to_string().into())])
    }

    /// A column whose head is the message `table.ID`.
    pub(super) fn text(&self, id: &str) -> SaidColumn {
        self.text_as(id, &format!("table.{id}"))
    }

    pub(super) fn number(&self, id: &str) -> SaidColumn {
        SaidColumn { is_number: true, ..self.text(id) }
    }

    pub(super) fn text_as(&self, id: &str, head: &str) -> SaidColumn {
        SaidColumn { id: id.into(), head: self.word(head), badge: None, group: None, is_number: false }
    }

    pub(super) fn number_as(&self, id: &str, head: &str) -> SaidColumn {
        SaidColumn { is_number: true, ..self.text_as(id, head) }
    }

    pub(super) fn numbers<const N: usize>(&self, columns: [(&str, &str); N]) -> [SaidColumn; N] {
        columns.map(|(id, head)| self.number_as(id, head))
    }

    /// A column of numbers for each topic.
    pub(super) fn topics(&self) -> [SaidColumn; 2] {
        self.voice.topics().map(|(id, topic, _)| {
            let (head, badge) = (self.voice.name(topic), Some(TopicId::named(id).select("A", "B")));
            SaidColumn { id: id.into(), head, badge, group: None, is_number: true }
        })
    }

    /// A partition, or why there is none.
    pub(super) fn place(&self, partition: Option<u32>, way: &'static str) -> Text {
        if let Some(partition) = partition {
            return partition.to_string().into();
        }
        Piece::Way { way, text: self.voice.way(way), title: self.word(&format!("way.{way}.title")) }.into()
    }

    /// A share; all of it is pointed out as what lines up.
    pub(super) fn whole(&self, share: Option<f64>) -> Text {
        let text = self.voice.words.share(share);
        if share == Some(1.0) { Piece::LinesUp { on: text }.into() } else { text.into() }
    }
}

/// The number of a partition, or of those that a row stands for where there are too many for one each.
pub(super) fn group(first: u32, group: u32, topic: &TopicSettings) -> Text {
    let last = first.saturating_add(group).min(topic.partitions).saturating_sub(1);
    if last > first { format!("{first}–{last}").into() } else { first.to_string().into() }
}

/// What is there, as it is written; else a dash.
pub(super) fn or_nothing(value: Option<impl ToString>) -> String {
    value.map_or_else(|| NOTHING.into(), |value| value.to_string())
}

/// The ids of columns that describe topic B or the pair.
const SECOND_TOPIC: [&str; 6] = ["b", "lines-up", "together", "join", "ratio-b", "busiest-b"];

fn without_second_topic(mut table: SaidTable) -> SaidTable {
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
