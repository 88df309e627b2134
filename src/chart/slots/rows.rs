//! The rows of the Slots chart: a key's name, a mark at its slot, and the slot's number. The marks of a group are joined, so a
//! group in one slot is a straight line. Lengths are in CSS pixels.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{layout::Layout, motion::Motion, names, selection::Shown, totals};
use crate::{
    chart::{
        Meaning,
        geometry::{Point, Rect},
        hit::Layer,
        key_labels, number,
        pen::Pen,
        scene::{Dash, Font},
        state::States,
        theme::Rgb,
    },
    report::{
        Pick, Report,
        panel::redis::hot_slot,
        redis::{Block, Member},
    },
    text::labels::fill,
};

const DOT_RADIUS: f64 = 5.0;
const DIAMOND_RADIUS: f64 = 6.5;
const SIGN_RADIUS: f64 = 8.0;
const GHOST_SIZE: f64 = 12.0;
const SPLIT_DASH: Dash = Dash { length: 5.0, gap: 3.0 };

/// A key at its place in the chart.
struct Mark<'a> {
    member: &'a Member,
    /// Outside the plot if the chart is zoomed in on other slots.
    x: f64,
    row: Rect,
    previous_slot: Option<u16>,
}

struct Rows<'a> {
    layout: &'a Layout<'a>,
    report: &'a Report,
    states: &'a States<'a>,
    motion: &'a Motion,
    /// The whole names of all rows, which a shortened one must differ from.
    names: Vec<&'a str>,
}

pub(super) fn draw(pen: &mut Pen, layout: &Layout, report: &Report, states: &States, motion: &Motion) {
    let names: Vec<_> = layout.shown.iter().flat_map(|shown| &shown.members).map(|member| member.key.name()).collect();
    let rows = Rows { layout, report, states, motion, names: names.iter().map(String::as_str).collect() };
    let mut top = layout.rows_top;
    for shown in &layout.shown {
        let bottom = top + shown.height() * layout.row_height;
        rows.draw_block(pen, shown, Rect::new(0.0, top.round(), pen.look.width, bottom.round() - top.round()));
        top = bottom;
    }
    if layout.omits_keys(report) {
        for (row, line) in (0..).zip(totals::lines(pen, report, &layout.shown)) {
            pen.text_left((0.0, top + layout.row_height * (f64::from(row) + 0.5)), Font::LABEL, pen.theme.ink2, &line);
        }
    }
}

