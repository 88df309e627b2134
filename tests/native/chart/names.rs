//! The three rules for names: whole if they fit, otherwise legibly shortened, and otherwise left out unless they are notable.

use std::collections::BTreeSet;

use copartition::{
    chart::{Chart, Look},
    report::{KeyRow, Pick, Report},
    scenario::TopicId,
};
use proptest::{collection::vec, prelude::*, sample::select};

use super::{Drawn, Told, check, overlap, record, reported, scale::could_be, texts};
use crate::support::strategy::seeded;

/// The widths of a key's character and of a topic's, in CSS pixels, rounded up.
const KEY_CHARACTER: f64 = 7.3;
const TOPIC_CHARACTER: f64 = 8.5;

/// Names of 4 to 40 characters, which may share a beginning or an end.
pub(super) fn names(count: std::ops::RangeInclusive<usize>) -> impl Strategy<Value = Vec<String>> {
    let forms = [
        "*",
        "shop_*",
        "*@example.org",
        "prod.eu.*.v1",
        "commerce.customer.profile.*",
        "merchant-*-north-harbour-prod",
    ];
    let forms = select(forms.to_vec());
    (forms, 4..=40_usize, vec("[a-z]{4}([a-z0-9]{0,5}[.-][a-z0-9]{1,8}){0,4}", count)).prop_map(
        |(form, most, words)| {
            let most = most.min(41 - form.len());
            let names = words.iter().map(|word| form.replace('*', &word[..word.len().min(most)]));
            names.collect::<BTreeSet<_>>().into_iter().collect()
        },
    )
}

/// The same, and up to five short names among them.
pub(super) fn mixed_names() -> impl Strategy<Value = Vec<String>> {
    (names(2..=35), vec("[A-Z]{3,5}", 1..=5)).prop_flat_map(|(long, short)| {
        Just(long.into_iter().chain(short).collect::<BTreeSet<_>>().into_iter().collect::<Vec<_>>()).prop_shuffle()
    })
}

/// The names of keys in a chart, without a count such as ` +2`.
pub(super) fn key_labels(chart: Chart, report: &Report, look: &Look) -> Vec<String> {
    let label = |mark| match mark {
        Drawn::Text { text, is_key: true, .. } => text.split(' ').next().map(String::from),
        _ => None,
    };
    record(chart, report, look).0.into_iter().filter_map(label).collect()
}

fn assert_is_legible(label: &str, names: &[String]) {
    let readings = names.iter().filter(|name| could_be(label, name)).count();
    assert!(readings == 1 && label.matches('…').count() <= 2, "{label} among {names:?}");
}

/// The first name of each bar is its heaviest key's, each name starts on its own segment or after the bar, and a count comes last.
fn assert_bars_name_their_heaviest_keys(report: &Report, look: &Look) {
    let (drawn, hits) = (texts(Chart::LoadA, report, look), record(Chart::LoadA, report, look).1);
    for partition in 0..report.settings.a.partitions {
        let keys: Vec<_> = report.keys.rows.iter().filter(|row| row.a == Some(partition)).collect();
        let bounds = hits.bounds(&Pick::Partition { topic: TopicId::A, partition, last: partition });
        // A column has no names.
        let Some([_, top, _, height]) = bounds.filter(|[.., width, _]| *width >= look.width - 1.0) else { continue };
        let in_row = drawn.iter().filter(|(_, area)| (top..top + height).contains(&(area[1] + 1.0)));
        let key_of = |text: &str| keys.iter().find(|row| could_be(text, row.key.as_deref().unwrap_or_default()));
        let mut named: Vec<_> =
            in_row.clone().filter_map(|(text, area)| Some((area[0], key_of(text.split(' ').next()?)?))).collect();
        // The bounds of one of the busiest partitions span its column, and so other rows.
        let line = in_row.clone().find(|(text, _)| key_of(text).is_some()).map(|(_, area)| area[1]);
        named.sort_by(|one, other| one.0.total_cmp(&other.0));
        let heaviest = keys.iter().map(|row| row.weight).fold(0.0, f64::max);
        assert!(named.first().is_none_or(|(_, row)| row.weight >= heaviest), "partition {partition}: {drawn:?}");
        let segment = |row: &KeyRow| hits.bounds(&Pick::Key { id: row.id }).map(|[x, _, width, _]| x..x + width);
        let bar_end = keys.iter().filter_map(|row| segment(row)).map(|segment| segment.end).fold(0.0, f64::max);
        for (x, row) in &named {
            let is_on_own = segment(row).is_some_and(|segment| segment.contains(x));
            assert!(is_on_own || *x >= bar_end, "{:?} is on another key's segment: {drawn:?}", row.key);
        }
        for (text, area) in in_row.filter(|(text, area)| text.starts_with('+') && Some(area[1]) == line) {
            assert!(named.iter().all(|(x, _)| *x < area[0]), "{text} precedes a name: {drawn:?}");
        }
    }
}

