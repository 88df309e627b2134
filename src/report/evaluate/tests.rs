//! `prepare` covers every job of the report.

use alloc::{format, vec::Vec};

use super::{Budget, Options, Panel, evaluate, link};
use crate::report::{MAX_ROWS, prepare_listing, report_listing};

/// The length of the lists, and the link fields.
const SCENARIOS: [(usize, &str); 6] = [
    (MAX_ROWS, "a=12&b=16&pin=user-2090"),
    (48, "topics=1&a.salt=4&a.salted=hot&rate=900&capacity=100"),
    (48, "topics=3&t3.client=sarama-hash&b.format=uuid&steps=join;leave:0&assignor=sticky"),
    (MAX_ROWS, "join=none&members=9&a.seen=a+1;b+2;c+0&tags=on"),
    (MAX_ROWS, "workload=orders&events=400&a.key=customer&b.key=region&b.salt=3"),
    (usize::MAX, "observed=source+offsets;end+orders+900,9000,950"),
];

#[test]
fn no_job_runs_after_prepare_has_returned_true() {
    let keys =
        (0..2_100).map(|n| format!("user-{n},{}\n", if n == 7 { 9_000 } else { n % 5 })).collect::<Vec<_>>().concat();
    for (panel, (listed, fields)) in
        Panel::ALL.iter().flat_map(|panel| SCENARIOS.map(|scenario| (panel.id(), scenario)))
    {
        let text = format!("{fields}&panel={panel}");
        let read = || link::read(&text, (!fields.contains("workload")).then_some(keys.as_bytes())).0;
        let scenario = read();
        assert!((0..2_000).any(|_| prepare_listing(&scenario, 2_000, listed)), "{text}");
        // Without a budget, any job that starts or resumes is pending.
        let prepared = evaluate(&scenario, &[], &Options::listing(listed), &Budget::new(0)).ok();
        assert!(prepared == Some(report_listing(&read(), Vec::new(), listed)), "{text}");
        assert!(evaluate(&read(), &[], &Options::listing(48), &Budget::new(0)).is_err());
    }
}
