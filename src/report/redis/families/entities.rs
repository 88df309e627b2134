//! The profile of a key list: its largest families, and the entities that their variables stand for.

use alloc::{borrow::Cow, collections::BTreeMap, sync::Arc, vec, vec::Vec};
use core::{cmp::Reverse, ops::Range};

use super::{
    COST_PER_KEY, NAME, each_key, is_placeholder,
    names::Templates,
    parts::{self, PartSet},
    shapes::{Shapes, Split, text_and_tag},
    with_placeholders,
};
use crate::{
    cache::{Budget, Job, Resumable},
    order::OrderBy,
    scenario::{Table, tagging::BareKey},
};

mod links;

use links::{Links, Stem};

/// The keys of further, smaller families are left alone.
const MAX_FAMILIES: usize = 1_000;

#[derive(Clone)]
pub(crate) struct Profile {
    shapes: Arc<Shapes>,
    /// For each shape, its index in `families` and the parts that are names.
    of_shape: Vec<Option<(u16, PartSet)>>,
    /// Largest first.
    pub(super) families: Vec<Family>,
    pub(super) entities: Vec<Entity>,
    pub(super) keys: u32,
    pub(super) skipped_families: u32,
}

#[derive(Clone, Default)]
pub(super) struct Family {
    pub template: Vec<u8>,
    pub has_tags: bool,
    pub keys: u32,
    /// The smallest key.
    pub example: Vec<u8>,
    pub variables: Vec<Variable>,
    /// Whether one of its keys is the tag of other keys. A new tag could part them.
    pub is_taken: bool,
    /// Whether one of its keys is also listed with a tag.
    pub has_twin: bool,
}

#[derive(Clone)]
pub(super) struct Variable {
    /// The position of its placeholder in the template.
    pub at: usize,
    /// Its part of the template, such as `account_<id>`.
    pub part: Range<usize>,
    pub is_name: bool,
    pub is_time: bool,
    /// An index into [`Profile::entities`]. Until the links are known, it is that of its [`Stem`].
    pub entity: usize,
}

/// What linked variables stand for, such as users.
#[derive(Clone, Default)]
pub(super) struct Entity {
    pub values: u32,
    /// The number of values that several keys have.
    pub shared: u32,
    /// The number of keys of the most common value.
    pub largest: u32,
    /// Whether it joins differently named variables whose values count from 1, which may be equal by chance.
    pub joins_counters: bool,
}

/// A key and its family.
pub(super) struct Located<'a> {
    pub bare: BareKey<'a>,
    pub family: usize,
    holes: Cow<'a, [Range<u32>]>,
}

impl<'a> Located<'a> {
    fn in_row(shapes: &'a Shapes, families: &[Option<(u16, PartSet)>], row: usize, key: &'a [u8]) -> Option<Self> {
        let (shape, ids) = shapes.of_row(row);
        let (family, names) = families[shape as usize]?;
        let holes = if names == 0 { ids.into() } else { Split::new(key).holes(names).collect() };
        Some(Self { bare: BareKey::new(key), family: family.into(), holes })
    }

    pub fn into_owned(self) -> Located<'static> {
        let bare = BareKey { name: self.bare.name.into_owned().into(), tag: self.bare.tag };
        Located { bare, family: self.family, holes: self.holes.into_owned().into() }
    }

    /// Where the family's variables are in the key without braces.
    pub fn holes(&self) -> impl Iterator<Item = Range<usize>> {
        self.holes.iter().map(|hole| hole.start as usize..hole.end as usize)
    }

    /// Converts a range of the family's template to one of the key without braces.
    pub fn range(&self, family: &Family, range: &Range<usize>) -> Range<usize> {
        let offset = |at: usize| {
            let before = family.variables.iter().zip(self.holes()).take_while(|(variable, _)| variable.at < at);
            at + before.map(|(_, hole)| hole.len() - 1).sum::<usize>()
        };
        offset(range.start)..offset(range.end)
    }
}

impl Family {
    /// The word directly before a variable, such as `user` in `user:<id>`; empty if there is none.
    pub fn noun(&self, variable: &Variable) -> &[u8] {
        let before = &self.template[..variable.at];
        let end =
            before.iter().rposition(|byte| !byte.is_ascii_punctuation() && *byte != b' ').map_or(0, |last| last + 1);
        let is_letter = |byte: &&u8| byte.is_ascii_alphanumeric() || !byte.is_ascii() && !is_placeholder(**byte);
        &before[end - before[..end].iter().rev().take_while(is_letter).count()..end]
    }
}

