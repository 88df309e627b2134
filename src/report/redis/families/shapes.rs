//! Counts the keys by shape: the key without its ids and the braces of its hash tag.

use alloc::{borrow::Cow, sync::Arc, vec::Vec};
use core::ops::Range;

use super::{
    COST_PER_KEY, ID, NAME, formats, key_at,
    parts::{self, Part, PartSet},
    with_placeholders,
};
use crate::{
    cache::{Budget, Job, Resumable, empty},
    report::counter::Counter,
    scenario::{Table, tagging::BareKey},
};

/// A key, its parts and its shape.
pub(super) struct Split<'a> {
    pub bare: BareKey<'a>,
    pub parts: Vec<Part>,
    /// Its last byte says whether the key has a hash tag.
    pub shape: Vec<u8>,
}

impl<'a> Split<'a> {
    pub fn new(key: &'a [u8]) -> Self {
        let bare = BareKey::new(key);
        let parts = parts::split(&bare.name);
        let mut text = Cow::Borrowed(&*bare.name);
        // A binary key can have the placeholders' bytes.
        if !text.is_ascii() {
            text.to_mut().iter_mut().for_each(|byte| *byte = (*byte).min(NAME - 1));
        }
        let mut shape = with_placeholders(&text, parts.iter().filter_map(|part| Some((part.id.clone()?, ID))));
        shape.push(bare.tag.is_some().into());
        Self { bare, parts, shape }
    }

    /// Where the key without braces has its ids, and the parts in `names`.
    pub fn holes(&self, names: PartSet) -> impl Iterator<Item = Range<u32>> {
        let hole = move |(position, part): (usize, &Part)| {
            if names >> position & 1 == 1 { Some(part.range.clone()) } else { part.id.clone() }
        };
        self.parts.iter().enumerate().filter_map(hole).map(|hole| hole.start as u32..hole.end as u32)
    }

    fn possible_times(&self) -> PartSet {
        let (mut times, mut length) = (0, 0);
        for (position, part) in self.parts.iter().enumerate() {
            let next = self.parts.get(position + 1).map_or(0..0, |next| next.range.clone());
            let time = part
                .id
                .clone()
                .filter(|id| formats::could_be_time(&self.bare.name[id.clone()], length, &self.bare.name[next]));
            times |= PartSet::from(time.is_some()) << position;
            length = time.map_or(0, |time| length + usize::from(length > 0) + time.len());
        }
        times
    }
}

/// A shape's or template's text, and whether its keys have hash tags.
pub(super) fn text_and_tag(shape: &[u8]) -> (&[u8], bool) {
    shape.split_last().map_or((shape, false), |(has_tag, text)| (text, *has_tag != 0))
}

#[derive(Default)]
pub(super) struct Shapes {
    pub counter: Counter,
    /// Each row's shape, and where its ids start in `ids`. Splitting a key again would be most of the work of a later pass.
    rows: Vec<(u32, u32)>,
    ids: Vec<Range<u32>>,
    /// For each shape, the parts that could be a time in all its keys.
    pub times: Vec<PartSet>,
    /// The hash tags that keys have.
    pub tags: Counter,
    /// Those keys without their braces.
    pub bare_names: Counter,
    pub keys: u32,
}

impl Shapes {
    /// The result is shared with the plan, which outlives the table's cache in a report.
    pub fn of(rows: &Table, budget: &Budget) -> Resumable<Arc<Self>> {
        static SHAPES: Job<(), Arc<Shapes>> = Job::with_cache_size(1);
        let done = SHAPES.scan((rows.cache(), ()), budget, empty, |shapes, passes| {
            // Nothing is shared until the job is done.
            let Some(shapes) = Arc::get_mut(shapes) else { return Ok(()) };
            passes.each(rows.len(), COST_PER_KEY, |row| shapes.add(key_at(rows, row).as_deref()))
        })?;
        Ok(Arc::clone(&*done))
    }

    fn add(&mut self, key: Option<&[u8]>) {
        let first_id = self.ids.len() as u32;
        let Some(split) = key.map(Split::new) else { return self.rows.push((0, first_id)) };
        let shape = self.counter.add(&split.shape, 0);
        self.rows.push((shape, first_id));
        self.ids.extend(split.holes(0));
        self.times.resize(self.counter.groups.len(), PartSet::MAX);
        if self.times[shape as usize] != 0 {
            self.times[shape as usize] &= split.possible_times();
        }
        if let Some(tag) = split.bare.tag {
            self.tags.add(&split.bare.name[tag], 0);
            self.bare_names.add(&split.bare.name, 0);
        }
        self.keys += 1;
    }

    /// The shape and the ids of the key in a row.
    pub fn of_row(&self, row: usize) -> (u32, &[Range<u32>]) {
        let ((shape, start), end) =
            (self.rows[row], self.rows.get(row + 1).map_or(self.ids.len(), |next| next.1 as usize));
        (shape, &self.ids[start as usize..end])
    }
}
