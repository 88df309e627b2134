//! The settings that an answer can depend on, and whether a scenario only assumes their values.

use alloc::{borrow::Cow, format};
use serde::{Serialize, Serializer};

use super::{
    Consumers, DEFAULT_PATTERNS, DEFAULT_SCHEMA, Keyed, Panel, Scenario, Topic, TopicId, link::topics::SECOND_TOPIC,
};

/// A value that an answer can depend on, and that the user may not have given. It is serialized as its [field](Self::field).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Setting {
    /// Whether there is a second topic. It is assumed if topic B is left over from an example.
    Topics,
    /// A topic's partition count.
    Partitions(TopicId),
    /// The number of consumers in the group.
    Consumers,
    /// The client of a topic's producer, and so its partitioner.
    Client(TopicId),
    /// A topic's key format.
    Format(TopicId),
    /// The schema id in a topic's keys, for a Schema Registry format.
    Schema(TopicId),
    /// The group's assignor.
    Assignor,
    /// The number of Redis masters.
    Masters,
    /// The Redis key pattern of topic A or B.
    Pattern(TopicId),
    /// The keys. They are never assumed: an own scenario has none until the user gives some.
    Keys,
}

impl Setting {
    /// The name of the [link](super::link) field that sets the value, such as `a`, `b.client`, `topics`, `members` or `masters`.
    pub fn field(self) -> Cow<'static, str> {
        match self {
            Self::Topics => "topics".into(),
            Self::Partitions(topic) => topic.id(),
            Self::Consumers => "members".into(),
            Self::Client(topic) => format!("{topic}.client").into(),
            Self::Format(topic) => format!("{topic}.format").into(),
            Self::Schema(topic) => format!("{topic}.schema").into(),
            Self::Assignor => "assignor".into(),
            Self::Masters => "masters".into(),
            Self::Pattern(topic) => topic.select("redis.a", "redis.b").into(),
            Self::Keys => "rows".into(),
        }
    }

    /// The value that a link field sets; `None` for a field that sets none of these.
    pub fn set_by(field: &str) -> Option<Self> {
        match field.split_once('.').unwrap_or((field, "")) {
            ("topics", "") => Some(Self::Topics),
            ("members", "") => Some(Self::Consumers),
            ("assignor", "") => Some(Self::Assignor),
            ("rows", "") => Some(Self::Keys),
            ("masters", "") | ("redis", "layout") => Some(Self::Masters),
            ("redis", topic @ ("a" | "b")) => TopicId::from_id(topic).map(Self::Pattern),
            (topic, "" | "shards") => TopicId::from_id(topic).map(Self::Partitions),
            (topic, "client") => TopicId::from_id(topic).map(Self::Client),
            (topic, "format") => TopicId::from_id(topic).map(Self::Format),
            (topic, "schema") => TopicId::from_id(topic).map(Self::Schema),
            _ => None,
        }
    }

    /// The Kafka topic that it belongs to.
    pub const fn topic(self) -> Option<TopicId> {
        match self {
            Self::Partitions(topic) | Self::Client(topic) | Self::Format(topic) | Self::Schema(topic) => Some(topic),
            _ => None,
        }
    }

    /// The same setting of another topic. One that belongs to no topic is unchanged.
    #[must_use]
    pub const fn for_topic(self, topic: TopicId) -> Self {
        match self {
            Self::Partitions(_) => Self::Partitions(topic),
            Self::Client(_) => Self::Client(topic),
            Self::Format(_) => Self::Format(topic),
            Self::Schema(_) => Self::Schema(topic),
            other => other,
        }
    }

    /// Whether [`Scenario::assumed`] tracks it, rather than [`Scenario::explicit`]. Links list only these as assumed.
    pub(super) const fn can_be_listed(self) -> bool {
        matches!(self, Self::Topics | Self::Partitions(_) | Self::Client(_) | Self::Consumers | Self::Masters)
    }
}

