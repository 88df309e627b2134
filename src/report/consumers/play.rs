//! The group as its steps made it: each is a rebalance in which the members still own what the one before gave them.

use alloc::{rc::Rc, string::String, vec, vec::Vec};

use crate::{
    assignor::{
        Assignment, Assignor, Group, Member,
        measure::{Move, cooperative_with},
    },
    cache::{Budget, Job, Sliced},
    report::topics::ordered,
    scenario::{Consumers, Scenario, TopicId, consumers::Step},
};

/// What came of the steps, as far as they are played.
pub(super) struct Played {
    consumers: Consumers,
    share_group: bool,
    /// Those who are still to join.
    coming: vec::IntoIter<Member>,
    /// How many rebalances there were; the first is that of the group as it came.
    rebalances: usize,
    /// The group at the last rebalance, owning what it was given in the one before.
    pub group: Group,
    /// The numbers of its members, in its order.
    pub present: Vec<u32>,
    pub assigned: Assignment,
    pub moves: Vec<Move>,
    /// How many partitions were with nobody for a while, see [`cooperative_with`].
    pub revoked: u32,
}

/// The names and partition counts of all topics, in subscription order.
pub(super) type Topics = Vec<(String, u32)>;

pub(super) fn topics(scenario: &Scenario) -> Topics {
    ordered(scenario).into_iter().map(|(_, topic)| (topic.name.clone(), topic.partitions.get())).collect()
}

/// The positions of topics A and B in that order. A missing topic is past the end, where it has no partitions.
pub(super) fn pair(scenario: &Scenario) -> [u32; 2] {
    let topics = ordered(scenario);
    TopicId::PAIR.map(|id| topics.iter().position(|(other, _)| *other == id).unwrap_or(topics.len()) as u32)
}

/// A group of consumers that subscribe to all topics.
pub(super) fn group(topics: &Topics, members: u32) -> Group {
    Group::even(&topics.iter().map(|(name, partitions)| (name.as_str(), *partitions)).collect::<Vec<_>>(), members)
}

/// Replays the steps of a group that consumes the scenario's topics.
pub(super) fn play(scenario: &Scenario, consumers: &Consumers, budget: &Budget) -> Sliced<Rc<Played>> {
    static PLAY: Job<(Consumers, bool, Topics), Played> = Job::new(2);
    let (topics, is_shared) = (topics(scenario), scenario.share_group);
    let cost = topics.iter().map(|(_, partitions)| *partitions as usize).sum();
    let start = || Ok(Played::new(consumers.clone(), is_shared, &topics));
    let key = (consumers.clone(), is_shared, topics.clone());
    PLAY.run((scenario.rows.cache(), key), budget, start, |played| budget.repeat(cost, || played.go_on()))
}

impl Played {
    fn new(consumers: Consumers, share_group: bool, topics: &Topics) -> Self {
        let joins = consumers.steps.iter().take(consumers.step).filter(|step| **step == Step::Join).count() as u32;
        // Ids of everyone who ever comes, so that their order is that of the numbers.
        let mut group = group(topics, consumers.members + joins);
        let coming = group.members.split_off(consumers.members as usize).into_iter();
        let present = consumers.present(0);
        let (assigned, moves, revoked) = (Assignment::default(), Vec::new(), 0);
        Self { consumers, share_group, coming, rebalances: 0, group, present, assigned, moves, revoked }
    }

    /// One more rebalance; whether it was the last one.
    fn go_on(&mut self) -> bool {
        let mut steps = self.consumers.steps.iter().take(self.consumers.step);
        let last = steps.len();
        if let Some(step) = self.rebalances.checked_sub(1).and_then(|done| steps.nth(done)) {
            self.group = core::mem::take(&mut self.group).after(&self.assigned);
            let place = |number: &u32| self.present.iter().position(|one| one == number);
            match step {
                Step::Join => self.group.members.extend(self.coming.next()),
                Step::Leave(number) => {
                    if let Some(place) = place(number) {
                        self.group.members.remove(place);
                    }
                }
                Step::Restart(number) => {
                    if let Some(member) = place(number).and_then(|place| self.group.members.get_mut(place)) {
                        member.owned.clear();
                        member.generation = None;
                    }
                }
            }
            self.present = self.consumers.present(self.rebalances);
        }
        // Whom the broker sends to which partition of a share group hangs on ids that its members draw.
        if !self.share_group {
            (self.assigned, self.revoked) = rebalance(self.consumers.assignor, &self.group);
        }
        self.rebalances += 1;
        let is_done = self.rebalances > last;
        if is_done && last > 0 {
            self.moves = self.assigned.moves(&self.group);
        }
        is_done
    }
}

/// What members have once all is settled, and how many partitions had to be given up first.
fn rebalance(assignor: Assignor, group: &Group) -> (Assignment, u32) {
    if !assignor.is_cooperative() {
        return (assignor.assign(group).unwrap_or_default(), 0);
    }
    let steps = cooperative_with(assignor, group.clone());
    steps.map_or_else(Default::default, |steps| (steps.second.unwrap_or(steps.first), steps.revoked.len() as u32))
}
