//! Scores every hypothesis on a sample of the observed keys, and ranks them by the significance of their fit.
//!
//! A [`Hypothesis`] is a partitioner, a key format and a partition count. It *matches*, or *explains*, a key if it computes the partition
//! in which the key was observed. It is *certain* if it matches too many keys for that to be chance.
//!
//! A topic can have several producers, which the caller identifies one after another: it ranks the hypotheses, takes the best if it is
//! certain, and ranks them again on the keys that remain unexplained. [`Seen`] has the observed records, and a *row* of it is a distinct
//! pair of key and partition.

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;

use super::{
    chance::{MIN_PROBABILITY, keys_needed, significance, threshold},
    fit::MAX_PRODUCERS,
    hypothesis::{Hypothesis, distinct_formats, distinct_partitioners},
};
use crate::{
    hash::Digest,
    order::OrderBy,
    partitioner::{Divisor, PartitionCount, Partitioner, Rule},
    scenario::Seen,
};

/// The minimum effect size: how far a producer's match rate must be on the way from chance to 100%. If 20% of the keys match by chance,
/// it must match 24%.
///
/// Significance is not enough. Any two partitioners are slightly correlated, and in a large sample that alone is significant.
const MIN_EFFECT: f64 = 0.05;
/// Stands in for the partition of a key that a partitioner rejects.
const NO_PARTITION: u32 = u32::MAX;

/// Mixes the next partition into a [`Score::fingerprint`]. The multiplier is 2^64 divided by the golden ratio, as in Fibonacci hashing.
fn mix(fingerprint: u64, partition: u32) -> u64 {
    (fingerprint ^ u64::from(partition)).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(23)
}

/// A ranked hypothesis with its equivalents. If it is certain, it is an identified producer.
pub(super) struct Fit {
    pub hypothesis: Hypothesis,
    /// The hypotheses with the same format and partition count that the sample cannot distinguish from it, including itself.
    pub equivalent: Vec<Hypothesis>,
}

/// How well a hypothesis fits the sample.
struct Score {
    hypothesis: Hypothesis,
    /// The number of keys that were observed in the partition that it computes.
    matches: u32,
    /// The mean probability that a key matches by chance.
    chance: f64,
    /// `-ln p`, where `p` is the probability of this many matches by chance.
    significance: f64,
    /// A hash of the computed partitions of all keys.
    fingerprint: u64,
    /// A hash of which keys it matches.
    match_pattern: u64,
}

impl Score {
    /// Whether both have the same format and partition count, and compute the same partition for every sampled key.
    fn is_equivalent(&self, other: &Self) -> bool {
        self.fingerprint == other.fingerprint && self.hypothesis.has_format_and_count_of(&other.hypothesis)
    }
}

/// Observed keys that the producers identified so far do not explain.
pub(super) struct Sample<'a> {
    keys: Vec<SampledKey<'a>>,
    /// The share of all observed keys in each partition, which is the probability that a guess of that partition is right.
    shares: &'a [f64],
}

struct SampledKey<'a> {
    key: &'a [u8],
    partition: u32,
    /// The partitions that the identified producers compute for it. It cannot be in one of them, or that producer would explain it.
    ruled_out: [u32; MAX_PRODUCERS - 1],
    /// The factor that makes the shares of the other partitions sum to 1.
    scale: f64,
}

impl<'a> SampledKey<'a> {
    fn new(key: &'a [u8], partition: u32, shares: &[f64], identified: &[Hypothesis]) -> Self {
        let mut ruled_out: Vec<u32> = identified.iter().filter_map(|producer| producer.partition(key)).collect();
        // Two producers can compute the same partition, whose share must count only once.
        ruled_out.sort_unstable();
        ruled_out.dedup();
        let ruled_out_share: f64 = ruled_out.iter().map(|partition| share_of(shares, *partition)).sum();
        let remaining_share = (1.0 - ruled_out_share).max(MIN_PROBABILITY);
        let ruled_out = core::array::from_fn(|index| ruled_out.get(index).copied().unwrap_or(NO_PARTITION));
        Self { key, partition, ruled_out, scale: 1.0 / remaining_share }
    }

