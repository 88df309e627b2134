//! Caveats on a sample of records: how it was weighted, the partitions that it misses, and a partition count that it does not determine.

use alloc::{string::ToString, vec::Vec};

use super::{Text, Voice};
use crate::{
    judge::topic::Fault,
    report::{
        Answer, TopicSettings,
        evidence::{Coverage, Weighting},
        panel::producer,
    },
    scenario::{Panel, Setting},
};

/// A message about a topic's sample. All such messages share these placeholders:
///
/// - `{n}` of `{m}`: the number of partitions in the sample, and in the topic
/// - `{cap}`: the number of records per partition at which the sample appears to be cut off
/// - `{key}`, `{partition}`, `{share}`: the key with the most records in one partition, that partition, and the key's share of it
pub(super) fn say(voice: &Voice, id: &str, topic: &TopicSettings, coverage: &Coverage) -> Text {
    let values = values![
        topic = voice.topic_name(topic),
        n = coverage.partitions,
        m = topic.partitions,
        cap = coverage.cap.unwrap_or(0),
        key = voice.short_key(coverage.top_key.as_deref()),
        partition = coverage.top_partition.to_string(),
        share = voice.percent(coverage.top_share),
    ];
    voice.message_with(id, &values)
}

/// The message that says why a biased sample does not show the load.
pub(super) fn bias(topic: &TopicSettings, coverage: &Coverage) -> &'static str {
    if coverage.is_partial(topic.partitions) {
        "sample.partial"
    } else if coverage.cap.is_some() {
        "sample.capped"
    } else {
        "sample.small"
    }
}

/// The message that says what a sample was weighted by.
const fn weighted_by(weighting: Weighting) -> Option<&'static str> {
    match weighting {
        Weighting::None | Weighting::MissesTraffic | Weighting::Complete => None,
        Weighting::ByRecentRecords => Some("sample.weighted.recent"),
        Weighting::ByRetainedRecords => Some("sample.weighted.retained"),
        Weighting::ByEndOffsets => Some("sample.weighted.offsets"),
        Weighting::ByRecordCounts => Some("sample.weighted.counts"),
    }
}

/// A sentence for each sample that is weighted, is partial or gives only a lower bound of the partition count.
///
/// It is empty for a diagnosis of cluster output, which has its own caveats.
pub(super) fn caveats(voice: &Voice) -> Text {
    let report = voice.report;
    if report.observations().is_some() {
        return Text::default();
    }
    let is_pinned = matches!(producer::fault(report), Some((Fault::Pinned(_) | Fault::EarlierCount(_), _)));
    let headline_says_partial = report.answer == Answer::PARTIAL_SAMPLE || is_pinned;
    let mut sentences = Vec::new();
    for topic in voice.pair() {
        let Some(coverage) = report.coverage(topic.id) else { continue };
        let mut add = |id| sentences.push(say(voice, id, topic.settings, coverage));
        let has_partition_count = !report.is_unset(Setting::Partitions(topic.id));
        let shows_traffic = !matches!(voice.panel, Panel::Producer | Panel::Trace);
        let is_biased = report.biased_sample().is_some_and(|(_, biased)| core::ptr::eq(biased, coverage));
        if coverage.weighting.shows_load() {
            if shows_traffic && let Some(id) = weighted_by(coverage.weighting) {
                add(id);
            }
        } else if has_partition_count && coverage.is_partial(topic.settings.partitions) && !headline_says_partial {
            // "The sample of {topic} is partial: it covers {n} of {m} partitions."
            add("sample.partial");
            if coverage.is_one_partition_with_dominant_key() {
                // "{key} has {share} of the records from partition {partition}."
                add("sample.top");
            }
        } else if is_biased && coverage.cap.is_some() && shows_traffic && !headline_says_partial {
            add("sample.capped");
            add("sample.unweighted");
        }
        if voice.report.count_is_lower_bound(topic.id) {
            // "The records show only that the partition count of {topic} is at least {m}. …"
            add("sample.leastCount");
        }
    }
    Text::join(sentences)
}
