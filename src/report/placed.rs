//! Where every key goes in both topics, and how many go the same way.
//!
//! Hashes are kept with the rows, so that a place is a division and no list of places is needed.

use alloc::{borrow::Cow, rc::Rc, vec, vec::Vec};
use core::{cell::OnceCell, ops::Range};

use super::kept::{AtCounts, Kept, Own};
use crate::{
    copartition::{Alignment, Cell, Pair},
    key,
    order::ascending,
    partitioner::Placement,
    scenario::{Issue, Scenario, Table, Topic, TopicId, hashed::Hashed, issue},
};

mod gather;

pub(crate) use gather::{Gathered, Gathering, Spot};

/// A key with its places.
#[derive(Clone, Copy)]
pub(crate) struct Placed<'a> {
    /// Its place among the rows as they were given.
    pub(crate) id: u32,
    /// As it was typed; where topic A's record has no key, topic B's.
    pub(crate) key: &'a [u8],
    /// The key in topic B, the same one unless the topics are keyed in different ways.
    pub(crate) key_b: &'a [u8],
    /// In thousandths.
    pub(crate) weight: u64,
    /// Whether the format of a topic cannot take it.
    pub(crate) left_out: bool,
    pub(crate) a: Side,
    pub(crate) b: Side,
}

/// A key in one topic.
#[derive(Clone, Copy)]
pub(crate) struct Side {
    /// How it comes to its partition, or why it has none.
    way: Placement,
    /// Its partition, where it has one of its own.
    pub(crate) at: Option<u32>,
}

impl Side {
    /// Where the record lies that has no key here, or the key's own partition.
    pub(crate) fn shown(&self) -> Option<u32> {
        at(self.way)
    }
}

impl Placed<'_> {
    /// Both places, where it has both.
    fn pair(&self) -> Option<Pair> {
        Some(Pair { a: self.a.at?, b: self.b.at?, weight: self.weight })
    }

    pub(crate) fn lines_up(&self) -> Option<bool> {
        self.pair().map(|pair| pair.a == pair.b)
    }

    /// How it comes to its partition on one of its sides.
    pub(crate) fn way(&self, side: &Side) -> &'static str {
        if self.left_out { "left-out" } else { side.way.id() }
    }
}

/// The partition of a placement that is one.
pub(crate) const fn at(placement: Placement) -> Option<u32> {
    match placement {
        Placement::At(partition) => Some(partition),
        _ => None,
    }
}

/// What there is of a row.
#[derive(Clone, Copy, PartialEq)]
enum Look {
    NoKey,
    /// A key that the format of a topic cannot take.
    LeftOut,
    /// Its partitions; [`NOWHERE`](crate::scenario::hashed::NOWHERE) where it has none of its own.
    At([u32; 2]),
}

/// Where every key goes.
pub(crate) struct Places<'a> {
    pub(crate) rows: &'a Table,
    topics: [&'a Topic; 2],
    pub(crate) hashed: [Rc<Hashed>; 2],
    /// How a record without a key goes.
    without: [Placement; 2],
    /// All pairs of partitions that have keys, by A, then B; those without a partition last.
    pub(crate) spots: Rc<Vec<Spot>>,
    /// How many rows have a key.
    pub(crate) keys: u32,
    /// How many of those have one that a format cannot take.
    pub(crate) left_out: u32,
    /// The first row without any key.
    pub(crate) no_key: Option<usize>,
    /// What the keys weigh that are not left out, in thousandths.
    pub(crate) total: u64,
    /// The row that is pinned.
    pub(crate) pin: Option<u32>,
}

/// Counts of a topic at which it is asked how much lines up.
#[derive(Clone, Copy)]
pub(super) struct Asked<'a> {
    pub(super) counts: &'a [u32],
    /// The topic whose counts they are.
    pub(super) id: TopicId,
    /// Whether Change asks, beside Alignment.
    pub(super) for_change: bool,
}

/// Places every row, and holds so many of them against the counts that are asked about; whether all of that is done.
pub(super) fn prepare(scenario: &Scenario, asked: Option<Asked>, most: usize) -> bool {
    let rows = &*scenario.rows;
    if rows.len() <= most {
        return true;
    }
    let column = usize::from(rows.columns().len() > 1);
    let mut places = Places::empty(
        scenario,
        [rows.hashed(&scenario.a, 0, TopicId::A), rows.hashed(&scenario.b, column, TopicId::B)],
    );
    let kept = Kept::with(rows);
    if kept.gathered.iter().all(|last| last.get(&|gathered| gathered.is(&places)).is_none()) {
        places.gather_on(most);
        return false;
    }
    // A row is held against every count.
    asked.is_none_or(|Asked { counts, id, for_change }| {
        places.count_on(id, counts, for_change, (most / 8).max(1)).is_some()
    })
}