    /// The probability that a blind guess of this key's partition is right, given that no identified producer explains the key.
    ///
    /// If one of four equal partitions is ruled out, it is 0 for that partition, and 1/4 × 4/3 = 1/3 for each of the others.
    fn chance_of(&self, guess: u32, shares: &[f64]) -> f64 {
        if self.ruled_out.contains(&guess) { 0.0 } else { share_of(shares, guess) * self.scale }
    }
}

impl<'a> Sample<'a> {
    /// The sample of these `rows` of `seen`, which none of the `identified` producers explains.
    pub fn new(seen: &'a Seen, rows: &[u32], shares: &'a [f64], identified: &[Hypothesis]) -> Self {
        let sampled = |(key, partition)| SampledKey::new(key, partition, shares, identified);
        Self {
            keys: rows.iter().filter_map(|row| seen.key_and_partition(*row as usize)).map(sampled).collect(),
            shares,
        }
    }

    /// Scores a hypothesis, given the partition that it computes for each key.
    fn score(&self, hypothesis: Hypothesis, partitions: impl Iterator<Item = u32>) -> Score {
        let mut matches = 0;
        let mut expected_matches = 0.0;
        let (mut fingerprint, mut match_pattern) = (0, 0);
        for (key, computed) in self.keys.iter().zip(partitions) {
            fingerprint = mix(fingerprint, computed);
            match_pattern = mix(match_pattern, u32::from(computed == key.partition));
            matches += u32::from(computed == key.partition);
            expected_matches += key.chance_of(computed, self.shares);
        }
        let chance = (expected_matches / self.keys.len().max(1) as f64).min(1.0);
        let significance = significance(matches, self.keys.len() as u32, chance);
        Score { hypothesis, matches, chance, significance, fingerprint, match_pattern }
    }
}

/// The share of the keys in each partition, with add-one smoothing for small samples.
pub(super) fn partition_shares(seen: &Seen, rows: &[u32], count: PartitionCount) -> Vec<f64> {
    let mut keys_by_partition = vec![1.0; count.get() as usize];
    for (_, partition) in rows.iter().filter_map(|row| seen.key_and_partition(*row as usize)) {
        if let Some(key_count) = keys_by_partition.get_mut(partition as usize) {
            *key_count += 1.0;
        }
    }
    let total: f64 = keys_by_partition.iter().sum();
    keys_by_partition.iter().map(|key_count| key_count / total).collect()
}

fn share_of(shares: &[f64], partition: u32) -> f64 {
    shares.get(partition as usize).copied().unwrap_or(0.0)
}

/// Whether two partitioners differ only in how they reduce a hash to a partition.
fn have_same_hash(left: &Partitioner, right: &Partitioner) -> bool {
    let have_same_function = matches!((left.rule, right.rule), (Rule::Hash(a, _), Rule::Hash(b, _)) if a == b);
    let hash_same_part_of_key = left.takes == right.takes;
    have_same_function && hash_same_part_of_key
}

/// The hashes of the sampled keys in one key format, computed once for all partitioners that share a hash function.
struct DigestCache<'a> {
    serialized_keys: &'a [Vec<u8>],
    entries: Vec<(Partitioner, Vec<Option<Digest>>)>,
}

impl DigestCache<'_> {
    /// The hash of each key; `None` for a key that the partitioner rejects.
    fn digests(&mut self, partitioner: Partitioner) -> &[Option<Digest>] {
        let cached = self.entries.iter().position(|(other, _)| have_same_hash(other, &partitioner));
        let index = cached.unwrap_or(self.entries.len());
        if cached.is_none() {
            let digests = self.serialized_keys.iter().map(|key| partitioner.digest(Some(key)).ok());
            self.entries.push((partitioner, digests.collect()));
        }
        let (_, digests) = &self.entries[index];
        digests
    }
}

/// Gives the best score's significance to those that match the same keys at the same count. Otherwise a rare key format or client
/// could win by where it puts a stray key that none of them explains.
fn level_equal_fits(scores: &mut [Score]) {
    let Some(best) = scores.iter().max_by(|left, right| left.significance.total_cmp(&right.significance)) else {
        return;
    };
    let (fit, significance) = ((best.match_pattern, best.hypothesis.count), best.significance);
    for score in scores.iter_mut().filter(|score| (score.match_pattern, score.hypothesis.count) == fit) {
        score.significance = significance;
    }
}

