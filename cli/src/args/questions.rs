//! The arguments of `join`, `load`, `consumers`, `resize` and `redis`.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::Args;
use copartition::scenario::{Lang, MAX_MASTERS, MAX_PARTITIONS, consumers::MAX_MEMBERS};

use super::{Expected, Output, Reading, Topic, count, lang, ratio};

/// `[TOPIC:]PARTITION`.
#[derive(Clone)]
pub struct On {
    /// `None` for the first topic.
    pub topic: Option<String>,
    pub partition: u32,
}

fn on(text: &str) -> Result<On, &'static str> {
    let (topic, partition) = text.rsplit_once(':').map_or((None, text), |(topic, rest)| (Some(topic.into()), rest));
    let partition = partition.parse().or(Err("expected a partition number from 0, such as 10 or payments:10"))?;
    Ok(On { topic, partition })
}

/// A field as a link has it. An ampersand is part of the value.
fn setting(text: &str) -> Result<String, &'static str> {
    text.contains('=').then(|| text.replace('&', "%26")).ok_or("expected FIELD=VALUE, such as a.format=long")
}

/// `KEY=PERCENT%`.
#[derive(Clone)]
pub struct Share {
    /// A literal key, or one of the patterns.
    pub name: String,
    /// A decimal number from 0 to 100.
    pub percent: String,
}

/// The number in a text such as `40%` or `0.5%`.
fn percent(text: &str) -> Option<&str> {
    let number = text.trim().strip_suffix('%')?;
    number.split('.').all(|digits| digits.bytes().all(|byte| byte.is_ascii_digit())).then_some(number)
}

fn share(text: &str) -> Result<Share, &'static str> {
    let parts = text.rsplit_once('=').filter(|(name, _)| !name.is_empty());
    let (name, value) = parts.ok_or("expected KEY=PERCENT%, such as globex=40%")?;
    let is_in_range = |number: &&str| number.parse::<f64>().is_ok_and(|number| number <= 100.0);
    let percent = percent(value).filter(is_in_range).ok_or("expected a share from 0% to 100%, such as globex=40%")?;
    Ok(Share { name: name.into(), percent: percent.into() })
}

fn pattern(text: &str) -> Result<String, &'static str> {
    if text.is_empty() {
        return Err("expected a pattern, such as 'tenant-<1..500>'");
    }
    // The page reads this as a share, so it must not silently become part of the keys.
    if text.rsplit_once(',').is_some_and(|(_, end)| percent(end).is_some()) {
        return Err("a pattern's share is a separate flag: --share 'PATTERN=PERCENT%'");
    }
    Ok(text.into())
}

/// Keys that are described rather than listed.
#[derive(Args)]
pub struct Described {
    /// Generate keys, such as 'tenant-<1..500>', 'sku-<001..500>' or '<uuid:2000>'; can be repeated
    #[arg(long = "pattern", value_name = "PATTERN", value_parser = pattern)]
    pub patterns: Vec<String>,
    /// A key's or a pattern's share of the traffic, such as globex=40%. The other keys divide the rest; can be repeated
    #[arg(long = "share", value_name = "KEY=PERCENT%", value_parser = share)]
    pub shares: Vec<Share>,
}

/// The flags of all five commands.
#[derive(Args)]
pub struct Common {
    /// Make the answer a check: exit with status 1 if it fails, and 2 if it cannot be decided
    #[arg(long, value_name = "CHECK")]
    pub expect: Option<Expected>,
    /// Any other setting of the page's links, such as a.format=long or redis.client=ioredis (see --help without a command); can be repeated
    #[arg(long, value_name = "FIELD=VALUE", value_parser = setting)]
    pub set: Vec<String>,
    /// Output language, English or Indonesian [default: from the locale]
    #[arg(long, value_name = "en|id", value_parser = lang)]
    pub lang: Option<Lang>,
    #[command(flatten)]
    pub output: Output,
    /// Also open the answer in the browser, as one offline HTML file
    #[arg(long, help_heading = "Output")]
    pub open: bool,
    /// Path to the single-file page, copartition.html, if the CLI was built without the page
    #[arg(long, value_name = "FILE", requires = "open", help_heading = "Output", hide_short_help = true)]
    pub page: Option<PathBuf>,
    #[command(flatten)]
    pub reading: Reading,
}

#[derive(Args)]
pub struct KeyFiles {
    /// A file of keys or records (- for stdin); repeat it for one file of records per topic
    #[arg(long, value_name = "FILE")]
    pub keys: Vec<OsString>,
}

/// Check whether topics are co-partitioned for a join
#[derive(Args)]
#[command(after_help = "\
Examples:
  copartition join orders:6 payments:8
  copartition join 6 8 --client java
  copartition join orders:6:java payments:6:sarama --keys customers.csv
  copartition join orders:12:java payments:12:kcat --expect aligned")]
pub struct Join {
    /// Two or more topics, with their partition counts and producer libraries (see `copartition list clients`), or only their counts
    #[arg(value_name = "NAME:COUNT[:CLIENT]", num_args = 2.., required = true, value_parser = Topic::parse)]
    pub topics: Vec<Topic>,
    /// Producer library of the topics that name none, such as java, librdkafka or sarama
    #[arg(long, value_name = "ID")]
    pub client: Option<String>,
    #[command(flatten)]
    pub files: KeyFiles,
    #[command(flatten)]
    pub described: Described,
    /// List the keys of this partition of the first topic, heaviest first; NAME:PARTITION selects another topic
    #[arg(long, value_name = "PARTITION", value_parser = on)]
    pub on: Option<On>,
    #[command(flatten)]
    pub common: Common,
}

