//! Names that somebody may have meant.

use copartition::partitioner::catalog::{ALIASES, NAMES, ROWS, client_id};
use copartition::say::Words;
use copartition::scenario::{Field, Setting, TopicId};

/// So many names are told.
const TOLD: usize = 5;
/// What is less alike than this was not meant.
const ALIKE: f64 = 0.75;

/// The names of all link fields: those of the topic that `given` starts with, or else of topics A and B.
pub fn fields(given: &str) -> Vec<(String, String)> {
    let topic = given.split('.').next().and_then(TopicId::from_id);
    let topics = topic.map_or([TopicId::A, TopicId::B], |topic| [topic; 2]);
    let mut names: Vec<_> = Field::ALL.iter().flat_map(|field| topics.map(|topic| field.name_for(topic))).collect();
    names.dedup();
    plain(names)
}

/// What a field can be set to, each with the text to compare; none where it is no choice.
pub fn choices(field: &str) -> Vec<(String, String)> {
    if !matches!(Setting::set_by(field), Some(Setting::Client(_))) {
        return plain(Field::named(field).into_iter().flat_map(Field::ids));
    }
    let rows = ROWS.iter().map(|row| (row.id.to_owned(), format!("{} {}", row.client, row.name)));
    let aliases = ALIASES.iter().map(|alias| (alias.id.to_owned(), alias.client.to_owned()));
    let libraries = NAMES.iter().map(|(name, _)| *name).filter(|name| client_id(name).is_ok_and(|id| id != *name));
    rows.chain(aliases).chain(plain(libraries)).collect()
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
    use super::{choices, fields, nearest};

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
        assert_eq!(nearest("b.cleint", fields("b.cleint"))[0], "b.client");
        assert_eq!(nearest("of", choices("tags")), ["off", "on"]);
    }
}
