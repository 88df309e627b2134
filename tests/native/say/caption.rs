//! The result lines of captioned figures.

use copartition::{
    report::report,
    say::{Voice, Words},
    scenario::{Lang, link},
};

#[test]
fn the_line_gives_the_result_of_each_state() {
    for (fields, expected) in [
        ("b=8", "1 of 10 keys has matching partitions."),
        ("b=6", "10 of 10 keys have matching partitions."),
        ("panel=redis&tags=off", "0 of 10 pairs share a slot. MGET across slots fails with CROSSSLOT."),
        ("panel=redis&tags=on", "10 of 10 pairs share a slot."),
        ("panel=load&topics=1&a=3&workload=orders&a.key=region", "86 of 120 records, 2.15×"),
        ("panel=load&topics=1&a=3&rows=jakarta,70;bandung,30", "70% of the traffic, 2.10×"),
        ("origin=own&a=12&b=16&join=keyed&rows=c-1;c-3", "matching partitions. This assumes text keys."),
        ("origin=own&a=12&b=12&join=keyed&rows=c-1;c-3", "RangeAssignor"),
        ("panel=load&a.salt=4&yours=maple", "Without the salt, "),
        ("rows=1;2&b.format=long&yours=maple", "does not fit the key format of"),
        ("yours=jakarta", "of notifications. 1 of 10 keys"),
        ("panel=load&yours=BBCA", "Typing it adds no traffic. "),
        ("panel=redis&yours=BBCA", "s 10 pairs share a slot."),
        ("panel=redis&tags=on&yours=newsletter@example.com", "notif:"),
        ("panel=redis&tags=on&yours=marketing@example.com", "notif:"),
        ("origin=own&topics=1&panel=redis&rows=oak;elm&yours=fir", "Typing it changes no count."),
        ("origin=own&redis.keys=auto&panel=redis&rows=7;8&redis.tags=on&yours=user:42", "try the id <bdi>42</bdi>."),
        ("origin=own&redis.keys=auto&panel=redis&rows=7;8&yours=user:42:cart", "try the id <bdi>42</bdi>."),
        ("panel=redis&tags=on&yours=market:BBCA", "hashed as typed: try the id <bdi>BBCA</bdi>."),
        ("origin=own&panel=redis&rows=user:1;user:2&yours=cart:9", "Typing it changes no count."),
        ("rows=BBCA", "partition 0"),
        ("origin=own&topics=1&a=12&rows=user-42&assumed=a.client", "This assumes the Java client"),
        ("panel=trace&topics=1&a=3&yours=jakarta", "partition 1 of 3. The hashes differ in 22 of 32 bits."),
        ("panel=records&members=1", "one consumer reads every partition"),
        ("panel=records&topics=1&change=8&pin=BBCA", "stale value"),
        ("panel=records&topics=1&change=8&pin=BBCA&rollout=drain", "newest value"),
        ("origin=own&topics=1&a=6&panel=records&rows=maple;birch;cedar", "grows from 6 to"),
    ] {
        let (scenario, issues) = link::read(&format!("v1:{fields}"), None);
        let html = Voice::new(&report(&scenario, issues), &Words::of(Lang::En)).captioned_figure("");
        assert!(html.contains(expected), "{fields}: {html}");
    }
}
