//! What there is to add to a result that has no certain problem. The first reservation makes its sign grey and leads its text.

use super::{
    Answer, Origin, Overall, Reason, Report, Settings,
    fix::group::library_without_assignor,
    kind::{CheckKind, VerdictKind},
    load::{KeyCandidate, traits::Order},
    panel::{self, consumers::ConsumersAnswer, load::LoadAnswer, records::RecordsAnswer},
    plan::{EPSILON, TARGET, lag::sum},
    redis::CommandRow,
    weight,
};
use crate::{
    judge::balance::{HOT, is_somewhat_uneven},
    observed::diagnose::FindingPanel,
    partitioner::{Rule, catalog::resolve},
    scenario::{Join, Panel, Setting, TopicId, replay::Store},
    tone::Tone,
};

/// From this share of the traffic, records without a key are worth naming.
const KEYLESS: f64 = 0.2;

impl Report {
    /// The first reservation about a panel's computed answer.
    pub(super) fn reservation(&self, panel: Panel) -> Option<Reason> {
        if let Some(doubt) = self.about_kind_of_join(panel) {
            return Some(doubt);
        }
        if panel::computed_answer(self, panel).is_problem() {
            let hotter = self.load.hotter_topic().filter(|_| panel == Panel::Load && self.keys.distinct > 0)?;
            return self.load.topic(hotter).may_be_hot_by_skipping().then_some(Reason::SkippedKeys);
        }
        let is_clear = panel::computed_answer(self, panel).severity == Tone::Good;
        let has_join = self.settings.is_joined_by_key();
        let skipped = (is_clear && self.keys.skipped_keys > 0).then_some(Reason::SkippedKeys);
        let seems_even =
            is_clear || (panel == Panel::Load && matches!(panel::load::answer(self), LoadAnswer::SmallSample));
        let skipped = skipped.or((seems_even && self.load.has_rejected_rows).then_some(Reason::RejectedRows));
        match panel {
            Panel::Load => skipped.or_else(|| self.about_load()),
            Panel::Consumers => match panel::consumers::answer(self) {
                ConsumersAnswer::Balanced => skipped
                    .or_else(|| self.about_balance())
                    .or_else(|| self.about_partition_counts())
                    .or_else(|| self.about_spread_records())
                    .or_else(|| self.about_default_assignor()),
                ConsumersAnswer::KeysTogether if has_join && is_clear => {
                    let differs = self.verdict.kind() == VerdictKind::TopicsDiffer;
                    self.reservation_about_match()
                        .or(differs.then_some(Reason::ByChance))
                        .or_else(|| self.about_join())
                        .or_else(|| self.about_library())
                }
                ConsumersAnswer::EqualPartitions if has_join && is_clear && !self.joins_null_keys() => {
                    self.about_library()
                }
                _ => (is_clear && self.joins_null_keys()).then_some(Reason::NullKeys),
            },
            Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Records
                if panel == self.panel() && self.has_all_clear() =>
            {
                self.about_join().or_else(|| self.about_library().filter(|_| self.rests_on_group()))
            }
            Panel::Plan | Panel::Lag if is_clear && self.has_observed_problem() => {
                skipped.or(Some(Reason::ObservedProblem))
            }
            Panel::Plan => skipped.or_else(|| self.about_plan()).or_else(|| {
                let about_group = self.about_headroom().or_else(|| self.about_spare_consumers());
                about_group.or_else(|| self.about_capacity()).filter(|_| is_clear)
            }),
            Panel::Lag => {
                skipped.or_else(|| self.about_headroom().or_else(|| self.about_capacity()).filter(|_| is_clear))
            }
            Panel::Redis if is_clear && self.redis.command.rows.iter().any(CommandRow::lacks_timeout) => {
                Some(Reason::NoTimeout)
            }
            Panel::Redis => {
                let gathered = self.redis.tagging.as_ref()?.gathered_family();
                gathered.filter(|_| is_clear).map(|_| Reason::OneSlotForAllIds)
            }
            Panel::Change => {
                let topic = self.settings.topic(self.change.as_ref()?.of);
                (is_clear && topic.salt > 0 && topic.salted == "hot").then_some(Reason::OtherHotKeys)
            }
            _ => None,
        }
    }

