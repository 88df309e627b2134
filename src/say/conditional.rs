//! States a result for assumed values as a condition: "If both topics are written by Java, all 5 keys match."
//!
//! A [`Voice`] does this after [`Voice::conditional`]. Otherwise it asks for the values. Values that count as given are no condition.

use alloc::{string::String, vec::Vec};

use super::{
    Piece, Sentence, Text, Voice, all_clear, assumed, headline, names,
    panel::{cluster_output::caveats::note_message, consumers::headline::names_outliers, yields_to_records},
    reservation,
};
use crate::{
    report::{
        Answer,
        dependency::{Dependency, Need, counts_differ},
        kind::VerdictKind,
        panel,
    },
    scenario::{Panel, Setting, TopicId},
    tone::Tone,
};

/// The panel's headline, under the condition that its assumed values are right.
pub(super) fn headline(voice: &Voice) -> Sentence {
    let conditions = conditions(voice);
    if conditions.is_empty() {
        let mut sentence = reservation::headline(voice);
        if let Some(deciding) = all_clear::explanation(voice) {
            // The explanation of a step or of a pinned key claims nothing about the whole join.
            let is_about_one = voice.panel == Panel::Records || voice.report.settings.pin.is_some();
            sentence.rest = if is_about_one { Text::join([sentence.rest, deciding]) } else { deciding };
        }
        sentence.lead = assuming(voice, &unchecked_clients(voice), sentence.lead);
        // The sentence of settings would state an assumed value as a fact.
        let states_assumption = assumed::dependencies(voice).iter().any(|one| is_count(one.setting));
        return if states_assumption { sentence.with_settings(Text::default()) } else { sentence };
    }
    let Sentence { lead, rest, .. } = reservation::headline(&voice.with_variant("@if"));
    let describes_key = voice.report.settings.pin.is_some() || headline::only_key(voice).is_some();
    let explanation = explanation(voice, &conditions).filter(|_| !describes_key && !yields_to_records(voice));
    Sentence::new(under(voice, condition(voice, &conditions), &lead), explanation.unwrap_or(rest))
}

/// The assumed clients of an all-clear without keys, which has no chart or number to show what it rests on.
pub(super) fn unchecked_clients(voice: &Voice) -> Vec<Dependency> {
    let report = voice.report;
    if !(report.has_only_settings() && report.has_all_clear() && report.answer.tone == Tone::Good) {
        return Vec::new();
    }
    let clients = report.pending.iter().filter(|setting| matches!(setting, Setting::Client(_)));
    clients.map(|client| Need::Verdict.of(*client)).collect()
}

/// The assumed values that the headline names. The small print has the others.
pub(super) fn conditions(voice: &Voice) -> Vec<Dependency> {
    let report = voice.report;
    if !has_result(voice) || is_what_if(voice) {
        return Vec::new();
    }
    let needs_no_match = report.settings.is_joined() && report.verdict.kind() == VerdictKind::NotNeeded;
    let states_partitions = match panel::answering(report, voice.panel) {
        Panel::Mapping => !needs_no_match || report.settings.pin.is_some(),
        Panel::Alignment | Panel::Trace => true,
        _ => false,
    } && !report.has_no_records();
    let ignores_group = voice.panel == Panel::Consumers && names_outliers(report);
    let mut conditions = assumed::dependencies(voice);
    conditions.retain(|&Dependency { setting, need }| {
        report.is_unset(setting)
            && !(ignores_group && setting == Setting::Consumers)
            && (need >= Need::Verdict || (states_partitions && matches!(setting, Setting::Client(_))))
    });
    conditions
}

/// The assumed values that the numbers of a fix or its preview rest on.
pub(super) fn of_numbers(voice: &Voice) -> Vec<Dependency> {
    let report = voice.report;
    let mut conditions = assumed::dependencies(voice);
    conditions.retain(|&Dependency { setting, need }| {
        let places_keys = matches!(setting, Setting::Client(_) | Setting::Schema(_))
            && (!report.has_no_records() || voice.panel == Panel::Change);
        report.is_unset(setting) && (need >= Need::Verdict || places_keys)
    });
    conditions
}

/// A sentence under these conditions, if there are any.
pub(super) fn assuming(voice: &Voice, conditions: &[Dependency], sentence: Text) -> Text {
    if conditions.is_empty() || sentence.is_empty() {
        return sentence;
    }
    under(voice, condition(voice, conditions), &sentence)
}

/// Whether the headline states a result, and not that the input is too little for one.
fn has_result(voice: &Voice) -> bool {
    let answer = panel::computed_answer(voice.report, voice.panel);
    let lacks_keys = [Answer::NO_KEYS, Answer::NEEDS_KEYS].contains(&answer);
    // These two give numbers even without a verdict.
    let has_numbers = matches!(voice.panel, Panel::Alignment | Panel::Plan) && !lacks_keys;
    !super::panel::asks_for_input(voice) && (answer.severity != Tone::Undecided || has_numbers)
}

