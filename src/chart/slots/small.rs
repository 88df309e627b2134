//! The small Slots chart beside another panel's: the masters as columns, and a row of joined marks for each group, without names.
//! Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::{
    axis::{Axis, LAST_SLOT},
    motion::Motion,
    rows,
};
use crate::{
    chart::{pen::Pen, scene::Dash},
    report::{Report, redis::Member},
};

const MARGIN: f64 = 6.0;
const MAX_ROW_HEIGHT: f64 = 24.0;
const MIN_RADIUS: f64 = 2.0;
const MAX_RADIUS: f64 = 4.0;
/// Narrower columns have no gap.
const MIN_COLUMN_WIDTH: f64 = 6.0;
const SPLIT_DASH: Dash = Dash { length: 3.0, gap: 2.0 };

pub(in crate::chart) fn compose(pen: &mut Pen, report: &Report) {
    let (width, height) = (pen.look.width, pen.look.height);
    let axis = Axis { left: MARGIN, right: width - MARGIN, first_slot: 0, last_slot: LAST_SLOT };
    pen.rect(0.0, 0.0, width, height, pen.theme.sunken);
    for span in axis.spans(report).iter().filter(|span| span.slots[0] > 0 && span.width >= MIN_COLUMN_WIDTH) {
        pen.rect(span.x - 1.0, 0.0, 2.0, height, pen.theme.surface);
    }
    let (blocks, motion) = (report.slot_blocks(None), Motion::new(pen, false));
    let row_height = ((height - MARGIN) / blocks.len().max(1) as f64).min(MAX_ROW_HEIGHT);
    let radius = (row_height / 2.0 - 1.0).clamp(MIN_RADIUS, MAX_RADIUS);
    let top = (height - row_height * blocks.len() as f64) / 2.0;
    for (row, block) in (0..).zip(&blocks) {
        let y = top + row_height * (f64::from(row) + 0.5);
        let point = |(index, member): (usize, &Member)| {
            let nth = block.members[..index].iter().filter(|earlier| earlier.id == member.id).count();
            (motion.x(&axis, motion.previous_slot(&member.input, nth), member.key.slot), y)
        };
        let points: Vec<_> = block.members.iter().enumerate().map(point).collect();
        let (left, right) = points.iter().fold((width, 0.0), |(left, right), (x, _)| (x.min(left), x.max(right)));
        let is_split = !motion.have_met(block, [left, right].into_iter());
        let color = rows::color(pen, block, is_split);
        if is_split {
            pen.dashed_hline(left, right, y, 1.0, color, SPLIT_DASH);
        }
        for center in points {
            if is_split {
                pen.diamond(center, radius + 0.5, color);
            } else {
                pen.circle(center, radius, color);
            }
        }
    }
}
