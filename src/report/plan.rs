//! How many partitions a topic needs: the load at every candidate count, one recommendation, and the lag to expect.
//!
//! The plan is for one topic and a group that reads only that topic. The *sweep* computes the load at each candidate count. A key has a
//! *fixed partition* if the producer always sends it to the same one, and a *salt* splits a key into several keys, its *buckets*.
//!
//! In this example, four consumers get four partitions. No partition count could give the busiest consumer less than a quarter of the
//! records, which is the plan's [`floor`](PlanReport::floor).
//!
//! ```
//! use copartition::{report::report, scenario::link};
//!
//! let (scenario, issues) = link::read("v1:topics=1&a=2&members=4&workload=uniform&panel=plan", None);
//! let plan = report(&scenario, issues).plan.ok_or("a plan")?;
//! assert_eq!((plan.recommended.count, plan.floor), (4, 0.25));
//! # Ok::<(), &str>(())
//! ```

use alloc::{rc::Rc, string::String, vec::Vec};
use serde::Serialize;

pub use super::load::choices::CountChoice;
use super::{label, weight};
use crate::report::kind::{OptionKind, PlanAction, PlanReason};
use crate::{
    cache::{Budget, Job, Resumable},
    partitioner::PartitionCount,
    scenario::{Change, Keyed, Scenario, Topic, TopicId},
};

mod band;
mod goal;
mod group;
pub mod lag;
mod options;
mod parameters;
mod recommend;
mod source;
mod sweep;
mod traffic;

pub use band::Band;
use goal::Goal;
use group::Group;
pub use lag::LagReport;
pub use options::PlanOption;
use options::Search;
use parameters::{Parameters, joined_topics, planned_topic, planned_topic_id};
use recommend::Choice;
pub(crate) use recommend::TARGET;
pub use sweep::PlanRow;
use sweep::Sweep;
use traffic::{Moved, Resize};

/// The relative rounding error that is tolerated when a rate is compared with a capacity.
pub(crate) const EPSILON: f64 = 1e-9;

