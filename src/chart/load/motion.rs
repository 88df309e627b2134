//! Moves the bars of the Load chart from their previous heights. The axis and all numbers are those of the new report throughout.

use super::layout::{Plot, Scale};
use crate::chart::Before;

/// Moves each bar back towards the height that its partition had, by the part of the transition that remains. A new partition grows
/// from the baseline.
pub(super) fn apply(plot: &mut Plot, before: &Before, previous_scale: Scale) {
    let progress = before.progress();
    if !(0.0..1.0).contains(&progress) {
        return;
    }
    // Quadratic ease-out.
    let remaining = (1.0 - progress) * (1.0 - progress);
    let previous = before.charted_report().load.topic(plot.side.topic());
    // The scale may have changed too, so a bar starts at its previous height in pixels.
    let rescale = plot.scale.max / previous_scale.max;
    let between = |new: f64, old: f64| new + (old * rescale - new) * remaining;
    for bar in plot.bars.to_mut() {
        let old = previous.bars.get(previous.bar_index(bar.first));
        let share = between(bar.share, old.map_or(0.0, |old| old.share));
        if bar.share > 0.0 {
            for piece in &mut bar.pieces {
                piece.share *= share / bar.share;
            }
        }
        bar.share = share;
        bar.random = between(bar.random, old.map_or(0.0, |old| old.random));
    }
}
