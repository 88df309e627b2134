//! Replays records, starts an own scenario and previews a fix, as written against d94ca61. The wording is not held.

use copartition::{
    report::{
        Report,
        records::{EventKind, EventOutcome, MissCause},
        report,
    },
    say::{Voice, Words},
    scenario::{
        Lang, Panel, Scenario, link,
        replay::{Rollout, Store, Story},
    },
};

fn report_of(link: &str) -> Report {
    let (scenario, issues) = link::read(link, None);
    assert!(issues.is_empty(), "{issues:?}");
    report(&scenario, issues)
}

#[test]
fn a_join_misses_the_keys_on_another_consumer() {
    let records = report_of("v1:rows=BBCA,3;BBRI,1&panel=records").records.unwrap();
    assert_eq!((records.story, records.lookup), (Story::Join, Store::Consumer));
    let shares = records.miss_share.unwrap();
    for (store, share) in [(Store::Consumer, 0.25), (Store::Partition, 1.0), (Store::Global, 0.0)] {
        assert!((shares.of(store) - share).abs() < 1e-9, "{}", store.id());
    }
    let miss = records.lookups.iter().find(|lookup| !lookup.hit).unwrap();
    assert_eq!((miss.key.as_deref(), miss.a, miss.b), (Some("BBRI"), Some(0), Some(6)));
    assert_eq!(miss.cause, Some(MissCause::Count));
    let event = records.event(records.step).unwrap();
    assert_eq!((event.kind, event.outcome), (EventKind::Lookup, Some(EventOutcome::Miss)));
}

#[test]
fn a_resize_keeps_the_order_only_after_draining() {
    for (rollout, versions) in [("now", [1, 3, 2]), ("drain", [1, 2, 3])] {
        let link = format!("v1:topics=1&change=8&backlog=9&rollout={rollout}&pin=BBCA&panel=records");
        let resize = report_of(&link).records.unwrap().resize.unwrap();
        assert_eq!((resize.rollout.id(), resize.partitions, resize.order().versions), (rollout, [0, 2], versions));
    }
}

#[test]
fn replay_settings_are_written_to_the_link_and_read_again() {
    let mut scenario = Scenario::default();
    scenario.view.panel = Panel::Records;
    scenario.replay.story = Story::Resize;
    scenario.replay.store = Some(Store::Partition);
    scenario.replay.rollout = Rollout::NewTopic;
    scenario.replay.backlog = Some(40);
    scenario.replay.step = Some(2);
    let (read, issues) = link::read(&link::write(&scenario).0, None);
    assert_eq!((read.view.panel, read.replay, issues.len()), (Panel::Records, scenario.replay, 0));
}

#[test]
fn an_own_scenario_lists_a_missing_partition_count() {
    let new = "v1:origin=own&topics=1&rows=user-42&assumed=a,a.client,members,masters";
    let report = report_of(new);
    assert!(report.settings.is_own && report.missing.contains(&"a"));
    assert!(!report_of(&format!("{new}&a=12")).missing.contains(&"a"));
}

#[test]
fn a_fix_has_a_preview_and_risks() {
    let (before, after) = (report_of("v1:"), report_of("v1:a=8"));
    let voice = Voice::new(&before, &Words::of(Lang::En));
    assert!(!voice.preview(&after, "more-partitions-a").plain().is_empty());
    assert!(!voice.risks("more-partitions-a").is_empty() && voice.risks("no-such-fix").is_empty());
    assert!(voice.compact_figure("<svg/>").contains("<svg/>"));
}

#[cfg(feature = "data")]
#[test]
fn pasted_text_is_classified() {
    use copartition::input::{Input, classify};

    assert!(matches!(classify(b"user-1\nuser-2\n"), Input::Keys(_)));
    assert!(matches!(classify(b"MGET user:1 user:2\n"), Input::RedisCommand(_)));
    let Input::ClusterOutput(fields) = classify(b"orders:0:900\norders:1:950\n") else { panic!("not cluster output") };
    assert_eq!(report_of(&format!("v1:{fields}")).observed.unwrap().topics[0].records, [Some(900), Some(950)]);
}
