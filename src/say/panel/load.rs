//! Load: whether a partition is hot, and why.
//!
//! The input is either keys with their traffic, or only a record count for each partition. With two topics, the advice and the preview are
//! about the *hotter* one, which is the more skewed.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{PanelText, partial_sample};
use crate::{
    report::{Overall, Reason, concern::Concern, kind::SkewKind, load::advice::SkewAdvice},
    say::{
        LegendEntry, SaidFix, SaidMeasure, Sentence, Text, Voice,
        chart::{self, ChartKind},
        empty_key, fix,
        legend::{Legend, Swatch},
        preview::{Preview, Unit},
        voice::Topic,
    },
    scenario::{Panel, TopicId},
};

pub(in crate::say) mod candidates;
mod headline;
mod neighbours;
mod notes;
mod tables;

pub(in crate::say) use headline::in_topic;
pub(super) use neighbours::with_neighbours;

pub(super) const TEXT: PanelText = PanelText {
    headline: headline::sentence,
    caveat: headline::caveat,
    fixes,
    advice,
    charts: |voice| chart::describe(voice, &[ChartKind::Load]),
    shown_tables: |_| &["load"],
    tables: &[
        ("load", tables::partitions),
        ("load-candidates", candidates::table),
        ("load-choices", tables::key_options),
        ("load-ways", tables::ranked_options),
    ],
    legend,
    // Both judge the skew, which a biased sample does not show.
    measures: |voice| if voice.report.biased_sample().is_some() { Vec::new() } else { measures(voice) },
    notes: |voice| if voice.report.biased_sample().is_some() { Vec::new() } else { notes::all(voice) },
    preview,
    ..super::DEFAULT
};

/// The fixes for skew, or the commands for what a sample lacks.
fn fixes(voice: &Voice) -> Vec<SaidFix> {
    if voice.report.answer.is_problem() {
        empty_key::fix(voice).into_iter().chain(fix::offered(voice)).collect()
    } else if let Some(Concern { reason: Reason::MostlyKeyless, topic: Some(topic), .. }) =
        voice.report.leading_concern(Panel::Load)
        && clustered_null_keys(voice, topic).is_some()
    {
        Vec::from([partial_sample::offsets(voice, voice.report.settings.topic(topic))])
    } else {
        partial_sample::fixes(voice)
    }
}

/// Why one partition may have so many of a sample's null keys; `None` if none does.
pub(in crate::say) fn clustered_null_keys(voice: &Voice, topic: TopicId) -> Option<Text> {
    let (partition, share) = voice.report.load.topic(topic).seen_null_keys?.cluster?;
    let values = values![partition = partition.to_string(), share = voice.percent(share)];
    Some(voice.message_with("reserved.keyless.seen", &values))
}

/// What to do about skew if there is no fix to offer.
fn advice(voice: &Voice) -> Option<String> {
    Some(voice.plain_message(match voice.report.skew_advice()? {
        SkewAdvice::NeedsKeys => "fix.needsKeys",
        SkewAdvice::NullKeys => "fix.load.null",
        SkewAdvice::NeedsTextKey => "fix.load.textKey",
        SkewAdvice::NothingHelps => "fix.load.none",
    }))
}

/// The remark on the Load chart.
pub(super) fn legend(voice: &Voice) -> Vec<LegendEntry> {
    let has_groups = voice.pair().iter().any(|topic| topic.load.partitions_per_bar() > 1);
    Legend::new(voice).entry_if(has_groups, Swatch::None, "legend.groupedBars").finish()
}

/// The statistics under the chart, each with one value per topic.
fn measures(voice: &Voice) -> Vec<SaidMeasure> {
    let words = &voice.words;
    // Record counts by partition say nothing about keys.
    let has_keys = !voice.report.keys.has_only_record_counts;
    let measure = |id, label, value: &dyn Fn(Topic) -> String| SaidMeasure {
        id,
        label: voice.plain_message(label),
        values: voice.topics().map(value).collect(),
    };
    // "{n} of {m}"
    let empty_partitions = |topic: Topic| {
        voice
            .message_with("load.idleValue", &values![n = topic.load.empty_partitions, m = topic.settings.partitions])
            .plain()
    };
    let measures = [
        Some(measure("verdict", "load.verdict", &|topic| skew_label(voice, topic.load.verdict))),
        Some(measure("ratio", "load.ratio", &|topic| words.ratio(topic.load.max_over_mean))),
        Some(measure("busiest", "load.busiest", &|topic| busiest_partition(voice, topic.load))),
        Some(measure("idle", "load.idle", &empty_partitions)),
        has_keys.then(|| measure("keys", "load.keys", &|topic| words.count(topic.load.keys))),
        // The standard deviation of the partition loads, divided by their mean.
        Some(measure("deviation", "load.deviation", &|topic| words.share(topic.load.deviation))),
        // The deviation that hashing alone would cause, if the same number of keys all had equal traffic.
        has_keys.then(|| measure("chance", "load.chance", &|topic| words.share(topic.load.deviation_by_chance))),
        Some(measure("gini", "load.gini", &|topic| words.ratio(topic.load.gini))),
    ];
    measures.into_iter().flatten().collect()
}

fn skew_label(voice: &Voice, skew: Option<SkewKind>) -> String {
    voice.plain_message(match skew {
        None => "load.nothing",
        Some(SkewKind::Even) => "loadVerdict.even",
        Some(SkewKind::TooFewKeys) => "loadVerdict.too-few-keys",
        Some(SkewKind::HotKey) => "loadVerdict.hot-key",
        Some(SkewKind::HotPartition) => "loadVerdict.hot-partition",
    })
}

/// The busiest partition's share and number, such as "40% on 3".
fn busiest_partition(voice: &Voice, load: Overall) -> String {
    let Some(partition) = load.busiest else { return voice.plain_message("load.nothing") };
    // The partition number is passed as text, so that it gets no thousands separators.
    voice
        .message_with(
            "load.busiestValue",
            &values![share = voice.percent(load.busiest_share), n = partition.to_string()],
        )
        .plain()
}

/// The headline of a fix's preview: how the fix changes the busiest partition's share and its ratio to the mean, in the more skewed topic.
fn preview(preview: &Preview) -> Option<Sentence> {
    let topic = preview.voice.report.load.hotter_topic()?;
    let share = preview.measure(Unit::Share, |report| report.load.topic(topic).busiest_share);
    let ratio = preview.measure(Unit::Ratio, |report| report.load.topic(topic).max_over_mean);
    share.after?;
    let values =
        values![fix = &*preview.fix_name, topic = preview.voice.topic_name(preview.after.settings.topic(topic))];
    let lead =
        preview.detail_with(if preview.after.is_single() { "preview.load" } else { "preview.load.of" }, share, &values);
    Some(Sentence::new(lead, preview.detail("preview.ratio", ratio)))
}
