//! What `inspect` concludes from offsets and sampled records. Each fault has a healthy twin.

use std::cmp::Reverse;

use copartition::{
    hash::{crc32, murmur2},
    input::snapshot::{self, Offsets},
    rng::SplitMix64,
    say::{Voice, Words},
    scenario::Lang,
    survey::{Encoding, Join, JoinVerdict, Log, Record, Topic},
};

const MINUTE: u64 = 60_000;
const NOW: u64 = 1_798_500_000_000;

fn java(key: &str, count: u32) -> u32 {
    (murmur2(key.as_bytes()) & 0x7fff_ffff) % count
}

/// A record's key, its partition, its age in milliseconds and whether it is a tombstone.
type Written = (Option<Vec<u8>>, u32, u64, bool);

/// Of each partition, the last 200 records are read, and 50 from each of the earlier points that `inspect` reads.
fn sampled(count: u32, is_stream: bool, records: impl Iterator<Item = Written>) -> Topic {
    let mut records: Vec<_> = records.collect();
    records.sort_by_key(|record| Reverse(record.2));
    let mut partitions = vec![Vec::new(); count as usize];
    for (key, partition, age, is_tombstone) in records {
        let (mut record, all) = (Record::default(), &mut partitions[partition as usize]);
        (record.partition, record.offset, record.is_tombstone) = (partition, all.len() as u64, is_tombstone);
        (record.key, record.time) = (key.map(Into::into), Some(NOW - age));
        all.push(record);
    }
    let mut log = Log::default();
    log.is_stream = is_stream;
    for (partition, all) in partitions.iter().enumerate() {
        let (older, newest) = all.split_at(all.len().saturating_sub(200));
        let read = |records: &[Record], window| {
            let mut records = records.to_vec();
            for record in &mut records {
                record.window = Some(window);
            }
            records
        };
        log.newest.extend(read(newest, 0));
        let back = [1, 5, 19, 99].into_iter().filter_map(|times| older.len().checked_sub(200 * times));
        let starts = [0, older.len() / (count as usize + 1) * (partition + 1)].into_iter().chain(back);
        for (window, start) in (1..).zip(starts) {
            log.older.extend(read(&older[start..older.len().min(start + 50)], window));
        }
    }
    let end = partitions.iter().map(|all| Some(all.len() as u64)).collect();
    let (earliest, readings) = (vec![Some(0); count as usize], vec![Offsets { end, ..Offsets::default() }]);
    Topic::from_log(snapshot::Topic { name: "t".into(), is_compacted: !is_stream, earliest, readings }, log)
}

/// A stream of records, each as its key, its partition and its age in milliseconds.
fn stream(count: u32, records: impl Iterator<Item = (Option<String>, u32, u64)>) -> Topic {
    sampled(count, true, records.map(|(key, partition, age)| (key.map(Into::into), partition, age, false)))
}

/// A row that Java wrote with this partition count, this many minutes ago.
fn row(key: &str, count: u32, minutes: u64) -> Written {
    (Some(key.into()), java(key, count), minutes * MINUTE, false)
}

/// One user a minute. `count` gives the partition count by age.
fn users(minutes: u64, count: impl Fn(u64) -> u32) -> impl Iterator<Item = Written> {
    (0..minutes).map(move |age| row(&format!("user-{age}"), count(age), age))
}

fn with_healthy(topic: &Topic, minutes: u64) -> JoinVerdict {
    let count = topic.partitions() as u32;
    Join::of(&sampled(count, true, users(minutes, |_| count)), topic, true).verdict
}

/// The headlines of a topic's problems, its warnings and its notes.
fn said(topic: &Topic) -> String {
    let words = Words::of(Lang::En).without_secrets();
    let problems = topic.problems().into_iter().map(|report| Voice::new(report, &words).sentence().plain());
    problems.chain(topic.warnings(&words)).chain(topic.notes(&words)).collect::<Vec<_>>().join(" ")
}

