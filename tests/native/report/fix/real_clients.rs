//! Fixes are executed as printed: on a real Redis Cluster, and with real Kafka clients against librdkafka's mock cluster.
//!
//! `cargo xtask test clients` installs the libraries and runs this.

use std::{
    env,
    path::PathBuf,
    process::{Command, Stdio},
};

use serde_json::Value;

mod kafka;
mod redis;

/// Runs a script of `tests/clients` with a JSON argument and parses what it prints.
fn script(name: &str, argument: &Value) -> Value {
    let clients = PathBuf::from(env::var("COPARTITION_CLIENTS").expect("the folder of the installed clients"));
    let script = PathBuf::from("tests/clients").join(name);
    let is_python = script.extension().is_some_and(|extension| extension == "py");
    let mut command = Command::new(if is_python { clients.join("python/bin/python") } else { "node".into() });
    command.arg(script).arg(argument.to_string()).env("PYTHONPATH", "tests/newest").env("PYTHONDONTWRITEBYTECODE", "1");
    let output = command.stderr(Stdio::inherit()).output().unwrap();
    assert!(output.status.success(), "{name} {argument}");
    serde_json::from_slice(&output.stdout).unwrap()
}
