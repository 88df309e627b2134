//! Links for ever: what the released forms must still say, and the written contract beside the code.
#![cfg(feature = "report")]

use std::{collections::BTreeSet, fs, path::Path};

use copartition::{
    assignor::Assignor,
    key::Format,
    partitioner::{ALL, catalog::ALIASES},
    redis::client,
    report::report,
    scenario::{Join, Lang, Measure, Panel, Theme, link, preset},
    simulate::Workload,
};
use serde_json::Value;

fn file(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

/// The files of `tests/links`: each line with the lines that are indented below it, the first word of these and the rest.
fn blocks(text: &str) -> Vec<(&str, Vec<(&str, &str)>)> {
    let mut blocks: Vec<(&str, Vec<(&str, &str)>)> = Vec::new();
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with("# ")) {
        if let Some(fact) = line.strip_prefix("  ") {
            blocks.last_mut().unwrap().1.push(fact.split_once(' ').unwrap());
        } else {
            blocks.push((line, Vec::new()));
        }
    }
    blocks
}

/// Whether the text of a link stands there as the engine reads it; the page unpacks the others first.
fn is_readable(link: &str) -> bool {
    let version = link.trim_start_matches('#').split_once(':').map(|(version, _)| version);
    version.is_some_and(|version| version.strip_prefix('v').is_some_and(|digits| digits.parse::<u32>().is_ok()))
}

fn report_of(link: &str) -> Value {
    let (scenario, issues) = link::read(link, None);
    serde_json::to_value(report(&scenario, issues)).unwrap()
}

/// Whether a report says what it said: a whole number may stand as a fraction of nothing, and a sum may be rounded otherwise.
fn same(now: &Value, before: &Value) -> bool {
    let numbers = now.as_f64().zip(before.as_f64());
    now == before || numbers.is_some_and(|(now, before)| (now - before).abs() < 1e-9)
}

/// Which facts of a link, each a pointer and a value, no longer stand in its report.
fn changed(link: &str, facts: &[(&str, &str)]) -> Vec<String> {
    assert!(facts.len() >= 3, "{link} has hardly a fact");
    let report = report_of(link);
    let facts = facts.iter().map(|(pointer, value)| (pointer, serde_json::from_str::<Value>(value).unwrap()));
    let changed = facts.filter_map(|(pointer, value)| match report.pointer(pointer) {
        Some(now) if same(now, &value) => None,
        now => Some(format!("{link}: {pointer} was {value} and is {}", now.map_or("nothing".into(), Value::to_string))),
    });
    changed.collect()
}

#[test]
fn stored_links_give_their_recorded_results() {
    let text = file("tests/links/released.txt");
    let links = blocks(&text);
    let readable: Vec<_> = links.iter().filter(|(link, _)| is_readable(link)).collect();
    assert!(readable.len() >= 18 && links.len() > readable.len());
    let changed: Vec<_> = readable.iter().flat_map(|(link, facts)| changed(link, facts)).collect();
    assert!(changed.is_empty(), "{changed:#?}");
}

/// Each readable link of a release has its facts, and no issues unless it lists some, also after it is written again.
fn assert_links_open_whole(release: &str, at_least: usize) {
    let text = file(&format!("tests/links/{release}.txt"));
    let links = blocks(&text);
    assert!(links.len() >= at_least, "links were taken out");
    let mut differences = Vec::new();
    for (link, mut facts) in links.into_iter().filter(|(link, _)| is_readable(link)) {
        if !facts.iter().any(|(pointer, _)| pointer.starts_with("/issues/")) {
            facts.push(("/issues", "[]"));
        }
        facts.push(("/linkComplete", "true"));
        let shared = link::write(&link::read(link, None).0).0;
        differences.extend([link, &shared].into_iter().flat_map(|link| changed(link, &facts)));
    }
    assert!(differences.is_empty(), "{differences:#?}");
}

#[test]
fn links_of_2e7c920_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("2e7c920", 50);
}

#[test]
fn links_of_d94ca61_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("d94ca61", 48);
}

#[test]
fn links_of_d84342d8_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("d84342d8", 32);
}

#[test]
fn links_of_cae56ab5_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("cae56ab5", 26);
}

#[test]
fn links_of_fe844d6d_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("fe844d6d", 25);
}

#[test]
fn links_of_75685204_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("75685204", 11);
}

#[test]
fn links_of_d94d3ae6_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("d94d3ae6", 9);
}

#[test]
fn links_of_3a60301b_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("3a60301b", 5);
}

#[test]
fn links_of_573b8932_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("573b8932", 4);
}

#[test]
fn links_of_537aa1f3_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("537aa1f3", 6);
}

#[test]
fn links_of_86e51403_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("86e51403", 14);
}

#[test]
fn links_of_beba79d2_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("beba79d2", 25);
}

#[test]
fn links_of_c682689c_open_whole_and_survive_being_shared_again() {
    assert_links_open_whole("c682689c", 36);
}

