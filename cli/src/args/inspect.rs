//! The arguments of `copartition inspect`.

use std::path::PathBuf;

use clap::{ArgGroup, Args, value_parser};
use copartition::scenario::Lang;

use super::{lang, ratio};

const EXAMPLES: &str = "\
Examples:
  Check a join, its producers and its hot keys:
    copartition inspect -b localhost:9092 orders payments
  Diagnose a consumer group:
    copartition inspect -b localhost:9092 --group billing
  List the topics with findings, worst first:
    copartition inspect -b localhost:9092
  Check a Redis Cluster (the password can be in REDISCLI_AUTH):
    copartition inspect redis://localhost:7000";

/// Read a Kafka or Redis cluster and diagnose it
///
/// It never joins a group, commits or produces. Record values are discarded.
#[derive(Args)]
#[command(after_help = EXAMPLES, group = ArgGroup::new("output").multiple(false))]
#[allow(clippy::struct_excessive_bools, reason = "one per flag")]
pub struct Inspect {
    /// Kafka topics, which are checked as a join, or a redis:// or rediss:// URL [default: all topics]
    #[arg(value_name = "TOPIC|URL")]
    pub targets: Vec<String>,
    /// Bootstrap brokers, separated by commas
    #[arg(short, long, value_name = "HOST:PORT", help_heading = "Kafka")]
    pub brokers: Option<String>,
    /// A librdkafka connection setting, such as security.protocol=ssl
    #[arg(short = 'X', value_name = "NAME=VALUE", help_heading = "Kafka")]
    pub settings: Vec<String>,
    /// A file of such settings, or a Java client.properties
    #[arg(short = 'F', value_name = "FILE", help_heading = "Kafka")]
    pub file: Option<PathBuf>,
    /// Diagnose this consumer group and its topics
    #[arg(long, value_name = "ID", help_heading = "Kafka")]
    pub group: Option<String>,
    /// Read only topics whose name contains this regular expression
    #[arg(long = "match", value_name = "REGEX", conflicts_with_all = ["targets", "group"], help_heading = "Kafka")]
    pub pattern: Option<String>,
    /// Include topics whose name starts with an underscore
    #[arg(long, help_heading = "Kafka")]
    pub internal: bool,
    /// Also list the topics without findings
    #[arg(long, help_heading = "Kafka")]
    pub all: bool,

    /// A PEM file with the CA certificate
    #[arg(long, value_name = "FILE", help_heading = "Redis")]
    pub cacert: Option<PathBuf>,
    /// A PEM file with the client certificate
    #[arg(long, value_name = "FILE", requires = "key", help_heading = "Redis")]
    pub cert: Option<PathBuf>,
    /// A PEM file with the client's private key
    #[arg(long, value_name = "FILE", requires = "cert", help_heading = "Redis")]
    pub key: Option<PathBuf>,
    /// Measure traffic for this long [default: with --group, 10 or until it commits; otherwise 0]
    #[arg(long = "for", value_name = "SECONDS", value_parser = seconds, help_heading = "Limits")]
    pub period: Option<u64>,
    /// Records per partition, or keys per Redis master [default: 200, or 100000]
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(1..=10_000_000), help_heading = "Limits")]
    pub records: Option<u64>,
    /// Stop sampling after this many megabytes of keys and values
    #[arg(long, value_name = "N", default_value_t = 1000, help_heading = "Limits")]
    pub max_mb: u32,
    /// The limit for sampling, for waiting for commits and for each request [default: 60, and 8 for a request]
    #[arg(long, value_name = "SECONDS",  value_parser = seconds, help_heading = "Limits")]
    pub timeout: Option<u64>,
    /// Print the report as JSON
    #[arg(long, group = "output", help_heading = "Output")]
    pub json: bool,
    /// Print the result as Markdown
    #[arg(long, group = "output", help_heading = "Output")]
    pub markdown: bool,
    /// Also open the result in the browser, as one offline HTML file
    #[arg(long, help_heading = "Output")]
    pub open: bool,
    /// Use this copartition.html for --open, instead of the built-in page
    #[arg(long, value_name = "FILE", requires = "open")]
    pub page: Option<PathBuf>,
    /// Exit with status 1 unless the topics are co-partitioned, and 2 if that cannot be told
    #[arg(long, value_name = "CHECK", value_parser = ["aligned"], help_heading = "Output")]
    pub expect: Option<String>,
    /// Exit with status 1 if the busiest partition or master exceeds this multiple of the mean
    #[arg(long, value_name = "RATIO", value_parser = ratio, help_heading = "Output")]
    pub max_skew: Option<f64>,
    /// Output language [default: from the locale]
    #[arg(long, value_name = "en|id", value_parser = lang, help_heading = "Output")]
    pub lang: Option<Lang>,
}

fn seconds(text: &str) -> Result<u64, &'static str> {
    text.strip_suffix('s').unwrap_or(text).parse().map_err(|_| "expected whole seconds, such as 30")
}
