//! Words one verified fix: its title, its command, and its preconditions, risks and side effects.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{SaidFix, assignor};
use crate::{
    partitioner::catalog::is_kafka,
    report::{
        Fix, TopicSettings,
        fix::{Outcome, group},
    },
    say::{Voice, names, text::Text, words::Value},
    scenario::TopicId,
};

/// How many of the topics that a fix breaks are named.
const NAMED: usize = 3;

/// The value that a fix gives to a field of its own topic.
fn edit<'a>(fix: &'a Fix, field: &str) -> &'a str {
    fix.value(&format!("{}.{field}", fix.side)).unwrap_or_default()
}

impl Voice<'_> {
    pub(super) fn fix(&self, fix: &Fix) -> SaidFix {
        let values = self.fix_values(fix);
        let say = |group: &str, id: &str| self.say(&format!("fix.{group}{id}"), &values);
        let kind = self.fix_kind(fix);
        let command = self.fix_command(fix).filter(|command| !command.is_empty());
        let mut notes = Vec::new();
        if fix.light == "load" {
            let side = TopicId::named(fix.side);
            notes.push(self.effect(fix, "fix.load", side.select("load-a", "load-b")));
        }
        notes.extend(fix.requires.iter().map(|id| say("requires.", id)));
        notes.extend(fix.risks.iter().map(|id| say("risk.", id)));
        for id in &fix.worsens {
            let message = format!("fix.worse.{}", if id.starts_with("load") { "load" } else { id });
            notes.push(self.effect(fix, &message, id));
        }
        notes.extend((!fix.breaks.is_empty()).then(|| say("", "breaks")));
        notes.extend((!fix.leaves.is_empty() && fix.light != "load").then(|| say("", "leaves")));
        let how = if fix.partitions.is_some() {
            "count"
        } else if fix.client.is_some() {
            "client"
        } else {
            kind
        };
        SaidFix {
            id: self.fix_id(fix),
            title: say("", kind).plain(),
            is_line: command.is_some(),
            command: command.unwrap_or_else(|| say("how.", how).plain()),
            not: Text::join(notes).plain(),
            set: fix.edits.clone(),
            rank: fix.rank,
        }
    }

    fn fix_topic(&self, id: TopicId) -> &TopicSettings {
        id.select(&self.report.settings.a, &self.report.settings.b)
    }

    /// The topics whose partition count a fix changes.
    fn resized(&self, fix: &Fix) -> Vec<&TopicSettings> {
        TopicId::PAIR.into_iter().filter(|id| fix.value(id.id()).is_some()).map(|id| self.fix_topic(id)).collect()
    }

    /// The id of the title's message.
    fn fix_kind(&self, fix: &Fix) -> &'static str {
        let grows = |topic: &&TopicSettings| Some(topic.partitions) < fix.partitions;
        match fix.id {
            "assignor" if self.is_shared() => "group",
            "ascii" => "client",
            "salt" if edit(fix, "salted") == "hot" => "salt.hot",
            "rollout" if self.resized(fix).iter().all(grows) => "more-partitions",
            "rollout" if fix.reversible => "new-topic",
            id => id,
        }
    }

    fn fix_id(&self, fix: &Fix) -> String {
        match fix.id {
            "assignor" if self.is_shared() => "group".into(),
            "assignor" => {
                let is_first = self.report.verdict.fixes.iter().find(|one| one.assignor == fix.assignor) == Some(fix);
                format!("assignor-{}{}", fix.assignor.unwrap_or_default(), if is_first { "" } else { "-b" })
            }
            "key" | "salt" => {
                format!("key-{}-{}-{}", edit(fix, "key").replace('\n', "+"), edit(fix, "salt"), edit(fix, "salted"))
            }
            "rollout" => "raise-both".into(),
            id if fix.side.is_empty() => id.into(),
            id => format!("{id}-{}", fix.side),
        }
    }

    fn fix_command(&self, fix: &Fix) -> Option<String> {
        match (fix.assignor, &fix.client, fix.format) {
            (Some(_), ..) => group::settings(fix, self.report.settings.assignor)
                .map(|(new, old)| assignor::setting(new, old, fix.library.as_deref())),
            (_, Some(client), _) => names::config(client),
            // Programs built on the Java client have their own names for its settings.
            (.., Some(format)) => {
                names::line(format).filter(|_| names::is_java(&self.fix_topic(TopicId::named(fix.side)).client))
            }
            _ => Some(fix.command.clone()),
        }
    }

    /// The placeholders of a fix's messages.
    fn fix_values(&self, fix: &Fix) -> Vec<(&'static str, Value)> {
        let id = TopicId::named(fix.side);
        let (topic, other, resized) = (self.fix_topic(id), self.fix_topic(id.other()), self.resized(fix));
        let not_kafka = resized.iter().map(|topic| &topic.client).find(|client| !is_kafka(client));
        let client = fix.client.as_ref().or(fix.library.as_ref()).or(not_kafka).unwrap_or(&topic.client);
        let row = names::row_of(client);
        let or = |text: String, fallback: String| if text.is_empty() { fallback } else { text };
        let assignor = group::settings(fix, self.report.settings.assignor).map(|(new, _)| new.name);
        let left: Vec<_> = fix.leaves.iter().map(|id| self.words.text(&format!("rule.{id}"))).collect();
        let mut broken: Vec<_> = fix.breaks.iter().take(NAMED).cloned().collect();
        broken.extend((fix.breaks.len() > NAMED).then(|| format!("+{}", fix.breaks.len() - NAMED)));
        let texts = [
            ("topic", if resized.len() > 1 { self.words.text("fix.bothTopics") } else { self.name(topic) }),
            ("other", self.name(other)),
            ("n", fix.partitions.map_or_else(|| edit(fix, "salt").into(), |count| self.words.count(count))),
            ("client", names::client(client, &self.words)),
            ("partitioner", or(names::partitioner(client), names::client(client, &self.words))),
            ("library", row.map_or("", |row| names::maker(row.client)).into()),
            ("version", row.map_or("", |row| row.versions.trim_start_matches(">= ")).into()),
            ("format", names::format(other, &self.words)),
            ("order", if matches!(fix.format, Some("integer" | "long")) { ", big-endian" } else { "" }.into()),
            ("key", or(edit(fix, "key").replace('\n', " + "), self.words.text("choices.plain"))),
            ("name", assignor.unwrap_or_default().to_string()),
            ("left", left.join(", ")),
            ("topics", broken.join(", ")),
        ];
        texts.into_iter().map(|(name, text)| (name, text.into())).collect()
    }

    /// A message with a metric before and after the fix. Without a measurement it promises nothing.
    fn effect(&self, fix: &Fix, message: &str, metric: &str) -> Text {
        let side = if metric == "load-b" { TopicId::B } else { TopicId::A };
        let [before, after] = match (metric, fix.outcome) {
            ("key" | "consumers", _) => return self.say(message, &[]),
            ("master", _) => self.report.redis.busiest_master_by_tags().map(|share| self.share(share)),
            (_, None) => return Text::default(),
            (_, Some(Outcome { before, after })) => [before, after].map(|metrics| match metric {
                "matches" => self.share(metrics.matches.or(Some(0.0))),
                "skipped" => self.share(metrics.skipped.or(Some(0.0))),
                "idle" => metrics.idle.into(),
                "consumer-load" => self.share(metrics.busiest_consumer),
                _ => self.share(metrics.busiest[side.index()]),
            }),
        };
        self.say(message, &[("before", before), ("after", after), ("topic", self.name(self.fix_topic(side)).into())])
    }
}
