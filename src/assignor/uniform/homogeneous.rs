//! Where all members subscribe to the same topics.
//!
//! See the parent module for the source; the steps are those of its `UniformHomogeneousAssignmentBuilder`.

use alloc::{vec, vec::Vec};

use super::id_hash;
use crate::assignor::space::Space;
use crate::assignor::{Assignment, Group};
use crate::{
    assignor::line::{bucket, copied, grown, hash_order},
    order::OrderBy,
};

/// All members have these subscriptions. Where partitions cannot be shared out evenly some members have one more: the first ones, or with
/// `keeps_extra` those that have it already, and then the last ones.
pub(super) fn assign(group: &Group, subscriptions: &[u32], keeps_extra: bool) -> Assignment {
    let table = copied(subscriptions.len());
    let mut topics: Vec<u32> = subscriptions.iter().copied().filter(|&topic| group.partitions(topic) > 0).collect();
    topics.order_by_key(|&topic| bucket(id_hash(group, topic), table));
    let line = hash_order(group);
    let mut space = Space::new(group, &topics);
    let claims = space.claims(&line);
    let mut owned = vec![Vec::new(); line.len()];
    for (member, place) in claims {
        space.give(place, Some(member));
        owned[member].push(place);
    }
    // What is with nobody comes first, then what members have to give up.
    let mut left: Vec<usize> = (0..space.real).filter(|&place| space.owners[place].is_none()).collect();
    let (each, mut extra) = (space.real / line.len(), space.real % line.len());
    let mut rooms = Vec::new();
    for (turn, &member) in line.iter().enumerate() {
        let has_extra = extra > 0;
        let mut room = each + usize::from(has_extra);
        for place in as_logged(&space, &owned[member]) {
            if room > 0 {
                room -= 1;
            } else {
                space.give(place, None);
                left.push(place);
            }
        }
        // Another one may have it, as long as there are more of them than extra partitions.
        if keeps_extra && has_extra && room > 0 && line.len() - turn > extra {
            room -= 1;
        } else {
            extra -= usize::from(has_extra);
        }
        rooms.push(room);
    }
    let takers = line.iter().zip(rooms).flat_map(|(&member, room)| core::iter::repeat_n(member, room));
    for (member, place) in takers.zip(left) {
        space.give(place, Some(member));
    }
    space.assignment()
}

/// What a member owns, as the broker reads it from its log: topics, and of each the numbers, in the order of Java tables.
fn as_logged(space: &Space, owned: &[usize]) -> Vec<usize> {
    // Each topic in the order in which it comes first, with its numbers.
    let mut topics: Vec<(u32, Vec<usize>)> = Vec::new();
    for &place in owned {
        let topic = space.partitions[place].topic;
        match topics.iter_mut().find(|(other, _)| *other == topic) {
            Some((_, places)) => places.push(place),
            None => topics.push((topic, vec![place])),
        }
    }
    let table = grown(topics.len());
    topics.order_by_key(|(topic, _)| bucket(id_hash(space.group, *topic), table));
    for (_, places) in &mut topics {
        let table = copied(places.len());
        places.order_by_key(|&place| bucket(space.partitions[place].number, table));
    }
    topics.into_iter().flat_map(|(_, places)| places).collect()
}
