//! A consumer group as an assignor sees it, and what it answers.

use alloc::{format, string::String, vec::Vec};

/// A consumer group at the start of a rebalance: the input of an assignor.
///
/// ```
/// use copartition::assignor::{Assignor, Group};
///
/// let group = Group::even(&[("orders", 6), ("payments", 8)], 2);
/// assert_eq!(group.members.len(), 2);
/// assert!(Assignor::Range.assign(&group).is_some());
/// ```
#[doc(alias = "consumer group")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The topics, in the order of the cluster metadata. All other types refer to a topic by its index in this list.
    pub topics: Vec<Topic>,
    /// The members (consumers), in the order in which the broker lists them.
    pub members: Vec<Member>,
    /// The index in `members` of the group leader, which computes the assignment for client-side assignors.
    pub leader: u32,
}

/// A topic's metadata, as an assignor sees it.
///
/// ```
/// use copartition::assignor::Topic;
///
/// let orders = Topic { name: "orders".into(), partitions: 6, ..Topic::default() };
/// assert!(orders.id.is_none());
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topic {
    /// The topic name. Many assignors process topics in the order of their names.
    pub name: String,
    /// The partition count; 0 if the topic has no partitions or is unknown to the cluster.
    pub partitions: u32,
    /// The 16-byte topic id as a big-endian number. If `None`, the topic's index in [`Group::topics`] is used instead.
    pub id: Option<u128>,
    /// The racks of each partition's replicas, indexed by partition. Partitions beyond the end of the list have no racks.
    pub racks: Vec<Vec<String>>,
    /// The partition numbers in the order of the cluster metadata, for clients that assign in that order. Empty means ascending order.
    pub order: Vec<u32>,
    /// The traffic of each partition in any unit, indexed by partition. Partitions beyond the end of the list have weight 1. Only
    /// [`Assignor::Copartition`](super::Assignor::Copartition) uses weights.
    pub weights: Vec<u64>,
}

/// A member of a consumer group: one consumer, with its subscription and the partitions it owns.
///
/// ```
/// use copartition::assignor::{Member, Partition};
///
/// let owned = vec![Partition { topic: 0, number: 5 }];
/// let member = Member { id: "consumer-1".into(), subscriptions: vec![0, 1], owned, ..Member::default() };
/// assert!(member.generation.is_none());
/// ```
#[doc(alias = "consumer")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    /// The member id, unique in the group. Many assignors sort members by it, so it affects which partitions a member gets.
    pub id: String,
    /// The subscribed topics, as indexes into [`Group::topics`], in subscription order and without duplicates.
    pub subscriptions: Vec<u32>,
    /// The partitions that the member reports as owned, in the reported order. For server-side assignors, its previous assignment.
    pub owned: Vec<Partition>,
    /// The group generation in which the member owned those partitions; `None` for a new member.
    pub generation: Option<i32>,
    /// The `group.instance.id` of a static member; `None` for a dynamic member.
    pub instance_id: Option<String>,
    /// The consumer's `client.rack`; `None` if it is not set. Rack-aware assignors compare it with [`Topic::racks`].
    pub rack: Option<String>,
}

/// A topic partition, identified by topic index and partition number. Ordered by topic, then by number.
///
/// ```
/// use copartition::assignor::Partition;
///
/// assert!(Partition { topic: 0, number: 9 } < Partition { topic: 1, number: 0 });
/// ```
#[doc(alias = "TopicPartition")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Partition {
    /// The topic's index in [`Group::topics`].
    pub topic: u32,
    /// The partition number, from 0.
    pub number: u32,
}

/// One entry of an [`Assignment`]: a partition and the member it is assigned to.
///
/// ```
/// use copartition::assignor::{Held, Partition};
///
/// let held = Held { partition: Partition { topic: 0, number: 5 }, member: 1 };
/// assert_eq!(held.partition.number, 5);
/// ```
#[doc(alias = "assigned partition")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held {
    /// The assigned topic partition.
    pub partition: Partition,
    /// The index in [`Group::members`] of the member that the partition is assigned to.
    pub member: u32,
}

/// The result of a rebalance: the partitions assigned to each member of a group.
///
/// ```
/// use copartition::assignor::{Assignor, Group};
///
/// let assigned = Assignor::RoundRobin.assign(&Group::even(&[("orders", 3)], 2)).ok_or("it throws")?;
/// assert_eq!(assigned.held.iter().map(|held| held.member).collect::<Vec<_>>(), [0, 1, 0]);
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Assignment {
    /// The assigned partitions with their members, sorted by topic index, then by partition number.
    ///
    /// Where the real assignor does the same, a partition can be missing (unassigned), exceed the topic's partition count, or be assigned
    /// to two members.
    pub held: Vec<Held>,
}