    /// Whether a reservation says that the panel's problem may be none.
    pub(crate) fn doubts_problem(&self, panel: Panel) -> bool {
        use Reason::{MissingKeys, NotNeeded, NotReplayed, SaltedLookup, SkippedKeys};
        matches!(
            self.leading_reason(panel),
            Some(MissingKeys(_) | NotNeeded | NotReplayed | SaltedLookup | SkippedKeys)
        )
    }

    /// Whether a key with different partitions, or a lookup that misses, is shown as a problem.
    pub(crate) fn marks_mismatches(&self, panel: Panel) -> bool {
        match panel {
            Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Consumers => !self.join_ignores(CheckKind::Count),
            Panel::Records => self.about_kind_of_join(panel).is_none(),
            _ => true,
        }
    }

    /// The reservation about any one key that has the same partition in topics A and B.
    pub(crate) fn reservation_about_match(&self) -> Option<Reason> {
        let is_co_partitioned = matches!(
            self.verdict.kind(),
            VerdictKind::Aligned | VerdictKind::SplitByConsumers | VerdictKind::TopicsDiffer
        );
        (self.settings.is_joined_by_key() && !is_co_partitioned).then_some(Reason::ByChance)
    }

    pub(crate) fn reservation_about_column(&self, candidate: &KeyCandidate) -> Option<Reason> {
        let skipped = candidate.load.traits.has_skipped_keys.then_some(Reason::SkippedKeys);
        skipped
            .or(self.load.has_rejected_rows.then_some(Reason::RejectedRows))
            .or_else(|| candidate.load.all_traffic().reservation(self.load.of))
            .filter(|_| {
                candidate.has_hot_partition() != Some(true) || candidate.load.all_traffic().may_be_hot_by_skipping()
            })
    }

    /// Whether topics are co-partitioned, or a consumer is idle, does not depend on the keys.
    pub(super) fn about_missing_keys(&self, panel: Panel) -> Option<Reason> {
        self.missing_keys.map(drop).or(self.key_damage.map(drop))?;
        let depends_on_keys = match panel {
            Panel::Load | Panel::Plan | Panel::Lag | Panel::Change => true,
            Panel::Redis => self.redis.command.is_example || self.redis.command.text.is_empty(),
            Panel::Consumers => !self.settings.is_joined() && self.consumers.idle == 0,
            Panel::Records => self.records.as_ref().is_some_and(|records| records.resize.is_some()),
            Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Producer => false,
        };
        let computed = panel::computed_answer(self, panel);
        // Damaged keys also get no all-clear for a join, since its chart has their wrong partitions.
        let is_damaged =
            self.key_damage.is_some() && (depends_on_keys || panel != Panel::Redis && !computed.is_problem());
        let missing = self.missing_keys.filter(|_| depends_on_keys).map(Reason::MissingKeys);
        let has_result = ![Answer::NO_KEYS, Answer::NEEDS_KEYS].contains(&computed);
        missing.or(is_damaged.then_some(Reason::DamagedKeys)).filter(|_| has_result)
    }

    pub(super) fn about_kind_of_join(&self, panel: Panel) -> Option<Reason> {
        if !self.join_ignores(CheckKind::Consumers) {
            return None;
        }
        let is_lookup_chosen = self.records.as_ref().is_some_and(|records| records.is_store_chosen);
        let misses = || panel::records::answer(self) == RecordsAnswer::LookupsMiss && !is_lookup_chosen;
        match panel {
            Panel::Consumers => {
                matches!(panel::consumers::answer(self), ConsumersAnswer::KeysSplit | ConsumersAnswer::KeysTogether)
                    .then_some(Reason::NotNeeded)
            }
            Panel::Records if self.has_foreign_key_join() => {
                panel::records::miss_share(self).map(|_| Reason::NotReplayed)
            }
            Panel::Records => (misses() && self.has_salted_lookup()).then_some(Reason::SaltedLookup),
            Panel::Mapping | Panel::Alignment | Panel::Trace => {
                self.has_salted_lookup().then_some(Reason::SaltedLookup)
            }
            _ => None,
        }
    }

    /// Whether a global table is joined, and the topics' keys differ only in that one has a salt.
    pub(crate) fn has_salted_lookup(&self) -> bool {
        let Settings { a, b, .. } = &self.settings;
        self.settings.join == Join::Global
            && self.verdict.kind() == VerdictKind::KeyDiffers
            && (&a.key, a.format.id()) == (&b.key, b.format.id())
            && (a.salt > 1) != (b.salt > 1)
    }

