//! Tables with a header: the views of `kafka-consumer-groups --describe`, `rpk group describe`, and counts by partition.

// Manual: `kafka-consumer-groups --describe`, also with `--members`, `--verbose`, `--state` or `--all-groups`; `rpk group describe` | records and lag by partition and consumer, idle consumers, matching assignors
// Manual: `kafka-share-groups --describe`, `kafka-streams-groups --describe` | lag by partition

use alloc::{string::String, vec::Vec};
use core::mem::take;

use super::{
    header::{Header, Role},
    partitions::Partitions,
    wrapped,
};
use crate::{
    input::{
        config::assignor_id,
        output::Output,
        text::{
            after, first_word, has, is_banner, is_ellipsis, is_one_of, is_topic, number, scaled, topic_partition,
            unquoted, words,
        },
    },
    observed::{ConsumerLibrary, Field, GroupType, Note, Source, SourceKind},
};

/// A consumer can commit after the tool has fetched the end offset. Further ahead than this, its offset may be out of range.
const MAX_AHEAD: u64 = 1_000;

/// The columns with a value for each partition, and the fields that store them.
const VALUE_COLUMNS: [(Role, Field); 5] = [
    (Role::StartOffset, Field::StartOffsets),
    (Role::EndOffset, Field::EndOffsets),
    (Role::Records, Field::Records),
    (Role::Bytes, Field::Bytes),
    (Role::Lag, Field::Lag),
];

/// One group at one time, or one table of counts.
#[derive(Default)]
struct Snapshot<'a> {
    /// `None` until something is read.
    kind: Option<SourceKind>,
    /// Collects the facts. It gets its kind when the snapshot is complete.
    source: Source,
    partitions: Partitions<'a>,
    skipped: u64,
    group_type: Option<GroupType>,
    /// The library that each row's consumer shows.
    libraries: Vec<Option<ConsumerLibrary>>,
}

#[derive(Default)]
struct Reader<'a> {
    done: Vec<Source>,
    group: &'a str,
    now: Snapshot<'a>,
    /// Rows since the last header.
    rows: usize,
    /// A count table lists a partition twice, or numbers that are ids.
    has_keys: bool,
    /// The column is called `part` or `pid`, which need not mean partition.
    is_vague: bool,
    is_rpk: bool,
    /// The type of group that the last command line or header implies.
    tool: Option<GroupType>,
}

pub fn read(lines: &[&str], output: &mut Output) {
    let joined = wrapped::join(lines);
    let unwrapped: Vec<&str> = joined.iter().map(String::as_str).collect();
    let lines = if joined.is_empty() { lines } else { &unwrapped };
    let mut reader = Reader::default();
    let (mut header, mut last_row) = (None, "");
    for (index, line) in lines.iter().enumerate() {
        if let Some(found) = Header::read(line) {
            (header, reader.rows) = (Some(found), 0);
            reader.tool = type_of_header(line).or(reader.tool);
            reader.is_rpk = has(line, "MEMBER-ID");
            reader.is_vague = !has(&line.to_ascii_lowercase(), "parti");
            continue;
        }
        if header.is_none() && (index < 50 || reader.rows > 0) {
            header = Header::infer(line);
        }
        if header.as_ref().is_some_and(|header| reader.row(header, line).is_some()) {
            reader.rows += 1;
            last_row = line.trim();
        } else if reader.summary(line, lines.get(index + 1).unwrap_or(&"")) || has_flag(line) {
            header = None;
        } else if header.as_ref().is_some_and(|header| {
            is_ellipsis(line)
                || if header.is_group() {
                    last_row.starts_with(first_word(line))
                } else {
                    !is_banner(line) && !is_caption(line, &lines[index + 1..])
                }
        }) {
            reader.now.skipped += 1;
        }
    }
    reader.flush();
    if !reader.has_keys {
        output.sources.append(&mut reader.done);
    }
}

