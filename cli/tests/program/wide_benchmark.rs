//! The wide benchmark's table covers the CLI and the tabs. `tests/browser/wide-benchmark.spec.mjs` checks the exports.

use copartition::scenario::Panel;
use serde_json::Value;

use crate::{out, root};

/// The commands or flags under a heading of the help.
fn listed<'a>(help: &'a str, heading: &str) -> impl Iterator<Item = &'a str> {
    let section = help.lines().skip_while(move |line| *line != heading).skip(1).take_while(|line| !line.is_empty());
    // A description that continues on the next line is indented further.
    section.filter(|line| !line.starts_with("        ")).filter_map(|line| line.split_whitespace().next())
}

fn cases() -> Value {
    serde_json::from_str(&std::fs::read_to_string(root().join("tests/bench/wide/cases.json")).unwrap()).unwrap()
}

#[test]
fn every_tab_has_a_case() {
    let cases = cases();
    for panel in Panel::ALL {
        assert!(cases["page"].as_array().unwrap().iter().any(|case| case["tab"] == panel.id()), "{panel:?}");
    }
}

#[test]
fn every_command_and_output_format_has_a_case_or_an_exemption() {
    let cases = cases();
    let timed: Vec<_> =
        cases["cli"].as_array().unwrap().iter().flat_map(|case| case.as_str().unwrap().split(' ')).collect();
    let (main, join) = (out("-h", None), out("join -h", None));
    let names: Vec<_> = listed(&main, "Commands:").chain(listed(&join, "Output:")).collect();
    assert!(names.contains(&"load") && names.contains(&"--csv"), "{names:?}");
    for name in names {
        assert!(timed.contains(&name) != cases["exempt"][name].is_string(), "{name}");
    }
}
