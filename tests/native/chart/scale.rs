//! The charts of keys at production sizes: no label overlaps or strays from its mark, no two keys look alike, and the bars show the report's traffic.

use std::{
    collections::BTreeMap,
    fmt::Write,
    panic::{AssertUnwindSafe, catch_unwind},
    rc::Rc,
};

use copartition::{
    chart::{Chart, Hits, Look, Step, Theme},
    report::{MAX_LINES, Options, Pick, Report, compute},
    rng::SplitMix64,
    scenario::TopicId,
    scenario::{Given, Table, link, rows},
};

use super::{Drawn, Told, check, record};

/// The chart on a phone of 390 × 664 and on a desktop of 1280 × 720.
const SIZES: [(f64, f64); 2] = [(358.0, 260.0), (664.0, 372.0)];
/// The rows that the page lists at first.
const LISTED: usize = 48;

#[derive(Clone, Copy, Debug)]
enum Kind {
    Short,
    Uuid,
    SharedPrefix,
}

/// Distinct keys with a few heavy ones.
fn table(kind: Kind, keys: u32, random: &mut SplitMix64) -> Rc<Table> {
    let mut text = String::new();
    for index in 0..keys {
        let key = match kind {
            Kind::Short => format!("k{index}"),
            Kind::Uuid => {
                let hex = format!("{:016x}{:016x}", random.next(), random.next());
                [0..8, 8..12, 12..16, 16..20, 20..32].map(|group| &hex[group]).join("-")
            }
            Kind::SharedPrefix => format!("prod.eu-west-1.commerce.customer.{:07}.profile", index * 37 + 11),
        };
        writeln!(text, "{key},{}", 1 + 10_000 / (1 + random.below(keys))).unwrap();
    }
    Rc::new(rows::read(text.as_bytes()).0)
}

/// Calls `test` with every chart size and a description, for each combination of key kind, number of keys and partition counts.
fn for_each_case(key_counts: &[u32], test: impl Fn(&Report, &Look, &str)) {
    let (mut random, mut failures) = (SplitMix64::new(1), 0);
    for kind in [Kind::Short, Kind::Uuid, Kind::SharedPrefix] {
        for &keys in key_counts {
            let table = table(kind, keys, &mut random);
            let fixed = [[1, 1], [6, 8], [48, 64], [1_000, 12], [1_000, 1_000]];
            let generated = [24, 100, 1_000].map(|most| [(); 2].map(|()| 1 + random.below(most)));
            for ([a, b], client) in fixed.into_iter().chain(generated).zip(["sarama", "java", "java"].iter().cycle()) {
                for fields in [format!("a={a}&b={b}&b.client={client}"), format!("topics=1&a={b}")] {
                    let given = Some((Rc::clone(&table), Vec::new()));
                    let (scenario, issues) =
                        link::read_given(&format!("v1:{fields}"), &Given { rows: given, ..Given::default() }, None);
                    let report = compute(&scenario, &issues, &Options::listing(LISTED));
                    for (width, height) in SIZES {
                        let look = Look { height, ..Told("").look(Chart::Mapping, width) };
                        let case = format!("{keys} {kind:?} keys, {fields}, {width} px");
                        // One run reports every failing case.
                        failures +=
                            usize::from(catch_unwind(AssertUnwindSafe(|| test(&report, &look, &case))).is_err());
                    }
                }
            }
        }
    }
    assert_eq!(failures, 0);
}

/// The rectangles of one colour.
pub fn rects(drawn: &[Drawn], color: [u8; 3]) -> impl Iterator<Item = [f64; 4]> {
    drawn.windows(2).filter_map(move |pair| match pair {
        [Drawn::Shape(area), Drawn::Fill(fill)] if *fill == color => Some(*area),
        _ => None,
    })
}

fn picks(hits: &Hits) -> Vec<Pick> {
    let next = |pick: &Pick| hits.step(Some(pick), Step::Next).copied().filter(|next| next != pick);
    std::iter::successors(hits.step(None, Step::First).copied(), next).collect()
}

/// A label without the share that follows a hot key.
fn name_in(label: &str) -> &str {
    label.split_once(' ').map_or(label, |(name, _)| name)
}

