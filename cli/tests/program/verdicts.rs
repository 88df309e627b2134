//! Inputs whose answer must say less than it could, or count more than its keys.

use crate::{json, out, run};

const LOAD: &str = "load - -p 12 --client java";

fn lines(header: &str, count: u32, line: impl Fn(u32) -> String) -> String {
    format!("{header}\n") + &(0..count).map(|index| line(index) + "\n").collect::<String>()
}

#[test]
fn spread_records_count_in_the_answer_and_the_limit_but_not_in_load() {
    let keys = b"key,count\nann,1000\nbob,1000\ncy,1000\ndee,1000\neve,1000\nfay,1000\nNULL,24000\n";
    let report = json("- -p 6 --client java panel=load --max-skew 1.4", Some(keys));
    assert_eq!(report["answer"]["id"], "even-load");
    assert!(report["load"]["a"]["maxOverMean"].as_f64() > Some(1.5));
}

#[test]
fn null_keys_in_one_partition_ask_for_offsets() {
    let keyed = out("partitions t:3:java", Some(lines("k", 60, |id| format!("k{id}")).as_bytes()));
    let mut partitions = keyed.lines().skip(1);
    let mut sample = String::from("key,partition\n");
    sample.extend((0..60).map(|id| format!("k{id},{}\n", partitions.next().unwrap())));
    let text = out("- panel=load", Some((sample + &",1\n".repeat(90)).as_bytes()));
    assert!(text.starts_with("60% of the traffic has no key.") && text.contains("sticky batching"), "{text}");
    assert!(text.contains("kafka-get-offsets") && !text.contains("random"), "{text}");
}

#[test]
fn days_keep_their_warning_and_get_no_partitions() {
    let days = lines("date,count", 28, |day| format!("2025-01-{:02},{}", day + 1, 900 + day));
    let text = out(LOAD, Some(days.as_bytes()));
    assert!(text.starts_with("Uneven") && text.contains("at any moment") && !text.contains("Increase"), "{text}");
    let row = |n| format!("S{},2025-{:02}-{:02},{n}.5", n % 2 * n, 1 + n / 56, 1 + n / 2 % 28);
    let text = out(LOAD, Some(lines("shop_id,slot_id,amount", 600, row).as_bytes()));
    assert!(text.contains("keyed by time") && !text.contains("by slot_id"), "{text}");
}

#[test]
fn a_blank_partition_leaves_a_sample_partial() {
    let sample = lines("key,partition", 90, |id| format!("k{id},{}", id % 3));
    let answer = |sample: &str| json("- -p 12 --client java panel=load", Some(sample.as_bytes()))["answer"].clone();
    let with_blank = format!("{sample}last,\n");
    assert_eq!(answer(&with_blank), answer(&sample));
    let text = out(LOAD, Some(with_blank.as_bytes()));
    assert!(text.starts_with("Unique keys should spread evenly.") && text.contains("count of 3, not 12"), "{text}");
}

#[test]
fn what_could_not_be_read_is_named() {
    let partitions = lines("key,partition", 60, |id| format!("inv-{id},{}E+00", id % 6));
    assert!(run("- panel=producer", Some(partitions.as_bytes())).said.contains("Partitions such as “0E+00”"));
    let rejected = lines("tenant,count\nacme,n/a", 40, |id| format!("shop-{id},1"));
    assert!(out(LOAD, Some(rejected.as_bytes())).starts_with("This result omits the rejected rows."));
}

#[test]
fn null_keys_are_not_blamed_on_a_pattern_or_under_a_partition_expression() {
    for (client, offsets, has) in [
        ("kafkajs-2", "7300,0,7310,0,7295,0", "advances twice per record"),
        ("spring-cloud-stream", "0,0,9100,0,0,0", "The producer sets the partition"),
    ] {
        let observed = format!("source+offsets;end+t+{offsets};source+config;client+{client}");
        let link = format!("v1:topics=1&a.name=t&a.seen=!null+2,60&observed={observed}&rows=!null,60&panel=load");
        let text = out(&link, None);
        assert!(text.contains(has), "{text}");
    }
}

#[test]
fn stopping_the_producers_precedes_the_command() {
    let text = out("v1:panel=change&change=12", None);
    let (before, after) = text.split_once("--alter").expect(&text);
    assert!(before.contains("First stop the producers") && !after.contains("First stop"), "{text}");
}

#[test]
fn a_guessed_weight_names_its_flag() {
    let names_flag = |file: &str| run(LOAD, Some(file.as_bytes())).said.contains("--weight none");
    assert!(names_flag("shop,total\nleeds,70\nhull,20\n") && !names_flag("shop,count\nleeds,70\nhull,20\n"));
}

#[test]
fn pasted_text_is_read_as_its_source_means_it() {
    let library = "const { Kafka } = require('@confluentinc/kafka-javascript').KafkaJS;\n";
    let producer = |settings| format!("{library}new Kafka({{ 'bootstrap.servers': 'b:9092' }}).producer({settings});");
    let join = "--a 6 --b 6 --a-client kafka-connect --b-client java join=keyed rows=43;44 panel=mapping";
    for (text, args, has) in [
        (r#"$ redis-cli cluster keyslot "Shop\Models\Basket:7""#.into(), "", "800"),
        ("$ redis-cli\n127.0.0.1:6379> cluster keyslot basket:7\n127.0.0.1:6379> exit".into(), "", "14991"),
        ("SUNIONCARD 2 tags:7 likes:7".into(), "", "tags:{7}"),
        ("cluster keyslot cache:List<User>".into(), "", "cache:List<User>"),
        (r"redis-cli -c GET $'\xac\xedk'".into(), "", "13278"),
        ("ZMOVE a b MIN".into(), "", "needs Redis 8.12"),
        ("SET k:1 1\n".repeat(1_010), "", "Only the first 1,000 lines were kept"),
        ("Connecting to Redis...\n[\"cart:101\",\"session:101\",\"cart:102\"]".into(), "panel=redis", "session:101"),
        (
            "ProducerConfig values:\n\tacks = -1\n\tpartitioner.class = null\n\tpartitioner.rack.aware = false".into(),
            "",
            "murmur2",
        ),
        (producer("{}") + "\nconst config = { kafkaJS: { groupId: 'g' } };", "", "no kafkaJS block"),
        ("LMOVEM a b LEFT RIGHT".into(), "", "needs Redis 8.10"),
        (
            "Existing internal topic a-changelog has invalid partitions. Expected: 10 Actual: 4.".into(),
            "",
            "a-changelog",
        ),
        ("connector.class=io.debezium.X\nkey.converter=a.StringConverter".into(), join, "key.converter decides"),
        (producer("{ kafkaJS: { acks: 1 } }"), "", "with a kafkaJS block"),
        (producer("{ kafkaJS: {} }"), "", "no kafkaJS block"),
        (producer("{}") + "\nkafka.consumer({ kafkaJS: { groupId: 'g' } });", "", "no kafkaJS block"),
    ] {
        let ended = run(&format!("- {args}"), Some(text.as_bytes()));
        assert!(ended.out.contains(has), "{text}\n{}{}", ended.out, ended.said);
    }
}
