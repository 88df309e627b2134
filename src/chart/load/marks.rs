//! Points at the bars of the [marked keys](crate::chart::marked) in the Load chart. Lengths are in CSS pixels.

use alloc::vec;

use super::layout::{MARGIN_TOP, MIN_SEGMENT_HEIGHT, Plot};
use crate::chart::{
    geometry::{Point, Rect},
    marked::{MarkedKey, PILL_HEIGHT, Role},
    pen::Pen,
    placement::{LIFT_STEP, Space, keep_inside},
    state::States,
};

const RADIUS: f64 = 4.5;
// From the top of a bar to above its total.
const TOTAL_HEIGHT: f64 = 17.0;
const HOT_TOTAL_HEIGHT: f64 = 32.0;
const HOT_TOTAL_HALF_WIDTH: f64 = 26.0;

/// `named_below` is the id of a key that needs no flag, because the open partition names it.
pub(super) fn draw(pen: &mut Pen, plot: &Plot, space: &mut Space, states: &States, named_below: Option<u32>) {
    for marked in states.marked_keys() {
        let Some(partition) = plot.side.select(marked.key.a, marked.key.b) else { continue };
        let index = plot.load.bar_index(partition);
        let Some(bar) = plot.bars.get(index) else { continue };
        let (x, top) = (plot.center_x(index), plot.bar_top(bar));
        let has_segment = plot.segments(bar).iter().any(|piece| piece.id == marked.key.id);
        let is_inked = marked.role == Role::Typed || (marked.role == Role::Selected && plot.has_many_keys);
        if is_inked && !has_segment && !pen.is_small {
            let y = plot.y(bar.share).min(plot.baseline - MIN_SEGMENT_HEIGHT);
            pen.fill_rect(plot.bar_rect(index, y, y + MIN_SEGMENT_HEIGHT), pen.theme.ink);
        }
        match marked.role {
            Role::Typed => {}
            Role::Draft if pen.is_small => pen.diamond((x, top - RADIUS - 1.0), RADIUS, pen.theme.ink),
            Role::Selected if pen.is_small => draw_pointer(pen, (x, top - 2.0)),
            Role::Selected if named_below == Some(marked.key.id) => {}
            Role::Selected if has_segment && !plot.has_thin_bars() && !plot.has_many_keys => {}
            Role::Selected | Role::Draft => draw_flag(pen, plot, space, marked, index, top),
        }
    }
}

/// Flags a key whose name has no free place, in the first plot that has it.
pub(super) fn draw_followed(pen: &mut Pen, plots: &[Plot], spaces: &mut [Space], marked: MarkedKey) {
    let partition_in = |plot: &Plot| plot.side.select(marked.key.a, marked.key.b);
    let found = plots.iter().zip(spaces).find_map(|(plot, space)| Some((plot, space, partition_in(plot)?)));
    if let Some((plot, space, partition)) = found {
        let index = plot.load.bar_index(partition);
        draw_flag(pen, plot, space, marked, index, plot.whole_bar(index).y);
    }
}

/// A triangle that points down, positioned by its tip.
fn draw_pointer(pen: &mut Pen, (x, y): Point) {
    let x = keep_inside(x, 2.0 * RADIUS, 0.0..=pen.look.width);
    pen.polygon(vec![(x, y), (x - RADIUS, y - RADIUS - 1.0), (x + RADIUS, y - RADIUS - 1.0)], pen.theme.ink, 1.0);
}

/// A pill that points at a bar, in the lowest free place above its total, or else beside that.
///
/// If neither is free, it covers what is directly above the total. A bar that is too tall for that has it on itself.
fn draw_flag(pen: &mut Pen, plot: &Plot, space: &mut Space, marked: MarkedKey, index: usize, bar_top: f64) {
    let pill = marked.pill(plot.side, plot.right - plot.left);
    let (x, width, height) = (plot.center_x(index), pill.width(), PILL_HEIGHT + RADIUS);
    let center_x = keep_inside(x, width, plot.left..=plot.right);
    let above = bar_top - if plot.hot_bar == Some(index) { HOT_TOTAL_HEIGHT } else { TOTAL_HEIGHT };
    let levels = (0..).map(|step| above - LIFT_STEP * f64::from(step));
    let has_room = |tip: &f64| tip - height > plot.top - MARGIN_TOP;
    let places = levels.clone().take_while(has_room);
    let lifted = space.claim(places.map(|tip| Rect::new(center_x - width / 2.0, tip - height, width, height)));
    if lifted.is_none() {
        let offset = (HOT_TOTAL_HALF_WIDTH + width / 2.0).copysign(f64::midpoint(plot.left, plot.right) - x);
        let beside = Rect::centered((x + offset, bar_top + 1.0 - PILL_HEIGHT / 2.0), width, PILL_HEIGHT);
        // Among many keys, a pill on the bar would seem to point at the heaviest key.
        if space.claim([beside.inset(1.0)]).is_some() || (!has_room(&above) && plot.has_many_keys) {
            pen.hline(x.min(x + offset), x.max(x + offset), bar_top + 0.5, 1.0, pen.theme.ink);
            return pill.draw(pen, beside.center());
        }
    }
    let tip = lifted.map_or(if has_room(&above) { above } else { bar_top + height + 2.0 }, Rect::bottom);
    // The line from the pointer down to the total passes behind the labels.
    let line = levels.take_while(|y| y - tip > 1.0).map(|y| Rect::new(x - 0.5, y - LIFT_STEP, 1.0, LIFT_STEP));
    for piece in line.filter(|piece| space.is_clear(piece.inset(0.25))) {
        pen.fill_rect(piece, pen.theme.ink);
    }
    pill.draw(pen, (center_x, tip - RADIUS - PILL_HEIGHT / 2.0));
    draw_pointer(pen, (x, tip));
}
