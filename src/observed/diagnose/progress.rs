//! How far the group is in each partition, and how much lag is normal between two commits.

use alloc::vec::Vec;

use super::{Caveat, Finding, FindingKind, Value};
use crate::observed::{
    GroupType, Note,
    model::{Observations, ObservedTopic},
    stats::{Stats, at, lower_quartile, sum},
};
use crate::order::OrderBy;

/// Less lag than this is one poll's work, not a backlog.
pub const MIN_BACKLOG: u64 = 100;
/// Snapshots with an unknown interval are assumed to be at least this many seconds apart.
const MIN_INTERVAL: u64 = 10;
/// The seconds that processing a poll and describing the group add to the commit interval.
const SLACK: u64 = 5;
/// The seconds between commits that a healthy consumer may well be set to, whatever the default is.
pub const RARE_COMMITS: u64 = 60;

/// A lag of this multiple of another stands out.
pub const OUTLIER: u64 = 10;

/// A partition whose lag is known.
#[derive(Clone, Copy)]
pub struct Position<'a> {
    pub topic: &'a ObservedTopic,
    pub partition: usize,
    /// `None` if unknown.
    pub consumer: Option<u64>,
    pub lag: u64,
    /// `None` without an earlier snapshot of lag and end offset.
    pub change: Option<Change>,
    /// The seconds between commits: as watched, or else the default.
    pub commit_interval: u64,
}

#[derive(Clone, Copy, Default)]
pub struct Change {
    pub lag_before: u64,
    /// The records written between the snapshots.
    pub traffic: u64,
}

impl Position<'_> {
    /// Whether the committed offset changed between the snapshots.
    pub fn has_moved(&self) -> Option<bool> {
        self.change.map(|change| change.lag_before + change.traffic != self.lag)
    }

    /// Whether the committed offset is at the first record of an open transaction; `None` if the last stable offset is unknown.
    pub fn is_at_transaction(&self) -> Option<bool> {
        let (stable, end) = (at(&self.topic.stable, self.partition)?, at(&self.topic.records, self.partition)?);
        // A manual commit stays before the marker of the previous transaction.
        Some(stable < end && matches!(stable.checked_sub(end.saturating_sub(self.lag)), Some(0 | 1)))
    }
}

pub struct Progress<'a> {
    pub positions: Vec<Position<'a>>,
    /// The partitions that wait for an open transaction. They are not in `positions`, since their lag says nothing about a consumer.
    pub blocked: Vec<Position<'a>>,
    /// Whether `inspect` watched the commits, so that their intervals are not just defaults.
    pub is_watched: bool,
    /// In seconds.
    pub interval: Option<u64>,
    pub commit_interval: u64,
}

impl<'a> Progress<'a> {
    /// Partitions without a consumer are skipped, unless their offsets move: then a client uses `assign()`.
    pub fn of(observations: &'a Observations) -> Self {
        let group = observations.group.as_ref();
        let has_no_members = group.is_some_and(|group| group.members == Some(0));
        // The defaults of `commit.interval.ms`, `offset.flush.interval.ms` and `auto.commit.interval.ms`. Flink commits at checkpoints.
        let default = match group.map(|group| group.kind) {
            Some(GroupType::Streams | GroupType::StreamsClassic) => 30,
            _ if observations.group_name.starts_with("connect-") => 60,
            _ if has_no_members => RARE_COMMITS,
            _ => 5,
        };
        let watched = observations.caveats.iter().find_map(|caveat| match caveat {
            Caveat::Note { note: Note::CommitInterval, n, .. } => Some(*n),
            _ => None,
        });
        let mut out = Self {
            positions: Vec::new(),
            blocked: Vec::new(),
            is_watched: watched.is_some(),
            interval: observations.interval,
            commit_interval: watched.unwrap_or(default),
        };
        // The rules for two snapshots reason about commits.
        let shows_commits = !observations.has_note(Note::PositionLag);
        for topic in &observations.topics {
            for (partition, lag) in topic.lag.iter().enumerate().filter_map(|(index, lag)| Some((index, (*lag)?))) {
                let change = at(&topic.lag_before, partition).zip(topic.traffic(partition)).filter(|_| shows_commits);
                let change = change.map(|(lag_before, traffic)| Change { lag_before, traffic });
                let consumer = at(&topic.consumers, partition);
                let commit_interval = at(&topic.commit_seconds, partition).unwrap_or(out.commit_interval);
                let position = Position { topic, partition, consumer, lag, change, commit_interval };
                // Short transactions are open all the time, and hold back a few records for a moment.
                let has_waited = position.has_moved() == Some(false)
                    && (lag >= MIN_BACKLOG || change.is_some_and(|change| change.lag_before > 0));
                if position.is_at_transaction() == Some(true) && (has_waited || out.has_backlog(&position)) {
                    out.blocked.push(position);
                } else {
                    out.positions.push(position);
                }
            }
        }
        if has_no_members && out.has_commits() {
            for position in &mut out.positions {
                position.consumer = None;
            }
        }
        out.positions.retain(|position| position.consumer != Some(0));
        out
    }

