//! The headlines and risks of the previews of fixes. `tests/golden/said/previews.*.txt` has them to read.

use std::fmt::Write;

use copartition::{
    report::{Report, report},
    say::{Voice, Words},
    scenario::{Lang, Panel, link, preset},
};

use crate::support::golden::golden;

pub fn open(link: &str) -> Report {
    let (scenario, issues) = link::read(link, None);
    report(&scenario, issues)
}

/// The report with these link fields set, as the page sets them.
pub fn apply(report: &Report, set: &[[String; 2]]) -> Report {
    let mut link = report.link.clone();
    for [field, value] in set {
        write!(link, "&{field}=").unwrap();
        for byte in value.bytes() {
            let is_separator = byte == b'\n' && field.split('.').nth(1) == Some("key");
            if is_separator { write!(link, "+") } else { write!(link, "%{byte:02X}") }.unwrap();
        }
    }
    open(&link)
}

/// Every preset in its own panel, and the kinds of fix that no preset has.
fn links() -> Vec<String> {
    let more = [
        "v1:panel=alignment&b=6&b.client=sarama-hash",
        "v1:panel=trace&b=6&b.format=uuid&join=global",
        "v1:rows=",
        "v1:panel=records&records.step=3",
        "v1:b=6&assignor=share&panel=consumers",
        "v1:a=2&b=2&join=none&members=4&panel=consumers",
        "v1:panel=change&change=7",
        "v1:topics=1&panel=plan&plan.topic=new",
        "v1:panel=redis&redis.command=MGET%20a%20b",
    ];
    let records = include_str!("../../fixtures/say/links.txt")
        .lines()
        .find(|line| line.contains("v1:b=6&a.seen=c-737+1;c-361+1;c-859+3"));
    let records = format!("{}&b=12", records.unwrap().split_once('\t').unwrap().1);
    preset::ALL.iter().map(|preset| preset.id).chain(more).map(String::from).chain([records]).collect()
}

#[test]
fn every_fix_has_a_preview_that_says_what_would_change() {
    let languages = [Lang::En, Lang::Id].map(Words::of);
    let (mut outs, mut panels) = ([String::new(), String::new()], Vec::new());
    for link in links() {
        let before = open(&link);
        for fix in Voice::new(&before, &languages[0]).verdict().fixes {
            let after = (!fix.set.is_empty()).then(|| apply(&before, &fix.set));
            for ((words, out), would) in languages.iter().zip(&mut outs).zip([" would ", " akan "]) {
                let voice = Voice::new(&before, words);
                writeln!(out, "{link:.80} [{}, {}]", before.settings.panel, fix.id.replace('\n', "+")).unwrap();
                if let Some(preview) = after.as_ref().map(|after| voice.preview(after, &fix.id)) {
                    let text = preview.plain();
                    // In Redis, braces are hash tags.
                    let has_gap = text.contains('–') || (text.contains('{') && before.panel() != Panel::Redis);
                    assert!(preview.lead.plain().contains(would) && !has_gap, "{link}, {}: {text}", fix.id);
                    writeln!(out, "  {}", preview.plain()).unwrap();
                    panels.push(before.panel());
                }
                for risk in voice.risks(&fix.id) {
                    writeln!(out, "  ! {risk}").unwrap();
                }
            }
            // Only the benefit of a fix for the load is left out.
            let listed: usize = fix.risks.iter().map(|risk| risk.len() + 1).sum();
            assert!(fix.risks.iter().all(|risk| fix.not.contains(risk) && !risk.contains(" drops from ")), "{link}");
            assert!(listed >= fix.not.len() || fix.not.starts_with("The busiest partition"), "{link}: {}", fix.not);
            assert!(!fix.not.contains("Cannot be undone.") || fix.risks[0] == "Cannot be undone.", "{link}");
        }
    }
    for (words, out) in languages.iter().zip(&outs) {
        golden(&format!("said/previews.{}.txt", words.lang().id()), out);
    }
    let without: Vec<_> = Panel::ALL.iter().filter(|panel| !panels.contains(panel)).collect();
    assert!(without.is_empty(), "no preview in {without:?}");
}