/// The recommended partition count for one topic, with the load at every candidate count. It is [`Report::plan`](super::Report::plan).
///
/// A *share* is a fraction of all records of the topic, 0 to 1. It is unrelated to a Kafka *share group*, whose consumers read partitions
/// jointly.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct PlanReport {
    /// The planned topic, `a` or `b`, as selected by [`Scenario::change`].
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "'a' | 'b'"))]
    pub of: TopicId,
    /// The records per second written to the topic; `None` if the scenario does not give it.
    pub rate: Option<f64>,
    /// The records per second that one consumer can process; `None` if the scenario does not give it.
    pub capacity: Option<f64>,
    /// `capacity` ÷ `rate`: the largest share of the records that one consumer can process. It can exceed 1, and is `None` without both.
    pub capacity_share: Option<f64>,
    /// `rate` ÷ `capacity`, rounded up: the number of consumers needed if the load were even. `None` without both.
    pub min_consumers: Option<u32>,
    /// Whether the scenario says that the same keys keep occurring, like tenants, rather than changing, like order ids.
    ///
    /// Partition counts are compared on the given keys if so, and otherwise on [random key sets](PlanRow::other_keys) with the same
    /// traffic.
    pub stable_keys: bool,
    /// The load at every candidate partition count, ascending. It includes the current count.
    ///
    /// The counts are consecutive, unless they span more than 1,000.
    pub by_count: Vec<PlanRow>,
    /// The lower bound on the busiest consumer's share at any partition count: `heaviest_share` or 1 ÷ consumers, whichever is larger.
    #[doc(alias = "lower bound")]
    pub floor: f64,
    /// The key with the most traffic, escaped for display; `None` if that is the null key, or no key has a fixed partition.
    pub heaviest_key: Option<String>,
    /// The heaviest key's share of all records, 0 to 1. For a [salted](crate::scenario::Keyed::salt) key, it is that of its largest bucket.
    ///
    /// Null keys count as one key only if the client sends them all to one partition. The value is 0 if no key has a fixed partition.
    /// It is also 0 for a share group, which can split a key between consumers.
    pub heaviest_share: f64,
    /// The share of records that the producer spreads evenly, such as those with a null key.
    pub spread_share: f64,
    /// The largest acceptable share of the records for one consumer: `capacity_share`, or without it 1.5 ([`HOT`](super::load::HOT))
    /// divided by the number of consumers.
    pub limit: f64,
    /// The recommended action:
    ///
    /// - `keep-count`: keep the current partition count
    /// - `increase-count`: add partitions, up to the [`recommended`](Self::recommended) count
    /// - `create-topic`: create the new topic with that count
    /// - `no-count`: no partition count keeps the busiest consumer within [`limit`](Self::limit); see [`options`](Self::options)
    pub action: PlanAction,
    /// The reason for the recommendation:
    ///
    /// - `best`: the smallest partition count within 5% of the best for these keys
    /// - `lucky`: like `best`, and these keys happen to give over 5% less load there than random keys would
    /// - `expected`: the smallest count within 5% of the best, judged by the mean load of random keys
    /// - `headroom`: at most 80% of the capacity is in use
    /// - `joined`: a joined topic has more partitions
    /// - `small-gain`: no count is enough of an improvement
    /// - `small-sample`: there are only a few keys, which occur once each
    /// - `even-spread`: no key has a known partition
    /// - `share-group`: the consumers form a share group
    pub reason: PlanReason,
    /// The recommended partition count and its load. If `action` is `no-count`, the count that comes closest.
    pub recommended: Outcome,
    /// The current partition count and its load; `None` for a new topic, or if the count is unknown.
    pub current: Option<Outcome>,
    /// The partition count that the scenario proposes in [`Change::count`], and its load; `None` if it proposes none.
    pub selected: Option<Outcome>,
    /// The partition count that would be recommended if [`stable_keys`](Self::stable_keys) were set.
    ///
    /// It is given only if `stable_keys` is not set, and that count stays within `limit` and gives the busiest consumer clearly less load
    /// than `recommended`.
    pub if_stable: Option<Outcome>,
    /// The topics that are joined with this one by key, and so need the same partition count; empty without such a join.
    #[doc(alias = "joined topics")]
    pub followers: Vec<Follower>,
    /// The alternatives to more partitions. Empty unless a consumer exceeds 80% of its capacity or `action` is `no-count`.
    pub options: Vec<PlanOption>,
    /// The simulated consumer lag at the `selected` partition count, or else at the `current` or `recommended` one.
    ///
    /// It is given only if the scenario selects [`Panel::Lag`](crate::scenario::Panel::Lag) and has a rate and a capacity. A share group
    /// never has it.
    pub lag: Option<LagReport>,
}

impl PlanReport {
    /// The busiest consumer's share of its capacity: at the end of the lag model, or else with the recommended partition count.
    pub(crate) fn final_utilization(&self) -> Option<f64> {
        let Some(phase) = self.lag.as_ref().and_then(|lag| lag.phases.last()) else {
            return self.recommended.utilization;
        };
        let rates = phase.consumers.iter().map(|partitions| lag::sum(&phase.rates, partitions));
        Some(rates.fold(0.0, f64::max) / phase.capacity)
    }
}

/// The result of one partition count in a [`PlanReport`]: the busiest consumer's load, and the number of keys that move.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The partition count.
    pub count: u32,
    /// The number of consumers in the group.
    ///
    /// It is the scenario's group size. Only a recommendation with the [reason](PlanReport::reason) `even-spread` or `small-sample` can
    /// have more consumers.
    pub consumers: u32,
    /// The busiest consumer's share of all records of the topic, 0 to 1.
    pub share: f64,
    /// The busiest consumer's rate divided by its capacity; above 1, lag grows. `None` without a rate and a capacity.
    pub utilization: Option<f64>,
    /// Like [`share`](Self::share), with one consumer fewer; `None` if there is only one.
    pub one_fewer_share: Option<f64>,
    /// Like [`share`](Self::share), with one consumer more.
    pub one_more_share: f64,
    /// The number of `keys` whose partition differs between the current partition count and this one; 0 for a new topic.
    pub moved_keys: u32,
    /// The number of distinct keys that have a fixed partition. Each bucket of a salted key counts as a key.
    pub keys: u32,
}

