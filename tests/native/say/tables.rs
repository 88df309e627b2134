//! Tables, notes, measures and legends in both languages: `tests/golden/said` has the scenarios, and what is said of them.

use std::fmt::Write;

use copartition::{
    report::{MAX_ROWS, Options, compute},
    say::{Block, Note, Piece, SaidColumn, SaidTable, Text, Voice, Words},
    scenario::{Lang, link, preset},
};

use crate::support::{golden::golden, legend};

/// The first rows of a table are written down, and of the next ones those with a mark; of a trace all.
const ROWS: usize = 4;
const MARKED_ROWS: usize = 48;

/// White space as a page shows it.
fn plain(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn lines(table: &SaidTable) -> Vec<Vec<String>> {
    let column = |column: &SaidColumn| {
        // The page marked no column of this one as numbers, and yet put them in order as such.
        let is_number = column.is_number && table.id != "load-choices";
        let parts =
            [&column.id, &column.head, column.badge.unwrap_or_default(), column.group.as_deref().unwrap_or_default()];
        format!("{}|{}", parts.join("|"), if is_number { "number" } else { "" })
    };
    assert!(table.rows.iter().all(|row| row.cells.len() == table.columns.len()), "{}", table.id);
    let rows = table.rows.iter().take(MARKED_ROWS).enumerate();
    let rows = rows.filter(|(at, row)| *at < ROWS || !row.mark.is_empty() || table.id == "trace");
    let rows = rows.map(|(_, row)| {
        let marks = [row.pick.clone().unwrap_or_default(), row.mark.into()];
        marks.into_iter().chain(row.cells.iter().map(|cell| plain(&cell.plain()))).collect()
    });
    let head = vec![plain(&table.caption.plain()), table.more.clone(), table.rows.len().to_string()];
    [head, table.columns.iter().map(column).collect()].into_iter().chain(rows).collect()
}

fn note(note: &Note) -> Vec<String> {
    let blocks = note.body.iter().flat_map(|block| match block {
        Block::Paragraph { text } => vec![text.plain()],
        Block::List { list } => list.iter().map(Text::plain).collect(),
        Block::Code { code } => vec![code.clone()],
        Block::Bars { bars } => bars.iter().map(|bar| format!("{} {}", bar.label.plain(), bar.text)).collect(),
    });
    vec![note.title.clone(), plain(&blocks.collect::<Vec<_>>().join(" "))]
}

/// All that is said of each scenario, a line for each row, note, measure and entry.
fn everything(lang: Lang, scenarios: &str) -> String {
    let words = Words::of(lang);
    let mut out = String::new();
    for line in scenarios.lines() {
        let [name, link, tables, files] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let (scenario, issues) = link::read(link, None);
        let report = compute(&scenario, &issues, &Options::listing(MAX_ROWS));
        let voice = Voice::new(&report, &words);
        let mut each = |place: &str, cells: &[String]| writeln!(out, "  {place}: {}", cells.join(" | ")).unwrap();
        each(name, &[]);
        for id in tables.split_whitespace() {
            for line in lines(&voice.table(id).unwrap()) {
                each(id, &line);
            }
        }
        let in_files = Voice::new(&report, &words.for_programs()).with_whole_names();
        for id in files.split_whitespace() {
            let table = in_files.table(id).unwrap();
            each(&format!("saved {id}"), &table.columns.iter().map(|column| column.head.clone()).collect::<Vec<_>>());
            for row in table.rows.iter().take(ROWS) {
                each(&format!("saved {id}"), &row.cells.iter().map(|cell| plain(&cell.plain())).collect::<Vec<_>>());
            }
        }
        voice.notes().iter().for_each(|one| each("note", &note(one)));
        for one in voice.measures() {
            each("measure", &[one.id.into(), one.label].into_iter().chain(one.values).collect::<Vec<_>>());
        }
        for entry in legend(&report, &voice) {
            each("legend", &[entry.swatch.into(), entry.text]);
        }
    }
    out
}

#[test]
fn everything_is_said_as_it_was_read() {
    for lang in [Lang::En, Lang::Id] {
        golden(
            &format!("said/tables.{}.txt", lang.id()),
            &everything(lang, include_str!("../../fixtures/say/tables.txt")),
        );
    }
}

/// What a link is worked out to, in English.
fn said<T>(link: &str, say: impl FnOnce(&Voice) -> T) -> T {
    let report = compute(&link::read(link, None).0, &[], &Options::listing(MAX_ROWS));
    say(&Voice::new(&report, &Words::of(Lang::En)))
}

#[test]
fn what_is_more_than_text_is_a_piece_of_its_own() {
    let pieces = |link: &str, table: &str, [row, cell]: [usize; 2]| {
        said(link, |voice| voice.table(table).unwrap().rows[row].cells[cell].pieces().to_vec())
    };
    let none = pieces("v1:b.client=kcat/librdkafka-random", "mapping", [0, 2]);
    let title = "Random: a new partition for each record or batch";
    assert_eq!(none, [Piece::Way { way: "random", text: "random".into(), title: title.into() }]);

    let command = pieces("v1:panel=redis", "redis-command", [0, 1]);
    let blamed = command.iter().filter(|piece| matches!(piece, Piece::Redis { blamed: true, .. }));
    assert_eq!((blamed.count(), &command[0]), (2, &Piece::Code { code: "MGET".into() }));

    let set = |row| match &pieces("v1:join=none&panel=load", "load-choices", [row, 6])[..] {
        [Piece::Set { set, text, title }] => (set.clone(), text.clone(), title.clone()),
        other => panic!("{other:?}"),
    };
    assert_eq!(set(0), (vec![], "now".into(), "Both topics are keyed by key".into()));
    let (fields, text, title) = set(1);
    assert_eq!((text.as_str(), title.as_str()), ("use", "Key both topics by key, hot keys salted into 4 buckets"));
    let fields: Vec<_> = fields.iter().map(|[field, value]| format!("{field}={value}")).collect();
    assert_eq!(fields, ["a.key=", "a.salt=4", "a.salted=hot", "b.key=", "b.salt=4", "b.salted=hot"]);

    let kafkajs = preset::ALL.iter().find(|preset| preset.id == "kafkajs-357").unwrap();
    let Block::Paragraph { text } = said(kafkajs.link, |voice| voice.notes()[0].body[0].clone()) else { panic!() };
    let link =
        Piece::Link { link: "https://github.com/tulios/kafkajs/issues/357".into(), text: "tulios/kafkajs#357".into() };
    assert_eq!(text.pieces().last(), Some(&link));
}

#[test]
fn a_table_can_be_had_in_parts() {
    said("v1:rows=a;b;c;d;e", |voice| {
        let whole = voice.table("mapping").unwrap();
        let parts = [0..2, 2..4, 4..6].map(|rows| voice.part_of_table("mapping", rows).unwrap());
        assert_eq!(parts.iter().map(|part| part.rows.len()).collect::<Vec<_>>(), [2, 2, 1]);
        assert_eq!(parts.iter().flat_map(|part| part.rows.clone()).collect::<Vec<_>>(), whole.rows);
        assert_eq!(voice.table("no such table"), None);
    });
}

#[test]
fn for_programs_every_number_of_a_choice_stands_alone() {
    let report = compute(&link::read("v1:panel=load", None).0, &[], &Options::listing(MAX_ROWS));
    let table = Voice::new(&report, &Words::of(Lang::Id).for_programs()).table("load-choices").unwrap();
    let ids: Vec<_> = table.columns.iter().map(|column| column.id.as_str()).collect();
    assert_eq!(ids, ["key", "keys", "ratio-a", "ratio-b", "busiest-a", "busiest-b", "order", "join"]);
    for row in &table.rows {
        assert!(row.cells[1..6].iter().all(|cell| cell.plain().parse::<f64>().is_ok()), "{row:?}");
    }
}
