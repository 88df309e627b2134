//! The headline of Load: how skewed the more skewed topic is, and the cause.
//!
//! Shares and ratios include the records that a producer *spreads*, at random or round-robin. A "partition" can also be a Kinesis shard
//! or a Flink subtask, depending on the selected client.

use alloc::string::{String, ToString};

use crate::{
    partitioner::{PartitionCount, Reduction, Rule, catalog::resolve, key_groups},
    report::{
        Overall, PartitionRow, Reason, Report, TopicSettings,
        evidence::Weighting,
        is_computed,
        kind::SkewKind,
        load::traits::Order,
        panel::load::{LoadAnswer, answer, answer_about},
    },
    say::{Sentence, Text, Voice, empty_key, fields, headline, key_names, sample, voice::Topic},
    scenario::TopicId,
};

/// The skew and its cause, or why the input cannot show it.
pub(super) fn sentence(voice: &Voice) -> Sentence {
    let hotter = voice.topic(voice.report.load.hotter_topic().unwrap_or(TopicId::A));
    let sentence = match answer(voice.report) {
        LoadAnswer::PartialSample => biased_sample(voice),
        _ if voice.report.keys.distinct == 0 => headline::no_keys(voice),
        // There are keys here, so `NoKeys` means that none has both traffic and a known partition.
        LoadAnswer::NoKeys | LoadAnswer::Spread => no_fixed_load(voice),
        LoadAnswer::SmallSample if !hotter.load.is_unique => {
            inconclusive_sample(voice, hotter, "say.load.small-sample", "say.load.small-sample.repeats")
        }
        LoadAnswer::SmallSample if has_record_ids(voice, hotter.load) => {
            inconclusive_sample(voice, hotter, "say.load.unique", "say.load.unique.rest")
        }
        LoadAnswer::SmallSample if voice.report.is_as_given() && voice.report.settings.is_own => {
            let Sentence { lead, rest, .. } = few_keys(voice, hotter);
            Sentence::new(super::candidates::under_key_column(voice, lead), rest)
        }
        // "This sample is too small to judge the load. Every key occurs once, so the busiest partition's {share} is chance."
        LoadAnswer::SmallSample => {
            inconclusive_sample(voice, hotter, "say.load.small-sample", "say.load.small-sample.rest")
        }
        // "All {n} keys are on partition {partition}, so they were probably read from it alone. … {key} has {keyShare} of these records."
        LoadAnswer::OnePartitionSample => {
            inconclusive_sample(voice, hotter, "say.load.one-partition-sample", "say.load.one-partition-sample.rest")
        }
        LoadAnswer::Measured(skew) if voice.report.topic_with_hot_empty_key().is_some() => Sentence::new(
            super::candidates::under_key_column(voice, lead(voice, hotter, skew)),
            empty_key::explanation(voice),
        ),
        LoadAnswer::Measured(skew) => super::candidates::sentence(voice, skew, cause(voice, hotter, skew))
            .unwrap_or_else(|| {
                Sentence::new(
                    super::candidates::under_key_column(voice, lead(voice, hotter, skew)),
                    cause(voice, hotter, skew),
                )
            }),
    };
    let sentence = match other_topic(voice, hotter) {
        Some(rest) => Sentence { rest, ..sentence },
        None => sentence,
    };
    // A key that is typed into an example is pinned without a click, which must not hide the cause.
    let (typed, settings) = (&voice.report.facts.typed, &voice.report.settings);
    if !settings.is_own && settings.pin.is_some() && typed.first() == settings.pin.as_ref() {
        return sentence.with_settings(fields::partition_counts(voice));
    }
    // Adds the editable partition counts, and describes the key that the user has selected, if any.
    super::with_neighbours(voice, headline::with_counts_and_pin(voice, sentence))
}

