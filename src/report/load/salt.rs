//! The smallest salt that relieves a hot partition, and the keys that a salt splits.

use alloc::{format, string::String, vec::Vec};

use super::taken::TakenBuckets;
use crate::{
    cache::{Budget, Job, Resumable},
    judge::balance::{Subject, is_uneven},
    report::{Fix, Report, fix::is_clearly_lower, label, routed::SaltTrial},
    scenario::{Keyed, Scenario, Topic, TopicId, keyed::hot_rows, link},
};

/// If no salt leaves every partition cool, this part of the possible gain is enough.
const NEARLY_ALL: f64 = 0.9;
/// A skew this close below the limit would be displayed as the limit.
const ROUNDING: f64 = 0.005;

/// A salt, and the skew that it leaves in the more skewed of its topics.
type Found = (Keyed, f64);

/// Whether a salt of one topic's key also applies to another topic.
pub(in crate::report) fn has_same_key(scenario: &Scenario, id: TopicId, other: TopicId) -> bool {
    scenario.columns_of(scenario.pair_topic(id)) == scenario.columns_of(scenario.pair_topic(other))
}

/// The salts that clearly lower a topic's `skew`: one of the hot keys and, if a partition stays hot, one of all keys that does better.
///
/// Each has the fewest buckets that leave no partition hot, or else that give nearly all of the possible gain.
pub(in crate::report) fn smallest(
    scenario: &Scenario,
    id: TopicId,
    skew: f64,
    budget: &Budget,
) -> Resumable<Vec<Keyed>> {
    let hot = search(scenario, id, true, skew, budget)?;
    let remaining = hot.as_ref().map(|(_, skew)| *skew);
    let all = if remaining.is_some_and(is_cool) { None } else { search(scenario, id, false, skew, budget)? };
    let is_better =
        |(_, skew): &Found| remaining.is_none() || is_cool(*skew) || is_clearly_lower(Some(*skew), remaining);
    Ok(hot.into_iter().chain(all.filter(is_better)).map(|(keyed, _)| keyed).collect())
}

fn is_cool(skew: f64) -> bool {
    !is_uneven(skew + ROUNDING, Subject::Partitions)
}

fn search(scenario: &Scenario, id: TopicId, hot_only: bool, skew: f64, budget: &Budget) -> Resumable<Option<Found>> {
    /// Each number of buckets so far, from 2 on, with its skew.
    type Tried = Vec<(u32, Option<f64>)>;
    static SEARCH: Job<(Vec<Topic>, f64), Tried> = Job::with_cache_size(4);
    let keyed = Keyed { columns: scenario.columns_of(scenario.pair_topic(id)), salt: 0, hot_only };
    let salted = scenario.topics().take(TopicId::PAIR.len()).filter(|(other, _)| has_same_key(scenario, id, *other));
    let topics: Vec<_> = salted.map(|(_, topic)| Topic { keyed: keyed.clone(), ..topic.clone() }).collect();
    let resume = |tried: &mut Tried| {
        let trials: Vec<_> =
            topics.iter().map(|topic| SaltTrial::new(&scenario.data, topic, budget)).collect::<Resumable<_>>()?;
        let max_buckets = trials.iter().map(SaltTrial::max_buckets).filter(|most| *most > 0).min().unwrap_or(0);
        for buckets in 2 + tried.len() as u32..=max_buckets {
            budget.spend(trials.iter().map(|trial| trial.cost(buckets)).sum())?;
            let worst = trials.iter().try_fold(1.0, |worst, trial| Some(trial.skew(buckets)?.max(worst)));
            tried.push((buckets, worst));
            if worst.is_some_and(is_cool) && is_clearly_lower(worst, Some(skew)) {
                break;
            }
        }
        Ok(())
    };
    let tried = SEARCH.run((scenario.data.cache(), (topics.clone(), skew)), budget, || Ok(Vec::new()), resume)?;
    let skews = tried.iter().filter_map(|(buckets, skew)| Some((*buckets, (*skew)?)));
    Ok(fewest_buckets(skews, skew).map(|(salt, skew)| (Keyed { salt, ..keyed }, skew)))
}

