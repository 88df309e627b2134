//! Replays the units of a recording under the keys' new names.

use alloc::{string::String, vec::Vec};

use super::Rename;
use crate::redis::{recording::Recording, slot};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Replay {
    /// The number of distinct units that cannot be split.
    pub atomic: u32,
    /// The number of those whose keys are in several slots.
    pub failing: u32,
    /// Whether one of them is neither a transaction nor a script.
    pub has_plain_commands: bool,
    /// The names of the commands that span slots, but can be sent once per slot.
    pub to_split: Vec<String>,
    pub unknown_commands: u32,
}

impl Replay {
    pub(super) fn of(recording: &Recording, rename: &Rename) -> Self {
        let slots: Vec<_> = recording.keys().map(|key| slot(&rename.apply(key))).collect();
        let mut replay = Self { unknown_commands: recording.unknown_commands, ..Self::default() };
        for unit in &recording.units {
            if !unit.is_splittable() {
                replay.atomic += 1;
                replay.failing += u32::from(unit.differs_in(&slots));
                replay.has_plain_commands |= !unit.is_transaction_or_script();
            } else if unit.differs_in(&slots) && !replay.to_split.contains(&unit.command) {
                replay.to_split.push(unit.command.clone());
            }
        }
        replay
    }
}
