//! Real servers and client libraries for the full tests.

use std::{env, ffi::OsString, fs, path::PathBuf};

use crate::Result;
use crate::project::{command, root, run};
use crate::tools;

const PYTHON: [&str; 5] =
    ["confluent-kafka==2.16.2", "kafka-python==3.0.13", "aiokafka==0.15.0", "redis==8.2.1", "valkey==6.2.0"];
const NODE: [&str; 5] =
    ["kafkajs@2.2.4", "kafkajs-1@npm:kafkajs@1.16.0", "ioredis@6.2.0", "iovalkey@0.4.0", "bullmq@6.9.0"];
const CONDA_SERVERS: [&str; 2] = ["redis-server=8.8.0", "valkey-server=9.1.0"];

/// Installs the clients that `tests/native/report/fix/real_clients.rs` runs, and returns their folder.
pub fn install() -> Result<PathBuf> {
    let folder = root().join("target/clients");
    let (python, node) = (folder.join("python"), folder.join("node"));
    fs::create_dir_all(&node)?;
    run(command("python3").args(["-m", "venv"]).arg(&python))?;
    run(command(python.join("bin/pip")).args(["install", "--quiet"]).args(PYTHON))?;
    fs::write(node.join("package.json"), "{ \"private\": true }")?;
    let npm = tools::npm().ok_or("npm is missing")?;
    run(command(npm).args(["install", "--silent", "--ignore-scripts"]).args(NODE).current_dir(&node))?;
    Ok(folder)
}

/// A value of `PATH` for each `redis-server` to test: the system's, and conda-forge's if micromamba is installed.
pub fn redis_paths() -> Result<Vec<OsString>> {
    let system = env::var_os("PATH").unwrap_or_default();
    let mut paths = vec![system.clone()];
    let Some(micromamba) = tools::on_path("micromamba") else {
        println!("Skipped without micromamba: {}", CONDA_SERVERS.join(", "));
        return Ok(paths);
    };
    for package in CONDA_SERVERS {
        let prefix = root().join("target/servers").join(package.replace('=', "-"));
        if !prefix.join("bin/redis-server").is_file() {
            run(command(&micromamba).args(["create", "-q", "-y", "-c", "conda-forge", package, "-p"]).arg(&prefix))?;
        }
        paths.push(env::join_paths([prefix.join("bin")].into_iter().chain(env::split_paths(&system)))?);
    }
    Ok(paths)
}
