//! Where everything of the Matrix chart is, and how it slides there. Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::{
    cells::{self, Grid},
    heat::Plot,
    heaviest::{self, Label},
    marks::{self, KeyMark, Sizes},
    names,
};
use crate::{
    chart::{
        footnotes::{self, Footnotes},
        geometry::{Point, Rect},
        pen::Pen,
        state::States,
    },
    report::{KeyRow, Report},
};

/// The largest partition count at which cells are rendered one by one.
const MAX_CELL_PARTITIONS: u32 = 24;
const SMALL_MAX_CELL_PARTITIONS: u32 = 16;
/// Footnotes leave at least this much of the chart.
const MIN_HEIGHT: f64 = 136.0;

pub(super) enum Plane {
    Cells(Grid),
    Heat(Plot),
}

impl Plane {
    /// `free_lines` stay free below it. A heat map always has one.
    fn new(pen: &Pen, report: &Report, free_lines: usize) -> Self {
        let limit = if pen.is_small { SMALL_MAX_CELL_PARTITIONS } else { MAX_CELL_PARTITIONS };
        let above = |lines: usize| pen.look.height - footnotes::LINE * lines as f64;
        if report.settings.a.partitions.max(report.settings.b.partitions) <= limit {
            Self::Cells(Grid::new(pen, report, above(free_lines)))
        } else {
            Self::Heat(Plot::new(pen, report, above(free_lines.saturating_sub(1))))
        }
    }

    /// The cell for a partition of topic A and one of topic B.
    pub fn cell(&self, a: u32, b: u32) -> Rect {
        match self {
            Self::Cells(grid) => grid.cell(a, b),
            Self::Heat(plot) => plot.tile(a, b),
        }
    }

    pub fn area(&self, Report { settings, .. }: &Report) -> Rect {
        self.cell(0, 0).union(self.cell(settings.a.partitions - 1, settings.b.partitions - 1))
    }
}

pub(super) struct Layout<'a> {
    pub plane: Plane,
    pub marks: Vec<KeyMark<'a>>,
    pub labels: Vec<Label<'a>>,
    pub footnotes: Footnotes<'a>,
}

impl<'a> Layout<'a> {
    /// The first that fits: names in all cells, marks with the names of the heaviest keys, or marks with their badges.
    pub fn new(pen: &Pen, report: &'a Report, states: &States) -> Self {
        let heaviest = if pen.is_small { &[] } else { heaviest::keys(report) };
        let has_keys = report.has_key_marks() && !pen.is_small;
        if has_keys && let Some(layout) = Self::with_names(pen, report, states, heaviest) {
            return layout;
        }
        // A selected key's label goes below the grid if the marks leave it no other place.
        if let Some(layout) = Self::with_marks(pen, report, states, usize::from(has_keys)).naming(pen, report, heaviest)
        {
            return layout;
        }
        let with_badges = &heaviest[..heaviest.len().min(Footnotes::capacity(pen.look.height - MIN_HEIGHT).max(1))];
        let has_free_line =
            has_keys && pen.look.height - footnotes::LINE * (with_badges.len() + 1) as f64 >= MIN_HEIGHT;
        let layout = Self::with_marks(pen, report, states, with_badges.len() + usize::from(has_free_line));
        let (labels, footnotes) = heaviest::badges(pen, report, &layout, with_badges);
        Self { labels, footnotes, ..layout }
    }

    fn of(plane: Plane, marks: Vec<KeyMark<'a>>) -> Self {
        Self { plane, marks, labels: Vec::new(), footnotes: Footnotes::default() }
    }

    /// Labels those of the keys that have no name yet; `None` if there is no room.
    fn naming(self, pen: &Pen, report: &Report, keys: &'a [KeyRow]) -> Option<Self> {
        let labels = heaviest::names(pen, report, &self, keys.iter().filter(|key| !self.names(key)))?;
        Some(Self { labels, ..self })
    }

    fn with_names(pen: &Pen, report: &'a Report, states: &States, heaviest: &'a [KeyRow]) -> Option<Self> {
        let Plane::Cells(_) = Plane::new(pen, report, 0) else { return None };
        let with_sizes = |sizes| {
            let plane = Plane::new(pen, report, 0);
            let of_cell = |cell: &_| names::of_cell(pen, report, states, cell, &plane, sizes);
            let marks: Vec<_> = report.alignment.cells.iter().map(of_cell).collect::<Option<_>>()?;
            Self::of(plane, marks.into_iter().flatten().collect()).naming(pen, report, heaviest)
        };
        match Sizes::new(report, 0.0) {
            // The largest marks that cost no name.
            Some(_) => {
                let layouts =
                    names::LARGEST_RADII.into_iter().filter_map(|radius| with_sizes(Sizes::new(report, radius)));
                layouts.max_by_key(|layout| layout.marks.iter().filter(|mark| mark.key.is_some()).count())
            }
            None => with_sizes(None),
        }
    }

    fn with_marks(pen: &Pen, report: &'a Report, states: &States, free_lines: usize) -> Self {
        let plane = Plane::new(pen, report, free_lines);
        let (sizes, cells) = (Sizes::in_cell(pen, report, plane.cell(0, 0)), report.alignment.cells.iter());
        let marks = match &plane {
            _ if report.has_key_marks() => {
                cells.flat_map(|cell| marks::of_cell(pen, report, cell, plane.cell(cell.a, cell.b), sizes)).collect()
            }
            Plane::Cells(grid) => {
                cells.filter_map(|cell| cells::summary(pen, report, states, grid, cell, sizes)).collect()
            }
            Plane::Heat(_) => Vec::new(),
        };
        Self::of(plane, marks)
    }

    pub fn mark_of(&self, key: &KeyRow) -> Option<&KeyMark<'a>> {
        self.marks.iter().find(|mark| mark.key.is_some_and(|own| own.id == key.id))
    }

    /// Whether the key's whole name is at its mark.
    pub fn names(&self, key: &KeyRow) -> bool {
        self.mark_of(key).is_some_and(|mark| mark.text.is_some())
            || self.footnotes.len() == 0 && self.labels.iter().any(|label| label.key.id == key.id)
    }

    /// The middle of a key's own mark, or else of its cell.
    fn position(&self, key: &KeyRow) -> Option<Point> {
        self.mark_of(key).map(|mark| mark.center).or_else(|| Some(self.plane.cell(key.a?, key.b?).center()))
    }

    /// Moves each key back towards its previous position, by the part of the transition that remains.
    pub fn animate(&mut self, pen: &Pen, report: &Report, states: &States) {
        let Some(before) = pen.before().filter(|before| before.remaining() > 0.0) else { return };
        let (previous, remaining) = (before.charted_report(), before.remaining());
        if previous.is_single() || !previous.has_key_marks() || !report.has_key_marks() {
            return;
        }
        let old = Layout::new(pen, previous, states);
        // Ids differ between reports.
        let offset = |key: &KeyRow, (x, y): Point| {
            let from = previous.keys.rows.iter().find(|old| old.name == key.name).and_then(|key| old.position(key));
            from.map_or((0.0, 0.0), |(old_x, old_y)| ((old_x - x) * remaining, (old_y - y) * remaining))
        };
        for label in &mut self.labels {
            label.shift(offset(label.key, label.anchor));
        }
        for mark in &mut self.marks {
            let (dx, dy) = mark.key.map_or((0.0, 0.0), |key| offset(key, mark.center));
            mark.center = (mark.center.0 + dx, mark.center.1 + dy);
        }
    }
}
