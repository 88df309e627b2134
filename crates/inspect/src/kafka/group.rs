//! A consumer group's members and committed offsets.

use std::collections::BTreeSet;

use copartition::input::snapshot::{Group, Member};
use rdkafka::TopicPartitionList;
use rdkafka::consumer::Consumer;
use rdkafka::error::RDKafkaErrorCode;
use rdkafka::groups::GroupMemberInfo;

use super::client::{Client, cause, queued_errors};
use super::offsets::{self, ByTopic};
use super::topics::Layout;
use crate::Error;

/// Where a group's member runs.
#[non_exhaustive]
pub struct Process {
    pub client_id: String,
    pub host: String,
}

/// Members are known only on the classic protocol: brokers describe other groups as dead, or not at all.
pub fn describe(client: &Client, name: &str, processes: &mut Vec<Process>) -> Group {
    let unknown = Group { name: name.into(), ..Group::default() };
    let Ok(list) = client.fetch_group_list(Some(name), client.context().timeout) else { return unknown };
    let Some(info) = list.groups().iter().find(|info| info.name() == name) else { return unknown };
    let is_rebalancing = matches!(info.state(), "PreparingRebalance" | "CompletingRebalance");
    let is_active = (is_rebalancing || info.state() == "Stable") && info.protocol_type() == "consumer";
    if !is_active && info.state() != "Empty" {
        return unknown;
    }
    let member = |info: &GroupMemberInfo| {
        Some(Member { id: info.id().into(), partitions: assignment(info.assignment().unwrap_or_default())? })
    };
    processes.extend(info.members().iter().map(|info| Process {
        client_id: info.client_id().into(),
        host: info.client_host().trim_start_matches('/').into(),
    }));
    let members = info.members().iter().map(member).collect();
    Group { assignor: info.protocol().into(), is_rebalancing, members, ..unknown }
}

/// Parses a `ConsumerProtocolAssignment`: a version, then topics with their partitions.
fn assignment(mut bytes: &[u8]) -> Option<Vec<(String, usize)>> {
    let number = |bytes: &mut &[u8], size: usize| {
        Some(bytes.split_off(..size)?.iter().fold(0_usize, |number, byte| number << 8 | usize::from(*byte)))
    };
    let mut partitions = Vec::new();
    if bytes.is_empty() {
        return Some(partitions);
    }
    let _version = number(&mut bytes, 2)?;
    for _ in 0..number(&mut bytes, 4)? {
        let length = number(&mut bytes, 2)?;
        let topic = str::from_utf8(bytes.split_off(..length)?).ok()?;
        for _ in 0..number(&mut bytes, 4)? {
            partitions.push((topic.into(), number(&mut bytes, 4)?));
        }
    }
    Some(partitions)
}

/// The committed offsets of the client's group, in one request.
pub fn committed(client: &Client, layouts: &[Layout]) -> Result<ByTopic, Error> {
    let mut list = TopicPartitionList::new();
    for layout in layouts {
        for partition in (0..).take(layout.leaders.len()) {
            list.add_partition(&layout.name, partition);
        }
    }
    let list = client.committed_offsets(list, client.context().timeout).map_err(|error| {
        // Without access to the group, the request waits for a coordinator until it times out.
        let denied = Some(RDKafkaErrorCode::GroupAuthorizationFailed);
        Error::Group(cause(
            &queued_errors(client).find(|queued| queued.rdkafka_error_code() == denied).unwrap_or(error),
        ))
    })?;
    list.elements()
        .iter()
        .find_map(|entry| entry.error().err())
        .map_or(Ok(()), |error| Err(Error::Group(cause(&error))))?;
    Ok(offsets::by_topic(layouts, &[list]))
}

/// The topics for which the group has an assignment or a committed offset.
pub fn reads(client: &Client, group: &Group, layouts: &[Layout]) -> Result<BTreeSet<String>, Error> {
    let assigned = group.members.iter().flatten().flat_map(|member| &member.partitions);
    let mut topics: BTreeSet<_> = assigned.map(|(topic, _)| topic.clone()).collect();
    for (layout, offsets) in layouts.iter().zip(committed(client, layouts)?) {
        topics.extend(offsets.iter().any(Option::is_some).then(|| layout.name.clone()));
    }
    if topics.is_empty() { Err(Error::UnknownGroup(group.name.clone())) } else { Ok(topics) }
}

#[cfg(test)]
mod tests {
    #[test]
    fn an_assignment_is_parsed_whole_or_not_at_all() {
        let bytes = b"\0\x03\0\0\0\x01\0\x02ab\0\0\0\x02\0\0\0\x01\0\0\x01\0\xff\xff\xff\xff";
        assert_eq!(super::assignment(bytes), Some(vec![("ab".into(), 1), ("ab".into(), 256)]));
        assert_eq!(super::assignment(&bytes[..20]), None);
        assert_eq!(super::assignment(b""), Some(Vec::new()));
    }
}
