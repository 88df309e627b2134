//! Properties of the drawings that only the page can ask for: small charts, the draft and typed keys.

use alloc::{format, rc::Rc, string::String, vec::Vec};

use super::{
    Before, Chart, Drawing, Look, Theme, compose,
    geometry::Rect,
    scene::{Anchor, Font, Mark},
    theme::Rgb,
};
use crate::{
    data,
    report::{KeyRow, Pick, Report, report},
    say::{Voice, Words},
    scenario::{Given, Lang, Table, link},
};

mod truth;

const CHARTS: [Chart; 3] = [Chart::Mapping, Chart::Matrix, Chart::Load];
const PAGE: [f64; 2] = [664.0, 440.0];
const PHONE: [f64; 2] = [358.0, 290.0];
const SMALL: [[f64; 2]; 4] = [[208.0, 150.0], [170.0, 95.0], [208.0, 90.0], [300.0, 220.0]];
const TREES: &str = "rows=aspen;willow;cedar;birch;maple";

struct Case {
    name: String,
    report: Report,
    draft: KeyRow,
    look: Look,
}

impl Case {
    /// `keys` replaces the link's keys with this many unweighted ones.
    fn new(fields: &str, keys: Option<u32>) -> Self {
        let rows = keys.map(|keys| (0..keys).map(|key| format!("k{key}")).collect::<Vec<_>>().join("\n"));
        let (scenario, issues) = link::read(&format!("v1:yours=cypr&{fields}"), rows.as_deref().map(str::as_bytes));
        let mut report = report(&scenario, issues);
        let draft = report.yours.take().expect("the reader's key").row;
        let look = Look::new(Chart::Mapping, 0.0, Voice::new(&report, &Words::of(Lang::En)).labels());
        Self { name: format!("{fields} with {keys:?} keys"), report, draft, look }
    }

    fn marks(&self, drawing: Drawing, [width, height]: [f64; 2], look: Look) -> Vec<Mark> {
        compose(drawing, &self.report, &Look { width, height, ..look }).scene.marks
    }

    fn plain(&self, drawing: Drawing, size: [f64; 2]) -> Vec<Mark> {
        self.marks(drawing, size, self.look.clone())
    }

    fn typing(&self, drawing: Drawing, size: [f64; 2]) -> Vec<Mark> {
        self.marks(drawing, size, Look { draft: Some(self.draft.clone()), ..self.look.clone() })
    }

    /// Each chart at each size, with a description for failures.
    fn views(&self) -> Vec<(Drawing, [f64; 2], String)> {
        let mut views = Vec::new();
        for chart in CHARTS.into_iter().filter(|chart| *chart != Chart::Matrix || !self.report.is_single()) {
            let view = |drawing, size| (drawing, size, format!("{chart:?} at {size:?}, {}", self.name));
            views.extend([PAGE, PHONE].map(|size| view(Drawing::Full(chart), size)));
            views.extend(SMALL.map(|size| view(Drawing::Small(chart), size)));
        }
        views
    }
}

fn every_layout() -> impl Iterator<Item = Case> {
    [
        "a=1&b=1",
        "a=6&b=8",
        "a=16&b=3",
        "a=48&b=64",
        "a=10000&b=500",
        "topics=1",
        "topics=1&a=500",
        "b.client=librdkafka-random",
    ]
    .into_iter()
    .flat_map(|fields| [0, 1, 12, 1_000].map(|keys| Case::new(fields, Some(keys))))
}

fn rects(marks: &[Mark], fill: Rgb) -> Vec<Rect> {
    marks
        .iter()
        .filter_map(|mark| match *mark {
            Mark::Rect { rect, color } if color == fill => Some(rect),
            _ => None,
        })
        .collect()
}

fn font_of(marks: &[Mark], part: &str) -> Option<Font> {
    marks.iter().find_map(|mark| match mark {
        Mark::Text { text, font, .. } if text.contains(part) => Some(*font),
        _ => None,
    })
}

#[test]
fn the_draft_is_drawn_in_every_layout_and_moves_nothing() {
    for case in every_layout() {
        for (drawing, size, name) in case.views() {
            let (plain, typing) = (case.plain(drawing, size), case.typing(drawing, size));
            assert!(plain.len() > 2 && typing != plain, "{name}");
            if drawing == Drawing::Full(Chart::Load)
                || drawing == Drawing::Small(Chart::Load)
                || case.report.is_single()
            {
                // Names make room for it, and it may take the last of the busiest rows.
                let axis = |marks: &[Mark]| rects(marks, Theme::LIGHT.edge).first().copied();
                assert!(axis(&typing) == axis(&plain), "{name}");
            } else {
                assert!(typing.starts_with(&plain), "{name}");
            }
            assert!(matches!(drawing, Drawing::Small(_)) || font_of(&typing, "cypr").is_some(), "{name}");
        }
    }
}

