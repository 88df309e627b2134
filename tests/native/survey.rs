//! What `inspect` concludes from offsets and sampled records. Each fault has a healthy twin.

use copartition::{
    hash::{crc32, murmur2},
    input::snapshot::{self, Offsets},
    survey::{Join, JoinVerdict, Log, Record, Topic},
};

const MINUTE: u64 = 60_000;
const NOW: u64 = 1_798_500_000_000;

fn java(key: &str, count: u32) -> u32 {
    (murmur2(key.as_bytes()) & 0x7fff_ffff) % count
}

/// A stream of records in the order of time, each as its key, its partition and its age in milliseconds.
fn stream(count: u32, records: impl Iterator<Item = (Option<String>, u32, u64)>) -> Topic {
    let (mut log, mut ends) = (Log::default(), vec![0; count as usize]);
    log.is_stream = true;
    for (key, partition, age) in records {
        let mut record = Record::default();
        (record.partition, record.offset) = (partition, ends[partition as usize]);
        (record.key, record.time) = (key.map(|key| key.into_bytes().into()), Some(NOW - age));
        ends[partition as usize] += 1;
        log.newest.push(record);
    }
    let readings = vec![Offsets { end: ends.into_iter().map(Some).collect(), ..Offsets::default() }];
    Topic::from_log(
        snapshot::Topic { name: "t".into(), is_compacted: false, earliest: vec![Some(0); count as usize], readings },
        log,
    )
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
        |is_null: fn(u64) -> bool| verdict(|age, key, partition| (Some(key).filter(|_| !is_null(age)), partition));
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
    let on = |partition| (0..1_000).map(|n| format!("tenant-{n}")).find(|key| java(key, 12) == partition).unwrap();
    for partitions in [[0, 1], [1, 0], [0, 5], [7, 11]] {
        let hot = partitions.map(on);
        let records = (0..6_000_u64).rev().map(|age| {
            let key = hot.get((age % 20 / 7) as usize).cloned().unwrap_or_else(|| format!("user-{age}"));
            (Some(key.clone()), java(&key, 12), age * 1_000)
        });
        assert!(stream(12, records).hot_key().is_some(), "{partitions:?}");
    }
    // A topic that grew from 2 to 12 partitions has similar totals.
    let grown = (0..6_000_u64).rev().map(|age| {
        let key = format!("user-{age}");
        (Some(key.clone()), java(&key, if age < 2_000 { 12 } else { 2 }), age * 1_000)
    });
    assert!(stream(12, grown).hot_key().is_none());
}
