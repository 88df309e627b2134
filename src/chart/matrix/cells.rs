//! The Matrix chart for few partitions: a grid with topic A's partitions as rows and topic B's as columns.
//!
//! Each cell shows its only key, or its number of keys. The diagonal, where the partitions match, is outlined. Row totals are bars on
//! the right, and column totals are percentages below. A small chart has a mark per key instead of text. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{
    labels::{
        COLUMN_LABEL_Y, FOCUS_OUTSET, MAX_NAME_CHARS, SMALL_MARGIN_BOTTOM, SMALL_MARGIN_LEFT, TITLE_Y, axis_title,
        draw_letters, draw_tooltip, with_arrow,
    },
    marks,
};
use crate::{
    chart::{
        geometry::{Rect, clamp},
        hit::Layer,
        key_labels, number,
        pen::Pen,
        scene::Font,
        share::{bar_share, share_heading},
        side::Side,
        state::States,
    },
    copartition::Cell,
    report::{KeyRow, MAX_LINES, Pick, Report, TopicLoad},
    text::{Labels, shorten},
};

const MARGIN_TOP: f64 = 46.0;
const MARGIN_BOTTOM: f64 = 22.0;
/// For the row totals, which the phone layout omits.
const MARGIN_RIGHT: f64 = 104.0;
// The left margin grows with topic A's name.
const MIN_MARGIN_LEFT: f64 = 72.0;
const MAX_MARGIN_LEFT: f64 = 140.0;
const NARROW_MARGIN_LEFT: f64 = 30.0;
/// Between the row labels and the grid.
const ROW_LABEL_GAP: f64 = 12.0;
/// Reserved for the arrow before a topic's name.
const ARROW_WIDTH: f64 = 16.0;
const COLUMN_HEADER_HEIGHT: f64 = 26.0;
const MIN_COLUMN_LABEL_PITCH: f64 = 20.0;
const MIN_ROW_LABEL_PITCH: f64 = 13.0;

// A pitch is the distance from one cell to the next, including the gap.
const MIN_PITCH: f64 = 3.0;
const MAX_PITCH: f64 = 120.0;
const MIN_ROW_PITCH_FOR_TEXT: f64 = 15.0;
const CELL_GAP: f64 = 2.0;
const TEXT_PADDING: f64 = 4.0;
/// A key is not shortened to fewer characters. Its cell shows a count instead.
const MIN_KEY_CHARS: usize = 9;
/// The user recognizes a key of their own by less.
const MIN_TYPED_KEY_CHARS: usize = 4;
const DIAGONAL_STROKE: f64 = 1.5;
const HIGHLIGHT_STROKE: f64 = 2.0;

// A mismatching cell gets the stronger tint if it has this share of the total, or this fraction of the largest mismatch.
const HEAVY_SHARE: f64 = 0.2;
const HEAVY_FRACTION_OF_LARGEST: f64 = 0.6;

/// Between the grid and the bars of the row totals.
const TOTAL_BAR_GAP: f64 = 14.0;
const TOTAL_BAR_HEIGHT: f64 = 6.0;
const MIN_TOTAL_BAR_WIDTH: f64 = 2.0;
const MAX_TOTAL_BAR_WIDTH: f64 = 36.0;
const TOTAL_LABEL_GAP: f64 = 6.0;
/// From the grid down to the middle of the column totals.
const COLUMN_TOTAL_OFFSET: f64 = 9.0;

struct Grid {
    left: f64,
    top: f64,
    column_pitch: f64,
    row_pitch: f64,
    rows: u32,
    columns: u32,
}

impl Grid {
    fn new(pen: &Pen, report: &Report) -> Self {
        let (rows, columns) = (report.settings.a.partitions, report.settings.b.partitions);
        let name_width =
            Font::LABEL.text_width(&report.topic_label(&report.settings.a.name, MAX_NAME_CHARS)) + ROW_LABEL_GAP;
        let (left, margin_right) = if pen.is_small {
            (SMALL_MARGIN_LEFT, -CELL_GAP)
        } else if pen.is_narrow() {
            (NARROW_MARGIN_LEFT, 0.0)
        } else {
            (clamp(name_width, MIN_MARGIN_LEFT, MAX_MARGIN_LEFT).ceil(), MARGIN_RIGHT)
        };
        let (top, margin_bottom) =
            if pen.is_small { (CELL_GAP, SMALL_MARGIN_BOTTOM - CELL_GAP) } else { (MARGIN_TOP, MARGIN_BOTTOM) };
        let pitch = |length: f64, cells: u32| clamp((length / f64::from(cells)).floor(), MIN_PITCH, MAX_PITCH);
        let column_pitch = pitch(pen.look.width - left - margin_right, columns);
        let row_pitch = pitch(pen.look.height - top - margin_bottom, rows);
        Self { left, top, column_pitch, row_pitch, rows, columns }
    }

