//! The rules about the load of partitions.

use super::{Case, Concern, Effect, Reason, Subject};
use crate::{
    judge::balance::{HOT, is_somewhat_uneven},
    observed::diagnose::FindingPanel,
    partitioner::catalog::facts::{Quirk, quirks},
    report::{AnswerId, Overall, Report, TopicRow, load::KeyCandidate},
    scenario::TopicId,
};

/// From this share of the traffic, records without a key are worth naming.
const KEYLESS: f64 = 0.2;

fn topic_with(case: &Case, reason: Reason) -> Option<TopicId> {
    TopicId::PAIR.into_iter().find(|topic| case.load.topic(*topic).reservation() == Some(reason))
}

pub(super) fn keyed_by_time(case: &Case) -> Option<Concern> {
    Effect::Reservation.about(topic_with(case, Reason::KeyedByTime))
}

pub(super) fn mostly_keyless(case: &Case) -> Option<Concern> {
    Effect::Reservation.about(topic_with(case, Reason::MostlyKeyless))
}

pub(super) fn uneven_partitions(case: &Case) -> Option<Concern> {
    if case.finding.is_some() {
        return Effect::Reservation.when(case.result.id == AnswerId::MildSkew);
    }
    let is_uneven = |topic: &TopicId| case.load.topic(*topic).reservation() == Some(Reason::UnevenPartitions);
    Effect::Reservation.about(case.load.hotter_topic().filter(is_uneven))
}

pub(super) fn skipped_partitions(case: &Case) -> Option<Concern> {
    Effect::Reservation.about(case.topic_ids().find(|topic| case.may_skip_partitions(*topic)))
}

/// A load is computed for topics A and B from one list of keys, or observed for the topics in cluster output.
pub(super) fn unchecked_topic(case: &Case) -> Option<Concern> {
    let is_placed_otherwise = |row: &&TopicRow| {
        let mut pair = case.topics.iter().filter(|other| TopicId::PAIR.contains(&other.id));
        let is_alike = pair.any(|other| (other.class, other.null_percent) == (row.class, row.null_percent));
        case.is_about(Subject::Load) && !is_alike && !case.has_sampled_records(row.id)
    };
    let is_judged = |topic| match case.finding {
        Some(finding) => {
            finding.panel != FindingPanel::Load
                || case.observed_topic(topic).is_some_and(|listed| listed.skew.is_some())
        }
        None => case.has_keys_of_sample(topic),
    };
    let has_uneven_sample = |topic: &TopicId| {
        case.coverage(*topic).filter(|_| !is_judged(*topic)).is_some_and(|sample| {
            let count = case.topic_summary(*topic).partitions;
            let (skew, mean) = (sample.busiest_share * f64::from(count), f64::from(sample.records) / f64::from(count));
            sample.is_biased(count) || skew >= HOT || is_somewhat_uneven(skew, mean, Some(1.0))
        })
    };
    let by_settings = case.topics.iter().find(is_placed_otherwise).map(|row| row.id);
    Effect::Reservation.about(by_settings.or_else(|| case.topic_ids().find(has_uneven_sample)))
}

impl Report {
    /// Whether some versions of a topic's partitioner use only every second partition.
    ///
    /// Source: `apache/kafka`, pull requests 11326 (the cause, in 2.4) and 17620 (the fix, backported to 3.9).
    pub(crate) fn may_skip_partitions(&self, topic: TopicId) -> bool {
        let topic = self.topic_summary(topic);
        quirks(topic.client).contains(&Quirk::SkipsPartitions) && topic.partitions.is_multiple_of(2)
    }

    /// The first reservation about the load that a column would give as the key.
    pub(crate) fn reservation_about_column(&self, candidate: &KeyCandidate) -> Option<Reason> {
        let load = candidate.load.all_traffic();
        let skipped = load.traits.has_skipped_keys.then_some(Reason::SkippedKeys);
        let first = skipped.or(self.load.has_rejected_rows.then_some(Reason::RejectedRows)).or(load.reservation());
        first.filter(|_| candidate.has_hot_partition() != Some(true) || load.may_be_hot_by_skipping())
    }
}

impl Overall<'_> {
    /// Whether the skipped keys are enough traffic to even the load out. One topic's key format skips them in both.
    pub(in crate::report) fn may_be_hot_by_skipping(self) -> bool {
        self.traits.has_skipped_keys && self.max_over_mean.is_some_and(|skew| skew * self.traits.accepted_share < HOT)
    }

    /// The first reservation about this load, if no partition is hot.
    fn reservation(self) -> Option<Reason> {
        // Otherwise the keys decide nothing.
        let skew = self.max_over_mean.filter(|_| self.keys > 0 && self.fair_share < 1.0)?;
        if self.traits.has_time_keys {
            Some(Reason::KeyedByTime)
        } else if self.traits.keyless_share >= KEYLESS || (self.seen_null_keys.is_some() && skew >= HOT) {
            Some(Reason::MostlyKeyless)
        } else {
            is_somewhat_uneven(skew, self.all_weight() * self.fair_share, self.traits.dispersion)
                .then_some(Reason::UnevenPartitions)
        }
    }
}
