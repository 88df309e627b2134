//! Fixes for a hot partition: another key, a salt, or a partition count at which the heavy keys do not collide.

use alloc::vec::Vec;

use super::{
    Fix,
    count::resize,
    verify::{LIMIT, is_lower},
};
use crate::{
    report::{Report, TopicLoad, load::ChoiceRow},
    scenario::{Join, MAX_PARTITIONS, Scenario, TopicId},
};

/// How many higher partition counts are tried.
const COUNTS: u32 = 12;

pub(super) fn propose(scenario: &Scenario, report: &Report) -> Vec<Fix> {
    let Some(id) = report.load.hotter.filter(|_| report.answer.tone == "off").map(TopicId::named) else {
        return Vec::new();
    };
    let [load, other] = [id, id.other()].map(|id| id.select(&report.load.a, &report.load.b));
    let increase =
        |topics: &[TopicId], count| resize(scenario, Fix::new("more-partitions", "load", id.id(), &[]), topics, count);
    let mut fixes = Vec::new();
    let aligning = report.verdict.fixes.iter().find(|fix| fix.id == "more-partitions");
    if let Some(fix) = aligning
        && fix.side == id.id()
        && fix.leaves.is_empty()
        && is_lower(other.busiest_share, load.busiest_share)
    {
        fixes.extend(fix.partitions.map(|count| increase(&[id], count)));
    }
    fixes.extend(rekey(scenario, &report.load.choices, id, load));
    if aligning.is_none() && !report.load.choices.is_empty() {
        let topics = if scenario.join == Join::Keyed { &TopicId::PAIR[..] } else { &[id] };
        fixes.extend(evenest_count(scenario, id, load).map(|count| increase(topics, count)));
    }
    fixes
}

/// The key or salt with the least skew, if that is less than now.
fn rekey(scenario: &Scenario, choices: &[ChoiceRow], id: TopicId, load: &TopicLoad) -> Option<Fix> {
    let skew = |row: &ChoiceRow| row.a.ratio.unwrap_or(0.0).max(row.b.ratio.unwrap_or(0.0));
    let is_better = |row: &&ChoiceRow| skew(row) > 0.0 && is_lower(Some(skew(row)), load.max_over_mean);
    let better = choices.iter().filter(|row| row.now.is_empty()).filter(is_better);
    let row = better.min_by(|one, other| skew(one).total_cmp(&skew(other)))?;
    let (kind, order) = if row.salt == 0 { ("key", "key-order") } else { ("salt", "salt-order") };
    let mut fix = Fix::new(kind, "load", id.id(), &[order]);
    if row.salt > 0 {
        fix.risks.extend((scenario.join != Join::None).then_some("salt-join"));
        fix.risks.extend(load.no_key.partition.map(|_| "null-keys"));
    }
    for topic in TopicId::PAIR.into_iter().take(scenario.topic_count()) {
        fix.edit_topic(topic, ".key", &row.key.join("\n"));
        fix.edit_topic(topic, ".salt", &row.salt);
        fix.edit_topic(topic, ".salted", &row.salted);
    }
    Some(fix)
}

/// The partition count, up to twice the current one, with the least skew, if that is less than now.
fn evenest_count(scenario: &Scenario, id: TopicId, load: &TopicLoad) -> Option<u32> {
    let (topic, rows) = (scenario.side(id), &scenario.rows);
    if rows.len() > LIMIT {
        return None;
    }
    let now = topic.partitions.get();
    let counts: Vec<u32> = (now + 1..=(now + now.min(COUNTS)).min(MAX_PARTITIONS)).collect();
    let hashed = rows.hashed(topic, if rows.columns().len() > 1 { id.index() } else { 0 }, id);
    let weights = (0..rows.len()).map(|row| (row, rows.weight(row).thousandths()));
    let skews = hashed.counts(counts.iter().copied()).loads(weights);
    let better = counts.into_iter().zip(skews).filter(|(_, skew)| is_lower(*skew, load.max_over_mean));
    better.reduce(|best, next| if next.1 < best.1 { next } else { best }).map(|(count, _)| count)
}
