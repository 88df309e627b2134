//! Mapping: where each key goes in both topics.
//!
//! A key *matches* if it has the same partition number in topics A and B. An *own scenario* is one that the user started from nothing
//! instead of from an example; its settings are edited in the headline.

use alloc::{string::ToString, vec::Vec};

use super::{PanelText, consumers, load, missing};
use crate::{
    report::{
        Report,
        kind::{CheckKind, VerdictKind},
        panel::mapping::{MappingAnswer, answer, mismatched_traffic},
        possible::{Pairs, Possible},
    },
    say::{
        LegendEntry, Sentence, Text, Voice,
        chart::{self, ChartKind},
        checks, headline,
        legend::{Legend, Swatch},
        names, pair,
        preview::{Preview, Unit},
        topics,
    },
    scenario::{Setting, TopicId},
};

pub(in crate::say) mod bars;
mod notes;
pub(in crate::say) mod table;

pub(super) const TEXT: PanelText = PanelText {
    headline: headline_sentence,
    caveat: |voice| Text::join([topics::caveat(voice, about_pair), pair::exclusions(voice)]),
    checks: checks::co_partitioning,
    advice: pair::advice,
    charts: |voice| chart::describe(voice, &[ChartKind::Mapping]),
    shown_tables: |voice| if voice.report.has_only_settings() { &[] } else { &["mapping"] },
    tables: &[("mapping", table::keys), ("mapping-clients", table::other_clients), ("topics", topics::overview)],
    legend,
    notes: notes::all,
    preview,
    question,
    is_blank: no_key_has_partition,
    ..super::DEFAULT
};

/// Whether nothing is known about where keys go.
fn no_key_has_partition(voice: &Voice) -> bool {
    let load = &voice.report.load;
    load.a.keys + load.b.keys == 0 && voice.report.possible().is_none()
}

/// How many keys match and why or, without a join, where the keys go.
fn headline_sentence(voice: &Voice) -> Sentence {
    if let Some(lookup) = single_key_lookup(voice) {
        return lookup;
    }
    let sentence = bars::with_followed(voice, about_pair(voice));
    // With three or more topics, the result for all of them comes first.
    let sentence = topics::headline(voice, sentence);
    // Adds the editable partition counts, and the partitions of the key that the user pinned (selected).
    load::with_neighbours(voice, headline::with_counts_and_pin(voice, sentence))
}

/// The headline about topics A and B.
fn about_pair(voice: &Voice) -> Sentence {
    if let Some(sentence) = pair::foreign_lookups_miss(voice) {
        return sentence;
    }
    let has_comparable_keys = voice.report.alignment.keys > 0;
    match answer(voice.report) {
        MappingAnswer::NotComputed if voice.report.has_only_settings() => {
            Sentence::new(voice.message("own.join.unknown"), voice.message("own.join.unknown.rest"))
        }
        MappingAnswer::NoKeys | MappingAnswer::NotComputed => headline::nothing_to_compare(voice),
        // `Placed` means that there is no join to judge, so the headline only says where the keys go.
        MappingAnswer::Placed if voice.report.is_single() => single_topic(voice),
        MappingAnswer::Placed => pair::unjoined(voice),
        MappingAnswer::Verdict(_) if pair::rests_on_settings(voice) => pair::without_keys(voice),
        MappingAnswer::Verdict(_) if !has_comparable_keys => headline::nothing_to_compare(voice),
        MappingAnswer::Verdict(verdict) if bars::shows_missed_traffic(voice, verdict) => bars::headline(voice),
        MappingAnswer::Verdict(verdict) => pair::with_keys(voice, explain(voice, verdict)),
    }
}