/// Whether the headline already starts with a condition of its own.
fn is_what_if(voice: &Voice) -> bool {
    voice.panel == Panel::Change
        || voice.report.redis.what_if().is_some()
        || voice.report.records.as_ref().is_some_and(|records| records.resize.is_some() && records.is_count_suggested)
}

const fn is_count(setting: Setting) -> bool {
    matches!(setting, Setting::Partitions(_) | Setting::Consumers | Setting::Masters)
}

/// "If both topics are written by Java", or "Assuming 6 vs 8 partitions and Java".
fn condition(voice: &Voice, conditions: &[Dependency]) -> Text {
    let report = voice.report;
    let producer = |one: &Dependency| match one.setting {
        Setting::Client(topic) => Some(report.topic_summary(topic)),
        _ => None,
    };
    let topics = conditions.iter().map(producer).collect::<Option<Vec<_>>>().unwrap_or_default();
    if let [first, others @ ..] = &topics[..]
        && others.iter().all(|other| other.client == first.client)
        && (others.is_empty() || topics.len() == report.settings.topics as usize)
    {
        let values = values![topic = voice.shorten(first.name), client = names::title(first.client, &voice.words)];
        return voice.message_with(if others.is_empty() { "if.client" } else { "if.clients" }, &values);
    }
    assumed::message(&voice.with_variant("@if"), "if.assuming", conditions)
}

/// What to say instead of the panel's explanation, which could read as an all-clear; `None` keeps that.
pub(super) fn explanation(voice: &Voice, conditions: &[Dependency]) -> Option<Text> {
    let report = voice.report;
    let compares_topics = matches!(voice.panel, Panel::Mapping | Panel::Alignment);
    let Some(decisive) = conditions.iter().find(|one| one.need >= Need::Verdict) else {
        let [a, b] = TopicId::PAIR.map(|topic| report.settings.topic(topic).partitions);
        let is_due_to_counts = compares_topics && counts_differ(report) && !report.has_three_or_more_topics();
        return is_due_to_counts.then(|| voice.message_with("if.countsDiffer", &values![a = a, b = b]));
    };
    let is_all_clear = panel::computed_answer(report, voice.panel).severity == Tone::Good;
    if !(compares_topics || (is_all_clear && voice.panel == Panel::Consumers)) {
        return None;
    }
    Some(match decisive.setting {
        Setting::Client(topic) if compares_topics => {
            with_other_client(voice, topic).unwrap_or_else(|| voice.message("own.why.clients"))
        }
        Setting::Format(topic) => why_format_matters(voice, topic),
        Setting::Schema(_) => voice.message("own.why.schemas"),
        _ => voice.message("if.change"),
    })
}

/// How many keys would match if another common client wrote this topic; `None` if that changes nothing.
fn with_other_client(voice: &Voice, topic: TopicId) -> Option<Text> {
    let report = voice.report;
    let pairs = report.client_pairs.as_deref().filter(|_| !report.has_no_records())?;
    let (client, matching) = pairs.alternative(topic, &report.settings)?;
    let values = values![
        client = names::title(client, &voice.words),
        topic = voice.topic_name(report.settings.topic(topic)),
        n = matching,
        m = pairs.keys
    ];
    let id = if pairs.keys < report.alignment.keys { "if.otherClient.first" } else { "if.otherClient" };
    Some(voice.message_with(id, &values))
}

/// A sentence as the main clause of a condition.
pub(super) fn under(voice: &Voice, condition: Text, sentence: &Text) -> Text {
    continued(voice, condition, ", ", sentence)
}

/// Appends a sentence, which loses its capital unless it starts with a name.
pub(super) fn continued(voice: &Voice, mut start: Text, separator: &str, sentence: &Text) -> Text {
    start.extend(separator);
    for (index, piece) in sentence.pieces().iter().enumerate() {
        match piece {
            Piece::Text(text) if index == 0 && !starts_with_name(voice, text) => {
                let mut letters = text.chars();
                let first = letters.next().map(|letter| letter.to_ascii_lowercase());
                start.extend(first.into_iter().chain(letters).collect::<String>());
            }
            piece => start.extend(piece.clone()),
        }
    }
    start
}

/// Whether a text starts with a topic, a client, a product, or an identifier such as `RangeAssignor`.
fn starts_with_name(voice: &Voice, text: &str) -> bool {
    let first_word = |text: &str| text.split([' ', ',', ':', '’']).next().map_or_default(String::from);
    let word = first_word(text);
    let topics = (0..voice.report.settings.topics as usize).map_while(TopicId::new);
    let mut names = topics
        .map(|topic| voice.report.topic_summary(topic))
        .flat_map(|topic| [voice.shorten(topic.name), names::title(topic.client, &voice.words)]);
    word.chars().skip(1).any(char::is_uppercase)
        || ["Kafka", "Redis"].contains(&&*word)
        || names.any(|name| first_word(&name) == word)
}

/// Why the key format of a topic is asked for.
pub(super) fn why_format_matters(voice: &Voice, topic: TopicId) -> Text {
    voice.message(voice.report.unknown_key_bytes(topic).and_then(note_message).unwrap_or("own.why.formats"))
}