fn assert_lines_have_two_fifths(report: &Report, look: &Look) {
    let hits = record(Chart::Mapping, report, look).1;
    let gutter =
        |topic| hits.bounds(&Pick::Partition { topic, partition: 0, last: 0 }).map_or(0.0, |[.., width, _]| width);
    let lines = look.width - gutter(TopicId::A) - gutter(TopicId::B);
    assert!(lines >= 0.4 * look.width - 1.0, "{lines} of {} px", look.width);
}

#[test]
fn a_full_cell_names_its_heaviest_keys_and_counts_the_others() {
    let rows: Vec<_> = (1..=30).map(|weight| format!("shop-{weight},{weight}")).collect();
    let report = reported("v1:a=1&b=1&by=keys", Some(&rows.join("\n")));
    let drawn = texts(Chart::Matrix, &report, &Told("height=100").look(Chart::Matrix, 358.0));
    let in_cell: Vec<_> = drawn.iter().map(|(text, _)| &**text).skip_while(|text| *text != "shop-30").collect();
    assert_eq!(in_cell, ["shop-30", "shop-29", "shop-28", "shop-27", "+26"]);
}

/// The keys whose own lane in Mapping has room for their whole name.
fn keys_with_room<'a>(report: &'a Report, look: &Look) -> Vec<&'a str> {
    let (hits, rows) = (record(Chart::Mapping, report, look).1, &report.keys.rows);
    let with_room = rows.iter().filter_map(|row| {
        let key = row.key.as_deref()?;
        let length = KEY_CHARACTER * key.len() as f64 + 6.0;
        let [.., height] = hits.bounds(&Pick::Partition { topic: TopicId::A, partition: row.a?, last: row.a? })?;
        let is_alone = rows.iter().filter(|other| other.a == row.a).count() == 1;
        let is_high = height >= if rows.len() <= 20 { 15.0 } else { 26.0 };
        (is_alone && is_high && length <= look.width / 3.0 - 45.0).then_some(key)
    });
    with_room.collect()
}

