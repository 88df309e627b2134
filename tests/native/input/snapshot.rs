//! A group that was read from a cluster, with the members that the mock cluster cannot list.

use copartition::input::snapshot::{Group, Member, Offsets, Topic};
use copartition::report::report;
use copartition::survey;

/// The answer after ten seconds in which both partitions got 1,000 records. Higher partitions belong to another topic.
fn answer(assignments: &[&[usize]], committed: [u64; 2]) -> &'static str {
    let reading = |time, end, committed: [u64; 2]| Offsets {
        time,
        end: vec![Some(end); 2],
        committed: committed.map(Some).into(),
    };
    let readings = vec![reading(0, 50_000, [49_990; 2]), reading(10, 51_000, committed)];
    let offsets = Topic { name: "orders".into(), earliest: vec![Some(0); 2], readings, ..Topic::default() };
    let members = assignments.iter().enumerate().map(|(number, partitions)| Member {
        id: format!("rdkafka-{number}"),
        partitions: partitions
            .iter()
            .map(|partition| (if *partition < 2 { "orders" } else { "other" }.into(), *partition))
            .collect(),
    });
    let group = Group { name: "billing".into(), members: Some(members.collect()), ..Group::default() };
    let topic = survey::Topic::new(offsets, &[(&b"a"[..], 0), (b"b", 1)].into_iter().collect());
    report(&survey::scenario(&[&topic], Some(&group), "panel=consumers"), Vec::new()).answer.id.id()
}

#[test]
fn members_and_two_readings_give_the_findings_of_a_pasted_description() {
    let answers = [
        answer(&[&[0], &[1]], [50_990, 50_990]),
        answer(&[&[0], &[1]], [50_990, 49_990]),
        answer(&[&[0], &[1], &[]], [50_990, 50_990]),
        answer(&[], [49_990, 49_990]),
        answer(&[&[0], &[1], &[2]], [50_990, 50_990]),
    ];
    assert_eq!(answers, ["healthy", "still-offset", "idle-members", "no-consumers", "healthy"]);
}
