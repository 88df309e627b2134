//! `INFO keyspace`, `DBSIZE`, and the output of the commands that a Redis diagnosis suggests.

// Manual: `--cluster rebalance`, `INFO commandstats`, counts of hash tags | the planned moves, the rejected commands, the largest tag

use alloc::{format, string::String, vec::Vec};

use super::{
    reports::{MAX_KEYS, push_key},
    state::is_masked,
};
use crate::{
    input::{
        pattern::Pattern,
        text::{is_banner, mentions, number},
    },
    observed::{Field, Note, Source, SourceKind, source::ClusterError, source::MAX_VALUE},
};

/// A node's address in a prompt, in `--cluster call`, in `-u`, or as `-h` and `-p`.
static ADDRESS: Pattern = Pattern::new(r"^([\w.-]+:\d+)(?:>|: # )|rediss?://(?:\S*@)?([\w.-]+:\d+)");
static HOST: Pattern = Pattern::new(r"-cli .*-h +([\w.-]+)");
static PORT: Pattern = Pattern::new(r"-cli .*-p +(\d+)");
static DATABASE: Pattern = Pattern::new(r"^\s*db\d+:keys=(\d+),expires=");
static DBSIZE: Pattern = Pattern::new(r"(?i)(?:Calling|>|-cli) (?:.* )?dbsize\b");
/// A reply to `DBSIZE`, after the node's address or alone.
static SIZE: Pattern = Pattern::new(r"^\s*(?:(\S+:\d+):? +|\S+: +)?(?:\(integer\) )?(\d+)\s*$");
static TAG_COUNT: Pattern = Pattern::new(r"^\s*(\d+) (\{[^}]*\})\s*$");
static REJECTED: Pattern = Pattern::new(r"cmdstat_([\w|.-]+):calls=.*rejected_calls=(\d+)");
static MOVE: Pattern = Pattern::new(r"^Moving (\d+) slots from (\S+) to (\S+)");

/// Never the password or user of the command.
fn address(line: &str) -> Option<String> {
    if let Some([prompt, url]) = ADDRESS.groups(line) {
        return Some(prompt.max(url).into());
    }
    let [host, port] = [&HOST, &PORT].map(|flag| flag.groups(line).map(|[value]| value));
    host.or(port).map(|_| format!("{}:{}", host.unwrap_or("127.0.0.1"), port.unwrap_or("6379")))
}

/// `INFO keyspace` or `DBSIZE` of one or more nodes. A node without a known address has an empty name; replicas are skipped.
pub fn keyspace(lines: &[&str]) -> Option<Source> {
    if !mentions(lines, "# Keyspace|:keys=|dbsize|DBSIZE") {
        return None;
    }
    let mut nodes: Vec<(String, u64, bool)> = Vec::new();
    let (mut name, mut is_replica, mut has_section) = (String::new(), false, false);
    let mut expects_size = false;
    for line in lines {
        if expects_size && let Some([address, keys]) = SIZE.groups(line) {
            let asked = core::mem::take(&mut name);
            nodes.push((if address.is_empty() { asked } else { address.into() }, number(keys)?, false));
            continue;
        }
        // The replies end at the next command.
        expects_size = DBSIZE.is_match(line) || (expects_size && !mentions(&[line], "> |-cli |$ "));
        if let Some(found) = address(line) {
            (name, has_section) = (found, false);
        }
        is_replica |= line.starts_with("role:slave");
        let keys = DATABASE.groups(line).and_then(|[keys]| number(keys));
        // Without the headings, each node starts with database 0.
        if line.ends_with("# Keyspace")
            || (!has_section && keys.is_some() && (nodes.is_empty() || line.contains("db0:")))
        {
            nodes.push((core::mem::take(&mut name), 0, core::mem::take(&mut is_replica)));
            has_section = keys.is_none();
        }
        if let (Some(keys), Some((_, total, _))) = (keys, nodes.last_mut()) {
            (*total, has_section) = (MAX_VALUE.min(*total + keys), false);
        }
    }
    let mut source = Source::new(SourceKind::Keyspace);
    for (address, keys, _) in nodes.iter().filter(|(.., is_replica)| !is_replica) {
        source.push(Field::Master, if is_masked(address) { "" } else { address }, &[Some(*keys)]);
    }
    if source.facts.len() > 1
        && mentions(lines, "Calling |: # Keyspace|dbsize|DBSIZE")
        && !mentions(lines, "--cluster-only-masters|role:master")
    {
        source.add_note(Note::UnknownRoles);
    }
    (!source.facts.is_empty()).then_some(source)
}

/// `grep -o '{[^}]*}' | sort | uniq -c` over a node's keys.
pub fn tag_counts(lines: &[&str]) -> Option<Source> {
    let rows = lines.iter().filter(|line| !is_banner(line));
    let counts = rows.map(|line| {
        TAG_COUNT
            .groups(line)
            .filter(|[_, tag]| !tag.contains("\":"))
            .and_then(|[count, tag]| Some((number(count)?, tag)))
    });
    let mut counts: Vec<_> = counts.collect::<Option<_>>().filter(|counts: &Vec<_>| !counts.is_empty())?;
    counts.sort_by_key(|(count, _)| core::cmp::Reverse(*count));
    let mut source = Source::new(SourceKind::Tags);
    if let Some(address) = lines.iter().find_map(|line| address(line)) {
        source.push(Field::Master, &address, &[]);
    }
    for (count, tag) in counts.into_iter().take(MAX_KEYS) {
        push_key(&mut source, tag.as_bytes(), count);
    }
    Some(source)
}

/// `INFO commandstats`: the commands with rejected calls, the most first.
pub fn rejected_commands(lines: &[&str]) -> Option<Source> {
    if !mentions(lines, "rejected_calls=|# Commandstats") {
        return None;
    }
    let rejected =
        lines.iter().filter_map(|line| REJECTED.groups(line)).filter_map(|[name, calls]| Some((number(calls)?, name)));
    let mut rejected: Vec<_> = rejected.filter(|(calls, _)| *calls > 0).collect();
    rejected.sort_by_key(|(calls, _)| core::cmp::Reverse(*calls));
    let mut source = Source::new(SourceKind::CommandStats);
    for (calls, name) in rejected {
        source.push(Field::Command, name, &[Some(calls)]);
    }
    Some(source)
}

/// `--cluster rebalance`: the number of slots of each move.
pub fn rebalance(lines: &[&str]) -> Option<Source> {
    if !mentions(lines, "Rebalancing across |No rebalancing needed") {
        return None;
    }
    if mentions(lines, "replied with error|*** clusterManagerMoveSlot") {
        return Some(super::errors::source(ClusterError::RebalanceFailed.id(), &[]));
    }
    let mut source = Source::new(SourceKind::Rebalance);
    for [slots, from, to] in lines.iter().filter_map(|line| MOVE.groups(line)) {
        source.push(Field::Move, &format!("{from} → {to}"), &[number(slots)]);
    }
    Some(source)
}
