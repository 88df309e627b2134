//! Simulated topics with a known truth get one verdict, whichever way they are given and in either order.

use std::{fs, rc::Rc};

use copartition::{
    input::snapshot::{self, Offsets},
    partitioner::{PartitionCount, Placement, catalog::resolve},
    report::{Reason, Report, report},
    rng::SplitMix64,
    say::{Voice, Words},
    scenario::{Given, Lang, Panel, Seen, Sighting, Table, TopicId, Weight, link},
    survey::{self, JoinVerdict},
};

use crate::{json, run};

const CLIENTS: [&str; 3] = ["java", "librdkafka-consistent-random", "sarama-hash"];
const KEYS: u32 = 90;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Truth {
    Healthy,
    HealthyAvro,
    HealthyCustom,
    Unrelated,
    OtherCount,
    OtherClient,
    OtherSchema,
    OtherFormat,
    Pinned,
    TwoClients,
    RoundRobin,
    TwoSchemas,
    TwoFormats,
    NullKeys,
    EarlierCount,
}

/// Each truth with the answer of Producer, a part of its text, and the exit status of `--expect aligned`.
const TRUTHS: [(Truth, &str, &str, i32); 15] = [
    (Truth::Healthy, "written-alike", "have the same partition", 0),
    (Truth::HealthyAvro, "written-alike", "have the same partition", 0),
    (Truth::HealthyCustom, "written-alike", "are co-partitioned", 0),
    (Truth::Unrelated, "undecided", "No key is in both samples", 2),
    (Truth::OtherCount, "written-apart", "A join misses", 1),
    (Truth::OtherClient, "written-apart", "A join misses", 1),
    (Truth::OtherSchema, "written-apart", "different schema ids", 1),
    (Truth::OtherFormat, "written-apart", "serialized differently", 1),
    (Truth::Pinned, "one-partition", "are all on partition 0", 1),
    (Truth::TwoClients, "several-writers", "are on several partitions", 1),
    (Truth::RoundRobin, "split-keys", "are on several partitions", 1),
    (Truth::TwoSchemas, "mixed-keys", "two schema ids", 1),
    (Truth::TwoFormats, "mixed-keys", "two formats", 1),
    (Truth::NullKeys, "null-keys", "have no keys", 1),
    (Truth::EarlierCount, "earlier-count", "fit a partition count of", 1),
];

type Record = (Option<Vec<u8>>, u32);

struct Topic {
    name: &'static str,
    count: u32,
    records: Vec<Record>,
}

fn produce(client: &str, count: u32, keys: &[Vec<u8>]) -> Vec<Record> {
    let (partitioner, count) = (resolve(client).unwrap(), PartitionCount::new(count).unwrap());
    let record = |key: &Vec<u8>| match partitioner.place(Some(key), count) {
        Placement::At(partition) => (Some(key.clone()), partition),
        other => panic!("{other:?}"),
    };
    keys.iter().map(record).collect()
}

fn simulate(truth: Truth, rng: &mut SplitMix64, keys: u32) -> [Topic; 2] {
    let (count, first) = (6 + rng.below(7), rng.below(3) as usize);
    let (client, other_client) = (CLIENTS[first], CLIENTS[(first + 1) % 3]);
    let text: Vec<Vec<u8>> = (0..keys).map(|_| format!("acct-{:09}", rng.below(1_000_000_000)).into()).collect();
    let wrapped =
        |before: &[u8], after: &[u8]| text.iter().map(|key| [before, key, after].concat()).collect::<Vec<_>>();
    let avro = |id| produce(client, count, &wrapped(&[0, 0, 0, 0, id, 28], b""));
    let (plain, quoted) = (produce(client, count, &text), produce(client, count, &wrapped(b"\"", b"\"")));
    let rotated = |shift: u32| {
        (0_u32..).zip(&text).map(|(index, key)| (Some(key.clone()), (index + shift) % count)).collect::<Vec<_>>()
    };
    let orders = match truth {
        Truth::HealthyAvro | Truth::OtherSchema | Truth::TwoSchemas => avro(1),
        Truth::HealthyCustom => rotated(0),
        _ => plain.clone(),
    };
    let payments = match truth {
        Truth::Healthy | Truth::HealthyAvro | Truth::HealthyCustom => orders.clone(),
        Truth::Unrelated => produce(client, count, &wrapped(b"x", b"")),
        Truth::OtherCount => produce(client, count + 2, &text),
        Truth::OtherClient => produce(other_client, count, &text),
        Truth::OtherSchema => avro(2),
        Truth::OtherFormat => quoted,
        Truth::Pinned => produce(client, 1, &text),
        Truth::TwoClients => [plain, produce(other_client, count, &text)].concat(),
        Truth::RoundRobin => [rotated(0), rotated(1)].concat(),
        Truth::TwoSchemas => [avro(1), avro(2)].concat(),
        Truth::TwoFormats => [plain, quoted].concat(),
        Truth::NullKeys => plain.into_iter().map(|(_, partition)| (None, partition)).collect(),
        Truth::EarlierCount => produce(client, count - 2, &text),
    };
    let payments_count = if truth == Truth::OtherCount { count + 2 } else { count };
    [
        Topic { name: "orders", count, records: orders },
        Topic { name: "payments", count: payments_count, records: payments },
    ]
}

