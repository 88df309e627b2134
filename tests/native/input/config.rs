//! Configuration and group descriptions give only the clients and settings that they show.

use copartition::{
    input::{Input, classify},
    say::{Voice, Words},
    scenario::Lang,
    scenario::Setting,
    scenario::TopicId,
};
use proptest::{prelude::*, sample::select, test_runner::RngSeed};

use super::{fields, open, said};

const JAVA: &str = "bootstrap.servers=b:9092\nkey.serializer=org.apache.kafka.common.serialization.StringSerializer";
/// Producers with their default partitioner.
const DEFAULTS: &[&str] = &[
    JAVA,
    "spring:\n  kafka:\n    bootstrap-servers: b:9092\n    producer:\n      key-serializer: org.apache.kafka.common.serialization.StringSerializer",
    "from confluent_kafka import Producer\np = Producer({\n  'bootstrap.servers': 'b:9092',\n})",
    "const { Kafka } = require('kafkajs')\nconst p = kafka.producer({\n  idempotent: true,\n})",
    "cfg := sarama.NewConfig()\ncfg.Producer.Idempotent = true",
    "w := &kafka.Writer{\n  Topic: \"o\",\n}",
    "$c = new RdKafka\\Conf();\n$c->set('metadata.broker.list', 'b');\n$p = new RdKafka\\Producer($c);",
    "output {\n  kafka {\n    bootstrap_servers => \"b:9092\"\n  }\n}",
    "<match a>\n  @type kafka2\n  brokers b:9092\n</match>",
];
const NAMES: &[&str] =
    &["partitioner", "partitioner.class", "PARTITIONER_CLASS_CONFIG", "createPartitioner", "Balancer", "partition"];
/// `§` is the name and `¤` the value.
const SYNTAXES: &[&str] = &[
    "§ ¤",
    "\"§\" to ¤,",
    "\"§\" -> ¤",
    "a, b, §, ¤,",
    "<entry key=\"§\" value=\"¤\"/>",
    "<§>¤</§>",
    "§,",
    "§ =\n  ¤",
    "§=\\\n  ¤",
    "§: >-\n  ¤",
    "§: *¤",
    ":§ ¤",
    ".with§(¤)",
    "$ run --§ ¤",
    "/* ours */ §=¤",
    "* §=¤",
    "#define § ¤",
    "id \"#1\" § ¤",
    "{{ § }}",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn an_inserted_partitioner_never_gives_the_default(
        base in select(DEFAULTS), name in select(NAMES), syntax in select(SYNTAXES), value in "By[A-Z][a-z]{2,6}", at in 0..60_usize,
    ) {
        // The tools have no preprocessor.
        prop_assume!(!(syntax.starts_with('#') && base.starts_with(['<', 'o'])));
        let line = syntax.replace('§', name).replace('¤', &value);
        let mut lines: Vec<_> = base.lines().collect();
        lines.insert(at % (lines.len() + 1), &line);
        if let Input::Configuration(fields) | Input::ClusterOutput(fields) = classify(lines.join("\n").as_bytes()) {
            prop_assert!(!fields.contains("client+") || fields.contains("client+custom"), "{fields}");
        }
    }
}

#[test]
fn harmless_mentions_keep_the_default() {
    let harmless =
        format!("{JAVA}\n# partitioner.class=a.B\nmax.partition.fetch.bytes=1\npartitioner.ignore.keys=false");
    for text in DEFAULTS.iter().chain([&&*harmless]) {
        assert!(fields(text).contains("note+default-partitioner"), "{text}");
    }
}

#[test]
fn a_setting_means_what_its_library_makes_of_it() {
    let node = |code: &str| format!("const Kafka = require('node-rdkafka');\n{code}");
    for (text, expected) in [
        (
            node("new Kafka.Producer({'metadata.broker.list': 'b', 'partitioner': 'murmur2'});"),
            "client+node-rdkafka;note+dropped",
        ),
        (node("new Kafka.Producer(global, {'partitioner': 'murmur2'});"), "client+node-rdkafka/librdkafka-murmur2"),
        (
            node("const c = {'metadata.broker.list': 'b', 'partitioner': 'murmur2'};\nnew Kafka.Producer(c);"),
            "config;note+unread",
        ),
        (format!("{}\n$c->set('partitioner', 'murmur2');", DEFAULTS[6]), "client+php-rdkafka/librdkafka-murmur2"),
        (DEFAULTS[7].replace("  }", "    partitioner => \"default\"\n  }"), "config;note+unread"),
        (format!("{JAVA}\nsend(new ProducerRecord<>(\"o\", shard(id), id, v));"), "config;note+unread"),
        (format!("{JAVA}\nsend(new ProducerRecord<>(\"o\", key(a, b), \"x, y\"));"), "client+java"),
        (
            r#"{"connector.class":"S3_SINK","partitioner.class":"DefaultPartitioner"}"#.into(),
            "config;note+sink-connector+1;library",
        ),
        (
            "using Confluent.Kafka;\nc.PartitionAssignmentStrategy = PartitionAssignmentStrategy.CooperativeSticky;"
                .into(),
            "assignor+librdkafka-cooperative-sticky",
        ),
    ] {
        assert!(fields(&text).contains(expected), "{text}: {}", fields(&text));
    }
    assert!(said(&open(&fields(DEFAULTS[8])), &Words::of(Lang::En)).contains("crc32, and does not match Java"));
}

