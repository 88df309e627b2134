//! The Matrix chart for few partitions: a grid with topic A's partitions as rows and topic B's as columns.
//!
//! With more than 40 keys, a cell has one [`summary`] of them. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
    vec,
};

use super::{
    labels::{
        COLUMN_LABEL_Y, FOCUS_OUTSET, SMALL_MARGIN_BOTTOM, SMALL_MARGIN_LEFT, draw_bracket, draw_letters, draw_titles,
        draw_tooltip,
    },
    marks::{self, Caption, KeyMark, Shape, Sizes},
};
use crate::{
    chart::{
        Meaning,
        geometry::{Rect, clamp},
        hit::Layer,
        key_labels, number,
        pen::Pen,
        scene::Font,
        side::Side,
        state::States,
    },
    copartition::Cell,
    report::{KeyRow, Pick, Report},
    scenario::Measure,
    text::Labels,
};

const MARGIN_TOP: f64 = 46.0;
const MARGIN_LEFT: f64 = 30.0;
/// Between the row labels and the grid.
const ROW_LABEL_GAP: f64 = 12.0;
const COLUMN_HEADER_HEIGHT: f64 = 26.0;
const MIN_COLUMN_LABEL_PITCH: f64 = 20.0;
const MIN_ROW_LABEL_PITCH: f64 = 13.0;

// A pitch is the distance from one cell to the next, including the gap.
const MIN_PITCH: f64 = 3.0;
/// Long names can make the columns wider.
const MAX_PITCH: f64 = 120.0;
const MIN_ROW_PITCH_FOR_TEXT: f64 = 15.0;
const CELL_GAP: f64 = 2.0;
const TEXT_PADDING: f64 = 4.0;
const DIAGONAL_STROKE: f64 = 1.5;
const HIGHLIGHT_STROKE: f64 = 2.0;

// A mismatching cell gets the stronger tint if it has this share of the total, or this fraction of the largest mismatch.
const HEAVY_SHARE: f64 = 0.2;
const HEAVY_FRACTION_OF_LARGEST: f64 = 0.6;

pub(super) struct Grid {
    left: f64,
    top: f64,
    column_pitch: f64,
    row_pitch: f64,
    rows: u32,
    columns: u32,
}

impl Grid {
    pub fn new(pen: &Pen, report: &Report, height: f64) -> Self {
        let (rows, columns) = (report.settings.a.partitions, report.settings.b.partitions);
        let (left, top, margin_bottom) = if pen.is_small {
            (SMALL_MARGIN_LEFT, CELL_GAP, SMALL_MARGIN_BOTTOM)
        } else {
            (MARGIN_LEFT, MARGIN_TOP, CELL_GAP)
        };
        let pitch =
            |length: f64, cells: u32, max| clamp(((length + CELL_GAP) / f64::from(cells)).floor(), MIN_PITCH, max);
        let name_pitch = Font::KEY.width(key_labels::widest(report)).ceil() + CELL_GAP + 4.0 * TEXT_PADDING;
        let column_pitch = pitch(pen.look.width - left, columns, name_pitch.max(MAX_PITCH));
        let row_pitch = pitch(height - top - margin_bottom, rows, MAX_PITCH);
        Self { left, top, column_pitch, row_pitch, rows, columns }
    }

    pub fn cell(&self, row: u32, column: u32) -> Rect {
        Rect {
            x: self.left + f64::from(column) * self.column_pitch,
            y: self.top + f64::from(row) * self.row_pitch,
            width: self.column_pitch - CELL_GAP,
            height: self.row_pitch - CELL_GAP,
        }
    }

    fn has_room_for_text(&self) -> bool {
        self.row_pitch >= MIN_ROW_PITCH_FOR_TEXT
    }
}

/// Draws what is behind the marks, and adds the hit regions.
pub(super) fn draw_grid(pen: &mut Pen, grid: &Grid, report: &Report, states: &States) {
    let cells = &report.alignment.cells;
    let area = grid.cell(0, 0).union(grid.cell(grid.rows - 1, grid.columns - 1));
    if pen.is_small {
        draw_letters(pen, area);
    } else {
        draw_titles(pen, report);
        draw_partition_numbers(pen, grid);
        draw_bracket(pen, report, &|a, b| grid.cell(a, b));
    }
    draw_empty_grid(pen, grid, report);
    draw_ghosts(pen, grid, cells);
    draw_cells(pen, grid, report, states);
    if !pen.is_small {
        add_hit_regions(pen, grid, cells, states);
    }
}

