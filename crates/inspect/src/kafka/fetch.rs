//! Fetches spans of many partitions at once, within the limits of a run.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use std::time::{Duration, Instant};

use copartition::input::snapshot::Topic;
use copartition::survey::Record;
use rdkafka::consumer::Consumer;
use rdkafka::error::{KafkaResult, RDKafkaErrorCode};
use rdkafka::message::BorrowedMessage;
use rdkafka::{Message, Offset, TopicPartitionList};

use super::client::{Client, cause};
use super::offsets::number;
use crate::{Gap, Run, unreadable};

const POLL: Duration = Duration::from_millis(50);

/// The first `records` within `offsets`. Compaction leaves gaps between them.
pub struct Span {
    pub offsets: Range<u64>,
    pub records: u64,
}

pub struct Fetcher<'a> {
    client: &'a Client,
    run: &'a Run<'a>,
    /// The time spent fetching.
    elapsed: Duration,
    bytes: u64,
    gaps: Vec<Gap>,
    /// By topic, the partitions that were given up. They are not waited for again.
    unfinished: HashMap<String, Vec<i32>>,
}

/// The progress on one topic.
#[derive(Default)]
struct Progress {
    pending: BTreeMap<i32, Span>,
    records: Vec<Record>,
}

type ByName<'a> = HashMap<&'a str, Progress>;

impl<'a> Fetcher<'a> {
    pub fn new(client: &'a Client, run: &'a Run<'a>) -> Self {
        Self { client, run, elapsed: Duration::ZERO, bytes: 0, gaps: Vec::new(), unfinished: HashMap::new() }
    }

    pub fn into_gaps(mut self) -> Vec<Gap> {
        let partitions = self.unfinished.values().map(Vec::len).sum();
        self.gaps.extend((partitions > 0).then_some(Gap::Unfinished { partitions }));
        self.gaps
    }

    /// The records of each topic.
    pub fn read(&mut self, topics: &[Topic], span: &dyn Fn(&Topic, usize) -> Option<Span>) -> Vec<Vec<Record>> {
        let start = |topic: &Topic| {
            let given_up = self.unfinished.get(&topic.name).map_or(&[][..], Vec::as_slice);
            let spans =
                (0..).zip(0..topic.earliest.len()).filter_map(|(id, partition)| Some((id, span(topic, partition)?)));
            let pending = spans.filter(|(id, span)| !span.offsets.is_empty() && !given_up.contains(id)).collect();
            Progress { pending, records: Vec::new() }
        };
        let mut progress: ByName = topics.iter().map(|topic| (&*topic.name, start(topic))).collect();
        let started = Instant::now();
        let result = self.poll(&mut progress, started);
        self.elapsed += started.elapsed();
        let finish = |topic: &Topic| {
            let Progress { pending, records } = progress.remove(&*topic.name).unwrap_or_default();
            if !pending.is_empty() {
                let gap = result.clone().unwrap_or_else(|error| Some(unreadable(&topic.name, &cause(&error))));
                self.gaps.extend(gap.filter(|gap| !self.gaps.contains(gap)));
                self.unfinished.entry(topic.name.clone()).or_default().extend(pending.keys());
            }
            records
        };
        topics.iter().map(finish).collect()
    }

    /// Reads until all partitions are finished, a limit is reached, or no more records arrive.
    fn poll(&mut self, progress: &mut ByName, started: Instant) -> KafkaResult<Option<Gap>> {
        let mut list = TopicPartitionList::new();
        for (name, topic) in &*progress {
            for (partition, span) in &topic.pending {
                list.add_partition(name, *partition).set_offset(Offset::Offset(span.offsets.start.cast_signed()))?;
            }
        }
        self.client.assign(&list)?;
        let (mut pending, mut last_record, mut last_error) = (list.count(), started, None);
        while pending > 0 {
            if let Some(limit) = self.run.limit_reached(self.elapsed + started.elapsed(), self.bytes) {
                return Ok(Some(limit));
            }
            if last_record.elapsed() > self.client.context().timeout {
                return last_error.map_or(Ok(None), Err);
            }
            match self.client.poll(POLL) {
                Some(Ok(message)) => {
                    self.add(progress, &message);
                    pending -= self.advance(
                        progress,
                        message.topic(),
                        message.partition(),
                        message.offset().cast_unsigned() + 1,
                    )?;
                    last_record = Instant::now();
                }
                // Fetching needs no access to the client's group.
                Some(Err(error)) if error.rdkafka_error_code() == Some(RDKafkaErrorCode::GroupAuthorizationFailed) => {}
                Some(Err(error)) => last_error = Some(error),
                None => pending -= self.skip_markers(progress)?,
            }
        }
        Ok(None)
    }

    fn add(&mut self, progress: &mut ByName, message: &BorrowedMessage) {
        let (offset, bytes) = (message.offset().cast_unsigned(), message.key_len() + message.payload_len());
        self.bytes += bytes as u64;
        if let Some(topic) = progress.get_mut(message.topic())
            && let Some(span) =
                topic.pending.get_mut(&message.partition()).filter(|span| span.offsets.contains(&offset))
        {
            span.records -= 1;
            let mut record = Record::default();
            record.partition = message.partition().cast_unsigned();
            record.offset = offset;
            record.time = message.timestamp().to_millis().and_then(|time| time.try_into().ok());
            record.key = message.key().map(Box::from);
            record.bytes = bytes.try_into().unwrap_or(u32::MAX);
            record.is_tombstone = message.payload().is_none();
            topic.records.push(record);
        }
    }

    /// The last offset may be a transaction marker, which moves the position but is not delivered.
    fn skip_markers(&self, progress: &mut ByName) -> KafkaResult<usize> {
        let positions = self.client.position()?;
        let entries = positions.elements();
        entries
            .iter()
            .map(|entry| self.advance(progress, entry.topic(), entry.partition(), number(entry.offset()).unwrap_or(0)))
            .sum()
    }

    /// Stops fetching a partition whose span has been read. Returns the number of partitions that it stopped.
    fn advance(&self, progress: &mut ByName, name: &str, partition: i32, position: u64) -> KafkaResult<usize> {
        let Some(topic) = progress.get_mut(name) else { return Ok(0) };
        if topic.pending.get(&partition).is_none_or(|span| position < span.offsets.end && span.records > 0) {
            return Ok(0);
        }
        topic.pending.remove(&partition);
        let mut list = TopicPartitionList::new();
        list.add_partition(name, partition);
        self.client.incremental_unassign(&list).map(|()| 1)
    }
}
