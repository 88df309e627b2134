//! The tables of all panels: the numbers that the charts show, and more of them.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};
use core::{cell::Cell, ops::Range};
use serde::Serialize;

use super::{
    Voice,
    fix::keyed_as,
    text::{Piece, Text},
    words::{NOTHING, Value},
};
use crate::{
    report::{KeyRow, Pick, TopicSettings, load::choices::ChoiceRow},
    scenario::Panel,
};

mod literal;
mod plan;
mod producer;
mod redis;
mod topics;
mod trace;

/// A table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidTable {
    /// Its name, which never changes.
    pub id: &'static str,
    /// What it is of.
    pub caption: Text,
    /// Its columns.
    pub columns: Vec<SaidColumn>,
    /// Its rows, each with a cell for every column.
    pub rows: Vec<SaidRow>,
    /// How many more rows there are than the report lists; empty where there are none.
    pub more: String,
}

/// A column of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidColumn {
    /// Its name, which never changes.
    pub id: String,
    /// Its head.
    pub head: String,
    /// A letter to see in place of the head.
    pub badge: Option<&'static str>,
    /// The head over this column and its neighbours of the same group.
    pub group: Option<String>,
    /// Whether there are numbers in it.
    pub is_number: bool,
}

/// A row of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidRow {
    /// The id of the [`Pick`] that it stands for, where there is one.
    pub pick: Option<String>,
    /// `now`, `busiest`, `parts`, `refused`, `runs` or empty: what sets it apart.
    pub mark: &'static str,
    /// What stands in it. Paragraphs of a cell are lines.
    pub cells: Vec<Text>,
}

impl SaidRow {
    fn new(pick: impl Into<Option<Pick>>, mark: &'static str, cells: impl Into<Vec<Text>>) -> Self {
        Self { pick: pick.into().map(|pick| pick.id()), mark, cells: cells.into() }
    }
}

impl Voice<'_> {
    /// The names of the open panel's tables, that of the chart first. Beside them there are `topics`, `load-choices` and `redis-command`.
    pub fn tables(&self) -> &'static [&'static str] {
        if let Some(observations) = self.observations() {
            return observations.tables();
        }
        match self.report.panel() {
            Panel::Alignment if self.report.is_single() => &[],
            Panel::Producer if self.report.is_single() && self.seen().is_empty() => &[],
            Panel::Redis if self.report.settings.literal_keys => {
                &["redis-keys", "masters", "redis-slots", "redis-hot-tags"]
            }
            Panel::Alignment if self.report.keys.counted => &["alignment"],
            Panel::Alignment => &["alignment-by-count", "alignment"],
            Panel::Load => &["load"],
            Panel::Consumers => &["consumers"],
            Panel::Change => &["change", "change-curve", "change-flows"],
            Panel::Producer if self.seen().is_empty() => &["producer-causes"],
            Panel::Producer if self.seen().iter().all(|(.., found)| found.writers().count() == 0) => &["producer"],
            Panel::Producer => &["producer", "producer-misfits", "producer-change"],
            Panel::Trace => &["trace"],
            Panel::Plan => &["plan"],
            Panel::Lag => &["lag", "lag-partitions"],
            Panel::Redis => &["redis", "masters", "redis-slots", "redis-tags"],
            Panel::Mapping => &["mapping"],
        }
    }

    /// A table of any panel by its name; `None` where there is none of that name.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let report = report(&Scenario::default(), Vec::new());
    /// let table = Voice::new(&report, &Words::of(Lang::En)).table("mapping").ok_or("a table")?;
    /// let row: Vec<_> = table.rows[0].cells.iter().map(|cell| cell.plain()).collect();
    /// assert_eq!(row, ["BBCA", "0", "2", "no", "24"]);
    /// # Ok::<(), &str>(())
    /// ```
    pub fn table(&self, id: &str) -> Option<SaidTable> {
        self.part_of_table(id, 0..usize::MAX)
    }

    /// The same with some of its rows only: a table of a million keys is written piece by piece.
    pub fn part_of_table(&self, id: &str, rows: Range<usize>) -> Option<SaidTable> {
        if let Some(observations) = self.observations() {
            return observations.table(id, rows);
        }
        let (id, make) = TABLES.iter().find(|(known, _)| *known == id)?;
        Some(make(&Maker { voice: self, id, part: rows, more: Cell::new(0) }))
    }

    /// Whether a table has a row for each key, of which there may be a million: see [`report_part`](crate::report::report_part).
    pub fn lists_keys(id: &str) -> bool {
        matches!(id, "mapping" | "change" | "redis" | "redis-keys")
    }

    /// The first table of the open panel with so many rows at most, and how many more there are.
    pub fn first_table(&self, rows: usize) -> Option<SaidTable> {
        if let Some(observations) = self.observations() {
            return observations.table("observed", 0..rows);
        }
        let first = self.tables().first()?;
        let (id, make) = TABLES.iter().find(|(known, _)| known == first)?;
        let maker = Maker { voice: self, id, part: 0..rows, more: Cell::new(0) };
        let table = make(&maker);
        Some(SaidTable { more: self.some("table.more", maker.more.get()).plain(), ..table })
    }
}

