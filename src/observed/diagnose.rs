//! Turns observations into findings, and into the table that the open panel draws.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::Observed;
use crate::redis::cluster::Cluster;

mod assignment;
mod extracted;
mod finding;
mod lag;
mod load;
mod merge;
mod redis;
mod replies;
mod setup;
mod view;

pub use finding::Finding;
pub(crate) use finding::Value;
pub use merge::ObservedTopic;
pub use redis::ObservedMaster;
pub(crate) use view::View;

/// A load of this multiple of the mean is hot, as for computed load.
const HOT: f64 = 1.5;

/// What the pasted output shows.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Diagnosis {
    /// The kind of each source, and its group, if any.
    pub sources: Vec<[String; 2]>,
    /// All consumer groups.
    pub groups: Vec<String>,
    /// The group that is diagnosed.
    pub group: String,
    /// The topic that is shown.
    pub topic: String,
    /// The topics of that group and of sources without a group, by name.
    pub topics: Vec<ObservedTopic>,
    /// The number of consumers; `null` if unknown.
    pub members: Option<u32>,
    /// The listed consumers without a partition; `null` if unknown.
    pub idle: Option<u32>,
    /// The assignors that give exactly the observed assignment, of those that do not depend on the group's history.
    pub assignors: Vec<&'static str>,
    /// The Redis masters.
    pub masters: Vec<ObservedMaster>,
    /// Most serious first.
    pub findings: Vec<Finding>,
    /// Whether the open panel shows observations, and not values computed from keys.
    pub shown: bool,
    /// Whether the open panel could show either.
    pub switchable: bool,
    /// Whether the user also gave keys.
    pub has_keys: bool,
    /// The assignor and the group size that are compared with the observed assignment, as link values; `null` if none can be.
    pub what_if: Option<[String; 2]>,
    /// What is missing from the output or assumed about it.
    #[serde(skip)]
    pub(crate) caveats: Vec<Finding>,
    /// The tables of the open panel. The first is also its chart.
    #[serde(skip)]
    pub(crate) views: Vec<View>,
}

/// What the diagnosis uses besides the observations.
pub(crate) struct Context<'a> {
    pub panel: &'static str,
    pub cluster: Cluster,
    /// Whether the cluster was pasted or is redis-cli's default.
    pub has_layout: bool,
    /// The user's records of a topic's partition.
    pub sample: &'a dyn Fn(&ObservedTopic, u32) -> Option<Sample>,
    /// The weight that the user's keys give each partition of a topic; empty without keys.
    pub computed: &'a dyn Fn(&ObservedTopic) -> Vec<u64>,
    /// The hash tag that most of the user's keys in a slot have.
    pub tag: &'a dyn Fn(u64) -> Option<String>,
}

/// Records read from one partition.
pub(crate) struct Sample {
    pub records: u64,
    pub keys: u64,
    /// The commonest key; `None` for null.
    pub key: Option<String>,
    pub key_records: u64,
    /// The client whose partitioner explains the keys, if one is certain.
    pub client: Option<String>,
}