/// Joins a healthy stream with one of a record a minute, for three days. `change` gets a record's age in minutes, its key and partition.
fn verdict(change: impl Fn(u64, String, u32) -> (Option<String>, u32)) -> JoinVerdict {
    let topic = |change: &dyn Fn(u64, String, u32) -> (Option<String>, u32)| {
        let records = (0..3 * 24 * 60).rev().map(|age| {
            let key = format!("user-{age}");
            let partition = java(&key, 6);
            let (key, partition) = change(age, key, partition);
            (key, partition, age * MINUTE)
        });
        stream(6, records)
    };
    Join::of(&topic(&|_, key, partition| (Some(key), partition)), &topic(&change), true).verdict
}

#[test]
fn null_keys_break_a_join_unless_they_are_strays() {
    let with_nulls =
        |is_null: fn(u64) -> bool| verdict(|age, key, partition| ((!is_null(age)).then_some(key), partition));
    assert_eq!(with_nulls(|age| age % 10 < 3), JoinVerdict::FormatsDiffer);
    assert_eq!(with_nulls(|age| age == 7), JoinVerdict::Aligned);
}

#[test]
fn a_second_producer_has_ended_only_after_a_day() {
    let with_job = |runs: fn(u64) -> bool| {
        verdict(|age, key, partition| {
            let partition = if runs(age) { crc32(key.as_bytes()) % 6 } else { partition };
            (Some(key), partition)
        })
    };
    assert_ne!(with_job(|age| (40..52).contains(&(age % 60))), JoinVerdict::Aligned);
    assert_ne!(with_job(|age| (600..1_200).contains(&age)), JoinVerdict::Aligned);
    assert_eq!(with_job(|age| (2_880..3_480).contains(&age)), JoinVerdict::Aligned);
    // The current producer replaced the one that wrote from the start.
    assert_eq!(with_job(|age| age > 600), JoinVerdict::Aligned);
}

#[test]
fn hot_keys_are_found_on_any_partitions() {
    let on = |partition, nth| {
        (0..1_000).map(|n| format!("tenant-{n}")).filter(|key| java(key, 12) == partition).nth(nth).unwrap()
    };
    let mut rng = SplitMix64::new(101);
    let random: Vec<Vec<_>> = (0..20).map(|round| (0..2 + round % 2).map(|_| rng.below(12)).collect()).collect();
    for partitions in
        [vec![0, 1], vec![0, 0], vec![0, 1, 2], vec![3, 3, 9], vec![0, 2, 4], vec![5, 5, 5]].into_iter().chain(random)
    {
        let hot: Vec<_> = partitions.iter().enumerate().map(|(nth, partition)| on(*partition, nth)).collect();
        // Two keys have 35% each, or three have 15%.
        let twentieths = if hot.len() == 2 { 7 } else { 3 };
        let records = (0..12_000_u64).rev().map(|age| {
            let key = hot.get((age % 20 / twentieths) as usize).cloned().unwrap_or_else(|| format!("user-{age}"));
            (Some(key.clone()), java(&key, 12), age * 1_000)
        });
        let topic = stream(12, records);
        let headline = Voice::new(&topic.load, &Words::of(Lang::En)).sentence().lead.plain();
        assert!(
            topic.hot_key().is_some() && hot.iter().all(|key| headline.contains(key)),
            "{partitions:?}: {headline}"
        );
    }
    // A topic that grew from 2 to 12 partitions has similar totals.
    let grown = (0..6_000_u64).rev().map(|age| {
        let key = format!("user-{age}");
        (Some(key.clone()), java(&key, if age < 2_000 { 12 } else { 2 }), age * 1_000)
    });
    assert!(stream(12, grown).hot_key().is_none());
}

#[test]
fn a_stream_that_grew_says_so() {
    let grown = sampled(12, true, users(2_000, |age| if age < 500 { 12 } else { 6 }));
    let text = said(&grown);
    assert!(text.contains("grew from 6 to 12 partitions between") && text.contains("KTable"), "{text}");
    assert!(grown.has_misplaced_history());
    assert_eq!(said(&sampled(12, true, users(2_000, |_| 12))), "");
}

