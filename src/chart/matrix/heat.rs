//! The Matrix chart for many partitions: a heat map with topic A's partitions as rows and topic B's as columns.
//!
//! The report merges the partitions of very large topics into *groups*, and has a [`Cell`] per pair of those. If there are still more
//! groups than pixels, the chart merges them into *bins*. The bitmap has a *tile* per pair of bins.
//!
//! A tile's colour gets stronger with its share of the traffic or keys. It is the theme's `on` colour on the outlined diagonal, where the
//! partitions match, and `off` elsewhere. Lengths are in CSS pixels.

use alloc::{format, string::String, vec, vec::Vec};

use super::{
    cells::has_diagonal_line,
    labels::{
        COLUMN_LABEL_Y, FOCUS_OUTSET, SMALL_MARGIN_BOTTOM, SMALL_MARGIN_LEFT, draw_bracket, draw_letters, draw_titles,
        draw_tooltip,
    },
    marks,
};
use crate::{
    chart::{
        Meaning,
        geometry::{Rect, clamp},
        hit::{FIRST_KEYBOARD_ROW, Layer},
        number,
        pen::Pen,
        placement::Space,
        scene::Font,
        side::Side,
        state::{State, States},
        surface::Heat,
        theme::Rgb,
    },
    copartition::Cell,
    report::{MAX_LINES, Pick, Report},
};

const MARGIN_TOP: f64 = 44.0;
const SMALL_MARGIN_TOP: f64 = 5.0;
const MARGIN_RIGHT: f64 = 4.0;
/// Also the last resort of a selected key's label.
const MARGIN_BOTTOM: f64 = 22.0;
const MIN_MARGIN_LEFT: f64 = 28.0;
/// The width that a partition label needs beyond that of its text.
const LABEL_PADDING: f64 = 10.0;
const ROW_LABEL_GAP: f64 = 6.0;
const MIN_ROW_LABEL_PITCH: f64 = 16.0;
const COLUMN_HEADER_HEIGHT: f64 = 22.0;

const MAX_TILE_SIZE: f64 = 36.0;
/// Tile sizes are multiples of this, so that they are equal at a device pixel ratio of 2.
const TILE_SIZE_STEP: f64 = 0.5;
/// The colour intensity of the lightest tile, 0 to 1, which keeps it distinct from an empty one.
const MIN_INTENSITY: f64 = 0.45;

/// With smaller tiles, the diagonal is marked by two straight lines instead of a staircase.
const MIN_STAIR_SIZE: f64 = 4.0;
const STAIR_STROKE: f64 = 1.5;
const DIAGONAL_LINE_OFFSET: f64 = 4.0;
/// From a selected row or column to the outside of its outline.
const SELECTION_OUTSET: f64 = 2.0;
const SELECTION_STROKE: f64 = 1.0;
const FOCUSED_SELECTION_STROKE: f64 = 2.0;

/// One topic's axis, divided into bins of at least one pixel.
struct Axis {
    side: Side,
    partitions: u32,
    /// The partitions per group.
    group_size: u32,
    /// The partitions per bin, a multiple of `group_size`.
    bin_size: u32,
    bins: u32,
    length: f64,
    /// The start of each bin, and the end of the last.
    edges: Vec<f64>,
}

impl Axis {
    /// Lays an axis out from the coordinate `start`, in at most `available` pixels.
    fn new(report: &Report, side: Side, start: f64, available: f64) -> Self {
        let partitions = report.settings.topic(side.topic()).partitions;
        let group_size = partitions_per_group(report);
        let available = available.max(1.0);

        // Merge as few groups as it takes for each bin to get a pixel.
        let groups = partitions.div_ceil(group_size);
        let groups_per_bin = groups.div_ceil(available as u32);
        let bin_size = groups_per_bin * group_size;
        let bins = partitions.div_ceil(bin_size);

        // Give all bins the largest size that fits.
        let tile_size = (available / f64::from(bins) / TILE_SIZE_STEP).floor() * TILE_SIZE_STEP;
        let length = clamp(tile_size, 1.0, MAX_TILE_SIZE) * f64::from(bins);
        let edges = (0..=bins).map(|bin| start + Heat::edge(bin, bins, length, TILE_SIZE_STEP)).collect();
        Self { side, partitions, group_size, bin_size, bins, length, edges }
    }