/// The result of the topic that the user selected, if the headline is about the other.
fn other_topic(voice: &Voice, hotter: Topic) -> Option<Text> {
    let selected = voice.topic(voice.report.load.of);
    if selected.id == hotter.id || !matches!(answer(voice.report), LoadAnswer::Measured(_)) {
        return None;
    }
    Some(match answer_about(voice.report, Some(selected.id)) {
        LoadAnswer::Measured(skew) => lead(voice, selected, skew),
        LoadAnswer::SmallSample => {
            let topic = voice.topic_name(selected.settings);
            voice.message_with("say.load.other.small", &values![topic = topic])
        }
        _ => return None,
    })
}

/// What a sample lacks, and the records that no key places: skipped keys, null keys and keys without a fixed partition.
pub(super) fn caveat(voice: &Voice) -> Text {
    let limit = match answer(voice.report) {
        LoadAnswer::PartialSample => return commonest_key(voice),
        LoadAnswer::NoKeys => return Text::default(),
        _ if voice.report.keys.distinct == 0 => return Text::default(),
        LoadAnswer::Spread => Text::default(),
        LoadAnswer::SmallSample if voice.topics().all(|topic| topic.load.is_unique) => {
            voice.message("say.load.small-sample.caveat")
        }
        LoadAnswer::SmallSample => voice.message("say.load.small-sample.more"),
        LoadAnswer::OnePartitionSample => voice.message("say.load.one-partition-sample.caveat"),
        LoadAnswer::Measured(_) => Text::join([time_keys(voice), finer_key(voice), remarks_on_spread_topics(voice)]),
    };
    let guess = voice.report.load.has_no_id_column.then(|| voice.message("candidates.noId"));
    headline::with_exclusions(voice, Text::join(guess.into_iter().chain([limit])))
}

/// The warning about keys that are times, if a problem takes the place of that reservation.
fn time_keys(voice: &Voice) -> Text {
    let applies = voice.report.answer.is_problem() && voice.topics().any(|topic| topic.load.traits.has_time_keys);
    if applies { voice.message("say.load.times") } else { Text::default() }
}

/// Advises a finer key if there are fewer keys than partitions, and the input has no other column to offer.
fn finer_key(voice: &Voice) -> Text {
    let Report { answer, load, settings, panel_fixes, .. } = voice.report;
    let hotter = voice.topic(load.hotter_topic().unwrap_or(TopicId::A));
    let has_one_column = load.candidates.is_empty() && settings.columns.len() <= 1;
    let is_coarse = answer.is_problem() && hotter.load.keys < hotter.settings.partitions;
    let applies = settings.is_own && has_one_column && is_coarse && panel_fixes.iter().any(crate::report::Fix::is_salt);
    if applies { voice.message("say.load.finerKey") } else { Text::default() }
}

/// The keys are a sample that omits partitions, or that has the same number of records from each.
fn biased_sample(voice: &Voice) -> Sentence {
    let Some((topic, coverage)) = voice.report.biased_sample() else { return Sentence::default() };
    let say = |id| sample::say(voice, id, topic, coverage);
    let request = if coverage.weighting == Weighting::MissesTraffic { "sample.missesTraffic" } else { "sample.load" };
    Sentence::new(say(sample::bias(topic, coverage)), say(request))
}

/// What a biased sample does show: its commonest key, and the remedy if that is empty.
fn commonest_key(voice: &Voice) -> Text {
    let Some((topic, coverage)) = voice.report.biased_sample() else { return Text::default() };
    let top = (coverage.weighting != Weighting::MissesTraffic)
        .then(|| sample::say(voice, "sample.commonest", topic, coverage));
    Text::join(top.into_iter().chain([empty_key::explanation(voice)]))
}

/// Whether keys that occur once each look like the ids of records, and not like a few typed examples.
fn has_record_ids(voice: &Voice, load: Overall) -> bool {
    const MIN_IN_LIST: u32 = 20;
    const MIN_IN_TABLE: u32 = 5;
    load.keys
        >= if voice.report.settings.columns.len() > 1 || !voice.report.load.candidates.is_empty() {
            MIN_IN_TABLE
        } else {
            MIN_IN_LIST
        }
}

