//! Reads Kafka topics and a consumer group.

use std::thread;
use std::time::{Duration, Instant};

use copartition::input::snapshot::{Group, Offsets, Topic};
use copartition::scenario::Seen;
use rdkafka::Offset;

use crate::{Error, Gap, Phase, Run};

mod client;
mod group;
mod offsets;
mod sample;
mod topics;

pub use client::{Settings, is_connection_setting};
/// For its mock cluster, in tests.
#[doc(hidden)]
pub use rdkafka;

use client::Client;
use topics::Layout;

/// What to read.
pub struct Request<'a> {
    /// With none, the topics of the group, or else all that pass `filter`.
    pub topics: &'a [String],
    pub filter: &'a dyn Fn(&str) -> bool,
    pub group: Option<&'a str>,
    /// The time between two readings of the offsets; zero for one reading.
    pub period: Duration,
}

/// What was read.
pub struct Cluster {
    /// Each topic's offsets and newest records.
    pub topics: Vec<(Topic, Seen)>,
    pub group: Option<Group>,
    /// Whether `cleanup.policy` could be read for every topic.
    pub has_policies: bool,
    pub gaps: Vec<Gap>,
}

pub fn read(settings: &Settings, request: &Request, run: &Run) -> Result<Cluster, Error> {
    let client = settings.client(request.group)?;
    let mut gaps = Vec::new();
    let mut layouts = topics::select(&client, request, &mut gaps)?;
    let group = request.group.map(|name| group::describe(&client, name));
    if let Some(group) = &group {
        let is_read = group::reads(&client, group, &layouts)?;
        layouts.retain(|layout| !request.topics.is_empty() || is_read.contains(&layout.name));
    }
    let mut topics = measure(&client, &mut layouts, request, run, &mut gaps)?;
    thread::scope(|scope| {
        let compacted = scope.spawn(|| topics::compacted(settings, &layouts));
        // Records are never fetched under the id of the user's group.
        let client = if group.is_some() { settings.client(None)? } else { client };
        let samples = sample::read(&client, &topics, run, &mut gaps);
        let compacted = compacted.join().ok().flatten();
        for topic in &mut topics {
            topic.is_compacted = compacted.as_ref().is_some_and(|names| names.contains(&topic.name));
        }
        Ok(Cluster {
            topics: topics.into_iter().zip(samples).collect(),
            group,
            has_policies: compacted.is_some(),
            gaps,
        })
    })
}

/// Reads the offsets, and again after the period.
fn measure(
    client: &Client,
    layouts: &mut [Layout],
    request: &Request,
    run: &Run,
    gaps: &mut Vec<Gap>,
) -> Result<Vec<Topic>, Error> {
    let earliest = offsets::read(client, layouts, Offset::Beginning, gaps);
    let topic = |(layout, earliest): (&Layout, _)| Topic { name: layout.name.clone(), earliest, ..Topic::default() };
    let mut topics: Vec<_> = layouts.iter().zip(earliest).map(topic).collect();
    let started = Instant::now();
    let mut add_reading = || -> Result<(), Error> {
        let time = started.elapsed().as_secs();
        // Before the end offsets, so that no lag is negative.
        let committed = if request.group.is_some() { group::committed(client, layouts)? } else { Vec::new() };
        let mut committed = committed.into_iter();
        for (topic, end) in topics.iter_mut().zip(offsets::read(client, layouts, Offset::End, gaps)) {
            topic.readings.push(Offsets { time, end, committed: committed.next().unwrap_or_default() });
        }
        Ok(())
    };
    add_reading()?;
    while started.elapsed() < request.period && !run.is_interrupted() {
        (run.progress)(Phase::Measuring, started.elapsed().as_secs(), request.period.as_secs());
        thread::sleep(Duration::from_millis(50));
    }
    if !request.period.is_zero() && !run.is_interrupted() {
        add_reading()?;
    }
    Ok(topics)
}
