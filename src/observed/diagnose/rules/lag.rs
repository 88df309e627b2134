//! What one snapshot says about lag. It includes up to one commit interval of processed records, at an unknown rate.
//!
//! - `slow-consumer`, `hot-lag`: Some consumers have 10× the lag of the others, also relative to their end offsets, and different commit
//!   times would give that in under 1% of snapshots.
//! - `uneven-share`: Exactly the consumers with an extra partition lag. A single one must lag on all of at most 3 partitions.
//! - `group-behind`, `partition-lag`: The lag reaches one of the thresholds below.
//!   For one listed partition of several it is `partition-lag`.
//! - `lag-undecided`: A partition lags by 1,000 records or a tenth of a small partition, too little to prove a backlog.
//! - `little-lag`: No partition lags by 1,000 records or a tenth of a small partition.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step, Wording};
use crate::judge::balance::UNEVEN;
use crate::observed::{
    Note,
    diagnose::{
        capacity,
        progress::{OUTLIER, Position, Progress, Reader, floor},
        spread::hot_from,
    },
    model::Metric,
    model::ObservedTopic,
    stats::{Stats, at},
};
use crate::order::OrderBy;

pub(super) const RULE: Rule = Rule { kind: RuleKind::Lag, panel: FindingPanel::Consumers, check };

const MAX_CHANCE: f64 = 0.01;
/// Lags per partition, each with the part of the end offsets from which it is a backlog. As five seconds of traffic, they would
/// need a topic that is both very busy and very young.
const BACKLOGS: [(u64, f64); 4] = [(100, 0.25), (10_000, 0.01), (100_000, 0.000_1), (1_000_000, 0.0)];

fn check(case: &Case) -> Vec<Outcome> {
    let progress = Progress::of(case.observations);
    let positions: Vec<_> = progress.positions.iter().filter(|position| position.change.is_none()).copied().collect();
    let topics = positions.chunk_by(|one, other| one.topic.name == other.topic.name);
    let problems: Vec<_> =
        topics.filter_map(|positions| outlier(case, positions).or_else(|| backlog(case, positions))).collect();
    if positions.is_empty() || !problems.is_empty() {
        return problems;
    }
    let all = Reader(positions);
    let finding =
        Finding::new(FindingKind::LittleLag).count("lag", all.lag()).count("commit", progress.commit_interval);
    vec![if all.0.iter().any(|position| position.lag >= floor(position.topic)) {
        let mut finding = finding.with_kind(FindingKind::LagUndecided);
        if case.observations.has_note(Note::PositionLag) {
            finding = finding.worded(Wording::PositionLagUndecided);
        }
        Outcome::Undecided(finding.suspected(), Step::Again)
    } else {
        Outcome::Clear(finding)
    }]
}

/// The readers whose lag stands out from the others'.
fn standing_out<'a>(mut readers: Vec<Reader<'a>>, topic: &ObservedTopic) -> Option<Reader<'a>> {
    readers.order_by_key(|reader| core::cmp::Reverse(reader.lag()));
    let part = |reader: &Reader| reader.lag().max(1) as f64 / reader.written().unwrap_or(1).max(1) as f64;
    // The number of ways to choose the lagging readers, as a logarithm.
    let mut ways = 0.0;
    for (index, pair) in readers.windows(2).enumerate().take_while(|(_, pair)| pair[0].lag() >= floor(topic)) {
        let others = (readers.len() - index - 1) as f64;
        ways += libm::log((others + 1.0) / (index + 1) as f64);
        let ratio = (pair[0].lag() as f64 / pair[1].lag().max(1) as f64).min(part(&pair[0]) / part(&pair[1]));
        // Each of the others would have had to commit within the last 1 ÷ ratio of its interval.
        if ratio >= OUTLIER as f64 && ways - others * libm::log(ratio) <= libm::log(MAX_CHANCE) {
            return Some(Reader::join(&readers[..=index]));
        }
    }
    None
}