impl<'a> Places<'a> {
    /// Places every row with a key, and adds an issue for each kind of key that a format cannot take.
    pub(super) fn new(scenario: &'a Scenario, issues: &mut Vec<Issue>) -> Self {
        let topics = [&scenario.a, &scenario.b];
        let rows = &*scenario.rows;
        let two_keys = rows.columns().len() > 1;
        let hashed = [rows.hashed(topics[0], 0, TopicId::A), rows.hashed(topics[1], usize::from(two_keys), TopicId::B)];
        let same_bytes = topics[0].written() == topics[1].written() && !two_keys;
        let without = topics.map(|topic| topic.place(None));
        let named = |pin: &Vec<u8>| (0..rows.len()).find(|&row| rows.name(row).is_some_and(|name| *name == **pin));
        let pin = scenario.view.pin.as_ref().and_then(named).map(|row| row as u32);
        let mut places = Self { without, pin, ..Self::empty(scenario, hashed) };
        places.tell(same_bytes, issues);
        places.gather();
        places
    }

    /// Places that were not looked at.
    fn empty(scenario: &'a Scenario, hashed: [Rc<Hashed>; 2]) -> Self {
        let (rows, topics) = (&*scenario.rows, [&scenario.a, &scenario.b]);
        let without = [Placement::NotComputed; 2];
        Self {
            rows,
            topics,
            hashed,
            without,
            spots: Rc::default(),
            keys: 0,
            left_out: 0,
            no_key: None,
            total: 0,
            pin: None,
        }
    }

    /// An issue for each kind of key that a format cannot take, in the order of the rows.
    fn tell(&self, same_bytes: bool, issues: &mut Vec<Issue>) {
        let [a, b] = &self.hashed;
        let mut refused = a.refused.iter().map(|one| ("a.format", 0, one)).collect::<Vec<_>>();
        if !same_bytes {
            refused.extend(b.refused.iter().map(|one| ("b.format", 1, one)));
        }
        for place in ascending(refused.iter().map(|(_, _, (row, _, _))| u64::from(*row))) {
            let Some(&(field, column, &(row, error, count))) = refused.get(place as usize) else { continue };
            let column = if self.rows.columns().len() > 1 { column } else { 0 };
            let key = self.rows.cell(row as usize, column).unwrap_or_default();
            issue::tell(issues, field, error.code(), &super::label(key), "");
            if let Some(issue) = issues.last_mut() {
                issue.count = count;
            }
        }
    }

    /// Looks at each row once, unless that is kept.
    fn gather(&mut self) {
        while !self.gather_on(usize::MAX) {}
    }

    /// The same for so many rows; whether these were the last ones.
    fn gather_on(&mut self, most: usize) -> bool {
        let kept = Kept::with(self.rows);
        let there = kept.gathered.iter().find_map(|last| last.get(&|gathered| gathered.is(self)));
        let gathered = if let Some(there) = there {
            there
        } else {
            let now = kept.gathering.take().filter(|now| now.gathered.is(self));
            let mut now = now.unwrap_or_else(|| Gathering::new(self));
            if !now.go_on(self, most) {
                kept.gathering.set(Some(now));
                return false;
            }
            // A topic whose change is asked about is held against itself beside the other one.
            let place = kept.next_gathered.get();
            kept.next_gathered.set(!place);
            kept.gathered[usize::from(place)].keep(now.gathered)
        };
        self.spots = Rc::clone(&gathered.spots);
        (self.keys, self.left_out, self.no_key) = (gathered.keys, gathered.left_out, gathered.no_key);
        self.total = self.spots.iter().fold(0, |sum, spot| sum.saturating_add(spot.weight));
        true
    }

    fn look(&self, row: usize) -> Look {
        let [a, b] = &self.hashed;
        match () {
            () if a.is_left_out(row) || b.is_left_out(row) => Look::LeftOut,
            () if !a.has_key(row) && !b.has_key(row) => Look::NoKey,
            () => Look::At([a.at(row, self.topics[0].partitions), b.at(row, self.topics[1].partitions)]),
        }
    }