impl Rows<'_> {
    fn draw_block(&self, pen: &mut Pen, shown: &Shown, area: Rect) {
        let (theme, height) = (pen.theme, self.layout.row_height);
        let first_top = area.center_y() - height * shown.rows() as f64 / 2.0;
        let row = |index: usize| Rect { y: first_top + height * index as f64, height, ..area };
        let mark = |(index, member): (usize, &'_ &'_ Member)| {
            let nth = shown.members[..index].iter().filter(|earlier| earlier.id == member.id).count();
            let previous_slot = self.motion.previous_slot(&member.input, nth);
            let x = self.motion.x(&self.layout.axis, previous_slot, member.key.slot);
            Mark { member: shown.members[index], x, row: row(if shown.is_one_row { 0 } else { index }), previous_slot }
        };
        let marks: Vec<_> = shown.members.iter().enumerate().map(mark).collect();
        for of_id in marks.chunk_by(|one, other| one.member.id == other.member.id) {
            self.draw_background(pen, of_id[0].member.id, of_id[0].row.union(of_id[of_id.len() - 1].row));
        }
        pen.rect(0.0, area.bottom() - 1.0, area.width, 1.0, theme.line);
        let is_split = !self.motion.have_met(shown.block, marks.iter().map(|mark| mark.x));
        for mark in marks.iter().take(shown.rows()) {
            self.draw_margins(pen, mark, shown.block, is_split);
        }
        if shown.hidden() > 0 {
            let text = fill(pen.look.labels.more_values(), &number::count(shown.hidden(), &pen.look.labels));
            pen.text_left((0.0, row(marks.len()).center_y()), Font::LABEL, theme.ink3, &text);
        }
        self.draw_marks(pen, shown.block, &marks, is_split);
        if self.motion.has_ghosts {
            for mark in &marks {
                self.draw_ghost(pen, mark, &marks);
            }
        }
        self.draw_sign(pen, shown.block, is_split, (area.right() - SIGN_RADIUS - 1.0, area.center_y()));
    }

    /// Makes the rows of one input key selectable, and highlights them if they are selected.
    fn draw_background(&self, pen: &mut Pen, id: u32, rect: Rect) {
        let pick = Pick::Key { id };
        // A member need not be among the report's listed keys, which are all that `States::key` knows.
        if self.states.is_selected(&pick) || self.states.key(id).is_highlighted() {
            pen.fill_rect(rect, pen.theme.sunken);
            if pen.look.forced.is_some() {
                pen.outline(rect, 1.0, pen.theme.ink);
            }
        }
        if self.states.is_focused(&pick) {
            pen.focus_ring(rect);
        }
        // Each key is a keyboard row of its own, below that of the masters.
        pen.hits.add_rect(pick, rect, Layer::Back, rect.y as u32);
    }

    /// The name and the slot number, or only the id or part if a block has one row.
    fn draw_margins(&self, pen: &mut Pen, Mark { member, row, .. }: &Mark, block: &Block, is_split: bool) {
        let (layout, y, color) = (self.layout, row.center_y(), color(pen, block, is_split));
        let font = if self.states.is_typed(member.id) { layout.name_font.bold() } else { layout.name_font };
        let Some(right) = layout.numbers_right else {
            let id = key_labels::fit(self.report, names::of_block(block), layout.name_columns());
            return pen.text_left((0.0, y), font, pen.theme.ink, &id);
        };
        let name = names::fit(&member.key, &self.names, layout.name_columns());
        names::draw(pen, (0.0, y), font, &name, names::assumed_prefix(self.report, member));
        let number_font = if pen.is_narrow() { Font::STRONG } else { Font::MEDIUM };
        pen.text_right((right, y), number_font, color, &member.key.slot.to_string());
    }

    fn draw_marks(&self, pen: &mut Pen, block: &Block, marks: &[Mark], is_split: bool) {
        let (axis, color) = (&self.layout.axis, color(pen, block, is_split));
        let points: Vec<_> = marks.iter().map(|mark| (axis.clip(mark.x), mark.row.center_y())).collect();
        let visible: Vec<_> =
            marks.iter().filter_map(|mark| Some((axis.visible(mark.x)?, mark.row.center_y()))).collect();
        if is_split {
            pen.dashed_path(&points, 1.5, color, SPLIT_DASH);
        } else if visible.len() > 1 {
            pen.path(visible.clone(), 2.5, color);
        }
        for center in visible {
            if is_split {
                pen.diamond(center, DIAMOND_RADIUS, color);
            } else {
                pen.circle(center, DOT_RADIUS, color);
            }
        }
    }

    /// Outlines a key's previous slot, and labels it unless that would cover a mark.
    fn draw_ghost(&self, pen: &mut Pen, mark: &Mark, marks: &[Mark]) {
        let (axis, y) = (&self.layout.axis, mark.row.center_y());
        let Some(slot) = mark.previous_slot.filter(|slot| *slot != mark.member.key.slot) else { return };
        let Some(x) = axis.visible(axis.x(slot)) else { return };
        pen.ghost_outline(Rect::centered((x, y), GHOST_SIZE, GHOST_SIZE));
        let text = fill(pen.look.labels.was(), &slot.to_string());
        let end = x + GHOST_SIZE + Font::LABEL.text_width(&text);
        let in_row = marks.iter().filter(|other| other.row == mark.row);
        let mut taken =
            in_row.flat_map(|other| [Some(other.x), other.previous_slot.map(|slot| axis.x(slot))]).flatten();
        if end <= axis.right && !taken.any(|other| other > x && other < end + GHOST_SIZE) {
            pen.text_left((x + GHOST_SIZE, y), Font::LABEL, pen.theme.ink2, &text);
        }
    }

    fn draw_sign(&self, pen: &mut Pen, block: &Block, is_split: bool, (x, y): Point) {
        if !block.is_group() {
            return;
        }
        if is_split {
            pen.mismatch_icon((x, y), SIGN_RADIUS + 1.0);
        } else if block.slot == hot_slot(self.report) {
            pen.triangle((x, y + SIGN_RADIUS - 1.0), 2.0 * SIGN_RADIUS - 2.0, pen.paint(Meaning::HotSlot));
        } else {
            pen.match_icon((x, y), SIGN_RADIUS - 0.5);
        }
    }
}

/// Blue in one slot, orange in several, and ink for a key without a group.
pub(super) fn color(pen: &Pen, block: &Block, is_split: bool) -> Rgb {
    if block.is_group() {
        pen.paint(if is_split { Meaning::DifferentSlots } else { Meaning::SameSlot })
    } else {
        pen.theme.ink
    }
}
