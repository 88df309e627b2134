//! Text as people paste or export it gives the clean text's result, or no verdict.

use std::fmt::Write;

use crate::{Ended, run};

const LOAD: &str = "load - -p 12 --client java";

fn lines(count: u32, line: impl Fn(u32) -> String) -> String {
    (0..count).fold(String::new(), |mut text, index| {
        writeln!(text, "{}", line(index)).unwrap();
        text
    })
}

fn table(key: impl Fn(u32) -> String) -> Vec<u8> {
    format!("order_id,count\n{}", lines(300, |index| format!("{},10", key(index)))).into_bytes()
}

fn report(arguments: &str, input: &[u8]) -> serde_json::Value {
    let Ended { out, said, .. } = run(&format!("{arguments} --json"), Some(input));
    serde_json::from_str(&out).unwrap_or_else(|_| panic!("{said}"))
}

#[test]
fn damaged_keys_get_no_verdict_until_they_are_accepted() {
    let latin1: Vec<_> = table(|id| format!("caf#{id}")).iter().map(|&b| if b == b'#' { 0xe9 } else { b }).collect();
    for (damage, input) in [
        ("decimals", table(|id| format!("{}.0", 1000 + id))),
        ("rounded", table(|id| format!("1.{}E+18", 23_000 + id))),
        ("not-text", latin1),
    ] {
        let status = |arguments: &str| run(arguments, Some(&input)).status;
        let found = report(LOAD, &input);
        assert_eq!([&found["answer"]["tone"], &found["answer"]["reason"]], ["random", "damaged-keys"]);
        assert!(found["link"].as_str().unwrap().contains(&format!("&damaged={damage}")));
        for check in ["--max-skew 1.01", "--max-skew 5", "--expect ok"] {
            assert_eq!(status(&format!("{LOAD} {check}")), 2, "{damage} {check}");
        }
        assert_eq!(status(&format!("{LOAD} --max-skew 5 --damaged keep --strict")), 0);
        assert_eq!(status("join a:6:java b:6:java --keys - --expect aligned"), 2);
        assert_eq!(status("join a:6:java b:8:java --keys - --expect aligned"), 1);
        assert_eq!(status("join a:6:java b:8:java --keys - --expect ok"), 1);
    }
}

#[test]
fn a_broken_join_is_not_measured_with_damaged_keys() {
    let input = table(|id| format!("1.{}E+18", 23_000 + id));
    for panel in ["mapping", "alignment", "consumers members=3 assignor=range"] {
        let out = run(&format!("- a=6 b=8 a.client=java b.client=java join=keyed panel={panel}"), Some(&input)).out;
        assert!(out.contains("6 vs 8") && out.contains("Your keys are damaged"), "{out}");
        assert!(!out.contains("of 300 keys") && !out.contains("of the traffic"), "{out}");
    }
}

#[test]
fn a_line_of_more_than_1_mib_stops_a_filter_after_the_lines_before_it() {
    for command in ["key -p 12 --client java", "slot", "partitions 12:java 8:java"] {
        let ended = |len: usize, end: &str| run(command, Some(format!("alice\n{}{end}", "x".repeat(len)).as_bytes()));
        assert_eq!(ended(1 << 20, "\r\nbob\n").out.lines().count(), 3);
        for end in ["", "\nbob\n"] {
            let Ended { out, said, status } = ended((1 << 20) + 1, end);
            assert_eq!((status, out.lines().count()), (2, 1));
            assert!(said.contains("Line 2 is longer than 1 MiB"), "{said}");
        }
    }
}

#[test]
fn dropping_the_decimals_gives_the_whole_numbers() {
    let whole = report(&format!("{LOAD} --damaged whole"), &table(|id| format!("{}.0", 1000 + id)));
    assert_eq!(whole, report(LOAD, &table(|id| (1000 + id).to_string())));
}

#[test]
fn a_line_end_and_a_byte_order_mark_are_no_part_of_a_key() {
    for command in ["key -p 12 --client java", "slot", "partitions 12:java 8:java"] {
        let clean = run(command, Some(b"alice\nbob\n")).out;
        assert_eq!(run(command, Some("\u{feff}alice\r\nbob\r\n".as_bytes())).out, clean);
        assert!(run(command, Some(b"\xff\xfea\0\n\0")).said.contains("UTF-16"));
    }
}

#[test]
fn prompts_and_titles_are_no_keys() {
    let keys = lines(30, |id| format!("basket:{}", 100 + id));
    for (before, after) in [
        ("sam@laptop ~ % redis-cli --scan\n", "sam@laptop ~ % "),
        ("sam@host:~$ redis-cli --scan \\\n> --pattern 'basket:*'\n", "sam@host:~$ "),
        ("=== DB 0 ===\n", "=== DB 1 ===\n"),
    ] {
        let found = report("redis --keys - --masters 3", format!("{before}{keys}{after}").as_bytes());
        assert_eq!(found["keys"]["distinct"], 30, "{before}");
    }
}

#[test]
fn long_rows_are_read_and_a_price_is_no_weight() {
    let long = lines(3, |id| format!("meter:{id},\"{}\"", "{\"\"kw\"\": 1}, ".repeat(3000)));
    assert_eq!(report("redis --keys - --masters 3", long.as_bytes())["keys"]["distinct"], 3);
    let orders = format!("order_id,total\n{}", lines(200, |id| format!("o-{id},{}.99", 20 + id)));
    assert_eq!(report(LOAD, orders.as_bytes())["keys"]["weight"], 200.0);
}

#[test]
fn a_blocking_call_has_its_timeout_where_the_server_does() {
    for (call, answer) in [
        (r#"jedis.blpop(5, "shop:{7}:a", "shop:{7}:b")"#, "answered"),
        (r#"rdb.BLPop(ctx, 0, "shop:{7}:a", "shop:{7}:b")"#, "answered"),
        ("r.blpop(['shop:{7}', 'acme:{7}', 'late:7'])", "crossslot"),
        ("BLPOP a{7} b{7} 1e3", "answered"),
    ] {
        let found = &report("-", call.as_bytes())["answer"];
        assert_eq!((found["id"].as_str(), found["reason"].as_str()), (Some(answer), None), "{call}");
    }
}

#[test]
fn input_past_a_limit_fails_strict() {
    let records = format!("key,partition\n{}z,10000\n", lines(40, |id| format!("k{id},{}", id % 5)));
    for (input, limit) in [(records, "10,000"), (lines(51, |id| format!("MGET a{{{id}}} b{{{id}}}")), "50")] {
        let Ended { status, said, .. } = run("- --strict", Some(input.as_bytes()));
        assert!(status == 2 && said.contains(limit), "{said}");
    }
}

#[test]
fn load_says_that_keys_end_in_a_space() {
    assert!(run(LOAD, Some(lines(300, |id| format!("key-{id} ")).as_bytes())).out.contains("300 keys start or end"));
}
