//! The titles of Producer's comparisons.

use copartition::chart::Chart;

use super::{PAGE, PHONE, Told, reported, texts};

/// The texts of the chart of three records that Java wrote to 6 partitions.
fn drawn(settings: &str, width: f64) -> Vec<String> {
    let report = reported(&format!("v1:panel=producer&a.seen=BBCA+0;ANTM+1;ASII+2&{settings}"), None);
    texts(Chart::Producer, &report, &Told("").look(Chart::Producer, width)).into_iter().map(|(text, _)| text).collect()
}

#[test]
fn producers_are_named_with_a_setting_that_differs() {
    for (settings, names) in [
        ("b=8", ["Java, 6 partitions", "Java, 8 partitions"]),
        ("b=1", ["Java, 6 partitions", "Java, 1 partition"]),
        ("b=6&b.format=json", ["Java, text", "Java, json"]),
        ("b=6&b.client=sarama-hash", ["Java", "Sarama"]),
    ] {
        for (width, names) in [(PAGE, &names[..]), (PHONE, &names[1..])] {
            let mut titles = drawn(settings, width);
            titles.retain(|text| text.starts_with("Java") || text.starts_with("Sarama"));
            assert_eq!(titles, names, "{settings}");
        }
    }
}

#[test]
fn a_long_client_is_shortened_before_its_partition_count() {
    let texts = drawn("b.client=confluent-kafka-python", PHONE);
    assert!(texts.iter().any(|text| text.starts_with("con") && text.ends_with(", 8 partitions")), "{texts:?}");
}