#[test]
fn the_lightest_key_is_marked_in_every_layout_when_hovered() {
    for mut case in every_layout() {
        let Some(key) = case.report.keys.rows.last().cloned() else { continue };
        for (drawing, size, name) in case.views() {
            case.look.hover = None;
            let plain = case.plain(drawing, size);
            case.look.hover = Some(Pick::Key { id: key.id });
            let hovered = case.plain(drawing, size);
            assert!(hovered != plain, "{name}");
            if drawing == Drawing::Full(Chart::Mapping) {
                assert!(font_of(&hovered, key.key.as_deref().expect("a key")).is_some(), "{name}");
            }
        }
    }
}

#[test]
fn small_charts_keep_their_text_inside_and_have_few_marks_and_no_ghosts() {
    let before = Before { report: Rc::new(Case::new("a=5&b=7", Some(12)).report), progress: 0.5 };
    for mut case in every_layout() {
        for (drawing, size, name) in case.views().into_iter().filter(|view| matches!(view.0, Drawing::Small(_))) {
            case.look.before = None;
            let marks = case.typing(drawing, size);
            assert!(marks.len() < 2_000, "{name}: {} marks", marks.len());
            for mark in &marks {
                let Mark::Text { position: (x, y), anchor, font, text, .. } = mark else { continue };
                let width = font.text_width(text);
                let left = match anchor {
                    Anchor::Start => *x,
                    Anchor::Middle => x - width / 2.0,
                    Anchor::End => x - width,
                };
                assert!(left >= 0.0 && left + width <= size[0] && (9.0..=size[1]).contains(y), "{name}: {text}");
            }
            case.look.before = Some(before.clone());
            assert!(case.typing(drawing, size) == marks, "{name}");
        }
    }
}

#[test]
fn few_keys_can_be_counted_in_small_charts() {
    let case = Case::new(TREES, None);
    let is_divider = |rect: &&Rect| rect.height <= 1.0;
    for size in SMALL {
        let matrix = case.plain(Drawing::Small(Chart::Matrix), size);
        assert_eq!(matrix.iter().filter(|mark| matches!(mark, Mark::Circle { .. })).count(), 1);
        assert_eq!(matrix.iter().filter(|mark| matches!(mark, Mark::Polygon { .. })).count(), 4);
        assert_eq!(
            rects(&case.plain(Drawing::Small(Chart::Load), size), Theme::LIGHT.surface)
                .iter()
                .filter(is_divider)
                .count(),
            2 * 5
        );
    }
}

#[test]
fn a_typed_key_is_bold_in_mapping_and_load() {
    for keys in [12, 40, 1_000] {
        let mut case = Case::new("", Some(keys));
        let key = case.report.keys.rows.iter().rfind(|key| key.a != key.b).expect("a mismatch");
        case.report.facts.typed.push(key.id);
        for chart in [Chart::Mapping, Chart::Load] {
            let font = font_of(&case.plain(Drawing::Full(chart), PAGE), key.key.as_deref().expect("a key"));
            assert!(font == Some(Font::STRONG_KEY), "{chart:?} with {keys} keys");
        }
    }
}

/// The example's keys, and these typed ones.
fn typed_into_example(fields: &str, keys: &[String]) -> Case {
    let example = "BBCA,24;BBRI,18;TLKM,14;BMRI,12;ASII,8;GOTO,8;ANTM,6;UNVR,4;ICBP,3;INDF,3";
    let mut case = Case::new(&format!("{fields}&rows={example};{}", keys.join(";")), None);
    case.report.facts.typed = (10..).take(keys.len()).collect();
    case
}

fn texts(marks: &[Mark]) -> Vec<&str> {
    marks.iter().filter_map(|mark| if let Mark::Text { text, .. } = mark { Some(&**text) } else { None }).collect()
}

