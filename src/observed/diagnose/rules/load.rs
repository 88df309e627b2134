//! How each topic's records are spread over its partitions.
//!
//! - `hot-partition`: at least 1.5× the mean, and more than chance or sticky batches explain.
//! - `one-partition`: one partition has at least 99.9%.
//! - `alternating`: every second partition has at most 1% of the busiest.
//! - `empty-partitions`, `starved-partitions`: some partitions have no records, or at most a tenth of the mean.
//! - `added-later`: end offsets form two plateaus, the second at most two thirds of the first.
//! - `uneven-batches`, `few-records`: sticky batches of 250 records, or chance, would explain the differences.
//! - `partial-table`, `single-partition`: partitions are missing from the output, or only one is known.
//! - `start-offsets`: the output has earliest offsets only.
//! - `even-load`, `mild-skew`: the busiest partition has less than 1.2×, or less than 1.5× the mean.

use alloc::{string::String, vec, vec::Vec};

use super::{Case, Confidence, Finding, Outcome, Rule, Step};
use crate::{
    observed::{
        diagnose::{
            progress,
            spread::{Spread, earlier_count, hot_from},
        },
        model::{Metric, ObservedTopic},
        stats::{Stats, at, indexes},
    },
    partitioner::{self, Placement, catalog::resolve},
};

pub(super) const RULE: Rule = Rule { id: "load", panel: "load", check };

const MILD: f64 = 1.2;

fn check(case: &Case) -> Vec<Outcome> {
    case.seen.topics.iter().filter_map(|topic| check_topic(case, topic)).collect()
}

fn check_topic(case: &Case, topic: &ObservedTopic) -> Option<Outcome> {
    let (metric, values) = (topic.metric(), topic.load());
    let stats = Stats::of(values);
    let out = Finding::new("start-offsets").about(&topic.name);
    if stats.count == 0 {
        return (!topic.starts.is_empty()).then_some(Outcome::Undecided(out, Step::Offsets));
    }
    let is_lifetime = metric == Metric::Records && topic.is_lifetime;
    let out = out.stats(stats).unit(metric.id()).count("m", stats.count).count("all", values.len() as u64);
    let client = case.seen.config.as_ref().and_then(|config| config.client).map(String::from);
    let client = client.or_else(|| (case.context.client)(topic));
    let spread = case.spread(topic).0;
    let is_gapped = stats.count < values.len() as u64 && spread != Spread::Partial;
    let outcome = match spread {
        Spread::Single => Outcome::Undecided(out.named("single-partition"), Step::Topics(vec![topic.name.clone()])),
        Spread::Partial => Outcome::Undecided(out.named("partial-table").suspected(), Step::Offsets),
        Spread::FewRecords if stats.total == 0 && is_lifetime => {
            Outcome::Undecided(out.named("few-records").worded("no-records"), Step::Offsets)
        }
        Spread::FewRecords => Outcome::Undecided(out.named("few-records"), Step::Snapshot),
        Spread::Batches => Outcome::Undecided(out.named("uneven-batches"), Step::Sample(stats.top as u32)),
        Spread::OnePartition => one_partition(&out, stats, client.as_deref()),
        Spread::Alternating(parity) => {
            let out = out.named("alternating").numbers("list", &indexes(values.len(), &|index| index % 2 == parity));
            if client.as_deref() == Some("java-round-robin") {
                Outcome::Problem(out.remark("round-robin").step(Step::RoundRobin), Confidence::Certain)
            } else {
                Outcome::Problem(out.steps([Step::Config, Step::RoundRobin]), Confidence::Likely)
            }
        }
        Spread::Plateaus(earlier) => {
            Outcome::Undecided(out.named("added-later").count("earlier", earlier as u64).suspected(), Step::Snapshot)
        }
        Spread::Hot(partitions) => hot(&out, topic, &partitions),
        Spread::Starved(partitions) => {
            let most = partitions.iter().filter_map(|index| values[*index]).max().unwrap_or(0);
            let out = out.named(if most == 0 { "empty-partitions" } else { "starved-partitions" }).count("least", most);
            let out = out.count("mean", stats.mean() as u64).numbers("list", &partitions);
            Outcome::Problem(out.step(Step::SampleAll), Confidence::Certain)
        }
        Spread::Even => Outcome::Clear(even(&out, topic)),
    };
    Some(outcome.map(|out| {
        out.remark_if(is_gapped, "listed-only")
            .remark_if(metric != Metric::Recent && !topic.recent.is_empty(), "little-recent")
            .remark_if(is_lifetime && stats.total > 0, "lifetime")
            .remark_if(metric == Metric::Bytes, "sizes")
    }))
}