/// Whether a line introduces a table that starts in the lines `below` it.
fn is_caption(line: &str, below: &[&str]) -> bool {
    line.trim_end().ends_with(':') && below.iter().take(3).any(|line| Header::read(line).is_some())
}

/// Only `kafka-streams-groups` and `kafka-share-groups` have these columns.
fn type_of_header(line: &str) -> Option<GroupType> {
    match words(line)[..] {
        ["GROUP", .., "OFFSET-LAG"] => Some(GroupType::Streams),
        ["GROUP", .., "START-OFFSET", "LAG"] => Some(GroupType::Share),
        _ => None,
    }
}

/// Classic member ids are the client id and a UUID. The newer protocols use 22 characters of base64 alone: URL-safe in Java, standard in librdkafka.
fn type_of_member(id: &str, client: &str) -> Option<GroupType> {
    let is_base64 = id.len() == 22 && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_+/".contains(&byte));
    match () {
        () if has(id, "-StreamThread-") => Some(GroupType::StreamsClassic),
        () => (is_base64 && !id.starts_with(client)).then_some(GroupType::Consumer),
    }
}

/// The library whose default client id this is, or starts this member id.
pub fn library_of(id: &str, group: &str) -> Option<ConsumerLibrary> {
    let after_group = id.strip_prefix("consumer-").and_then(|rest| rest.strip_prefix(group));
    match () {
        () if id.starts_with("connector-consumer-") => Some(ConsumerLibrary::Connect),
        () if id == "rdkafka" || id.starts_with("rdkafka-") => Some(ConsumerLibrary::Librdkafka),
        () => after_group?.starts_with('-').then_some(ConsumerLibrary::Java),
    }
}

/// The number in `3`, `#3`, `P3` or `partition 3`.
fn partition_number(cell: &str) -> Option<u64> {
    let (label, digits) = cell.split_at(cell.find(|c: char| c.is_ascii_digit())?);
    let label = label.trim_end_matches(['-', '_', ' ', '#']);
    number(digits).filter(|_| label.is_empty() || is_one_of(label, &["partition", "part", "p"]))
}

/// Whether a line has a command's `--flag`, as opposed to a table's rule such as `| --- |`.
fn has_flag(line: &str) -> bool {
    line.split(" --").skip(1).any(|rest| rest.starts_with(char::is_alphabetic))
}

impl<'a> Reader<'a> {
    fn flush(&mut self) {
        let Snapshot { kind, mut source, partitions, skipped, group_type, mut libraries } = take(&mut self.now);
        let Some(kind) = kind else { return };
        source.kind = kind;
        self.has_keys |= source.kind == SourceKind::Counts && self.is_vague && !partitions.is_dense();
        if source.kind == SourceKind::Group {
            source.push(Field::Group, self.group, &[]);
            if let Some(group_type) = group_type {
                source.push(Field::GroupType, group_type.id(), &[]);
            }
            libraries.dedup();
            if let [Some(library)] = libraries[..] {
                source.push(Field::ConsumerLibrary, library.id(), &[]);
            }
        }
        if skipped > 0 {
            source.add_note_with(Note::SkippedLines, &[Some(skipped)]);
        }
        self.done.push(partitions.finish(source));
    }

    /// Starts a new snapshot unless this one is of the same kind and group.
    fn enter(&mut self, kind: SourceKind, group: &'a str) {
        if self.now.kind.is_some_and(|current| current != kind || self.group != group) {
            self.flush();
        }
        (self.now.kind, self.group) = (Some(kind), group);
        self.now.group_type = self.tool.or(self.now.group_type);
    }

