//! The colours of the heaviest keys. A salted key's buckets keep the colour that the key has without the salt.
//!
//! A *hue* is a colour index, which only the [`HUES`] heaviest keys have. A *salt* splits a key into several keys, its *buckets*: `IBM`
//! becomes `IBM-0`, `IBM-1` and so on.

use alloc::rc::Rc;

use crate::{
    cache::{Budget, Resumable},
    report::HUES,
    scenario::{Scenario, Table, Topic, keyed::split_suffix},
};

/// Looks up the colours of one topic's keys.
pub(in crate::report) struct Hues {
    /// The keys without their salt, in one column; `None` if the topic is not salted.
    pub(super) unsalted_keys: Option<Rc<Table>>,
}

impl Hues {
    pub(in crate::report) fn of(scenario: &Scenario, topic: &Topic, budget: &Budget) -> Resumable<Self> {
        let buckets_per_key = topic.keyed.salt;
        let is_salted = buckets_per_key > 1;
        let has_only_record_counts = scenario.data.counted().is_some();
        if !is_salted || has_only_record_counts {
            return Ok(Self { unsalted_keys: None });
        }
        let keys = scenario.data.unsalted(&topic.keyed, budget)?;
        // `get` needs the keys sorted by weight, but cannot pause. So sort them here: the table caches the order, and `?` pauses when the
        // budget runs out.
        keys.sort(budget)?;
        Ok(Self { unsalted_keys: Some(keys) })
    }

    /// The colour of a key that has this rank by weight; `None` unless it is one of the heaviest.
    ///
    /// Salting changes the ranks, so a salted topic's key is looked up by name instead.
    pub(in crate::report) fn get(&self, rank: usize, key: &[u8]) -> Option<u8> {
        let Some(unsalted) = &self.unsalted_keys else {
            return if rank < HUES { Some(rank as u8) } else { None };
        };
        // If only hot keys are salted, the others have no suffix. So the key is first tried as it is.
        // A bucket that has the name of a heavy unsalted key therefore gets that key's colour.
        hue_by_name(unsalted, key).or_else(|| hue_by_name(unsalted, split_suffix(key)?.0))
    }
}

/// The rank by weight of a key in a table of keys, if it is among the [`HUES`] heaviest.
fn hue_by_name(keys: &Table, key: &[u8]) -> Option<u8> {
    const KEY_COLUMN: usize = 0;
    let heaviest_first = keys.by_weight().iter().filter_map(|row| keys.cell(*row as usize, KEY_COLUMN));
    let rank = heaviest_first.take(HUES).position(|heavy| heavy == key)?;
    Some(rank as u8)
}
