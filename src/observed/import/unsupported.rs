//! Output that must not be hashed as keys, and records that must not be taken for output.

use super::{
    table::header::Header,
    text::{has, is_one_of, mentions, words},
};

/// Column names of Kafka's admin tools, rpk and kubectl.
const ADMIN_COLUMNS: &str = "GROUP TOPIC PARTITION PARTITIONS NEW-OFFSET START-OFFSET CURRENT-OFFSET LEADER REPLICAS COORDINATOR STATE \
    TYPE PROTOCOL BROKER HOST PORT RACK PRINCIPAL PERMISSION RESOURCE-TYPE READY RESTARTS NodeId LogEndOffset Lag TransactionalId ProducerId ProducerEpoch";

/// Whether the lines are a dump of records, whose values can quote any error or setting.
pub fn has_records(lines: &[&str]) -> bool {
    let head = lines.get(..200).unwrap_or(lines);
    let is_record =
        |line: &str| line.starts_with("CreateTime:") || (has(line, "\"key\"") && has(line, "\"partition\""));
    let has_key_column =
        |line: &&str| line.split([',', '\t', ';', '|']).any(|cell| is_one_of(cell.trim_matches([' ', '"']), "key"));
    mentions(head, "ConsumerRecord(")
        || head.iter().any(|line| is_record(line))
        || head.first().is_some_and(has_key_column)
}

/// The message that names the output.
pub fn kind(lines: &[&str]) -> Option<&'static str> {
    if matches!(lines, [line] if is_link(line.trim())) {
        return Some("observed.unsupported.link");
    }
    let head = lines.get(..200).unwrap_or(lines);
    let is_frame = |line: &str| {
        let line = line.trim();
        (line.starts_with("at ") && (line.contains(':') || line.ends_with(')')) && line.contains('.'))
            || (line.starts_with("File \"") && has(line, "\", line "))
            || (line.starts_with("goroutine ") && line.ends_with("]:"))
            || has(line, ".rb:") && has(line, ":in ")
    };
    let is_error = |line: &str| {
        mentions(&[line], "Exception: |Error: |Exception in thread|panic: |Traceback (most|(error) ")
            && !line.contains(['\t', '{'])
    };
    // The console consumer ends a dump of keys with a timeout and its stack trace.
    let first = head.iter().position(|line| is_frame(line) || is_error(line));
    let is_dump = mentions(lines, "Processed a total of|terminating consumer process");
    let is_prose = |lines: &[&str]| {
        lines.iter().all(|line| line.trim().contains(' ') || has(line, "Exception") || has(line, "Error"))
    };
    if !is_dump
        && first.is_some_and(|first| is_prose(&head[..first]))
        && (head.iter().any(|line| is_frame(line)) || (lines.len() <= 3 && is_prose(lines)))
    {
        return Some("observed.unsupported.trace");
    }
    let is_admin_header = |line: &&str| {
        let names = words(line);
        let known = names.iter().filter(|name| ADMIN_COLUMNS.split(' ').any(|known| known == **name)).count();
        known >= if line.contains('\t') { 3 } else { 2 }
            && mentions(&[line], "  |\t")
            && !mentions(&[line], "KEY|Key|key|_ID")
    };
    let start = head.get(..4).unwrap_or(head);
    let is_report = mentions(
        start,
        "Current ACLs for|configs for topic|Configs for topic|cluster_state:|redis_version:|used_memory:|# Keyspace|Current partition replica assignment|Scanning the entire keyspace|Metadata for |Querying brokers for log",
    );
    let is_reassignment = ["\"version\"", "\"partitions\"", "\"replicas\""].iter().all(|name| mentions(head, name));
    let is_bare_header = lines.last().and_then(|line| Header::read(line)).is_some_and(|header| header.is_group());
    (is_report || is_reassignment || is_bare_header || start.iter().any(is_admin_header))
        .then_some("observed.unsupported.table")
}

/// Whether the text is one of our links, with or without its URL. A key such as `v1:user:7` has no field.
fn is_link(text: &str) -> bool {
    let is_url = text.starts_with("http") && mentions(&[text], "#v1:|#v1z:");
    let field = text.strip_prefix("v1:").and_then(|fields| fields.split_once('='));
    is_url || field.is_some_and(|(name, _)| !name.contains(':') && text.contains('&'))
}