type Make = fn(&Maker) -> SaidTable;

const TABLES: &[(&str, Make)] = &[
    ("topics", topics::overview),
    ("redis-keys", literal::keys),
    ("redis-hot-tags", literal::tags),
    ("mapping", mapping),
    ("alignment-by-count", by_count),
    ("alignment", alignment),
    ("load", load),
    ("load-choices", choices),
    ("consumers", consumers),
    ("change", change),
    ("change-curve", curve),
    ("change-flows", flows),
    ("plan", plan::by_count),
    ("plan-comparison", plan::comparison),
    ("plan-options", plan::options),
    ("lag", plan::lag),
    ("lag-partitions", plan::lag),
    ("producer", producer::candidates),
    ("producer-misfits", producer::misfits),
    ("producer-change", producer::change),
    ("producer-causes", producer::causes),
    ("trace", trace::trace),
    ("redis", redis::keys),
    ("masters", redis::masters),
    ("redis-slots", redis::slots),
    ("redis-tags", redis::tags),
    ("redis-command", redis::commands),
];

/// What a table is made with.
struct Maker<'a> {
    voice: &'a Voice<'a>,
    id: &'static str,
    /// The rows that are wanted.
    part: Range<usize>,
    /// How many there are behind them.
    more: Cell<u32>,
}

impl Maker<'_> {
    /// A table whose caption has its name in the words.
    fn table<T>(
        &self,
        columns: impl Into<Vec<SaidColumn>>,
        rows: impl IntoIterator<Item = T>,
        row: impl FnMut(T) -> SaidRow,
        more: u32,
    ) -> SaidTable {
        let mut all = rows.into_iter().skip(self.part.start);
        let rows = all.by_ref().take(self.part.len()).map(row).collect();
        self.more.set(more + all.count() as u32);
        let table = SaidTable {
            id: self.id,
            caption: self.voice.say(&format!("table.{}", self.id), &[]),
            columns: columns.into(),
            rows,
            more: self.voice.some("table.more", more).plain(),
        };
        if self.voice.report.is_single() { topics::without_second_topic(table) } else { table }
    }

    fn word(&self, id: &str) -> String {
        self.voice.words.text(id)
    }

    fn text(&self, id: &str, head: &str) -> SaidColumn {
        SaidColumn { id: id.into(), head: self.word(head), badge: None, group: None, is_number: false }
    }

    fn number(&self, id: &str, head: &str) -> SaidColumn {
        SaidColumn { is_number: true, ..self.text(id, head) }
    }

    /// A column of numbers for each topic.
    fn topics(&self) -> [SaidColumn; 2] {
        let badges = ["A", "B"].into_iter();
        let mut columns = self.voice.topics().map(|(id, topic, _)| SaidColumn {
            id: id.into(),
            head: self.voice.name(topic),
            badge: None,
            group: None,
            is_number: true,
        });
        for (column, badge) in columns.iter_mut().zip(badges) {
            column.badge = Some(badge);
        }
        columns
    }

    /// A partition, or why there is none.
    fn place(&self, partition: Option<u32>, way: &'static str) -> Text {
        if let Some(partition) = partition {
            return partition.to_string().into();
        }
        Piece::Way { way, text: self.voice.way(way), title: self.word(&format!("way.{way}.title")) }.into()
    }

    /// A share; all of it is pointed out as what lines up.
    fn whole(&self, share: Option<f64>) -> Text {
        let text = self.voice.words.share(share);
        if share == Some(1.0) { Piece::LinesUp { on: text }.into() } else { text.into() }
    }
}

