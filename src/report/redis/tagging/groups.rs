//! Groups complete Redis keys by their selected part, renames them, and finds the groups that span slots.

use alloc::{
    boxed::Box,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
    sync::Arc,
    vec,
    vec::Vec,
};
use core::{cmp::Reverse, ops::Range};

use super::{Listing, Rename, Selector};
use crate::{
    cache::{Budget, Job, Resumable, empty},
    order::OrderBy,
    redis::{Slot, cluster::Cluster},
    report::counter::Counter,
    report::redis::{
        Owners,
        collisions::Collisions,
        families::{COST_PER_KEY, Tag, each_key, key_at},
        slots::{SlotsByStrategy, slot_of_hashed},
    },
    report::sample,
    scenario::{Table, tagging::BareKey},
};

/// Renaming a key takes about as long as hashing this many.
const COST_PER_ROW: usize = 3;
/// Looking up the masters of this many keys takes about as long as hashing one.
const STRAYS_PER_HASH: usize = 4;
const LISTED_GROUPS: usize = 12;
const LISTED_MEMBERS: usize = 48;

/// The keys by the value of a part. It does not depend on the switch, so a toggle reuses it.
#[derive(Default)]
pub(super) struct Groups {
    /// A group's name is its [`Tag::kind`], then the part's value.
    pub counter: Counter,
    /// A buffer for one such name.
    name: Vec<u8>,
    /// The group of each listed id. `counter` does not index these again.
    of_id: Vec<Option<u32>>,
    /// Each row's group, and where the part is in its key. Finding that is most of the work of a rename.
    of_row: Vec<Option<(u32, Range<u32>)>>,
    /// For each group, a bit for each row of the [`Listing`] that has keys in it.
    listed_rows: Vec<u32>,
    /// The number of keys that are not null.
    pub keys: u32,
    pub without_part: u32,
    /// The number of keys with a hash tag.
    pub tagged: u32,
    /// The number of groups with several keys.
    pub shared: u32,
    /// The number of their keys.
    pub shared_keys: u32,
    /// The heaviest of those.
    pub listed: Vec<u32>,
    /// For each row of the [`Listing`], its number of groups and the heaviest.
    pub by_listed_row: Vec<(u32, Option<u32>)>,
    /// A sample of the rows of each group in either list.
    pub members: BTreeMap<u32, Vec<u32>>,
}

impl Groups {
    pub fn of(rows: &Table, selector: &Selector, listing: Option<&Listing>, budget: &Budget) -> Resumable<Rc<Self>> {
        static GROUPS: Job<Selector, Groups> = Job::with_cache_size(1);
        let start = || Ok(Self { of_row: Vec::with_capacity(rows.len()), ..Self::default() });
        GROUPS.scan((rows.cache(), selector.clone()), budget, start, |groups, passes| {
            passes.each(rows.len(), COST_PER_KEY, |row| {
                let found = groups.add(rows, row, selector, listing);
                groups.of_row.push(found);
            })?;
            groups.list(listing);
            Ok(())
        })
    }

    /// The value of the part that a group's keys share.
    pub fn name(&self, group: u32) -> &[u8] {
        &self.counter.name(group)[size_of::<u16>()..]
    }

    /// The group of the key with this id, if other keys are in it too.
    pub fn of_key(&self, id: u32) -> Option<u32> {
        Some(self.of_row.get(id as usize)?.as_ref()?.0).filter(|group| self.is_shared(*group))
    }

    fn is_shared(&self, group: u32) -> bool {
        self.counter.groups[group as usize].keys > 1
    }

    /// The first group of several keys that share this value. This is a pass over all groups.
    pub fn named(&self, value: &[u8]) -> Option<u32> {
        (0..self.counter.groups.len() as u32).find(|group| self.is_shared(*group) && self.name(*group) == value)
    }

    /// The ids of a group's keys. This is a pass over all keys.
    pub fn keys_of(&self, group: u32) -> impl Iterator<Item = u32> {
        (0..self.of_row.len() as u32)
            .filter(move |id| matches!(self.of_row[*id as usize], Some((own, _)) if own == group))
    }

    /// The first row of the [`Listing`] with keys in a group. Rows that add a tag come first.
    pub fn listed_row(&self, group: u32) -> Option<usize> {
        let rows = self.listed_rows[group as usize];
        (rows != 0).then(|| rows.trailing_zeros() as usize)
    }

