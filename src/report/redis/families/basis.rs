//! What says which keys are used together.

use alloc::{rc::Rc, string::String, sync::Arc, vec, vec::Vec};

use super::{COST_PER_KEY, each_key};
use crate::{
    cache::{Budget, Job, Resumable},
    redis::{
        lookup,
        recording::{Recording, Unit},
        split::Split,
    },
    scenario::{Listed, Scenario, Table, Weight},
};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Basis {
    /// Only the keys' names, which allow a guess.
    Names,
    Recording(Arc<Recording>),
    /// The user's own commands. These are meant to run as they are, so none is split.
    Typed(Arc<Recording>),
    /// The link field `redis.linked`.
    Stored(Vec<String>),
}

impl Basis {
    /// `is_on` says whether the user has asked for tags.
    pub fn of(scenario: &Scenario, is_on: bool) -> Self {
        if let Some(recording) = scenario.redis.tagging.recording.as_ref() {
            return Self::Recording(Arc::clone(recording));
        }
        if !scenario.redis.tagging.linked_families.is_empty() {
            return Self::Stored(scenario.redis.tagging.linked_families.clone());
        }
        // A command without a list of keys has fixes instead, unless tags are asked for.
        let is_asked = is_on || scenario.listed() != Listed::Commands;
        let lines = scenario.redis.command.as_deref().filter(|_| is_asked).map_or_default(lookup::commands);
        let typed = Recording::of_commands(lines.into_iter().filter_map(|line| line.words));
        let has_split_fix = |unit: &Unit| matches!(Split::of(unit.command.as_bytes()), Some(Split::Arguments(_)));
        if typed.units.iter().any(|unit| !has_split_fix(unit)) { Self::Typed(Arc::new(typed)) } else { Self::Names }
    }

    /// The listed keys, and those that only the commands have.
    pub fn all_keys(&self, rows: &Rc<Table>, budget: &Budget) -> Resumable<Rc<Table>> {
        /// Whether each key of the commands is listed.
        static LISTED: Job<Basis, Vec<bool>> = Job::with_cache_size(1);
        static EXTENDED: Job<Basis, Rc<Table>> = Job::with_cache_size(1);
        let (Self::Recording(recording) | Self::Typed(recording)) = self else { return Ok(Rc::clone(rows)) };
        let keys = &recording.keys;
        let start = || Ok(vec![false; keys.len()]);
        let is_listed = LISTED.scan((rows.cache(), self.clone()), budget, start, |is_listed, passes| {
            each_key(passes, rows, COST_PER_KEY, |_, key| {
                if let Ok(index) = keys.binary_search_by(|other| other[..].cmp(key)) {
                    is_listed[index] = true;
                }
            })
        })?;
        if !is_listed.contains(&false) {
            return Ok(Rc::clone(rows));
        }
        let start = || Ok(Rc::new(Table::new([""])));
        let extended = EXTENDED.scan((rows.cache(), self.clone()), budget, start, |all, passes| {
            let mut push = |key: &[u8]| Rc::make_mut(all).push([Some(key)], Weight::ONE);
            each_key(passes, rows, 1, |_, key| push(key))?;
            passes.slice(keys.len(), 1, |range| range.filter(|at| !is_listed[*at]).for_each(|at| push(&keys[at])))
        })?;
        Ok(Rc::clone(&*extended))
    }
}

/// The scenario's rows, followed by the keys that only its commands name.
#[cfg(feature = "say")]
pub(crate) fn with_keys_of_commands(scenario: &Scenario) -> Rc<Table> {
    Budget::unlimited(|budget| Basis::of(scenario, true).all_keys(&scenario.rows, budget))
}