#[test]
fn keys_in_another_case_break_a_join() {
    let keyed = |prefix| sampled(6, true, (0..600).map(|age| row(&format!("{prefix}-{age}"), 6, age)));
    assert_eq!(with_healthy(&keyed("USER"), 600), JoinVerdict::FormatsDiffer);
    let cause = keyed("user").describe_broken_join(&keyed("USER"), &Words::of(Lang::En)).unwrap();
    assert!(cause.contains("upper and lower case"));
    assert_eq!(with_healthy(&keyed("ORDER"), 600), JoinVerdict::Undecided);
}

#[test]
fn tombstones_of_a_repair_are_no_fault_but_deletes_that_miss_are() {
    let deletes = |partition: fn(&str) -> u32| {
        (0..600).map(|id| format!("user-{id}")).filter(move |key| partition(key) != java(key, 8)).map(move |key| {
            let partition = partition(&key);
            (Some(key.into_bytes()), partition, 0, true)
        })
    };
    let table = |more: Vec<Written>| sampled(8, false, users(600, |_| 8).chain(more));
    let old_rows = || (0..600).map(|id| row(&format!("user-{id}"), 6, 1_000));
    let compacted = table(deletes(|key| java(key, 6)).collect());
    assert_eq!(with_healthy(&compacted, 600), JoinVerdict::Aligned);
    assert!(compacted.problems().is_empty() && said(&compacted).contains("as after a repair"));
    let uncompacted = table(old_rows().step_by(3).chain(deletes(|key| java(key, 6))).collect());
    assert_eq!(with_healthy(&uncompacted, 600), JoinVerdict::Aligned);

    let unfinished = table(old_rows().chain(deletes(|key| java(key, 6)).take(100)).collect());
    assert_eq!(with_healthy(&unfinished, 600), JoinVerdict::KeysApart);
    let stray = table(deletes(|key| crc32(key.as_bytes()) % 8).take(200).collect());
    assert_eq!(with_healthy(&stray, 600), JoinVerdict::PartitionersDiffer);
    assert!(said(&stray).contains("the rows are not deleted"), "{}", said(&stray));
}

#[test]
fn a_heartbeat_is_named_and_the_other_keys_are_judged() {
    let with = |key: &'static str, count| {
        let beats = (0..120).map(|beat| (Some(key.into()), beat % 6, u64::from(beat) * 5 * MINUTE, false));
        sampled(6, true, users(600, move |age| if age % 2 == 0 { count } else { 6 }).chain(beats))
    };
    let healthy = with("heartbeat", 6);
    assert_eq!(with_healthy(&healthy, 600), JoinVerdict::Aligned);
    assert!(healthy.problems().is_empty() && said(&healthy).contains("The key heartbeat is on most partitions"));
    assert_eq!(with_healthy(&with("heartbeat", 5), 600), JoinVerdict::KeysApart);
    // The other topic has this key in one partition.
    assert_eq!(with_healthy(&with("user-7", 6), 600), JoinVerdict::KeysApart);
}

#[test]
fn no_finding_has_a_secret() {
    const SECRET: &str = "u:9f8e7d6c5b4a39281706f5e4d3c2b1a0";
    let with = |secrets: Vec<(u32, u64)>| {
        let steady = (0..36_000).map(|age| format!("user-{age}")).zip(0..).map(|(key, age)| (java(&key, 6), key, age));
        let secrets = secrets.into_iter().map(|(partition, age)| (partition, SECRET.into(), age));
        said(&stream(6, steady.chain(secrets).map(|(partition, key, age)| (Some(key), partition, age * 1_000))))
    };
    let hot_until = |seconds: u64| (0..30_000).map(|index| (java(SECRET, 6), seconds + index / 3)).collect();
    let broadcast = (0..600).map(|index| (index % 6, u64::from(index / 6) * 60)).collect();
    for (records, finding) in [(hot_until(0), "has been hot"), (hot_until(7_200), "was hot"), (broadcast, "heartbeat")]
    {
        let text = with(records);
        assert!(text.contains(finding) && text.contains("u:9f8e…") && !text.contains("7d6c"), "{text}");
    }
}

