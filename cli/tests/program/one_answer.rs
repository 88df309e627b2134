//! The JSON's tone, the page's sign, the colour of the text and `--expect ok` are one answer.

use std::collections::BTreeSet;
use std::fs;

use copartition::say::{Words, claims::Claims};
use copartition::scenario::{Lang, Panel, link, preset};
use serde_json::Value;

use crate::{Ended, command, finish, root};

#[allow(dead_code, clippy::cast_precision_loss, reason = "only its scenarios are used here")]
#[path = "../../../tests/native/simulation"]
mod simulation {
    pub mod generate;
    mod simulator;
}

fn call(link: &str, given: &[String], flags: &str) -> Ended {
    finish(command(flags).arg(link).args(given).env("CLICOLOR_FORCE", "1").env_remove("NO_COLOR"), None)
}

/// The value that a report has used for a link field.
fn used_value(report: &Value, field: &str) -> String {
    let (topic, setting) = field.split_once('.').unwrap_or((field, "partitions"));
    let listed = report["topics"].as_array().unwrap().iter().find(|row| row["id"] == topic);
    let value = match field {
        "members" => &report["consumers"]["members"],
        "assignor" | "masters" => &report["settings"][field],
        "redis.a" => &report["settings"]["patternA"],
        "redis.b" => &report["settings"]["patternB"],
        _ => &report["settings"].get(topic).or(listed).unwrap()[setting],
    };
    value.as_str().map_or_else(|| value.to_string(), String::from)
}

/// Checks a link, and returns its tone; `None` if the CLI refuses it.
fn agreed_tone(text: &str) -> Option<String> {
    let (mut given, mut report) = (Vec::new(), Value::Null);
    let page = text.starts_with("v1:").then(|| Claims::about(link::read(text, None).0, &Words::of(Lang::En))).flatten();
    let page = page.map(|claims| serde_json::to_value(claims.report).unwrap());
    // Giving one value can make the CLI ask for the next.
    for _ in 0..4 {
        let (json, checked) = (call(text, &given, "--json"), call(text, &given, "--expect ok"));
        if json.status != 0 {
            assert_eq!((json.status, checked.status), (2, 2), "{text}");
            return None;
        }
        report = serde_json::from_str(&json.out).unwrap();
        let (colour, status) = match report["answer"]["tone"].as_str().unwrap() {
            "on" => (Some("\x1b[32m"), 0),
            "off" => (Some("\x1b[31m"), 1),
            "luck" => (Some("\x1b[33m"), 2),
            _ => (None, 2),
        };
        let headline = checked.out.lines().next().unwrap();
        let shown = ["\x1b[31m", "\x1b[32m", "\x1b[33m"].into_iter().find(|code| headline.contains(code));
        // A link to an example can list a deciding value as assumed.
        let asks = report["settings"]["own"] != true && checked.said.contains("was not given");
        let is_blocked = status == 0 && checked.said.contains("warning: ");
        assert_eq!(
            (shown, checked.status),
            (colour, if asks || is_blocked { 2 } else { status }),
            "{text}: {}",
            checked.said
        );

        let takes_as_given = page.as_ref().is_some_and(|page| page["pending"].is_array());
        let is_question = ["missing-value", "assumed-value"].iter().any(|id| report["answer"]["id"] == *id);
        if !(takes_as_given && is_question) {
            break;
        }
        let asked = ["missing", "unconfirmed"].into_iter().filter_map(|list| report[list].as_array()).flatten();
        let fields = asked.map(|field| field.as_str().unwrap());
        given.extend(fields.map(|field| format!("{field}={}", used_value(&report, field))));
    }
    let answer = &report["answer"];
    if let Some(page) = page.as_ref().map(|page| &page["answer"]) {
        // These say that a value is assumed, so giving it removes them.
        let is_about_assumption =
            |answer: &Value| answer["reason"].as_str().is_some_and(|id| id.starts_with("assumed-"));
        assert_eq!(page["id"], answer["id"], "{text} {given:?}");
        assert!(page == answer || is_about_assumption(page) || is_about_assumption(answer), "{text}: {page} {answer}");
    }
    answer["tone"].as_str().map(String::from)
}

fn assert_has_tones(links: impl Iterator<Item = String>, tones: &[&str]) {
    let found: BTreeSet<_> = links.filter_map(|link| agreed_tone(&link)).collect();
    assert!(tones.iter().all(|tone| found.contains(*tone)), "{found:?}");
}

#[test]
fn every_preset_has_one_tone() {
    assert_has_tones(preset::ALL.iter().map(|preset| preset.link.into()), &["on", "off"]);
}

#[test]
fn every_stored_link_has_one_tone() {
    let files = fs::read_dir(root().join("tests/links")).unwrap();
    let text: String = files.map(|file| fs::read_to_string(file.unwrap().path()).unwrap()).collect();
    let links: BTreeSet<_> = text.lines().filter(|line| line.starts_with("v1:") || line.starts_with("v1z:")).collect();
    assert!(links.len() > 100);
    assert_has_tones(links.into_iter().map(String::from), &["on", "off", "luck", "random", "none"]);
}

#[test]
fn every_simulated_scenario_has_one_tone() {
    let scenarios = (0..300).zip(Panel::ALL.iter().cycle());
    let links = scenarios.map(|(seed, panel)| link::write(&simulation::generate::Case::new(seed).scenario(*panel)).0);
    assert_has_tones(links, &["on", "off", "luck", "random", "none"]);
}

#[test]
fn the_cli_asks_for_a_deciding_value_that_the_page_takes_as_given() {
    for (fields, tone) in [
        ("a=12&b=12&join=keyed&rows=&assumed=a.client,b.client", "on"),
        ("a=6&b=8&join=keyed&rows=acme;globex;initech&assumed=a,b", "off"),
        ("topics=1&a=4&patterns=k-<1..5000>&panel=load&assumed=a.client", "on"),
        ("topics=1&a=4&patterns=k-<1..5000>&panel=consumers&members=5&assumed=members", "off"),
    ] {
        let link = format!("v1:origin=own&{fields}");
        let checked = call(&link, &[], "--expect ok");
        assert!(checked.status == 2 && checked.said.contains("was not given"), "{link}: {}", checked.said);
        assert_eq!(agreed_tone(&link).as_deref(), Some(tone), "{link}");
    }
}
