//! Chooses one partition count from the sweep. Adding partitions cannot be undone, so an increase needs a clear benefit.
//!
//! The sweep has one row per candidate count. Keys are *stable* if the same ones keep occurring; if not, a count must suit random keys.
//! A *small sample* is a short list of unique ids. Its skew is mere chance, so an even spread is assumed instead.
//!
//! A *share* is a fraction of all records, and *utilization* is the fraction of a consumer's capacity that is in use.
//!
//! The [`Goal`] says whether the keys are stable, and gives a consumer's capacity if the user entered one. The [`Parameters`] have the
//! consumer group and the partition counts. Counts are ranked by the busiest consumer's *expected* share, but checked against the capacity
//! with its *pessimistic* share, which also covers an unlucky set of keys.

use super::{EPSILON, Goal, Parameters, PlanRow, Sweep};
use crate::report::kind::PlanReason;
use crate::scenario::MAX_PARTITIONS;

/// A count is as good as the best one if its busiest consumer has at most this multiple of the load.
const MAX_RATIO_TO_BEST: f64 = 1.05;
/// The utilization that a plan aims for. The rest of a consumer's capacity is headroom.
pub(crate) const TARGET: f64 = 0.8;
/// An increase that the capacity does not require must reduce the busiest consumer's load to this fraction of what it was.
const MAX_RATIO_TO_BASELINE: f64 = 0.8;
/// The utilizations to aim for, best first: with headroom, and at full capacity.
const UTILIZATION_LEVELS: [f64; 2] = [TARGET, FULL_CAPACITY];
const FULL_CAPACITY: f64 = 1.0;

/// Whether `share` is so far below `other` that the two do not count as equally good.
pub(super) fn is_clearly_lower(share: f64, other: f64) -> bool {
    share * MAX_RATIO_TO_BEST < other
}

/// A recommended partition count and group size.
pub(super) struct Choice {
    pub count: u32,
    pub consumers: u32,
    pub reason: PlanReason,
    /// Whether the busiest consumer stays within the load limit. If not, `count` only comes closest.
    pub is_enough: bool,
}

/// The keys on which partition counts are compared.
#[derive(Clone, Copy)]
enum Basis {
    GivenKeys,
    RandomKeys,
    /// No keys: every partition is assumed to have the same load. This is used for a small sample.
    EvenSpread {
        group_size: u32,
    },
}

/// Compares partition counts by the load on the busiest consumer.
#[derive(Clone, Copy)]
struct Scorer {
    goal: Goal,
    basis: Basis,
}

impl Scorer {
    fn new(sweep: &Sweep, goal: Goal) -> Self {
        let basis = if sweep.is_small_sample(goal) {
            Basis::EvenSpread { group_size: sweep.parameters.group.size }
        } else if goal.stable_keys {
            Basis::GivenKeys
        } else {
            Basis::RandomKeys
        };
        Self { goal, basis }
    }

    fn is_small_sample(self) -> bool {
        matches!(self.basis, Basis::EvenSpread { .. })
    }

    /// The busiest consumer's expected share. Lower is better.
    fn expected_share(self, row: &PlanRow) -> f64 {
        match self.basis {
            Basis::GivenKeys => row.share_on_given_keys(),
            Basis::RandomKeys => row.mean_share_on_random_keys(),
            Basis::EvenSpread { group_size } => {
                let most_partitions_per_consumer = row.count.div_ceil(group_size);
                f64::from(most_partitions_per_consumer) / f64::from(row.count.max(1))
            }
        }
    }

    /// Whether the busiest consumer stays within this utilization. Without a capacity, it always does.
    fn stays_within(self, row: &PlanRow, utilization: f64) -> bool {
        // An assumed even spread involves no chance, so it has no pessimistic case.
        let share = if self.is_small_sample() { self.expected_share(row) } else { row.pessimistic_share(self.goal) };
        self.goal.is_within_capacity(share, utilization)
    }

    /// Whether going from `baseline` to `row` clearly lowers the busiest consumer's load, or reaches a better utilization level.
    fn is_worth_increasing(self, baseline: &PlanRow, row: &PlanRow) -> bool {
        let falls_enough = |after: f64, before: f64| after <= before * MAX_RATIO_TO_BASELINE + EPSILON;
        let lowers_expected_share = falls_enough(self.expected_share(row), self.expected_share(baseline));
        // The gain must also show on the given keys, unless they are too few to tell.
        let holds_for_given_keys =
            self.is_small_sample() || falls_enough(row.share_on_given_keys(), baseline.share_on_given_keys());
        let reaches_better_level = UTILIZATION_LEVELS
            .into_iter()
            .any(|level| self.stays_within(row, level) && !self.stays_within(baseline, level));
        (lowers_expected_share && holds_for_given_keys) || reaches_better_level
    }
}

/// The row that [`select_row`] picked.
struct Selection {
    row: PlanRow,
    /// Why the topic stays at its smallest possible count, even if a larger one has less load; `None` if `row` was picked for its load.
    reason_to_stay: Option<PlanReason>,
}

