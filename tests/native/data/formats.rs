//! Tool output is read exactly; generic input is read exactly or with a warning that leads to the exact keys.

use std::{collections::BTreeMap, fs, path::Path};

use copartition::{
    data::{Code, Gatherer, HEAD, Options, SNIFF_LIMIT, Table, Warning, WarningKind, sniff, warnings},
    rng::SplitMix64,
    say::{Words, warning_line},
    scenario::Lang,
};
use serde_json::{Value, json};

type Key = Option<Vec<u8>>;
type Counts = BTreeMap<Key, u64>;

struct Import {
    table: Table,
    seen: Option<Table>,
    warnings: Vec<Warning>,
}

impl Import {
    fn of(input: &[u8], options: &Options) -> Self {
        let shape = sniff(&input[..input.len().min(SNIFF_LIMIT)], options).unwrap();
        let mut gatherer = Gatherer::seeing(&shape, &shape.proposal(), shape.sight().as_ref());
        input.chunks(input.len() / 23 + 1).for_each(|chunk| gatherer.feed(chunk));
        let (table, seen) = gatherer.finish_seeing();
        Self { warnings: warnings(&shape, &table), table, seen }
    }

    fn keys(&self) -> Counts {
        self.table
            .iter()
            .map(|(cells, weight)| (cells.first().copied().flatten().map(Vec::from), weight.thousandths() / 1000))
            .collect()
    }

    /// `key=weight` for each key, then `!kind` for each warning.
    fn summary(&self) -> String {
        let keys = self.keys().into_iter().map(|(key, weight)| format!("{}={weight}", text(key.as_deref())));
        keys.chain(self.warnings.iter().map(|warning| format!("!{}", warning.kind.id()))).collect::<Vec<_>>().join(" ")
    }
}

fn text(key: Option<&[u8]>) -> String {
    key.map_or("∅".into(), |key| String::from_utf8_lossy(key).into())
}

fn import(input: impl AsRef<[u8]>) -> Import {
    Import::of(input.as_ref(), &Options::default())
}

fn count(keys: impl IntoIterator<Item = Key>) -> Counts {
    let mut counts = Counts::new();
    for key in keys {
        *counts.entry(key).or_default() += 1;
    }
    counts
}

fn base64(bytes: &[u8]) -> String {
    const DIGITS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    bytes
        .chunks(3)
        .flat_map(|chunk| {
            let bits = (0..3).fold(0, |bits, at| bits << 8 | usize::from(*chunk.get(at).unwrap_or(&0)));
            (0..4).map(move |at| if at > chunk.len() { '=' } else { DIGITS[bits >> (18 - 6 * at) & 63].into() })
        })
        .collect()
}

/// `#` is replaced by a random number, and `∅` is null. Each record takes one of its shape's patterns.
const SHAPES: &[&[&str]] = &[
    &["default"],
    &["∅"],
    &["∅", "u#"],
    &["#"],
    &["12345678901234567#"],
    &["key-#"],
    &["price:#"],
    &[":#"],
    &["{\"id\":#}"],
    &["{\"a\": {\"id\":#},\"count\":2}"],
    &["[\"a\",#]"],
    &["\"user-#\""],
    &["Store #", "Depot #"],
    &["acme|#"],
    &["a, b;#"],
    &[" padded # "],
    &["Timing belt", "Warning: low #", "% Off"],
    &["key=#, id=2"],
    &["u#@example.com", "anonymous"],
    &["kafé-#"],
];

fn generate(shape: &[&str], len: usize, rng: &mut SplitMix64) -> Vec<Option<String>> {
    (0..len)
        .map(|_| {
            let pattern = shape[rng.next() as usize % shape.len()];
            (pattern != "∅").then(|| pattern.replace('#', &(10 + rng.next() % 30).to_string()))
        })
        .collect()
}

const VALUE: &str = r#"{"orderId":"o-<o>","key":"v<o>","quantity":7}"#;

