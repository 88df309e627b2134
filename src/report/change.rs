//! What another partition count does to a topic: it is held against itself with the new count, as two topics are.

use alloc::{boxed::Box, rc::Rc, vec::Vec};
use core::ops::Range;
use serde::Serialize;

use super::{
    Places, Report, alignment,
    kept::Kept,
    placed::{self, Asked},
    share, work_out,
};
use crate::{
    change::keeps_remainders,
    scenario::{Consumers, Join, Panel, Scenario, Topic, TopicId, keyed::keyed_as},
};

/// What another partition count does to a topic.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ChangeReport {
    /// `a` or `b`, the topic that changes.
    pub of: &'static str,
    /// Whether the new count is a whole number of old ones: a key's new number then still says what the old one was.
    pub keeps_remainders: bool,
    /// The topic before, as topic A, against the same topic after, as topic B: what lines up is what stays. It has no change of
    /// its own; its group and its Redis say nothing.
    pub held: Box<Report>,
    /// Every count that the topic could have, and the new one.
    pub curve: Vec<CurveRow>,
}

/// What a count would give.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CurveRow {
    /// The count.
    pub count: u32,
    /// The share of the keys that would move; `null` without keys.
    pub moved_keys: Option<f64>,
    /// Their share of the weight.
    pub moved_weight: Option<f64>,
    /// The load of the busiest partition ÷ the mean load.
    pub max_over_mean: Option<f64>,
    /// The share of the keys, or of the rows, that would have the same partition in both topics.
    pub together: Option<f64>,
}

/// Does a part of what is slow with many rows, no more than so many of them; whether all of that is done.
pub(super) fn prepare(scenario: &Scenario, most: usize) -> bool {
    let held = held(scenario);
    let counts = alignment::counts(&held);
    let of_held = Asked { counts: &counts, id: TopicId::B, for_change: false };
    let of_topics = Asked { counts: &counts, id: scenario.change.topic(), for_change: true };
    placed::prepare(&held, Some(of_held), most) && placed::prepare(scenario, Some(of_topics), most)
}

/// The topic before, as topic A, and after, as topic B.
fn held(scenario: &Scenario) -> Scenario {
    let (topic, count) = scenario.changed();
    let id = scenario.change.topic();
    let mut held = Scenario {
        observed: alloc::rc::Rc::default(),
        load_of_b: None,
        others: Vec::new(),
        single: false,
        assumed: Vec::new(),
        literal_keys: Some(scenario.has_literal_keys()),
        data: Rc::clone(&scenario.data),
        drawn: None,
        rows: Rc::clone(&scenario.rows),
        a: topic.clone(),
        b: Topic { partitions: count, ..topic.clone() },
        seen: Default::default(),
        join: Join::Keyed,
        change: scenario.change,
        plan: scenario.plan.clone(),
        consumers: Consumers::default(),
        share_group: false,
        redis: scenario.redis.clone(),
        view: scenario.view.clone(),
    };
    if scenario.rows.columns().len() > 1 {
        let kept = Kept::with(&scenario.rows);
        let there = kept.held.get(&|kept| (kept.0, kept.1) == (id, topic.partitions));
        let there = there.unwrap_or_else(|| {
            let rows = keyed_as(&scenario.data, &topic.keyed, topic.partitions);
            kept.held.keep((id, topic.partitions, Rc::new(rows)))
        });
        held.rows = Rc::clone(&there.2);
    }
    held.view.panel = Panel::Alignment;
    held.view.measure = Some(scenario.view.by());
    held
}

pub(super) fn report(scenario: &Scenario, places: &Places, listed: usize, part: Option<&Range<usize>>) -> ChangeReport {
    let (topic, count) = scenario.changed();
    let id = scenario.change.topic();
    let held = held(scenario);
    let (held_report, own) = work_out(&held, Vec::new(), listed, part);
    // Each key was hashed once and is divided by every count.
    let by_count = &held_report.alignment.by_count;
    let counts: Vec<u32> = by_count.iter().map(|row| row.count).collect();
    let there = own.at_counts(TopicId::B, &counts, false);
    let loads = there.loads.get_or_init(|| {
        let counts = there.of.counts(there.counts.iter().copied());
        counts.loads(own.each().map(|(row, _, weight)| (row, weight)))
    });
    let sums = places.at_counts(id, &counts, true);
    let keys = places.alignment().keys;
    let curve = (by_count.iter().zip(loads).zip(&sums.sums))
        .map(|((row, load), &(together, _))| CurveRow {
            count: row.count,
            moved_keys: row.share_keys.map(|stays| 1.0 - stays),
            moved_weight: row.share_weight.map(|stays| 1.0 - stays),
            max_over_mean: *load,
            together: share(together.into(), keys).filter(|_| !scenario.single),
        })
        .collect();
    ChangeReport {
        of: id.id(),
        keeps_remainders: keeps_remainders(topic.partitions, count),
        held: Box::new(held_report),
        curve,
    }
}
