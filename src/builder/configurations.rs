//! Applies client configurations to a scenario, one for each topic.

use alloc::{format, string::String, vec::Vec};

use super::Builder;
use crate::{
    observed::{Field, Note, Source, SourceKind},
    partitioner::catalog::{Row, resolve, row},
    report::{Origin, contradictions::Contradiction},
    scenario::{Panel, Setting, TopicId, link},
};

/// A routing setting of a configuration that the scenario does not use.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unused {
    /// A partitioner that cannot be simulated, a placeholder, or text that was not understood.
    Partitioner,
    /// A serializer or converter that does not determine the key bytes. Setting this format does.
    Serializer(Setting),
    /// An assignor that is not in the catalog.
    Assignor,
    /// The earlier values of a setting that has several.
    EarlierValues,
    /// A client or format that a given setting replaces.
    Overridden(Contradiction),
}

/// What [`Builder::add_configurations`] found.
#[derive(Default)]
pub struct Configured {
    /// The number of topics that the configurations describe.
    pub topics: usize,
    /// Each with the position of its configuration.
    pub unused: Vec<(usize, Unused)>,
}

/// The sources of one file.
struct Configuration(Vec<Source>);

impl Configuration {
    fn get(&self, field: Field) -> Option<&str> {
        self.0.iter().rev().find_map(|source| Some(&*source.get(field)?.name))
    }

    fn has_any(&self, notes: &[Note]) -> bool {
        self.0.iter().any(|source| notes.iter().any(|note| source.has_note(*note)))
    }

    fn is_only_for_consumers(&self) -> bool {
        (self.get(Field::Assignor).or(self.get(Field::ConsumerLibrary)).is_some()
            || self.has_any(&[Note::CustomAssignor]))
            && self.get(Field::KeyFormat).is_none()
            && !self.has_any(&Note::UNKNOWN_BYTES)
            && !self.has_any(&Note::UNREAD)
            && (self.get(Field::Client).is_none() || self.has_any(&[Note::DefaultPartitioner]))
    }
}

impl Builder {
    /// Adds the link fields of client configurations, in the order of the topics. One that is only a consumer's applies to the group.
    ///
    /// Call it after the records are added. With `accepts_partitioner`, an unknown partitioner counts as its library's default.
    #[doc(hidden)]
    pub fn add_configurations(&mut self, configurations: &[String], accepts_partitioner: bool) -> Configured {
        let mut out = Configured::default();
        let read = |fields: &String| Configuration(link::read(fields, None).0.observed.sources.clone());
        let all: Vec<_> = configurations.iter().map(read).collect();
        let producers = all.iter().filter(|configuration| !configuration.is_only_for_consumers()).count();
        for (position, (configuration, fields)) in all.iter().zip(configurations).enumerate() {
            let topic = TopicId::new(out.topics).filter(|_| !configuration.is_only_for_consumers());
            // The diagnosis can describe only one producer.
            if configuration.is_only_for_consumers() || producers == 1 {
                self.add_output(fields);
            } else if let Some(assignor) = configuration.get(Field::Assignor) {
                let mut source = Source::new(SourceKind::Config);
                source.push(Field::Assignor, assignor, &[]);
                self.add_output(&format!("observed.add={}", Source::write(&[source])));
            }
            let unused = [
                topic.and_then(|topic| self.configure_client(topic, configuration, accepts_partitioner)),
                topic.and_then(|topic| self.configure_format(topic, configuration)),
                (configuration.has_any(&[Note::CustomAssignor]) && !self.is_set("assignor"))
                    .then_some(Unused::Assignor),
                configuration.has_any(&[Note::SeveralClients]).then_some(Unused::EarlierValues),
            ];
            out.unused.extend(unused.into_iter().flatten().map(|unused| (position, unused)));
            out.topics += usize::from(!configuration.is_only_for_consumers());
        }
        if out.topics > 1 {
            if !self.is_set("topics") {
                self.set("topics", out.topics.max(self.settings().topic_count()), Origin::Observed);
            }
            if !self.is_set("panel") {
                self.set("panel", Panel::Mapping.id(), Origin::Assumed);
            }
        }
        out
    }

    /// A client that is set to a library's default only names that library, so the configuration's partitioner replaces it.
    fn configure_client(&mut self, topic: TopicId, configuration: &Configuration, accepts: bool) -> Option<Unused> {
        let is_unknown = configuration.has_any(&Note::UNREAD) || configuration.has_any(&[Note::CustomPartitioner]);
        let library =
            configuration.get(Field::ProducerLibrary).or(configuration.get(Field::Client).filter(|_| !is_unknown));
        let (setting, entry) = (Setting::Client(topic), |id: &str| row(resolve(id)?.id));
        let is_same_library = |named: &Row| library.and_then(entry).is_some_and(|row| row.client == named.client);
        if is_unknown && self.has_records(topic) {
            // The records show the partitioner, but not its library.
            let named = self
                .given(setting)
                .filter(|named| entry(named).is_some_and(|row| !is_same_library(row) && row.id != "custom"))?;
            return Some(self.overridden(setting, named, library?));
        }
        let configured = if is_unknown && accepts { library } else { configuration.get(Field::Client) };
        let unknown = (is_unknown && !accepts).then_some(Unused::Partitioner);
        // Without this, a library's name would stand for its default in place of a setting that was not understood.
        let unreadable = (unknown.is_some() && self.is_set(&setting.field())).then_some("custom");
        let Some(configured) = configured.or(unreadable) else { return unknown };
        if let Some(named) = self.given(setting) {
            let names_library = entry(&named).is_some_and(|row| {
                row.default_in.is_some() && (is_same_library(row) || (unknown.is_some() && library.is_none()))
            });
            let agrees = resolve(&named).zip(resolve(configured)).is_some_and(|(one, other)| one.agrees(&other));
            let is_default = configuration.has_any(&[Note::DefaultPartitioner]);
            if named == configured || agrees || (names_library && is_default) {
                return unknown;
            } else if !names_library {
                return unknown.or_else(|| Some(self.overridden(setting, named, configured)));
            }
        }
        self.set(&setting.field(), configured, Origin::Observed);
        unknown
    }

    fn configure_format(&mut self, topic: TopicId, configuration: &Configuration) -> Option<Unused> {
        let setting = Setting::Format(topic);
        match (self.given(setting), configuration.get(Field::KeyFormat)) {
            (Some(named), Some(format)) if named != format => return Some(self.overridden(setting, named, format)),
            (None, Some(format)) => _ = self.set(&setting.field(), format, Origin::Observed),
            (None, None) if configuration.has_any(&Note::UNKNOWN_BYTES) && !self.has_records(topic) => {
                return Some(Unused::Serializer(setting));
            }
            _ => {}
        }
        None
    }

    fn has_records(&self, topic: TopicId) -> bool {
        self.keys.get(topic.index()).is_some_and(|keys| keys.seen.is_some())
    }

    /// The id of a client or format that is set.
    fn given(&self, setting: Setting) -> Option<String> {
        let scenario = self.is_set(&setting.field()).then(|| self.without_output().settings())?;
        let topic = scenario.topic(setting.topic()?)?;
        Some(if matches!(setting, Setting::Client(_)) { topic.client.id() } else { topic.format.id() }.into())
    }

    fn overridden(&self, setting: Setting, used: String, shown: &str) -> Unused {
        let scenario = self.without_output().set("origin", "own", Origin::Assumed).settings();
        let topic = setting.topic().and_then(|topic| scenario.topic(topic)).map_or_default(|topic| topic.name.clone());
        Unused::Overridden(Contradiction { setting, topic, used, shown: shown.into() })
    }
}
