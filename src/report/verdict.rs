//! The verdict: the first rule that decides, the lights that hold, and the lines that mend it.

use alloc::vec::Vec;
use serde::Serialize;

pub use super::fix::Fix;
use super::{
    AlignmentReport, ConsumersReport,
    conditions::{Conditions, is_needed, same_format, write_alike},
    fix::pair,
};
use crate::{
    cache::{Budget, Sliced},
    scenario::{Join, Scenario},
};

/// What it comes to.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// `not-needed`, `aligned-by-luck`, `key-differs`, `count-differs`, `bytes-differ`, `hash-differs`, `parted-consumers` or `aligned`.
    pub id: &'static str,
    /// One light a rule, in the order in which they are read.
    pub lights: Vec<Light>,
    /// The verified fixes, in a stable order. Show them by [`Fix::rank`].
    pub fixes: Vec<Fix>,
    /// Whether the two key formats write identical bytes for every given key.
    #[serde(skip)]
    pub same_bytes: bool,
}

/// A rule of co-partitioning, and whether both topics agree on it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Light {
    /// `key`, `count`, `partitioner` or `consumers`.
    pub id: &'static str,
    /// Whether both topics agree, or every key that lines up reaches one member; of a join by foreign key, whether topic B's client is as the Java client.
    pub on: bool,
    /// Whether the kind of join asks for it.
    pub needed: bool,
}

pub(super) fn report(
    scenario: &Scenario,
    alignment: &AlignmentReport,
    consumers: &ConsumersReport,
    budget: &Budget,
) -> Sliced<Verdict> {
    let Scenario { a, b, rows, .. } = scenario;
    let same_bytes = same_format(scenario, a, b) || write_alike(rows, &[a.written(), b.written()], budget)?;
    let lights = lights(scenario, consumers);
    let off = |light: &&Light| light.needed && !light.on;
    let all_line_up = alignment.keys > 0 && alignment.undecided == 0 && alignment.keys_apart == 0;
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
        Join::Keyed if all_line_up => "aligned-by-luck",
        _ if bytes && !scenario.keyed_alike() => "key-differs",
        Join::Keyed if count => "count-differs",
        _ if bytes => "bytes-differ",
        _ if hash => "hash-differs",
        _ => "not-needed",
    };
    // Where keys do not match, an assignor would help only those that match by chance; a share group has to go regardless.
    let needs_assignor = scenario.share_group || matches!(id, "parted-consumers" | "aligned-by-luck" | "not-needed");
    let fixes = pair::propose(scenario, consumers.keeper.filter(|_| needs_assignor));
    Ok(Verdict { id, lights, fixes, same_bytes })
}

fn lights(scenario: &Scenario, consumers: &ConsumersReport) -> Vec<Light> {
    let Conditions([columns, bytes, count, partitioner]) = Conditions::of(scenario);
    let one_consumer = consumers.lined_up_parted == 0 && !scenario.share_group;
    [("key", columns && bytes), ("count", count), ("partitioner", partitioner), ("consumers", one_consumer)]
        .map(|(id, on)| Light { id, on, needed: is_needed(id, scenario.join) })
        .into()
}
