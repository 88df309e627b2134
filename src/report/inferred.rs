//! The settings that a topic's sampled records imply: its partition count, and its producer's client and key format.
//!
//! [`Builder`](crate::builder::Builder) uses them for the settings that the user has not given.

use alloc::string::String;
use serde::Serialize;

use super::{
    Report,
    evidence::{Candidate, Coverage, Found},
};
use crate::{key::Format, observed::diagnose::FindingKind, scenario::TopicId};

/// The settings that a topic's [sampled records](crate::scenario::Scenario::seen) imply; see [`Report::inferred`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Inferred {
    /// The partition count; `None` if [cluster output](Report::observed) describes the topics, since it states their counts.
    pub count: Option<InferredCount>,
    /// The current producer; `None` if the records identify none.
    pub producer: Option<InferredProducer>,
}

/// A partition count that sampled records imply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InferredCount {
    /// The number of partitions.
    pub partitions: u32,
    /// Whether the keys do not determine the count, so that `partitions` is only the highest observed partition plus one.
    pub is_lower_bound: bool,
}

/// The producer that sampled records identify.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InferredProducer {
    /// The client's id in the [catalog](crate::partitioner::catalog).
    pub client: String,
    /// The [id of its key format](crate::key::Format::id).
    pub format: Format,
}

impl Report {
    /// The settings that the sampled records of topic A or B imply; `None` for a topic without records, and for any other topic.
    ///
    /// Identifying a producer starts from the configured partition count. So apply [`Inferred::count`] first, evaluate the scenario again,
    /// and take [`Inferred::producer`] from that report.
    ///
    /// In this example, the key `BBCA` was found in partition 0 and `BBRI` in partition 4.
    ///
    /// ```
    /// use copartition::{report::report, scenario::{TopicId, link}};
    ///
    /// let (scenario, issues) = link::read("v1:a.seen=BBCA+0;BBRI+4", None);
    /// let inferred = report(&scenario, issues).inferred(TopicId::A).ok_or("records")?;
    /// assert_eq!(inferred.count.map(|count| (count.partitions, count.is_lower_bound)), Some((5, true)));
    /// assert_eq!(inferred.producer, None);
    /// # Ok::<(), &str>(())
    /// ```
    #[doc(hidden)]
    pub fn inferred(&self, topic: TopicId) -> Option<Inferred> {
        let evidence = self.evidence_of(topic)?;
        let Coverage { count: identified_count, least_count: lower_bound, .. } = evidence.coverage;
        let cluster_output_has_counts = self.observed.as_ref().is_some_and(|diagnosis| !diagnosis.topics.is_empty());
        let count = InferredCount {
            partitions: identified_count.unwrap_or(lower_bound),
            is_lower_bound: identified_count.is_none(),
        };
        let current_producer = evidence.current_producer().or_else(|| self.producer_from_diagnosis(topic, evidence));
        Some(Inferred {
            count: if cluster_output_has_counts { None } else { Some(count) },
            producer: current_producer
                .map(|producer| InferredProducer { client: producer.client.clone(), format: producer.format }),
        })
    }

    /// Whether a topic has sampled records, and its settings compute the partition of each. That need not identify the client.
    pub(super) fn reproduces_sample(&self, topic: TopicId) -> bool {
        let Some(evidence) = self.evidence_of(topic) else { return false };
        let settings = self.topic_summary(topic);
        evidence.candidates.iter().any(|candidate| {
            (&*candidate.client, candidate.format.id(), candidate.partitions)
                == (settings.client, settings.format.id(), settings.partitions)
                && candidate.explained == evidence.records_with_key
        })
    }

    /// What a topic's sampled records reveal about its producers; `None` without records. Only topics A and B can have any.
    pub(crate) fn evidence_of(&self, topic: TopicId) -> Option<&Found> {
        match topic {
            TopicId::A => self.evidence.a.as_ref(),
            TopicId::B => self.evidence.b.as_ref(),
            _ => self.evidence.further.get(topic.index() - TopicId::PAIR.len())?.as_ref(),
        }
    }

    /// The candidate producer that computes the observed partition of every record, if the diagnosis of cluster output (the pasted output
    /// of Kafka's tools) identified a client.
    ///
    /// Records of a single partition cannot identify a producer alone, but can with the partition count from cluster output. The finding
    /// only shows that there are enough records: its client is not compared with the candidate's.
    fn producer_from_diagnosis<'a>(&self, topic: TopicId, evidence: &'a Found) -> Option<&'a Candidate> {
        let findings = &self.observed.as_ref()?.findings;
        let has_identified_client = findings.iter().any(|finding| finding.id == FindingKind::SampledClient);
        // The diagnosis uses only the records of topic A.
        if topic != TopicId::A || !has_identified_client {
            return None;
        }
        evidence.candidates.iter().find(|candidate| {
            let explains_all_records = candidate.explained == evidence.records_with_key;
            candidate.partitions == self.settings.a.partitions && explains_all_records
        })
    }
}