/// The scores of all hypotheses on one sample.
pub(super) struct Ranking {
    /// Most significant first.
    scores: Vec<Score>,
    sample_size: u32,
    /// The partition count that the topic most probably has, usually the configured one.
    likeliest_count: PartitionCount,
    /// The number of hypotheses with `likeliest_count`.
    tested_at_likeliest_count: u32,
    tested_at_other_counts: u32,
}

impl Ranking {
    /// Tests every partitioner and key format at each of `counts`, which include `likeliest_count`.
    ///
    /// `schema_id` is the Schema Registry id, which some formats write before the key.
    pub fn new(sample: &Sample, counts: &[PartitionCount], likeliest_count: PartitionCount, schema_id: u32) -> Self {
        let keys: Vec<&[u8]> = sample.keys.iter().map(|sampled| sampled.key).collect();
        let partitioners = distinct_partitioners();
        let formats = distinct_formats(&keys, schema_id);
        let mut scores = Vec::new();
        for (format, serialized_keys) in &formats {
            let mut cache = DigestCache { serialized_keys, entries: Vec::new() };
            for &partitioner in &partitioners {
                let digests = cache.digests(partitioner);
                // Most partitioners end with `dividend % count`, so only that step is repeated for each
                // count. `dividends` is `None` if this one ends differently or rejects a key.
                let dividends: Option<Vec<u32>> =
                    digests.iter().map(|digest| partitioner.dividend((*digest)?)).collect();
                for &count in counts {
                    let hypothesis = Hypothesis { partitioner, format: *format, count };
                    scores.push(match &dividends {
                        Some(dividends) => {
                            let divisor = Divisor::new(count);
                            sample.score(hypothesis, dividends.iter().map(|dividend| divisor.rest(*dividend)))
                        }
                        None => sample.score(
                            hypothesis,
                            digests
                                .iter()
                                .map(|digest| digest.map_or(NO_PARTITION, |digest| partitioner.reduce(digest, count))),
                        ),
                    });
                }
            }
        }
        level_equal_fits(&mut scores);
        // In a tie the likeliest count wins, and then the earlier format, since the sort is stable.
        let has_other_count = |score: &Score| score.hypothesis.count != likeliest_count;
        scores.order_by(|left, right| {
            right.significance.total_cmp(&left.significance).then(has_other_count(left).cmp(&has_other_count(right)))
        });
        let per_count = (partitioners.len() * formats.len()) as u32;
        Self {
            scores,
            sample_size: keys.len() as u32,
            likeliest_count,
            tested_at_likeliest_count: per_count,
            tested_at_other_counts: per_count * (counts.len().max(1) - 1) as u32,
        }
    }

    /// The number of hypotheses.
    pub fn tested(&self) -> u32 {
        self.tested_at_likeliest_count + self.tested_at_other_counts
    }

    /// The probability that a key matches the best hypothesis by chance.
    pub fn chance_of_lucky_match(&self) -> f64 {
        self.scores.first().map_or(0.0, |best| best.chance)
    }

    /// The number by which the Bonferroni correction divides the allowed false positive rate for this score.
    ///
    /// The hypotheses form two groups: those with the likeliest partition count, and the many with any other. Each group gets half of the
    /// rate and divides it among its members, so a hypothesis with the likeliest count needs less evidence.
    fn bonferroni_divisor(&self, score: &Score) -> u32 {
        const GROUPS: u32 = 2;
        let is_likeliest = score.hypothesis.count == self.likeliest_count;
        let group_size = if is_likeliest { self.tested_at_likeliest_count } else { self.tested_at_other_counts };
        group_size.saturating_mul(GROUPS)
    }

    /// The best hypothesis, if its fit is both significant and large enough.
    pub fn certain(&self) -> Option<Fit> {
        let best = self.scores.first()?;
        let match_rate = f64::from(best.matches) / f64::from(self.sample_size.max(1));
        let is_significant = best.significance >= threshold(self.bonferroni_divisor(best));
        let is_large_enough = match_rate - best.chance >= MIN_EFFECT * (1.0 - best.chance);
        (is_significant && is_large_enough).then(|| self.fit(best))
    }