/// No traffic has a fixed partition: the producers ignore keys or are not simulated, or every weight is zero.
fn no_fixed_load(voice: &Voice) -> Sentence {
    let topics = voice.pair();
    if topics.iter().any(|topic| topic.load.spread_weight > 0.0) {
        // No partition is hot, because the producers spread the records.
        Sentence::new(voice.message("say.load.drawn"), voice.message("say.load.drawn.rest"))
    } else if topics.iter().any(|topic| !is_computed(&topic.settings.client)) {
        headline::no_fixed_partition(voice)
    } else {
        // "There is no traffic. Every weight is 0."
        Sentence::new(voice.message("say.load.nothing"), voice.message("say.load.nothing.rest"))
    }
}

/// Where a few keys without weights go, and that this is chance.
fn few_keys(voice: &Voice, Topic { settings, load, .. }: Topic) -> Sentence {
    let (most, empty) = (busiest_row(load).map_or(0, |row| row.keys), load.empty_partitions);
    let values = values![
        partition = busiest_number(load),
        m = most,
        n = load.keys,
        inTopic = in_topic(voice, settings),
        empty = voice.count_if_any("say.load.few.empty", empty),
    ];
    let (lead, rest) = match (load.keys, most) {
        (1, _) => ("say.load.few.onlyKey", "say.load.few.onlyKey.rest"),
        (_, 1) => ("say.load.few.apart", "say.load.few.rest"),
        _ => ("say.load.few", "say.load.few.rest"),
    };
    Sentence::new(voice.message_with(lead, &values), voice.message_with(rest, &values))
}

/// Names the topic that a phrase is about, after a space; empty if there is only one.
pub(in crate::say) fn in_topic(voice: &Voice, topic: &TopicSettings) -> Text {
    if voice.report.is_single() {
        return Text::default();
    }
    voice.message_with("say.load.inTopic", &values![topic = voice.topic_name(topic)])
}

/// The headline for a sample that cannot show the topic's skew. `lead_id` and `rest_id` are the ids of its two messages.
fn inconclusive_sample(voice: &Voice, Topic { settings, load, .. }: Topic, lead_id: &str, rest_id: &str) -> Sentence {
    let values = values![
        inTopic = in_topic(voice, settings),
        n = load.keys,
        partition = busiest_number(load),
        share = voice.percent(load.busiest_share),
        key = voice.short_key(load.busiest_key.as_deref()),
        keyShare = voice.percent(load.busiest_key_share),
    ];
    let lead = super::candidates::under_key_column(voice, voice.message_with(lead_id, &values));
    Sentence::new(lead, voice.message_with(rest_id, &values))
}

/// The verdict, with the share of the heaviest hot key or else of the busiest partition.
fn lead(voice: &Voice, Topic { settings, load, .. }: Topic, skew: SkewKind) -> Text {
    let has_one_partition = settings.partitions == 1;
    // For example, "Hot key: {key} has {share} of the traffic" or "Uneven load: partition {n} has {share} of the traffic".
    let id = match skew {
        _ if has_one_partition => "say.load.onlyPartition",
        SkewKind::Even if voice.report.load.has_only_patterns() => "say.load.isEven.pattern",
        SkewKind::Even => "say.load.isEven",
        // A key is named as hot only if it also is among the skipped keys.
        SkewKind::HotKey if !load.hot_keys.is_empty() => "say.load.hotKey",
        SkewKind::HotKey | SkewKind::HotPartition | SkewKind::TooFewKeys => "say.load.uneven",
    };
    let hot_share = load.hot_keys.first().map(|hot| hot.share);
    let share = hot_share.filter(|_| !has_one_partition).or(load.busiest_share);
    let key = load.hot_keys.first().map_or_default(|hot| key_names::beside(voice, &hot.key, &load.hot_key_names()));
    voice.message_with(
        id,
        &values![
            n = busiest_number(load),
            key = key,
            share = voice.percent(share),
            inTopic = in_topic(voice, settings)
        ],
    )
}

