//! The co-partitioning verdict, its checks and its fixes.

use alloc::vec::Vec;
use serde::Serialize;

pub use super::fix::Fix;
use super::{
    ConsumersReport,
    conditions::{Conditions, is_needed, same_format, write_alike},
    fix::pair,
};
use crate::{
    cache::{Budget, Sliced},
    scenario::{Assumed, Join, Scenario},
};

/// Whether the topics are co-partitioned, and the first condition that fails. With one topic, the result is `not-needed`.
#[doc(alias = "co-partitioned")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// The result:
    ///
    /// - `aligned`: the topics are co-partitioned, and matching partitions share a consumer
    /// - `parted-consumers`: they are co-partitioned, but matching partitions are on different consumers
    /// - `aligned-by-luck`: they are not co-partitioned, although every given key matches
    /// - `key-differs`: the key columns or salts differ
    /// - `count-differs`: the partition counts differ
    /// - `bytes-differ`: the key formats differ
    /// - `hash-differs`: the partitioners differ
    /// - `topics-differ`: topics A and B are co-partitioned, but another topic is not
    /// - `not-needed`: the [kind of join](Join) does not need co-partitioning, and its own conditions hold
    pub id: &'static str,
    /// The checks, in the order `key`, `count`, `partitioner`, `consumers`.
    #[doc(alias = "checks")]
    pub lights: Vec<Light>,
    /// The verified fixes, in a stable order. Show them by [`Fix::rank`].
    pub fixes: Vec<Fix>,
    /// Whether the two key formats write identical bytes for every given key.
    #[serde(skip)]
    pub same_bytes: bool,
}

/// One check of co-partitioning, and whether it passes.
#[doc(alias = "check", alias = "condition")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Light {
    /// The check:
    ///
    /// - `key`: the key columns, salts and key formats are the same
    /// - `count`: the partition counts are equal
    /// - `partitioner`: the partitioners agree; for a foreign-key join, topic B's agrees with Java's default
    /// - `consumers`: one consumer reads each matching key in both topics, which a share group never ensures
    pub id: &'static str,
    /// Whether the check passes.
    #[doc(alias = "passed")]
    pub on: bool,
    /// Whether the kind of join requires this check. `consumers` is not required while an own scenario has no group size.
    pub needed: bool,
}

/// `all_match` is whether every key has the same partition in both topics. `consumers` is `None` if the assignment is unknown.
pub(super) fn report(
    scenario: &Scenario,
    all_match: bool,
    consumers: Option<&ConsumersReport>,
    budget: &Budget,
) -> Sliced<Verdict> {
    let Scenario { a, b, rows, .. } = scenario;
    let same_bytes = same_format(scenario, a, b) || write_alike(rows, &[a.written(), b.written()], budget)?;
    let lights = lights(scenario, consumers);
    let off = |light: &&Light| light.needed && !light.on;
    let differs = |id| lights.iter().filter(off).any(|light| light.id == id);
    let [count, bytes, hash, parted] = ["count", "key", "partitioner", "consumers"].map(differs);
    let id = match scenario.join {
        Join::Keyed if !(count || bytes || hash) => {
            if parted {
                "parted-consumers"
            } else {
                "aligned"
            }
        }
        Join::Keyed if all_match => "aligned-by-luck",
        _ if bytes && !scenario.keyed_alike() => "key-differs",
        Join::Keyed if count => "count-differs",
        _ if bytes => "bytes-differ",
        _ if hash => "hash-differs",
        _ => "not-needed",
    };
    // Where keys do not match, an assignor would help only those that match by chance; a share group has to go regardless.
    let needs_assignor = scenario.share_group || matches!(id, "parted-consumers" | "aligned-by-luck" | "not-needed");
    let keeper = consumers.and_then(|consumers| consumers.keeper);
    let fixes = pair::propose(scenario, keeper.filter(|_| needs_assignor && has_group(scenario)));
    Ok(Verdict { id, lights, fixes, same_bytes })
}

/// Whether enough is known about the group to check it. A share group fails at any size.
fn has_group(scenario: &Scenario) -> bool {
    scenario.share_group || !scenario.lacks(Assumed::Consumers)
}

fn lights(scenario: &Scenario, consumers: Option<&ConsumersReport>) -> Vec<Light> {
    let Conditions([columns, bytes, count, partitioner]) = Conditions::of(scenario);
    let one_consumer = consumers.is_none_or(|consumers| consumers.lined_up_parted == 0) && !scenario.share_group;
    let checks_group = scenario.share_group || (consumers.is_some() && has_group(scenario));
    [("key", columns && bytes), ("count", count), ("partitioner", partitioner), ("consumers", one_consumer)]
        .map(|(id, on)| Light { id, on, needed: is_needed(id, scenario.join) && (id != "consumers" || checks_group) })
        .into()
}
