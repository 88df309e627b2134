//! What could make a good answer about the consumer group wrong: unequal numbers of partitions, or another default assignor.

use super::{ConsumersReport, Members, Weights, rebalance, split_topics};
use crate::{
    assignor::{Assignor, catalog::User},
    cache::Resumable,
    judge::balance::{Subject, is_uneven},
    report::{LoadReport, Placements, TopicRow, fix::group::default_assignor, plan::TARGET, topics::ordered},
    scenario::{Consumers, Join, Setting},
};

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Doubts {
    /// The number of consumers with at least twice the partitions of another.
    pub doubled: u32,
    /// Whether a stated capacity leaves the busiest consumer headroom.
    pub has_headroom: bool,
    /// The default of the producers' library, if the assignor is assumed and that one splits a join or overloads a consumer.
    pub other_default: Option<&'static User>,
}

impl Doubts {
    pub fn of(
        placements: &Placements,
        rows: &[TopicRow],
        load: &LoadReport,
        group: &ConsumersReport,
    ) -> Resumable<Self> {
        let Placements { scenario, budget, .. } = *placements;
        let replay = rebalance::replay(scenario, &scenario.consumers, budget)?;
        let mut counts = alloc::vec![0; group.members as usize];
        for held in &replay.assigned.held {
            counts[held.member as usize] += 1;
        }
        // The rate is that of one topic, and the shares omit spread records.
        let is_whole_load = scenario.single && load.a.spread_weight() == 0.0;
        let stated = scenario.plan.rate.zip(scenario.plan.capacity).zip(group.busiest_share).filter(|_| is_whole_load);
        let is_assumed = scenario.is_own && scenario.assumes(Setting::Assignor) && group.members > 1;
        let other_default = match default_assignor(scenario).filter(|_| is_assumed) {
            Some((assignor, user)) if changes_result(placements, rows, load, assignor)? => Some(user),
            _ => None,
        };
        Ok(Self {
            doubled: counts.iter().filter(|count| **count >= 2 * group.partitions_each[0]).count() as u32,
            has_headroom: stated.is_some_and(|((rate, capacity), share)| {
                rate.thousandths() as f64 * share <= TARGET * capacity.thousandths() as f64
            }),
            other_default,
        })
    }
}

fn changes_result(
    placements: &Placements,
    rows: &[TopicRow],
    load: &LoadReport,
    assignor: Assignor,
) -> Resumable<bool> {
    let Placements { scenario, budget, .. } = *placements;
    if assignor == scenario.consumers.assignor {
        return Ok(false);
    }
    let replay = rebalance::replay(scenario, &Consumers { assignor, ..scenario.consumers.clone() }, budget)?;
    let (group, assigned, pair) = (&replay.group, &replay.assigned, rebalance::indices_of_a_and_b(scenario));
    if scenario.join == Join::Keyed && !scenario.single {
        let numbers = assigned.numbers(group, pair);
        let is_split = numbers.together < numbers.both || split_topics(rows, &ordered(scenario), assigned).is_some();
        return Ok(is_split || assignor.depends_on_history());
    }
    let owners = pair.map(|topic| assigned.owners(group, topic));
    let members = Members::new(&replay, &Weights::new(placements, load)?, &owners, None);
    let skew = members.busiest().and_then(|index| members.share(index)).map(|share| share * f64::from(members.len()));
    Ok(skew.is_some_and(|skew| is_uneven(skew, Subject::consumers(members.partition_count_range()))))
}

impl Assignor {
    /// Whether it may put equal partition numbers on different consumers after a rebalance.
    pub(crate) const fn depends_on_history(self) -> bool {
        matches!(
            self,
            Self::Sticky
                | Self::CooperativeSticky
                | Self::LibrdkafkaCooperativeSticky
                | Self::FranzGoSticky
                | Self::FranzGoCooperativeSticky
                | Self::PlatformaticCooperativeSticky
                | Self::Uniform
                | Self::UniformSince4_1
        )
    }
}
