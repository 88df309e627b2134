//! Lag that the load does not explain.

use alloc::vec::Vec;

use super::{Finding, ObservedTopic, Stats, at, indexes, load, lower_quartile};

/// Less lag is normal between two commits: 1,000 records, or a tenth of a small partition but at least 100.
fn floor(topic: &ObservedTopic) -> u64 {
    if topic.records.is_empty() { 1000 } else { (Stats::of(&topic.records).max / 10).clamp(100, 1000) }
}

/// The lag from which a partition stands out.
pub(super) fn high_from(topic: &ObservedTopic) -> u64 {
    floor(topic).max(10 * lower_quartile(&topic.lag))
}

fn sum(values: &[Option<u64>], partitions: &[usize]) -> u64 {
    partitions.iter().filter_map(|index| at(values, *index)).sum()
}

/// A finding about these partitions, and whether their consumers own no others in the topic.
fn about(topic: &ObservedTopic, partitions: &[usize]) -> (Finding, bool) {
    let owners = &topic.consumers;
    let mut is_affected = alloc::vec![false; Stats::of(owners).max as usize + 1];
    for owner in partitions.iter().filter_map(|index| at(owners, *index)) {
        is_affected[owner as usize] = true;
    }
    let owned = indexes(owners.len(), &|index| owners[index].is_some_and(|owner| is_affected[owner as usize]));
    let mut out = Finding::about("consumers", &topic.name);
    let (lag, total) = (sum(&topic.lag, partitions), Stats::of(&topic.lag).total);
    out.count("lag", lag).count("total", total).share("share", lag, total);
    out.numbers("consumers", &indexes(is_affected.len(), &|owner| is_affected[owner])).numbers("list", partitions);
    (out, owned.len() == partitions.len())
}

/// Partitions with a consumer whose committed offset did not move between two snapshots, although records were waiting.
fn stuck_partitions(topic: &ObservedTopic) -> Vec<usize> {
    let floor = floor(topic);
    let is_stuck = |index| {
        let (before, now) = (at(&topic.lag_before, index)?, at(&topic.lag, index)?);
        let has_moved = at(&topic.lag_ends[0], index)? + now != at(&topic.lag_ends[1], index)? + before;
        Some(!has_moved && before > 0 && now >= floor && at(&topic.consumers, index) != Some(0))
    };
    indexes(topic.lag_before.len(), &|index| is_stuck(index) == Some(true))
}

pub(super) fn stuck(topic: &ObservedTopic) -> Option<Finding> {
    let partitions = Some(stuck_partitions(topic)).filter(|partitions| !partitions.is_empty())?;
    let (mut out, _) = about(topic, &partitions);
    out.problem("stuck", "certain", "inspect").count("before", sum(&topic.lag_before, &partitions));
    Some(out)
}

pub(super) fn finding(topic: &ObservedTopic) -> Option<Finding> {
    let (lag, load) = (&topic.lag, topic.load().1);
    let stuck = stuck_partitions(topic);
    let above = |limit| {
        indexes(lag.len(), &|index| {
            lag[index] >= Some(limit) && at(&topic.consumers, index) != Some(0) && stuck.binary_search(&index).is_err()
        })
    };
    let mut partitions = above(high_from(topic));
    let is_general = partitions.is_empty();
    if is_general {
        partitions = Some(above(floor(topic))).filter(|partitions| !partitions.is_empty())?;
    }
    let hot = load::hot_from(load);
    let is_hot = |index: &usize| at(load, *index) >= Some(hot);
    let is_explained = partitions.iter().all(is_hot);
    if !is_explained && !is_general {
        partitions.retain(|index| !is_hot(index));
    }
    let (mut out, is_whole_consumer) = about(topic, &partitions);
    let (before, now) = (sum(&topic.lag_before, &partitions), sum(lag, &partitions));
    let has_trend = partitions.iter().all(|index| at(&topic.lag_before, *index).is_some());
    let is_growing = has_trend && now > before + before / 10;
    let is_small = now < 10_000 * partitions.len() as u64;
    if is_explained {
        out.problem("hot-lag", "likely", "sample").stats(Stats::of(load));
    } else if lag.len() > 1 && Stats::of(lag).count == 1 {
        // Without the other partitions, a slow consumer looks like a group that is behind.
        out.problem("partition-lag", if is_growing { "certain" } else { "possible" }, "describe");
    } else if is_general {
        if is_small && !is_growing && now < sum(&topic.records, &partitions) / 100 {
            return None;
        }
        out.problem(
            "group-behind",
            if has_trend { "certain" } else { "possible" },
            if has_trend { "scale" } else { "again scale" },
        );
    } else {
        out.problem(
            "slow-consumer",
            if is_small && !has_trend { "possible" } else { "likely" },
            if has_trend { "inspect" } else { "again inspect" },
        );
        if partitions.iter().all(|index| at(load, *index).is_some()) {
            out.remark("not-hot");
        } else {
            out.confidence = "possible";
        }
        if partitions.iter().all(|index| at(&topic.consumers, *index).is_some()) {
            out.remark(if is_whole_consumer { "whole-consumer" } else { "part-of-consumer" });
        }
    }
    if has_trend {
        out.remark(if now > before { "lag-grew" } else { "lag-changed" }).count("before", before);
        if now < before - before / 10 {
            out.problem("catching-up", "certain", "again").tone = "luck";
        }
    }
    Some(out)
}
