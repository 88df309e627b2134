//! Builds a table: its columns, its cells in the reader's number format, and the requested page of its rows.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use core::ops::Range;

use super::{Cell, Row, SaidColumn, SaidRow, SaidTable, SortableTable};
use crate::{
    report::TopicSettings,
    say::{Text, Voice, ranges},
    scenario::TopicId,
};

/// The ids of the columns, in any panel's table, that describe topic B or compare it with A. They are removed if there is one topic,
/// so do not give one of these ids to any other column.
const SECOND_TOPIC_COLUMNS: [&str; 6] = ["b", "lines-up", "together", "join", "ratio-b", "busiest-b"];

/// What a panel builds a table with.
pub(in crate::say) struct TableBuilder<'a> {
    pub voice: &'a Voice<'a>,
    pub id: &'static str,
    /// The range of rows that was requested.
    pub page: Range<usize>,
}

/// A page of a table.
pub(in crate::say) struct Table {
    id: &'static str,
    pub caption: Text,
    columns: Vec<SaidColumn>,
    rows: Vec<Row>,
    /// The number of rows that the report omits because its lists have a maximum length.
    unlisted: u32,
    /// A phrase for `unlisted`, such as "12 more"; empty if it is zero.
    pub unlisted_text: String,
    /// The number of listed rows after this page.
    after_page: u32,
}

impl TableBuilder<'_> {
    /// The table with the requested page of `rows`. `caption` is a message id.
    pub fn build(
        &self,
        caption: &str,
        columns: impl IntoIterator<Item = SaidColumn>,
        rows: impl IntoIterator<Item = Row>,
    ) -> Table {
        self.build_truncated(caption, columns, rows, 0)
    }

    /// Like [`build`](Self::build), for a list that the report has truncated: it omits `unlisted` further rows.
    pub fn build_truncated(
        &self,
        caption: &str,
        columns: impl IntoIterator<Item = SaidColumn>,
        rows: impl IntoIterator<Item = Row>,
        unlisted: u32,
    ) -> Table {
        let mut from_page_start = rows.into_iter().skip(self.page.start);
        let mut table = Table {
            id: self.id,
            caption: self.voice.message(caption),
            columns: columns.into_iter().collect(),
            rows: from_page_start.by_ref().take(self.page.len()).collect(),
            unlisted,
            unlisted_text: self.voice.count_if_any("table.more", unlisted).plain(),
            after_page: from_page_start.count() as u32,
        };
        if self.voice.report.is_single() {
            table.remove_second_topic();
        }
        table
    }

    /// A column with its stable id, and the message id of its header.
    pub fn text_column(&self, id: &str, header: &str) -> SaidColumn {
        SaidColumn { id: id.into(), head: self.voice.plain_message(header), badge: None, group: None, is_number: false }
    }

    pub fn number_column(&self, id: &str, header: &str) -> SaidColumn {
        SaidColumn { is_number: true, ..self.text_column(id, header) }
    }

    /// A column of numbers for topic A, and one for topic B.
    pub fn topic_columns(&self) -> [SaidColumn; 2] {
        self.voice.pair().map(|topic| SaidColumn {
            id: topic.id.id().into(),
            head: self.voice.topic_name(topic.settings),
            // The letter that is displayed in place of the name.
            badge: Some(topic.id.select("A", "B")),
            group: None,
            is_number: true,
        })
    }

    /// A cell with a message.
    pub fn label(&self, id: &str) -> Cell {
        self.voice.plain_message(id).into()
    }

    pub fn count(&self, count: u32) -> Cell {
        Cell::number(self.voice.words.count(count), f64::from(count))
    }

    pub fn weight(&self, weight: f64) -> Cell {
        Cell::number(self.voice.words.weight(weight), weight)
    }

    pub fn ratio(&self, ratio: Option<f64>) -> Cell {
        Cell::number(self.voice.words.ratio(ratio), ratio)
    }

    pub fn percent(&self, share: impl Into<Option<f64>>) -> Cell {
        let share = share.into();
        Cell::number(self.voice.percent(share), share)
    }

    /// A consumer's name: "consumer 0" for people, and its number in CSV.
    pub fn consumer(&self, number: u32) -> Cell {
        Cell::number(self.voice.message_with("consumer.name", &values![n = number.to_string()]), f64::from(number))
    }
}

impl Cell {
    /// A partition or, where a row sums `size` adjacent ones, their range.
    pub fn partition_group(first: u32, size: u32, topic: &TopicSettings) -> Self {
        let last = first.saturating_add(size).min(topic.partitions).saturating_sub(1);
        Self::number(ranges::range(first, last), f64::from(first))
    }
}

impl Table {
    /// The number of rows that follow this page, listed or not.
    pub fn remaining(&self) -> u32 {
        self.unlisted + self.after_page
    }

    /// Splits the cells into the text to display and the numbers to sort by.
    pub fn finish(self) -> SortableTable {
        let values = self.rows.iter().map(|row| row.cells.iter().map(|cell| cell.value).collect()).collect();
        let rows = self.rows.into_iter().map(|Row { pick, highlight, cells }| SaidRow {
            pick,
            mark: highlight.id(),
            cells: cells.into_iter().map(|cell| cell.text).collect(),
        });
        let Self { id, caption, columns, unlisted_text: more, .. } = self;
        SortableTable { table: SaidTable { id, caption, columns, rows: rows.collect(), more }, values }
    }

    /// Removes the [`SECOND_TOPIC_COLUMNS`], so that panels can build the same table for one topic and for two.
    fn remove_second_topic(&mut self) {
        while let Some(index) = self.columns.iter().position(|column| SECOND_TOPIC_COLUMNS.contains(&&*column.id)) {
            self.columns.remove(index);
            for row in &mut self.rows {
                row.cells.remove(index);
            }
        }
        // The only topic's column is headed by its name, not by a letter.
        for column in self.columns.iter_mut().filter(|column| column.id == TopicId::A.id()) {
            column.badge = None;
        }
    }
}
