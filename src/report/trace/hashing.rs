//! The states of the hash that a topic's partitioner computes.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    TraceSide,
    state::{self, HashState, HashStep, KeyExcerpt},
    trace_in_topic,
};
use crate::{
    hash::{
        Digest, HashFn,
        murmur2::{self, Stage},
    },
    partitioner::{Reduction, Rule, Trace},
    report::label,
    scenario::Topic,
};

/// How one topic's partitioner hashes the traced key. It is [`TraceSide::hashing`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct HashTrace {
    /// The bytes that are hashed. A few clients hash only a part of the serialized key.
    pub input: KeyExcerpt,
    /// The states in order. Only Java's murmur2 has any before [`HashStep::Hash`], and a hash wider than 32 bits has none.
    pub states: Vec<HashState>,
    /// The `q` in `dividend = partition count × q + partition`; `None` if the partition is not that remainder.
    pub quotient: Option<u32>,
    /// The [comparison key](crate::scenario::trace::TraceOptions::compare); `None` if it is not hashed.
    pub compared: Option<ComparedKey>,
}

/// The key that a [`HashTrace`] compares the traced key with.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ComparedKey {
    /// The key, [escaped for display](label()).
    pub key: String,
    /// The number of hashed bits that differ between the keys; `None` if their lengths differ.
    pub flipped: Option<u32>,
    /// Its steps to a partition, without a consumer.
    pub side: TraceSide,
}

/// murmur2's block size, in bytes.
const BLOCK: usize = 4;

/// `None` if the topic's key format rejects the key, or its partitioner does not hash it.
pub(super) fn report(topic: &Topic, key: &[u8], compare: Option<&[u8]>) -> Option<HashTrace> {
    let partitioner = topic.partitioner();
    let Rule::Hash(hash, reduction) = partitioner.rule else { return None };
    let bytes = topic.serializer().bytes(key).ok()?;
    let trace = partitioner.trace(Some(&bytes), topic.partitions).ok()?;
    let input = trace.hashed.unwrap_or_default();
    let states_of = |trace: &Trace| states(trace, hash, reduction, input.len() / BLOCK);
    let mut states = states_of(&trace);

    let has_other_bytes = |other: &Vec<u8>| topic.serializer().bytes(other).is_ok_and(|other| other != bytes);
    let other_key = compare.map(Vec::from).or_else(|| state::neighbours(key).find(has_other_bytes));
    let compared = other_key.and_then(|key| {
        let bytes = topic.serializer().bytes(&key).ok()?;
        let other = partitioner.trace(Some(&bytes), topic.partitions).ok()?;
        state::compare(&mut states, &states_of(&other));
        let flipped = differing_bits(input, other.hashed.unwrap_or_default());
        Some(ComparedKey { key: label(&key), flipped, side: trace_in_topic(topic, Some(&bytes), &[]) })
    });
    let dividend =
        trace.signed.filter(|_| reduction != Reduction::KeyGroup).and_then(|number| u32::try_from(number).ok());
    let quotient = dividend.map(|dividend| dividend / topic.partitions.get());
    Some(HashTrace { input: KeyExcerpt::start_of(input), states, quotient, compared })
}

fn differing_bits(one: &[u8], other: &[u8]) -> Option<u32> {
    (one.len() == other.len()).then(|| one.iter().zip(other).map(|(a, b)| (a ^ b).count_ones()).sum())
}

fn states(trace: &Trace, hash: HashFn, reduction: Reduction, last_block: usize) -> Vec<HashState> {
    let Digest::Bits32(digest) = trace.digest else { return Vec::new() };
    let mut states = match trace.hashed {
        Some(input) if hash == HashFn::Murmur2 => murmur2_states(input, last_block),
        _ => Vec::new(),
    };
    states.push(HashState::new(HashStep::Hash, digest));
    let removes_sign = matches!(
        reduction,
        Reduction::Mask
            | Reduction::MaskOneForZero
            | Reduction::AbsThenRemainder
            | Reduction::AbsOrZero
            | Reduction::KeyGroup
    );
    let dividend = trace.signed.filter(|_| removes_sign).and_then(|number| u32::try_from(number).ok());
    states.extend(dividend.map(|value| HashState::new(HashStep::Sign, value)));
    states
}

/// The states before the final mix.
fn murmur2_states(input: &[u8], last_block: usize) -> Vec<HashState> {
    let (mut states, mut blocks) = (Vec::new(), 0);
    murmur2::observed(input, |stage, word, value| {
        let (step, number, length) = match stage {
            Stage::Seed => (HashStep::Seed, 0, 0),
            Stage::Block => {
                blocks += 1;
                (HashStep::Block, blocks, BLOCK)
            }
            Stage::Tail => (HashStep::Tail, 0, input.len() % BLOCK),
        };
        if state::is_listed(number, last_block) {
            let bytes = word.to_le_bytes()[..length].into();
            states.push(HashState { number: number as u32, bytes, word, ..HashState::new(step, value) });
        }
    });
    states
}
