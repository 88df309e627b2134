//! The states in Trace, compared with naive implementations that share no code with the library.

use copartition::{
    partitioner::ALL,
    report::{
        Report, TraceReport, report,
        trace::{HashState, HashStep},
    },
    say::{Voice, Words},
    scenario::{Lang, link},
};

/// A step, its number, the word that it reads, and the state after it.
type State = (HashStep, u32, u32, u32);

fn open(fields: &str) -> Report {
    let (scenario, issues) = link::read(&format!("v1:panel=trace&{fields}"), None);
    report(&scenario, issues)
}

fn trace(fields: &str) -> TraceReport {
    open(fields).trace.unwrap()
}

/// Follows Kafka's `Utils.murmur2` and `Utils.toPositive`.
fn murmur2(data: &[u8]) -> Vec<State> {
    const M: u32 = 0x5bd1_e995;
    let mut hash = 0x9747_b28c ^ data.len() as u32;
    let mut states = vec![(HashStep::Seed, 0, 0, hash)];
    for (number, bytes) in (1..).zip(data.chunks(4)) {
        let word: u32 = bytes.iter().enumerate().map(|(index, byte)| u32::from(*byte) << (8 * index)).sum();
        if bytes.len() == 4 {
            let mut mixed = word.wrapping_mul(M);
            mixed ^= mixed >> 24;
            hash = hash.wrapping_mul(M) ^ mixed.wrapping_mul(M);
            states.push((HashStep::Block, number, word, hash));
        } else {
            hash = (hash ^ word).wrapping_mul(M);
            states.push((HashStep::Tail, 0, word, hash));
        }
    }
    hash ^= hash >> 13;
    hash = hash.wrapping_mul(M);
    hash ^= hash >> 15;
    states.extend([(HashStep::Hash, 0, 0, hash), (HashStep::Sign, 0, 0, hash & 0x7fff_ffff)]);
    states
}

/// Polynomial division, one bit at a time.
fn crc16(data: &[u8]) -> Vec<State> {
    let (mut crc, mut states) = (0, vec![(HashStep::Seed, 0, 0, 0)]);
    for (number, &byte) in (1..).zip(data) {
        crc ^= u32::from(byte) << 8;
        for _ in 0..8 {
            crc = if crc < 0x8000 { crc << 1 } else { (crc << 1) ^ 0x1_1021 };
        }
        states.push((HashStep::Byte, number, byte.into(), crc));
    }
    states.extend([(HashStep::Hash, 0, 0, crc), (HashStep::Slot, 0, 0, crc % 16384)]);
    states
}

fn assert_states(actual: &[HashState], mut expected: Vec<State>, others: &[State]) {
    let last = expected.iter().map(|state| state.1).max().unwrap();
    expected.retain(|state| state.1 <= 16 || state.1 == last);
    let listed: Vec<_> = actual.iter().map(|state| (state.step, state.number, state.word, state.value)).collect();
    assert_eq!(listed, expected);
    for state in actual {
        let other = others.iter().find(|other| (other.0, other.1) == (state.step, state.number));
        let expected = other.map(|other| (other.3, (other.3 ^ state.value).count_ones()));
        assert_eq!(state.compared.as_ref().map(|other| (other.value, other.flipped)), expected);
    }
}

#[test]
fn every_state_is_that_of_a_naive_implementation() {
    let text = |length| -> String { "k-é7Z日q".chars().cycle().skip(length).take(length).collect() };
    for length in (1..60).chain([500]) {
        let (key, other) = (text(length), text(length * 7 % 61));
        let hashing = trace(&format!("yours={key}&trace.compare={other}")).a.hashing.unwrap();
        assert_states(&hashing.states, murmur2(key.as_bytes()), &murmur2(other.as_bytes()));
        let slot = trace(&format!("yours={key}&trace.compare={other}&trace.view=slot&tags=on")).slot.unwrap();
        assert_states(&slot.states, crc16(key.as_bytes()), &crc16(other.as_bytes()));
    }
}

#[test]
fn the_states_end_in_kafkas_vectors() {
    for (key, expected) in [("21", -973_932_308), ("foobar", -790_332_482)] {
        let states = trace(&format!("rows={key}")).a.hashing.unwrap().states;
        assert_eq!(states.iter().find(|state| state.step == HashStep::Hash).unwrap().value.cast_signed(), expected);
    }
}

#[test]
fn the_division_holds_for_every_client() {
    for client in ALL {
        for key in ["jakarta", "Jakarta", "21"] {
            let side = trace(&format!("rows={key}&a.client={}", client.id)).a;
            if let Some(quotient) = side.hashing.and_then(|hashing| hashing.quotient) {
                assert_eq!(Some(f64::from(6 * quotient + side.partition.unwrap())), side.dividend, "{}", client.id);
            }
        }
    }
}

#[test]
fn the_default_comparison_key_is_valid_and_has_other_bytes() {
    for (fields, expected) in [("rows=jakarta", "Jakarta"), ("rows=21&a.format=long", "20"), ("rows=é", "è")] {
        assert_eq!(trace(fields).a.hashing.unwrap().compared.unwrap().key, expected);
    }
}

#[test]
fn the_slot_is_that_of_the_redis_panel() {
    for fields in [
        "rows=BBCA",
        "rows=BBCA&tags=on",
        "rows=BBCA&a.salt=4",
        "origin=own&rows=a%7Bb%7Dc",
        "origin=own&rows=%7B%7D%7Ba%7D",
    ] {
        let expected = open(&format!("{fields}&panel=redis")).redis.rows[0].keys[0].slot;
        assert_eq!(trace(&format!("{fields}&trace.view=slot")).slot.unwrap().traced.slot, expected, "{fields}");
    }
}

#[test]
fn other_panels_have_no_states() {
    let trace = trace("panel=mapping");
    assert!(trace.view.is_none() && trace.a.hashing.is_none());
}

#[test]
fn the_headline_is_a_whole_sentence_even_without_rows() {
    for (fields, expected) in [
        ("topics=1&a=3&rows=&yours=jakarta", "jakarta goes to partition 1 of 3."),
        ("origin=own&topics=1&a=3&rows=jakarta", "jakarta goes to partition 1 of 3."),
        ("trace.view=slot&tags=on", "market:{BBCA} goes to slot 12355."),
    ] {
        let report = open(fields);
        assert_eq!(report.answer.id, "placed");
        assert_eq!(Voice::new(&report, &Words::of(Lang::En)).sentence().lead.plain(), expected);
    }
}
