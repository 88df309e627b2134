//! Pictures as SVG, compared with `tests/golden/charts/*.svg`, and what holds for every picture.
//!
//! `BLESS=1 cargo test --test native chart::` writes the files anew: read each difference before it is kept.

use std::{cell::RefCell, collections::BTreeSet, env, fs, path::Path, path::PathBuf, rc::Rc};

use copartition::{
    chart::{Before, Chart, Forced, Hits, Labels, Look, Step, Surface, Theme, UNIT, draw, surface::Heat, svg},
    report::{Pick, Report, report},
    scenario::TopicId,
    scenario::link,
};
use plotters_backend::{
    BackendColor, BackendCoord, BackendStyle, BackendTextStyle, DrawingBackend, DrawingErrorKind, FontFamily,
    FontTransform, text_anchor::HPos,
};
use proptest::prelude::*;
use serde_json::Value;

mod names;
mod numbers;
mod producer;
mod samples;
mod scale;
mod slot_rows;
mod whole_names;

/// The charts that need no plan and no replay.
const CHARTS_OF_KEYS: [Chart; 6] =
    [Chart::Mapping, Chart::Matrix, Chart::ByCount, Chart::Load, Chart::Consumers, Chart::Slots];

/// A picture to compare: file, chart, width, link, and what is said in [`Told`].
const GOLDEN: &[(&str, Chart, f64, &str, &str)] = &[
    ("mapping-default", Chart::Mapping, WIDE, "v1:", ""),
    ("mapping-yours", Chart::Mapping, PHONE, "v1:by=keys&yours=order-1062", ""),
    ("mapping-shared-key", Chart::Mapping, WIDE, "v1:b=6&b.key=u&columns=s+u&rows=BBCA+1;BBCA+2;BBCA+3;TLKM+4", ""),
    ("load-units", Chart::Load, WIDE, "v1:topics=1&a=3&workload=orders&panel=load", "caption"),
    ("slot-pairs", Chart::Slots, PHONE, "v1:panel=redis", "caption id dark"),
    ("mapping-dark", Chart::Mapping, WIDE, "v1:", "dark"),
    ("mapping-pinned", Chart::Mapping, WIDE, "v1:", "pin=key:0 hover=key:7"),
    ("mapping-focused", Chart::Mapping, WIDE, "v1:by=keys", "focus=key:1"),
    ("mapping-aligned", Chart::Mapping, WIDE, "v1:b=6", ""),
    ("mapping-moved", Chart::Mapping, WIDE, "v1:", "before=v1:b=6 gone=1 pin=key:0"),
    ("mapping-moving", Chart::Mapping, PHONE, "v1:a=4&b=4", "before=v1:b=6 gone=0.5 id dark"),
    ("mapping-few-moved", Chart::Mapping, WIDE, "v1:a=6&b=12", "before=v1:a=6&b=6 gone=1"),
    ("mapping-forced", Chart::Mapping, WIDE, "v1:", "forced"),
    ("mapping-phone", Chart::Mapping, PHONE, "v1:", ""),
    ("mapping-phone-long-names", Chart::Mapping, PHONE, REGIONS, "id"),
    ("mapping-full-lanes", Chart::Mapping, WIDE, "v1:a=2&b=8", "keys=20"),
    ("mapping-counted", Chart::Mapping, WIDE, "v1:", "keys=30"),
    ("mapping-left-names", Chart::Mapping, PHONE, SHOPS, ""),
    ("load-long-names", Chart::Load, WIDE, SHOPS, ""),
    ("mapping-bars", Chart::Mapping, WIDE, "v1:", "keys=1000"),
    ("mapping-bars-followed", Chart::Mapping, WIDE, "v1:b.client=sarama", "keys=1000 pin=partition:b:7:7"),
    ("mapping-bars-phone", Chart::Mapping, PHONE, "v1:", "keys=1000 pin=key:3 id"),
    (
        "mapping-change-moved",
        Chart::Mapping,
        WIDE,
        "v1:panel=change&change=12",
        "before=v1:panel=change&change=9 gone=1",
    ),
    ("mapping-64", Chart::Mapping, WIDE, "v1:a=48&b=64", ""),
    ("mapping-64-bars", Chart::Mapping, WIDE, "v1:a=48&b=64", "keys=1000"),
    ("mapping-nothing", Chart::Mapping, WIDE, "v1:rows=", ""),
    ("mapping-one-key", Chart::Mapping, PAGE, "v1:topics=1&a=24&rows=cust-88213", "height=110"),
    ("mapping-one-key-phone", Chart::Mapping, PHONE, "v1:topics=1&a=1000&rows=cust-88213", "dark"),
    ("matrix-default", Chart::Matrix, WIDE, "v1:", "hover=pair:0:6"),
    ("matrix-phone", Chart::Matrix, PHONE, "v1:", "id dark"),
    ("matrix-moved", Chart::Matrix, WIDE, "v1:", "before=v1:b=7 gone=1 dark"),
    ("matrix-24", Chart::Matrix, WIDE, "v1:a=24&b=20&by=keys", "keys=300"),
    ("matrix-heat", Chart::Matrix, WIDE, "v1:a=40&b=64", "keys=1000 pin=key:7"),
    ("mapping-shared-rows", Chart::Mapping, WIDE, "v1:a=1000&b=300", "keys=300"),
    ("matrix-groups", Chart::Matrix, WIDE, "v1:a=1000&b=300", "keys=300 hover=key:0"),
    ("by-count-default", Chart::ByCount, WIDE, "v1:by=keys", "hover=count:12"),
    ("by-count-phone", Chart::ByCount, PHONE, "v1:", "id dark"),
    ("by-count-moved", Chart::ByCount, WIDE, "v1:by=keys", "before=v1:a=5&b=6&by=keys gone=1"),
    ("by-count-past-the-last", Chart::ByCount, WIDE, "v1:a=40&b=200", "keys=300"),
    ("load-b", Chart::LoadB, WIDE, "v1:", ""),
    ("load-default", Chart::Load, WIDE, "v1:", ""),
    ("load-hot-region", Chart::Load, WIDE, HOT_REGION, ""),
    ("load-pinned-dark", Chart::Load, WIDE, "v1:", "pin=key:0 dark"),
    ("load-moved", Chart::Load, WIDE, "v1:b=6&by=keys", "before=v1:rows=BBCA,50;ANTM,10;UNVR,40&by=keys gone=1"),
    ("load-phone", Chart::Load, PHONE, "v1:", "keys=300 id"),
    ("plan", Chart::Plan, WIDE, "how-many-partitions&rate=100&capacity=45&change=20", "hover=count:14"),
    ("flow-phone", Chart::Flow, PHONE, "growing-lag", "id dark"),
    ("lag-drains", Chart::Lag, WIDE, "growing-lag&a.key=customer&lag.history=40,12,4,1000,500,0,all", ""),
    ("producer", Chart::Producer, WIDE, "written-by-sarama", ""),
    ("producer-phone", Chart::Producer, PHONE, "written-by-sarama", "id dark"),
    ("records-miss", Chart::Records, PAGE, "v1:panel=records", "hover=key:0"),
    ("records-stores", Chart::Records, WIDE, "v1:lookup=partition&panel=records", "id dark"),
    ("records-folded", Chart::Records, PHONE, "v1:a=48&b=64&members=12&panel=records", "keys=1000"),
    ("records-small", Chart::Records, 288.0, "v1:a=12&b=16&panel=records", "id height=290"),
    ("records-resize", Chart::Records, WIDE, "resize-order", ""),
    ("records-new-topic", Chart::Records, PHONE, "resize-order&rollout=new-topic&backlog=50000", "id"),
    ("load-64-300", Chart::Load, WIDE, "v1:a=64&b=300", "keys=1000"),
    ("mapping-drawn", Chart::Mapping, WIDE, DRAWN, "hover=key:2"),
    ("load-drawn", Chart::Load, WIDE, DRAWN, ""),
    ("load-null-share", Chart::Load, PHONE, "v1:a.null=40&b.client=librdkafka-consistent&b.null=20", ""),
    ("consumers-default", Chart::Consumers, WIDE, "v1:panel=consumers", "hover=key:0"),
    ("consumers-parted", Chart::Consumers, WIDE, TRAP, ""),
    ("consumers-dark", Chart::Consumers, WIDE, TRAP, "dark pin=member:1"),
    (
        "consumers-moved",
        Chart::Consumers,
        WIDE,
        "v1:members=4&panel=consumers",
        "before=v1:members=3&panel=consumers gone=1",
    ),
    ("consumers-phone", Chart::Consumers, PHONE, TRAP, "id"),
    ("consumers-tight", Chart::Consumers, WIDE, "v1:a=12&b=12&assignor=uniform", ""),
    ("consumers-32", Chart::Consumers, WIDE, "v1:a=32&b=32&members=20&assignor=sticky", "keys=300"),
    ("consumers-many", Chart::Consumers, WIDE, "v1:a=1000&b=1000&members=100&assignor=uniform", "keys=1000"),
    ("consumers-apart", Chart::Consumers, WIDE, "v1:members=9&join=none&panel=consumers", "hover=key:0"),
    ("consumers-apart-many", Chart::Consumers, PHONE, "v1:a=200&b=90&members=12&join=none", "keys=1000 id"),
    ("consumers-shared", Chart::Consumers, WIDE, "v1:assignor=share&panel=consumers", "dark hover=key:0"),
    ("consumers-shared-many", Chart::Consumers, PHONE, "v1:a=200&b=90&members=12&assignor=share", "keys=1000 id"),
    ("slots-off", Chart::Slots, WIDE, "v1:", "pin=key:0"),
    ("slots-on", Chart::Slots, WIDE, "v1:tags=on", "dark"),
    ("slots-pasted", Chart::Slots, WIDE, PASTED, "hover=master:1"),
    ("slots-closer", Chart::Slots, WIDE, "v1:redis.more=audit:<key>;log:<key>&slots=4096-12287", ""),
    ("slots-moved", Chart::Slots, WIDE, "v1:tags=on", "before=v1:redis.a=m:<key> gone=1"),
    ("slots-phone", Chart::Slots, PHONE, "v1:masters=6", "keys=30 id"),
    ("slots-groups", Chart::Slots, PAGE, "v1:panel=redis&redis.keys=literal", "shop height=400 pin=key:2"),
    ("slots-groups-tagged", Chart::Slots, PHONE, TAGGED, "shop height=340 id dark"),
    ("slots-groups-low", Chart::Slots, PHONE, TAGGED, "shop height=170 forced pin=key:14"),
    ("slots-groups-sliding", Chart::Slots, PAGE, TAGGED, "shop before=v1:panel=redis&redis.keys=literal gone=0.5"),
    ("slots-families", Chart::Slots, WIDE, FAMILIES, ""),
    ("slots-hot-tag", Chart::Slots, PAGE, BY_REGION, "shop height=400"),
    ("slots-command", Chart::Slots, PHONE, "v1:panel=redis&redis.keys=literal&redis.command=MGET%20a:1%20b:1", ""),
];

