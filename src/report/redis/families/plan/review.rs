//! Judges the tags that the user chose for a small list against the suggested groups.
//!
//! The groups of a choice follow its tag, so they always share a slot, however bad the tag is.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use core::ops::Range;

use super::{Plan, Tag};
use crate::{
    redis::{hashed_part, slot},
    report::{
        label,
        redis::families::{
            ID, NAME, key_at,
            parts::{self, Role},
            with_placeholders,
        },
    },
    scenario::Table,
};

/// The strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Flaw {
    /// It is a field after the id, and splits that id's group.
    Field,
    /// It has one value, and merges several ids.
    Constant,
    /// It splits a suggested group in another way. The suggestion may be the wrong one.
    Regroups,
    /// The names do not show whether it is an id, or a constant that further ids would share.
    Merges,
}

/// What speaks against a chosen tag.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Objection {
    pub flaw: Flaw,
    /// The ids of the keys that get the tag.
    pub together: Vec<u32>,
    /// One of those, and a key of its suggested group that does not.
    pub apart: Option<[u32; 2]>,
    /// The part and the ids of each suggested group.
    pub suggested: Vec<(String, Vec<u32>)>,
}

impl Objection {
    pub const fn is_problem(&self) -> bool {
        matches!(self.flaw, Flaw::Field | Flaw::Constant)
    }

    pub fn ids_mut(&mut self) -> impl Iterator<Item = &mut u32> {
        let suggested = self.suggested.iter_mut().flat_map(|(_, ids)| ids);
        self.together.iter_mut().chain(self.apart.iter_mut().flatten()).chain(suggested)
    }
}

struct Key {
    id: u32,
    /// Without braces.
    name: Vec<u8>,
    times: Vec<Range<usize>>,
    suggested: Option<Tag>,
    /// Its tag, if that is neither typed nor suggested.
    chosen: Option<Range<usize>>,
    hashed: Vec<u8>,
}

impl Key {
    fn group(&self) -> Option<(u16, &[u8])> {
        self.suggested.as_ref().map(|tag| (tag.kind, &self.name[tag.range.clone()]))
    }

    fn is_time(&self, range: &Range<usize>) -> bool {
        self.times.iter().any(|time| time.start < range.end && range.start < time.end)
    }

    /// `None` for a time.
    fn role(&self, range: &Range<usize>) -> Option<Role> {
        // A time is no id for the word before it.
        let next_time = self.times.iter().find(|time| time.start >= range.end);
        let name = &self.name[..next_time.map_or(self.name.len(), |time| time.start)];
        (!self.is_time(range)).then(|| parts::role(name, range))
    }

    fn has_field_as_tag(&self) -> bool {
        self.suggested.as_ref().zip(self.chosen.as_ref()).is_some_and(|(Tag { range: id, .. }, tag)| {
            id.end <= tag.start && self.role(id) == Some(Role::Id) && matches!(self.role(tag), None | Some(Role::Field))
        })
    }

    /// The text of a part, and the key's shape with any word there.
    fn around(&self, position: usize) -> Option<(&[u8], Vec<u8>)> {
        let parts = parts::split(&self.name);
        let holes = parts.iter().enumerate().filter_map(|(at, part)| {
            if at == position && part.id.is_none() {
                Some((part.range.clone(), NAME))
            } else {
                Some((part.id.clone()?, ID))
            }
        });
        Some((&self.name[parts.get(position)?.range.clone()], with_placeholders(&self.name, holes)))
    }

    fn has_part(&self, text: &[u8]) -> bool {
        parts::split(&self.name).into_iter().any(|part| self.name[part.range] == *text)
    }
}

/// A chosen tag, and the keys with and without it.
struct Chosen<'a> {
    role: Option<Role>,
    inside: Vec<&'a Key>,
    outside: Vec<&'a Key>,
}