    /// A line about the group outside its table: a warning, rpk's summary, or the command that was run.
    fn summary(&mut self, line: &'a str, next: &str) -> bool {
        if let Some((group, rest)) = after(line, "onsumer group '").and_then(|rest| rest.split_once('\'')) {
            let is_empty = has(rest, "no active members");
            if is_empty || has(rest, "is rebalancing") {
                self.flush();
                self.enter(SourceKind::Group, group);
                self.state(if is_empty { "Empty" } else { "Assigning" });
            }
            return true;
        }
        if let Some(rest) = after(line, " --group") {
            self.flush();
            self.group = unquoted(first_word(rest.trim_start_matches('=')));
            let tools = [("kafka-share-groups", GroupType::Share), ("kafka-streams-groups", GroupType::Streams)];
            self.tool = tools.into_iter().find(|(name, _)| has(line, name)).map(|(_, group_type)| group_type);
        }
        let in_group = self.now.kind == Some(SourceKind::Group);
        match words(line)[..] {
            ["GROUP", group] if next.trim_start().starts_with("COORDINATOR") => {
                self.flush();
                self.enter(SourceKind::Group, group);
            }
            ["STATE", state] if in_group => self.state(state),
            ["BALANCER", name] if in_group => self.assignor(name),
            ["MEMBERS", count] if in_group => self.now.source.push(Field::Members, "", &[number(count)]),
            [label, ..] => return label.starts_with("COORDINATOR") || is_one_of(label, &["total-lag", "balancer"]),
            [] => {}
        }
        true
    }

    fn state(&mut self, state: &str) {
        if state == "Empty" {
            self.now.source.push(Field::Members, "", &[Some(0)]);
        } else if is_one_of(state, &["PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling"]) {
            self.now.source.add_note(Note::Rebalancing);
        }
    }

    fn assignor(&mut self, name: &str) {
        if name == "stream" {
            self.now.group_type = Some(GroupType::StreamsClassic);
        } else if let Some(id) = assignor_id(name) {
            self.now.source.push(Field::Assignor, id, &[]);
        }
    }

    fn row(&mut self, header: &Header, line: &'a str) -> Option<()> {
        let mut cells = header.cells(line);
        // rpk leaves the cells of a partition without a consumer blank.
        if self.is_rpk && header.index(Role::Consumer) == Some(cells.len()) {
            cells.resize(header.roles.len(), "-");
        }
        // The last cell of a truncated row may be incomplete.
        let is_cut = header.has(Role::Partition)
            && cells.len() < header.roles.len()
            && cells.len() <= header.index(Role::Consumer).map_or(usize::MAX, |owner| owner + 1);
        if is_cut {
            cells.pop();
        }
        let cell = |role| cells.get(header.index(role)?).copied();
        let group = cell(Role::Group).unwrap_or(self.group);
        if header.is_topic_list() {
            let (topic, count) = (cells.first().filter(|name| is_topic(name))?, number(cell(Role::PartitionCount)?)?);
            self.enter(SourceKind::Topics, group);
            self.now.source.push(Field::PartitionCount, topic, &[Some(count)]);
        } else if header.has(Role::Members) {
            let members = number(cells.last().filter(|_| cells.len() + 1 >= header.roles.len())?)?;
            self.enter(SourceKind::Group, group);
            self.now.source.push(Field::Members, "", &[Some(members)]);
            self.assignor(cell(Role::Assignor)?);
            // The assignor is blank during a rebalance.
            self.state(cell(if cells.len() < header.roles.len() { Role::Assignor } else { Role::State })?);
        } else if header.has(Role::PartitionCount) {
            let held = number(cell(Role::PartitionCount)?)?;
            self.enter(SourceKind::Group, group);
            let owner = self.now.partitions.consumer(cell(Role::Consumer)?, Some(held));
            if let Some(first) = header.index(Role::Assignment) {
                let count = if first + 1 == header.roles.len() { usize::MAX } else { 1 };
                cells.iter().skip(first).take(count).for_each(|text| self.assignment(text, owner));
            }
        } else if cell(Role::Partition)? == "-" {
            let id = cell(Role::Consumer).filter(|id| *id != "-")?;
            self.enter(SourceKind::Group, group);
            self.now.partitions.consumer(id, Some(0));
        } else {
            self.partition(header, group, &cell)?;
        }
        if let Some(id) = cell(Role::Consumer).filter(|id| !matches!(*id, "-" | "" | "none")) {
            let client = header.index(Role::Host).and_then(|host| cells.get(host + 1)).unwrap_or(&"");
            if let Some(client) = cell(Role::ClientId).filter(|client| *client != "-") {
                self.now.partitions.set_client_id(id, client);
            }
            self.now.libraries.push(library_of(client, group).or(library_of(id, group)));
            let has_epoch = cell(Role::Epoch).and_then(number).is_some();
            let of_member = if has_epoch { Some(GroupType::Consumer) } else { type_of_member(id, client) };
            // Only the tool for share groups writes `orders:0` without an epoch. Before 4.0, that for consumers wrote `orders(0)`.
            let is_share = !header.has(Role::Epoch) && cell(Role::Assignment).is_some_and(|text| text.contains(':'));
            self.now.group_type = match self.now.group_type.or(of_member) {
                Some(GroupType::Consumer) if is_share => Some(GroupType::Share),
                known => known,
            };
        }
        (!is_cut).then_some(())
    }