impl Profile {
    pub fn of(rows: &Table, budget: &Budget) -> Resumable<Arc<Self>> {
        static PROFILE: Job<(), (Arc<Profile>, Links)> = Job::with_cache_size(1);
        let shapes = Shapes::of(rows, budget)?;
        let templates = Templates::of(rows, &shapes, budget)?;
        let start = || {
            let (profile, stems) = Self::new(&shapes, &templates);
            Ok((Arc::new(profile), Links::new(stems)))
        };
        let done = PROFILE.scan((rows.cache(), ()), budget, start, |(profile, links), passes| {
            let profile = Arc::make_mut(profile);
            each_key(passes, rows, COST_PER_KEY, |row, key| profile.add(row, key, &shapes, links))?;
            profile.entities =
                links.finish(profile.families.iter_mut().flat_map(|family| &mut family.variables), budget)?;
            Ok(())
        })?;
        Ok(Arc::clone(&done.0))
    }

    fn new(shapes: &Arc<Shapes>, templates: &Templates) -> (Self, Vec<Stem>) {
        let counter = &templates.counter;
        let rank = |template: &u32| (Reverse(counter.groups[*template as usize].weight), counter.name(*template));
        let mut largest: Vec<u32> = (0..counter.groups.len() as u32).collect();
        if largest.len() > MAX_FAMILIES {
            largest.select_nth_unstable_by_key(MAX_FAMILIES, rank);
            largest.truncate(MAX_FAMILIES);
        }
        largest.order_by_key(rank);
        let (mut families, mut stems, mut stem_ids) = (Vec::new(), Vec::new(), BTreeMap::new());
        let mut of_template = vec![None; counter.groups.len()];
        for (index, template) in (0..).zip(largest) {
            of_template[template as usize] = Some(index);
            let (text, has_tags) = text_and_tag(counter.name(template));
            let keys = counter.groups[template as usize].weight as u32;
            let mut family = Family { template: text.into(), has_tags, keys, ..Family::default() };
            for (position, part) in parts::split(text).into_iter().enumerate() {
                let Some(at) = part.range.clone().find(|at| is_placeholder(text[*at])) else { continue };
                let entity = *stem_ids.entry(&text[..=at]).or_insert(stems.len());
                let is_time = templates.times[template as usize] >> position & 1 == 1;
                let variable = Variable { at, part: part.range, is_name: text[at] == NAME, is_time, entity };
                if entity == stems.len() {
                    stems.push(Stem::new(family.noun(&variable)));
                }
                stems[entity].add_family(keys, is_time, text.iter().filter(|byte| is_placeholder(**byte)).count() == 1);
                family.variables.push(variable);
            }
            families.push(family);
        }
        let of_shape =
            templates.of_shape.iter().map(|(template, names)| Some((of_template[*template as usize]?, *names)));
        let profile = Self {
            shapes: Arc::clone(shapes),
            of_shape: of_shape.collect(),
            skipped_families: (counter.groups.len() - families.len()) as u32,
            families,
            entities: Vec::new(),
            keys: shapes.keys,
        };
        (profile, stems)
    }

    fn add(&mut self, row: usize, key: &[u8], shapes: &Shapes, links: &mut Links) {
        let Some(located) = Located::in_row(shapes, &self.of_shape, row, key) else { return };
        let family = &mut self.families[located.family];
        if family.example.is_empty() || *key < *family.example {
            family.example = key.to_vec();
        }
        if !shapes.tags.groups.is_empty() {
            family.is_taken |= shapes.tags.find(key).is_some();
            family.has_twin |= shapes.bare_names.find(key).is_some();
        }
        for (variable, hole) in family.variables.iter().zip(located.holes()) {
            links.add(variable.entity, &located.bare.name[hole]);
        }
    }

    /// The text of each shape of a family. This is a pass over all shapes.
    pub(super) fn shapes_of(&self, family: usize) -> impl Iterator<Item = &[u8]> {
        let own =
            (0..).zip(&self.of_shape).filter(move |(_, of)| of.is_some_and(|(index, _)| usize::from(index) == family));
        own.map(|(shape, _)| text_and_tag(self.shapes.counter.name(shape)).0)
    }

    /// Finds the family of the key in a row of the profiled table.
    pub(super) fn locate_row<'a>(&'a self, row: usize, key: &'a [u8]) -> Option<Located<'a>> {
        Located::in_row(&self.shapes, &self.of_shape, row, key)
    }

    /// Finds the family of a key. A key that is not in the list, as in a command, may have one name that no listed key has.
    pub(super) fn locate<'a>(&self, key: &'a [u8]) -> Option<Located<'a>> {
        let split = Split::new(key);
        let (family, names) = match self.shapes.counter.find(&split.shape) {
            Some(shape) => self.of_shape[shape as usize].map(|(family, names)| (family.into(), names))?,
            None => {
                parts::split(text_and_tag(&split.shape).0).into_iter().enumerate().find_map(|(position, part)| {
                    let named = with_placeholders(&split.shape, [(part.range, NAME)].into_iter());
                    let is_family = |family: &Family| (&*family.template, family.has_tags) == text_and_tag(&named);
                    Some((self.families.iter().position(is_family)?, 1 << position))
                })?
            }
        };
        Some(Located { holes: split.holes(names).collect(), bare: split.bare, family })
    }
}
