//! The keys of the slot chart, in *blocks*: a group, the keys that one id or one command has, or a single key.
//!
//! Blocks and their order do not depend on the hash-tag switch, so a toggle moves no row.

use alloc::{string::String, vec::Vec};

use super::RedisKey;
#[cfg(feature = "say")]
use super::RedisRow;
#[cfg(feature = "say")]
use crate::{judge::keys::SMALL_LIST, report::Report};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Block {
    /// The part that its keys share; empty for a command or a single key.
    pub part: String,
    /// The number of its keys. In a large list, `members` has only some.
    pub keys: u32,
    /// `None` if its keys are in several slots.
    pub slot: Option<u16>,
    /// An index into [`TaggingReport::families`](super::TaggingReport::families).
    pub family: Option<usize>,
    /// Its traffic in thousandths; 0 if the blocks are already in that order.
    pub weight: u64,
    pub members: Vec<Member>,
}

/// A Redis key of a [`Block`].
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Member {
    /// The id of the input key. The keys that patterns build from one id share it.
    pub id: u32,
    /// The input key, before any pattern or rename.
    pub input: String,
    /// Its slot before any rename.
    pub typed_slot: u16,
    /// As Redis gets it.
    pub key: RedisKey,
}

impl Block {
    /// A block that has no keys besides these.
    pub(super) fn of(members: Vec<Member>) -> Self {
        let first = members.first().map(|member| member.key.slot);
        let slot = first.filter(|slot| members.iter().all(|member| member.key.slot == *slot));
        Self { part: String::new(), keys: members.len() as u32, slot, family: None, weight: 0, members }
    }

    pub fn has_key(&self, id: u32) -> bool {
        self.members.iter().any(|member| member.id == id)
    }
}

#[cfg(feature = "say")]
impl Block {
    fn of_row(row: &RedisRow) -> Self {
        let member =
            |key: &RedisKey| Member { id: row.id, input: row.key.clone(), typed_slot: key.slot, key: key.clone() };
        Self::of(row.keys.iter().map(member).collect())
    }

    pub const fn is_group(&self) -> bool {
        self.keys > 1
    }

    /// The first member that is typed into another slot than the first one.
    pub fn stray(&self) -> Option<&Member> {
        let (first, others) = self.members.split_first()?;
        others.iter().find(|member| member.typed_slot != first.typed_slot)
    }
}

#[cfg(feature = "say")]
impl Report {
    /// The blocks that a chart of unlimited height would draw, from the top. They include the listed key with the id `pin`.
    pub(crate) fn slot_blocks(&self, pin: Option<u32>) -> Vec<Block> {
        let redis = &self.redis;
        let mut blocks = redis.tagging.as_ref().map_or_else(
            || redis.rows.iter().take(SMALL_LIST as usize).map(Block::of_row).collect(),
            |tagging| tagging.blocks.clone(),
        );
        let mut first: Vec<_> = self.your_redis_row().map(Block::of_row).into_iter().collect();
        let partner = redis.tagging.as_ref().and_then(|tagging| tagging.reader_key.as_ref()?.joins);
        if let Some(group) = partner.and_then(|id| blocks.iter_mut().find(|block| block.has_key(id)))
            && let Some(yours) = first.pop().and_then(|block| block.members.into_iter().next())
        {
            group.slot = group.slot.filter(|slot| *slot == yours.key.slot);
            group.keys += 1;
            group.members.push(yours);
        }
        // Beside groups, a typed key would be drawn without its own.
        let typed =
            self.facts.typed.iter().copied().filter(|_| redis.tagging.as_ref().is_none_or(|tags| tags.groups == 0));
        for id in typed.take(SMALL_LIST as usize).chain(pin) {
            let Some(row) = redis.rows.iter().chain(&redis.example).find(|row| row.id == id) else { continue };
            // A Redis key that is also an id's name is drawn as that.
            let is_name = |member: &Member| redis.ids().is_some() && row.keys == [member.key.clone()];
            if !first.iter().chain(&blocks).any(|block| block.has_key(id) || block.members.iter().any(is_name)) {
                first.push(Block::of_row(row));
            }
        }
        blocks.splice(..0, first);
        blocks
    }
}
