//! What a check in CI needs to know: the result for the values that were given, and the assumed values that could reverse it.

use alloc::vec::Vec;

use super::{
    Origin, Report,
    assumptions::Policy,
    dependency::{self, Dependency, Need, is_decided_under},
    kind::CheckKind,
    panel, weight,
};
use crate::{
    assignor::Assignor,
    judge::{stats::Stats, topic::Fault},
    observed::diagnose::ObservedTopic,
    scenario::{Setting, TopicId},
};

/// The load of the busiest partition or master, divided by the mean.
pub struct Skew {
    pub ratio: f64,
    /// The least that it is for any of the assumed values.
    pub at_least: f64,
    /// The assumed values that `ratio` rests on.
    pub assumed: Vec<Setting>,
    /// Whether the load of some partition is unknown.
    pub is_partial: bool,
}

impl Skew {
    /// `None` if cluster output has no load for the topic.
    pub fn of_output(topic: &ObservedTopic) -> Option<Self> {
        let (ratio, load) = (topic.skew?, topic.load());
        let known = load.iter().flatten().count();
        // The least is reached if every unknown partition equals the busiest known one.
        let at_least = load.len() as f64 / (known as f64 / ratio + (load.len() - known) as f64);
        let is_partial = known < load.len();
        Some(Self { at_least: if is_partial { at_least } else { ratio }, is_partial, ..Self::observed(ratio) })
    }

    pub const fn observed(ratio: f64) -> Self {
        Self { ratio, at_least: ratio, assumed: Vec::new(), is_partial: false }
    }
}

/// Whether a join works.
pub struct JoinCheck {
    /// The conditions that fail, whatever the assumed values are. A partitioner that is not simulated fails.
    pub failed: Vec<CheckKind>,
    /// The assumed values that could fail it.
    pub assumed: Vec<Setting>,
    /// Whether sampled records cannot tell.
    pub is_unknown: bool,
    /// Whether both topics have a salt.
    pub is_salted: bool,
}

impl Report {
    /// The assumed values that could reverse [`answer`](Self::answer), also in a scenario that is based on an example.
    #[doc(hidden)]
    pub fn deciding_values(&self) -> Vec<Setting> {
        self.deciding(panel::dependencies_under(self, Policy::Check, self.panel()))
    }

    fn deciding(&self, dependencies: Vec<Dependency>) -> Vec<Setting> {
        let deciding = dependencies.into_iter().filter(|one| one.need >= Need::Verdict).map(|one| one.setting);
        deciding.filter(|setting| self.is_open(*setting)).collect()
    }

    /// Whether a value is assumed, or is a partition count of which sampled records show only a lower bound.
    fn is_open(&self, setting: Setting) -> bool {
        self.origin(setting) == Origin::Assumed
            || matches!(setting, Setting::Partitions(topic) if self.count_is_lower_bound(topic))
    }

    /// The conditions of the join, whichever panel is open. Null keys are [separate](Self::loses_null_keys).
    #[doc(hidden)]
    pub fn join_check(&self) -> JoinCheck {
        // The verdict on two samples needs no setting.
        let is_observed = self.evidence.join.is_some();
        let is_decided = |check| {
            let has_counts = || TopicId::PAIR.into_iter().all(|topic| !self.is_open(Setting::Partitions(topic)));
            match check {
                _ if is_observed || self.verdict.is_overruled() => true,
                CheckKind::Count if dependency::counts_differ_under(self, Policy::Check) => has_counts(),
                _ => is_decided_under(self, Policy::Check, check),
            }
        };
        let required = self.verdict.lights.iter().filter(|check| check.is_required);
        let failing = required.filter(|check| !check.passes && check.id != CheckKind::Consumers);
        let mut failed: Vec<_> = failing.map(|check| check.id).filter(|check| is_decided(*check)).collect();

        let topics = dependency::compared_topics(self);
        let settings = [dependency::counts(&topics), dependency::join(self, Policy::Check, &topics, Need::Result)];
        let mut assumed = if is_observed { Vec::new() } else { self.deciding(settings.concat()) };
        let may_split = !self.is_open(Setting::Assignor) && !self.settings.assignor.is_some_and(Assignor::never_splits);
        if may_split && failed.is_empty() && self.settings.is_joined_by_key() {
            if self.settings.is_share_group() {
                failed.push(CheckKind::Consumers);
            } else if self.is_open(Setting::Consumers) {
                assumed.push(Setting::Consumers);
            } else if is_decided(CheckKind::Count) && self.consumers.splits_partitions() {
                failed.push(CheckKind::Consumers);
            }
        }
        let is_unknown = self.verdict.id == "undecided";
        JoinCheck { failed, assumed, is_unknown, is_salted: self.has_salted_join() }
    }

