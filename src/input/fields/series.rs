//! Sorts rows into series, and makes snapshots of them. Only one series at two times is two snapshots.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};
use core::cmp::Reverse;

use super::{labels::Scope, row::Row, vocabulary::Measure};
use crate::{
    input::kafka::Partitions,
    observed::{Field, Note, Source, SourceKind},
};

#[derive(Clone, Copy)]
struct Sample {
    time: Option<u64>,
    value: u64,
}

#[derive(Clone, Copy)]
struct Series<'a> {
    /// `None` if there is only one sample.
    first: Option<Sample>,
    last: Sample,
    consumer: &'a str,
}

impl Series<'_> {
    /// Samples without a time are in the order of the input.
    fn add(&mut self, sample: Sample) {
        let first = self.first.unwrap_or(self.last);
        if sample.time.is_none() || sample.time > self.last.time {
            (self.first, self.last) = (Some(first), sample);
        } else if sample.time < first.time {
            self.first = Some(sample);
        }
    }

    /// A range that ends early is out of date. Otherwise the highest value wins, so that no backlog is hidden.
    fn rank(&self) -> (Option<u64>, u64) {
        (self.first.and(self.last.time), self.last.value)
    }
}

/// By topic, partition and measure.
type Values<'a> = BTreeMap<(&'a str, u64, Measure), Series<'a>>;

/// What the rows of one scope say about one group, or about topics if they name no group.
#[derive(Default)]
struct Group<'a> {
    values: Values<'a>,
    /// The number of series in the input, and of those that lost to another for the same partition.
    series: u64,
    skipped: u64,
}

fn groups(rows: &[Row]) -> BTreeMap<(&str, Scope), Group<'_>> {
    // Since Kafka 4.1, the Java consumer reports a topic with dots a second time, with underscores. Brokers allow only one of the two names.
    let dotted = rows.iter().filter(|row| row.topic.contains('.'));
    let aliases: BTreeSet<_> = dotted.map(|row| (row.labels.scope, row.topic.replace('.', "_"))).collect();
    let mut all = BTreeMap::<_, Series>::new();
    for row in rows.iter().filter(|row| !aliases.contains(&(row.labels.scope, row.topic.clone()))) {
        let Some(partition) = row.partition else { continue };
        for &(measure, value) in &row.values {
            // The fields beside the offset of a logged record describe that record.
            let identity = (measure != Measure::Position).then_some((row.labels.series, &row.consumer));
            let last = Sample { time: row.time, value };
            all.entry(((&*row.group, row.labels.scope), (&*row.topic, partition, measure), identity))
                .and_modify(|series| series.add(last))
                .or_insert(Series { first: None, last, consumer: &row.consumer });
        }
    }
    let mut groups = BTreeMap::<_, Group>::new();
    for ((group, key, _), series) in all {
        let group = groups.entry(group).or_default();
        let rival = group.values.get(&key);
        group.series += 1;
        // Replicas report the same value.
        group.skipped += u64::from(rival.is_some_and(|rival| rival.last.value != series.last.value));
        if rival.is_none_or(|rival| rival.rank() < series.rank()) {
            group.values.insert(key, series);
        }
    }
    groups
}

/// Each group in the scope where it lags most. A note counts the other series.
pub fn snapshots(rows: &[Row]) -> Vec<Source> {
    let mut groups: Vec<_> = groups(rows).into_iter().collect();
    // An exporter reports a topic's end offsets without a group.
    let nameless = groups.iter().filter(|((name, _), _)| name.is_empty());
    let ends: BTreeMap<_, _> = nameless.map(|((_, scope), topics)| (*scope, topics.values.clone())).collect();
    for ((_, scope), group) in &mut groups {
        group.derive_lag(ends.get(scope));
    }
    groups.retain(|((name, _), group)| group.is_enough(name));
    groups.sort_by_cached_key(|(_, group)| {
        let lag = group.lag().and_then(|lag| group.total(lag));
        Reverse((lag, [Measure::End, Measure::Bytes, Measure::Committed].map(|measure| group.total(measure))))
    });
    let mut chosen = BTreeMap::new();
    let (mut skipped, mut common_scope) = (0, groups.first().map(|((_, scope), _)| scope));
    for ((name, scope), group) in &groups {
        // A source without a name is merged into every group, so it must have their scope and no lag of its own.
        let has_lag = group.lag().is_some();
        let name = if has_lag { *name } else { "" };
        let fits = chosen.is_empty() || !name.is_empty() || (!has_lag && common_scope == Some(scope));
        if fits && !chosen.contains_key(name) && !chosen.contains_key("") {
            chosen.insert(name, group);
            common_scope = common_scope.filter(|common| *common == scope);
            skipped += group.skipped;
        } else {
            skipped += group.series;
        }
    }
    let mut sources = Vec::new();
    for (name, group) in chosen {
        if group.values.values().any(|series| series.first.is_some_and(|first| first.value != series.last.value)) {
            sources.push(group.snapshot(name, |series| series.first));
        }
        sources.push(group.snapshot(name, |series| Some(series.last)));
    }
    for source in sources.iter_mut().filter(|_| skipped > 0) {
        source.add_note_with(Note::OtherSeries, &[Some(skipped)]);
    }
    sources
}

