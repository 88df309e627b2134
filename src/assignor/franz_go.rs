//! franz-go's `sticky` and `cooperative-sticky`, which balance the number of partitions in another way than Java's.
//!
//! Source: `twmb/franz-go` 1.21.5, `pkg/kgo/group_balancer.go` and `pkg/kgo/internal/sticky`.
//! The leader takes the topics in the order of a Go map, which is drawn anew at each rebalance: here that of [`Group::topics`]. Two topics
//! with one count change places in the answer for the other order, so which numbers meet in a new group is the same.
//! Not followed: racks, and the order in which partitions return of which members of two generations claim to have them; that is drawn too.
//! Check: two topics of 6 and 3 new members → 4 partitions each, every pair parted.

use alloc::{collections::BTreeMap, vec, vec::Vec};

use super::line::{GO, LineUp, line_up};
use super::space::Space;
use super::{Assignment, Group};
use crate::order::OrderBy;

mod heap;
mod steal;

/// `gives_up_first` is what makes it cooperative: without what another member has to give up before.
pub(super) fn assign(group: &Group, gives_up_first: bool) -> Assignment {
    let is_read = |topic: &u32| group.partitions(*topic) > 0 && group.subscribers(*topic).next().is_some();
    let topics: Vec<u32> = (0..group.topics.len() as u32).filter(is_read).collect();
    let line = line_up(group, 0..group.members.len(), LineUp { static_first: true, ..GO });
    let mut space = Space::new(group, &topics);
    let claims: Vec<(usize, usize)> = space.claims(&line).into_iter().filter(|claim| claim.1 < space.real).collect();
    let mut plan = Plan { has: vec![Vec::new(); line.len()], space, line };
    let was_with = plan.keep_owned(&claims);
    if topics.iter().all(|&topic| group.subscribers(topic).count() == group.members.len()) {
        plan.deal();
        plan.level();
    } else {
        plan.fill();
        steal::balance(&mut plan, &topics, was_with);
    }
    if gives_up_first {
        plan.take_back(&claims);
    }
    plan.space.assignment()
}

/// Who has what so far.
struct Plan<'a> {
    space: Space<'a>,
    /// The members in the order in which they are asked; elsewhere here they are the places in it.
    line: Vec<usize>,
    /// What each of them has, in the order in which it can be taken away: the last first.
    has: Vec<Vec<usize>>,
}

/// The members by how many partitions they have, those of one number in the order in which they got there.
type Levels = BTreeMap<usize, Vec<usize>>;