    fn add(
        &mut self,
        rows: &Table,
        row: usize,
        selector: &Selector,
        listing: Option<&Listing>,
    ) -> Option<(u32, Range<u32>)> {
        let key = key_at(rows, row)?;
        self.keys += 1;
        let (bare, tag) = (BareKey::new(&key), selector.find_in_row(row, &key));
        self.tagged += u32::from(bare.tag.is_some());
        self.without_part += u32::from(tag.is_none());
        let Tag { range, prefix, kind, family } = tag?;
        let text = prefix.as_ref().map_or(&bare.name[range.clone()], |prefix| prefix.as_bytes());
        self.name.clear();
        self.name.extend_from_slice(&kind.to_le_bytes());
        self.name.extend_from_slice(text);
        let weight = rows.weight(row).thousandths();
        let group = if let (Selector::Ids(ids, _), Tag::BY_TEXT) = (selector, kind)
            && let Some(id) = ids.position(text)
        {
            self.of_id.resize(ids.count() as usize, None);
            let group = *self.of_id[id as usize].get_or_insert_with(|| self.counter.push_unindexed(&self.name));
            self.counter.add_to(group, weight);
            group
        } else {
            self.counter.add(&self.name, weight)
        };
        self.listed_rows.resize(self.counter.groups.len(), 0);
        if let Some(listed) = listing.and_then(|listing| listing.row_of_family(family)) {
            self.listed_rows[group as usize] |= 1 << listed;
        }
        Some((group, range.start as u32..range.end as u32))
    }

