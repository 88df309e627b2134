//! The Records panel: a record-by-record simulation (*replay*) of a join or of a partition count increase, as the [`Story`] selects.
//!
//! A join keeps topic A's values in a state [`Store`] and looks up topic B's keys there. A resize tests per-key ordering.

use alloc::{boxed::Box, vec::Vec};

use super::{
    Answer, AnswerId, Context, Fix, PanelModel, Policy, Report, ReportUpdate, Resumable, Subject, those,
    when_report_is_built,
};
use crate::report::{
    TopicSettings,
    dependency::{self, Dependency, Need},
    fix::Target,
    kind::CheckKind,
};
use crate::{
    report::records::{self, RecordsReport, join, resize},
    scenario::{
        Join, Setting, TopicId,
        replay::{Rollout, Store, Story},
    },
};

pub(super) const MODEL: PanelModel = PanelModel {
    analyze,
    answer: |report| answer(report).into(),
    subjects,
    dependencies,
    offered_fixes,
    yields_to_records: |report| {
        matches!(answer(report), RecordsAnswer::LookupsHit | RecordsAnswer::LookupsHitByLuck)
            && report.verdict.is_overruled()
    },
    needs_keys: true,
    ..super::DEFAULT
};

fn subjects(report: &Report) -> Vec<Subject> {
    let Some(records) = &report.records else { return Vec::new() };
    let of_join = if records.story == Story::Join { super::mapping::subjects(report) } else { Vec::new() };
    [of_join, those([(Subject::Replay, true), (Subject::Keys, records.resize.is_some())])].concat()
}

/// Replays the join or the resize. `placements` has every key's partition.
fn analyze<'a>(context: &'a Context) -> Resumable<Option<ReportUpdate<'a>>> {
    let Context { scenario, placements, .. } = context;
    let default_store = if scenario.join == Join::Global {
        Store::Global
    } else if scenario.is_own && scenario.assumes(Setting::Consumers) {
        // Its lookups do not depend on the group.
        Store::Partition
    } else {
        Store::Consumer
    };
    let store = scenario.replay.store.unwrap_or(default_store);
    let (resized_topic, new_count) = scenario.changed();
    let resized_topic_id = scenario.change.topic();
    let can_replay_typed_key = records::accepts_key(placements);
    let mut records = RecordsReport {
        story: if scenario.single { Story::Resize } else { scenario.replay.story },
        of: resized_topic_id,
        counts: [resized_topic.partitions.get(), new_count.get()],
        is_count_suggested: scenario.change.count.is_none(),
        is_store_chosen: scenario.replay.store.is_some(),
        store,
        accepts_key: can_replay_typed_key,
        ..RecordsReport::default()
    };
    let mut resize_input = None;
    // No consumer of a share group owns a partition, so there is nothing to replay.
    if !scenario.consumers.share_group {
        match records.story {
            Story::Join if scenario.join == Join::None => {}
            Story::Join => join::replay(placements, &mut records)?,
            Story::Resize => resize_input = resize::Input::new(placements)?,
        }
    }
    Ok(when_report_is_built(|report| {
        // A resize is replayed only now, because it reads the diagnosis of cluster output from the report.
        if let Some(input) = resize_input {
            input.replay(report.observed.as_deref(), &mut records);
        }
        report.records = Some(Box::new(records));
    }))
}

/// What the replay shows, or why there is none.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RecordsAnswer {
    NoKeys,
    /// Only record counts are known.
    NeedsKeys,
    /// No consumer of a share group owns a partition, so nothing is replayed.
    ShareGroup,
    ShareGroupBreaksJoin,
    NotJoined,
    /// The partition count does not increase.
    NoGrowth,
    /// There are keys, but none could be replayed.
    NotComputed,
    LookupsHit,
    /// Every lookup hits although a co-partitioning check fails.
    LookupsHitByLuck,
    LookupsMiss,
    OrderKept,
    /// The key moved, and nothing ensured the order.
    OrderKeptByLuck,
    /// An older record of the key overwrites a newer one.
    StaleValue,
}

impl From<RecordsAnswer> for Answer {
    fn from(answer: RecordsAnswer) -> Self {
        match answer {
            RecordsAnswer::NoKeys => Self::NO_KEYS,
            RecordsAnswer::NeedsKeys => Self::NEEDS_KEYS,
            RecordsAnswer::ShareGroup => Self::undecided(AnswerId::ShareGroup),
            RecordsAnswer::ShareGroupBreaksJoin => Self::problem(AnswerId::ShareGroup),
            RecordsAnswer::NotJoined => Self::undecided(AnswerId::NotJoined),
            RecordsAnswer::NoGrowth => Self::undecided(AnswerId::NoGrowth),
            RecordsAnswer::NotComputed => Self::undecided(AnswerId::NotComputed),
            RecordsAnswer::LookupsHit => Self::good(AnswerId::LookupsHit),
            RecordsAnswer::LookupsHitByLuck => Self::risk(AnswerId::LookupsHitByLuck),
            RecordsAnswer::LookupsMiss => Self::mismatch(AnswerId::LookupsMiss),
            RecordsAnswer::OrderKept => Self::good(AnswerId::OrderKept),
            RecordsAnswer::OrderKeptByLuck => Self::risk(AnswerId::OrderKeptByLuck),
            RecordsAnswer::StaleValue => Self::mismatch(AnswerId::StaleValue),
        }
    }
}