/// Some facts show only in findings, which are not held, so the report cannot prove that they were read.
fn assert_cluster_output_keeps_every_fact(release: &str) {
    let facts = |link: &str| -> BTreeSet<String> {
        let fields = link.trim_start_matches("v1:").split('&').filter_map(|field| field.strip_prefix("observed="));
        fields.flat_map(|facts| facts.split(';')).map(str::to_owned).collect()
    };
    for (link, _) in blocks(&file(&format!("tests/links/{release}.txt"))) {
        let shared = link::write(&link::read(link, None).0).0;
        assert!(facts(link).is_subset(&facts(&shared)), "{link} became {shared}");
    }
}

#[test]
fn cluster_output_of_d94ca61_keeps_every_fact() {
    assert_cluster_output_keeps_every_fact("d94ca61");
}

#[test]
fn cluster_output_of_d84342d8_keeps_every_fact() {
    assert_cluster_output_keeps_every_fact("d84342d8");
}

#[test]
fn cluster_output_of_cae56ab5_keeps_every_fact() {
    assert_cluster_output_keeps_every_fact("cae56ab5");
}

#[test]
fn cluster_output_of_fe844d6d_keeps_every_fact() {
    assert_cluster_output_keeps_every_fact("fe844d6d");
}

#[test]
fn cluster_output_of_75685204_keeps_every_fact() {
    assert_cluster_output_keeps_every_fact("75685204");
}

#[test]
fn cluster_output_of_86e51403_keeps_every_fact() {
    assert_cluster_output_keeps_every_fact("86e51403");
}

#[test]
fn presets_give_the_links_that_they_gave() {
    let text = file("tests/links/presets.txt");
    let held = blocks(&text);
    let now: BTreeSet<_> = preset::ALL.iter().map(|preset| format!("{} {}", preset.id, preset.link)).collect();
    let before: BTreeSet<_> = held.iter().map(|(preset, _)| (*preset).to_owned()).collect();
    let differ: Vec<_> = now.symmetric_difference(&before).collect();
    assert!(differ.is_empty(), "only in the code, or only in tests/links/presets.txt: {differ:#?}");
    assert!(held.len() >= 26, "presets were taken out");
    let links = held.iter().map(|(preset, facts)| (preset.split_once(' ').unwrap().1, facts));
    let changed: Vec<_> = links.flat_map(|(link, facts)| changed(link, facts)).collect();
    assert!(changed.is_empty(), "{changed:#?}");
}

#[test]
fn ids_mean_what_they_meant() {
    let text = file("tests/links/ids.txt");
    let mut changed = Vec::new();
    for (link, rows) in blocks(&text) {
        let ((_, pointers), ids) = rows.split_first().unwrap();
        let pointers: Vec<&str> = pointers.split(' ').collect();
        for (id, values) in ids {
            let report = report_of(&link.replace("<id>", id));
            let mut codes = report["issues"].as_array().unwrap().iter().filter_map(|issue| issue["code"].as_str());
            if codes.any(|code| code.starts_with("not-a-")) {
                changed.push(format!("{id} is refused in {link}"));
            }
            let values = serde_json::Deserializer::from_str(values).into_iter::<Value>();
            let values: Vec<Value> = values.collect::<Result<_, _>>().unwrap();
            assert_eq!(values.len(), pointers.len(), "{id} in {link}");
            for (pointer, value) in pointers.iter().zip(values) {
                let now = report.pointer(pointer).unwrap_or(&Value::Null);
                if !same(now, &value) {
                    changed.push(format!("{id}: {pointer} was {value} and is {now}"));
                }
            }
        }
    }
    assert!(changed.is_empty(), "{changed:#?}");
}

fn owned<'a>(ids: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    ids.into_iter().map(str::to_owned).collect()
}

/// Adds a row for each new client to the first table. It never changes a row.
fn pin_new_clients(clients: &[String]) {
    let text = file("tests/links/ids.txt");
    let (link, rows) = &blocks(&text)[0];
    let mut added = Vec::new();
    for id in clients.iter().filter(|id| rows.iter().all(|(held, _)| held != id)) {
        let report = report_of(&link.replace("<id>", id));
        let values = rows[0].1.split(' ').map(|pointer| report.pointer(pointer).unwrap_or(&Value::Null).to_string());
        added.push(format!("\n  {id:63} {}", values.collect::<Vec<_>>().join(" ")));
    }
    if !added.is_empty() {
        let end = text.find(link).and_then(|start| Some(start + text[start..].find("\n\n")?)).unwrap();
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/links/ids.txt");
        fs::write(path, [&text[..end], &added.concat(), &text[end..]].concat()).unwrap();
    }
}

