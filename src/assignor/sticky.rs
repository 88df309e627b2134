//! Java's `StickyAssignor` and, in the rebalance that it leads to, `CooperativeStickyAssignor`; and [`librdkafka`]'s.
//!
//! Source: `apache/kafka`, trunk of October 2024, `clients/…/consumer/{StickyAssignor,CooperativeStickyAssignor}.java` and
//! `internals/AbstractStickyAssignor.java`. Versions from 3.7.1 on give the same.
//! There are two algorithms: [`constrained`] where all members subscribe to the same topics, [`general`] where they do not.
//! A first member with no subscription, first in the order of its hash table, counts as one that subscribes like the others,
//! and is given partitions. Partitions beyond a topic's count are kept. Both are flaws of the original.
//! Check: two topics of 6 among 4 new members → 3 partitions each, every pair parted.

use alloc::{vec, vec::Vec};

use super::line::{JAVASCRIPT, hash_order, line_up, topics_by_name};
use super::space::Space;
use super::{Assignment, Group, racks};
use crate::order::OrderBy;

mod constrained;
mod general;
mod librdkafka;
mod moves;

/// Whose assignor it is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Java,
    /// What the leader sends: without what another member has to give up first.
    JavaCooperative,
    /// The same of librdkafka.
    Librdkafka,
}

/// What both algorithms begin with, and work on.
struct Setup<'a> {
    /// The partitions of the topics that someone subscribes to: fewest subscribers first, then by name. Everyone has what it
    /// owns, without what a member of a later generation claims, and what two claim in one generation.
    space: Space<'a>,
    topics: Vec<u32>,
    /// The members in the order of a Java hash table.
    line: Vec<usize>,
    /// The place of each member in the order of ids.
    rank: Vec<usize>,
    /// What the members in the line say that they own: each time the member and the place.
    claims: Vec<(usize, usize)>,
    /// What two members claim in one generation, by place.
    claimed_twice: Vec<bool>,
    /// What a member is given that another has to give up first, by place.
    transferred: Vec<bool>,
    /// Whether racks decide anything.
    racks_matter: bool,
    /// Whether everyone subscribes to every topic.
    alike: bool,
    kind: Kind,
}

/// `None` where the original throws.
pub(super) fn assign(group: &Group, kind: Kind) -> Option<Assignment> {
    let mut setup = Setup::new(group, kind);
    if kind != Kind::Librdkafka && same_subscriptions(group, &setup.line) {
        constrained::assign(&mut setup)?;
    } else {
        general::assign(&mut setup)?;
    }
    if kind != Kind::Java {
        for (owner, transferred) in setup.space.owners.iter_mut().zip(setup.transferred) {
            *owner = owner.filter(|_| !transferred);
        }
    }
    Some(setup.space.assignment())
}

/// Whether all subscribe to what the first in this line does that subscribes to anything.
fn same_subscriptions(group: &Group, line: &[usize]) -> bool {
    let mut all = line.iter().map(|&member| &group.members[member].subscriptions).skip_while(|own| own.is_empty());
    let Some(first) = all.next() else { return true };
    all.all(|own| own.len() == first.len() && own.iter().all(|topic| first.contains(topic)))
}

impl<'a> Setup<'a> {
    fn new(group: &'a Group, kind: Kind) -> Self {
        let line = hash_order(group);
        let mut topics = topics_by_name(group);
        topics.retain(|&topic| group.partitions(topic) > 0 && group.subscribers(topic).next().is_some());
        topics.order_by_key(|&topic| group.subscribers(topic).count());
        let mut rank = vec![0; group.members.len()];
        for (place, member) in line_up(group, 0..group.members.len(), JAVASCRIPT).into_iter().enumerate() {
            rank[member] = place;
        }
        let mut space = Space::new(group, &topics);
        let claims = space.claims(&line);
        // Of two that claim a partition, the one of the later generation owns it, of one generation nobody.
        let places = space.owners.len();
        let (mut claimers, mut claimed_twice) = (vec![None; places], vec![false; places]);
        for &(member, place) in &claims {
            let generation = Some(group.generation(member));
            let other = claimers[place].map(|other| group.generation(other));
            if generation >= other {
                claimed_twice[place] |= generation == other;
                space.give(place, (generation > other).then_some(member));
                claimers[place] = Some(member);
            }
        }
        let racks_matter = kind != Kind::Librdkafka && racks::matter(group, &line, &topics);
        let alike = topics.iter().all(|&topic| group.subscribers(topic).count() == group.members.len());
        let transferred = vec![false; places];
        Self { space, topics, line, rank, claims, claimed_twice, transferred, racks_matter, alike, kind }
    }

    /// The partitions that nobody has. As the original goes through what there is and what is assigned at once, a partition that
    /// someone has and that does not exist makes it forget what is assigned of all later topics: it is given once more.
    fn left(&mut self) -> Vec<usize> {
        let mut forgets = false;
        for &topic in &self.topics {
            let mut beyond = false;
            for place in 0..self.space.owners.len() {
                let partition = self.space.partitions[place];
                let owner = self.space.owners[place];
                if partition.topic == topic && owner.is_some() {
                    beyond = beyond || place >= self.space.real;
                    if forgets && place < self.space.real {
                        let again = self.space.push(partition);
                        self.space.give(again, owner);
                        self.space.give(place, None);
                    }
                }
            }
            forgets = forgets || beyond;
        }
        (0..self.space.real).filter(|&place| self.space.owners[place].is_none()).collect()
    }

    /// Whether racks decide, and the member's is not one of the partition's.
    fn out_of_rack(&self, member: usize, place: usize) -> bool {
        self.racks_matter && !racks::match_up(self.space.group, member, self.space.partitions[place])
    }

    /// Whether racks decide, and member and partition share one.
    fn shares_rack(&self, member: usize, place: usize) -> bool {
        self.racks_matter && racks::shared(self.space.group, member, self.space.partitions[place])
    }
}