const PAGE: f64 = 910.0;
const WIDE: f64 = 692.0;
const PHONE: f64 = 328.0;
const REGIONS: &str = "v1:a=3&b=4&rows=jakarta,70;bandung,10;surabaya,8;medan,7;makassar,5";
const SHOPS: &str = "v1:rows=shop_firdeli;shop_hazelbooks;shop_aldermart;shop_junipermart;shop_cedarbooks";
const TRAP: &str = "v1:b=6&members=4&assignor=roundrobin&panel=consumers";
const TAGGED: &str = "v1:panel=redis&redis.keys=literal&redis.tags=on";
const FAMILIES: &str = "v1:panel=redis&redis.keys=literal&redis.tags=on&rows=user:1:cart;user:1:prefs;user:2:cart;user:2:prefs;\
    user:3:cart;user:3:prefs;order:71:items;order:71:total;order:71:state;order:72:items;order:72:total;order:72:state;\
    order:73:items;order:73:total;order:73:state;sess:901;sess:902";
const BY_REGION: &str = "v1:panel=redis&redis.keys=literal&redis.tags=on&redis.part=2";
const DRAWN: &str = "v1:b.client=librdkafka-random";
/// Two masters with two ranges each, a third with one slot, and slots that nobody owns.
const PASTED: &str = "v1:redis.layout=a:1@0-1999,4000-8191%0Ab:1@2000-3999,9000-16000%0Ac:1@8500";
const HOT_REGION: &str =
    "v1:a=3&b=3&a.name=orders&b.name=payments&rows=jakarta,70;bandung,10;surabaya,8;medan,7;makassar,5";

