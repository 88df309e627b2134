//! Runs the diagnostic rules over the observations, and builds the tables that the open panel shows.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    GroupType, Observed,
    model::{Caveat, Observations},
    stats::Stats,
};
use crate::redis::cluster::Cluster;

mod assignment;
mod finding;
mod progress;
mod rules;
mod spread;
mod step;
mod view;

pub use super::model::{ObservedTopic, redis::ObservedMaster};
use assignment::Assignment;
pub use finding::Finding;
pub(crate) use finding::Value;
pub use rules::Check;
use spread::Spread;
pub(crate) use step::Step;
pub(crate) use view::View;

/// The findings in pasted cluster output, and the values that they rest on.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Diagnosis {
    /// The kind of each source, and its group, if any.
    pub sources: Vec<[String; 2]>,
    /// The names of all consumer groups.
    pub groups: Vec<String>,
    /// The group that is diagnosed.
    pub group: String,
    /// The topic that is shown.
    pub topic: String,
    /// The topics of that group and of sources without a group, by name.
    pub topics: Vec<ObservedTopic>,
    /// The number of consumers; `null` if unknown.
    pub members: Option<u32>,
    /// The number of listed consumers without a partition; `null` if unknown.
    pub idle: Option<u32>,
    /// The seconds between the last two snapshots; `null` if unknown.
    pub interval: Option<u64>,
    /// The assignors that give exactly the observed assignment, of those that do not depend on the group's history.
    pub assignors: Vec<&'static str>,
    /// The Redis masters.
    pub masters: Vec<ObservedMaster>,
    /// The findings: problems first, and a cause before its symptoms.
    pub findings: Vec<Finding>,
    /// The outcome of each rule that applies to the output.
    pub checks: Vec<Check>,
    /// Whether the open panel shows observations, and not values computed from keys.
    pub shown: bool,
    /// Whether the open panel could show either.
    pub switchable: bool,
    /// Whether the user also gave keys.
    pub has_keys: bool,
    /// The assignor and the group size that are compared with the observed assignment, as link values; `null` if none can be.
    pub what_if: Option<[String; 2]>,
    /// Decides which tool and settings the next steps name.
    #[serde(skip)]
    pub(crate) group_type: GroupType,
    /// A Redis master that commands can be sent to.
    #[serde(skip)]
    pub(crate) live_master: Option<String>,
    /// What is missing from the output or assumed about it.
    #[serde(skip)]
    pub(crate) caveats: Vec<Finding>,
    /// The tables of the open panel. The first is also its chart.
    #[serde(skip)]
    pub(crate) views: Vec<View>,
}

/// What the scenario adds to the observations.
pub(crate) struct Context<'a> {
    pub panel: &'static str,
    /// The Redis cluster, and whether it was pasted rather than redis-cli's default.
    pub cluster: Cluster,
    pub has_layout: bool,
    /// Whether the user said that the topics are joined.
    pub is_joined: bool,
    /// The id of the producer's client, if the user selected it for a topic.
    pub client: &'a dyn Fn(&ObservedTopic) -> Option<String>,
    /// The user's records of a topic's partition.
    pub sample: &'a dyn Fn(&ObservedTopic, u32) -> Option<Sample>,
    /// The clients that certainly wrote the user's records.
    pub writers: &'a [String],
    /// The weight that the user's keys give each partition of a topic; empty without keys.
    pub computed: &'a dyn Fn(&ObservedTopic) -> Vec<u64>,
    /// The hash tag that most of the user's keys in a slot have.
    pub tag: &'a dyn Fn(u64) -> Option<String>,
}

impl Default for Context<'_> {
    fn default() -> Self {
        Self {
            panel: "",
            cluster: Cluster::default(),
            has_layout: false,
            is_joined: false,
            client: &|_| None,
            sample: &|_, _| None,
            writers: &[],
            computed: &|_| Vec::new(),
            tag: &|_| None,
        }
    }
}

/// Records read from one partition.
#[derive(Clone, Default)]
pub(crate) struct Sample {
    pub records: u64,
    /// The number of distinct keys in this partition, and in all sampled partitions.
    pub keys: u64,
    pub all_keys: u64,
    /// The commonest key; `None` for null.
    pub key: Option<String>,
    /// The records of the commonest key, and of the next.
    pub key_records: u64,
    pub second_records: u64,
    /// The number of offsets from the first record to the last.
    pub span: Option<u64>,
    /// The client whose partitioner explains the keys, if one is certain.
    pub client: Option<String>,
}

