//! Against librdkafka's mock cluster, which has neither group descriptions nor topic configuration.

use copartition_inspect::kafka::rdkafka::{
    Offset, TopicPartitionList,
    consumer::{BaseConsumer, CommitMode, Consumer},
    mocking::MockCluster,
    producer::DefaultProducerContext,
    types::RDKafkaRespErr,
};
use serde_json::{Value, json};

use super::assert_has;
use super::brokers::{Brokers, CRC32, JAVA, WAIT, customers, unique_name, with_hot};
use super::history::{self, Record, record, topic};

pub struct Cluster(MockCluster<'static, DefaultProducerContext>);

impl Brokers for Cluster {
    fn address(&self) -> String {
        self.0.bootstrap_servers()
    }

    fn create(&self, partitions: i32, _: &str) -> String {
        let name = unique_name();
        self.0.create_topic(&name, partitions, 1).unwrap();
        name
    }
}

impl Cluster {
    fn new() -> Self {
        Self(MockCluster::new(3).unwrap())
    }

    fn topic(self, name: &str, partitions: i32, settings: &str, keys: &[Vec<u8>]) -> Self {
        self.0.create_topic(name, partitions, 1).unwrap();
        for partition in 0..partitions {
            self.0.partition_leader(name, partition, Some(partition % 3 + 1)).unwrap();
        }
        self.write(name, settings, keys);
        self
    }

    pub fn healthy() -> Self {
        Self::new().topic("orders", 6, JAVA, &customers()).topic("payments", 6, JAVA, &customers())
    }
}

#[test]
fn healthy_topics_pass_every_check() {
    let cluster = Cluster::healthy();
    let out = cluster.inspect("orders payments --expect aligned --max-skew 1.5", 0).out;
    assert_has(&out, &["The topics are co-partitioned.", "600 of 600 shared keys", "Sampled 1,200 records"]);
    let found = &cluster.json("")["inspect"];
    assert_eq!([&found["topics"][0]["problems"], &found["joins"], &found["gaps"]], [&json!([]); 3]);
    assert_has(&cluster.inspect("orders payments --max-mb 0 --expect aligned", 2).out, &["partial", "Cannot tell"]);
}

#[test]
fn each_partitioner_is_identified_with_each_codec() {
    let cluster = Cluster::new()
        .topic("a", 6, &format!("{JAVA} compression.codec=gzip"), &customers())
        .topic("b", 6, &format!("{CRC32} compression.codec=zstd"), &customers())
        .topic("c", 6, "partitioner=fnv1a compression.codec=lz4", &customers())
        .topic("d", 8, &format!("{JAVA} compression.codec=snappy"), &customers());
    let found = &cluster.json("a b c d")["inspect"];
    for (index, client) in ["java", "librdkafka-consistent-random", "sarama-hash", "java"].into_iter().enumerate() {
        assert_has(&found["topics"][index]["producers"][0]["alike"].to_string(), &[&format!("\"{client}\"")]);
    }
    assert_eq!(found["joins"][0]["verdict"], "counts-differ");
    assert_has(&cluster.inspect("a b --expect aligned", 1).out, &["different partitioners", "murmur2_random"]);
}

#[test]
fn key_bytes_that_differ_break_a_join_and_unrelated_keys_decide_nothing() {
    let prefixed = |prefix: &[u8]| customers().iter().map(|key| [prefix, key].concat()).collect::<Vec<_>>();
    let longs: Vec<_> = (0..600_i64).map(|number| number.to_be_bytes().into()).collect();
    let cluster = Cluster::new()
        .topic("avro-1", 6, JAVA, &prefixed(&[0, 0, 0, 0, 1]))
        .topic("avro-2", 6, JAVA, &prefixed(&[0, 0, 0, 0, 2]))
        .topic("long", 6, JAVA, &longs)
        .topic("text", 6, JAVA, &customers())
        .topic("other", 6, JAVA, &prefixed(b"x"));
    let out = cluster.inspect("avro-1 avro-2 long --expect aligned", 1).out;
    assert_has(&out, &["different schema ids", "schema 2", "serialized differently"]);
    assert!(!out.contains("unknown"));
    assert_has(&cluster.inspect("text other --expect aligned", 2).out, &["Cannot tell"]);
}

#[test]
fn the_overview_lists_problems_first() {
    let cluster = Cluster::healthy()
        .topic("tenants", 6, JAVA, &with_hot("acme"))
        .topic("visits", 6, JAVA, &with_hot(""))
        .topic("unused", 6, JAVA, &[])
        .topic("_schemas", 1, JAVA, &[]);
    cluster.write("payments", CRC32, &customers());
    let found = cluster.json("");
    let topics = found["inspect"]["topics"].as_array().unwrap();
    let mut problems: Vec<_> = topics.iter().map(|topic| topic["problems"][0].as_str().unwrap_or("")).collect();
    problems[..3].sort_unstable();
    assert_eq!(problems, ["empty-keys", "hot-key", "several-writers", "", ""]);
    assert_has(&cluster.inspect("--match s$ --internal --all --markdown", 0).out, &["schemas |", "would break a join"]);
    assert_has(&cluster.inspect("orders unused", 0).out, &["no record of unused was read"]);
    // Half the traffic, but only a quarter of the sample.
    let out = cluster.inspect("tenants --max-skew 2", 1).out;
    let share: f64 = out.split("acme has about ").nth(1).unwrap().split('%').next().unwrap().parse().unwrap();
    assert!((share - 50.0).abs() < 3.0);
    assert_has(&cluster.inspect("visits payments --lang id", 0).out, &["key kosong"]);
}

#[test]
fn every_hot_key_is_named_and_salted() {
    let keys = [with_hot("acme"), with_hot("acme"), vec![b"globex".to_vec(); 700]].concat();
    let out = Cluster::new().topic("tenants", 6, JAVA, &keys).inspect("tenants", 0).out;
    let out = out.split_whitespace().collect::<Vec<_>>().join(" ");
    assert_has(&out, &["acme (", "globex (", "Salt the keys acme and globex"]);
}

#[test]
fn a_hot_key_that_looks_like_a_secret_is_shortened() {
    let [one, other] = ["9f8e7d6c5b4a39281706f5e4d3c2b1a0", "1b2c7d6c5b4a39281706f5e4d3c2b1a0"];
    let long = format!(r#"{{"tenant":"acme-logistics-and-partners","session":"{one}"}}"#);
    let framed =
        |name: &str| -> Vec<_> { with_hot(name).iter().map(|key| [&[0, 0, 0, 0, 7], &key[..]].concat()).collect() };
    let cluster = Cluster::healthy()
        .topic("one", 6, JAVA, &with_hot(&format!("user:{one}")))
        .topic("two", 6, CRC32, &[with_hot(one), with_hot(one), vec![other.into(); 700]].concat())
        .topic("long", 8, JAVA, &with_hot(&long))
        .topic("framed", 6, JAVA, &framed(one))
        .topic("name", 6, JAVA, &framed("acme"));
    for (args, expected) in [
        ("one", "user:9f8e…"),
        ("one --markdown", "user:9f8e…"),
        ("two", "Salt the keys 9f8e… and 1b2c…"),
        ("long", "9f8e…"),
        ("framed", "0000…"),
        ("name", "000000000761636d65"),
        ("two orders", "9f8e…"),
        ("long orders", "9f8e…"),
        ("--all", "user:9f8e…"),
    ] {
        let out = cluster.inspect(args, 0).out.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_has(&out, &[expected]);
        // The start and the end of the secret, and its start in hex.
        assert!(["7d6c", "b1a0", "39663865"].iter().all(|part| !out.contains(part)), "{args}: {out}");
    }
}

#[test]
fn a_group_has_its_lag_and_nothing_is_committed_or_created() {
    let cluster = Cluster::healthy();
    let consumer = |group| cluster.config(&format!("group.id={group}")).create::<BaseConsumer>().unwrap();
    let consumers = ["billing", "copartition-inspect"].map(consumer);
    let mut offsets = TopicPartitionList::new();
    offsets.add_partition_range("orders", 0, 5);
    offsets.set_all_offsets(Offset::Offset(10)).unwrap();
    consumers[0].commit(&offsets, CommitMode::Sync).unwrap();
    let state = || {
        let committed =
            consumers.each_ref().map(|one| one.committed_offsets(offsets.clone(), WAIT).unwrap().to_topic_map());
        (committed, consumers[0].fetch_metadata(None, WAIT).unwrap().topics().len())
    };
    let before = state();

    let writes = "-X enable.auto.commit=true -X group.id=billing -X allow.auto.create.topics=true";
    let found = cluster.json(&format!("--group billing --for 1 {writes}"));
    let topics = found["observed"]["topics"].as_array().unwrap();
    let lag: u64 = topics[0]["lag"].as_array().unwrap().iter().filter_map(Value::as_u64).sum();
    assert_eq!((topics.len(), lag, &found["observed"]["members"]), (1, 540, &Value::Null));
    assert_has(&cluster.inspect("--group billing --for 1", 0).out, &["members could not be listed"]);
    assert_has(&cluster.inspect(&format!("ordres {writes}"), 2).said, &["ordres does not exist", "Ignored: enable."]);
    assert_has(&cluster.inspect("--group biling", 2).said, &["group biling"]);
    assert_eq!(state(), before);
}

#[test]
fn a_dead_broker_gives_a_partial_result() {
    let cluster = Cluster::healthy();
    let cluster = cluster.topic("alive", 1, JAVA, &customers());
    cluster.0.broker_down(2).unwrap();
    assert_has(
        &cluster.inspect("orders payments --expect aligned --timeout 5", 2).out,
        &["orders [1, 4] (broker ", "Cannot tell", "Java"],
    );
    assert!(!cluster.inspect("alive --max-skew 2", 0).out.contains("partial"));
}

#[test]
fn a_denied_topic_gives_a_partial_result() {
    let cluster = Cluster::healthy().topic("salaries", 6, JAVA, &[]);
    cluster.0.topic_error("salaries", RDKafkaRespErr::RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED).unwrap();
    let out = cluster.inspect("orders payments salaries --expect aligned", 2).out;
    assert_has(&out, &["Could not read salaries", "authorization failed", "Cannot tell"]);
}

#[test]
fn a_failed_connection_is_one_line_without_credentials() {
    let cluster = Cluster::new();
    for (args, cause) in [
        (
            "-X security.protocol=sasl_plaintext -X sasl.mechanism=PLAIN -X sasl.username=app -X sasl.password=hunter2",
            "SASL",
        ),
        ("-X sasl.pasword=hunter2", "sasl.pasword"),
        ("-X hunter2", "NAME=VALUE"),
        ("app:hunter2@host", "Name each topic"),
    ] {
        let said = cluster.inspect(&format!("{args} --timeout 5"), 2).said;
        assert_has(&said, &[cause]);
        assert_eq!(said.lines().count(), 1);
    }
}

#[test]
fn old_rows_are_checked() {
    history::old_rows_are_checked(&Cluster::new(), false);
}

#[test]
fn time_and_size_matter() {
    history::time_and_size_matter(&Cluster::new());
}

#[cfg(unix)]
#[test]
fn the_opened_page_has_the_findings_and_the_address_of_the_terminal() {
    use copartition::say::{Voice, Words};
    let (cluster, words) = (Cluster::new(), Words::of(copartition::scenario::Lang::En));
    let open = |records: Vec<Record>| {
        let name = topic(&cluster, "delete", records.into_iter());
        let (out, report) = cluster.opened(&name);
        let line = out.lines().find_map(|line| line.strip_prefix("- ").filter(|line| line.starts_with(&name)));
        (line.map(String::from), Voice::new(&report, &words).conditional().with_whole_names().all())
    };
    let users = || history::users(|_| 6);

    let (line, healthy) = open(users().collect());
    assert!(line.is_none() && healthy.notes.iter().all(|note| note.id != "inspect"));
    let large = users().map(|record| Record { bytes: if record.partition == 2 { 400 } else { 20 }, ..record });
    let burst = users().chain((0..3000).map(|index| record("acme corp", 6, index)));
    for (records, finding) in [(large.collect(), "By bytes, partition 2"), (burst.collect(), "acme corp had one burst")]
    {
        let (line, said) = open(records);
        assert_has(&said.sentence.plain(), &[finding, &line.unwrap()]);
    }
    let (_, hot) = open(users().chain((0..500).map(|index| record("acme", 6, index * 1200))).collect());
    assert_has(&hot.sentence.plain(), &["acme has been hot"]);

    let uneven = Cluster::new().topic("orders", 6, JAVA, &customers()).topic("payments", 8, JAVA, &customers());
    let (_, report) = uneven.opened("orders payments");
    let scenario = copartition::scenario::link::read(&format!("{}&panel=mapping", report.link), None).0;
    let fixes = Voice::new(&copartition::report::report(&scenario, Vec::new()), &words).verdict().fixes;
    let commands: String = fixes.into_iter().map(|fix| fix.command).collect();
    assert_has(&commands, &[&format!("--bootstrap-server {} --alter", uneven.address())]);
}

#[test]
#[cfg(unix)]
fn a_broken_join_opens_on_the_pair_that_differs() {
    let cluster = Cluster::healthy().topic("refunds", 8, JAVA, &customers()).topic("mixed", 6, JAVA, &customers());
    cluster.write("mixed", CRC32, &customers());
    let open = |topics| {
        let report = cluster.opened(topics).1;
        (format!("{}: {}, {}", report.settings.panel, report.settings.a.name, report.settings.b.name), report)
    };
    let (first_screen, report) = open("refunds orders payments");
    assert_eq!(first_screen, "mapping: orders, refunds");
    assert!(report.answer.tone == "off" && !report.verdict.fixes.is_empty());
    assert_eq!(open("orders payments mixed").0, "producer: mixed, orders");
    assert_eq!(open("orders payments").0, "producer: orders, payments");
    assert_eq!(cluster.json("refunds orders payments")["settings"]["panel"], "producer");
}

#[test]
fn commits_are_awaited() {
    history::commits_are_awaited(&Cluster::new());
}

#[test]
fn a_consumer_that_commits_later_than_the_others_is_awaited() {
    let cluster = Cluster::healthy();
    let consumer: BaseConsumer = cluster.config("group.id=billing").create().unwrap();
    let commit = |first_partition, last_partition, offset| {
        let mut offsets = TopicPartitionList::new();
        offsets.add_partition_range("orders", first_partition, last_partition);
        offsets.set_all_offsets(Offset::Offset(offset)).unwrap();
        consumer.commit(&offsets, CommitMode::Sync).unwrap();
    };
    commit(0, 5, 10);
    let out = std::thread::scope(|scope| {
        scope.spawn(|| {
            for second in 1..=16 {
                std::thread::sleep(std::time::Duration::from_secs(1));
                commit(0, 4, 10 + second);
            }
            commit(5, 5, 60);
        });
        cluster.inspect("--group billing", 0).out
    });
    let out = out.split_whitespace().collect::<Vec<_>>().join(" ");
    assert_has(&out, &["The group kept up", "idle consumers were not checked", "--members"]);
}

#[test]
fn key_formats_are_read_by_majority() {
    let cluster = Cluster::new();
    let keyed = |key: &dyn Fn(u8) -> Vec<u8>| topic(&cluster, "", (1..120).map(|id| record(key(id), 6, 0)));
    let join = |a: &str, b: &str, status| cluster.inspect(&format!("{a} {b} --expect aligned"), status).out;
    let text = |id| format!("user-{id}").into_bytes();
    let users = keyed(&text);
    assert_has(
        &join(&users, &keyed(&|id| if id == 7 { b"caf\xe9\n".into() } else { text(id) }), 0),
        &["1 key is in another format"],
    );

    let avro = |schema| keyed(&|id| vec![0, 0, 0, 0, schema, 0x82, 0x81, id]);
    assert_has(&join(&avro(1), &avro(2), 1), &["different schema ids"]);
    let long = |id| (20_000_000 + i64::from(id)).to_be_bytes().to_vec();
    assert_has(&join(&keyed(&long), &keyed(&|id| if id == 7 { b"test".into() } else { long(id) }), 0), &["8 bytes"]);

    let json = |field: &str| keyed(&|id| format!("{{\"{field}\":{id}}}").into());
    join(&json("id"), &json("id"), 0);
    assert_has(&join(&json("id"), &json("customer_id"), 1), &["serialized differently"]);

    let windowed = (1..120).map(|id| Record {
        key: Some([text(id), 1_790_000_000_000_u64.to_be_bytes().into()].concat()),
        ..record(text(id), 6, 0)
    });
    assert_has(&join(&users, &topic(&cluster, "", windowed), 0), &["windowed"]);
}

#[test]
fn the_overview_leaves_out_noise() {
    let numbers: Vec<_> = (0..600).map(|id| id.to_string().into()).collect();
    let cluster = Cluster::healthy().topic("ids", 6, JAVA, &numbers).topic("rows", 8, CRC32, &numbers).topic(
        "tiny",
        6,
        JAVA,
        &numbers[..9],
    );
    let quiet = cluster.inspect("", 0).out;
    assert!(quiet.starts_with("Topics with findings: 0 of 5.") && !quiet.contains("rows"));
    let all = cluster.inspect("--all", 0).out;
    let tiny: Vec<_> = all.lines().find(|line| line.starts_with("tiny")).unwrap().split_whitespace().collect();
    assert_eq!(tiny[4..6], ["–", "9"]);
}

#[test]
fn commands_name_the_given_brokers() {
    let cluster = Cluster::healthy().topic("wide", 8, JAVA, &customers());
    assert_has(&cluster.inspect("orders wide", 0).out, &[&format!("--bootstrap-server {} --alter", cluster.address())]);
}

/// Only a check sets the status, and it does not follow the tone of an answer.
#[test]
fn the_exit_status_reports_the_check_that_was_asked_for() {
    let cluster = Cluster::new();
    // The further records are spread over the same 6,000 s, and `extra` gets each one's age.
    let with = |extra: fn(i64) -> Record, records: i64| {
        let ages = (0..records).map(|index| index * 6000 / records * 1000 + index % 6);
        topic(&cluster, "delete", history::users(|_| 6).chain(ages.map(extra)))
    };
    let keyless = |age: i64| Record { key: None, partition: (age % 1000) as i32, age, bytes: 20 };
    let heavy = |age| record("acme", 6, age);
    let even = with(keyless, 0);
    let [few_null_keys, many_null_keys] = [4, 900].map(|records| with(keyless, records));
    let [uneven, hot] = [400, 3000].map(|records| with(heavy, records));
    for (args, status) in [
        (format!("{even} {few_null_keys} --expect aligned"), 0),
        (format!("{even} {many_null_keys} --expect aligned"), 1),
        (format!("{even} {many_null_keys}"), 0),
        (format!("{even} {hot} --expect aligned"), 0),
        (format!("{uneven} --max-skew 1.5"), 0),
        (format!("{uneven} --max-skew 1.1"), 1),
        (format!("{hot} --max-skew 1.5"), 1),
        (hot.clone(), 0),
        (format!("{even} --expect aligned"), 2),
        (format!("{even} {hot} --expect ok"), 2),
    ] {
        println!("{args}");
        cluster.inspect(&args, status);
    }
}