/// Recommends a partition count. Where the load is taken to be even, it may also recommend more consumers.
pub(super) fn recommend(sweep: &Sweep, goal: Goal) -> Choice {
    let group = sweep.parameters.group;
    let scorer = Scorer::new(sweep, goal);
    let Selection { row, reason_to_stay } = select_row(&sweep.rows, sweep.parameters, scorer);

    let beats_random_keys = is_clearly_lower(row.share_on_given_keys(), row.mean_share_on_random_keys());
    let reason = if group.is_share_group() {
        PlanReason::ShareGroup
    } else if !sweep.has_fixed_partitions() {
        PlanReason::EvenSpread
    } else if scorer.is_small_sample() {
        PlanReason::SmallSample
    } else if let Some(reason) = reason_to_stay {
        reason
    } else if !goal.stable_keys {
        // The count was chosen by the load that is expected for random keys.
        PlanReason::Expected
    } else if beats_random_keys {
        PlanReason::Lucky
    } else {
        PlanReason::Best
    };

    let assumes_even_load = matches!(reason, PlanReason::EvenSpread | PlanReason::SmallSample);
    if assumes_even_load && let Some(choice) = with_more_consumers(sweep.parameters, goal, reason) {
        return choice;
    }
    let is_enough = if goal.capacity_share.is_some() {
        scorer.stays_within(&row, FULL_CAPACITY)
    } else {
        // Without a capacity, only a hot key rules out every count: one with over 1.5 times a consumer's mean load.
        // A key that occurs once is not hot.
        sweep.every_key_occurs_once() || sweep.heaviest_share() <= goal.max_share(group)
    };
    Choice { count: row.count, consumers: group.size, reason, is_enough }
}

/// Sizes both the topic and the group for an evenly spread load.
///
/// `None` without a capacity, if the group is large enough, or if it would take too many partitions.
fn with_more_consumers(parameters: Parameters, goal: Goal, reason: PlanReason) -> Option<Choice> {
    // The share that one consumer takes at the target utilization.
    let share_per_consumer = goal.capacity_share? * TARGET * (1.0 + EPSILON);
    let consumers_with_headroom = libm::ceil(1.0 / share_per_consumer) as u32;
    // The group of an existing topic grows only if it cannot keep up. A new topic is planned with headroom.
    let consumers_at_full_capacity = goal.min_consumers?;
    let is_new_topic = parameters.current_count.is_none();
    let min_group_size = if is_new_topic { consumers_with_headroom } else { consumers_at_full_capacity };
    // Each consumer needs at least one partition.
    let partitions_needed = consumers_with_headroom;
    if parameters.group.size >= min_group_size || partitions_needed > MAX_PARTITIONS {
        return None;
    }
    let count = parameters.min_allowed_count.max(partitions_needed);
    // A consumer reads whole partitions, so this rounds down.
    let partitions_per_consumer = (share_per_consumer * f64::from(count)) as u32;
    let consumers = count.div_ceil(partitions_per_consumer.max(1));
    Some(Choice { count, consumers, reason, is_enough: true })
}

/// Picks the best candidate for a new topic. An existing topic stays at the smallest possible count unless an increase is worth it.
fn select_row(rows: &[PlanRow], parameters: Parameters, scorer: Scorer) -> Selection {
    let Parameters { group, current_count, min_allowed_count, .. } = parameters;
    // The sweep covers the current and the smallest allowed count, so both have a row.
    let row_at = |count: u32| rows.iter().find(|row| row.count == count).copied().unwrap_or_default();
    let current = current_count.map(row_at);
    let is_candidate = |row: &&PlanRow| {
        // Stable keys may happen to balance well at any count. If the keys change, that luck would not last, so an increase must give
        // every consumer the same number of partitions.
        let suits_keys =
            scorer.goal.stable_keys || row.count == min_allowed_count || row.count.is_multiple_of(group.size);
        let is_worse_than_current =
            current.is_some_and(|current| row.share_on_given_keys() > current.share_on_given_keys() + EPSILON);
        row.count >= min_allowed_count && suits_keys && !is_worse_than_current
    };
    let candidates = rows.iter().filter(is_candidate);

    // An increase is measured against the smallest candidate. A new topic has nothing to measure against.
    let baseline = if current.is_some() { candidates.clone().next() } else { None };
    let Some(baseline) = baseline else {
        // An existing topic gets here only if a join forces an increase and no larger count is a candidate. It takes the forced count.
        return Selection {
            row: best_of(candidates, scorer).unwrap_or(row_at(min_allowed_count)),
            reason_to_stay: None,
        };
    };
    // The current count is itself a candidate, and so the baseline, unless a joined topic has more partitions.
    let is_forced_by_join = Some(baseline.count) != current_count;
    let stay_at_baseline = |reason| {
        let reason = if is_forced_by_join { PlanReason::Joined } else { reason };
        Selection { row: *baseline, reason_to_stay: Some(reason) }
    };
    let has_headroom = scorer.goal.capacity_share.is_some() && scorer.stays_within(baseline, TARGET);
    if has_headroom {
        return stay_at_baseline(PlanReason::Headroom);
    }
    match best_of(candidates.filter(|row| scorer.is_worth_increasing(baseline, row)), scorer) {
        Some(row) => Selection { row, reason_to_stay: None },
        None => stay_at_baseline(PlanReason::SmallGain),
    }
}

/// The smallest count whose expected share is within [`MAX_RATIO_TO_BEST`] of the best; `None` if there are no rows.
///
/// Only the rows that reach the best attainable utilization level compete, or all rows if none reaches a level.
fn best_of<'a>(rows: impl Iterator<Item = &'a PlanRow> + Clone, scorer: Scorer) -> Option<PlanRow> {
    let best_level =
        UTILIZATION_LEVELS.into_iter().find(|level| rows.clone().any(|row| scorer.stays_within(row, *level)));
    let mut competing = rows.filter(|row| best_level.is_none_or(|level| scorer.stays_within(row, level)));
    let lowest_share = competing.clone().map(|row| scorer.expected_share(row)).fold(1.0, f64::min);
    competing.find(|row| scorer.expected_share(row) <= lowest_share * MAX_RATIO_TO_BEST).copied()
}
