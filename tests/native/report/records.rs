//! The replays of the Records panel, against a simulation that sends and reads every record.

use std::{
    collections::{HashMap, VecDeque},
    fmt::Write,
};

use copartition::{
    assignor::Group,
    chart::{Chart, Look, svg},
    partitioner::Placement,
    report::{
        Report,
        records::{EventKind, EventOutcome, MissCause, RecordsReport},
    },
    say::{Voice, Words},
    scenario::{
        Lang, Scenario, Topic, link,
        replay::{Rollout, Store},
    },
};
use proptest::{prelude::*, sample::select};

use crate::{
    say::preview::{apply, open},
    support::golden::golden,
};

fn replay(fields: &str) -> (Report, RecordsReport) {
    let report = open(&format!("v1:panel=records&{fields}"));
    assert_eq!(report.issues, [], "{fields}");
    let records = report.records.as_deref().unwrap().clone();
    (report, records)
}

/// A record's serialized key and partition.
fn produce(topic: &Topic, key: &[u8]) -> (Vec<u8>, u32) {
    let bytes = topic.serializer().bytes(key).unwrap().into_owned();
    let Placement::At(partition) = topic.place(Some(&bytes)) else { panic!("no fixed partition") };
    (bytes, partition)
}

/// The consumer of each partition of topics A and B.
fn assign(scenario: &Scenario) -> [Vec<Option<u32>>; 2] {
    let topics = [&scenario.a, &scenario.b].map(|topic| (topic.name.as_str(), topic.partitions.get()));
    let group = Group::even(&topics, scenario.consumers.members);
    let assignment = scenario.consumers.assignor.assign(&group).unwrap();
    [0, 1].map(|topic| assignment.owners(&group, topic))
}

/// Stores every row's value in real maps, looks every row up, and returns whether each found its own value.
fn simulate_join(scenario: &Scenario, store: Store) -> Vec<bool> {
    let (rows, owners) = (&scenario.rows, assign(scenario));
    let key = |row, side: usize| rows.cell(row, side.min(rows.columns().len() - 1));
    let reader = |side: usize, partition: u32| match store {
        Store::Partition => partition,
        _ => owners[side][partition as usize].unwrap(),
    };
    let mut stores: HashMap<u32, HashMap<Vec<u8>, &[u8]>> = HashMap::new();
    for value in (0..rows.len()).filter_map(|row| key(row, 0)) {
        let (bytes, partition) = produce(&scenario.a, value);
        let readers =
            if store == Store::Global { (0..scenario.consumers.members).collect() } else { vec![reader(0, partition)] };
        for reader in readers {
            stores.entry(reader).or_default().insert(bytes.clone(), value);
        }
    }
    let look_up = |row| {
        let (bytes, partition) = produce(&scenario.b, key(row, 1)?);
        stores.get(&reader(1, partition))?.get(&bytes).copied()
    };
    (0..rows.len()).map(|row| look_up(row).is_some_and(|found| Some(found) == key(row, 0))).collect()
}

/// Numbers as keys, so that every key format takes them.
fn rows() -> impl Strategy<Value = String> {
    prop::collection::btree_map(0..500_u32, 1..50_u32, 1..25)
        .prop_map(|rows| rows.iter().map(|(key, weight)| format!("{key},{weight}")).collect::<Vec<_>>().join(";"))
}

fn group() -> impl Strategy<Value = String> {
    let assignors = select(&["range", "roundrobin", "sticky", "uniform"][..]);
    (1..8_u32, assignors).prop_map(|(members, assignor)| format!("members={members}&assignor={assignor}"))
}