/// A key has at most one label in each topic, and two labels that are alike point at the same key.
fn assert_labels_differ(chart: Chart, report: &Report, look: &Look, case: &str) {
    let (drawn, hits) = record(chart, report, look);
    let mut picks_by_label = BTreeMap::<_, Vec<_>>::new();
    for mark in &drawn {
        let Drawn::Text { area: [left, top, right, bottom], text, is_key: true, .. } = mark else { continue };
        let pick = hits.at(f64::midpoint(*left, *right), f64::midpoint(*top, *bottom));
        picks_by_label.entry(text).or_default().push(pick);
    }
    for (label, picks) in picks_by_label {
        let are_two_keys = matches!(picks[..], [Some(Pick::Key { id }), Some(Pick::Key { id: other })] if id != other);
        assert!(picks.len() <= 2 && !are_two_keys, "{chart:?}, {case}: {label} labels {picks:?}");
        let keys = report.keys.rows.iter().filter_map(|row| row.key.as_deref());
        let readings = keys.filter(|key| could_be(name_in(label), key)).count();
        // Load can name a hot key that is not listed.
        let is_unlisted = readings == 0 && report.keys.distinct as usize > LISTED;
        assert!(readings == 1 || is_unlisted, "{chart:?}, {case}: {label} could be {readings} of the listed keys");
    }
}

/// Every key's label is on its own mark, level with it, or at the end of a line from it.
fn assert_labels_are_at_their_marks(chart: Chart, report: &Report, look: &Look, case: &str) {
    /// From a label or a mark to the end of its leader, or of a key's line.
    const REACH: f64 = 16.0;
    let is_near = |[left, top, right, bottom]: [f64; 4], (x, y): (f64, f64), [dx, dy]: [f64; 2]| {
        (left - dx..=right + dx).contains(&x) && (top - dy..=bottom + dy).contains(&y)
    };
    let (drawn, hits) = record(chart, report, look);
    let lines: Vec<_> =
        drawn.iter().filter_map(|mark| if let Drawn::Ends(ends) = mark { Some(*ends) } else { None }).collect();
    for mark in &drawn {
        let Drawn::Text { area: area @ [left, top, right, bottom], text, is_key: true, .. } = mark else { continue };
        // Below the Load chart, a name follows its key's badge.
        let is_its_badge = |other: &Drawn| matches!(other, Drawn::Text { text, area, .. } if text.starts_with('#') && area[2] < *left && *left < 30.0 && (area[3] - bottom).abs() < 1.0);
        if drawn.iter().any(is_its_badge) {
            continue;
        }
        // A hot key can be named without being listed.
        let Some(row) =
            report.keys.rows.iter().find(|row| row.key.as_deref().is_some_and(|key| could_be(name_in(text), key)))
        else {
            continue;
        };
        let center = (f64::midpoint(*left, *right), f64::midpoint(*top, *bottom));
        // A key's own region includes its label, so the label is compared with the key's partitions.
        let partitions = [(TopicId::A, row.a, &report.load.a), (TopicId::B, row.b, &report.load.b)]
            .into_iter()
            .flat_map(|(topic, at, load)| {
                let bar =
                    load.bars.iter().find(|bar| at.is_some_and(|at| at <= bar.last)).map(|bar| [bar.first, bar.last]);
                [at.map(|at| [at, at]), bar].into_iter().flatten().map(move |[partition, last]| Pick::Partition {
                    topic,
                    partition,
                    last,
                })
            });
        let first = |partition: u32| partition - partition % report.alignment.group.max(1);
        let cell =
            row.a.zip(row.b).map(|(a, b)| Pick::Pair { a: first(a), b: first(b) }).filter(|_| chart == Chart::Matrix);
        let marks: Vec<_> = partitions
            .chain(cell)
            .filter_map(|pick| hits.bounds(&pick))
            .map(|[x, y, w, h]| [x, y, x + w, y + h])
            .collect();
        let is_lane = chart == Chart::Mapping && !report.is_single();
        let is_on_mark = |point, slack| {
            marks.iter().any(|mark| is_near(*mark, point, [if is_lane { look.width } else { slack }, slack]))
        };
        let is_joined = lines
            .iter()
            .flat_map(|&[one, other]| [[one, other], [other, one]])
            .any(|[start, end]| is_near(*area, start, [REACH, 1.0]) && is_on_mark(end, 1.0));
        // The strip of a single key has its label above the cell.
        let is_selectable_there = !is_lane && hits.at(center.0, center.1) == Some(&Pick::Key { id: row.id });
        let is_inside = is_on_mark((*left, center.1), 1.0) && is_on_mark((*right, center.1), 1.0);
        // Between the rails, a pill is on its key's line.
        let line = hits.bounds(&Pick::Key { id: row.id }).map(|[x, y, w, h]| [x, y, x + w, y + h]);
        let is_on_line = is_lane
            && !marks.iter().any(|mark| is_near(*mark, center, [0.0, look.height]))
            && line.is_some_and(|line| is_near(line, center, [0.0, 3.0 * REACH]));
        assert!(
            is_inside || is_joined || is_selectable_there || is_on_line,
            "{chart:?}, {case}: {text} at {area:?} is off {marks:?}"
        );
    }
}

