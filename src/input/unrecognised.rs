//! Text that is neither keys nor output that can be diagnosed, and the signatures that identify some kinds of it.

use alloc::collections::BTreeSet;

use super::{
    HEAD_BYTES,
    document::Node,
    kafka::Header,
    pattern::Pattern,
    redis::signature,
    syntax,
    text::{has, mentions, number, words},
};
use crate::redis::{
    command::{Found, find},
    pasted,
};

/// Text in which [`classify`](super::classify) found no keys, records, cluster output, client settings or Redis commands to analyze.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the text")]
pub struct Unrecognised {
    /// What the text seems to be.
    pub kind: TextKind,
    /// Whether the text seems to contain a password, token or private key, and so should not be displayed.
    pub has_secret: bool,
    /// Whether the text is about Redis rather than Kafka, so that the next steps should be too.
    pub is_redis: bool,
    /// Whether it has a Lua script for Redis.
    has_script: bool,
    /// Whether it is JSON that is cut off, too large or too deep to be parsed.
    is_unparsed_json: bool,
}

impl Unrecognised {
    pub(super) fn new(kind: TextKind, text: &str) -> Self {
        let head = (0..=HEAD_BYTES.min(text.len())).rev().find_map(|end| text.get(..end)).unwrap_or_default();
        Self {
            kind,
            has_secret: syntax::has_secret(text),
            is_redis: kind != TextKind::Link && signature::is_about_redis(head),
            has_script: signature::has_script(head),
            is_unparsed_json: kind == TextKind::Json && Node::json(text.trim()).is_none(),
        }
    }

    /// Like [`TextKind::message_id`], but the message for text about Redis asks for Redis input.
    #[doc(hidden)]
    pub const fn message_id(self) -> &'static str {
        match self.kind {
            TextKind::Json if self.is_unparsed_json && !self.is_redis => "observed.unsupported.json.limits",
            kind if !self.is_redis => kind.message_id(),
            TextKind::Configuration => "observed.unsupported.redis.configuration",
            TextKind::Code if self.has_script => "observed.unsupported.redis.script",
            TextKind::Code => "observed.unsupported.redis.code",
            TextKind::StackTrace | TextKind::Log => "observed.unsupported.redis.log",
            _ => "observed.unsupported.redis.other",
        }
    }
}

/// What [`Unrecognised`] text seems to be, so that an error message can name it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TextKind {
    /// Source code, SQL or shell commands.
    Code,
    /// Settings, none of which belongs to a Kafka client.
    Configuration,
    /// A JSON document without rows of keys.
    Json,
    /// Sentences or Markdown.
    Prose,
    /// Log lines without assignments, offsets or lag by partition.
    Log,
    /// A table of values over time, or Prometheus metrics that are not known to be offsets or lag by partition.
    Metrics,
    /// An error or stack trace.
    StackTrace,
    /// A table or report of an admin tool that cannot be diagnosed, such as a list of ACLs or Redis's `INFO`.
    AdminOutput,
    /// A Copartition [link](crate::scenario::link), the text form of a scenario, with or without the web page's URL.
    Link,
    /// Text that is none of the other kinds.
    Other,
}

impl TextKind {
    /// Every kind.
    #[doc(hidden)]
    pub const ALL: [Self; 10] = [
        Self::Code,
        Self::Configuration,
        Self::Json,
        Self::Prose,
        Self::Log,
        Self::Metrics,
        Self::StackTrace,
        Self::AdminOutput,
        Self::Link,
        Self::Other,
    ];

    /// The id of the localized message that names the kind and says what to provide instead. Look it up in `say::Words`.
    #[doc(hidden)]
    pub const fn message_id(self) -> &'static str {
        match self {
            Self::Code => "observed.unsupported.code",
            Self::Configuration => "observed.unsupported.configuration",
            Self::Json => "observed.unsupported.json",
            Self::Prose => "observed.unsupported.prose",
            Self::Log => "observed.unsupported.log",
            Self::Metrics => "observed.unsupported.metrics",
            Self::StackTrace => "observed.unsupported.trace",
            Self::AdminOutput => "observed.unsupported.table",
            Self::Link => "observed.unsupported.link",
            Self::Other => "observed.unsupported.other",
        }
    }
}

