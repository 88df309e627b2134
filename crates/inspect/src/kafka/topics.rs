//! Which topics to read, their leaders and their cleanup policy.

use std::time::Duration;

use copartition::scenario::MAX_PARTITIONS;
use rdkafka::admin::{AdminClient, AdminOptions, OwnedResourceSpecifier, ResourceSpecifier};
use rdkafka::client::DefaultClientContext;
use rdkafka::error::RDKafkaErrorCode;
use rdkafka::metadata::MetadataTopic;

use super::client::{Client, describe, metadata};
use super::{Request, Settings};
use crate::{Error, Gap, unreadable};

pub struct Layout {
    pub name: String,
    /// The leader of each partition; `None` if it has none, or it did not answer.
    pub leaders: Vec<Option<i32>>,
    /// The partitions without a leader.
    pub offline: Option<Gap>,
}

impl Layout {
    /// As in `orders [1, 4] (broker 2)`.
    pub fn label(&self, partitions: &[usize], brokers: &[i32]) -> String {
        let brokers: Vec<_> = brokers.iter().map(i32::to_string).collect();
        format!("{} {partitions:?} (broker {})", self.name, brokers.join(", "))
    }
}

pub fn select(client: &Client, request: &Request, gaps: &mut Vec<Gap>) -> Result<Vec<Layout>, Error> {
    let mut layouts = Vec::new();
    if request.topics.is_empty() {
        let all = metadata(client, None)?;
        let wanted = all.topics().iter().filter(|topic| (request.filter)(topic.name()));
        layouts.extend(wanted.filter_map(|topic| layout(topic, gaps)));
        layouts.sort_by(|one, other| one.name.cmp(&other.name));
    }
    // The list of all topics omits those that are denied, so named ones are requested by name.
    for name in request.topics {
        for topic in metadata(client, Some(name))?.topics() {
            if topic.error().map(RDKafkaErrorCode::from) == Some(RDKafkaErrorCode::UnknownTopicOrPartition) {
                return Err(Error::UnknownTopic(name.clone()));
            }
            layouts.extend(layout(topic, gaps));
        }
    }
    Ok(layouts)
}

fn layout(topic: &MetadataTopic, gaps: &mut Vec<Gap>) -> Option<Layout> {
    if let Some(error) = topic.error() {
        gaps.push(unreadable(topic.name(), &describe(error.into())));
        return None;
    }
    let mut partitions: Vec<_> = topic.partitions().iter().collect();
    if !(1..=MAX_PARTITIONS as usize).contains(&partitions.len()) {
        gaps.push(unreadable(topic.name(), &format!("{} partitions", partitions.len())));
        return None;
    }
    partitions.sort_by_key(|partition| partition.id());
    let leaders: Vec<_> = partitions.iter().map(|partition| Some(partition.leader()).filter(|id| *id >= 0)).collect();
    let offline: Vec<_> = (0..leaders.len()).filter(|partition| leaders[*partition].is_none()).collect();
    let mut replicas: Vec<_> =
        offline.iter().flat_map(|partition| partitions[*partition].replicas()).copied().collect();
    replicas.sort_unstable();
    replicas.dedup();
    let layout = Layout { name: topic.name().into(), leaders, offline: None };
    let gap = unreadable(&layout.label(&offline, &replicas), &describe(RDKafkaErrorCode::LeaderNotAvailable));
    Some(Layout { offline: (!offline.is_empty()).then_some(gap), ..layout })
}

/// The compacted topics among these; `None` if a policy could not be read.
pub fn compacted(settings: &Settings, layouts: &[Layout], timeout: Duration) -> Option<Vec<String>> {
    // Any broker has the configuration. The default, the controller, may be down.
    let live_broker = layouts.iter().flat_map(|layout| &layout.leaders).find_map(|leader| *leader)?;
    let admin: AdminClient<DefaultClientContext> = settings.config().create().ok()?;
    let resources: Vec<_> = layouts.iter().map(|layout| ResourceSpecifier::Topic(&layout.name)).collect();
    let options = AdminOptions::new().request_timeout(Some(timeout)).broker_id(live_broker);
    let mut compacted = Vec::new();
    for resource in futures_executor::block_on(admin.describe_configs(&resources, &options)).ok()? {
        let resource = resource.ok()?;
        if resource.get("cleanup.policy")?.value.as_ref()?.contains("compact")
            && let OwnedResourceSpecifier::Topic(name) = resource.specifier
        {
            compacted.push(name);
        }
    }
    Some(compacted)
}