/// How a picture is asked for: `dark`, `forced`, `caption`, `id` for the language, `keys=` so many generated ones in place of those
/// of the link, `height=` in place of the preferred one, what is hovered, pinned and focused, and the link of what stood before with how far the marks have gone since.
#[derive(Clone, Copy)]
struct Told<'a>(&'a str);

impl Told<'_> {
    fn has(&self, word: &str) -> bool {
        self.0.split(' ').any(|told| told == word)
    }

    fn value(&self, name: &str) -> Option<&str> {
        self.0.split(' ').find_map(|told| told.strip_prefix(name)?.strip_prefix('='))
    }

    fn look(&self, chart: Chart, width: f64) -> Look {
        let forced = Forced { canvas: [0; 3], text: [255; 3], mark: [255, 255, 0], gray: [0, 255, 0] };
        let pick = |name| self.value(name).and_then(Pick::from_id);
        Look {
            height: self.value("height").map_or(chart.height(width), |height| height.parse().expect("a number")),
            dark: self.has("dark"),
            forced: self.has("forced").then_some(forced),
            hover: pick("hover"),
            pin: pick("pin"),
            focus: pick("focus"),
            before: self.value("before").map(|link| Before {
                report: Rc::new(self.report(link)),
                progress: self.value("gone").map_or(1.0, |gone| gone.parse().expect("a number")),
            }),
            is_captioned: self.has("caption"),
            ..Look::new(chart, width, labels(if self.has("id") { "id" } else { "en" }))
        }
    }

    fn report(&self, text: &str) -> Report {
        let rows = self.value("keys").map(|keys| generated(keys.parse().expect("a number"), "user-"));
        reported(text, rows.or_else(|| self.has("shop").then(shop_keys)).as_deref())
    }
}

fn project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

fn words(lang: &str) -> Value {
    serde_json::from_slice(&fs::read(project(&format!("src/say/{lang}.json"))).expect("file")).expect("JSON")
}

fn labels(lang: &str) -> Labels {
    let words = words(lang);
    Labels::read(&mut |name| {
        words["chart"][name].as_str().unwrap_or_else(|| panic!("{lang}: no label {name}")).to_owned()
    })
}

/// Keys with weights that fall as one over their rank.
fn generated(keys: u32, name: &str) -> String {
    let line = |rank| format!("{name}{rank},{:.3}", 1_000.0 / f64::from(rank));
    (1..=keys).map(line).collect::<Vec<_>>().join("\n")
}

/// Three Redis keys for each of five customers, four of whom are in one region.
fn shop_keys() -> String {
    let keys = |(region, id)| ["cart", "user", "orders"].map(|kind| format!("shop:{region}:{kind}:{id}"));
    [("eu", 17), ("eu", 23), ("eu", 42), ("eu", 56), ("us", 90)].map(keys).concat().join("\n")
}

fn reported(text: &str, rows: Option<&str>) -> Report {
    let (scenario, issues) = link::read(text, rows.map(str::as_bytes));
    report(&scenario, issues)
}

#[test]
fn pictures_are_those_of_the_golden_files() {
    let bless = env::var_os("BLESS").is_some();
    let mut differing = Vec::new();
    for &(name, chart, width, text, told) in GOLDEN {
        let told = Told(told);
        let drawn = svg(chart, told.report(text).shown(), &told.look(chart, width));
        let file = project(&format!("tests/golden/charts/{name}.svg"));
        if bless {
            fs::write(&file, &drawn).expect("golden file");
        } else if fs::read_to_string(&file).unwrap_or_default() != drawn {
            differing.push(name);
        }
    }
    assert!(differing.is_empty(), "{differing:?} differ; BLESS=1 writes them anew");
}

#[test]
fn every_golden_file_is_of_a_picture() {
    let names: BTreeSet<String> = GOLDEN.iter().map(|golden| format!("{}.svg", golden.0)).collect();
    for file in fs::read_dir(project("tests/golden/charts")).expect("golden files") {
        let name = file.expect("golden file").file_name().into_string().expect("name");
        assert!(names.contains(&name), "{name} is of no picture");
    }
}

#[test]
fn a_key_leaves_no_trace_of_another_that_looks_alike() {
    let long = |end| format!("{}{end}", "k".repeat(120));
    for [one, other] in [[long("one"), long("other")], ["BBCA ".into(), "BBCA·".into()]] {
        let drawn = |was: Option<&str>| {
            let before = was.map(|was| Before { report: Rc::new(reported("v1:a=5&b=7", Some(was))), progress: 0.5 });
            let look = Look { before, ..Told("").look(Chart::Mapping, WIDE) };
            svg(Chart::Mapping, &reported("v1:", Some(&one)), &look)
        };
        assert_eq!(drawn(Some(&other)), drawn(None));
        assert_ne!(drawn(Some(&one)), drawn(None), "the key itself has moved");
    }
}

#[test]
fn the_label_of_missing_partitions_is_shortened_to_fit_its_box() {
    for (link, lang, width, label) in [
        ("v1:a=6&b=8", "id", WIDE, ">tanpa partition 6<"),
        ("v1:a=12&b=16", "id", WIDE, ">tanpa 12–15<"),
        ("v1:a=12&b=16&rows=BBCA", "id", 288.0, ">12–15<"),
        ("v1:a=6&b=8", "en", WIDE, ">no partition 6<"),
        ("v1:a=12&b=16", "en", WIDE, ">no 12–15<"),
        ("v1:a=12&b=16", "en", PHONE, ">no 12–15<"),
    ] {
        let drawn = svg(Chart::Mapping, &reported(link, None), &Told(lang).look(Chart::Mapping, width));
        assert!(drawn.contains(label), "{link}: no {label}");
    }
}