/// Whether a label is the key, with any text in place of each `…`.
pub fn could_be(label: &str, key: &str) -> bool {
    let Some((head, tail)) = label.split_once('…') else { return label == key };
    key.strip_prefix(head).is_some_and(|rest| (0..=rest.len()).any(|start| could_be(tail, &rest[start..])))
}

/// Each row's two parts have the lengths of the report's cells, on one scale. Unless rows are shared, that is all traffic.
fn assert_bars_show_the_traffic(report: &Report, look: &Look, case: &str) {
    /// A part's least length, and the rounding of its ends.
    const TOLERANCE: f64 = 0.7;
    let (drawn, hits) = record(Chart::Mapping, report, look);
    let parts = [Theme::LIGHT.on, Theme::LIGHT.off].map(|color| rects(&drawn, color.bytes()).collect::<Vec<_>>());
    let mut rows = Vec::new();
    for pick in picks(&hits) {
        let Pick::Partition { topic, partition, .. } = pick else { panic!("{case}: {pick:?} is no partition") };
        let [x, y, width, height] = hits.bounds(&pick).unwrap();
        let is_inside =
            |[left, top, right, _]: &&[f64; 4]| *left >= x && *right <= x + width && (y..y + height).contains(top);
        let lengths =
            parts.each_ref().map(|rects| rects.iter().filter(is_inside).map(|rect| rect[2] - rect[0]).sum::<f64>());
        rows.push((topic, partition, lengths));
    }
    let longest = rows.iter().map(|(.., [matching, missing])| matching + missing).fold(0.0, f64::max);
    let scale = longest / report.load.a.busiest_share.unwrap().max(report.load.b.busiest_share.unwrap());
    assert!(longest > look.width / 8.0, "{case}: the longest bar has {longest} px");
    for (topic, load, count) in [
        (TopicId::A, &report.load.a, report.settings.a.partitions),
        (TopicId::B, &report.load.b, report.settings.b.partitions),
    ] {
        let rows: Vec<_> = rows.iter().filter(|row| row.0 == topic).collect();
        assert!(
            rows.iter().any(|row| Some(row.1) == load.busiest),
            "{case}: the busiest partition of {topic} has no row"
        );
        for (_, partition, [matching, missing]) in &rows {
            let Some(listed) = load.rows.iter().find(|row| row.partition == *partition) else { continue };
            let expected = listed.share.unwrap() * scale;
            assert!(
                (matching + missing - expected).abs() <= 2.0 * TOLERANCE,
                "{case}: partition {partition} of {topic}"
            );
        }
        if rows.len() == count as usize {
            let matching = report.alignment.share_weight.unwrap();
            for (part, share) in [matching, 1.0 - matching].into_iter().enumerate() {
                let length: f64 = rows.iter().map(|row| row.2[part]).sum();
                let slack = TOLERANCE * f64::from(count) + share * scale / 100.0;
                assert!((length - share * scale).abs() <= slack, "{case}: {length} px for {share} of {scale}");
            }
        } else {
            let has_note = |mark: &Drawn| matches!(mark, Drawn::Text { text, .. } if text.contains("busiest of"));
            assert!(drawn.iter().any(has_note), "{case}: rows are shared without a note");
        }
    }
}

