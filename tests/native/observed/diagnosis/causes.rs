//! Causes that are named only if the output shows them, and next steps that fit what was pasted.

use std::fmt::Write;

use copartition::{
    input::{Input, classify},
    redis::topology,
};

use super::{paste, said};

/// A group description from each partition's topic, consumer and lag.
fn group(end: u64, topics: &[(&str, &[(u8, u64)])]) -> String {
    let mut text = String::from("GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n");
    for (topic, partitions) in topics {
        for (partition, (consumer, lag)) in partitions.iter().enumerate() {
            writeln!(text, "g {topic} {partition} {} {end} {lag} c{consumer} /h c", end - lag).unwrap();
        }
    }
    text
}

#[track_caller]
fn assert_says(texts: &[&str], fields: &str, expected: &str, never: &str) {
    let said = said(texts, fields);
    assert!(said.contains(expected) && !said.contains(never), "{said}");
}

#[test]
fn the_remainder_is_blamed_only_if_exactly_the_consumers_with_more_partitions_lag() {
    let lags = |end, [a, b, c]: [u64; 3]| group(end, &[("t", &[(0, a), (0, a), (1, b), (1, b), (2, c), (3, 0)])]);
    let first = lags(900_000, [50_000, 50_000, 0]);
    assert_says(&[&first], "", "6 partitions of t do not divide among 4", "thread dump");
    for other in [[50_000, 0, 0], [50_000; 3]] {
        assert_eq!(paste(&[&lags(900_000, other)], "").answer.id, "slow-consumer");
    }
    for (lag, expected) in [(53_000, "uneven-share"), (59_000, "slow-consumer")] {
        assert_eq!(paste(&[&first, &lags(910_000, [lag, lag, 0])], "").answer.id, expected);
    }
}

#[test]
fn a_lag_of_one_is_explained() {
    assert_says(&[&group(500, &[("t", &[(0, 1), (1, 1)])])], "", "offset + 1", "No problem");
    assert_says(&[&group(500, &[("t", &[(0, 1), (0, 2)])])], "", "--members", "exactly 1");
}

#[test]
fn more_consumers_do_not_help_one_partition() {
    let [first, second] = [400_000, 405_000].map(|lag| group(2 * lag, &[("a", &[(0, lag)]), ("b", &[(0, 0)])]));
    assert_says(&[&first], "", "only one partition", "add consumers");
    assert_says(&[&first, &second], "", "only one partition", "add consumers");
}

#[test]
fn a_changelog_needs_the_count_of_a_listed_topic() {
    let id = |facts: &str| paste(&[], &format!("observed.add=source+topics;count+app-s-changelog+4;{facts}")).answer.id;
    assert_eq!(id("count+in+1"), "changelog-count");
    assert_eq!(id("count+in+1;count+app-s-repartition+4"), "some-counts-equal");
}

#[test]
fn range_is_blamed_only_for_its_own_assignment() {
    for (facts, expected, never) in [
        ("held++0,2,2;owner+a+3,2;owner+b+3,2", "round-robin assignor", "client bug"),
        ("held++2,2,0;owner+a+1,1,2,2", "different subscriptions", "round-robin assignor"),
        ("held++2,2,0", "--describe", "round-robin assignor"),
    ] {
        assert_says(&[], &format!("observed.add=source+group;{facts}"), expected, never);
    }
}

#[test]
fn pasted_output_is_not_asked_for() {
    for (facts, panel, command) in [
        ("source+offsets;end+t+9000,0,9100,0;source+config;client+java", "load", "producer.log"),
        ("source+offsets;end+a+900,900;end+b+900", "mapping", "get-offsets"),
        ("source+offsets;end+t+900;source+topics;count+t+1", "load", "kafka-topics"),
    ] {
        assert_says(&[], &format!("observed.add={facts}&panel={panel}"), "partition", command);
    }
}

#[test]
fn a_healthy_group_lists_no_redis_check() {
    let redis = "observed.add=source+masters;master+a+9000,8192;master+b+9000,8192&panel=consumers";
    assert_says(&[&group(9000, &[("t", &[(0, 0), (1, 0)])])], redis, "by consumer, lag.", "observed.");
}