/// "KEY goes to partition N", for an own scenario with one topic and one key that has a fixed partition.
fn single_key_lookup(voice: &Voice) -> Option<Sentence> {
    let key = headline::only_key(voice)?;
    // The only other row that can exist is that of the null key.
    let key_row = voice.report.keys.rows.iter().find(|row| row.key.is_some())?;
    let partition_in_a = key_row.a?;
    let lead = headline::key_lookup(voice, key, &partition_in_a.to_string());
    Some(Sentence::new(lead, headline::slot_of_only_key(voice).filter(|_| voice.is_conditional).unwrap_or_default()))
}

/// What the verdict means for a join.
fn explain(voice: &Voice, verdict: VerdictKind) -> Text {
    let Report { alignment, keys, .. } = voice.report;
    match verdict {
        // The topics need not be co-partitioned, so only the numbers are given.
        VerdictKind::NotNeeded if keys.has_only_record_counts => pair::matching_records(voice),
        VerdictKind::NotNeeded => pair::why::older_streams(voice).unwrap_or_else(|| {
            let (matching, compared) = (alignment.keys_together, alignment.keys);
            match matching {
                _ if matching == compared => voice.count_if_any("say.all", compared),
                0 => voice.count_if_any("say.none", compared),
                _ => voice.plural_message("say.only", &values![n = matching, m = compared], matching),
            }
        }),
        VerdictKind::Aligned => {
            if let Some(why_join_may_miss) = pair::join_caveat(voice) {
                return why_join_may_miss;
            }
            let has_null_keys = keys.no_key_weight > 0.0 || voice.report.topic_with_null_keys().is_some();
            // "… a join finds every new record", to which `.keyed` adds "that has a key".
            voice.message(if has_null_keys { "say.all.keyed" } else { "say.all.rest" })
        }
        VerdictKind::SplitByConsumers => pair::split_by_assignor(voice),
        // How the topics differ, then "Other keys may not match."
        VerdictKind::AlignedByLuck => Text::join([pair::all_causes(voice), voice.message("say.byLuck.rest")]),
        VerdictKind::KeyDiffers
        | VerdictKind::CountDiffers
        | VerdictKind::BytesDiffer
        | VerdictKind::HashDiffers
        | VerdictKind::TopicsDiffer => pair::cause_and_effect(voice),
        VerdictKind::Undecided => Text::default(),
    }
}

/// Where the keys go in the only topic.
fn single_topic(voice: &Voice) -> Sentence {
    let Report { keys, load, settings, .. } = voice.report;
    let topic = &settings.a;
    let used_partitions = topic.partitions - load.a.empty_partitions;
    let values = values![n = load.a.keys, used = used_partitions, m = topic.partitions];
    let first_key_with_partition = keys.rows.iter().find(|row| row.key.is_some() && row.a.is_some());
    let partition_count_is_unknown = voice.report.count_is_lower_bound(TopicId::A);
    let lead = if partition_count_is_unknown {
        // "The sample does not show the partition count."
        voice.message("single.unknownCount")
    } else if keys.has_only_record_counts {
        // "The records go to {used} of {m} partitions."
        voice.message_with("single.records", &values)
    } else if keys.distinct == 1
        && let Some(only_key) = first_key_with_partition
    {
        headline::describe_key(voice, only_key)
    } else if used_partitions == topic.partitions {
        voice.plural_message("single.keys.all", &values, topic.partitions)
    } else if let (1, 2.., Some(partition)) = (used_partitions, load.a.keys, load.a.all_traffic().busiest) {
        let values = values![n = load.a.keys, partition = partition.to_string()];
        voice.plural_message("single.keys.one", &values, load.a.keys)
    } else {
        // "{n} keys go to {used} of {m} partitions."
        voice.message_with("single.keys", &values)
    };
    Sentence::new(lead, producer_remark(voice))
}

/// "Its producer is {client} ({hash})."; nothing if the client is assumed, or an editable field shows it.
fn producer_remark(voice: &Voice) -> Text {
    let settings = &voice.report.settings;
    if voice.report.is_unset(Setting::Client(TopicId::A)) || (super::is_editable(voice) && !voice.is_conditional) {
        return Text::default();
    }
    let topic = &settings.a;
    voice.message_with(
        "single.producer",
        &values![client = voice.client_name(topic), hash = names::hash(&topic.client, &voice.words)],
    )
}