    /// How many more keys could make the best hypothesis certain.
    ///
    /// It is 0 if the hypothesis misses some keys although the sample is already large enough for a perfect fit to be certain.
    pub fn more_keys_needed(&self) -> u32 {
        let Some(best) = self.scores.first() else { return 0 };
        // `best.chance` describes the keys in the sample. A wrong hypothesis is assumed to spread further keys evenly.
        let chance_per_new_key = 1.0 / f64::from(best.hypothesis.count.get().max(2));
        // `keys_needed` is `None` only for a chance close to 1, and this one is at most 1/2.
        let total_needed = keys_needed(self.bonferroni_divisor(best), chance_per_new_key).unwrap_or(0);
        let more = total_needed.saturating_sub(self.sample_size);
        // A perfect fit is not refuted, so another key can always help.
        let is_perfect_fit = best.matches == self.sample_size;
        if is_perfect_fit { more.max(1) } else { more }
    }

    /// The number of distinguishable hypotheses that match every key.
    pub fn perfect_fit_count(&self) -> u32 {
        let class = |score: &Score| (score.fingerprint, score.hypothesis.format.id(), score.hypothesis.count);
        let mut classes: Vec<_> = self.perfect_scores().map(class).collect();
        classes.order_by(Ord::cmp);
        classes.dedup();
        classes.len() as u32
    }

    /// The most significant hypotheses, one of each group that the sample cannot distinguish.
    pub fn best_fits(&self, limit: usize) -> Vec<Fit> {
        self.distinct(self.scores.iter(), limit)
    }

    /// The best hypotheses that match every key.
    pub fn perfect_fits(&self, limit: usize) -> Vec<Fit> {
        self.distinct(self.perfect_scores(), limit)
    }

    /// The other partitioners with the key format and partition count of the first `identified` producer, most matches first.
    pub fn alternatives_to(&self, identified: &[Fit], limit: usize) -> Vec<Fit> {
        let Some(first) = identified.first() else { return Vec::new() };
        let is_alternative = |score: &&Score| {
            score.hypothesis.has_format_and_count_of(&first.hypothesis)
                && !identified.iter().any(|producer| producer.equivalent.contains(&score.hypothesis))
        };
        let mut scores: Vec<&Score> = self.scores.iter().filter(is_alternative).collect();
        scores.order_by_key(|score| Reverse(score.matches));
        self.distinct(scores.into_iter(), limit)
    }

    fn perfect_scores(&self) -> impl Iterator<Item = &Score> {
        self.scores.iter().filter(|score| score.matches == self.sample_size)
    }

    fn fit(&self, score: &Score) -> Fit {
        let equivalent = self.scores.iter().filter(|other| other.is_equivalent(score)).map(|other| other.hypothesis);
        Fit { hypothesis: score.hypothesis, equivalent: equivalent.collect() }
    }

    /// The first `limit` of `scores` that the sample can distinguish from each other.
    fn distinct<'a>(&self, scores: impl Iterator<Item = &'a Score>, limit: usize) -> Vec<Fit> {
        let mut distinct: Vec<&Score> = Vec::new();
        for score in scores {
            if !distinct.iter().any(|known| known.is_equivalent(score)) {
                distinct.push(score);
            }
            if distinct.len() == limit {
                break;
            }
        }
        distinct.into_iter().map(|score| self.fit(score)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{Hypothesis, SampledKey};
    use crate::scenario::Scenario;

    #[test]
    fn a_partition_that_two_producers_compute_is_ruled_out_once() {
        let producer = Hypothesis::configured(&Scenario::default().a).unwrap();
        let shares = [1.0 / 6.0; 6];
        // Java sends BBCA to partition 0 of 6, which leaves five.
        let key = SampledKey::new(b"BBCA", 1, &shares, &[producer, producer]);
        assert!((key.chance_of(1, &shares) - 0.2).abs() < 1e-12);
    }
}