fn one_partition(out: &Finding, stats: Stats, client: Option<&str>) -> Outcome {
    let out = out.named("one-partition");
    let rule = client.and_then(resolve).map(|client| client.rule);
    if stats.top == 0 && matches!(rule, Some(partitioner::Rule::IgnoresKey(Placement::RoundRobin))) {
        return Outcome::Problem(out.remark("restarted").step(Step::ReuseProducer), Confidence::Likely);
    }
    let out = out.remark(if stats.top == 0 { "first-causes" } else { "one-causes" });
    Outcome::Problem(out.step(Step::Sample(stats.top as u32)), Confidence::Certain)
}

fn hot(out: &Finding, topic: &ObservedTopic, partitions: &[usize]) -> Outcome {
    let (values, is_current) = (topic.load(), topic.metric() == Metric::Recent);
    let top = Stats::of(values).top;
    let lag = at(&topic.lag, top).filter(|lag| *lag >= progress::high_from(topic));
    let out = out.named("hot-partition").numbers("list", partitions).count("lag", lag.unwrap_or(0));
    let sample = Step::Sample(top as u32);
    // A topic that was created with one partition has its history there.
    if partitions == [0] && !is_current && lag.is_none() && (topic.is_lifetime || topic.metric() == Metric::Bytes) {
        return Outcome::Problem(out.worded("hot-or-first").steps([Step::Snapshot, sample]), Confidence::Possible);
    }
    let stride = partitions.get(1).map_or(0, |second| second - partitions[0]);
    let is_regular = partitions.len() > 2
        && stride > 1
        && partitions == indexes(values.len(), &|index| index % stride == partitions[0]);
    let out = out.remark(if is_regular { "stride" } else { "hot-causes" }).count("stride", stride as u64);
    let out = out.remark_if(lag.is_some(), "hot-lag").step(sample).steps((!is_current).then_some(Step::Snapshot));
    Outcome::Problem(out, if topic.is_lifetime && !is_current { Confidence::Likely } else { Confidence::Certain })
}

/// Says why the end offsets are uneven if the current load is not.
fn even(out: &Finding, topic: &ObservedTopic) -> Finding {
    let out = out.named(if Stats::of(topic.load()).skew() < MILD { "even-load" } else { "mild-skew" });
    let lifetime = Stats::of(&topic.records);
    match earlier_count(&topic.records) {
        Some(earlier) => out.remark("was-added").count("earlier", earlier as u64),
        None => out.remark_if(lifetime.max >= hot_from(&topic.records), "old-skew").number("old", lifetime.top as u64),
    }
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn end_offsets_get_the_finding_of_their_shape() {
        for (ends, expected) in [
            ("900,9000,950", "problem hot-partition"),
            ("50,48,300,52,49", "problem hot-partition"),
            ("8842,0,0,0,0", "problem one-partition"),
            ("9000,0,9100,0", "problem alternating"),
            ("90000,91000,510,89000", "problem starved-partitions"),
            ("0,2959,3047,0,0,2941", "problem empty-partitions"),
            ("4694,4650,763,800", "undecided added-later"),
            ("715,887,0,432,466,0", "undecided uneven-batches"),
            ("0,150,0", "undecided uneven-batches"),
            ("3,1,0,6", "undecided few-records"),
            (",,,,9020,61,95", "undecided partial-table"),
            ("900,910,,905", "undecided partial-table"),
            ("900,910,905", "clear even-load"),
        ] {
            assert_eq!(RULE.on(&alloc::format!("source+offsets;end+t+{ends}")), expected, "{ends}");
        }
    }

    #[test]
    fn deleted_records_do_not_count() {
        assert_eq!(RULE.on("source+offsets;start+t+0,8000,0"), "undecided start-offsets");
        assert_eq!(RULE.on("source+offsets;start+t+0,8000,0;source+offsets;end+t+900,8910,905"), "clear even-load");
    }
}