impl Topic {
    fn kcat(&self) -> Vec<u8> {
        let lines = self.records.iter().enumerate().flat_map(|(offset, (key, partition))| {
            let length = format!("{}\t", key.as_ref().map_or(-1, |key| key.len() as i64));
            let rest = format!("\t{partition}\t{offset}\t{}\n", 1_760_000_000_000 + offset);
            [length.as_bytes(), key.as_deref().unwrap_or_default(), rest.as_bytes()].concat()
        });
        lines.collect()
    }

    fn seen(&self) -> Seen {
        Seen::of(self.records.iter().map(|(key, partition)| Sighting {
            key: key.as_deref(),
            partition: *partition,
            records: 1,
            offsets: None,
            times: None,
        }))
    }

    fn snapshot(&self) -> survey::Topic {
        let end = |partition| Some(self.records.iter().filter(|record| record.1 == partition).count() as u64);
        let offsets = snapshot::Topic {
            name: self.name.into(),
            is_compacted: true,
            earliest: vec![Some(0); self.count as usize],
            readings: vec![Offsets { end: (0..self.count).map(end).collect(), ..Offsets::default() }],
        };
        survey::Topic::new(offsets, &self.seen())
    }
}

/// The page's report after both samples are pasted: it adopts each client that the records identify.
fn pasted([a, b]: [&Topic; 2], panel: Panel) -> Report {
    let mut keys = Table::new([""]);
    for (key, _) in &a.records {
        keys.push([key.as_deref()], Weight::ONE);
    }
    let given = Given {
        rows: Some((Rc::new(keys.distinct()), Vec::new())),
        seen: [a, b].map(|topic| Some(Rc::new(topic.seen()))).into(),
    };
    let evaluate = |text: &str| report(&link::read_given(text, &given, None).0, Vec::new());
    let mut text =
        format!("v1:origin=own&join=keyed&a={}&b={}&a.seen=*&b.seen=*&panel={}", a.count, b.count, panel.id());
    text += "&assumed=a.client,b.client";
    for id in [TopicId::A, TopicId::B] {
        if let Some(producer) = evaluate(&text).inferred(id).unwrap().producer {
            text += &format!("&{0}.client={1}&{0}.format={2}", id.id(), producer.client, producer.format.id());
        }
    }
    evaluate(&text)
}

fn status_of_verdict(id: &str) -> i32 {
    match id {
        "aligned" => 0,
        "undecided" => 2,
        _ => 1,
    }
}

fn status_of_snapshot([a, b]: &[survey::Topic; 2]) -> i32 {
    match survey::Join::of(a, b, true).verdict {
        JoinVerdict::Aligned => 0,
        JoinVerdict::Undecided => 2,
        _ => 1,
    }
}

#[test]
fn files_pastes_and_snapshots_give_the_true_verdict_in_either_order() {
    let (mut rng, folder, words) = (SplitMix64::new(74), tempfile::tempdir().unwrap(), Words::of(Lang::En));
    for (truth, answer, phrase, status) in TRUTHS.repeat(2) {
        let [orders, payments] = &simulate(truth, &mut rng, KEYS);
        let tone = ["on", "off", "random"][status as usize];
        for topics @ [a, b] in [[orders, payments], [payments, orders]] {
            let case = format!("{truth:?}, {} first", a.name);
            let files = topics.map(|topic| {
                let path = folder.path().join(topic.name);
                fs::write(&path, topic.kcat()).unwrap();
                path.display().to_string()
            });
            let args = format!("{} --a {} --b {} panel=producer", files.join(" "), a.count, b.count);
            let ended = run(&format!("{args} --expect aligned"), None);
            let text = ended.out + &ended.said;
            assert!(ended.status == status && text.contains(phrase), "{case}: {}\n{text}", ended.status);
            let value = json(&args, None);
            assert_eq!(value["answer"]["id"], answer, "{case}");
            assert_eq!(status_of_verdict(value["verdict"]["id"].as_str().unwrap()), status, "{case}");

            let snapshots = topics.map(Topic::snapshot);
            assert_eq!(status_of_snapshot(&snapshots), status, "{case}");
            let opened =
                report(&survey::scenario(&snapshots.each_ref(), None, "panel=producer&join=keyed"), Vec::new());
            for page in [opened, pasted(topics, Panel::Producer)] {
                assert_eq!((page.answer.id.id(), status_of_verdict(page.verdict.id.id())), (answer, status), "{case}");
                assert!(Voice::new(&page, &words).conditional().markdown("", None).contains(phrase), "{case}");
            }
            for panel in [Panel::Mapping, Panel::Alignment, Panel::Trace] {
                let answer = pasted(topics, panel).answer;
                // Trace is about one key, which can match by chance.
                let is_chance = panel == Panel::Trace && answer.reason == Some(Reason::ByChance);
                assert_eq!(if is_chance { "off" } else { answer.tone.id() }, tone, "{case} in {panel:?}");
            }
            for panel in [Panel::Consumers, Panel::Records].into_iter().filter(|_| status != 0) {
                assert_ne!(pasted(topics, panel).answer.tone, "on", "{case} in {panel:?}");
            }
        }
    }
}

