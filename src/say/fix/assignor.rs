//! The setting that selects an assignor, in the syntax of the consumers' library.

use alloc::{format, string::String};

use crate::{assignor::catalog::User, say::names};

const STRATEGY: &str = "partition.assignment.strategy";

/// The setting for `new`, followed by `old` where a rolling restart needs both.
pub(super) fn setting(new: &User, old: Option<&User>, client: Option<&str>) -> String {
    let line = old.and_then(|old| with_both(new.config, old.config)).unwrap_or_else(|| names::assignor_config(new));
    let (Some(client), Some((STRATEGY, value))) = (client, line.split_once('=')) else { return line };
    match client {
        "confluent-kafka-dotnet" => {
            let name = match value {
                "range" => "Range",
                "roundrobin" => "RoundRobin",
                _ => "CooperativeSticky",
            };
            format!("PartitionAssignmentStrategy = PartitionAssignmentStrategy.{name}")
        }
        "rust-rdkafka" => format!(".set(\"{STRATEGY}\", \"{value}\")"),
        "php-rdkafka" => format!("$conf->set('{STRATEGY}', '{value}');"),
        _ if client.starts_with("librdkafka") => line,
        _ => format!("\"{STRATEGY}\": \"{value}\""),
    }
}

/// One setting with the values of two: a group that runs takes a new assignor only where each member offers the old one as well.
fn with_both(new: &str, old: &str) -> Option<String> {
    // Several settings: the broker assigns, and asks no member what it offers.
    if new.contains(", ") {
        return None;
    }
    let (open, close) = match () {
        () if new.contains('{') => ('{', "}"),
        () if new.contains('[') => ('[', "]"),
        () if new.ends_with("())") => ('(', ")"),
        () => ('=', ""),
    };
    let (name, new) = new.split_once(open)?;
    let (of, old) = old.split_once(open)?;
    (name == of).then(|| format!("{name}{open}{},{old}", new.strip_suffix(close).unwrap_or(new)))
}

#[cfg(test)]
mod tests {
    use super::with_both;

    #[test]
    fn an_assignor_is_listed_beside_the_one_that_the_group_has() {
        let class = |name| alloc::format!("partition.assignment.strategy=org.apache.kafka.clients.consumer.{name}");
        let both = "partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer.StickyAssignor";
        assert_eq!(with_both(&class("RangeAssignor"), &class("StickyAssignor")).as_deref(), Some(both));
        let balancers = ["Range", "RoundRobin"]
            .map(|name| alloc::format!("GroupBalancers: []kafka.GroupBalancer{{kafka.{name}GroupBalancer{{}}}}"));
        assert_eq!(
            with_both(&balancers[0], &balancers[1]).as_deref(),
            Some("GroupBalancers: []kafka.GroupBalancer{kafka.RangeGroupBalancer{},kafka.RoundRobinGroupBalancer{}}")
        );
        let of_broker = |name| alloc::format!("group.protocol=consumer, group.remote.assignor={name}");
        assert_eq!(with_both(&of_broker("range"), &of_broker("uniform")), None);
    }
}
