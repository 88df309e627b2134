//! Which consumer has which partitions, and what other assignors and group sizes would give.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{Context, Diagnosis, Finding, ObservedTopic, Stats, Value, View, at, indexes, merge::Group};
use crate::{
    assignor::{self, Assignor},
    observed::Observed,
};

/// Their result depends only on the order of the consumer ids.
const STATELESS: [Assignor; 5] =
    [Assignor::Range, Assignor::RoundRobin, Assignor::SaramaRange, Assignor::KafkaGoRange, Assignor::KafkaGoRoundRobin];
/// Assignors are not run beyond this product of topics and consumers.
const MAX_SUBSCRIPTIONS: usize = 50_000;

/// The consumer of each partition of each topic.
type Owners = Vec<Vec<Option<u64>>>;

/// The topics that the group has a consumer for.
struct Subscribed<'a> {
    topics: Vec<&'a ObservedTopic>,
    /// What all of them have: `recent`, `records` or only `partitions`.
    unit: &'static str,
}

impl<'a> Subscribed<'a> {
    fn new(topics: &'a [ObservedTopic]) -> Self {
        let topics: Vec<_> = topics.iter().filter(|topic| Stats::of(&topic.consumers).max > 0).collect();
        let unit = match () {
            () if topics.is_empty() || topics.iter().any(|topic| topic.records.is_empty()) => "partitions",
            () if topics.iter().all(|topic| !topic.recent.is_empty())
                && topics.iter().any(|topic| topic.load().0 == "recent") =>
            {
                "recent"
            }
            () => "records",
        };
        Self { topics, unit }
    }

    fn assign(&self, assignor: Assignor, members: usize) -> Option<Owners> {
        if self.topics.len() * members > MAX_SUBSCRIPTIONS {
            return None;
        }
        let topics: Vec<_> = self.topics.iter().map(|topic| (&*topic.name, topic.consumers.len() as u32)).collect();
        let mut owners: Owners = topics.iter().map(|(_, count)| vec![None; *count as usize]).collect();
        for held in assignor.assign(&assignor::Group::even(&topics, members as u32))?.held {
            *owners.get_mut(held.partition.topic as usize)?.get_mut(held.partition.number as usize)? =
                Some(u64::from(held.member) + 1);
        }
        Some(owners)
    }

    /// A metric summed by consumer; unknown for a consumer whose partitions all lack it.
    fn sums(&self, owners: &Owners, members: usize, metric: &str) -> Vec<Option<u64>> {
        let (mut sums, mut is_idle) = (vec![None; members], vec![true; members]);
        for (topic, owners) in self.topics.iter().zip(owners) {
            for (partition, owner) in owners.iter().enumerate() {
                let Some(index) =
                    owner.and_then(|owner| (owner as usize).checked_sub(1)).filter(|index| *index < members)
                else {
                    continue;
                };
                is_idle[index] = false;
                if let Some(value) = match metric {
                    "recent" => at(&topic.recent, partition),
                    "records" => at(&topic.records, partition),
                    "lag" => at(&topic.lag, partition),
                    _ => Some(1),
                } {
                    sums[index] = Some(value.saturating_add(sums[index].unwrap_or(0)));
                }
            }
        }
        if Stats::of(&sums).count > 0 {
            for index in indexes(members, &|index| is_idle[index]) {
                sums[index] = Some(0);
            }
        }
        sums
    }

    fn outcome(&self, owners: &Owners, members: usize) -> Outcome {
        let held = self.sums(owners, members, "partitions");
        let mut outcome = Outcome { members, load: self.sums(owners, members, self.unit), ..Outcome::default() };
        outcome.idle = indexes(members, &|index| held[index] == Some(0)).len() as u64;
        let mut counts = Vec::new();
        for first in owners {
            if counts.contains(&first.len()) {
                continue;
            }
            counts.push(first.len());
            let same: Vec<_> = owners.iter().filter(|other| other.len() == first.len()).collect();
            if same.len() > 1 {
                outcome.numbers += first.len() as u64;
                outcome.split +=
                    indexes(first.len(), &|index| same.iter().any(|other| other[index] != first[index])).len() as u64;
            }
        }
        outcome
    }

    fn simulate(&self, assignor: Assignor, members: usize) -> Option<Outcome> {
        Some(Outcome { assignor: assignor.id(), ..self.outcome(&self.assign(assignor, members)?, members) })
    }
}

#[derive(Default)]
struct Outcome {
    assignor: &'static str,
    members: usize,
    load: Vec<Option<u64>>,
    idle: u64,
    /// Partition numbers of topics with equal counts, and those of them that are on different consumers.
    numbers: u64,
    split: u64,
}

