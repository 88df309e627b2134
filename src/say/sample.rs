//! What a sample of records does not show about its topic.

use alloc::vec::Vec;

use super::{Sentence, Text, Voice, words::Value};
use crate::report::{TopicSettings, evidence::Coverage};

impl Voice<'_> {
    pub(super) fn coverage_values(&self, topic: &TopicSettings, coverage: &Coverage) -> Vec<(&'static str, Value)> {
        Vec::from([
            ("topic", self.name(topic).into()),
            ("n", coverage.partitions.into()),
            ("m", topic.partitions.into()),
            ("cap", coverage.cap.unwrap_or(0).into()),
            ("key", self.words.spoken(coverage.top_key.as_deref()).into()),
            ("partition", alloc::format!("{}", coverage.top_partition).into()),
            ("share", self.share(Some(coverage.top_share))),
        ])
    }

    /// The Load panel's answer if the keys are a sample that does not show the load.
    pub(super) fn sample_load(&self) -> Option<Sentence> {
        let (topic, coverage) = self.report.biased_sample()?;
        let values = self.coverage_values(topic, coverage);
        let lead = if coverage.is_partial(topic.partitions) { "sample.partial" } else { "sample.capped" };
        Some(Sentence::new(self.say(lead, &values), self.say("sample.load", &values)))
    }

    /// Whether a topic's assumed partition count is the least that its records allow, rather than the example's.
    pub(super) fn has_least_count(&self, id: &str) -> bool {
        let is_least = |(side, topic, found): &(&str, &TopicSettings, &crate::report::evidence::Found)| {
            *side == id && found.coverage.count.is_none() && found.coverage.least_count == topic.partitions
        };
        self.report.settings.assumed.iter().any(|field| field == id) && self.seen().iter().any(is_least)
    }

    /// A sentence for each sample that is partial or leaves the partition count open.
    pub(super) fn sample_caveats(&self) -> Text {
        let is_headline = self.report.answer.id == "partial-sample";
        let mut sentences = Vec::new();
        for (id, topic, found) in self.seen().into_iter().filter(|_| self.report.observations().is_none()) {
            let values = self.coverage_values(topic, &found.coverage);
            if found.coverage.is_partial(topic.partitions) && !is_headline && !self.has_no_count(topic) {
                sentences.push(self.say("sample.partial", &values));
                let has_top = found.coverage.top_share >= 0.5 && found.coverage.partitions == 1;
                sentences.extend(has_top.then(|| self.say("sample.top", &values)));
            }
            if self.has_least_count(id) {
                sentences.push(self.say("sample.leastCount", &values));
            }
        }
        Text::join(sentences)
    }
}