/// A topic that is joined with the planned one, and so needs the same partition count.
#[doc(alias = "joined topic")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
pub struct Follower {
    /// The topic's [id](TopicId::id) in the scenario: `a`, `b`, or `t3` and up.
    pub id: TopicId,
    /// The topic's name.
    pub name: String,
    /// The [catalog](crate::partitioner::catalog) id of the client that produces to the topic.
    pub client: String,
    /// The topic's current partition count.
    pub partitions: u32,
}

impl PlanReport {
    /// The share of the traffic that the chart shows as 100%: a consumer's stated capacity, or else all.
    #[cfg(feature = "say")]
    pub(crate) fn chart_unit(&self) -> f64 {
        self.capacity_share.unwrap_or(1.0)
    }

    /// Whether any candidate partition count is enough, that is, [`action`](Self::action) is not `no-count`.
    #[doc(hidden)]
    pub fn has_recommendation(&self) -> bool {
        self.action != PlanAction::NoCount
    }

    /// The entry of [`by_count`](Self::by_count) for a partition count; `None` if it is not a candidate.
    pub fn row(&self, count: u32) -> Option<&PlanRow> {
        self.by_count.iter().find(|row| row.count == count)
    }
}

/// Builds the plan, and leaves `lag` for the Lag panel to fill.
///
/// The slow steps are [`Job`]s: `?` pauses when the budget runs out, and the next call resumes. A `static` job holds no data. It only
/// identifies the step's results in the cache of the input table, `scenario.data`.
///
/// `None` if only the load per partition is known, from record counts or the output of Kafka's tools. The load at another partition count
/// can only be computed from keys.
pub(super) fn report(scenario: &Scenario, budget: &Budget) -> Resumable<Option<PlanReport>> {
    let has_only_record_counts = scenario.data.counted().is_some();
    let has_only_tool_output = scenario.rows.is_empty() && !scenario.observed.sources.is_empty();
    if has_only_record_counts || has_only_tool_output {
        return Ok(None);
    }
    let parameters = Parameters::of(scenario);
    let goal = Goal::of(scenario);
    let group_size = parameters.group.size;
    let sweep = &*run_sweep(scenario, parameters, budget)?;
    let search = search_options(scenario, sweep, goal, budget)?;
    let choice = recommend::recommend(sweep, goal);
    let recommended = Outcome::new(scenario, sweep, choice.count, choice.consumers, budget)?;
    let outcome_at = |count: u32| Outcome::new(scenario, sweep, count, group_size, budget);

    let selected_count = scenario.change.count.map(PartitionCount::get);
    let if_stable = better_outcome_if_stable(scenario, sweep, &choice, recommended.share, budget)?;
    Ok(Some(PlanReport {
        of: planned_topic_id(scenario),
        rate: scenario.plan.rate.map(|rate| weight(rate.thousandths())),
        capacity: scenario.plan.capacity.map(|capacity| weight(capacity.thousandths())),
        capacity_share: goal.capacity_share,
        min_consumers: goal.min_consumers,
        stable_keys: goal.stable_keys,
        by_count: rows_with(scenario, sweep, [Some(choice.count), selected_count], budget)?,
        floor: sweep.heaviest_share().max(1.0 / f64::from(group_size)),
        heaviest_key: sweep.heaviest().key.map(label),
        heaviest_share: sweep.heaviest_share(),
        spread_share: sweep.spread_share(),
        limit: goal.max_share(parameters.group),
        action: action(&choice, parameters.current_count),
        reason: choice.reason,
        recommended,
        current: parameters.current_count.map(outcome_at).transpose()?,
        selected: selected_count.map(outcome_at).transpose()?,
        if_stable,
        followers: joined_topics(scenario).map(|(id, topic)| Follower::new(id, topic)).collect(),
        options: search.found.clone(),
        lag: None,
    }))
}

