//! A headline, and the phrases that the headlines of several panels share.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{Piece, Text, Voice, names, words::Value};
use crate::{
    partitioner::{Rule, catalog::resolve},
    report::{KeyRow, NoKey, Report, Settings, TopicSettings, evidence::Found, is_computed, missing::MEMBERS},
    scenario::{Join, consumers::SHARE_GROUP},
};

/// A headline: the result of a [panel](crate::scenario::Panel) and its explanation. Returned by [`Voice::sentence`].
#[doc(alias = "headline")]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Sentence {
    /// A sentence with the partition counts and other settings that the result depends on, as editable pieces such as [`Piece::Count`];
    /// empty if the headline itself has them, or with more than two topics.
    ///
    /// In the user's [own scenario](Settings::is_own) it has every value that can be [missing](Report::missing), and completes a `lead`
    /// that has no full stop.
    pub counts: Text,
    /// The result, such as "Only 1 of 10 keys has matching partitions."
    pub lead: Text,
    /// The explanation, such as "A join misses 96% of the traffic."; may be empty. If a key is [pinned](Settings::pin) (selected), it
    /// describes that key instead.
    pub rest: Text,
}

impl Sentence {
    pub(super) fn new(lead: Text, rest: Text) -> Self {
        Self { counts: Text::default(), lead, rest }
    }

    /// Whether the headline is an unfinished sentence, which `counts` completes.
    pub(crate) fn runs_on(&self) -> bool {
        !self.lead.plain().ends_with(['.', '?'])
    }

    /// The result and the explanation as one string, without `counts`.
    pub fn plain(&self) -> String {
        Text::join([self.lead.clone(), self.rest.clone()]).plain()
    }
}