impl Group {
    /// Creates a group of `members` new consumers that all subscribe to all `topics`, given as `(name, partition count)`.
    ///
    /// Member ids are `member-1`, `member-2` and so on, zero-padded to the same width (`member-01` in a group of 10), so that they sort in
    /// numeric order. The first member is the leader.
    ///
    /// ```
    /// use copartition::assignor::Group;
    ///
    /// let group = Group::even(&[("orders", 6), ("payments", 6)], 10);
    /// assert_eq!(group.members[0].id, "member-01");
    /// assert_eq!(group.members[9].subscriptions, [0, 1]);
    /// ```
    #[doc(alias = "new")]
    pub fn even(topics: &[(&str, u32)], members: u32) -> Self {
        let width = members.checked_ilog10().unwrap_or(0) as usize + 1;
        let id = |number: u32| format!("member-{number:0width$}");
        let subscriptions: Vec<u32> = (0..).zip(topics).map(|(place, _)| place).collect();
        let topic = |(name, partitions): &(&str, u32)| Topic {
            name: (*name).into(),
            partitions: *partitions,
            ..Topic::default()
        };
        let member = |number| Member { id: id(number), subscriptions: subscriptions.clone(), ..Member::default() };
        Self { topics: topics.iter().map(topic).collect(), members: (1..=members).map(member).collect(), leader: 0 }
    }

    /// The group after a rebalance: each member owns the partitions that `assigned` gave it, and the generation is incremented.
    ///
    /// Every member gets the highest generation in the group plus 1, or 0 if all members are new.
    ///
    /// ```
    /// use copartition::assignor::{Assignor, Group};
    ///
    /// let group = Group::even(&[("orders", 6)], 2);
    /// let assigned = Assignor::Sticky.assign(&group).ok_or("it throws")?;
    /// let next = group.after(&assigned);
    /// assert_eq!(next.members[0].owned, assigned.of(0));
    /// assert_eq!(next.members[0].generation, Some(0));
    /// # Ok::<(), &str>(())
    /// ```
    #[must_use]
    pub fn after(mut self, assigned: &Assignment) -> Self {
        let last = self.members.iter().filter_map(|member| member.generation).max().unwrap_or(-1);
        for member in &mut self.members {
            member.owned.clear();
            member.generation = Some(last.saturating_add(1));
        }
        for held in &assigned.held {
            if let Some(member) = self.members.get_mut(held.member as usize) {
                member.owned.push(held.partition);
            }
        }
        self
    }

    /// The partitions of a topic; 0 of one that is not there.
    pub(super) fn partitions(&self, topic: u32) -> u32 {
        self.topics.get(topic as usize).map_or(0, |topic| topic.partitions)
    }

    pub(super) fn subscribes(&self, member: usize, topic: u32) -> bool {
        let subscriptions = &self.members[member].subscriptions;
        // Usually every member lists all topics in order, which needs no search.
        subscriptions.get(topic as usize) == Some(&topic) || subscriptions.contains(&topic)
    }

    /// The members that subscribe to a topic, as the broker lists them.
    pub(super) fn subscribers(&self, topic: u32) -> impl Iterator<Item = usize> {
        (0..self.members.len()).filter(move |&member| self.subscribes(member, topic))
    }

    /// The name of a topic.
    pub(super) fn name(&self, topic: u32) -> &str {
        self.topics.get(topic as usize).map_or("", |topic| &topic.name)
    }

    /// The partition number at a place in the cluster's list of a topic.
    pub(super) fn listed(&self, topic: u32, place: u32) -> u32 {
        self.topics.get(topic as usize).and_then(|topic| topic.order.get(place as usize)).copied().unwrap_or(place)
    }

    /// The generation of a member, -1 for none, as Java counts.
    pub(super) fn generation(&self, member: usize) -> i32 {
        self.members[member].generation.unwrap_or(-1)
    }
}

impl Assignment {
    /// The partitions assigned to the member with this index, sorted by topic, then by number. Empty for an idle or unknown member.
    ///
    /// ```
    /// use copartition::assignor::Assignment;
    ///
    /// assert_eq!(Assignment::default().of(0), []);
    /// ```
    pub fn of(&self, member: u32) -> Vec<Partition> {
        self.held.iter().filter(|held| held.member == member).map(|held| held.partition).collect()
    }
}
