//! Which salt is proposed, and when none is.

use copartition::{
    say::{Said, Voice, Words},
    scenario::Lang,
};

use crate::say::preview::open;

fn say(fields: &str) -> Said {
    Voice::new(&open(&format!("v1:topics=1&a=12&members=6&plan.keys=stable&{fields}")), &Words::of(Lang::En)).all()
}

fn salt(said: &Said) -> Vec<&[String; 2]> {
    said.verdict.fixes.iter().flat_map(|fix| &fix.set).filter(|[field, _]| field.starts_with("a.salt")).collect()
}

#[test]
fn load_and_plan_name_the_keys_that_they_salt() {
    for panel in ["load", "plan"] {
        let said = say(&format!("columns=1&rows=acme,9000;bolt,200;cask,300&panel={panel}"));
        let fix = said.verdict.fixes.iter().find(|fix| fix.title.starts_with("Salt")).expect("a salt");
        assert!(fix.title.starts_with("Salt acme into") && fix.command.contains("acme"), "{fix:?}");
    }
}

#[test]
fn a_constant_key_is_told_to_use_a_finer_one() {
    assert!(say("rows=web,5000&panel=load").sentence.rest.plain().contains("Use a finer key"));
    assert!(!say("rows=web,5000;app,9&panel=load").sentence.plain().contains("finer"));
}

#[test]
fn a_key_with_the_name_of_a_bucket_stays_one_key() {
    let report = open("v1:topics=1&a=4&a.salt=2&a.salted=hot&rows=acme,90;acme-1,4;bolt,6");
    let keys: Vec<_> = report.keys.rows.iter().map(|row| (row.key.as_deref().unwrap(), row.weight)).collect();
    assert_eq!(keys, [("acme-1", 49.0), ("acme-0", 45.0), ("bolt", 6.0)]);
}

#[test]
fn a_hot_empty_key_is_replaced_with_null_and_not_salted() {
    for panel in ["load", "plan", "lag&rate=1000&capacity=400"] {
        for rows in [",9000;bolt,200", "acme,9000;,4000;bolt,200"] {
            let said = say(&format!("rows={rows}&panel={panel}"));
            assert!(said.verdict.fixes[0].id == "null-key" && salt(&said).is_empty(), "{panel} {rows}");
        }
    }
    let producer = say("rows=,40&a.seen=+9,40&panel=producer");
    let producer = producer.sentence.plain() + &producer.assumed.plain();
    assert!(producer.contains("have empty keys") && producer.contains("Send null"), "{producer}");
}
