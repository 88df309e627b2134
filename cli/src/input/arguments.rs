//! Adds a command's arguments and defaults to a request that has the user's fields.
//!
//! An argument overrides a field, with a warning. A default never does.

use std::fmt::Display;

use copartition::partitioner::catalog::{client_id, stock_format};
use copartition::report::Origin;
use copartition::scenario::{Setting, Shards, TopicId};

use super::request::Request;
use crate::Result;
use crate::args::Topic;
use crate::output::terminal;

/// The argument that sets a field.
#[derive(Clone)]
pub enum Argument {
    Flag(&'static str),
    /// A positional argument, by the name that messages give it.
    Positional(String),
    /// The last part of a topic, whose `NAME:COUNT` this is.
    Client(String),
}

impl Argument {
    /// The argument with this value, as it is typed.
    pub fn with(&self, value: &str) -> String {
        match self {
            Self::Flag(flag) => format!("{flag} {value}"),
            Self::Positional(_) => value.into(),
            Self::Client(topic) => format!("{topic}:{value}"),
        }
    }

    pub fn name(&self) -> String {
        match self {
            Self::Flag(flag) => (*flag).into(),
            Self::Positional(name) => name.clone(),
            Self::Client(_) => self.with("CLIENT"),
        }
    }
}

impl Request {
    /// Sets a field from an argument, and warns if that replaces another value that was typed.
    pub fn set_argument(&mut self, argument: Argument, field: &str, value: impl Display) {
        let value = value.to_string();
        if self.has_shards(field, &value) {
            return;
        }
        let is_assumed = self.builder.value("assumed").is_some_and(|list| list.split(',').any(|one| one == field));
        let loser = self.typed(field).or_else(|| self.typed("assumed").filter(|_| is_assumed));
        let name = argument.name();
        let before = loser.as_ref().map(|_| self.builder.settings());
        self.builder.set(field, value, Origin::Given);
        if let Some(loser) = loser.filter(|_| before.is_some_and(|before| before != self.builder.settings())) {
            let id = if self.passed.contains(field) { "cli.unused.with" } else { "cli.unused.overridden" };
            self.warnings.push(self.words.with(id, &[("field", &loser), ("other", &name)], 1));
        }
        self.arguments.insert(field.into(), argument);
        self.passed.insert(field.into());
    }

    /// Sets a field from a flag, if that was passed.
    pub fn set_flag(&mut self, flag: &'static str, field: &str, value: Option<impl Display>) {
        if let Some(value) = value {
            self.set_argument(Argument::Flag(flag), field, value);
        }
    }

    /// Like [`set_flag`](Self::set_flag), and hints ask for the flag if the field is missing.
    pub fn declare(&mut self, flag: &'static str, field: &str, value: Option<impl Display>) {
        self.suggest(Argument::Flag(flag), field);
        self.set_flag(flag, field, value);
    }

    /// Sets a field unless the user did.
    pub fn set_default(&mut self, field: &str, value: impl Display) {
        if !self.sets(field) {
            self.builder.set(field, value, Origin::Given);
        }
    }

    /// Selects the panel that a command answers.
    pub fn set_panel(&mut self, command: &str, panel: &str) {
        self.set_argument(Argument::Positional(format!("copartition {command}")), "panel", panel);
    }

    /// Sets the first topics; fields can add more. `client` is that of `--client`, for those that have none.
    pub fn set_topics(&mut self, topics: &[Topic], client: Option<&str>) -> Result {
        let is_alone = topics.len() == 1;
        if is_alone && client.is_some() && topics[0].client.is_some() {
            return Err(self.words.text("cli.clientTwice").into());
        }
        self.count_topics(topics);
        let mut is_client_used = false;
        for (id, topic) in (0..).map_while(TopicId::new).zip(topics) {
            self.set_argument(Argument::Positional(topic.to_string()), &id.id(), topic.partitions);
            if let Some(name) = &topic.name {
                if topics[..id.index()].iter().any(|earlier| earlier.name == topic.name) {
                    return Err(self.words.with("cli.topicTwice", &[("given", name)], 1).into());
                }
                self.set_argument(Argument::Flag("NAME"), &format!("{}.name", id.id()), name);
            }
            let (field, in_topic) = (Setting::Client(id).field(), Argument::Client(topic.to_string()));
            match (&topic.client, client) {
                (Some(own), _) => self.set_client(in_topic, id, own),
                (None, Some(client)) if is_alone || !self.sets(&field) => {
                    self.set_client(Argument::Flag("--client"), id, client);
                    is_client_used = true;
                }
                _ => self.suggest(if is_alone { Argument::Flag("--client") } else { in_topic }, &field),
            }
        }
        if client.is_some() && !is_client_used {
            let settings = self.builder.settings();
            let named = client.and_then(|client| client_id(client).ok());
            let message = self.words.text("cli.unused.client");
            if settings.topics().all(|(_, topic)| named == Some(topic.client.id())) {
                terminal::note(&message);
            } else {
                self.warnings.push(message);
            }
        }
        Ok(())
    }

    /// Sets a topic's client, and the key format that it ships with unless one is set.
    pub fn set_client(&mut self, argument: Argument, topic: TopicId, client: &str) {
        self.set_argument(argument, &Setting::Client(topic).field(), client);
        let field = Setting::Format(topic).field();
        if let Some(format) = stock_format(client).filter(|_| !self.sets(&field)) {
            self.set_default(&field, format.id());
            terminal::note(&self.words.text("cli.stockFormat"));
        }
    }

    /// Whether the fields describe a second topic, or a relation to one.
    pub fn implies_several_topics(&self) -> bool {
        self.builder.other_topic().is_some() || self.sets("join") || self.sets("pair")
    }

    /// The flag or field with which the user gave a value. A link's values do not count: it is there to be varied.
    pub fn typed(&self, field: &str) -> Option<String> {
        if self.passed.contains(field) {
            return self.arguments.get(field).map(Argument::name);
        }
        let shards = format!("{field}.shards");
        self.fields.iter().rfind(|name| *name == field || **name == shards).cloned()
    }

    /// Names the argument that hints ask for, unless a field has set the value.
    pub fn suggest(&mut self, argument: Argument, field: &str) {
        if !self.sets(field) {
            self.arguments.insert(field.into(), argument);
        }
    }

    /// Makes room for these topics, and for those that fields describe.
    fn count_topics(&mut self, topics: &[Topic]) {
        let of_fields = self.builder.settings().topic_count();
        if !self.sets("topics") {
            self.set_default("topics", topics.len().max(if self.implies_several_topics() { of_fields } else { 1 }));
        } else if let Some(beyond) = topics.get(of_fields) {
            self.set_argument(Argument::Positional(beyond.to_string()), "topics", topics.len());
        }
    }

    /// Whether the field is the partition count of a topic with that many shard ranges, which setting it would make equal.
    fn has_shards(&self, field: &str, count: &str) -> bool {
        let id = TopicId::from_id(field).filter(|_| self.builder.value(&format!("{field}.shards")).is_some());
        let topic = id.and_then(|id| self.builder.settings().topic(id).cloned());
        topic.is_some_and(|topic| topic.shards != Shards::default() && topic.partitions.get().to_string() == count)
    }
}
