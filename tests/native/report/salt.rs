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

#[test]
fn under_a_join_a_note_replaces_the_salt() {
    for panel in ["load", "plan", "lag&rate=1000&capacity=400"] {
        let [joined, apart] = ["keyed", "none"]
            .map(|join| say(&format!("topics=2&b=12&rows=acme,9000;bolt,200;cask,300&panel={panel}&join={join}")));
        let has_note = |said: &Said| said.verdict.advice.iter().any(|text| text.contains("No salt is offered"));
        assert_eq!(
            [&joined, &apart].map(|said| (has_note(said), salt(said).is_empty())),
            [(true, true), (false, false)],
            "{panel}"
        );
    }
}

#[test]
fn a_salt_warns_of_a_taken_name_and_of_a_hot_partition_and_names_a_finer_key() {
    let risks =
        |fields: &str| say(fields).verdict.fixes.into_iter().find(|fix| fix.title.starts_with("Salt")).unwrap().not;
    for panel in ["load", "plan"] {
        for (other, is_taken) in [("acme-1", true), ("acme-01", false), ("acme-5000", false), ("bolt-1", false)] {
            let text = risks(&format!("rows=acme,9000;bolt,200;{other},300&panel={panel}"));
            assert!(text.contains("is already a key") == is_taken && text.contains("finer key"), "{other}: {text}");
        }
    }
    assert!(risks("a=200&rows=acme,9000;bolt,200&panel=load").contains("stays hot"));
    assert!(risks("rows=acme,9000;bolt,200&panel=plan&rate=1000&capacity=800").contains("stays hot"));
}
