//! The table of Trace: one row per step from the key to its consumer, and one column per topic.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::is_hashed;
use crate::{
    report::{Pick, TopicSettings, TraceSide, kind::Divergence},
    say::{
        Piece, Text, names,
        table::{Cell, Highlight, Row, Table, TableBuilder},
        words::NOTHING,
    },
    scenario,
    scenario::Setting,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    /// The key as the user entered it.
    Text,
    Format,
    Bytes,
    Length,
    HashName,
    /// The hash in hexadecimal. The next two steps show it as a 32-bit integer.
    Hex,
    Unsigned,
    Signed,
    /// The hash after sign handling, such as masking the sign bit.
    Dividend,
    /// The partition count, or what else the partitioner divides by.
    Divisor,
    Remainder,
    Partition,
    Consumer,
}

/// The steps in order, each with the message of its name.
const STEPS: [(Step, &str); 13] = [
    (Step::Text, "step.text"),
    (Step::Format, "step.format"),
    (Step::Bytes, "step.bytes"),
    (Step::Length, "step.length"),
    (Step::HashName, "step.hashName"),
    (Step::Hex, "step.hex"),
    (Step::Unsigned, "step.unsigned"),
    (Step::Signed, "step.signed"),
    (Step::Dividend, "step.dividend"),
    (Step::Divisor, "step.divisor"),
    (Step::Remainder, "step.remainder"),
    (Step::Partition, "step.partition"),
    (Step::Consumer, "step.member"),
];

/// The steps of the traced key, with the first difference highlighted. Without a key, the table has no rows and no caption.
pub(super) fn steps(table: &TableBuilder) -> Table {
    let has_group = !table.voice.report.is_unset(Setting::Consumers);
    selected_steps(table, |step| has_group || step != Step::Consumer)
}

/// The main steps, for a small figure.
pub(super) fn route(table: &TableBuilder) -> Table {
    selected_steps(table, |step| {
        matches!(step, Step::Text | Step::Bytes | Step::HashName | Step::Dividend | Step::Divisor | Step::Partition)
    })
}

fn selected_steps(table: &TableBuilder, is_shown: impl Fn(Step) -> bool) -> Table {
    let report = table.voice.report;
    let [a, b] = table.topic_columns();
    let columns = [table.text_column("step", "table.step"), a, b];
    let Some(trace) = &report.trace else {
        let mut empty = table.build("table.trace", columns, []);
        empty.caption = Text::default();
        return empty;
    };
    let shown_steps = STEPS.into_iter().filter(|(step, _)| is_shown(*step));
    let first_difference = trace.parts_at.and_then(highlighted_step);
    // The report has a key for topic B only if it differs from that of topic A.
    let key_b = trace.key_b.as_ref().unwrap_or(&trace.key);
    let rows = shown_steps.map(|(step, name)| {
        let a = cell(table, step, &trace.key, &report.settings.a, &trace.a);
        let b = cell(table, step, key_b, &report.settings.b, &trace.b);
        // Selecting the row of the key's text selects that key.
        let pick = if step == Step::Text && !trace.is_yours() { Some(Pick::Key { id: trace.id }) } else { None };
        Row::new([table.label(name), a, b])
            .describing(pick)
            .highlight_if(first_difference == Some(step), Highlight::Diverges)
    });
    let mut steps = table.build("table.trace", columns, rows);
    // `build` cannot fill in a caption's placeholders.
    steps.caption = table.voice.message_with("table.trace", &values![key = table.voice.short_key(Some(&trace.key))]);
    steps
}

/// The row that shows a divergence. Different consumers are not highlighted, because the partitioning is the same.
const fn highlighted_step(divergence: Divergence) -> Option<Step> {
    match divergence {
        Divergence::Bytes => Some(Step::Bytes),
        Divergence::Hash => Some(Step::HashName),
        Divergence::Sign => Some(Step::Dividend),
        Divergence::Divisor => Some(Step::Divisor),
        Divergence::Consumer => None,
    }
}

/// The result of a step in one topic; a dash if the step does not apply.
fn cell(table: &TableBuilder, step: Step, key: &str, topic: &TopicSettings, side: &TraceSide) -> Cell {
    let words = &table.voice.words;
    let hash = hash_in_hex(side);
    let cell = match step {
        Step::Text => (!key.is_empty()).then(|| Text::key(key).into()),
        Step::Format => Some(names::format(topic, words).into()),
        Step::Bytes => key_bytes(side).map(code),
        Step::Length => side.bytes.is_some().then(|| table.count(side.length)),
        Step::HashName => hash.is_some().then(|| names::hash(&topic.client, words).into()),
        Step::Hex => hash.map(code),
        Step::Unsigned => side.unsigned.map(|number| code(number.to_string())),
        Step::Signed => side.signed.map(|number| code(number.to_string())),
        Step::Dividend => dividend(side).map(code),
        Step::Divisor => divisor(topic, side).map(code),
        Step::Remainder => side.remainder.map(|number| code(number.to_string())),
        Step::Partition => Some(partition_cell(table, topic, side)),
        Step::Consumer => side.member.map(|number| table.consumer(number)),
    };
    cell.unwrap_or_else(|| NOTHING.into())
}

/// `None` if the partitioner does not hash the key.
fn hash_in_hex(side: &TraceSide) -> Option<String> {
    is_hashed(side).then(|| format!("0x{}", side.hex))
}

/// The serialized key; `None` if the key format rejects the key, or if it has no bytes.
fn key_bytes(side: &TraceSide) -> Option<String> {
    let bytes = spaced_bytes(side.bytes.as_deref()?, side.length);
    if bytes.is_empty() { None } else { Some(bytes) }
}

/// The hash after sign handling; `None` if the key is not hashed.
fn dividend(side: &TraceSide) -> Option<String> {
    let hash = hash_in_hex(side)?;
    // A hash wider than 32 bits may be divided whole, and then has no separate dividend.
    Some(side.dividend.map_or(hash, |dividend| dividend.to_string()))
}

/// What the hash is divided by; `None` if the key is not hashed, or if Kinesis shards have their own hash ranges.
fn divisor(topic: &TopicSettings, side: &TraceSide) -> Option<String> {
    let has_explicit_hash_ranges = !topic.shards.is_empty();
    if !is_hashed(side) || has_explicit_hash_ranges {
        return None;
    }
    Some(match side.divisor {
        Some(divisor) => divisor.to_string(),
        // The partitioner splits the 128-bit hashes into equal ranges instead.
        None => format!("2¹²⁸ ÷ {}", topic.partitions),
    })
}

/// The key's partition, with its Kinesis shard id if it has one, or else why the key has no fixed partition.
fn partition_cell(table: &TableBuilder, topic: &TopicSettings, side: &TraceSide) -> Cell {
    if let Some(partition) = side.partition
        && let Some(shard_id) = scenario::id_of(partition, &topic.shards)
    {
        return Cell::from(format!("{partition} ({shard_id})"));
    }
    table.cell(side.route())
}

pub(super) fn code(code: String) -> Cell {
    Piece::Code { code }.into()
}

/// Hex digits in pairs, such as `42 42 43`. `hex` may be only the start of a key of `length` bytes, and an ellipsis then follows.
pub(super) fn spaced_bytes(hex: &str, length: u32) -> String {
    let pairs: Vec<_> = hex.as_bytes().chunks(2).map(String::from_utf8_lossy).collect();
    pairs.join(" ") + if length as usize > pairs.len() { " …" } else { "" }
}
