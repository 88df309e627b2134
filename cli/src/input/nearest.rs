//! Names that somebody may have meant.

use copartition::assignor::Assignor;
use copartition::partitioner::catalog::{ALIASES, NAMES, ROWS, client_id};
use copartition::redis::server::Server;
use copartition::say::Words;
use copartition::scenario::{Choices, consumers::SHARE_GROUP};

/// Every field of a link; a test compares them with the table in `docs/links.md`.
pub const FIELDS: &[&str] = &[
    "a",
    "b",
    "observed",
    "a.name",
    "b.name",
    "a.client",
    "b.client",
    "a.format",
    "b.format",
    "a.schema",
    "b.schema",
    "a.shards",
    "b.shards",
    "a.pattern",
    "b.pattern",
    "a.null",
    "b.null",
    "a.seen",
    "b.seen",
    "a.key",
    "b.key",
    "a.salt",
    "b.salt",
    "a.salted",
    "b.salted",
    "topics",
    "t3",
    "t3.name",
    "assumed",
    "origin",
    "join",
    "rows",
    "columns",
    "data",
    "workload",
    "events",
    "seed",
    "zipf",
    "keys",
    "change",
    "change.of",
    "rate",
    "capacity",
    "plan.keys",
    "plan.topic",
    "lag.history",
    "story",
    "lookup",
    "rollout",
    "backlog",
    "records.step",
    "load.of",
    "members",
    "assignor",
    "steps",
    "step",
    "masters",
    "tags",
    "redis.keys",
    "redis.a",
    "redis.b",
    "redis.more",
    "redis.layout",
    "redis.command",
    "redis.node",
    "redis.server",
    "redis.client",
    "panel",
    "by",
    "slots",
    "redis.tags",
    "redis.part",
    "trace.view",
    "trace.compare",
    "yours",
    "pin",
    "lang",
    "theme",
];

/// So many names are told.
const TOLD: usize = 5;
/// What is less alike than this was not meant.
const ALIKE: f64 = 0.75;

/// What a field can be set to, each with the text to compare; none where it is no choice.
pub fn choices(field: &str) -> Vec<(String, String)> {
    let all = Choices::all();
    let ids: Vec<&str> = match field.split_once('.').map_or(field, |(_, of_topic)| of_topic) {
        "client" if field == "redis.client" => all.redis_clients.iter().map(|client| client.id).collect(),
        "client" => {
            let rows = ROWS.iter().map(|row| (row.id.to_owned(), format!("{} {}", row.client, row.name)));
            let aliases = ALIASES.iter().map(|alias| (alias.id.to_owned(), alias.client.to_owned()));
            let libraries =
                NAMES.iter().map(|(name, _)| *name).filter(|name| client_id(name).is_ok_and(|id| id != *name));
            return rows.chain(aliases).chain(plain(libraries)).collect();
        }
        "format" => all.formats,
        "keys" => vec!["literal", "patterns"],
        "server" => Server::ALL.iter().map(|server| server.id()).collect(),
        "salted" => vec!["all", "hot"],
        "join" => all.joins,
        "workload" => all.workloads,
        "assignor" => Assignor::ALL.iter().map(|assignor| assignor.id()).chain([SHARE_GROUP]).collect(),
        "plan.keys" => vec!["changing", "stable"],
        "plan.topic" => vec!["existing", "new"],
        "tags" => vec!["on", "off"],
        "of" => vec!["a", "b"],
        "panel" => all.panels,
        "by" => all.measures,
        "lang" => all.langs,
        "theme" => all.themes,
        _ => Vec::new(),
    };
    plain(ids)
}

/// The names of a programming language, and its common clients.
const LANGUAGES: &[(&[&str], &[&str])] = &[
    (&["go", "golang"], &["sarama", "franz-go", "confluent-kafka-go", "kafka-go-hash", "kafka-go-round-robin"]),
    (&["python", "py"], &["confluent-kafka-python", "kafka-python", "aiokafka"]),
    (
        &["javascript", "js", "typescript", "ts", "node", "nodejs", "node.js"],
        &["kafkajs", "confluent-kafka-javascript", "node-rdkafka", "platformatic"],
    ),
    (&["scala", "kotlin", "clojure", "jvm"], &["java", "spring-kafka", "kafka-streams", "pekko", "akka"]),
    (&["c#", "csharp", "dotnet", ".net"], &["confluent-kafka-dotnet"]),
    (&["c", "c++", "cpp"], &["librdkafka"]),
    (&["ruby"], &["rdkafka-ruby", "karafka", "ruby-kafka-crc32"]),
    (&["rust"], &["rust-rdkafka", "kafka-rust", "rskafka"]),
    (&["php"], &["php-rdkafka"]),
    (&["elixir", "erlang"], &["brod-hash", "kafka-ex", "kaffe-md5", "wolff"]),
    (&["lua"], &["lua-resty-kafka"]),
];