/// Chooses among the numbers of buckets, which are in ascending order, each with the skew that it gives.
fn fewest_buckets(skews: impl Iterator<Item = (u32, f64)>, current: f64) -> Option<(u32, f64)> {
    let mut tried = Vec::new();
    for (buckets, skew) in skews.filter(|(_, skew)| is_clearly_lower(Some(*skew), Some(current))) {
        if is_cool(skew) {
            return Some((buckets, skew));
        }
        tried.push((buckets, skew));
    }
    let possible_gain = tried.iter().map(|(_, skew)| current - skew).fold(0.0, f64::max);
    tried.into_iter().find(|(_, skew)| current - skew >= NEARLY_ALL * possible_gain)
}

impl Report {
    pub(crate) fn salt_breaks_join(&self) -> bool {
        self.settings.is_joined() && !self.is_single()
    }

    /// Removes the salts from the fixes of joined topics. Only the user knows which of them is a table.
    pub(in crate::report) fn withhold_salts(&mut self) {
        self.load.withholds_salt = self.salt_breaks_join() && self.panel_fixes.iter().any(Fix::is_salt);
        if self.load.withholds_salt {
            self.panel_fixes.retain(|fix| !fix.is_salt());
        }
    }
}

/// The keys that a fix salts.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SaltedKeys {
    /// The fix's edits, which identify it.
    pub edits: Vec<[String; 2]>,
    /// The name of each topic that it salts, and that topic's keys, heaviest first and escaped for display. Empty if it salts all.
    pub topics: Vec<(String, Vec<String>)>,
    /// The lowest bucket whose name is one of the keys, and that name.
    pub taken: Option<(u32, String)>,
}

/// The keys of each fix that sets a salt.
pub(in crate::report) fn salted_keys(
    scenario: &Scenario,
    fixes: &[Fix],
    budget: &Budget,
) -> Resumable<Vec<SaltedKeys>> {
    let mut all = Vec::new();
    for fix in fixes {
        let sets_salt = |id: TopicId| fix.value(&[&*id.id(), ".salt"].concat()).is_some();
        if !scenario.topics().any(|(id, _)| sets_salt(id)) {
            continue;
        }
        let Some(after) = link::edited(scenario, &fix.edits) else { continue };
        let (mut topics, mut taken) = (Vec::new(), Vec::new());
        for (_, topic) in after.topics().filter(|(id, topic)| sets_salt(*id) && topic.keyed.salt > 1) {
            let table = scenario.data.unsalted(&topic.keyed, budget)?;
            table.sort(budget)?;
            let hot = topic.keyed.salts_only_hot_keys().then(|| hot_rows(&table, topic.partitions).collect::<Vec<_>>());
            let name = |row: &usize| label(table.cell(*row, 0).unwrap_or_default());
            let buckets = &TakenBuckets::of(&table, budget)?.by_row;
            let salted = hot.clone().unwrap_or_else(|| buckets.keys().copied().collect());
            let lowest = salted.iter().filter_map(|row| Some((buckets.get(row)?.trailing_zeros(), row))).min();
            taken.extend(lowest.map(|(bucket, row)| (bucket, format!("{}-{bucket}", name(row)))));
            topics.extend(hot.map(|hot| (topic.name.clone(), hot.iter().map(name).collect())));
        }
        all.push(SaltedKeys { edits: fix.edits.clone(), topics, taken: taken.into_iter().min() });
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::fewest_buckets;

    #[test]
    fn the_first_cool_salt_wins_or_else_the_first_with_nearly_all_the_gain() {
        let fewest = |skews: &[f64]| fewest_buckets((2..).zip(skews.iter().copied()), 5.0).map(|(buckets, _)| buckets);
        assert_eq!(fewest(&[3.0, 1.6, 1.4, 1.1]), Some(4));
        assert_eq!(fewest(&[3.0, 2.4, 2.2, 2.0]), Some(4));
        assert_eq!(fewest(&[4.9, 4.6]), None);
    }
}
