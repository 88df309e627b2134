//! The table of the states of murmur2 or CRC16, beside those of the comparison key.

use alloc::{format, string::ToString};

use super::table::{code, spaced_bytes};
use crate::{
    hash::hex,
    report::trace::{HashState, HashStep},
    say::{
        Text, Voice,
        table::{Cell, Row, Table, TableBuilder},
        words::NOTHING,
    },
    scenario::trace::TraceView,
};

/// A hash with intermediate states.
#[derive(Default)]
pub(super) struct Unfolded<'a> {
    hash: &'static str,
    hex_digits: usize,
    /// Whether the finished hash is written as a signed integer, as in Kafka's test vectors.
    is_signed: bool,
    key: &'a str,
    compared: Option<&'a str>,
    states: &'a [HashState],
}

/// The slot's CRC16, or the hash of the first topic that uses murmur2.
pub(super) fn unfolded<'a>(voice: &Voice<'a>) -> Option<Unfolded<'a>> {
    let trace = voice.report.trace.as_ref().filter(|trace| trace.view != Some(TraceView::Route))?;
    if let Some(slot) = &trace.slot {
        let compared = slot.compared.as_ref().map(|other| &*other.key);
        return Some(Unfolded {
            hash: "CRC16",
            hex_digits: 4,
            is_signed: false,
            key: &slot.traced.key,
            compared,
            states: &slot.states,
        });
    }
    let sides = [(&trace.a, &trace.key), (&trace.b, trace.key_b.as_ref().unwrap_or(&trace.key))];
    sides.into_iter().find_map(|(side, key)| {
        let hashing = side.hashing.as_ref()?;
        let (states, compared) = (&hashing.states, hashing.compared.as_ref().map(|other| &*other.key));
        (states.first()?.step == HashStep::Seed).then_some(Unfolded {
            hash: "murmur2",
            hex_digits: 8,
            is_signed: true,
            key,
            compared,
            states,
        })
    })
}

/// Without such a hash, the table has no rows and no caption.
pub(super) fn table(table: &TableBuilder) -> Table {
    let voice = table.voice;
    let Unfolded { hash, hex_digits, is_signed, key, compared, states } = unfolded(voice).unwrap_or_default();
    let columns = [
        table.text_column("step", "table.step"),
        table.text_column("bytes", "step.bytes"),
        table.number_column("state", "trace.column.state"),
        table.number_column("compared", "trace.column.compared"),
        table.number_column("flipped", "trace.column.flipped"),
    ];
    let rows = states.iter().map(|state| {
        let value = |value: u32| {
            code(match state.step {
                HashStep::Hash if is_signed => i32::from_ne_bytes(value.to_ne_bytes()).to_string(),
                HashStep::Sign | HashStep::Slot => value.to_string(),
                _ => format!("0x{value:0hex_digits$x}"),
            })
        };
        let cells = [
            Some(Cell::from(voice.message_with(name(state.step), &values![n = state.number]))),
            (!state.bytes.is_empty()).then(|| code(spaced_bytes(&hex(&state.bytes), state.bytes.len() as u32))),
            Some(value(state.value)),
            state.compared.as_ref().map(|other| value(other.value)),
            state.compared.as_ref().map(|other| table.count(other.flipped)),
        ];
        Row::new(cells.map(|cell| cell.unwrap_or_else(|| NOTHING.into())))
    });
    let caption = if compared.is_some() { "trace.states.compared" } else { "trace.states" };
    let mut built = table.build(caption, columns, rows);
    let values = values![hash = hash, key = voice.short_key(Some(key)), other = voice.short_key(compared)];
    built.caption = if states.is_empty() { Text::default() } else { voice.message_with(caption, &values) };
    built
}

const fn name(step: HashStep) -> &'static str {
    match step {
        HashStep::Seed => "trace.seed",
        HashStep::Block => "trace.block",
        HashStep::Tail => "trace.tail",
        HashStep::Byte => "trace.byte",
        HashStep::Hash => "trace.hash",
        HashStep::Sign => "trace.sign",
        HashStep::Slot => "trace.slot",
    }
}
