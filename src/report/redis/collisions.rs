//! Finds the keys that a rename would give the same name.

use alloc::{borrow::Cow, rc::Rc, vec::Vec};

use super::families::{COST_PER_KEY, each_key};
use crate::{
    cache::{Budget, Job, Resumable, empty},
    report::counter::Counter,
    scenario::Table,
};

/// Gives the new name for a row and its key.
type NewName<'a> = &'a dyn Fn(usize, &[u8]) -> Cow<[u8]>;

#[derive(Default)]
pub(super) struct Collisions {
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
        job.scan((rows.cache(), cache_key), budget, empty, |Self { names, first_rows, pairs }, passes| {
            let add = |row, key: &[u8]| match first_rows.get(names.add(&new_name(row, key), 0) as usize) {
                Some(first) => pairs.push([*first, row]),
                None => first_rows.push(row),
            };
            each_key(passes, rows, COST_PER_KEY, add)?;
            (*names, *first_rows) = Default::default();
            Ok(())
        })
    }
}