    /// Whether the partitioner of topic A or B is not simulated, so that it may or may not agree with the other.
    #[cfg(feature = "say")]
    pub(crate) fn has_unknown_partitioner(&self) -> bool {
        use crate::partitioner::{Rule, catalog::resolve};
        let is_unknown = |topic| {
            resolve(&self.settings.topic(topic).client).is_some_and(|client| matches!(client.rule, Rule::NotComputed))
        };
        TopicId::PAIR.into_iter().any(is_unknown)
    }

    /// The skew of topic A or B. Records that the producer spreads count too. Sampled records count where they are, not where the
    /// settings would put them.
    ///
    /// `None` for other topics, without a load, and for a sample that omits or truncates partitions.
    #[doc(hidden)]
    pub fn partition_skew(&self, topic: TopicId) -> Option<Skew> {
        let Some(coverage) = self.coverage(topic) else { return self.computed_skew(topic) };
        let facts = self.evidence.judgement.topics.get(topic.index())?;
        let count = facts.partitions.unwrap_or(coverage.least_count);
        match facts.fault() {
            // The higher count may be a what-if.
            Some(Fault::EarlierCount(_)) if !coverage.is_biased(count) => self.computed_skew(topic),
            fault if coverage.is_biased(count) && !matches!(fault, Some(Fault::Pinned(_))) => None,
            // Partitions beyond the sampled ones could only raise it.
            _ => Some(Skew {
                assumed: self.deciding(dependency::counts(&[topic])),
                ..Skew::observed(coverage.busiest_share * f64::from(count))
            }),
        }
    }

    fn computed_skew(&self, topic: TopicId) -> Option<Skew> {
        let load = self.load.topic(topic);
        let ratio = load.max_over_mean.filter(|_| TopicId::PAIR.contains(&topic))?;
        let assumed =
            self.deciding([dependency::counts(&[topic]), dependency::routing(self, &[topic], Need::Verdict)].concat());
        let at_least = if assumed.is_empty() {
            ratio
        } else if assumed.contains(&Setting::Partitions(topic)) {
            1.0
        } else {
            // Any hash puts the heaviest key on one partition.
            let heaviest = load.heaviest.first().map_or(0.0, |key| key.weight / weight(load.total));
            load.fixed_part().ratio(heaviest / load.fair_share)
        };
        Some(Skew { at_least, assumed, ..Skew::observed(ratio) })
    }

    /// The skew of the masters of a Redis cluster: by the keys in its output, or else by the load of the scenario's complete keys.
    #[doc(hidden)]
    pub fn master_skew(&self) -> Option<Skew> {
        let keys: Vec<_> =
            self.observed.iter().flat_map(|observed| &observed.masters).map(|master| master.keys).collect();
        if let Some(stats) = Some(Stats::of(&keys)).filter(|stats| stats.count > 0) {
            return Some(Skew::observed(stats.skew()));
        }
        let ratio = self.redis.skew().filter(|_| self.settings.literal_keys)?;
        Some(if self.settings.layout.is_empty() && self.is_open(Setting::Masters) {
            Skew { at_least: 1.0, assumed: Vec::from([Setting::Masters]), ..Skew::observed(ratio) }
        } else {
            Skew::observed(ratio)
        })
    }
}

impl Assignor {
    /// Whether any group size keeps the equal partition numbers of equally large topics on one consumer.
    const fn never_splits(self) -> bool {
        matches!(
            self,
            Self::Range
                | Self::RangeServer
                | Self::SaramaRange
                | Self::KafkaGoRange
                | Self::KafkaPythonRange
                | Self::Copartition
        )
    }
}
