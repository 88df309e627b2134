//! A replay at a point in time: records on their way from producers through partitions to consumers.

use super::pen::Pen;
use crate::report::Report;

mod fold;
mod join;
mod marks;
mod producer;
mod resize;

/// The layouts turn from rows to columns below this width.
const MIN_WIDE: f64 = 640.0;
/// The height of the column titles in a wide layout. The page puts its steppers there.
const TITLES: f64 = 36.0;

/// A step, and how much of it has happened: more than 0, and 1 once it is complete.
#[derive(Clone, Copy)]
struct Moment {
    step: u32,
    progress: f64,
}

impl Moment {
    /// The progress of any step, 0 to 1.
    fn of(self, step: u32) -> f64 {
        if step == self.step { self.progress } else { f64::from(step < self.step) }
    }
}

/// The progress of the part of an animation that runs from `start` to `end`.
fn phase(progress: f64, start: f64, end: f64) -> f64 {
    super::number::within((progress - start) / (end - start), 0.0, 1.0)
}

/// `time` is in steps. If it is infinite, the report's own step is shown.
pub(super) fn compose(pen: &mut Pen, report: &Report, time: f64) -> Option<()> {
    let records = report.records.as_deref().filter(|records| records.steps > 0)?;
    let time = if time.is_finite() { time.min(records.steps.into()).max(0.0) } else { records.step.into() };
    let moment = Moment { step: time.ceil() as u32, progress: 1.0 - (time.ceil() - time) };
    match &records.resize {
        Some(resize) => resize::compose(pen, report, records, resize, moment),
        None => join::compose(pen, report, records, moment),
    }
}
