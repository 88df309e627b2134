//! The same keys under every assignor, for every size of group up to a dozen; and which assignor would mend today's group.

use alloc::{rc::Rc, vec::Vec};
use serde::Serialize;

use super::{Cell, Places, Weights, play, reach};
use crate::{
    assignor::{Assignment, Assignor, Group, catalog},
    cache::{Job, Sliced},
    copartition::Alignment,
    report::{load, share},
    scenario::{Consumers, Scenario, Topic},
};

/// The results of one assignor for groups of 1 to [`SIZES`] consumers. Each list is indexed by the group size minus 1.
///
/// Each entry is for a new group, except that the scenario's own assignor and group size include its membership changes.
#[doc(alias = "assignor comparison")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct StripRow {
    /// The assignor's [id](Assignor::id).
    pub assignor: &'static str,
    /// For each group size, the share of keys that one consumer reads in both topics, 0 to 1; `None` if no key has a fixed partition in
    /// both.
    pub keys: Vec<Option<f64>>,
    /// For each group size, the share of the traffic that those keys have, 0 to 1; `None` without traffic.
    pub traffic: Vec<Option<f64>>,
    /// For each group size, the busiest consumer's share of the group's traffic, 0 to 1; `None` without traffic.
    pub busiest: Vec<Option<f64>>,
    /// For each group size, the number of consumers without a partition.
    pub idle: Vec<u32>,
}

/// The largest number of consumers for which assignors are compared, and so the length of each list in a [`StripRow`].
pub const SIZES: u32 = 12;

/// The assignor of the same client that deals every topic in the same way, so that equal counts stay together whatever the
/// group; ours where a client has none. A test asks the catalog whether it is of that client.
const fn keeper(assignor: Assignor) -> Assignor {
    match assignor {
        Assignor::Range
        | Assignor::CooperativeSticky
        | Assignor::Sticky
        | Assignor::RoundRobin
        | Assignor::LibrdkafkaCooperativeSticky
        | Assignor::FranzGoCooperativeSticky
        | Assignor::FranzGoSticky => Assignor::Range,
        Assignor::Uniform | Assignor::UniformSince4_1 | Assignor::RangeServer => Assignor::RangeServer,
        Assignor::KafkaJs | Assignor::KafkaJsBefore1_13 | Assignor::Copartition => Assignor::Copartition,
        // It has none that does.
        Assignor::PlatformaticRoundRobin | Assignor::PlatformaticCooperativeSticky => assignor,
        Assignor::SaramaRange | Assignor::SaramaRoundRobin => Assignor::SaramaRange,
        Assignor::KafkaGoRange | Assignor::KafkaGoRoundRobin => Assignor::KafkaGoRange,
        Assignor::KafkaPythonRange | Assignor::KafkaPythonRoundRobin => Assignor::KafkaPythonRange,
    }
}

/// How evenly a group is dealt: the less of it the better, idle members before all else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Burden {
    /// Members without a partition.
    pub idle: u32,
    /// What the busiest member has, in the unit of the weights.
    pub busiest: u64,
}

impl Burden {
    /// That of an assignment with these loads.
    pub(super) fn of(group: &Group, assigned: &Assignment, loads: &[u64]) -> Self {
        Self { idle: assigned.idle(group), busiest: loads.iter().copied().max().unwrap_or(0) }
    }
}

/// What an assignor makes of a group that comes anew: what one member gets from both topics, and how many keys that line up are parted.
fn together(group: &Group, assigned: &Assignment, pair: [u32; 2], cells: &[Cell]) -> (Alignment, u64) {
    reach(cells, &pair.map(|topic| assigned.owners(group, topic)))
}

/// The result of every assignor for new groups of every size.
pub(in crate::report) struct Comparison {
    cells: Vec<Cell>,
    weights: Weights,
    /// For the first assignor every size, then for the next one.
    found: Vec<(Alignment, Burden)>,
}