impl Chosen<'_> {
    /// A key's suggested group, if that has other keys.
    fn group_of<'k>(&self, key: &'k Key) -> Option<(u16, &'k [u8])> {
        let mut all = self.inside.iter().chain(&self.outside);
        key.group().filter(|group| all.any(|other| other.id != key.id && other.group() == Some(*group)))
    }

    fn split_pair(&self) -> Option<[&Key; 2]> {
        self.inside.iter().filter(|key| key.chosen.is_some() && key.suggested.is_some()).find_map(|key| {
            let is_parted = |other: &&Key| other.group() == key.group() && slot(&other.hashed) != slot(&key.hashed);
            Some([*key, self.outside.iter().copied().find(is_parted)?])
        })
    }

    /// Whether a key of the same shape has another value in the tag's place.
    fn varies(&self) -> bool {
        let has_rival = |key: &&Key| {
            let end = key.chosen.as_ref()?.end;
            let position = parts::split(&key.name).iter().rposition(|part| part.range.start < end)?;
            let (text, shape) = key.around(position)?;
            self.outside
                .iter()
                .filter_map(|other| other.around(position))
                .find(|other| other.0 != text && other.1 == shape)
        };
        self.role != Some(Role::Type) && self.inside.iter().any(|key| has_rival(key).is_some())
    }

    /// The number of things that the keys are about: their suggested groups, or else their ids and the names that other keys have too.
    fn owners(&self) -> usize {
        let owners = self.inside.iter().filter_map(|key| {
            let tells_apart = |part: &parts::Part| {
                let text = &key.name[part.range.clone()];
                let is_name = self.outside.iter().any(|other| other.has_part(text));
                (part.id.is_some() || is_name)
                    && !key.is_time(&part.range)
                    && !self.inside.iter().all(|other| other.has_part(text))
            };
            // Under a chosen id, further ids are its items.
            let own = parts::split(&key.name).into_iter().find(tells_apart).filter(|_| self.role != Some(Role::Id));
            self.group_of(key).map(|(_, text)| text).or(own.map(|part| &key.name[part.range]))
        });
        owners.collect::<BTreeSet<_>>().len()
    }

    fn flaw(&self) -> Option<Flaw> {
        let (split, varies) = (self.split_pair(), self.varies());
        let is_entity = matches!(self.role, Some(Role::Id | Role::Word));
        let has_other_value = varies || is_entity && self.outside.iter().any(|key| key.chosen.is_some());
        let groups: BTreeSet<_> = self.inside.iter().map(|key| self.group_of(key)).collect();
        let is_tenant = self.role == Some(Role::BeforeId) && groups.iter().any(Option::is_some);
        let merges = self.inside.len() > 1
            && (groups.len() > 1 || groups.contains(&None) || !has_other_value && self.role != Some(Role::Id));
        if split.is_some_and(|[key, _]| key.has_field_as_tag()) {
            Some(Flaw::Field)
        } else if !has_other_value && self.owners() > 1 {
            Some(Flaw::Constant)
        } else if split.is_some() {
            Some(Flaw::Regroups)
        } else {
            (merges && !(has_other_value && (is_entity || is_tenant))).then_some(Flaw::Merges)
        }
    }
}

impl Plan {
    /// The strongest objection to the tags that `choose` finds in these rows.
    pub fn review(&self, table: &Table, rows: &[u32], choose: &dyn Fn(&[u8]) -> Option<Tag>) -> Option<Objection> {
        let suggestion = self.with_choices(&[]);
        let describe = |id: u32| {
            let key = key_at(table, id as usize)?;
            let located = self.profile.locate(&key)?;
            let variables = self.profile.families[located.family].variables.iter().zip(located.holes());
            let (name, suggested) = (located.bare.name.to_vec(), suggestion.find(&key));
            let tag = choose(&key).map(|tag| tag.range);
            Some(Key {
                id,
                times: variables.filter(|(variable, _)| variable.is_time).map(|(_, hole)| hole).collect(),
                hashed: tag.clone().map_or(hashed_part(&key), |tag| &name[tag]).into(),
                chosen: tag.filter(|tag| suggested.as_ref().is_none_or(|suggested| suggested.range != *tag)),
                name,
                suggested,
            })
        };
        let keys: Vec<_> = rows.iter().copied().filter_map(describe).collect();
        let mut judged = BTreeSet::new();
        let flawed = keys.iter().filter_map(|key| {
            let tag = key.chosen.as_ref().filter(|_| judged.insert(&key.hashed))?;
            let (inside, outside) = keys.iter().partition(|other| other.hashed == key.hashed);
            let chosen = Chosen { role: key.role(tag), inside, outside };
            Some((chosen.flaw()?, chosen))
        });
        let (flaw, chosen) = flawed.min_by_key(|(flaw, _)| *flaw)?;
        let mut groups = BTreeMap::<_, Vec<u32>>::new();
        for (id, group) in keys.iter().filter_map(|key| Some((key.id, chosen.group_of(key)?))) {
            groups.entry(group).or_default().push(id);
        }
        Some(Objection {
            flaw,
            together: chosen.inside.iter().map(|key| key.id).collect(),
            apart: chosen.split_pair().map(|pair| pair.map(|key| key.id)),
            suggested: groups.into_iter().map(|((_, part), ids)| (label(part), ids)).collect(),
        })
    }
}
