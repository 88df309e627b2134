//! Recommends another assignor: one that co-locates a join's partitions, or one that balances the load better.
//!
//! A key *matches* if it has the same partition number in topics A and B. It is *co-located* if one consumer reads it in both, and
//! otherwise *split*. An assignor's *provider* is a client library, or the broker, that implements it. The catalog calls it a *user*.

use alloc::vec::Vec;

use super::{Cell, CoLocation, Imbalance, Placements, Weights, rebalance};
use crate::{
    assignor::{Assignor, catalog},
    cache::Resumable,
    report::library::Library,
    scenario::{Consumers, Scenario},
};

/// An assignor of the same client that puts all matching keys on one consumer; `None` if there is none.
///
/// `cells` has the keys' totals for each pair of partitions in topics A and B. The candidate is run on them, because with different
/// partition counts even a range assignor splits matching keys.
pub(super) fn for_join(scenario: &Scenario, group_size: u32, cells: &[Cell]) -> Option<Assignor> {
    let current = scenario.consumers.assignor;
    let candidate = co_locating_counterpart(current);
    if candidate == current {
        return None;
    }
    let group = rebalance::new_group(&rebalance::topics(scenario), group_size);
    // `assign` fails only where the client's assignor would throw. Then nothing is assigned, and every matching key counts as split.
    let assigned = candidate.assign(&group).unwrap_or_default();
    let owners = rebalance::indices_of_a_and_b(scenario).map(|topic| assigned.owners(&group, topic));
    let splits_no_key = CoLocation::of(cells, &owners).split_keys == 0;
    if splits_no_key { Some(candidate) } else { None }
}

/// The same client's assignor that assigns every topic in the same way. If the partition counts are equal, equal partition numbers then
/// share a consumer in a group of any size.
///
/// `KafkaJS` has none built in, so it gets the custom assignor that this project provides, [`Assignor::Copartition`].
const fn co_locating_counterpart(assignor: Assignor) -> Assignor {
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
        // Platformatic has no such assignor, so there is nothing to change to.
        Assignor::PlatformaticRoundRobin | Assignor::PlatformaticCooperativeSticky => assignor,
        Assignor::SaramaRange | Assignor::SaramaRoundRobin => Assignor::SaramaRange,
        Assignor::KafkaGoRange | Assignor::KafkaGoRoundRobin => Assignor::KafkaGoRange,
        Assignor::KafkaPythonRange | Assignor::KafkaPythonRoundRobin => Assignor::KafkaPythonRange,
    }
}

/// The assignor that balances an uneven group best after its membership changes; `None` unless the gain is worth a migration.
///
/// The client's own assignors are preferred to the broker's.
pub(super) fn for_balance(
    placements: &Placements,
    current: Imbalance,
    is_uneven: bool,
    weights: &Weights,
) -> Resumable<Option<Assignor>> {
    let Placements { scenario, budget, .. } = *placements;
    if current.idle == 0 && !is_uneven {
        return Ok(None);
    }
    let Some(client) = assumed_client(scenario.consumers.assignor) else { return Ok(None) };
    // With the consumer protocol of KIP-848, the broker assigns. The catalog lists it like a client.
    let can_use_broker = Library::from_id(client).is_some_and(Library::has_consumer_protocol);
    let broker = can_use_broker.then_some(Library::Broker.id());
    for provider in [client].into_iter().chain(broker) {
        let mut alternatives = Vec::new();
        for assignor in assignors_of(provider).filter(|assignor| *assignor != scenario.consumers.assignor) {
            let replay = rebalance::replay(scenario, &Consumers { assignor, ..scenario.consumers.clone() }, budget)?;
            let loads = weights.loads(&replay.group, &replay.assigned);
            alternatives.push((assignor, Imbalance::of(&replay.group, &replay.assigned, &loads)));
        }
        // The fewest idle consumers win, and then the lowest maximum load.
        if let Some((assignor, best)) = alternatives.into_iter().min_by_key(|(_, imbalance)| *imbalance)
            && is_worthwhile(current, best)
        {
            return Ok(Some(assignor));
        }
    }
    Ok(None)
}

/// The client that a group with this assignor is assumed to use: the assignor's first provider, whose implementation this crate follows.
fn assumed_client(assignor: Assignor) -> Option<&'static str> {
    let providers = catalog::row(assignor)?.users;
    providers.first().map(|provider| provider.client)
}

/// The assignors that current versions of a client provide, in catalog order.
fn assignors_of(client: &str) -> impl Iterator<Item = Assignor> {
    // A version range such as `< 1.13` means that only older versions have the assignor.
    let is_current = move |provider: &catalog::User| provider.client == client && !provider.versions.starts_with('<');
    catalog::ROWS.iter().filter(move |row| row.users.iter().any(is_current)).map(|row| row.assignor)
}

/// Whether a change of assignor is worth a migration.
///
/// If consumers are idle, it must leave fewer of them idle. Otherwise it must leave none idle, and cut the highest load by more than 10%.
fn is_worthwhile(before: Imbalance, after: Imbalance) -> bool {
    if before.idle > 0 {
        after.idle < before.idle
    } else {
        after.idle == 0 && after.max_load < before.max_load / 10 * 9
    }
}