pub(super) fn draw_tooltips(pen: &mut Pen, grid: &Grid, report: &Report, states: &States) {
    if !grid.has_room_for_text() {
        for cell in report.alignment.cells.iter().filter(|cell| states.is_hovered(&pick(cell))) {
            draw_tooltip(pen, report, cell, grid.cell(cell.a, cell.b), &format!("{} → {}", cell.a, cell.b));
        }
    }
}

fn pick(cell: &Cell) -> Pick {
    Pick::Pair { a: cell.a, b: cell.b }
}

/// Otherwise the diagonal is outlined. Forced colours have no faint one.
pub(super) fn has_diagonal_line(pen: &Pen, report: &Report) -> bool {
    report.has_key_marks() && pen.look.forced.is_none()
}

fn diagonal_stroke(pen: &Pen) -> f64 {
    if pen.is_small { 1.0 } else { DIAGONAL_STROKE }
}

fn draw_empty_grid(pen: &mut Pen, grid: &Grid, report: &Report) {
    let theme = pen.theme;
    for row in 0..grid.rows {
        for column in 0..grid.columns {
            let rect = grid.cell(row, column);
            if row == column && !has_diagonal_line(pen, report) {
                pen.fill_rect(rect, theme.surface);
                pen.outline(rect, diagonal_stroke(pen), theme.on);
            } else {
                pen.fill_rect(rect, theme.chrome);
            }
        }
    }
    if has_diagonal_line(pen, report) {
        let last = grid.rows.min(grid.columns) - 1;
        marks::draw_diagonal_line(pen, grid.cell(0, 0), grid.cell(last, last));
    } else if !has_marks(report) {
        pen.paint(Meaning::MatchingCell);
    }
}

/// Outlines the cells that had keys in the previous report and are now empty.
fn draw_ghosts(pen: &mut Pen, grid: &Grid, cells: &[Cell]) {
    let Some(before) = pen.before() else { return };
    for old in &before.charted_report().alignment.cells {
        if old.a < grid.rows && old.b < grid.columns && !cells.iter().any(|cell| (cell.a, cell.b) == (old.a, old.b)) {
            pen.ghost_outline(grid.cell(old.a, old.b));
        }
    }
}

/// Draws the cells that have keys.
fn draw_cells(pen: &mut Pen, grid: &Grid, report: &Report, states: &States) {
    let (theme, cells) = (pen.theme, &report.alignment.cells);
    let share = |cell: &Cell| report.alignment.share_of(cell, report.settings.by);
    let largest_mismatch = cells.iter().filter(|cell| cell.a != cell.b).map(share).fold(0.0, f64::max);
    let min_heavy_share = HEAVY_SHARE.min(HEAVY_FRACTION_OF_LARGEST * largest_mismatch);
    let has_marks = has_marks(report);
    for cell in cells {
        let (rect, state, is_match) = (grid.cell(cell.a, cell.b), states.pair(cell.a, cell.b), cell.a == cell.b);
        let (background, border) = if is_match {
            (theme.on_mid, theme.on)
        } else if has_marks {
            (theme.off_tint, theme.off)
        } else {
            let heavy = pen.paint(Meaning::MismatchedCell);
            (if share(cell) >= min_heavy_share { heavy } else { theme.off_tint }, theme.off)
        };
        pen.fill_rect(rect, background);
        if state.is_highlighted() {
            pen.outline(rect, HIGHLIGHT_STROKE, border);
        } else if is_match && !has_diagonal_line(pen, report) {
            pen.outline(rect, diagonal_stroke(pen), border);
        } else if background == theme.surface {
            // In forced-colours mode the tints equal the chart's background, so only an outline shows the cell.
            pen.outline(rect, 1.0, border);
        }
        if states.is_focused(&pick(cell)) {
            pen.focus_ring(rect.outset(FOCUS_OUTSET));
        }
    }
}

/// Whether marks show the cells' amounts. Otherwise their tints do.
fn has_marks(report: &Report) -> bool {
    report.has_key_marks() || Sizes::new(report, 0.0).is_some()
}

