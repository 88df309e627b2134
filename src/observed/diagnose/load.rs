//! How the records of a topic are spread over its partitions.

use super::{Context, Finding, HOT, ObservedTopic, Sample, Stats, Value, View, at, indexes, lag, merge::Group};

/// The value from which a partition is hot.
pub(super) fn hot_from(values: &[Option<u64>]) -> u64 {
    let stats = Stats::of(values);
    if stats.is_significant() { libm::ceil(stats.mean() * HOT) as u64 } else { u64::MAX }
}

/// The earlier partition count, if the values form two plateaus and the second is much lower.
fn earlier_count(values: &[Option<u64>]) -> Option<usize> {
    let first = at(values, 0)?;
    let count = values.iter().position(|value| value.is_some_and(|value| value * 3 < first * 2))?;
    let (old, new) = (Stats::of(&values[..count]), Stats::of(&values[count..]));
    (old.count >= 2
        && old.max * 3 <= old.min * 4
        && new.max <= new.min * 2
        && new.max * 3 <= old.min * 2
        && old.min >= 100)
        .then_some(count)
}

/// The parity of the partitions that are empty or nearly so, if the others all have records.
fn empty_parity(values: &[Option<u64>], max: u64) -> Option<usize> {
    let fits = |parity| {
        indexes(values.len(), &|index| values[index].is_none_or(|value| (value * 100 <= max) != (index % 2 == parity)))
            .is_empty()
    };
    (0..2).find(|parity| values.len() >= 4 && fits(*parity))
}

pub(super) fn finding(topic: &ObservedTopic, group: &Group, context: &Context) -> Option<Finding> {
    let (unit, values) = topic.load();
    let stats = Some(Stats::of(values)).filter(|stats| stats.count > 0)?;
    let limit = hot_from(values);
    let hot = indexes(values.len(), &|index| values[index] >= Some(limit));
    let empty = indexes(values.len(), &|index| values[index] == Some(0));
    let is_recent = unit == "recent";
    let earlier = earlier_count(if is_recent { &topic.records } else { values });
    let mut out = Finding::about("load", &topic.name);
    out.stats(stats).unit(unit).count("m", values.len() as u64).count("earlier", earlier.unwrap_or(0) as u64);
    if stats.count == 1 {
        out.undecided("single-partition", "");
    } else if stats.total == 0 || (!stats.is_significant() && stats.skew() >= HOT) {
        out.undecided("few-records", "snapshot");
    } else if stats.total - stats.max <= stats.total / 1000 {
        out.problem("one-partition", "certain", "sample");
    } else if let Some(parity) = empty_parity(values, stats.max) {
        out.numbers("list", &indexes(values.len(), &|index| index % 2 == parity));
        if group.client == "java-round-robin" {
            out.problem("alternating", "certain", "round-robin").remark("round-robin");
        } else {
            out.problem("alternating", "likely", "config round-robin");
        }
    } else if earlier.is_some() && !is_recent {
        out.problem("added-later", "possible", "snapshot");
    } else if let [first, rest @ ..] = &hot[..] {
        out.problem(
            "hot-partition",
            if topic.is_lifetime && !is_recent { "likely" } else { "certain" },
            "sample snapshot",
        );
        out.numbers("list", &hot);
        let stride = rest.first().map_or(0, |second| second - first);
        if hot.len() > 2 && stride > 1 && hot == indexes(values.len(), &|index| index % stride == *first) {
            out.remark("stride").count("stride", stride as u64);
        } else {
            out.remark("hot-causes");
        }
    } else if !empty.is_empty() && stats.mean() >= 20.0 {
        out.problem("empty-partitions", "certain", "sample-all").numbers("list", &empty);
    } else {
        out.healthy(if stats.skew() < 1.2 { "even-load" } else { "mild-skew" });
        if earlier.is_some() {
            out.remark("was-added");
        }
    }
    if matches!(out.id, "hot-partition" | "one-partition") {
        if let Some(sample) = (context.sample)(topic, stats.top as u32) {
            explain(&mut out, stats, sample);
        }
        if let Some(lag) = at(&topic.lag, stats.top).filter(|lag| *lag >= lag::high_from(topic)) {
            out.remark("hot-lag").count("lag", lag);
        }
    }
    if !is_recent && !topic.recent.is_empty() {
        out.remark("little-recent");
    }
    match unit {
        "records" if topic.is_lifetime => _ = out.remark("lifetime"),
        "bytes" => _ = out.remark("sizes"),
        _ => {}
    }
    Some(out)
}

/// Names the cause of a hot partition from a sample of its records.
fn explain(out: &mut Finding, stats: Stats, sample: Sample) {
    out.remarks.clear();
    out.count("sampled", sample.records).count("keys", sample.keys).share(
        "keyShare",
        sample.key_records,
        sample.records,
    );
    // A key is the cause if it accounts for half of what the partition has above the mean.
    let is_cause = sample.key_records as f64 / sample.records as f64 >= (1.0 - 1.0 / stats.skew()) / 2.0;
    match sample.key {
        Some(key) if is_cause => out.problem("hot-key", "likely", "rekey salt").set("key", Value::Key(key)),
        None if is_cause => out.problem("null-keys", "likely", "set-key"),
        _ => out.problem("many-keys", "possible", "sample-all"),
    };
    if let Some(client) = sample.client {
        out.remark("client").set("client", Value::Client(client));
    } else if out.id == "hot-key" {
        out.remark("no-client").steps = "rekey salt sample-all";
    }
}

pub(super) fn view(topic: &ObservedTopic, context: &Context) -> Option<View> {
    let (unit, values) = topic.load();
    let mut view = View::numbered("partition", values.len().max(topic.lag.len()), 0);
    view.values(unit, Some(hot_from(values)), values);
    let weights = (context.computed)(topic);
    let scale = Stats::of(values).total as f64 / weights.iter().map(|weight| *weight as f64).sum::<f64>().max(1.0);
    view.column("computed", None, &|row| at(values, row).and(Some((*weights.get(row)? as f64 * scale + 0.5) as u64)));
    for (id, values) in [
        ("records", &topic.records),
        ("recent", &topic.recent),
        ("bytes", &topic.bytes),
        ("lag-before", &topic.lag_before),
    ] {
        if id != unit {
            view.values(id, None, values);
        }
    }
    view.values("lag", Some(lag::high_from(topic)), &topic.lag);
    view.column("consumer", None, &|row| at(&topic.consumers, row).filter(|owner| *owner > 0));
    (!view.bars().is_empty()).then_some(view)
}
