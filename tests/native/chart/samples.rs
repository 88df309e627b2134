//! Marks that stand for more keys than are drawn spread like those keys, even if the input is in slot order.

use std::rc::Rc;

use copartition::{
    chart::{Chart, Theme},
    redis::slot,
    report::{Report, report},
    rng::SplitMix64,
    scenario::{link, rows},
};

use super::{Drawn, Told, record};

/// The report of these keys in the order of a cluster's scan.
fn scanned(mut keys: Vec<String>, fields: &str) -> Report {
    keys.sort_by_key(|key| slot(key.as_bytes()).get());
    let table = Rc::new(rows::read(keys.join("\n").as_bytes()).0);
    let (scenario, issues) =
        link::read_with(&format!("v1:topics=1&panel=redis&{fields}"), Some((table, Vec::new())), None);
    report(&scenario, issues)
}

/// Slots are uniform, so each third of the axis should have about a third of the squares of this colour and size.
fn assert_squares_spread(report: &Report, color: [u8; 3], size: f64) {
    const WIDTH: f64 = 900.0;
    let (drawn, _) = record(Chart::Slots, report, &Told("").look(Chart::Slots, WIDTH));
    let is_square = |[left, top, right, bottom]: [f64; 4]| {
        [right - left, bottom - top].iter().all(|side| (side - size).abs() < 0.5)
    };
    let xs = drawn.windows(2).filter_map(|pair| match pair {
        [Drawn::Shape(area), Drawn::Fill(fill)] if *fill == color && is_square(*area) => Some(area[0]),
        _ => None,
    });
    let (mut thirds, left) = ([0, 0, 0], 100.0);
    for x in xs {
        thirds[(((x - left) / (WIDTH - 2.0 * left) * 3.0) as usize).min(2)] += 1;
    }
    let all: usize = thirds.iter().sum();
    assert!(all >= 8 && thirds.iter().all(|count| (all / 6..=all * 3 / 5).contains(count)), "{thirds:?}");
}

#[test]
fn the_slots_today_of_a_large_group_cover_the_cluster() {
    let keys = (0..630).map(|user| format!("acme:user:{user}")).collect();
    assert_squares_spread(&scanned(keys, "redis.part=1&redis.tags=on"), Theme::LIGHT.edge.bytes(), 7.0);
}

#[test]
fn the_drawn_groups_and_keys_cover_the_cluster() {
    let keys = (1_000..3_000).flat_map(|user| ["cart", "prefs"].map(|name| format!("user:{user}:{name}"))).collect();
    assert_squares_spread(&scanned(keys, ""), Theme::LIGHT.ink.bytes(), 9.0);
    let mut random = SplitMix64::new(1);
    let keys = (0..2_000).map(|_| format!("{:016x}", random.next())).collect();
    assert_squares_spread(&scanned(keys, ""), Theme::LIGHT.ink.bytes(), 10.0);
}
