//! Watches a group's committed offsets, to learn how often each of its consumers commits.

use std::collections::HashMap;

use copartition::input::snapshot::{Group, Topic};

use super::offsets::ByTopic;

/// The seconds between a consumer's commits that are allowed for until its own interval has been seen.
const SLOW_COMMITS: u64 = 60;
/// A partition is waited for during this many of its consumer's commit intervals.
const PATIENCE: u64 = 3;

struct Partition {
    /// The index of its member. A partition whose member is unknown has a number of its own.
    consumer: usize,
    committed: Option<u64>,
    /// The first end offset, if the group reads the topic. It stands in for a missing committed offset.
    first_end: Option<u64>,
    has_lag: bool,
    /// The times at which the committed offset changed, in seconds.
    commits: Vec<u64>,
}

/// The partitions of each topic.
pub struct Watch(Vec<Vec<Partition>>);

impl Watch {
    /// Starts from the first reading.
    pub fn new(topics: &[Topic], group: Option<&Group>) -> Self {
        let members = group.and_then(|group| group.members.as_deref()).unwrap_or_default();
        let mut owners = HashMap::new();
        for (index, member) in members.iter().enumerate() {
            owners.extend(member.partitions.iter().map(|(topic, partition)| ((&**topic, *partition), index)));
        }
        let (mut watch, mut last_consumer) = (Self(Vec::new()), members.len());
        for Topic { name, readings, .. } in topics {
            let is_read = readings[0].committed.iter().any(Option::is_some);
            let offsets = readings[0].committed.iter().zip(&readings[0].end).enumerate();
            let partitions = offsets.map(|(number, (&committed, end))| {
                last_consumer += 1;
                let consumer = owners.get(&(&**name, number)).copied().unwrap_or(last_consumer);
                Partition {
                    consumer,
                    committed,
                    first_end: end.filter(|_| is_read),
                    has_lag: false,
                    commits: Vec::new(),
                }
            });
            watch.0.push(partitions.collect());
        }
        watch.add_ends(topics.iter().map(|topic| topic.readings[0].end.clone()).collect());
        watch
    }

    /// Notes which partitions have records waiting. One offset may be a transaction marker.
    pub fn add_ends(&mut self, ends: ByTopic) {
        for (partition, end) in self.0.iter_mut().flatten().zip(ends.into_iter().flatten()) {
            partition.has_lag |= partition.committed.or(partition.first_end).is_some_and(|next| Some(next + 1) < end);
        }
    }

    pub fn add(&mut self, time: u64, committed: ByTopic) {
        for (partition, offset) in self.0.iter_mut().flatten().zip(committed.into_iter().flatten()) {
            partition.commits.extend((partition.committed != offset).then_some(time));
            partition.committed = offset;
        }
    }

    /// For each consumer that committed a partition twice, the shortest time in between.
    fn seen_intervals(&self) -> HashMap<usize, u64> {
        let mut seen = HashMap::new();
        for partition in self.0.iter().flatten() {
            for seconds in partition.commits.windows(2).map(|pair| pair[1] - pair[0]) {
                let shortest = seen.entry(partition.consumer).or_insert(seconds);
                *shortest = seconds.min(*shortest);
            }
        }
        seen
    }

    /// The seconds between the commits of each partition's consumer, as seen or else as allowed for.
    pub fn intervals(&self) -> ByTopic {
        let seen = self.seen_intervals();
        let interval = |partition: &Partition| {
            let allowed = partition.commits.first().map_or(SLOW_COMMITS, |first| SLOW_COMMITS.max(*first));
            Some(seen.get(&partition.consumer).copied().unwrap_or(allowed))
        };
        self.0.iter().map(|partitions| partitions.iter().map(interval).collect()).collect()
    }

    /// The longest of those intervals among the partitions that were in use.
    pub fn longest_interval(&self) -> u64 {
        let all = self.0.iter().flatten().zip(self.intervals().into_iter().flatten());
        let used = all.filter(|(partition, _)| partition.has_lag || !partition.commits.is_empty());
        used.filter_map(|(_, seconds)| seconds).max().unwrap_or(SLOW_COMMITS)
    }

    /// Whether a partition with lag may just not have been committed yet.
    pub fn is_waiting(&self, time: u64) -> bool {
        let seen = self.seen_intervals();
        let mut uncommitted = self.0.iter().flatten().filter(|one| one.has_lag && one.commits.is_empty());
        uncommitted.any(|partition| seen.get(&partition.consumer).is_none_or(|seconds| time <= PATIENCE * seconds))
    }
}

#[cfg(test)]
mod tests {
    use copartition::input::snapshot::{Group, Member, Offsets, Topic};

    use super::Watch;

    /// Whether it waits after 12 s in which only partition 0 was committed, every 3 s, and the interval of partition 1.
    fn watch(assignments: &[&[usize]]) -> (bool, Option<u64>) {
        let readings = vec![Offsets { time: 0, end: vec![Some(100); 2], committed: vec![Some(10); 2] }];
        let member = |partitions: &&[usize]| Member {
            id: String::new(),
            partitions: partitions.iter().map(|partition| ("t".into(), *partition)).collect(),
        };
        let group = Group { members: Some(assignments.iter().map(member).collect()), ..Group::default() };
        let mut watch = Watch::new(&[Topic { name: "t".into(), readings, ..Topic::default() }], Some(&group));
        for time in 1..=12 {
            watch.add(time, vec![vec![Some(10 + time / 3), Some(10)]]);
        }
        (watch.is_waiting(12), watch.intervals()[0][1])
    }

    #[test]
    fn only_its_own_consumer_shows_how_often_a_partition_is_committed() {
        assert_eq!(watch(&[&[0, 1]]), (false, Some(3)));
        assert_eq!(watch(&[&[0], &[1]]), (true, Some(60)));
        assert_eq!(watch(&[]), (true, Some(60)));
    }
}
