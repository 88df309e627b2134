//! The values that fill the messages of a finding or a caveat.

use alloc::{string::String, vec::Vec};

use super::RuleKind;
use crate::observed::Unit;

/// The most items that a sentence lists.
const MAX_LISTED: usize = 8;
/// The placeholder whose count selects singular or plural.
const COUNT: &str = "n";

/// A value before it is formatted for a language.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    Count(u64),
    /// From 0 to 1.
    Share(f64),
    Ratio(f64),
    Seconds(f64),
    Text(String),
    /// A record key, Redis key or hash tag.
    Key(String),
    Unit(Unit),
    /// The ids of clients.
    Clients(Vec<String>),
    /// The number of each consumer from 0, and one of its partitions, such as `orders-4`.
    Consumers(Vec<(usize, Option<String>)>),
    Rules(Vec<RuleKind>),
}

impl Value {
    /// The first few items.
    pub fn list(items: impl ExactSizeIterator<Item = String>) -> Self {
        let more = (items.len() > MAX_LISTED).then(|| "…".into());
        Self::Text(items.take(MAX_LISTED).chain(more).collect::<Vec<_>>().join(", "))
    }
}

/// Values by placeholder name. If a name is set twice, the last value wins.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Placeholders(Vec<(&'static str, Value)>);

impl Placeholders {
    pub fn set(&mut self, name: &'static str, value: Value) {
        self.0.retain(|(other, _)| *other != name);
        self.0.push((name, value));
    }

    /// Sets the first few items, and their number as `n`.
    pub fn set_list(&mut self, name: &'static str, items: impl ExactSizeIterator<Item = String>) {
        self.set(COUNT, Value::Count(items.len() as u64));
        self.set(name, Value::list(items));
    }

    #[cfg(feature = "say")]
    pub fn iter(&self) -> impl Iterator<Item = &(&'static str, Value)> {
        self.0.iter()
    }

    /// Whether `n` is 1.
    #[cfg(feature = "say")]
    pub fn is_singular(&self) -> bool {
        self.0.contains(&(COUNT, Value::Count(1)))
    }
}
