//! Finds the partitioner that settings select, by comparing them with the settings in the client catalog.

use alloc::{format, string::String, vec::Vec};

use super::{
    settings::{Setting, Settings},
    unread,
};
use crate::{
    input::pattern::Pattern,
    partitioner::catalog::{ALIASES, Group, ROWS, row},
};

/// The client whose partitions cannot be computed.
pub const CUSTOM: &str = "custom";

/// Classes that Kafka 4.0 removed, which the catalog therefore does not offer.
const REMOVED: [(&str, &str); 2] = [
    ("java", "partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner"),
    ("java-ignore-keys", "partitioner.class=org.apache.kafka.clients.producer.UniformStickyPartitioner"),
];

/// The arguments of a node-rdkafka producer: its global settings, and its topic settings if they are a literal.
static NODE_ARGUMENTS: Pattern = Pattern::new(
    r"(?:Producer|createWriteStream)\(\s*(\{(?:[^{}]|\{[^{}]*\})*\}|[\w.]+)\s*(?:,\s*(\{[^{}]*\})|,?\s*\))",
);

/// What a text says about the partitioner.
#[derive(Default)]
pub struct Reading {
    /// The client that each partitioner setting selects. The last one wins.
    pub clients: Vec<String>,
    /// Whether a setting names the partitioner, or says that there is none, as Java's log does.
    pub is_stated: bool,
    /// Whether the library ignores a partitioner where the text sets it.
    pub is_dropped: bool,
    /// Whether text that was not read could decide the partition.
    pub has_unread: bool,
}

/// A client, and the setting that selects it.
struct Choice {
    client: String,
    setting: Setting,
}

impl Choice {
    fn new(client: String, config: &str) -> Option<Self> {
        let setting = Setting::all_in(config).find(|setting| setting.partitioning_name().is_some())?;
        Some(Self { client, setting })
    }

    fn is_named_like(&self, setting: &Setting) -> bool {
        setting.is_call == self.setting.is_call
            && self.setting.partitioning_name().is_some_and(|name| setting.ends_with(name))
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

/// The choices of a library or tool, or of all of them.
fn choices(id: Option<&str>) -> Vec<Choice> {
    let family = id.map(|id| row(id).map_or("", |row| row.client));
    let rows = ROWS.iter().filter(|row| row.group == Group::Kafka && family.is_none_or(|family| family == row.client));
    let rows =
        rows.filter_map(|row| Some((row.id, row.config?))).chain(REMOVED.into_iter().filter(|_| id == Some("java")));
    let aliases = ALIASES.iter().filter(|alias| id.is_none_or(|id| id == alias.id));
    let offers = aliases.flat_map(|alias| {
        alias.offers.iter().flat_map(move |offer| {
            // Bindings also pass librdkafka's own property through.
            let property =
                row(offer.row).filter(|row| id.is_some() && row.client == "librdkafka").and_then(|row| row.config);
            let configs = alias.config(offer).into_iter().chain(property.map(String::from));
            configs.filter_map(move |config| Choice::new(format!("{}/{}", alias.id, offer.row), &config))
        })
    });
    rows.filter_map(|(id, config)| Choice::new(id.into(), config)).chain(offers).collect()
}

/// Spring Cloud Stream passes an explicit partition, so the producer's partitioner is not asked.
fn spring_cloud_stream(settings: &Settings) -> Option<&'static str> {
    if ["expression", "name", "class"].iter().any(|kind| settings.has(&format!("partition.selector.{kind}"))) {
        return Some(CUSTOM);
    }
    (settings.has("partition.key.expression") || settings.has("partition.key.extractor.name"))
        .then_some("spring-cloud-stream")
}

/// The client that a setting selects; `None` if it is not known to set the partitioner.
fn select(setting: &Setting, choices: &[Choice], has_library: bool, is_kafka: bool) -> Option<String> {
    setting.first()?;
    // Without a library, a part of a name such as `default` identifies nothing.
    let known =
        choices.iter().find(|choice| (has_library || choice.setting.value == setting.value) && choice.matches(setting));
    // Other software has balancers and partitioners too.
    let is_partitioner = || {
        (has_library || (is_kafka && setting.is("partitioner")))
            && choices.iter().any(|choice| choice.is_named_like(setting))
    };
    known.map(|choice| choice.client.clone()).or_else(|| is_partitioner().then(|| CUSTOM.into()))
}

/// `library` is the catalog id of the library or tool that the settings are for.
pub fn read(settings: &Settings, library: Option<&str>, is_kafka: bool) -> Reading {
    if let Some(client) = spring_cloud_stream(settings) {
        return Reading { clients: [client.into()].into(), is_stated: true, ..Reading::default() };
    }
    let candidates: Vec<_> = settings.iter().filter(|setting| setting.partitioning_name().is_some()).collect();
    let choices = if candidates.is_empty() { Vec::new() } else { choices(library) };
    let node_calls: Option<Vec<[_; 2]>> =
        (library == Some("node-rdkafka")).then(|| NODE_ARGUMENTS.spans(&settings.text).collect());
    let has_class = settings.has("partitioner.class");
    let (mut out, mut read) = (Reading::default(), Vec::new());
    for setting in candidates {
        let is_in_argument =
            |index: usize| node_calls.iter().flatten().any(|call| call[index].contains(&setting.span.start));
        if setting.is_null {
            out.is_stated |= setting.is("partitioner.class");
        } else if setting.is("partitioner.ignore.keys")
            && (has_class || matches!(&setting.value[..], [value] if value.eq_ignore_ascii_case("false")))
        {
            // It is off, or a partitioner class overrides it.
        } else if setting.is("partitioner") && is_in_argument(0) {
            out.is_dropped = true;
        } else if (node_calls.is_none() || is_in_argument(1))
            && let Some(client) = select(setting, &choices, library.is_some(), is_kafka)
        {
            out.clients.push(client);
            out.is_stated = true;
        } else {
            continue;
        }
        read.push(setting);
    }
    // A custom partitioner is not computed anyway, and its code mentions partitions.
    let is_custom = out.clients.last().is_some_and(|client| client == CUSTOM);
    let is_client = is_kafka || library.is_some() || out.is_stated;
    out.has_unread = is_client && !is_custom && unread::could_decide(settings, &read, out.is_stated);
    out
}