#[test]
fn mapping_on_a_phone_names_keys_that_differ_in_their_middle() {
    let keys = [("nord", 'A'), ("sued", 'B'), ("west", 'A'), ("nord", 'B'), ("sued", 'A')]
        .map(|(place, phase)| format!("meter-reading/substation-hamburg-{place}/transformer-T14/phase-{phase}"));
    for topics in ["topics=2&join=keyed", "topics=1"] {
        let report = reported(&format!("v1:origin=own&{topics}"), Some(&keys.join("\n")));
        let labels = key_labels(Chart::Mapping, &report, &Told("height=300").look(Chart::Mapping, 358.0));
        for key in &keys {
            let names_only_it = |label: &String| keys.iter().all(|other| could_be(label, other) == (other == key));
            assert!(labels.iter().any(names_only_it), "{key} with {topics}: {labels:?}");
        }
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn names_are_whole_or_legible_or_left_out(
        (keys, topics) in (prop_oneof![names(1..=8), names(1..=40), mixed_names()], names(2..=2)),
        [a, b] in prop::array::uniform2(prop_oneof![1..=12_u32, 1..=64_u32]),
        (width, height) in (prop_oneof![Just(358_u32), 358..=1_500_u32], 260..=560_u32),
        heaviest in select(&[1, 50, 500][..]),
    ) {
        prop_assume!(topics.len() == 2);
        let topics: Vec<_> = topics.iter().map(|topic| topic.replace('@', "_")).collect();
        let weight = |rank: usize| if rank == 0 { heaviest } else { 1 + usize::from(heaviest > 1) * (rank % 3) };
        let rows: Vec<_> = keys.iter().enumerate().map(|(rank, key)| format!("{key},{}", weight(rank))).collect();
        let rows = rows.join("\n");
        let link = format!("v1:origin=own&topics=2&join=keyed&a={a}&b={b}&a.name={}&b.name={}", topics[0], topics[1]);
        let report = reported(&link, Some(&rows));
        let look = Told(&format!("height={height}")).look(Chart::Mapping, width.into());
        for chart in [Chart::Mapping, Chart::Matrix, Chart::Load, Chart::LoadA] {
            prop_assert_eq!(check(chart, &report, &look), Ok(()), "{:?}", chart);
            let labels = key_labels(chart, &report, &look);
            for label in &labels {
                assert_is_legible(label, &keys);
            }
            for key in keys_with_room(&report, &look).into_iter().filter(|_| chart == Chart::Mapping) {
                prop_assert!(labels.iter().any(|label| label == key), "{key} in {chart:?}: {labels:?}");
            }
            let is_hot = heaviest > 1 && keys.len() > 1 && a.min(b) > 2 && report.load.a.verdict.is_some_and(|skew| skew == "hot-key");
            let is_named = labels.iter().any(|label| could_be(label, &keys[0]));
            prop_assert!(is_named || !is_hot || chart == Chart::Matrix, "the hot key in {chart:?}: {labels:?}");
        }
        assert_bars_name_their_heaviest_keys(&report, &look);
        assert_lines_have_two_fifths(&report, &look);
        let replay = reported(&format!("{link}&panel=records&step=1"), Some(&rows));
        for label in key_labels(Chart::Records, &replay, &Told("").look(Chart::Records, width.into())) {
            let name = label.split(['=', '?']).next().unwrap_or_default();
            let followed = replay.records.iter().flat_map(|records| &records.lookups).filter_map(|row| row.key.as_deref());
            let readings = keys.iter().filter(|key| could_be(name, key)).count();
            // The followed key is named in any case.
            prop_assert!(name == "…" || readings <= 1 || followed.take(1).any(|key| could_be(name, key)), "{label} among {keys:?}");
        }
        let slots = reported("v1:origin=own&topics=1&panel=redis&redis.keys=literal", Some(&rows));
        let names: Vec<_> = super::slot_rows::rows(&slots, width.into(), height).into_iter().map(|(name, ..)| name).collect();
        prop_assert_eq!(BTreeSet::from_iter(&names).len(), names.len(), "{:?}", names);
        let pins = [None, Some(Pick::Key { id: keys.len() as u32 - 1 }), Some(Pick::Partition { topic: TopicId::A, partition: a - 1, last: a - 1 })];
        for (pin, chart) in pins.into_iter().flat_map(|pin| [Chart::Load, Chart::LoadA, Chart::Matrix, Chart::Consumers].map(|chart| (pin, chart))) {
            let texts = texts(chart, &report, &Look { pin, ..look.clone() });
            for (index, (text, area)) in texts.iter().enumerate() {
                prop_assert_eq!(texts[..index].iter().find(|(_, other)| overlap(area, other)), None, "{} in {:?} with {:?}", text, chart, pin);
            }
        }
        for (chart, fields) in [(Chart::Consumers, "panel=consumers"), (Chart::Plan, "panel=plan&change=9&rate=100&capacity=40")] {
            let report = reported(&format!("{link}&members={}&{fields}", 1 + (a + b) % 7), Some(&rows));
            prop_assert_eq!(check(chart, &report, &look), Ok(()), "{:?}", chart);
        }
        for chart in [Chart::Matrix, Chart::Load, Chart::Consumers] {
            let drawn = record(chart, &report, &look).0.into_iter();
            let titles = drawn.filter_map(|mark| if let Drawn::Text { text, is_key: false, .. } = mark { Some(text) } else { None });
            let titles: Vec<_> = titles.map(|text| text.replace(['↓', '→'], "").trim().to_owned()).collect();
            for title in titles.iter().filter(|title| title.contains('…')) {
                assert_is_legible(title, &topics);
            }
            for (topic, letter) in topics.iter().zip(["A", "B"]) {
                let is_whole = titles.iter().any(|title| title.contains(topic));
                let has_room = TOPIC_CHARACTER * topic.len() as f64 <= look.width / if chart == Chart::Consumers { 8.0 } else { 4.0 };
                // The grid of consumers has letters, which its legend names.
                let has_room = has_room && !(chart == Chart::Consumers && titles.iter().any(|title| title == "partition"));
                let is_named = titles.iter().any(|title| title == letter || could_be(title, topic));
                prop_assert!(is_whole || (is_named && !has_room), "{topic} in {chart:?}: {titles:?}");
            }
        }
    }
}

#[test]
fn five_keys_of_eight_characters_are_whole_in_all_three_charts() {
    let all: Vec<_> = (1_000..1_200).map(|id| format!("user{id}")).collect();
    let placed = reported("v1:", Some(&all.join("\n")));
    for start in 0..20 {
        let (mut in_a, mut in_b) = (BTreeSet::new(), BTreeSet::new());
        let apart = placed.keys.rows[start..]
            .iter()
            .filter(|row| !in_a.contains(&row.a) && in_b.insert(row.b) && in_a.insert(row.a));
        let keys: Vec<_> = apart.filter_map(|row| row.key.as_deref()).take(5).collect();
        let report = reported("v1:", Some(&keys.join("\n")));
        // The page's charts at 1280 × 720. The matrix shares its room with the matches by count.
        for (chart, height, times) in [(Chart::Mapping, 372, 2), (Chart::Matrix, 200, 1), (Chart::Load, 340, 2)] {
            let labels = key_labels(chart, &report, &Told(&format!("height={height}")).look(chart, 664.0));
            let count = |key: &&str| labels.iter().filter(|label| label == key).count();
            assert_eq!(keys.iter().map(count).collect::<Vec<_>>(), [times; 5], "{keys:?} in {chart:?}");
        }
    }
}

#[test]
fn above_twenty_keys_the_names_and_counts_of_each_rail_add_up() {
    let keys: Vec<_> = (0..30).map(|id| format!("customer-{id}@example.org")).collect();
    let report = reported("v1:", Some(&keys.join("\n")));
    for (height, pin) in [180, 260, 390, 800].into_iter().flat_map(|height| (0..30).map(move |pin| (height, pin))) {
        let has_names = height > 180;
        let told = if has_names { format!("height={height} pin=key:{pin}") } else { format!("height={height}") };
        let texts = texts(Chart::Mapping, &report, &Told(&told).look(Chart::Mapping, 664.0));
        let mut sums = [0; 2];
        for (index, (text, area)) in texts.iter().enumerate() {
            let count = text.split_once(' ').and_then(|(count, _)| count.parse::<u32>().ok());
            sums[usize::from(area[0] > 400.0)] +=
                count.unwrap_or_else(|| keys.iter().any(|key| could_be(text, key)).into());
            assert_eq!(texts[..index].iter().find(|(_, other)| overlap(area, other)), None, "{text}, {told}");
        }
        assert_eq!(sums, [30; 2], "{told}: {texts:?}");
        assert_eq!(texts.iter().any(|(text, _)| *text == keys[pin]), has_names, "{told}");
    }
}

#[test]
fn a_change_to_one_topic_never_recolours_the_other() {
    let off_marks = |b: u32| {
        let (drawn, _) =
            record(Chart::LoadA, &reported(&format!("v1:b={b}"), None), &Told("").look(Chart::LoadA, 664.0));
        let off = copartition::chart::Theme::LIGHT.off.bytes();
        drawn.iter().filter(|mark| matches!(mark, Drawn::Fill(fill) if *fill == off)).count()
    };
    assert!(off_marks(6) > 0 && (1..=24).all(|b| off_marks(b) == off_marks(6)));
}

#[test]
fn the_name_of_a_marked_key_covers_no_partition_number() {
    let keys: Vec<_> = (0..12).map(|id| format!("commerce.customer.profile.eu-central.{id:04}@example.org")).collect();
    let reader = "v1:yours=commerce.customer.profile.ap-southeast.7731@example.org";
    let marked = (0..12).map(|id| ("v1:", format!("pin=key:{id}"))).chain([(reader, String::new())]);
    for (link, told) in marked {
        for width in [358.0, 664.0] {
            let report = reported(link, Some(&keys.join("\n")));
            let texts = texts(Chart::Mapping, &report, &Told(&told).look(Chart::Mapping, width));
            let (numbers, others): (Vec<_>, Vec<_>) = texts.iter().partition(|(text, _)| text.parse::<u32>().is_ok());
            assert!(numbers.len() >= 6 + 8, "{texts:?}");
            for (name, area) in others {
                let covered = numbers.iter().find(|(_, number)| overlap(area, number));
                assert_eq!(covered, None, "{name} with {link} {told} at {width} px");
            }
        }
    }
}

#[test]
fn a_name_between_the_rails_has_its_partitions_and_gives_way_to_the_readers_key() {
    let rows = "ferry-oslo,40;ferry-kiel,22;ferry-tromsø,9;tug 7,5;barge-0042,12;pilot@bergen.no,3;ferry-visby,17";
    let look = Told("height=250").look(Chart::Mapping, 340.0);
    let drawn = |fields| texts(Chart::Mapping, &reported(&format!("v1:a=4&b=10&rows={rows}{fields}"), None), &look);
    assert!(drawn("").iter().any(|(text, _)| text.ends_with(" 2→8")), "{:?}", drawn(""));
    let texts = drawn("&yours=1,000");
    let (_, yours) = texts.iter().find(|(text, _)| text == "1,000").expect("the reader's key");
    assert_eq!(texts.iter().filter(|(_, area)| overlap(area, yours)).count(), 1, "{texts:?}");
}
