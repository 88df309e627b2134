//! Load: whether a partition is hot, and why.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{LegendEntry, Note, Panel, PanelText, Report, SaidMeasure, Sentence, Text, Voice};
use crate::{
    partitioner::{Handling, PartitionCount, Placement, Reduction, Rule, catalog::resolve, key_groups},
    report::{TopicLoad, TopicSettings, is_computed, panel},
    say::{Block, ShareBar, names, table::or_nothing},
    scenario::TopicId,
};

mod tables;

pub(super) const TEXT: PanelText = PanelText {
    headline: |voice| voice.about_pair(voice.sample_load().unwrap_or_else(|| voice.load())),
    advice,
    charts: |voice| voice.charts(&["load"]),
    tables: |_| &["load"],
    legend,
    measures,
    notes,
    builders: &[("load", tables::load), ("load-choices", tables::choices)],
    ..super::DEFAULT
};

fn advice(voice: &Voice) -> Option<String> {
    let Report { answer, keys, load, .. } = voice.report;
    let hotter = TopicId::named(load.hotter?).select(&load.a, &load.b);
    let id = match () {
        () if keys.counted => "fix.needsKeys",
        // With much data, the choices are computed later.
        () if load.choices.is_empty() => return None,
        () if hotter.no_key.partition == hotter.busiest => "fix.load.null",
        () => "fix.load.none",
    };
    answer.is_problem().then(|| voice.words.text(id))
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let has_drawn = voice.topics().iter().any(|(.., load)| load.random_weight > 0.0);
    let has_hot_key = voice.topics().iter().any(|(.., load)| load.has_hot_key());
    let is_salted = voice.topics().iter().any(|(_, topic, _)| topic.salt > 0);
    vec![
        voice.entry("hot", "legend.hot").filter(|_| has_hot_key),
        voice.entry("other", "legend.salted").filter(|_| is_salted),
        voice.entry("fair", "legend.fair"),
        voice.entry("rest", "legend.rest"),
        voice.entry("tick", "legend.expected").filter(|_| !voice.report.settings.workload.is_empty()),
        voice.entry("drawn", "legend.drawn").filter(|_| has_drawn),
    ]
}

fn measures(voice: &Voice) -> Vec<SaidMeasure> {
    let values =
        |value: OfLoad| voice.shown_topics().map(|(_, topic, load)| value(voice, load, topic.partitions)).collect();
    LOAD.map(|(id, value)| voice.measure("load", id, values(value))).into()
}

fn notes(voice: &Voice) -> Vec<Note> {
    let Report { settings, keys, .. } = voice.report;
    let shown = if keys.by_row { 2 } else { 1 };
    let heaviest = voice.topics().into_iter().take(shown).filter(|(.., load)| !load.heaviest.is_empty());
    let mut notes: Vec<_> = heaviest
        .map(|(id, topic, load)| {
            let title = if load.no_key.weight > 0.0 { "heaviest.keyed" } else { "heaviest.title" };
            let of = if keys.by_row { format!(": {}", voice.name(topic)) } else { String::new() };
            let id = TopicId::named(id).select("heaviest-a", "heaviest-b");
            Note { id, title: voice.words.text(title) + &of, body: vec![voice.heaviest(load)] }
        })
        .collect();
    notes.push(voice.note("hot", [voice.say("hot.text", &[]), voice.say("hot.chance", &[])]));
    notes.extend(burst(voice));
    if !settings.workload.is_empty() {
        let values = [("n", settings.events.into()), ("seed", settings.seed.to_string().into())];
        notes.push(voice.note("drawn", [voice.say("drawn.text", &values)]));
    }
    notes
}

