//! The `cooperative-sticky` of `@platformatic/kafka`: everyone keeps what it owns, the rest goes to whoever has least, and
//! then whoever has too much gives its first partitions away.
//!
//! Source: `platformatic/kafka` 2.15.0, `src/clients/consumer/partitions-assigners.ts` and `consumer.ts`.
//! Only the topics that the leader reads are dealt, and only who has fewer than the mean, rounded down, takes from who has more than it,
//! rounded up: 3, 3 and 1 stay as they are. Topics are given away in the order of `localeCompare`, of which the rules for names that Kafka
//! allows are here.
//! Check: a member that joins one with two topics of 4 is given all of the first topic.

use alloc::{collections::BTreeSet, vec, vec::Vec};
use core::cmp::Reverse;

use super::super::line::{JAVASCRIPT, line_up, topics_by_name};
use super::super::space::Space;
use super::super::{Assignment, Group};
use crate::order::OrderBy;

pub(in super::super) fn assign(group: &Group) -> Assignment {
    let leader = group.members.get(group.leader as usize);
    let is_dealt = |topic: &u32| leader.is_some_and(|leader| leader.subscriptions.contains(topic));
    let by_name: Vec<u32> = topics_by_name(group).into_iter().filter(is_dealt).collect();
    let mut topics = by_name.clone();
    topics.order_by_key(|&topic| by_locale(group.name(topic)));
    let mut space = Space::new(group, &topics);
    let line = line_up(group, 0..group.members.len(), JAVASCRIPT);
    let latest = line.iter().map(|&member| group.generation(member)).max();
    // Of two that own a partition nobody does, and neither may have it before both gave it up.
    let mut owned = vec![Vec::new(); space.real];
    for (member, place) in space.claims(&line) {
        let is_valid = place < space.real && group.subscribes(member, space.partitions[place].topic);
        if is_valid && Some(group.generation(member)) == latest {
            owned[place].push(member);
        }
    }
    let mut has = vec![BTreeSet::new(); group.members.len()];
    for (place, owners) in owned.iter().enumerate() {
        if let [owner] = owners[..] {
            has[owner].insert(place);
            space.give(place, Some(owner));
        }
    }
    let starts = by_name.iter().filter_map(|&topic| Some((space.starts[topic as usize]?, group.partitions(topic))));
    for place in starts.flat_map(|(start, count)| start..start + count as usize).collect::<Vec<_>>() {
        let readers = line.iter().filter(|&&member| group.subscribes(member, space.partitions[place].topic));
        if space.owners[place].is_none()
            && let Some(&member) = readers.min_by_key(|&&member| has[member].len())
        {
            has[member].insert(place);
            space.give(place, Some(member));
        }
    }
    while let Some((place, from, to)) = next_move(&space, &line, &has) {
        has[from].remove(&place);
        has[to].insert(place);
        space.give(place, Some(to));
    }
    for (place, owners) in owned.iter().enumerate() {
        if owners.iter().any(|&owner| space.owners[place] != Some(owner)) {
            space.give(place, None);
        }
    }
    space.assignment()
}

/// The place that moves next, from whom and to whom.
fn next_move(space: &Space, line: &[usize], has: &[BTreeSet<usize>]) -> Option<(usize, usize, usize)> {
    let total: usize = has.iter().map(BTreeSet::len).sum();
    let (least, most) = (total / line.len(), total.div_ceil(line.len()));
    let mut rich: Vec<usize> = line.iter().copied().filter(|&member| has[member].len() > most).collect();
    rich.order_by_key(|&member| Reverse(has[member].len()));
    let mut poor = line.iter().copied().filter(|&member| has[member].len() < least);
    poor.find_map(|to| {
        let reads = |place: &&usize| space.group.subscribes(to, space.partitions[**place].topic);
        rich.iter().find_map(|&from| Some((*has[from].iter().find(reads)?, from, to)))
    })
}

/// What `localeCompare` compares: first letters without their case, then the small ones before the large ones.
fn by_locale(name: &str) -> (Vec<(bool, usize)>, Vec<bool>) {
    let rank = |letter: char| {
        let mark = "_-.".find(letter);
        (mark.is_none(), mark.unwrap_or(letter.to_ascii_lowercase() as usize))
    };
    (name.chars().map(rank).collect(), name.chars().map(char::is_uppercase).collect())
}