#[test]
fn a_hot_key_that_ended_is_a_dated_note() {
    let hot_until = |minutes: u64| {
        let steady = (0..36_000).map(|age| (Some(format!("user-{age}")), age));
        let hot = (0..30_000).map(|index| (Some("acme".to_string()), minutes * 60 + index / 3));
        stream(6, steady.chain(hot).map(|(key, age)| (key.clone(), java(&key.unwrap(), 6), age * 1_000)))
    };
    let ended = hot_until(120);
    assert!(ended.problems().is_empty(), "{}", said(&ended));
    assert!(said(&ended).contains("acme was hot on partition") && said(&ended).contains("ended between"));
    assert!(hot_until(0).hot_key().is_some());
    // A pause of two minutes is no end.
    assert_ne!(hot_until(2).problems().len(), 0);
}

#[test]
fn shares_are_weighted_by_the_offsets_that_the_sample_stands_for() {
    for (new_rows, truth) in [(6_600, 89.0), (48_000, 20.0)] {
        let text = said(&sampled(12, false, users(60_000, |age| if age < new_rows { 12 } else { 6 })));
        assert!(text.contains("Estimated for the whole topic"), "{text}");
        let share: f64 = text.split(", 6 partitions: ").nth(1).unwrap().split('%').next().unwrap().parse().unwrap();
        assert!((share - truth).abs() < 12.0, "{text}");
    }
}

#[test]
fn a_timestamp_is_not_a_schema_header() {
    let encoding = |key: fn(u64) -> Vec<u8>| {
        sampled(6, true, (0..300).map(|id| (Some(key(id)), (id % 6) as u32, id, false))).sample.encoding
    };
    let of_join = |id: u64| [&(NOW + id * 977).to_be_bytes()[..], &[(id % 2) as u8], b"user-1"].concat();
    assert_eq!(encoding(of_join), Encoding::Binary);
    // The ids of Confluent Cloud start with the same bytes as a timestamp.
    let of_cloud = |id: u64| [&[0, 0, 1, 0x86, 0xa1, 16][..], format!("user-{id:03}").as_bytes()].concat();
    assert_eq!(encoding(of_cloud), Encoding::Schema(vec![100_001]));
}

#[test]
fn a_live_producer_with_an_old_count_is_restarted_and_not_copied() {
    let advice = |count: fn(u64) -> u32| {
        let topic = sampled(16, false, users(6000, count));
        let verdict = Voice::new(&topic.producer, &Words::of(Lang::En)).verdict();
        format!("{} {:?}", said(&topic), verdict.advice)
    };
    let live = advice(|age| if age % 3 == 0 { 12 } else { 16 });
    assert!(live.contains("still uses 12 partitions, not 16") && live.contains("Restart"), "{live}");
    let ended = advice(|age| if age > 3000 { 12 } else { 16 });
    assert!(ended.contains("grew from 12 to 16") && ended.contains("copy the topic"), "{ended}");
}

/// A topic with a record a minute, whose key is a function of its age.
fn keyed(is_stream: bool, key: impl Fn(u64) -> Vec<u8>) -> Topic {
    let record = |age| {
        let key = key(age);
        let partition = (murmur2(&key) & 0x7fff_ffff) % 6;
        (Some(key), partition, age * MINUTE, false)
    };
    sampled(6, is_stream, (0..900).map(record))
}