/// The number of a partition, or of those that a row stands for where there are too many for one each.
fn group(first: u32, group: u32, topic: &TopicSettings) -> Text {
    let last = first.saturating_add(group).min(topic.partitions).saturating_sub(1);
    if last > first { format!("{first}–{last}").into() } else { first.to_string().into() }
}

/// What is there, as it is written; else a dash.
fn or_nothing(value: Option<impl ToString>) -> String {
    value.map_or_else(|| NOTHING.into(), |value| value.to_string())
}

fn mapping(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [a, b] = maker.topics();
    let [key, lines_up] = [("key", "table.key"), ("lines-up", "table.linesUp")].map(|(id, head)| maker.text(id, head));
    let columns = [key, a, b, lines_up, maker.number("weight", "table.weight")];
    // Counted records have keys only where the heaviest were named.
    let is_counted = report.keys.counted;
    let hidden = usize::from(is_counted && report.keys.rows.iter().all(|row| row.key.is_none()));
    let row = |row: &KeyRow| {
        let key = match &row.key_b {
            None if is_counted && row.key.is_none() => maker.word("table.otherKeys").into(),
            None => words.key(row.key.as_deref()),
            other => maker.voice.two_keys(row.key.as_deref(), other.as_deref()),
        };
        let lines_up = match (row.lines_up, row.a, row.b) {
            (Some(true), ..) => Piece::LinesUp { on: maker.word("table.yes") }.into(),
            (Some(false), ..) => maker.word("table.no").into(),
            (None, Some(_), Some(_)) => maker.word("table.noJoin").into(),
            (None, None, _) => maker.place(None, row.way_a),
            (None, ..) => maker.place(None, row.way_b),
        };
        let [a, b] = [maker.place(row.a, row.way_a), maker.place(row.b, row.way_b)];
        let cells = [key, a, b, lines_up, words.weight(row.weight).into()];
        SaidRow::new(Pick::Key { id: row.id }, "", &cells[hidden..])
    };
    maker.table(&columns[hidden..], &report.keys.rows, row, report.keys.more)
}

fn by_count(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let today = &report.settings.b;
    let columns =
        [("count", "table.count"), ("keys", "table.keys"), ("weight", "table.traffic"), ("chance", "table.chance")];
    let table = maker.table(
        columns.map(|(id, head)| maker.number(id, head)),
        &report.alignment.by_count,
        |row| {
            let [keys, weight] = [row.share_keys, row.share_weight].map(|share| maker.whole(share));
            let cells = [row.count.to_string().into(), keys, weight, words.share(row.chance).into()];
            let mark = if row.count == today.partitions { "now" } else { "" };
            SaidRow::new(Pick::Count { count: row.count }, mark, cells)
        },
        0,
    );
    let b = maker.voice.name(today).into();
    SaidTable { caption: maker.voice.say("table.alignment-by-count", &[("b", b)]), ..table }
}

fn alignment(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let (alignment, settings) = (&report.alignment, &report.settings);
    let [a, b] = maker.topics();
    let has_keys = !report.keys.counted;
    let keys = has_keys.then(|| maker.number("keys", "table.keys"));
    let columns = [Some(a), Some(b), keys, Some(maker.number("weight", "table.weight"))];
    maker.table(
        columns.into_iter().flatten().collect::<Vec<_>>(),
        &alignment.rows,
        |row| {
            let a = group(row.a, alignment.group, &settings.a);
            let b = group(row.b, alignment.group, &settings.b);
            let keys = has_keys.then(|| words.count(row.keys).into());
            let cells = [Some(a), Some(b), keys, Some(words.weight(row.weight).into())];
            SaidRow::new(Pick::Pair { a: row.a, b: row.b }, "", cells.into_iter().flatten().collect::<Vec<_>>())
        },
        alignment.more,
    )
}

