//! The second line of a join's all-clear while values that count as given could reverse it. It names the deciding one.

use alloc::vec::Vec;
use core::mem::discriminant;

use super::{Piece, Text, Voice, assumed, names};
use crate::scenario::{Setting, TopicId};

#[cfg(test)]
mod tests;

/// `None` unless the open panel's answer is such an all-clear.
pub(super) fn explanation(voice: &Voice) -> Option<Text> {
    (voice.panel == voice.report.panel() && voice.report.has_open_all_clear()).then(|| deciding_value(voice))?
}

/// Names the pending value that matters most; `None` if none is pending.
pub(super) fn deciding_value(voice: &Voice) -> Option<Text> {
    let pending = &voice.report.pending;
    let rank = |setting: &Setting| match setting {
        Setting::Partitions(_) => (0, "decides.count"),
        Setting::Schema(_) => (1, "decides.schema"),
        Setting::Format(_) => (2, "decides.format"),
        Setting::Consumers => (3, "decides.consumers"),
        Setting::Assignor => (4, "decides.assignor"),
        _ => (5, "decides.client"),
    };
    let deciding = pending.iter().min_by_key(|setting| rank(setting))?;
    let is_alike = |setting: &&Setting| discriminant(*setting) == discriminant(deciding);
    let topics: Vec<_> = pending.iter().filter(is_alike).filter_map(|setting| setting.topic()).collect();
    with_other_client(voice).or_else(|| {
        let values = values![topics = assumed::topic_names(voice, &topics)];
        Some(voice.plural_message(rank(deciding).1, &values, topics.len() as u32))
    })
}

/// How many keys would match if another common client wrote one topic, and a button that tries it.
/// `None` unless only clients are pending, and one of them makes a difference.
fn with_other_client(voice: &Voice) -> Option<Text> {
    let report = voice.report;
    let pairs = report.client_pairs.as_deref().filter(|_| !report.has_no_records())?;
    let topic = [TopicId::B, TopicId::A].into_iter().find(|topic| report.pending.contains(&Setting::Client(*topic)))?;
    let (client, matching) = pairs.alternative(topic, &report.settings)?;
    let id = match matching {
        0 => "decides.otherClient.none",
        // The comparison has only the first keys.
        _ if pairs.keys < report.alignment.compared_keys() => "decides.otherClient.share",
        _ => "decides.otherClient",
    };
    let values = values![
        client = names::title(client, &voice.words),
        topic = voice.topic_name(report.settings.topic(topic)),
        n = matching,
        share = voice.percent(f64::from(matching) / f64::from(pairs.keys)),
    ];
    let button = voice.is_in_page.then(|| Piece::Set {
        set: Vec::from([[Setting::Client(topic).id().into(), client.into()]]),
        text: voice.message_with("decides.try", &values).plain(),
        title: voice.message_with("decides.try.title", &values).plain(),
    });
    Some(Text::join([voice.message_with(id, &values)].into_iter().chain(button.map(Text::from))))
}
