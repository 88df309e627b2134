//! Localized lists of partitioners and assignors for menus, grouped by client.
//!
//! In the partitioner catalog, a [`Row`] is a partitioner of a client library. An [`Alias`] is a product built on such a library, such as
//! kcat, and each of its [`Offer`]s is a row that the product lets the user select.
//!
//! ```
//! use copartition::{say::{Words, choices}, scenario::Lang};
//!
//! let words = Words::of(Lang::En);
//! let groups = choices::partitioners(&words);
//! let texts: Vec<_> = groups.iter().flat_map(|group| &group.options).map(|option| &*option.text).collect();
//! assert!(texts.contains(&"Java (default)") && texts.contains(&"kcat · murmur2"));
//! ```

use alloc::{borrow::ToOwned, format, string::String, vec::Vec};
use core::slice;
use serde::Serialize;

use super::{names, words::Words};
use crate::{
    assignor::{self, Assignor},
    order::OrderBy,
    partitioner::catalog::{
        self, ALIASES, Alias, Group, Offer, ROWS, Row,
        facts::{self, CLIENTS, Language},
    },
    scenario::consumers::SHARE_GROUP,
};

/// A localized group of options in a menu: the partitioners or assignors of one client, or the answers to a question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidGroup {
    /// The group's title: the client's name, or the question that the options answer.
    pub title: String,
    /// The menu section: the client's programming language, or a category such as "Pipelines and tools";
    /// empty unless the options are partitioners.
    pub language: String,
    /// The options, in display order.
    pub options: Vec<SaidOption>,
}

/// An option of a [`SaidGroup`] in a menu: a value and its localized label.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidOption {
    /// The value that the option selects: a [client id](crate::partitioner::catalog) for the [link field](crate::scenario::link) `a.client`
    /// or `b.client`, an id for the field `assignor`, or the answer to the group's question.
    pub id: String,
    /// The label. That of a partitioner or assignor names its client, and marks the client's default.
    pub text: String,
}

/// The short display names of a partitioner in the [catalog]. Returned by `client_names`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ClientName {
    /// The id of the partitioner's row in the [catalog], such as `java`.
    pub id: &'static str,
    /// The client's name, with versions if they matter; empty for a custom partitioner.
    pub client: String,
    /// The partitioner that the user has to choose, by the client's own name for it, such as `RoundRobinPartitioner`; empty if it is the
    /// client's only default.
    pub chosen: String,
    /// The client's name followed by `chosen`, such as `Java RoundRobinPartitioner`.
    pub title: String,
    /// A label for the equivalence class of partitioners that agree with this one: the client's name and the id of its hash function, as
    /// in `KafkaJS < 2.0.0 · murmur2-kafkajs-1`.
    pub class_name: String,
    /// The names of the products that are built on this client and run this partitioner by default; may be empty.
    pub run_by: Vec<&'static str>,
}

/// The display names of a consumer group's partition assignor. Returned by `assignor_names`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct AssignorName {
    /// The assignor's [id](Assignor::id), such as `range`.
    pub id: &'static str,
    /// The client's name and its name for the assignor, such as `Java · RangeAssignor`.
    pub title: String,
    /// A short form of `title`, such as `Java range`.
    pub short: String,
}

/// An option, and the title of the group that it belongs in.
struct MenuItem {
    group_title: String,
    option: SaidOption,
}

/// The display names of every partitioner, in catalog order.
pub(crate) fn client_names(words: &Words) -> Vec<ClientName> {
    let name = |row: &Row| ClientName {
        id: row.id,
        client: if names::is_custom(row) { String::new() } else { names::client(row.id, words) },
        chosen: names::chosen(row.id),
        title: names::title(row.id, words),
        class_name: names::class_name(row.id, words),
        run_by: names::run_by(row.id),
    };
    ROWS.iter().map(name).collect()
}

/// The display names of every assignor, in catalog order.
pub(crate) fn assignor_names(words: &Words) -> Vec<AssignorName> {
    let ids = assignor::catalog::ROWS.iter().map(|row| row.assignor.id());
    ids.map(|id| AssignorName { id, title: names::assignor(id, words), short: names::assignor_short(id) }).collect()
}