#[test]
fn a_hot_keys_bar_is_as_long_for_any_partition_count() {
    let [red, green, blue] = Theme::LIGHT.off_strong.bytes();
    let hot = format!("#{red:02x}{green:02x}{blue:02x}");
    for width in [PHONE, WIDE] {
        let length = |count: u32| {
            let report = reported(&format!("{HOT_REGION}&topics=1&panel=load&a={count}"), None);
            let drawn = svg(Chart::Load, &report, &Told("caption").look(Chart::Load, width)).to_lowercase();
            let path = drawn.split(&format!("fill=\"{hot}\" d=\"m")).nth(1).expect("hot marks");
            // Each mark after the first starts with a relative move.
            let moves = path.split('"').next().expect("a path").split('m').skip(1);
            moves.filter_map(|to| to.split([' ', '-']).next()?.parse::<u32>().ok()).sum::<u32>()
        };
        // With more partitions, other regions are hot too.
        assert!(length(3) > 0 && (4..=6).all(|count| length(count) == length(3)), "at {width} px");
    }
}

#[test]
fn only_the_leftmost_turn_is_named_where_the_headings_would_collide() {
    for (lang, width, name, count) in
        [("en", 646.0, ">turn ", 5), ("id", 646.0, ">giliran ", 1), ("id", PAGE, ">giliran ", 5)]
    {
        let drawn = svg(Chart::Records, &reported("resize-order", None), &Told(lang).look(Chart::Records, width));
        assert_eq!(drawn.matches(name).count(), count, "{lang} at {width} px");
    }
}

#[test]
fn an_svg_says_its_size_in_css_pixels() {
    let drawn = svg(Chart::Mapping, &reported("v1:", None), &Told("").look(Chart::Mapping, WIDE));
    assert!(drawn.starts_with(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"692\" height=\"390\" viewBox=\"0 0 5536 3120\""
    ));
    assert!(drawn.ends_with("</svg>\n") && drawn.matches("<svg").count() == 1);
}

#[test]
fn the_scale_of_the_load_has_a_few_lines_whatever_the_weights() {
    for (text, top) in [
        ("v1:topics=1&rows=a;!null,1000000", "17%"),
        ("v1:topics=1&rows=a;!null,144115188075855", "17%"),
        ("v1:a=1&rows=a&a.null=99", "100%"),
        ("v1:a=10000&rows=a", "100%"),
    ] {
        let drawn = svg(Chart::Load, reported(text, None).shown(), &Told("").look(Chart::Load, WIDE));
        assert!(drawn.contains(top) && drawn.len() < 300_000, "{text}: {} bytes\n{drawn:.3000}", drawn.len());
    }
}

#[test]
fn an_svg_has_whole_font_sizes() {
    let drawn = svg(Chart::Load, &reported("hot-region", None), &Told("").look(Chart::Load, WIDE));
    let sizes: Vec<_> = drawn.split("font-size=\"").skip(1).map(|rest| rest.split('"').next().unwrap()).collect();
    assert!(sizes.len() > 5 && sizes.iter().all(|size| size.parse::<u8>().is_ok_and(|size| size >= 96)), "{sizes:?}");
}

#[test]
fn keys_do_not_break_out_of_an_svg() {
    let report = reported("v1:a=1&b=1", Some("</text><script>&\"' font-family=\"monospace\"\n\u{ffff}\n"));
    let drawn = svg(Chart::Slots, &report, &Told("").look(Chart::Slots, 920.0));
    assert!(!drawn.contains("<script") && !drawn.contains('\u{ffff}'));
    assert_eq!(drawn.matches("<text").count(), drawn.matches("</text>").count());
}

#[test]
fn language_files_have_the_labels_of_the_charts_and_no_others() {
    for lang in ["en", "id"] {
        let words = words(lang);
        let there: BTreeSet<&str> = words["chart"].as_object().expect("chart").keys().map(String::as_str).collect();
        let mut asked = BTreeSet::new();
        Labels::read(&mut |name| {
            asked.insert(name.to_owned());
            String::new()
        });
        assert_eq!(there, asked.iter().map(String::as_str).collect(), "{lang}");
    }
}

#[test]
fn colours_are_those_of_the_style_sheet() {
    let css = fs::read_to_string(project("www/styles/colours.css")).expect("style sheet");
    let (light, dark) = css.split_once("/* dark */").expect("a dark part");
    for (part, theme) in [(light, Theme::LIGHT), (dark, Theme::DARK)] {
        for (token, [red, green, blue]) in theme.tokens() {
            let wanted = format!("--cp-{token}: #{red:02x}{green:02x}{blue:02x};");
            assert!(part.contains(&wanted), "{wanted} is not in the style sheet");
        }
    }
}

#[test]
fn text_can_be_read_on_its_ground() {
    for theme in [Theme::LIGHT, Theme::DARK] {
        let Theme { surface, chrome, sunken, line2, ink, ink2, ink3, off, off_mid, on, on_mid, .. } = theme;
        let mut pairs = vec![(theme.text_on_off, off), (theme.text_on_on, on), (theme.rest_text, theme.rest)];
        pairs.extend([surface, sunken, chrome].map(|ground| (ink3, ground)));
        pairs.extend([surface, off_mid, on_mid].map(|ground| (ink, ground)));
        pairs.extend([
            (ink, line2),
            (surface, ink2),
            (ink2, theme.line),
            (ink2, line2),
            (off, surface),
            (on, surface),
            (on, sunken),
        ]);
        for (text, ground) in pairs {
            let contrast = contrast(text.bytes(), ground.bytes());
            assert!(contrast >= 4.5, "{text:02x?} on {ground:02x?}: {contrast:.2}");
        }
    }
}