    /// Whether a join's all-clear rests on the assignment: in a replay with a store per consumer, or once the user has described the group.
    fn rests_on_group(&self) -> bool {
        let is_described = self.settings.is_own && self.origin(Setting::Consumers) != Origin::Assumed;
        self.settings.is_joined_by_key()
            && self.records.as_ref().map_or(is_described, |records| records.store == Store::Consumer)
    }

    fn about_load(&self) -> Option<Reason> {
        if !matches!(panel::load::answer(self), LoadAnswer::Measured(_) | LoadAnswer::SmallSample | LoadAnswer::Spread)
        {
            return None;
        }
        let of_topic = |topic: TopicId| self.load.topic(topic).reservation(topic);
        match TopicId::PAIR.into_iter().filter_map(of_topic).min() {
            Some(Reason::UnevenPartitions(_)) => of_topic(self.load.hotter_topic()?),
            first => first.or_else(|| self.unchecked_topic().map(Reason::UncheckedTopic)),
        }
    }

    fn unchecked_topic(&self) -> Option<TopicId> {
        let is_checked = |class| self.topics.iter().any(|row| row.class == class && TopicId::PAIR.contains(&row.id));
        self.topics.iter().find(|row| !is_checked(row.class)).map(|row| row.id)
    }

    /// Whether topics A and B are joined, and both have a salt.
    pub(crate) fn has_salted_join(&self) -> bool {
        self.settings.is_joined() && self.settings.a.salt > 1 && self.settings.b.salt > 1
    }

    /// Whether a key of topic A or B gets a salt.
    pub(crate) fn has_salted_keys(&self) -> bool {
        TopicId::PAIR.into_iter().any(|topic| self.load.topic(topic).traits.order == Order::LostToSalt)
    }

    fn about_join(&self) -> Option<Reason> {
        self.has_salted_join()
            .then_some(Reason::SaltedJoin)
            .or_else(|| self.about_tables())
            .or_else(|| self.about_assignment())
            .or(self.joins_null_keys().then_some(Reason::NullKeys))
    }

    fn about_tables(&self) -> Option<Reason> {
        let ignores_keys = |topic| {
            resolve(&self.settings.topic(topic).client).is_some_and(|client| matches!(client.rule, Rule::IgnoresKey(_)))
        };
        (self.join_ignores(CheckKind::Count) && TopicId::PAIR.into_iter().any(ignores_keys))
            .then_some(Reason::UnorderedTable)
    }

    /// The share of a topic's traffic that has a null key.
    pub(crate) fn null_key_share(&self, topic: TopicId) -> f64 {
        self.load.topic(topic).traits.keyless_share.max(panel::records::null_share(self.settings.topic(topic)))
    }

    /// Whether topics A and B are joined, and one has records without a key.
    pub(crate) fn joins_null_keys(&self) -> bool {
        self.settings.is_joined() && TopicId::PAIR.into_iter().any(|topic| self.null_key_share(topic) > 0.0)
    }

    fn about_library(&self) -> Option<Reason> {
        (self.consumers.members > 1 && library_without_assignor(&self.settings).is_some())
            .then_some(Reason::MissingAssignor)
            .or_else(|| self.about_default_assignor())
    }

    fn about_default_assignor(&self) -> Option<Reason> {
        self.group_doubts.other_default.map(|_| Reason::OtherDefault)
    }

    fn about_partition_counts(&self) -> Option<Reason> {
        let (group, [fewest, _]) = (self.group_doubts, self.consumers.partitions_each);
        (fewest > 0 && group.doubled > 0 && !group.has_headroom()).then_some(Reason::DoubledPartitions(group.doubled))
    }

    fn about_headroom(&self) -> Option<Reason> {
        let is_tight = self.utilization()? > TARGET * (1.0 + EPSILON);
        (is_tight && self.assumed_rates.is_empty()).then_some(Reason::NoHeadroom)
    }

