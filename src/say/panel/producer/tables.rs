//! Who may have written a topic, the records that nobody found explains, and where one writer took over.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{Found, Text, Voice};
use crate::say::{
    SaidColumn, SaidRow, SaidTable, names, pick,
    table::{Maker, or_nothing},
    time::minute,
    words::NOTHING,
};

/// The topic that is spoken of: the first of which records were seen.
fn seen<'a>(maker: &'a Maker) -> Option<&'a Found> {
    let evidence = &maker.voice.report.evidence;
    evidence.a.as_ref().or(evidence.b.as_ref())
}

pub(super) fn candidates(maker: &Maker) -> SaidTable {
    let Voice { words, .. } = maker.voice;
    let found = maker.voice.seen();
    let rows = found.iter().flat_map(|(side, _, found)| found.candidates.iter().map(move |one| (*side, *found, one)));
    let columns = [
        maker.text_as("of", "table.topic"),
        maker.text("client"),
        maker.text("format"),
        maker.number("partitions"),
        maker.number("explained"),
        maker.number_as("share", "table.explainedShare"),
        maker.text("alike"),
    ];
    maker.table(columns, rows, 0, |(side, found, one)| {
        let topic = maker.voice.topics().into_iter().find(|(id, ..)| *id == side);
        let share = f64::from(one.explained) / f64::from(found.observed.max(1));
        let alike = one.alike.iter().filter(|id| **id != one.client).map(|id| names::title(id, words));
        let cells = [
            topic.map(|(_, topic, _)| maker.voice.name(topic)).unwrap_or_default(),
            maker.voice.candidate(one),
            words.text(&format!("format.{}", one.format)),
            one.partitions.to_string(),
            words.count(one.explained),
            words.share(Some(share)),
            pick::listed(alike),
        ];
        SaidRow::new(None, if one.certain { "now" } else { "" }, cells.map(Text::from))
    })
}

pub(super) fn misfits(maker: &Maker) -> SaidTable {
    let Voice { words, .. } = maker.voice;
    let found = seen(maker);
    let certain: Vec<_> = found.iter().flat_map(|found| found.writers()).collect();
    let mut columns = Vec::from([maker.text("key"), maker.number("seen"), maker.number("records"), maker.text("time")]);
    for (number, one) in (1..).zip(certain) {
        let (id, head) = (format!("writer-{number}"), maker.voice.candidate(one));
        columns.push(SaidColumn { id, head, badge: None, group: None, is_number: true });
    }
    let listed = found.map_or(0, |found| found.misfits.iter().map(|one| one.records).sum());
    let more =
        found.map_or(0, |found| if found.misfits.is_empty() { 0 } else { found.unexplained.saturating_sub(listed) });
    maker.table(columns, found.iter().flat_map(|found| &found.misfits), more, |one| {
        let mut cells = Vec::from([
            words.key(Some(&one.key)),
            one.partition.to_string().into(),
            words.count(one.records).into(),
            one.time.map_or_else(|| NOTHING.into(), minute).into(),
        ]);
        cells.extend(one.expected.iter().map(|one| Text::from(or_nothing(*one))));
        SaidRow::new(None, "", cells)
    })
}

pub(super) fn change(maker: &Maker) -> SaidTable {
    let certain: Vec<_> = seen(maker).into_iter().flat_map(Found::writers).collect();
    let before = certain.iter().find_map(|one| one.to.as_ref());
    let after = certain.iter().find_map(|one| one.from.as_ref());
    let offsets = before.into_iter().zip(after).flat_map(|(before, after)| before.offsets.iter().zip(&after.offsets));
    let columns =
        maker.numbers([("partition", "table.partition"), ("last", "table.lastOffset"), ("first", "table.firstOffset")]);
    maker.table(columns, offsets, 0, |(last, first)| {
        let cells = [last.partition.to_string(), last.offset.to_string(), first.offset.to_string()];
        SaidRow::new(None, "", cells.map(Text::from))
    })
}

pub(super) fn causes(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [
        maker.text("missing"),
        maker.number_as("share", "table.missingShare"),
        maker.text_as("kind", "table.cause"),
        maker.text_as("values", "table.causeValues"),
    ];
    maker.table(columns, &report.evidence.causes, 0, |cause| {
        let name = |value: &String| match cause.kind {
            "client" => names::title(value, words),
            "format" => words.text(&format!("format.{value}")),
            _ => value.clone(),
        };
        let cells = [
            words.text(&format!("missing.{}", cause.missing)),
            words.share(Some(cause.share)),
            words.text(&format!("cause.{}", cause.kind)),
            cause.values.iter().map(name).collect::<Vec<_>>().join(", "),
        ];
        SaidRow::new(None, "", cells.map(Text::from))
    })
}
