//! Writes to Kafka brokers, mock or real, and inspects them.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, UNIX_EPOCH};

use copartition_inspect::kafka::rdkafka::{
    ClientConfig,
    producer::{BaseProducer, BaseRecord, Producer},
};
use serde_json::Value;

use super::assert_has;
use crate::{Ended, run};

pub const WAIT: Duration = Duration::from_secs(30);
pub const JAVA: &str = "partitioner=murmur2_random";
pub const CRC32: &str = "partitioner=consistent_random";

pub fn unique_name() -> String {
    static NAMES: AtomicUsize = AtomicUsize::new(0);
    format!("test-{}-{}", UNIX_EPOCH.elapsed().unwrap().as_secs(), NAMES.fetch_add(1, Ordering::Relaxed))
}

pub fn customers() -> Vec<Vec<u8>> {
    (0..600).map(|number| format!("customer-{number}").into()).collect()
}

pub fn with_hot(key: &str) -> Vec<Vec<u8>> {
    customers().into_iter().flat_map(|other| [key.into(), other]).collect()
}

/// Settings are `name=value`, separated by spaces.
pub trait Brokers {
    fn address(&self) -> String;

    /// Creates a topic, and returns its name.
    fn create(&self, partitions: i32, policy: &str) -> String;

    fn login(&self) -> String {
        String::new()
    }

    fn config(&self, settings: &str) -> ClientConfig {
        let all = format!("bootstrap.servers={} {} {settings}", self.address(), self.login());
        all.split(' ')
            .filter_map(|pair| pair.split_once('='))
            .map(|(name, value)| (name.into(), value.into()))
            .collect()
    }

    fn write(&self, topic: &str, settings: &str, keys: &[Vec<u8>]) {
        send(&self.config(settings).create().unwrap(), topic, keys);
    }

    fn inspect(&self, args: &str, status: i32) -> Ended {
        let login: String = self.login().split_whitespace().map(|setting| format!(" -X {setting}")).collect();
        let ended = run(&format!("inspect -b {}{login} {args}", self.address()), None);
        println!("{}{}", if args.contains("--json") { "" } else { &ended.out }, ended.said);
        assert_eq!(ended.status, status);
        ended
    }

    /// The terminal's output with `--open`, and the report of the page that it wrote.
    #[cfg(unix)]
    fn opened(&self, args: &str) -> (String, copartition::report::Report) {
        use copartition::report::report;
        use std::{fs, os::unix::fs::PermissionsExt};
        let folder = tempfile::tempdir().unwrap();
        let page = folder.path().join("page.html");
        fs::write(&page, "<co-partition controls=\"all\"></co-partition>").unwrap();
        // No real browser may start.
        for opener in ["xdg-open", "open"].map(|name| folder.path().join(name)) {
            fs::write(&opener, "#!/bin/sh\n").unwrap();
            fs::set_permissions(opener, fs::Permissions::from_mode(0o700)).unwrap();
        }
        let mut command = crate::command(&format!("inspect -b {} {args} --open --page", self.address()));
        let ended = crate::finish(command.arg(page).env("PATH", folder.path()).env("TMPDIR", folder.path()), None);
        assert_eq!(ended.status, 0, "{}", ended.said);
        let written = fs::read_to_string(ended.said.trim()).unwrap();
        let (scenario, issues) = crate::open::saved_scenario(&written);
        assert_eq!(issues, []);
        (ended.out, report(&scenario, issues))
    }

    fn json(&self, args: &str) -> Value {
        let out = self.inspect(&format!("--json {args}"), 0).out;
        assert_has(&out, &[]);
        serde_json::from_str(&out).unwrap()
    }
}

pub fn send(producer: &BaseProducer, topic: &str, keys: &[Vec<u8>]) {
    for key in keys {
        producer.send(BaseRecord::to(topic).key(key).payload("hunter2")).unwrap();
    }
    producer.flush(WAIT).unwrap();
}
