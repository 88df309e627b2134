//! The second line names the cause or the selected topic, and a legend has only what is drawn.

use copartition::{
    say::{Said, Voice, Words},
    scenario::{Lang, link},
};

fn said(fields: &str) -> Said {
    let (scenario, issues) = link::read(&format!("v1:{fields}"), None);
    Voice::new(&copartition::report::report(&scenario, issues), &Words::of(Lang::En)).conditional().all()
}

#[test]
fn mapping_names_each_setting_that_differs() {
    let many = "workload=ticks&events=2000&a.key=user&b.key=user";
    for (fields, causes) in [
        ("", &["6 vs 8 partitions"][..]),
        (many, &["6 vs 8 partitions"]),
        ("b.client=sarama-hash", &["6 vs 8 partitions", "Sarama"]),
        ("b=6&b.client=sarama-hash", &["Java", "Sarama"]),
        ("a.format=long&rows=1;2;3", &["6 vs 8 partitions", "key bytes differ"]),
        ("rows=UNVR", &["6 vs 8 partitions"]),
    ] {
        let rest = said(fields).sentence.rest.plain();
        assert!(causes.iter().all(|cause| rest.contains(cause)), "{fields}: {rest}");
    }
}

#[test]
fn load_names_the_more_skewed_topic_and_then_the_selected_one() {
    let [of_a, of_b] = ["a", "b"].map(|topic| said(&format!("panel=load&load.of={topic}")).sentence);
    assert!(of_a.lead == of_b.lead && of_a.lead.plain().contains("in market-updates"), "{}", of_a.lead.plain());
    assert!(of_b.rest.plain().contains("in notifications") && !of_a.rest.plain().contains("notifications"));
}

#[test]
fn the_legend_of_one_topic_promises_shares_only_for_weighted_keys() {
    let has_shares = |rows| said(&format!("topics=1&rows={rows}")).legend[0].text.contains("share");
    assert_eq!(["a;b;c", "a,5;b;c"].map(has_shares), [false, true]);
}

#[test]
fn a_plan_that_leaves_consumers_idle_says_so() {
    let names_idle = |members| {
        let plan = said(&format!("topics=1&a=4&rows=&panel=plan&rate=1000&capacity=600&members={members}"));
        plan.assumed.plain().contains("some are idle")
    };
    assert_eq!([4, 12].map(names_idle), [false, true]);
}