/// What a rule examines.
struct Case<'a> {
    seen: &'a Observations<'a>,
    context: &'a Context<'a>,
    /// `None` unless a consumer group is stable.
    assignment: Option<Assignment<'a>>,
}

impl Case<'_> {
    /// How a topic's load is spread, and the user's sample of its busiest partition.
    fn spread(&self, topic: &ObservedTopic) -> (Spread, Option<Sample>) {
        let sample = (self.context.sample)(topic, Stats::of(topic.load()).top as u32);
        (Spread::of(topic, sample.as_ref()), sample)
    }

    /// Replaces a finding's request for a sample with the commonest key of that sample, once the user has given it.
    fn use_sample(&self, finding: &mut Finding) {
        let Some(&Step::Sample(partition)) = finding.steps.first() else { return };
        let topic = finding.topic.as_ref().and_then(|name| self.seen.topic(name));
        let Some(sample) = topic.and_then(|topic| (self.context.sample)(topic, partition)) else { return };
        finding.steps.remove(0);
        if let Some(key) = &sample.key {
            let found = core::mem::take(finding).remark("sampled-key").key("key", key);
            *finding = found.share("keyShare", sample.key_records, sample.records);
        }
    }

    /// Whether the topics are known to be joined.
    fn is_joined(&self) -> bool {
        self.context.is_joined || self.seen.join_error.is_some()
    }
}

impl Diagnosis {
    pub(crate) fn new(observed: &Observed, context: &Context) -> Self {
        let seen = Observations::merge(observed, context.has_layout.then_some(&context.cluster));
        let case = Case { seen: &seen, context, assignment: Assignment::of(&seen) };
        let (mut findings, checks) = rules::run(&case);
        for finding in findings.iter_mut().filter(|finding| finding.panel == "consumers") {
            case.use_sample(finding);
        }
        let selected = seen.topic(&observed.topic).filter(|_| !observed.topic.is_empty());
        let worst = || findings.iter().find_map(|finding| seen.topic(finding.topic.as_ref()?));
        let topic = selected.or_else(worst).or(seen.topics.first());
        let (group, redis) = (seen.group.as_ref(), &seen.redis);
        let mut out = Self {
            sources: observed.sources.iter().map(|source| [source.kind.into(), source.name("group").into()]).collect(),
            topic: topic.map(|topic| topic.name.clone()).unwrap_or_default(),
            members: group.and_then(|group| group.members),
            idle: group.and_then(|group| group.idle),
            interval: seen.interval,
            assignors: case.assignment.iter().flat_map(|assignment| &assignment.matching).map(|one| one.id()).collect(),
            group_type: group.map(|group| group.kind).unwrap_or_default(),
            live_master: redis.masters.iter().map(|master| &master.address).find(|at| redis.is_reachable(at)).cloned(),
            caveats: caveats(&seen),
            findings,
            checks,
            ..Self::default()
        };
        view::add(&case, observed, topic, &mut out);
        Self { groups: seen.groups, group: seen.group_name, topics: seen.topics, masters: seen.redis.masters, ..out }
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

    /// The first finding of a panel, given by its id. In Load, it is the first about the selected topic.
    pub fn lead(&self, panel: &str) -> Option<&Finding> {
        self.findings
            .iter()
            .find(|finding| finding.panel == panel && (panel != "load" || finding.topic.as_ref() == Some(&self.topic)))
    }
}

fn caveats(seen: &Observations) -> Vec<Finding> {
    let groups = Finding::new("groups").list("list", seen.groups.iter().cloned());
    let caveats = seen.caveats.iter().map(|caveat| match caveat {
        Caveat::Note(id, [n, m]) => Finding::new(id).count("n", *n).count("m", *m),
        Caveat::NotComparable(topic) => Finding::new("not-comparable").about(topic),
        Caveat::Unknown(topic, partitions) => Finding::new("unknown").about(topic).numbers("list", partitions),
    });
    (seen.groups.len() > 1).then_some(groups).into_iter().chain(caveats).collect()
}