    /// The start and size of the bin that contains a partition.
    fn span(&self, partition: u32) -> (f64, f64) {
        let edge = |bin: u32| self.edges.get(bin as usize).copied().unwrap_or_default();
        let bin = partition / self.bin_size;
        (edge(bin), edge(bin + 1) - edge(bin))
    }

    /// The first partition of each bin.
    fn bin_starts(&self) -> impl Iterator<Item = u32> {
        (0..self.partitions).step_by(self.bin_size as usize)
    }

    /// The first partition of each bin that gets a label, if a label takes `label_size` pixels along the axis.
    fn labelled_bin_starts(&self, label_size: f64) -> impl Iterator<Item = u32> {
        self.bin_starts().step_by(number::label_step(self.length / f64::from(self.bins), label_size) as usize)
    }

    /// The label of the group that starts at this partition. A bin is labelled by its first group only.
    fn label(&self, first: u32) -> String {
        group_label(first, self.group_size, self.partitions)
    }

    /// The selectable element for the whole bin that starts at this partition. The last bin's range can exceed the partition count.
    fn pick(&self, first: u32) -> Pick {
        self.side.pick_range(first, first + self.bin_size - 1)
    }
}

fn partitions_per_group(report: &Report) -> u32 {
    report.alignment.group.max(1)
}

/// The partitions of the group that starts at `first`, such as `8–15`.
fn group_label(first: u32, group_size: u32, partitions: u32) -> String {
    number::range(first, (first + group_size - 1).min(partitions.saturating_sub(1)))
}

/// The width that a topic's longest partition label needs.
fn label_width(report: &Report, partitions: u32) -> f64 {
    let group_size = partitions_per_group(report);
    Font::LABEL.text_width(&group_label(partitions.saturating_sub(group_size), group_size, partitions)) + LABEL_PADDING
}

pub(super) struct Plot {
    area: Rect,
    rows: Axis,
    columns: Axis,
}

impl Plot {
    pub fn new(pen: &Pen, report: &Report, height: f64) -> Self {
        let (left, top, margin_bottom) = if pen.is_small {
            (SMALL_MARGIN_LEFT, SMALL_MARGIN_TOP, SMALL_MARGIN_BOTTOM)
        } else {
            (label_width(report, report.settings.a.partitions).ceil().max(MIN_MARGIN_LEFT), MARGIN_TOP, MARGIN_BOTTOM)
        };
        let rows = Axis::new(report, Side::A, top, height - top - margin_bottom);
        let columns = Axis::new(report, Side::B, left, pen.look.width - left - MARGIN_RIGHT);
        Self { area: Rect::new(left, top, columns.length, rows.length), rows, columns }
    }

    /// The area of the tile that contains partition `a` of topic A and partition `b` of topic B.
    pub fn tile(&self, a: u32, b: u32) -> Rect {
        let ((x, width), (y, height)) = (self.columns.span(b), self.rows.span(a));
        Rect { x, y, width, height }
    }

    /// That tile's position in the bitmap.
    fn index(&self, a: u32, b: u32) -> usize {
        (a / self.rows.bin_size * self.columns.bins + b / self.columns.bin_size) as usize
    }
}

/// Draws what is behind the marks, and adds the hit regions.
pub(super) fn draw_plot(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    if report.has_key_marks() {
        draw_empty(pen, plot, report);
    } else {
        draw_bitmap(pen, plot, report, states);
        // In a small chart, the outline would look like two more diagonals of tiles.
        if !pen.is_small {
            draw_diagonal(pen, plot);
        }
        draw_dots(pen, plot, report, states);
    }
    if pen.is_small {
        draw_letters(pen, plot.area);
    } else {
        draw_titles(pen, report);
        draw_partition_labels(pen, plot, report);
        draw_bracket(pen, report, &|a, b| plot.tile(a, b));
        add_hit_regions(pen, plot, report);
    }
}