    fn partition(&mut self, header: &Header, group: &'a str, cell: &dyn Fn(Role) -> Option<&'a str>) -> Option<()> {
        let text = cell(Role::Partition)?;
        let (topic, partition) = match topic_partition(text) {
            Some(both) if !header.has(Role::Topic) && !is_one_of(both.0, &["partition", "part", "p"]) => both,
            _ if text.starts_with('-') => return None,
            _ => (cell(Role::Topic).unwrap_or(""), partition_number(text)?),
        };
        if !topic.is_empty() && !is_topic(topic) {
            return None;
        }
        let kind = if header.is_group() { SourceKind::Group } else { SourceKind::Counts };
        self.enter(kind, group);
        // A share group's start offset is its position, and comes without an end offset.
        let columns = VALUE_COLUMNS.into_iter();
        let columns = columns
            .filter(|(role, _)| header.has(*role) && (*role != Role::StartOffset || header.has(Role::EndOffset)));
        if columns.clone().any(|(_, field)| self.now.partitions.get(field, topic, partition).is_some()) {
            self.has_keys |= kind == SourceKind::Counts && self.rows > 0;
            self.flush();
            self.enter(kind, group);
        }
        // Without a commit, tools print -1 or librdkafka's -1001, and some subtract it from the end offset.
        let is_uncommitted = matches!(cell(Role::CommittedOffset), Some("-1" | "-1001"));
        if is_uncommitted && !self.now.source.has_note(Note::NoCommittedOffset) {
            self.now.source.add_note(Note::NoCommittedOffset);
        }
        let is_ahead = cell(Role::CommittedOffset).and_then(number).is_some()
            && cell(Role::Lag).and_then(|lag| number(lag.strip_prefix('-')?)).is_some_and(|by| by <= MAX_AHEAD);
        let partitions = &mut self.now.partitions;
        for (role, field) in columns.filter(|(role, _)| *role != Role::EndOffset || !header.has(Role::Records)) {
            let value = cell(role).and_then(|text| scaled(text, if field == Field::Bytes { 1024 } else { 1000 }));
            let value = value.or((field == Field::Lag && is_ahead).then_some(0));
            partitions.set(field, topic, partition, value.filter(|_| field != Field::Lag || !is_uncommitted));
        }
        if header.has(Role::Consumer) {
            let owner = cell(Role::Consumer)
                .map(|id| if matches!(id, "-" | "" | "none") { 0 } else { partitions.consumer(id, None) });
            partitions.set(Field::Owners, topic, partition, owner);
        }
        Some(())
    }

    /// `orders(0,1),` before Kafka 4.0, and `orders:0,1;payments:2` since.
    fn assignment(&mut self, text: &'a str, owner: u64) {
        for (topic, partitions) in text.split([';', ')']).filter_map(|part| unquoted(part).split_once(['(', ':'])) {
            for partition in partitions.split(',').filter_map(number).filter(|_| is_topic(topic)) {
                self.now.partitions.set(Field::Owners, topic, partition, Some(owner));
            }
        }
    }
}
