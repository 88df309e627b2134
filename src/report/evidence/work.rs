//! Tests partitioners against the observed records: all of them on a sample, and the best ones on every key.

use alloc::{rc::Rc, vec::Vec};

use super::{
    Coverage,
    chance::{enough, keys_needed},
    rules::{self, Score, Screen, Tried},
};
use crate::{
    cache::{Budget, Job, Sliced},
    order::OrderBy,
    partitioner::PartitionCount,
    scenario::{Seen, Topic},
};

/// All rules are held against so many keys, spread evenly; the best of them then against all.
const SAMPLE: usize = 512;
/// So many clients are looked for in one topic.
const WRITERS: usize = 3;
/// A client must explain so much more of what is left than chance does: any two rules have something in common, and of very many
/// records even that is no chance.
const LEAST: f64 = 0.05;

/// What was seen, counted once.
pub(super) struct Counted {
    /// The rows that have a key.
    pub(super) rows: Vec<u32>,
    /// How many records they have, and how many have no key or an empty one.
    pub(super) records: [u32; 2],
    /// The highest partition of them.
    highest: u32,
    pub(super) coverage: Coverage,
}

impl Counted {
    fn of(seen: &Seen) -> Self {
        let mut counted = Self { rows: Vec::new(), records: [0; 2], highest: 0, coverage: Coverage::of(seen) };
        for row in 0..seen.len() {
            let place = seen.place(row).filter(|(key, _)| !key.is_empty());
            if let Some((_, partition)) = place {
                counted.rows.push(row as u32);
                counted.highest = counted.highest.max(partition);
            }
            let records = &mut counted.records[usize::from(place.is_none())];
            *records = records.saturating_add(seen.records(row));
        }
        counted
    }
}

/// Which of the keys a rule fits.
#[derive(Default)]
pub(super) struct Pass {
    fits: Vec<bool>,
    /// How many records they have.
    pub(super) records: u32,
}

impl Pass {
    pub(super) fn fits(&self, row: usize) -> bool {
        self.fits.get(row) == Some(&true)
    }
}

/// A rule that explains some of the records, with those that the seen keys do not tell from it.
#[derive(Clone)]
pub(super) struct Writer {
    pub(super) tried: Tried,
    pub(super) alike: Vec<Tried>,
}

/// All rules held against some keys.
pub(super) struct Screened(Screen, PartitionCount);

impl core::ops::Deref for Screened {
    type Target = Screen;

    fn deref(&self) -> &Screen {
        &self.0
    }
}

impl Screened {
    fn writer(&self, score: &Score) -> Writer {
        let same = |other: &&Score| {
            other.outcome == score.outcome
                && (other.tried.format, other.tried.count) == (score.tried.format, score.tried.count)
        };
        Writer { tried: score.tried, alike: self.scores.iter().filter(same).map(|other| other.tried).collect() }
    }

    /// How many rules were tried beside this one. Half of what chance may do is left to the count that the topic has, and half to all others.
    fn tried_with(&self, score: &Score) -> u32 {
        self.tried[usize::from(score.tried.count != self.1)].saturating_mul(2)
    }

    /// The best rule, if it is certain.
    fn certain(&self) -> Option<Writer> {
        let best = self.scores.first()?;
        let share = f64::from(best.fit) / f64::from(self.keys.max(1));
        let is_certain =
            best.surprise >= enough(self.tried_with(best)) && share - best.chance >= LEAST * (1.0 - best.chance);
        is_certain.then(|| self.writer(best))
    }

    /// How many outcomes fit every key.
    pub(super) fn fitting_all(&self) -> u32 {
        let outcome = |score: &Score| (score.outcome, score.tried.format.id(), score.tried.count);
        let fitting = self.scores.iter().filter(|score| score.fit == self.keys).map(outcome);
        let mut outcomes: Vec<_> = fitting.collect();
        outcomes.order_by(Ord::cmp);
        outcomes.dedup();
        outcomes.len() as u32
    }

    /// The rules that fit best, each outcome once.
    pub(super) fn fitting(&self, most: usize) -> Vec<Writer> {
        self.distinct(self.scores.iter(), most)
    }

    /// The same of those that fit every key.
    pub(super) fn fitting_every_key(&self, most: usize) -> Vec<Writer> {
        self.distinct(self.scores.iter().filter(|score| score.fit == self.keys), most)
    }