fn load(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let topics = maker.voice.topics();
    let is_given = report.settings.workload.is_empty();
    let has_keys = is_given && !report.keys.counted;
    let is_drawn = topics.iter().any(|(.., load)| load.random_weight > 0.0);
    let columns = [
        Some(maker.text("topic", "table.topic")),
        Some(maker.number("partition", "table.partition")),
        has_keys.then(|| maker.number("keys", "table.ownKeys")),
        Some(maker.number("weight", "table.weight")),
        Some(maker.number("share", "table.share")),
        (!is_given).then(|| maker.number("expected", "table.expected")),
        is_drawn.then(|| maker.number("random", "table.drawn")),
    ];
    let columns: Vec<_> = columns.into_iter().flatten().collect();
    let rows = maker.voice.shown_topics().flat_map(|topic| topic.2.rows.iter().map(move |row| (topic, row)));
    maker.table(
        columns,
        rows,
        |((id, topic, load), row)| {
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
            SaidRow::new(pick, mark, cells.into_iter().flatten().collect::<Vec<_>>())
        },
        report.load.more,
    )
}

/// What else the records could be keyed by. Where both topics have a value of their own it stands in one cell for people, and in
/// two for programs, which have nothing to press either.
fn choices(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let (a, b) = (&report.settings.a, &report.settings.b);
    let is_plain = words.is_plain();
    let differ = a.partitions != b.partitions || a.client != b.client;
    let of_both = |id: &str, head: &str| {
        let one = |badge: &'static str| SaidColumn {
            id: format!("{id}-{}", badge.to_ascii_lowercase()),
            badge: Some(badge),
            ..maker.number(id, head)
        };
        if is_plain { vec![one("A"), one("B")] } else { vec![maker.number(id, head)] }
    };
    let both = |[a, b]: [String; 2]| match () {
        () if is_plain => vec![a.into(), b.into()],
        () if differ && a != b => vec![format!("A {a} · B {b}").into()],
        () => vec![a.into()],
    };
    let mut columns = vec![maker.text("key", "choices.key"), maker.number("keys", "choices.keys")];
    columns.extend(of_both("ratio", "choices.ratio"));
    columns.extend(of_both("busiest", "choices.busiest"));
    columns.extend([maker.text("order", "choices.order"), maker.text("join", "choices.join")]);
    if !is_plain {
        columns.push(maker.text("use", "choices.use"));
    }
    let table = maker.table(
        columns,
        &report.load.choices,
        |row| {
            let [key, order, join] = maker.voice.keyed_so(row);
            let take = (!is_plain).then(|| take(maker, row, &key).into());
            let mut cells = vec![key, words.count(row.keys).into()];
            cells.extend(both([row.a.ratio, row.b.ratio].map(|ratio| words.ratio(ratio))));
            cells.extend(both([row.a.busiest, row.b.busiest].map(|share| words.share(share))));
            cells.extend([order, join]);
            cells.extend(take);
            SaidRow::new(None, if row.now.is_empty() { "" } else { "now" }, cells)
        },
        0,
    );
    SaidTable { caption: maker.word("choices.title").into(), ..table }
}