    fn list(&mut self, listing: Option<&Listing>) {
        let sizes = self.counter.groups.iter().map(|group| group.keys).filter(|keys| *keys > 1);
        (self.shared, self.shared_keys) = (sizes.clone().count() as u32, sizes.sum());
        let weight = |group: u32| self.counter.groups[group as usize].weight;
        let least = self.counter.heaviest(LISTED_GROUPS, 2).last().map_or(0, |group| weight(*group));
        let shared = (0..self.counter.groups.len() as u32).filter(|group| self.is_shared(*group));
        let listable = shared.clone().filter(|group| weight(*group) >= least);
        let (mut heavy, ties): (Vec<_>, Vec<_>) = listable.partition(|group| weight(*group) > least);
        heavy.order_by_key(|group| Reverse(weight(*group)));
        let listed = sample::heaviest(&[heavy, ties].concat(), weight, LISTED_GROUPS);
        let mut by_row = vec![(0, None); listing.map_or(0, |listing| listing.rows.len())];
        let rank = |group: u32| (Reverse(weight(group)), self.name(group));
        for (group, rows) in shared.map(|group| (group, self.listed_rows[group as usize])) {
            for (_, (count, heaviest)) in by_row.iter_mut().enumerate().filter(|(row, _)| rows >> row & 1 == 1) {
                *count += 1;
                if heaviest.is_none_or(|heaviest| rank(group) < rank(heaviest)) {
                    *heaviest = Some(group);
                }
            }
        }
        let wanted = listed.iter().copied().chain(by_row.iter().filter_map(|(_, heaviest)| *heaviest));
        self.members = wanted.map(|group| (group, Vec::new())).collect();
        (self.listed, self.by_listed_row) = (listed, by_row);
        for (row, found) in (0..).zip(&self.of_row) {
            if let Some(members) = found.as_ref().and_then(|(group, _)| self.members.get_mut(group)) {
                members.push(row);
            }
        }
        for members in self.members.values_mut() {
            *members = sample::evenly(members, LISTED_MEMBERS);
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Spread {
    Empty,
    OneSlot(Slot),
    /// With the slot of its first key.
    Split(Slot),
}

impl Spread {
    pub const fn slot(self) -> Option<u16> {
        if let Self::OneSlot(slot) = self { Some(slot.get()) } else { None }
    }
}

/// The keys under their new names.
#[derive(Default)]
pub(in crate::report::redis) struct Renamed {
    /// For each group, its tag's slot, and the number and weight of the keys that get it. Counting each key by name is slower.
    added: Vec<Option<(Slot, u32, u64)>>,
    pub slots: SlotsByStrategy,
    pub changed: u32,
    /// The number of changed keys that had a tag.
    pub retagged: u32,
    /// For each group.
    pub(super) spreads: Vec<Spread>,
    pub split: u32,
    /// The group and the slot of each key that is not in the slot of its group's first.
    strays: Vec<(u32, Slot)>,
}

impl Rename {
    /// The same, except for the keys that would get the name of another. Only a list with tags can have any.
    pub(super) fn without_collisions(self, rows: &Table, groups: &Groups, budget: &Budget) -> Resumable<Self> {
        type Keys = BTreeSet<Vec<u8>>;
        // One for each position of the switch.
        static COLLISIONS: Job<Rename, Collisions> = Job::with_cache_size(2);
        static COLLIDING: Job<Rename, Arc<Keys>> = Job::with_cache_size(2);
        if groups.tagged == 0 || self == Self::Keep {
            return Ok(self);
        }
        let at = (&COLLISIONS, self.clone());
        let pairs = &Collisions::of(at, rows, budget, &|row, key| self.apply_in_row(Some(row), key))?.pairs;
        let changed = |row: usize| key_at(rows, row).filter(|key| self.apply_in_row(Some(row), key) != *key);
        let is_of_id = |key: &[u8]| matches!(&self, Self::Tag(Selector::Ids(ids, _)) if ids.in_pattern(key).is_some());
        let done = COLLIDING.scan((rows.cache(), self.clone()), budget, empty, |colliding, passes| {
            passes.slice(pairs.len(), COST_PER_KEY, |range| {
                // An unchanged key takes its name first. An id's name is assumed, so it overwrites nothing.
                let keys = pairs[range].iter().filter_map(|[first, later]| changed(*later).or_else(|| changed(*first)));
                Arc::make_mut(colliding).extend(keys.filter(|key| !is_of_id(key)).map(Vec::from));
            })
        })?;
        Ok(if done.is_empty() { self } else { Self::Except(Box::new(self), Arc::clone(&*done)) })
    }
}

impl Renamed {
    pub(super) fn of(
        rows: &Table,
        groups: &Groups,
        (selector, rename): (&Selector, &Rename),
        budget: &Budget,
    ) -> Resumable<Rc<Self>> {
        // One for each position of the switch.
        static RENAMED: Job<(Selector, Rename), Renamed> = Job::with_cache_size(2);
        let start = || {
            Ok(Self {
                added: vec![None; if *rename == Rename::Keep { 0 } else { groups.counter.groups.len() }],
                slots: SlotsByStrategy::literal(),
                spreads: vec![Spread::Empty; groups.counter.groups.len()],
                ..Self::default()
            })
        };
        RENAMED.scan((rows.cache(), (selector.clone(), rename.clone())), budget, start, |renamed, passes| {
            each_key(passes, rows, COST_PER_ROW, |row, key| renamed.add(rows, (row, key), groups, rename))?;
            passes.each(renamed.added.len(), COST_PER_ROW, |group| {
                if let Some((_, keys, weight)) = renamed.added[group] {
                    renamed.slots.literal_tags.add(groups.name(group as u32), keys, weight);
                }
            })?;
            renamed.added = Vec::new();
            renamed.slots.literal_tags.finish();
            Ok(())
        })
    }

    /// Counts a row under its new name, and returns its slot.
    fn place(&mut self, rows: &Table, (row, key): (usize, &[u8]), groups: &Groups, rename: &Rename) -> Slot {
        let name = match (rename, &groups.of_row[row]) {
            (Rename::Tag(selector), Some((group, range))) if selector.adds(range.len(), key) => {
                // If the new name differs from the old one, only its tag matters.
                if !key.contains(&b'{') {
                    self.changed += 1;
                    let (slot, keys, sum) =
                        self.added[*group as usize].get_or_insert_with(|| (slot_of_hashed(groups.name(*group)), 0, 0));
                    let weight = rows.weight(row).thousandths();
                    (*keys, *sum) = (*keys + 1, sum.saturating_add(weight));
                    self.slots.no_tag.load.add(&[*slot], row as u32, weight);
                    return *slot;
                }
                Tag::put(key, range.start as usize..range.end as usize, groups.name(*group)).into()
            }
            (Rename::Untag | Rename::Except(..), _) => rename.apply(key),
            _ => key.into(),
        };
        if name != key {
            self.changed += 1;
            self.retagged += u32::from(name.len() <= key.len());
        }
        self.slots.add_literal(rows, row, &name)
    }

    fn add(&mut self, rows: &Table, (row, key): (usize, &[u8]), groups: &Groups, rename: &Rename) {
        let slot = self.place(rows, (row, key), groups, rename);
        let Some((group, _)) = groups.of_row[row] else { return };
        let spread = &mut self.spreads[group as usize];
        match *spread {
            Spread::Empty => *spread = Spread::OneSlot(slot),
            Spread::OneSlot(first) | Spread::Split(first) if first != slot => {
                self.split += u32::from(*spread == Spread::OneSlot(first));
                *spread = Spread::Split(first);
                self.strays.push((group, slot));
            }
            _ => {}
        }
    }

    /// The number of split groups that one master holds. `names` are those that gave `self`.
    pub fn split_on_one_master(
        &self,
        rows: &Table,
        (selector, rename): (&Selector, &Rename),
        cluster: &Cluster,
        budget: &Budget,
    ) -> Resumable<u32> {
        static ON_ONE_MASTER: Job<(Selector, Rename, Cluster), u32> = Job::with_cache_size(2);
        let at = (rows.cache(), (selector.clone(), rename.clone(), cluster.clone()));
        let count = ON_ONE_MASTER.once(at, budget, self.strays.len() / STRAYS_PER_HASH, || {
            let (owners, mut spans_masters) = (Owners(cluster.owners()), vec![false; self.spreads.len()]);
            for &(group, slot) in &self.strays {
                if let Spread::Split(first) = self.spreads[group as usize] {
                    spans_masters[group as usize] |= !owners.have_one_master(&[first, slot]);
                }
            }
            Ok(self.split - spans_masters.into_iter().filter(|spans| *spans).count() as u32)
        })?;
        Ok(*count)
    }
}