/// The positions of one topic whose lag stands out.
pub(super) fn high_lags<'a>(positions: &[Position<'a>]) -> Option<Reader<'a>> {
    let topic = positions.first()?.topic;
    let consumers = Reader::by_consumer(positions.iter().copied());
    let units = if consumers.len() > 1 {
        consumers
    } else {
        positions.iter().map(|position| Reader(vec![*position])).collect()
    };
    let lagging = standing_out(units, topic)?;
    let most = lagging.0.iter().map(|position| position.lag).max()?;
    Some(Reader(lagging.0.iter().filter(|one| one.lag >= floor(topic).min(most).max(most / 100)).copied().collect()))
}

pub(super) fn outlier(case: &Case, positions: &[Position]) -> Option<Outcome> {
    let (topic, high) = (positions.first()?.topic, high_lags(positions)?);
    let (load, limit) = (topic.load(), hot_from(topic.load()));
    let hot = Reader(high.0.iter().filter(|position| at(load, position.partition) >= Some(limit)).copied().collect());
    if hot.lag() * 2 > high.lag() {
        let finding =
            hot.finding(FindingKind::HotLag).stats(Stats::of(load)).step(Step::Sample(Stats::of(load).top as u32));
        return Some(Outcome::Problem(finding, Confidence::Likely));
    }
    if let Some((finding, confidence)) = capacity::uneven_share(case, positions, &high) {
        return Some(Outcome::Problem(finding.remark(Remark::OneSnapshot).step(Step::Again), confidence));
    }
    let mut owners: Vec<_> = high.0.iter().filter_map(|position| position.consumer).map(Some).collect();
    owners.order_by(Ord::cmp);
    let owned = positions.iter().filter(|position| owners.binary_search(&position.consumer).is_ok()).count();
    let stats = Stats::of(load);
    let is_busier = |records: u64| records as f64 * stats.count as f64 >= UNEVEN * stats.total as f64;
    let has_normal_load =
        high.written().is_some() && !high.0.iter().any(|position| at(load, position.partition).is_some_and(is_busier));
    let finding = high.finding(FindingKind::SlowConsumer).count("total", Stats::of(&topic.lag).total).remark_if(
        has_normal_load,
        if topic.metric() == Metric::Recent { Remark::NormalLoad } else { Remark::NormalTotal },
    );
    let finding = finding.remark_if(
        owned > 0,
        if owned == high.0.len() { Remark::AllPartitionsLag } else { Remark::OtherPartitionsKeepUp },
    );
    let confidence = if is_backlog(&high) && has_normal_load { Confidence::Likely } else { Confidence::Possible };
    Some(Outcome::Problem(finding.steps([Step::Again, Step::Inspect]), confidence))
}

fn is_backlog(reader: &Reader) -> bool {
    let each = reader.lag() / reader.0.len().max(1) as u64;
    // Without end offsets, only the size of the lag counts.
    let part = reader.written().map_or(BACKLOGS[2].1, |written| reader.lag() as f64 / written.max(1) as f64);
    BACKLOGS.iter().any(|(least, least_part)| each >= *least && part >= *least_part)
}

fn backlog(case: &Case, positions: &[Position]) -> Option<Outcome> {
    let all = Some(Reader(positions.into())).filter(is_backlog)?;
    let finding = if positions.len() == 1 && positions[0].topic.lag.len() > 1 {
        all.finding(FindingKind::PartitionLag).step(Step::Describe)
    } else {
        all.finding(FindingKind::GroupBehind).count("total", all.lag()).remark(Remark::OneSnapshot).step(Step::Again)
    };
    let finding = if capacity::has_one_partition(case, positions[0].topic) {
        capacity::on_only_partition(finding)
    } else {
        finding
    };
    Some(Outcome::Problem(finding, Confidence::Possible))
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn one_snapshot_proves_only_extreme_lag() {
        for (end, lags, expected) in [
            (80_000, "3,0,31500", "problem slow-consumer"),
            (2_000_000_000_u64, "14100,900,22400", "undecided lag-undecided"),
            (6_400, "997,1024,1026", "undecided lag-undecided"),
            (4_800, "2047,2361,1907", "problem group-behind"),
            (80_000, "3,0,70", "clear little-lag"),
        ] {
            let facts = alloc::format!("source+group;end+t+{end},{end},{end};lag+t+{lags};owner+t+1,2,3");
            assert_eq!(RULE.on(&facts), expected, "{lags}");
        }
    }
}
