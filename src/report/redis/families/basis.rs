//! What says which keys are used together.

use alloc::{collections::BTreeSet, string::String, sync::Arc, vec::Vec};

use super::key_at;
use crate::{
    redis::{lookup, recording::Recording},
    scenario::{Scenario, Table, Weight},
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
    pub fn of(scenario: &Scenario) -> Self {
        if let Some(recording) = scenario.recording() {
            return Self::Recording(Arc::clone(recording));
        }
        if !scenario.linked_families().is_empty() {
            return Self::Stored(scenario.linked_families().into());
        }
        // A command without a list of keys has fixes instead, unless tags are asked for.
        let is_asked = scenario.tagging().is_on == Some(true) || scenario.command_rows().is_none();
        let lines = scenario.redis.command.as_deref().filter(|_| is_asked).map(lookup::commands).unwrap_or_default();
        let typed = Recording::of_commands(lines.into_iter().filter_map(|line| line.words));
        if typed.units.iter().any(|unit| !unit.is_splittable()) { Self::Typed(Arc::new(typed)) } else { Self::Names }
    }

    /// The listed keys and those that only the commands have; `None` if there are none of those.
    pub fn extend(&self, rows: &Table) -> Option<Table> {
        let (Self::Recording(recording) | Self::Typed(recording)) = self else { return None };
        let listed = || (0..rows.len()).filter_map(|row| key_at(rows, row));
        let mut missing: BTreeSet<_> = recording.keys().collect();
        for key in listed() {
            missing.remove(&*key);
        }
        (!missing.is_empty()).then(|| {
            let mut all = Table::new([""]);
            for key in listed().chain(missing.into_iter().map(Into::into)) {
                all.push([Some(&*key)], Weight::ONE);
            }
            all
        })
    }
}
