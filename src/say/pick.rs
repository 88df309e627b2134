//! What a picture is of, and what its marks mean, in words: for those who hear it, and for captions.

use alloc::{
    borrow::ToOwned,
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{Voice, names, text::Text, words::NOTHING};
use crate::{
    report::{
        AlignmentReport, ChangeReport, KeyRow, PartitionRow, Pick, Report, TopicLoad, TopicSettings, label,
        redis::MasterRow,
    },
    scenario::{PLACEHOLDER, Panel, Redis, TopicId},
};

/// So many ranges of slots are named of a master.
const MOST_RANGES: usize = 4;

/// Numbers in their order, those that follow one another from the first to the last.
fn runs(numbers: &[u32]) -> String {
    let mut runs: Vec<(u32, u32)> = Vec::new();
    for &number in numbers {
        match runs.last_mut() {
            Some((_, last)) if last.checked_add(1) == Some(number) => *last = number,
            _ => runs.push((number, number)),
        }
    }
    // No line ends within a run.
    let runs = runs.into_iter().map(|(first, last)| range(first, last, "\u{2060}–\u{2060}"));
    listed(&runs.collect::<Vec<_>>())
}

/// The slots of a master, a few ranges of them.
fn slots(master: &MasterRow) -> String {
    let named = master.ranges.iter().take(MOST_RANGES).map(|&[first, last]| range(first.into(), last.into(), "–"));
    let more = (master.ranges.len() > MOST_RANGES).then(|| "…".to_owned());
    listed(&named.chain(more).collect::<Vec<_>>())
}

fn range(first: u32, last: u32, to: &str) -> String {
    if first == last { first.to_string() } else { format!("{first}{to}{last}") }
}

fn listed(parts: &[String]) -> String {
    if parts.is_empty() { NOTHING.to_owned() } else { parts.join(", ") }
}

impl Voice<'_> {
    /// What is drawn, for those who do not see it: the sentence says the rest.
    pub fn chart_label(&self, chart: &str) -> String {
        if let Some(observations) = self.observations() {
            return observations.subject();
        }
        let Report { settings, change, .. } = self.report;
        let id = if change.is_some() { format!("chartLabel.change.{chart}") } else { format!("chartLabel.{chart}") };
        let values =
            [("a", self.name(&settings.a).into()), ("b", self.name(&settings.b).into()), ("sentence", "".into())];
        self.say(&id, &values).plain().trim_end().to_owned()
    }

    /// What the numbers are of: the topics with what is set for them, or the patterns of the Redis keys.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let report = report(&Scenario::default(), Vec::new());
    /// let subject = Voice::new(&report, &Words::of(Lang::En)).subject();
    /// assert_eq!(subject, "market-updates, 6 partitions, Java; notifications, 8 partitions, Java");
    /// ```
    pub fn subject(&self) -> String {
        if let Some(observations) = self.observations() {
            return observations.subject();
        }
        let Report { settings, change, .. } = self.report;
        let (a, b) = (&settings.a, &settings.b);
        if self.report.panel() == Panel::Redis {
            if settings.literal_keys {
                return self.some("assumed.masters", self.report.redis.masters.len() as u32).plain();
            }
            let more = settings.more_patterns.split(';').filter(|more| !more.is_empty());
            let patterns = [&*settings.pattern_a, &settings.pattern_b].into_iter().chain(more);
            let filled = patterns.map(|pattern| label(&Redis::fill(pattern, PLACEHOLDER.as_bytes(), settings.tags)));
            return filled.collect::<Vec<_>>().join(", ");
        }
        let topics = self.shown_topics().map(|(_, topic, _)| self.topic(topic)).collect::<Vec<_>>().join("; ");
        match change {
            Some(change) => self.topic(TopicId::named(change.of).select(a, b)),
            None if self.report.panel() == Panel::Consumers => {
                [topics, names::assignor(settings.assignor, &self.words)].join("; ")
            }
            None => topics,
        }
    }

    /// A topic with what is set for it.
    fn topic(&self, topic: &TopicSettings) -> String {
        let Report { settings, .. } = self.report;
        let partitions = self.words.label("topicPartitions").replace("{n}", &self.words.count(topic.partitions));
        let mut parts =
            Vec::from([partitions.replace("{topic}", &self.name(topic)), names::client(&topic.client, &self.words)]);
        if [&settings.a, &settings.b].iter().any(|topic| topic.format != "text") {
            parts.push(names::format(topic, &self.words));
        }
        if settings.columns.len() > 1 {
            parts.push(format!("{} {}", self.words.text("topic.key"), topic.key.join(" + ")));
        }
        parts.join(", ")
    }

    /// What a mark means; empty where the report has nothing of the kind.
    ///
    /// ```
    /// use copartition::{report::{Pick, report}, say::{Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let report = report(&Scenario::default(), Vec::new());
    /// let words = Words::of(Lang::En);
    /// let mark = Voice::new(&report, &words).mark(&Pick::Pair { a: 3, b: 3 });
    /// assert_eq!(mark.plain(), "market-updates 3, notifications 3: 1 key");
    /// ```
    pub fn mark(&self, pick: &Pick) -> Text {
        if let Some(observations) = self.observations() {
            return observations.mark(pick).unwrap_or_default();
        }
        if let (Pick::Count { count }, Some(plan)) = (pick, self.plan()) {
            return plan.mark(*count).unwrap_or_default();
        }
        let mark = match &self.report.change {
            Some(change) => self.mark_of_change(pick, change),
            None => self.mark_of_topics(pick),
        };
        mark.unwrap_or_default()
    }

    fn mark_of_topics(&self, pick: &Pick) -> Option<Text> {
        let Report { alignment, consumers, keys, redis, settings, .. } = self.report;
        let [topic_a, topic_b] =
            [("topicA", &settings.a), ("topicB", &settings.b)].map(|(id, topic)| (id, self.name(topic).into()));
        Some(match *pick {
            Pick::Key { id } if self.report.panel() == Panel::Redis => {
                self.redis_keys(redis.rows.iter().find(|row| row.id == id)?)?
            }
            Pick::Key { id } => {
                let row = keys.rows.iter().find(|row| row.id == id)?;
                let answer = match row.lines_up {
                    None => "keys.neither",
                    Some(true) => "keys.linesUp",
                    Some(false) => "keys.doesNot",
                };
                let values = [
                    ("key", self.key_of(row).into()),
                    ("a", self.at(row.a, row.way_a).into()),
                    ("b", self.at(row.b, row.way_b).into()),
                    ("answer", self.words.text(answer).into()),
                    topic_a,
                    topic_b,
                ];
                self.say("pick.key", &values)
            }
            Pick::Pair { a, b } => {
                let pair = alignment.rows.iter().find(|pair| (pair.a, pair.b) == (a, b));
                let n = pair.map_or(0, |pair| pair.keys);
                let (a, b) = (a.to_string().into(), b.to_string().into());
                let share = self.share(pair.and_then(|pair| pair.share));
                let id = if keys.counted { "pick.records" } else { "pick.pair" };
                self.say_of(id, &[("a", a), ("b", b), ("n", n.into()), ("share", share), topic_a, topic_b], n)
            }
            Pick::Partition { topic, partition, last } => self.mark_of_partition(topic, partition, last),
            Pick::Count { count } => {
                let row = alignment.by_count.iter().find(|row| row.count == count)?;
                let (share, chance) = (self.share(row.share_keys), self.share(row.chance));
                self.say_of("pick.count", &[("count", count.into()), ("share", share), ("chance", chance)], count)
            }
            Pick::Member { member } if self.is_shared() => {
                self.say("pick.anyPartition", &[("n", member.to_string().into())])
            }
            Pick::Member { member } => {
                let row = consumers.rows.iter().find(|row| row.member == member)?;
                let values = [
                    ("n", member.to_string().into()),
                    ("a", runs(&row.a).into()),
                    ("b", runs(&row.b).into()),
                    (
                        "partitions",
                        self.say_of("say.partitions", &[("n", row.partitions.into())], row.partitions).into(),
                    ),
                    ("share", self.share(row.share)),
                    topic_a,
                    topic_b,
                ];
                self.say("pick.member", &values)
            }
            Pick::Master { master } => {
                let row = redis.masters.iter().find(|row| row.master == master)?;
                let values =
                    [("master", master.to_string().into()), ("slots", slots(row).into()), ("n", row.keys.into())];
                self.say_of("pick.master", &values, row.keys)
            }
        })
    }

    /// A partition with its load, and the member that has it where members are shown; of a group of partitions its ends.
    fn mark_of_partition(&self, topic: &str, partition: u32, last: u32) -> Text {
        let Report { consumers, load, settings, .. } = self.report;
        let [owners_a, owners_b] = &consumers.owners;
        let (topic, load, owners) =
            TopicId::named(topic).select((&settings.a, &load.a, owners_a), (&settings.b, &load.b, owners_b));
        let name = self.name(topic);
        let Some(row) = row_of_partition(load, partition, last) else {
            return format!("{name} {}", range(partition, last, "–")).into();
        };
        let values = [
            ("topic", name.into()),
            ("n", partition.to_string().into()),
            ("keys", row.keys.into()),
            ("share", self.share(row.share)),
        ];
        let id = if self.report.keys.counted { "pick.recordsOf" } else { "pick.partition" };
        let said = self.say_of(id, &values, row.keys);
        match owners.get(partition as usize).copied().flatten() {
            Some(owner) if self.report.panel() == Panel::Consumers => {
                self.say("pick.owned", &[("partition", said.into()), ("n", owner.to_string().into())])
            }
            _ => said,
        }
    }

    /// What a mark means where a topic is held against itself with another count.
    fn mark_of_change(&self, pick: &Pick, change: &ChangeReport) -> Option<Text> {
        let Report { alignment, keys, load, .. } = &*change.held;
        Some(match *pick {
            Pick::Key { id } => {
                let row = keys.rows.iter().find(|row| row.id == id)?;
                let (a, b) = (row.a?.to_string(), row.b?.to_string());
                let said = if row.lines_up == Some(true) { "pick.stays" } else { "pick.moves" };
                let key = self.words.key(row.key.as_deref());
                self.say(said, &[("key", key.into()), ("a", a.into()), ("b", b.into())])
            }
            Pick::Pair { a, b } => {
                let n = keys_of_pair(alignment, a, b);
                let values = [("a", a.to_string().into()), ("b", b.to_string().into()), ("n", n.into())];
                self.say_of("pick.flow", &values, n)
            }
            Pick::Partition { topic, partition, last } => {
                let (load, said) = TopicId::named(topic).select((&load.a, "pick.before"), (&load.b, "pick.after"));
                let Some(row) = row_of_partition(load, partition, last) else {
                    return Some(range(partition, last, "–").into());
                };
                let values =
                    [("n", partition.to_string().into()), ("keys", row.keys.into()), ("share", self.share(row.share))];
                self.say_of(said, &values, row.keys)
            }
            Pick::Count { count } => {
                let row = change.curve.iter().find(|row| row.count == count)?;
                let ratio = self.words.ratio(row.max_over_mean).into();
                let values = [("count", count.into()), ("share", self.share(row.moved_keys)), ("ratio", ratio)];
                self.say_of("pick.newCount", &values, count)
            }
            Pick::Member { .. } | Pick::Master { .. } => return None,
        })
    }

    /// The key of a row, or both where the topics are keyed in different ways.
    fn key_of(&self, row: &KeyRow) -> Text {
        match row.key_b.as_deref() {
            None => self.words.key(row.key.as_deref()),
            other => self.two_keys(row.key.as_deref(), other),
        }
    }
}

fn keys_of_pair(alignment: &AlignmentReport, a: u32, b: u32) -> u32 {
    alignment.rows.iter().find(|pair| (pair.a, pair.b) == (a, b)).map_or(0, |pair| pair.keys)
}

/// The row of a partition; none of a group, nor where the partition is not listed.
fn row_of_partition(load: &TopicLoad, partition: u32, last: u32) -> Option<&PartitionRow> {
    load.rows.iter().find(|row| row.partition == partition && partition == last)
}
