//! Traces one key from its bytes to its partition in both topics, and lists its partition under every partitioner.

use alloc::{boxed::Box, string::String, vec::Vec};
use serde::Serialize;

use super::{
    Placements, Report, Route,
    consumers::{Owners, owner},
    kind::{Divergence, PlacementKind},
    label,
    placed::fixed_partition,
    yours::YourKey,
};
use crate::{
    hash::{Digest, HashFn, hex},
    partitioner::{ALL, Partitioner, Rule, Trace},
    scenario::{Panel, Scenario, Topic, trace::TraceView},
};

mod hashing;
mod slot;
mod state;

pub use hashing::{ComparedKey, HashTrace};
pub use slot::{SlotKey, SlotTrace};
pub use state::{ComparedState, HashState, HashStep, KeyExcerpt};

/// The computation of one key's partition, step by step, in topics A and B. It is [`Report::trace`](super::Report::trace).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TraceReport {
    /// The traced key's zero-based index in [`Scenario::rows`].
    ///
    /// It is the key that [`View::pin`](crate::scenario::View::pin) selects, or else the one with the most traffic. While Trace is open,
    /// [`Scenario::yours`] comes first, and has the id `u32::MAX`.
    pub id: u32,
    /// The traced key, [escaped for display](label()).
    pub key: String,
    /// The same record's key in topic B, escaped for display; `None` unless the topics have different key columns or salts.
    pub key_b: Option<String>,
    /// The steps from the key to its partition in topic A.
    pub a: TraceSide,
    /// The steps from the key to its partition in topic B.
    pub b: TraceSide,
    /// The first step at which topics A and B differ; `None` if there is none. The steps are, in order:
    ///
    /// - `bytes`: the serialized key
    /// - `hash`: the hash function, or whether the key is hashed at all
    /// - `sign`: the hash after sign handling
    /// - `divisor`: the partition count or the hash ranges
    /// - `member`: the consumer that reads the partition
    #[doc(alias = "diverges")]
    pub parts_at: Option<Divergence>,
    /// The key's partitions under every partitioner, in the order of [`ALL`]; empty if a key format rejects the key.
    pub clients: Vec<ClientRow>,
    /// What Trace shows; `None` while another panel is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub view: Option<TraceView>,
    /// The steps to the Redis slot; `None` unless Trace shows them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<Box<SlotTrace>>,
}

impl TraceReport {
    pub(crate) const fn is_yours(&self) -> bool {
        self.id == YourKey::ID
    }
}

/// The steps from a key to its partition in one topic. A step that does not apply, such as the hash of an unhashed key, is empty or
/// `None`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TraceSide {
    /// The first [`MAX_BYTES`] bytes of the serialized key, in hex; `None` if the key format rejects the key.
    pub bytes: Option<String>,
    /// The full length of the serialized key, in bytes; 0 if the key format rejects the key.
    pub length: u32,
    /// The hash of the serialized key, in hex; empty if the key is not hashed.
    pub hex: String,
    /// The hash as an unsigned integer, if it has 32 bits.
    pub unsigned: Option<u32>,
    /// The hash as a signed integer, if it has 32 bits.
    pub signed: Option<i32>,
    /// The integer that is divided: the hash after sign handling, such as masking the sign bit.
    ///
    /// `None` if the key is not hashed, or if the whole of a hash wider than 32 bits is divided.
    pub dividend: Option<f64>,
    /// The integer that the hash is divided by: the partition count, or the number of key groups in Flink.
    ///
    /// `None` if the key is not hashed, or the partitioner uses hash ranges.
    pub divisor: Option<f64>,
    /// The remainder of the division, before a negative one is mapped to a partition. For hash ranges, the index of the range.
    ///
    /// `None` if the key is not hashed, or shards have unequal hash ranges.
    pub remainder: Option<i32>,
    /// The key's partition, from 0; `None` if the key does not determine one, and `way` then says why.
    pub partition: Option<u32>,
    /// How the client chooses the partition: `at` for a fixed one. See [`KeyRow::way_a`](super::KeyRow::way_a) for the other values.
    #[doc(alias = "placement")]
    pub way: PlacementKind,
    /// The number of the consumer that reads the partition, from 0; `None` without a fixed partition or a known consumer.
    #[doc(alias = "consumer")]
    pub member: Option<u32>,
    /// The states of the hash; `None` if the key is not hashed, or unless Trace shows its partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hashing: Option<Box<HashTrace>>,
}

impl TraceSide {
    pub(crate) fn route(&self) -> Route {
        Route::new(self.partition, self.way)
    }
}

