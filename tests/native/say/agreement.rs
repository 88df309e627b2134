//! A sentence, legend or mark agrees with the chart or reply beside it.

use copartition::{
    report::{Report, report},
    say::{Voice, Words},
    scenario::{Lang, link},
};

fn read(fields: &str) -> Report {
    let (scenario, issues) = link::read(&format!("v1:topics=1&{fields}"), None);
    assert_eq!(issues, [], "{fields}");
    report(&scenario, issues)
}

fn voice(report: &Report) -> Voice<'_> {
    Voice::new(report, &Words::of(Lang::En))
}

#[test]
fn the_number_of_keys_is_no_cause_of_skew_where_it_is_average() {
    // Of two partitions, BBCA and BBRI share one, and TLKM and ANTM the other.
    let cause = |rows: &str| voice(&read(&format!("a=2&panel=load&rows={rows}"))).sentence().rest.plain();
    let by_weight = cause("BBCA,45;BBRI,40;TLKM,10;ANTM,5");
    assert!(by_weight.starts_with("Several keys add up to 1.70×"), "{by_weight}");
    let by_number = cause("BBCA,45;BBRI,40;TLKM,15");
    assert!(by_number.contains("has 2 of only 3 keys"), "{by_number}");
}

#[test]
fn under_a_salt_the_legend_names_the_buckets() {
    let has_entry = |salt: u32, text: &str| {
        let report = read(&format!("a=6&a.salt={salt}&panel=load&patterns=t-<1..500>&shares=globex,40"));
        crate::support::legend(&report, &voice(&report)).iter().any(|entry| entry.text.contains(text))
    };
    assert!(!has_entry(0, "buckets") && has_entry(4, "buckets"));
}

#[test]
fn a_script_with_an_undeclared_key_is_not_marked_as_running() {
    let mark = |script: &str| {
        let report = read(&format!("panel=redis&redis.command=EVAL \"return redis.call('get',{script})\" 1 bar 77"));
        voice(&report).table("redis-command").unwrap().rows[0].mark
    };
    assert_eq!([mark("KEYS[1]"), mark("'cart:' .. ARGV[1]")], ["runs", ""]);
}

#[test]
fn a_call_across_slots_fails_even_if_one_master_has_both() {
    let reason = |call: &str| {
        let link = format!("panel=redis&redis.command=EVAL \"return redis.call({call})\" 1 cart:{{7}}:a stock:99");
        voice(&read(&link)).sentence().rest.plain()
    };
    assert!(reason("'MGET',KEYS[1],ARGV[1]").ends_with("it fails on any master."));
    assert!(reason("'GET',ARGV[1]").ends_with("once that slot moves."));
}

#[test]
fn an_even_load_with_rejected_rows_has_a_reservation_in_its_link_too() {
    let even = "a=2&panel=load&patterns=t-<1..500>&rows=acme";
    assert_eq!(read(even).answer.tone, "on");
    let report = read(&format!("{even}&rejected=yes"));
    assert_eq!(voice(&report).sentence().lead.plain(), "This result omits the rejected rows.");
    assert!(report.link.contains("&rejected=yes"), "{}", report.link);
    for other_keys in ["workload=orders", "data=9000"] {
        let (scenario, _) = link::read(&format!("v1:{other_keys}&rejected=yes"), None);
        assert!(!link::write(&scenario).0.contains("rejected"), "{other_keys}");
    }
}

#[test]
fn a_global_join_without_a_matching_key_says_none() {
    let rest = voice(&read("topics=2&join=global&rows=a;b;c&a=60&b=71")).sentence().rest.plain();
    assert!(rest.starts_with("None of the 3 keys"), "{rest}");
}

#[test]
fn keys_in_a_command_are_quoted_as_redis_cli_needs() {
    for (row, argument) in
        [("bob", "user:{bob}"), ("ACME Corp", r#""user:{ACME Corp}""#), ("5%22 disk", r#""user:{5\" disk}""#)]
    {
        let report = read(&format!("origin=own&panel=redis&redis.keys=auto&redis.tags=on&rows={row};x"));
        let rest = voice(&report).conditional().sentence().rest.plain();
        assert!(rest.starts_with(&format!("MGET {argument} ")), "{rest}");
    }
}

#[test]
fn a_plan_says_on_its_chart_that_a_count_is_for_the_join() {
    use copartition::chart::{Chart, Look, svg};
    let has_reason = |fields| {
        let report = read(&format!("panel=plan&a=6&{fields}"));
        svg(Chart::Plan, &report, &Look::new(Chart::Plan, 692.0, voice(&report).labels())).contains("for the join: 8")
    };
    assert_eq!(["topics=2&b=8&join=keyed", "members=8"].map(has_reason), [true, false]);
}