/// The sweep's rows, with those of these counts if it has skipped them.
fn rows_with(scenario: &Scenario, sweep: &Sweep, counts: [Option<u32>; 2], budget: &Budget) -> Resumable<Vec<PlanRow>> {
    let mut rows = sweep.rows.clone();
    for count in counts.into_iter().flatten() {
        match rows.binary_search_by_key(&count, |row| row.count) {
            Err(index) if (1..rows.len()).contains(&index) => {
                rows.insert(index, sweep.row(&*source::load(scenario, &planned_topic(scenario).keyed, count, budget)?));
            }
            _ => {}
        }
    }
    Ok(rows)
}

/// The outcome that would be recommended for stable keys; `None` unless it is clearly better than `choice`.
///
/// `recommended_share` is the busiest consumer's share under `choice`.
fn better_outcome_if_stable(
    scenario: &Scenario,
    sweep: &Sweep,
    choice: &Choice,
    recommended_share: f64,
    budget: &Budget,
) -> Resumable<Option<Outcome>> {
    let stable_choice = recommend::recommend(sweep, Goal { stable_keys: true, ..Goal::of(scenario) });
    if stable_choice.count == choice.count || !stable_choice.is_enough {
        return Ok(None);
    }
    let outcome = Outcome::new(scenario, sweep, stable_choice.count, sweep.parameters.group.size, budget)?;
    let is_clearly_better = recommend::is_clearly_lower(outcome.share, recommended_share);
    let is_gain_due_to_chance = choice.reason == PlanReason::SmallSample;
    Ok(if is_clearly_better && !is_gain_due_to_chance { Some(outcome) } else { None })
}

/// Computes the load at every candidate partition count.
fn run_sweep(scenario: &Scenario, parameters: Parameters, budget: &Budget) -> Resumable<Rc<Sweep>> {
    // Cached without the goal, so another rate or capacity reuses it.
    static SWEEP: Job<(Topic, Parameters), Sweep> = Job::with_cache_size(1);
    let traffic = source::traffic(scenario, &planned_topic(scenario).keyed, budget)?;
    let cache_key = (traffic.topic.clone(), parameters);
    let start = || {
        budget.spend(traffic.two_pass_cost())?;
        Ok(Sweep::new(Rc::clone(&traffic), parameters))
    };
    SWEEP.run((scenario.data.cache(), cache_key), budget, start, |sweep| sweep.resume(budget))
}

/// Evaluates the alternatives to more partitions. The search is cached, and pauses when the budget runs out.
fn search_options(scenario: &Scenario, sweep: &Sweep, goal: Goal, budget: &Budget) -> Resumable<Rc<Search>> {
    static SEARCH: Job<(Topic, Keyed, Parameters, Goal), Search> = Job::with_cache_size(1);
    let parameters = sweep.parameters;
    // The traffic's copy of the topic omits a salt on hot keys, so the cache key also needs the original key settings.
    let key_settings = planned_topic(scenario).keyed.clone();
    let cache_key = (sweep.traffic.topic.clone(), key_settings, parameters, goal);
    let start = || Ok(Search::new(scenario, sweep, goal));
    SEARCH.run((scenario.data.cache(), cache_key), budget, start, |search| search.resume(scenario, parameters, budget))
}

/// The group that leaves headroom, if the plan's larger group keeps up without any.
pub(super) fn group_with_headroom(
    scenario: &Scenario,
    plan: &PlanReport,
    budget: &Budget,
) -> Resumable<Option<PlanOption>> {
    static SEARCH: Job<(Topic, Keyed, Parameters, Goal), Search> = Job::with_cache_size(1);
    let is_tight = |option: &PlanOption| {
        option.id == OptionKind::MoreConsumers && option.enough && option.share > plan.limit * TARGET * (1.0 + EPSILON)
    };
    if !plan.options.iter().any(is_tight) {
        return Ok(None);
    }
    let (parameters, goal) = (Parameters::of(scenario), Goal::of(scenario).with_headroom());
    let sweep = run_sweep(scenario, parameters, budget)?;
    let cache_key = (sweep.traffic.topic.clone(), planned_topic(scenario).keyed.clone(), parameters, goal);
    let start = || Ok(Search::of_group_sizes(&sweep, goal));
    let resume = |search: &mut Search| search.resume(scenario, parameters, budget);
    let search = SEARCH.run((scenario.data.cache(), cache_key), budget, start, resume)?;
    Ok(search.found.iter().find(|option| option.enough).cloned())
}

