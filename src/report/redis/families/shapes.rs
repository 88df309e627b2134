//! Counts the keys by shape: the key without its ids and the braces of its hash tag.

use alloc::{borrow::Cow, rc::Rc, sync::Arc, vec::Vec};
use core::ops::Range;

use super::{
    COST_PER_KEY, ID, NAME, formats, is_placeholder, key_at,
    parts::{self, Part, PartSet},
    with_placeholders,
};
use crate::{
    cache::{Budget, Job, Resumable},
    report::redis::counter::Counter,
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
        for at in (0..text.len()).filter(|at| is_placeholder(bare.name[*at])) {
            text.to_mut()[at] = NAME - 1;
        }
        let mut shape = with_placeholders(&text, parts.iter().filter_map(|part| Some((part.id.clone()?, ID))));
        shape.push(bare.tag.is_some().into());
        Self { bare, parts, shape }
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

pub(super) struct Shapes {
    remaining: Range<usize>,
    /// Shared with the plan, which outlives the table's cache in a report.
    pub counter: Arc<Counter>,
    /// For each shape, the parts that could be a time in all its keys.
    pub times: Vec<PartSet>,
    /// The tags of tagged keys, and their names without braces.
    pub taken: Option<Counter>,
    pub keys: u32,
}

impl Shapes {
    pub fn of(rows: &Table, budget: &Budget) -> Resumable<Rc<Self>> {
        static SHAPES: Job<(), Shapes> = Job::with_cache_size(1);
        let start = || {
            let counter = Arc::new(Counter::for_keys(rows.len()));
            Ok(Self { remaining: 0..rows.len(), counter, times: Vec::new(), taken: None, keys: 0 })
        };
        SHAPES.run((rows.cache(), ()), budget, start, |Self { remaining, counter, times, taken, keys }| {
            let counter = Arc::make_mut(counter);
            budget.scan(remaining, COST_PER_KEY, |range| {
                for key in range.filter_map(|row| key_at(rows, row)) {
                    let split = Split::new(&key);
                    let shape = counter.add(&split.shape, 0) as usize;
                    times.resize(counter.groups.len(), PartSet::MAX);
                    if times[shape] != 0 {
                        times[shape] &= split.possible_times();
                    }
                    if let Some(tag) = split.bare.tag {
                        let taken = taken.get_or_insert_with(|| Counter::for_keys(rows.len()));
                        taken.add(&split.bare.name[tag], 0);
                        taken.add(&split.bare.name, 0);
                    }
                    *keys += 1;
                }
            })
        })
    }
}
