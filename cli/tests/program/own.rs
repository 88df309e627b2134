//! Text and Markdown answer only for what the command line gives.

use copartition::scenario::Panel;

use crate::{out, run};

const KEYS: Option<&[u8]> = Some(b"user-1\nuser-2\n");

#[test]
fn nothing_of_the_example_is_printed() {
    for panel in Panel::ALL {
        for (args, keys) in
            [("", KEYS), ("--markdown", KEYS), ("--a 6 --b 8", None), ("--partitions 6 --consumers 2", None)]
        {
            let text = out(&format!("{args} panel={}", panel.id()), keys);
            assert!(!["BBCA", "market", "notif"].iter().any(|word| text.contains(word)), "{args}: {text}");
        }
    }
}

#[test]
fn the_answer_says_what_was_read_and_which_flags_it_needs() {
    for (args, expected) in [
        ("", "Read 2 distinct keys. Add `--partitions N`."),
        ("--markdown", "Add `--partitions N`."),
        ("--a 12 --b 12", "Add `--a-client ID --b-client ID`."),
        ("a=6 b=6 t3=6 a.client=java b.client=java pair=t3,a", "Add `t3.client=ID`."),
        ("--partitions 12 panel=change", "`change=N`"),
    ] {
        let text = out(args, KEYS);
        assert!(text.contains(expected) && !text.contains("--alter"), "{args}: {text}");
    }
}

#[test]
fn counts_alone_get_an_answer_without_traffic() {
    let text = out("--partitions 60 --consumers 5 panel=consumers", None);
    assert!(text.starts_with("Each consumer gets 12 partitions.") && !text.contains('%'), "{text}");
    assert!(out("--partitions 12 panel=change change=18", None).contains("If you go ahead: Increase my-topic to 18"));
}

#[test]
fn expect_cannot_pass_on_an_assumption() {
    let java = "--a 12 --b 12 --a-client java --b-client java";
    for (args, status) in [
        ("--a 12 --b 12", 2),
        ("--a 8", 2),
        ("--a 6 --b 8", 1),
        (java, 0),
        (&format!("{java} a.format=avro-string b.format=avro-string"), 2),
        ("aligned", 0),
    ] {
        let ended = run(&format!("{args} --expect aligned"), None);
        assert_eq!(ended.status, status, "{args}");
        assert_eq!(ended.said.contains("was not given"), status == 2, "{args}");
    }
}