/// One difference between the topics, or none.
fn difference() -> impl Strategy<Value = &'static str> {
    select(
        &[
            "",
            "b.client=sarama-hash",
            "b.client=platformatic",
            "b.format=long",
            "a.salt=3",
            "a.salt=2&b.salt=4",
            "a.salt=3&b.salt=3",
            "b.null=20",
            "workload=ticks&events=60&b.key=user",
        ][..],
    )
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_lookup_and_rate_is_that_of_a_record_by_record_join(
        (a, b, is_equal) in (1..14_u32, 1..14_u32, any::<bool>()),
        (rows, null) in (rows(), select(&["", ";!null,7"][..])),
        group in group(),
        difference in difference(),
        store in select(Store::ALL),
    ) {
        let b = if is_equal { a } else { b };
        let fields = format!("a={a}&b={b}&rows={rows}{null}&{group}&{difference}&lookup={}", store.id());
        let (scenario, (report, records)) = (link::read(&fields, None).0, replay(&fields));
        let (hits, owners) = (simulate_join(&scenario, store), assign(&scenario));
        prop_assert!(!records.lookups.is_empty());
        for lookup in &records.lookups {
            // The record without a key is not one of the rows.
            let Some(id) = lookup.id else { prop_assert!(!lookup.hit && lookup.key_b.is_none()); continue };
            let [key_a, key_b] = [&lookup.key, &lookup.key_b].map(|key| key.as_deref().unwrap().as_bytes());
            let [a, b] = [produce(&scenario.a, key_a).1, produce(&scenario.b, key_b).1];
            prop_assert_eq!((lookup.a, lookup.b, lookup.hit), (Some(a), Some(b), hits[id as usize]));
            prop_assert_eq!([lookup.consumer_a, lookup.consumer_b], [owners[0][a as usize], owners[1][b as usize]]);
            prop_assert_eq!(lookup.hit, lookup.cause.is_none());
        }

        let weight = |row: usize| scenario.rows.weight(row).thousandths() as f64;
        let all: f64 = (0..hits.len()).map(weight).sum();
        let keyed: f64 = (0..hits.len()).filter(|row| scenario.rows.name(*row).is_some()).map(weight).sum();
        let null_share = f64::from(scenario.b.null_share);
        let found: f64 = (0..hits.len()).filter(|row| hits[*row]).map(weight).sum();
        let shares = records.miss_share.unwrap();
        let missed = 1.0 - found / (all + keyed * null_share / (100.0 - null_share));
        prop_assert!((shares.of(store) - missed).abs() < 1e-3, "{shares:?}, simulated {missed}");

        // Mapping and Consumers compare places only, so they are exact unless keys differ or are null.
        let places = [(shares.partition, report.alignment.share_weight), (shares.consumer, report.consumers.share_weight)];
        for (missed, matched) in places {
            let excess = missed - (1.0 - matched.unwrap());
            prop_assert!(excess > -1e-9 && (excess < 1e-9 || shares.global > 0.0), "{missed} and {matched:?}");
        }
    }

    #[test]
    fn the_stored_value_is_that_of_a_record_by_record_resize(
        (before, added, backlog) in (1..12_u32, 1..9_u32, 0..80_u32),
        rows in rows(),
        group in group(),
        pin in prop::option::of(0..500_u32),
        rollout in select(Rollout::ALL),
    ) {
        let pin = pin.map_or_default(|key| format!("&pin={key}"));
        let (after, way) = (before + added, rollout.id());
        let fields = format!("topics=1&a={before}&change={after}&backlog={backlog}&rows={rows}&{group}&rollout={way}{pin}");
        let (scenario, (_, records)) = (link::read(&fields, None).0, replay(&fields));
        let resize = records.resize.as_ref().unwrap();
        prop_assert_eq!(resize.lag.iter().sum::<u64>(), u64::from(backlog));
        let grown = Topic { partitions: scenario.changed().1, ..scenario.a.clone() };
        let [old, new] = [&scenario.a, &grown].map(|topic| produce(topic, resize.key.as_bytes()).1);
        prop_assert_eq!(resize.partitions, [old, new]);

        for order in &resize.orders {
            let reads = simulate_resize(&resize.lag, [old, new].map(|at| at as usize), after as usize, order.rollout);
            prop_assert_eq!(&reads, &order.versions.into_iter().zip(order.turns).collect::<Vec<_>>());
            prop_assert_eq!(order.is_stale, reads[2].0 != 3);
            prop_assert!(order.rollout == Rollout::Now || !order.is_stale);
        }
        let last = records.events.last().unwrap();
        let outcome = if resize.order().is_stale { EventOutcome::Stale } else { EventOutcome::Newest };
        prop_assert_eq!((last.kind, last.value, last.outcome), (EventKind::Read, Some(resize.order().versions[2]), Some(outcome)));
        prop_assert_eq!(records.step, records.steps);
    }
}

