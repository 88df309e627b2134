//! Moves labels apart along one axis.

use alloc::vec::Vec;
use core::ops::RangeInclusive;

/// Positions near the `wanted` ones, in the same order, that are at least `pitch` apart and within `bounds`.
///
/// `wanted` must be ascending, and no more than fit. Labels that would collide are centred on their mean.
pub(super) fn spread(wanted: &[f64], pitch: f64, bounds: RangeInclusive<f64>) -> Vec<f64> {
    struct Run {
        len: usize,
        /// The sum of the wanted positions.
        sum: f64,
    }
    let extent = |run: &Run| pitch * (run.len - 1) as f64;
    let start =
        |run: &Run| (run.sum / run.len as f64 - extent(run) / 2.0).min(bounds.end() - extent(run)).max(*bounds.start());
    let mut runs: Vec<Run> = Vec::new();
    for &position in wanted {
        let mut run = Run { len: 1, sum: position };
        while let Some(previous) = runs.pop_if(|previous| start(previous) + extent(previous) + pitch > start(&run)) {
            run = Run { len: previous.len + run.len, sum: previous.sum + run.sum };
        }
        runs.push(run);
    }
    runs.iter().flat_map(|run| (0..run.len).map(move |index| start(run) + pitch * index as f64)).collect()
}

/// The number of labels that [`spread`] can place.
pub(super) fn capacity(pitch: f64, bounds: &RangeInclusive<f64>) -> usize {
    ((bounds.end() - bounds.start()) / pitch + 1.0) as usize
}

#[cfg(test)]
mod tests {
    use super::spread;

    #[test]
    fn only_colliding_labels_move_and_all_stay_in_bounds() {
        assert_eq!(
            spread(&[0.0, 49.0, 51.0, 80.0, 99.0, 100.0], 10.0, 5.0..=100.0),
            [5.0, 45.0, 55.0, 80.0, 90.0, 100.0]
        );
    }
}
