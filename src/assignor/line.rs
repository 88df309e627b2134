//! The orders in which assignors go through members and topics.
//!
//! Java's maps are walked in the order of their hash tables. Source: `java.util.HashMap` of Java 17. Not followed: a
//! table of fewer than 64 places that grows because eight keys share one of them, and the trees that eight such keys become
//! in a larger table. Ids that share so much of their hash have to be made for it.

use alloc::vec::Vec;
use core::cmp::Ordering;

use super::Group;
use crate::{hash::java_string, order::OrderBy};

/// How members are lined up.
#[derive(Clone, Copy)]
pub(super) struct LineUp {
    pub by: By,
    /// Static members first, by their instance ids.
    pub static_first: bool,
    /// Where static and dynamic members alternate, only the last run of each kind.
    pub last_runs: bool,
}

/// By what their ids are compared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum By {
    /// UTF-16 code units, as Java and JavaScript do.
    Units,
    /// Bytes, as Go and Python do.
    Bytes,
    /// Nothing: they stay as the broker lists them, which is no order that anybody knows before.
    Nothing,
}

pub(super) const JAVASCRIPT: LineUp = LineUp { by: By::Units, static_first: false, last_runs: false };
pub(super) const AS_LISTED: LineUp = LineUp { by: By::Nothing, ..JAVASCRIPT };
pub(super) const JAVA: LineUp = LineUp { static_first: true, ..JAVASCRIPT };
pub(super) const GO: LineUp = LineUp { by: By::Bytes, ..JAVASCRIPT };

/// These members, lined up.
pub(super) fn line_up(group: &Group, members: impl IntoIterator<Item = usize>, how: LineUp) -> Vec<usize> {
    if how.by == By::Nothing {
        return members.into_iter().collect();
    }
    let instance_id = |member: usize| group.members[member].instance_id.as_deref();
    let mut line: Vec<usize> = Vec::new();
    for member in members {
        let is_other = |other: &usize| instance_id(*other).is_some() != instance_id(member).is_some();
        if how.last_runs && line.last().is_some_and(is_other) {
            // A new run takes the place of an earlier one of its kind.
            line.retain(is_other);
        }
        line.push(member);
    }
    line.order_by(|&one, &other| {
        let static_id = |member| instance_id(member).filter(|_| how.static_first);
        let name = |member| static_id(member).unwrap_or(&group.members[member].id);
        let static_first = static_id(one).is_none().cmp(&static_id(other).is_none());
        static_first.then_with(|| {
            if how.by == By::Bytes { name(one).cmp(name(other)) } else { by_utf16(name(one), name(other)) }
        })
    });
    line
}

/// The topics by name, texts as Java compares them.
pub(super) fn topics_by_name(group: &Group) -> Vec<u32> {
    let mut topics: Vec<u32> = (0..group.topics.len() as u32).collect();
    topics.order_by(|&one, &other| by_utf16(group.name(one), group.name(other)));
    topics
}

/// Compares texts by their UTF-16 code units.
fn by_utf16(one: &str, other: &str) -> Ordering {
    one.encode_utf16().cmp(other.encode_utf16())
}

/// All members in the order of a Java map that they were put into as the broker lists them.
pub(super) fn hash_order(group: &Group) -> Vec<usize> {
    let table = grown(group.members.len());
    let mut members: Vec<usize> = (0..group.members.len()).collect();
    members.order_by_key(|&member| bucket(java_string(group.members[member].id.as_bytes()), table));
    members
}

/// The place of a hash in a Java hash table.
pub(super) fn bucket(hash: u32, table: u32) -> u32 {
    (hash ^ hash >> 16) & (table - 1)
}

/// The size of a Java hash table that has taken so many keys, one by one.
pub(super) fn grown(keys: usize) -> u32 {
    let mut table = 16_u32;
    while keys as u64 > u64::from(table) * 3 / 4 {
        table *= 2;
    }
    table
}

/// The size of the hash table of a Java set that is made from a collection of so many keys.
pub(super) fn copied(keys: usize) -> u32 {
    (keys as u64 * 4 / 3 + 1).next_power_of_two().max(16) as u32
}