    /// The busiest consumer's share of its capacity: at the end of the lag model, or else with the recommended partition count.
    pub(crate) fn utilization(&self) -> Option<f64> {
        let plan = self.plan.as_ref()?;
        let Some(phase) = plan.lag.as_ref().and_then(|lag| lag.phases.last()) else {
            return plan.recommended.utilization;
        };
        Some(
            phase.consumers.iter().map(|partitions| sum(&phase.rates, partitions)).fold(0.0, f64::max) / phase.capacity,
        )
    }

    fn about_assignment(&self) -> Option<Reason> {
        let is_checked =
            self.verdict.checks().iter().any(|check| check.id == CheckKind::Consumers && check.is_required)
                && self.records.as_ref().is_none_or(|records| records.store == Store::Consumer);
        (is_checked && self.consumers.splits_partitions()).then_some(Reason::SplitElsewhere)
    }

    fn about_spread_records(&self) -> Option<Reason> {
        let (group, [_, most]) = (&self.consumers, self.consumers.partitions_each);
        let may_spread = self.load.a.spread_weight + self.load.b.spread_weight > 0.0
            || self
                .topics
                .iter()
                .any(|row| resolve(&row.client).is_none_or(|client| !matches!(client.rule, Rule::Hash(..))));
        let mut counts = self.topics.iter().map(|row| row.partitions).chain([self.settings.b.partitions]);
        let are_shared_equally =
            counts.all(|count| count == self.settings.a.partitions) && most <= group.partitions.div_ceil(group.members);
        (may_spread && group.members > 1 && !are_shared_equally).then_some(Reason::UncountedRecords)
    }

    fn about_balance(&self) -> Option<Reason> {
        let (group, load) = (&self.consumers, &self.load.a);
        let fair_partitions = f64::from(group.partitions) / f64::from(group.members);
        // Some consumers must take the remainder of the partitions.
        let allowed = |partitions: u32| f64::from(partitions).clamp(fair_partitions, libm::ceil(fair_partitions));
        let busiest = group.charted_rows.iter().find(|row| Some(row.member) == group.busiest)?;
        let fair_share = allowed(busiest.partitions) / f64::from(group.partitions);
        is_somewhat_uneven(busiest.share? / fair_share, weight(load.total) * fair_share, load.traits.dispersion)
            .then_some(Reason::UnevenConsumers)
    }

    fn has_observed_problem(&self) -> bool {
        let mut findings = self.observed.iter().flat_map(|diagnosis| &diagnosis.findings);
        findings.any(|finding| {
            finding.tone == Tone::Problem && matches!(finding.panel, FindingPanel::Load | FindingPanel::Consumers)
        })
    }

    fn about_spare_consumers(&self) -> Option<Reason> {
        let plan = self.plan.as_ref().filter(|_| !self.settings.is_share_group())?;
        let spare = plan.recommended.consumers.saturating_sub(plan.recommended.count);
        (spare > 0).then_some(Reason::SpareConsumers(spare))
    }

    fn about_capacity(&self) -> Option<Reason> {
        let plan = self.plan.as_ref()?;
        (plan.capacity_share.is_some() && !self.is_single()).then_some(Reason::OneTopic(plan.of))
    }

    fn about_plan(&self) -> Option<Reason> {
        let is_for_group = self.plan.as_ref()?.recommended.consumers == self.consumers.members;
        (is_for_group && self.pending.contains(&Setting::Consumers)).then_some(Reason::AssumedGroup)
    }
}

impl Overall<'_> {
    /// Whether the skipped keys are enough traffic to even the load out. One topic's key format skips them in both.
    pub(super) fn may_be_hot_by_skipping(self) -> bool {
        self.traits.has_skipped_keys && self.max_over_mean.is_some_and(|skew| skew * self.traits.accepted_share < HOT)
    }

    /// The first reservation about this load, if no partition is hot.
    fn reservation(self, topic: TopicId) -> Option<Reason> {
        // Otherwise the keys decide nothing.
        let skew = self.max_over_mean.filter(|_| self.keys > 0 && self.fair_share < 1.0)?;
        if self.traits.has_time_keys {
            Some(Reason::KeyedByTime(topic))
        } else if self.traits.keyless_share >= KEYLESS || (self.seen_null_keys.is_some() && skew >= HOT) {
            Some(Reason::MostlyKeyless(topic))
        } else {
            is_somewhat_uneven(skew, self.all_weight() * self.fair_share, self.traits.dispersion)
                .then_some(Reason::UnevenPartitions(topic))
        }
    }
}