#[test]
fn any_five_typed_keys_are_named_among_those_of_the_example() {
    for (counts, seed) in ["a=6&b=8", "a=6&b=6", "a=4&b=6", "a=12&b=8"].into_iter().cycle().zip(0..200) {
        let keys: Vec<_> = (0..5).map(|index| format!("u{}", 5 * seed + index)).collect();
        let case = typed_into_example(counts, &keys);
        for chart in [Chart::Mapping, Chart::Slots] {
            for size in [PAGE, [358.0, 200.0]] {
                let marks = case.plain(Drawing::Full(chart), size);
                let is_named = |key: &String| font_of(&marks, key) == Some(Font::STRONG_KEY);
                assert!(keys.iter().all(is_named), "{keys:?} in {chart:?} at {size:?} with {counts}");
            }
        }
    }
}

#[test]
fn the_name_of_a_key_that_misses_avoids_the_line_of_one_that_matches() {
    let rows = "bike-104;bike-221;Zürich HB;o'neil@velo.ch;R%26D-7;00417;cargo_9;0x1F;ann@velo.ch;bob@velo.ch";
    let mut case = Case::new(&format!("a=4&b=10&rows={rows};%7B%22id%22:42%7D;SKU 12%22"), None);
    case.report.facts.typed = (0..12).rev().collect();
    let marks = case.plain(Drawing::Full(Chart::Mapping), [324.0, 350.0]);
    let y_of = |is_wanted: fn(&str) -> bool| {
        marks.iter().find_map(|mark| match mark {
            Mark::Text { text, position, .. } if is_wanted(text) => Some(position.1),
            _ => None,
        })
    };
    let distance = y_of(|text| text.contains(":42}")).zip(y_of(|text| text == "1")).map(|(name, lane)| name - lane);
    assert!(distance.is_some_and(|distance| distance.abs() > 9.0), "{distance:?} {:?}", texts(&marks));
}

#[test]
fn a_full_row_with_a_level_line_names_the_key_that_matches() {
    let rows = "bakery-oslo,120;bakery-bergen,80;café-tromsø,30;deli-17,55;kiosk-4,20;market-hall,70";
    let marks = Case::new(&format!("a=6&b=8&rows={rows}"), None).plain(Drawing::Full(Chart::Mapping), [340.0, 290.0]);
    assert!(texts(&marks).contains(&"+2") && texts(&marks).contains(&"café-tromsø"), "{:?}", texts(&marks));
}

#[test]
fn the_newest_typed_key_is_named_at_both_rails() {
    for seed in 0..288 {
        let origin = if seed < 144 { "" } else { "origin=own&" };
        let fields = format!("{origin}a={}&b={}", 1 + seed % 12, 1 + seed / 12 % 12);
        let keys: Vec<_> = (0..=seed % 10).map(|index| format!("u{index}{seed}")).collect();
        let case = typed_into_example(&fields, &keys);
        for size in [PAGE, PHONE, [358.0, 170.0]] {
            let marks = case.plain(Drawing::Full(Chart::Mapping), size);
            assert_eq!(texts(&marks).iter().filter(|text| **text == keys[0]).count(), 2, "{fields} at {size:?}");
        }
    }
}

#[test]
fn the_newest_typed_key_and_the_why_strips_are_always_named() {
    let mut random = crate::rng::SplitMix64::new(7);
    for _ in 0..150 {
        let padding = "-warehouse-north-east-of-town".get(..random.below(30) as usize).expect("ASCII");
        let keys: Vec<_> = (0..=random.below(40)).map(|index| format!("{}-shop{padding}", 1_000 + 7 * index)).collect();
        let [a, b] = [12, 64].map(|most| 1 + random.below(most));
        let mut case = Case::new(&format!("origin=own&topics=2&a={a}&b={b}&rows={}", keys.join(";")), None);
        let (id, size) =
            (random.below(keys.len() as u32), [[358.0, 280.0], PAGE, [1_500.0, 560.0]][random.below(3) as usize]);
        for explained in [Some(id), None] {
            case.report.facts.typed = explained.is_none().then_some(id).into_iter().collect();
            let marks = case.marks(Drawing::Full(Chart::Mapping), size, Look { explained, ..case.look.clone() });
            let could_be = |name: &str| crate::text::distinct::could_be(name, &keys[id as usize]);
            assert!(
                texts(&marks).iter().any(|text| text.split(' ').any(could_be)),
                "key {id} at {size:?}, {}",
                case.name
            );
        }
    }
}

