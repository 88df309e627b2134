//! Names, sizes and transitions with generated keys.

use alloc::{format, rc::Rc, string::String, vec::Vec};

use super::{Key, SIZES, World, draw, look, shape, texts};
use crate::{
    chart::{Before, Chart, Drawing, Look, Theme, compose, geometry::Point, number, pen::Pen, scene::Mark},
    report::{Pick, Report, report},
    scenario::{TopicId, link},
};

fn long_keys() -> World {
    let key =
        |rank: u32| Key { name: format!("tenant-{rank:02}-logistics-eu-west-1"), weight: 9_000 / (rank * rank) + 1 };
    World { keys: (1..=25).map(key).collect(), counts: [6, 8] }
}

fn moving(from: Report, progress: f64, look: &Look) -> Look {
    Look { before: Some(Before { report: Rc::new(from), progress }), ..look.clone() }
}

fn is_stacked(pen: &Pen) -> bool {
    let first = |topic| pen.hits.bounds(&Pick::Partition { topic, partition: 0, last: 0 }).expect("a partition");
    first(TopicId::B)[1] > first(TopicId::A)[1]
}

#[test]
fn load_stacks_long_names_and_shows_them_whole() {
    let (world, size) = (long_keys(), [800.0, 480.0]);
    let report = world.report("panel=load");
    let look = look(&report, size);
    let pen = draw(Chart::Load, &report, &look);
    assert!(is_stacked(&pen) && !texts(&pen).contains(&"#1"));
    for topic in [0, 1] {
        let mut seen = Vec::new();
        for key in &world.keys {
            let is_heaviest_of_row = !seen.contains(&world.partitions(key)[topic]);
            seen.push(world.partitions(key)[topic]);
            assert!(!is_heaviest_of_row || texts(&pen).iter().any(|text| text.starts_with(&key.name)), "{}", key.name);
        }
    }
}

#[test]
fn no_step_of_a_count_flips_the_layout_of_load() {
    for world in World::all(4).filter(|world| world.keys.len() < 100).chain([long_keys()]) {
        let reports: Vec<_> =
            (1..=30).map(|b| World { counts: [6, b], ..world.clone() }.report("panel=load")).collect();
        for size in SIZES {
            let look = look(&reports[0], size);
            let first = is_stacked(&draw(Chart::Load, &reports[0], &look));
            for step in reports.windows(2) {
                let halfway = moving(step[0].clone(), 0.3, &look);
                let layouts = [&halfway, &look].map(|look| is_stacked(&draw(Chart::Load, &step[1], look)));
                assert_eq!(layouts, [first; 2], "{} at {size:?}", world.describe());
            }
        }
    }
}

#[test]
fn a_hot_key_is_labelled_with_its_own_share() {
    for world in World::all(10).filter(World::is_weighted) {
        let (report, share) = (world.report("panel=load"), world.share(&world.keys[0]));
        for size in
            SIZES.into_iter().filter(|_| share * f64::from(world.counts[0]) >= 1.5 && report.is_skewed(TopicId::A))
        {
            let look = look(&report, size);
            let (pen, share) = (draw(Chart::Load, &report, &look), number::percent(share, &look.labels));
            assert!(
                texts(&pen).iter().any(|text| text.split(' ').any(|word| word == share)),
                "{} at {size:?}",
                world.describe()
            );
        }
    }
}

#[test]
fn on_a_card_the_hot_key_and_its_partition_each_have_their_own_share() {
    let rows: Vec<_> = (1..=31).map(|order| format!("o{order}+shop{order},2")).collect();
    let link = format!(
        "v1:topics=1&a=6&panel=load&columns=order+shop&load.columns=all&rows=o0+megacorp,38;{}",
        rows.join(";")
    );
    let (scenario, issues) = link::read(&link, None);
    let report = report(&scenario, issues);
    let look = look(&report, [240.0, 150.0]);
    let busiest = number::percent(report.load.candidates[1].load.busiest_share.expect("a load"), &look.labels);
    let pen = compose(Drawing::Candidate(1), &report, &look);
    let texts = texts(&pen);
    assert!(busiest != "38%" && texts.ends_with(&[&busiest, "38%", "megacorp"]), "{texts:?}");
}

#[test]
fn the_tallest_columns_have_the_labels() {
    for world in (0..10).map(|seed| World { counts: [48, 48], ..World::new(seed, 5_000, true) }) {
        let report = world.report("panel=load");
        let look = look(&report, SIZES[2]);
        let pen = draw(Chart::LoadA, &report, &look);
        let mut skews = world.skews(0);
        skews.sort_by(|one, other| other.total_cmp(one));
        let label = |mark: &Mark| match mark {
            Mark::Text { text, anchor: crate::chart::scene::Anchor::Middle, .. } if text.ends_with('%') => {
                Some(text.clone())
            }
            _ => None,
        };
        let labels: Vec<_> = pen.scene.marks.iter().filter_map(label).collect();
        let tallest: Vec<_> =
            skews.iter().take(labels.len().max(1)).map(|skew| number::percent(skew / 48.0, &look.labels)).collect();
        assert_eq!(labels, tallest, "{}", world.describe());
    }
}

