//! Ours: partitions of one number go to one member, as evenly as that allows, and stay where they are if they can.
//!
//! Source: this module. `www/assignor/kafkajs.js` is the same for `KafkaJS`; a test holds one against the other.
//!
//! The rules:
//!
//! 1. *Units.* The partitions of one number, of all topics that have it, are one unit and go to one member, if some member
//!    subscribes to all those topics. If none does, each of them is a unit of its own. So is a number that one topic has alone.
//!    A unit weighs what its partitions weigh; where a topic says nothing, a partition weighs 1.
//! 2. *Classes.* Units of the same topics form a class. Classes of several topics come first, those of most topics before
//!    the others, then each topic's single units, topics by name. Each class is settled on top of the load of those before it.
//!    A member can be given a unit if it subscribes to all its topics.
//! 3. *Keep.* A unit stays with the member that owns most of its partitions. Of two that claim a partition, the later
//!    generation owns it.
//! 4. *Place.* Units that are with nobody go to the member with the least load, the heaviest unit first.
//! 5. *Level.* While a unit weighs less than the gap between its member and the one with the least load, one such unit moves:
//!    of the member with most load the unit closest to half the gap.
//!
//! Where a rule leaves a choice: the member with fewer units, then the first by id, as Java compares texts; the unit with the
//! lower number when placed, with the higher one when moved. The order of members and of topics decides nothing.
//!
//! What follows, and is tested: where all members subscribe alike, no two loads differ by more than the heaviest unit; where all
//! units of a class weigh the same, no fewer of them could move; a group that comes back unchanged keeps everything.
//! Check: two topics of 6 among 4 members → 2, 2, 1 and 1 pairs; one more member → one pair moves.

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;

use super::line::{JAVASCRIPT, line_up, topics_by_name};
use super::space::Space;
use super::{Assignment, Group};
use crate::order::OrderBy;

struct State<'a> {
    /// Who owns each partition, until its class is settled and says who has it.
    space: Space<'a>,
    /// The members by id, and the place of each in that order.
    line: Vec<usize>,
    rank: Vec<usize>,
    /// What each member has so far: the load, and the number of units.
    loads: Vec<u64>,
    counts: Vec<u32>,
}

/// The partitions of one number, of all topics of a class.
struct Unit {
    number: u32,
    weight: u64,
    member: Option<usize>,
}

pub(super) fn assign(group: &Group) -> Assignment {
    let members = group.members.len();
    let line = line_up(group, 0..members, JAVASCRIPT);
    let mut topics = topics_by_name(group);
    topics.retain(|&topic| group.subscribers(topic).next().is_some());
    let mut rank = vec![0; members];
    for (place, &member) in line.iter().enumerate() {
        rank[member] = place;
    }
    let space = Space::new(group, &topics);
    let mut state = State { space, line, rank, loads: vec![0; members], counts: vec![0; members] };
    state.keep();
    // Numbers up to the end of the smallest topic, then up to that of the next one: whether they are dealt with as one.
    let mut together = Vec::new();
    loop {
        let start = together.len() as u32;
        let having: Vec<u32> = topics.iter().copied().filter(|&topic| group.partitions(topic) > start).collect();
        let Some(end) = having.iter().map(|&topic| group.partitions(topic)).min() else { break };
        let is_class = having.len() > 1 && !state.members(&having).is_empty();
        together.resize(end as usize, is_class);
        if is_class {
            state.settle(&having, start..end);
        }
    }
    for topic in topics {
        state.settle(&[topic], (0..group.partitions(topic)).filter(|&number| !together[number as usize]));
    }
    state.space.assignment()
}

impl State<'_> {
    /// Notes who owns each partition: of several the latest generation, then the first by id.
    fn keep(&mut self) {
        let group = self.space.group;
        for (member, place) in self.space.claims(&self.line) {
            let is_later = |owner| group.generation(owner) < group.generation(member);
            if place < self.space.real && self.space.owners[place].is_none_or(is_later) {
                self.space.give(place, Some(member));
            }
        }
    }

    /// The members that subscribe to all of these topics, by id.
    fn members(&self, topics: &[u32]) -> Vec<usize> {
        let subscribes = |member| topics.iter().all(|&topic| self.space.group.subscribes(member, topic));
        self.line.iter().copied().filter(|&member| subscribes(member)).collect()
    }

    /// Rules 3 to 5 for one class: these numbers of these topics.
    fn settle(&mut self, topics: &[u32], numbers: impl Iterator<Item = u32>) {
        let members = self.members(topics);
        let starts: Vec<usize> = topics.iter().filter_map(|&topic| self.space.starts[topic as usize]).collect();
        let places = |number: u32| starts.iter().map(move |start| start + number as usize);
        let unit = |number| {
            let owners = || places(number).filter_map(|place| self.space.owners[place]);
            let owned = |member| owners().filter(|&owner| owner == member).count();
            // The member that owns most partitions of the unit; of several the first by id.
            let subscribers = owners().filter(|owner| members.contains(owner));
            let member = subscribers.min_by_key(|&owner| (Reverse(owned(owner)), self.rank[owner]));
            Unit { number, weight: weight(self.space.group, topics, number), member }
        };
        let mut units: Vec<Unit> = numbers.map(unit).collect();
        for unit in &units {
            self.load(unit);
        }
        let mut free: Vec<&mut Unit> = units.iter_mut().filter(|unit| unit.member.is_none()).collect();
        free.order_by_key(|unit| Reverse(unit.weight));
        for unit in free {
            unit.member = self.least(&members);
            self.load(unit);
        }
        while let Some(to) = self.least(&members)
            && let Some(place) = self.best(&units, self.loads[to])
        {
            let unit = &mut units[place];
            self.unload(unit);
            unit.member = Some(to);
            self.load(unit);
        }
        for unit in units {
            for place in places(unit.number) {
                self.space.give(place, unit.member);
            }
        }
    }

    /// The unit to move to a member with this load; `None` if none would narrow a gap.
    fn best(&self, units: &[Unit], low: u64) -> Option<usize> {
        let moves = units.iter().enumerate().rev().filter_map(|(place, unit)| {
            let (member, weight) = (unit.member?, unit.weight);
            let high = self.loads[member];
            let gap = high.saturating_sub(low);
            (weight > 0 && weight < gap)
                .then(|| (place, (Reverse(high), self.rank[member], (gap - weight).abs_diff(weight))))
        });
        moves.min_by_key(|&(_, order)| order).map(|(place, _)| place)
    }

    /// Of these members the one with the least load; of several the one with fewest units, then the first by id.
    fn least(&self, members: &[usize]) -> Option<usize> {
        members.iter().copied().min_by_key(|&member| (self.loads[member], self.counts[member]))
    }

    /// Adds a unit to what its member has.
    fn load(&mut self, unit: &Unit) {
        if let Some(member) = unit.member {
            self.counts[member] += 1;
            self.loads[member] = self.loads[member].saturating_add(unit.weight);
        }
    }

    /// Takes it away again.
    fn unload(&mut self, unit: &Unit) {
        if let Some(member) = unit.member {
            self.counts[member] -= 1;
            self.loads[member] = self.loads[member].saturating_sub(unit.weight);
        }
    }
}

/// What the partitions of one number weigh.
fn weight(group: &Group, topics: &[u32], number: u32) -> u64 {
    let weight = |topic: &u32| group.topics[*topic as usize].weights.get(number as usize).copied().unwrap_or(1);
    topics.iter().map(weight).fold(0, u64::saturating_add)
}
