//! Incidents whose cause is in the given facts: it leads the answer, and further true facts never take it away.

use super::{command, facts::orders, finish};

/// Both streams.
fn answer(args: &str) -> String {
    let ended = finish(command(args).args(["--lang", "en"]).current_dir("../tests/fixtures/observed/causes"), None);
    ended.out + &ended.said
}

#[test]
fn the_answer_has_the_cause_and_nothing_that_is_refuted() {
    let join = |clients: &str, keys: &str| format!("join {clients} --keys {keys}");
    for (args, expected, never) in [
        ("range-hidden.txt range-hidden-later.txt", "The range assignor can use only 3", "Add consumer capacity"),
        ("tasks-max.txt tasks-max-group.txt tasks-max-later.txt", "sink connector", "partitioner.class"),
        ("sink-class-yaml.txt", "partitioner.class lays out files", "custom partitioner"),
        ("fixed-partition.txt fixed-partition-sample.txt", "whatever the key", "Confidence: low"),
        ("old-count.txt old-count-later.txt old-count-sample.txt", "Restart the producer", "too few distinct"),
        ("old-count.txt old-count-later.txt old-count-sample.txt panel=producer", "Restart that producer", "copy"),
        ("old-count.txt old-count-sample.txt panel=load", "a producer that still uses 3", "Current traffic misses"),
        ("product-named.txt", "The partitioner of my-topic changed from murmur2", "The producer of"),
        ("others-fine.txt others-fine-later.txt", "logs-5", "Other consumers are not"),
        ("owned-unread.txt owned-unread-later.txt", "assign() with a subset", "just started"),
        ("owned-unread.txt", "just started", "assign()"),
        ("load salt-only.txt -p 5 --client node-rdkafka", "finer key", "No keys"),
        ("totals-as-records.txt", "not keys", "partition count"),
        (&join("t:10:librdkafka-fnv1a-random v:10:goka", "tick-says-different.txt"), "fnv1a", "different sign"),
        (&join("t:10:kafka-connect v:10:goka", "goka-hasher.txt"), "WithViewHasher", "another client"),
        ("ksql-null-partition.txt", "null keys", "several partitions"),
        ("only-null-keys.txt --partitions 3 --client java", "cannot be joined", "No keys to route"),
        ("move-database.txt", "cluster-databases", "invalid"),
        ("refuted-by-client.txt --client kafka-go-round-robin", "for each message", "constant key"),
        ("refuted-by-client.txt", "constant key", "for each message"),
    ] {
        let answer = answer(args);
        assert!(answer.contains(expected) && !answer.contains(never), "{args}\n{answer}");
    }
}

#[test]
fn what_is_true_stays_named_whatever_fact_comes_next() {
    // Each truth has the ways in which an answer can name it.
    let incidents: [(&[&str], &[&[&str]]); 7] = [
        (
            &["second-look-loses.txt", "second-look-loses-later.txt"],
            &[&["1, 3, 5 of logs"], &["keys are not the cause"]],
        ),
        (&["others-fine.txt", "others-fine-later.txt"], &[&["1, 3"], &["1, 3, 5", "logs-5"]]),
        (
            &["range-hidden.txt", "range-hidden-later.txt"],
            &[&["range assignor"], &["on orders"], &["on clicks"], &["on views"]],
        ),
        (&["owned-unread.txt", "owned-unread-later.txt"], &[&["2, 3 of readings"]]),
        (
            &["old-count.txt", "old-count-later.txt", "old-count-sample.txt"],
            &[&["Partition 3 of jobs", "misses partition 3"], &["old partition count", "old count"]],
        ),
        (
            &["fixed-partition.txt", "fixed-partition-sample.txt", "--client=librdkafka"],
            &[&["partition 0"], &["set in the producer", "sets the partition"]],
        ),
        (&["only-null-keys.txt", "--partitions=3", "--client=java"], &[&["null key", "no keys"]]),
    ];
    for (facts, truths) in incidents {
        let answers: Vec<_> = orders(facts).into_iter().map(|order| (answer(&order.join(" ")), order)).collect();
        for names in truths {
            let is_named = |answer: &str| names.iter().any(|name| answer.contains(name));
            for (_, earlier) in answers.iter().filter(|(answer, _)| is_named(answer)) {
                for (answer, order) in answers.iter().filter(|(_, order)| order.starts_with(earlier)) {
                    assert!(is_named(answer), "{order:?} loses {names:?} of {earlier:?}\n{answer}");
                }
            }
            assert!(answers.iter().any(|(answer, _)| is_named(answer)), "{names:?} is never named");
        }
    }
}
