//! Words a verified fix: its title, its command, and its preconditions, risks and side effects.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{Text, Voice, names, shorten::cut, words::Value};
use crate::{
    order::ascending,
    partitioner::catalog::is_kafka,
    report::{
        Fix, TopicSettings,
        fix::{Outcome, group},
        panel,
    },
    scenario::TopicId,
};

/// A localized [`Fix`], such as increasing a partition count, or a step that collects more input: its title, command and risks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidFix {
    /// An id such as `more-partitions-a`, for [`Voice::risks`], [`Voice::preview`] and [`Voice::markdown`]. It is unique among the offered
    /// fixes, and stable while settings change.
    pub id: String,
    /// A short imperative title, such as "Increase market-updates to 8 partitions".
    pub title: String,
    /// The command or configuration to copy, or a sentence of instructions if there is none.
    pub command: String,
    /// Whether `command` is code to copy rather than a sentence.
    pub is_line: bool,
    /// The fix's preconditions, risks and side effects, and the checks that it leaves failing, as one paragraph; may be empty. For a fix of
    /// the load it also states the benefit.
    #[doc(alias = "risks", alias = "caveats")]
    pub not: String,
    /// The preconditions, risks and side effects in `not`, one by one and the main risk first. It is not serialized.
    #[serde(skip)]
    pub risks: Vec<String>,
    /// The [link fields](crate::scenario::link) that apply the fix to the scenario, as `[field, value]` with unencoded values. Empty if the
    /// fix changes no setting, or if its effect cannot be computed because the keys are unknown.
    #[doc(alias = "edits")]
    pub set: Vec<[String; 2]>,
    /// Display order: lower is safer. See [`SaidVerdict::ranked`](super::SaidVerdict::ranked).
    pub rank: u32,
}

impl SaidFix {
    /// A command that changes no setting, such as one that collects more input.
    pub(super) fn step(id: String, title: String, command: String, not: String) -> Self {
        let risks = Vec::from_iter((!not.is_empty()).then(|| not.clone()));
        Self { id, title, command, is_line: true, not, risks, set: Vec::new(), rank: 0 }
    }
}

/// The ids of the caveats that come before all others, worst first: what cannot be undone, what loses data, and what breaks ordering.
const MAIN_RISKS: [&str; 14] = [
    "irreversible",
    "renamed-keys",
    "bullmq",
    "script",
    "offset-reset",
    "empty-topic",
    "old-records",
    "moved-keys",
    "salt-order",
    "key-order",
    "not-atomic",
    "internal-topic",
    "streams-state",
    "full-restart",
];

/// How many of the topics that a fix breaks are named.
const NAMED: usize = 3;

/// The value that a fix gives to a field of its own topic.
fn edit<'a>(fix: &'a Fix, field: &str) -> &'a str {
    fix.value(&format!("{}.{field}", fix.side)).unwrap_or_default()
}

