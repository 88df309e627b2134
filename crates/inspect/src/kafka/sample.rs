//! Which offsets of a topic are read.

use std::collections::HashSet;
use std::ops::Range;

use copartition::input::snapshot::Topic;
use copartition::survey::{Log, Record};

use super::fetch::{Fetcher, Span};

/// An earlier window has this fraction of the newest records.
const WINDOW_FRACTION: u64 = 4;
/// The search for shared keys reads this multiple of them.
const SEARCH_DEPTH: u64 = 250;

/// Where a partition is read, before its newest records.
#[derive(Clone, Copy)]
enum Window {
    Oldest,
    /// At another point in each partition, so that together they cover the log.
    Middle,
    /// This multiple of the newest records from the end.
    Back(u64),
}

const BRIEF: &[Window] = &[Window::Oldest, Window::Middle];
const THOROUGH: &[Window] =
    &[Window::Oldest, Window::Middle, Window::Back(2), Window::Back(6), Window::Back(20), Window::Back(100)];

/// The retained offsets of a partition, split before the newest `records`.
fn split(topic: &Topic, partition: usize, records: u64) -> Option<[Range<u64>; 2]> {
    let (earliest, end) = topic.earliest[partition].zip(topic.readings.last()?.end[partition])?;
    let boundary = earliest.max(end.saturating_sub(records));
    Some([earliest..boundary, boundary..end])
}

impl Window {
    fn span(self, topic: &Topic, partition: usize, newest: u64) -> Option<Span> {
        let [older, _] = split(topic, partition, newest)?;
        let records = newest.div_ceil(WINDOW_FRACTION);
        let start = match self {
            Self::Oldest => return Some(Span { offsets: older, records }),
            Self::Middle => {
                older.start + (older.end - older.start) / (topic.earliest.len() as u64 + 1) * (partition as u64 + 1)
            }
            Self::Back(times) => older.end.checked_sub(newest * (times - 1))?,
        };
        (start >= older.start + records).then_some(Span { offsets: start..older.end, records })
    }
}

/// One log for each topic. Topics that the user named are read at more points.
pub fn read(fetcher: &mut Fetcher, topics: &[Topic], records: u64, are_named: bool) -> Vec<Log> {
    let mut logs = vec![Log::default(); topics.len()];
    let newest =
        |topic: &Topic, partition| split(topic, partition, records).map(|[_, offsets]| Span { offsets, records });
    for (log, read) in logs.iter_mut().zip(fetcher.read(topics, &newest)) {
        log.newest.extend(numbered(read, 0));
    }
    for (number, window) in (1..).zip(if are_named { THOROUGH } else { BRIEF }) {
        let read = fetcher.read(topics, &|topic, partition| window.span(topic, partition, records));
        for (log, read) in logs.iter_mut().zip(read) {
            log.older.extend(numbered(read, number));
        }
    }
    if are_named {
        find_shared_keys(fetcher, topics, &mut logs, records);
    }
    logs.iter_mut().for_each(Log::sort);
    logs
}

fn numbered(mut records: Vec<Record>, window: u8) -> Vec<Record> {
    for record in &mut records {
        record.window = Some(window);
    }
    records
}

/// In lower case, so that the search also finds keys that differ only in case.
fn folded_key(record: &Record) -> Option<Vec<u8>> {
    record.key.as_ref().map(|key| key.to_ascii_lowercase())
}

fn keys<'a>(records: impl Iterator<Item = &'a Record>) -> HashSet<Vec<u8>> {
    records.filter_map(folded_key).collect()
}

/// If two samples share no key, reads the same partition of every topic more deeply, and keeps some records with shared keys.
fn find_shared_keys(fetcher: &mut Fetcher, topics: &[Topic], logs: &mut [Log], records: u64) {
    let mut known: Vec<_> = logs.iter().map(|log| keys(log.records())).collect();
    let is_needed = known.iter().any(|one| known.iter().any(|other| one.is_disjoint(other)));
    let is_hopeless = known.iter().any(HashSet::is_empty)
        || topics.windows(2).any(|pair| pair[0].earliest.len() != pair[1].earliest.len());
    if !is_needed || is_hopeless {
        return;
    }
    let searched = logs[0].newest.iter().map(|record| record.partition as usize).min();
    let depth = records * SEARCH_DEPTH;
    let found = fetcher.read(topics, &|topic, partition| {
        let [older, _] = split(topic, partition, records).filter(|_| Some(partition) == searched)?;
        Some(Span { offsets: older.start.max(older.end.saturating_sub(depth))..older.end, records: depth })
    });
    for (known, found) in known.iter_mut().zip(&found) {
        known.extend(keys(found.iter()));
    }
    for (log, mut found) in logs.iter_mut().zip(found) {
        found.retain(|record| {
            folded_key(record).is_some_and(|key| known.iter().filter(|keys| keys.contains(&key)).count() > 1)
        });
        // Every topic keeps the same keys.
        found.sort_by_cached_key(folded_key);
        found.dedup_by(|one, other| one.key == other.key);
        log.older.extend(found.into_iter().take(records.try_into().unwrap_or(usize::MAX)));
    }
}

#[cfg(test)]
mod tests {
    use copartition::input::snapshot::{Offsets, Topic};

    #[test]
    fn windows_lie_within_the_retained_offsets_before_the_newest() {
        let reading = Offsets { end: vec![Some(1000), Some(1000), None], ..Offsets::default() };
        let topic = Topic { earliest: vec![Some(0), Some(950), Some(0)], readings: vec![reading], ..Topic::default() };
        let windows = |partition| {
            let spans = super::THOROUGH.iter().filter_map(|window| window.span(&topic, partition, 200));
            spans.map(|span| span.offsets).filter(|offsets| !offsets.is_empty()).collect::<Vec<_>>()
        };
        assert_eq!([0, 1, 2].map(windows), [vec![0..800, 200..800, 600..800], vec![], vec![]]);
        assert_eq!(super::split(&topic, 1, 200), Some([950..950, 950..1000]));
    }
}
