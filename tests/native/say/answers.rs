//! What a visitor reads first: of each preset its question's answer, in both languages.

use std::fmt::Write;

use copartition::{
    report::report,
    say::{Text, Voice, Words},
    scenario::{Lang, link, preset},
};

use crate::support::golden::golden;

/// The outcome, why, and what to do.
fn answers(lang: Lang) -> String {
    let words = Words::of(lang);
    let mut out = String::new();
    for preset in preset::ALL {
        let (scenario, issues) = link::read(preset.link, None);
        let report = report(&scenario, issues);
        let voice = Voice::new(&report, &words);
        let (sentence, verdict) = (voice.sentence(), voice.verdict());
        assert_eq!((verdict.id, verdict.tone), (report.answer.id.id(), report.answer.tone));
        let question = words.text(&format!("question.{}", preset.id));
        writeln!(out, "{question}\n  {}", sentence.lead.plain()).unwrap();
        writeln!(out, "  {}", Text::join([sentence.counts, sentence.rest]).plain()).unwrap();
        if let Some(fix) = verdict.ranked().first() {
            writeln!(out, "  > {}: {}\n    {}", fix.title, fix.command.replace('\n', " ⏎ "), fix.not).unwrap();
        }
        if let Some(more) = verdict.advice {
            writeln!(out, "  > {more}").unwrap();
        }
        for next in verdict.next {
            writeln!(out, "  {}: {}", next.panel, next.text).unwrap();
        }
    }
    out
}

#[test]
fn every_question_of_a_preset_is_answered_first() {
    for lang in [Lang::En, Lang::Id] {
        golden(&format!("answers/{}.txt", lang.id()), &answers(lang));
    }
}

#[test]
fn trouble_in_the_open_panel_is_never_called_well() {
    for (link, id) in [
        ("v1:b=6&panel=load", "too-few-keys"),
        ("v1:b=6&rows=a,9;b;c&panel=load", "hot-key"),
        ("v1:a=1&b=1&panel=load", "even-load"),
        ("v1:a.client=librdkafka-random&b.client=librdkafka-random&panel=load", "drawn-load"),
        ("v1:b=6&panel=consumers", "pairs-together"),
        ("v1:panel=consumers", "pairs-parted"),
        ("v1:b=6&members=9&panel=consumers", "idle-members"),
        ("v1:change=12&panel=change", "keys-move"),
        ("v1:change=6&panel=change", "keys-stay"),
        ("v1:panel=redis", "crossslot"),
        ("v1:tags=on&panel=redis", "one-slot"),
        ("v1:rows=&panel=load", "no-keys"),
        ("v1:rows=&panel=change", "no-keys"),
        ("v1:panel=trace", "count-differs"),
    ] {
        let (scenario, issues) = link::read(link, None);
        assert_eq!(report(&scenario, issues).answer.id.id(), id, "{link}");
    }
}

#[test]
fn no_line_of_kafkas_tools_is_given_for_other_systems() {
    use copartition::{
        report::report,
        say::{Voice, Words},
        scenario::{Lang, link},
    };
    let fixes = |fields: &str| {
        let (scenario, issues) = link::read(fields, None);
        let report = report(&scenario, issues);
        Voice::new(&report, &Words::of(Lang::En)).verdict().fixes
    };
    for panel in ["mapping", "load", "change&change=12"] {
        let kafka = fixes(&format!("v1:panel={panel}"));
        assert!(kafka.iter().any(|fix| fix.is_line && fix.command.starts_with("kafka-topics.sh")), "{panel}");
        let other = fixes(&format!("v1:a.client=kinesis&b.client=kinesis&panel={panel}"));
        assert!(other.iter().all(|fix| !fix.command.contains("kafka-topics")), "{panel}: {other:?}");
    }
    let [first, ..] = &fixes("v1:a.client=kinesis&b.client=kinesis")[..] else { panic!("a fix") };
    assert_eq!(first.command, "Use the tools of Kinesis to change the partition count.");
}
