//! Finds the keys that a rename would give the same name.

use alloc::{borrow::Cow, rc::Rc, vec::Vec};
use core::ops::Range;

use super::families::{COST_PER_KEY, key_at};
use crate::{
    cache::{Budget, Job, Resumable},
    report::counter::Counter,
    scenario::Table,
};

/// Gives the new name for a row and its key.
type NewName<'a> = &'a dyn Fn(usize, &[u8]) -> Cow<[u8]>;

#[derive(Default)]
pub(super) struct Collisions {
    remaining: Range<usize>,
    names: Counter,
    first_rows: Vec<usize>,
    /// The first row with a name, and a later one.
    pub pairs: Vec<[usize; 2]>,
}

impl Collisions {
    /// `cache_key` identifies `new_name`.
    pub fn of<Key: PartialEq>(
        (job, cache_key): (&'static Job<Key, Self>, Key),
        rows: &Table,
        budget: &Budget,
        new_name: NewName,
    ) -> Resumable<Rc<Self>> {
        let start = || Ok(Self { remaining: 0..rows.len(), ..Self::default() });
        job.run((rows.cache(), cache_key), budget, start, |Self { remaining, names, first_rows, pairs }| {
            budget.scan(remaining, COST_PER_KEY, |range| {
                for (row, key) in range.filter_map(|row| Some((row, key_at(rows, row)?))) {
                    match first_rows.get(names.add(&new_name(row, &key), 0) as usize) {
                        Some(first) => pairs.push([*first, row]),
                        None => first_rows.push(row),
                    }
                }
            })?;
            (*names, *first_rows) = Default::default();
            Ok(())
        })
    }
}
