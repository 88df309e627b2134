//! The answer of each panel in words: its outcome first, then why.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{
    Voice,
    text::{Piece, Text},
    words::Value,
};
use crate::{
    partitioner::{Rule, catalog::resolve},
    report::{
        KeyRow, NoKey, Report, TopicSettings, TraceReport, TraceSide,
        answer::{self, is_computed},
    },
    scenario::Panel,
};

mod cause;
mod consumers;
mod literal;
mod load;
mod producer;
mod redis;
mod topics;

/// What stands above a picture.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Sentence {
    /// The counts that it is about, where they can be set; empty where they stand in the sentence itself.
    pub counts: Text,
    /// The outcome.
    pub lead: Text,
    /// Why, and what else there is to know; may be empty. Of a key that is pinned, what becomes of it.
    pub rest: Text,
}

impl Sentence {
    pub(super) fn new(lead: Text, rest: Text) -> Self {
        Self { counts: Text::default(), lead, rest }
    }

    /// Outcome and reason as one string, without the counts.
    pub fn plain(&self) -> String {
        Text::join([self.lead.clone(), self.rest.clone()]).plain()
    }
}

impl Voice<'_> {
    /// The sentence of the open panel.
    pub fn sentence(&self) -> Sentence {
        self.headline(self.report.panel())
    }

    /// The sentence that another panel has for the same report, by its id.
    pub fn sentence_of(&self, panel: &str) -> Sentence {
        self.headline(Panel::from_id(panel).unwrap_or_default())
    }

    pub(super) fn headline(&self, panel: Panel) -> Sentence {
        if let Some(observations) = self.observations() {
            return observations.sentence(panel);
        }
        let pin = self.report.settings.pin;
        let pinned = pin.and_then(|id| self.report.shown().keys.rows.iter().find(|row| row.id == id));
        let (sentence, of_key) = match panel {
            Panel::Alignment if self.report.is_single() => {
                (Sentence::new(self.say("single.alignment", &[]), self.say("single.alignment.rest", &[])), None)
            }
            Panel::Alignment => (self.all_topics(self.alignment()), pinned.map(|row| self.pinned(row))),
            Panel::Load => (self.sample_load().unwrap_or_else(|| self.load()), pinned.map(|row| self.pinned(row))),
            Panel::Consumers => (
                self.all_assignments(answer::of(self.report, panel).id, self.consumers()),
                pinned.map(|row| self.pinned_for_members(row)),
            ),
            Panel::Change => (self.change(), None),
            Panel::Plan | Panel::Lag => (self.plan().map_or_else(|| self.nothing(), |plan| plan.sentence()), None),
            Panel::Producer => (self.producer(), None),
            // It is about one key anyway.
            Panel::Trace if self.report.verdict.id == "topics-differ" => (self.all_topics(self.trace()), None),
            Panel::Trace => (self.trace(), None),
            Panel::Redis => (self.redis(), pinned.and_then(|row| self.pinned_in_redis(row))),
            Panel::Mapping => (self.all_topics(self.mapping()), pinned.map(|row| self.pinned(row))),
        };
        Sentence { counts: self.counts(panel), rest: of_key.unwrap_or(sentence.rest), ..sentence }
    }

    /// What the sentence is about, in numbers that can be set.
    fn counts(&self, panel: Panel) -> Text {
        let Report { settings, consumers, .. } = self.report;
        let count = |field, value| Value::from(Piece::Count { count: field, text: self.words.count(value) });
        let (a, b) = (settings.a.partitions, settings.b.partitions);
        match panel {
            Panel::Change | Panel::Producer | Panel::Plan | Panel::Lag => Text::default(),
            Panel::Consumers => {
                // After joins and leaves it is no setting any more.
                let members = consumers.members;
                let members_text = if settings.steps.is_empty() { count("members", members) } else { members.into() };
                let values = [
                    ("members", members_text),
                    ("topic", self.name(&settings.a).into()),
                    ("topics", settings.topics.into()),
                    ("n", consumers.partitions.into()),
                    ("partitions", self.say_of("say.partitions", &[("n", count("a", a))], a).into()),
                    ("a", count("a", a)),
                    ("b", count("b", b)),
                ];
                self.say_of("say.counts.consumers", &values, members)
            }
            // Those of a pasted cluster are no setting.
            Panel::Redis if !settings.layout.is_empty() => Text::default(),
            Panel::Redis => {
                let masters = settings.masters.into();
                self.say_of("say.counts.redis", &[("masters", count("masters", masters))], masters)
            }

            // The overview of the topics has them.
            _ if settings.topics > 2 => Text::default(),
            Panel::Mapping | Panel::Alignment | Panel::Load | Panel::Trace => {
                let [topic_a, topic_b] = self.topics().map(|(_, topic, _)| self.name(topic).into());
                self.say_of(
                    "say.counts",
                    &[("topicA", topic_a), ("topicB", topic_b), ("a", count("a", a)), ("b", count("b", b))],
                    a,
                )
            }
        }
    }

    fn nothing(&self) -> Sentence {
        let keys = &self.report.keys;
        if keys.counted {
            return Sentence::new(self.say("say.needsKeys", &[]), self.say("say.needsKeys.rest", &[]));
        }
        let others = keys.no_key_weight > 0.0 || keys.left_out > 0;
        let rest = if others { Text::default() } else { self.say("say.noKeys.rest", &[]) };
        Sentence::new(self.say("say.noKeys", &[]), self.with_others(rest))
    }

    /// No key has a partition in both topics.
    fn undecided(&self) -> Sentence {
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
    fn without_key(&self) -> Text {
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
    fn with_others(&self, rest: Text) -> Text {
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
    fn places(&self, key: Text, a: (Option<u32>, &str), b: (Option<u32>, &str)) -> Text {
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
    fn pinned(&self, pin: &KeyRow) -> Text {
        let key = self.words.spoken(pin.key.as_deref());
        if pin.key.is_none() && pin.key_b.is_none() {
            return self.with_others(self.say("say.key.no", &[]));
        }
        if (if pin.a.is_none() { pin.way_a } else { pin.way_b }) == "left-out" {
            return self.say("say.pin.leftOut", &[("key", key.into())]);
        }
        self.places(key, (pin.a, pin.way_a), (pin.b, pin.way_b))
    }

    /// How many keys line up, and whether that is worth anything.
    fn lined_up(&self) -> Text {
        let Report { alignment, verdict, .. } = self.report;
        let (keys, together) = (alignment.keys, alignment.keys_together);
        match verdict.id {
            "not-needed" if !self.is_joined() => self.say("say.notJoined", &[]),
            "not-needed" => self.say("say.notNeeded", &[]),
            _ if self.report.keys.counted => self.records("say.records", alignment.share_weight),
            "aligned-by-luck" => self.some("say.byLuck", keys),
            "parted-consumers" if together == keys => self.some("say.split", keys),
            _ if together == keys => self.some("say.all", keys),
            _ if together == 0 => self.some("say.none", keys),
            _ => self.say_of("say.only", &[("n", together.into()), ("m", keys.into())], together),
        }
    }

    /// How many records do something, where it is they that are known and no keys: all, none or a share.
    fn records(&self, id: &str, share: Option<f64>) -> Text {
        let how_many = match share {
            Some(1.0) => "all",
            Some(share) if share > 0.0 => "some",
            _ => "none",
        };
        self.say(&format!("{id}.{how_many}"), &[("share", self.share(share))])
    }

    fn mapping(&self) -> Sentence {
        let Report { alignment, mapping, verdict, .. } = self.report;
        if alignment.keys == 0 {
            return if alignment.undecided > 0 { self.undecided() } else { self.nothing() };
        }
        if self.report.is_single() {
            return self.single_topic();
        }
        let form = match mapping.form {
            "widest" => {
                let covers = self.share(Some(mapping.covers));
                let values = [("n", mapping.bands.into()), ("m", mapping.pairs.into()), ("share", covers)];
                self.say("say.mapping.widest", &values)
            }
            "matrix" => self.say("say.mapping.matrix", &[]),
            _ => Text::default(),
        };
        let why = match verdict.id {
            "not-needed" if self.report.keys.counted => self.records("say.records", alignment.share_weight),
            "not-needed" => {
                let together = alignment.keys_together;
                self.say_of("say.only", &[("n", together.into()), ("m", alignment.keys.into())], together)
            }
            "aligned-by-luck" => Text::join([self.cause(), self.say("say.byLuck.rest", &[])]),
            "parted-consumers" => self.split(),
            "aligned" => {
                let id = if self.report.keys.no_key_weight > 0.0 { "say.all.keyed" } else { "say.all.rest" };
                self.join_caveat().unwrap_or_else(|| self.say(id, &[]))
            }
            _ => Text::join([self.cause(), self.missed()]),
        };
        Sentence::new(self.lined_up(), self.with_others(Text::join([why, form])))
    }

    /// How much a join loses that looks for partners in the partition of the same number.
    fn missed(&self) -> Text {
        match self.report.alignment.share_weight {
            Some(share) if share < 1.0 && self.report.settings.join == "keyed" => {
                self.say("say.missed", &[("share", self.share(Some(1.0 - share)))])
            }
            _ => Text::default(),
        }
    }

    fn alignment(&self) -> Sentence {
        let alignment = &self.report.alignment;
        if alignment.keys == 0 {
            return if alignment.undecided > 0 { self.undecided() } else { self.nothing() };
        }
        // Today's count may stand behind the others.
        let last = (1..).zip(&alignment.by_count).filter(|(place, row)| row.count == *place).count() as u32;
        let counts: Vec<_> = alignment.all_line_up.iter().filter(|&&count| count <= last).collect();
        let named = counts.iter().take(6).map(|count| self.words.count(**count)).collect::<Vec<_>>().join(", ");
        let topic = ("topic", Value::from(self.name(&self.report.settings.b)));
        let rest = match counts.len() {
            _ if self.report.keys.counted => self.missed(),
            0 => self.say("say.alignment.no", &[("last", last.into())]),
            1 => self.say("say.alignment.only", &[topic, ("last", last.into()), ("count", named.into())]),
            more => {
                let counts = if more > 6 { named + " …" } else { named };
                self.say("say.alignment.these", &[topic, ("last", last.into()), ("counts", counts.into())])
            }
        };
        let chance = alignment.chance.filter(|chance| *chance < 1.0);
        let chance = chance.map(|chance| self.say("say.alignment.chance", &[("chance", self.share(Some(chance)))]));
        let rest = Text::join([chance.unwrap_or_default(), rest]);
        Sentence::new(self.lined_up(), self.with_others(rest))
    }

    fn change(&self) -> Sentence {
        let Some(change) = self.report.change.as_ref().filter(|change| change.held.keys.distinct > 0) else {
            return self.nothing();
        };
        let Report { alignment, settings, load, .. } = &*change.held;
        if alignment.keys == 0 {
            let Sentence { lead, rest, .. } = self.about(&change.held).undecided();
            let drawn = load.a.random_weight > 0.0;
            return Sentence::new(lead, if drawn { self.say("say.change.drawn", &[]) } else { rest });
        }
        let (from, to) = (settings.a.partitions, settings.b.partitions);
        let count = |field, value| Value::from(Piece::Count { count: field, text: self.words.count(value) });
        let moved = alignment.keys_apart;
        let values = [
            ("n", moved.into()),
            ("m", alignment.keys.into()),
            ("from", self.say_of("say.partitions", &[("n", count(change.of, from))], from).into()),
            ("to", count("change", to)),
        ];
        let id = match moved {
            0 => "say.change.stay",
            _ if moved == alignment.keys => "say.change.all",
            _ => "say.change",
        };
        let lead = self.say_of(id, &values, moved);
        let values = [("from", from.into()), ("to", to.into()), ("chance", self.share(alignment.chance))];
        let average = match () {
            () if alignment.chance.is_none() => "say.change.noChance",
            () if change.keeps_remainders => "say.change.multiple",
            () => "say.change.chance",
        };
        let rest = match () {
            () if from == to => Text::default(),
            () if to < from => self.say("say.change.fewer", &[]),
            () if moved == 0 => self.say(average, &values),
            () => Text::join([self.say("say.change.order", &[]), self.say(average, &values)]),
        };
        Sentence::new(lead, rest)
    }

    fn trace(&self) -> Sentence {
        let Some(trace) = &self.report.trace else { return self.nothing() };
        let key = self.traced(trace);
        let (a, b) = (&trace.a, &trace.b);
        if a.way == "left-out" || b.way == "left-out" {
            return Sentence::new(self.say("say.pin.leftOut", &[("key", key.into())]), Text::default());
        }
        if self.report.alignment.keys == 0 {
            return self.undecided();
        }
        let place = |side: &TraceSide| (side.partition, side.way);
        let lead = self.places(key, place(a), place(b));
        let [count_a, count_b] = self.topics().map(|(_, topic, _)| Value::from(topic.partitions));
        let why = match trace.parts_at.filter(|step| *step != "member") {
            _ if a.hex.is_empty() && b.hex.is_empty() => self.say("parts.ignored", &[]),
            None => self.say("say.trace.same", &[]),
            Some("divisor") if self.has_other_ranges() => self.say("because.ranges", &[]),
            Some("divisor") => self.say("say.trace.divisor", &[("a", count_a), ("b", count_b)]),
            Some("hash" | "sign") => self.other_hash(),
            Some(_) => self.other_bytes(),
        };
        let also = match trace.parts_at {
            None | Some("member") => self.readers(a.member, b.member).unwrap_or_default(),
            Some(_) if a.partition.is_some() && a.partition == b.partition => self.say("say.trace.luck", &[]),
            Some(_) => Text::default(),
        };
        Sentence::new(lead, Text::join([why, also]))
    }

    /// The key that is traced, or both where the topics are keyed in different ways.
    pub(super) fn traced(&self, trace: &TraceReport) -> Text {
        match &trace.key_b {
            None => self.words.spoken(Some(&trace.key)),
            Some(other) => self.two_keys(Some(&trace.key), Some(other)),
        }
    }

    /// Both keys of a row.
    pub(super) fn two_keys(&self, a: Option<&str>, b: Option<&str>) -> Text {
        let mut both = self.words.key(a);
        both.extend(" · ");
        both.extend(self.words.key(b));
        both
    }
}
