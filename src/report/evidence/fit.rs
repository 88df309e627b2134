//! The cached jobs that test hypotheses on a topic's observed records: all hypotheses on a sample, and the best ones on every key.
//!
//! A *row* of [`Seen`] is a distinct pair of key and partition. A [`Hypothesis`] (a partitioner, key format and partition count) *explains*
//! a row if it computes that partition for that key.
//!
//! Each job caches its result with the observed records, and `?` on it pauses the evaluation when the budget runs out.

use alloc::{rc::Rc, vec::Vec};

use super::{
    Coverage,
    credibility::{KnownCounts, is_credible, is_most},
    hypothesis::{Hypothesis, largest_count, plausible_counts, sample_evenly},
    ranking::{Fit, Ranking, Sample, partition_shares},
};
use crate::{
    cache::{Budget, Job, Resumable},
    key::Format,
    partitioner::PartitionCount,
    scenario::{Seen, Topic, partitions},
};

/// Number of rows on which all hypotheses are tested.
const SAMPLE_SIZE: usize = 512;
/// The budget that testing all hypotheses on one row costs.
const RANKING_COST: usize = 64;
/// Number of producers that can be identified in one topic.
pub(super) const MAX_PRODUCERS: usize = 3;
/// Number of hypotheses whose explained rows are cached. One evaluation needs up to 12: three producers, eight runners-up, and the other
/// topic's producer.
const CACHED_HYPOTHESES: usize = 24;
/// The budget that testing one hypothesis on one row costs.
const EXPLAIN_COST: usize = 1;

/// Totals of a topic's observed records.
#[derive(Default)]
pub(super) struct Summary {
    /// The rows with a non-empty key.
    pub keyed_rows: Vec<u32>,
    pub keyed_records: u32,
    /// The number of records with a null or empty key.
    pub unkeyed_records: u32,
    /// The highest partition of `keyed_rows`.
    highest_partition: u32,
    /// How much of the topic the records cover.
    pub coverage: Coverage,
}

impl Summary {
    fn of(seen: &Seen) -> Self {
        let mut summary = Self { coverage: Coverage::of(seen), ..Self::default() };
        for row in 0..seen.len() {
            if let Some((_, partition)) = non_empty_key_and_partition(seen, row) {
                summary.keyed_rows.push(row as u32);
                summary.highest_partition = summary.highest_partition.max(partition);
                summary.keyed_records = summary.keyed_records.saturating_add(seen.records(row));
            } else {
                summary.unkeyed_records = summary.unkeyed_records.saturating_add(seen.records(row));
            }
        }
        summary
    }
}

/// The rows whose observed partition is the one that a hypothesis computes.
#[derive(Default)]
pub(super) struct Explained {
    /// Whether each row is explained. It has only the rows tested so far, so a paused job resumes at its length.
    by_row: Vec<bool>,
    /// The number of records in the explained rows.
    pub records: u32,
}

impl Explained {
    pub fn contains(&self, row: usize) -> bool {
        self.by_row.get(row) == Some(&true)
    }
}

/// Tests hypotheses on one topic's observed records.
pub(super) struct Tester<'a> {
    pub seen: &'a Seen,
    pub budget: &'a Budget,
}

