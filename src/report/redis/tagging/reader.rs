//! Relates the reader's key to the groups of a list of Redis keys, so that the hash-tag switch acts on it too.

use alloc::vec::Vec;
use core::ops::Range;

use super::WhatIf;
use crate::{
    redis::hashed_part,
    report::redis::{
        Block,
        families::{key_at, whole_parts},
        reading::looks_like_id,
    },
    scenario::tagging::BareKey,
};

/// An id gets at most this many of a group's keys.
const MAX_NAMES: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ReaderKey {
    /// Its Redis keys. If it joins a group, they are itself and a key of that group.
    pub names: Vec<Vec<u8>>,
    /// The id of that key.
    pub joins: Option<u32>,
}

impl WhatIf {
    /// `None` if the key has nothing to do with any group. The members of `blocks` are rows of the names.
    pub(super) fn reader_key(&self, key: &[u8], blocks: &[Block]) -> Option<ReaderKey> {
        if looks_like_id(key) { self.in_first_group(key, blocks) } else { self.in_own_group(key) }
    }

    /// The keys of the first group, with the id in place of their tag.
    fn in_first_group(&self, id: &[u8], blocks: &[Block]) -> Option<ReaderKey> {
        let group = blocks.iter().flat_map(|block| &block.members).find_map(|member| self.groups.of_key(member.id))?;
        let with_id = |row: u32| {
            let key = key_at(&self.keys, row as usize)?;
            let tag = self.selector.find(&key).map(|tag| tag.range).filter(|tag| !tag.is_empty())?;
            let name = BareKey::new(&key).name;
            let name = [&name[..tag.start], id, &name[tag.end..]].concat();
            Some(self.tagged_like(&key, group, name, tag.start..tag.start + id.len()))
        };
        let names = self.groups.keys_of(group).take(MAX_NAMES).map(with_id).collect::<Option<_>>()?;
        Some(ReaderKey { names, joins: None })
    }

    /// The key in the group whose part it has. One that is listed, or has a tag, needs no other.
    fn in_own_group(&self, key: &[u8]) -> Option<ReaderKey> {
        if key.iter().any(|byte| b"{}".contains(byte)) {
            return None;
        }
        let own_tag = self.selector.find(key).map(|tag| tag.range);
        let mut parts = whole_parts(key).filter(|_| own_tag.is_none()).chain(own_tag.clone());
        let (part, group) = parts.find_map(|part| Some((part.clone(), self.groups.named(&key[part])?)))?;
        let member = |row: u32| Some((row, key_at(&self.keys, row as usize)?));
        let members: Vec<_> = self.groups.keys_of(group).filter_map(member).collect();
        let (row, first) = members.first().filter(|_| members.iter().all(|(_, other)| **other != *key))?;
        let names = Vec::from([self.tagged_like(first, group, key.into(), part), self.rename.apply(first).into()]);
        Some(ReaderKey { names, joins: Some(self.input_row(*row)) })
    }

    /// The name with a part in braces, if a key of the group now has its part in braces.
    fn tagged_like(&self, member: &[u8], group: u32, name: Vec<u8>, part: Range<usize>) -> Vec<u8> {
        let renamed = self.rename.apply(member);
        let is_tagged =
            hashed_part(&renamed) == self.groups.name(group) && renamed.len() > self.groups.name(group).len();
        if is_tagged { BareKey::new(&name).with_tag(part) } else { name }
    }
}
