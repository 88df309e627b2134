//! Load and Alignment cut no names, and Plan's axis follows a stated capacity.

use copartition::{
    chart::{Chart, Look, Theme},
    report::{Pick, Report},
};
use proptest::{prelude::*, sample::select};

use super::{
    Drawn, Told, check,
    names::{key_labels, mixed_names, names},
    overlap, record, reported,
    scale::rects,
    texts,
};
use crate::support::strategy::seeded;

/// The main chart in windows of 390, 720 and 1280 px.
const WIDTHS: [f64; 3] = [358.0, 672.0, 664.0];
const KEY_CHARACTER: f64 = 7.224;
/// What a line of Load has before its name.
const BADGE_WIDTH: f64 = 27.0;

/// The bounds of each key's segment in Load, or of each dot and diamond in Alignment.
fn marks(chart: Chart, report: &Report, look: &Look) -> Vec<(Option<u32>, [f64; 4])> {
    let (drawn, hits) = record(chart, report, look);
    if chart == Chart::Matrix {
        // A rectangle has a fill and a line its ends. Of a dot, only the middle is recorded.
        let mark = |pair: &[Drawn]| match *pair {
            [Drawn::Shape([left, top, right, bottom]), Drawn::Shape(_) | Drawn::Text { .. }] => {
                let by = if right > left { 0.0 } else { 2.5 };
                // The bitmap behind the marks can be square too.
                ((right - left - (bottom - top)).abs() < 1.0 && right - left < 50.0)
                    .then_some((None, [left - by, top - by, right + by, bottom + by]))
            }
            _ => None,
        };
        return [drawn, vec![Drawn::Shape([0.0; 4])]].concat().windows(2).filter_map(mark).collect();
    }
    let segment =
        |id| hits.bounds(&Pick::Key { id }).map(|[x, y, width, height]| (Some(id), [x, y, x + width, y + height]));
    report.keys.rows.iter().filter_map(|row| segment(row.id)).collect()
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn names_are_whole_and_clear_of_other_keys_and_the_hot_and_the_pinned_key_have_one(
        keys in prop_oneof![names(1..=8), names(1..=40), mixed_names()],
        suffix in select(&["", "", ".settlement-reconciliation"][..]),
        [a, b] in prop::array::uniform2(prop_oneof![1..=12_u32, 1..=64_u32]),
        (width, height) in (select(&WIDTHS[..]), 236..=480_u32),
        (skew, pin) in (select(&[0, 1, 2][..]), any::<Option<prop::sample::Index>>()),
    ) {
        let keys: Vec<_> = keys.iter().map(|key| format!("{key}{suffix}")).collect();
        let rows: Vec<_> = keys.iter().zip(1_u32..).map(|(key, rank)| format!("{key},{}", 1 + 9_000 / rank.pow(skew))).collect();
        let report = reported(&format!("v1:origin=own&topics=2&join=keyed&a={a}&b={b}&panel=load"), Some(&rows.join("\n")));
        let pin = pin.map(|index| index.index(keys.len()));
        for chart in [Chart::Load, Chart::LoadA, Chart::Matrix] {
            let plain = Told(&format!("height={height}")).look(chart, width);
            let look = Look { pin: pin.map(|id| Pick::Key { id: id as u32 }), ..plain };
            prop_assert_eq!(check(chart, &report, &look), Ok(()), "{:?}", chart);
            let labels = key_labels(chart, &report, &look);
            let is_too_wide = |key: &str| KEY_CHARACTER * key.len() as f64 + BADGE_WIDTH > width;
            let names = |key: &str| labels.iter().any(|label| label == key || (is_too_wide(key) && super::scale::could_be(label, key)));
            for label in labels.iter().filter(|label| label.contains('…')) {
                let is_of = |key: &String| is_too_wide(key) && super::scale::could_be(label, key);
                prop_assert!(keys.iter().any(is_of), "{label} in {chart:?}");
            }
            prop_assert!(pin.is_none_or(|id| names(&keys[id])), "the pinned key in {chart:?}: {labels:?}");
            let is_hot = report.answer.id == "hot-key" && chart == Chart::Load && skew > 0;
            prop_assert!(!is_hot || names(&keys[0]), "the hot key: {labels:?}");

            // The bounds of a key in two topics span both.
            let marks = if chart == Chart::Load { Vec::new() } else { marks(chart, &report, &look) };
            for mark in record(chart, &report, &look).0 {
                let Drawn::Text { text, area, is_key: true, .. } = mark else { continue };
                let own = keys.iter().position(|key| text.split(' ').next() == Some(key)).map(|id| id as u32);
                let covered = marks.iter().find(|(id, mark)| (id.is_none() || *id != own) && overlap(&area, mark));
                prop_assert_eq!(covered, None, "{} in {:?}", text, chart);
            }
        }
    }
}

