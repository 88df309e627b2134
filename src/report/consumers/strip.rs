//! The same keys under every assignor, for every size of group up to a dozen; and which assignor would mend today's group.

use alloc::{rc::Rc, vec::Vec};
use serde::Serialize;

use super::{
    Cell, Places, Weights,
    play::{self, Topics},
    reach,
};
use crate::{
    assignor::{Assignment, Assignor, Group, catalog},
    copartition::Alignment,
    report::{kept::Kept, load, share},
    scenario::{Consumers, Scenario, Topic},
};

/// An assignor and the share that it keeps together.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct StripRow {
    /// Its id in the catalog of assignors.
    pub assignor: &'static str,
    /// The share of the keys that reach one member, for groups of 1 to [`SIZES`] members that come anew; what the steps
    /// made of today's group stands in its place.
    pub keys: Vec<Option<f64>>,
    /// The same by weight.
    pub traffic: Vec<Option<f64>>,
    /// The share of the load that the busiest member has, for the same groups.
    pub busiest: Vec<Option<f64>>,
    /// How many members have no partition.
    pub idle: Vec<u32>,
}

/// The largest group of the strip.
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

/// What every assignor keeps together in groups that come anew, as far as it is worked out.
pub(crate) struct Tried {
    /// What it hangs on, beside the rows.
    by: Vec<Topic>,
    pair: [u32; 2],
    topics: Topics,
    cells: Vec<Cell>,
    weights: Weights,
    /// For the first assignor every size, then for the next one.
    found: Vec<(Alignment, Burden)>,
}

impl Tried {
    /// One that is begun, or that was left off.
    fn unfinished(scenario: &Scenario, kept: &Kept, of: impl FnOnce() -> (Vec<Cell>, Weights)) -> Self {
        kept.trying.take().filter(|tried| tried.is(scenario)).unwrap_or_else(|| {
            let (cells, weights) = of();
            Self {
                by: scenario.topics().map(|(_, topic)| topic.clone()).collect(),
                pair: play::pair(scenario),
                topics: play::topics(scenario),
                cells,
                weights,
                found: Vec::new(),
            }
        })
    }

    fn is(&self, scenario: &Scenario) -> bool {
        self.by.iter().eq(scenario.topics().map(|(_, topic)| topic))
    }

    /// One more group; whether it was the last one.
    fn go_on(&mut self) -> bool {
        let mut groups = Assignor::ALL.into_iter().flat_map(|assignor| (1..=SIZES).map(move |size| (assignor, size)));
        let Some((assignor, size)) = groups.nth(self.found.len()) else { return true };
        let group = play::group(&self.topics, size);
        let assigned = assignor.assign(&group).unwrap_or_default();
        let together = together(&group, &assigned, self.pair, &self.cells).0;
        self.found.push((together, Burden::of(&group, &assigned, &self.weights.loads(&group, &assigned))));
        groups.next().is_none()
    }
}

/// Tries more groups, for so many partitions and pairs of them or one; whether that was all.
pub(super) fn prepare(scenario: &Scenario, most: usize) -> bool {
    let kept = Kept::with(&scenario.rows);
    if kept.tried.get(&|tried| tried.is(scenario)).is_some() {
        return true;
    }
    let mut tried = Tried::unfinished(scenario, &kept, || {
        let places = Places::new(scenario, &mut Vec::new());
        let load = load::totals(scenario, &places);
        (places.cells().collect(), Weights::new(scenario, &places, &load))
    });
    let each = tried.cells.len() + tried.topics.iter().map(|(_, partitions)| *partitions as usize).sum::<usize>();
    if play::at_least_once(most, each, || tried.go_on()) {
        (tried.cells, tried.weights) = Default::default();
        kept.tried.keep(tried);
        return true;
    }
    kept.trying.set(Some(tried));
    false
}

/// What the steps made of today's group stands in the place of one that comes anew.
pub(super) fn report(
    scenario: &Scenario,
    today: &(Alignment, Burden),
    members: u32,
    cells: &[Cell],
    weights: &Weights,
) -> Vec<StripRow> {
    let kept = Kept::with(&scenario.rows);
    let tried = kept.tried.get(&|tried| tried.is(scenario)).unwrap_or_else(|| {
        let mut tried = Tried::unfinished(scenario, &kept, || (cells.into(), weights.clone()));
        while !tried.go_on() {}
        Rc::new(tried)
    });
    let total = weights.total();
    let row = |(assignor, found): (Assignor, &[(Alignment, Burden)])| {
        let found = (1..).zip(found).map(|(size, found)| {
            let is_today = size == members && assignor.id() == scenario.assignor_id();
            if is_today { today } else { found }
        });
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
pub(super) fn evens(scenario: &Scenario, now: Burden, weights: &Weights) -> Option<&'static str> {
    let client = catalog::row(scenario.consumers.assignor)?.users.first()?.client;
    let of_broker = WITH_BROKER.contains(&client).then_some("broker");
    [Some(client), of_broker].into_iter().flatten().find_map(|client| evens_of(client, scenario, now, weights))
}

fn evens_of(client: &str, scenario: &Scenario, now: Burden, weights: &Weights) -> Option<&'static str> {
    // Which of two versions a client has is no choice of an assignor.
    let is_offered = |row: &&catalog::Row| {
        row.users.iter().any(|user| user.client == client && !user.versions.starts_with('<'))
            && row.assignor != scenario.consumers.assignor
    };
    let burden = |assignor| {
        let consumers = Consumers { assignor, ..scenario.consumers.clone() };
        let played = play::play(&Scenario { consumers, ..scenario.clone() });
        Burden::of(&played.group, &played.assigned, &weights.loads(&played.group, &played.assigned))
    };
    let found = catalog::ROWS.iter().filter(is_offered).map(|row| (burden(row.assignor), row.assignor.id()));
    let (best, id) = found.min_by_key(|(burden, _)| *burden)?;
    let is_better =
        if now.idle > 0 { best.idle < now.idle } else { best.idle == 0 && best.busiest < now.busiest / 10 * 9 };
    is_better.then_some(id)
}
