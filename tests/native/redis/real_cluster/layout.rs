//! Layouts as redis-cli prints and changes them.

use copartition::redis::topology;

use crate::support::server::Servers;

pub fn layouts_are_read_and_changed(servers: &Servers) {
    let address = servers.address(0);
    let read = || {
        let check = servers.cli(&["--cluster", "check", &address], "");
        let mut texts = vec![check];
        for command in ["NODES", "SLOTS", "SHARDS"] {
            for form in ["--no-raw", "--raw"] {
                texts.push(servers.cli(&[form, "CLUSTER", command], ""));
            }
        }
        texts
    };
    for text in read() {
        assert_eq!(topology::read(text.as_bytes()), (servers.cluster.clone(), Vec::new()), "{text}");
    }
    let target = String::from_utf8(servers.ask(2, "CLUSTER MYID").words()).unwrap();
    let arguments = ["--cluster-from", "all", "--cluster-to", &target, "--cluster-slots", "100", "--cluster-yes"];
    servers.cli(&[&["--cluster", "reshard", &address], &arguments[..]].concat(), "");
    servers.settle();
    // The larger source gives the larger half, each from its lowest slots.
    let mut changed = servers.cluster.clone();
    #[expect(clippy::single_range_in_vec_init, reason = "a master has a list of slot ranges")]
    let ranges = [vec![49..=5460], vec![5512..=10_922], vec![0..=48, 5461..=5511, 10_923..=16_383]];
    for (master, ranges) in changed.masters.iter_mut().zip(ranges) {
        master.ranges = ranges;
    }
    // The third master now has the lowest slot.
    changed.masters.rotate_right(1);
    for text in read() {
        let (mut cluster, issues) = topology::read(text.as_bytes());
        for master in &mut cluster.masters {
            master.ranges.sort_by_key(|range| *range.start());
        }
        assert_eq!((cluster, issues), (changed.clone(), Vec::new()), "{text}");
    }
}