/// Asks for a missing setting of an own scenario.  
pub(super) fn question(voice: &Voice) -> Sentence {
    if voice.report.settings.is_joined() {
        // A join can be checked without keys.
        return missing::ask_for_settings(voice);
    }
    missing::ask_for_lookup(voice)
}

/// The messages for a match and a mismatch in the Mapping chart.
#[cfg(feature = "chart")]
pub(in crate::say) fn outcome_messages(voice: &Voice) -> [&'static str; 2] {
    if voice.panel == crate::scenario::Panel::Change {
        ["legend.stays", "legend.moves"]
    } else if voice.report.shown().has_mapping_bars() {
        bars::legend_messages(voice)
    } else {
        ["legend.level", "legend.crosses"]
    }
}

/// The remarks on the Mapping chart.
pub(super) fn legend(voice: &Voice) -> Vec<LegendEntry> {
    let report = voice.report.shown();
    if report.maps_as_load() {
        return load::legend(voice);
    }
    let remark = match report.possible() {
        Some(Possible::FanOut(_)) => Some("legend.fanOut"),
        Some(Possible::Pairs(Pairs::SameHash)) => Some("legend.possiblePairs.sameHash"),
        Some(Possible::Pairs(Pairs::Independent)) => Some("legend.possiblePairs"),
        None if report.only_key_and_partition().is_some() => None,
        None if report.is_single() && report.has_partition_shares() => Some("legend.partitions"),
        None if report.is_single() => Some("legend.partitions.plain"),
        None => report.has_traffic_widths().then_some("legend.width"),
    };
    Legend::new(voice)
        .entry_if(voice.followed.is_some(), Swatch::Selectable, "bars.select")
        .entry_if(remark.is_some(), Swatch::None, remark.unwrap_or_default())
        .finish()
}

/// What a fix would change: the share of matching keys, and the traffic that a join misses. A fix of the assignor changes neither, so
/// the Consumers panel describes it.
pub(super) fn preview(preview: &Preview) -> Option<Sentence> {
    let before = preview.voice.report;
    let is_about_assignor = before.verdict.kind() == VerdictKind::SplitByConsumers
        || before.settings.assignor != preview.after.settings.assignor;
    if is_about_assignor {
        return consumers::preview(preview);
    }
    if !before.settings.is_joined_by_key() {
        return None;
    }
    let matching = preview.measure(Unit::Share, |report| report.alignment.share_keys);
    if matching.after? < 1.0 {
        return Some(Sentence::new(preview.detail("preview.matches", matching), Text::default()));
    }
    match preview.after.verdict.kind() {
        VerdictKind::Aligned => {}
        VerdictKind::AlignedByLuck => {
            return Some(Sentence::new(preview.voice.message("preview.byLuck"), Text::default()));
        }
        // Matching partitions would read as an all-clear.
        _ => return None,
    }
    let (voice, after) = (preview.voice, preview.applied());
    let lead = if preview.after.has_three_or_more_topics() {
        voice.count_if_any("preview.topics.all", preview.after.settings.topics)
    } else {
        voice.count_if_any("preview.matches.all", preview.after.alignment.keys)
    };
    // With different key bytes, a join misses more than the traffic in different partitions.
    let has_same_keys = before.verdict.failed().all(|check| check != CheckKind::Key);
    let missed = preview.measure(Unit::Share, mismatched_traffic).before.filter(|share| *share > 0.0 && has_same_keys);
    let rest = pair::join_caveat(&after).unwrap_or_else(|| match missed {
        Some(share) => voice.message_with("preview.without", &values![share = voice.percent(share)]),
        None => voice.message("preview.joins"),
    });
    Some(Sentence::new(lead, rest))
}
