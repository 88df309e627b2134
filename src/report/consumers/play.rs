//! The group as its steps made it: each is a rebalance in which the members still own what the one before gave them.

use alloc::{rc::Rc, string::String, vec, vec::Vec};

use crate::{
    assignor::{
        Assignment, Assignor, Group, Member,
        measure::{Move, cooperative_with},
    },
    report::{kept::Kept, topics::ordered},
    scenario::{Consumers, Scenario, TopicId, consumers::Step},
};

/// What came of the steps, as far as they are played.
pub(crate) struct Played {
    /// What it hangs on.
    consumers: Consumers,
    share_group: bool,
    topics: Topics,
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

/// All steps, from what is kept as far as they were played.
pub(super) fn play(scenario: &Scenario) -> Rc<Played> {
    let kept = Kept::with(&scenario.rows);
    let played = || {
        let mut playing = Played::unfinished(scenario, &kept);
        while !playing.go_on() {}
        Rc::new(playing)
    };
    kept.played.get(&|played| played.is(scenario)).unwrap_or_else(played)
}

/// Plays on, so many partitions being dealt or one step; whether that was all.
pub(super) fn prepare(scenario: &Scenario, most: usize) -> bool {
    let kept = Kept::with(&scenario.rows);
    if kept.played.get(&|played| played.is(scenario)).is_some() {
        return true;
    }
    let mut playing = Played::unfinished(scenario, &kept);
    let each = playing.topics.iter().map(|(_, partitions)| *partitions as usize).sum();
    if at_least_once(most, each, || playing.go_on()) {
        kept.played.keep(playing);
        return true;
    }
    kept.playing.set(Some(playing));
    false
}

/// Does it as often as so much work allows, each time as much; whether it said that this was the last time.
pub(super) fn at_least_once(most: usize, each: usize, mut go_on: impl FnMut() -> bool) -> bool {
    (0..(most / each.max(1)).max(1)).any(|_| go_on())
}

impl Played {
    /// A group before its first rebalance, or the one that was left off.
    fn unfinished(scenario: &Scenario, kept: &Kept) -> Self {
        kept.playing.take().filter(|playing| playing.is(scenario)).unwrap_or_else(|| Self::new(scenario))
    }

    fn new(scenario: &Scenario) -> Self {
        let (consumers, share_group, topics) = (scenario.consumers.clone(), scenario.share_group, topics(scenario));
        let joins = consumers.steps.iter().take(consumers.step).filter(|step| **step == Step::Join).count() as u32;
        // Ids of everyone who ever comes, so that their order is that of the numbers.
        let mut group = group(&topics, consumers.members + joins);
        let coming = group.members.split_off(consumers.members as usize).into_iter();
        let present = consumers.present(0);
        let (assigned, moves, revoked) = (Assignment::default(), Vec::new(), 0);
        Self { consumers, share_group, topics, coming, rebalances: 0, group, present, assigned, moves, revoked }
    }

    fn is(&self, scenario: &Scenario) -> bool {
        (&self.consumers, self.share_group) == (&scenario.consumers, scenario.share_group)
            && self.topics == topics(scenario)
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
