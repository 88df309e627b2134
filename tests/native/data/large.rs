//! The tokenizers and limits of large files.

use std::collections::BTreeMap;

use copartition::{
    data::{Choice, Code, Gatherer, TABLE_LIMIT, look, read},
    input::{HEAD_BYTES, Input, classify},
    scenario,
};
use proptest::{collection::vec, prelude::*, sample::select};
use serde_json::value::RawValue;

use super::{everything, gather};

const NAMES: [&str; 6] = ["user_id", "user_id", "region", "", "é", r"user\u005fid"];
const VALUES: [&str; 24] = [
    r#""a""#,
    r#""b-1""#,
    r#""""#,
    r#""null""#,
    r#""é""#,
    r#""x, y}""#,
    r#""a\"b""#,
    "\"a\tb\"",
    "7",
    "-1.5e3",
    "007",
    "1 2",
    "-",
    "true",
    "nul",
    "null",
    "{}",
    r#"{"user_id":1}"#,
    "[1]",
    r#"["a"]"#,
    r#""open"#,
    "",
    r#"1"a""#,
    "1}",
];

fn object() -> impl Strategy<Value = String> {
    let value = prop_oneof![select(&VALUES[..4]), select(&VALUES[..])];
    let fields = vec((select(&NAMES[..]), select(&[":", ":", ": ", " :  "][..]), value), 0..4);
    let endings = ["}\n", "}\n", "}\n", "}\r\n", "}\r", " }\n", "},\n", "}\n\n", "\n", ",}\n"];
    (fields, select(&[",", ",", ", ", " , ", ""][..]), select(endings.to_vec())).prop_map(|(fields, comma, ending)| {
        let fields: Vec<_> = fields.iter().map(|(name, colon, value)| format!("\"{name}\"{colon}{value}")).collect();
        format!("{{{}{ending}", fields.join(comma))
    })
}

/// What `serde_json` makes of a line: the key, which may be null or missing, or else that it is rejected.
fn naive_key(line: &str) -> serde_json::Result<Option<String>> {
    let fields: BTreeMap<String, &RawValue> = serde_json::from_str(line.strip_suffix(',').unwrap_or(line))?;
    let value = fields.get("user_id").map(|value| value.get()).filter(|value| *value != "null");
    Ok(value.map(|value| serde_json::from_str(value).unwrap_or_else(|_| value.into())))
}

proptest! {
    #[test]
    fn objects_give_the_keys_of_another_parser(objects in vec(object(), 0..200)) {
        let head = "{\"user_id\":\"u1\",\"region\":\"eu\"}\n{\"user_id\":\"u2\",\"region\":\"us\"}\n";
        let input = head.to_owned() + &objects.concat();
        let keys: Vec<_> = input.split(['\n', '\r']).filter(|line| !line.is_empty()).map(naive_key).collect();
        let mut expected = BTreeMap::new();
        keys.iter().flatten().for_each(|key| *expected.entry(key.clone()).or_default() += 1_000);
        let table = gather(input.as_bytes(), &look(head.as_bytes()), &Choice { columns: vec![0], weight: None }, 4_096);
        let text = |cell: Option<&[u8]>| cell.map(|cell| String::from_utf8_lossy(cell).into_owned());
        let found: BTreeMap<_, u64> = table.iter().map(|(cells, weight)| (text(cells[0]), weight.thousandths())).collect();
        prop_assert_eq!(found, expected);
        prop_assert_eq!(table.rows_unread as usize, keys.iter().filter(|key| key.is_err()).count());
    }
}

#[test]
fn a_compared_column_is_read_as_if_alone() {
    let change = |before: &str, after: &str| {
        format!("{{\"before\":{before},\"after\":{after},\"source\":{{\"connector\":\"postgresql\"}},\"op\":\"d\"}}\n")
    };
    for input in [
        "{\"key\":\"x\",\"b\":\"y\"}\n".repeat(9) + "{\"key\":\"z\",\"b\":\"\\ud800\"}\n",
        change("null", r#"{"key":1,"b":"y"}"#).repeat(9) + &change(r#"{"key":2,"b":""}"#, "null"),
        "key=x b=y\n".repeat(9) + "key=z\nb=w\n",
    ] {
        let shape = look(input.split_inclusive('\n').take(9).collect::<String>().as_bytes());
        let place = |name| shape.columns.iter().position(|one| one.name.trim_start_matches("after.") == name).unwrap();
        let [a, b] = ["key", "b"].map(|name| Choice { columns: vec![place(name) as u32], weight: None });
        let mut gatherer = Gatherer::comparing(&shape, &a, None, &b.columns);
        gatherer.feed(input.as_bytes());
        let all = gatherer.finish_all();
        let alone = [&a, &b].map(|choice| everything(&gather(input.as_bytes(), &shape, choice, 64)));
        assert_eq!([&all.table, &all.compared[0]].map(everything), alone, "{input}");
        assert_eq!(all.table.len(), 2, "{input}");
    }
}

#[test]
fn a_full_table_rejects_new_keys_by_line_and_counts_known_ones() {
    const KEY_BYTES: usize = 60_000;
    let shape = look(b"key-1\nkey-2\n");
    let mut gatherer = Gatherer::new(&shape, &shape.proposal());
    let padding = "x".repeat(KEY_BYTES - 5);
    let line = |number: usize| format!("{number:05}{padding}\n");
    let fitting = TABLE_LIMIT / (KEY_BYTES + 12);
    for number in 0..fitting - 1 {
        gatherer.feed(line(number).as_bytes());
    }
    gatherer.feed([fitting - 1, fitting, 0, fitting + 1, 0].map(line).concat().as_bytes());
    let table = gatherer.finish();
    assert_eq!((table.len(), table.rows_read as usize, table.rows_unread), (fitting, fitting + 2, 2));
    assert_eq!(table.iter().next().unwrap().1, scenario::Weight::whole(3));
    let notes: Vec<_> = table.notes.iter().map(|note| (note.code, note.lines.clone())).collect();
    assert_eq!(notes, [(Code::TableFull, vec![fitting as u32 + 1, fitting as u32 + 3])]);
}

#[test]
fn a_moved_table_equals_a_decoded_one() {
    for input in ["", "a\nNULL\nb\na\n", "user_id,region\nu1,eu\n,us\nu1,eu\n", "key,count\na,2\nb,3\ntotal,5\n"] {
        let (table, _) = read(input.as_bytes());
        assert_eq!(scenario::Table::from_bytes(&table.to_bytes()), Some(table.into()), "{input}");
    }
}

#[test]
fn only_late_hash_tags_make_namespaced_keys_redis_keys() {
    let list = |line: fn(usize) -> String| (0..HEAD_BYTES / 8).map(line).collect::<String>();
    let untagged = list(|number| format!("user:{number}:cart\n"));
    let is_redis = |text: &str| match classify(text.as_bytes()) {
        Input::Keys(rows) => rows.is_redis,
        other => panic!("{other:?}"),
    };
    assert!(!is_redis(&untagged));
    assert!(classify(&untagged.as_bytes()[..HEAD_BYTES]).needs_rest());
    assert!(matches!(classify(list(|number| format!("orders:{number}:120\n")).as_bytes()), Input::ClusterOutput(_)));
    assert!(is_redis(&(untagged + &list(|number| format!("user:{{{number}}}:cart\n")))));
}