/// The partitions to which one client's partitioner would send the key of a [`TraceReport`], in topics A and B.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ClientRow {
    /// The partitioner's id in the [catalog](crate::partitioner::catalog), such as `java`.
    #[doc(alias = "partitioner")]
    pub row: &'static str,
    /// The partition with topic A's key format and partition count; `None` if it is not fixed.
    pub a: Option<u32>,
    /// The partition with topic B's key format and partition count; `None` if it is not fixed.
    pub b: Option<u32>,
    /// How it chooses the partition in topic A: `at` for a fixed one. See [`KeyRow::way_a`](super::KeyRow::way_a) for the other values.
    #[doc(alias = "placement")]
    pub way: PlacementKind,
}

/// The maximum number of key bytes in [`TraceSide::bytes`].
pub const MAX_BYTES: usize = 64;

/// The id, and the text in each topic, of the reader's key, or else the selected one, the heaviest that both formats accept, or the first.
fn traced_key<'a>(scenario: &'a Scenario, placements: &'a Placements) -> Option<(u32, [&'a [u8]; 2])> {
    if let Some(key) = scenario.yours.as_deref().filter(|_| scenario.view.panel == Panel::Trace) {
        return Some((YourKey::ID, [key; 2]));
    }
    let heaviest_accepted = || placements.accepted().next();
    let key = placements.pinned().or_else(heaviest_accepted).or_else(|| placements.first_in_input())?;
    Some((key.id, [key.key, key.key_b]))
}

/// Adds the intermediate states, which only the Trace panel shows.
pub(super) fn add_states(scenario: &Scenario, placements: &Placements, report: &mut Report) {
    let (Some(trace), Some((_, [key, key_b]))) = (&mut report.trace, traced_key(scenario, placements)) else { return };
    trace.view = Some(scenario.trace.view);
    if scenario.trace.view == TraceView::Slot {
        trace.slot = Some(Box::new(slot::report(scenario, placements, key, &report.redis)));
    } else {
        let compare = scenario.trace.compare.as_deref();
        trace.a.hashing = hashing::report(&scenario.a, key, compare).map(Box::new);
        trace.b.hashing = hashing::report(&scenario.b, key_b, compare).map(Box::new);
    }
}

#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
impl TraceReport {
    /// Removes the second key from every step.
    pub(crate) fn remove_comparison(&mut self) {
        let mut states = Vec::new();
        for hashing in self.a.hashing.iter_mut().chain(&mut self.b.hashing) {
            hashing.compared = None;
            states.extend(&mut hashing.states);
        }
        if let Some(slot) = &mut self.slot {
            slot.compared = None;
            states.extend(&mut slot.states);
        }
        for state in states {
            state.compared = None;
        }
    }
}

/// Traces one key in both topics. `None` without keys.
pub(super) fn report(
    scenario: &Scenario,
    placements: &Placements,
    [owners_a, owners_b]: &Owners,
) -> Option<TraceReport> {
    let (id, [key, key_b]) = traced_key(scenario, placements)?;
    // The serialized key, or `None` if the topic's key format rejects it.
    let bytes_a = scenario.a.serializer().bytes(key).ok();
    let bytes_b = scenario.b.serializer().bytes(key_b).ok();
    let a = trace_in_topic(&scenario.a, bytes_a.as_deref(), owners_a);
    let b = trace_in_topic(&scenario.b, bytes_b.as_deref(), owners_b);
    let topics_have_different_keys = scenario.rows.has_key_per_topic() && id != YourKey::ID;
    let divergence =
        if bytes_a == bytes_b { divergence_after_bytes(scenario, &a, &b) } else { Some(Divergence::Bytes) };
    Some(TraceReport {
        id,
        view: None,
        slot: None,
        key: label(key),
        key_b: topics_have_different_keys.then(|| label(key_b)),
        parts_at: divergence,
        clients: match (bytes_a, bytes_b) {
            (Some(bytes_a), Some(bytes_b)) => client_rows(scenario, &bytes_a, &bytes_b),
            _ => Vec::new(),
        },
        a,
        b,
    })
}

/// The first step at which the traces of equal key bytes differ.
fn divergence_after_bytes(scenario: &Scenario, a: &TraceSide, b: &TraceSide) -> Option<Divergence> {
    // The settings are compared, not the divisors: Flink, for example, divides by its number of key groups, which can be equal in two
    // topics with different partition counts.
    let divisors_differ =
        scenario.a.partitions != scenario.b.partitions || !scenario.a.has_same_hash_ranges(&scenario.b);
    let is_hashed = !a.hex.is_empty();
    let has_two_topics = !scenario.single;
    // For example, one client hashes the key and the other uses round-robin.
    let placement_kinds_differ = a.way != b.way;
    if hash_function(&scenario.a) != hash_function(&scenario.b) || placement_kinds_differ {
        Some(Divergence::Hash)
    } else if a.dividend != b.dividend {
        Some(Divergence::Sign)
    } else if is_hashed && divisors_differ {
        Some(Divergence::Divisor)
    } else if has_two_topics && a.member != b.member {
        Some(Divergence::Consumer)
    } else {
        None
    }
}

