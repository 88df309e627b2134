//! `copartition plan`: recommends a partition count.

use std::process::ExitCode;

use copartition::say::{Block, Voice};
use copartition::scenario::{Weight, plan::parse_rate};

use crate::asked::{Asked, field};
use crate::{Result, answer, args, table, terminal::escape};

const EXAMPLES: &str = "\
Examples:
  A new topic, keyed by tenant:
    copartition plan tenants.csv --consumers 8 --stable-keys
  An existing topic with 12 partitions:
    copartition plan orders.csv --consumers 8 --partitions 12 \\
      --rate 5000 --capacity 1000";

/// Recommend a partition count for your keys
///
/// --partitions is the current count; omit it for a new topic. Without keys, an even spread is assumed.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Plan {
    /// Records per second written to the topic
    #[arg(long, value_name = "R", value_parser = rate, allow_negative_numbers = true)]
    rate: Option<Weight>,
    /// Records per second that one consumer can process
    #[arg(long, value_name = "C", value_parser = rate, allow_negative_numbers = true)]
    capacity: Option<Weight>,
    /// The key set is stable (tenants, regions) rather than changing (orders, sessions)
    #[arg(long)]
    stable_keys: bool,
    /// Another column to try as the key if no partition count is enough; can be repeated
    #[arg(long, value_name = "COLUMN")]
    compare_key: Vec<String>,
    #[command(flatten)]
    answer: args::Answer,
}

fn rate(text: &str) -> std::result::Result<Weight, &'static str> {
    parse_rate(text).ok_or("expected a positive number of records per second, from 0.001 to 1e9")
}

pub fn run(args: &Plan) -> Result<ExitCode> {
    let mut asked = Asked::new(&args.answer.given.scenario)?;
    // A link or preset is a whole scenario. Otherwise nothing is taken from the built-in example.
    let is_unset = |name| !asked.has_scenario && !asked.sets(name);
    let is_single = is_unset("topics") && asked.other_topic().is_none() && asked.sources.len() < 2;
    let is_new = is_unset(asked.settings().change.topic().id()) && is_unset("plan.topic");
    let fields = [
        Some(field("panel", "plan")),
        is_single.then(|| field("topics", 1)),
        is_new.then(|| field("plan.topic", "new")),
        is_unset("rows").then(|| field("rows", "")),
        args.stable_keys.then(|| field("plan.keys", "stable")),
        args.rate.map(|rate| field("rate", rate)),
        args.capacity.map(|capacity| field("capacity", capacity)),
    ];
    fields.iter().flatten().try_for_each(|field| asked.add(field, true))?;
    asked.extra_columns.clone_from(&args.compare_key);
    answer::respond(asked, &args.answer)
}

/// The alternatives and assumptions of a plan; empty for any other report.
pub fn details(voice: &Voice) -> String {
    let mut out = String::new();
    if let Some(mut options) = voice.table("plan-options").filter(|table| !table.rows.is_empty()) {
        // The last column holds the page's buttons.
        options.columns.pop();
        out += &format!("\n{}", table::text(&options));
    }
    for block in voice.notes().into_iter().filter(|note| note.id == "plan").flat_map(|note| note.body) {
        if let Block::Paragraph { text } = block {
            out += &format!("\n{}\n", escape(&text.plain()));
        }
    }
    out
}
