//! Reads offsets, groups and sampled keys from Kafka and Redis clusters. It only reads, and leaves every judgement to `copartition`.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

pub mod kafka;
pub mod redis;

/// How to connect and wait.
#[derive(Clone)]
#[non_exhaustive]
pub struct Options {
    /// How long connecting or one request may take.
    pub request_timeout: Duration,
    /// Whether to watch a Kafka group beyond the period, for up to [`Run::timeout`], until its lagging partitions are committed.
    pub waits_for_commits: bool,
    /// For Redis.
    pub certificates: redis::Certificates,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            request_timeout: Duration::from_secs(8),
            waits_for_commits: false,
            certificates: redis::Certificates::default(),
        }
    }
}

/// Why nothing could be read. No variant holds a credential.
#[derive(Debug, PartialEq, Eq)]
pub enum Error {
    /// The client's description of a failed connection or login.
    Connection(String),
    /// The name of a setting that is unknown or has an invalid value, and the client's reason.
    Setting(String),
    UnknownTopic(String),
    UnknownGroup(String),
    /// The cause of a failed request for a group's offsets.
    Group(String),
    InvalidUrl,
}

/// Why a result is partial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gap {
    /// A topic, broker or Redis node could not be read.
    Unreadable {
        name: String,
        cause: String,
    },
    /// Sampling ended before these partitions were read to their end.
    Unfinished {
        partitions: usize,
    },
    ByteLimit,
    TimeLimit,
    Interrupted,
}

/// What is being done, for a progress bar.
#[derive(Clone, Copy)]
pub enum Phase {
    Measuring,
    Sampling,
}

/// The limits of a run, and its link to the user.
pub struct Run<'a> {
    /// The records to read from each partition, or the keys from each master.
    pub records: u64,
    /// The most bytes of keys and values to fetch.
    pub bytes: u64,
    /// The longest time to sample for.
    pub timeout: Duration,
    /// Once set, the run ends with what it has.
    pub interrupted: &'a AtomicBool,
    /// Gets the finished and the total steps of a phase.
    pub progress: &'a dyn Fn(Phase, u64, u64),
}

impl Run<'_> {
    fn is_interrupted(&self) -> bool {
        self.interrupted.load(Ordering::Relaxed)
    }

    /// Why sampling must stop now.
    fn limit_reached(&self, elapsed: Duration, bytes: u64) -> Option<Gap> {
        if self.is_interrupted() {
            Some(Gap::Interrupted)
        } else if bytes > self.bytes {
            Some(Gap::ByteLimit)
        } else {
            (elapsed > self.timeout).then_some(Gap::TimeLimit)
        }
    }
}

fn unreadable(name: &str, cause: &impl ToString) -> Gap {
    Gap::Unreadable { name: name.into(), cause: cause.to_string() }
}
