//! The delimiter and the column roles of a table, from its header.

use alloc::{string::String, vec::Vec};

use crate::input::text::{is_one_of, join_values, mentions, merge, number, unquoted, words};

/// What a column contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Group,
    Topic,
    Partition,
    CommittedOffset,
    StartOffset,
    EndOffset,
    Lag,
    Records,
    Bytes,
    Consumer,
    Host,
    ClientId,
    /// The number of partitions of a consumer, or of a topic in a topic list.
    PartitionCount,
    /// A consumer's partitions, as a list.
    Assignment,
    /// The number of consumers in the group.
    Members,
    Assignor,
    State,
    Epoch,
    /// The topic in `rpk topic list`.
    Name,
    /// Known, so that it is not taken for a key, but not used.
    Ignored,
    Unknown,
}

/// Roles with their column names, in lower case and letters only.
#[rustfmt::skip]
const ROLES: [(Role, &[&str]); 20] = [
    (Role::Group, &["group", "groupid", "consumergroup"]),
    (Role::Topic, &["topic", "topicname", "kafkatopic"]),
    (Role::Partition, &["partition", "partitionid", "partitionno", "partitionnumber", "partitionnum",
        "partitionindex", "part", "pid", "partisi", "kafkapartition", "rowpartition", "topicpartition"]),
    (Role::CommittedOffset, &["currentoffset", "committedoffset", "consumeroffset", "groupoffset", "offset"]),
    (Role::EndOffset, &["logendoffset", "endoffset", "end", "logsize", "highwatermark", "highwatermarkoffset", "high",
        "latestoffset", "latest", "lastoffset", "nextoffset", "newestoffset", "maxoffset"]),
    (Role::Lag, &["lag", "consumerlag", "offsetlag", "messagesbehind"]),
    (Role::Consumer, &["consumerid", "memberid", "owner", "consumer"]),
    (Role::Host, &["host"]),
    (Role::ClientId, &["clientid"]),
    (Role::PartitionCount, &["partitions"]),
    (Role::Assignment, &["assignment", "currentassignment"]),
    (Role::Members, &["members"]),
    (Role::Assignor, &["assignmentstrategy"]),
    (Role::State, &["state"]),
    (Role::Name, &["name"]),
    (Role::Records, &["n", "cnt", "total", "rows", "len", "jumlah", "volume", "ksqlcol"]),
    (Role::Bytes, &["size", "bytes", "sizebytes", "sizeondisk", "totalsize"]),
    (Role::Epoch, &["currentepoch"]),
    (Role::StartOffset, &["logstartoffset", "startoffset", "start", "firstoffset", "earliestoffset", "earliest",
        "oldestoffset", "beginningoffset", "minoffset", "low", "lowwatermark"]),
    (Role::Ignored, &["", "leader", "replicas", "isr", "insyncreplicas", "epoch", "leaderepoch", "broker", "share",
        "percent", "percentage", "pct", "oftotal", "laststableoffset"]),
];

/// The words that the name of a column of record counts is made of.
const COUNT_WORDS: &[&str] = &[
    "count", "record", "message", "msg", "event", "number", "num", "total", "no", "of", "received", "produced", "star",
    "row", "s",
];

#[derive(Clone)]
pub struct Header {
    delimiter: &'static str,
    pub roles: Vec<Role>,
}

fn role(name: &str) -> Role {
    let name: String = name.chars().filter(|c| c.is_alphabetic()).map(|c| c.to_ascii_lowercase()).collect();
    let is_count = || {
        let mut rest = name.as_str();
        while let Some(after) = COUNT_WORDS.iter().find_map(|word| rest.strip_prefix(word)) {
            rest = after;
        }
        rest.is_empty() && !is_one_of(&name, &["message", "msg", "event", "record", "row", "no", "number", "num", "s"])
    };
    let known = ROLES.iter().find(|(_, names)| is_one_of(&name, names));
    known.map_or_else(|| if is_count() { Role::Records } else { Role::Unknown }, |(role, _)| *role)
}

impl Header {
    /// The header of a table that we support, if the line is one.
    pub fn read(line: &str) -> Option<Self> {
        if line.len() > 2000 || line.bytes().filter(u8::is_ascii_digit).count() > 1 {
            return None;
        }
        let lower = line.to_ascii_lowercase();
        if !["part", "pid", "#members"].iter().any(|word| lower.contains(word)) {
            return None;
        }
        // Kafka and rpk have no spaces in column names, and may leave only one between columns.
        let spaces = if line.contains(['-', '#']) { [" ", "  "] } else { ["  ", " "] };
        ["|", "\t", ",", ";"].into_iter().chain(spaces).find_map(|delimiter| {
            let mut header = Self { delimiter, roles: Vec::new() };
            // Jira doubles the bars of a header.
            let line = if line.starts_with("||") { &line.replace("||", "|") } else { line };
            header.roles = header.cells(line).into_iter().map(role).collect();
            if let [Role::Partition, offset @ Role::CommittedOffset]
            | [Role::Topic, Role::Partition, offset @ Role::CommittedOffset] = &mut header.roles[..]
                && !mentions(&[&lower], "current|committed|consumer|group")
            {
                *offset = Role::EndOffset;
            }
            // An unknown column could be the key, unless it follows the partition and its count. A key has no lag.
            let has_lag = header.has(Role::Lag) && delimiter != " ";
            let count = header.index(Role::Records);
            let is_remark =
                |index| has_lag || (count.is_some() && count.max(header.index(Role::Partition)) < Some(index));
            if header.index(Role::Unknown).is_some_and(is_remark) && !lower.contains("key") {
                header.roles.iter_mut().filter(|role| **role == Role::Unknown).for_each(|role| *role = Role::Ignored);
            }
            let has = |role| header.has(role);
            let has_counts = !has(Role::Unknown)
                && !has(Role::Name)
                && (has(Role::Records) || has(Role::Bytes) || has(Role::EndOffset) || has(Role::Lag));
            (header.is_group() || (has(Role::Partition) && has_counts) || header.is_topic_list()).then_some(header)
        })
    }

