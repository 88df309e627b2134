//! Programs that are built on a client of the catalog: bindings, agents, frameworks. They have no rows, they offer some.

use alloc::{format, string::String};

use super::{Row, row};
use crate::{key::Format, partitioner::Handling};

pub use super::aliases::ALIASES;

/// A program whose partitions are those of rows of the catalog.
///
/// ```
/// use copartition::partitioner::catalog::ALIASES;
///
/// let go = ALIASES.iter().find(|alias| alias.id == "confluent-kafka-go").ok_or("an alias")?;
/// assert_eq!(go.offers.first().map(|offer| offer.row), Some("librdkafka-consistent-random"));
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alias {
    /// Its name in links and reports: ASCII, for ever the same, and no row's.
    pub id: &'static str,
    /// The program, as its makers write it.
    pub client: &'static str,
    /// Whether it was run; otherwise its code or documentation was read.
    pub run: bool,
    /// Whether it takes the first of its offers if nobody chooses.
    pub has_default: bool,
    /// What it offers; never empty.
    pub offers: &'static [Offer],
    /// What one writes around the word of an offer to choose it; `None` where there is no such line.
    pub config: Option<(&'static str, &'static str)>,
    /// What it does with a null key, where it differs from the row.
    pub null_key: Option<Handling>,
    /// What it does with an empty key, where it differs from the row.
    pub empty_key: Option<Handling>,
    /// How it writes the text of a key if nobody says.
    pub format: Format,
}

/// One partitioner that a program offers.
///
/// ```
/// use copartition::partitioner::catalog::{Offer, row};
///
/// let offer = Offer { row: "librdkafka-murmur2-random", word: "murmur2_random" };
/// assert_eq!(row(offer.row).map(|row| row.name), Some(offer.word));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The id of the row.
    pub row: &'static str,
    /// What the program calls it.
    pub word: &'static str,
}

impl Alias {
    /// The row of an offer as this program runs it: with its own name and its own handling of null and empty keys.
    ///
    /// The line to choose it is not there, but in [`Alias::config`].
    ///
    /// ```
    /// use copartition::partitioner::{Handling, Placement, catalog::ALIASES};
    ///
    /// let lua = ALIASES.iter().find(|alias| alias.id == "lua-resty-kafka").ok_or("an alias")?;
    /// let row = lua.offers.first().and_then(|offer| lua.row(offer)).ok_or("a row")?;
    /// assert_eq!((row.client, row.null_key), ("lua-resty-kafka", Handling::Placed(Placement::RoundRobin)));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn row(&self, offer: &Offer) -> Option<Row> {
        let row = row(offer.row)?;
        let is_default = self.has_default && self.offers.first() == Some(offer);
        Some(Row {
            client: self.client,
            versions: "?",
            default_in: is_default.then_some("?"),
            config: None,
            null_key: self.null_key.unwrap_or(row.null_key),
            empty_key: self.empty_key.unwrap_or(row.empty_key),
            ..*row
        })
    }

    /// What one writes in the program's configuration or code to choose an offer; `None` where there is no such line.
    ///
    /// ```
    /// use copartition::partitioner::catalog::ALIASES;
    ///
    /// let kcat = ALIASES.iter().find(|alias| alias.id == "kcat").ok_or("an alias")?;
    /// let murmur2 = kcat.offers.iter().find(|offer| offer.row == "librdkafka-murmur2-random").ok_or("an offer")?;
    /// assert_eq!(kcat.config(murmur2).as_deref(), Some("-X partitioner=murmur2_random"));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn config(&self, offer: &Offer) -> Option<String> {
        let (before, after) = self.config?;
        Some(format!("{before}{}{after}", offer.word))
    }
}

/// How a client of this name writes the text of a key if nobody says: plain, but for some programs.
///
/// ```
/// use copartition::{key::Format, partitioner::catalog::writes};
///
/// assert_eq!([writes("java"), writes("cockroachdb/sarama-murmur2")], [Format::Text, Format::JsonArray]);
/// ```
pub fn writes(id: &str) -> Format {
    let name = id.split('/').next().unwrap_or(id);
    ALIASES.iter().find(|alias| alias.id == name).map_or(Format::Text, |alias| alias.format)
}

/// The key format to set when a user picks this client, where its stock configuration differs from [`writes`].
///
/// Links without a format keep meaning [`writes`]. Source: `apache/kafka`, `config/connect-distributed.properties`.
///
/// ```
/// use copartition::{key::Format, partitioner::catalog::stock_format};
///
/// assert_eq!([stock_format("debezium"), stock_format("java")], [Some(Format::Pattern), None]);
/// ```
pub fn stock_format(id: &str) -> Option<Format> {
    matches!(id.split('/').next(), Some("debezium" | "debezium-server")).then_some(Format::Pattern)
}
