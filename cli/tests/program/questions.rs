//! `join`, `load`, `consumers`, `resize` and `redis`, and how the form without a command leads to them.

use std::fs;

use copartition::say::Words;
use copartition::scenario::{Lang, Panel};
use serde_json::Value;

use crate::{Ended, command, finish, out, root, run};

const QUESTIONS: [(&str, &str); 6] = [
    ("join orders:6:java payments:8:sarama --keys customers.csv", "Only 1 of 8 keys has matching partitions."),
    ("load tenant-traffic.csv -p 12 --client librdkafka", "of the traffic."),
    ("consumers orders:4 payments:4 -n 8", "4 of 8 consumers are idle"),
    ("resize 12 18 --keys customers.csv", "6 of 8 keys move."),
    ("redis MGET cart:1 user:1", "CROSSSLOT"),
    ("redis --keys shop-keys.txt --tag auto", "With tags, "),
];

fn in_samples(args: &str) -> Ended {
    finish(command(args).current_dir(root().join("docs/samples")), None)
}

fn json(args: &str) -> Value {
    serde_json::from_str(&in_samples(&format!("{args} --json")).out).unwrap()
}

#[test]
fn family_selects_a_tag_or_leaves_a_family_alone() {
    let keys = b"org:1:user:5:cart\norg:1:user:6:cart\norder:77\norder:77:items\n";
    let csv = out("redis --keys - --family org:{<id>}:user:<id>:cart --family order:<id> --csv", Some(keys));
    let names: Vec<_> = csv.lines().skip(1).filter_map(|line| line.split(',').nth(1)).collect();
    assert_eq!(names, ["org:{1}:user:5:cart", "org:{1}:user:6:cart", "order:77", "order:77:items"]);
}

#[test]
fn every_format_describes_the_same_own_scenario() {
    for (args, headline) in QUESTIONS {
        for format in ["", "--markdown", "--json", "--csv", "--lang id"] {
            let Ended { out, said, status } = in_samples(&format!("{args} {format}"));
            assert_eq!(status, 0, "{args} {format}: {said}");
            assert!(
                !["BBCA", "market-updates", "cli."].iter().any(|word| out.contains(word)),
                "{args} {format}: {out}"
            );
            if ["", "--markdown"].contains(&format) {
                assert!(out.lines().next().unwrap().contains(headline), "{args} {format}: {out}");
            }
        }
        let link = json(args)["link"].as_str().unwrap().to_owned();
        let mut replay = command("");
        let replayed = finish(replay.arg(&link), None).out;
        assert!(
            link.contains("origin=own") && replayed.lines().next().unwrap().contains(headline),
            "{link}: {replayed}"
        );
    }
}

#[test]
fn without_keys_json_has_none_of_the_example() {
    for args in ["join orders:6 payments:8", "consumers orders:4 -n 8", "resize 12 18"] {
        assert_eq!(json(args)["keys"]["distinct"], 0, "{args}");
    }
}

#[test]
fn a_missing_or_invalid_value_is_an_error_that_names_its_argument() {
    for (args, expected) in [
        ("join orders:6 payments:6", "Add orders:6:CLIENT payments:6:CLIENT."),
        ("join orders:6 payments:6 --json", "Add orders:6:CLIENT payments:6:CLIENT."),
        ("join orders:6:java payments:6:java refunds:6", "Add refunds:6:CLIENT."),
        ("join orders:6 payments:8 --csv", "Add --keys FILE."),
        ("join orders:6", "NAME:COUNT[:CLIENT]"),
        ("join orders payments", "such as orders:12:java"),
        ("join orders:0 payments:6", "as COUNT"),
        ("join orders:6 orders:8", "given twice"),
        ("join a/b:6 payments:8", "“a/b” for NAME"),
        ("join orders:6:go payments:8", "sarama, franz-go"),
        ("join orders:6 payments:8 --keys absent.csv", "absent.csv"),
        ("join orders:6 payments:8 --set a.fromat=long", "a.format"),
        ("load customers.csv --client java", "Add --partitions N"),
        ("load -p 6 --client java", "Pass a FILE"),
        ("consumers orders:4", "--consumers <N>"),
        ("consumers orders:4 -n 2 --assignor rang", "for --assignor"),
        ("resize 12", "<TO>"),
        ("resize orders:12:java 18 --client sarama", "given twice"),
        ("redis", "--keys"),
        ("redis shop-keys.txt", "use --keys shop-keys.txt"),
        ("redis --keys shop-keys.txt --tag middle", "for --tag"),
        ("redis --keys shop-keys.txt --family cart:{<id>", "at most one part in braces"),
        ("redis --keys shop-keys.txt --family cart:<id> --tag last", "no effect with --tag last"),
        ("key k -p 24 --client go", "sarama"),
        ("key k -p 24 --client Python", "aiokafka"),
    ] {
        let Ended { out, said, status } = in_samples(args);
        assert!(status == 2 && out.is_empty() && said.contains(expected), "{args}: {status} {said}");
    }
    assert!(run("load -p 6 --client java", Some(b"")).said.contains("The input has no keys."));
}

#[test]
fn piped_keys_are_read_on_request_and_never_ignored_silently() {
    assert!(run("resize 12 18", Some(b"a\nb\n")).said.contains("add --keys -"));
    assert!(out("resize 12 18 --keys -", Some(b"a\nb\n")).lines().next().unwrap().contains("2 keys"));
}