impl Comparison {
    pub(in crate::report) fn new(places: &Places) -> Sliced<Rc<Self>> {
        static COMPARE: Job<Vec<Topic>, Comparison> = Job::new(1);
        let Places { scenario, budget, .. } = *places;
        let (topics, pair) = (play::topics(scenario), play::pair(scenario));
        let start = || {
            let weights = Weights::new(places, &load::report(places, None)?)?;
            Ok(Self { cells: places.cells().collect(), weights, found: Vec::new() })
        };
        let key = scenario.topics().map(|(_, topic)| topic.clone()).collect();
        COMPARE.run((places.rows.cache(), key), budget, start, |Self { cells, weights, found }| {
            let groups = Assignor::ALL.into_iter().flat_map(|assignor| (1..=SIZES).map(move |size| (assignor, size)));
            for (assignor, size) in groups.skip(found.len()) {
                budget.spend(cells.len() + super::all_partitions(scenario) as usize)?;
                let group = play::group(&topics, size);
                let assigned = assignor.assign(&group).unwrap_or_default();
                let burden = Burden::of(&group, &assigned, &weights.loads(&group, &assigned));
                found.push((together(&group, &assigned, pair, cells).0, burden));
            }
            *cells = Vec::new();
            Ok(())
        })
    }
}

/// The current group, with its history, stands in for a new one of the same size and assignor.
pub(super) fn report(today: &(Alignment, Burden), group: (u32, &str), tried: &Comparison) -> Vec<StripRow> {
    let total = tried.weights.total();
    let row = |(assignor, found): (Assignor, &[(Alignment, Burden)])| {
        let found = (1..).zip(found).map(|(size, found)| if (size, assignor.id()) == group { today } else { found });
        StripRow {
            assignor: assignor.id(),
            keys: found.clone().map(|(together, _)| together.share_keys()).collect(),
            traffic: found.clone().map(|(together, _)| together.share_weight()).collect(),
            busiest: found.clone().map(|(_, burden)| share(burden.busiest, total)).collect(),
            idle: found.map(|(_, burden)| burden.idle).collect(),
        }
    };
    Assignor::ALL.into_iter().zip(tried.found.chunks(SIZES as usize)).map(row).collect()
}

/// What mends it without another client, if it does: with counts that differ ranges part numbers too.
pub(super) fn mends(scenario: &Scenario, members: u32, cells: &[Cell]) -> Option<&'static str> {
    let keeper = keeper(scenario.consumers.assignor);
    let is_other = keeper != scenario.consumers.assignor;
    let group = play::group(&play::topics(scenario), members);
    let assigned = keeper.assign(&group).unwrap_or_default();
    (is_other && together(&group, &assigned, play::pair(scenario), cells).1 == 0).then_some(keeper.id())
}

/// The clients that can leave it to the broker to assign, by the group protocol of KIP-848.
const WITH_BROKER: [&str; 2] = ["Java", "librdkafka"];

/// The assignor that deals the group most evenly, with the steps that it took, where that is worth a change: one of the same client,
/// else the broker's.
pub(super) fn evens(places: &Places, now: Burden, weights: &Weights) -> Sliced<Option<&'static str>> {
    let Places { scenario, budget, .. } = *places;
    let current = scenario.consumers.assignor;
    let own = catalog::row(current).and_then(|row| row.users.first()).map(|user| user.client);
    for client in own.into_iter().chain(own.filter(|own| WITH_BROKER.contains(own)).map(|_| "broker")) {
        // Which of two versions a client has is no choice of an assignor.
        let is_offered = |row: &&catalog::Row| {
            row.assignor != current
                && row.users.iter().any(|user| user.client == client && !user.versions.starts_with('<'))
        };
        let mut found = Vec::new();
        for &catalog::Row { assignor, .. } in catalog::ROWS.iter().filter(is_offered) {
            let played = play::play(scenario, &Consumers { assignor, ..scenario.consumers.clone() }, budget)?;
            let loads = weights.loads(&played.group, &played.assigned);
            found.push((Burden::of(&played.group, &played.assigned, &loads), assignor.id()));
        }
        let is_better = |(best, _): &(Burden, _)| {
            if now.idle > 0 { best.idle < now.idle } else { best.idle == 0 && best.busiest < now.busiest / 10 * 9 }
        };
        if let Some((_, id)) = found.into_iter().min_by_key(|(burden, _)| *burden).filter(is_better) {
            return Ok(Some(id));
        }
    }
    Ok(None)
}