/// WCAG 2, relative luminance.
fn contrast(one: [u8; 3], other: [u8; 3]) -> f64 {
    let light = |rgb: [u8; 3]| {
        let [red, green, blue] = rgb.map(|channel| {
            let part = f64::from(channel) / 255.0;
            if part <= 0.04045 { part / 12.92 } else { ((part + 0.055) / 1.055).powf(2.4) }
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    };
    let (one, other) = (light(one), light(other));
    (one.max(other) + 0.05) / (one.min(other) + 0.05)
}

#[test]
fn marks_are_hit_where_they_are_drawn() {
    // UNVR runs level through the middle of lane 3, from rail to rail, and has its name on both sides.
    let unvr = [110.0, 140.0, 346.0, 550.0, 582.0].map(|x| (Chart::Mapping, x, 170.75, "key:7"));
    let others = [
        (Chart::Mapping, 15.0, 30.0, "partition:a:0:0"),
        (Chart::Mapping, 685.0, 375.0, "partition:b:7:7"),
        (Chart::Mapping, 346.0, 3.0, ""),
        (Chart::ByCount, 325.0, 60.0, "count:8"),
        (Chart::Slots, 300.0, 56.0, "key:0"),
        (Chart::Slots, 200.0, 30.0, "master:0"),
    ];
    for (chart, x, y, id) in unvr.into_iter().chain(others) {
        let (_, hits) = record(chart, &reported("v1:", None), &Told("").look(chart, WIDE));
        assert_eq!(hits.at(x, y).map_or_default(Pick::id), id, "{} at {x} {y}", chart.id());
    }
}

#[test]
fn a_step_leads_down_the_lanes_and_over_to_the_other_topic() {
    let (_, hits) = record(Chart::Mapping, &reported("v1:", None), &Told("").look(Chart::Mapping, WIDE));
    let step = |from: Option<&str>, step| {
        let from = from.map(|id| Pick::from_id(id).expect("pick"));
        hits.step(from.as_ref(), step).map_or_default(Pick::id)
    };
    assert_eq!(step(None, Step::Next), "partition:a:0:0");
    assert_eq!(step(Some("partition:a:0:0"), Step::Next), "key:0");
    assert_eq!(step(Some("key:0"), Step::Down), "key:6");
    assert_eq!(step(Some("key:6"), Step::Up), "key:0");
    assert_eq!(step(Some("partition:a:5:5"), Step::Down), "partition:b:0:0");
    assert_eq!(step(Some("key:0"), Step::Last), "partition:b:7:7");
    assert_eq!(step(Some("partition:b:7:7"), Step::Next), "partition:b:7:7");
    assert_eq!(step(Some("partition:b:7:7"), Step::First), "partition:a:0:0");
}

#[test]
fn heights_change_between_phone_and_wide_figures_only() {
    for chart in CHARTS_OF_KEYS.into_iter().chain([Chart::LoadA, Chart::LoadB]) {
        let same = |one: f64, other: f64| chart.height(one).to_bits() == chart.height(other).to_bits();
        assert!(same(288.0, 479.0) && same(480.0, 920.0) && Chart::from_id(chart.id()) == Some(chart));
    }
}

/// What a backend was asked to draw, in CSS pixels: boxes from left and top to right and bottom.
#[derive(Clone, Debug)]
enum Drawn {
    Shape([f64; 4]),
    /// Follows the shape of a path.
    Ends([(f64, f64); 2]),
    /// Follows the shape of a rectangle.
    Fill([u8; 3]),
    Text {
        area: [f64; 4],
        size: f64,
        text: String,
        is_key: bool,
    },
}

/// A backend that writes down what it is asked for. Its root is larger than the picture, so that what leaves the
/// picture at the right or below is seen; plotters moves the rest to the edge.
struct Recorder {
    size: (u32, u32),
    drawn: Rc<RefCell<Vec<Drawn>>>,
}

const BEYOND: f64 = 400.0;

impl Recorder {
    fn shape(&self, points: impl IntoIterator<Item = BackendCoord>, around: f64) {
        let mut area = [f64::INFINITY, f64::INFINITY, f64::NEG_INFINITY, f64::NEG_INFINITY];
        for (x, y) in points {
            let (x, y) = (f64::from(x) / UNIT, f64::from(y) / UNIT);
            area = [area[0].min(x - around), area[1].min(y - around), area[2].max(x + around), area[3].max(y + around)];
        }
        self.drawn.borrow_mut().push(Drawn::Shape(area));
    }
}

/// How wide a character is in a usual system font.
fn ems(character: char, mono: bool) -> f64 {
    match character {
        '\u{1100}'..='\u{115f}' | '\u{2e80}'.. => 1.2,
        _ if mono => 0.6,
        'f' | 'i' | 'j' | 'l' | 'r' | 't' | '.' | ',' | ' ' | '…' => 0.32,
        'm' | 'w' | '%' | 'M' | 'W' => 0.85,
        _ => 0.6,
    }
}

type Done = Result<(), DrawingErrorKind<std::io::Error>>;

impl DrawingBackend for Recorder {
    type ErrorType = std::io::Error;

    fn get_size(&self) -> (u32, u32) {
        self.size
    }

    fn ensure_prepared(&mut self) -> Done {
        Ok(())
    }

    fn present(&mut self) -> Done {
        Ok(())
    }

    fn draw_pixel(&mut self, _: BackendCoord, _: BackendColor) -> Done {
        panic!("no picture has single pixels")
    }

    fn draw_rect<S: BackendStyle>(&mut self, from: BackendCoord, to: BackendCoord, style: &S, fill: bool) -> Done {
        assert!(fill, "outlines are rectangles too");
        self.shape([from, to], 0.0);
        self.drawn.borrow_mut().push(Drawn::Fill(style.color().rgb.into()));
        Ok(())
    }

    fn draw_path<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(&mut self, path: I, style: &S) -> Done {
        assert!(style.stroke_width() > 0);
        let points: Vec<_> = path.into_iter().collect();
        let ends = [points[0], points[points.len() - 1]].map(|(x, y)| (f64::from(x) / UNIT, f64::from(y) / UNIT));
        self.shape(points, 0.0);
        self.drawn.borrow_mut().push(Drawn::Ends(ends));
        Ok(())
    }

    fn draw_circle<S: BackendStyle>(&mut self, center: BackendCoord, radius: u32, _: &S, fill: bool) -> Done {
        assert!(fill && radius > 0);
        self.shape([center], 0.0);
        Ok(())
    }

    fn fill_polygon<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(&mut self, path: I, _: &S) -> Done {
        self.shape(path, 0.0);
        Ok(())
    }

    fn draw_text<S: BackendTextStyle>(&mut self, text: &str, style: &S, (x, y): BackendCoord) -> Done {
        let size = style.size() / 1.24 / UNIT;
        let mono = matches!(style.family(), FontFamily::Monospace);
        let width = text.chars().map(|character| ems(character, mono)).sum::<f64>() * size;
        let (x, y) = (f64::from(x) / UNIT, f64::from(y) / UNIT);
        let start = match style.anchor().h_pos {
            HPos::Left => 0.0,
            HPos::Center => -width / 2.0,
            HPos::Right => -width,
        };
        assert!(matches!(style.transform(), FontTransform::None), "{text} is rotated");
        let area = [x + start, y - size * 0.72, x + start + width, y];
        self.drawn.borrow_mut().push(Drawn::Text { area, size, text: text.to_owned(), is_key: mono });
        Ok(())
    }

    fn estimate_text_size<S: BackendTextStyle>(
        &self,
        _: &str,
        _: &S,
    ) -> Result<(u32, u32), DrawingErrorKind<std::io::Error>> {
        panic!("no picture measures text")
    }
}

impl Surface for Recorder {
    fn heat(&mut self, heat: &Heat) -> Done {
        let (x, y) = heat.place;
        assert_eq!(heat.cells.len() as u32, heat.columns * heat.rows());
        self.shape([(x, y), (x + heat.size.0, y + heat.size.1)], 0.0);
        Ok(())
    }
}

fn record(chart: Chart, report: &Report, look: &Look) -> (Vec<Drawn>, Hits) {
    let drawn = Rc::new(RefCell::new(Vec::new()));
    let size = [look.width, look.height].map(|length| ((length + BEYOND) * UNIT) as u32);
    let mut recorder = Recorder { size: (size[0], size[1]), drawn: Rc::clone(&drawn) };
    let hits = draw(chart, &mut recorder, report, look).expect("drawn");
    let drawn = drawn.borrow().clone();
    (drawn, hits)
}

/// What holds for every picture.
fn check(chart: Chart, report: &Report, look: &Look) -> Result<(), String> {
    let (drawn, hits) = record(chart, report, look);
    let (width, height) = (look.width, look.height);
    let mut texts: Vec<([f64; 4], &str)> = Vec::new();
    for mark in &drawn {
        match mark {
            Drawn::Shape([left, top, right, bottom]) => {
                let inside = *left >= 0.0 && *top >= 0.0 && *right <= width + 3.0 && *bottom <= height + 1.0;
                if !(inside && left <= right && top <= bottom) {
                    return Err(format!("{mark:?} leaves {width} × {height}"));
                }
            }
            Drawn::Ends(_) | Drawn::Fill(_) => {}
            Drawn::Text { area: area @ [left, top, right, bottom], size, text, .. } => {
                if *size < 12.0 {
                    return Err(format!("{text:?} has {size} pixels"));
                }
                if *left < -1.0 || *top < -1.0 || *right > width + 1.0 || *bottom > height + 1.0 {
                    return Err(format!("{mark:?} leaves {width} × {height}"));
                }
                let own_box = look.hover.is_some() || look.pin.is_some() || look.focus.is_some();
                if let Some((_, other)) = texts.iter().find(|(other, _)| !own_box && overlap(area, other)) {
                    return Err(format!("{text:?} lies on {other:?} at {area:?}"));
                }
                texts.push((*area, text));
            }
        }
    }
    walk(&hits)
}

fn overlap(one: &[f64; 4], other: &[f64; 4]) -> bool {
    ![(0, 2), (1, 3)].iter().any(|&(from, to)| one[to] <= other[from] + 0.5 || other[to] <= one[from] + 0.5)
}

/// From the first mark on, each step leads to another one, until the last; each has a place, and no step leads nowhere.
fn walk(hits: &Hits) -> Result<(), String> {
    let mut seen: Vec<Pick> = Vec::new();
    let mut at = hits.step(None, Step::First);
    while let Some(pick) = at.filter(|pick| seen.last() != Some(*pick)) {
        let [left, top, width, height] = hits.bounds(pick).ok_or("a mark without a place")?;
        if ![left, top, width, height].iter().all(|length| length.is_finite()) || width < 0.0 || height < 0.0 {
            return Err(format!("{pick:?} is at {left} {top} {width} {height}"));
        }
        for step in [Step::Up, Step::Down, Step::Previous, Step::Last] {
            hits.step(Some(pick), step).ok_or("a step to nowhere")?;
        }
        seen.push(*pick);
        if seen.len() > 300 {
            return Ok(());
        }
        at = hits.step(Some(pick), Step::Next);
    }
    Ok(())
}

const COUNTS: [u32; 10] = [1, 2, 6, 7, 12, 24, 64, 65, 257, 10_000];

#[test]
fn plan_charts_fit_at_the_extremes() {
    for fields in
        ["a=1&members=1", "rows=", "a=64&members=16&capacity=1", "a=600&rate=1e9", "rate=0.002&capacity=0.001"]
    {
        let report = reported(&format!("v1:panel=lag&rate=100&capacity=60&{fields}"), None);
        for chart in [Chart::Plan, Chart::Flow, Chart::Lag] {
            for (width, lang) in [(288.0, "id"), (692.0, "en")] {
                assert_eq!(
                    check(chart, &report, &Told(lang).look(chart, width)).err(),
                    None,
                    "{chart:?} {width} {fields}"
                );
            }
        }
    }
}

#[test]
fn pictures_hold_for_few_and_many() {
    let mut wrong = Vec::new();
    for keys in [0, 1, 40, 41, 1_000] {
        let rows = generated(keys, "key-");
        for (place, a) in COUNTS.into_iter().enumerate() {
            for b in [a, COUNTS[(place + 4) % COUNTS.len()]] {
                let report = reported(
                    &format!("v1:a={a}&b={b}&masters={}&members={}&assignor=roundrobin", a.min(1_000), b.min(20)),
                    Some(&rows),
                );
                for chart in CHARTS_OF_KEYS.into_iter().chain([Chart::LoadA, Chart::LoadB]) {
                    for (width, lang) in [(288.0, "id"), (480.0, "id"), (692.0, "en")] {
                        let look = Told(lang).look(chart, width);
                        if let Err(error) = check(chart, &report, &look) {
                            wrong.push(format!("{} {a} {b} {keys} keys {width}: {error}", chart.id()));
                        }
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} pictures:\n{}", wrong.len(), wrong[..wrong.len().min(40)].join("\n"));
}

#[test]
fn charts_fit_the_heights_of_the_page() {
    for fields in ["", "topics=1", "a=24&b=32&members=12", "a=300&b=64&members=200", "join=none", "assignor=share"] {
        let report = reported(&format!("v1:{fields}"), None);
        for chart in CHARTS_OF_KEYS {
            for (width, told) in
                [(358.0, "id height=340"), (664.0, "height=440"), (358.0, "height=560"), (910.0, "id height=560")]
            {
                let error = check(chart, &report, &Told(told).look(chart, width)).err();
                assert_eq!(error, None, "{chart:?} {fields} {width} {told}");
            }
        }
    }
}

#[test]
fn the_three_key_charts_fit_a_phone_below_the_topic_bar() {
    for keys in ["", "keys=0", "keys=40", "keys=1000"] {
        for (a, b) in COUNTS.into_iter().flat_map(|a| [(a, a), (a, 8)]) {
            let report = Told(keys).report(&format!("v1:a={a}&b={b}"));
            for chart in [Chart::Mapping, Chart::Matrix, Chart::Load] {
                let error = check(chart, &report, &Told("height=290").look(chart, 358.0)).err();
                assert_eq!(error, None, "{chart:?} {a} {b} {keys}");
            }
        }
    }
}

#[test]
fn rows_fill_a_tall_chart() {
    for (chart, text, last) in [
        (Chart::Slots, "v1:", "key:9"),
        (Chart::Matrix, "v1:", "partition:a:5:5"),
        (Chart::Mapping, "v1:topics=1&a=3", "partition:a:2:2"),
        (Chart::Consumers, "v1:members=3", "member:2"),
        (Chart::Consumers, "v1:members=3&join=none", "member:2"),
    ] {
        for height in [340, 560] {
            let look = Told(&format!("height={height}")).look(chart, PAGE);
            let (_, hits) = record(chart, &reported(text, None), &look);
            let [_, top, _, high] = hits.bounds(&Pick::from_id(last).expect("pick")).expect("a row");
            assert!(look.height - top - high < 32.0, "{chart:?} {text} ends at {} of {height}", top + high);
        }
    }
}

#[test]
fn groups_and_load_bars_fit_any_cluster_and_size() {
    for cluster in ["masters=1", "masters=3", "masters=16", "masters=1000", "slots=6000-7000", &PASTED[3..]] {
        for link in ["v1:panel=redis&redis.keys=literal", TAGGED, BY_REGION] {
            let report = Told("shop").report(&format!("{link}&{cluster}"));
            for (width, told) in [(288.0, "height=190 id"), (358.0, "height=340"), (PAGE, "height=400 id")] {
                let result = check(Chart::Slots, &report, &Told(told).look(Chart::Slots, width));
                assert_eq!(result, Ok(()), "{link}&{cluster} at {width}");
            }
        }
    }
}

#[test]
fn only_a_hot_master_is_coloured_and_shares_say_keys_unless_weighted() {
    let [red, green, blue] = Theme::LIGHT.off.bytes();
    for (link, keys, label, hot_bar) in [
        (TAGGED, "shop", ">6 keys<", false),
        (BY_REGION, "shop", ">12 keys<", true),
        ("v1:tags=on", "", "% of traffic<", false),
    ] {
        let drawn = svg(Chart::Slots, &Told(keys).report(link), &Told("").look(Chart::Slots, PAGE));
        assert!(drawn.contains(label), "{link}");
        assert_eq!(drawn.to_uppercase().contains(&format!("#{red:02X}{green:02X}{blue:02X}")), hot_bar, "{link}");
    }
}

#[test]
fn a_pinned_redis_key_is_drawn_even_if_its_group_is_not() {
    let keys: Vec<_> = (100..120).map(|id| format!("cart:{id}\nuser:{id}")).collect();
    let report = reported(TAGGED, Some(&keys.join("\n")));
    for id in 0..40 {
        let look = Told(&format!("height=190 pin=key:{id}")).look(Chart::Slots, PHONE);
        let [_, top, _, height] = record(Chart::Slots, &report, &look).1.bounds(&Pick::Key { id }).expect("a mark");
        assert!(top + height <= look.height, "{id}");
    }
}

/// The texts of a chart, each with its box.
fn texts(chart: Chart, report: &Report, look: &Look) -> Vec<(String, [f64; 4])> {
    let text = |mark| if let Drawn::Text { text, area, .. } = mark { Some((text, area)) } else { None };
    record(chart, report, look).0.into_iter().filter_map(text).collect()
}

#[test]
fn a_single_partition_is_named_in_the_singular() {
    let texts = texts(Chart::Matrix, &reported("v1:a=1&b=2", None), &Told("").look(Chart::Matrix, PAGE));
    let counts: BTreeSet<_> = texts.iter().filter_map(|(text, _)| Some(text.split_once(", ")?.1)).collect();
    assert!(counts.is_superset(&["1 partition", "2 partitions"].into()), "{counts:?}");
}

#[test]
fn consumers_have_names_or_numbers_under_a_heading() {
    for text in ["v1:members=3", "v1:members=3&join=none", "v1:members=3&a=100"] {
        let names = |width| {
            let texts = texts(Chart::Consumers, &reported(text, None), &Told("").look(Chart::Consumers, width));
            texts
                .into_iter()
                .filter(|(text, area)| area[0] < 8.0 && !text.contains('%'))
                .map(|(text, _)| text)
                .collect::<Vec<_>>()
        };
        assert_eq!(names(PAGE), ["consumer 0", "consumer 1", "consumer 2"], "{text}");
        assert_eq!(names(PHONE), ["consumer", "0", "1", "2"], "{text}");
    }
}

#[test]
fn key_labels_keep_clear_of_partition_numbers_and_shares() {
    /// Wider than a space, so that two texts never read as one.
    const GAP: f64 = 6.0;
    let mut wrong = BTreeSet::new();
    for (name, keys) in [("k", 9), ("key-", 9), ("customer-account-number-", 2), ("customer-account-number-", 30)] {
        // The first key leaves the others a share of "< 0.1%", the longest there is.
        let rows = format!("{name}0,90000000\n{}", generated(keys, name));
        for count in [3, 8, 12, 20, 64, 200, 9_999] {
            for topics in [1, 2] {
                let report = reported(&format!("v1:topics={topics}&a={count}&b={}", count + 1), Some(&rows));
                for (width, told) in [(PHONE, "id"), (358.0, "height=340"), (358.0, "height=560"), (PAGE, "id")] {
                    let texts = texts(Chart::Mapping, &report, &Told(told).look(Chart::Mapping, width));
                    for (index, (one, [left, top, right, bottom])) in texts.iter().enumerate() {
                        let around = [left - GAP, *top, right + GAP, *bottom];
                        if let Some((other, _)) = texts[..index].iter().find(|(_, area)| overlap(&around, area)) {
                            wrong.insert(format!("{topics} × {count} at {width} {told}: {one} and {other}"));
                        }
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn one_key_in_one_topic_is_a_strip_that_names_its_partition() {
    for key in ["a", "cust-88213", &"long-".repeat(30)] {
        for count in COUNTS {
            let report = reported(&format!("v1:topics=1&a={count}"), Some(key));
            let at = report.keys.rows[0].a.expect("a partition");
            for (width, told) in [(288.0, "height=110"), (PAGE, "height=110"), (WIDE, "")] {
                let look = Told(told).look(Chart::Mapping, width);
                assert_eq!(check(Chart::Mapping, &report, &look).err(), None, "{key} {count} {width}");
                let (_, hits) = record(Chart::Mapping, &report, &look);
                let pick = Pick::Partition { topic: TopicId::A, partition: at, last: at };
                let [left, _, wide, _] = hits.bounds(&pick).expect("a cell");
                assert!((left - width * f64::from(at) / f64::from(count)).abs() <= 3.0, "{key} {count} {width}");
                let is_over_cell = |area: &[f64; 4]| area[0] < left + wide + 16.0 && left - 16.0 < area[2];
                let texts = texts(Chart::Mapping, &report, &look);
                assert!(texts.iter().any(|(text, area)| *text == at.to_string() && is_over_cell(area)), "{texts:?}");
                assert!(texts.iter().any(|(text, area)| text[..1] == key[..1] && is_over_cell(area)), "{texts:?}");
            }
        }
    }
}

#[test]
fn load_marks_no_partition_as_hot_in_a_small_sample() {
    let keys: String = (0..40).flat_map(|n| ["user-".into(), n.to_string(), "\n".into()]).collect();
    let marked = |link: &str| {
        let report = reported(link, Some(&keys));
        assert!(report.load.a.max_over_mean > Some(1.5));
        let [red, green, blue] = Theme::LIGHT.off.bytes();
        let drawn = svg(Chart::LoadA, &report, &Told("").look(Chart::LoadA, WIDE)).to_lowercase();
        drawn.contains(&format!("#{red:02x}{green:02x}{blue:02x}"))
    };
    assert!(!marked("v1:topics=1&a=20&panel=load"));
    assert!(marked("v1:topics=1&a=20&panel=load&plan.keys=stable"));
}

#[test]
fn load_colours_only_the_hot_partitions() {
    let coloured = |text: &str, keys| {
        let report = Told(keys).report(text);
        let (drawn, _) = record(Chart::LoadA, &report, &Told("").look(Chart::LoadA, WIDE));
        (report.load.a.verdict, scale::rects(&drawn, Theme::LIGHT.off.bytes()).count())
    };
    assert_json_eq!(coloured(HOT_REGION, ""), (Some("hot-key"), 1));
    // bandung is above the mean, but below 1.5 times it.
    assert_json_eq!(coloured(&format!("{HOT_REGION}&a=12"), ""), (Some("hot-key"), 1));
    assert_json_eq!(coloured("v1:a=2", "keys=1000"), (Some("even"), 0));
}

fn rows() -> impl Strategy<Value = String> {
    let key = prop_oneof![3 => "[a-z]{1,6}", 1 => ".{0,30}", 1 => Just(String::new())];
    let weight = prop_oneof![3 => (0u32..1_000).prop_map(|weight| weight.to_string()), 1 => Just("0".to_owned())];
    prop::collection::vec((key, weight), 0..60)
        .prop_map(|rows| rows.iter().map(|(key, weight)| format!("{key},{weight}")).collect::<Vec<_>>().join("\n"))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn pictures_hold_for_anything(
        rows in rows(),
        (a, b, masters) in (1u32..300, 1u32..300, 1u32..40),
        client in prop::sample::select(vec!["java", "librdkafka-random", "kaffe-md5", "kafka-node-first", "kinesis", "custom"]),
        options in (any::<bool>(), any::<bool>(), 288u32..920),
        picks in prop::array::uniform3(0usize..40),
    ) {
        let (tags, by_keys, width) = options;
        let (tags, by) = (if tags { "on" } else { "off" }, if by_keys { "keys" } else { "traffic" });
        let report = reported(&format!("v1:a={a}&b={b}&masters={masters}&tags={tags}&by={by}&b.client={client}&a.null={null}", null = masters % 9), Some(&rows));
        for chart in CHARTS_OF_KEYS.into_iter().chain([Chart::LoadA, Chart::LoadB]) {
            let mut look = Told("").look(chart, f64::from(width));
            let (_, hits) = record(chart, &report, &look);
            let nth = |place: usize| {
                (0..place).try_fold(hits.step(None, Step::First)?, |pick, _| hits.step(Some(pick), Step::Next)).copied()
            };
            [look.hover, look.pin, look.focus] = picks.map(|place| nth(place).filter(|_| place % 3 > 0));
            if let Err(error) = check(chart, &report, &look) {
                prop_assert!(false, "{} {look:?}: {error}", chart.id());
            }
        }
    }
}
