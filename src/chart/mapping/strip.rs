//! The Mapping chart for one key in one topic: a horizontal strip with a cell per partition. The key's cell is filled, and its label
//! is above it. Lengths are in CSS pixels.

use alloc::string::ToString;

use crate::{
    chart::{
        geometry::Rect,
        hit::{FIRST_KEYBOARD_ROW, Layer},
        key_labels,
        marked::{MarkedKey, PILL_HEIGHT, Role},
        pen::Pen,
        placement::keep_inside,
        scene::Font,
        side::Side,
        state::States,
    },
    report::{KeyRow, Pick, Report},
};

/// For the key's label.
const MARGIN_TOP: f64 = 32.0;
/// For partition numbers that do not fit in their cells.
const MARGIN_BOTTOM: f64 = 20.0;
const MAX_HEIGHT: f64 = 120.0;
/// With less width per partition, the strip is one continuous bar.
const MIN_PITCH: f64 = 5.0;
const MIN_CELL_WIDTH: f64 = 3.0;
const CELL_GAP: f64 = 2.0;
/// The width that a cell needs beyond that of its number.
const NUMBER_PADDING: f64 = 4.0;
const FOCUS_OUTSET_X: f64 = 2.0;
const FOCUS_OUTSET_Y: f64 = 4.0;
/// The width of the key's hit region beyond that of its label.
const LABEL_PADDING: f64 = 8.0;
const LABEL_HEIGHT: f64 = 22.0;
/// The line from the key's label down to its cell.
const LEADER_STROKE: f64 = 2.0;

struct Strip {
    rect: Rect,
    partition_count: u32,
    /// The width per partition.
    pitch: f64,
    /// The width of the largest partition number.
    number_width: f64,
    key_partition: u32,
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States, key: &KeyRow, key_partition: u32) {
    let (width, partition_count) = (pen.look.width, report.settings.a.partitions);
    let height = (pen.look.height - MARGIN_TOP - MARGIN_BOTTOM).min(MAX_HEIGHT);
    let top = ((pen.look.height + MARGIN_TOP - MARGIN_BOTTOM - height) / 2.0).round();
    let strip = Strip {
        rect: Rect::new(0.0, top, width, height),
        partition_count,
        pitch: width / f64::from(partition_count),
        number_width: Font::STRONG.text_width(&(partition_count - 1).to_string()),
        key_partition,
    };
    strip.draw_cells(pen, states);
    if !strip.numbers_fit() {
        strip.draw_axis(pen);
    }
    strip.draw_key(pen, report, states, key);
    for marked in states.marked_keys().into_iter().filter(|marked| marked.role == Role::Draft) {
        strip.draw_draft(pen, marked);
    }
}

impl Strip {
    fn numbers_fit(&self) -> bool {
        self.number_width + NUMBER_PADDING <= self.pitch
    }

    fn cell(&self, partition: u32) -> Rect {
        let edge = |partition: u32| (self.pitch * f64::from(partition)).round();
        let x = edge(partition).min(self.rect.width - MIN_CELL_WIDTH);
        Rect { x, width: (edge(partition + 1) - x - CELL_GAP).max(MIN_CELL_WIDTH), ..self.rect }
    }

    /// The centre of a label of this width: that of the key's cell, shifted to stay inside the chart.
    fn label_x(&self, width: f64) -> f64 {
        keep_inside(self.cell(self.key_partition).center_x(), width, 0.0..=self.rect.width)
    }

    fn draw_cells(&self, pen: &mut Pen, states: &States) {
        let theme = pen.theme;
        let has_cells = self.pitch >= MIN_PITCH;
        if !has_cells {
            pen.fill_rect(self.rect, theme.sunken);
        }
        let partitions_with_cell =
            if has_cells { 0..=self.partition_count - 1 } else { self.key_partition..=self.key_partition };
        for partition in partitions_with_cell {
            let (pick, cell) = (Side::A.partition_pick(partition), self.cell(partition));
            let (background, font, color) = if partition == self.key_partition {
                (theme.ink, Font::STRONG, theme.surface)
            } else if states.is_selected(&pick) {
                (theme.line2, Font::LABEL, theme.ink)
            } else {
                (theme.sunken, Font::LABEL, theme.ink2)
            };
            pen.fill_rect(cell, background);
            if self.numbers_fit() {
                pen.text_centered(cell.center(), font, color, &partition.to_string());
            }
            if states.is_focused(&pick) {
                let Rect { x, width, .. } = cell.outset(FOCUS_OUTSET_X);
                pen.focus_ring(Rect { x, width, ..cell.outset(FOCUS_OUTSET_Y) });
            }
            pen.hits.add_rect(pick, cell, Layer::Back, FIRST_KEYBOARD_ROW);
        }
    }

    /// Numbers the key's partition below the strip, and the first and last partition unless they are too close to it.
    fn draw_axis(&self, pen: &mut Pen) {
        let (theme, clearance) = (pen.theme, 2.0 * self.number_width);
        let (x, y) = (self.label_x(self.number_width), self.rect.bottom() + MARGIN_BOTTOM / 2.0 + 1.0);
        pen.text_centered((x, y), Font::STRONG, theme.ink, &self.key_partition.to_string());
        if x > clearance {
            pen.text_left((0.0, y), Font::LABEL, theme.ink3, "0");
        }
        if x < self.rect.width - clearance {
            pen.text_right((self.rect.width, y), Font::LABEL, theme.ink3, &(self.partition_count - 1).to_string());
        }
    }

    /// Outlines the draft's cell, and names it at the bottom of the strip.
    fn draw_draft(&self, pen: &mut Pen, draft: MarkedKey) {
        let Some(cell) = draft.key.a.map(|partition| self.cell(partition)) else { return };
        pen.outline(cell, LEADER_STROKE, pen.theme.ink);
        if self.numbers_fit() {
            draft.pill(Side::A, self.rect.width).draw(pen, (cell.center_x(), cell.bottom() + MARGIN_BOTTOM / 2.0));
        } else {
            draft.pill_with_partition(self.rect.width).draw(pen, (cell.center_x(), cell.bottom() - PILL_HEIGHT / 2.0));
        }
    }

    fn draw_key(&self, pen: &mut Pen, report: &Report, states: &States, key: &KeyRow) {
        let max_columns = Font::KEY.columns_in(self.rect.width - LABEL_PADDING);
        let text = key_labels::fit(report, key.key.as_deref().unwrap_or_default(), max_columns);
        let width = Font::KEY.text_width(&text) + LABEL_PADDING;
        let x = self.label_x(width);
        let label = Rect::new(x - width / 2.0, self.rect.y - MARGIN_TOP, width, LABEL_HEIGHT);
        let leader_x = self.cell(self.key_partition).center_x().round() - LEADER_STROKE / 2.0;
        pen.rect(leader_x, label.bottom(), LEADER_STROKE, self.rect.y - label.bottom(), pen.theme.ink);
        pen.text_centered((x, label.center_y()), Font::STRONG_KEY, pen.theme.ink, &text);
        let pick = Pick::Key { id: key.id };
        if states.is_focused(&pick) {
            pen.focus_ring(label);
        } else if states.is_selected(&pick) {
            pen.outline(label, 1.0, pen.theme.ink);
        }
        pen.hits.add_rect(pick, label, Layer::Front, FIRST_KEYBOARD_ROW);
    }
}
