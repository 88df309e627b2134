//! The tables of the panels, with formatted cells.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::Text;

mod builder;
mod row;
mod value;

pub(super) use builder::{Table, TableBuilder};
pub(super) use row::{Cell, Highlight, Row};
pub(super) use value::Value;

/// A localized table with formatted cells. Returned by [`Voice::table`](super::Voice::table).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidTable {
    /// The table's stable id, which [`Voice::table`](super::Voice::table) takes:
    ///
    /// - `mapping`: each key's partitions; `topics`: the topics, grouped into co-partitioned sets; `trace`: one key's partitioning steps
    /// - `trace-route`: the main ones of those steps; `trace-states`: the states of that key's hash
    /// - `alignment`: keys per pair of partitions; `alignment-by-count`: matches by partition count of topic B
    /// - `load`: each partition's load; `load-choices`: the load with other key columns or salts; `load-candidates`: that with each
    ///   candidate key column; `consumers`: the partition assignment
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
    /// to [`Voice::part_of_table`](super::Voice::part_of_table).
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
    /// The key, partition or other chart element that the row describes, as an id for [`Pick::from_id`](crate::report::Pick::from_id), such as `key:3`; `None` if there
    /// is none.
    pub pick: Option<String>,
    /// Why the row is highlighted; empty if it is not.
    ///
    /// - `now`: the row to look at first, usually the current setting or step
    /// - `busiest`: the busiest or a hot partition, consumer or the like
    /// - `parts`: the partitioning step at which the two topics diverge
    /// - `runs`, `refused`: a Redis command that is accepted, or that fails
    #[doc(alias = "highlight")]
    pub mark: &'static str,
    /// The cells, one per column. A newline separates paragraphs in a cell.
    pub cells: Vec<Text>,
}

/// A table with the numbers behind its cells, so that it can be sorted without parsing their text.
#[derive(Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct SortableTable {
    /// The formatted table.
    pub table: SaidTable,
    /// For each row and column, the cell's number; `None` if it is not one. A range has its first number.
    pub values: Vec<Vec<Option<f64>>>,
}