fn action(choice: &Choice, current_count: Option<u32>) -> PlanAction {
    if !choice.is_enough {
        return PlanAction::NoCount;
    }
    match current_count {
        None => PlanAction::CreateTopic,
        Some(current) if current == choice.count => PlanAction::KeepCount,
        Some(_) => PlanAction::IncreaseCount,
    }
}

/// The load of a topic with twice its partition count, for the Load panel.
///
/// `None` if the count is already the maximum, or no record has a fixed partition.
pub(super) fn count_choice(scenario: &Scenario, id: TopicId, budget: &Budget) -> Resumable<Option<CountChoice>> {
    let scenario = with_doubled_topic(scenario, id);
    let (topic, doubled_count) = scenario.changed();
    let load = source::load(&scenario, &topic.keyed, doubled_count.get(), budget)?;
    if doubled_count <= topic.partitions {
        return Ok(None);
    }
    let busiest_share = load.by_partition.iter().max().and_then(|weight| super::share(*weight, load.fixed_weight));
    Ok(busiest_share.map(|busiest_share| CountChoice { count: doubled_count.get(), busiest_share }))
}

/// A copy of the scenario that plans topic `id` and proposes twice its partition count, up to the maximum.
fn with_doubled_topic(scenario: &Scenario, id: TopicId) -> Scenario {
    // Doubling is the default of a change that names no count.
    let change = Change { count: None, of_b: id == TopicId::B };
    Scenario { change, ..scenario.clone() }
}

impl Follower {
    fn new(id: TopicId, topic: &Topic) -> Self {
        Self { id, name: topic.name.clone(), client: topic.client.id().into(), partitions: topic.partitions.get() }
    }
}

impl Outcome {
    /// The result of `count` partitions and a group of `consumers`. The count need not be one of the sweep's.
    fn new(scenario: &Scenario, sweep: &Sweep, count: u32, consumers: u32, budget: &Budget) -> Resumable<Self> {
        let load = source::load(scenario, &planned_topic(scenario).keyed, count, budget)?;
        let Moved { moved_keys, keys } = moved_keys(scenario, sweep, count, budget)?;
        let busiest_share = |size| PlanRow::new(&load, Group { size, ..sweep.parameters.group }).share_on_given_keys();
        let share = busiest_share(consumers);
        Ok(Self {
            count,
            consumers,
            share,
            utilization: Goal::of(scenario).capacity_share.map(|capacity| share / capacity),
            one_fewer_share: (consumers > 1).then(|| busiest_share(consumers - 1)),
            one_more_share: busiest_share(consumers + 1),
            moved_keys,
            keys,
        })
    }
}

/// Counts the keys that move if the topic is resized to `new_count` partitions. None do in a new topic.
fn moved_keys(scenario: &Scenario, sweep: &Sweep, new_count: u32, budget: &Budget) -> Resumable<Moved> {
    // Caches one result for each `Outcome` of a report.
    static MOVED: Job<(Topic, Resize), Moved> = Job::with_cache_size(4);
    let Sweep { traffic, parameters, .. } = sweep;
    let old_count = parameters.current_count.unwrap_or(new_count);
    let resize = Resize { old_count, new_count, hot_key_buckets: parameters.hot_key_buckets };
    let cache_key = (traffic.topic.clone(), resize);
    let compute = || Ok(traffic.moved(resize));
    let cost = traffic.two_pass_cost();
    Ok(*MOVED.once((scenario.data.cache(), cache_key), budget, cost, compute)?)
}