/// A cell's only key or its amount, after a mark for its traffic if the chart measures that.
pub(super) fn summary<'a>(
    pen: &Pen,
    report: &'a Report,
    states: &States,
    grid: &Grid,
    cell: &Cell,
    sizes: Option<Sizes>,
) -> Option<KeyMark<'a>> {
    let (rect, labels) = (grid.cell(cell.a, cell.b), &pen.look.labels);
    let share = report.alignment.share_of(cell, Measure::Traffic);
    let radius = sizes.map(|sizes| sizes.radius(share));
    let mark_width = radius.map_or(0.0, |radius| 2.0 * radius + CELL_GAP);
    let width = if pen.is_small || !grid.has_room_for_text() { 0.0 } else { rect.width - TEXT_PADDING - mark_width };
    let (key, font, text) = match (width > 0.0).then(|| cell_name(report, cell, width, labels)).flatten() {
        Some((key, text)) => {
            (Some(key), if states.is_typed(key.id) { Font::STRONG_KEY } else { Font::KEY }, Some(text))
        }
        None if radius.is_some() => (
            None,
            Font::LABEL,
            Some(number::percent(share, labels)).filter(|text| Font::LABEL.text_width(text) <= width),
        ),
        None => (None, Font::STRONG, (width > 0.0).then(|| cell_count(report, cell, width, labels)).flatten()),
    };
    let shift = radius.and(text.as_ref()).map_or(0.0, |text| f64::midpoint(CELL_GAP, font.text_width(text)));
    let text =
        text.map(|text| Caption { indent: radius.map(|radius| radius + CELL_GAP), font, color: pen.theme.ink, text });
    (radius.is_some() || text.is_some()).then(|| KeyMark {
        key,
        is_match: cell.a == cell.b,
        center: (rect.center_x() - shift, rect.center_y()),
        shape: radius.map_or(Shape::None, Shape::Sized),
        text,
    })
}

/// A cell's only key, or `bob +2` for a typed key. `None` if it has no such key, or no room for it.
fn cell_name<'a>(report: &'a Report, cell: &Cell, width: f64, labels: &Labels) -> Option<(&'a KeyRow, String)> {
    let keys = report.keys.rows.iter().filter(|row| row.a == Some(cell.a) && row.b == Some(cell.b));
    let recency = |row: &KeyRow| report.facts.typed.iter().position(|id| *id == row.id);
    let is_only_key = cell.keys == 1 && !report.keys.has_only_record_counts;
    let row = keys.filter(|row| is_only_key || recency(row).is_some()).min_by_key(|row| recency(row))?;
    let others =
        if cell.keys > 1 { format!(" +{}", number::count(cell.keys as u32 - 1, labels)) } else { String::new() };
    let room = Font::KEY.columns_in(width).saturating_sub(others.len());
    Some((row, [key_labels::whole(row.key.as_deref()?, room)?, &others].concat()))
}

/// `3 keys` or `×3`, whichever fits. If the input has only record counts, it is a percentage.
fn cell_count(report: &Report, cell: &Cell, width: f64, labels: &Labels) -> Option<String> {
    let texts = if report.keys.has_only_record_counts {
        vec![number::cell_amount(report, cell, labels)]
    } else {
        number::key_counts(cell.keys as u32, labels).into()
    };
    texts.into_iter().find(|text| Font::STRONG.text_width(text) <= width)
}

/// A partition that the other topic does not have is grey.
fn draw_partition_numbers(pen: &mut Pen, grid: &Grid) {
    let theme = pen.theme;
    let color = |partition: u32| if partition < grid.rows.min(grid.columns) { theme.ink } else { theme.ink3 };
    let column_step = number::label_step(grid.column_pitch, MIN_COLUMN_LABEL_PITCH);
    for column in (0..grid.columns).step_by(column_step as usize) {
        let position = (grid.cell(0, column).center_x(), COLUMN_LABEL_Y);
        pen.text_centered(position, Font::STRONG, color(column), &column.to_string());
    }
    for row in (0..grid.rows).step_by(number::label_step(grid.row_pitch, MIN_ROW_LABEL_PITCH) as usize) {
        let position = (grid.left - ROW_LABEL_GAP, grid.cell(row, 0).center_y());
        pen.text_right(position, Font::STRONG, color(row), &row.to_string());
    }
}

/// The keyboard order is the column headers, and then each row's header followed by its non-empty cells.
fn add_hit_regions(pen: &mut Pen, grid: &Grid, cells: &[Cell], states: &States) {
    let add_header = |pen: &mut Pen, pick: Pick, rect: Rect, keyboard_row: u32| {
        if states.is_focused(&pick) {
            pen.focus_ring(rect);
        }
        pen.hits.add_rect(pick, rect, Layer::Back, keyboard_row);
    };
    for column in 0..grid.columns {
        let header =
            Rect { y: MARGIN_TOP - COLUMN_HEADER_HEIGHT, height: COLUMN_HEADER_HEIGHT, ..grid.cell(0, column) };
        add_header(pen, Side::B.partition_pick(column), header, 0);
    }
    for row in 0..grid.rows {
        add_header(pen, Side::A.partition_pick(row), Rect { x: 0.0, width: grid.left, ..grid.cell(row, 0) }, row + 1);
        for cell in cells.iter().filter(|cell| cell.a == row) {
            pen.hits.add_rect(pick(cell), grid.cell(cell.a, cell.b), Layer::Front, row + 1);
        }
    }
}
