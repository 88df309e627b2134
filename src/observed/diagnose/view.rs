//! Rows and columns of numbers: the one shape from which observations are tabulated and drawn.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{Case, Diagnosis};
use crate::observed::{
    Observed,
    model::ObservedTopic,
    stats::{Stats, at},
};

mod consumers;
mod partitions;

/// Adds the tables of the open panel.
pub(super) fn add(case: &Case, observed: &Observed, topic: Option<&ObservedTopic>, out: &mut Diagnosis) {
    let topics = &case.seen.topics;
    consumers::add(case, observed, out);
    match (case.context.panel, topic) {
        ("load", Some(topic)) => out.views.extend(partitions::of_topic(case, topic)),
        ("consumers", Some(topic)) if out.views.is_empty() && !topic.lag.is_empty() => {
            out.views.extend(partitions::of_topic(case, topic));
        }
        ("mapping", Some(_)) => out.views.extend(partitions::counts(topics)),
        ("redis", _) => out.views.extend(out.findings.iter().flat_map(|finding| &finding.views).cloned()),
        _ => {}
    }
    out.views.dedup();
    // A table by partition already lists what was extracted about a single topic, unless it is mostly gaps.
    let is_listed =
        topics.len() == 1 && !out.has_caveat("unknown") && out.views.iter().any(|view| view.of == "partition");
    if out.has_caveat("extracted") && !is_listed && !out.views.is_empty() {
        out.views.extend(partitions::extracted(topics));
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct View {
    /// What a row is: `partition`, `consumer`, `topic`, `master`, `slot`, `key` or `assignor`.
    pub of: &'static str,
    pub labels: Vec<String>,
    pub columns: Vec<Column>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Column {
    pub id: String,
    pub values: Vec<Option<u64>>,
    pub max: u64,
    /// Zero if the rows are only the largest of many.
    pub mean: f64,
    /// Set if the column is drawn as bars: the value from which a bar is marked as a problem.
    pub hot_from: Option<u64>,
}

impl View {
    pub(super) fn new(of: &'static str, rows: usize, label: &dyn Fn(usize) -> String) -> Self {
        Self { of, labels: (0..rows).map(label).collect(), columns: Vec::new() }
    }

    pub(super) fn numbered(of: &'static str, rows: usize, first: usize) -> Self {
        Self::new(of, rows, &|row| (row + first).to_string())
    }

    /// Adds a column unless all of its values are unknown.
    pub(super) fn column(&mut self, id: &str, hot_from: Option<u64>, value: &dyn Fn(usize) -> Option<u64>) {
        let values: Vec<_> = (0..self.labels.len()).map(value).collect();
        let stats = Stats::of(&values);
        let has_mean = matches!(self.of, "partition" | "consumer" | "master") && id != "lag";
        if stats.count > 0 {
            self.columns.push(Column {
                id: id.into(),
                values,
                max: stats.max,
                mean: if has_mean { stats.mean() } else { 0.0 },
                hot_from,
            });
        }
    }

    pub(super) fn values(&mut self, id: &str, hot_from: Option<u64>, values: &[Option<u64>]) {
        self.column(id, hot_from, &|row| at(values, row));
    }

    /// One row for each name, with its value as a bar.
    pub(super) fn named(of: &'static str, unit: &str, rows: &[(&str, u64)]) -> Self {
        let mut view = Self::new(of, rows.len(), &|row| rows[row].0.into());
        view.column(unit, Some(u64::MAX), &|row| Some(rows[row].1));
        view
    }

    /// The columns that are drawn.
    pub fn bars(&self) -> Vec<&Column> {
        self.columns.iter().filter(|column| column.hot_from.is_some()).take(2).collect()
    }

    /// The computed counterpart of the first bars.
    #[cfg(feature = "say")]
    pub fn computed(&self) -> Option<&Column> {
        self.columns.iter().find(|column| column.id == "computed")
    }
}
