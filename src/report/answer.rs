//! What the question of the open panel comes to, as one id that programs can ask for.

use serde::Serialize;

use super::{
    Report,
    load::HOT,
    redis::{CommandReport, CommandRow, HotTag, RedisReport},
};
use crate::{
    partitioner::{Placement, Rule, catalog::resolve},
    scenario::{Join, Panel, consumers::SHARE_GROUP},
};

/// What the open panel answers. [`Verdict`](super::Verdict) is about the alignment, whatever is open.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// - in Load `even-load`, `hot-key`, `hot-partition`, `too-few-keys`, or `drawn-load` where clients spread records whatever their key
    /// - in Consumers `pairs-together`, `pairs-parted`, or `idle-members`; of topics that are not joined `even-members`, `hot-member`, or
    ///   `idle-members`; of a share group `pairs-shared`, or `members-share` where that does no harm
    /// - in Change `keys-stay` or `keys-move`
    /// - in Plan `keep-count`, `increase-count`, `create-topic`, `no-count`, or `even-spread` without keys
    /// - in Lag `no-lag`, `lag-drains`, `lag-stays`, `lag-grows`, or `no-model` without rate and capacity
    /// - in Producer `written-alike` or `written-apart` where the client is certain, `several-writers`, `few-records`, `no-rule`, or `nothing-seen`
    /// - in Redis `one-slot`, `uneven-masters` or `crossslot`; of commands that somebody typed `answered`, `crossslot` or `refused`
    /// - with one topic `placed` in Mapping and Trace, `one-topic` in Alignment, and `identified` in Producer
    /// - with three or more topics `topics-differ` where the compared pair matches and another topic does not
    /// - with literal Redis keys `placed`, `hot-tag`, `uneven-masters` or `even-masters`
    /// - elsewhere the id of the verdict, or `not-computed` where nobody knows how a client hashes
    /// - `no-keys` where there is nothing to answer, and `needs-keys` where only numbers of records are known
    pub id: &'static str,
    /// `on` where all is well, `luck` where it only looks so, `off` where it is not, `random` where nothing can be said.
    pub tone: &'static str,
}

/// What a panel answers, by its id.
pub(crate) fn of(report: &Report, panel: Panel) -> Answer {
    if let Some(diagnosis) = report.observations() {
        return super::observed::answer(diagnosis, panel);
    }
    let has_typed_commands = !report.redis.command.standard && !report.redis.command.rows.is_empty();
    let id = match panel {
        Panel::Redis if has_typed_commands => Some(redis(report)),
        Panel::Change | Panel::Trace | Panel::Redis | Panel::Plan | Panel::Lag if report.keys.counted => {
            Some("needs-keys")
        }
        Panel::Load | Panel::Consumers | Panel::Change
            if report.keys.distinct == 0 && report.keys.no_key_weight == 0.0 =>
        {
            Some("no-keys")
        }
        Panel::Load if report.biased_sample().is_some() => Some("partial-sample"),
        Panel::Load => load(report),
        Panel::Consumers => consumers(report),
        Panel::Change => change(report),
        Panel::Plan | Panel::Lag => report.plan.as_ref().map(|plan| plan.answer(panel)),
        Panel::Producer => Some(producer(report)),
        Panel::Redis => Some(redis(report)),
        Panel::Alignment if report.is_single() => Some("one-topic"),

        Panel::Mapping | Panel::Alignment | Panel::Trace => None,
    };
    let id = id.unwrap_or_else(|| alignment(report));
    let tone = match id {
        "keep-count" | "create-topic" | "no-lag" | "lag-drains" | "aligned" | "written-alike" | "not-needed"
        | "even-load" | "drawn-load" | "pairs-together" | "even-members" | "members-share" | "keys-stay"
        | "one-slot" | "answered" | "placed" | "identified" | "even-masters" => "on",
        "aligned-by-luck" => "luck",
        "even-spread" | "no-model" | "not-computed" | "no-keys" | "needs-keys" | "nothing-seen" | "few-records"
        | "no-rule" | "one-topic" | "partial-sample" => "random",
        _ => "off",
    };
    Answer { id, tone }
}

fn alignment(report: &Report) -> &'static str {
    let Report { alignment, settings, verdict, .. } = report;
    match verdict.id {
        _ if report.is_single() && alignment.keys > 0 => "placed",
        _ if report.is_single() && alignment.undecided > 0 => "not-computed",
        _ if report.is_single() => "no-keys",
        // Nobody knows whether the hash differs.
        "hash-differs" if !is_computed(&settings.a.client) || !is_computed(&settings.b.client) => "not-computed",
        // Without keys nothing is to be judged.
        "aligned" if alignment.keys == 0 && alignment.undecided == 0 => "no-keys",
        id => id,
    }
}

fn load(report: &Report) -> Option<&'static str> {
    let load = &report.load;
    let hotter = match load.hotter {
        Some("b") => &load.b,
        Some(_) => &load.a,
        None if load.a.random_weight + load.b.random_weight > 0.0 => return Some("drawn-load"),
        None => return Some("no-keys"),
    };
    Some(match hotter.verdict? {
        "even" => "even-load",
        verdict => verdict,
    })
}

