//! Lists keys by weight, heaviest first. A key's *rank* is its position in that list, from 0.
//!
//! A *weight* is traffic, in thousandths of the input's unit. Each key is returned as a [`Placed`], with its partitions in both topics.
//!
//! Usually a row of `Scenario::rows` is one key. If topics A and B have different key columns, it is a pair of keys, such as a customer and
//! a region, and one region is in many rows. Ranking one topic's keys then needs its [`DistinctKeys`].

use alloc::{rc::Rc, vec::Vec};

use super::{Placed, Placements, RowState};

/// The distinct keys of one topic, each summed over all the rows that have it.
pub(crate) struct DistinctKeys {
    /// The first row of each key, and the weight of all its rows.
    pub(crate) keys: Vec<(u32, u64)>,
    /// Indices into `keys`, heaviest first.
    pub(crate) order: Vec<u32>,
    /// The weight of the rows whose key is null in this topic.
    pub(crate) null: u64,
}

/// A view of the keys, heaviest first.
pub(crate) struct Ranked<'a, 'b> {
    pub(crate) placements: &'b Placements<'a>,
    /// One topic's own keys, to rank instead of the table's rows; `None` to rank the rows.
    pub(crate) distinct: Option<Rc<DistinctKeys>>,
}

impl<'a> Placements<'a> {
    /// The table's rows, heaviest first.
    pub(crate) fn ranked<'b>(&'b self) -> Ranked<'a, 'b> {
        Ranked { placements: self, distinct: None }
    }

    /// The keys that no key format rejects, heaviest first.
    pub(crate) fn accepted(&self) -> impl Iterator<Item = Placed<'a>> {
        let rows =
            self.rows.by_weight().iter().filter(|row| matches!(self.state(**row as usize), RowState::Partitions(_)));
        // The limit ends the search at once if all are rejected.
        rows.take(self.accepted_keys() as usize).filter_map(|row| self.get(*row))
    }
}

impl<'a> Ranked<'a, '_> {
    /// All keys except the null key, including those that a key format rejects.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Placed<'a>> {
        let heaviest_first = match &self.distinct {
            Some(distinct_keys) => &distinct_keys.order,
            None => self.placements.rows.by_weight(),
        };
        heaviest_first.iter().filter_map(|index| self.get(*index))
    }

    /// `index` is into [`DistinctKeys::keys`] if those are ranked, and otherwise a row of the table.
    fn get(&self, index: u32) -> Option<Placed<'a>> {
        let Some(distinct_keys) = &self.distinct else { return self.placements.get(index) };
        let &(first_row, total_weight) = distinct_keys.keys.get(index as usize)?;
        Some(Placed { weight: total_weight, ..self.placements.get(first_row)? })
    }
}