impl Voice<'_> {
    /// The warning for Java's `RoundRobinPartitioner` on an even partition count.
    ///
    /// Source: `apache/kafka`, pull requests 11326 (the cause, in 2.4) and 17620 (the fix, backported to 3.9).
    fn round_robin_caveat(&self, topic: &TopicSettings) -> Option<Text> {
        let is_affected = topic.client == "java-round-robin" && topic.partitions.is_multiple_of(2);
        is_affected.then(|| self.say("caveat.roundRobin", &[("topic", self.name(topic).into())]))
    }

    /// The heaviest keys of a topic; of drawn ones also how many were to be expected.
    fn heaviest(&self, load: &TopicLoad) -> Block {
        let bars = load.heaviest.iter().map(|key| {
            let expected = key.expected.map_or_else(Text::default, |expected| {
                let values = [("n", self.words.weight(key.weight).into()), ("m", self.words.average(expected).into())];
                self.say("drawn.of", &values)
            });
            ShareBar {
                label: Text::join([Text::key(&key.key), expected]),
                share: key.share.unwrap_or(0.0),
                text: self.words.share(key.share),
                lines_up: false,
            }
        });
        Block::Bars { bars: bars.collect() }
    }

    fn load(&self) -> Sentence {
        if self.report.keys.distinct == 0 {
            return self.nothing();
        }
        let topics = self.topics();
        let hotter = topics.iter().find(|(id, ..)| self.report.load.hotter == Some(*id));
        let Some((_, topic, load)) = hotter else {
            if let Some(caveat) = topics.iter().find_map(|(_, topic, _)| self.round_robin_caveat(topic)) {
                return Sentence::new(self.say("caveat.roundRobin.lead", &[]), self.with_others(caveat));
            }
            if topics.iter().any(|(.., load)| load.random_weight > 0.0) {
                let rest = self.say("say.load.drawn.rest", &[]);
                return Sentence::new(self.say("say.load.drawn", &[]), self.with_others(rest));
            }
            if topics.iter().any(|(_, topic, _)| !is_computed(&topic.client)) {
                return self.undecided();
            }
            return Sentence::new(self.say("say.load.nothing", &[]), self.say("say.load.nothing.rest", &[]));
        };
        if let id @ ("small-sample" | "one-partition-sample") = panel::answer(self.report, Panel::Load).id {
            let values = [
                ("n", load.keys.into()),
                ("partition", or_nothing(load.busiest).into()),
                ("share", self.share(load.busiest_share)),
                ("key", self.words.spoken(load.busiest_key.as_deref()).into()),
                ("keyShare", self.share(load.busiest_key_share)),
            ];
            let rest = self.with_others(self.say(&format!("say.load.{id}.rest"), &values));
            return Sentence::new(self.say(&format!("say.load.{id}"), &values), rest);
        }
        let (id, share) = match load.verdict {
            _ if topic.partitions == 1 => ("say.load.onlyPartition", load.busiest_share),
            Some("even") => ("say.load.isEven", load.busiest_share),
            Some("hot-key") => ("say.load.hotKey", load.busiest_key_share),
            _ => ("say.load.uneven", load.busiest_share),
        };
        // Beside records that go anywhere, a share is one of those that have a key.
        let id = if load.random_weight > 0.0 { format!("{id}.keyed") } else { id.to_string() };
        let values = [
            ("n", load.busiest.map(|partition| partition.to_string()).unwrap_or_default().into()),
            ("key", self.words.spoken(load.busiest_key.as_deref()).into()),
            ("share", self.share(share)),
        ];
        let why =
            if load.no_key.partition == load.busiest { self.no_key_there(load) } else { self.because(topic, load) };
        let drawn = self.shown_topics().filter(|(.., load)| load.keys == 0 && load.random_weight > 0.0);
        let drawn = drawn.map(|(_, topic, _)| {
            self.round_robin_caveat(topic)
                .unwrap_or_else(|| self.say("say.load.drawnIn", &[("topic", self.name(topic).into())]))
        });
        Sentence::new(self.say(&id, &values), self.with_others(Text::join([why].into_iter().chain(drawn))))
    }

    /// The caption above the chart of the [open panel](crate::scenario::Panel), which is normally the panel's headline.
    ///
    /// In the Load panel it gives the busiest partition's share of `topic` (`a` or `b`), and is empty if no load has a fixed partition.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, link}};
    ///
    /// let (scenario, issues) = link::read("v1:panel=load", None);
    /// let caption = Voice::new(&report(&scenario, issues), &Words::of(Lang::En)).caption("b");
    /// assert!(caption.plain().starts_with("The busiest partition has 33"));
    /// ```
    pub fn caption(&self, topic: &str) -> Text {
        let load = TopicId::named(topic).select(&self.report.load.a, &self.report.load.b);
        match load.busiest_share {
            _ if self.report.panel() != Panel::Load || self.is_incomplete() => self.sentence().lead,
            None => Text::default(),
            share => self.say("say.load.busiest", &[("share", self.share(share))]),
        }
    }

    /// What the records without a key add to the busiest partition.
    fn no_key_there(&self, load: &TopicLoad) -> Text {
        let Some(row) = load.rows.iter().find(|row| Some(row.partition) == load.busiest) else {
            return Text::default();
        };
        let [n, m] = [load.no_key.weight, row.weight].map(|weight| self.words.weight(weight));
        self.say("say.load.noKey", &[("n", n.into()), ("m", m.into())])
    }

    /// Why the load is as it is, with the number that decides it.
    fn because(&self, topic: &TopicSettings, load: &TopicLoad) -> Text {
        let values = [
            ("topic", self.name(topic).into()),
            ("partition", load.busiest.map(|partition| partition.to_string()).unwrap_or_default().into()),
            ("ratio", self.words.ratio(load.max_over_mean).into()),
            ("key", self.words.spoken(load.busiest_key.as_deref()).into()),
            ("share", self.share(load.busiest_key_share)),
            ("n", load.keys.into()),
        ];
        if load.verdict == Some("hot-key")
            && self.words.share(load.busiest_share) != self.words.share(load.busiest_key_share)
        {
            return self.say("caveat.hotKey", &[&values[..], &[("busiest", self.share(load.busiest_share))]].concat());
        }
        let groups = groups(topic);
        // Some subtasks have a group more than others, whatever the keys are.
        if load.verdict == Some("hot-partition") && !groups.is_multiple_of(topic.partitions) {
            let [groups, more, n] = [groups, groups % topic.partitions, topic.partitions].map(Into::into);
            let ratio = self.words.ratio(load.max_over_mean).into();
            return self.say("say.load.keyGroups", &[("ratio", ratio), ("groups", groups), ("n", n), ("m", more)]);
        }
        if load.verdict == Some("hot-partition") && !topic.shards.is_empty() {
            return self.say("say.load.ranges", &values);
        }
        if load.verdict == Some("hot-partition") && self.report.keys.counted {
            return self.say("say.load.records", &values);
        }
        let busiest = load.rows.iter().find(|row| Some(row.partition) == load.busiest);
        if let (Some("too-few-keys"), Some(keys @ 2..)) = (load.verdict, busiest.map(|row| row.keys)) {
            return self.say("say.load.meet", &[&values[..], &[("m", keys.into())]].concat());
        }
        self.say_of(&format!("say.load.{}", load.verdict.unwrap_or_default()), &values, load.keys)
    }
}

