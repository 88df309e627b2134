//! Cached and partly computed results change no number.

use std::rc::Rc;

use copartition::key::Format;
use copartition::partitioner::{self, PartitionCount, Partitioner, Placement};
use copartition::report::{Options, Report, attempt, compute, report};
use copartition::scenario::{Given, Scenario, Table, Weight, link};
use copartition::skew;
use proptest::collection::vec;
use proptest::prelude::*;

type Cells = (Option<Vec<u8>>, Option<Vec<u8>>, u64);

/// Keys that meet, that some formats cannot take, that have braces, that are empty, and that are none.
fn cell() -> impl Strategy<Value = Option<Vec<u8>>> {
    let texts: &[&[u8]] =
        &[b"", b"7", b"-300", b"70000", b"true", b"ab", b"{a}b", b"}", b"a:b", b"k\xed\xa0\x80", b"\xff"];
    prop_oneof![
        1 => Just(None),
        4 => prop::sample::select(texts.to_vec()).prop_map(|text| Some(text.to_vec())),
        8 => (0..200_u32).prop_map(|number| Some(format!("user-{number}").into_bytes())),
    ]
}

fn rows() -> impl Strategy<Value = Vec<Cells>> {
    vec((cell(), cell(), 0..5_u64), 0..60)
}

/// Fields of a link, as a hand might set them one after the other.
fn edit() -> impl Strategy<Value = String> {
    let topic = prop::sample::select(vec!["a", "b"]);
    let count = prop_oneof![4 => 1..20_u32, 1 => prop::sample::select(vec![64, 128, 300, 1_000])];
    let clients: Vec<&str> = partitioner::ALL.iter().map(|row| row.id).collect();
    let formats: Vec<&str> = Format::ALL.iter().map(|format| format.id()).collect();
    let other = vec![
        "panel=mapping",
        "panel=alignment",
        "panel=load",
        "panel=consumers",
        "panel=change",
        "panel=trace",
        "panel=redis",
        "panel=plan",
        "panel=lag&rate=100&capacity=20",
        "topics=3",
        "topics=1",
        "join=none",
        "change.of=b",
        "change.of=a",
        "change=9",
        "tags=on",
        "tags=off",
        "masters=3",
        "masters=5",
        "redis.a=x:<key>",
        "redis.a={<key>}:y",
        "redis.more=z<key>",
        "redis.more=",
        "a.key=x",
        "a.key=y",
        "b.key=y",
        "b.key=x%2By",
        "b.key=x",
        "a.salt=3",
        "a.salt=0",
        "a.salted=hot",
        "b.salt=3",
        "pin=ab",
        "pin=",
        "by=keys",
        "members=5",
        "members=30",
        "assignor=sticky",
        "assignor=cooperative-sticky",
        "steps=join;leave:1",
        "steps=leave:0;join;restart:2",
        "step=1",
    ];
    prop_oneof![
        4 => (topic.clone(), count).prop_map(|(topic, count)| format!("{topic}={count}")),
        2 => (topic.clone(), prop::sample::select(clients)).prop_map(|(topic, id)| format!("{topic}.client={id}")),
        1 => (topic, prop::sample::select(formats)).prop_map(|(topic, id)| format!("{topic}.format={id}")),
        4 => prop::sample::select(other).prop_map(String::from),
    ]
}

fn table(rows: &[Cells], wide: bool) -> Table {
    let mut table = Table::new(["x", "y"].into_iter().take(1 + usize::from(wide)));
    for (x, y, weight) in rows {
        table.push([x.as_deref(), y.as_deref()].into_iter().take(1 + usize::from(wide)), Weight::whole(*weight));
    }
    table.distinct()
}

fn read(link: &str, data: &Rc<Table>, before: Option<&Scenario>) -> Scenario {
    link::read_given(link, &Given::of(Rc::clone(data)), before).0
}

fn read_link(link: &str) -> Scenario {
    link::read(link, None).0
}

fn work_out(link: &str, data: &Rc<Table>, before: Option<&Scenario>, listed: usize) -> (Scenario, Report) {
    let (scenario, issues) = link::read_given(link, &Given::of(Rc::clone(data)), before);
    let report = compute(&scenario, &issues, &Options::listing(listed));
    (scenario, report)
}

/// Where a row of the catalog sends a key.
fn at(row: &Partitioner, key: &[u8], count: u32) -> Option<u32> {
    match row.place(Some(key), PartitionCount::new(count)?) {
        Placement::At(partition) => Some(partition),
        _ => None,
    }
}

