//! What is to know of the programs that write the topics, and whether they were run.

use alloc::{format, vec::Vec};

use super::{Block, Note, Text, Voice, names};
use crate::{key::Format, report::fix::command::key_schema};

pub(super) fn notes(voice: &Voice) -> impl Iterator<Item = Note> {
    schema(voice).into_iter().chain(note(voice))
}

/// What a schema id does to the keys, and where it is to be read.
fn schema(voice: &Voice) -> Option<Note> {
    let has_schema = |format: &str| Format::from_id(format, 1).is_some_and(Format::has_schema);
    let mut topics = voice.topics().into_iter().map(|(_, topic, _)| topic).filter(|topic| has_schema(topic.format));
    let topic = topics.next()?;
    let code = key_schema(&topic.name);
    let is_bare = topic.format == "schema-registry" || topics.any(|topic| topic.format == "schema-registry");
    let bytes = is_bare.then(|| voice.say("schema.bytes", &[]).into());
    Some(voice.note("schema", [voice.say("schema.text", &[]).into(), Block::Code { code }].into_iter().chain(bytes)))
}

/// `None` where nothing is to know but what the picture shows.
fn note(voice: &Voice) -> Option<Note> {
    let [a, b] = voice.topics().map(|(_, topic, _)| &*topic.client);
    let mut clients = Vec::from([a]);
    clients.extend((names::client_id(a) != names::client_id(b)).then_some(b));
    let body: Vec<Text> = clients.into_iter().flat_map(|client| about(voice, client)).collect();
    (!body.is_empty()).then(|| voice.note("writers", body))
}

fn about(voice: &Voice, client: &str) -> impl Iterator<Item = Text> {
    let own = format!("program.{}", names::client_id(client));
    let own = voice.words.has(&own).then(|| voice.say(&own, &[]));
    let read = names::was_read(client)
        .then(|| voice.say("writers.read", &[("client", names::client(client, &voice.words).into())]));
    own.into_iter().chain(read)
}
