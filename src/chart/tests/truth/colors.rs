//! Every entry of a legend has a mark, and every mark in a verdict's colour is what its entry says.

use alloc::{format, string::String, vec::Vec};

use super::{Key, SIZES, World, draw, look, shape};
use crate::{
    chart::{Chart, Look, Theme, UNIT, geometry::Point, pen::Pen, scene::Mark, theme::Rgb},
    redis::slot,
    report::{Pick, Report},
    say::{Voice, Words},
    scenario::{Lang, TopicId},
};

const SEEDS: u64 = 10;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Hue {
    Blue,
    Orange,
    StrongOrange,
}

/// Shades of a hue lie between its tint and its full colour.
fn hue(theme: &Theme, color: Rgb) -> Option<Hue> {
    let [red, _, blue] = color.bytes().map(i32::from);
    if color == theme.off_strong {
        Some(Hue::StrongOrange)
    } else if color == theme.on_tint || blue - red > 40 {
        Some(Hue::Blue)
    } else {
        (red - blue > 20).then_some(Hue::Orange)
    }
}

/// The colour of a swatch's top layer, by the styles that are generated from the page's symbols.
fn swatch_color(theme: &Theme, swatch: &str) -> Option<Rgb> {
    let rule =
        include_str!("../../../snippet/swatches.css").split_once(&format!("'{swatch}'] {{"))?.1.split('}').next()?;
    let name = rule.rsplit_once("var(--cp-")?.1.split(')').next()?;
    theme.tokens().iter().find(|(token, _)| *token == name).map(|(_, color)| Rgb::new(*color))
}

/// A drawn chart with its legend.
struct View<'a> {
    world: &'a World,
    pen: Pen<'a>,
    /// Each shape or tile in a verdict's colour.
    marks: Vec<(Point, Hue, &'a str)>,
    name: String,
}

impl View<'_> {
    fn pick(&self, (x, y): Point) -> Option<Pick> {
        self.pen.hits.at(x, y).copied()
    }
}

/// Draws every world at every size, checks the legend against the marks, and gives the marks to `judge`.
fn check(chart: Chart, fields: &[&str], judge: impl Fn(&View, &Report, &str)) {
    let words = Words::of(Lang::En);
    for (world, fields) in World::all(SEEDS).flat_map(|world| fields.iter().map(move |fields| (world.clone(), fields)))
    {
        let report = world.report(fields);
        for (size, dark) in SIZES.into_iter().zip([false, true, false]) {
            let look = Look { dark, ..look(&report, size) };
            let (pen, name) = (draw(chart, &report, &look), format!("{}, {fields}, {size:?}", world.describe()));
            let mut shapes: Vec<_> =
                pen.scene.marks.iter().filter_map(|mark| Some((shape(mark)?, kind(mark)))).collect();
            shapes.extend(pen.scene.marks.iter().flat_map(tiles).map(|tile| (tile, "tile")));
            let hues =
                shapes.iter().filter_map(|((center, color), kind)| Some((*center, hue(&pen.theme, *color)?, *kind)));
            let marks: Vec<_> = hues.collect();

            let entries = Voice::new(&report, &words).legend_of(pen.meanings.get());
            let colors: Vec<_> =
                entries.iter().filter_map(|entry| Some((swatch_color(&pen.theme, entry.swatch)?, entry))).collect();
            for (color, entry) in &colors {
                let is_shade = |own: Rgb| {
                    own == *color || hue(&pen.theme, own).is_some_and(|own| Some(own) == hue(&pen.theme, *color))
                };
                assert!(shapes.iter().any(|((_, own), _)| is_shade(*own)), "no mark is “{}”: {name}", entry.text);
            }
            for (_, own, kind) in &marks {
                let has_entry = colors.iter().any(|(color, _)| hue(&pen.theme, *color) == Some(*own));
                assert!(has_entry, "a {own:?} {kind} has no entry: {name}");
            }
            judge(&View { world: &world, pen, marks, name }, &report, fields);
        }
    }
}

const fn kind(mark: &Mark) -> &'static str {
    match mark {
        Mark::Path { .. } => "line",
        Mark::Rect { .. } => "box",
        _ => "symbol",
    }
}

fn tiles(mark: &Mark) -> Vec<(Point, Rgb)> {
    let Mark::Heat(heat) = mark else { return Vec::new() };
    let middle = |start: i32, length: i32, index: u32, count: u32| {
        (f64::from(start) + f64::from(length) * (f64::from(index) + 0.5) / f64::from(count)) / UNIT
    };
    let tile = |(index, color): (u32, &Rgb)| {
        let x = middle(heat.place.0, heat.size.0, index % heat.columns, heat.columns);
        ((x, middle(heat.place.1, heat.size.1, index / heat.columns, heat.rows())), *color)
    };
    (0..).zip(&heat.cells).map(tile).collect()
}