pub fn clients_of_language(name: &str) -> Option<Vec<String>> {
    let (_, clients) = LANGUAGES.iter().find(|(names, _)| names.contains(&&*name.to_lowercase()))?;
    Some(clients.iter().map(|&id| id.into()).collect())
}

/// A message, followed by the names that may have been meant.
pub fn with_names(words: &Words, message: String, names: &[String]) -> String {
    if names.is_empty() {
        return message;
    }
    format!("{message} {}", words.with("cli.nearest", &[("names", &names.join(", "))], names.len() as u32))
}

/// Names that are compared as they stand.
pub fn plain<T: Into<String>>(names: impl IntoIterator<Item = T>) -> Vec<(String, String)> {
    names.into_iter().map(|name| (name.into(), String::new())).collect()
}

/// Those names that are most like a text, the nearest first; of few names all.
pub fn nearest(given: &str, names: Vec<(String, String)>) -> Vec<String> {
    if names.len() <= TOLD {
        return names.into_iter().map(|(name, _)| name).collect();
    }
    let given = given.to_lowercase();
    let likeness = |(name, text): &(String, String)| {
        // Who knows the client and not its id has typed a part of it.
        let is_part = given.len() > 2 && (name.contains(&given) || text.to_lowercase().contains(&given));
        // The first or last word counts most: `python` means `kafka-python` rather than `kafka-python-legacy`.
        let is_edge_word = name.starts_with(&format!("{given}-")) || name.rsplit('-').next() == Some(&given);
        strsim::jaro_winkler(&given, &name.to_lowercase()) + f64::from(is_part) + f64::from(is_edge_word)
    };
    let mut rated: Vec<_> = names.into_iter().map(|name| (likeness(&name), name.0)).collect();
    rated.retain(|(likeness, _)| *likeness > ALIKE);
    rated.sort_by(|(one, _), (other, _)| other.total_cmp(one));
    rated.into_iter().take(TOLD).map(|(_, name)| name).collect()
}

#[cfg(test)]
mod tests {
    use super::{FIELDS, LANGUAGES, choices, nearest, plain};
    use copartition::scenario::link;

    #[test]
    fn a_slip_a_part_and_a_name_are_understood() {
        let client = |given| nearest(given, choices("b.client"));
        assert_eq!(client("sarama-hsh")[0], "sarama-hash");
        assert_eq!(client("sarma")[0], "sarama");
        assert_eq!(client("kafkajs1")[0], "kafkajs-1");
        assert!(client("Sarama").iter().all(|id| id.starts_with("sarama")), "{:?}", client("Sarama"));
        for library in ["kafka-python", "confluent-kafka-python"] {
            assert!(client("python").contains(&library.into()), "{:?}", client("python"));
        }
        assert_eq!(client("zzzz"), [""; 0]);
        assert_eq!(nearest("b.cleint", plain(FIELDS.iter().copied()))[0], "b.client");
        assert_eq!(nearest("of", choices("tags")), ["on", "off"]);
    }

    #[test]
    fn every_client_of_a_language_is_accepted() {
        for client in LANGUAGES.iter().flat_map(|(_, clients)| *clients) {
            assert_eq!(link::read(&format!("v1:a.client={client}"), None).1, [], "{client}");
        }
    }

    #[test]
    fn every_field_of_the_manual_is_known_and_no_other() {
        let manual = include_str!("../../../docs/links.md");
        let rows = manual.lines().skip_while(|line| !line.starts_with("| field")).skip(2);
        let cells = rows.map_while(|line| line.strip_prefix("| ")?.split(" | ").next());
        let mut named: Vec<_> = cells.flat_map(|cell| cell.split(", ")).map(|name| name.trim_matches('`')).collect();
        let mut fields = FIELDS.to_vec();
        named.sort_unstable();
        fields.sort_unstable();
        assert_eq!(named, fields, "docs/links.md and FIELDS");
        for field in FIELDS {
            let (_, issues) = link::read(&format!("v1:{field}="), None);
            assert!(issues.iter().all(|issue| issue.code != "unknown-field"), "{field}");
        }
    }
}
