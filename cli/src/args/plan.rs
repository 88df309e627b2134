//! The arguments of `copartition plan`.

use copartition::scenario::{Weight, plan::parse_rate};

const EXAMPLES: &str = "\
Examples:
  A new topic, keyed by tenant:
    copartition plan tenant-traffic.csv --consumers 8 --stable-keys
  An existing topic with 12 partitions:
    copartition plan orders.csv --consumers 8 --partitions 12 \\
      --rate 5000 --capacity 1000";

/// Recommend a partition count for your keys
///
/// Give the current topic as NAME:COUNT[:CLIENT], a count or --partitions; omit it for a new topic. Without keys, an even spread is assumed.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Plan {
    #[command(flatten)]
    pub rates: Rates,
    /// The key set is stable (tenants, regions) rather than changing (orders, sessions)
    #[arg(long)]
    pub stable_keys: bool,
    /// Another column to try as the key if no partition count is enough; can be repeated
    #[arg(long, value_name = "COLUMN")]
    pub compare_key: Vec<String>,
    #[command(flatten)]
    pub answer: super::Answer,
}

#[derive(clap::Args)]
pub struct Rates {
    /// Records per second written to the topic
    #[arg(long, value_name = "R", value_parser = rate, allow_negative_numbers = true)]
    pub rate: Option<Weight>,
    /// Records per second that one consumer can process
    #[arg(long, value_name = "C", value_parser = rate, allow_negative_numbers = true)]
    pub capacity: Option<Weight>,
}

fn rate(text: &str) -> Result<Weight, &'static str> {
    parse_rate(text).ok_or("expected a positive number of records per second, from 0.001 to 1e9")
}
