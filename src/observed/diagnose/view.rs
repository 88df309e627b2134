//! Rows and columns of numbers: the one shape from which observations are tabulated and drawn.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{Case, Caveat, Diagnosis, FindingPanel};
use crate::{
    choice::choice,
    observed::{
        Note, Observed, Unit,
        model::{ObservedTopic, redis::NamedCount},
        stats::{Stats, at},
    },
};

mod consumers;
mod partitions;

/// The most columns that a chart draws.
const MAX_SERIES: usize = 2;

/// Adds the tables of the open panel.
pub(super) fn add(case: &Case, observed: &Observed, topic: Option<&ObservedTopic>, diagnosis: &mut Diagnosis) {
    let topics = &case.observations.topics;
    consumers::add(case, observed, diagnosis);
    match (case.context.panel, topic) {
        (Some(FindingPanel::Load), Some(topic)) => diagnosis.views.extend(partitions::of_topic(case, topic)),
        (Some(FindingPanel::Consumers), Some(topic)) if diagnosis.views.is_empty() && !topic.lag.is_empty() => {
            diagnosis.views.extend(partitions::of_topic(case, topic));
        }
        (Some(FindingPanel::Mapping), Some(_)) => diagnosis.views.extend(partitions::counts(topics)),
        (Some(FindingPanel::Redis), _) => {
            diagnosis.views.extend(diagnosis.findings.iter().flat_map(|finding| &finding.views).cloned());
        }
        _ => {}
    }
    diagnosis.views.dedup();
    let has_gaps = diagnosis.caveats.iter().any(|caveat| matches!(caveat, Caveat::MissingValues { .. }));
    // A table by partition already lists what was extracted about a single topic, unless it is mostly gaps.
    let is_listed =
        topics.len() == 1 && !has_gaps && diagnosis.views.iter().any(|view| view.row_kind == RowKind::Partition);
    if diagnosis.has_note(Note::Extracted) && !is_listed && !diagnosis.views.is_empty() {
        diagnosis.views.extend(partitions::extracted(topics));
    }
}

/// A table of observed values.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct View {
    pub row_kind: RowKind,
    /// The name of each row.
    pub labels: Vec<String>,
    pub columns: Vec<Column>,
}

choice! {
    /// What a row of a [`View`] is. Its id is the name of the first column in JSON and CSV.
    pub(crate) enum RowKind {
        Partition = "partition",
        Consumer = "consumer",
        Topic = "topic",
        Assignor = "assignor",
        Master = "master",
        /// A Redis master or replica.
        Node = "node",
        Slot = "slot",
        Key = "key",
        HashTag = "tag",
        Command = "command",
        /// A move of slots between two masters.
        Move = "move",
        /// A partition of any topic, with the values that were extracted from logs or metrics.
        ExtractedPartition = "extracted",
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Column {
    pub unit: Unit,
    /// By row; `None` if unknown.
    pub values: Vec<Option<u64>>,
    pub max: u64,
    /// Zero where a mean would mislead: for lag, and if the rows are only the largest of many.
    pub mean: f64,
    pub style: Style,
}

/// Whether a column is also drawn in the chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    TableOnly,
    Bars,
    /// Bars that are marked as a problem from this value on.
    BarsHotFrom(u64),
}

impl Style {
    /// Bars, with a threshold if there is a problem to mark.
    pub(super) fn bars(hot_from: Option<u64>) -> Self {
        hot_from.map_or(Self::Bars, Self::BarsHotFrom)
    }
}

impl Column {
    /// Whether the value in this row is marked as a problem.
    #[cfg(feature = "say")]
    pub fn is_hot(&self, row: usize) -> bool {
        matches!(self.style, Style::BarsHotFrom(threshold) if self.values[row] >= Some(threshold))
    }
}

impl View {
    pub(super) fn new(row_kind: RowKind, rows: usize, label: &dyn Fn(usize) -> String) -> Self {
        Self { row_kind, labels: (0..rows).map(label).collect(), columns: Vec::new() }
    }

    /// Rows that are labelled with consecutive numbers, starting at `first`.
    pub(super) fn numbered(row_kind: RowKind, rows: usize, first: usize) -> Self {
        Self::new(row_kind, rows, &|row| (row + first).to_string())
    }

    /// One row for each name, with its count as a bar.
    pub(super) fn named(row_kind: RowKind, unit: Unit, rows: &[NamedCount]) -> Self {
        let mut view = Self::new(row_kind, rows.len(), &|row| rows[row].name.into());
        view.column(unit, Style::Bars, &|row| Some(rows[row].count));
        view
    }

    /// Adds a column unless all of its values are unknown.
    pub(super) fn column(&mut self, unit: Unit, style: Style, value: &dyn Fn(usize) -> Option<u64>) {
        let values: Vec<_> = (0..self.labels.len()).map(value).collect();
        let stats = Stats::of(&values);
        let has_mean =
            matches!(self.row_kind, RowKind::Partition | RowKind::Consumer | RowKind::Master | RowKind::Node)
                && unit != Unit::Lag;
        if stats.count > 0 {
            let mean = if has_mean { stats.mean() } else { 0.0 };
            self.columns.push(Column { unit, values, max: stats.max, mean, style });
        }
    }

    /// Like [`column`](Self::column), from a list that is indexed by row.
    pub(super) fn values(&mut self, unit: Unit, style: Style, values: &[Option<u64>]) {
        self.column(unit, style, &|row| at(values, row));
    }

    /// The columns that are drawn, from top to bottom.
    pub fn bars(&self) -> Vec<&Column> {
        self.columns.iter().filter(|column| column.style != Style::TableOnly).take(MAX_SERIES).collect()
    }

    /// The computed counterpart of the first bars.
    pub fn computed(&self) -> Option<&Column> {
        self.columns.iter().find(|column| column.unit == Unit::Computed)
    }
}

impl super::Diagnosis {
    /// Whether the chart compares the observed load of each partition with one that is computed from keys.
    pub(crate) fn charts_computed_load(&self) -> bool {
        self.views.first().is_some_and(|view| view.row_kind == RowKind::Partition && view.computed().is_some())
    }
}
