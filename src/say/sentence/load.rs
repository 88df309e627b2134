//! Whether some partition has more to do than others, and why.

use alloc::{format, string::ToString};

use super::{
    super::{Voice, text::Text},
    Sentence,
};
use crate::{
    partitioner::{PartitionCount, Reduction, Rule, catalog::resolve, key_groups},
    report::{TopicSettings, load::TopicLoad},
    scenario::Panel,
    scenario::TopicId,
};

impl Voice<'_> {
    pub(super) fn load(&self) -> Sentence {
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
            return Sentence::new(self.say("say.load.nothing", &[]), self.say("say.load.nothing.rest", &[]));
        };
        let (id, share) = match load.verdict {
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

    /// What stands over the picture of the open panel: its answer, or in Load that for the topic which is drawn, `a` or `b`.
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
            _ if self.report.panel() != Panel::Load => self.sentence().lead,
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
