//! What can be chosen, and how much of it: for those who build controls.

use alloc::vec::Vec;
use serde::Serialize;

use super::{
    Join, Lang, MAX_MASTERS, MAX_MORE_PATTERNS, MAX_PARTITIONS, MAX_TOPICS, MIN_SLOTS, Measure, Panel, Theme,
    consumers, keyed, link, preset,
};
use crate::{
    key::Format,
    redis::{client, server::Server},
    simulate::Workload,
};

/// The ids of what a link can hold, in the order in which they are offered, and the limits of numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Choices {
    /// Panels.
    pub panels: Vec<&'static str>,
    /// Languages.
    pub langs: Vec<&'static str>,
    /// Themes.
    pub themes: Vec<&'static str>,
    /// What widths and tints can stand for.
    pub measures: Vec<&'static str>,
    /// Ways to join two topics.
    pub joins: Vec<&'static str>,
    /// Key formats.
    pub formats: Vec<&'static str>,
    /// Those of them that have the id of a schema in the key.
    pub schema_formats: Vec<&'static str>,
    /// Kinds of drawn events.
    pub workloads: Vec<&'static str>,
    /// Libraries that send commands to Redis.
    pub redis_clients: Vec<Named>,
    /// Servers that answer, the newest of each last.
    pub redis_servers: Vec<Named>,
    /// The id of the one that is asked unless somebody chooses another.
    pub newest_redis: &'static str,
    /// Scenarios that are ready to look at.
    pub presets: Vec<PresetChoice>,
    /// Partitions of a topic at most.
    pub max_partitions: u32,
    /// The maximum number of topics.
    pub max_topics: u32,
    /// Masters of a cluster at most.
    pub max_masters: u16,
    /// Members of a group at most.
    pub max_members: u32,
    /// Steps of a group at most.
    pub max_steps: u32,
    /// Patterns of further Redis keys at most.
    pub max_more_patterns: u32,
    /// Slots that are shown at least.
    pub min_slots: u16,
    /// Buckets of a salt at most.
    pub max_salt: u32,
    /// Characters of rows that a link holds.
    pub max_link_rows: u32,
    /// Characters of commands that it holds, and of a layout.
    pub max_link_text: u32,
}

/// A choice with a name that is the same in every language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Named {
    /// Its id in a link.
    pub id: &'static str,
    /// What it is called.
    pub name: &'static str,
}

/// A scenario by its name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct PresetChoice {
    /// Its id.
    pub id: &'static str,
    /// Its link.
    pub link: &'static str,
    /// The public report that it is from, as `project#number`; `null` for our own.
    pub source: Option<&'static str>,
}

impl Choices {
    /// All of them.
    ///
    /// ```
    /// use copartition::scenario::Choices;
    ///
    /// let choices = Choices::all();
    /// assert_eq!(choices.panels[0], "mapping");
    /// assert_eq!(choices.max_partitions, 10_000);
    /// ```
    pub fn all() -> Self {
        macro_rules! ids {
            ($choice:ty) => {
                <$choice>::ALL.iter().map(|choice| choice.id()).collect()
            };
        }
        let presets = preset::ALL.iter();
        Self {
            panels: ids!(Panel),
            langs: ids!(Lang),
            themes: ids!(Theme),
            measures: ids!(Measure),
            joins: ids!(Join),
            formats: ids!(Format),
            schema_formats: Format::ALL.iter().filter(|format| format.has_schema()).map(|format| format.id()).collect(),
            workloads: Workload::IDS.to_vec(),
            redis_clients: client::ALL.iter().map(|client| Named { id: client.id, name: client.name }).collect(),
            newest_redis: Server::NEWEST.id(),
            redis_servers: Server::ALL.iter().map(|server| Named { id: server.id(), name: server.name() }).collect(),
            presets: presets.map(|one| PresetChoice { id: one.id, link: one.link, source: one.source }).collect(),
            max_partitions: MAX_PARTITIONS,
            max_topics: MAX_TOPICS as u32,
            max_masters: MAX_MASTERS,
            max_members: consumers::MAX_MEMBERS,
            max_steps: consumers::MAX_STEPS as u32,
            max_more_patterns: MAX_MORE_PATTERNS as u32,
            min_slots: MIN_SLOTS,
            max_salt: keyed::MAX_SALT,
            max_link_rows: link::MAX_ROWS as u32,
            max_link_text: link::MAX_TEXT as u32,
        }
    }
}
