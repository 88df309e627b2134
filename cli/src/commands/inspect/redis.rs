//! The inspection of a Redis Cluster.

use std::{env, time::Duration};

use copartition::input::snapshot::{MasterLoad, redis_fields};
use copartition::report::{Report, report};
use copartition::say::{Voice, Words};
use copartition::scenario::link;
use copartition::survey::Annotations;
use copartition_inspect::redis::{Cluster, read};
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
    let cluster = collect(args, limit, words, |options, run| read(url, password.as_deref(), period, options, run))?;
    let fields = redis_fields(&cluster.nodes, &cluster.masters, &cluster.loads);
    let link = format!("v1:origin=own&topics=1&assumed=a,a.client,members&{fields}&imported=output");
    let (scenario, issues) = link::read(&link, None);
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
    let failures = args.max_skew.map_or(Ok(Vec::new()), |limit| {
        let skew = report.master_skew().ok_or_else(|| words.text("cli.maxSkew.unknown"))?;
        let of_keys = check::skew_failure("cli.maxSkew.masters", "", skew.ratio, limit, words);
        Ok(of_keys.into_iter().chain(load_failures(limit, &cluster.loads, period, &report, words)).collect())
    });
    if args.max_skew.is_some() && failures.as_ref().is_ok_and(Vec::is_empty) && report.answer.tone == "off" {
        terminal::warning(&words.text("cli.inspect.skewOnly"));
    }
    let masters = cluster.masters.iter().zip(&cluster.loads).map(|(master, load)| {
        json!({
            "address": master.address,
            "keys": master.keys,
            "bytes": load.bytes,
            "commandsPerSecond": load.commands_per_second,
            "usedBytes": load.used_bytes,
            "maxBytes": load.max_bytes,
            "evictedKeys": load.evicted_keys,
        })
    });
    let details = json!({
        "scanned": scanned,
        "masters": masters.collect::<Vec<_>>(),
        "denied": cluster.denied,
        "database": cluster.database,
        "otherDatabases": cluster.other_databases,
    });
    let is_tls = url.starts_with("rediss:") || url.starts_with("valkeys:");
    let mut annotations = Annotations::redis(is_tls);
    let files = [&args.cacert, &args.cert, &args.key].map(|path| path.as_ref().map(|path| path.display().to_string()));
    annotations.set_redis_options(cluster.database, files, is_tls && url.ends_with("#insecure"));
    if !cluster.denied.is_empty() && cluster.gaps.is_empty() {
        annotations.mark_partial();
    }
    Ok(Inspection { document, annotations, scenario, report, details, gaps: cluster.gaps, failures })
}

/// The failures of `--max-skew` for memory and traffic. They count only with a finding, since small amounts are never even.
fn load_failures(limit: f64, loads: &[MasterLoad], period: Duration, report: &Report, words: &Words) -> Vec<String> {
    let failure = |finding: &str, id: &str, value: fn(&MasterLoad) -> Option<u64>| {
        report.observed.as_ref()?.findings.iter().find(|found| found.id == finding)?;
        let values: Vec<_> = loads.iter().filter_map(value).collect();
        #[expect(clippy::cast_precision_loss, reason = "a ratio needs few digits")]
        let skew = *values.iter().max()? as f64 * values.len() as f64 / values.iter().sum::<u64>() as f64;
        check::skew_failure(id, "", skew, limit, words)
    };
    let memory = failure("uneven-memory", "cli.maxSkew.memory", |load| load.bytes);
    let traffic = failure("uneven-traffic", "cli.maxSkew.traffic", |load| load.commands_per_second);
    memory.into_iter().chain(traffic.filter(|_| !period.is_zero())).collect()
}

/// What was scanned, and what was not measured.
fn method(cluster: &Cluster, scanned: u64, period: Duration, words: &Words) -> String {
    let Cluster { masters, loads, database, other_databases, .. } = cluster;
    let has_traffic = loads.iter().any(|load| load.commands_per_second.is_some());
    let is_whole = masters.iter().all(|master| master.keys.is_some_and(|keys| keys <= master.scanned.len() as u64));
    let sentences = [
        (true, if is_whole { "cli.inspect.scanned" } else { "cli.inspect.scannedPart" }),
        (loads.iter().all(|load| load.bytes.is_none()), "cli.inspect.noMemory"),
        (*database != 0 && other_databases.is_empty(), "cli.inspect.database"),
        (!other_databases.is_empty(), "cli.inspect.otherDatabases"),
        (period.is_zero(), if has_traffic { "cli.inspect.shortTraffic" } else { "cli.inspect.noTraffic" }),
        (masters.iter().all(|master| master.cpu_by_slot.is_empty()), "cli.inspect.noSlotStats"),
    ];
    let said = sentences.into_iter().filter(|(applies, _)| *applies);
    let others = other_databases.iter().map(u64::to_string).collect::<Vec<_>>().join(", ");
    let (count, database) = (words.count(scanned as u32), database.to_string());
    said.map(|(_, id)| words.with(id, &[("n", &count), ("database", &database), ("others", &others)], 1))
        .collect::<Vec<_>>()
        .join(" ")
}
