//! Against a real Redis Cluster of three masters.

use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

use super::assert_has;
use crate::{finish, out, run};

struct Node {
    port: String,
    /// The TLS options of `redis-cli`.
    tls: String,
    process: Child,
    _folder: tempfile::TempDir,
}

impl Node {
    /// With a folder of certificates, it speaks only TLS.
    fn start(tls: Option<&Path>) -> Self {
        let listeners = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
        let [port, bus] = listeners.map(|listener| listener.local_addr().unwrap().port().to_string());
        let folder = tempfile::tempdir().unwrap();
        let files = |options: &str| tls.map_or_default(|folder| options.replace("DIR", folder.to_str().unwrap()));
        let secure = files(&format!(
            " --port 0 --tls-port {port} --tls-cluster yes --tls-cert-file DIR/cert --tls-key-file DIR/key --tls-ca-cert-file DIR/cert"
        ));
        let args = format!(
            "--bind 127.0.0.1 --port {port} --cluster-port {bus} --cluster-enabled yes --requirepass hunter2{secure}"
        );
        let process =
            Command::new("redis-server").args(args.split(' ')).current_dir(&folder).stdout(Stdio::null()).spawn();
        let node = Self {
            port,
            tls: files("--cacert DIR/cert --cert DIR/cert --key DIR/key --tls"),
            process: process.unwrap(),
            _folder: folder,
        };
        node.wait_for("PING", "PONG");
        node
    }

    fn cli(&self, args: &str, input: &str) -> String {
        let mut cli = Command::new("redis-cli");
        cli.args(["-p", &self.port])
            .args(self.tls.split_whitespace())
            .args(args.split(' '))
            .env("REDISCLI_AUTH", "hunter2");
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

fn cluster(tls: Option<&Path>) -> ([Node; 3], [String; 3]) {
    let nodes = [(); 3].map(|()| Node::start(tls));
    let addresses = nodes.each_ref().map(|node| format!("127.0.0.1:{}", node.port));
    nodes[0].cli(&format!("--cluster create {} --cluster-yes", addresses.join(" ")), "");
    for node in &nodes {
        node.wait_for("CLUSTER INFO", "cluster_state:ok");
    }
    (nodes, addresses)
}

#[test]
#[ignore = "needs redis-server: cargo xtask test redis"]
fn a_real_cluster_shows_each_planted_fault() {
    let ([first, second, third], addresses) = cluster(None);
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
    first.cli("-c", &(0..300).map(|id| format!("SET sess:{{hunter2-{id}}}:a 1\n")).collect::<String>());
    assert_eq!(problems(), "");
    assert_has(&inspect(""), &["spread evenly", "bytes", "add --for"]);
    assert_has(&inspect("--for 1"), &["spread evenly", "commands/s"]);

    // The key `b` is on the first master.
    first.cli("SETRANGE b 100000000 x", "");
    assert_has(&inspect(""), &["of the memory", &format!("{} --memkeys", addresses[0])]);
    assert_eq!(run(&format!("{command} --max-skew 1.3"), None).status, 1);
    first.cli("CONFIG SET maxmemory 90000000", "");
    assert_has(&inspect(""), &["is full", "OOM"]);
    first.cli("CONFIG SET maxmemory 0", "");
    first.cli("DEL b", "");
    assert_has(&inspect("--max-skew 1.3"), &["spread evenly"]);
    assert_has(&run(&format!("{command}/1"), None).said, &["only database 0"]);
    let mut reads = Command::new("redis-cli");
    let mut reads = reads
        .args(["-p", &first.port, "-r", "300000", "GET", "b"])
        .env("REDISCLI_AUTH", "hunter2")
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    let busy = inspect("--for 1");
    reads.kill().and_then(|()| reads.wait()).unwrap();
    assert_has(&busy, &["of the commands"]);

    first.write("{cart}");
    first.write("{b}");
    for node in [&first, &second, &third] {
        node.cli("ACL SETUSER reader on >hunter2 ~* +@read +cluster|nodes", "");
    }
    let limited = out(&command.replace("//:", "//reader:"), None);
    assert_has(&limited, &["refused INFO", "{cart} puts 1,500 keys", "Memory was not measured"]);
    assert_eq!(limited.matches("COUNTKEYSINSLOT").count(), 1);
    assert_has(&problems(), &["big-tag", "uneven-masters"]);
    assert_has(&inspect("--records 10"), &["{cart} puts 1,5", "{b} puts 1,5", "estimates"]);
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

#[test]
#[ignore = "needs redis-server and openssl: cargo xtask test redis"]
fn a_real_cluster_with_tls_is_verified_by_hostname() {
    let folder = tempfile::tempdir().unwrap();
    let request = "req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=test -addext subjectAltName=DNS:localhost,DNS:node.test";
    assert!(Command::new("openssl").args(request.split(' ')).current_dir(&folder).output().unwrap().status.success());
    let ([first, ..], _) = &cluster(Some(folder.path()));
    let seed = format!("inspect rediss://:hunter2@localhost:{}", first.port);
    let command = format!("{seed} {}", first.tls.trim_end_matches("--tls"));
    assert!(!out(&command, None).contains("partial"));
    first.cli("CONFIG SET cluster-announce-hostname node.test", "");
    assert!(!out(&command, None).contains("partial"));
    first.cli("CONFIG SET cluster-announce-hostname other.test", "");
    assert_has(&out(&command, None), &["partial", "certificate for other.test"]);
    assert_has(&run(&seed, None).said, &["certificate", "--cacert"]);
    assert_has(&run(&seed.replace("rediss", "redis"), None).said, &["use rediss://"]);
}

#[test]
fn a_wrong_address_explains_itself() {
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = silent.local_addr().unwrap();
    for (start, advice) in
        [("rediss://", "timed out"), ("redis://:a/hunter2#@", "REDISCLI_AUTH"), ("", "redis://HOST:PORT")]
    {
        assert_has(&run(&format!("inspect {start}{address} --timeout 5"), None).said, &[advice]);
    }
}
