//! Where subscriptions differ.
//!
//! See the parent module for the source; the steps are those of its `UniformHeterogeneousAssignmentBuilder`.

use alloc::{vec, vec::Vec};
use core::ops::Range;

use super::balancer::Balancer;
use super::id_halves;
use crate::assignor::space::Space;
use crate::assignor::{Assignment, Group};
use crate::{assignor::line::hash_order, order::OrderBy};

/// How often all topics are gone through at most.
const ROUNDS: u32 = 16;

struct State<'a> {
    space: Space<'a>,
    /// The members in the order of a Java hash table.
    line: Vec<usize>,
}

pub(super) fn assign(group: &Group) -> Option<Assignment> {
    let line = hash_order(group);
    let topics = topics_by_share(group);
    let mut state = State { space: Space::new(group, &topics), line };
    // Step 1: everyone keeps what it owns and subscribes to.
    for (member, place) in state.space.claims(&state.line) {
        if group.subscribes(member, state.space.partitions[place].topic) {
            if place >= state.space.real {
                return None;
            }
            state.space.give(place, Some(member));
        }
    }
    // Step 2: what is with nobody goes to the subscribers that have least, topics with most partitions for each first.
    for &topic in &topics {
        let mut balancer = state.balancer(topic);
        for place in state.places(topic) {
            if state.space.owners[place].is_none() {
                let member = balancer.next_low(&state.space);
                state.space.give(place, Some(member));
            }
        }
    }
    // Step 3: topics are balanced one by one, until none needs it any more.
    let mut last = None;
    for _ in 0..ROUNDS {
        for &topic in topics.iter().filter(|&&topic| group.subscribers(topic).count() > 1) {
            if last == Some(topic) {
                return Some(state.space.assignment());
            }
            if state.balance(topic) || last.is_none() {
                last = Some(topic);
            }
        }
    }
    Some(state.space.assignment())
}

/// The topics that have partitions and subscribers: most partitions for each subscriber first, then fewest subscribers, then by id.
fn topics_by_share(group: &Group) -> Vec<u32> {
    let with_counts = |topic| (topic, u64::from(group.partitions(topic)), group.subscribers(topic).count() as u64);
    let mut topics: Vec<(u32, u64, u64)> = (0..group.topics.len() as u32).map(with_counts).collect();
    topics.retain(|&(_, partitions, subscribers)| partitions > 0 && subscribers > 0);
    topics.order_by(|&(one, partitions, subscribers), &(other, other_partitions, other_subscribers)| {
        // Fractions compared across: the original divides in double precision, which tells all of these apart.
        let by_share = (other_partitions * subscribers).cmp(&(partitions * other_subscribers));
        by_share.then(subscribers.cmp(&other_subscribers)).then(id_halves(group, one).cmp(&id_halves(group, other)))
    });
    topics.into_iter().map(|(topic, ..)| topic).collect()
}

impl State<'_> {
    /// For the subscribers of a topic.
    fn balancer(&self, topic: u32) -> Balancer {
        let subscribes = |member: &usize| self.space.group.subscribes(*member, topic);
        Balancer::new(self.line.iter().copied().filter(subscribes).collect(), &self.space)
    }

    /// The places of a topic's partitions.
    fn places(&self, topic: u32) -> Range<usize> {
        let start = self.space.starts[topic as usize].unwrap_or_default();
        start..start + self.space.group.partitions(topic) as usize
    }

    /// Moves partitions from the subscribers that have most to those that have least, and says whether any moved.
    fn balance(&mut self, topic: u32) -> bool {
        let mut balancer = self.balancer(topic);
        if balancer.spread() <= 1 {
            return false;
        }
        // Members give up what they had at the start, the highest numbers first.
        let places = self.places(topic);
        let before = self.space.owners.clone();
        let mut ends = vec![places.end; self.line.len()];
        let mut moved = false;
        while !balancer.is_balanced() {
            let Some(giver) = balancer.next_high(&self.space) else { break };
            let Some(place) = (places.start..ends[giver]).rev().find(|&place| before[place] == Some(giver)) else {
                balancer.exclude_high();
                continue;
            };
            ends[giver] = place;
            let taker = balancer.next_low(&self.space);
            if balancer.is_balanced() {
                break;
            }
            self.space.give(place, Some(taker));
            moved = true;
        }
        moved
    }
}
