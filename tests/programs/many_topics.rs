//! Scenarios with one topic or more than two, as written against 2e7c920.

use copartition::{
    report::{report, topics::SECOND_TOPIC},
    scenario::{Assumed, MAX_TOPICS, Scenario, Topic, TopicId, link},
};

#[test]
fn topics_are_addressed_by_id() {
    let third = TopicId::from_id("t3").unwrap();
    assert_eq!((third.id(), third.index(), TopicId::new(2)), ("t3", 2, Some(third)));
    assert_eq!(TopicId::PAIR.map(TopicId::id), ["a", "b"]);
    assert_eq!(TopicId::new(199).map(TopicId::id), Some("t200"));
    assert_eq!(TopicId::new(MAX_TOPICS), None);

    let mut scenario = Scenario::default();
    scenario.set_topic_count(3);
    assert_eq!(scenario.topic(third), Some(&Topic::default_for(third)));
    let counts: Vec<_> = scenario.topics().map(|(id, topic)| (id.id(), topic.partitions.get())).collect();
    assert_eq!(counts, [("a", 6), ("b", 8), ("t3", 6)]);
    scenario.rearrange(&[TopicId::B]);
    assert_eq!((scenario.topic_count(), scenario.is_single(), scenario.a.partitions.get()), (1, true, 8));
}

#[test]
fn the_report_names_the_topic_that_is_not_co_partitioned() {
    let (scenario, issues) = link::read("v1:a.name=orders&b=6&b.name=payments&t3=8&t3.name=refunds", None);
    let report = report(&scenario, issues);
    let outliers: Vec<_> = report.outliers().map(|topic| (topic.id, topic.partitions, topic.differs.clone())).collect();
    assert_eq!(outliers, [("t3", 8, vec!["count"])]);
    assert_eq!(report.outlier_pair().unwrap().map(|topic| topic.name.as_str()), ["orders", "refunds"]);
    assert_eq!((report.verdict.id, report.settings.topics, report.is_single()), ("topics-differ", 3, false));
}

#[test]
fn one_topic_has_no_second() {
    let (scenario, issues) = link::read("v1:topics=1&a=12&rows=user-42", None);
    assert!(scenario.has_literal_keys() && scenario.topic(TopicId::B).is_none());
    assert!(report(&scenario, issues).is_single());
    assert!(["settings.b", "alignment", "load.b"].iter().all(|path| SECOND_TOPIC.contains(path)));
}

#[test]
fn a_value_is_assumed_until_it_is_set() {
    let (scenario, _) = link::read("v1:rows=k&assumed=a,b.client,members&members=4", None);
    assert_eq!(scenario.assumed, [Assumed::Partitions(TopicId::A), Assumed::Client(TopicId::B)]);
    let all = [Assumed::Topics, Assumed::Consumers, Assumed::Masters, Assumed::Client(TopicId::B)];
    assert_eq!(all.map(Assumed::field), ["topics", "members", "masters", "b.client"]);
}