#[test]
fn in_load_orange_is_a_hot_partition_and_strong_orange_its_hot_key() {
    check(Chart::Load, &["panel=load"], |view, report, _| {
        let (world, name) = (view.world, &view.name);
        let skews = [0, 1].map(|topic| world.skews(topic));
        let mut orange = Vec::new();
        for &((x, y), hue, _) in &view.marks {
            // A key's segment covers its row, whose number is to the left.
            let partition = (0..x as u32).find_map(|left| match view.pick((x - f64::from(left), y))? {
                Pick::Partition { topic, partition, .. } => Some((topic.index(), partition)),
                _ => None,
            });
            let (topic, partition) = partition.unwrap_or_else(|| panic!("a mark outside the rows: {name}"));
            assert!(
                hue != Hue::Blue && skews[topic][partition as usize] >= 1.5 - 1e-9,
                "{partition} is not hot: {name}"
            );
            let is_hot_key = |key: &Key| {
                world.partitions(key)[topic] == partition
                    && world.share(key) * f64::from(world.counts[topic]) >= 1.5 - 1e-9
            };
            assert!(
                hue == Hue::Orange || world.keys.iter().take(20).any(is_hot_key),
                "{partition} has no hot key: {name}"
            );
            orange.extend((hue == Hue::Orange).then_some((topic, partition)));
        }
        for topic in TopicId::PAIR.into_iter().filter(|topic| report.is_skewed(*topic)) {
            for (partition, _) in (0..).zip(&skews[topic.index()]).filter(|(_, skew)| **skew > 1.5 + 1e-9) {
                assert!(orange.contains(&(topic.index(), partition)), "{partition} is hot, but not orange: {name}");
            }
        }
        let pale = [view.pen.theme.off_mid, view.pen.theme.off_tint];
        assert!(view.pen.scene.marks.iter().filter_map(shape).all(|(_, color)| !pale.contains(&color)), "{name}");
    });
}

#[test]
fn in_alignment_blue_is_the_same_partition_and_orange_a_different_one() {
    check(Chart::Matrix, &["panel=alignment&by=keys", "panel=alignment&by=traffic"], |view, _, _| {
        let mut pairs: Vec<_> = view.world.keys.iter().map(|key| view.world.partitions(key)).collect();
        pairs.sort_unstable();
        for &(center, hue, kind) in &view.marks {
            match view.pick(center) {
                // The diagonal is marked where it has no keys too.
                _ if hue == Hue::Blue && kind == "line" => {}
                None => assert!(hue == Hue::Blue && kind == "box", "a {hue:?} {kind} in an empty cell: {}", view.name),
                Some(Pick::Pair { a, b }) => {
                    assert!(pairs.binary_search(&[a, b]).is_ok(), "no key is in {a}, {b}: {}", view.name);
                    assert_eq!(hue, if a == b { Hue::Blue } else { Hue::Orange }, "{a}, {b}: {}", view.name);
                }
                Some(other) => panic!("a mark on {other:?}: {}", view.name),
            }
        }
    });
}

#[test]
fn in_mapping_blue_is_the_same_partition_and_orange_a_different_one() {
    check(Chart::Mapping, &["panel=mapping"], |view, _, _| {
        let World { keys, counts, .. } = view.world;
        let mut pairs: Vec<_> = keys.iter().map(|key| view.world.partitions(key)).collect();
        pairs.sort_unstable();
        pairs.dedup();
        let topic = if counts[0] > counts[1] { TopicId::A } else { TopicId::B };
        let lane = |partition| view.pen.hits.bounds(&Pick::Partition { topic, partition, last: partition });
        let lanes: Vec<_> =
            (0..counts[topic.index()]).filter_map(|partition| Some((partition, lane(partition)?))).collect();
        for &((_, y), hue, kind) in &view.marks {
            let is_at = |partition: u32| {
                let is_curve = kind == "line" && hue == Hue::Orange;
                is_curve
                    || lanes.iter().any(|(own, [_, top, _, height])| {
                        *own == partition && (top - 1.0..=top + height + 1.0).contains(&y)
                    })
            };
            let is_true = pairs.iter().any(|&[a, b]| (a == b) == (hue == Hue::Blue) && (is_at(a) || is_at(b)));
            assert!(is_true && hue != Hue::StrongOrange, "a {hue:?} {kind} at {y}: {}", view.name);
        }
    });
}

#[test]
fn in_redis_blue_is_one_slot_and_orange_two_or_an_overloaded_master() {
    const IDS: &str = "panel=redis&redis.keys=patterns&redis.a=user:<key>&redis.b=cart:<key>";
    check(Chart::Slots, &[IDS, &format!("{IDS}&tags=on")], |view, _, fields| {
        let (world, name) = (view.world, &view.name);
        let slots = |key: &Key| {
            let id = if fields.ends_with("tags=on") { format!("{{{}}}", key.name) } else { key.name.clone() };
            ["user:", "cart:"].map(|prefix| slot(format!("{prefix}{id}").as_bytes()).get())
        };
        let mut loads = [0.0; 3];
        for (slot, weight) in world.keys.iter().flat_map(|key| slots(key).map(|slot| (slot, key.weight))) {
            loads[usize::from(slot > 5_460) + usize::from(slot > 10_922)] += f64::from(weight);
        }
        let skews = loads.map(|load| 3.0 * load / loads.iter().sum::<f64>());
        let mut is_orange = [false; 3];
        for (&(center, hue, _), is_sign) in view.marks.iter().map(|mark| (mark, mark.0.0 > view.pen.look.width - 20.0))
        {
            match view.pick(center) {
                Some(Pick::Master { master }) => {
                    assert!(hue == Hue::Orange && skews[usize::from(master)] >= 1.25, "master {master}: {name}");
                    is_orange[usize::from(master)] = true;
                }
                Some(Pick::Key { id }) => {
                    let key = &world.keys[id as usize];
                    let is_together = slots(key)[0] == slots(key)[1];
                    let is_hot_slot = is_sign && is_together && 3.0 * world.share(key) >= 0.25;
                    assert!(is_together == (hue == Hue::Blue) || is_hot_slot, "{}: {name}", key.name);
                }
                other => panic!("a mark on {other:?}: {name}"),
            }
        }
        for (skew, is_orange) in skews.into_iter().zip(is_orange).filter(|_| world.is_weighted()) {
            assert!(is_orange || skew < 2.0, "a master has {skew} times the mean: {name}");
        }
    });
}