/// Each bar of Load is as long as its share, on one scale for both topics if both have rows or both have columns.
fn assert_load_shows_the_traffic(report: &Report, look: &Look, case: &str) {
    /// The gap above a segment, and rounding.
    const TOLERANCE: f64 = 2.5;
    let (drawn, hits) = record(Chart::Load, report, look);
    let colors = [Theme::LIGHT.line2, Theme::LIGHT.rest, Theme::LIGHT.off];
    let parts: Vec<_> = colors.iter().flat_map(|color| rects(&drawn, color.bytes())).collect();
    let mut bars_by_axis = [Vec::new(), Vec::new()];
    for (topic, load) in
        [(TopicId::A, &report.load.a), (TopicId::B, &report.load.b)].into_iter().take(report.settings.topics as usize)
    {
        let bounds = |bar: &copartition::report::load::Bar| {
            hits.bounds(&Pick::Partition { topic, partition: bar.first, last: bar.last }).unwrap()
        };
        let has_columns = load
            .bars
            .iter()
            .any(|bar| bounds(bar)[0] > bounds(&load.bars[0])[0] + 1.0 || bounds(bar)[2] < look.width / 4.0);
        let (axis, bars) = (usize::from(has_columns), &mut bars_by_axis[usize::from(has_columns)]);
        for bar in load.bars.iter().filter(|bar| bar.share > 0.0) {
            let [x, y, width, height] = bounds(bar);
            // The region of one of the busiest includes its row below the columns.
            if has_columns && width > look.width / 4.0 {
                continue;
            }
            let is_inside = |[left, top, right, _]: &&[f64; 4]| {
                (x..x + width).contains(&f64::midpoint(*left, *right)) && (y..y + height).contains(top)
            };
            let (start, end) = parts
                .iter()
                .filter(is_inside)
                .fold((f64::MAX, 0.0_f64), |(start, end), rect| (start.min(rect[axis]), end.max(rect[axis + 2])));
            // Thinner bars are rounded into their neighbours' columns.
            bars.extend((width >= 3.0).then_some((bar.share, (end - start).max(0.0))));
        }
    }
    for bars in bars_by_axis {
        let (peak, tallest) =
            bars.iter().fold((0.0_f64, 0.0_f64), |(peak, tallest), bar| (peak.max(bar.0), tallest.max(bar.1)));
        for (share, height) in bars {
            assert!((height - tallest * share / peak).abs() <= TOLERANCE, "{case}: {height} px for {share} in Load");
        }
    }
}

fn assert_legible_and_exact(report: &Report, look: &Look, case: &str) {
    for chart in [Chart::Mapping, Chart::Matrix, Chart::Load] {
        if chart != Chart::Matrix || !report.is_single() {
            check(chart, report, look).unwrap_or_else(|problem| panic!("{chart:?}, {case}: {problem}"));
            assert_labels_differ(chart, report, look, case);
            assert_labels_are_at_their_marks(chart, report, look, case);
        }
    }
    assert_load_shows_the_traffic(report, look, case);
    if report.is_single() {
        return;
    }
    if report.keys.distinct > MAX_LINES {
        assert_bars_show_the_traffic(report, look, case);
    } else {
        let (_, hits) = record(Chart::Mapping, report, look);
        assert!(
            report.keys.rows.iter().all(|row| hits.bounds(&Pick::Key { id: row.id }).is_some()),
            "{case}: a key has no line"
        );
    }
}

#[test]
fn a_few_keys_are_legible_at_any_partition_count() {
    for_each_case(&[1, 5, 40], assert_legible_and_exact);
}

#[test]
fn many_keys_are_legible_and_their_bars_show_the_traffic() {
    for_each_case(&[41, 5_000], assert_legible_and_exact);
}

#[test]
fn a_hundred_thousand_keys_are_legible_and_their_bars_show_the_traffic() {
    for_each_case(&[100_000], assert_legible_and_exact);
}

