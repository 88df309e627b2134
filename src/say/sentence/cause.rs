//! What is different about the two topics, rule by rule.

use super::super::{Voice, names, text::Text};
use crate::{
    partitioner::{Rule, catalog::resolve},
    report::TopicSettings,
};

impl Voice<'_> {
    /// The client that writes a topic, and its partitioner where that had to be chosen.
    pub(super) fn client(&self, topic: &TopicSettings) -> alloc::string::String {
        names::title(&topic.client, &self.words)
    }

    /// Which rules are broken, and how; the counts say for themselves that they differ.
    pub(super) fn cause(&self) -> Text {
        Text::join(self.broken().into_iter().map(|rule| match rule {
            "key" => self.other_bytes(),
            "partitioner" => self.other_hash(),
            _ => Text::default(),
        }))
    }

    /// Why a record and its partner have keys of different bytes.
    pub(super) fn other_bytes(&self) -> Text {
        let [(_, a, _), (_, b, _)] = self.topics();
        let (id, of_a, of_b) = if a.key != b.key {
            ("because.column", a.key.join(" + "), b.key.join(" + "))
        } else if names::format(a, &self.words) == names::format(b, &self.words) {
            return self.say("because.salt", &[]);
        } else if self.report.verdict.same_bytes {
            return self.say("caveat.sameBytes", &[]);
        } else {
            ("because.bytes", names::format(a, &self.words), names::format(b, &self.words))
        };
        let [topic_a, topic_b] = [a, b].map(|topic| self.name(topic));
        let values = [("a", of_a.into()), ("b", of_b.into()), ("topicA", topic_a.into()), ("topicB", topic_b.into())];
        self.say(id, &values)
    }

    /// Whether the topics are Kinesis streams with as many shards, whose ranges are not the same.
    pub(in crate::say) fn has_other_ranges(&self) -> bool {
        let [(_, a, _), (_, b, _)] = self.topics();
        let [rule_a, rule_b] = [a, b].map(|topic| resolve(&topic.client).map(|row| row.rule));
        rule_a == rule_b && a.partitions == b.partitions && a.shards != b.shards
    }

    /// Why the same bytes become different numbers.
    pub(super) fn other_hash(&self) -> Text {
        let [(_, a, _), (_, b, _)] = self.topics();
        let [client_a, client_b] = [a, b].map(|topic| self.client(topic));
        let rules = [a, b].map(|topic| resolve(&topic.client).map(|row| row.rule));
        let [hash_a, hash_b] = [a, b].map(|topic| names::hash(&topic.client, &self.words));
        let id = match rules {
            _ if self.report.settings.join == "foreign-key" => "why.foreignHash",
            _ if self.has_other_ranges() => "because.ranges",
            [Some(Rule::Hash(one, _)), Some(Rule::Hash(other, _))] if one == other => "because.sign",
            [Some(Rule::Hash(..)), Some(Rule::Hash(..))] => "because.hash",
            [Some(Rule::Hash(..)), _] => return self.say("say.undecided.rest", &[("client", client_b.into())]),
            _ => return self.say("say.undecided.rest", &[("client", client_a.into())]),
        };
        let values =
            [("a", client_a.into()), ("b", client_b.into()), ("hashA", hash_a.into()), ("hashB", hash_b.into())];
        self.say(id, &values)
    }
}