#[test]
fn every_id_is_held() {
    let mut clients = owned(ALL.iter().map(|row| row.id).chain(ALIASES.iter().map(|alias| alias.id)));
    for alias in ALIASES {
        clients.extend(alias.offers.iter().map(|offer| format!("{}/{}", alias.id, offer.row)));
    }
    if std::env::var_os("BLESS").is_some() {
        pin_new_clients(&clients);
    }
    let text = file("tests/links/ids.txt");
    let tables = blocks(&text);
    // With how many of each there were in the first release.
    let kinds = [
        ("a.client", 194, clients),
        ("a.format", 19, owned(Format::ALL.iter().map(|format| format.id()))),
        ("assignor", 15, owned(Assignor::ALL.map(Assignor::id))),
        ("redis.client", 8, owned(client::ALL.iter().map(|client| client.id))),
        ("join", 3, owned(Join::ALL.iter().map(|join| join.id()))),
        ("panel", 7, owned(Panel::ALL.iter().map(|panel| panel.id()))),
        ("by", 2, owned(Measure::ALL.iter().map(|measure| measure.id()))),
        ("workload", 3, owned(Workload::IDS)),
        ("lang", 2, owned(Lang::ALL.iter().map(|lang| lang.id()))),
        ("theme", 3, owned(Theme::ALL.iter().map(|theme| theme.id()))),
    ];
    for (field, released, now) in kinds {
        let of_field = format!("{field}=<id>");
        let mut found = tables.iter().filter(|(link, _)| link.contains(&of_field)).peekable();
        assert!(found.peek().is_some(), "no table for {field}");
        for (link, rows) in found {
            let held: BTreeSet<&str> = rows.iter().skip(1).map(|(id, _)| *id).collect();
            assert!(held.len() >= released, "ids were taken out below {link}");
            let missing: Vec<_> = now.iter().filter(|id| !held.contains(id.as_str())).collect();
            assert!(missing.is_empty(), "tests/links/ids.txt lacks {missing:?} below {link}");
        }
    }
}

/// The names in each row of the table of fields in a text.
fn fields(text: &str) -> Vec<Vec<String>> {
    let rows = text.lines().skip_while(|line| !line.starts_with("| field |")).skip(2);
    let names = |cell: &str| cell.split('`').skip(1).step_by(2).map(str::to_owned).collect();
    rows.take_while(|row| row.starts_with('|')).filter_map(|row| row.split(" | ").next()).map(names).collect()
}

#[test]
fn the_contract_lists_the_fields_of_the_code() {
    let fields = fields(&file("docs/links.md"));
    assert!(fields.len() > 30);
    let named: BTreeSet<_> = fields.iter().flatten().collect();
    // Each is read: none is unknown, and another would be.
    let unknown = |field: &str| {
        let (_, issues) = link::read(&format!("v1:{field}=1"), None);
        issues.iter().any(|issue| issue.code == "unknown-field")
    };
    assert!(unknown("nonsense"));
    assert_eq!(named.iter().filter(|field| unknown(field)).collect::<Vec<_>>(), Vec::<&&String>::new());
    // And whatever a link is written with is among them.
    let golden = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/scenarios")).unwrap();
    let golden = golden.filter_map(|entry| fs::read_to_string(entry.unwrap().path().with_extension("link")).ok());
    let text = file("tests/links/released.txt");
    let known = blocks(&text).into_iter().map(|(link, _)| link.to_owned()).filter(|link| is_readable(link));
    let presets = preset::ALL.iter().map(|preset| preset.link.to_owned());
    let mut written = BTreeSet::new();
    // Only a long list has `redis.typed`.
    let long_list: String = (0..50).map(|id| id.to_string() + ";").collect();
    let typed = format!("v1:redis.keys=auto&redis.typed=user:7&rows={long_list}user:7");
    for link in golden.chain(known).chain(presets).chain([typed, "v1:rows=1.0&damaged=decimals".into()]) {
        let canonical = link::write(&link::read(&link, None).0).0;
        let parts = canonical.strip_prefix("v1:").unwrap().split('&').filter(|part| !part.is_empty());
        written.extend(parts.map(|part| part.split_once('=').unwrap().0.to_owned()));
    }
    assert_eq!(written.iter().filter(|field| !named.contains(field)).collect::<Vec<_>>(), Vec::<&String>::new());
    // The tests leave hardly a field out.
    assert!(
        named.len() - written.len() <= 2,
        "{:?}",
        named.iter().filter(|name| !written.contains(**name)).collect::<Vec<_>>()
    );
}

#[test]
fn the_limits_of_the_contract_are_those_of_the_code() {
    let contract = file("docs/links.md");
    let script = file("www/base/link.js");
    let number = |name: &str| -> usize {
        let value = script.split(&format!("const {name} = ")).nth(1).unwrap().split(';').next().unwrap();
        value.replace('_', "").parse().unwrap()
    };
    let grouped = |value: usize| {
        let digits = value.to_string();
        let (first, rest) = digits.split_at((digits.len() - 1) % 3 + 1);
        rest.as_bytes().chunks(3).fold(first.to_owned(), |text, part| text + "," + std::str::from_utf8(part).unwrap())
    };
    for (what, value) in [
        ("readable up to", number("READABLE")),
        ("unpacked, at most", number("MOST")),
        ("`rows`, encoded", link::MAX_ROWS),
        ("`redis.command`, and `redis.layout`", link::MAX_TEXT),
    ] {
        let row = format!("| {what} | {} characters |", grouped(value));
        assert!(contract.contains(&row), "docs/links.md lacks: {row}");
    }
}
