//! What is said of every kind of scenario, in both languages: `tests/golden/said` has the scenarios, and the answers to read as a visitor would.

use std::fmt::Write;

use copartition::{
    report::{Pick, Report, report},
    say::{Text, Voice, Words},
    scenario::{Lang, link},
};

use crate::support::golden::golden;

/// Answer, reason, and what mends it, for each line of the scenarios.
fn said(lang: Lang, links: &str) -> String {
    let words = Words::of(lang);
    let mut out = String::new();
    let mut last = "";
    for line in links.lines() {
        let (name, link) = line.split_once('\t').unwrap();
        if name != last {
            writeln!(out, "{name}").unwrap();
        }
        last = name;
        let report = read(link);
        let voice = Voice::new(&report, &words);
        let (sentence, verdict) = (voice.sentence(), voice.verdict());
        let why = Text::join([sentence.counts, sentence.rest]).plain();
        write!(out, "  {}, {}: {} | {why}", report.settings.panel, verdict.id, sentence.lead.plain()).unwrap();
        let fixes = verdict.fixes.iter().map(|fix| &fix.title).chain(&verdict.advice);
        for fix in fixes {
            write!(out, " > {fix}").unwrap();
        }
        out.push('\n');
    }
    out
}

#[test]
fn every_scenario_is_answered_as_it_was_read() {
    for lang in [Lang::En, Lang::Id] {
        golden(&format!("said/{}.txt", lang.id()), &said(lang, include_str!("../../fixtures/say/links.txt")));
    }
}

fn read(link: &str) -> Report {
    let (scenario, issues) = link::read(link, None);
    report(&scenario, issues)
}

#[test]
fn a_mark_says_nothing_where_there_is_nothing_of_the_kind() {
    let says = |link: &str, pick: &str| {
        Voice::new(&read(link), &Words::of(Lang::En)).mark(&Pick::from_id(pick).unwrap()).plain()
    };
    assert_eq!(says("v1:panel=consumers&members=2", "member:2"), "");
    assert_eq!(says("v1:panel=change", "member:0"), "");
    // A group of partitions has no load of its own, but it has a name.
    assert_eq!(says("v1:panel=change", "partition:a:4:7"), "4–7");
}

#[test]
fn a_picture_says_what_it_is_of() {
    let words = Words::of(Lang::En);
    let subject = |link: &str| Voice::new(&read(link), &words).subject();
    assert_eq!(subject("v1:"), "market-updates, 6 partitions, Java; notifications, 8 partitions, Java");
    assert_eq!(
        subject("v1:panel=consumers&a.format=long&rows=1"),
        "market-updates, 6 partitions, Java, long, 8 bytes; notifications, 8 partitions, Java, text, UTF-8; Java · RangeAssignor"
    );
    assert_eq!(subject("v1:panel=change&change.of=b"), "notifications, 8 partitions, Java");
    assert_eq!(
        subject("v1:panel=redis&tags=on&redis.more=alert:<key>"),
        "market:{<key>}, notif:{<key>}, alert:{<key>}"
    );
    let label = |link: &str| Voice::new(&read(link), &words).chart_label("mapping");
    assert_eq!(
        label("v1:"),
        "Chart: each key connects its partition in market-updates (left) to its partition in notifications (right)."
    );
    assert_eq!(
        label("v1:panel=change"),
        "Chart: each key connects its current partition in market-updates (left) to its new partition (right)."
    );
}

#[test]
fn subtasks_with_a_key_group_more_are_the_cause_and_not_chance() {
    let keys = (0..10_000).map(|n| format!("user-{n}")).collect::<Vec<_>>().join("\n");
    let (scenario, issues) = link::read("v1:a=170&a.client=flink-subtask&b=170&panel=load", Some(keys.as_bytes()));
    let report = report(&scenario, issues);
    let sentence = Voice::new(&report, &Words::of(Lang::En)).sentence();
    let text = sentence.rest.plain();
    assert!(text.contains("256 key groups are not divisible by 170, so 86 subtasks get an extra group."), "{text}");
}

#[test]
fn a_ticket_has_topics_fix_and_table() {
    let (scenario, issues) = link::read("v1:b=6&b.client=sarama-hash&rows=a%7Cb;BBCA;c&b.name=www.example.org", None);
    let report = report(&scenario, issues);
    let words = Words::of(Lang::En);
    let voice = Voice::new(&report, &words).with_whole_names();
    let text = voice.markdown("", voice.first_table(2).as_ref());
    for part in [
        "\n\n- market-updates: 6 partitions, producer Java, key format text, UTF-8\n- `www.example.org`: 6 partitions, producer Sarama, ",
        "\n\n```\nconfig.Producer.Partitioner = sarama.NewMurmur2Partitioner\n```\n\n",
        "\n\n| key | market-updates | `www.example.org` | match | weight |\n| :-- | --: | --: | :-- | --: |\n| `a\\|b` | ",
        " |\n\n1 more\n",
    ] {
        assert!(text.contains(part), "{part} in {text}");
    }
}

#[test]
fn an_error_names_the_previous_value_only_if_there_is_one() {
    for (lang, link, expected) in [
        (Lang::En, "v1:a=x", "“x” is not a number. Still using 6."),
        (Lang::En, "v1:assumed=x", "“x” is not a valid option."),
        (Lang::Id, "v1:a=x", "“x” bukan angka. Tetap memakai 6."),
        (Lang::Id, "v1:assumed=x", "“x” bukan salah satu pilihan."),
    ] {
        assert_eq!(Voice::new(&read(link), &Words::of(lang)).all().issues[0].text, expected);
    }
}
