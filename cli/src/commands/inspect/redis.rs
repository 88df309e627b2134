//! The inspection of a Redis Cluster.

use std::{env, time::Duration};

use copartition::input::snapshot::redis_load_fields;
use copartition::report::report;
use copartition::say::{Voice, Words};
use copartition::scenario::link;
use copartition::survey::Annotations;
use copartition_inspect::redis::{Cluster, read_with};
use serde_json::json;

use super::{Inspection, MAX_ITEMS, MAX_ROWS, collect};
use crate::Result;
use crate::args::Inspect;
use crate::commands::check;
use crate::output::document::Document;
use crate::output::terminal;

const KEYS_PER_MASTER: u64 = 100_000;

pub fn inspect(url: &str, args: &Inspect, words: &Words) -> Result<Inspection> {
    if args.brokers.is_some() || args.group.is_some() || args.expect.is_some() {
        return Err(words.text("cli.inspect.kafkaOnly").into());
    }
    if args.file.is_some() || !args.settings.is_empty() {
        terminal::warning(&words.text("cli.inspect.redisSettings"));
    }
    let period = Duration::from_secs(args.period.unwrap_or(0));
    let password = env::var("REDISCLI_AUTH").ok();
    let limit = args.records.unwrap_or(KEYS_PER_MASTER);
    let cluster =
        collect(args, limit, words, |options, run| read_with(url, password.as_deref(), period, options, run))?;
    let fields = redis_load_fields(&cluster.nodes, &cluster.masters, &cluster.loads);
    let (scenario, issues) = link::read(&format!("v1:origin=own&topics=1&assumed=a,a.client,members&{fields}"), None);
    let report = report(&scenario, issues);

    let scanned: u64 = cluster.masters.iter().map(|master| master.scanned.len() as u64).sum();
    let mut document = Document::new(args.markdown);
    document.report(&report, MAX_ROWS, words);
    let voice = Voice::new(&report, words).with_whole_names();
    let mut others = voice.tables().iter().skip(1).filter_map(|id| voice.table(id));
    if let Some(masters) = others.find(|table| table.columns[0].id == "master") {
        document.table(&masters);
    }
    document.list(
        MAX_ITEMS,
        &cluster
            .denied
            .iter()
            .map(|command| words.with("cli.inspect.denied", &[("command", command)], 1))
            .collect::<Vec<_>>(),
        words,
    );
    document.paragraph(&method(&cluster, scanned, period, words));
    let skew = args.max_skew.map_or(Ok(None), |limit| check::check_skew(limit, &scenario, &report, words));
    let masters = cluster.masters.iter().zip(&cluster.loads).map(|(master, load)| {
        json!({
            "address": master.address,
            "keys": master.keys,
            "bytes": load.bytes,
            "commandsPerSecond": load.commands_per_second,
        })
    });
    let details = json!({ "scanned": scanned, "masters": masters.collect::<Vec<_>>(), "denied": cluster.denied });
    let mut annotations = Annotations::redis(url.starts_with("rediss:") || url.starts_with("valkeys:"));
    if !cluster.denied.is_empty() && cluster.gaps.is_empty() {
        annotations.mark_partial();
    }
    Ok(Inspection {
        document,
        annotations,
        scenario,
        report,
        details,
        gaps: cluster.gaps,
        failures: skew.map(Vec::from_iter),
    })
}

/// What was scanned, and what was not measured.
fn method(Cluster { masters, loads, .. }: &Cluster, scanned: u64, period: Duration, words: &Words) -> String {
    let is_whole = masters.iter().all(|master| master.keys.is_some_and(|keys| keys <= master.scanned.len() as u64));
    let sentences = [
        (true, if is_whole { "cli.inspect.scanned" } else { "cli.inspect.scannedPart" }),
        (loads.iter().all(|load| load.bytes.is_none()), "cli.inspect.noMemory"),
        (period.is_zero(), "cli.inspect.noTraffic"),
        (masters.iter().all(|master| master.cpu_by_slot.is_empty()), "cli.inspect.noSlotStats"),
    ];
    let said = sentences.into_iter().filter(|(applies, _)| *applies);
    said.map(|(_, id)| words.with(id, &[("n", &words.count(scanned as u32))], 1)).collect::<Vec<_>>().join(" ")
}