    fn cell(&self, row: u32, column: u32) -> Rect {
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

    /// The number of rows from one row label to the next.
    fn row_label_step(&self) -> u32 {
        number::label_step(self.row_pitch, MIN_ROW_LABEL_PITCH)
    }
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let grid = Grid::new(pen, report);
    let cells = &report.alignment.cells;
    let area = grid.cell(0, 0).union(grid.cell(grid.rows - 1, grid.columns - 1));
    if pen.is_small {
        draw_letters(pen, area);
    } else {
        draw_titles(pen, &grid, report);
        draw_partition_numbers(pen, &grid);
        draw_totals(pen, &grid, report, states);
    }
    draw_empty_grid(pen, &grid);
    draw_ghosts(pen, &grid, cells);
    draw_cells(pen, &grid, report, states);
    if !pen.is_small {
        add_hit_regions(pen, &grid, cells, states);
    }
    if !grid.has_room_for_text() {
        for cell in cells.iter().filter(|cell| states.is_hovered(&pick(cell))) {
            draw_tooltip(pen, report, cell, grid.cell(cell.a, cell.b), &format!("{} → {}", cell.a, cell.b));
        }
    }
    marks::draw_marked_keys(pen, report, states, area, &|a, b| grid.cell(a, b));
}

fn pick(cell: &Cell) -> Pick {
    Pick::Pair { a: cell.a, b: cell.b }
}

fn diagonal_stroke(pen: &Pen) -> f64 {
    if pen.is_small { 1.0 } else { DIAGONAL_STROKE }
}

fn draw_empty_grid(pen: &mut Pen, grid: &Grid) {
    let theme = pen.theme;
    for row in 0..grid.rows {
        for column in 0..grid.columns {
            let rect = grid.cell(row, column);
            if row == column {
                pen.fill_rect(rect, theme.surface);
                pen.outline(rect, diagonal_stroke(pen), theme.on);
            } else {
                pen.fill_rect(rect, theme.chrome);
            }
        }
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
    let share = |cell: &Cell| report.alignment.share_of(cell, report.settings.measure());
    let largest_mismatch = cells.iter().filter(|cell| cell.a != cell.b).map(share).fold(0.0, f64::max);
    let min_heavy_share = HEAVY_SHARE.min(HEAVY_FRACTION_OF_LARGEST * largest_mismatch);
    let is_countable =
        pen.is_small && report.alignment.compared_keys() <= MAX_LINES && !report.keys.has_only_record_counts();
    for cell in cells {
        let (rect, state, is_match) = (grid.cell(cell.a, cell.b), states.pair(cell.a, cell.b), cell.a == cell.b);
        let (background, border) = if is_match {
            (if is_countable { theme.on_tint } else { theme.on_mid }, theme.on)
        } else if share(cell) >= min_heavy_share && !is_countable {
            (theme.off_mid, theme.off)
        } else {
            (theme.off_tint, theme.off)
        };
        pen.fill_rect(rect, background);
        if state.is_highlighted() {
            pen.outline(rect, HIGHLIGHT_STROKE, border);
        } else if is_match {
            pen.outline(rect, diagonal_stroke(pen), border);
        } else if background == theme.surface {
            // In forced-colours mode the tints equal the chart's background, so only an outline shows the cell.
            pen.outline(rect, 1.0, border);
        }
        if states.is_focused(&pick(cell)) {
            pen.focus_ring(rect.outset(FOCUS_OUTSET));
        }
        if is_countable {
            marks::draw_countable(pen, cell, rect, border);
        } else if !pen.is_small
            && let Some((text, font)) = cell_text(grid, report, states, cell, &pen.look.labels)
        {
            pen.text_centered(rect.center(), font, theme.ink, &text);
        }
    }
}

/// The first of these that fits: a typed key as `bob +2`, the cell's only key, `3 keys`, or `×3`. If the input has only record counts, it is a percentage.
fn cell_text(grid: &Grid, report: &Report, states: &States, cell: &Cell, labels: &Labels) -> Option<(String, Font)> {
    if !grid.has_room_for_text() {
        return None;
    }
    let width = grid.column_pitch - CELL_GAP - TEXT_PADDING;
    let max_chars = Font::KEY.columns_in(width);
    let are_keys_known = !report.keys.has_only_record_counts();
    let mut keys = report.keys.rows.iter().filter(|row| row.a == Some(cell.a) && row.b == Some(cell.b));
    let name = |row: &KeyRow, room: usize, min_chars: usize| {
        let key = row.key.as_deref().filter(|key| !key.is_empty() && room >= shorten::columns(key).min(min_chars))?;
        Some(key_labels::fit(report, key, room))
    };
    if !report.typed.is_empty()
        && let Some(row) = keys.clone().find(|row| report.typed.contains(&row.id))
    {
        let others =
            if cell.keys > 1 { format!(" +{}", number::count(cell.keys as u32 - 1, labels)) } else { String::new() };
        if let Some(name) = name(row, max_chars.saturating_sub(others.len()), MIN_TYPED_KEY_CHARS) {
            return Some((name + &others, if states.is_typed(row.id) { Font::STRONG_KEY } else { Font::KEY }));
        }
    }
    if are_keys_known
        && cell.keys == 1
        && let Some(name) = keys.next().and_then(|row| name(row, max_chars, MIN_KEY_CHARS))
    {
        return Some((name, Font::KEY));
    }
    let texts = if are_keys_known {
        number::key_counts(cell.keys as u32, labels).into()
    } else {
        vec![number::cell_amount(report, cell, labels)]
    };
    let text = texts.into_iter().find(|text| Font::STRONG.text_width(text) <= width)?;
    Some((text, Font::STRONG))
}

fn draw_titles(pen: &mut Pen, grid: &Grid, report: &Report) {
    let (color, width, settings) = (pen.theme.ink3, pen.look.width, &report.settings);
    if pen.is_narrow() {
        let max_chars = Font::LABEL.columns_in(width / 2.0 - ARROW_WIDTH).min(MAX_NAME_CHARS);
        let title = |side: Side| with_arrow(side, &report.topic_label(&settings.topic(side.topic()).name, max_chars));
        pen.text_left((0.0, TITLE_Y), Font::LABEL, color, &title(Side::A));
        pen.text_right((width, TITLE_Y), Font::LABEL, color, &title(Side::B));
    } else {
        pen.text_left((grid.left, TITLE_Y), Font::LABEL, color, &axis_title(report, &settings.b, &pen.look.labels));
        pen.text_left((0.0, COLUMN_LABEL_Y), Font::LABEL, color, &report.topic_label(&settings.a.name, MAX_NAME_CHARS));
    }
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
    for row in (0..grid.rows).step_by(grid.row_label_step() as usize) {
        let position = (grid.left - ROW_LABEL_GAP, grid.cell(row, 0).center_y());
        pen.text_right(position, Font::STRONG, color(row), &row.to_string());
    }
}

/// Shows each partition's share of its topic, unless a topic is empty.
fn draw_totals(pen: &mut Pen, grid: &Grid, report: &Report, states: &States) {
    let shares =
        |load: &TopicLoad| load.bars.iter().map(|bar| bar_share(report, load, bar)).collect::<Option<Vec<_>>>();
    let (Some(row_shares), Some(column_shares)) = (shares(&report.load.a), shares(&report.load.b)) else { return };
    let heading = share_heading(report, &pen.look.labels);
    if !pen.is_narrow() {
        draw_row_totals(pen, grid, heading, &row_shares, states);
    }
    draw_column_totals(pen, grid, heading, &column_shares);
}

fn draw_row_totals(pen: &mut Pen, grid: &Grid, heading: &str, shares: &[f64], states: &States) {
    let (theme, step) = (pen.theme, grid.row_label_step());
    let x = grid.cell(0, grid.columns).x + TOTAL_BAR_GAP;
    pen.text_left((x, COLUMN_LABEL_Y), Font::LABEL, theme.ink3, heading);
    let largest = shares.iter().copied().fold(0.0, f64::max);
    let height = TOTAL_BAR_HEIGHT.min(grid.row_pitch - CELL_GAP);
    for (row, &share) in (0..).zip(shares) {
        let y = grid.cell(row, 0).center_y();
        let width =
            if share > 0.0 { (MAX_TOTAL_BAR_WIDTH * share / largest).round().max(MIN_TOTAL_BAR_WIDTH) } else { 0.0 };
        let color = if states.is_hovered(&Side::A.partition_pick(row)) { theme.ink } else { theme.edge };
        pen.rect(x, (y - height / 2.0).round(), width, height, color);
        if row.is_multiple_of(step) {
            // If only some rows have a label, it is taller than its row, so it must clear the neighbours' bars too.
            let offset = if step > 1 { MAX_TOTAL_BAR_WIDTH } else { width };
            let text = number::percent(share, &pen.look.labels);
            pen.text_left((x + offset + TOTAL_LABEL_GAP, y), Font::LABEL, theme.ink3, &text);
        }
    }
}

/// Draws nothing unless every percentage fits its column.
fn draw_column_totals(pen: &mut Pen, grid: &Grid, heading: &str, shares: &[f64]) {
    let texts: Vec<String> = shares.iter().map(|&share| number::percent(share, &pen.look.labels)).collect();
    if Font::LABEL.width(number::max_columns(&texts)) + TEXT_PADDING > grid.column_pitch {
        return;
    }
    let (color, y) = (pen.theme.ink3, grid.cell(grid.rows, 0).y + COLUMN_TOTAL_OFFSET);
    if !pen.is_narrow() {
        pen.text_right((grid.left - ROW_LABEL_GAP, y), Font::LABEL, color, heading);
    }
    for (column, text) in (0..).zip(texts) {
        pen.text_centered((grid.cell(0, column).center_x(), y), Font::LABEL, color, &text);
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