/// The cause of the skew, with the numbers that show it. A topic with a measured skew always has a busiest partition.
fn cause(voice: &Voice, Topic { settings, load, .. }: Topic, skew: SkewKind) -> Text {
    // Some clients send all null keys to one partition.
    let null_keys_are_on_busiest = load.no_key.partition == load.busiest;
    let hot_key = load.hot_keys.first().filter(|_| !load.has_constant_key());
    if null_keys_are_on_busiest && hot_key.is_none_or(|hot| Some(hot.partition) == load.busiest) {
        return null_keys_on_busiest(voice, settings, load);
    }
    if let Some(hot) = hot_key {
        let (others, ratio) =
            (load.hot_keys.len() as u32 - 1, voice.words.ratio(Some(hot.partition_share / load.fair_share)));
        let values = values![partition = hot.partition.to_string(), ratio = &*ratio, n = others];
        let id = if others > 0 { "say.load.hot-keys" } else { "say.load.hot-key" };
        let cause = voice.plural_message(id, &values, others);
        // With candidates, the lead is about the busiest partition, and names no key.
        if voice.report.load.candidates.is_empty() || Some(hot.partition) == load.busiest {
            return cause;
        }
        let values = values![key = key_names::beside(voice, &hot.key, &load.hot_key_names()), ratio = ratio];
        return voice.message_with("say.load.hot-key.elsewhere", &values);
    }
    let ratio = voice.words.ratio(load.max_over_mean);
    if let (SkewKind::HotPartition, Some(text)) = (skew, uneven_key_groups(voice, settings, &ratio)) {
        return text;
    }
    let has_spread_records = load.spread_weight > 0.0;
    let has_unequal_kinesis_shards = !settings.shards.is_empty();
    let keys_on_busiest = busiest_row(load).map_or(0, |row| row.keys);
    // These messages give the busiest partition's ratio to the mean. The comments quote what they add.
    let id = match skew {
        SkewKind::Even if voice.topics().any(|topic| topic.load.traits.order == Order::LostToSalt) => {
            "say.load.even.salted"
        }
        SkewKind::Even if voice.report.load.has_only_patterns() => "say.load.even.pattern",
        SkewKind::Even if is_total_over_time(voice.report) => "say.load.even.total",
        SkewKind::Even => "say.load.even",
        SkewKind::HotKey if load.has_constant_key() => "say.load.constant",
        // "… adding partitions cannot split a key."
        SkewKind::HotKey => "say.load.hot-key",
        // "… because its shards have unequal hash ranges."
        SkewKind::HotPartition if has_unequal_kinesis_shards => "say.load.ranges",
        // Only the ratio, since the keys are unknown or only part of it.
        SkewKind::HotPartition if voice.report.keys.has_only_record_counts || has_spread_records => "say.load.records",
        SkewKind::TooFewKeys if has_spread_records => "say.load.records",
        SkewKind::HotPartition | SkewKind::TooFewKeys if keys_on_busiest > 1 && is_mostly_one_key(load) => {
            "say.load.mostlyOne"
        }
        // "Several keys add up to … the heaviest, {key}, has {share}."
        SkewKind::HotPartition => "say.load.hot-partition",
        // With no more keys than the mean, their weights are the cause.
        SkewKind::TooFewKeys if (2..=load.keys / settings.partitions).contains(&keys_on_busiest) => {
            "say.load.hot-partition"
        }
        // "It gets {m} of only {n} keys …"
        SkewKind::TooFewKeys if keys_on_busiest > 1 => "say.load.meet",
        // "… some skew is normal with only {n} keys."
        SkewKind::TooFewKeys => "say.load.too-few-keys",
    };
    let values = values![
        topic = voice.topic_name(settings),
        inTopic = in_topic(voice, settings),
        partition = busiest_number(load),
        ratio = ratio,
        key = voice.short_key(load.busiest_key.as_deref()),
        share = voice.percent(load.busiest_key_share),
        busiest = voice.percent(load.busiest_share),
        n = load.keys,
        m = keys_on_busiest,
    ];
    voice.plural_message(id, &values, load.keys)
}