    /// Whether any committed offset changed between the snapshots.
    pub fn has_commits(&self) -> bool {
        self.positions.iter().chain(&self.blocked).any(|position| position.has_moved() == Some(true))
    }

    /// The consumers whose offsets moved, in order.
    pub fn committing(&self) -> Vec<u64> {
        let moved = self.positions.iter().filter(|position| position.has_moved() == Some(true));
        let mut consumers: Vec<_> = moved.filter_map(|position| position.consumer).collect();
        consumers.order_by(Ord::cmp);
        consumers
    }

    /// Whether a lag is more than the records that are processed but not yet committed.
    pub fn is_backlog(&self, lag: u64, traffic: u64, commit_interval: u64) -> bool {
        let part = match self.interval {
            Some(interval) => (commit_interval + SLACK) as f64 / interval as f64,
            None => commit_interval as f64 / MIN_INTERVAL as f64,
        };
        lag >= MIN_BACKLOG && lag as f64 > traffic as f64 * part
    }

    /// The most that the timing of commits can move a lag; unlimited if the interval is unknown.
    pub fn commit_noise(&self, traffic: u64, commit_interval: u64) -> u64 {
        self.interval
            .map_or(u64::MAX, |interval| MIN_BACKLOG.max(traffic.saturating_mul(commit_interval + SLACK) / interval))
    }

    /// Whether a partition had a backlog in either of two snapshots.
    fn has_backlog(&self, position: &Position) -> bool {
        position.change.is_some_and(|change| {
            self.is_backlog(position.lag.max(change.lag_before), change.traffic, position.commit_interval)
        })
    }

    /// The positions whose offset did not move, although records were waiting and their consumer had no comparable backlog to drain.
    ///
    /// A Java consumer returns all fetched records of one partition before it turns to the next.
    pub fn stalled(&self) -> Vec<Position<'a>> {
        let is_draining = |position: &&Position| position.has_moved() == Some(true) && self.has_backlog(position);
        let backlog = |position: &Position| position.lag.max(position.change.unwrap_or_default().lag_before);
        let mut busy: Vec<_> =
            self.positions.iter().filter(is_draining).map(|one| (one.consumer, backlog(one))).collect();
        busy.order_by(Ord::cmp);
        // A consumer that keeps restarting has small backlogs, which do not explain a much larger one.
        let is_waiting_turn = |position: &Position| {
            let largest = busy[..busy.partition_point(|(consumer, _)| *consumer <= position.consumer)].last();
            largest.is_some_and(|(consumer, lag)| *consumer == position.consumer && *lag >= position.lag / OUTLIER)
        };
        let any_moved = self.has_commits();
        let is_stalled = |position: &&Position| {
            // A few records may have arrived since the last commit.
            let was_waiting = |change: Change| change.lag_before > 0 || (any_moved && change.traffic >= MIN_BACKLOG);
            position.has_moved() == Some(false)
                && position.change.is_some_and(was_waiting)
                && !is_waiting_turn(position)
        };
        self.positions.iter().filter(is_stalled).copied().collect()
    }
}