/// Queues every record, and reads one from each partition per turn. Returns the followed key's versions with their turns.
fn simulate_resize(lag: &[u64], [old, new]: [usize; 2], partitions: usize, rollout: Rollout) -> Vec<(u32, u64)> {
    let mut queues: Vec<VecDeque<Option<u32>>> = lag.iter().map(|lag| vec![None; *lag as usize].into()).collect();
    let (mut reads, mut turn) = (Vec::new(), 0);
    match queues[old].make_contiguous() {
        [] => reads.extend([(1, 0), (2, 0)]),
        [only] => (*only, reads) = (Some(2), vec![(1, 0)]),
        [first, .., last] => (*first, *last) = (Some(1), Some(2)),
    }
    let mut consume = |queues: &mut Vec<VecDeque<Option<u32>>>| {
        while queues.iter().any(|queue| !queue.is_empty()) {
            turn += 1;
            reads.extend(queues.iter_mut().filter_map(|queue| Some((queue.pop_front()??, turn))));
        }
    };
    if rollout == Rollout::Drain {
        consume(&mut queues);
    }
    let mut new_topic = vec![VecDeque::new(); partitions];
    queues.resize(partitions, VecDeque::new());
    (if rollout == Rollout::NewTopic { &mut new_topic } else { &mut queues })[new].push_back(Some(3));
    consume(&mut queues);
    consume(&mut new_topic);
    reads
}

const CAUSES: [(&str, MissCause); 9] = [
    ("b=8", MissCause::Count),
    ("b=9&pin=TLKM", MissCause::Count),
    ("b=6&b.client=confluent-kafka-python", MissCause::Partitioner),
    ("b=6&b.client=java-round-robin", MissCause::Partitioner),
    ("b=6&a.format=long&rows=1;2;3;5;8", MissCause::Bytes),
    ("b=6&b.key=user&workload=ticks", MissCause::Key),
    ("b=6&b.null=20", MissCause::NullKey),
    ("b=6&a.salt=4&a.salted=hot", MissCause::Salt),
    ("b=6&members=4&assignor=roundrobin", MissCause::Assignor),
];

#[test]
fn a_join_opens_on_a_miss_with_its_cause() {
    for (fields, cause) in CAUSES {
        let (report, records) = replay(fields);
        assert_eq!(records.lookups[records.step as usize - 2].cause, Some(cause), "{fields}");
        assert_eq!(records.event(records.step).unwrap().outcome, Some(EventOutcome::Miss), "{fields}");
        assert_eq!(report.answer.id, "lookups-miss", "{fields}");
    }
}

#[test]
fn the_rates_of_the_default_example_are_those_of_its_three_stores() {
    let rates = |fields| replay(fields).1.miss_share.map(|shares| [shares.consumer, shares.partition, shares.global]);
    assert_eq!(rates("b=8"), Some([0.72, 0.96, 0.0]));
    assert_eq!(rates("members=1"), Some([0.0, 0.96, 0.0]));
    assert_eq!(rates("b=6&b.null=20"), Some([0.2; 3]));
    // A record meets its value on one of three consumers, and in one of six partitions.
    let [consumer, partition, _] = rates("b=6&b.client=java-round-robin").unwrap();
    assert!((consumer - 2.0 / 3.0).abs() < 1e-12 && (partition - 5.0 / 6.0).abs() < 1e-12);
}

#[test]
fn a_fix_replays_the_same_records_at_the_same_step() {
    let (report, before) = replay("b=8");
    let keys =
        |records: &RecordsReport| records.lookups.iter().map(|one| (one.key.clone(), one.value)).collect::<Vec<_>>();
    for fix in Voice::new(&report, &Words::of(Lang::En)).verdict().fixes {
        let fixed = apply(&open(&format!("{}&{}", report.link, before.place)), &fix.set);
        let after = fixed.records.as_deref().unwrap();
        assert_eq!((keys(after), after.step, fixed.answer.id.id()), (keys(&before), before.step, "lookups-hit"));
    }
}

#[test]
fn a_pinned_key_is_replayed_even_if_it_is_not_in_the_data() {
    let (_, records) = replay("pin=jakarta");
    let own = records.lookups.last().unwrap();
    assert_eq!((records.lookups.len(), records.step, own.key.as_deref(), own.id), (11, 12, Some("jakarta"), None));
    assert_eq!(records.miss_share, replay("b=8").1.miss_share);
    assert_eq!(replay("a.format=long&rows=1;2&pin=jakarta").1.rejected_key.as_deref(), Some("jakarta"));
}

