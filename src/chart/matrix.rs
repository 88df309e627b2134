//! The Matrix chart: topic A's partitions as rows, and topic B's as columns. A cell has the keys with that pair of partitions, so
//! matching keys are on the diagonal. It has labelled [`cells`] for small topics, and is a [`heat`] map for large ones.
//!
//! The [`layout`] puts [`marks`] or [`names`] in the cells, and labels the [`heaviest`] keys.

use self::layout::{Layout, Plane};
use super::{pen::Pen, state::States};
use crate::report::Report;

mod cells;
mod heat;
mod heaviest;
mod labels;
mod layout;
mod marks;
mod names;
mod selected;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    if pen.is_small && report.is_single() {
        return;
    }
    let mut layout = Layout::new(pen, report, states);
    layout.animate(pen, report, states);
    match &layout.plane {
        Plane::Cells(grid) => cells::draw_grid(pen, grid, report, states),
        Plane::Heat(plot) => heat::draw_plot(pen, plot, report, states),
    }
    selected::draw_explained(pen, report, states, &layout);
    for label in &layout.labels {
        label.draw_line(pen);
    }
    for mark in &layout.marks {
        mark.draw(pen);
    }
    for label in &layout.labels {
        label.draw(pen);
    }
    layout.footnotes.draw(pen, report, pen.look.height - layout.footnotes.height());
    match &layout.plane {
        Plane::Cells(grid) => cells::draw_tooltips(pen, grid, report, states),
        Plane::Heat(plot) if !states.is_idle() => heat::draw_selection(pen, plot, report, states),
        Plane::Heat(_) => {}
    }
    selected::draw(pen, report, states, &layout);
}