impl Serialize for Setting {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.field())
    }
}

impl Scenario {
    /// Every setting that the scenario has.
    pub(crate) fn settings(&self) -> impl Iterator<Item = Setting> {
        let of_topic =
            |(id, _)| [Setting::Partitions(id), Setting::Client(id), Setting::Format(id), Setting::Schema(id)];
        [Setting::Topics, Setting::Consumers, Setting::Assignor, Setting::Masters, Setting::Keys]
            .into_iter()
            .chain(TopicId::PAIR.map(Setting::Pattern))
            .chain(self.topics().flat_map(of_topic))
    }

    /// Whether the user has not given a value.
    #[doc(hidden)]
    pub fn assumes(&self, setting: Setting) -> bool {
        let has_default = match setting {
            Setting::Format(id) => self.topic(id).is_some_and(|topic| topic.format.id() == topic.client.writes().id()),
            Setting::Schema(id) => self.topic(id).is_some_and(|topic| topic.schema == DEFAULT_SCHEMA),
            Setting::Assignor => self.assignor_id() == Consumers::default().assignor.id(),
            Setting::Pattern(id) => {
                id.select(&self.redis.pattern_a, &self.redis.pattern_b) == DEFAULT_PATTERNS[id.index()]
            }
            _ => return self.assumed.contains(&setting),
        };
        self.is_own && has_default && !self.explicit.contains(&setting)
    }

    /// Whether a value is only a placeholder: the scenario is the user's own, does not set it, and does not take it as given.
    pub(crate) fn is_placeholder(&self, setting: Setting) -> bool {
        self.is_own && self.assumes(setting) && !self.takes_as_given(setting)
    }

    /// Lets assumed values count as given, for a reader who sees them. It has no effect on a scenario that describes a real cluster.
    #[cfg(feature = "svg")]
    #[doc(hidden)]
    pub fn take_as_given(&mut self, is_on: bool) {
        let has_records = self.topics().any(|(id, _)| !self.records_of(id).is_empty());
        let describes_cluster = has_records || !self.observed.is_empty() || self.data.counted().is_some();
        self.is_as_given = is_on && !describes_cluster;
    }

    /// Whether the page supplied the second of two topics, and the user has set nothing in it.
    pub(crate) fn has_untouched_second_topic(&self) -> bool {
        let Topic { name, pattern, null_share, keyed, .. } = &self.b;
        self.is_as_given
            && self.topic_count() == 2
            && [Setting::Partitions, Setting::Client].iter().all(|setting| self.assumes(setting(TopicId::B)))
            && (self.b.format == self.a.format || self.assumes(Setting::Format(TopicId::B)))
            && (*keyed == self.a.keyed || *keyed == Keyed::default())
            && (&**name, &**pattern, *null_share) == (SECOND_TOPIC, &*Topic::default_for(TopicId::B).pattern, 0)
            && self.view.load_of_b != Some(true)
    }

    /// Two values have a meaning while they are unset, which they keep.
    fn takes_as_given(&self, setting: Setting) -> bool {
        let panel = self.view.panel;
        self.is_as_given
            && match setting {
                // The other panels show no group, and answer for one that keeps matching partitions together.
                Setting::Consumers => matches!(panel, Panel::Consumers | Panel::Plan | Panel::Lag | Panel::Records),
                // A plan without a count is for a new topic.
                Setting::Partitions(_) => panel != Panel::Plan || self.compares_topics(),
                _ => true,
            }
    }

    /// Records that a value was given or observed.
    pub(super) fn confirm(&mut self, setting: Setting) {
        if setting.can_be_listed() {
            self.assumed.retain(|other| *other != setting);
        } else {
            self.explicit.insert(setting);
        }
    }

    /// Adds a setting to [`assumed`](Self::assumed).
    pub(super) fn assume(&mut self, setting: Setting) {
        self.assumed.retain(|other| *other != setting);
        self.assumed.push(setting);
    }
}