pub(crate) fn answer(report: &Report) -> RecordsAnswer {
    let Some(records) = &report.records else { return RecordsAnswer::NoKeys };
    if let Some(resize) = &records.resize {
        let [old_partition, new_partition] = resize.partitions;
        // The other rollouts drain the old partition first or use a new topic, which ensures the order.
        let moves_without_precaution = old_partition != new_partition && resize.rollout == Rollout::Now;
        return if resize.order().is_stale {
            RecordsAnswer::StaleValue
        } else if moves_without_precaution {
            RecordsAnswer::OrderKeptByLuck
        } else {
            RecordsAnswer::OrderKept
        };
    }
    match miss_share(report) {
        Some(0.0) if are_hits_guaranteed(report, records.store) => RecordsAnswer::LookupsHit,
        Some(0.0) => RecordsAnswer::LookupsHitByLuck,
        Some(_) => RecordsAnswer::LookupsMiss,
        None => without_replay(report, records),
    }
}

/// Why nothing was replayed.
fn without_replay(Report { settings, keys, .. }: &Report, records: &RecordsReport) -> RecordsAnswer {
    if keys.has_only_record_counts {
        return RecordsAnswer::NeedsKeys;
    }
    let has_no_traffic = keys.weight == 0.0;
    if keys.distinct == 0 || has_no_traffic {
        return RecordsAnswer::NoKeys;
    }
    if settings.is_share_group() {
        let needs_co_partitioning = settings.is_joined_by_key();
        return if needs_co_partitioning { RecordsAnswer::ShareGroupBreaksJoin } else { RecordsAnswer::ShareGroup };
    }
    let [old_count, new_count] = records.counts;
    match records.story {
        Story::Join if !settings.is_joined() => RecordsAnswer::NotJoined,
        Story::Resize if new_count <= old_count => RecordsAnswer::NoGrowth,
        Story::Join | Story::Resize => RecordsAnswer::NotComputed,
    }
}

/// The settings of the replayed topics, and the group.
fn dependencies(report: &Report, policy: Policy) -> Vec<Dependency> {
    let Some(records) = &report.records else { return Vec::new() };
    let mut all = match records.story {
        Story::Join if !report.settings.is_joined() => return Vec::new(),
        Story::Join => {
            let join = if records.store == Store::Global { Join::Global } else { report.settings.join };
            let producers = dependency::join_of_kind(report, policy, join, &TopicId::PAIR, Need::Verdict);
            [dependency::counts(&dependency::compared_topics(report)), producers].concat()
        }
        Story::Resize => {
            let topic = [records.of];
            [dependency::counts(&topic), dependency::routing(report, &topic, Need::Detail)].concat()
        }
    };
    let group_decides_hits = records.story == Story::Join && records.store == Store::Consumer;
    all.push(if group_decides_hits { Need::Verdict } else { Need::Fix }.of(Setting::Consumers));
    all.push(Need::Detail.of(Setting::Assignor));
    all
}

/// The share of the lookups that miss with the selected kind of store.
pub(crate) fn miss_share(report: &Report) -> Option<f64> {
    let records = report.records.as_ref()?;
    Some(records.miss_share?.of(records.store))
}

/// The share of a topic's records that have a null key according to its settings, from 0 to 1.
pub(crate) fn null_share(topic: &TopicSettings) -> f64 {
    let null_percent = topic.null_share;
    f64::from(null_percent) / 100.0
}

/// Whether every co-partitioning check passes that lookups in this kind of store depend on.
fn are_hits_guaranteed(report: &Report, store: Store) -> bool {
    // A global store has every key, so its lookups do not depend on the partitioning.
    if store == Store::Global {
        return true;
    }
    report.verdict.checks().iter().all(|check| {
        // A store per partition works whichever consumer has the partition.
        let is_irrelevant = check.id == CheckKind::Consumers && store == Store::Partition;
        check.passes || is_irrelevant
    })
}

/// The co-partitioning fixes that change what the replay of a join shows.
fn offered_fixes(report: &Report) -> Vec<&Fix> {
    let Some(records) = &report.records else { return Vec::new() };
    if records.story != Story::Join || !report.answer.is_problem() {
        return Vec::new();
    }
    let fixes = report.verdict.fixes.iter();
    if answer(report) == RecordsAnswer::ShareGroupBreaksJoin {
        // Setting an assignor replaces the share group with a consumer group.
        return fixes.filter(|fix| fix.assignor.is_some()).collect();
    }
    let key_check_passes = report.verdict.checks().iter().any(|check| check.id == CheckKind::Key && check.passes);
    if !key_check_passes {
        // While the keys differ, no other fix makes a lookup hit.
        return fixes.filter(|fix| fix.target == Target::Key).collect();
    }
    if are_hits_guaranteed(report, records.store) { Vec::new() } else { fixes.collect() }
}