/// Find hot partitions, and compare a table's columns as keys
#[derive(Args)]
#[command(after_help = "\
Examples:
  copartition load tenant-traffic.csv -p 12 --client librdkafka
  copartition load tenant-traffic.csv tenants:12:librdkafka --on 7
  copartition load -p 12 --client java --pattern 'tenant-<1..500>' \\
    --share globex=40%
  copartition load orders.csv -p 12 --client java --key region --max-skew 1.5")]
pub struct Load {
    /// A file of keys, records or offsets [default: stdin, unless --pattern is given], and the topic as NAME:COUNT[:CLIENT] or a count
    #[arg(value_name = "FILE|TOPIC")]
    pub words: Vec<OsString>,
    /// Partition count of the topic, unless the file shows it
    #[arg(short, long, value_name = "N", value_parser = count(MAX_PARTITIONS))]
    pub partitions: Option<u32>,
    /// Producer library, such as java, librdkafka or sarama
    #[arg(long, value_name = "ID")]
    pub client: Option<String>,
    /// The same as FILE
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    pub keys: Vec<OsString>,
    #[command(flatten)]
    pub described: Described,
    /// Exit with status 1 if the busiest partition exceeds this multiple of the mean
    #[arg(long, value_name = "RATIO", value_parser = ratio)]
    pub max_skew: Option<f64>,
    /// List the keys of this partition, heaviest first
    #[arg(long, value_name = "PARTITION", value_parser = on)]
    pub on: Option<On>,
    #[command(flatten)]
    pub common: Common,
}

/// Show which consumer reads each partition, and which are idle
#[derive(Args)]
#[command(after_help = "\
Examples:
  copartition consumers orders:4 payments:4 -n 8
  copartition consumers orders:6 payments:6 -n 4 --assignor roundrobin --joined
  copartition consumers orders:12 -n 4 --rate 3000 --capacity 1000 --expect ok")]
pub struct Consumers {
    /// The topics that the group subscribes to, or only their partition counts
    #[arg(value_name = "NAME:COUNT[:CLIENT]", required = true, value_parser = Topic::parse)]
    pub topics: Vec<Topic>,
    /// Producer library of the topics that name none, such as java, librdkafka or sarama
    #[arg(long, value_name = "ID")]
    pub client: Option<String>,
    /// Number of consumers in the group
    #[arg(short = 'n', long = "consumers", value_name = "N", value_parser = count(MAX_MEMBERS))]
    pub members: u32,
    /// Partition assignor, such as range or roundrobin (see `copartition list assignors`)
    #[arg(long, value_name = "ID")]
    pub assignor: Option<String>,
    /// The topics are joined by key, so matching partitions must share a consumer
    #[arg(long)]
    pub joined: bool,
    #[command(flatten)]
    pub rates: super::plan::Rates,
    #[command(flatten)]
    pub files: KeyFiles,
    #[command(flatten)]
    pub common: Common,
}

/// Show how many keys move when the partition count changes
#[derive(Args)]
#[command(after_help = "\
Examples:
  copartition resize 12 18
  copartition resize orders:12:sarama 24 --keys customers.csv
  copartition resize 12 18 --pattern 'order-<1..100000>'")]
pub struct Resize {
    /// The current partition count, or the topic as NAME:COUNT[:CLIENT]
    #[arg(value_parser = Topic::parse)]
    pub from: Topic,
    /// The new partition count
    #[arg(value_parser = count(MAX_PARTITIONS))]
    pub to: u32,
    /// Producer library, such as java, librdkafka or sarama
    #[arg(long, value_name = "ID")]
    pub client: Option<String>,
    #[command(flatten)]
    pub files: KeyFiles,
    #[command(flatten)]
    pub described: Described,
    #[command(flatten)]
    pub common: Common,
}

/// Check a Redis command for CROSSSLOT, or try hash tags on keys
#[derive(Args)]
#[command(after_help = "\
Examples:
  copartition redis MGET cart:1 user:1
  copartition redis --keys shop-keys.txt --tag auto
  copartition redis --pattern 'cart:<1..5000>' --masters 6")]
pub struct Redis {
    /// A command with its arguments. Put -- before it if an argument starts with a hyphen
    #[arg(allow_negative_numbers = true)]
    pub command: Vec<String>,
    /// A file of keys, or the output of redis-cli (- for stdin); can be repeated
    #[arg(long, value_name = "FILE")]
    pub keys: Vec<OsString>,
    #[command(flatten)]
    pub described: Described,
    /// Try a hash tag around this part of each key: auto (a part for each key family), last, or a position from 1; none removes the tags
    #[arg(long, value_name = "PART")]
    pub tag: Option<String>,
    /// Choose a key family's tag, as in 'org:{<id>}:user:<id>:cart'; without braces it gets none. Implies --tag auto
    #[arg(long = "family", value_name = "TEMPLATE")]
    pub families: Vec<String>,
    /// Number of masters in the cluster
    #[arg(long, value_name = "N", value_parser = count(MAX_MASTERS.into()))]
    pub masters: Option<u32>,
    /// Exit with status 1 if the fullest master exceeds this multiple of the mean
    #[arg(long, value_name = "RATIO", value_parser = ratio)]
    pub max_skew: Option<f64>,
    #[command(flatten)]
    pub common: Common,
}