fn consumers(report: &Report) -> Option<&'static str> {
    let Report { consumers, settings, .. } = report;
    let (is_keyed, is_joined) = (settings.join == Join::Keyed.id(), settings.join != Join::None.id());
    match () {
        () if settings.assignor == SHARE_GROUP && !is_keyed => Some("members-share"),
        () if settings.assignor == SHARE_GROUP && consumers.keys > 0 => Some("pairs-shared"),
        () if !is_joined && consumers.idle > 0 => Some("idle-members"),
        () if !is_joined && consumers.max_over_mean.is_some_and(|ratio| ratio >= HOT) => Some("hot-member"),
        () if !is_joined => Some("even-members"),
        () if consumers.keys == 0 => None,
        () if consumers.keys_together < consumers.keys => Some("pairs-parted"),
        () if is_keyed && (consumers.split.is_some() || report.outlier_pair().is_some()) && consumers.members > 1 => {
            Some("topics-differ")
        }
        () if consumers.idle > 0 => Some("idle-members"),
        () => Some("pairs-together"),
    }
}

fn change(report: &Report) -> Option<&'static str> {
    let held = &report.change.as_ref()?.held;
    // Records that go anywhere have no order that another count could break.
    let is_undecided = held.alignment.keys == 0 && held.load.a.random_weight == 0.0;
    Some(match held.alignment.keys_apart {
        _ if is_undecided => "not-computed",
        0 => "keys-stay",
        _ => "keys-move",
    })
}

fn producer(report: &Report) -> &'static str {
    let evidence = &report.evidence;
    let Some(found) = evidence.a.as_ref().or(evidence.b.as_ref()) else { return "nothing-seen" };
    match found.writers().count() {
        0 if found.observed == 0 => "no-keys",
        0 if found.more_keys > 0 => "few-records",
        0 => "no-rule",
        1 if report.is_single() => "identified",
        1 if evidence.join.is_some_and(|join| join.keys > 0 && join.apart == 0) => "written-alike",
        1 if found.together == Some(found.observed) && evidence.join.is_none() => "written-alike",
        1 => "written-apart",
        _ => "several-writers",
    }
}

fn redis(report: &Report) -> &'static str {
    let redis = &report.redis;
    if !redis.command.standard && !redis.command.rows.is_empty() {
        return match refused(&redis.command) {
            None => "answered",
            Some(row) if row.reason == "cross-slot" => "crossslot",
            Some(_) => "refused",
        };
    }
    match () {
        () if redis.pairs == 0 => "no-keys",
        () if report.settings.literal_keys => literal_keys(redis),
        () if redis.together < redis.pairs => "crossslot",
        () if busiest_master(redis).is_some() => "uneven-masters",
        () => "one-slot",
    }
}

impl RedisReport {
    /// Whether this share of the load would make a master hot.
    pub(crate) fn is_hot(&self, share: Option<f64>) -> bool {
        share.is_some_and(|share| share * self.masters.len() as f64 >= HOT)
    }
}

/// With fewer keys per master, an uneven spread is mostly chance.
const KEYS_PER_MASTER: usize = 10;

fn literal_keys(redis: &RedisReport) -> &'static str {
    let masters = redis.masters.len();
    let is_hot = |share| redis.is_hot(share);
    let hot_master = |number| redis.masters.iter().any(|master| Some(master.master) == number && is_hot(master.share));
    // A tag is the cause if it alone is the excess that makes a master hot.
    let is_cause = |tag: &HotTag| {
        tag.keys > 1 && hot_master(tag.master) && is_hot(tag.share.map(|share| share + 1.0 / masters as f64))
    };
    let is_weighted = redis.masters.iter().any(|master| master.weight > f64::from(master.keys));
    match () {
        () if redis.pairs == 1 || (!is_weighted && (redis.pairs as usize) < KEYS_PER_MASTER * masters) => "placed",
        () if redis.hot_tags.first().is_some_and(is_cause) => "hot-tag",
        () if redis.masters.iter().any(|master| is_hot(master.share)) => "uneven-masters",
        () => "even-masters",
    }
}

/// The first command that does not run.
pub(crate) fn refused(command: &CommandReport) -> Option<&CommandRow> {
    command.rows.iter().find(|row| !matches!(row.reason, "runs" | "queued"))
}

/// A master has too much from so many times its fair share on: tags bring keys together, and some unevenness with them.
const UNEVEN: f64 = 2.0;

/// The busiest master with its share of the traffic, where that is far more than others have.
pub(crate) fn busiest_master(redis: &RedisReport) -> Option<(u16, f64)> {
    let shares = redis.masters.iter().filter_map(|master| Some((master.master, master.share?)));
    let busiest = shares.max_by(|one, other| one.1.total_cmp(&other.1))?;
    (busiest.1 * redis.masters.len() as f64 >= UNEVEN).then_some(busiest)
}

/// Whether it is computed here what a client does with keys: not so of people's own code, nor of what hangs on more than the key.
pub(crate) fn is_computed(client: &str) -> bool {
    let not_computed = Rule::IgnoresKey(Placement::NotComputed);
    resolve(client).is_none_or(|row| row.rule != Rule::NotComputed && row.rule != not_computed)
}
