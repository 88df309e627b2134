//! Builds a [`Scenario`] from settings, keys, records and cluster output, and tracks where each value comes from.
//!
//! ```
//! use copartition::{builder::{Builder, Defaults}, report::{Origin, report}};
//!
//! let mut builder = Builder::default();
//! builder.set("a", 12, Origin::Given).set("b", 12, Origin::Given);
//! let (scenario, issues) = builder.finish(Defaults::Assumed);
//! let missing: Vec<_> = report(&scenario, issues).missing.iter().map(|setting| setting.field()).collect();
//! assert_eq!(missing, ["a.client", "b.client"]);
//! ```

mod configurations;
mod defaults;
pub(crate) mod records;

use alloc::{
    format,
    rc::Rc,
    string::{String, ToString},
    sync::Arc,
    vec::Vec,
};
use core::fmt::Display;

use crate::{
    key::Format,
    percent::{AsciiSet, encode},
    redis::recording::Recording,
    report::Origin,
    scenario::{Given, Issue, Scenario, Seen, Table, TopicId, link},
};

#[doc(hidden)]
pub use configurations::{Configured, Unused};

/// What replaces a setting that was not given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Defaults {
    /// The value of the built-in example, as in a link.
    Example,
    /// A default that is marked as assumed, so that the report names it or asks for the value. A link or preset is complete, and has none.
    Assumed,
}

/// The keys or records of one topic.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Keys {
    /// The distinct keys with their weights.
    pub table: Rc<Table>,
    /// The key format, if binary keys were rewritten as text.
    pub format: Option<Format>,
    /// The topic that the records name.
    pub topic: Option<String>,
    /// The partitions that the records were read from.
    pub seen: Option<Rc<Seen>>,
}

impl Keys {
    /// Keys without partitions.
    pub const fn new(table: Rc<Table>) -> Self {
        Self { table, format: None, topic: None, seen: None }
    }
}

/// A [link field](link) with its percent-encoded value.
#[derive(Clone, Debug)]
struct Field {
    name: String,
    value: String,
    origin: Origin,
}

/// Collects the parts of a scenario. Settings are named as [link fields](link), and the last value of a field wins.
#[derive(Clone, Debug, Default)]
pub struct Builder {
    /// The fields of cluster output. They come first, so that the settings win.
    output: Vec<Field>,
    settings: Vec<Field>,
    /// By topic.
    keys: Vec<Keys>,
    recording: Option<Arc<Recording>>,
    has_link: bool,
}

impl Builder {
    /// Sets a field. An invalid name or value becomes an [`Issue`] of [`finish`](Self::finish).
    pub fn set(&mut self, field: &str, value: impl Display, origin: Origin) -> &mut Self {
        const ENCODED: &AsciiSet = &AsciiSet::EMPTY.add(b'%').add(b'&');
        let value = encode(value.to_string().as_bytes(), ENCODED);
        self.settings.push(Field { name: field.into(), value, origin });
        self
    }

    /// Sets fields that are written as in a link, such as `a=6&b=8`.
    pub fn add_fields(&mut self, fields: &str, origin: Origin) -> &mut Self {
        self.settings.extend(parse(fields, origin));
        self
    }

    /// Adds the fields of a link or preset. That is a complete scenario, so nothing is inferred from records.
    pub fn add_link(&mut self, fields: &str, origin: Origin) -> &mut Self {
        self.has_link = true;
        self.add_fields(fields, origin)
    }

    /// Adds the fields that describe cluster output, client configuration or Redis commands.
    pub fn add_output(&mut self, fields: &str) -> &mut Self {
        self.output.extend(parse(fields, Origin::Observed));
        self
    }

    /// Adds the records of the next topic. The first call also supplies the keys of all topics.
    pub fn add_keys(&mut self, keys: Keys) -> &mut Self {
        self.keys.push(keys);
        self
    }

    /// Whether it has no settings and no cluster output.
    pub const fn is_empty(&self) -> bool {
        self.settings.is_empty() && self.output.is_empty()
    }

    /// Whether it has a link or preset.
    pub const fn has_link(&self) -> bool {
        self.has_link
    }

    /// The last value of a setting, percent-encoded.
    pub fn value(&self, field: &str) -> Option<&str> {
        self.last(field).map(|field| &*field.value)
    }

