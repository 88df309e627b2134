use alloc::{format, string::String};

use crate::{
    report::{Report, report},
    say::{Voice, Words},
    scenario::TopicId,
    scenario::{Lang, link},
};

const OWN: &str = "v1:origin=own&join=keyed&rows=alice;bob;carol;dave;erin";

fn as_given(fields: &str) -> Report {
    let (mut scenario, issues) = link::read(&format!("{OWN}&{fields}"), None);
    scenario.take_as_given(true);
    report(&scenario, issues)
}

fn voice(report: &Report) -> Voice<'_> {
    Voice::new(report, &Words::of(Lang::En)).conditional()
}

/// The sign and the second line.
fn answer(fields: &str) -> (&'static str, String) {
    let report = as_given(fields);
    (report.answer.glyph(), voice(&report).sentence().rest.plain())
}

#[test]
fn a_problem_has_its_sign_and_its_fixes() {
    let report = as_given("assumed=a,b,a.client,b.client,members");
    let voice = voice(&report);
    assert_eq!(voice.sentence().lead.plain(), "Only 1 of 5 keys has matching partitions.");
    assert_eq!(voice.assumptions().plain(), "Assumed: 6 vs 8 partitions, the Java client and text keys.");
    assert_eq!(voice.report.answer.glyph(), "off");
    assert!(voice.verdict().fixes.len() > 1 && voice.verdict().fixes.iter().all(|fix| !fix.set.is_empty()));
}

#[test]
fn matching_topics_have_the_blue_sign_and_the_reason_in_every_tab() {
    let reason = "Both have 6 partitions, text keys and Java’s partitioner.";
    for panel in ["mapping", "alignment", "trace", "consumers", "records"] {
        let (sign, line) = answer(&format!("b=6&assignor=range&assumed=a,a.client,b.client&panel={panel}"));
        let expected = format!("{reason} With librdkafka’s default on one topic, no key would match.");
        assert!(sign == "on" && line.ends_with(&expected), "{panel}: {sign} {line}");
    }
    assert_eq!(answer("b=6"), ("on", reason.into()));
    assert!(answer("b=6&b.client=kafka-python&assumed=a").1.ends_with("text keys and the same partitioner."));
    assert!(answer("b=6&t3=6&topics=3&assumed=a").1.starts_with("All have 6 partitions"));
    assert!(answer("b=6&a.salt=4&b.salt=4&assumed=a").1.contains("pick a bucket at random"));
}

#[test]
fn load_states_its_result_for_a_few_keys() {
    let lead = |fields: &str| voice(&as_given(&format!("panel=load&topics=1&{fields}"))).sentence().lead.plain();
    assert_eq!(lead(""), "Partition 2 gets 2 of 5 keys, and two get none.");
    assert_eq!(lead("rows=alice;bob"), "2 partitions get one key each, and 4 partitions get none.");
    assert_eq!(lead("rows=alice"), "Partition 3 gets the only key.");
}

#[test]
fn load_is_about_the_first_topic_until_the_second_is_touched() {
    let topic = |fields: &str| as_given(&format!("panel=load&assumed=a,a.client,b,b.client&{fields}")).load.hotter;
    assert_eq!(["", "a=6"].map(topic), [Some(TopicId::A); 2]);
    assert_eq!(["b=8", "b.client=java", "b.name=payments", "load.of=b"].map(topic), [Some(TopicId::B); 4]);
    assert!(voice(&as_given("panel=load")).sentence().lead.plain().contains(" in topic-2 get"));
}

#[test]
fn an_open_all_clear_is_neutral_and_names_what_decides_it() {
    let (sign, line) = answer("b=6&a.format=avro-string&b.format=avro-string&assumed=a.client");
    assert!(sign == "neutral" && line.contains("schema ids"), "{sign} {line}");
}

#[test]
fn the_same_settings_get_the_same_sign_with_and_without_keys() {
    for topics in ["b=6", "b=6&t3=6&topics=3"] {
        for panel in ["mapping", "alignment", "consumers"] {
            let fields = format!("{topics}&assignor=range&assumed=a,b,a.client,b.client,members&panel={panel}");
            for (sign, line) in [answer(&fields), answer(&format!("{fields}&rows="))] {
                assert!(sign == "on" && !line.contains("rests on"), "{fields}: {sign} {line}");
            }
        }
    }
}

#[test]
fn a_preview_of_an_all_clear_names_what_decides_it() {
    let [before, after] = ["assumed=a,b", "a=8&assumed=b"].map(as_given);
    let preview = voice(&before).preview(&after, "more-partitions-a");
    assert_eq!(preview.lead.plain(), "With this fix, all 5 keys would match.");
    assert!(preview.rest.plain().starts_with("Both have 8 partitions"));
}

#[test]
fn no_command_changes_a_topic_on_an_assumed_count() {
    let changes_topic = |fields: &str| {
        let report = as_given(fields);
        let voice = voice(&report);
        let exports: String = voice.verdict().fixes.iter().map(|fix| voice.markdown(&fix.id, None)).collect();
        let changes_topic = exports.contains("--alter") || exports.contains("--create");
        assert_ne!(changes_topic, exports.contains("Enter your real counts"), "{fields}: {exports}");
        assert_ne!(changes_topic, exports.contains("--describe"), "{fields}");
        changes_topic
    };
    for panel in ["mapping", "consumers", "records", "change&change=12", "plan"] {
        for count in ["a", "b"] {
            assert!(!changes_topic(&format!("panel={panel}&assumed={count}")), "{panel} {count}");
        }
        assert!(changes_topic(&format!("panel={panel}&assumed=a.client,b.client")), "{panel}");
    }
    assert!(changes_topic("panel=records&assumed=members"));
    assert!(!changes_topic("topics=1&panel=plan&assumed=a,members"));
}

#[test]
fn sampled_records_keep_the_condition() {
    let report = as_given("b=6&a.seen=alice+3&assumed=a,b,a.client,b.client");
    assert!(!report.is_as_given() && !report.missing.is_empty());
    assert!(voice(&report).verdict().fixes.iter().all(|fix| fix.set.is_empty()));
}

#[test]
fn a_join_without_co_partitioning_rests_on_no_partition_count() {
    let assumed = "assumed=a,b,a.client,b.client,members";
    assert!(!answer(&format!("join=global&{assumed}")).1.contains("rests on"));
    let (_, line) = answer(&format!("join=foreign-key&{assumed}"));
    assert!(line.starts_with("That rests on the assumed client of"), "{line}");

    let (scenario, issues) = link::read(&format!("{OWN}&join=global&assumed=a.client,b.client"), None);
    let lead = voice(&report(&scenario, issues)).sentence().lead.plain();
    assert_eq!(lead, "This join does not require co-partitioning.");
}

#[test]
fn another_client_says_when_it_was_tried_on_the_first_keys_only() {
    let line = |count: u32| {
        let link = format!("v1:origin=own&join=keyed&rows=&patterns=k<1..{count}>&b=6&assumed=a.client,b.client");
        let (scenario, issues) = link::read(&link, None);
        voice(&report(&scenario, issues)).sentence().rest.plain()
    };
    assert!(line(5000).contains(" of the first 1,000 keys would match."), "{}", line(5000));
    assert!(line(500).contains(" of 500 would match."), "{}", line(500));
}
