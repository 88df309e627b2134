//! The display names of a consumer group's partition assignors.
//!
//! In the assignor catalog, a [`User`] is a client library, or the broker, that implements an assignor. Each has its own name for it.

use alloc::{borrow::ToOwned, format, string::String};

use super::library_name;
use crate::{
    assignor::catalog::{ROWS, User},
    say::Words,
    scenario::consumers::SHARE_GROUP,
};

/// The [`User::client`] of a server-side assignor.
const BROKER: &str = "broker";

/// The clients that implement the assignor with this [assignor id](crate::assignor::Assignor::id); empty if the id is unknown. The first is
/// the reference implementation.
pub fn users(id: &str) -> &'static [User] {
    ROWS.iter().find(|row| row.assignor.id() == id).map_or(&[], |row| row.users)
}

/// The client version that replaced an assignor with a different one of the same name: `1.13` for the versions `< 1.13.0`.
fn replaced_in_version(library: &User) -> Option<&'static str> {
    let version = library.versions.strip_prefix("< ")?;
    Some(version.strip_suffix(".0").unwrap_or(version))
}

/// The display name of a client that implements an assignor, or of the broker for a server-side assignor.
pub fn user(library: &User, words: &Words) -> String {
    if library.client == BROKER { words.text("consumers.broker") } else { library_name(library.client).to_owned() }
}

/// The client's own name for an [assignor id](crate::assignor::Assignor::id), such as `RangeAssignor` for `range`, with the version that
/// replaced it, if any. An unknown id is returned unchanged.
pub(crate) fn assignor_name(id: &str, words: &Words) -> String {
    let Some(library) = users(id).first() else { return id.to_owned() };
    match replaced_in_version(library) {
        None => library.name.to_owned(),
        Some(version) => {
            let before = words.say("consumers.before", &values![version = version]).plain();
            format!("{}, {before}", library.name)
        }
    }
}

/// A short display name for an [assignor id](crate::assignor::Assignor::id), with its client, such as `Java range`. An unknown id is
/// returned unchanged.
pub(crate) fn assignor_short(id: &str) -> String {
    let Some(library) = users(id).first() else { return id.to_owned() };
    // These suffixes are common to all assignors of a library.
    let endings = ["PartitionAssignor", "Assignor", "Assigner", "GroupBalancer"];
    let name = endings.iter().find_map(|ending| library.name.strip_suffix(ending)).unwrap_or(library.name);
    let client = if library.client == BROKER { "Broker" } else { library_name(library.client) };
    let version = replaced_in_version(library).map_or_default(|version| format!(" < {version}"));
    // Some libraries, such as Sarama, write this name as one lower-case word.
    let name = lowercase_words(name).replace("roundrobin", "round robin");
    format!("{client}{version} {name}")
}

/// Splits a camel-case name: `CooperativeSticky` becomes `cooperative sticky`.
fn lowercase_words(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.push(letter.to_ascii_lowercase());
    }
    words
}

/// The full display name for an [assignor id](crate::assignor::Assignor::id), with its client, such as `Java · RangeAssignor`. Also accepts
/// the id of a share group, [`SHARE_GROUP`]. An unknown id is returned unchanged.
pub fn assignor(id: &str, words: &Words) -> String {
    if id == SHARE_GROUP {
        return words.text("consumers.share");
    }
    let Some(library) = users(id).first() else { return id.to_owned() };
    format!("{} · {}", user(library, words), assignor_name(id, words))
}