/// Column names of Kafka's admin tools, rpk, kubectl, docker and ps.
#[rustfmt::skip]
const ADMIN_COLUMNS: &[&str] = &[
    "GROUP", "TOPIC", "PARTITION", "PARTITIONS", "NEW-OFFSET", "START-OFFSET", "CURRENT-OFFSET", "LEADER", "REPLICAS",
    "COORDINATOR", "STATE", "TYPE", "PROTOCOL", "BROKER", "HOST", "PORT", "RACK", "PRINCIPAL", "PERMISSION",
    "RESOURCE-TYPE", "READY", "RESTARTS", "NodeId", "LogEndOffset", "Lag", "TransactionalId", "ProducerId",
    "ProducerEpoch", "MEMBER", "PROCESS", "CLIENT-ID", "STATUS", "AGE", "IMAGE", "PORTS", "PID", "%CPU", "%MEM",
    "COMMAND", "CPU(cores)", "MEMORY(bytes)", "Filesystem", "Mounted",
];

/// A line about one partition, such as a list of its keys.
static ABOUT_PARTITION: Pattern = Pattern::new(r"^\s*(?:[Pp]artition|PARTITION)[ #_-]*\d+\s*(?::|[-=]+>|=)(?:\s|\[|$)");

/// The header of a table with one row for each node of a cluster.
static BY_NODE: Pattern = Pattern::new(r"(?i)^\s*(?:master|node)s?\s{2,}(?:keys|slots|memory)\b");

/// A line of `INFO`, `CLUSTER INFO` or `CLIENT LIST`, whose fields look like Redis keys.
static REDIS_INFO: Pattern = Pattern::new(
    r"^(?:# (?:Server|Clients|Memory|Stats|Replication|CPU|Cluster|Errorstats)$|(?:redis|used_memory|cluster|connected|total|instantaneous|master|maxmemory|errorstat)_\w+:\S*$|id=\d+ addr=)",
);

/// The kind of a text that some of its lines identify, although the others may look like keys.
pub fn by_signature(lines: &[&str]) -> Option<TextKind> {
    if matches!(lines, [line] if is_link(line.trim())) {
        return Some(TextKind::Link);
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
        return Some(TextKind::StackTrace);
    }
    if 2 * head.iter().filter(|line| ABOUT_PARTITION.is_match(line)).count() > head.len() {
        return Some(TextKind::Other);
    }
    let is_admin_header = |line: &&str| {
        let names = words(line);
        let known = names.iter().filter(|name| ADMIN_COLUMNS.contains(name)).count();
        known >= if line.contains('\t') { 3 } else { 2 }
            && mentions(&[line], "  |\t")
            && !mentions(&[line], "KEY|Key|key|_ID")
    };
    let start = head.get(..4).unwrap_or(head);
    let is_report = mentions(
        start,
        "Current ACLs for|configs for topic|Configs for topic|cluster_state:|redis_version:|used_memory:|# Keyspace|Current partition replica assignment|Scanning the entire keyspace|Metadata for |Querying brokers for log|Connecting to node ",
    );
    let is_reassignment = ["\"version\"", "\"partitions\"", "\"replicas\""].iter().all(|name| mentions(head, name));
    let is_bare_header = lines.last().and_then(|line| Header::read(line)).is_some_and(|header| header.is_group());
    let is_info =
        2 * head.iter().filter(|line| REDIS_INFO.is_match(line)).count() > head.len().min(8) && is_distinct(head);
    (is_report
        || is_reassignment
        || is_bare_header
        || is_info
        || is_command_log(head)
        || head.windows(2).any(|two| BY_NODE.is_match(two[0]) && two[1].contains(':'))
        || start.iter().any(is_admin_header))
    .then_some(TextKind::AdminOutput)
}

/// Whether the text is one of our links, with or without its URL. A key such as `v1:user:7` has no field.
fn is_link(text: &str) -> bool {
    let is_url = text.starts_with("http") && mentions(&[text], "#v1:|#v1z:");
    let field = text.strip_prefix("v1:").and_then(|fields| fields.split_once('='));
    is_url || field.is_some_and(|(name, _)| !name.contains(':') && text.contains('&'))
}

/// Whether no two lines start with the same name. Redis keys such as `cluster_id:7` repeat theirs.
fn is_distinct(lines: &[&str]) -> bool {
    let names: BTreeSet<_> = lines.iter().map(|line| line.split(':').next()).collect();
    names.len() == lines.len()
}

/// Whether the lines are `MONITOR`, or `SLOWLOG GET` as redis-cli prints it to a pipe, whose values must not become keys.
fn is_command_log(lines: &[&str]) -> bool {
    let is_entry = |lines: &[&str]| {
        let [id, time, duration, name] = lines else { return false };
        [id, time, duration].iter().all(|line| number(line).is_some())
            && time.len() == 10
            && matches!(find(&[name.as_bytes().to_vec()]), Found::Command(_))
    };
    lines
        .iter()
        .any(|line| pasted::monitored(line.as_bytes()).is_some() || line.trim_start().starts_with("1) 1) (integer)"))
        || lines.windows(4).take(3).any(is_entry)
}
