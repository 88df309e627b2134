//! The Mapping panel: which partition each key goes to, and whether the topics are co-partitioned.

use alloc::vec::Vec;

use super::{Answer, AnswerId, Fix, PanelModel, Policy, Report, Subject, those};
use crate::{
    report::{
        dependency::{self, Dependency, Need},
        is_computed,
        kind::{CheckKind, VerdictKind},
    },
    scenario::{Join, Setting, TopicId},
};

pub(super) const MODEL: PanelModel = PanelModel {
    answer: |report| answer(report).into(),
    subjects,
    dependencies: |report, policy| dependencies(report, policy, Need::Result),
    offered_fixes,
    yields_to_records,
    ..super::DEFAULT
};

pub(super) fn subjects(report: &Report) -> Vec<Subject> {
    those([(Subject::Join, true), (Subject::Assignor, report.rests_on_group())])
}

/// Where the keys go.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MappingAnswer {
    NoKeys,
    /// No key has a known partition, as with a custom partitioner.
    NotComputed,
    /// There is no join to check, and the keys have partitions.
    Placed,
    /// Whether the joined topics are co-partitioned.
    Verdict(VerdictKind),
}

impl From<MappingAnswer> for Answer {
    fn from(answer: MappingAnswer) -> Self {
        match answer {
            MappingAnswer::NoKeys => Self::NO_KEYS,
            MappingAnswer::NotComputed => Self::undecided(AnswerId::NotComputed),
            MappingAnswer::Placed => Self::good(AnswerId::Placed).unsigned(),
            MappingAnswer::Verdict(kind) => match kind {
                VerdictKind::Aligned => Self::good(AnswerId::Aligned),
                VerdictKind::NotNeeded => Self::good(AnswerId::NotNeeded),
                VerdictKind::AlignedByLuck => Self::risk(AnswerId::AlignedByLuck),
                VerdictKind::SplitByConsumers => Self::mismatch(AnswerId::SplitByConsumers),
                VerdictKind::KeyDiffers => Self::mismatch(AnswerId::KeyDiffers),
                VerdictKind::CountDiffers => Self::mismatch(AnswerId::CountDiffers),
                VerdictKind::BytesDiffer => Self::mismatch(AnswerId::BytesDiffer),
                VerdictKind::HashDiffers => Self::mismatch(AnswerId::HashDiffers),
                VerdictKind::TopicsDiffer => Self::mismatch(AnswerId::TopicsDiffer),
                VerdictKind::Undecided => Self::undecided(AnswerId::Undecided),
            },
        }
    }
}

pub(crate) fn answer(report: &Report) -> MappingAnswer {
    let Report { alignment, settings, verdict, .. } = report;
    let has_keys_with_fixed_partition = alignment.keys > 0;
    let has_keys = has_keys_with_fixed_partition || alignment.keys_without_partition > 0;
    // The topics of a built-in example get a verdict even without a join, but those that the user entered do not.
    if report.is_single() || report.has_unjoined_own_topics() {
        return if has_keys_with_fixed_partition {
            MappingAnswer::Placed
        } else if has_keys {
            MappingAnswer::NotComputed
        } else {
            MappingAnswer::NoKeys
        };
    }
    let are_both_partitioners_known = is_computed(&settings.a.client) && is_computed(&settings.b.client);
    match verdict.kind() {
        // A partitioner that cannot be computed, such as a custom one, is not known to differ.
        VerdictKind::HashDiffers if !are_both_partitioners_known => MappingAnswer::NotComputed,
        VerdictKind::Aligned if !has_keys && !report.has_only_settings() => MappingAnswer::NoKeys,
        kind => MappingAnswer::Verdict(kind),
    }
}

/// Whether sampled records overrule the verdict or, without a join, are not where the settings put them, or
/// are all on the first of an unknown number of partitions.
pub(super) fn yields_to_records(report: &Report) -> bool {
    let is_refuted = report.evidence.judgement.contradicts_settings || super::producer::fault(report).is_some();
    let is_all_on_first = report.settings.a.partitions == 1 && report.count_is_lower_bound(TopicId::A);
    report.verdict.is_overruled() || (answer(report) == MappingAnswer::Placed && (is_refuted || is_all_on_first))
}

/// The settings of the compared topics. `need` is what their producers are needed for, if those decide whether a join works.
pub(super) fn dependencies(report: &Report, policy: Policy, need: Need) -> Vec<Dependency> {
    let topics = dependency::compared_topics(report);
    let mut all = [dependency::counts(&topics), dependency::join(report, policy, &topics, need)].concat();
    // The group matters once the topics are co-partitioned.
    let is_co_partitioned = dependency::is_decided_under(report, policy, CheckKind::Count)
        && matches!(report.verdict.kind(), VerdictKind::Aligned | VerdictKind::SplitByConsumers);
    if report.settings.is_joined_by_key() && !policy.is_unset(report, Setting::Consumers) {
        all.extend([Setting::Consumers, Setting::Assignor].map(|setting| Need::Detail.of(setting)));
    } else if is_co_partitioned && !report.settings.is_share_group() {
        all.push(Need::Detail.of(Setting::Consumers));
    }
    all
}

/// The co-partitioning fixes, if the answer is a problem. They concern topics A and B, so none helps if another topic is at fault.
pub(super) fn offered_fixes(report: &Report) -> Vec<&Fix> {
    // `TopicsDiffer` means that a topic other than A and B is not co-partitioned.
    let is_about_other_topics = report.answer.is(MappingAnswer::Verdict(VerdictKind::TopicsDiffer));
    if !report.answer.is_problem_of_pair() || is_about_other_topics {
        return Vec::new();
    }
    report.verdict.fixes.iter().collect()
}

/// The share of the traffic whose partition differs between topics A and B.
pub(crate) fn mismatched_traffic(report: &Report) -> Option<f64> {
    Some(1.0 - report.alignment.share_weight?)
}

/// The share of arbitrary keys whose partition differs between topics A and B, if both take the same hash modulo their count.
pub(crate) fn missed_with_same_hash(report: &Report) -> f64 {
    let [matching, out_of] = report.alignment.chance_of;
    1.0 - f64::from(matching) / f64::from(out_of)
}

/// Whether different key bytes may be harmless, because a global table looks up the deserialized key.
pub(crate) fn depends_on_deserializer(report: &Report) -> bool {
    report.settings.join == Join::Global && report.verdict.kind() == VerdictKind::BytesDiffer
}