/// Every partitioner, grouped by client. Clients are sorted by programming language, followed by tools and non-Kafka systems.
pub fn partitioners(words: &Words) -> Vec<SaidGroup> {
    let language = |client: &SaidGroup| {
        let index = facts::position(&client.options.first()?.id)?;
        Some((index, CLIENTS[index].language?.title))
    };
    let mut clients = partitioners_by_client(Group::Kafka, words);
    clients.order_by_key(|client| language(client).map_or(CLIENTS.len(), |(index, _)| index));
    for client in &mut clients {
        let section = if client.title == words.text("client.custom") { "language.own" } else { "language.tools" };
        client.language = language(client).map_or_else(|| words.text(section), |(_, title)| title.to_owned());
    }
    let others = partitioners_by_client(Group::NotKafka, words).into_iter();
    clients.extend(others.map(|client| SaidGroup { language: words.text("language.others"), ..client }));
    clients
}

/// The ids of the common clients of a programming language, such as `Go` or `typescript`; empty for any other name.
pub fn clients_of_language(name: &str) -> Vec<&'static str> {
    let is_named = |language: &Language| language.names.iter().any(|known| known.eq_ignore_ascii_case(name));
    let rows = CLIENTS.iter().filter(|row| row.language.is_some_and(is_named));
    let mut suggested: Vec<_> = rows.filter_map(|row| Some((row.suggested?, slice::from_ref(&row.id)))).collect();
    suggested.order_by_key(|((rank, _), _)| *rank);
    suggested.into_iter().flat_map(|((_, ids), own)| if ids.is_empty() { own } else { ids }).copied().collect()
}

/// The titles of the clients that are named before the others with the same answer.
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) fn leading_clients(words: &Words) -> Vec<String> {
    let ids = facts::common().into_iter().filter(|id| facts::quirks(id).contains(&facts::Quirk::Leads));
    ids.map(|id| names::title(id, words)).collect()
}

/// The other well-known libraries whose default partitioner hashes keys as this client does.
#[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
pub(crate) fn libraries_like(client: &str, words: &Words) -> Vec<String> {
    let hashing =
        |id| Some(catalog::resolve(id)?.rule).filter(|rule| matches!(rule, crate::partitioner::Rule::Hash(..)));
    let is_like = |id: &&'static str| *id != client && hashing(id).is_some() && hashing(id) == hashing(client);
    facts::common().into_iter().filter(is_like).map(|id| names::client(id, words)).collect()
}

/// The partitioners of either Kafka or the other systems: those of the libraries, then those of the products built on them.
fn partitioners_by_client(system: Group, words: &Words) -> Vec<SaidGroup> {
    let is_of_system = |partitioner: &Row| partitioner.group == system;
    let mut items = Vec::new();
    for partitioner in ROWS.iter().filter(|partitioner| is_of_system(partitioner)) {
        items.push(library_item(partitioner, words));
    }
    for product in ALIASES {
        for offer in product.offers {
            let partitioner_id = offer.row;
            if catalog::row(partitioner_id).is_some_and(is_of_system) {
                items.push(product_item(product, offer, words));
            }
        }
    }
    grouped(items)
}

/// Every assignor, grouped by client, followed by the option for a share group.
pub fn assignors(words: &Words) -> Vec<SaidGroup> {
    let mut items = Vec::new();
    for row in assignor::catalog::ROWS {
        // An assignor is listed once, under the library that has its reference implementation.
        let libraries = row.users;
        let Some(library) = libraries.first() else { continue };
        let id = row.assignor.id();
        let is_from_this_project = row.assignor == Assignor::Copartition;
        let group_title = if is_from_this_project {
            // "This project"
            words.text("consumers.ours")
        } else {
            names::user(library, words)
        };
        let mut text = names::assignor(id, words);
        if library.default_in.is_some() {
            text = format!("{text} ({})", words.text("consumers.default"));
        }
        items.push(MenuItem { group_title, option: SaidOption { id: id.to_owned(), text } });
    }
    items.push(MenuItem {
        // "No exclusive partitions"
        group_title: words.text("consumers.noAssignor"),
        option: SaidOption { id: SHARE_GROUP.to_owned(), text: names::assignor(SHARE_GROUP, words) },
    });
    grouped(items)
}

