//! Descriptive names for public fields and methods whose own names are unclear, but cannot change without breaking the published API.
//!
//! `report`, `say` and `chart` use these instead. The item that each one returns documents the edge cases.
//!
//! A key *matches* if it has the same partition number in topics A and B. A key or partition number is *co-located* if one consumer reads
//! it in both topics. A *share* is 0 to 1, and a *weight* is an amount of traffic.

use super::{
    AlignmentReport, ChangeReport, CommandReport, ConsumersReport, KeyRow, Keys, Light, MemberRow, NoKey, RedisReport,
    RedisRow, Report, TopicLoad, Verdict,
    consumers::StripRow,
    evidence::{Candidate, Found},
    records::RecordsReport,
};
use crate::{
    partitioner::Placement,
    scenario::{Scenario, Topic, TopicId, Written, replay::Store},
};

impl Keys {
    /// Whether the input is the number of records in each partition, instead of keys.
    pub(crate) fn has_only_record_counts(&self) -> bool {
        self.counted
    }

    /// The number of keys that the key format of topic A or B rejects.
    pub(crate) fn skipped_keys(&self) -> u32 {
        self.left_out
    }

    /// Whether the report's numbers of keys count input rows (pairs of keys, or record counts) instead of distinct keys.
    pub(crate) fn counts_rows(&self) -> bool {
        self.by_row
    }

    /// The traffic of the input rows with a null key.
    pub(crate) fn null_key_weight(&self) -> f64 {
        self.no_key_weight
    }
}

impl AlignmentReport {
    /// The number of keys that determine their partition in both topics.
    pub(crate) fn compared_keys(&self) -> u32 {
        self.keys
    }

    pub(crate) fn matching_keys(&self) -> u32 {
        self.keys_together
    }

    pub(crate) fn mismatched_keys(&self) -> u32 {
        self.keys_apart
    }

    pub(crate) fn matching_key_share(&self) -> Option<f64> {
        self.share_keys
    }

    pub(crate) fn matching_traffic_share(&self) -> Option<f64> {
        self.share_weight
    }

    /// The number of keys that do not determine their partition in some topic, as with a round-robin partitioner.
    pub(crate) fn keys_without_partition(&self) -> u32 {
        self.undecided
    }

    /// The share of arbitrary keys, rather than the given ones, that is expected to match.
    pub(crate) fn chance_of_match(&self) -> Option<f64> {
        self.chance
    }
}

impl ConsumersReport {
    /// The number of keys whose consumers in topics A and B are compared, whether or not they are co-located.
    pub(crate) fn keys_with_consumers(&self) -> u32 {
        self.keys
    }

    pub(crate) fn co_located_keys(&self) -> u32 {
        self.keys_together
    }

    /// How many partition numbers exist in both topics: the smaller partition count.
    pub(crate) fn common_partitions(&self) -> u32 {
        self.numbers
    }

    pub(crate) fn co_located_partitions(&self) -> u32 {
        self.numbers_together
    }

    /// The number of keys that match but are not co-located.
    pub(crate) fn split_matching_keys(&self) -> u32 {
        self.lined_up_parted
    }

    pub(crate) fn co_located_key_share(&self) -> Option<f64> {
        self.share_keys
    }

    pub(crate) fn co_located_traffic_share(&self) -> Option<f64> {
        self.share_weight
    }

    /// The number of consumers that the chart shows.
    pub(crate) fn charted_consumers(&self) -> u32 {
        self.drawn
    }

    pub(crate) fn charted_rows(&self) -> &[MemberRow] {
        &self.drawn_rows
    }

    /// The results of every assignor, by group size.
    pub(crate) fn assignor_comparison(&self) -> &[StripRow] {
        &self.strip
    }

    /// The id of an assignor that would co-locate the partitions of a join or, without a join, balance the load better.
    pub(crate) fn better_assignor(&self) -> Option<&'static str> {
        self.keeper
    }

    pub(crate) fn unlisted_rows(&self) -> u32 {
        self.more
    }
}

