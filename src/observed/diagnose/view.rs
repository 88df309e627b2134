//! Rows and columns of numbers: the one shape from which observations are tabulated and drawn.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::Stats;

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
        self.column(id, hot_from, &|row| super::at(values, row));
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
