//! Keys that the hash-tag what-if has renamed, stored in a real cluster.

use crate::{
    report::tagging::{names, own, shop},
    support::server::{Reply, Servers},
};

#[ignore = "needs redis-server: cargo xtask test redis"]
#[test]
fn renamed_keys_have_the_predicted_slots_groups_and_key_counts() {
    let servers = Servers::start();
    let ask = |master: u16, command: &str| servers.ask(master.into(), command);
    let number = |n: u32| Reply::Bytes(n.to_string().into_bytes());
    let keys = format!("{};user:17:profile;config", shop(12));
    for fields in ["", "redis.tags=on", "redis.tags=on&redis.part=2"] {
        let report = own(&keys, fields);
        // With equal weights, a key's id is its position in the list.
        let (redis, names) = (&report.redis, names(&report));
        let master_of = |id: u32| redis.rows[id as usize].keys[0].master.unwrap();
        for (row, name) in redis.rows.iter().zip(&names) {
            assert_eq!(ask(0, &format!("CLUSTER KEYSLOT {name}")), number(row.keys[0].slot.into()), "{name}");
            assert_eq!(ask(master_of(row.id), &format!("SET {name} 1")).words(), b"OK");
        }
        let tagging = redis.tagging.as_ref().unwrap();
        assert!(tagging.groups > 1 && tagging.rows.len() == tagging.groups as usize);
        for group in &tagging.rows {
            let members: Vec<_> = group.members.iter().map(|member| &*names[member.id as usize]).collect();
            match ask(master_of(group.members[0].id), &format!("MGET {}", members.join(" "))) {
                Reply::Error(error) => {
                    assert!(error.starts_with("CROSSSLOT") && !tagging.is_on && group.slot.is_none());
                }
                reply => assert_eq!(reply.list(), (0..group.keys).map(|_| number(1)).collect::<Vec<_>>()),
            }
        }
        for master in &redis.masters {
            assert_eq!(ask(master.master, "DBSIZE"), number(master.keys), "{fields}");
            ask(master.master, "FLUSHALL");
        }
    }
}