    /// A row with its places; `None` where it has no key.
    pub(crate) fn get(&self, row: u32) -> Option<Placed<'a>> {
        let place = row as usize;
        let rows = self.rows;
        let key_a = rows.cell(place, 0);
        let key_b = if rows.columns().len() > 1 { rows.cell(place, 1) } else { key_a };
        let key = key_a.or(key_b)?;
        let left_out = self.look(place) == Look::LeftOut;
        let side = |side: usize, has_key: bool| {
            let way = match self.hashed[side].way(place, self.topics[side].partitions) {
                _ if left_out => return Side { way: Placement::NotComputed, at: None },
                Some(way) if has_key => way,
                _ => return Side { way: self.without[side], at: None },
            };
            Side { way, at: at(way) }
        };
        Some(Placed {
            id: row,
            key,
            key_b: key_b.unwrap_or(key),
            weight: rows.weight(place).thousandths(),
            left_out,
            a: side(0, key_a.is_some()),
            b: side(1, key_b.is_some()),
        })
    }

    /// The keys, the heaviest first.
    pub(crate) fn ranked<'b>(&'b self) -> Ranked<'a, 'b> {
        Ranked { places: self, own: None }
    }

    /// The key that was given first.
    pub(crate) fn given_first(&self) -> Option<Placed<'a>> {
        (0..self.rows.len() as u32).find_map(|row| self.get(row))
    }

    /// The key that is pinned.
    pub(crate) fn pinned(&self) -> Option<Placed<'a>> {
        self.get(self.pin?)
    }

    /// How much has the same partition in both topics.
    pub(crate) fn alignment(&self) -> Alignment {
        let mut sum = Alignment::default();
        for cell in self.cells() {
            sum.keys += cell.keys;
            sum.weight = sum.weight.saturating_add(cell.weight);
            if cell.a == cell.b {
                sum.keys_together += cell.keys;
                sum.weight_together = sum.weight_together.saturating_add(cell.weight);
            }
        }
        sum
    }

    /// The pairs of partitions that have keys.
    pub(crate) fn cells(&self) -> impl Iterator<Item = Cell> {
        let cell = |spot: &Spot| Some(Cell { a: spot.a?, b: spot.b?, keys: spot.keys, weight: spot.weight });
        self.spots.iter().filter_map(cell)
    }

    /// How many keys, and how much weight, a topic would have where the other one has them, at each count: worked out once, whatever
    /// its own count is. Change asks beside Alignment.
    pub(crate) fn at_counts(&self, id: TopicId, counts: &[u32], change: bool) -> Rc<AtCounts> {
        loop {
            if let Some(sums) = self.count_on(id, counts, change, usize::MAX) {
                return sums;
            }
        }
    }

    /// The same, where no more than so many rows were missing; else the next time some are there.
    pub(crate) fn count_on(&self, id: TopicId, counts: &[u32], change: bool, most: usize) -> Option<Rc<AtCounts>> {
        let (one, other) = (id.index(), id.other().index());
        let [of, beside] = [&self.hashed[one], &self.hashed[other]];
        let at = self.topics[other].partitions;
        let kept = Kept::with(self.rows);
        let same = |sums: &AtCounts| {
            Rc::ptr_eq(&sums.of, of) && Rc::ptr_eq(&sums.beside, beside) && sums.at == at && sums.counts == counts
        };
        if let Some(there) = kept.sums[usize::from(change)].get(&same) {
            return Some(there);
        }
        let mut sums = kept.counting.take().filter(same).unwrap_or_else(|| AtCounts {
            of: Rc::clone(of),
            beside: Rc::clone(beside),
            at,
            counts: counts.into(),
            done: 0,
            sums: vec![(0, 0); counts.len()],
            loads: OnceCell::new(),
        });
        let end = sums.done.saturating_add(most).min(self.rows.len());
        let rows = self.each_of(sums.done..end).map(|(row, places, weight)| (row, places[other], weight));
        of.counts(counts.iter().copied()).together(rows, &mut sums.sums);
        sums.done = end;
        if end == self.rows.len() {
            return Some(kept.sums[usize::from(change)].keep(sums));
        }
        kept.counting.set(Some(sums));
        None
    }

    /// What the keys of a topic weigh whose client draws a partition for them, as some do for all keys and some for the empty one.
    pub(crate) fn drawn(&self, side: usize) -> u64 {
        let (hashed, count) = (&self.hashed[side], self.topics[side].partitions);
        if !hashed.others.iter().any(|way| way.is_even()) {
            return 0;
        }
        let is_drawn = |row| hashed.way(row, count).is_some_and(Placement::is_even);
        self.each().filter(|(row, ..)| is_drawn(*row)).fold(0, |sum, (.., weight)| sum.saturating_add(weight))
    }

    /// Every row with a key that is not left out, with its partitions and its weight.
    pub(crate) fn each(&self) -> impl Iterator<Item = (usize, [u32; 2], u64)> {
        self.each_of(0..self.rows.len())
    }

    fn each_of(&self, rows: Range<usize>) -> impl Iterator<Item = (usize, [u32; 2], u64)> {
        rows.filter_map(|row| match self.look(row) {
            Look::At(at) => Some((row, at, self.rows.weight(row).thousandths())),
            _ => None,
        })
    }
}

/// Keys, the heaviest first.
pub(crate) struct Ranked<'a, 'b> {
    pub(crate) places: &'b Places<'a>,
    /// Each key of one topic once; all rows where there are none of those.
    pub(crate) own: Option<Rc<Own>>,
}

impl<'a> Ranked<'a, '_> {
    /// One after the other.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Placed<'a>> {
        self.keys_from(0)
    }

    /// The same from a place on; those before it are only counted.
    pub(crate) fn keys_from(&self, first: usize) -> impl Iterator<Item = Placed<'a>> {
        let order = self.own.as_ref().map_or_else(|| self.places.rows.by_weight(), |own| &own.order);
        let has_key = |row: &&u32| self.own.is_some() || self.places.look(**row as usize) != Look::NoKey;
        order.iter().filter(has_key).skip(first).filter_map(|&place| {
            let Some(own) = &self.own else { return self.places.get(place) };
            let &(row, weight) = own.keys.get(place as usize)?;
            Some(Placed { weight, ..self.places.get(row)? })
        })
    }
}

/// The bytes of a key as they are in Redis, and as most clients send them.
pub(crate) fn text(key: &[u8]) -> Cow<'_, [u8]> {
    key::text(key)
}
