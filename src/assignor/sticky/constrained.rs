//! Where all members subscribe to the same topics: everyone keeps what fits its quota, and the rest fills up the others.
//!
//! See the parent module for the source; the steps are those of its `ConstrainedAssignmentBuilder`.

use alloc::{vec, vec::Vec};

use super::Setup;
use crate::order::OrderBy;

/// Who can still be given something.
struct State<'a, 'b> {
    setup: &'a mut Setup<'b>,
    /// Who may lose a partition because it is over its quota or out of its rack, by place.
    at_risk: Vec<Option<usize>>,
    /// Members with less than the smaller quota.
    under: Vec<usize>,
    /// Members with the smaller quota that may reach the larger one.
    at_least: Vec<usize>,
    least: u32,
    most: u32,
    /// How many more members may have more than the smaller quota.
    room_for_more: u32,
}

/// `None` where the original throws.
pub(super) fn assign(setup: &mut Setup) -> Option<()> {
    let (total, members) = (setup.space.real as u32, setup.line.len() as u32);
    let (least, room_for_more) = (total / members, total % members);
    let mut state = State {
        at_risk: vec![None; setup.space.owners.len()],
        under: Vec::new(),
        at_least: Vec::new(),
        least,
        most: least + u32::from(room_for_more > 0),
        room_for_more,
        setup,
    };
    // Step 1: everyone keeps what it owns, up to its quota.
    state.keep_owned();
    let mut left = state.setup.left();
    state.under.order_by_key(|&member| state.setup.rank[member]);
    state.at_least.order_by_key(|&member| state.setup.rank[member]);
    // Step 2: what can go to a member in its rack does, first that for which the fewest members are in the rack.
    if state.setup.racks_matter {
        let setup = &*state.setup;
        left.order_by_key(|&place| setup.line.iter().filter(|&&member| setup.shares_rack(member, place)).count());
        state.fill_in_racks(&mut left);
    }
    // Step 3: the rest goes round.
    state.fill(&left)
}

impl State<'_, '_> {
    fn keep_owned(&mut self) {
        let mut places_of = vec![Vec::new(); self.setup.space.group.members.len()];
        for place in self.setup.space.by_number() {
            if let Some(owner) = self.setup.space.owners[place] {
                places_of[owner].push(place);
            }
        }
        for turn in 0..self.setup.line.len() {
            let member = self.setup.line[turn];
            let mut owned = Vec::new();
            for &place in &places_of[member] {
                if self.setup.claimed_twice[place] {
                    self.setup.space.give(place, None);
                } else if self.setup.out_of_rack(member, place) {
                    self.put_at_risk(place, member);
                } else {
                    owned.push(place);
                }
            }
            let owns = owned.len() as u32;
            let keeps = if owns < self.least {
                self.under.push(member);
                owns
            } else if owns >= self.most && self.room_for_more > 0 {
                self.one_has_more();
                self.most
            } else {
                if self.room_for_more > 0 {
                    self.at_least.push(member);
                }
                self.least
            };
            for &place in &owned[keeps as usize..] {
                self.put_at_risk(place, member);
            }
        }
    }

    fn put_at_risk(&mut self, place: usize, member: usize) {
        self.at_risk[place] = Some(member);
        self.setup.space.give(place, None);
    }

    /// Once as many as may have more than the smaller quota, nobody else can get there.
    fn one_has_more(&mut self) {
        self.room_for_more = self.room_for_more.saturating_sub(1);
        if self.room_for_more == 0 {
            self.at_least.clear();
        }
    }

    /// Gives a partition to a member and says how many it has now.
    fn give(&mut self, member: usize, place: usize) -> u32 {
        if self.at_risk[place].is_some_and(|was| was != member) || self.setup.claimed_twice[place] {
            self.setup.transferred[place] = true;
        }
        self.setup.space.give(place, Some(member));
        self.setup.space.sizes[member]
    }

    /// Gives what it can to members in its rack, and takes it out of what is left.
    fn fill_in_racks(&mut self, left: &mut Vec<usize>) {
        let mut next = 0;
        left.retain(|&place| {
            let count = self.under.len();
            let is_fit = |turn: &usize| self.setup.shares_rack(self.under[*turn], place);
            if let Some(turn) = (0..count).map(|turn| (next + turn) % count).find(is_fit) {
                let member = self.under[turn];
                let has = self.give(member, place);
                next = turn + 1;
                if has >= self.least {
                    next = turn;
                    self.under.remove(turn);
                    if has < self.most && self.room_for_more > 0 {
                        self.at_least.push(member);
                    }
                }
                return false;
            }
            let Some(turn) = self.at_least.iter().position(|&member| self.setup.shares_rack(member, place)) else {
                return true;
            };
            if self.give(self.at_least[turn], place) == self.most {
                self.at_least.remove(turn);
                self.one_has_more();
            }
            false
        });
    }

    /// `None` if there is nobody left to give a partition to, or a member does not reach its quota.
    fn fill(&mut self, left: &[usize]) -> Option<()> {
        let (mut turn, mut first) = (0, 0);
        for &place in left {
            if turn >= self.under.len() {
                turn = 0;
            }
            let Some(&member) = self.under.get(turn) else {
                let member = *self.at_least.get(first)?;
                first += 1;
                self.give(member, place);
                continue;
            };
            if self.give(member, place) == self.least {
                self.under.remove(turn);
                self.at_least.push(member);
            } else {
                turn += 1;
            }
        }
        self.under.is_empty().then_some(())
    }
}
