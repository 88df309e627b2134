//! The load of each partition, and what other keys would give.

use alloc::{
    borrow::ToOwned,
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{Text, Voice};
use crate::{
    report::{Pick, load::ChoiceRow},
    say::{
        Piece, SaidColumn, SaidRow, SaidTable,
        table::Maker,
        words::{NOTHING, Value},
    },
};

pub(super) fn load(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let topics = maker.voice.topics();
    let is_given = report.settings.workload.is_empty();
    let has_keys = is_given && !report.keys.counted;
    let is_drawn = topics.iter().any(|(.., load)| load.random_weight > 0.0);
    let columns = [
        Some(maker.text("topic")),
        Some(maker.number("partition")),
        has_keys.then(|| maker.number_as("keys", "table.ownKeys")),
        Some(maker.number("weight")),
        Some(maker.number("share")),
        (!is_given).then(|| maker.number("expected")),
        is_drawn.then(|| maker.number_as("random", "table.drawn")),
    ];
    let columns = columns.into_iter().flatten();
    let rows = maker.voice.shown_topics().flat_map(|topic| topic.2.rows.iter().map(move |row| (topic, row)));
    maker.table(columns, rows, report.load.more, |((id, topic, load), row)| {
        let expected = || row.expected.map_or_else(|| NOTHING.into(), |expected| words.average(expected));
        let cells = [
            Some(Piece::Topic { topic: id, text: maker.voice.name(topic) }.into()),
            Some(row.partition.to_string().into()),
            has_keys.then(|| words.count(row.keys).into()),
            Some(words.weight(row.weight).into()),
            Some(words.share(row.share).into()),
            (!is_given).then(|| expected().into()),
            is_drawn.then(|| words.average(load.random_each).into()),
        ];
        let mark = if Some(row.partition) == load.busiest { "busiest" } else { "" };
        let pick = Pick::Partition { topic: id, partition: row.partition, last: row.partition };
        SaidRow::new(pick, mark, cells.into_iter().flatten())
    })
}

/// What else the records could be keyed by. Where both topics have a value of their own it stands in one cell for people, and in
/// two for programs, which have nothing to press either.
pub(super) fn choices(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let (a, b) = (&report.settings.a, &report.settings.b);
    let is_plain = words.is_plain();
    let differ = a.partitions != b.partitions || a.client != b.client;
    let of_both = |id: &str, head: &str| {
        let one = |badge: &'static str| SaidColumn {
            id: format!("{id}-{}", badge.to_ascii_lowercase()),
            badge: Some(badge),
            ..maker.number_as(id, head)
        };
        if is_plain { vec![one("A"), one("B")] } else { vec![maker.number_as(id, head)] }
    };
    let both = |[a, b]: [String; 2]| match () {
        () if is_plain => vec![a.into(), b.into()],
        () if differ && a != b => vec![format!("A {a} · B {b}").into()],
        () => vec![a.into()],
    };
    let mut columns = vec![maker.text_as("key", "choices.key"), maker.number_as("keys", "choices.keys")];
    columns.extend(of_both("ratio", "choices.ratio"));
    columns.extend(of_both("busiest", "choices.busiest"));
    columns.extend([maker.text_as("order", "choices.order"), maker.text_as("join", "choices.join")]);
    if !is_plain {
        columns.push(maker.text_as("use", "choices.use"));
    }
    let table = maker.table(columns, &report.load.choices, 0, |row| {
        let [key, order, join] = maker.voice.keyed_so(row);
        let take = (!is_plain).then(|| take(maker, row, &key).into());
        let mut cells = vec![key, words.count(row.keys).into()];
        cells.extend(both([row.a.ratio, row.b.ratio].map(|ratio| words.ratio(ratio))));
        cells.extend(both([row.a.busiest, row.b.busiest].map(|share| words.share(share))));
        cells.extend([order, join]);
        cells.extend(take);
        SaidRow::new(None, if row.now.is_empty() { "" } else { "now" }, cells)
    });
    SaidTable { caption: maker.word("choices.title").into(), ..table }
}

impl Voice<'_> {
    /// A way to key topics: its name, what is kept in order then, and what can be joined.
    fn keyed_so(&self, row: &ChoiceRow) -> [Text; 3] {
        let name = match row.key.join(" + ") {
            name if name.is_empty() => self.words.text("choices.plain"),
            name => name,
        };
        let values = [("key", Value::from(name.as_str())), ("n", row.salt.into())];
        let say = |id: &str| self.say(id, &values);
        if row.salt == 0 {
            return [name.as_str().into(), say("choices.orderPer"), say("choices.joinBy")];
        }
        let salted = |id: &str| say(&format!("choices.{id}.{}", row.salted));
        [salted("salted"), salted("orderIn"), say("choices.joinIn")]
    }
}

/// What keys both topics as a row says.
fn take(maker: &Maker, row: &ChoiceRow, key: &Text) -> Piece {
    let is_now = row.now == "both";
    let text = match row.now {
        "both" => "choices.now",
        "" => "choices.take",
        _ => "choices.nowIn",
    };
    let title = if is_now { "choices.nowLabel" } else { "choices.takeLabel" };
    Piece::Set {
        set: if is_now { Vec::new() } else { keyed_as(row) },
        text: maker.voice.say(text, &[("topic", row.now.to_ascii_uppercase().into())]).plain(),
        title: maker.voice.say(title, &[("key", key.clone().into())]).plain(),
    }
}

/// The fields that key both topics as a row says.
fn keyed_as(row: &ChoiceRow) -> Vec<[String; 2]> {
    let fields = [("key", row.key.join("\n")), ("salt", row.salt.to_string()), ("salted", row.salted.to_owned())];
    ["a", "b"]
        .iter()
        .flat_map(|topic| fields.clone().map(|(field, value)| [format!("{topic}.{field}"), value]))
        .collect()
}
