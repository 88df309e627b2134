//! The topic that a plan is for, its consumer group, and the partition counts to try.
//!
//! The *sweep* computes the load at each of those counts. A *salt* splits a key into several keys, its *buckets*, and a key is *hot* if it
//! has more than the mean load of a partition.

use alloc::vec::Vec;

use super::group::Group;
use crate::scenario::{Join, Keyed, MAX_PARTITIONS, Scenario, Setting, Topic, TopicId};

/// The sweep reaches at least this many partitions per consumer.
const SWEPT_PARTITIONS_PER_CONSUMER: u32 = 6;
/// A wider sweep skips counts, since each takes a pass over the keys, and a chart has no pixel for each.
const MAX_CONSECUTIVE_COUNTS: u32 = 1_000;
/// The most counts in each of the three series of such a sweep.
const SAMPLED_COUNTS: u32 = 100;

/// The inputs of the sweep over partition counts, besides the keys.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Parameters {
    pub group: Group,
    /// The number of buckets that each hot key is split into; 0 if none is salted.
    pub hot_key_buckets: u32,
    /// The current partition count; `None` for a new topic, or if it is unknown.
    pub current_count: Option<u32>,
    /// The first partition count of the sweep. It is at most the group size, so the report also covers counts that the topic has outgrown.
    pub first_swept_count: u32,
    /// The last partition count of the sweep, inclusive. It leaves room to double the topic, up to the maximum.
    pub last_swept_count: u32,
    /// The smallest count that can be recommended: neither the topic nor those joined with it can shrink.
    pub min_allowed_count: u32,
    /// Whether the weights can be numbers of records, which those of patterns and shares are not.
    pub has_record_counts: bool,
}

impl Parameters {
    pub fn of(scenario: &Scenario) -> Self {
        let topic = planned_topic(scenario);
        let id = planned_topic_id(scenario);
        let group = Group::of(scenario);
        // A count that the user never set is only a placeholder. It is taken as real if records were observed in the topic's partitions.
        let is_count_placeholder = scenario.is_placeholder(Setting::Partitions(id));
        let has_observed_records = !scenario.seen[id.index()].is_empty();
        let has_count = !scenario.plan.new_topic && (!is_count_placeholder || has_observed_records);
        let current_count = has_count.then_some(topic.partitions.get());
        // Without a current count, the plan starts at one partition per consumer.
        let current_or_initial_count = current_count.unwrap_or(group.size);
        let min_allowed_count =
            joined_topics(scenario).map(|(_, topic)| topic.partitions.get()).fold(current_or_initial_count, u32::max);
        let last_swept_count =
            (SWEPT_PARTITIONS_PER_CONSUMER * group.size).max(2 * min_allowed_count).min(MAX_PARTITIONS);
        Self {
            group,
            hot_key_buckets: hot_key_buckets(&topic.keyed),
            current_count,
            first_swept_count: current_or_initial_count.min(group.size),
            last_swept_count,
            min_allowed_count,
            has_record_counts: scenario.described().is_none(),
        }
    }

    /// The counts of the sweep, ascending.
    ///
    /// A wide sweep has the current count and the smallest allowed ones, counts at equal steps for the chart, and allowed multiples of the
    /// group size at equal steps.
    pub fn swept_counts(self) -> Vec<u32> {
        let Self { first_swept_count: first, last_swept_count: last, min_allowed_count: lowest, .. } = self;
        let is_narrow = last - first < MAX_CONSECUTIVE_COUNTS;
        // The chart labels the multiples of a power of two.
        let step = (last - first).div_ceil(SAMPLED_COUNTS).next_power_of_two();
        let balanced_step = ((last - lowest).div_ceil(SAMPLED_COUNTS).max(1)).next_multiple_of(self.group.size);
        let first_balanced = self.smallest_count_divisible_by(self.group.size);
        let is_sampled = |count: u32| {
            [Some(first), Some(last), self.current_count].contains(&Some(count))
                || (lowest..lowest + SAMPLED_COUNTS).contains(&count)
                || count.is_multiple_of(step)
                || count.checked_sub(first_balanced).is_some_and(|more| more.is_multiple_of(balanced_step))
        };
        (first..=last).filter(|count| is_narrow || is_sampled(*count)).collect()
    }

    /// The smallest allowed count that gives every consumer the same number of partitions, capped at the maximum.
    pub fn smallest_count_divisible_by(self, consumers: u32) -> u32 {
        self.min_allowed_count.next_multiple_of(consumers).min(MAX_PARTITIONS)
    }
}

/// The topic that the plan is for. A scenario has one setting, `change`, that selects the topic both to plan and to resize.
pub(super) fn planned_topic_id(scenario: &Scenario) -> TopicId {
    scenario.change.topic()
}

pub(super) fn planned_topic(scenario: &Scenario) -> &Topic {
    scenario.pair_topic(planned_topic_id(scenario))
}

/// The number of salt buckets if only hot keys are salted, and otherwise 0.
pub(super) fn hot_key_buckets(keyed: &Keyed) -> u32 {
    if keyed.hot_only && keyed.salt > 1 { keyed.salt } else { 0 }
}

/// The topics that are joined with the planned one by key. There are none if topic B is only left over from an example scenario.
pub(super) fn joined_topics(scenario: &Scenario) -> impl Iterator<Item = (TopicId, &Topic)> {
    let is_topic_b_left_over = scenario.assumed.contains(&Setting::Topics);
    let is_joined = scenario.join == Join::Keyed && !is_topic_b_left_over;
    scenario.topics().filter(move |(id, _)| is_joined && *id != planned_topic_id(scenario))
}