/// What a tool prints before, for, between and after its records.
const TOOLS: &[(&str, [&str; 4])] = &[
    ("kcat -f", ["", "<k>\t<p>\t<o>\t<t>\n", "", "% Reached end of topic t [0] at offset 9: exiting\n"]),
    (
        "kcat -f %K",
        ["% Auto-selecting Consumer mode (use -P or -C to override)\n", "<len>\t<k>\t<p>\t<o>\t<t>\n", "", ""],
    ),
    (
        "kcat -J",
        [
            "",
            r#"{"topic":"t","partition":<p>,"offset":<o>,"tstype":"create","ts":<t>,"broker":1,"key":<json>,"payload":<vs>}"#,
            "\n",
            "\n",
        ],
    ),
    ("console recipe", ["", "Partition:<p>\t<null>\n", "", "Processed a total of 9 messages\n"]),
    ("console key and value", ["", "<null>\t<v>\n", "", ""]),
    (
        "console, all fields",
        ["", "CreateTime:<t>\tPartition:<p>\tOffset:<o>\tDelivery:NOT_PRESENT\ttrace:a<o>\t<null>\t<v>\r\n", "", ""],
    ),
    (
        "rpk",
        [
            "",
            "{\n  \"topic\": \"t\",\n  <member>\"value\": <vs>,\n  \"timestamp\": <t>,\n  \"partition\": <p>,\n  \"offset\": <o>\n}\n",
            "",
            "",
        ],
    ),
    (
        "Redpanda Console",
        [
            "[\n",
            r#"{"partitionID":<p>,"offset":<o>,"key":{"payload":<string>,"isPayloadNull":<is-null>,"encoding":"text","size":3},"value":{"payload":<v>}}"#,
            ",\n",
            "\n]",
        ],
    ),
    (
        "AKHQ",
        [
            r#"{"results":["#,
            r#"{"partition":<p>,"offset":<o>,"headers":{"idempotency-key":"r<o>"},<member>"value":<vs>,"exceptions":[]}"#,
            ",",
            r#"],"size":9}"#,
        ],
    ),
    (
        "Kafbat",
        [
            "",
            "{\n\t\"Value\": <vs>,\n\t\"Offset\": <o>,\n\t\"Key\": <json>,\n\t\"Partition\": <p>,\n\t\"Headers\": {}\n}",
            "\n",
            "",
        ],
    ),
    (
        "Confluent JSON",
        [
            "[",
            r#"{"timestamp":<t>,"partition":<p>,"offset":<o>,"key":<json>,"value":<v>,"headers":[],"exceededFields":null}"#,
            ",",
            "]",
        ],
    ),
    (
        "Confluent CSV",
        [
            "timestamp,timestampType,partition,offset,key,value,headers,exceededFields\n",
            "<t>,CREATE_TIME,<p>,<o>,<csv>,\"{\"\"n\"\":<o>}\",[],\n",
            "",
            "",
        ],
    ),
    (
        "REST Proxy, binary",
        ["[", r#"{"topic":"t","key":<base64>,"value":"eA==","partition":<p>,"offset":<o>}"#, ",", "]"],
    ),
    ("REST Proxy, JSON", ["[", r#"{"topic":"t","key":<json>,"value":<v>,"partition":<p>,"offset":<o>}"#, ",", "]"]),
    (
        "Lambda",
        [
            r#"{"eventSource":"aws:kafka","records":{"#,
            r#""t-<o>":[{"topic":"t","partition":<p>,"offset":<o>,"key":<base64>,"value":"eA==","headers":[{"h":[1]}]}]"#,
            ",",
            "}}",
        ],
    ),
    (
        "ConsumerRecord",
        [
            "Starting\n",
            "[2026-03-03 10:00:00,1] INFO ConsumerRecord(topic = t, partition = <p>, leaderEpoch = 0, offset = <o>, CreateTime = <t>, serialized key size = <len>, serialized value size = 9, headers = RecordHeaders(headers = [RecordHeader(key = h, value = [1])], isReadOnly = false), key = <null>, value = <v>)\n",
            "",
            "",
        ],
    ),
];

fn partition(key: Option<&[u8]>) -> String {
    (key.unwrap_or_default().iter().fold(0, |sum, byte| sum ^ byte) % 6).to_string()
}

fn print([before, record, between, after]: [&str; 4], keys: &[Option<String>]) -> String {
    let template = record.replace("<v>", VALUE).replace("<vs>", &json!(VALUE).to_string());
    let record = |(offset, key): (usize, &Option<String>)| {
        let key = key.as_deref();
        let field = |(at, part): (usize, &str)| match part {
            _ if at % 2 == 0 => part.into(),
            "k" => key.unwrap_or("").into(),
            "null" => key.unwrap_or("null").into(),
            "len" => key.map_or(-1, |key| key.len() as i64).to_string(),
            "json" => json!(key).to_string(),
            "string" => json!(key.unwrap_or("")).to_string(),
            "is-null" => key.is_none().to_string(),
            "member" => key.map_or_default(|key| format!("\"key\":{},", json!(key))),
            "csv" => key.map_or_default(|key| format!("\"{}\"", key.replace('"', "\"\""))),
            "base64" => json!(key.map(|key| base64(key.as_bytes()))).to_string(),
            "p" => partition(key.map(str::as_bytes)),
            "o" => offset.to_string(),
            _ => (1_772_547_185_250 + offset).to_string(),
        };
        template.split(['<', '>']).enumerate().map(field).collect::<String>()
    };
    [before, &keys.iter().enumerate().map(record).collect::<Vec<_>>().join(between), after].concat()
}

fn samples() -> Vec<(Vec<Option<String>>, Counts)> {
    let mut rng = SplitMix64::new(36);
    let mut all: Vec<_> =
        SHAPES.iter().flat_map(|shape| [1, 2, 5, 40].map(|len| generate(shape, len, &mut rng))).collect();
    // One key, or none, for longer than the sample.
    all.extend(
        ["hot", "∅"].map(|first| [generate(&[first], 1_010, &mut rng), generate(&["t-#"], 9, &mut rng)].concat()),
    );
    all.into_iter().map(|keys| (keys.clone(), count(keys.into_iter().map(|key| key.map(String::into_bytes))))).collect()
}

#[test]
fn every_tool_format_gives_the_exact_keys_and_partitions() {
    let mut wrong = Vec::new();
    for (keys, expected) in samples() {
        for (name, layout) in TOOLS {
            let read = import(print(*layout, &keys));
            let has_partitions = read.seen.as_ref().is_some_and(|seen| {
                seen.len() == expected.len()
                    && seen.iter().all(|(cells, _)| {
                        expected.contains_key(&cells[0].map(Vec::from)) && text(cells[1]) == partition(cells[0])
                    })
            });
            if read.keys() != expected || !read.warnings.is_empty() || has_partitions != layout[1].contains("<p>") {
                wrong.push(format!("{name}, {} like {:?}: {:.90}", keys.len(), keys[0], read.summary()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn generic_input_is_exact_or_has_a_warning() {
    let mut wrong = Vec::new();
    for (keys, expected) in samples() {
        for layout in [
            "<k>\n",
            "<k>\t<p>\n",
            "<k>\t<p>\t<o>\n",
            "<null>\tpaid <o>\n",
            "<p>\t<k>\n",
            "<k> <p> <o>\n",
            "<null>:<v>\n",
            "t\t<k>\t<p>\t<o>\t<t>\n",
        ] {
            let input = print(["", layout, "", ""], &keys);
            let read = import(&input);
            // One line does not show a layout, and spaces cannot delimit keys that are empty or padded.
            // Nothing tells keys with a field `count` from a summary.
            let is_summary = layout == "<k>\n" && input.contains("\"count\"");
            let is_knowable = layout == "<k>\n" && !input.starts_with('[')
                || keys.len() > 1
                    && !(layout.contains("> <")
                        && keys.iter().any(|key| key.as_ref().is_none_or(|key| key.starts_with(' '))));
            if is_knowable
                && !is_summary
                && read.keys() != expected
                && read.warnings.is_empty()
                && !read.table.is_empty()
            {
                wrong.push(format!("{layout:?}, {} like {:?}: {:.90}", keys.len(), keys[0], read.summary()));
            }
        }
        let mut raw = Options::default();
        raw.set("form", "raw");
        let read = Import::of(print(["", "<k>\n", "", ""], &keys).as_bytes(), &raw);
        assert_eq!((read.keys(), read.warnings), (expected, vec![]));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_case_gives_its_keys_or_its_warning() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/data");
    let cases: BTreeMap<String, Value> = serde_json::from_slice(&fs::read(folder.join("cases.json")).unwrap()).unwrap();
    for (name, expected) in cases {
        let read = import(fs::read(folder.join("cases").join(&name)).unwrap());
        let keys: BTreeMap<_, _> =
            read.keys().into_iter().map(|(key, weight)| (text(key.as_deref()), weight)).collect();
        assert_eq!(read.warnings.first().map_or(json!(keys), |warning| json!(warning.kind.id())), expected, "{name}");
    }
}

#[test]
fn a_warning_offers_the_other_reading_and_can_be_confirmed() {
    for (input, first, other) in [
        ("acme|1001\nhooli|3003\n", "acme=1001 hooli=3003 !whole-line", "acme|1001=1 hooli|3003=1"),
        ("a, b, c", "a=1 b=1 c=1 !whole-line", "a, b, c=1"),
        ("\"a\"\n\"b\"\n", "a=1 b=1 !whole-line", "\"a\"=1 \"b\"=1"),
        ("a\n\n\nb\n% Reached end of topic t [0] at offset 4\n", "a=1 b=1 !empty-lines", "∅=2 a=1 b=1"),
        ("customer\nani\nbudi\n", "ani=1 budi=1 !header-skipped", "ani=1 budi=1 customer=1"),
        ("guest\n17\n18\n", "17=1 18=1 guest=1 !header-kept", "17=1 18=1"),
        ("tenant,seats\na,5\nb,7\n", "a=1 b=1 !weight-unused", "a=5 b=7"),
        ("sku,quantity\na,5\na,7\n", "a=2 !weight-unused", "a=12"),
        ("zone,lane\neu,1.5\neu,2.5\n", "eu=2 !key-column", "1.5=1 2.5=1"),
        ("a\t24\nb\t7\n", "a=24 b=7 !maybe-partition", "a=1 b=1"),
        ("a\t0\nb\t70\n", "a=1 b=1 !maybe-count", "a=0 b=70"),
        ("Y3VzdC0w\nYQ==\n", "Y3VzdC0w=1 YQ===1 !base64-kept", "a=1 cust-0=1"),
    ] {
        let read = import(input);
        let with = |settings: &[(&str, String)]| {
            let mut options = Options::default();
            for (name, value) in settings {
                options.set(name, value);
            }
            Import::of(input.as_bytes(), &options).summary()
        };
        assert_eq!(read.summary(), first);
        assert_eq!(with(&read.warnings[0].alternative), other);
        assert_eq!(with(read.warnings[0].confirm.as_slice()), first.split(" !").next().unwrap());
    }
    let line = warning_line(&import("a|1001\n").warnings[0], &Words::of(Lang::En));
    assert_eq!(
        line,
        "“a|1001” was parsed, but the whole line may be the key. Use whole lines as keys: --form raw. Keep as is: --form bar."
    );
    for words in Lang::ALL.iter().map(|lang| Words::of(*lang)) {
        assert!(WarningKind::ALL.iter().all(|kind| words.has(&format!("warning.{}", kind.id()))));
    }
}

#[test]
fn an_event_stream_gives_the_keys_of_its_messages() {
    let stream = r#"data:{"type":"PHASE","message":null,"phase":{"name":"Polling"}}

data:{"type":"MESSAGE","message":{"partition":1,"offset":0,"key":"a}","content":"v"},"phase":null}

data:{"type":"MESSAGE","message":{"partition":0,"offset":0,"key":null,"content":"v"},"phase":null}
"#;
    assert_eq!(import(stream).summary(), "∅=1 a}=1");
    assert_eq!(import(&stream[..stream.len() - 30]).summary(), "a}=1 !rejected");
}

#[test]
fn names_and_structure_decide_generic_input() {
    for (input, expected) in [
        ("Customer,Q1\nid,count\na,900\nb,1\n", "a=900 b=1"),
        ("\x1b[1;31ma\n\x1b[1;31mb\n", "\x1b[1;31ma=1 \x1b[1;31mb=1 !invisible"),
        ("a\n\u{feff}b\n", "a=1 \u{feff}b=1 !invisible"),
        ("partition,msgs_per_sec\n0,5\n1,7\n", "0=5 1=7 !partition-as-key"),
        ("tenant,msgs_per_day\na,5\nb,7\n", "a=5 b=7"),
        ("tenant,price_per_day,peak_rps\na,1,5\nb,2,7\n", "a=5 b=7"),
        ("email,plan\na@example.com,pro\nb@example.com,free\n", "a@example.com=1 b@example.com=1"),
        ("ID\nSG\nMY\n", "MY=1 SG=1 !header-skipped"),
        ("x\n3 rows in stock\n", "3 rows in stock=1 x=1"),
        ("Offset:1:a\nOffset:2:b\n", "Offset:1:a=1 Offset:2:b=1"),
        ("a,1\nb\nc\n", "a,1=1 b=1 c=1 !trailing-number"),
        ("1007\tpaid\n1001\tnew\n", "1001=1 1007=1 !key-column"),
        (r#"[{"message":{"key":"a","headers":{"x-key":"1"},"value":{"count":4}}}]"#, "a=1"),
        (
            r"[ConsumerRecord(topic='t', partition=0, key=b'\x00u\n', value=b'x'), ConsumerRecord(topic='t', partition=1, key=None, value=1)]",
            "∅=1 \0u\n=1",
        ),
        ("Key West\nMiami\n", "Key West=1 Miami=1"),
        ("offset:1,50\noffset:2,70\n", "offset:1=50 offset:2=70"),
        ("customer,count\na,2.400\nb,312\n", "a=2400 b=312"),
        ("customer,count\na,2.401\nb,312\n", "a=2 b=312 !decimal-point"),
        (r#"{"10.0.0.1":3,"10.0.0.2":4}"#, "10.0.0.1=3 10.0.0.2=4"),
        (r#"{"took":1,"counts":{"key-1":3,"key-2":4,"key-3":5}}"#, "key-1=3 key-2=4 key-3=5"),
        (r#"{"east":[{"id":"a"}],"west":[{"id":"b"},{"id":"c"}]}"#, "b=1 c=1 !other-arrays"),
        (r#"[{"partition":0,"offset":1,"key":{ "id": "a b" }}]"#, r#"{"id":"a b"}=1 !deserialized"#),
        ("Partition:1     a\nPartition:10    b\n", "a=1 b=1"),
        ("Partition:1 | a|b | x\nPartition:0 | c | y\n", "a|b=1 c=1"),
    ] {
        assert_eq!(import(input).summary(), expected, "{input}");
    }
}

#[test]
fn an_index_or_an_id_is_not_a_partition() {
    for input in [",region,count\n0,a,5\n1,b,7\n", "eu|4\neu|7\neu|1\neu|9\neu|2\n"] {
        assert!(import(input).seen.is_none(), "{input}");
    }
}

#[test]
fn json_is_read_the_same_at_any_size() {
    for size in [2_000, HEAD + 2_000, SNIFF_LIMIT + 2_000] {
        let keys: Vec<String> = (0..size / 1_000).map(|at| format!("k{at:0>999}")).collect();
        let expected = count(keys.iter().map(|key| Some(key.clone().into_bytes())));
        let map: BTreeMap<_, _> = keys.iter().map(|key| (key, 1)).collect();
        let rows: Vec<_> = keys.iter().map(|key| json!({ "key": key })).collect();
        for input in [
            json!(map).to_string(),
            format!("{:#}", json!({ "counts": map })),
            json!({ "results": rows, "total": 9 }).to_string(),
        ] {
            assert!(import(&input).keys() == expected, "{size}: {input:.20}");
        }
    }
    let large = |size| format!("{{\"value\":\"{}\",\"key\":\"a\",\"partition\":1,\"offset\":2}}\n", "x".repeat(size));
    assert_eq!(import(large(HEAD).repeat(2)).summary(), "a=2");
    assert_eq!(import(large(SNIFF_LIMIT)).table.notes[0].code, Code::RowTooLong);
}

#[test]
fn binary_keys_need_a_length_prefix() {
    let record = |key: &[u8]| [key, b"\t1\t2\t1772547185250\n"].concat();
    let prefixed = |key: &[u8]| [format!("{}\t", key.len()).into_bytes(), record(key)].concat();
    let mut keys: Vec<Vec<u8>> = (0..300_u64).map(|id| id.to_be_bytes().into()).collect();
    keys.extend([&b"\0\0\0\0\x07\x0aa\r\nbc"[..], b"", b"null"].map(Vec::from));
    let read = import(keys.iter().flat_map(|key| prefixed(key)).collect::<Vec<_>>());
    assert_eq!((read.keys(), read.warnings), (count(keys.iter().cloned().map(Some)), vec![]));
    assert_eq!(import(record(&keys[1])).table.notes[0].code, Code::Binary);
    assert_eq!(import([b"8\t", &record(b"??")[..]].concat()).table.notes[0].code, Code::KeyLength);
    // The text format would replace these bytes as an unpaired surrogate.
    let read = import(prefixed(b"\0\xed\xa0\x80"));
    assert_eq!((read.table.is_hex(), read.summary().as_str()), (true, "00eda080=1"));
}