#[test]
fn a_large_group_is_played_step_by_step() {
    let link = "v1:a=2000&b=1500&members=300&assignor=sticky&steps=leave:1;join;restart:2;join&panel=consumers";
    let scenario = read_link(link);
    // Each call has no more than one rebalance, or one of the groups that are compared.
    let calls = |listed| (1..1_000).find(|_| attempt(&scenario, &[], &Options::listing(listed), 10).is_some());
    assert!(calls(48) >= Some(5));
    assert!(calls(1_000) >= Some(copartition::assignor::Assignor::ALL.len() * 12));
    assert_eq!(report(&scenario, Vec::new()), report(&read_link(link), Vec::new()));
}

#[test]
fn rows_of_a_link_that_is_edited_keep_what_was_prepared() {
    let before = read_link("v1:rows=a;b;c&b=6");
    let (after, _) = link::read_given("v1:rows=a;b;c&b=7", &Given::default(), Some(&before));
    assert!(Rc::ptr_eq(&before.data, &after.data));
    let (other, _) = link::read_given("v1:rows=a;b&b=7", &Given::default(), Some(&before));
    assert_eq!(other.data.len(), 2);
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn after_any_edits_the_report_is_that_of_fresh_rows(
        rows in rows(),
        wide: bool,
        edits in vec((edit(), 0..40_usize, 0..30_u32), 1..12),
    ) {
        let data = Rc::new(table(&rows, wide));
        let (mut link, mut before) = (String::from("v1:"), None);
        for (edit, some, times) in edits {
            link = format!("{link}&{edit}");
            // Whatever was prepared, be it for another scenario or in part only.
            let scenario = read(&link, &data, before.as_ref());
            for _ in 0..times {
                attempt(&scenario, &[], &Options::COMPLETE, some);
            }
            before = Some(scenario);
            let (scenario, kept) = work_out(&link, &data, before.as_ref(), 48);
            let (_, fresh) = work_out(&link, &Rc::new(table(&rows, wide)), None, 48);
            prop_assert_eq!(kept, fresh, "{}", link);
            before = Some(scenario);
        }
    }

    #[test]
    fn what_is_prepared_is_ready_in_the_end(rows in rows(), some in 0..20_usize) {
        let data = Rc::new(table(&rows, false));
        let scenario = read("v1:b.client=sarama-hash", &data, None);
        let mut steps = 0;
        while attempt(&scenario, &[], &Options::COMPLETE, some).is_none() {
            steps += 1;
            prop_assert!(steps < 2_000);
        }
        // Each step hashes so many rows at most. What is in order already needs no sorting.
        prop_assert!((steps + 1) * some.max(1) >= data.len(), "{}", steps);
        prop_assert!(attempt(&scenario, &[], &Options::COMPLETE, some).is_some());
    }

    #[test]
    fn every_count_is_counted_as_key_by_key(
        keys in vec(0..1_000_u32, 1..80),
        row in prop::sample::select(partitioner::ALL.to_vec()),
        a in 1..70_u32,
        b in 1..200_u32,
    ) {
        let keys: Vec<String> = keys.into_iter().map(|key| format!("k{key}")).collect();
        let mut data = Table::new(["x"]);
        for (key, weight) in keys.iter().zip(1..) {
            data.push([Some(key.as_bytes())], Weight::whole(weight));
        }
        let data = Rc::new(data.distinct());
        let link = format!("v1:a={a}&b={b}&a.client={}&panel=change&change=7", row.id);
        let (scenario, report) = work_out(&link, &data, None, 1_000);
        // A row that is no client of Kafka's cannot be chosen.
        let row = *scenario.a.partitioner();
        let java = partitioner::JAVA;
        let rows: Vec<(&[u8], u64)> = data.rows().map(|(key, weight)| (key.unwrap(), weight.thousandths())).collect();
        for count in &report.alignment.by_count {
            let together = rows.iter().filter(|(key, _)| {
                let here = at(&row, key, a);
                here.is_some() && here == at(&java, key, count.count)
            });
            prop_assert_eq!(count.keys as usize, together.count(), "{}", count.count);
        }
        for point in &report.change.unwrap().curve {
            let count = PartitionCount::new(point.count).unwrap();
            let placed = rows.iter().filter_map(|(key, weight)| Some((at(&row, key, point.count)?, *weight)));
            prop_assert_eq!(point.max_over_mean, skew::load(count, placed).max_over_mean(), "{}", point.count);
            let both: Vec<bool> = rows.iter().filter_map(|(key, _)| Some(at(&row, key, point.count)? == at(&java, key, b)?)).collect();
            let together = both.iter().filter(|together| **together).count();
            let share = (!both.is_empty()).then(|| together as f64 / both.len() as f64);
            prop_assert_eq!(point.together, share, "{}", point.count);
        }
    }
}