const OBSERVED: &str = "topics=1&a.name=orders&change=8&observed=source+group;group+billing;\
    end+orders+41200,39800,40500,42100,236400,40900;lag+orders+58200,0,5,2,3,1;owner+orders+1,1,2,2,3,3&rows=BBCA,3;TLKM";

#[test]
fn a_resize_uses_the_observed_lag_and_times_the_slowest_consumer() {
    let resize = replay(&format!("{OBSERVED}&rate=1000&capacity=1000")).1.resize.unwrap();
    assert_eq!((resize.is_observed, resize.backlog, resize.order().turns), (true, 58_211, [1, 6, 58_200]));
    // BBCA keeps its consumer three quarters busy, which leaves 250 records a second for the backlog.
    assert_eq!((resize.drain_seconds, resize.catch_up_seconds), (Some(58.2), Some(232.8)));
    assert!(replay(&format!("{OBSERVED}&rate=2000&capacity=1000")).1.resize.unwrap().is_overloaded);
    assert!(!replay(&format!("{OBSERVED}&backlog=9")).1.resize.unwrap().is_observed);
}

/// Every kind of replay, and every reason to have none.
fn variants() -> Vec<String> {
    let others = [
        "members=1",
        "b=6",
        "lookup=partition",
        "lookup=global",
        "b=6&a.salt=2&b.salt=4&lookup=global",
        "a.null=10&join=foreign-key",
        "columns=from+to&a.key=from&b.key=to&rows=ana+budi,3;budi+ana,2&members=1",
        "columns=from+to&a.key=from&b.key=to&rows=ana+ana,3;!null+budi&members=1",
        "a=48&b=64&members=12&workload=uniform",
        "a=10000&b=9999&members=1000&lookup=partition&rows=%F0%9F%98%80%F0%9F%98%80-a-rather-long-key;,2",
        "topics=1&change=8&rollout=drain&rate=100&capacity=80",
        "topics=1&change=8&rollout=new-topic",
        "topics=1&change=8&pin=UNVR",
        "topics=1&change=8&pin=GOTO&backlog=0",
        "story=resize&change.of=b&change=10000&backlog=1000000000",
        OBSERVED,
        "topics=1&change=6",
        "join=none",
        "assignor=share",
        "b.client=custom",
        "rows=",
    ];
    CAUSES.iter().map(|(fields, _)| *fields).chain(others).map(String::from).collect()
}

#[test]
fn the_headlines_are_those_that_were_read() {
    let steps = (0..=2).map(|step| format!("records.step={step}"));
    let steps = steps.chain((0..=6).map(|step| format!("topics=1&change=8&records.step={step}")));
    let reports: Vec<_> = variants().into_iter().chain(steps).map(|fields| (replay(&fields).0, fields)).collect();
    for lang in Lang::ALL {
        let (words, mut out) = (Words::of(*lang), String::new());
        for (report, fields) in &reports {
            let voice = Voice::new(report, &words);
            let verdict = voice.verdict();
            writeln!(out, "{fields}\n  {} ({}): {}", verdict.id, verdict.tone, voice.sentence().plain()).unwrap();
            for line in verdict.ranked().first().map(|fix| &fix.title).into_iter().chain(&verdict.advice) {
                writeln!(out, "  → {line}").unwrap();
            }
        }
        golden(&format!("said/records.{}.txt", lang.id()), &out);
    }
}

#[test]
fn every_step_is_drawn_at_every_width_and_a_miss_shows_null() {
    let words = Words::of(Lang::En);
    for fields in variants() {
        for step in 0..=replay(&fields).1.steps {
            let (report, records) = replay(&format!("{fields}&records.step={step}"));
            for width in [288.0, 640.0, 1_600.0] {
                let look = Look::new(Chart::Records, width, Voice::new(&report, &words).labels());
                let picture = svg(Chart::Records, &report, &look);
                assert_eq!(picture.contains("<text"), records.steps > 0, "{fields}, step {step}");
                let is_null =
                    records.event(step).is_some_and(|event| event.kind == EventKind::Lookup && event.value.is_none());
                assert!(!is_null || picture.contains("null</text>"), "{fields}, step {step}");
            }
        }
    }
}
