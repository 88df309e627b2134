//! Chooses one partition count from the sweep.

use super::{EPSILON, Goal, PlanRow, Question, Sweep};
use crate::scenario::MAX_PARTITIONS;

/// A count is as good as the best one if its busiest consumer has at most this multiple of the load.
pub(super) const TOLERANCE: f64 = 1.05;
/// An existing topic is left alone while its busiest consumer uses at most this part of its capacity.
const COMFORTABLE: f64 = 0.8;

pub(super) struct Choice {
    pub count: u32,
    pub consumers: u32,
    /// See [`PlanReport::reason`](super::PlanReport::reason).
    pub reason: &'static str,
    pub is_enough: bool,
}

pub(super) fn recommend(sweep: &Sweep, goal: Goal) -> Choice {
    let Question { group, min, .. } = sweep.question;
    let (row, has_headroom) = choose(&sweep.rows, sweep.question, goal);
    let reason = match () {
        () if group.assignor.is_none() => "share-group",
        () if sweep.finest.placed == 0 => "even-spread",
        () if has_headroom => "headroom",
        () if !goal.stable_keys => "expected",
        () if row.total_consumer_share * TOLERANCE < row.other_keys.mean => "lucky",
        () => "best",
    };
    if let ("even-spread", Some(capacity)) = (reason, goal.capacity)
        && (group.size + 1..=MAX_PARTITIONS).contains(&goal.min_consumers)
    {
        let count = min.max(goal.min_consumers);
        let per_consumer = (capacity * (1.0 + EPSILON) * f64::from(count)) as u32;
        return Choice { count, consumers: count.div_ceil(per_consumer.max(1)), reason, is_enough: true };
    }
    let is_enough = match goal.capacity {
        Some(_) => goal.fits(row.peak(goal.stable_keys)),
        None => sweep.heaviest_share() <= goal.limit(group),
    };
    Choice { count: row.count, consumers: group.size, reason, is_enough }
}

/// The recommended row, and whether it was chosen only because it has capacity to spare.
fn choose(rows: &[PlanRow], question: Question, goal: Goal) -> (PlanRow, bool) {
    let rows = rows.get((question.min - question.first) as usize..).unwrap_or_default();
    let smallest = rows.first().copied().unwrap_or_default();
    // Changing keys gain nothing from a count that happens to suit the sample.
    let is_candidate =
        |row: &&PlanRow| goal.stable_keys || row.count == question.min || row.count.is_multiple_of(question.group.size);
    let score = |row: &PlanRow| if goal.stable_keys { row.total_consumer_share } else { row.other_keys.mean };
    let fits = |row: &PlanRow| goal.fits(if goal.stable_keys { row.total_consumer_share } else { row.other_keys.high });
    let any_fits = rows.iter().filter(is_candidate).any(fits);
    let mut candidates = rows.iter().filter(|row| is_candidate(row) && (fits(row) || !any_fits));
    let best = candidates.clone().map(score).fold(1.0, f64::min);
    let chosen = candidates.find(|row| score(row) <= best * TOLERANCE).copied().unwrap_or(smallest);

    let has_headroom = goal.capacity.is_some() && goal.fits(smallest.peak(goal.stable_keys) / COMFORTABLE);
    if question.current.is_some() && has_headroom { (smallest, true) } else { (chosen, false) }
}
