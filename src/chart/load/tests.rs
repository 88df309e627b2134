//! The Load chart of one topic with many keys.

use alloc::{format, rc::Rc, string::String, vec::Vec};

use crate::{
    chart::{Before, Chart, Drawing, Look, Theme, compose, geometry::Rect, scene::Mark},
    report::{Pick, Report, report},
    say::{Voice, Words},
    scenario::TopicId,
    scenario::{Lang, link},
};

/// 500 keys, of which `tenant-1` is hot on any partition count used here.
fn tenants(fields: &str) -> Report {
    let rows: Vec<_> = (1..=500).map(|rank| format!("tenant-{rank},{}", 1 + 100_000 / (rank * rank))).collect();
    let link = format!("v1:origin=own&topics=1&panel=load&a.client=java&{fields}");
    let (scenario, issues) = link::read(&link, Some(rows.join("\n").as_bytes()));
    report(&scenario, issues)
}

fn look(report: &Report, width: f64, height: f64) -> Look {
    Look { height, ..Look::new(Chart::Load, width, Voice::new(report, &Words::of(Lang::En)).labels()) }
}

fn marks(report: &Report, look: &Look) -> Vec<Mark> {
    compose(Drawing::Full(Chart::Load), report, &Look { is_traceless: true, ..look.clone() }).scene.marks
}

fn texts(report: &Report, look: &Look) -> Vec<String> {
    let text = |mark| if let Mark::Text { text, .. } = mark { Some(text) } else { None };
    marks(report, look).into_iter().filter_map(text).collect()
}

/// The hot key's segment of its bar.
fn hot_segment(report: &Report, look: &Look) -> Rect {
    let hot = |mark| match mark {
        Mark::Rect { rect, color } if color == Theme::LIGHT.off_strong => Some(rect),
        _ => None,
    };
    marks(report, look).into_iter().find_map(hot).expect("a hot key")
}

#[test]
fn the_hot_key_is_named_once_with_its_share_at_any_count() {
    for (count, width) in [3, 6, 48, 200, 1_000].into_iter().flat_map(|count| [(count, 358.0), (count, 912.0)]) {
        let report = tenants(&format!("a={count}"));
        let texts = texts(&report, &look(&report, width, 300.0));
        assert_eq!(texts.iter().filter(|text| *text == "tenant-1 61%").count(), 1, "{count}: {texts:?}");
    }
}

#[test]
fn a_selected_partition_or_key_gets_a_row_and_the_bars_stay_in_place() {
    for count in [12, 48] {
        let report = tenants(&format!("a={count}"));
        let (load, plain) = (&report.load.a, look(&report, 912.0, 400.0));
        let light = report.keys.rows.iter().rfind(|key| key.a != load.busiest).expect("a key");
        let pinned = Look { pin: Some(Pick::Key { id: light.id }), ..plain.clone() };
        let focused =
            Look { focus: Some(Pick::Partition { topic: TopicId::A, partition: 7, last: 7 }), ..plain.clone() };
        let records = if Some(7) == load.busiest { String::new() } else { format!(" {} records", load.rows[7].weight) };
        let numbers = format!("{} keys{records}", load.rows[7].keys);
        for (look, expected) in [(&pinned, light.key.as_ref().expect("a name")), (&focused, &numbers)] {
            let texts = texts(&report, look);
            assert!(texts.iter().any(|text| text.replace(',', "") == *expected), "{expected}: {texts:?}");
            assert_eq!(hot_segment(&report, look), hot_segment(&report, &plain));
        }
    }
}

#[test]
fn null_keys_in_one_partition_are_a_named_segment() {
    let report = tenants("a=6&a.client=librdkafka-consistent&a.null=50");
    assert!(texts(&report, &look(&report, 912.0, 300.0)).contains(&"no key".into()));
}

#[test]
fn a_pinned_key_is_described_by_its_neighbours() {
    let plain = tenants("a=48");
    let hot = plain.load.a.busiest.expect("a load");
    let keys = plain.load.a.rows[hot as usize].keys;
    let neighbour =
        plain.keys.rows.iter().rfind(|key| key.a == Some(hot)).and_then(|key| key.key.clone()).expect("a key");
    for (key, others) in [(&*neighbour, format!("the hot key and {}", keys - 2)), ("tenant-1", format!("{}", keys - 1))]
    {
        for panel in ["load", "mapping"] {
            let report = tenants(&format!("a=48&pin={key}&panel={panel}"));
            let words = Words::of(Lang::En);
            let voice = Voice::new(&report, &words);
            assert_eq!(
                voice.sentence().rest.plain(),
                format!("{key} shares partition {hot} with {others} other keys.")
            );
        }
    }
}

#[test]
fn mapping_is_the_same_chart() {
    let report = tenants("a=48");
    let look = look(&report, 912.0, 400.0);
    for drawing in [Drawing::Full, Drawing::Small] {
        let [mapping, load] = [Chart::Mapping, Chart::Load].map(|chart| compose(drawing(chart), &report, &look));
        assert!(mapping.scene.marks == load.scene.marks);
    }
}

#[test]
fn bars_travel_to_their_new_lengths() {
    let (previous, report) = (Rc::new(tenants("a=7")), tenants("a=6"));
    let still = look(&report, 912.0, 300.0);
    let at = |progress| Look { before: Some(Before { report: Rc::clone(&previous), progress }), ..still.clone() };
    let lengths = [0.0, 0.5, 1.0].map(|gone| hot_segment(&report, &at(gone)).width);
    assert!(lengths[0] < lengths[1] && lengths[1] < lengths[2], "{lengths:?}");
    assert!(marks(&report, &at(1.0)) == marks(&report, &still));
}
