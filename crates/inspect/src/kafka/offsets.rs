//! Earliest and end offsets, with one request per broker.

use std::collections::{BTreeMap, HashMap};
use std::thread;

use rdkafka::consumer::Consumer;
use rdkafka::{Offset, TopicPartitionList};

use super::client::{Client, cause};
use super::topics::Layout;
use crate::{Gap, unreadable};

/// Offsets by topic and partition.
pub type ByTopic = Vec<Vec<Option<u64>>>;

/// A broker that fails is removed from `layouts`, so that it is waited for only once.
pub fn read(client: &Client, layouts: &mut [Layout], which: Offset, gaps: &mut Vec<Gap>) -> ByTopic {
    let mut by_leader = BTreeMap::<i32, TopicPartitionList>::new();
    for layout in &*layouts {
        for (partition, leader) in (0..).zip(&layout.leaders) {
            if let Some(leader) = leader {
                by_leader.entry(*leader).or_default().add_partition(&layout.name, partition);
            }
        }
    }
    let ask = |mut list: TopicPartitionList| {
        list.set_all_offsets(which)?;
        client.offsets_for_times(list, client.context().timeout)
    };
    let mut lists = Vec::new();
    thread::scope(|scope| {
        let requests: Vec<_> = by_leader.into_iter().map(|(id, list)| (id, scope.spawn(move || ask(list)))).collect();
        for (id, request) in requests {
            match request.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)) {
                Ok(list) => lists.push(list),
                Err(error) => {
                    for layout in &mut *layouts {
                        let lost = layout.leaders.iter_mut().enumerate().filter_map(|(partition, leader)| {
                            leader.take_if(|leader| *leader == id).map(|_| partition)
                        });
                        let lost: Vec<_> = lost.collect();
                        gaps.extend(
                            (!lost.is_empty()).then(|| unreadable(&layout.label(&lost, &[id]), &cause(&error))),
                        );
                    }
                }
            }
        }
    });
    for entry in lists.iter().flat_map(TopicPartitionList::elements) {
        let gap = entry.error().err().map(|error| unreadable(entry.topic(), &cause(&error)));
        gaps.extend(gap.filter(|gap| !gaps.contains(gap)));
    }
    by_topic(layouts, &lists)
}

pub fn by_topic(layouts: &[Layout], lists: &[TopicPartitionList]) -> ByTopic {
    let offsets: HashMap<_, _> = lists.iter().flat_map(TopicPartitionList::to_topic_map).collect();
    let of_topic = |layout: &Layout| {
        let offset = |partition| number(*offsets.get(&(layout.name.clone(), partition))?);
        (0..).take(layout.leaders.len()).map(offset).collect()
    };
    layouts.iter().map(of_topic).collect()
}

/// `None` for an unset or symbolic offset.
pub fn number(offset: Offset) -> Option<u64> {
    offset.to_raw()?.try_into().ok()
}
