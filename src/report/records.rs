//! A join or a resize, replayed record by record as a deterministic list of events.
//!
//! ```
//! use copartition::{report::report, scenario::link};
//!
//! let (scenario, issues) = link::read("v1:panel=records", None);
//! let records = report(&scenario, issues).records.ok_or("a replay")?;
//! let misses = records.miss_share.ok_or("a join")?;
//! assert_eq!((misses.consumer, misses.partition, misses.global), (0.72, 0.96, 0.0));
//! let first = records.lookups.iter().find(|lookup| !lookup.hit).ok_or("a miss")?;
//! assert_eq!((first.key.as_deref(), first.consumer_a, first.consumer_b), (Some("BBRI"), Some(0), Some(2)));
//! # Ok::<(), &str>(())
//! ```

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{Places, Settings, TopicSettings, consumers::owner};
use crate::{
    partitioner::Placement,
    rng::SplitMix64,
    scenario::{
        Topic, TopicId,
        replay::{Store, Story},
    },
};

pub(super) mod join;
mod misses;
pub(super) mod resize;

pub use join::{Lookup, MissCause};
pub use misses::MissShare;
#[cfg(feature = "chart")]
pub(crate) use resize::NEWEST;
pub use resize::{ReadOrder, Resize};

/// The maximum number of keys in a replay, apart from the pinned one.
pub const MAX_KEYS: usize = 10;
/// The replayed keys are chosen from this many of the heaviest, so that the search ends even if none has a partition.
const MAX_CANDIDATES: usize = 1_000;

/// The replay of the Records panel.
#[doc(alias = "replay")]
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RecordsReport {
    /// The story that is replayed.
    pub story: Story,
    /// The number of steps played, from 0 to `steps`.
    pub step: u32,
    /// The number of steps.
    pub steps: u32,
    /// The link fields that keep the current step and key while other settings change.
    pub place: String,
    /// The events in order. Empty if nothing can be replayed; [`Report::answer`](super::Report::answer) then says why.
    pub events: Vec<Event>,
    /// Whether the link field `pin` can name a key that is not in the data, which is then replayed too.
    pub accepts_key: bool,
    /// The [label](super::label()) of a pinned key that cannot be replayed, because it is rejected or has no fixed partition.
    pub rejected_key: Option<String>,
    /// Where the join looks keys up.
    pub lookup: Store,
    /// The share of all of topic B's traffic that the join misses, for each kind of store; `None` unless a join is replayed.
    pub miss_share: Option<MissShare>,
    /// The replayed keys of a join: the heaviest, a record without a key if topic B has any, and the pinned key.
    pub lookups: Vec<Lookup>,
    /// The topic that a resize is about: `a` or `b`.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "'a' | 'b'"))]
    pub of: &'static str,
    /// That topic's partition count before and after the resize.
    pub counts: [u32; 2],
    /// The followed key and the backlog; `None` unless a resize is replayed.
    pub resize: Option<Resize>,
}

/// One thing that happens in a replay. A field that does not apply to its kind is `None`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Event {
    /// The step that it belongs to, from 1. All values of a join are sent in step 1.
    pub step: u32,
    /// What happens.
    pub kind: EventKind,
    /// The [label](super::label()) of the record's key.
    pub key: Option<String>,
    /// The record's partition. For a producer that does not use the key, it is one possible partition.
    pub partition: Option<u32>,
    /// The number of the consumer that reads the record.
    pub consumer: Option<u32>,
    /// The sample value that is stored or found in a join, or the record's version in a resize.
    pub value: Option<u32>,
    /// The turn in which a record of a resize is read, from 1. Each turn reads one record from every partition.
    pub turn: Option<u64>,
    /// The result of a lookup, or of a read that decides the stored value.
    pub outcome: Option<EventOutcome>,
}

/// The kind of an [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventKind {
    /// A record of topic A is sent, read and stored under its key.
    Value,
    /// A record of topic B is sent and read, and looks its key up.
    Lookup,
    /// The backlog is waiting in the partitions.
    Backlog,
    /// The topic gets its new partition count, or the new topic is created.
    Resize,
    /// The followed key's newest record is sent.
    Send,
    /// A record of the followed key is read, and overwrites the stored value.
    Read,
}

/// The result of an [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventOutcome {
    /// The lookup finds its value.
    Hit,
    /// The lookup finds its value only because one consumer happens to read two different partitions.
    Luck,
    /// The lookup does not find its value.
    Miss,
    /// An older record overwrites a newer one.
    Stale,
    /// The last record to be read is the newest.
    Newest,
}

impl Event {
    const fn new(step: u32, kind: EventKind) -> Self {
        Self { step, kind, key: None, partition: None, consumer: None, value: None, turn: None, outcome: None }
    }

