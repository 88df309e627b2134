//! The records of joined topics that have no key.

use super::{Report, dependency::compared_topics, plan::EPSILON};
use crate::{judge::topic::MAX_NULL_SHARE, scenario::TopicId};

impl Report {
    /// The share of a topic's traffic that has a null key: by its sample, or else by the given keys. Its setting is a lower bound.
    pub(crate) fn null_key_share(&self, topic: TopicId) -> f64 {
        let of_keys = match self.evidence.judgement.topics.get(topic.index()).and_then(|facts| facts.records.as_ref()) {
            Some(records) => f64::from(records.nulls) / f64::from(records.nulls.saturating_add(records.keyed).max(1)),
            None if TopicId::PAIR.contains(&topic) => self.load.topic(topic).traits.keyless_share,
            None => 0.0,
        };
        of_keys.max(f64::from(self.topic_summary(topic).null_percent) / 100.0)
    }

    /// The first joined topic that has records without a key.
    pub(crate) fn topic_with_null_keys(&self) -> Option<TopicId> {
        compared_topics(self).into_iter().find(|topic| self.settings.is_joined() && self.null_key_share(*topic) > 0.0)
    }

    /// The first topic of a join by key in which more than a few records have none.
    pub(crate) fn topic_losing_null_keys(&self) -> Option<TopicId> {
        let sampled = &self.evidence.judgement.topics;
        let lacks_keys = |topic: &TopicId| match sampled.get(topic.index()) {
            // A sample also needs a least number of them.
            Some(facts) => {
                facts.lacks_keys() || f64::from(self.topic_summary(*topic).null_percent) / 100.0 >= MAX_NULL_SHARE
            }
            None => self.null_key_share(*topic) >= MAX_NULL_SHARE - EPSILON,
        };
        self.topic_ids().filter(|_| self.settings.is_joined_by_key()).find(lacks_keys)
    }
}