impl Voice<'_> {
    pub(super) fn nothing(&self) -> Sentence {
        let keys = &self.report.keys;
        if keys.counted {
            return Sentence::new(self.say("say.needsKeys", &[]), self.say("say.needsKeys.rest", &[]));
        }
        let others = keys.no_key_weight > 0.0 || keys.left_out > 0;
        let rest = if others { Text::default() } else { self.say("say.noKeys.rest", &[]) };
        Sentence::new(self.say("say.noKeys", &[]), self.with_others(rest))
    }

    /// No key has a partition in both topics.
    pub(super) fn undecided(&self) -> Sentence {
        let Report { settings, alignment, .. } = self.report;
        let without: Vec<_> =
            self.shown_topics().filter(|(.., load)| load.keys == 0).map(|(_, topic, _)| topic).collect();
        let topic = match without[..] {
            [topic] => self.name(topic),
            _ => self.words.text("topic.both"),
        };
        let hashes =
            |topic: &&TopicSettings| resolve(&topic.client).is_some_and(|row| matches!(row.rule, Rule::Hash(..)));
        let client = Value::from(self.client(without.last().unwrap_or(&&settings.b)));
        let rest = match alignment.expected.filter(|_| !self.report.is_single()) {
            _ if without.iter().any(|topic| !is_computed(&topic.client)) => self.say("say.undecided.custom", &[]),
            // It hashes keys, but not these: some clients take text only.
            _ if without.iter().any(hashes) => {
                let mut why = self.say("way.not-text.title", &[]);
                why.extend(".");
                why
            }
            None => self.say("say.undecided.rest", &[("client", client)]),
            expected => self.say("say.undecided.expected", &[("client", client), ("share", self.share(expected))]),
        };
        Sentence::new(self.say("say.undecided", &[("topic", topic.into())]), self.with_others(rest))
    }

    /// What becomes of the records without a key, topic by topic where they differ.
    pub(super) fn without_key(&self) -> Text {
        let say = |one: &NoKey| {
            let n = one.partition.map(|partition| partition.to_string()).unwrap_or_default();
            self.say(
                &format!("noKey.{}", one.way),
                &[("weight", self.words.weight(one.weight).into()), ("n", n.into())],
            )
        };
        let topics = self.topics();
        let [(.., a), (.., b)] = topics;
        if a.no_key == b.no_key {
            return if a.no_key.weight > 0.0 { say(&a.no_key) } else { Text::default() };
        }
        let topics = topics.into_iter().filter(|(.., load)| load.no_key.weight > 0.0);
        Text::join(topics.flat_map(|(_, topic, load)| [format!("{}:", self.name(topic)).into(), say(&load.no_key)]))
    }

    /// A sentence's rest, and what becomes of the records that it does not speak of.
    pub(super) fn with_others(&self, rest: Text) -> Text {
        let Report { alignment, keys, .. } = self.report;
        let apart = if alignment.keys > 0 { alignment.undecided } else { 0 };
        let others = [self.some("say.someUndecided", apart), self.some("say.leftOut", keys.left_out)];
        Text::join([rest].into_iter().chain(others).chain([self.without_key()]))
    }

    /// A partition, or what is said of a record without one.
    pub(super) fn at(&self, partition: Option<u32>, way: &str) -> String {
        partition.map_or_else(|| self.way(way), |partition| partition.to_string())
    }

    /// Where a key is in both topics.
    pub(super) fn places(&self, key: Text, a: (Option<u32>, &str), b: (Option<u32>, &str)) -> Text {
        let settings = &self.report.settings;
        let id = match (a.0, b.0) {
            (Some(a), Some(b)) if a == b => "say.key.one",
            (Some(_), Some(_)) => "say.key",
            // In one of them it has no partition of its own.
            _ => "say.key.none",
        };
        let values = [
            ("key", key.into()),
            ("a", self.at(a.0, a.1).into()),
            ("b", self.at(b.0, b.1).into()),
            ("topicA", self.name(&settings.a).into()),
            ("topicB", self.name(&settings.b).into()),
        ];
        self.say(id, &values)
    }

    /// What is said of one key.
    pub(super) fn pinned(&self, pin: &KeyRow) -> Text {
        let key = self.words.spoken(pin.key.as_deref());
        if pin.key.is_none() && pin.key_b.is_none() {
            return self.with_others(self.say("say.key.no", &[]));
        }
        if (if pin.a.is_none() { pin.way_a } else { pin.way_b }) == "left-out" {
            return self.say("say.pin.leftOut", &[("key", key.into())]);
        }
        self.places(key, (pin.a, pin.way_a), (pin.b, pin.way_b))
    }

    /// How many records do something, where it is they that are known and no keys: all, none or a share.
    pub(super) fn records(&self, id: &str, share: Option<f64>) -> Text {
        let how_many = match share {
            Some(1.0) => "all",
            Some(share) if share > 0.0 => "some",
            _ => "none",
        };
        self.say(&format!("{id}.{how_many}"), &[("share", self.share(share))])
    }

    /// A row's key, or both if the topics are keyed in different ways.
    pub(super) fn keys(&self, a: Option<&str>, b: Option<&str>) -> Text {
        let mut text = self.words.key(a);
        if b.is_some() {
            text.extend(" · ");
            text.extend(self.words.key(b));
        }
        text
    }

    /// Whether the members are a share group, of which nobody knows who reads what.
    pub(super) fn is_shared(&self) -> bool {
        self.report.settings.assignor == SHARE_GROUP
    }

    /// Whether it matters who gets both sides of a key.
    pub(super) fn is_joined(&self) -> bool {
        self.report.settings.join != Join::None.id()
    }

    /// Which members read a key, where it has any in both topics.
    pub(super) fn readers(&self, a: Option<u32>, b: Option<u32>) -> Option<Text> {
        let b = if self.report.is_single() { a } else { b };
        let id = if a == b { "say.consumers.pin.on" } else { "say.consumers.pin.off" };
        Some(self.say(id, &[("n", a?.to_string().into()), ("m", b?.to_string().into())]))
    }

    /// The client that writes a topic, and its partitioner where that had to be chosen.
    pub(super) fn client(&self, topic: &TopicSettings) -> alloc::string::String {
        names::title(&topic.client, &self.words)
    }

    /// The topics of which records were seen.
    pub(super) fn seen(&self) -> Vec<(&'static str, &TopicSettings, &Found)> {
        let (settings, evidence) = (&self.report.settings, &self.report.evidence);
        let both = [("a", &settings.a, &evidence.a), ("b", &settings.b, &evidence.b)];
        both.into_iter().filter_map(|(side, topic, found)| Some((side, topic, found.as_ref()?))).collect()
    }

    pub(super) fn plain(&self, id: &str, values: &[(&str, Value)]) -> String {
        self.say(id, values).plain()
    }

    /// A number that the reader can set where it stands.
    pub(super) fn settable(&self, field: &'static str, value: u32) -> Value {
        let text =
            if self.report.is_unset(field) && field != "masters" { String::new() } else { self.words.count(value) };
        Piece::Count { count: field, text }.into()
    }

    /// The group size, which is no setting any more after joins and leaves.
    pub(super) fn members(&self) -> Value {
        let Report { settings, consumers, .. } = self.report;
        let is_setting = settings.steps.is_empty() || self.report.is_unset(MEMBERS);
        if is_setting { self.settable(MEMBERS, consumers.members) } else { consumers.members.into() }
    }

    /// Adds the partition counts to a headline. With more than two topics, their overview has them.
    pub(super) fn with_counts(&self, sentence: Sentence) -> Sentence {
        let Settings { a, b, topics, .. } = &self.report.settings;
        let [topic_a, topic_b] = [("topicA", a), ("topicB", b)].map(|(id, topic)| (id, self.name(topic).into()));
        let values =
            [topic_a, topic_b, ("a", self.settable("a", a.partitions)), ("b", self.settable("b", b.partitions))];
        Sentence {
            counts: if *topics > 2 {
                Text::default()
            } else {
                self.say_of("say.counts", &values, self.plural("a", a.partitions))
            },
            ..sentence
        }
    }

    /// Replaces a headline's reason with what happens to the pinned key, if there is one.
    pub(super) fn with_pin(&self, sentence: Sentence, about: impl FnOnce(&KeyRow) -> Option<Text>) -> Sentence {
        let pinned = self.report.shown().keys.rows.iter().find(|row| Some(row.id) == self.report.settings.pin);
        Sentence { rest: pinned.and_then(about).unwrap_or(sentence.rest), ..sentence }
    }

    /// Both, for a panel about the partitions of the compared pair.
    pub(super) fn about_pair(&self, sentence: Sentence) -> Sentence {
        self.with_counts(self.with_pin(sentence, |row| Some(self.pinned(row))))
    }
}
