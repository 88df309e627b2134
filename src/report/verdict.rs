//! The verdict: the first rule that decides, the lights that hold, and the lines that mend it.

use alloc::vec::Vec;
use serde::Serialize;

pub use super::fix::Fix;
use super::{AlignmentReport, ConsumersReport, fix::pair, kept::Kept};
use crate::{
    key::Format,
    partitioner::JAVA,
    scenario::{Join, Scenario, Table, Topic, Written},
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

pub(super) fn report(scenario: &Scenario, alignment: &AlignmentReport, consumers: &ConsumersReport) -> Verdict {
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
    Verdict { id, lights, fixes, same_bytes: same_bytes(scenario) }
}

fn lights(scenario: &Scenario, consumers: &ConsumersReport) -> Vec<Light> {
    let Conditions([columns, bytes, count, partitioner]) = Conditions::of(scenario);
    let one_consumer = consumers.lined_up_parted == 0 && !scenario.share_group;
    [("key", columns && bytes), ("count", count), ("partitioner", partitioner), ("consumers", one_consumer)]
        .map(|(id, on)| Light { id, on, needed: is_needed(id, scenario.join) })
        .into()
}

fn is_needed(check: &str, join: Join) -> bool {
    match join {
        Join::Keyed => true,
        // A lookup needs the bytes of the table's key, wherever that is stored.
        Join::Global => check == "key",
        Join::ForeignKey => check == "partitioner",
        Join::None => false,
    }
}

/// Whether the topics agree in key columns, key bytes, partition count and partitioner.
pub(super) struct Conditions([bool; 4]);

impl Conditions {
    pub(super) fn of(scenario: &Scenario) -> Self {
        let (a, b) = (&scenario.a, &scenario.b);
        let like = if scenario.join == Join::ForeignKey { &JAVA } else { a.partitioner() };
        // Kinesis streams with equal shard counts can still have different hash ranges.
        let other_ranges = b.partitioner().agrees(a.partitioner()) && a.partitions == b.partitions && !a.divides_as(b);
        Self([
            scenario.keyed_alike(),
            same_format(scenario, a, b),
            a.partitions == b.partitions,
            b.partitioner().agrees(like) && !other_ranges,
        ])
    }

    /// For each condition that the join needs and that does not hold, the id of its check.
    pub(super) fn failing(&self, join: Join) -> [Option<&'static str>; 4] {
        let checks = ["key", "key", "count", "partitioner"];
        core::array::from_fn(|index| Some(checks[index]).filter(|check| !self.0[index] && is_needed(check, join)))
    }
}

/// Whether two topics serialize keys alike.
pub(super) fn same_format(scenario: &Scenario, a: &Topic, b: &Topic) -> bool {
    let (rows, formats) = (&scenario.rows, [a.written(), b.written()]);
    // Java's UUID serializer writes the lower-case text. Other formats that agree on the given keys differ on other valid ones.
    let is_uuid_text = matches!((a.format, b.format), (Format::Uuid, Format::Text) | (Format::Text, Format::Uuid));
    formats[0] == formats[1]
        || is_uuid_text && *Kept::with(rows).lower_case_uuids.get_or_init(|| write_alike(rows, &formats))
}

/// See [`Verdict::same_bytes`].
fn same_bytes(scenario: &Scenario) -> bool {
    let (cache, formats) = (&Kept::with(&scenario.rows).same_bytes, [scenario.a.written(), scenario.b.written()]);
    let scan = || cache.keep((formats.clone(), write_alike(&scenario.rows, &formats)));
    same_format(scenario, &scenario.a, &scenario.b) || cache.get(&|(known, _)| *known == formats).unwrap_or_else(scan).1
}

/// Whether two formats write identical bytes for all keys. The scan stops at the first difference.
fn write_alike(rows: &Table, [a, b]: &[Written; 2]) -> bool {
    let mut keys = rows.rows().filter_map(|(key, _)| key).peekable();
    let is_same = |key| matches!((a.bytes(key), b.bytes(key)), (Ok(a), Ok(b)) if a == b);
    rows.columns().len() == 1 && keys.peek().is_some() && keys.all(is_same)
}