/// A group that is rebalancing, has no consumers, or leaves partitions unread.
pub(super) fn state(group: &Group, diagnosis: &Diagnosis, findings: &mut Vec<Finding>) {
    if group.is_rebalancing {
        findings.push(Finding { steps: "again", ..Finding::new("consumers", "rebalancing") });
    } else if diagnosis.members == Some(0) {
        let mut out = Finding { steps: "start", ..Finding::new("consumers", "no-consumers") };
        total_lag(diagnosis, &mut out);
        findings.push(out);
    } else {
        for topic in &diagnosis.topics {
            let unread = indexes(topic.consumers.len(), &|index| topic.consumers[index] == Some(0));
            if !unread.is_empty() {
                let mut out = Finding::about("consumers", &topic.name);
                out.problem("unassigned", "certain", "members").numbers("list", &unread);
                if unread.len() == topic.consumers.len() {
                    out.tone = "luck";
                }
                findings.push(out);
            }
        }
    }
}

/// Adds the group's lag to a finding; `false` if it is unknown.
fn total_lag(diagnosis: &Diagnosis, out: &mut Finding) -> bool {
    let lags = diagnosis.topics.iter().map(|topic| Stats::of(&topic.lag)).filter(|lag| lag.count > 0);
    lags.map(|lag| lag.total).reduce(u64::saturating_add).map(|lag| out.remark("total-lag").count("lag", lag)).is_some()
}

pub(super) fn diagnose(
    observed: &Observed,
    group: &Group,
    context: &Context,
    diagnosis: &mut Diagnosis,
    findings: &mut Vec<Finding>,
) {
    if !group.exists || group.is_rebalancing || diagnosis.members == Some(0) {
        return;
    }
    let subscribed = Subscribed::new(&diagnosis.topics);
    let members = group.held.len();
    let owners: Owners = subscribed.topics.iter().map(|topic| topic.consumers.clone()).collect();
    let mut now = subscribed.outcome(&owners, members);
    if subscribed.unit == "partitions" {
        now.load.clone_from(&group.held);
    }
    let can_simulate = group.is_complete && !owners.is_empty() && owners.len() * members <= MAX_SUBSCRIPTIONS;
    let (mut others, mut matching) = (Vec::new(), Vec::new());
    if can_simulate {
        matching.extend(
            STATELESS
                .into_iter()
                .filter(|one| subscribed.assign(*one, members).as_ref() == Some(&owners))
                .map(Assignor::id),
        );
        others.extend(STATELESS[..2].iter().filter_map(|one| subscribed.simulate(*one, members)));
    }
    let mut out = balance(group, diagnosis, &now, &others, findings);
    out.unit(subscribed.unit);
    if subscribed.unit == "records" && matches!(out.id, "unbalanced" | "healthy") {
        out.remark("lifetime");
    }
    let is_unbalanced = out.id == "unbalanced";
    let first = findings.iter().position(|finding| finding.panel == "consumers" && finding.tone == "off");
    let first = first.unwrap_or(findings.len());
    if out.tone == "off" || first == findings.len() {
        findings.push(out);
    }
    let lead = &mut findings[first];
    if !group.assignor.is_empty() {
        lead.remark("assignor").text("assignor", group.assignor);
    } else if can_simulate && members > 1 {
        let common = matching.iter().filter(|id| !id.contains('-')).count();
        lead.remark(if matching.is_empty() { "no-match" } else { "matches" })
            .text("matching", &matching[..if common > 0 { common } else { matching.len() }].join(", "));
    }
    if now.numbers > 0 && group.is_complete && members > 1 {
        lead.remark(if now.split > 0 { "split" } else { "together" })
            .count("split", now.split)
            .count("numbers", now.numbers);
    }
    let mut views = Vec::new();
    if context.panel == "consumers" && Stats::of(&now.load).count > 0 {
        let current = Assignor::from_id(group.assignor).or(matching.first().and_then(|id| Assignor::from_id(id)));
        let assignor = observed.assignor.or(current).unwrap_or(Assignor::Range);
        let size = if observed.members > 0 { observed.members as usize } else { members };
        let is_asked = can_simulate && (observed.assignor.is_some() || observed.members > 0);
        let asked = if is_asked { subscribed.simulate(assignor, size) } else { None };
        let mut view = View::numbered("consumer", if asked.is_some() { members.max(size) } else { members }, 1);
        view.values(subscribed.unit, Some(if is_unbalanced { Stats::of(&now.load).max } else { u64::MAX }), &now.load);
        if let Some(asked) = asked {
            view.values("computed", None, &asked.load);
            let tried = Stats::of(&asked.load);
            lead.remark("what-if")
                .text("tried", assignor.id())
                .count("size", size as u64)
                .count("triedIdle", asked.idle);
            lead.share("triedShare", tried.max, tried.total).unit(subscribed.unit);
            others.retain(|other| (other.assignor, other.members) != (asked.assignor, size));
            others.push(asked);
        } else if can_simulate && owners.iter().any(|topic| topic.len() > members) {
            others
                .extend(subscribed.simulate(assignor, owners.iter().map(Vec::len).max().unwrap_or(0).min(2 * members)));
        }
        let lag = subscribed.sums(&owners, members, "lag");
        let is_lagging = matches!(lead.id, "slow-consumer" | "stuck" | "hot-lag");
        view.values("lag", Some(if is_lagging { Stats::of(&lag).max / 4 } else { u64::MAX }), &lag);
        if subscribed.unit != "partitions" {
            view.values("partitions", None, &group.held);
        }
        views.push(view);
        if can_simulate {
            views.push(comparison(&others));
            let size = if observed.members > 0 { size.to_string() } else { String::new() };
            diagnosis.what_if = Some([observed.assignor.map_or("", Assignor::id).into(), size]);
        }
    }
    (diagnosis.assignors, diagnosis.views) = (matching, views);
}