impl Tester<'_> {
    pub fn summary(&self) -> Resumable<Rc<Summary>> {
        static SUMMARY: Job<(), Summary> = Job::with_cache_size(1);
        let cost = self.seen.len();
        SUMMARY.once((self.seen.table().cache(), ()), self.budget, cost, || Ok(Summary::of(self.seen)))
    }

    /// Ranks all hypotheses on a sample of all rows with a key, before any producer is identified.
    pub fn rank_all_rows(&self, keyed_rows: &[u32], topic: &Topic) -> Resumable<Rc<Ranking>> {
        self.rank(keyed_rows, &[], topic)
    }

    /// Ranks all hypotheses on a sample of `rows`, which are those that the `identified` producers do not explain.
    fn rank(&self, rows: &[u32], identified: &[Hypothesis], topic: &Topic) -> Resumable<Rc<Ranking>> {
        /// The topic's partition count, key format and schema id, and `identified`. The key can omit `rows`, since `identified` determines them.
        type CacheKey = (PartitionCount, Format, u32, Vec<Hypothesis>);
        static RANK: Job<CacheKey, Ranking> = Job::with_cache_size(MAX_PRODUCERS);
        let cache_key = (topic.partitions, topic.format, topic.schema, identified.to_vec());
        let cost = rows.len().min(SAMPLE_SIZE) * RANKING_COST;
        RANK.once((self.seen.table().cache(), cache_key), self.budget, cost, || {
            let summary = self.summary()?;
            let mut counts_by_likelihood = plausible_counts(topic.partitions, summary.highest_partition);
            // A producer with a stale count can assume more partitions than the topic has.
            let fitting = largest_count(self.seen, &summary.keyed_rows, topic.format, summary.coverage.least_count);
            let untested = fitting.map(partitions).filter(|count| !counts_by_likelihood.contains(count));
            counts_by_likelihood.extend(untested);
            let likeliest_count = counts_by_likelihood.first().copied().unwrap_or(topic.partitions);
            // The chance of a lucky match depends on how all keys are distributed, including those already explained.
            let sample_of_all_rows = sample_evenly(&summary.keyed_rows, SAMPLE_SIZE);
            let row_shares = partition_shares(self.seen, &sample_of_all_rows, likeliest_count);
            let sample = Sample::new(self.seen, &sample_evenly(rows, SAMPLE_SIZE), &row_shares, identified);
            Ok(Ranking::new(&sample, &counts_by_likelihood, likeliest_count, topic.schema))
        })
    }

    /// Identifies producers greedily: each is the best fit for the rows that the earlier ones do not explain. It stops at the first fit
    /// that is not *certain*, that is, one that could be chance, or that the records contradict.
    pub fn certain_producers(&self, topic: &Topic) -> Resumable<Vec<Fit>> {
        let mut producers = Vec::new();
        let mut identified = Vec::new();
        let summary = self.summary()?;
        let known = KnownCounts { configured: topic.partitions, observed: summary.coverage.least_count };
        let rows = &summary.keyed_rows;
        let mut unexplained = rows.clone();
        while producers.len() < MAX_PRODUCERS && !unexplained.is_empty() {
            let Some(producer) = self.rank(&unexplained, &identified, topic)?.certain() else { break };
            if !is_credible(producer.hypothesis, self.seen, &sample_evenly(&unexplained, SAMPLE_SIZE), known) {
                break;
            }
            let explained = self.explained_by(producer.hypothesis)?;
            unexplained.retain(|row| !explained.contains(*row as usize));
            identified.push(producer.hypothesis);
            producers.push(producer);
        }
        // Partition counts that only the search suggests must account for the records.
        if identified.iter().any(|producer| known.contains(producer.count))
            || (!producers.is_empty() && is_most(rows.len() - unexplained.len(), rows.len()))
        {
            return Ok(producers);
        }
        self.complementary_producers(rows.clone(), topic)
    }

    /// Two producers dilute each other's fit. The best counts too if another is certain for all the rows that it leaves.
    fn complementary_producers(&self, mut rows: Vec<u32>, topic: &Topic) -> Resumable<Vec<Fit>> {
        let Some(first) = self.rank_all_rows(&rows, topic)?.best_fits(1).pop() else { return Ok(Vec::new()) };
        let explained = self.explained_by(first.hypothesis)?;
        rows.retain(|row| !explained.contains(*row as usize));
        let Some(second) = self.rank(&rows, &[first.hypothesis], topic)?.certain() else { return Ok(Vec::new()) };
        let explained = self.explained_by(second.hypothesis)?;
        let explains_all = rows.iter().all(|row| explained.contains(*row as usize));
        Ok(if explains_all { Vec::from([first, second]) } else { Vec::new() })
    }

    /// Tests one hypothesis on every row.
    pub fn explained_by(&self, hypothesis: Hypothesis) -> Resumable<Rc<Explained>> {
        static EXPLAIN: Job<Hypothesis, Explained> = Job::with_cache_size(CACHED_HYPOTHESES);
        let Self { seen, budget } = *self;
        let resume = |explained: &mut Explained| {
            let mut remaining = explained.by_row.len()..seen.len();
            budget.scan(&mut remaining, EXPLAIN_COST, |rows| {
                for row in rows {
                    let matches = non_empty_key_and_partition(seen, row)
                        .is_some_and(|(key, partition)| hypothesis.partition(key) == Some(partition));
                    explained.by_row.push(matches);
                    if matches {
                        explained.records = explained.records.saturating_add(seen.records(row));
                    }
                }
            })
        };
        let start = || Ok(Explained::default());
        EXPLAIN.run((seen.table().cache(), hypothesis), budget, start, resume)
    }
}

/// `None` if the row's key is null or empty.
fn non_empty_key_and_partition(seen: &Seen, row: usize) -> Option<(&[u8], u32)> {
    seen.key_and_partition(row).filter(|(key, _)| !key.is_empty())
}
