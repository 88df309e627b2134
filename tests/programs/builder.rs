//! Builds scenarios from settings, keys and records, as written against cae56ab5. Findings and fixes are not held.

use std::rc::Rc;

use copartition::{
    builder::{Builder, Defaults, Keys},
    report::{Origin, Report, report},
    scenario::{Setting, Table, TopicId, Weight, link},
};

fn evaluate(builder: &Builder, defaults: Defaults) -> Report {
    let (scenario, issues) = builder.finish(defaults);
    report(&scenario, issues)
}

fn column(name: &str, keys: &[&str]) -> Table {
    let mut table = Table::new([name]);
    for key in keys {
        table.push([Some(key.as_bytes())], Weight::ONE);
    }
    table
}

#[test]
fn the_last_value_of_a_field_wins() {
    let mut builder = Builder::default();
    assert!(builder.is_empty());
    builder.add_fields("a=4&b=4", Origin::Given).set("b", 12, Origin::Given).set("members", 5, Origin::Assumed);
    builder.set("yours", "a&b%", Origin::Given);
    assert!(!builder.is_empty() && !builder.has_link());
    assert_eq!(["b", "yours", "masters"].map(|field| builder.value(field)), [Some("12"), Some("a%26b%25"), None]);
    assert_eq!(["b", "members", "masters"].map(|field| builder.is_set(field)), [true, false, false]);
    assert_eq!(builder.other_topic(), Some("b"));
    let settings = builder.settings();
    assert_eq!((settings.a.partitions.get(), settings.b.partitions.get()), (4, 12));
    assert_eq!(settings.yours.as_deref(), Some(&b"a&b%"[..]));
}

#[test]
fn the_defaults_are_the_example_or_are_assumed() {
    let mut builder = Builder::default();
    builder.add_link("b=12", Origin::Given);
    assert!(builder.has_link());
    assert_eq!(evaluate(&builder, Defaults::Example).link, "v1:b=12");

    let mut builder = Builder::default();
    builder.add_fields("a=12&b=12&join=keyed", Origin::Given);
    let assumed = evaluate(&builder, Defaults::Assumed);
    assert_eq!(assumed.missing, ["a.client", "b.client"]);
    assert_eq!(assumed.origin(Setting::Partitions(TopicId::A)), Origin::Given);
    assert_eq!(assumed.origin(Setting::Client(TopicId::A)), Origin::Assumed);
}

#[test]
fn an_invalid_field_is_an_issue() {
    let (_, issues) = Builder::default().set("nonsense", 1, Origin::Given).finish(Defaults::Example);
    assert_eq!(issues.iter().map(|issue| issue.code).collect::<Vec<_>>(), ["unknown-field"]);
}

#[test]
fn keys_are_partitioned() {
    let mut builder = Builder::default();
    builder.add_fields("a=6&b=8&a.client=java&b.client=java&join=keyed", Origin::Given);
    // On partitions 0 and 3 of 6, and 2 and 3 of 8.
    builder.add_keys(Keys::new(Rc::new(column("key", &["BBCA", "UNVR"]))));
    let report = evaluate(&builder, Defaults::Assumed);
    assert_eq!((report.keys.distinct, report.alignment.keys_together), (2, 1));
    assert_eq!(report.partition_skew(TopicId::A), Some(3.0));
}

#[test]
fn records_name_their_topic_and_replace_no_given_value() {
    let (sampled, _) = link::read("v1:a=12&a.seen=user-0+7;user-1+8;user-3+11", None);
    let mut keys = Keys::new(Rc::new(column("key", &["user-0", "user-1", "user-3"])));
    keys.topic = Some("orders".into());
    keys.seen = Some(sampled.seen[0].clone());
    let mut builder = Builder::default();
    builder.set("a", 24, Origin::Given).add_keys(keys).infer();
    let (scenario, _) = builder.finish(Defaults::Assumed);
    assert_eq!((&*scenario.a.name, scenario.a.partitions.get(), scenario.seen[0].len()), ("orders", 24, 3));
}

#[test]
fn given_candidates_are_compared() {
    let columns = vec![column("symbol", &["BBCA", "UNVR", "TLKM"]), column("city", &["jakarta", "medan"])];
    let mut builder = Builder::default();
    builder.add_fields("topics=1&a=6&a.client=java&a.key=city&panel=load", Origin::Given);
    builder.add_keys(Keys::new(Rc::new(Table::from_candidates(columns, 0).unwrap())));
    let report = evaluate(&builder, Defaults::Assumed);
    assert_eq!(report.settings.candidates, ["symbol", "city"]);
    let candidates = serde_json::json!(report.load)["candidates"].take();
    for (index, column, is_key, distinct) in [(0, "symbol", false, 3), (1, "city", true, 2)] {
        let candidate = &candidates[index];
        assert_eq!(candidate["column"], column);
        assert_eq!(candidate["isKey"], is_key);
        assert_eq!(candidate["distinct"], distinct);
        assert_eq!(candidate["isUnique"], true);
        assert!(candidate["load"].is_object() && candidate.get("isHot").is_some());
    }
}
