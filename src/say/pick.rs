//! What a picture is of, and what its marks mean, in words: for those who hear it, and for captions.

use alloc::{
    borrow::ToOwned,
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{Text, Voice, names, words::NOTHING};
use crate::{
    report::{PartitionRow, Pick, Report, TopicLoad, TopicSettings, redis::MasterRow},
    scenario::TopicId,
};

/// So many ranges of slots are named of a master.
pub(super) const MOST_RANGES: usize = 4;

/// Ascending numbers as ranges that no line breaks in: `0–2, 5`.
pub(super) fn runs(numbers: &[u32]) -> String {
    let runs = numbers.chunk_by(|one, next| one + 1 == *next);
    listed(runs.map(|run| range(run[0], run[run.len() - 1], "\u{2060}–\u{2060}")))
}

/// The first slot ranges of a master.
pub(super) fn slots(master: &MasterRow, most: usize) -> String {
    let named = master.ranges.iter().take(most).map(|&[first, last]| range(first.into(), last.into(), "–"));
    listed(named.chain((master.ranges.len() > most).then(|| "…".to_owned())))
}

pub(super) fn range(first: u32, last: u32, to: &str) -> String {
    if first == last { first.to_string() } else { format!("{first}{to}{last}") }
}

/// A list with commas, or a dash if it is empty.
pub(super) fn listed(parts: impl Iterator<Item = String>) -> String {
    parts.reduce(|list, part| list + ", " + &part).unwrap_or_else(|| NOTHING.to_owned())
}

impl Voice<'_> {
    pub(super) fn topic_subjects(&self) -> String {
        self.shown_topics().map(|(_, topic, _)| self.topic_subject(topic)).collect::<Vec<_>>().join("; ")
    }

    /// A topic with what is set for it.
    pub(super) fn topic_subject(&self, topic: &TopicSettings) -> String {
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

    pub(super) fn mark_of_topics(&self, pick: &Pick) -> Option<Text> {
        let Report { alignment, consumers, keys, redis, settings, .. } = self.report;
        let [topic_a, topic_b] =
            [("topicA", &settings.a), ("topicB", &settings.b)].map(|(id, topic)| (id, self.name(topic).into()));
        Some(match *pick {
            Pick::Key { id } => {
                let row = keys.rows.iter().find(|row| row.id == id)?;
                let answer = match row.lines_up {
                    None => "keys.neither",
                    Some(true) => "keys.linesUp",
                    Some(false) => "keys.doesNot",
                };
                let values = [
                    ("key", self.keys(row.key.as_deref(), row.key_b.as_deref()).into()),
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
                let partitions = self.say_of("say.partitions", &[("n", row.partitions.into())], row.partitions);
                let values = [
                    ("n", member.to_string().into()),
                    ("a", runs(&row.a).into()),
                    ("b", runs(&row.b).into()),
                    ("partitions", partitions.into()),
                    ("share", self.share(row.share)),
                    topic_a,
                    topic_b,
                ];
                self.say("pick.member", &values)
            }
            Pick::Master { master } => {
                let row = redis.masters.iter().find(|row| row.master == master)?;
                let values = [
                    ("master", master.to_string().into()),
                    ("slots", slots(row, MOST_RANGES).into()),
                    ("n", row.keys.into()),
                ];
                self.say_of("pick.master", &values, row.keys)
            }
        })
    }

    /// A partition with its load; of a group of partitions its ends.
    fn mark_of_partition(&self, topic: &str, partition: u32, last: u32) -> Text {
        let (_, topic, load) = self.topics()[TopicId::named(topic).index()];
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
        self.say_of(id, &values, row.keys)
    }
}

/// The row of a partition; none of a group, nor where the partition is not listed.
pub(super) fn row_of_partition(load: &TopicLoad, partition: u32, last: u32) -> Option<&PartitionRow> {
    load.rows.iter().find(|row| row.partition == partition && partition == last)
}
