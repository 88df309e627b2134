//! Scenarios with one topic, with many topics, and with literal Redis keys.

use copartition::{
    assignor::Assignor,
    chart::{Chart, Look, svg},
    partitioner::Placement,
    report::{Report, report},
    say::{Voice, Words},
    scenario::{Lang, Panel, link},
};

const SCAN: &str = include_str!("../../fixtures/redis/scan.txt");
const KEYS: &str =
    "354afe16-939a-4ea8-8e17-8bb0840b6886,40\nsales@example.com,3\ntenant:{acme}:order:123\nuser:1001\nuser:2001\n,2\n";

fn evaluate(fields: &str, keys: Option<&str>) -> Report {
    let (scenario, issues) = link::read(&format!("v1:{fields}"), keys.map(str::as_bytes));
    report(&scenario, issues)
}

fn headline(report: &Report) -> String {
    Voice::new(report, &Words::of(Lang::En)).sentence().lead.plain()
}

/// The text, tables, charts and exports of the open panel.
fn everything(report: &Report, words: &Words) -> String {
    let voice = Voice::new(report, words);
    let said = voice.all();
    let mut all = vec![serde_json::to_string(&said).unwrap(), voice.figure(""), voice.markdown("", None)];
    let tables = said.tables.iter().chain(&["load-choices"]).filter_map(|id| voice.table(id));
    all.extend(tables.map(|table| serde_json::to_string(&table).unwrap()));
    for chart in said.charts.iter().filter_map(|chart| Chart::from_id(chart.id)) {
        let drawn = svg(chart, report.shown(), &Look::new(chart, 692.0, voice.labels()));
        all.extend(drawn.split("<text").skip(1).map(|text| text.split('<').next().unwrap().to_owned()));
    }
    all.join("\n")
}

#[test]
fn one_topic_is_the_whole_answer() {
    let keys = (1..=40).map(|n| format!("user-{n}")).collect::<Vec<_>>().join("\n");
    let load = evaluate("topics=1&a=2&panel=load", Some(&keys));
    let table = Voice::new(&load, &Words::of(Lang::En)).table("load").unwrap();
    assert_eq!(table.rows.iter().map(|row| row.cells[1].plain()).collect::<Vec<_>>(), ["0", "1"]);
    assert_eq!(headline(&evaluate("topics=1&a=3&members=6&panel=consumers", None)), "3 of 6 consumers are idle.");
    assert_eq!(headline(&evaluate("topics=1&a=12", Some("user-42"))), "user-42 goes to partition 4.");
    assert_eq!(evaluate("a=3&join=none", None).consumers.partitions, 3 + 8);
}

#[test]
fn no_example_and_no_second_topic_leaks() {
    let example = ["market", "notif", "bbca"];
    let second = ["join", "both topics", "both sides", "other topic's", "second topic", "kedua topic", "topic b"];
    let variants = [
        "",
        "&a.client=java-round-robin",
        "&a.client=debezium",
        "&assignor=share",
        "&members=9&a.salt=4",
        "&a.null=30&change=3",
        "&a.seen=x+1;y+2",
    ];
    let mut leaks = std::collections::BTreeSet::new();
    for words in Lang::ALL.iter().map(|lang| Words::of(*lang)) {
        let mut check = |fields: &str, keys, banned: &[&str]| {
            let text = everything(&evaluate(fields, keys), &words).to_lowercase();
            // A salt also affects joins with topics that the scenario does not have.
            let text = text
                .split_inclusive(['.', '"', '\n'])
                .filter(|part| !["bucket", "salt", "finer key", "key rinci"].iter().any(|word| part.contains(word)))
                .collect::<String>();
            let has = |part: &&str| {
                banned
                    .iter()
                    .any(|word| part.contains(word) && !part.contains("topic by") && !part.contains("topic ba"))
            };
            leaks.extend(text.split(['"', '\n']).filter(has).map(str::to_owned));
        };
        for (panel, variant) in Panel::ALL.iter().flat_map(|panel| variants.map(|variant| (panel.id(), variant))) {
            check(
                &format!("topics=1&a.name=orders&panel={panel}{variant}"),
                Some(KEYS),
                &[&example[..], &second].concat(),
            );
        }
        check("panel=redis&redis.keys=literal", Some(KEYS), &example);
        check("panel=redis&redis.keys=literal&redis.command=MGET a b", None, &example);
    }
    assert!(leaks.is_empty(), "{leaks:#?}");
}

