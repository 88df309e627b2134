//! Odd values in otherwise regular input.

use crate::out;

#[test]
fn a_rejected_row_leads_an_even_load() {
    let rows = (0..600).map(|n| format!("t{n},10\n")).collect::<Vec<_>>().concat();
    let load = |last| out("load - -p 6 --client java", Some(format!("tenant,count\n{rows}{last}").as_bytes()));
    assert!(load("mega,1.2M\n").contains("omits the rejected rows"));
    assert!(!load("").contains("omits"));
    let with_other_keys = out("v1:topics=1&rejected=yes - --json", Some(rows.as_bytes()));
    assert!(with_other_keys.contains("rows=t0,10;") && !with_other_keys.contains("rejected=yes"));
}

#[test]
fn only_a_commit_just_beyond_the_end_offset_is_no_lag() {
    let group = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n\
        billing orders 0 500000 500000 0 c1-a /10.0.0.1 c1\n\
        billing orders 1 500002 500000 -2 c2-a /10.0.0.2 c2\n\
        billing orders 2 550000 500000 -50000 c2-a /10.0.0.2 c2\n\
        billing orders 3 500000 500000 0 c1-a /10.0.0.1 c1\n";
    assert!(out("load - --json", Some(group.as_bytes())).contains("lag+orders+0,0,,0;"));
    assert!(out("load -", Some(group.as_bytes())).contains("no committed offset within the log"));
}