/// The centre and area of each dot and diamond.
fn key_marks(pen: &Pen) -> Vec<(Point, f64)> {
    let area = |mark: &Mark| match mark {
        Mark::Circle { radius, color, .. } if *color == Theme::LIGHT.on => {
            Some(core::f64::consts::PI * radius * radius)
        }
        Mark::Polygon { points, color, .. } if *color == Theme::LIGHT.off => {
            Some((points[2].1 - points[0].1).powi(2) / 2.0)
        }
        _ => None,
    };
    pen.scene.marks.iter().filter_map(|mark| Some((shape(mark)?.0, area(mark)?))).collect()
}

#[test]
fn by_traffic_the_area_of_a_mark_follows_its_share_above_a_minimum() {
    let world = long_keys();
    let areas = |fields| {
        let report = world.report(fields);
        let mut areas: Vec<_> =
            key_marks(&draw(Chart::Matrix, &report, &look(&report, SIZES[2]))).iter().map(|mark| mark.1).collect();
        areas.sort_by(|one, other| other.total_cmp(one));
        areas
    };
    let (by_traffic, by_keys) = (areas("panel=alignment&by=traffic"), areas("panel=alignment&by=keys"));
    assert_eq!([by_traffic.len(), by_keys.len()], [25; 2]);
    let least = by_traffic[24];
    assert!(least > 20.0 && by_keys[0] < 1.01 * by_keys[24]);
    for (key, area) in world.keys.iter().zip(&by_traffic) {
        let expected = (by_traffic[0] * world.share(key) / world.share(&world.keys[0])).max(least);
        assert!((area / expected - 1.0).abs() < 0.02, "{}: {area}, not {expected}", key.name);
    }
}

#[test]
fn alignment_names_the_three_heaviest_keys_whole() {
    for world in World::all(10).filter(World::is_weighted) {
        for (fields, size) in ["by=keys", "by=traffic"].into_iter().flat_map(|fields| SIZES.map(|size| (fields, size)))
        {
            let report = world.report(&format!("panel=alignment&{fields}"));
            let look = look(&report, size);
            let pen = draw(Chart::Matrix, &report, &look);
            for key in &world.keys[..3] {
                let is_named = texts(&pen).iter().any(|text| text.split(' ').next() == Some(&key.name));
                assert!(is_named, "{} in {}, {fields} at {size:?}", key.name, world.describe());
            }
        }
    }
}

#[test]
fn from_8_to_6_the_marks_slide_to_the_diagonal() {
    for fields in ["panel=alignment&by=keys", "panel=alignment&by=traffic"] {
        let [from, to] = [8, 6].map(|b| World { counts: [6, b], ..long_keys() }.report(fields));
        let still = look(&to, SIZES[2]);
        let positions = |report: &Report, look: &Look| {
            let mut all: Vec<_> = key_marks(&draw(Chart::Matrix, report, look))
                .iter()
                .map(|((x, y), _)| format!("{x:.2} {y:.2}"))
                .collect();
            all.sort();
            all
        };
        let [start, halfway, end] =
            [0.0, 0.5, 1.0].map(|progress| positions(&to, &moving(from.clone(), progress, &still)));
        assert_eq!([&start, &end], [&positions(&from, &still), &positions(&to, &still)]);
        assert!(halfway != start && halfway != end);
        let pen = draw(Chart::Matrix, &to, &still);
        assert!(
            key_marks(&pen)
                .iter()
                .all(|((x, y), _)| matches!(pen.hits.at(*x, *y), Some(Pick::Pair { a, b }) if a == b))
        );
    }
}

fn toggled(world: &World) -> [Report; 2] {
    ["off", "on"].map(|tags| world.report(&format!("panel=redis&redis.keys=auto&redis.tags={tags}")))
}

#[test]
fn the_hash_tag_switch_keeps_the_form_of_the_header() {
    for world in World::all(6) {
        let reports = toggled(&world);
        for size in SIZES {
            let [off, on] = reports.each_ref().map(|report| {
                let look = look(report, size);
                draw(Chart::Slots, report, &look).hits.bounds(&Pick::Master { master: 1 })
            });
            assert_eq!(off.expect("a master"), on.expect("a master"), "{} at {size:?}", world.describe());
        }
    }
}

#[test]
fn a_pair_turns_blue_when_its_marks_meet() {
    let [off, on] = toggled(&World::new(1, 5, false));
    let still = look(&on, SIZES[2]);
    let hues = |progress| {
        let look = moving(off.clone(), progress, &still);
        let colors: Vec<_> =
            draw(Chart::Slots, &on, &look).scene.marks.iter().filter_map(shape).map(|(_, color)| color).collect();
        [Theme::LIGHT.off, Theme::LIGHT.on].map(|color| colors.contains(&color))
    };
    assert_eq!([0.0, 0.5, 1.0].map(hues), [[true, false], [true, false], [false, true]]);
}

#[test]
fn a_key_has_one_short_name_in_a_replay() {
    let world = World { keys: long_keys().keys[..1].into(), counts: [6, 8] };
    let report = world.report("panel=records");
    for size in [[358.0, 520.0], [664.0, 400.0], [1_000.0, 520.0]] {
        let look = look(&report, size);
        let pen = draw(Chart::Records, &report, &look);
        let name = |text: &&str| text.contains('…').then(|| text.split(['?', '=']).next().map(String::from)).flatten();
        let mut names: Vec<_> = texts(&pen).iter().filter_map(name).collect();
        names.dedup();
        assert_eq!(names.len(), 1, "{names:?} at {size:?}");
    }
}
