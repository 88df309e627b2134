//! The group of complete keys that the headline and the why strip use as their example.

use alloc::{collections::BTreeSet, vec::Vec};

use super::{Block, Member, TaggingReport};
use crate::{order::tree_of, report::Report};

/// A group, and the keys that have its part. In a small list, these are all listed keys with that part, in any group.
pub(crate) struct Example<'a> {
    pub group: &'a Block,
    relatives: Vec<&'a Member>,
}

impl Report {
    /// The pinned key's group, or else the first whose keys are typed into several slots, or else the first.
    pub(crate) fn example_group(&self) -> Option<Example<'_>> {
        let blocks = &self.redis.tagging.as_ref()?.blocks;
        let groups = || blocks.iter().filter(|block| block.is_group());
        let pinned = groups().find(|group| self.settings.pin.is_some_and(|id| group.has_key(id)));
        let group = pinned.or_else(|| groups().find(|group| group.stray().is_some())).or_else(|| groups().next())?;
        let ids: BTreeSet<u32> = tree_of(group.members.iter().map(|member| member.id));
        let is_relative = |member: &&Member| ids.contains(&member.id) || has_part(&member.input, &group.part);
        Some(Example { group, relatives: blocks.iter().flat_map(|block| &block.members).filter(is_relative).collect() })
    }
}

/// Whether a key has this text as whole words, ignoring braces.
fn has_part(key: &str, part: &str) -> bool {
    let key = key.replace(['{', '}'], "");
    let is_whole = |(at, _): (usize, &str)| {
        !key[..at].ends_with(char::is_alphanumeric) && !key[at + part.len()..].starts_with(char::is_alphanumeric)
    };
    !part.is_empty() && key.match_indices(part).any(is_whole)
}

impl Block {
    /// The members of which Redis hashes more than the part, if others have that part as their tag.
    fn lacking_tag(&self) -> impl Iterator<Item = &Member> {
        let has_tag = |member: &Member| !member.key.before.is_empty() && member.key.hashed == self.part;
        let is_tagged = self.members.iter().any(has_tag);
        self.members
            .iter()
            .filter(move |member| is_tagged && member.key.before.is_empty() && member.key.hashed != self.part)
    }
}

impl TaggingReport {
    /// The number of keys that lack the tag of their group; 0 if any group is split for another reason.
    pub(crate) fn keys_lacking_tag(&self) -> u32 {
        let split = self.blocks.iter().filter(|block| block.slot.is_none());
        let counts: Vec<_> = split.map(|group| group.lacking_tag().count() as u32).collect();
        if counts.len() == self.shown_groups()[1] as usize && !counts.contains(&0) { counts.iter().sum() } else { 0 }
    }
}

impl<'a> Example<'a> {
    /// The first key that lacks the tag which others of its group have.
    pub fn lacking_tag(&self) -> Option<&'a Member> {
        self.group.lacking_tag().next()
    }

    /// The first key, and the first in another slot or else the second.
    pub fn pair(&self) -> Option<[&'a Member; 2]> {
        let (first, others) = self.group.members.split_first()?;
        Some([first, others.iter().find(|other| other.key.slot != first.key.slot).or(others.first())?])
    }

    /// The id of the key that shows best why the group is split or not.
    #[cfg(any(test, feature = "chart"))]
    pub fn telling_key(&self) -> Option<u32> {
        Some(self.lacking_tag().or(self.group.members.first())?.id)
    }

    pub fn keys(&self) -> u32 {
        self.relatives.len() as u32
    }

    pub fn slots(&self) -> u32 {
        let slots: BTreeSet<_> = tree_of(self.relatives.iter().map(|member| member.key.slot));
        slots.len() as u32
    }

    /// The keys of which Redis hashes only the part. They share a slot.
    pub fn hashed_by_part(&self) -> impl Iterator<Item = &'a Member> {
        self.relatives.iter().copied().filter(|member| member.key.hashed == self.group.part)
    }

    /// The number of keys that are not in the slot of the group.
    pub fn elsewhere(&self) -> u32 {
        self.relatives.iter().filter(|member| Some(member.key.slot) != self.group.slot).count() as u32
    }
}