#[test]
fn every_limit_is_reported() {
    let yaml = DEFAULTS[1];
    for text in [
        format!("{JAVA}\n{}partitioner.class=a.B", format!("a.b={}\nc.d=true\n", "1".repeat(1000)).repeat(1100)),
        format!("{yaml}\n{}:\n{}", "k".repeat(900), "  a: 1\n  b: 2\n".repeat(1000)),
        format!("{JAVA}\n{}", "kafka.a=1\nkafka.b=true\n".repeat(5000)),
        format!("{yaml}\nx: {}{}", "[".repeat(400), "]".repeat(400)),
        format!("{yaml}\nx: {}{}", "[".repeat(40), "]".repeat(40)),
    ] {
        let observed = open(&fields(&text)).observed.unwrap();
        assert!(observed.is_incomplete() && observed.has_unread_config());
    }
}

#[test]
fn the_client_is_assumed_until_a_partitioner_is_stated() {
    let [default, unread, stated] =
        ["", "producer.setPartition(3)", "partitioner.class=null"].map(|line| fields(&format!("{JAVA}\n{line}")));
    for (first, second, is_assumed) in [(&default, &unread, true), (&unread, &default, true), (&unread, &stated, false)]
    {
        let report = open(&format!("v1:{first}&{second}"));
        assert_eq!(report.settings.assumed.contains(&Setting::Client(TopicId::A)), is_assumed, "{first} {second}");
    }
}

const HEADER: &str = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";

#[test]
fn an_assignor_setting_is_printed_only_for_a_library_that_all_consumers_show() {
    for (one, other, expected) in [
        ("x /h consumer-g-1", "y /h consumer-g-2", "\"partition.assignment.strategy=org.apache"),
        ("x /h rdkafka", "y /h rdkafka", "\"partition.assignment.strategy=range"),
        ("x /h connector-consumer-s-0", "y /h connector-consumer-s-1", "\"consumer.override.partition"),
        ("Xq3vB8nTQ1+zL0aK7yRw2g /h rdkafka", "m4Hd9sPuS6eJc/1WfZt5oA /h rdkafka", "\"group.remote.assignor=range"),
        ("x /h kafkajs", "y /h kafkajs", "Select the range assignor"),
        ("x /h rdkafka", "y /h consumer-g-1", "Select the range assignor"),
    ] {
        let text = format!("{HEADER}\ng a 0 9 9 0 {one}\ng a 1 9 9 0 {other}\ng b 0 9 9 0 {other}\ng b 1 9 9 0 {one}");
        let fixes = format!("{:?}", Voice::new(&open(&fields(&text)), &Words::of(Lang::En)).verdict());
        assert!(fixes.contains(expected), "{one}: {fixes}");
    }
}

#[test]
fn the_notation_of_an_assignment_tells_share_groups_from_consumer_groups() {
    let idle = "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\ng Tn7kE2rYRb-5gVx0LqCj8w /h c 0 -";
    for (assignment, kind) in [("(0)", "type+consumer"), ("o(0)", "type+consumer"), ("o:0", "type+share")] {
        assert!(fields(&format!("{idle}\ng Xq3vB8nTQ1-zL0aK7yRw2g /h c 1 {assignment}")).contains(kind));
    }
}

#[test]
fn streams_may_join_by_foreign_key_or_warm_up() {
    let streams = |facts: &str| open(&format!("v1:observed.add=source+group;type+streams-classic;{facts}"));
    for topic in ["g-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic", "g-j-subscription-registration-topic"] {
        let observed = streams(&format!("owner+a+1;owner+b+1,1;owner+{topic}+1")).observed.unwrap();
        assert!(observed.findings.iter().all(|finding| finding.id != "silent-join"));
    }
    assert!(said(&streams("held++6,6,0"), &Words::of(Lang::En)).contains("warming up"));
}