#[test]
fn keys_with_other_bytes_are_shown_with_their_difference() {
    type Key = fn(u64) -> Vec<u8>;
    const CARD: u64 = 4_111_111_111_110_000;
    let (text, json): (Key, Key) = (|n| format!("u-{n}").into(), |n| format!(r#"{{"id":{n},"t":1}}"#).into());
    let secret: Key = |n| format!("u:9f8e7d6c5b4a39281706f5e4d3c2b1a{n}").into();
    let pairs: [(Key, Key, &str); 7] = [
        (text, |n| format!("u-{n}\r").into(), r"‹u-0› in t, and ‹u-0\r› in t"),
        (text, |n| format!("\"u-{n}\"").into(), r#"‹u-0› in t, and ‹"u-0"› in t"#),
        (json, |n| format!(r#"{{"id": {n}, "t": 1}}"#).into(), r#"‹{"id":0,"t":1}› in t, and ‹{"id": 0, "t": 1}›"#),
        (
            |n| (n as i32 + 1).to_be_bytes().into(),
            |n| (n + 1).to_be_bytes().into(),
            "integer 1 in t, and the 8-byte long 1",
        ),
        (text, |n| format!("other-{n} ").into(), "For example, t has ‹u-"),
        (|n| (CARD + n).to_be_bytes().into(), |n| (CARD + n).to_string().into(), "long 4111… in t, and ‹4111…›"),
        (secret, |n| format!("u:9f8e7d6c5b4a39281706f5e4d3c2b1a{n}\r").into(), r"‹u:9f8e…› in t, and ‹u:9f8e…\r›"),
    ];
    let words = Words::of(Lang::En);
    for (one, other, expected) in pairs {
        let [a, b] = [one, other].map(|key| keyed(true, key));
        let reason = a.describe_broken_join(&b, &words).unwrap_or_default();
        assert!(reason.contains(expected), "{expected}: {reason}");
        assert!([&a, &b].iter().all(|topic| topic.describe_encoding(&words) != "binary"));
        assert_eq!(Join::of(&b, &keyed(true, other), true).verdict, JoinVerdict::Aligned, "{expected}");
    }
}

#[test]
fn a_new_schema_id_is_named_beside_the_one_that_the_table_still_has() {
    let framed = |id: u32, n: u64| [&[0][..], &id.to_be_bytes(), &[16], format!("user-{n:03}").as_bytes()].concat();
    let stream = keyed(true, |age| framed(if age < 120 { 34 } else { 21 }, age));
    let reason = stream.describe_broken_join(&keyed(false, |age| framed(21, age)), &Words::of(Lang::En)).unwrap();
    assert!(reason.contains("schema id 34") && reason.contains("schema id 21"), "{reason}");
    assert!(!said(&stream).contains("works"));
    assert_eq!(Join::of(&stream, &keyed(false, |age| framed(34, age)), true).verdict, JoinVerdict::Aligned);
}

#[test]
fn small_partitions_with_repeated_keys_are_hot_only_beyond_chance() {
    let topic = |busiest: u64, quietest: u64| {
        // Every key has three records, and all partitions but two have five keys.
        let keys = (0..).map(|n| format!("k-{n}"));
        let of_partition = |partition| {
            let count = match partition {
                7 => busiest / 3,
                8 => quietest / 3,
                _ => 5,
            };
            keys.clone().filter(move |key| java(key, 200) == partition).take(count as usize)
        };
        let records = (0..200).flat_map(of_partition).flat_map(|key| [1, 2, 3].map(|minutes| row(&key, 200, minutes)));
        sampled(200, true, records)
    };
    for quietest in [3, 15] {
        assert_eq!(said(&topic(36, quietest)), "");
        let hot = said(&topic(150, quietest));
        assert!(hot.contains("Partition 7 of t is hot"), "{hot}");
    }
}

#[test]
fn a_sample_and_a_verdict_have_their_json_names() {
    let sample = serde_json::json!(sampled(6, true, users(1, |_| 6)).sample);
    for field in ["nullKeys", "emptyKeys", "scatteredKeys"] {
        assert_eq!(sample[field], 0, "{field}");
    }
    assert_eq!(sample["encoding"]["id"], "text");
    assert_eq!(serde_json::json!(JoinVerdict::PartitionersDiffer), "partitioners-differ");
}
