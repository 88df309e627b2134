//! The Slots chart: where keys fall among the 16,384 hash slots of a Redis Cluster.
//!
//! The x [`axis`] is the slot, and the [`masters`] are its columns. Each of the [`rows`] is one key. The [`layout`] has room for
//! a [`selection`] of them, and for the masters' [`load`] as bars if there are many keys or masters.

use self::{layout::Layout, motion::Motion};
use super::{pen::Pen, state::States};
use crate::report::{Pick, Report};

mod axis;
mod layout;
mod load;
mod masters;
mod motion;
mod names;
pub(super) mod pairs;
mod rows;
mod selection;
pub(super) mod small;
mod totals;

#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) use layout::full_height;

/// Draws the chart from back to front.
pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let pin = if let Some(Pick::Key { id }) = pen.look.pin { Some(id) } else { None };
    let blocks = report.slot_blocks(pin);
    let layout = Layout::new(report, &blocks, pin, [pen.look.width, pen.look.height]);
    masters::draw(pen, &layout, report, states);
    rows::draw(pen, &layout, report, states, &Motion::new(pen, !pen.look.is_traceless));
}