#[test]
fn other_layouts_are_read_without_false_alarms() {
    for (text, expected, never) in [
        ("|partition|lag|at|end|\n|0|310000|570000|880000|\n|1|0|880000|880000|", "310,000", "truncated"),
        ("Partition\tLogSize\tConsumer Offset\tLag\n0\t9000\t-1\t9001\n1\t9000\t-1\t9001", "even", "behind"),
        ("connector.class=io.confluent.connect.s3.S3SinkConnector\ntopics=t", "--group connect-", "kcat"),
        (
            "w_1 | partitions assigned: [TopicPartition{topic=a,partition=0,offset=-1001,error=None}]\nw_2 | partitions assigned: []",
            "1 of 2 consumers is idle",
            "truncated",
        ),
    ] {
        assert_says(&[text], "", expected, never);
    }
}

#[test]
fn a_caption_is_not_a_truncated_row() {
    for (between, is_incomplete) in [("After 5 minutes:", false), ("events:", true), ("events:3", true), ("...", true)]
    {
        let text = format!(
            "Before\nevents:0:500\nevents:1:501\nevents:2:502\n{between}\nevents:0:600\nevents:1:601\nevents:2:602"
        );
        assert_eq!(paste(&[&text], "").observed.unwrap().is_incomplete(), is_incomplete, "{between}");
    }
}

fn offsets(ends: &[u64]) -> String {
    ends.iter().enumerate().fold(String::new(), |text, (partition, end)| format!("{text}t:{partition}:{end}\n"))
}

#[test]
fn an_exact_alternation_needs_few_records() {
    assert_eq!(paste(&[&offsets(&[20, 0, 20, 0, 20, 0, 21, 0])], "").answer.id, "alternating");
    assert_eq!(paste(&[&offsets(&[20, 0, 3, 0, 11, 0, 6, 0])], "").answer.id, "uneven-batches");
}

#[test]
fn a_growing_partition_without_a_row_has_no_consumer() {
    let described = group(9_000, &[("t", &[(0, 2), (1, 2)])]);
    let before = offsets(&[9_100, 9_100, 500]);
    assert_says(
        &[&described, &before, &offsets(&[9_900, 9_900, 1_300])],
        "",
        "Partition 2 of t gets records",
        "No backlog",
    );
    assert_ne!(paste(&[&described, &before, &offsets(&[9_900, 9_900, 500])], "").answer.id, "unassigned");
}

#[test]
fn consumers_of_one_topic_each_probably_have_different_subscriptions() {
    let first: &[(u8, u64)] = &[(0, 0), (0, 0), (1, 0), (1, 0)];
    let apart = group(9_000, &[("a", first), ("b", &[(2, 0), (2, 0), (3, 0), (3, 0)])]);
    assert_says(&[&apart], "", "subscribe to different topics", "sticky assignor");
    let crossed = group(9_000, &[("a", first), ("b", &[(1, 0), (1, 0), (0, 0), (0, 0)])]);
    assert_says(&[&crossed], "", "sticky assignor", "subscribe to different topics");
}

#[test]
fn a_pipeline_is_not_answered_by_its_first_command() {
    let is_command = |text: &str| matches!(classify(text.as_bytes()), Input::RedisCommand(_));
    assert!(!is_command("redis-cli KEYS 'draft:*' | xargs redis-cli -c DEL"));
    assert!(is_command("redis-cli KEYS 'draft:*' | wc -l"));
}

#[test]
fn the_last_check_of_a_cluster_counts() {
    let check = |slots: [&str; 2]| {
        let master = |n: usize| {
            format!("M: {} 192.0.2.{n}:7000\n   slots:[{}] (1 slots) master\n", n.to_string().repeat(40), slots[n - 1])
        };
        format!(">>> Performing Cluster Check (using node 192.0.2.1:7000)\n{}{}", master(1), master(2))
    };
    let (cluster, _) = topology::read((check(["0-8191", "8192-16383"]) + &check(["0-99", "100-16383"])).as_bytes());
    assert_eq!(
        [0, 1].map(|master| cluster.masters[master].ranges.clone()),
        [0..=99, 100..=16_383].map(|range| vec![range])
    );
}