#[test]
fn a_small_sample_is_right_or_undecided() {
    let mut rng = SplitMix64::new(75);
    for (truth, .., status) in TRUTHS.repeat(20) {
        let keys = 1 + rng.below(25);
        let [a, b] = &simulate(truth, &mut rng, keys);
        let found = status_of_snapshot(&[a, b].map(Topic::snapshot));
        assert!([status, 2].contains(&found), "{truth:?} with {keys} keys: {found}");
        assert_eq!(
            status_of_verdict(pasted([b, a], Panel::Mapping).verdict.id.id()),
            found,
            "{truth:?} with {keys} keys"
        );
    }
}

#[test]
fn true_facts_never_turn_a_fault_into_an_all_clear_or_too_little_data() {
    let (mut rng, folder) = (SplitMix64::new(77), tempfile::tempdir().unwrap());
    let write = |name: &str, text: String| {
        let path = folder.path().join(name);
        fs::write(&path, text).unwrap();
        path.display().to_string()
    };
    for (truth, _, phrase, _) in TRUTHS[Truth::TwoClients as usize..].repeat(2) {
        let [_, topic] = simulate(truth, &mut rng, KEYS);
        let (count, ends) = (topic.count, topic.snapshot().offsets.readings.remove(0).end);
        // The sample is the whole topic, or a hundredth of it.
        let scale = [1, 100][rng.below(2) as usize];
        let offsets = |part: fn(u64) -> u64| {
            let line = |(partition, end): (usize, &u64)| format!("payments:{partition}:{}\n", part(end * scale));
            ends.iter().flatten().enumerate().map(line).collect::<String>()
        };
        let facts = [
            write("topic.txt", format!("Topic: payments\tPartitionCount: {count}\tReplicationFactor: 1\tConfigs:\n")),
            write("earlier.txt", offsets(|end| end / 2)),
            write("offsets.txt", offsets(|end| end)),
        ];
        let phrases = if truth == Truth::NullKeys { &["no keys", "null key", "no key"][..] } else { &[phrase] };
        for first in 0..facts.len() {
            let args = format!("{} - --a {count}", facts[first..].join(" "));
            let out = run(&args, Some(&topic.kcat())).out;
            assert!(phrases.iter().any(|phrase| out.contains(phrase)), "{truth:?} with {args}: {out}");
            if truth != Truth::NullKeys {
                assert_eq!(json(&args, Some(&topic.kcat()))["answer"]["tone"], "off", "{truth:?} with {args}: {out}");
            }
        }
    }
}

#[test]
fn more_facts_never_lose_a_fault_of_one_topic() {
    let (mut rng, folder) = (SplitMix64::new(76), tempfile::tempdir().unwrap());
    let offsets = folder.path().join("offsets.txt");
    for (truth, _, phrase, _) in &TRUTHS[Truth::Pinned as usize..] {
        if *truth == Truth::NullKeys {
            continue;
        }
        let [_, topic] = simulate(*truth, &mut rng, KEYS);
        let ends = topic.snapshot().offsets.readings.remove(0).end;
        let lines = ends.iter().flatten().enumerate().map(|(partition, end)| format!("payments:{partition}:{end}\n"));
        fs::write(&offsets, lines.collect::<String>()).unwrap();
        for more in
            ["", "panel=load", "panel=plan", "--consumers 3 panel=consumers", "--b 4", offsets.to_str().unwrap()]
        {
            let out = run(&format!("- --a {} {more}", topic.count), Some(&topic.kcat())).out;
            assert!(out.contains(phrase), "{truth:?} with {more}: {out}");
        }
    }
}
