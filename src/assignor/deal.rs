//! Assignors that hand partitions out one by one, each without a look at what members own: they are data, a [`Rule`] each.
//!
//! The rules stand with the clients whose they are.

use alloc::{format, vec::Vec};

use super::line::{LineUp, line_up, topics_by_name};
use super::space::Space;
use super::{Assignment, Group, Partition};
use crate::order::OrderBy;

/// How partitions are handed out.
pub(super) struct Rule {
    pub line_up: LineUp,
    /// Partition numbers as the cluster lists them; else from 0 on.
    pub as_listed: bool,
    pub row: Row,
    pub hand: Hand,
}

/// In which order partitions come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Row {
    /// Topic after topic, by name.
    ByName,
    /// Topic after topic, those that the leader subscribes to, in its order.
    OfLeader,
    /// By the text `topic-number`.
    ByText,
}

/// Who is given the next partition.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Hand {
    /// The subscribers of each topic are given ranges, the first of them longer ones where it does not come out even.
    Ranges,
    /// The same, with the bounds of equal ranges rounded down.
    RoundedRanges,
    /// The next in the circle of all members that subscribes to the topic; others are passed over and lose their turn.
    NextSubscriber,
    /// The next in the circle of all members. If it does not subscribe to the topic, the assignor throws.
    NextOrThrow,
    /// The next in the circle of all members, whether it subscribes or not.
    Next,
    /// The same, and each topic begins with the first member.
    NextAnew,
    /// The next in the circle of the topic's subscribers, each topic beginning with the first of them.
    NextOfTopic,
}

/// `None` where the assignor throws.
pub(super) fn deal(group: &Group, rule: &Rule) -> Option<Assignment> {
    let topics = match rule.row {
        Row::OfLeader => {
            group.members.get(group.leader as usize).map_or(Vec::new(), |leader| leader.subscriptions.clone())
        }
        _ => topics_by_name(group).into_iter().filter(|&topic| group.subscribers(topic).next().is_some()).collect(),
    };
    let mut space = Space::new(group, &topics);
    let of_topic = matches!(rule.hand, Hand::Ranges | Hand::RoundedRanges | Hand::NextOfTopic);
    let mut members = line_up(group, 0..group.members.len(), rule.line_up);
    let (mut last, mut first, mut turn) = (None, 0, 0);
    for place in row(&space, rule.row) {
        let Partition { topic, number } = space.partitions[place];
        if last != Some(topic) {
            (last, first) = (Some(topic), place);
            if of_topic {
                members = line_up(group, group.subscribers(topic), rule.line_up);
            }
            if of_topic || rule.hand == Hand::NextAnew {
                turn = 0;
            }
        }
        let nth = (place - first) as u32;
        let (count, partitions) = (members.len() as u32, group.partitions(topic));
        let next = match rule.hand {
            Hand::Ranges => longer_first(nth, partitions, count),
            Hand::RoundedRanges => rounded_down(nth, partitions, count),
            _ => {
                while rule.hand == Hand::NextSubscriber && !group.subscribes(members[turn % members.len()], topic) {
                    turn += 1;
                }
                turn += 1;
                (turn - 1) as u32 % count
            }
        };
        let member = members[next as usize];
        if rule.hand == Hand::NextOrThrow && !group.subscribes(member, topic) {
            return None;
        }
        let number = if rule.as_listed { group.listed(topic, nth) } else { number };
        if let Some(place) = space.place(Partition { topic, number }) {
            space.give(place, Some(member));
        }
    }
    Some(space.assignment())
}

/// The places of a space in the order in which they are handed out.
fn row(space: &Space, row: Row) -> Vec<usize> {
    let mut places: Vec<usize> = (0..space.real).collect();
    if row == Row::ByText {
        places.order_by_key(|&place| {
            let Partition { topic, number } = space.partitions[place];
            format!("{}-{number}", space.group.name(topic))
        });
    }
    places
}

/// Which of so many members a partition of so many belongs to, where each has one range and the first ones are longer.
fn longer_first(number: u32, partitions: u32, members: u32) -> u32 {
    let (each, left_over) = (partitions / members, partitions % members);
    let in_longer = (each + 1) * left_over;
    if number < in_longer { number / (each + 1) } else { left_over + (number - in_longer) / each }
}

/// The same, where the bounds are those of equal ranges, rounded down.
fn rounded_down(number: u32, partitions: u32, members: u32) -> u32 {
    (((u64::from(number) + 1) * u64::from(members) - 1) / u64::from(partitions)) as u32
}