fn balance(group: &Group, diagnosis: &Diagnosis, now: &Outcome, others: &[Outcome], findings: &[Finding]) -> Finding {
    let (held, load) = (Stats::of(&group.held), Stats::of(&now.load));
    let (members, idle) = (now.members as u64, u64::from(diagnosis.idle.unwrap_or(0)));
    let mut out = Finding::new("consumers", "");
    out.stats(load).count("members", members).count("partitions", held.total).count("n", idle);
    out.text("top", &(load.top + 1).to_string()).count("most", held.max).count("least", held.min);
    let is_skewed = findings.iter().any(|finding| finding.panel == "load" && finding.tone == "off");
    let is_better = |other: &&Outcome| {
        let skew = Stats::of(&other.load).skew();
        (other.idle < idle && skew <= load.skew())
            || (load.skew() >= 1.25 && load.is_significant() && skew <= 0.85 * load.skew())
            || (held.max > held.min + 1 && skew <= 0.85 * load.skew())
    };
    let better = others.iter().find(is_better);
    let is_lopsided = held.max > held.min + 1 && load.skew() >= 1.25;
    if idle > 0 && held.max <= 1 {
        out.problem("idle-members", "certain", "shrink");
    } else if idle > 0 {
        out.problem("idle-by-assignor", "certain", "state");
    } else if better.is_some()
        || (is_lopsided && (group.is_complete || diagnosis.topics.is_empty()))
        || (group.is_complete && !is_skewed && load.skew() >= super::HOT && load.is_significant())
    {
        out.problem("unbalanced", "certain", if held.max > 1 { "state" } else { "" });
    } else if held.count == 0 {
        total_lag(diagnosis, out.undecided("no-assignment", "describe"));
    } else {
        let is_sound = total_lag(diagnosis, &mut out)
            && !is_skewed
            && findings.iter().all(|finding| finding.tone != "off")
            && diagnosis
                .caveats
                .iter()
                .all(|caveat| !matches!(caveat.id, "unknown" | "limit" | "group-limit" | "skipped"));
        out.healthy(if is_sound { "healthy" } else { "even-members" });
        if !group.is_complete && (!group.lists_idle || diagnosis.idle.is_none()) {
            out.undecided("no-assignment", "describe");
        } else if now.split > 0 && group.is_complete {
            out.problem(if is_sound { "healthy-unless-joined" } else { "pairs-parted" }, "certain", "co-assign").tone =
                "luck";
        }
        if !group.lists_idle && diagnosis.topics.iter().all(|topic| topic.consumers.len() <= now.members) {
            out.remark("idle-unlisted");
        }
    }
    if let Some(better) = better.filter(|_| out.steps == "state") {
        out.steps = if better.split > now.split { "assignor-splits" } else { "assignor" };
        let class = if better.assignor == "range" { "Range" } else { "RoundRobin" };
        out.text("better", better.assignor)
            .text("class", &format!("org.apache.kafka.clients.consumer.{class}Assignor"));
        out.set("betterRatio", Value::Ratio(Stats::of(&better.load).skew()));
    }
    out
}

fn comparison(outcomes: &[Outcome]) -> View {
    let mut view = View::new("assignor", outcomes.len(), &|row| outcomes[row].assignor.into());
    view.column("consumers", None, &|row| Some(outcomes[row].members as u64));
    view.column("busiest", None, &|row| Some(Stats::of(&outcomes[row].load).max));
    view.column("idle", None, &|row| Some(outcomes[row].idle));
    view.column("split", None, &|row| (outcomes[row].numbers > 0).then_some(outcomes[row].split));
    view
}
