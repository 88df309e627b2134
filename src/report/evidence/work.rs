//! The work on what was seen, piece by piece: of a million keys each piece is kept, and the next call goes on behind it.

use alloc::{rc::Rc, vec::Vec};
use core::cell::RefCell;

use super::{
    Coverage, Found,
    chance::{enough, keys_needed},
    rules::{self, Score, Screen, Tried},
};
use crate::{
    order::OrderBy,
    partitioner::PartitionCount,
    scenario::{Scenario, Seen, Table, Topic},
};

/// All rules are held against so many keys, spread evenly; the best of them then against all.
const SAMPLE: usize = 512;
/// So many clients are looked for in one topic.
const WRITERS: usize = 3;
/// A client must explain so much more of what is left than chance does: any two rules have something in common, and of very many
/// records even that is no chance.
const LEAST: f64 = 0.05;
/// So many results over all keys are kept.
const PASSES: usize = 24;

/// What an answer hangs on beside what was seen.
#[derive(Clone)]
pub(super) struct Asked {
    count: PartitionCount,
    schema: u32,
    client: alloc::string::String,
    format: crate::key::Format,
    data: Rc<Table>,
}

impl Asked {
    pub(super) fn of(topic: &Topic, scenario: &Scenario) -> Self {
        Self {
            count: topic.partitions,
            schema: topic.schema,
            client: topic.client.id().into(),
            format: topic.format,
            data: Rc::clone(&scenario.data),
        }
    }

    /// Whether all rules were held against the keys for the same count and schema.
    fn screens_alike(&self, other: &Self) -> bool {
        (self.count, self.schema) == (other.count, other.schema)
    }

    fn is(&self, other: &Self) -> bool {
        self.screens_alike(other)
            && (&self.client, self.format) == (&other.client, other.format)
            && Rc::ptr_eq(&self.data, &other.data)
    }
}

/// What is kept with what was seen.
#[derive(Default)]
pub(super) struct Kept(RefCell<Pieces>);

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

#[derive(Default)]
struct Pieces {
    counted: Option<Rc<Counted>>,
    found: Option<(Asked, Rc<Found>)>,
    screened_for: Option<Asked>,
    /// By the rules that were known before.
    screens: Vec<(Vec<Tried>, Rc<Screened>)>,
    passes: Vec<Rc<Pass>>,
    unfinished: Option<Pass>,
}

impl Kept {
    pub(super) fn found(&self, asked: &Asked) -> Option<Rc<Found>> {
        let pieces = self.0.borrow();
        pieces.found.as_ref().filter(|(other, _)| other.is(asked)).map(|(_, found)| Rc::clone(found))
    }

    pub(super) fn keep(&self, asked: Asked, found: Found) -> Rc<Found> {
        let found = Rc::new(found);
        self.0.borrow_mut().found = Some((asked, Rc::clone(&found)));
        found
    }
}

/// Which of the keys a rule fits.
pub(super) struct Pass {
    tried: Tried,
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

/// Holds rules against all that was seen.
pub(super) struct Fits<'a> {
    pub(super) seen: &'a Seen,
    kept: &'a Kept,
    /// How many rows may still be looked at now.
    left: usize,
}

impl<'a> Fits<'a> {
    pub(super) fn new(seen: &'a Seen, kept: &'a Kept, asked: &Asked, left: usize) -> Self {
        let pieces = &mut *kept.0.borrow_mut();
        if !pieces.screened_for.as_ref().is_some_and(|other| other.screens_alike(asked)) {
            pieces.screened_for = Some(asked.clone());
            pieces.screens.clear();
        }
        Self { seen, kept, left }
    }

    /// Without an end, for a rule that is known.
    pub(super) fn all(seen: &'a Seen, kept: &'a Kept) -> Self {
        Self { seen, kept, left: usize::MAX }
    }

    /// How many there are of what was seen.
    pub(super) fn counted(&self) -> Rc<Counted> {
        let counted = &mut self.kept.0.borrow_mut().counted;
        Rc::clone(counted.get_or_insert_with(|| Rc::new(Counted::of(self.seen))))
    }

    /// All rules held against rows that the known ones do not fit.
    pub(super) fn screen(&self, rows: &[u32], known: &[Tried], topic: &Topic) -> Rc<Screened> {
        let there = |pieces: &Pieces| {
            let found = pieces.screens.iter().find(|(other, _)| other == known);
            found.map(|(_, screen)| Rc::clone(screen))
        };
        if let Some(screen) = there(&self.kept.0.borrow()) {
            return screen;
        }
        let spread = |rows: &[u32]| -> Vec<u32> {
            let all = rows.len().min(SAMPLE);
            (0..all).filter_map(|at| rows.get(at * rows.len() / all).copied()).collect()
        };
        let counted = self.counted();
        let counts = rules::counts(topic.partitions, counted.highest);
        let count = counts.first().copied().unwrap_or(topic.partitions);
        let shares = rules::shares(self.seen, &spread(&counted.rows), count.get());
        let screen = rules::screen(self.seen, &spread(rows), &shares, known, &counts, topic.schema);
        let screen = Rc::new(Screened(screen, count));
        self.kept.0.borrow_mut().screens.push((known.to_vec(), Rc::clone(&screen)));
        screen
    }

    /// Those who are certain to have written records, each by what the ones before it leave; `None` where there is more work than was asked for.
    pub(super) fn writers(&mut self, topic: &Topic) -> Option<Vec<Writer>> {
        let (mut writers, mut known) = (Vec::<Writer>::new(), Vec::new());
        let mut rows = self.counted().rows.clone();
        while writers.len() < WRITERS && !rows.is_empty() {
            let Some(writer) = self.screen(&rows, &known, topic).certain() else { break };
            let pass = self.pass(writer.tried)?;
            rows.retain(|row| !pass.fits(*row as usize));
            known.push(writer.tried);
            writers.push(writer);
        }
        Some(writers)
    }

    /// Which of all keys a rule fits; `None` where there is more work than was asked for.
    pub(super) fn pass(&mut self, tried: Tried) -> Option<Rc<Pass>> {
        let pieces = &mut *self.kept.0.borrow_mut();
        if let Some(pass) = pieces.passes.iter().find(|pass| pass.tried == tried) {
            return Some(Rc::clone(pass));
        }
        let unfinished = pieces.unfinished.take().filter(|pass| pass.tried == tried);
        let mut pass = unfinished.unwrap_or(Pass { tried, fits: Vec::new(), records: 0 });
        let begin = pass.fits.len();
        for row in (begin..self.seen.len()).take(self.left) {
            let place = self.seen.place(row).filter(|(key, _)| !key.is_empty());
            let fits = place.is_some_and(|(key, partition)| tried.place(key) == Some(partition));
            pass.fits.push(fits);
            if fits {
                pass.records = pass.records.saturating_add(self.seen.records(row));
            }
        }
        self.left -= (pass.fits.len() - begin).min(self.left);
        if pass.fits.len() < self.seen.len() {
            pieces.unfinished = Some(pass);
            return None;
        }
        let pass = Rc::new(pass);
        if pieces.passes.len() == PASSES {
            pieces.passes.remove(0);
        }
        pieces.passes.push(Rc::clone(&pass));
        Some(pass)
    }
}
