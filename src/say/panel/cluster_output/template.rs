//! Fills messages with the values of a *finding*, which is a conclusion from pasted cluster output, or of a *caveat*, which says what is
//! missing from that output or assumed about it.

use alloc::{string::String, vec::Vec};

use super::{findings, labels};
use crate::{
    observed::{
        Diagnosis,
        diagnose::{Finding, Placeholders, Value},
    },
    say::{Text, Voice, Words, names, words},
    text::shorten::truncate,
};

/// Longer keys are shortened in a sentence, in characters.
const MAX_KEY_LENGTH: usize = 60;
/// [`Words`] chooses a message's singular or plural form by a count. These stand-ins select a form without being shown.
const SINGULAR: u32 = 1;
const PLURAL: u32 = 0;

/// Formatted placeholder values, for any message about one finding or caveat.
pub(super) struct Template<'a> {
    words: &'a Words,
    values: Vec<(&'static str, words::Value)>,
    /// Whether the placeholder `{n}` is 1.
    is_singular: bool,
}

impl<'a> Template<'a> {
    /// Every message can also use `{topic}` and `{group}`.
    pub fn new(voice: &'a Voice, diagnosis: &Diagnosis, topic: &str, placeholders: &Placeholders) -> Self {
        let words: &Words = &voice.words;
        let mut values =
            Vec::from([("topic", labels::topic(voice, topic).into()), ("group", diagnosis.group.clone().into())]);
        values.extend(placeholders.iter().map(|(name, value)| (*name, format_value(voice, value))));
        Self { words, values, is_singular: placeholders.is_singular() }
    }

    pub fn of_finding(voice: &'a Voice, diagnosis: &Diagnosis, finding: &Finding) -> Self {
        Self::new(voice, diagnosis, finding.topic.as_ref().unwrap_or(&diagnosis.topic), &finding.placeholders)
    }

    /// The message with this id, with its placeholders filled in.
    pub fn fill(&self, id: &str) -> Text {
        let count = if self.is_singular { SINGULAR } else { PLURAL };
        self.words.fill(id, &self.values, count)
    }

    /// Empty without a message.
    pub fn fill_optional(&self, id: Option<&str>) -> Text {
        id.map_or_default(|id| self.fill(id))
    }
}

/// Formats a finding's typed value, such as a share or a duration, as the text that a message's placeholder takes.
fn format_value(voice: &Voice, value: &Value) -> words::Value {
    let words = &voice.words;
    let text = match value {
        Value::Count(count) => words.weight(*count as f64),
        Value::Share(share) => words.share(Some(*share)),
        Value::Ratio(ratio) => words.ratio(Some(*ratio)),
        Value::Seconds(seconds) => words.duration(*seconds),
        Value::Text(text) => text.clone(),
        Value::Key(key) => return Text::key(&truncate(&words.masked(key), MAX_KEY_LENGTH)).into(),
        Value::Unit(unit) => labels::unit(words, unit),
        Value::Clients(ids) => ids.iter().map(|id| names::title(id, words)).collect::<Vec<_>>().join(", "),
        Value::Consumers(consumers) => return name_consumers(voice, consumers),
        Value::Rules(rules) => rules
            .iter()
            .filter_map(|rule| findings::rule_name(*rule))
            .map(|id| words.text(id))
            .collect::<Vec<_>>()
            .join(", "),
    };
    text.into()
}

/// The client ids of these consumers, if each has its own.
fn client_ids(voice: &Voice, consumers: &[(usize, Option<String>)]) -> Option<words::Value> {
    let is_distinct = |id: &&String| !id.is_empty() && voice.client_ids.iter().filter(|other| other == id).count() == 1;
    let ids: Vec<_> = consumers
        .iter()
        .map(|(number, _)| voice.client_ids.get(*number).filter(is_distinct).cloned())
        .collect::<Option<_>>()?;
    (!ids.is_empty()).then(|| format_value(voice, &Value::list(ids.into_iter())))
}

/// By client id, or else by a partition. A number would be mistaken for the end of a client id.
fn name_consumers(voice: &Voice, consumers: &[(usize, Option<String>)]) -> words::Value {
    client_ids(voice, consumers).unwrap_or_else(|| {
        let partitions: Vec<_> = consumers.iter().filter_map(|(_, partition)| partition.clone()).collect();
        let id = if partitions.is_empty() { "observed.that-consumer" } else { "observed.consumer-of" };
        let list = format_value(voice, &Value::list(partitions.into_iter()));
        voice.plural_message(id, &[("list", list)], consumers.len() as u32).into()
    })
}

/// "Its client id is …" for the consumers that a finding is about.
pub(super) fn client_id_sentence(voice: &Voice, finding: &Finding) -> Option<Text> {
    finding.placeholders.iter().find_map(|(_, value)| {
        let Value::Consumers(consumers) = value else { return None };
        Some(voice.plural_message(
            "observed.client-ids",
            &[("list", client_ids(voice, consumers)?)],
            consumers.len() as u32,
        ))
    })
}
