//! Change events of Debezium, Maxwell and Canal.

use copartition::{
    data::{Options, sniff},
    input::{Input, classify},
};

use super::{gather, rows};

const DEBEZIUM: [&str; 4] = [
    r#"{"before":{"id":7,"city":"bogor"},"after":null,"source":{"db":"shop","pos":1},"op":"d"}"#,
    r#"{"before":null,"after":{"id":8,"city":"depok"},"source":{"db":"shop","pos":2},"op":"c"}"#,
    r#"{"before":{"id":8,"city":"depok"},"after":{"id":8,"city":null},"source":{"db":"shop","pos":3},"op":"u"}"#,
    r#"{"before":{"id":8,"city":"medan"},"after":null,"source":{"db":"shop","pos":4},"op":"d"}"#,
];

/// The values of a column, in events that are not refused and need no diagnostic.
fn values(events: &str, key: &str) -> String {
    let (bytes, mut options) = (events.as_bytes(), Options::default());
    assert!(matches!(classify(bytes), Input::Keys(_)), "{events}");
    options.set("key", key);
    let shape = sniff(bytes, &options).unwrap();
    assert!(!shape.columns.iter().any(|column| column.name.contains("schema") || column.name.contains("sqlType")));
    let table = gather(bytes, &shape, &shape.proposal(), 5);
    assert_eq!(table.notes, [], "{events}");
    rows(&table).join(" ")
}

fn wrapped(event: &str) -> String {
    format!(r#"{{"schema":{{"type":"struct","fields":[{{"field":"before"}},{{"field":"after"}}]}},"payload":{event}}}"#)
}

#[test]
fn a_delete_has_the_key_of_the_deleted_row() {
    let lines = DEBEZIUM.join("\n");
    let pretty = lines.replace(',', ",\n  ");
    for events in [&lines, &pretty, &format!("[{}]", DEBEZIUM.join(",")), &DEBEZIUM.join("\nnull\n")] {
        assert_eq!(values(events, "after.id"), "7=1 8=3");
        assert_eq!(values(events, "after.city"), "bogor=1 depok=1 ∅=1 medan=1");
    }
    let events = DEBEZIUM.map(wrapped).join("\n{\"schema\":null,\"payload\":null}\n");
    assert_eq!(values(&events, "payload.after.id"), "7=1 8=3");
}

#[test]
fn a_single_event_is_one_record() {
    assert_eq!(values(DEBEZIUM[1], "after.id"), "8=1");
    assert_eq!(values(&wrapped(DEBEZIUM[1]), "payload.after.id"), "8=1");
}

#[test]
fn maxwell_has_its_row_in_data() {
    let events = r#"{"database":"shop","table":"orders","type":"insert","ts":1760000000,"data":{"id":1,"city":"bogor"}}
{"database":"shop","table":"orders","type":"update","ts":1760000001,"data":{"id":1,"city":"depok"},"old":{"city":"bogor"}}
{"database":"shop","table":"orders","type":"delete","ts":1760000002,"data":{"id":2,"city":"medan"}}"#;
    assert_eq!(values(events, "data.id"), "1=2 2=1");
}

#[test]
fn each_row_of_a_canal_batch_is_a_record() {
    let event = |data: &str, old: &str| {
        format!(
            r#"{{"data":{data},"database":"shop","id":3,"isDdl":false,"old":{old},"pkNames":["id"],"sqlType":{{"id":4}},"table":"orders","ts":1760000000000,"type":"UPDATE"}}"#
        )
    };
    let batch = event(r#"[{"id":"1","city":"a]"}, {"id":"2","city":"b"}]"#, "null");
    let events = [batch.clone(), event("null", "null"), event(r#"[{"id":"1","city":"c"}]"#, r#"[{"city":"a]"}]"#)];
    assert_eq!(values(&events.join("\n"), "data.id"), "1=2 2=1");
    assert_eq!(values(&events.join("\n"), "table"), "orders=3");
    assert_eq!(values(&batch, "data.id"), "1=1 2=1");
}

#[test]
fn a_delete_from_postgresql_has_only_its_primary_key() {
    let events = [
        r#"{"before":null,"after":{"id":8,"shop":5},"source":{"connector":"postgresql"},"op":"c"}"#,
        r#"{"before":{"id":7,"shop":0},"after":null,"source":{"connector":"postgresql"},"op":"d"}"#,
    ]
    .join("\n");
    let count = |events: &str, key| values(events, key).split(' ').count();
    assert_eq!([count(&events, "after.id"), count(&events, "after.shop")], [2, 1]);
    assert_eq!(count(&events.replace("postgresql", "mysql"), "after.shop"), 2);
}