    /// Whether a field, or another that determines it, was given or [inferred from records](Self::infer).
    pub fn is_set(&self, field: &str) -> bool {
        self.set_fields().any(|set| {
            set == field || set.strip_suffix(".shards") == Some(field) || (field == "masters" && set == "redis.layout")
        })
    }

    /// A field that is set for a topic other than A.
    pub fn other_topic(&self) -> Option<&str> {
        let topic = |field: &str| TopicId::from_id(field.split('.').next()?);
        self.set_fields().find(|field| topic(field).is_some_and(|id| id != TopicId::A))
    }

    /// The scenario without the keys, and with its topics in the order in which they were set.
    pub fn settings(&self) -> Scenario {
        self.read_without_keys(&[("pair", "")])
    }

    /// The scenario, and an issue for each value that was corrected or skipped.
    pub fn finish(&self, defaults: Defaults) -> (Scenario, Vec<Issue>) {
        let (mut scenario, issues) = match defaults {
            Defaults::Assumed if self.is_own() => self.read_own(),
            _ => self.read(),
        };
        scenario.redis.tagging.recording.clone_from(&self.recording);
        (scenario, issues)
    }

    /// Lets these commands decide the hash tags of the keys. [`Table::from`] gives the recording's own keys.
    pub fn set_recording(&mut self, recording: Recording) -> &mut Self {
        self.recording = Some(Arc::new(recording));
        self
    }

    /// Only the settings. Cluster output would add topics and reorder them.
    #[doc(hidden)]
    #[must_use]
    pub fn without_output(&self) -> Self {
        Self { settings: self.settings.clone(), ..Self::default() }
    }

    fn last(&self, field: &str) -> Option<&Field> {
        self.settings.iter().rfind(|other| other.name == field)
    }

    fn set_fields(&self) -> impl Iterator<Item = &str> {
        let is_set = |name: &&str| self.last(name).is_some_and(|last| last.origin != Origin::Assumed);
        self.settings.iter().map(|field| &*field.name).filter(is_set)
    }

    fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.output.iter().chain(&self.settings).map(|field| (&*field.name, &*field.value))
    }

    /// Reads the fields and then `later`, without generating the keys of patterns.
    fn read_without_keys(&self, later: &[(&str, &str)]) -> Scenario {
        let fields = self.fields().chain([("patterns", ""), ("shares", "")]).chain(later.iter().copied());
        link::read_fields(fields, &Given::default(), None).0
    }

    /// The link in the header of a table of record counts, if that is the input.
    fn counted_link(&self) -> Option<&str> {
        self.keys.first()?.table.counted()
    }

    fn read(&self) -> (Scenario, Vec<Issue>) {
        let seen: Vec<_> = self.keys.iter().map(|keys| keys.seen.clone()).collect();
        let rows = self.keys.first().map(|keys| (Rc::clone(&keys.table), Vec::new()));
        let given = Given { rows, seen };
        if let Some(header) = self.counted_link() {
            // The counts hold only for the settings in the header, so any change to them becomes an issue.
            let (counted, _) = link::read_given(header, &given, None);
            let fields = link::split(header.trim_start_matches("v1:")).chain(self.fields());
            return link::read_fields(fields, &given, Some(&counted));
        }
        let of_keys = self.fields_of_keys();
        let fields = self.fields().chain(of_keys.iter().map(|(name, value)| (&**name, *value)));
        link::read_fields(fields, &given, None)
    }

    /// The placeholder for each topic's records, and the format of binary keys. A link's rejected rows and damage go with its keys.
    fn fields_of_keys(&self) -> Vec<(String, &'static str)> {
        let topics = (0..).map_while(TopicId::new).zip(&self.keys);
        let sampled = topics.filter(|(_, keys)| keys.seen.is_some());
        let mut fields: Vec<_> = sampled.map(|(id, _)| (format!("{}.seen", id.id()), "*")).collect();
        fields.extend(
            ["rejected", "damaged"].iter().filter(|_| !self.keys.is_empty()).map(|field| ((*field).into(), "no")),
        );
        if let Some(format) = self.keys.first().and_then(|keys| keys.format) {
            let settings = self.settings();
            let names = settings.topics().map(|(id, _)| format!("{}.format", id.id()));
            fields.extend(names.filter(|name| !self.is_set(name)).map(|name| (name, format.id())));
        }
        fields
    }
}

fn parse(fields: &str, origin: Origin) -> impl Iterator<Item = Field> {
    link::split(fields).map(move |(name, value)| Field { name: name.into(), value: value.into(), origin })
}
