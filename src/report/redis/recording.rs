//! Whether the commands of a recording would run on a cluster, under the keys' new names.

use alloc::{collections::BTreeMap, string::String, sync::Arc, vec::Vec};
use core::cmp::Reverse;

use serde::Serialize;

use super::{
    Owners, Rename,
    families::{COST_PER_KEY, Plan},
};
use crate::{
    cache::{Budget, Job, Passes, Resumable, empty},
    judge::keys,
    order::OrderBy,
    redis::{
        client::Client,
        cluster::Cluster,
        recording::{Obstacle, ObstacleKind, Recording, check::Places},
        slot,
    },
    report::{checks::Runs, label},
    scenario::Scenario,
};

/// The result for the output of `MONITOR`, as in [`RedisReport::recording`](super::RedisReport::recording).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[non_exhaustive]
pub struct RecordingReport {
    /// Whether a cluster would run every recorded command.
    pub runs: Runs,
    /// What fails, the most frequent first. What leaves the answer open follows.
    pub obstacles: Vec<ObstacleRow>,
    #[serde(skip)]
    pub(crate) recording: Arc<Recording>,
    /// Whether any of its keys gets another name.
    #[serde(skip)]
    pub(crate) is_renamed: bool,
}

/// The recorded commands that have the same obstacle, name and key families.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[non_exhaustive]
pub struct ObstacleRow {
    /// The obstacle's id, such as `cross-slot` or `database`.
    pub(crate) kind: ObstacleKind,
    /// In capitals; `MULTI` for a transaction.
    pub command: String,
    /// The families of the keys under their new names, such as `stock:<id>`.
    pub patterns: Vec<String>,
    /// How often they were recorded.
    pub count: u32,
    #[serde(skip)]
    pub(crate) example: String,
}

#[derive(Default)]
struct Progress {
    places: Places,
    families: Vec<Option<u16>>,
    /// By kind, command and families.
    counts: BTreeMap<(ObstacleKind, String, Vec<u16>), u32>,
}

/// `plan` is `None` if the keys have no families.
pub(super) fn report(
    scenario: &Scenario,
    (plan, rename): (Option<&Plan>, &Rename),
    owners: &Owners,
    budget: &Budget,
) -> Resumable<Option<RecordingReport>> {
    type Inputs = (Arc<Recording>, Rename, bool, Cluster, Option<&'static Client>);
    static REPLAY: Job<Inputs, Progress> = Job::with_cache_size(2);
    let (redis, family_of) = (&scenario.redis, |key: &[u8]| plan?.family_of(key));
    let Some(recording) = &redis.tagging.recording else { return Ok(None) };
    let resume = |Progress { places, families, counts }: &mut Progress, passes: &mut Passes| {
        passes.each(recording.keys.len(), 2 * COST_PER_KEY, |at| {
            let (key, name) = (&recording.keys[at], rename.apply(&recording.keys[at]));
            places.slots.push(slot(&name).get());
            places.masters.push(owners.of(slot(&name)));
            places.is_renamed.push(name != *key);
            families.push(family_of(key));
        })?;
        passes.each(recording.units.len(), 1, |at| {
            let unit = &recording.units[at];
            let Some(kind) = unit.obstacle(places, redis.client) else { return };
            let mut used: Vec<_> = unit.keys.iter().filter_map(|key| families[*key as usize]).collect();
            used.sort_unstable();
            used.dedup();
            *counts.entry((kind, unit.command.clone(), used)).or_default() += unit.count;
        })
    };
    let inputs = (Arc::clone(recording), rename.clone(), plan.is_some(), redis.cluster(), redis.client);
    let Progress { places, counts, .. } = &*REPLAY.scan((scenario.rows.cache(), inputs), budget, empty, resume)?;
    let row = |kind, command: &str, families: &[u16], count| {
        let patterns = plan.iter().flat_map(|plan| families.iter().map(|family| rename.pattern(plan, *family)));
        let patterns = patterns.map(|pattern| label(pattern.as_bytes())).collect();
        ObstacleRow { kind, command: command.into(), patterns, count, example: String::new() }
    };
    let of_units = counts.iter().map(|((kind, command, families), count)| row(*kind, command, families, *count));
    let others = recording.other_obstacles(places, redis.client, redis.server).into_iter();
    let others = others.map(|Obstacle { kind, count, example }| ObstacleRow {
        example: label(&example),
        ..row(kind, kind.command(), family_of(&example).filter(|_| kind.is_about_key()).as_slice(), count)
    });
    let mut obstacles: Vec<_> = of_units.chain(others).collect();
    obstacles.order_by_key(|row| (!row.kind.is_failure(), Reverse(row.count)));
    let runs = obstacles.first().map_or(Runs::Yes, |row| if row.kind.is_failure() { Runs::No } else { Runs::Unknown });
    let is_renamed = places.is_renamed.contains(&true);
    Ok(Some(RecordingReport { runs, obstacles, recording: Arc::clone(recording), is_renamed }))
}

impl RecordingReport {
    pub(crate) fn failures(&self) -> impl Iterator<Item = &ObstacleRow> {
        self.obstacles.iter().filter(|row| row.kind.is_failure())
    }

    /// Whether the busiest key has too many of the commands.
    #[cfg(feature = "say")]
    pub(crate) fn has_hot_key(&self) -> bool {
        let Recording { busiest, commands, .. } = &*self.recording;
        let counts: Vec<_> = busiest.iter().map(|(_, count)| Some(u64::from(*count))).collect();
        u64::from(*commands) >= keys::MIN_COMMANDS && keys::dominates(&counts, (*commands).into())
    }
}