impl Voice<'_> {
    pub(super) fn offered_fixes(&self) -> Vec<SaidFix> {
        panel::offered(self.report).into_iter().map(|fix| self.fix(fix)).collect()
    }

    /// A fix's preconditions, risks and side effects, each with its id.
    fn caveats(&self, fix: &Fix) -> Vec<(&'static str, Text)> {
        let values = self.fix_values(fix);
        let say = |group: &str, id: &str| self.say(&format!("fix.{group}{id}"), &values);
        let mut notes = Vec::new();
        notes.extend(fix.requires.iter().map(|id| (*id, say("requires.", id))));
        notes.extend(fix.risks.iter().map(|id| (*id, say("risk.", id))));
        for id in &fix.worsens {
            let message = format!("fix.worse.{}", if id.starts_with("load") { "load" } else { id });
            notes.push((*id, self.effect(fix, &message, id)));
        }
        notes.extend((!fix.breaks.is_empty()).then(|| ("breaks", say("", "breaks"))));
        notes.extend((!fix.leaves.is_empty() && fix.light != "load").then(|| ("leaves", say("", "leaves"))));
        notes.retain(|(_, text)| !text.is_empty());
        notes
    }

    pub(super) fn fix(&self, fix: &Fix) -> SaidFix {
        let (values, kind, command) = (self.fix_values(fix), self.fix_kind(fix), fix.lines(&self.report.settings));
        let say = |group: &str, id: &str| self.say(&format!("fix.{group}{id}"), &values);
        let how = match (fix.partitions, &fix.client) {
            (Some(_), _) => "count",
            (_, Some(_)) => "client",
            _ => kind,
        };
        let metric = TopicId::named(fix.side).select("load-a", "load-b");
        let benefit = (fix.light == "load").then(|| self.effect(fix, "fix.load", metric));
        let caveats = self.caveats(fix);
        let severity = |id| MAIN_RISKS.iter().take_while(|main| **main != id).count() as u64;
        let order = ascending(caveats.iter().map(|(id, _)| severity(*id)));
        SaidFix {
            risks: order.into_iter().filter_map(|index| Some(caveats.get(index as usize)?.1.plain())).collect(),
            id: self.fix_id(fix),
            title: say("", kind).plain(),
            is_line: command.is_some(),
            command: command.unwrap_or_else(|| say("how.", how).plain()),
            not: Text::join(benefit.into_iter().chain(caveats.into_iter().map(|(_, text)| text))).plain(),
            set: fix.edits.clone(),
            rank: fix.rank,
        }
    }

    fn fix_topic(&self, id: TopicId) -> &TopicSettings {
        id.select(&self.report.settings.a, &self.report.settings.b)
    }

    /// The id, name, client and partition count of every topic.
    fn all_settings(&self) -> impl Iterator<Item = (&str, &String, &String, u32)> {
        let pair = self.shown_topics().map(|(id, topic, _)| (id, &topic.name, &topic.client, topic.partitions));
        let rows = self.report.topics.iter().map(|topic| (topic.id, &topic.name, &topic.client, topic.partitions));
        pair.filter(|_| self.report.topics.is_empty()).chain(rows)
    }

    /// The client and current partition count of the topics that a fix resizes.
    fn resized(&self, fix: &Fix) -> Vec<(&String, u32)> {
        let resized = self.all_settings().filter(|(id, ..)| fix.value(id).is_some());
        resized.map(|(.., client, count)| (client, count)).collect()
    }

    /// The id of the title's message.
    fn fix_kind(&self, fix: &Fix) -> &'static str {
        let grows = |&(_, count): &(_, u32)| Some(count) < fix.partitions;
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

    /// The placeholders of a fix's messages.
    fn fix_values(&self, fix: &Fix) -> Vec<(&'static str, Value)> {
        let id = TopicId::named(fix.side);
        let (topic, other, resized) = (self.fix_topic(id), self.fix_topic(id.other()), self.resized(fix));
        let not_kafka = resized.iter().map(|(client, _)| *client).find(|client| !is_kafka(client));
        let client = fix.client.as_ref().or(fix.library.as_ref()).or(not_kafka).unwrap_or(&topic.client);
        let row = names::row_of(client);
        let or = |text: String, fallback: String| if text.is_empty() { fallback } else { text };
        let assignor = group::settings(fix, self.report.settings.assignor).map(|(new, _)| new.name);
        let left: Vec<_> = fix.leaves.iter().map(|id| self.words.text(&format!("rule.{id}"))).collect();
        let mut broken: Vec<_> = fix.breaks.iter().take(NAMED).cloned().collect();
        broken.extend((fix.breaks.len() > NAMED).then(|| format!("+{}", fix.breaks.len() - NAMED)));
        let rows = self.report.topics.iter().filter(|topic| fix.value(topic.id).is_some());
        let changed = match resized.len() {
            0 | 1 => self.name(topic),
            2 if fix.value("a").and(fix.value("b")).is_some() => self.words.text("fix.bothTopics"),
            _ => self.topic_names(&rows.collect::<Vec<_>>()),
        };
        let largest = self.all_settings().find(|(.., count)| Some(*count) == fix.partitions);
        let largest = largest.filter(|_| fix.requires.contains(&"joined-count"));
        let texts = [
            ("topic", changed),
            ("other", cut(largest.map_or(&other.name, |(_, name, ..)| name), self.most_of_a_name)),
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
