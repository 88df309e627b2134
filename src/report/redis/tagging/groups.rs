//! Groups complete Redis keys by a part, renames them, and finds the groups that span slots.

use alloc::{rc::Rc, vec, vec::Vec};
use core::ops::Range;

use super::key_at;
use crate::{
    cache::{Budget, Job, Resumable},
    redis::Slot,
    report::redis::{counter::Counter, slots::SlotsByStrategy},
    scenario::{
        Table,
        tagging::{BareKey, Part, Rename},
    },
};

/// Splitting or renaming a key takes about as long as hashing this many.
const COST_PER_ROW: usize = 3;
const LISTED_GROUPS: usize = 12;
const LISTED_MEMBERS: usize = 48;

/// The keys by the value of a part. It does not depend on the switch, so a toggle reuses it.
pub(super) struct Groups {
    remaining: Range<usize>,
    pub counter: Counter,
    /// Each row's group, and where the part is in its key. Finding that is most of the work of a rename.
    of_row: Vec<Option<(u32, Range<usize>)>>,
    pub without_part: u32,
    has_tags: bool,
    /// The number of groups with several keys.
    pub shared: u32,
    /// The heaviest of those.
    pub listed: Vec<u32>,
}

impl Groups {
    pub fn of(rows: &Table, part: Part, budget: &Budget) -> Resumable<Rc<Self>> {
        static GROUPS: Job<Part, Groups> = Job::with_cache_size(1);
        let start = || {
            let (remaining, counter) = (0..rows.len(), Counter::for_keys(rows.len()));
            Ok(Self {
                remaining,
                counter,
                of_row: Vec::new(),
                without_part: 0,
                has_tags: false,
                shared: 0,
                listed: Vec::new(),
            })
        };
        GROUPS.run((rows.cache(), part), budget, start, |groups| {
            budget.scan(&mut groups.remaining, COST_PER_ROW, |range| {
                for row in range {
                    groups.of_row.push(key_at(rows, row).and_then(|key| {
                        let bare = BareKey::new(&key);
                        let range = bare.find(part);
                        groups.has_tags |= bare.name.len() < key.len();
                        groups.without_part += u32::from(range.is_none());
                        range.map(|range| {
                            (groups.counter.add(&bare.name[range.clone()], rows.weight(row).thousandths()), range)
                        })
                    }));
                }
            })?;
            groups.shared = groups.counter.shared();
            groups.listed = groups.counter.heaviest(LISTED_GROUPS, 2);
            Ok(())
        })
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Spread {
    Empty,
    OneSlot(Slot),
    Split,
}

/// The keys under their new names.
pub(super) struct Renamed {
    rows_done: usize,
    pub slots: SlotsByStrategy,
    pub changed: u32,
    /// Finds equal new names. Only keys that had a tag can collide.
    names: Option<Counter>,
    pub collisions: u32,
    /// For each group.
    pub spreads: Vec<Spread>,
    pub split: u32,
    /// The first rows of each listed group.
    pub members: Vec<Vec<u32>>,
}

impl Renamed {
    pub fn of(rows: &Table, groups: &Groups, (part, rename): (Part, Rename), budget: &Budget) -> Resumable<Rc<Self>> {
        // One for each position of the switch.
        static RENAMED: Job<(Part, Rename), Renamed> = Job::with_cache_size(2);
        let renames = rename != Rename::Keep;
        let start = || {
            Ok(Self {
                rows_done: 0,
                slots: SlotsByStrategy::literal(rows),
                changed: 0,
                names: (renames && groups.has_tags).then(|| Counter::for_keys(rows.len())),
                collisions: 0,
                spreads: vec![Spread::Empty; groups.counter.groups.len()],
                split: 0,
                members: vec![Vec::new(); groups.listed.len()],
            })
        };
        RENAMED.run((rows.cache(), (part, rename)), budget, start, |renamed| {
            budget.scan(&mut (renamed.rows_done..rows.len()), COST_PER_ROW, |range| {
                renamed.rows_done = range.end;
                range.for_each(|row| renamed.add(rows, row, groups, rename));
            })?;
            renamed.slots.finish();
            renamed.names = None;
            Ok(())
        })
    }

    /// Counts a row under its new name, and returns its slot; `None` for the null key.
    fn place(&mut self, rows: &Table, row: usize, groups: &Groups, rename: Rename) -> Option<Slot> {
        let new_tag = groups.of_row[row].as_ref().filter(|_| matches!(rename, Rename::Tag(_)));
        // Among untagged keys, every new name differs from all others, so only its tag matters.
        if let Some((group, _)) = new_tag.filter(|_| !groups.has_tags) {
            self.changed += 1;
            return Some(self.slots.add_tagged(rows, row, groups.counter.name(*group)));
        }
        let key = key_at(rows, row)?;
        let name =
            new_tag.map_or_else(|| rename.apply(&key), |(_, range)| BareKey::new(&key).with_tag(range.clone()).into());
        self.changed += u32::from(name != key);
        if let Some(names) = &mut self.names {
            let index = names.add(&name, 0);
            self.collisions += u32::from(names.groups[index as usize].keys > 1);
        }
        Some(self.slots.add_literal(rows, row, &name))
    }

    fn add(&mut self, rows: &Table, row: usize, groups: &Groups, rename: Rename) {
        let Some(slot) = self.place(rows, row, groups, rename) else { return };
        let Some((group, _)) = groups.of_row[row] else { return };
        let spread = &mut self.spreads[group as usize];
        match *spread {
            Spread::Empty => *spread = Spread::OneSlot(slot),
            Spread::OneSlot(first) if first != slot => {
                *spread = Spread::Split;
                self.split += 1;
            }
            _ => {}
        }
        if let Some(rank) = groups.listed.iter().position(|listed| *listed == group)
            && self.members[rank].len() < LISTED_MEMBERS
        {
            self.members[rank].push(row as u32);
        }
    }
}
