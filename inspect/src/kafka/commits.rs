//! Watches a group's committed offsets, to learn how often it commits.

use copartition::input::snapshot::Topic;

use super::offsets::ByTopic;

/// The seconds between commits that are allowed for until a shorter interval has been seen.
const SLOW_COMMITS: u64 = 60;
/// A partition is waited for during this many commit intervals.
const PATIENCE: u64 = 3;

struct Partition {
    committed: Option<u64>,
    /// Whether records were waiting at the start. One offset may be a transaction marker.
    has_lag: bool,
    /// The times at which the committed offset changed, in seconds.
    commits: Vec<u64>,
}

pub struct Watch(Vec<Partition>);

impl Watch {
    /// Starts from the first reading.
    pub fn new(topics: &[Topic]) -> Self {
        let readings = topics.iter().filter_map(|topic| topic.readings.first());
        let partitions = readings.flat_map(|reading| reading.committed.iter().zip(&reading.end));
        let partition = |(&committed, &end): (&Option<u64>, &Option<u64>)| Partition {
            committed,
            has_lag: committed.is_some_and(|committed| Some(committed + 1) < end),
            commits: Vec::new(),
        };
        Self(partitions.map(partition).collect())
    }

    pub fn add(&mut self, time: u64, committed: ByTopic) {
        for (partition, offset) in self.0.iter_mut().zip(committed.into_iter().flatten()) {
            partition.commits.extend((partition.committed != offset).then_some(time));
            partition.committed = offset;
        }
    }

    /// The shortest time between two commits of one partition.
    fn seen_interval(&self) -> Option<u64> {
        self.0.iter().flat_map(|partition| partition.commits.windows(2)).map(|pair| pair[1] - pair[0]).min()
    }

    /// The seconds between commits, as seen or else as allowed for.
    pub fn interval(&self) -> u64 {
        let first_commits = self.0.iter().filter_map(|partition| partition.commits.first().copied());
        self.seen_interval().unwrap_or_else(|| first_commits.fold(SLOW_COMMITS, u64::max))
    }

    /// Whether a partition with lag may just not have been committed yet.
    pub fn is_waiting(&self, time: u64) -> bool {
        self.0.iter().any(|partition| partition.has_lag && partition.commits.is_empty())
            && self.seen_interval().is_none_or(|interval| time <= PATIENCE * interval)
    }
}