impl RedisReport {
    /// The number of distinct input keys. Each gives one Redis key per pattern.
    pub(crate) fn input_keys(&self) -> u32 {
        self.pairs
    }

    /// The number of input keys whose Redis keys all share a slot.
    pub(crate) fn keys_in_one_slot(&self) -> u32 {
        self.together
    }

    /// The same, if the input key were the hash tag, as in `market:{BBCA}`.
    pub(crate) fn keys_in_one_slot_with_tags(&self) -> u32 {
        self.together_tagged
    }

    /// The input key, with its Redis keys, that the report's text uses as its example.
    pub(crate) fn example(&self) -> Option<&RedisRow> {
        self.spoken.as_ref()
    }

    /// An example `MGET` command with hash tags; `None` if tags are already on or do not help.
    pub(crate) fn tagged_example(&self) -> Option<&str> {
        self.fix.as_deref()
    }
}

impl CommandReport {
    /// Whether the command is the default one, because the user entered none.
    pub(crate) fn is_example(&self) -> bool {
        self.standard
    }
}

// What a topic's sampled records reveal about its producers.
impl Found {
    pub(crate) fn records_with_key(&self) -> u32 {
        self.observed
    }

    /// The number of records that are in the partition that the other topic's producer computes for their key.
    pub(crate) fn matching_records(&self) -> Option<u32> {
        self.together
    }

    /// How many more keys it would take to identify a producer.
    pub(crate) fn further_keys_needed(&self) -> u32 {
        self.more_keys
    }

    /// The identified producer that replaced another, or else the one that fits the records best.
    pub(crate) fn current_producer(&self) -> Option<&Candidate> {
        self.now()
    }
}

// One check of the verdict, such as equal partition counts.
impl Light {
    pub(crate) fn passes(&self) -> bool {
        self.on
    }

    /// Whether the kind of join requires this check to pass.
    pub(crate) fn is_required(&self) -> bool {
        self.needed
    }
}

impl Verdict {
    pub(crate) fn checks(&self) -> &[Light] {
        self.computed.as_ref().map_or(&self.lights, |(_, checks)| checks)
    }
}

impl ChangeReport {
    /// A report in which topic A is the topic before the change, and topic B is the same topic after it.
    pub(crate) fn before_and_after(&self) -> &Report {
        &self.held
    }
}

impl RecordsReport {
    /// Where the simulated join looks up its values.
    pub(crate) fn store(&self) -> Store {
        self.lookup
    }
}

impl KeyRow {
    pub(crate) fn is_match(&self) -> Option<bool> {
        self.lines_up
    }
}

impl TopicLoad {
    pub(crate) fn empty_partitions(&self) -> u32 {
        self.idle
    }

    pub(crate) fn null_keys(&self) -> &NoKey {
        &self.no_key
    }

    /// The traffic that the producer spreads over the partitions regardless of its key.
    pub(crate) fn spread_weight(&self) -> f64 {
        self.random_weight
    }
}

impl Report {
    /// `topics` is filled in only for three or more: one or two topics are described by `settings` alone.
    pub(crate) fn has_three_or_more_topics(&self) -> bool {
        !self.topics.is_empty()
    }

    pub(crate) fn has_sampled_records(&self, topic: TopicId) -> bool {
        self.evidence.judgement.topics.get(topic.index()).is_some_and(|facts| facts.records.is_some())
    }
}

impl Scenario {
    /// Whether topics A and B build their keys alike, before serialization.
    pub(crate) fn have_same_key_columns_and_salt(&self) -> bool {
        self.keyed_alike()
    }
}

impl Topic {
    /// The topic's key serializer: its key format, and any pattern.
    pub(crate) fn serializer(&self) -> Written {
        self.written()
    }
}

impl Placement {
    /// Whether records are spread over all partitions, at random or in turn.
    pub(crate) fn is_spread(self) -> bool {
        self.is_even()
    }
}