#[test]
fn names_use_spare_width_before_they_are_folded() {
    for size in [PAGE, [664.0, 240.0], PHONE.map(|length| length + 10.0)] {
        let marks = Case::new("b=12&rows=ASII;GOTO;ICBP", None).plain(Drawing::Full(Chart::Mapping), size);
        let count = |key| texts(&marks).iter().filter(|text| **text == key).count();
        assert_eq!(["ASII", "GOTO", "ICBP"].map(count), [2; 3], "{size:?}");
    }
}

#[test]
fn the_slot_chart_counts_its_rows() {
    let case = typed_into_example("", &["alice", "bob", "carol", "dave", "erin"].map(String::from));
    for size in [[PAGE[0], 240.0], [PHONE[0], 200.0]] {
        let marks = case.plain(Drawing::Full(Chart::Slots), size);
        let rows = case.report.redis.rows.iter().filter(|row| texts(&marks).contains(&&*row.key)).count();
        let count = format!("{rows} of 15 pairs shown");
        assert!(texts(&marks).iter().any(|text| text.starts_with(&count)), "{:?}", texts(&marks));
    }
}

#[test]
fn a_pin_leaves_the_other_keys_their_colour() {
    // Each of ten ids has two marks, and in Slots a sign.
    for (chart, fields, dots) in [(Chart::Mapping, "b=6", 20), (Chart::Slots, "tags=on", 30)] {
        let mut case = Case::new(fields, None);
        let blue_dots = |case: &Case| {
            let marks = case.plain(Drawing::Full(chart), PAGE);
            marks.iter().filter(|mark| matches!(mark, Mark::Circle { color, .. } if *color == Theme::LIGHT.on)).count()
        };
        let (unpinned, marks) = (blue_dots(&case), case.plain(Drawing::Full(chart), PAGE));
        case.look.pin = Some(Pick::Key { id: 0 });
        assert!(case.plain(Drawing::Full(chart), PAGE) != marks, "the pin is not drawn in {chart:?}");
        assert_eq!((unpinned, blue_dots(&case)), (dots, dots), "{chart:?}");
    }
}

#[test]
fn only_the_row_of_a_tag_that_overloads_a_master_loses_its_blue_sign() {
    for (weight, expected) in [(70, 4), (1, 5)] {
        let case =
            Case::new(&format!("panel=redis&tags=on&rows=jakarta,{weight};bandung;surabaya;medan;makassar"), None);
        let is_blue_sign = |mark: &&Mark| matches!(mark, Mark::Circle { center, color, .. } if *color == Theme::LIGHT.on && center.0 > PAGE[0] - 20.0);
        assert_eq!(case.plain(Drawing::Full(Chart::Slots), PAGE).iter().filter(is_blue_sign).count(), expected);
    }
}

#[test]
fn load_colours_every_hot_partition_of_a_topic_with_an_orange_verdict() {
    for (fields, segments) in [("", 3), ("b=6", 2), ("rows=a,90;b,5;c,5", 2), (TREES, 0)] {
        let case = Case::new(fields, None);
        for (drawing, size) in [(Drawing::Full(Chart::Load), PAGE), (Drawing::Small(Chart::Load), SMALL[0])] {
            assert_eq!(rects(&case.plain(drawing, size), Theme::LIGHT.off).len(), segments, "{fields}");
        }
    }
}

#[test]
fn assumptions_joins_and_the_open_panel_change_no_mark() {
    let own =
        |fields| Case::new(&format!("origin=own&topics=2&a=6&b=8&rows=birch,9;maple,9;a,7;b,7;c,7&{fields}"), None);
    let given = own("join=keyed");
    for other in ["assumed=a,b,a.client,b.client", "join=none", "panel=load", "panel=alignment&by=traffic"].map(own) {
        for (drawing, size, name) in other.views() {
            assert!(other.plain(drawing, size) == given.plain(drawing, size), "{name}");
        }
    }
}

#[test]
fn rails_stay_below_the_steppers_as_keys_are_added() {
    for (fields, keys) in [("", Some(0)), (TREES, None), ("rows=BBCA,24;sycamore", None), ("b=7", Some(40))] {
        let marks = Case::new(fields, keys).plain(Drawing::Full(Chart::Mapping), PAGE);
        let rails: Vec<_> =
            rects(&marks, Theme::LIGHT.ink).into_iter().filter(|rect| rect.height > rect.width).collect();
        assert_eq!(rails.iter().map(|rail| rail.center_x()).collect::<Vec<_>>(), [124.0, 540.0], "{fields}");
        assert!(rails[1].bottom() >= PAGE[1] - 7.0, "{fields}");
        assert_eq!(font_of(&marks, "%").is_some(), fields.contains(','), "only weighted keys have shares");
    }
}