impl Voice<'_> {
    /// A way to key topics: its name, what is kept in order then, and what can be joined.
    pub(super) fn keyed_so(&self, row: &ChoiceRow) -> [Text; 3] {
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

fn consumers(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [a, b] = maker.topics().map(|column| SaidColumn { is_number: false, ..column });
    let is_shared = maker.voice.is_shared();
    let has_total = report.settings.topics > 2 && !is_shared;
    let has_sides = maker.voice.is_joined() && !is_shared;
    let columns = [
        Some(maker.text("member", "table.member")),
        Some(a),
        Some(b),
        has_total.then(|| maker.number("partitions", "table.allPartitions")),
        has_sides.then(|| maker.number("together", "table.together")),
        (!is_shared).then(|| maker.number("weight", "table.weight")),
        (!is_shared).then(|| maker.number("share", "table.share")),
    ];
    let partitions = |of: &[u32]| if is_shared { maker.word("table.any") } else { listed(of) };
    maker.table(
        columns.into_iter().flatten().collect::<Vec<_>>(),
        &report.consumers.rows,
        |row| {
            let cells = [
                Some(format!("m{}", row.member)),
                Some(partitions(&row.a)),
                Some(partitions(&row.b)),
                has_total.then(|| words.count(row.partitions)),
                has_sides.then(|| words.count(row.together)),
                (!is_shared).then(|| words.weight(row.weight)),
                (!is_shared).then(|| words.share(row.share)),
            ];
            let mark = if Some(row.member) == report.consumers.busiest { "busiest" } else { "" };
            let cells = cells.into_iter().flatten().map(Text::from);
            SaidRow::new(Pick::Member { member: row.member }, mark, cells.collect::<Vec<_>>())
        },
        report.consumers.more,
    )
}

/// Numbers of partitions, neighbours joined by a dash that no line breaks at: `0–2, 5`.
fn listed(numbers: &[u32]) -> String {
    let runs = numbers.chunk_by(|one, next| one + 1 == *next).map(|run| match run {
        [first, .., last] => format!("{first}\u{2060}–\u{2060}{last}"),
        one => one.iter().map(u32::to_string).collect(),
    });
    if numbers.is_empty() { NOTHING.into() } else { runs.collect::<Vec<_>>().join(", ") }
}

fn change(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let keys = &report.shown().keys;
    let [before, after, weight] = [("before", "table.before"), ("after", "table.after"), ("weight", "table.weight")]
        .map(|(id, head)| maker.number(id, head));
    maker.table(
        [maker.text("key", "table.key"), before, after, maker.text("moves", "table.moves"), weight],
        &keys.rows,
        |row| {
            let [before, after] = [maker.place(row.a, row.way_a), maker.place(row.b, row.way_b)];
            let moves = match row.lines_up {
                None => NOTHING.into(),
                Some(stays) => maker.word(if stays { "table.stays" } else { "table.moved" }),
            };
            let cells = [words.key(row.key.as_deref()), before, after, moves.into(), words.weight(row.weight).into()];
            SaidRow::new(Pick::Key { id: row.id }, "", cells)
        },
        keys.more,
    )
}

fn curve(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [
        ("count", "table.count"),
        ("moved", "table.movedKeys"),
        ("traffic", "table.movedTraffic"),
        ("ratio", "load.ratio"),
        ("together", "table.bothLineUp"),
    ];
    let rows = report.change.iter().flat_map(|change| &change.curve);
    maker.table(
        columns.map(|(id, head)| maker.number(id, head)),
        rows,
        |row| {
            let cells = [
                row.count.to_string(),
                words.share(row.moved_keys),
                words.share(row.moved_weight),
                words.ratio(row.max_over_mean),
                words.share(row.together),
            ];
            let mark = if row.count == report.shown().settings.b.partitions { "now" } else { "" };
            SaidRow::new(Pick::Count { count: row.count }, mark, cells.map(Text::from))
        },
        0,
    )
}

fn flows(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let (alignment, settings) = (&report.shown().alignment, &report.shown().settings);
    let columns = [("from", "table.before"), ("to", "table.after"), ("keys", "table.keys"), ("share", "table.traffic")];
    maker.table(
        columns.map(|(id, head)| maker.number(id, head)),
        &alignment.rows,
        |row| {
            let from = group(row.a, alignment.group, &settings.a);
            let to = group(row.b, alignment.group, &settings.b);
            let cells = [from, to, words.count(row.keys).into(), words.share(row.share).into()];
            SaidRow::new(Pick::Pair { a: row.a, b: row.b }, if row.a == row.b { "now" } else { "" }, cells)
        },
        alignment.more,
    )
}