#[test]
fn among_many_partitions_the_hottest_key_is_named() {
    let mut text = String::new();
    for rank in 1..=2_000 {
        writeln!(text, "tenant-{rank:04},{}", 1 + 100_000 / (rank + 2)).unwrap();
    }
    let table = Rc::new(rows::read(text.as_bytes()).0);
    for fields in ["a=48&b=64", "a=64&b=100&b.client=sarama", "topics=1&a=48", "topics=1&a=200"] {
        let (scenario, issues) = link::read_given(&format!("v1:{fields}"), &Given::of(Rc::clone(&table)), None);
        let report = compute(&scenario, &issues, &Options::listing(LISTED));
        for (width, height) in SIZES {
            let look = Look { height, ..Told("").look(Chart::Load, width) };
            check(Chart::Load, &report, &look).unwrap();
            assert_labels_are_at_their_marks(Chart::Load, &report, &look, fields);
            let texts = super::texts(Chart::Load, &report, &look);
            let is_named = texts.iter().any(|(text, _)| name_in(text) == "tenant-0001");
            assert!(is_named, "{fields}, {width} px");
        }
    }
}

#[test]
fn the_named_keys_match_about_as_often_as_all_keys() {
    for_each_case(&[20], |report, look, case| {
        let (drawn, hits) = record(Chart::Mapping, report, look);
        let is_match = |mark: &Drawn| {
            let Drawn::Text { area: [left, top, right, bottom], is_key: true, .. } = mark else { return None };
            let Pick::Key { id } = hits.at(f64::midpoint(*left, *right), f64::midpoint(*top, *bottom))? else {
                return None;
            };
            report.keys.rows.iter().find(|row| row.id == *id)?.lines_up
        };
        let named: Vec<_> = drawn.iter().filter_map(is_match).collect();
        let matches = named.iter().filter(|is_match| **is_match).count() as f64;
        let expected = named.len() as f64 * report.alignment.share_keys.unwrap();
        // A match is named in both topics.
        assert!((matches - expected).abs() <= 4.0, "{case}: {matches} of {} labels, not {expected}", named.len());
    });
}

#[test]
fn up_to_twenty_keys_one_that_is_alone_in_its_partition_is_named() {
    let mut random = SplitMix64::new(2);
    for kind in [Kind::Short, Kind::Uuid, Kind::SharedPrefix].into_iter().cycle().take(150) {
        let (table, [a, b]) = (table(kind, 2 + random.below(19), &mut random), [(); 2].map(|()| 1 + random.below(12)));
        let (scenario, issues) = link::read_given(&format!("v1:a={a}&b={b}"), &Given::of(table), None);
        let report = compute(&scenario, &issues, &Options::listing(LISTED));
        let rows = &report.keys.rows;
        for (width, height) in SIZES {
            let look = Look { height, ..Told("").look(Chart::Mapping, width) };
            let case = format!("{} {kind:?} keys, {a} vs {b}, {width} px", rows.len());
            check(Chart::Mapping, &report, &look).unwrap_or_else(|problem| panic!("{case}: {problem}"));
            assert_labels_differ(Chart::Mapping, &report, &look, &case);
            assert_labels_are_at_their_marks(Chart::Mapping, &report, &look, &case);
            let (drawn, _) = record(Chart::Mapping, &report, &look);
            // Long names are only at the left rail.
            let sides = if matches!(kind, Kind::Short) { 0..2 } else { 0..1 };
            for (row, side) in rows.iter().flat_map(|row| sides.clone().map(move |side| (row, side))) {
                let is_alone =
                    rows.iter().filter(|other| [other.a, other.b][side] == [row.a, row.b][side]).count() == 1;
                let names_it = |mark: &Drawn| {
                    let Drawn::Text { area, text, is_key: true, .. } = mark else { return false };
                    usize::from(area[0] > width / 2.0) == side && could_be(text, row.key.as_deref().unwrap())
                };
                assert!(!is_alone || drawn.iter().any(names_it), "{case}: {:?}", row.key);
            }
        }
    }
}