#[test]
fn record_counts_are_not_drawn_as_countable_keys() {
    let file = b"v1:a=6&b=8,b,records\n0,0,900\n1,3,50\n2,4,50\n";
    let shape = data::look(file);
    let choice = shape.proposal();
    let mut gatherer = data::Gatherer::new(&shape, &choice);
    gatherer.feed(file);
    let mut table = gatherer.finish();
    table.names = choice.columns.iter().map(|column| shape.columns[*column as usize].name.clone()).collect();
    let table = Table::from_bytes(&table.to_bytes()).expect("a table");
    let (scenario, issues) = link::read_given("v1:", &Given::of(Rc::new(table)), None);
    let case = Case { report: report(&scenario, issues), ..Case::new("", None) };
    assert!(case.report.keys.has_only_record_counts);
    let [mapping, matrix, load] = CHARTS.map(|chart| case.plain(Drawing::Small(chart), SMALL[0]));
    assert_eq!(rects(&mapping, Theme::LIGHT.on).len(), 2);
    assert!(!matrix.iter().any(|mark| matches!(mark, Mark::Circle { .. } | Mark::Polygon { .. })));
    assert_eq!(rects(&load, Theme::LIGHT.off).len(), 2);
}

#[test]
fn a_keystroke_with_a_thousand_keys_repaints_few_marks() {
    let case = Case::new("", Some(1_000));
    let count = |chart, open| {
        if chart == open {
            case.typing(Drawing::Full(chart), PAGE)
        } else {
            case.typing(Drawing::Small(chart), SMALL[0])
        }
        .len()
    };
    for (open, limit) in [(Chart::Mapping, 600), (Chart::Matrix, 600), (Chart::Load, 2_000)] {
        let marks: usize = CHARTS.into_iter().map(|chart| count(chart, open)).sum();
        assert!(marks < limit, "{open:?}: {marks}");
    }
}

/// The texts of the concealed chart on a phone.
fn concealed_texts(fields: &str) -> Vec<String> {
    let marks = Case::new(fields, None).plain(Drawing::Concealed, PHONE);
    marks.into_iter().filter_map(|mark| if let Mark::Text { text, .. } = mark { Some(text) } else { None }).collect()
}

#[test]
fn the_concealed_chart_does_not_depend_on_the_result() {
    for (panel, other) in [
        ("mapping", "b.client=sarama"),
        ("load", "a.client=sarama"),
        ("alignment", "a.client=sarama"),
        ("consumers", "assignor=roundrobin"),
        ("lag&topics=1&rate=1000&capacity=100", "a.client=sarama"),
    ] {
        let marks = |fields: &str| Case::new(&format!("panel={panel}&{fields}"), None).plain(Drawing::Concealed, PAGE);
        assert!(marks("") == marks(other), "{panel}");
    }
}

#[test]
fn the_concealed_chart_hides_where_the_readers_key_goes() {
    let case = Case::new("", None);
    let (scenario, issues) = link::read("v1:yours=cypr", None);
    let with_key = Case { report: report(&scenario, issues), ..Case::new("", None) };
    assert!(with_key.plain(Drawing::Concealed, PAGE) == case.plain(Drawing::Concealed, PAGE));
}

#[test]
fn the_concealed_chart_shows_the_givens() {
    for (fields, givens) in [
        ("panel=load&topics=1&rows=oak,70;elm,30", &["oak", "70%", "elm", "30%", "partition 5", "?"][..]),
        ("panel=load&topics=1&a=100", &["partition 0", "+85"]),
        ("panel=lag&topics=1&rows=jakarta,72;surabaya,28", &["jakarta", "72%", "surabaya", "28%", "consumer 2"]),
        ("panel=consumers&members=4", &["consumer 3", "partition 7"]),
        ("panel=redis&redis.a=a:<key>&redis.b=b:<key>&rows=x", &["a:x", "b:x", "master 2"]),
        ("panel=change&b=6&change=12", &["BBCA", "11", "?"]),
    ] {
        let texts = concealed_texts(fields);
        assert!(givens.iter().all(|given| texts.iter().any(|text| text == given)), "{fields}: {texts:?}");
    }
}