impl Plan<'_> {
    fn reads(&self, turn: usize, place: usize) -> bool {
        self.space.group.subscribes(self.line[turn], self.space.partitions[place].topic)
    }

    fn give(&mut self, place: usize, turn: usize) {
        self.has[turn].push(place);
        self.space.give(place, Some(self.line[turn]));
    }

    fn levels(&self) -> Levels {
        let mut levels = Levels::new();
        for (turn, has) in self.has.iter().enumerate() {
            levels.entry(has.len()).or_default().push(turn);
        }
        levels
    }

    /// Everyone keeps what it subscribes to. Of several that claim a partition it is the one of the latest generation; the next of them is
    /// given it back if the first does not read it any more or has at least two more. Says who had each place.
    fn keep_owned(&mut self, claims: &[(usize, usize)]) -> Vec<Option<usize>> {
        let mut turns = vec![0; self.line.len()];
        for (turn, &member) in self.line.iter().enumerate() {
            turns[member] = turn;
        }
        // The two latest claims of each place. No generation counts as the first one.
        let mut latest = vec![[None::<(i32, usize)>; 2]; self.space.real];
        for &(member, place) in claims {
            let generation = self.space.group.generation(member).max(0);
            let is_later = |than: Option<(i32, usize)>| than.is_none_or(|(other, _)| generation > other);
            let [first, second] = latest[place];
            if is_later(first) {
                latest[place] = [Some((generation, turns[member])), first];
            } else if is_later(second) {
                latest[place][1] = Some((generation, turns[member]));
            }
        }
        let mut owners: Vec<Option<usize>> = (latest.iter().enumerate())
            .map(|(place, [first, _])| first.map(|(_, turn)| turn).filter(|&turn| self.reads(turn, place)))
            .collect();
        let mut sizes = vec![0_u32; self.line.len()];
        for &turn in owners.iter().flatten() {
            sizes[turn] += 1;
        }
        for (place, [_, second]) in latest.into_iter().enumerate() {
            let Some((_, turn)) = second.filter(|&(_, turn)| self.reads(turn, place)) else { continue };
            if owners[place].is_none_or(|owner| sizes[owner] > sizes[turn] + 1) {
                if let Some(owner) = owners[place].replace(turn) {
                    sizes[owner] -= 1;
                }
                sizes[turn] += 1;
            }
        }
        // By number, then by name, so that what is taken away later is taken from all topics alike.
        let mut places: Vec<usize> = (0..self.space.real).collect();
        places.order_by_key(|&place| {
            let partition = self.space.partitions[place];
            (partition.number, self.space.group.name(partition.topic))
        });
        for place in places {
            if let Some(turn) = owners[place] {
                self.give(place, turn);
            }
        }
        owners
    }

    fn left(&self) -> Vec<usize> {
        (0..self.space.real).filter(|&place| self.space.owners[place].is_none()).collect()
    }

    /// Where all read the same: the rest goes to whoever has least, of several to the one that a heap has on top.
    fn deal(&mut self) {
        let mut heap: Vec<usize> = (0..self.line.len()).collect();
        for at in (0..heap.len() / 2).rev() {
            heap::down(&mut heap, at, &|one, other| self.has[one].len() < self.has[other].len());
        }
        for place in self.left() {
            self.give(place, heap[0]);
            heap::down(&mut heap, 0, &|one, other| self.has[one].len() < self.has[other].len());
        }
    }

    /// Then whoever has most gives its last partition to whoever has least, until none has two more than another.
    fn level(&mut self) {
        let mut levels = self.levels();
        while let (Some((low, mut poor)), Some((high, mut rich))) = (levels.pop_first(), levels.pop_last()) {
            if high <= low + 1 {
                return;
            }
            let count = poor.len().min(rich.len());
            for (&to, &from) in poor.iter().zip(&rich) {
                if let Some(place) = self.has[from].pop() {
                    self.give(place, to);
                }
            }
            levels.entry(low + 1).or_default().extend(poor.drain(..count));
            levels.entry(high - 1).or_default().extend(rich.drain(..count));
            for (size, members) in [(low, poor), (high, rich)] {
                if !members.is_empty() {
                    levels.insert(size, members);
                }
            }
        }
    }

    /// Where subscriptions differ: the rest goes to the first of those that have least.
    fn fill(&mut self) {
        for place in self.left() {
            let readers = (0..self.line.len()).filter(|&turn| self.reads(turn, place));
            if let Some(turn) = readers.min_by_key(|&turn| self.has[turn].len()) {
                self.give(place, turn);
            }
        }
    }

    /// What somebody has to give up is with nobody until it has. Who claims it from an earlier generation than another does not own it.
    fn take_back(&mut self, claims: &[(usize, usize)]) {
        let group = self.space.group;
        let mut latest = vec![i32::MIN; self.space.real];
        for &(member, place) in claims {
            latest[place] = latest[place].max(group.generation(member));
        }
        let (mut owns, mut gives_up) = (vec![false; self.space.real], vec![false; self.space.real]);
        for &(member, place) in claims {
            let keeps = self.space.owners[place] == Some(member);
            owns[place] |= keeps && group.generation(member) == latest[place];
            gives_up[place] |= !keeps;
        }
        for place in 0..self.space.real {
            if gives_up[place] && !owns[place] {
                self.space.give(place, None);
            }
        }
    }
}
