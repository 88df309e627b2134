//! The newest clients that the registries serve, on fresh keys, held against the catalog. Nothing is written but into `target`.

use std::fs;

use crate::Result;
use crate::project::{cargo, command, root, run};
use crate::{needs, tools};

const PYTHON: &[&str] = &["confluent-kafka", "kafka-python", "aiokafka"];

/// Installs them, runs them, and compares. What differs is a failure that names the client, the key and both partitions.
pub fn compare() -> Result {
    needs::require(&[needs::PYTHON, needs::NODE])?;
    let folder = root().join("target/newest");
    let (python, node) = (folder.join("python"), folder.join("node"));
    fs::create_dir_all(folder.join("clients"))?;
    fs::create_dir_all(&node)?;
    run(command("python3").args(["-m", "venv"]).arg(&python))?;
    run(command(python.join("bin/pip")).args(["install", "--quiet", "--upgrade"]).args(PYTHON))?;
    fs::write(node.join("package.json"), "{ \"private\": true }")?;
    let npm = tools::npm().ok_or("npm is missing")?;
    run(command(npm).args(["install", "--silent", "kafkajs@latest"]).current_dir(&node))?;
    let cases = folder.join("clients/programs.json");
    let script = root().join("tests/newest/kafkajs.mjs");
    run(command(python.join("bin/python"))
        .arg("tests/newest/run.py")
        .arg(&cases)
        .arg(tools::node()?)
        .arg(script)
        .arg(&node))?;
    run(cargo("test --locked --package copartition --test native -- --nocapture every_vector_holds")
        .env("COPARTITION_VECTORS", &folder))
}