    /// The header that a row of `kafka-consumer-groups --describe` had before `grep` or `tail` removed it.
    pub fn infer(line: &str) -> Option<Self> {
        let roles = [
            Role::Group,
            Role::Topic,
            Role::Partition,
            Role::CommittedOffset,
            Role::EndOffset,
            Role::Lag,
            Role::Consumer,
            Role::Host,
            Role::ClientId,
        ];
        let mut header = Self { delimiter: " ", roles: roles.into() };
        let cells = header.cells(line);
        let [names @ .., partition, current, end, lag, _, host, _] = &cells[..] else { return None };
        number(partition)?;
        if names.len() == 1 {
            header.roles.remove(0);
        }
        let adds_up = number(current)? + number(lag)? == number(end)?;
        (adds_up && cells.len() == header.roles.len() && host.starts_with(['/', '-'])).then_some(header)
    }

    pub fn index(&self, role: Role) -> Option<usize> {
        self.roles.iter().position(|known| *known == role)
    }

    pub fn has(&self, role: Role) -> bool {
        self.index(role).is_some()
    }

    pub fn is_group(&self) -> bool {
        let has = |role| self.has(role);
        // With an offset beside the lag, a few unknown columns cannot make it a table of keys. Many suggest prose.
        let unknown = self.roles.iter().filter(|role| **role == Role::Unknown).count();
        let has_offset = has(Role::EndOffset) || has(Role::CommittedOffset);
        let allows_unknown = has_offset && (self.delimiter != " " || 2 * unknown < self.roles.len());
        (has(Role::Partition) && has(Role::CommittedOffset) && has(Role::EndOffset))
            || (has(Role::Partition) && has(Role::Lag) && (unknown == 0 || allows_unknown))
            || (has(Role::Consumer) && has(Role::PartitionCount))
            || (has(Role::Members) && has(Role::Assignor))
    }

    /// `rpk topic list`.
    pub fn is_topic_list(&self) -> bool {
        matches!(
            self.roles[..],
            [Role::Name | Role::Topic, Role::PartitionCount, Role::Ignored] | [Role::Topic, Role::PartitionCount]
        )
    }

    pub fn cells<'a>(&self, line: &'a str) -> Vec<&'a str> {
        if self.delimiter.starts_with(' ') {
            let mut cells = words(line);
            if !self.roles.is_empty() && cells.len() > self.roles.len() {
                self.join_words(line, &mut cells);
            }
            if self.delimiter == "  " && cells.len() != self.roles.len() {
                cells = line.split(self.delimiter).map(str::trim).filter(|cell| !cell.is_empty()).collect();
            }
            self.align_host(&mut cells);
            return cells;
        }
        let mut quoted = false;
        let is_delimiter = |c| {
            quoted ^= c == '"';
            !quoted && self.delimiter.starts_with(c)
        };
        line.trim_matches([' ', '|']).split(is_delimiter).map(unquoted).collect()
    }

    /// Restores the cells that contain spaces, in a row with more words than columns.
    fn join_words<'a>(&self, line: &'a str, cells: &mut Vec<&'a str>) {
        let is_value = |cell: &&str| *cell == "-" || number(cell).is_some();
        if !self.is_group() {
            *cells = join_values(line, cells);
            // `1 200 000`
            if self.roles.len() == 2
                && cells.len() > 2
                && cells[1].len() <= 3
                && number(&cells[1..].join(" ")).is_some()
            {
                merge(line, cells, 1, cells.len() - 1);
            }
        } else if self.roles.starts_with(&[Role::Group, Role::Topic, Role::Partition])
            && cells.iter().any(|cell| cell.starts_with('/') || *cell == "-")
            && let Some(partition @ 3..) = cells.windows(4).position(|cells| cells.iter().all(is_value))
        {
            merge(line, cells, 0, partition - 2);
        }
        if let Some(owner) = self.index(Role::Consumer).filter(|owner| self.index(Role::Host) == Some(owner + 1))
            && let Some(length @ 2..) = cells.iter().skip(owner).position(|cell| cell.starts_with('/'))
        {
            merge(line, cells, owner, owner + length - 1);
            // The client id is the start of the consumer id, so it has the same spaces.
            if cells.len() > owner + length + 1 {
                merge(line, cells, owner + 2, owner + length + 1);
            }
        }
    }

    /// Before Kafka 1.1 a long consumer id runs into the host. A consumer without `group.instance.id` has a blank cell before it.
    fn align_host(&self, cells: &mut Vec<&str>) {
        let (Some(owner), Some(host)) = (self.index(Role::Consumer), self.index(Role::Host)) else { return };
        if host <= owner || cells.get(host).is_some_and(|cell| cell.contains('/')) {
            return;
        }
        let Some((cell, slash)) = cells.get(host - 1).and_then(|cell| Some((*cell, cell.rfind('/')?))) else { return };
        cells[host - 1] = &cell[..slash];
        cells.insert(host, &cell[slash..]);
    }
}
