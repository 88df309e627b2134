//! Every rule by which the records may have come to their partitions: the hashes and sign steps of the catalog, the key formats
//! that the keys allow, and the counts that the topic has or may have had.

use alloc::{borrow::Cow, vec, vec::Vec};

use super::chance::surprise;
use crate::{
    hash::Digest,
    key::Format,
    order::OrderBy,
    partitioner::{
        Handling, PartitionCount, Partitioner, Rule, Takes,
        catalog::{self, KAFKA},
    },
    scenario::{Seen, Topic, partitions},
};

/// A rule with the format of the keys and the count that go with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tried {
    pub(super) rule: Partitioner,
    pub(super) format: Format,
    pub(super) count: PartitionCount,
}

impl Tried {
    /// What a client does with every key that is there: how it treats the others says nothing here. Patterns are not tried.
    pub(super) fn new(client: &Partitioner, format: Format, count: PartitionCount) -> Option<Self> {
        let takes = match client.takes {
            takes @ (Takes::TextCut | Takes::Unframed) => takes,
            _ => Takes::Bytes,
        };
        let rule = Partitioner { takes, null_key: Handling::Hashed, empty_key: Handling::Hashed, ..*client };
        (matches!(client.rule, Rule::Hash(..)) && format != Format::Pattern).then_some(Self { rule, format, count })
    }

    /// What a topic's client does. Ranges that are not equal are not tried.
    pub(super) fn of(topic: &Topic) -> Option<Self> {
        let is_equal = topic.ranges(topic.partitions).next().is_none();
        Self::new(topic.partitioner(), topic.format, topic.partitions).filter(|_| is_equal)
    }

    /// Where it puts a key.
    pub(super) fn place(&self, key: &[u8]) -> Option<u32> {
        let digest = self.rule.digest(Some(&self.format.bytes(key).ok()?)).ok()?;
        Some(self.rule.reduce(digest, self.count))
    }

    /// The rows of the catalog that have this rule and take these keys, those first that a client takes if nobody chooses.
    pub(super) fn clients(&self, key: &[u8]) -> Vec<&'static str> {
        let bytes = self.format.bytes(key).unwrap_or_default();
        let takes = |row: &&Partitioner| row.agrees(&self.rule) && row.digest(Some(&bytes)).is_ok();
        let mut ids: Vec<_> = KAFKA.iter().filter(takes).map(|row| row.id).collect();
        ids.order_by_key(|id| catalog::row(id).is_none_or(|row| row.default_in.is_none()));
        ids
    }
}

/// How well a rule fits.
#[derive(Clone, Debug)]
pub(super) struct Score {
    pub(super) tried: Tried,
    /// How many of the keys are where it puts them.
    pub(super) fit: u32,
    /// How likely that is for a key by chance.
    pub(super) chance: f64,
    /// See [`surprise`].
    pub(super) surprise: f64,
    /// Stands for the places of all keys: rules with the same one cannot be told apart by them.
    pub(super) outcome: u64,
}

/// All rules held against the same keys, the best one first.
pub(super) struct Screen {
    pub(super) scores: Vec<Score>,
    /// How many keys there were.
    pub(super) keys: u32,
    /// How many rules were tried at the count that the topic has, and at all others.
    pub(super) tried: [u32; 2],
}

/// Past so many partitions only some of the counts are tried that a topic may have had.
const EVERY_COUNT: u32 = 64;
/// Those that people like.
const USUAL: [u32; 22] = [2, 3, 4, 5, 6, 8, 9, 10, 12, 15, 16, 18, 20, 24, 25, 30, 32, 36, 40, 48, 50, 60];

/// The counts to try, the likeliest first: that of the topic unless a record was seen above it, then those it may have had before.
pub(super) fn counts(topic: PartitionCount, highest: u32) -> Vec<PartitionCount> {
    let (set, least) = (topic.get(), highest.saturating_add(1));
    let mut counts = Vec::new();
    let mut add = |count: u32| {
        if count > 0 && !counts.contains(&partitions(count)) {
            counts.push(partitions(count));
        }
    };
    if set >= least {
        add(set);
    }
    // With few records none may have been seen in the last partitions.
    (least..=least + least / 4 + 1).filter(|count| set < least || *count < set).for_each(&mut add);
    let most = set.max(least);
    if most <= EVERY_COUNT {
        (2..most).rev().for_each(&mut add);
    } else {
        (2..=8).filter(|parts| most % parts == 0).for_each(|parts| add(most / parts));
        USUAL.into_iter().for_each(&mut add);
    }
    counts
}

/// The largest partition count at which one partitioner places every sampled key where it was observed.
///
/// Records from partitions 0 to 5 of 12 also fit a count of 6, but those of a topic with 6 do not fit 12.
pub(super) fn largest_count(seen: &Seen, rows: &[u32], format: Format, least: u32) -> Option<u32> {
    /// A wrong count fits this many keys once in a billion times.
    const MIN_KEYS: usize = 30;
    const MAX_KEYS: usize = 128;
    const MAX_COUNT: u32 = 1_024;
    let sampled = rows.len().min(MAX_KEYS);
    let keys = (0..sampled).filter_map(|index| seen.place(*rows.get(index * rows.len() / sampled)? as usize));
    let keys: Vec<_> = keys.filter_map(|(key, partition)| Some((format.bytes(key).ok()?, partition))).collect();
    let largest = |rule: Partitioner| {
        let digests: Vec<_> =
            keys.iter().map(|(key, at)| Some((rule.digest(Some(key)).ok()?, *at))).collect::<Option<_>>()?;
        let fits = |count: &u32| digests.iter().all(|(digest, at)| rule.reduce(*digest, partitions(*count)) == *at);
        // A hash that is the key itself fits every large count.
        (least.max(2)..=MAX_COUNT).rev().find(fits).filter(|count| *count < MAX_COUNT)
    };
    rules().into_iter().filter(|_| keys.len() >= MIN_KEYS).filter_map(largest).max()
}