/// Whether the busiest partition would lose most of its excess over the mean if its heaviest key were like its other keys.
fn is_mostly_one_key(load: Overall) -> bool {
    let (Some(key), Some(partition), Some(row)) = (load.busiest_key_share, load.busiest_share, busiest_row(load))
    else {
        return false;
    };
    let usual_key = (partition - key) / f64::from(row.keys.max(2) - 1);
    key - usual_key > (partition - load.fair_share) / 2.0
}

/// Whether the weights are the user's counts of records, which do not show when those were sent.
fn is_total_over_time(Report { settings, load, .. }: &Report) -> bool {
    !settings.example_keys && settings.workload.is_empty() && !load.has_shares
}

/// Explains that some subtasks of a Flink job get one key group more than the others, whatever the keys are.
///
/// `None` if this is not a Flink job, or its key groups divide evenly. `ratio` is the busiest subtask's load over the mean, formatted.
fn uneven_key_groups(voice: &Voice, topic: &TopicSettings, ratio: &str) -> Option<Text> {
    let groups = flink_key_groups(topic)?;
    let subtasks = topic.partitions;
    let subtasks_with_extra_group = groups % subtasks;
    if subtasks_with_extra_group == 0 {
        return None;
    }
    let values = values![ratio = ratio, groups = groups, n = subtasks, m = subtasks_with_extra_group];
    // "… {groups} key groups are not divisible by {n}, so {m} subtasks get an extra group."
    Some(voice.plural_message("say.load.keyGroups", &values, subtasks_with_extra_group))
}

/// How much of the busiest partition's load has a null key: "Null keys account for {n} of its total weight of {m}."
fn null_keys_on_busiest(voice: &Voice, settings: &TopicSettings, load: Overall) -> Text {
    let Some(row) = busiest_row(load) else { return Text::default() };
    voice.message_with(
        "say.load.noKey",
        &values![
            n = voice.words.weight(load.no_key.weight),
            m = voice.words.weight(row.weight),
            inTopic = in_topic(voice, settings)
        ],
    )
}

/// For each topic whose producer spreads all records, "All partitions of TOPIC get about the same load", unless a known bug prevents it.
fn remarks_on_spread_topics(voice: &Voice) -> Text {
    let spread = voice.topics().filter(|topic| topic.load.keys == 0 && topic.load.spread_weight > 0.0);
    let leading = voice.report.leading_concern(voice.panel).filter(|first| first.reason == Reason::SkippedPartitions);
    Text::join(spread.filter(|topic| leading.is_none_or(|first| first.topic != Some(topic.id))).map(|topic| {
        let id = if voice.report.may_skip_partitions(topic.id) { "caveat.roundRobin" } else { "say.load.drawnIn" };
        voice.message_with(id, &values![topic = voice.topic_name(topic.settings)])
    }))
}

/// The number of key groups if the "partitions" are the subtasks of a Flink job. Flink hashes a key to a key group, and gives each
/// subtask a range of groups.
fn flink_key_groups(topic: &TopicSettings) -> Option<u32> {
    match (resolve(&topic.client).map(|row| row.rule), PartitionCount::new(topic.partitions)) {
        (Some(Rule::Hash(_, Reduction::KeyGroup)), Some(count)) => Some(key_groups(count)),
        _ => None,
    }
}

/// The busiest partition's number as text, so that it gets no thousands separators; empty if there is none.
fn busiest_number(load: Overall) -> String {
    load.busiest.map_or_default(|partition| partition.to_string())
}

fn busiest_row(load: Overall<'_>) -> Option<&PartitionRow> {
    load.rows.iter().find(|row| Some(row.partition) == load.busiest)
}