    /// What else explains some of the records, to compare with those that are known: each other rule for the same keys and count.
    pub(super) fn others(&self, known: &[Writer], most: usize) -> Vec<Writer> {
        let Some(first) = known.first().map(|writer| writer.tried) else { return Vec::new() };
        let is_alike = |score: &&Score| (score.tried.count, score.tried.format) == (first.count, first.format);
        let mut scores: Vec<&Score> = self.scores.iter().filter(is_alike).collect();
        scores.order_by_key(|score| core::cmp::Reverse(score.fit));
        let is_known = |score: &Score| known.iter().any(|writer| writer.alike.contains(&score.tried));
        scores.retain(|score| !is_known(score));
        self.distinct(scores.into_iter(), most)
    }

    fn distinct<'a>(&self, scores: impl Iterator<Item = &'a Score>, most: usize) -> Vec<Writer> {
        let mut outcomes = Vec::new();
        let mut writers = Vec::new();
        for score in scores {
            let outcome = (score.outcome, score.tried.format, score.tried.count);
            if !outcomes.contains(&outcome) {
                outcomes.push(outcome);
                writers.push(self.writer(score));
            }
            if writers.len() == most {
                break;
            }
        }
        writers
    }

    /// Whether more keys could make the best rule certain: it fits all of them, or they are too few to say.
    pub(super) fn is_few(&self) -> bool {
        self.more_keys() > 0
    }

    /// How many more they would have to be.
    pub(super) fn more_keys(&self) -> u32 {
        let Some(best) = self.scores.first() else { return 0 };
        // By a rule that has nothing to do with them, about as many stand in each partition.
        let needed = keys_needed(self.tried_with(best), 1.0 / f64::from(best.tried.count.get().max(2)));
        let more = needed.map_or(0, |needed| needed.saturating_sub(self.keys));
        if best.fit == self.keys { more.max(1) } else { more }
    }
}

/// Tests rules against one topic's observed records.
pub(super) struct Fits<'a> {
    pub(super) seen: &'a Seen,
    pub(super) budget: &'a Budget,
}

impl Fits<'_> {
    pub(super) fn counted(&self) -> Sliced<Rc<Counted>> {
        static COUNT: Job<(), Counted> = Job::new(1);
        COUNT.once((self.seen.table().cache(), ()), self.budget, self.seen.len(), || Ok(Counted::of(self.seen)))
    }

    /// Tests all rules on a sample of `rows`, which the `known` rules do not fit.
    pub(super) fn screen(&self, rows: &[u32], known: &[Tried], topic: &Topic) -> Sliced<Rc<Screened>> {
        static SCREEN: Job<(PartitionCount, u32, Vec<Tried>), Screened> = Job::new(WRITERS);
        let key = (topic.partitions, topic.schema, known.into());
        SCREEN.once((self.seen.table().cache(), key), self.budget, rows.len().min(SAMPLE) * 64, || {
            let spread = |rows: &[u32]| -> Vec<u32> {
                let all = rows.len().min(SAMPLE);
                (0..all).filter_map(|at| rows.get(at * rows.len() / all).copied()).collect()
            };
            let counted = self.counted()?;
            let counts = rules::counts(topic.partitions, counted.highest);
            let count = counts.first().copied().unwrap_or(topic.partitions);
            let shares = rules::shares(self.seen, &spread(&counted.rows), count.get());
            Ok(Screened(rules::screen(self.seen, &spread(rows), &shares, known, &counts, topic.schema), count))
        })
    }

    /// The rules that certainly wrote records, each judged by what the ones before it leave.
    pub(super) fn writers(&self, topic: &Topic) -> Sliced<Vec<Writer>> {
        let (mut writers, mut known) = (Vec::<Writer>::new(), Vec::new());
        let mut rows = self.counted()?.rows.clone();
        while writers.len() < WRITERS && !rows.is_empty() {
            let Some(writer) = self.screen(&rows, &known, topic)?.certain() else { break };
            let pass = self.pass(writer.tried)?;
            rows.retain(|row| !pass.fits(*row as usize));
            known.push(writer.tried);
            writers.push(writer);
        }
        Ok(writers)
    }

    /// Tests one rule on every key.
    pub(super) fn pass(&self, tried: Tried) -> Sliced<Rc<Pass>> {
        static PASS: Job<Tried, Pass> = Job::new(24);
        let Self { seen, budget } = *self;
        PASS.run(
            (seen.table().cache(), tried),
            budget,
            || Ok(Pass::default()),
            |pass| {
                budget.scan(&mut (pass.fits.len()..seen.len()), 1, |rows| {
                    for row in rows {
                        let place = seen.place(row).filter(|(key, _)| !key.is_empty());
                        let fits = place.is_some_and(|(key, partition)| tried.place(key) == Some(partition));
                        pass.fits.push(fits);
                        pass.records = pass.records.saturating_add(if fits { seen.records(row) } else { 0 });
                    }
                })
            },
        )
    }
}
