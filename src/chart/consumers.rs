//! The Consumers chart: the partitions that are assigned to each consumer of the group, and its share of the traffic.
//!
//! Both layouts have one row per consumer. Two joined topics with few partitions are drawn as a [`Grid`]. Anything else is a [`Table`]
//! with a column for each of the [`topics`] and, for a join, one that counts its [`connections`].

use self::{grid::Grid, table::Table};
use super::{pen::Pen, state::States};
use crate::report::Report;

mod boxes;
mod connections;
mod grid;
mod table;
mod topics;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    if let Some(grid) = Grid::new(pen, report) {
        return grid.draw(pen, states);
    }
    let table = Table::new(pen, report);
    table.draw_rows(pen, states);
    topics::draw(pen, &table, report, states);
    connections::draw(pen, &table, report);
    table.draw_totals(pen, report);
}
