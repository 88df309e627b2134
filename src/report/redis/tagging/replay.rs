//! Replays the units of a recording under the keys' new names.

use alloc::{string::String, sync::Arc, vec::Vec};
use core::ops::Range;

use super::Rename;
use crate::{
    cache::{Budget, Job, Resumable},
    judge::keys,
    redis::{
        Slot,
        recording::{Obstacle, Recording, Unit},
        slot,
    },
    report::{
        label,
        redis::families::{COST_PER_KEY, Plan},
    },
    scenario::Table,
};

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
    pub obstacles: Vec<Obstacle>,
    /// Whether a script builds the names of keys.
    pub builds_names: bool,
    /// Whether keys get a constant tag only because of transactions that could do without `MULTI`.
    pub may_drop_multi: bool,
    /// With its share of the commands.
    pub hot_key: Option<(String, f64)>,
    /// The link field `redis.linked`, which replaces the recording in a link.
    pub linked_families: Vec<String>,
}

#[derive(Default)]
struct Progress {
    keys: Range<usize>,
    slots: Vec<Slot>,
    units: Range<usize>,
    replay: Replay,
}

impl Replay {
    pub(super) fn of(
        recording: &Arc<Recording>,
        rows: &Table,
        plan: &Plan,
        rename: &Rename,
        budget: &Budget,
    ) -> Resumable<Self> {
        static REPLAY: Job<(Arc<Recording>, Rename), Progress> = Job::with_cache_size(2);
        let start =
            || Ok(Progress { keys: 0..recording.keys.len(), units: 0..recording.units.len(), ..Progress::default() });
        let resume = |Progress { keys, slots, units, replay }: &mut Progress| {
            budget.scan(keys, COST_PER_KEY, |range| {
                slots.extend(recording.keys[range].iter().map(|key| slot(&rename.apply(key))));
            })?;
            budget.scan(units, 1, |range| recording.units[range].iter().for_each(|unit| replay.add(unit, slots)))
        };
        let done = REPLAY.run((rows.cache(), (Arc::clone(recording), rename.clone())), budget, start, resume)?;
        Ok(Self {
            unknown_commands: recording.unknown_commands,
            obstacles: recording.obstacles.clone(),
            builds_names: recording.builds_names,
            may_drop_multi: plan.may_drop_multi(),
            hot_key: hot_key(recording),
            linked_families: plan.linked_families(),
            ..done.replay.clone()
        })
    }

    fn add(&mut self, unit: &Unit, slots: &[Slot]) {
        if !unit.is_splittable() {
            self.atomic += 1;
            self.failing += u32::from(unit.differs_in(slots));
            self.has_plain_commands |= !unit.is_transaction_or_script();
        } else if unit.differs_in(slots) && !self.to_split.contains(&unit.command) {
            self.to_split.push(unit.command.clone());
        }
    }

    /// Whether nothing is left to change or to check, apart from the hash tags.
    pub fn is_clear(&self) -> bool {
        self.to_split.is_empty() && self.unknown_commands == 0 && self.obstacles.is_empty()
    }
}

fn hot_key(Recording { busiest, commands, .. }: &Recording) -> Option<(String, f64)> {
    let counts: Vec<_> = busiest.iter().map(|(_, count)| Some(u64::from(*count))).collect();
    let ((key, count), total) = (busiest.first()?, u64::from(*commands));
    (total >= keys::MIN_COMMANDS && keys::dominates(&counts, total))
        .then(|| (label(key), f64::from(*count) / f64::from(*commands)))
}
