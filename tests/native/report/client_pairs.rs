//! The grid of clients, and the charts for topics without comparable keys.

use copartition::chart::{Chart, Look, svg};
use copartition::report::{Report, report};
use copartition::say::{Voice, Words};
use copartition::scenario::{Lang, link};

fn join(fields: &str) -> Report {
    let keys: Vec<_> = (0..30).map(|number| format!("user-{number}")).collect();
    let link = format!(
        "v1:origin=own&topics=2&a=12&b=12&join=keyed&rows={}&assumed=a.client,b.client,members&{fields}",
        keys.join(";")
    );
    report(&link::read(&link, None).0, Vec::new())
}

fn mapping(report: &Report) -> String {
    let labels = Voice::new(report, &Words::of(Lang::En)).labels();
    svg(Chart::Mapping, report, &Look::new(Chart::Mapping, 900.0, labels))
}

#[test]
fn each_cell_is_the_result_of_selecting_it() {
    for fields in ["", "b.client=kafkajs"] {
        let pairs = join(fields).client_pairs.unwrap();
        assert_eq!((pairs.keys, pairs.cells.concat().len()), (30, 16));
        for (a, row) in pairs.clients[0].iter().zip(&pairs.cells) {
            for (b, cell) in pairs.clients[1].iter().zip(row) {
                let Report { alignment, client_pairs, .. } = join(&format!("a.client={a}&b.client={b}"));
                assert_eq!(
                    (cell.matching, client_pairs),
                    ((alignment.keys > 0).then_some(alignment.keys_together), None)
                );
            }
        }
    }
}

#[test]
fn a_key_fans_out_with_numbered_records_only_in_round_robin() {
    let in_turn = mapping(&join("a.client=java&b.client=kafka-go&pin=user-7"));
    assert_eq!([in_turn.matches("user-7").count(), in_turn.matches("record 12").count()], [13, 1]);
    let random = mapping(&join("a.client=librdkafka-random&b.client=java"));
    assert!(random.contains("sent 12 times") && !random.contains("record 1"));
}

#[test]
fn each_rail_has_its_own_key() {
    let chart = mapping(&join("a.client=java&b.client=java&columns=symbol+user&rows=BBCA+u17&b.key=user"));
    assert_eq!(["BBCA", "u17"].map(|key| chart.matches(key).count()), [1, 1]);
}

#[test]
fn the_legend_has_only_the_lines_that_are_drawn() {
    for (fields, has_mismatch) in [("", false), ("rows=", false), ("rows=&b=18", true), ("rows=&b.client=sarama", true)]
    {
        let report = join(&format!("a.client=java&b.client=java&{fields}"));
        let voice = Voice::new(&report, &Words::of(Lang::En));
        assert_eq!(voice.all().charts.len(), 1, "{fields}");
        let legend = crate::support::legend(&report, &voice);
        assert_eq!(legend.iter().any(|entry| entry.text == "different partition"), has_mismatch, "{fields}");
    }
}