#[test]
fn checks_set_the_exit_status() {
    for (args, status) in [
        ("join orders:6:java payments:6:franz-go --expect aligned", 0),
        ("join orders:6:java payments:6:sarama --expect aligned", 1),
        ("join orders:6 payments:8 --expect aligned --json", 1),
        ("join a:6:java b:6:java c:6:kcat --expect aligned --markdown", 1),
        ("load customers.csv -p 6 --client java --max-skew 1.5", 1),
        ("load customers.csv -p 6 --client java --max-skew 6", 0),
    ] {
        assert_eq!(in_samples(args).status, status, "{args}");
    }
}

#[test]
fn a_skew_that_fails_by_chance_says_so() {
    let sample: Vec<_> = (0..100).map(|record| format!("user-{}\n", record % 97)).collect();
    let check = |keys: &str| super::run("load - -p 12 --client java --max-skew 1.1", Some(keys.as_bytes()));
    let (chance, hot) = (check(&sample.concat()), check(&(sample.concat() + &"whale\n".repeat(60))));
    assert_eq!([chance.status, hot.status], [1, 1]);
    assert!(chance.said.contains("chance explains") && !hot.said.contains("chance"), "{}{}", chance.said, hot.said);
}

#[test]
fn load_draws_a_bar_for_each_partition() {
    // Java puts BBCA in partition 0 of 6, and UNVR in partition 3.
    let text = out("load -p 6 --client java", Some(b"BBCA,30\nUNVR,10\n"));
    let bars: Vec<_> = text.lines().map(|line| line.matches('█').count()).filter(|length| *length > 0).collect();
    assert_eq!(bars, [24, 8], "{text}");
    assert!(!out("load -p 6 --client java --markdown", Some(b"BBCA,30\nUNVR,10\n")).contains('█'));
}

#[test]
fn a_redis_command_keeps_its_keys_and_drops_its_values() {
    let ended = finish(command("redis --json MSET").args(["cart 1", "hunter2", "a\"b", "-1"]), None);
    let report: Value = serde_json::from_str(&ended.out).unwrap();
    let keys: Vec<_> =
        report["redis"]["rows"].as_array().unwrap().iter().map(|row| row["key"].as_str().unwrap()).collect();
    assert_eq!(keys, ["cart 1", "a\"b"]);
    assert!(!ended.out.contains("hunter2"));
}

#[test]
fn a_command_wins_over_a_file_of_its_name() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("redis")).unwrap();
    let run = |args: &str| finish(command(args).current_dir(folder.path()), None);
    for name in ["load", "join"] {
        fs::write(folder.path().join(name), "BBCA\nUNVR\n").unwrap();
        for args in [format!("./{name} --a 6 --b 8 --csv"), format!("--a 6 --b 8 --csv {name}")] {
            assert!(run(&args).out.contains("\nBBCA,0,2,"), "{args}");
        }
    }
    assert_eq!(run("join 6 8 --expect aligned").status, 1);
    assert!(run("redis MGET cart:1 user:1").out.starts_with("CROSSSLOT"));
}

#[test]
fn a_setting_without_effect_suggests_a_command_that_answers() {
    for (args, suggestion) in [
        ("--partitions 4 --consumers 8", "consumers my-topic:4 -n 8"),
        ("--partitions 12 change=18", "resize 12 18"),
        ("--partitions 12 rate=500 capacity=100", "plan --rate 500 --capacity 100"),
    ] {
        let text = out(args, None);
        assert!(text.contains(&format!("`copartition {suggestion}`")), "{args}: {text}");
        out(suggestion, None);
    }
    assert!(!out("--partitions 4 --consumers 8 panel=consumers", None).contains("no effect"));
}

#[test]
fn the_terminal_never_uses_the_words_of_the_page() {
    let page_words = ["type a ", "paste", "to the input", "? partition", "partition …", "tempel", "ketik "];
    for (panel, lang) in Panel::ALL.iter().flat_map(|panel| [(panel.id(), "en"), (panel.id(), "id")]) {
        for (args, keys) in [("", Some(&b"user-1\n"[..])), ("--partitions 4", None)] {
            let text = out(&format!("{args} panel={panel} --lang {lang}"), keys).to_lowercase();
            assert!(!page_words.iter().any(|word| text.contains(word)), "{args} {panel}: {text}");
        }
    }
    let note = |lang| Words::of(lang).for_terminal().text("observed.step.topics.note");
    assert_eq!([Lang::En, Lang::Id].map(note), ["Pass the output.", "Berikan output-nya."]);
}

#[test]
fn the_short_help_fits_a_screen_and_all_references_have_the_commands() {
    let help = finish(command("-h").env("COLUMNS", "80"), None).out;
    assert!(help.lines().count() <= 40 && help.lines().all(|line| line.chars().count() <= 80), "{help}");
    let (completions, manual) = (out("completions bash", None), out("manual", None));
    for name in ["join", "load", "consumers", "resize", "redis"] {
        assert!(help.contains(&format!("  copartition {name} ")), "{name}");
        assert!(completions.contains(&format!("copartition,{name})")), "{name}");
        assert!(manual.contains(&format!(".SH COPARTITION {}", name.to_uppercase())), "{name}");
    }
}