/// Some partitions, usually those of one consumer.
#[derive(Clone, Default)]
pub struct Reader<'a>(pub Vec<Position<'a>>);

impl<'a> Reader<'a> {
    /// One for each consumer, and one for each partition whose consumer is unknown.
    pub fn by_consumer(positions: impl Iterator<Item = Position<'a>>) -> Vec<Self> {
        let mut positions: Vec<_> = positions.collect();
        positions.order_by_key(|position| (position.consumer.is_none(), position.consumer));
        let groups = positions.chunk_by(|one, next| one.consumer.is_some() && one.consumer == next.consumer);
        groups.map(|group| Self(group.into())).collect()
    }

    pub fn join<'b>(readers: impl IntoIterator<Item = &'b Self>) -> Self
    where
        'a: 'b,
    {
        Self(readers.into_iter().flat_map(|reader| &reader.0).copied().collect())
    }

    pub fn lag(&self) -> u64 {
        sum(self.0.iter().map(|position| position.lag))
    }

    pub fn change(&self) -> Change {
        let total = |value: fn(Change) -> u64| sum(self.0.iter().filter_map(|position| position.change).map(value));
        Change { lag_before: total(|change| change.lag_before), traffic: total(|change| change.traffic) }
    }

    /// The longest commit interval of its partitions.
    pub fn commit_interval(&self) -> u64 {
        self.0.iter().map(|position| position.commit_interval).max().unwrap_or(0)
    }

    /// The sum of the end offsets.
    pub fn written(&self) -> Option<u64> {
        self.0.iter().try_fold(0, |sum: u64, one| Some(sum.saturating_add(at(&one.topic.records, one.partition)?)))
    }

    /// The part that is in the topic of the partition with the most lag, by partition.
    pub fn in_worst_topic(&self) -> Self {
        self.by_topic().into_iter().next().unwrap_or_default()
    }

    /// The part in each topic, the one with the most lag in a partition first.
    pub fn by_topic(&self) -> Vec<Self> {
        let mut positions = self.0.clone();
        positions.order_by_key(|position| (&position.topic.name, position.partition));
        let topics = positions.chunk_by(|one, other| one.topic.name == other.topic.name);
        let mut parts: Vec<_> = topics.map(|positions| Self(positions.into())).collect();
        parts.order_by_key(|part| core::cmp::Reverse(part.0.iter().map(|position| position.lag).max()));
        parts
    }

    /// A finding with `topic`, the partitions as `list`, their `consumers`, and their `lag` now and `before`.
    pub fn finding(&self, kind: FindingKind) -> Finding {
        let part = self.in_worst_topic();
        // Owners are stored from 1, and named from 0.
        let consumer = |one: &Position| {
            Some(((one.consumer? as usize).checked_sub(1)?, Some(one.topic.partition_name(one.partition))))
        };
        let consumers =
            Self::by_consumer(part.0.iter().copied()).iter().filter_map(|reader| consumer(&reader.0[0])).collect();
        let partitions: Vec<_> = part.0.iter().map(|position| position.partition).collect();
        let finding = Finding::new(kind).about(part.0.first().map_or("", |position| &position.topic.name));
        let finding = finding.count("lag", part.lag()).count("before", part.change().lag_before);
        finding.set("consumers", Value::Consumers(consumers)).numbers("list", &partitions)
    }
}

/// The lag below which one snapshot says nothing: 1,000 records, or a tenth of a small partition.
pub fn floor(topic: &ObservedTopic) -> u64 {
    if topic.records.is_empty() { 1000 } else { (Stats::of(&topic.records).max / 10).clamp(MIN_BACKLOG, 1000) }
}

/// The lag from which a partition stands out in a chart.
pub fn high_from(topic: &ObservedTopic) -> u64 {
    floor(topic).max(10 * lower_quartile(&topic.lag))
}