/// An empty grid with its diagonal, for the marks of a few keys.
fn draw_empty(pen: &mut Pen, plot: &Plot, report: &Report) {
    let last = plot.rows.partitions.min(plot.columns.partitions) - 1;
    let empty = vec![pen.theme.chrome; (plot.rows.bins * plot.columns.bins) as usize];
    pen.heat_map(plot.area, plot.columns.bins, empty, pen.theme.chrome);
    if has_diagonal_line(pen, report) {
        marks::draw_diagonal_line(pen, plot.tile(0, 0), plot.tile(last, last));
    } else {
        draw_diagonal(pen, plot);
    }
}

fn draw_bitmap(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let (cells, measure, is_idle) = (&report.alignment.cells, report.settings.by, states.is_idle());
    let share_of = |cell: &Cell| report.alignment.share_of(cell, measure);
    let largest = cells.iter().map(share_of).fold(0.0, f64::max);
    let background = pen.theme.chrome;
    let mut colors = vec![background; (plot.rows.bins * plot.columns.bins) as usize];
    let mut shown_shares = vec![f64::NEG_INFINITY; colors.len()];
    for cell in cells {
        let index = plot.index(cell.a, cell.b);
        let share = share_of(cell);
        // Of the cells that fall into one tile, the heaviest is shown.
        if shown_shares.get(index).is_some_and(|shown| share > *shown) {
            let state = if is_idle { State::Plain } else { states.pair(cell.a, cell.b) };
            shown_shares[index] = share;
            colors[index] = cell_color(pen, cell, if largest > 0.0 { share / largest } else { 0.0 }, state);
        }
    }
    pen.heat_map(plot.area, plot.columns.bins, colors, background);
}

/// Marks each cell with a dot whose area follows its share, if the cells are few and their tiles too small to see.
fn draw_dots(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    const MAX_DOTS: usize = 1_000;
    const MIN_RADIUS: f64 = 2.0;
    const FULL_RADIUS: f64 = 14.0;
    const SMALL_FULL_RADIUS: f64 = 5.0;
    let (max_dots, full_radius) =
        if pen.is_small { (MAX_LINES as usize, SMALL_FULL_RADIUS) } else { (MAX_DOTS, FULL_RADIUS) };
    let (cells, tile) = (&report.alignment.cells, plot.tile(0, 0));
    if cells.len() > max_dots || tile.width.min(tile.height) >= 2.0 * MIN_RADIUS {
        return;
    }
    for cell in cells {
        let radius = full_radius * report.alignment.share_of(cell, report.settings.by).sqrt();
        let color = cell_color(pen, cell, 1.0, states.pair(cell.a, cell.b));
        pen.circle(plot.tile(cell.a, cell.b).center(), radius.max(MIN_RADIUS), color);
    }
}

/// Interpolates between a pale and a full colour. `relative_share` is the cell's share divided by the largest, 0 to 1.
fn cell_color(pen: &Pen, cell: &Cell, relative_share: f64, state: State) -> Rgb {
    let (pale, full) = if cell.a == cell.b {
        (pen.theme.on_mid, pen.paint(Meaning::MatchingTile))
    } else {
        (pen.theme.off_mid, pen.paint(Meaning::MismatchedTile))
    };
    match state {
        State::Pinned | State::Hover => full,
        State::Plain => pale.mix(full, MIN_INTENSITY + (1.0 - MIN_INTENSITY) * relative_share),
    }
}

/// Outlines the tiles in which both topics have the same partition.
fn draw_diagonal(pen: &mut Pen, plot: &Plot) {
    let (color, group_size) = (pen.theme.on, plot.rows.group_size);
    let steps = plot.rows.partitions.min(plot.columns.partitions).div_ceil(group_size);
    let diagonal_tile = |step: u32| plot.tile(step * group_size, step * group_size);
    let first = diagonal_tile(0);
    if first.width < MIN_STAIR_SIZE || first.height < MIN_STAIR_SIZE {
        // Lines in the colour of a match would outweigh the tiles.
        let (last, color) = (diagonal_tile(steps - 1), pen.theme.line2);
        for offset in [-DIAGONAL_LINE_OFFSET, DIAGONAL_LINE_OFFSET] {
            pen.path(
                vec![(first.x + offset, first.y - offset), (last.right() + offset, last.bottom() - offset)],
                1.0,
                color,
            );
        }
        return;
    }
    let (mut upper, mut lower) = (vec![(first.x, first.y)], vec![(first.x, first.y)]);
    for tile in (0..steps).map(diagonal_tile) {
        upper.extend([(tile.right(), tile.y), (tile.right(), tile.bottom())]);
        lower.extend([(tile.x, tile.bottom()), (tile.right(), tile.bottom())]);
    }
    pen.path(upper, STAIR_STROKE, color);
    pen.path(lower, STAIR_STROKE, color);
}

