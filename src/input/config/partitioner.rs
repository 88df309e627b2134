//! Finds the partitioner that settings select, by comparing them with the settings in the client catalog.

use alloc::{format, string::String, vec::Vec};

use super::{
    library::Library,
    settings::{Setting, Settings},
};
use crate::partitioner::catalog::{ALIASES, Group, ROWS, row};

/// The client whose partitions cannot be computed.
pub const CUSTOM: &str = "custom";

/// Classes that Kafka 4.0 removed, which the catalog therefore does not offer.
const REMOVED: [(&str, &str); 2] = [
    ("java", "partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner"),
    ("java-ignore-keys", "partitioner.class=org.apache.kafka.clients.producer.UniformStickyPartitioner"),
];

/// A client, and the setting that selects it.
struct Choice {
    client: String,
    setting: Setting,
}

impl Choice {
    fn new(client: String, config: &str) -> Option<Self> {
        let setting = Setting::all_in(config).into_iter().find(|setting| setting.partitioning_name().is_some())?;
        Some(Self { client, setting })
    }

    fn is_named_like(&self, setting: &Setting) -> bool {
        setting.is_call == self.setting.is_call && self.setting.partitioning_name().is_some_and(|name| setting.is(name))
    }

    fn matches(&self, setting: &Setting) -> bool {
        let (known, given) = (&self.setting.value, &setting.value);
        self.is_named_like(setting)
            && known.len() == given.len()
            && known.iter().zip(given).all(|(known, given)| is_same(known, given))
    }
}

/// A Java class is identified by its package, if that is given. The qualifier of anything else is an import's name.
fn is_same(known: &str, given: &str) -> bool {
    let last = |path| str::rsplit(path, '.').next().unwrap_or("");
    if known.starts_with("org.") && given.contains('.') {
        known == given
    } else {
        last(known).eq_ignore_ascii_case(last(given))
    }
}

/// The choices of a library, or of all libraries.
fn choices(library: Option<&Library>) -> Vec<Choice> {
    let id = library.map(|library| library.client);
    let family = id.map(|id| row(id).map_or("", |row| row.client));
    let rows = ROWS.iter().filter(|row| row.group == Group::Kafka && family.is_none_or(|family| family == row.client));
    let rows =
        rows.filter_map(|row| Some((row.id, row.config?))).chain(REMOVED.into_iter().filter(|_| id == Some("java")));
    let aliases = ALIASES.iter().filter(|alias| id.is_none_or(|id| id == alias.id));
    let offers = aliases.flat_map(|alias| {
        alias
            .offers
            .iter()
            .filter_map(|offer| Choice::new(format!("{}/{}", alias.id, offer.row), &alias.config(offer)?))
    });
    rows.filter_map(|(id, config)| Choice::new(id.into(), config)).chain(offers).collect()
}

/// The client that each partitioner setting selects. The last one wins.
pub fn chosen(settings: &Settings, library: Option<&Library>, is_kafka: bool) -> Vec<String> {
    if !settings.iter().any(|setting| setting.partitioning_name().is_some()) {
        return Vec::new();
    }
    // Spring Cloud Stream passes an explicit partition, so the producer's partitioner is not asked.
    if settings.has("partition.selector.expression") || settings.has("partition.selector.name") {
        return [CUSTOM.into()].into();
    }
    if settings.has("partition.key.expression") || settings.has("partition.key.extractor.name") {
        return ["spring-cloud-stream".into()].into();
    }
    let choices = choices(library);
    let client = |setting: &Setting| {
        let known = choices.iter().find(|choice| choice.matches(setting)).map(|choice| choice.client.clone());
        // Other software has balancers and partitioners too.
        let is_partitioner = choices.iter().any(|choice| choice.is_named_like(setting))
            && (library.is_some() || (is_kafka && setting.is("partitioner")));
        known.or_else(|| (is_partitioner && setting.first() != Some("false")).then(|| CUSTOM.into()))
    };
    // `partitioner.ignore.keys` applies only without a partitioner class.
    let has_class = settings.has("partitioner.class");
    let is_effective =
        |setting: &&Setting| !(setting.value.is_empty() || (has_class && setting.is("partitioner.ignore.keys")));
    settings
        .iter()
        .filter(|setting| setting.partitioning_name().is_some())
        .filter(is_effective)
        .filter_map(client)
        .collect()
}