/// The partitions of a serialized key under every partitioner in the catalog.
fn client_rows(scenario: &Scenario, bytes_a: &[u8], bytes_b: &[u8]) -> Vec<ClientRow> {
    let row = |partitioner: &Partitioner| {
        // `shards.place` applies the topic's Kinesis hash ranges if it has any, and is otherwise `partitioner.place`.
        let place = |topic: &Topic, bytes| topic.shards.place(partitioner, Some(bytes), topic.partitions);
        let (a, b) = (place(&scenario.a, bytes_a), place(&scenario.b, bytes_b));
        ClientRow { row: partitioner.id, a: fixed_partition(a), b: fixed_partition(b), way: a.into() }
    };
    ALL.iter().map(row).collect()
}

fn hash_function(topic: &Topic) -> Option<HashFn> {
    match topic.partitioner().rule {
        Rule::Hash(hash, _) => Some(hash),
        _ => None,
    }
}

/// The trace in one topic. `bytes` is `None` if its key format rejects the key, and `owners` has each partition's consumer.
fn trace_in_topic(topic: &Topic, bytes: Option<&[u8]>, owners: &[Option<u32>]) -> TraceSide {
    let mut side = unplaced(bytes);
    if bytes.is_some() {
        fill_steps(&mut side, topic, bytes);
        side.member = owner(owners, side.partition);
    }
    side
}

/// The trace of a key that is not yet serialized, or of a null key.
#[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
pub(super) fn of_key(topic: &Topic, key: Option<&[u8]>) -> TraceSide {
    if let Some(key) = key {
        return trace_in_topic(topic, topic.serializer().bytes(key).ok().as_deref(), &[]);
    }
    let mut side = unplaced(None);
    fill_steps(&mut side, topic, None);
    side
}

fn unplaced(bytes: Option<&[u8]>) -> TraceSide {
    TraceSide {
        bytes: bytes.map(|bytes| hex(bytes.get(..MAX_BYTES).unwrap_or(bytes))),
        length: bytes.unwrap_or_default().len() as u32,
        hex: String::new(),
        unsigned: None,
        signed: None,
        dividend: None,
        divisor: None,
        remainder: None,
        partition: None,
        way: PlacementKind::Skipped,
        member: None,
        hashing: None,
    }
}

/// Fills in the steps from a serialized key, or a null key, to its partition.
fn fill_steps(side: &mut TraceSide, topic: &Topic, key: Option<&[u8]>) {
    match topic.partitioner().trace(key, topic.partitions) {
        Ok(trace) => fill_hashing_steps(side, topic, &trace),
        // The client does not hash this key.
        Err(placement) => {
            side.way = placement.into();
            side.partition = fixed_partition(placement);
        }
    }
}

/// Fills in the steps from the hash to the partition, for a key that the topic's client hashes.
fn fill_hashing_steps(side: &mut TraceSide, topic: &Topic, trace: &Trace) {
    // `Trace::signed` is the hash after sign handling, whereas `TraceSide::signed` is the raw hash read as an `i32`.
    let &Trace { digest, signed: dividend, divisor, remainder, partition, .. } = trace;
    side.way = PlacementKind::Fixed;
    side.hex = digest.hex();
    if let Digest::Bits32(bits) = digest {
        side.unsigned = Some(bits);
        side.signed = Some(bits.cast_signed());
    }
    side.dividend = dividend.map(|number| number as f64);
    // A divisor of more than 32 bits is the width of a hash range, which is not shown.
    side.divisor = u32::try_from(divisor).ok().map(f64::from);
    // `ranges` is empty unless the topic is a Kinesis stream whose shards have unequal ranges.
    let has_unequal_hash_ranges = topic.ranges(topic.partitions).next().is_some();
    if has_unequal_hash_ranges {
        // `trace` assumes equal ranges, so look up the Kinesis shard instead. There is no remainder.
        side.partition = Some(topic.shards.reduce(topic.partitioner(), digest, topic.partitions));
    } else {
        side.remainder = Some(remainder as i32);
        side.partition = Some(partition);
    }
}
