//! How much of the records each of several writers explains in the course of time.

use alloc::{rc::Rc, vec, vec::Vec};

use serde::Serialize;

use super::work::Pass;
use crate::scenario::Seen;

/// A histogram of a topic's observed records over time, in at most 60 intervals of equal length. It shows when each of several identified
/// producers was active.
#[doc(alias = "timeline")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Course {
    /// The start of the first interval, in milliseconds since the Unix epoch.
    pub from: f64,
    /// The length of each interval, in milliseconds.
    pub step: f64,
    /// The intervals, in chronological order and without gaps: the one at index `i` starts at `from + i * step`.
    pub slices: Vec<Slice>,
}

/// One time interval of a [`Course`].
#[doc(alias = "interval")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Slice {
    /// The number of records in the interval. Only the first and last record of each key and partition count, since only their timestamps
    /// are known.
    pub records: u32,
    /// For each [certain](super::Candidate::certain) candidate, in the order of [`Found::candidates`](super::Found::candidates), how many
    /// of `records` are in the partition that it computes. A record can count for several.
    pub explained: Vec<u32>,
}

/// So many slices at most.
const SLICES: u64 = 60;
const MINUTE: u64 = 60_000;
const DAY: u64 = 1_440 * MINUTE;
/// How long a slice may be: what clocks and calendars are divided into.
const STEPS: [u64; 13] = [
    1_000,
    5_000,
    15_000,
    MINUTE,
    5 * MINUTE,
    15 * MINUTE,
    60 * MINUTE,
    180 * MINUTE,
    360 * MINUTE,
    720 * MINUTE,
    DAY,
    7 * DAY,
    30 * DAY,
];

/// `None` where times are not known, or are all the same.
pub(super) fn of(seen: &Seen, passes: &[Rc<Pass>]) -> Option<Course> {
    let known = |row| {
        let one = seen.at(row).filter(|one| one.key.is_some_and(|key| !key.is_empty()))?;
        Some((row, one.times?, one.records))
    };
    let known: Vec<(usize, [u64; 2], u32)> = (0..seen.len()).filter_map(known).collect();
    let first = known.iter().map(|(_, times, _)| times[0]).min()?;
    let last = known.iter().map(|(_, times, _)| times[1]).max().filter(|last| *last > first)?;
    let step = STEPS.into_iter().find(|step| last / step - first / step < SLICES);
    let step = step.unwrap_or((last - first) / (SLICES - 1) + 1);
    let begin = first / step;
    let empty = Slice { records: 0, explained: vec![0; passes.len()] };
    let mut slices = vec![empty; (last / step - begin) as usize + 1];
    for (row, times, records) in known {
        for time in times.into_iter().take(records as usize) {
            let Some(slice) = slices.get_mut((time / step - begin) as usize) else { continue };
            slice.records += 1;
            for (explained, pass) in slice.explained.iter_mut().zip(passes) {
                *explained += u32::from(pass.fits(row));
            }
        }
    }
    Some(Course { from: (begin * step) as f64, step: step as f64, slices })
}
