//! Derives each family's tag from the [units](crate::redis::recording) that use its keys, in a job that can pause.
//!
//! Families that share a unit form a *set*. Its tag is [searched](super::search) in a sample of its units, and then checked against all
//! of them. A unit that fails joins the sample, and the search starts again. A set without a tag gets a prefix.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec,
    vec::Vec,
};
use core::ops::Range;

use super::{
    Decision, Reason, Subject,
    search::{Key, Runs, Search},
};
use crate::{
    cache::{Budget, Job, Passes, Resumable},
    redis::recording::{Recording, Unit},
    report::redis::families::{
        Basis, COST_PER_KEY,
        entities::{Located, Profile},
    },
    scenario::Table,
};

/// The number of evenly spaced units in a set's sample.
const SAMPLE: usize = 1_000;
/// A search tries about this many runs on each unit.
const COST_PER_SAMPLED_UNIT: usize = 4 * COST_PER_KEY;

/// Units are given by their indexes.
#[derive(Default)]
struct Set {
    families: BTreeSet<usize>,
    units: Vec<usize>,
    /// Starts with the units that link its families.
    sample: BTreeSet<usize>,
    /// The greatest of: whether a unit fails today, its number of keys, and the unit.
    widest: (bool, usize, usize),
    /// Whether a unit that fails today is more than a batch.
    must_be_atomic: bool,
    tag: Option<Runs>,
    /// The positions in `units` that the tag has yet to be checked against; `None` before a search.
    unchecked: Option<Range<usize>>,
}

impl Set {
    const fn fails(&self) -> bool {
        self.widest.0
    }

    fn find_tag(&mut self, search: Search, all: &[Unit], budget: &Budget) -> Resumable<()> {
        loop {
            if self.unchecked.is_none() {
                self.sample.extend(self.units.iter().step_by(self.units.len().div_ceil(SAMPLE)));
                budget.spend(self.sample.len() * COST_PER_SAMPLED_UNIT)?;
                self.tag = search.best(self.sample.iter().map(|unit| &all[*unit]).collect());
            }
            let unchecked = self.unchecked.get_or_insert(0..self.units.len());
            let Some(tag) = &self.tag else { return Ok(()) };
            let mut failing = None;
            let checked = budget.scan(unchecked, COST_PER_KEY, |range| {
                failing = self.units[range].iter().copied().find(|unit| !search.unites(tag, &all[*unit]));
            });
            let Some(unit) = failing else { return checked };
            self.sample.insert(unit);
            self.unchecked = None;
        }
    }
}

#[derive(Default)]
struct Links {
    /// Each family's set, named by its first family.
    leaders: Vec<usize>,
    /// The units that joined two sets.
    bridges: BTreeSet<usize>,
    sets: BTreeMap<usize, Set>,
    /// By family, the first unit that must be sent once per slot.
    to_split: BTreeMap<usize, usize>,
}

impl Links {
    fn join(&mut self, search: Search, index: usize, unit: &Unit) {
        let joined: BTreeSet<_> = search.keys_of(unit).map(|key| self.leaders[key.family]).collect();
        if let Some(first) = joined.first().filter(|_| joined.len() > 1) {
            self.leaders.iter_mut().filter(|leader| joined.contains(leader)).for_each(|leader| *leader = *first);
            self.bridges.insert(index);
        }
    }

    fn add(&mut self, search: Search, index: usize, unit: &Unit, is_linking: bool) {
        let (fails, families) = (!search.works(unit), search.keys_of(unit).map(|key| key.family));
        if !is_linking {
            for family in families.filter(|_| fails) {
                self.to_split.entry(family).or_insert(index);
            }
        } else if let Some(first) = search.keys_of(unit).next() {
            let set = self.sets.entry(self.leaders[first.family]).or_default();
            set.families.extend(families);
            set.units.push(index);
            set.sample.extend(self.bridges.get(&index));
            set.widest = set.widest.max((fails, unit.keys.len(), index));
            set.must_be_atomic |= fails && !unit.is_batch;
        }
    }

    fn decisions(&self, search: Search, units: &[Unit]) -> Vec<Decision> {
        let mut decisions = vec![Decision::alone(Reason::Unlinked); search.families.len()];
        for (family, unit) in &self.to_split {
            decisions[*family] = Decision { command: units[*unit].command.clone(), ..Decision::alone(Reason::Split) };
        }
        let outlines: Vec<_> = self.sets.values().map(|set| Some(search.outline(set.tag.as_ref()?))).collect();
        for (number, set) in self.sets.values().enumerate() {
            // Sets that differ only in their tag are one, as those of two queues are.
            let twins: Vec<_> = (0..outlines.len())
                .filter(|other| outlines[*other].is_some() && outlines[*other] == outlines[number])
                .collect();
            let subject = Some(Subject::Set(twins.first().copied().unwrap_or(number)));
            let prefix = (set.fails() && set.tag.is_none()).then(|| search.prefix(&set.families));
            for family in &set.families {
                let tag = set.tag.as_ref().and_then(|runs| runs.get(family).cloned());
                let reason = match &tag {
                    _ if prefix.is_some() => Reason::Prefixed,
                    None => Reason::Works,
                    Some(run) if twins.len() > 1 || search.has_variable(*family, run) => Reason::Linked,
                    Some(_) => Reason::OneTag,
                };
                let command = units[set.widest.2].command.clone();
                decisions[*family] = Decision {
                    reason,
                    tag,
                    subject,
                    prefix: prefix.clone(),
                    command,
                    is_for_batches: !set.must_be_atomic,
                };
            }
        }
        decisions
    }
}

/// The state of one pass over the keys, and two over the units.
type Progress = (Vec<Option<Key>>, Links, Vec<Decision>);

/// One decision for each family of `rows`.
pub(super) fn decisions(
    profile: &Profile,
    rows: &Table,
    recording: &Recording,
    basis: &Basis,
    budget: &Budget,
) -> Resumable<Vec<Decision>> {
    static DERIVE: Job<Basis, Progress> = Job::with_cache_size(1);
    let (families, units) = (&profile.families[..], &recording.units[..]);
    let is_linking = |at: usize| matches!(basis, Basis::Typed(_)) || !units[at].is_splittable();
    let start = || Ok((Vec::new(), Links { leaders: (0..families.len()).collect(), ..Links::default() }, Vec::new()));
    let resume = |(keys, links, decisions): &mut Progress, passes: &mut Passes| {
        let locate = |at: usize| keys.push(profile.locate(&recording.keys[at]).map(Located::into_owned));
        passes.each(recording.keys.len(), COST_PER_KEY, locate)?;
        let search = Search { families, keys };
        passes.slice(units.len(), COST_PER_KEY, |range| {
            range.filter(|at| is_linking(*at)).for_each(|at| links.join(search, at, &units[at]));
        })?;
        passes.each(units.len(), COST_PER_KEY, |at| links.add(search, at, &units[at], is_linking(at)))?;
        links.sets.values_mut().filter(|set| set.fails()).try_for_each(|set| set.find_tag(search, units, budget))?;
        *decisions = links.decisions(search, units);
        // Only the decisions stay in the cache.
        (*keys, *links) = Default::default();
        Ok(())
    };
    Ok(DERIVE.scan((rows.cache(), basis.clone()), budget, start, resume)?.2.clone())
}