impl Diagnosis {
    pub(crate) fn new(observed: &Observed, context: &Context) -> Self {
        let mut out = Self::default();
        let group = merge::kafka(observed, &mut out);
        let mut findings = Vec::new();
        setup::join_error(observed, &out, &mut findings);
        assignment::state(&group, &out, &mut findings);
        for topic in &out.topics {
            findings.extend(lag::stuck(topic));
        }
        for topic in &out.topics {
            findings.extend(load::finding(topic, &group, context));
        }
        for topic in &out.topics {
            findings.extend(lag::finding(topic));
        }
        assignment::diagnose(observed, &group, context, &mut out, &mut findings);
        redis::diagnose(observed, context, &mut out, &mut findings);
        let sampled = findings.iter().find(|finding| finding.remarks.contains(&"client")).cloned();
        findings.extend(sampled.map(|finding| Finding {
            id: "sampled-client",
            panel: "producer",
            tone: "on",
            steps: "",
            remarks: Vec::new(),
            ..finding
        }));
        setup::describe(observed, &out, &mut findings);
        let order = crate::order::ascending(findings.iter().map(Finding::rank));
        out.findings = order.into_iter().map(|index| core::mem::take(&mut findings[index as usize])).collect();

        let named = |name: &str| out.topics.iter().find(|topic| topic.name == name);
        let worst = || out.findings.iter().find_map(|finding| named(finding.topic.as_ref()?));
        let selected = named(&observed.topic).filter(|_| !observed.topic.is_empty());
        if let Some(topic) = selected.or_else(worst).or(out.topics.first()) {
            match context.panel {
                "load" => out.views.extend(load::view(topic, context)),
                "consumers" if out.views.is_empty() && !topic.lag.is_empty() => {
                    out.views.extend(load::view(topic, context));
                }
                "mapping" => out.views.extend(setup::view(&out.topics)),
                _ => {}
            }
            out.topic.clone_from(&topic.name);
        }
        // A table by partition already lists what was extracted about a single topic, unless it is mostly gaps.
        let is_listed =
            out.topics.len() == 1 && !out.has_caveat("unknown") && out.views.iter().any(|view| view.of == "partition");
        if out.has_caveat("extracted") && !is_listed && !out.views.is_empty() {
            out.views.extend(extracted::view(&out.topics));
        }
        out
    }

    /// Whether the output was truncated, or could also be read as keys.
    pub fn is_incomplete(&self) -> bool {
        ["skipped", "limit", "group-limit", "guessed", "masters-missing", "unfinished", "no-records"]
            .iter()
            .any(|id| self.has_caveat(id))
    }

    /// Whether pasted configuration left the producer's partitioner open, because its library could not be identified.
    pub fn has_unknown_library(&self) -> bool {
        self.has_caveat("unknown-library")
    }

    fn has_caveat(&self, id: &str) -> bool {
        self.caveats.iter().any(|caveat| caveat.id == id)
    }

    /// The finding that a panel leads with. Load is about the selected topic.
    pub fn lead(&self, panel: &str) -> Option<&Finding> {
        self.findings
            .iter()
            .find(|finding| finding.panel == panel && (panel != "load" || finding.topic.as_ref() == Some(&self.topic)))
    }
}

/// The known values of a list.
#[derive(Clone, Copy, Default)]
struct Stats {
    count: u64,
    total: u64,
    min: u64,
    max: u64,
    /// The index of the first largest value.
    top: usize,
}

impl Stats {
    fn of(values: &[Option<u64>]) -> Self {
        let mut stats = Self::default();
        for (index, value) in values.iter().enumerate() {
            let Some(value) = *value else { continue };
            if stats.count == 0 || value > stats.max {
                (stats.max, stats.top) = (value, index);
            }
            stats.min = if stats.count == 0 { value } else { stats.min.min(value) };
            stats.count += 1;
            stats.total = stats.total.saturating_add(value);
        }
        stats
    }

    fn mean(self) -> f64 {
        self.total as f64 / self.count.max(1) as f64
    }

    /// The largest value ÷ the mean; 1 if all are zero.
    fn skew(self) -> f64 {
        if self.total == 0 { 1.0 } else { self.max as f64 / self.mean() }
    }

    /// Whether the largest count is more than four standard deviations above what random placement gives.
    fn is_significant(self) -> bool {
        self.max as f64 - self.mean() > 4.0 * libm::sqrt(self.mean())
    }
}

/// The indexes below `count` that pass a test.
fn indexes(count: usize, test: &dyn Fn(usize) -> bool) -> Vec<usize> {
    (0..count).filter(|index| test(*index)).collect()
}

fn at(values: &[Option<u64>], index: usize) -> Option<u64> {
    *values.get(index)?
}

/// Indexes from the largest value to the smallest, then the unknown ones.
fn ranked(values: &[Option<u64>]) -> Vec<u32> {
    crate::order::descending(values.iter().map(|value| value.map_or(0, |value| value.saturating_add(1))))
}

/// The value that three quarters of the known values reach.
fn lower_quartile(values: &[Option<u64>]) -> u64 {
    let rank = Stats::of(values).count as usize * 3 / 4;
    ranked(values).get(rank).and_then(|index| values[*index as usize]).unwrap_or(0)
}
