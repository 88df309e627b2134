//! The second line of a join's all-clear about the user's keys: why the topics match, and which assumed value could reverse that.

use alloc::vec::Vec;
use core::mem::discriminant;

use super::{Piece, Text, Voice, assumed, names, pair};
use crate::{
    report::{dependency::Need, kind::VerdictKind},
    scenario::{Panel, Setting, TopicId},
};

#[cfg(test)]
mod tests;

/// `None` unless the open panel's answer is such an all-clear.
pub(super) fn explanation(voice: &Voice) -> Option<Text> {
    let report = voice.report;
    // With nothing assumed, the other panels and a pinned key have their own explanations.
    let is_about_topics = voice.panel == Panel::Mapping && report.settings.pin.is_none();
    let is_needed = !report.pending.is_empty() || (is_about_topics && report.settings.is_own && report.is_as_given());
    if voice.panel != report.panel()
        || !report.has_all_clear()
        || !is_needed
        || report.leading_concern(voice.panel).is_some()
    {
        return None;
    }
    let Some(reason) = reason(voice) else { return deciding_value(voice) };
    let warning = pair::join_caveat(voice).or_else(|| with_other_client(voice));
    Some(Text::join([reason].into_iter().chain(warning)))
}

/// The settings that the topics share; `None` unless those alone make the join work.
fn reason(voice: &Voice) -> Option<Text> {
    let (report, a) = (voice.report, &voice.report.settings.a);
    let is_aligned = report.verdict.kind() == VerdictKind::Aligned && report.settings.is_joined_by_key();
    if !is_aligned || report.has_open_all_clear() {
        return None;
    }
    let topics = || report.topic_ids().map(|id| report.topic_summary(id));
    let format = if topics().all(|topic| topic.format.id() == a.format.id()) {
        assumed::value(voice, Need::Detail.of(Setting::Format(TopicId::A)))
    } else {
        voice.plain_message("matching.sameBytes")
    };
    let id =
        if topics().all(|topic| topic.client == a.client) { "matching.client" } else { "matching.samePartitioner" };
    let values = values![
        partitions = voice.count_if_any("say.partitions", a.partitions),
        format = format,
        partitioner = voice.message_with(id, &values![client = names::title(&a.client, &voice.words)]),
    ];
    Some(voice.message_with("matching.reason", &values))
}

/// Names the pending setting of a topic that matters most; `None` if none is pending.
pub(super) fn deciding_value(voice: &Voice) -> Option<Text> {
    let open = voice.report.open_values();
    let pending = if open.is_empty() { &voice.report.pending } else { &open };
    let compares_partitions = voice.report.verdict.kind() != VerdictKind::NotNeeded;
    let rank = |setting: &Setting| match setting {
        Setting::Partitions(_) if compares_partitions => Some((0, "decides.count")),
        Setting::Schema(_) => Some((1, "decides.schema")),
        Setting::Format(_) => Some((2, "decides.format")),
        Setting::Client(_) => Some((3, "decides.client")),
        _ => None,
    };
    let ranked = pending.iter().filter_map(|setting| Some((setting, rank(setting)?)));
    let (deciding, (_, message)) = ranked.min_by_key(|(_, rank)| *rank)?;
    let is_alike = |setting: &&Setting| discriminant(*setting) == discriminant(deciding);
    let topics: Vec<_> = pending.iter().filter(is_alike).filter_map(|setting| setting.topic()).collect();
    with_other_client(voice).filter(|_| compares_partitions && matches!(deciding, Setting::Client(_))).or_else(|| {
        let values = values![topics = assumed::topic_names(voice, &topics)];
        Some(voice.plural_message(message, &values, topics.len() as u32))
    })
}

/// How many keys would match if another common client wrote one topic, and a button that tries it.
/// `None` unless only counts and clients are pending, and a client makes a difference.
fn with_other_client(voice: &Voice) -> Option<Text> {
    let report = voice.report;
    let pairs = report.client_pairs.as_deref().filter(|_| !report.has_no_records())?;
    let topic = [TopicId::B, TopicId::A].into_iter().find(|topic| report.pending.contains(&Setting::Client(*topic)))?;
    let (client, matching) = pairs.alternative(topic, &report.settings)?;
    let id = match matching {
        _ if pairs.keys < report.alignment.keys => "decides.otherClient.first",
        0 => "decides.otherClient.none",
        _ => "decides.otherClient",
    };
    let values = values![
        client = names::title(client, &voice.words),
        topic = voice.topic_name(report.settings.topic(topic)),
        n = matching,
        m = pairs.keys,
    ];
    let button = voice.is_in_page.then(|| Piece::Set {
        set: Vec::from([[Setting::Client(topic).field().into(), client.into()]]),
        text: voice.message_with("decides.try", &values).plain(),
        title: voice.message_with("decides.try.title", &values).plain(),
    });
    Some(Text::join([voice.message_with(id, &values)].into_iter().chain(button.map(Text::from))))
}