    fn of_record(step: u32, kind: EventKind, key: Option<&str>, route: &Route) -> Self {
        let (partition, consumer) = (Some(route.partition), Some(route.consumer));
        Self { key: key.map(String::from), partition, consumer, ..Self::new(step, kind) }
    }
}

impl EventKind {
    /// The kind's id, as in JSON.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Value => "value",
            Self::Lookup => "lookup",
            Self::Backlog => "backlog",
            Self::Resize => "resize",
            Self::Send => "send",
            Self::Read => "read",
        }
    }
}

impl EventOutcome {
    /// The outcome's id, as in JSON.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Hit => "hit",
            Self::Luck => "luck",
            Self::Miss => "miss",
            Self::Stale => "stale",
            Self::Newest => "newest",
        }
    }
}

impl RecordsReport {
    /// The settings of the topic that a resize is about.
    pub fn topic<'a>(&self, settings: &'a Settings) -> &'a TopicSettings {
        TopicId::named(self.of).select(&settings.a, &settings.b)
    }

    /// The last event of a step; `None` for step 0 and past the end.
    pub fn event(&self, step: u32) -> Option<&Event> {
        self.events.iter().rfind(|event| event.step == step)
    }

    /// Sets the events, and opens at the `asked` step, the first problem or the end.
    fn play(&mut self, events: Vec<Event>, asked: Option<u32>) {
        let is_problem = |event: &&Event| matches!(event.outcome, Some(EventOutcome::Miss | EventOutcome::Stale));
        let first_problem = events.iter().find(is_problem).map(|event| event.step);
        self.steps = events.last().map_or(0, |event| event.step);
        self.step = asked.or(first_problem).map_or(self.steps, |step| step.min(self.steps));
        // A replay that was not stopped anywhere, and a finished resize, are better opened anew.
        let is_open = asked.or(first_problem).is_none() || (self.story == Story::Resize && self.step == self.steps);
        self.place = if is_open { "records.step=".into() } else { alloc::format!("records.step={}", self.step) };
        self.events = events;
    }
}

/// A record's way from its producer to a consumer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Route {
    /// The serialized key; `None` for a null key.
    pub bytes: Option<Vec<u8>>,
    /// The number whose remainder is the partition, if the partitioner works that way.
    pub hash: Option<u32>,
    pub partition: u32,
    /// Whether the producer always chooses this partition.
    pub is_fixed: bool,
    pub consumer: u32,
}

impl Route {
    /// `None` if the record is rejected or its partition cannot be computed. `seed` selects the partition where the key does not.
    fn new(topic: &Topic, key: Option<&[u8]>, owners: &[Option<u32>], seed: u32) -> Option<Self> {
        let bytes = key.map(|key| topic.written().bytes(key).map(Vec::from)).transpose().ok()?;
        let (placement, count) = (topic.place(bytes.as_deref()), topic.partitions.get());
        let partition = match placement {
            Placement::At(partition) => partition,
            Placement::Refused | Placement::NotText => return None,
            Placement::NotComputed if key.is_some() => return None,
            _ => SplitMix64::new(seed.into()).below(count),
        };
        let partitioner = topic.partitioner();
        let hash = partitioner.digest(bytes.as_deref()).ok().and_then(|digest| partitioner.dividend(digest));
        Some(Self {
            hash: hash.filter(|hash| hash % count == partition),
            is_fixed: placement == Placement::At(partition),
            consumer: owner(owners, Some(partition))?,
            bytes,
            partition,
        })
    }
}

/// A row to replay: its id, unless it is not in the data, and its key in topics A and B.
#[derive(Clone, Copy, PartialEq)]
struct Row<'a> {
    id: Option<u32>,
    keys: [Option<&'a [u8]>; 2],
}

impl<'a> Row<'a> {
    fn new(places: &Places<'a>, id: u32) -> Self {
        let columns = [0, usize::from(places.rows.columns().len() > 1)];
        Self { id: Some(id), keys: columns.map(|column| places.rows.cell(id as usize, column)) }
    }

    fn heaviest(places: &Places<'a>) -> Vec<Self> {
        places.ranked().keys().take(MAX_CANDIDATES).map(|key| Self::new(places, key.id)).collect()
    }

    fn label(self) -> Option<String> {
        self.keys[0].or(self.keys[1]).map(super::label)
    }

    fn pinned(places: &Places<'a>) -> Option<Self> {
        let own = || Some(places.scenario.view.pin.as_deref()?).filter(|_| accepts_key(places));
        places.pin.map(|id| Self::new(places, id)).or_else(|| Some(Self { id: None, keys: [Some(own()?); 2] }))
    }
}

/// Whether a typed key is a whole record key in both topics.
pub(super) fn accepts_key(places: &Places) -> bool {
    let keyed = &places.scenario.a.keyed;
    places.rows.columns().len() == 1 && (keyed.salt < 2 || keyed.hot_only)
}