#[test]
fn the_outlier_is_named_whichever_pair_is_compared() {
    for (field, differs) in [("t3=8", "count"), ("t3.client=kcat", "partitioner"), ("t3.format=hex", "key")] {
        for pair in ["a,b", "refunds,a", "b,t3"] {
            let report = evaluate(&format!("b=6&t3.name=refunds&{field}&pair={pair}"), Some("ab\ncd\nef\n01\n23"));
            assert_eq!(headline(&report), "refunds is not co-partitioned with the other 2 topics.");
            assert_eq!(report.outliers().flat_map(|topic| topic.differs.clone()).collect::<Vec<_>>(), [differs]);
            assert!(report.verdict.lights.iter().any(|check| check.id == differs && !check.passes));
            assert_eq!(report.answer.tone, "off");
        }
    }
    assert_eq!(headline(&evaluate("b=6&topics=200", None)), "All 200 topics are co-partitioned.");
    assert_eq!(headline(&evaluate("t3=7", None)), "No two of the 3 topics are co-partitioned.");
    assert_eq!(evaluate("t3=7&join=none", None).outliers().count(), 0);
}

#[test]
fn range_piles_partitions_on_the_first_consumers() {
    let report = evaluate("topics=5&b=6&members=4&panel=consumers", None);
    assert_eq!(report.consumers.rows.iter().map(|row| row.partitions).collect::<Vec<_>>(), [10, 10, 5, 5]);
    // Round robin repeats after two topics here, so it keeps this pair together and splits the topic between them.
    let report = evaluate("a.name=x1&b.name=x3&t3.name=x2&b=6&members=4&assignor=roundrobin&panel=consumers", None);
    assert_eq!(headline(&report), "Matching partitions of x1 and x2 are on different consumers.");
}

#[test]
fn consumer_load_does_not_depend_on_the_compared_pair() {
    let topics =
        "t3=5&t3.client=sarama-hash&t3.salt=4&t4=7&t4.client=librdkafka-murmur2&t4.null=20&members=4&steps=join";
    for assignor in Assignor::ALL {
        let loads = ["a,b", "t3,t4", "t4,a"].map(|pair| {
            let report = evaluate(&format!("{topics}&assignor={}&pair={pair}", assignor.id()), None);
            assert_eq!(report.issues, []);
            report.consumers.rows.iter().map(|row| (row.partitions, row.weight)).collect::<Vec<_>>()
        });
        assert!(loads.iter().all(|load| *load == loads[0]), "{}: {loads:?}", assignor.id());
    }
}

#[test]
fn links_round_trip() {
    for fields in [
        "topics=1",
        "topics=1&a.name=market-updates",
        "t9=4&t5.seen=k+3&t4.client=rest-proxy&pair=t5,t4",
        "redis.keys=literal&assumed=a,topics",
    ] {
        let (scenario, issues) = link::read(fields, None);
        assert_eq!(issues, []);
        assert_eq!(link::read(&link::write(&scenario).0, None).0, scenario, "{fields}");
    }
    let (scenario, _) = link::read("t3=12&t3.seen=user-42+4&pair=t3,a", None);
    assert_eq!((scenario.a.place(Some(b"user-42")), scenario.seen[0].len()), (Placement::At(4), 1));
}

#[test]
fn topic_201_is_refused() {
    for fields in ["topics=200&topics=201", "topics=200&t201=4"] {
        let report = evaluate(fields, None);
        let said = Voice::new(&report, &Words::of(Lang::En)).all();
        assert!(said.issues[0].text.starts_with("Cannot add topic 201: a scenario can have at most 200 topics."));
        assert_eq!(report.settings.topics, 200);
    }
}

