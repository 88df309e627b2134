//! The shards of Kinesis streams, as they are pasted, and where records went.

use copartition::{
    partitioner::Placement,
    scenario::{Issue, Topic, link},
};
use serde_json::{Value, json};

use crate::vectors::{Case, entries, hex, same, text};

/// Topic A with this text in its field for shards, behind a link, and what was wrong with it.
fn paste(link: &str, text: &str) -> (Topic, Vec<Issue>) {
    let encoded = text.bytes().map(|byte| format!("%{byte:02X}")).collect::<Vec<_>>().concat();
    let (scenario, issues) = link::read(&format!("{link}&a.shards={encoded}"), None);
    let again = link::read(&link::write(&scenario).0, None);
    assert_eq!(again.0, scenario);
    (scenario.a, issues)
}

const KINESIS: &str = "v1:a=5&a.client=kinesis";

/// The records that a stream had when some of its shards were merged.
pub fn check(case: &Value) -> Result<Case, String> {
    let (topic, issues) = paste(KINESIS, &case["list_shards"].to_string());
    same("issues", issues, Vec::new())?;
    let shards = case["list_shards"]["Shards"].as_array().ok_or("no shards")?;
    let is_open = |shard: &&Value| shard["SequenceNumberRange"]["EndingSequenceNumber"].is_null();
    let begin =
        |shard: &&Value| shard["HashKeyRange"]["StartingHashKey"].as_str().and_then(|key| key.parse::<u128>().ok());
    let mut open: Vec<&Value> = shards.iter().filter(is_open).collect();
    open.sort_by_key(begin);
    same("number of shards", topic.partitions.get() as usize, open.len())?;
    for (key, shard) in entries(&case["records"], "records")? {
        let place = open.iter().position(|one| one["ShardId"] == *shard).ok_or("a record in no open shard")?;
        let key = hex(&json!(key), "records")?;
        same(text(shard, "records")?, topic.place(Some(&key)), Placement::At(place as u32))?;
    }
    Ok(Case::Holds)
}

fn shard(number: u32, first: u128, last: u128, is_closed: bool) -> Value {
    let end = is_closed.then_some("9");
    json!({
        "ShardId": format!("shardId-{number:012}"),
        "HashKeyRange": { "StartingHashKey": first.to_string(), "EndingHashKey": last.to_string() },
        "SequenceNumberRange": { "StartingSequenceNumber": "1", "EndingSequenceNumber": end },
    })
}

const HALF: u128 = 1 << 127;
/// Keys and their MD5, from Python's `hashlib`.
const DIGESTS: [(&str, u128); 5] = [
    ("BBCA", 0xc6a7_8bbd_8a60_c2b4_ced6_3736_357d_770d),
    ("BBRI", 0xb1df_b984_8a81_f8e2_3117_0d9e_c16d_6b92),
    ("TLKM", 0xed13_40a8_0489_2805_2d41_0c5b_45ef_1c22),
    ("GOTO", 0x4b8b_b3c9_4a96_76b5_f34a_ce4d_7102_e5b9),
    ("é", 0x66dd_cd97_cfde_abb2_f6fb_8a99_9b4b_c76f),
];

/// No emulator was asked about these: moto 5.2.5 sends records to the shard that was split.
#[test]
fn a_key_is_in_the_open_shard_that_has_its_hash() {
    for hash in [0, 1, HALF - 1, HALF, u128::MAX - 1] {
        // The stream was one shard, and was split behind this hash.
        let shards = [shard(2, hash + 1, u128::MAX, false), shard(0, 0, u128::MAX, true), shard(1, 0, hash, false)];
        let (topic, issues) = paste(KINESIS, &json!({ "StreamDescription": { "Shards": shards } }).to_string());
        assert_eq!((issues, topic.partitions.get()), (Vec::new(), 2));
        for (key, digest) in DIGESTS {
            assert_eq!(topic.place(Some(key.as_bytes())), Placement::At(u32::from(digest > hash)), "{key} {hash}");
        }
    }
}

#[test]
fn what_are_no_shards_of_a_stream_changes_nothing() {
    let with = |shards: &[&Value]| json!({ "Shards": shards }).to_string();
    let [low, high] = [shard(1, 0, 9, false), shard(2, 10, u128::MAX, false)];
    for (text, code, given) in [
        ("ShardId shardId-000000000000", "not-shards", "ShardId shardId-000000000000"),
        ("{}", "not-shards", "{}"),
        ("1:3,2", "not-shards", "1:3,2"),
        ("1:3,2:+", "not-shards", "1:3,2:+"),
        ("1:7,2:3,3:f", "shards-apart", "shardId-000000000002"),
        ("1:3,2:7", "shards-apart", "shardId-000000000002"),
        (&with(&[&low]), "shards-apart", "shardId-000000000001"),
        (&with(&[&high]), "shards-apart", "shardId-000000000002"),
        (&with(&[&low, &low, &high]), "shards-apart", "shardId-000000000001"),
        (&with(&[&low, &shard(3, 11, u128::MAX, false)]), "shards-apart", "shardId-000000000003"),
        (&with(&[&shard(0, 0, u128::MAX, true)]), "not-shards", ""),
    ] {
        let (topic, issues) = paste(&format!("{KINESIS}&a.shards=7:1,8:f"), text);
        let found: Vec<_> = issues.iter().map(|issue| (&*issue.field, issue.code)).collect();
        assert_eq!(found, [("a.shards", code)], "{text}");
        assert!(issues[0].given.starts_with(given), "{text}: {}", issues[0].given);
        assert_eq!(topic, paste(KINESIS, "7:1,8:f").0, "{text}");
    }
}

#[test]
fn shards_of_equal_ranges_are_only_a_count_and_a_count_has_equal_ranges() {
    let plain = |count: u32| link::read(&format!("v1:a={count}&a.client=kinesis"), None).0;
    let third = u128::MAX / 3;
    let equal =
        [shard(4, 0, third - 1, false), shard(5, third, 2 * third - 1, false), shard(6, 2 * third, u128::MAX, false)];
    assert_eq!(paste(KINESIS, &json!({ "Shards": equal }).to_string()).0, plain(3).a);
    assert_eq!(link::read("v1:a.client=kinesis&a.shards=1:1,2:f&a=4", None).0, plain(4));
    assert_eq!(link::read("v1:a=2&a.client=kinesis&a.shards=1:1,2:f&a.shards=", None).0, plain(2));
    // They wait for their client, and count for no other.
    assert_eq!(link::read("v1:a.shards=1:1,2:f", None).0.a.place(Some(b"BBCA")), Placement::At(0));
}
