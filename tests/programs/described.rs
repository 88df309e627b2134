//! Describes keys with link fields, and lists those of a partition, as written against fe844d6d.

use copartition::{
    report::keys_on,
    scenario::{Field, TopicId, link},
};

#[test]
fn a_partition_lists_its_keys_by_rank() {
    let (scenario, _) = link::read("v1:a=6&rows=acme,4;initech,3;umbrella&shares=globex,50", None);
    let keys = keys_on(&scenario, TopicId::A, 0, 1..2);
    assert_eq!((keys.distinct, keys.rows.len(), keys.more), (3, 1, 2));
    let row = &keys.rows[0];
    assert_eq!((row.key.as_deref(), row.a, row.share), (Some("initech"), Some(0), Some(0.1875)));
}

#[test]
fn an_invalid_entry_has_its_issue_code() {
    for (fields, expected) in [
        ("patterns=k<9..1>", ("patterns", "not-a-range")),
        ("patterns=k<1..999999999999>", ("patterns", "too-many-keys")),
        ("shares=globex,101", ("shares", "not-a-share")),
        ("columns=x+y&rows=1+2&patterns=k<1..2>", ("patterns", "needs-key-list")),
        ("redis.families=cart:{<id>", ("redis.families", "not-a-family")),
    ] {
        let (_, issues) = link::read(&format!("v1:{fields}"), None);
        assert!(issues.iter().any(|issue| (&*issue.field, issue.code) == expected), "{fields}: {issues:?}");
    }
}

#[test]
fn a_field_is_found_by_its_name_for_any_topic() {
    let client = Field::named("t3.client").unwrap();
    assert_eq!((client.name(), &*client.name_for(TopicId::B)), ("a.client", "b.client"));
    assert!(client.ids().contains(&"goka"));
    for name in ["patterns", "shares", "redis.families"] {
        let field = Field::ALL.iter().find(|field| field.name() == name).unwrap();
        assert_eq!((&*field.name_for(TopicId::B), field.ids().len()), (name, 0));
    }
    assert!(Field::named("nonsense").is_none());
}