fn accounts(weight: fn(u32) -> u32) -> String {
    (1..=25)
        .map(|rank| format!("acct-prod-eu-west-1-northwind-logistics-{rank:02},{}\n", weight(rank)))
        .collect::<Vec<_>>()
        .concat()
}

#[test]
fn keys_too_long_to_stack_give_load_three_badges_with_lines_and_a_count_after_each_bar() {
    let report = reported("v1:origin=own&a=6&b=8&panel=load", Some(&accounts(|rank| 9_000 / rank)));
    let look = Told("height=420").look(Chart::Load, 620.0);
    let drawn: Vec<_> = texts(Chart::Load, &report, &look).into_iter().map(|(text, _)| text).collect();
    let count = |text: &str| drawn.iter().filter(|other| *other == text).count();
    assert_eq!(["#1", "#2", "#3", "#4", "26% of traffic"].map(count), [3, 3, 3, 0, 1], "{drawn:?}");
    assert_eq!(key_labels(Chart::Load, &report, &look).len(), 3);
    let counted: u32 = drawn.iter().filter_map(|text| text.split_once(" key")?.0.parse::<u32>().ok()).sum();
    assert_eq!(counted, 2 * 25);
}

#[test]
fn long_keys_give_alignment_a_mark_each_and_no_name() {
    let report = reported("v1:origin=own&a=6&b=8", Some(&accounts(|_| 1)));
    let look = Told("height=380").look(Chart::Matrix, 800.0);
    assert_eq!(key_labels(Chart::Matrix, &report, &look), [""; 0]);
    let marks = marks(Chart::Matrix, &report, &look);
    let large_diamonds = marks.iter().filter(|(_, [left, _, right, _])| right - left >= 15.0).count() as u32;
    assert_eq!((marks.len(), large_diamonds), (25, report.alignment.keys_apart), "{marks:?}");
}

#[test]
fn with_a_capacity_the_plan_has_its_share_and_no_blue_bar_above_it() {
    for (rate, members) in [(1_000, 4), (4_000, 4), (3_000, 2), (9_000, 6)] {
        let link =
            format!("v1:topics=1&panel=plan&patterns=k-<1..5000>&rows=&members={members}&rate={rate}&capacity=1000");
        let (report, look) = (reported(&link, None), Told("").look(Chart::Plan, 900.0));
        let (plan, drawn) = (report.plan.as_ref().unwrap(), texts(Chart::Plan, &report, &look));
        let busiest =
            plan.by_count.iter().find(|row| row.count == plan.current.unwrap().count).unwrap().total_consumer_share;
        let used = busiest * f64::from(rate) / 10.0;
        let y_of = |tick: &str| drawn.iter().find(|(text, area)| text == tick && area[0] < 50.0).unwrap().1[3];
        let bars = record(Chart::Plan, &report, &look).0;
        let heights = [Theme::LIGHT.on, Theme::LIGHT.off, Theme::LIGHT.ink3].map(|color| {
            rects(&bars, color.bytes())
                .map(|[_, top, _, bottom]| 100.0 * (bottom - top) / (y_of("0%") - y_of("100%")))
                .fold(0.0, f64::max)
        });
        assert!(heights.iter().any(|percent| (percent / used - 1.0).abs() < 0.04), "{used} with {link}: {heights:?}");
        assert!(heights[0] <= 101.0, "{link}: {heights:?}");
    }
}

#[test]
fn a_selected_key_does_not_cover_the_count_of_its_partition() {
    let report = reported("v1:origin=own&topics=2&join=keyed&a=24&b=24&patterns=dev-<1..3000>", None);
    for row in &report.keys.rows[..60] {
        let mut look = Told("height=236").look(Chart::Mapping, WIDTHS[0]);
        look.pin = Some(Pick::Key { id: row.id });
        let texts = texts(Chart::Mapping, &report, &look);
        let middle = |is_it: &dyn Fn(&str) -> bool| {
            texts.iter().find(|(text, _)| is_it(text)).map(|(_, area)| f64::midpoint(area[1], area[3])).unwrap()
        };
        let distance = (middle(&|text| text.starts_with("dev-")) - middle(&|text| text.ends_with(" keys"))).abs();
        assert!(distance >= 20.0, "{texts:?}");
    }
}

#[test]
fn a_stored_value_in_a_narrow_replay_keeps_what_tells_its_key_apart() {
    let link = "v1:origin=own&topics=2&join=keyed&a=4&b=10&panel=records&records.step=3";
    let report = reported(link, Some("rider-amsterdam\nrider-berlin\nrider-oslo"));
    let texts = texts(Chart::Records, &report, &Told("height=300").look(Chart::Records, 688.0));
    for word in ["…ams", "…ber", "…oslo"] {
        assert!(texts.iter().any(|(text, _)| text.starts_with(word) && text.contains('=')), "{texts:?}");
    }
}