impl<'a> Group<'a> {
    fn has(&self, measure: Measure) -> bool {
        self.values.keys().any(|(.., known)| *known == measure)
    }

    fn total(&self, measure: Measure) -> Option<u64> {
        let all = self.values.iter().filter(|(key, _)| key.2 == measure);
        all.map(|(_, series)| series.last.value).reduce(u64::saturating_add)
    }

    /// The kind of lag that is reported.
    fn lag(&self) -> Option<Measure> {
        [Measure::Lag, Measure::PositionLag].into_iter().find(|lag| self.has(*lag))
    }

    fn derive_lag(&mut self, ends: Option<&Values<'a>>) {
        let committed = self.values.iter().filter(|(key, _)| key.2 == Measure::Committed);
        let committed: Vec<_> = committed.map(|(key, series)| (*key, *series)).collect();
        let lag = |(end, offset): (Sample, Sample)| Sample { value: end.value.saturating_sub(offset.value), ..offset };
        for ((topic, partition, _), committed) in committed {
            let key = (topic, partition, Measure::End);
            if let Some(end) = self.values.get(&key).or_else(|| ends?.get(&key)) {
                let (first, last) = (end.first.zip(committed.first).map(lag), lag((end.last, committed.last)));
                self.values.entry((topic, partition, Measure::Lag)).or_insert(Series { first, last, ..committed });
            }
        }
    }

    /// One offset is where an error happened, and one nameless lag is a sentence of prose.
    fn is_enough(&self, name: &str) -> bool {
        let (Some((first, _)), Some((last, _))) = (self.values.first_key_value(), self.values.last_key_value()) else {
            return false;
        };
        let is_named = !name.is_empty() || !first.0.is_empty();
        (first.0, first.1) != (last.0, last.1) || (is_named && (self.lag().is_some() || self.has(Measure::End)))
    }

    fn snapshot(&self, name: &str, sample: fn(&Series) -> Option<Sample>) -> Source {
        let lag = self.lag();
        let mut source = Source::new(if lag.is_some() { SourceKind::Group } else { SourceKind::Counts });
        if lag.is_some() {
            source.push(Field::Group, name, &[]);
        }
        // A consumer's position stands in for the end offset only if nothing better is known.
        let uses_positions =
            lag.is_none() && !self.has(Measure::End) && (self.has(Measure::Position) || self.has(Measure::Committed));
        let mut partitions = Partitions::default();
        for (&(topic, partition, measure), series) in &self.values {
            let field = match measure {
                Measure::End => Field::EndOffsets,
                Measure::Start => Field::StartOffsets,
                Measure::Records => Field::Records,
                Measure::Bytes => Field::Bytes,
                Measure::Position | Measure::Committed if uses_positions => Field::EndOffsets,
                _ if Some(measure) == lag => Field::Lag,
                _ => continue,
            };
            let Some(sample) = sample(series) else { continue };
            partitions.set(field, topic, partition, Some(sample.value));
            if field == Field::Lag && !series.consumer.is_empty() {
                let owner = partitions.consumer(series.consumer, None);
                partitions.set(Field::Owners, topic, partition, Some(owner));
            }
        }
        source.add_note(Note::Extracted);
        if uses_positions {
            source.add_note(Note::ConsumerPositions);
        }
        if lag == Some(Measure::PositionLag) {
            source.add_note(Note::PositionLag);
        }
        partitions.finish(source)
    }
}