/// The option for a partitioner of a client library, such as `Java · RoundRobinPartitioner`.
fn library_item(partitioner: &Row, words: &Words) -> MenuItem {
    let client_name = names::client(partitioner.id, words);
    let partitioner_name = names::partitioner(partitioner.id);
    let is_unnamed = partitioner_name.is_empty() || partitioner_name == names::UNNAMED_DEFAULT;
    let text = if is_unnamed { client_name } else { format!("{client_name} · {partitioner_name}") };
    // A custom partitioner belongs to no library, so it is a group of its own.
    let group_title =
        if names::is_custom(partitioner) { text.clone() } else { names::library_name(partitioner.client).to_owned() };
    let text = if partitioner.default_in.is_some() { marked_as_default(&text, words) } else { text };
    MenuItem { group_title, option: SaidOption { id: partitioner.id.to_owned(), text } }
}

/// The option for a partitioner that a product offers, such as "kcat · murmur2".
fn product_item(product: &Alias, offer: &Offer, words: &Words) -> MenuItem {
    let Alias { id: product_id, client: product_name, .. } = *product;
    let Offer { row: partitioner_id, word: partitioner_name } = *offer;
    let is_default = names::default_offer(product) == Some(offer);
    let is_only = product.offers.len() == 1;
    // The product's id alone selects its default or only partitioner.
    let id = if is_default || is_only { product_id.to_owned() } else { format!("{product_id}/{partitioner_id}") };
    let text = if partitioner_name.is_empty() {
        product_name.to_owned()
    } else {
        format!("{product_name} · {partitioner_name}")
    };
    let text = if is_default && !is_only { marked_as_default(&text, words) } else { text };
    MenuItem { group_title: product_name.to_owned(), option: SaidOption { id, text } }
}

/// The label of a client's default partitioner, as in "Java (default)".
fn marked_as_default(text: &str, words: &Words) -> String {
    let default = words.text("client.usual");
    format!("{text} ({default})")
}

/// Groups options by title, in order of first occurrence.
fn grouped(items: Vec<MenuItem>) -> Vec<SaidGroup> {
    let mut groups: Vec<SaidGroup> = Vec::new();
    for MenuItem { group_title: title, option } in items {
        match groups.iter_mut().find(|group| group.title == title) {
            Some(group) => group.options.push(option),
            None => groups.push(SaidGroup { title, language: String::new(), options: Vec::from([option]) }),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::{CLIENTS, Words, catalog, clients_of_language, facts, libraries_like, names};
    use crate::scenario::Lang;

    #[test]
    fn libraries_are_grouped_by_their_default_partitioner() {
        let like = |client| libraries_like(client, &Words::of(Lang::En)).join(", ");
        assert_eq!(like("java"), "Spring Kafka, KafkaJS ≥ 2.0.0, kafka-python, franz-go");
        assert!(like("librdkafka-consistent-random").starts_with("confluent-kafka-python, "));
        assert_eq!(like("sarama-round-robin"), "");
    }

    #[test]
    fn the_facts_agree_with_the_catalog() {
        assert_eq!(facts::common().len(), CLIENTS.iter().filter(|row| row.common.is_some()).count());
        assert!(catalog::NAMES.iter().all(|(package, name)| names::library_name(package) == *name));
        for row in CLIENTS {
            assert!(row.spelling.is_none() || catalog::resolve(row.id).is_some(), "{}", row.id);
            let suggested = row.language.map_or_default(|language| clients_of_language(language.names[0]));
            assert!(suggested.into_iter().all(|id| catalog::client_id(id).is_ok()), "{}", row.id);
        }
    }
}