#[test]
fn a_value_is_assumed_until_it_is_set() {
    let assumed = |edits: &str| evaluate(&format!("assumed=topics,a,a.client,b&{edits}"), None).settings.assumed;
    assert_json_eq!(assumed("a=6"), ["topics", "a.client", "b"]);
    assert_json_eq!(assumed("a=x"), ["topics", "a", "a.client", "b"]);
    assert_json_eq!(assumed("topics=1"), ["a", "a.client"]);
    assert_json_eq!(assumed("pair=b,a"), ["b", "b.client", "a"]);
    let ticket = Voice::new(&evaluate("topics=1&assumed=a", None), &Words::of(Lang::En)).markdown("", None);
    assert!(ticket.contains("Assumed from the example: 6 partitions."), "{ticket}");
}

#[test]
fn redis_keys_are_hashed_as_typed() {
    for other in ["", "&tags=on&a.salt=4&redis.more=x:<key>"] {
        let report = evaluate(&format!("panel=redis&redis.keys=literal{other}"), Some("session:9f8a"));
        assert_eq!(headline(&report), "session:9f8a is in slot 12296, on master 2.");
    }
    let report = evaluate("panel=redis&redis.keys=literal", Some(SCAN));
    assert_eq!(report.redis.masters.iter().map(|master| master.keys).collect::<Vec<_>>(), [258, 290, 2453]);
    assert!(headline(&report).starts_with("The hash tag {acme} puts"));
    assert_eq!(report.redis.hot_tags[0].keys as usize, SCAN.matches("{acme}").count());

    for (command, slots) in [("MGET a b", &[15495, 3300][..]), ("foo", &[12182]), ("CLUSTER KEYSLOT foo", &[12182])] {
        let report = evaluate(&format!("panel=redis&redis.keys=literal&redis.command={command}"), None);
        assert_eq!(report.redis.rows.iter().map(|row| row.keys[0].slot).collect::<Vec<_>>(), slots);
    }
}

#[test]
fn the_slot_chart_of_many_keys_shows_masters_and_tags() {
    let report = evaluate("panel=redis&redis.keys=literal", Some(SCAN));
    let words = Words::of(Lang::En);
    let voice = Voice::new(&report, &words);
    let drawn = svg(Chart::Slots, &report, &Look::new(Chart::Slots, 944.0, voice.labels()));
    for text in [">8.6% of the keys<", ">82% of the keys<", ">acme<", ">+1,799 more<", ">11304<"] {
        assert!(drawn.contains(text), "{text}");
    }
    assert!(crate::support::legend(&report, &voice).iter().any(|entry| entry.text == "same slot"));
}

#[test]
fn charts_tell_real_keys_apart() {
    let keys = ["user:1001", "user:2001", "user:3001", "cache:home", "tenant:{acme}:order:123"];
    for (fields, chart) in [("", Chart::Mapping), ("topics=1", Chart::Mapping), ("panel=redis", Chart::Slots)] {
        let report = evaluate(fields, Some(&keys.join("\n")));
        let drawn = svg(chart, &report, &Look::new(chart, 692.0, Voice::new(&report, &Words::of(Lang::En)).labels()));
        // A hash tag is a text of its own.
        let text: String = drawn.split('<').filter_map(|tag| Some(tag.split_once('>')?.1.trim())).collect();
        assert!(keys.iter().all(|key| text.contains(key)), "{fields}");
    }
}

#[test]
fn a_clicked_key_has_one_label() {
    let report = evaluate("pin=BBCA", None);
    let pick = Some(copartition::report::Pick::Key { id: 0 });
    let look = Look::new(Chart::Mapping, 692.0, Voice::new(&report, &Words::of(Lang::En)).labels());
    assert_eq!(svg(Chart::Mapping, &report, &Look { pin: pick, hover: pick, ..look }).matches("0 → 2").count(), 1);
}

#[test]
fn the_report_names_the_topic_that_is_not_co_partitioned() {
    let (scenario, issues) = link::read("v1:a.name=orders&b=6&b.name=payments&t3=8&t3.name=refunds", None);
    let report = report(&scenario, issues);
    let outliers: Vec<_> = report.outliers().map(|topic| (topic.id, topic.partitions, topic.differs.clone())).collect();
    assert_json_eq!(outliers, [("t3", 8, vec!["count"])]);
    assert_eq!(report.outlier_pair().unwrap().map(|topic| topic.name.as_str()), ["orders", "refunds"]);
    assert_json_eq!((report.verdict.id, report.settings.topics, report.is_single()), ("topics-differ", 3, false));
}