/// The key groups of a Flink job whose keys are followed to their subtasks; 0 of all else.
fn groups(topic: &TopicSettings) -> u32 {
    match (resolve(&topic.client).map(|row| row.rule), PartitionCount::new(topic.partitions)) {
        (Some(Rule::Hash(_, Reduction::KeyGroup)), Some(count)) => key_groups(count),
        _ => 0,
    }
}

/// How records without a key come to partitions in a burst and at a trickle, where the client keeps a choice for a while.
///
/// Source: `apache/kafka` 4.0, `BuiltInPartitioner.java`; `confluentinc/librdkafka` 2.15, `CONFIGURATION.md`; `twmb/franz-go` 1.21, `partitioner.go`.
fn burst(voice: &Voice) -> Option<Note> {
    let about = |(_, topic, load): (_, &TopicSettings, &TopicLoad)| {
        let drawn = [Placement::Sticky, Placement::Random].map(Handling::Placed);
        let is_drawn = load.no_key.weight > 0.0 && drawn.contains(&resolve(&topic.client)?.null_key);
        let id = match names::row_of(&topic.client)?.client {
            "Java" => "burst.java",
            "librdkafka" => "burst.librdkafka",
            "franz-go" => "burst.franz-go",
            _ => return None,
        };
        is_drawn.then(|| voice.say(id, &[("topic", voice.name(topic).into())]))
    };
    let body: Vec<Text> = voice.topics().into_iter().filter_map(about).collect();
    (!body.is_empty()).then(|| voice.note("burst", body))
}

/// A number of a topic that has so many partitions.
type OfLoad = fn(&Voice, &TopicLoad, u32) -> String;

/// The numbers under the chart of the load, by the names of their words.
const LOAD: [(&str, OfLoad); 8] = [
    ("verdict", |voice, load, _| {
        voice.words.text(&load.verdict.map_or_else(|| "load.nothing".to_string(), |id| format!("loadVerdict.{id}")))
    }),
    ("ratio", |voice, load, _| voice.words.ratio(load.max_over_mean)),
    ("busiest", |voice, load, _| {
        let Some(busiest) = load.busiest else { return voice.words.text("load.nothing") };
        let values = [("share", voice.share(load.busiest_share)), ("n", busiest.to_string().into())];
        voice.say("load.busiestValue", &values).plain()
    }),
    ("idle", |voice, load, partitions| {
        voice.say("load.idleValue", &[("n", load.idle.into()), ("m", partitions.into())]).plain()
    }),
    ("keys", |voice, load, _| voice.words.count(load.keys)),
    ("deviation", |voice, load, _| voice.words.share(load.deviation)),
    ("chance", |voice, load, _| voice.words.share(load.deviation_by_chance)),
    ("gini", |voice, load, _| voice.words.ratio(load.gini)),
];