/// Rules that hash for Kafka, each once.
fn rules() -> Vec<Partitioner> {
    let mut rules: Vec<Partitioner> = Vec::new();
    for row in KAFKA {
        if let Some(tried) = Tried::new(row, Format::Text, PartitionCount::ONE)
            && !rules.iter().any(|rule| rule.agrees(row))
        {
            rules.push(tried.rule);
        }
    }
    rules
}

/// The keys in each format that takes all of them; formats that write the same bytes are one.
fn formats(keys: &[&[u8]], schema: u32) -> Vec<(Format, Vec<Vec<u8>>)> {
    let mut formats: Vec<(Format, Vec<Vec<u8>>)> = Vec::new();
    for format in Format::ALL.iter().filter_map(|format| Format::from_id(format.id(), schema)) {
        let bytes: Result<Vec<_>, _> = keys.iter().map(|key| format.bytes(key).map(Cow::into_owned)).collect();
        if let Ok(bytes) = bytes
            && !formats.iter().any(|(_, other)| *other == bytes)
        {
            formats.push((format, bytes));
        }
    }
    formats
}

/// Holds every rule against some of what was seen: rows of `seen`, which the rules that are known already do not fit.
pub(super) fn screen(
    seen: &Seen,
    rows: &[u32],
    shares: &[f64],
    known: &[Tried],
    counts: &[PartitionCount],
    schema: u32,
) -> Screen {
    let all: Vec<(&[u8], u32)> = rows.iter().filter_map(|row| seen.place(*row as usize)).collect();
    let keys: Vec<&[u8]> = all.iter().map(|(key, _)| *key).collect();
    let share = |partition: u32| shares.get(partition as usize).copied().unwrap_or(0.0);
    // A key that a known rule does not fit can be anywhere but where that rule puts it.
    let taken: Vec<Vec<u32>> =
        keys.iter().map(|key| known.iter().filter_map(|tried| tried.place(key)).collect()).collect();
    let left: Vec<f64> =
        taken.iter().map(|taken| 1.0 / (1.0 - taken.iter().map(|at| share(*at)).sum::<f64>()).max(1e-9)).collect();
    let (rules, formats) = (rules(), formats(&keys, schema));
    let mut scores = Vec::new();
    let mut hashed: Vec<(Partitioner, Vec<Option<Digest>>)> = Vec::new();
    for (format, bytes) in &formats {
        hashed.clear();
        for rule in &rules {
            let same = |other: &Partitioner| match (other.rule, rule.rule) {
                (Rule::Hash(other_hash, _), Rule::Hash(hash, _)) => other_hash == hash && other.takes == rule.takes,
                _ => false,
            };
            if !hashed.iter().any(|(other, _)| same(other)) {
                hashed.push((*rule, bytes.iter().map(|bytes| rule.digest(Some(bytes)).ok()).collect()));
            }
            let Some((_, digests)) = hashed.iter().find(|(other, _)| same(other)) else { continue };
            let dividends: Option<Vec<u32>> = digests.iter().map(|digest| rule.dividend((*digest)?)).collect();
            for count in counts {
                let (mut fit, mut chance, mut outcome) = (0, 0.0, 0_u64);
                for (at, (_, partition)) in all.iter().enumerate() {
                    let place = match &dividends {
                        Some(dividends) => dividends.get(at).map(|dividend| count.rest(*dividend)),
                        None => digests.get(at).copied().flatten().map(|digest| rule.reduce(digest, *count)),
                    };
                    let place = place.unwrap_or(u32::MAX);
                    outcome = (outcome ^ u64::from(place)).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(23);
                    fit += u32::from(place == *partition);
                    if !taken.get(at).is_some_and(|taken| taken.contains(&place)) {
                        chance += share(place) * left.get(at).copied().unwrap_or(1.0);
                    }
                }
                let chance = (chance / all.len().max(1) as f64).min(1.0);
                let tried = Tried { rule: *rule, format: *format, count: *count };
                let surprise = surprise(fit, all.len() as u32, chance);
                scores.push(Score { tried, fit, chance, surprise, outcome });
            }
        }
    }
    // Of equals that of the count that the topic has, then of the format that comes first.
    let later = |score: &Score| Some(&score.tried.count) != counts.first();
    scores.order_by(|one, other| other.surprise.total_cmp(&one.surprise).then(later(one).cmp(&later(other))));
    let at_one_count = (rules.len() * formats.len()) as u32;
    Screen { scores, keys: all.len() as u32, tried: [at_one_count, at_one_count * (counts.len().max(1) - 1) as u32] }
}

/// The part of all keys that is in each partition, as far as so few say: one more is taken to be in each of the topic's partitions.
pub(super) fn shares(seen: &Seen, rows: &[u32], count: u32) -> Vec<f64> {
    let mut shares = vec![1.0; count as usize];
    for (_, partition) in rows.iter().filter_map(|row| seen.place(*row as usize)) {
        if let Some(share) = shares.get_mut(partition as usize) {
            *share += 1.0;
        }
    }
    let all: f64 = shares.iter().sum();
    shares.iter().map(|share| share / all).collect()
}
