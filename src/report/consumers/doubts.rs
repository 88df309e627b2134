//! What could make a good answer about the consumer group wrong: an overload, unequal numbers of partitions, or another default assignor.

use alloc::vec::Vec;

use super::{
    ConsumersReport, Members, Weights,
    rebalance::{self, Replay},
    split_topics,
};
use crate::{
    assignor::{Assignor, catalog::User},
    cache::Resumable,
    judge::balance::{Subject, is_uneven},
    report::{
        LoadReport, Placements, TopicRow,
        fix::group::default_assignor,
        plan::{EPSILON, TARGET},
        topics::ordered,
        weight,
    },
    scenario::{Consumers, Join, Setting},
};

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Doubts {
    /// The number of consumers with at least twice the partitions of another.
    pub doubled: u32,
    /// The busiest consumer's share of a stated rate, over its stated capacity. The rate is that of the planned topic.
    pub utilization: Option<f64>,
    /// Whether that rate exceeds the capacity of all consumers together.
    pub is_too_small: bool,
    /// Whether the group reads no other topic.
    pub has_one_topic: bool,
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
        let utilization = match scenario.plan.rate.zip(scenario.plan.capacity) {
            Some((rate, capacity)) => {
                let share = busiest_share(placements, load, &replay)?;
                Some(share * rate.thousandths() as f64 / capacity.thousandths().max(1) as f64)
            }
            None => None,
        };
        let is_assumed = scenario.is_own && scenario.assumes(Setting::Assignor) && group.members > 1;
        let other_default = match default_assignor(scenario).filter(|_| is_assumed) {
            Some((assignor, user)) if changes_result(placements, rows, load, assignor)? => Some(user),
            _ => None,
        };
        Ok(Self {
            doubled: counts.iter().filter(|count| **count >= 2 * group.partitions_each[0]).count() as u32,
            utilization,
            is_too_small: scenario
                .plan
                .rate
                .zip(scenario.plan.capacity)
                .is_some_and(|(rate, capacity)| rate.thousandths() > capacity.thousandths() * u64::from(group.members)),
            has_one_topic: scenario.single,
            other_default,
        })
    }

    pub fn has_headroom(self) -> bool {
        self.has_one_topic && self.utilization.is_some_and(|utilization| utilization <= TARGET)
    }

    pub fn is_over_capacity(self) -> bool {
        self.utilization.is_some_and(|utilization| utilization > 1.0 + EPSILON)
    }
}

/// The largest share of the planned topic that one consumer reads. Without keys, its partitions count as equally busy.
fn busiest_share(placements: &Placements, load: &LoadReport, replay: &Replay) -> Resumable<f64> {
    let scenario = placements.scenario;
    let members = replay.group.members.len();
    if scenario.consumers.share_group {
        return Ok(1.0 / members.max(1) as f64);
    }
    let id = scenario.change.topic();
    let topic = rebalance::indices_of_a_and_b(scenario)[id.index()];
    let weights = Weights::new(placements, load)?;
    let spread = load.topic(id).random_each;
    let mut by_partition: Vec<_> = weights.of_topic(topic).iter().map(|fixed| weight(*fixed) + spread).collect();
    if by_partition.iter().all(|weight| *weight == 0.0) {
        by_partition.fill(1.0);
    }
    let mut by_member = alloc::vec![0.0; members];
    for (owner, weight) in replay.assigned.owners(&replay.group, topic).iter().zip(&by_partition) {
        if let Some(sum) = owner.and_then(|owner| by_member.get_mut(owner as usize)) {
            *sum += weight;
        }
    }
    Ok(by_member.into_iter().fold(0.0, f64::max) / by_partition.iter().sum::<f64>())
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