fn draw_partition_labels(pen: &mut Pen, plot: &Plot, report: &Report) {
    let color = pen.theme.ink2;
    let mut space = Space::new(Rect::new(0.0, 0.0, pen.look.width, pen.look.height));
    for first in plot.columns.labelled_bin_starts(label_width(report, plot.columns.partitions)) {
        let text = plot.columns.label(first);
        let label = space.line_at((plot.tile(0, first).center_x(), COLUMN_LABEL_Y), Font::LABEL.text_width(&text));
        // Shifting the last label into the chart can make it overlap the previous one.
        if space.is_clear(label) {
            pen.text_centered(label.center(), Font::LABEL, color, &text);
            space.reserve(label);
        }
    }
    for first in plot.rows.labelled_bin_starts(MIN_ROW_LABEL_PITCH) {
        let position = (plot.area.x - ROW_LABEL_GAP, plot.tile(first, 0).center_y());
        pen.text_right(position, Font::LABEL, color, &plot.rows.label(first));
    }
}

/// The keyboard order is the column headers, and then each row's header followed by its non-empty cells.
fn add_hit_regions(pen: &mut Pen, plot: &Plot, report: &Report) {
    for first in plot.columns.bin_starts() {
        let header = Rect { y: MARGIN_TOP - COLUMN_HEADER_HEIGHT, height: COLUMN_HEADER_HEIGHT, ..plot.tile(0, first) };
        pen.hits.add_rect(plot.columns.pick(first), header, Layer::Back, FIRST_KEYBOARD_ROW);
    }
    pen.hits.reserve(report.alignment.cells.len());
    // The cells are sorted by row.
    let mut cells = report.alignment.cells.iter().peekable();
    for (row, first) in (0..).zip(plot.rows.bin_starts()) {
        let keyboard_row = FIRST_KEYBOARD_ROW + 1 + row;
        let header = Rect { x: 0.0, width: plot.area.x, ..plot.tile(first, 0) };
        pen.hits.add_rect(plot.rows.pick(first), header, Layer::Back, keyboard_row);
        while let Some(cell) = cells.next_if(|cell| cell.a / plot.rows.bin_size == row) {
            let pick = Pick::Pair { a: cell.a, b: cell.b };
            pen.hits.add_rect(pick, plot.tile(cell.a, cell.b), Layer::Front, keyboard_row);
        }
    }
}

/// Outlines the hovered, focused and pinned cells, rows and columns, and shows the hovered cell's tooltip.
pub(super) fn draw_selection(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let cells = &report.alignment.cells;
    // Only the cell of a selected pair gets a ring. A selected partition has its whole row or column outlined below.
    let is_selected_pair = |cell: &&Cell| states.is_pair_selection(states.pair(cell.a, cell.b));
    for cell in cells.iter().filter(is_selected_pair) {
        pen.focus_ring(plot.tile(cell.a, cell.b).outset(FOCUS_OUTSET));
    }
    for axis in [&plot.rows, &plot.columns] {
        for first in axis.bin_starts().filter(|first| states.is_selected(&axis.pick(*first))) {
            let (start, size) = axis.span(first);
            let rect = match axis.side {
                Side::A => Rect { y: start, height: size, ..plot.area },
                Side::B => Rect { x: start, width: size, ..plot.area },
            };
            let stroke = if states.is_focused(&axis.pick(first)) { FOCUSED_SELECTION_STROKE } else { SELECTION_STROKE };
            pen.outline(rect.outset(SELECTION_OUTSET), stroke, pen.theme.ink);
        }
    }
    // If one cell is hovered and another focused, the later one gets the tooltip.
    if let Some(cell) = cells.iter().rfind(|cell| states.is_hovered(&Pick::Pair { a: cell.a, b: cell.b })) {
        let partitions = format!("{} → {}", plot.rows.label(cell.a), plot.columns.label(cell.b));
        draw_tooltip(pen, report, cell, plot.tile(cell.a, cell.b), &partitions);
    }
}
