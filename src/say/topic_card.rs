//! The text of a card that compares two of three or more topics.

use alloc::{string::String, vec::Vec};

use serde::Serialize;

use super::{Text, Voice, conditional, names, pair};
use crate::report::{
    dependency::is_decided,
    is_computed,
    kind::{CheckKind, VerdictKind},
};

/// The conditions that a card judges. Consumers belong to all topics, not to a pair.
const CHECKS: [CheckKind; 3] = [CheckKind::Count, CheckKind::Key, CheckKind::Partitioner];

/// The result for one pair of topics.
#[derive(Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TopicCard {
    /// How many keys match; empty if none can be compared.
    pub matching: String,
    /// How the topics differ, or that they do not.
    pub cause: String,
    /// `None` if that rests on an assumed or unknown value, or on how a salt is applied.
    pub is_co_partitioned: Option<bool>,
}

impl TopicCard {
    /// For a report that has only the two topics.
    pub(crate) fn of(voice: &Voice) -> Self {
        let report = voice.report;
        let is_certain = CHECKS.into_iter().all(|check| is_decided(report, check));
        let (cause, is_co_partitioned) =
            if report.verdict.is_overruled() { from_records(voice) } else { from_settings(voice, is_certain) };
        let is_hypothetical = !is_certain || report.verdict.is_overruled();
        let voice = &if is_hypothetical { voice.with_variant("@if") } else { voice.clone() };
        Self { matching: matching(voice).plain(), cause: cause.plain(), is_co_partitioned }
    }
}

fn matching(voice: &Voice) -> Text {
    let alignment = &voice.report.alignment;
    let (n, m) = (alignment.keys_together, alignment.keys);
    if m == 0 {
        Text::default()
    } else if voice.report.keys.counts_rows {
        voice.message_with("companion.traffic", &values![share = voice.percent(alignment.share_weight)])
    } else {
        voice.plural_message("topics.card.matching", &values![n = n, m = m], n)
    }
}

/// Sampled records contradict the settings.
fn from_records(voice: &Voice) -> (Text, Option<bool>) {
    let verdict = &voice.report.verdict;
    if verdict.id == VerdictKind::Aligned.id() {
        (voice.message("topics.card.aligned"), Some(true))
    } else if verdict.id != VerdictKind::Undecided {
        (voice.message("topics.card.records"), Some(false))
    } else {
        (voice.message("topics.card.undecided"), None)
    }
}

fn from_settings(voice: &Voice, is_certain: bool) -> (Text, Option<bool>) {
    let report = voice.report;
    let fails = |check: &CheckKind| report.verdict.failed().any(|failed| failed == *check);
    let failed: Vec<_> = CHECKS.into_iter().filter(fails).collect();
    let are_simulated = voice.topics().all(|topic| is_computed(&topic.settings.client));
    let is_known =
        |check: &CheckKind| is_decided(report, *check) && (are_simulated || *check != CheckKind::Partitioner);
    let known = failed.iter().copied().filter(is_known).map(|check| difference(voice, check));
    match (known.reduce(|first, next| conditional::continued(voice, first, ", ", &next)), failed.first()) {
        (Some(causes), _) => (causes, Some(false)),
        (None, Some(CheckKind::Partitioner)) if !are_simulated => (voice.message("topics.card.undecided"), None),
        (None, Some(check)) => {
            (voice.message_with("assumed.marked", &values![value = difference(voice, *check)]), None)
        }
        (None, None) if report.has_salted_join() => (voice.message("topics.card.salted"), None),
        (None, None) if report.topic_with_null_keys().is_some() => {
            let is_global = report.settings.join == crate::scenario::Join::Global;
            (voice.message(if is_global { "topics.card.keyless.global" } else { "topics.card.keyless" }), None)
        }
        (None, None) if is_certain && !report.facts.has_pending_key_check => {
            (voice.message("topics.card.aligned"), Some(true))
        }
        (None, None) => (voice.message("topics.card.sameSettings"), None),
    }
}

fn difference(voice: &Voice, check: CheckKind) -> Text {
    let [a, b] = voice.pair().map(|topic| topic.settings);
    let [hash_a, hash_b] = [a, b].map(|topic| names::hash(&topic.client, &voice.words));
    match check {
        CheckKind::Count => voice.message_with("topics.card.count", &values![a = a.partitions, b = b.partitions]),
        CheckKind::Key if pair::differ_in_salt(voice) => voice.message("topics.card.salt"),
        CheckKind::Key => voice.message("topics.card.key"),
        _ if hash_a == hash_b => voice.message("topics.card.partitioner"),
        _ => voice.message_with("topics.card.hash", &values![a = hash_a, b = hash_b]),
    }
}
