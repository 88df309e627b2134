//! The Records chart: one frame of an animated replay, in which records travel from producers through partitions to consumers.
//!
//! The replay is a [`join`] or a partition count change, a [`resize`]. It advances in steps, and highlights one key, the *followed* key.
//! Lengths are in CSS pixels.

use super::{geometry::clamp, pen::Pen};
use crate::report::Report;

mod fold;
mod join;
mod marks;
mod polyline;
mod producer;
mod resize;

/// From this width, records travel horizontally. Narrower charts have a compact layout.
const MIN_WIDE_WIDTH: f64 = 640.0;
/// From this width, the wide layout has larger cards and longer keys.
const MIN_ROOMY_WIDTH: f64 = 860.0;
/// The height of the column titles in the wide layout. The web page overlays its controls there.
const TITLE_HEIGHT: f64 = 36.0;
/// The middle of their text.
const TITLE_Y: f64 = 15.0;

/// A point in the replay.
#[derive(Clone, Copy)]
struct Moment {
    step: u32,
    /// The completed fraction of the step: above 0, and at most 1.
    progress: f64,
}

impl Moment {
    /// The progress of any step: 1 for earlier steps, and 0 for later ones.
    fn progress_of(self, step: u32) -> f64 {
        if step == self.step { self.progress } else { f64::from(step < self.step) }
    }
}

/// The progress, 0 to 1, of the part of an animation that runs from `start` to `end`.
fn phase(progress: f64, start: f64, end: f64) -> f64 {
    clamp((progress - start) / (end - start), 0.0, 1.0)
}

/// `time` is in steps. If it is infinite, as for a still chart, the end of the step that the report selects is shown.
///
/// Returns `None` if there is nothing to replay.
pub(super) fn compose(pen: &mut Pen, report: &Report, time: f64, is_captioned: bool) -> Option<()> {
    let records = report.records.as_deref().filter(|records| records.steps > 0)?;
    let time = if time.is_finite() { time.min(records.steps.into()).max(0.0) } else { records.step.into() };
    // Steps count from 1: time 2.25 is a quarter into step 3, and time 2 is the end of step 2. Time 0 is before step 1.
    let moment = Moment { step: time.ceil() as u32, progress: 1.0 - (time.ceil() - time) };
    match &records.resize {
        Some(resize) => resize::compose(pen, report, records, resize, moment, is_captioned),
        None => join::compose(pen, report, records, moment),
    }
}
