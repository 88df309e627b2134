//! Against a real Redis Cluster of three masters.

use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

use super::assert_has;
use crate::{finish, out, run};

struct Node {
    port: String,
    process: Child,
    _folder: tempfile::TempDir,
}

impl Node {
    fn start() -> Self {
        let listeners = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
        let [port, bus] = listeners.map(|listener| listener.local_addr().unwrap().port().to_string());
        let folder = tempfile::tempdir().unwrap();
        let args =
            format!("--bind 127.0.0.1 --port {port} --cluster-port {bus} --cluster-enabled yes --requirepass hunter2");
        let process =
            Command::new("redis-server").args(args.split(' ')).current_dir(&folder).stdout(Stdio::null()).spawn();
        let node = Self { port, process: process.unwrap(), _folder: folder };
        node.wait_for("PING", "PONG");
        node
    }

    fn cli(&self, args: &str, input: &str) -> String {
        let mut cli = Command::new("redis-cli");
        cli.args(["-p", &self.port]).args(args.split(' ')).env("REDISCLI_AUTH", "hunter2");
        finish(cli.stdout(Stdio::piped()).stderr(Stdio::piped()), Some(input.as_bytes())).out
    }

    fn wait_for(&self, command: &str, reply: &str) {
        let mut attempts = (0..300).inspect(|_| sleep(Duration::from_millis(100)));
        assert!(attempts.any(|_| self.cli(command, "").contains(reply)));
    }

    fn write(&self, prefix: &str) {
        self.cli("-c", &(0..1500).map(|number| format!("SET {prefix}:{number} hunter2\n")).collect::<String>());
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.process.kill().and_then(|()| self.process.wait()).ok();
    }
}

#[test]
#[ignore = "needs redis-server: cargo xtask test redis"]
fn a_real_cluster_shows_each_planted_fault() {
    let nodes = [(); 3].map(|()| Node::start());
    let addresses = nodes.each_ref().map(|node| format!("127.0.0.1:{}", node.port));
    nodes[0].cli(&format!("--cluster create {} --cluster-yes", addresses.join(" ")), "");
    for node in &nodes {
        node.wait_for("CLUSTER INFO", "cluster_state:ok");
    }
    let [first, second, third] = nodes;
    let command = format!("inspect redis://:hunter2@{}", addresses[0]);
    let inspect = |args: &str| {
        let text = out(&format!("{command} {args}"), None);
        println!("{}", if args == "--json" { "" } else { &text });
        text
    };
    let problems = || {
        let text = inspect("--json");
        assert_has(&text, &[]);
        let report: serde_json::Value = serde_json::from_str(&text).unwrap();
        let findings = report["observed"]["findings"].as_array().unwrap().iter();
        findings.filter(|finding| finding["tone"] == "off").map(|finding| finding["id"].to_string()).collect::<String>()
    };

    first.write("user");
    assert_eq!(problems(), "");
    assert_has(&inspect("--max-skew 1.2"), &["Keys scanned: 1,500."]);
    first.write("{cart}");
    assert_has(&problems(), &["big-tag", "uneven-masters"]);
    assert_has(&inspect("--records 10"), &["{cart} puts 1,500 keys", "estimates"]);
    second.cli(&format!("CLUSTER SETSLOT 6000 MIGRATING {}", third.cli("CLUSTER MYID", "").trim()), "");
    assert_has(&problems(), &["open-slots"]);
    second.cli("CLUSTER SETSLOT 6000 STABLE", "");
    first.cli("CLUSTER DELSLOTS 7", "");
    assert_has(&problems(), &["slots-uncovered"]);
    assert!(!inspect("").contains("cut short"));
    first.cli("CLUSTER ADDSLOTS 7", "");
    drop(third);
    let partial = inspect("");
    assert_has(&partial, &["partial", &addresses[2]]);
    assert!(!partial.contains("evenly"));

    let denied = run(&command.replace("hunter2", "hunter22"), None);
    assert_has(&denied.said, &["Cannot read the cluster"]);
    assert_eq!(denied.status, 2);
}
