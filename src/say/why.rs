//! The why strip: one key's way through its hash function to its partitions or slots, in one line.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use serde::Serialize;

use super::{Piece, Text, Voice, names};
use crate::{
    partitioner::{Reduction, Rule},
    report::{
        Report, TraceSide,
        kind::PlacementKind,
        redis::RedisKey,
        why::{Paths, Why},
    },
    scenario::{Panel, TopicId},
    text::{distinct, shorten, tagged},
    tone::Tone,
};

#[cfg(test)]
mod tests;

/// A hash of more than 32 bits is shortened to this many characters.
const MAX_HASH_WIDTH: usize = 12;

/// The content of the strip.
#[derive(Debug, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct SaidWhy {
    /// The id of the key; `None` while it is being typed, and if there is none.
    pub key: Option<u32>,
    /// `on` if the results are equal, `off` if they differ, and empty unless there are two.
    pub tone: &'static str,
    /// One if the topics or Redis keys have the same hash, otherwise one for each. Empty without a key.
    pub branches: Vec<WhyBranch>,
}

/// The steps that follow from one hash.
#[derive(Debug, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
pub struct WhyBranch {
    /// Empty if the previous branch has the same key.
    pub keys: Vec<Text>,
    /// The name of the hash function; empty if the key is not hashed.
    pub function: String,
    /// The number that is divided, after sign handling.
    pub hash: String,
    pub ends: Vec<WhyEnd>,
}

/// The last step in one topic, or to a slot.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
pub struct WhyEnd {
    /// `A` or `B`; empty for one topic and for Redis.
    pub topic: &'static str,
    /// Such as "mod 6 =", or why there is no remainder.
    pub step: String,
    /// "slot" before a slot's number; otherwise empty.
    pub unit: String,
    /// The partition or slot; empty if none is fixed.
    pub result: String,
}

impl SaidWhy {
    pub(crate) fn of(voice: &Voice, why: Option<Why>) -> Self {
        let key = why.as_ref().and_then(|why| why.id);
        let branches: Vec<_> = match why.map(|why| why.paths) {
            None => Vec::new(),
            Some(Paths::Slots(slots)) => {
                slots.into_iter().map(|(key, checksum)| to_slot(voice, key, checksum)).collect()
            }
            Some(Paths::Partitions(paths)) => {
                let topics = paths.iter().zip(TopicId::PAIR);
                topics.map(|((key, steps), topic)| to_partition(voice, topic, key.as_deref(), steps)).collect()
            }
        };
        let results: Vec<_> = branches.iter().map(|branch| &branch.ends[0].result).collect();
        let tone = match results[..] {
            _ if !voice.report.marks_mismatches(voice.panel) => "",
            [a, b] if !a.is_empty() && !b.is_empty() => if a == b { Tone::Good } else { Tone::Problem }.id(),
            _ => "",
        };
        Self { key, tone, branches: merged(branches) }
    }

    /// Shortens each key to `max_columns`, and keeps what tells it from the strip's other key and from those that the report lists.
    pub(crate) fn shorten_keys(&mut self, report: &Report, max_columns: usize) {
        let own: Vec<_> = self.branches.iter().flat_map(|branch| &branch.keys).map(Text::plain).collect();
        let listed: Vec<_> = if report.panel() == Panel::Redis {
            report.redis.rows.iter().flat_map(|row| &row.keys).map(RedisKey::name).collect()
        } else {
            report.listed_keys().map(String::from).collect()
        };
        let names: Vec<_> = own.iter().chain(&listed).map(String::as_str).collect();
        let mut keys: Vec<_> = self.branches.iter_mut().flat_map(|branch| &mut branch.keys).collect();
        // Where a label cannot differ from all names, it differs from the one beside it.
        let label = |key: &Text| shortened(key, &names, max_columns).plain();
        let are_alike = matches!(&keys[..], [one, other, ..] if one != other && label(one) == label(other));
        let others = if are_alike { &names[..own.len()] } else { &names };
        for key in &mut keys {
            **key = shortened(key, others, max_columns);
        }
    }
}

fn shortened(key: &Text, others: &[&str], max_columns: usize) -> Text {
    match key.pieces() {
        [Piece::Key { key, .. }] => Text::key(&distinct::shorten(key, others.iter().copied(), max_columns)),
        [Piece::Redis { before, hashed, after, .. }] => {
            let [before, hashed, after] = tagged::fit([before, hashed, after], others, max_columns);
            Piece::Redis { before, hashed, after, blamed: false }.into()
        }
        _ => key.clone(),
    }
}

/// Says only once what two branches share.
fn merged(mut branches: Vec<WhyBranch>) -> Vec<WhyBranch> {
    let [first, second] = &mut branches[..] else { return branches };
    if first.keys == second.keys {
        second.keys.clear();
    }
    let is_same_hash = (&first.function, &first.hash) == (&second.function, &second.hash);
    if is_same_hash && (second.keys.is_empty() || !first.hash.is_empty()) {
        first.keys.append(&mut second.keys);
        first.ends.append(&mut second.ends);
        first.ends.dedup();
        branches.pop();
    }
    branches
}

fn to_slot(voice: &Voice, key: RedisKey, checksum: u16) -> WhyBranch {
    let RedisKey { before, hashed, after, slot, .. } = key;
    let key = Piece::Redis { before, hashed, after, blamed: false };
    WhyBranch {
        keys: Vec::from([key.into()]),
        function: "CRC16".into(),
        hash: checksum.to_string(),
        ends: Vec::from([WhyEnd {
            topic: "",
            step: voice.plain_message("strip.slot"),
            unit: voice.plain_message("table.slot"),
            result: slot.to_string(),
        }]),
    }
}

fn to_partition(voice: &Voice, topic: TopicId, key: Option<&str>, steps: &TraceSide) -> WhyBranch {
    let client = &voice.report.settings.topic(topic).client;
    let rule = names::row_of(client).map_or(Rule::NotComputed, |row| row.rule);
    let (function, hash, step) = match rule {
        Rule::Hash(_, reduction) if !steps.hex.is_empty() => {
            let wide = || shorten::cut(&format!("0x{}", steps.hex), MAX_HASH_WIDTH);
            let hash = steps.dividend.map_or_else(wide, |dividend| (dividend as i64).to_string());
            (names::hash(client, &voice.words), hash, reduction_step(voice, reduction, steps))
        }
        _ => (String::new(), String::new(), without_hash(voice, rule, steps)),
    };
    let end = WhyEnd {
        topic: if voice.report.is_single() { "" } else { topic.select("A", "B") },
        step,
        unit: String::new(),
        result: steps.partition.map_or_default(|partition| partition.to_string()),
    };
    WhyBranch { keys: Vec::from([voice.words.key(key)]), function, hash, ends: Vec::from([end]) }
}

/// How the hash becomes a partition.
fn reduction_step(voice: &Voice, reduction: Reduction, steps: &TraceSide) -> String {
    let (Some(divisor), Some(remainder)) = (steps.divisor, steps.remainder) else {
        return voice.plain_message("strip.range");
    };
    let id = match reduction {
        Reduction::KeyGroup => "strip.keyGroup",
        _ if remainder < 0 && reduction != Reduction::Low16Floored => "strip.absolute",
        _ => "strip.modulo",
    };
    voice.message_with(id, &values![n = (divisor as u32).to_string(), remainder = remainder.to_string()]).plain()
}

/// What the client does with a key that it does not hash.
fn without_hash(voice: &Voice, rule: Rule, steps: &TraceSide) -> String {
    let route = steps.route();
    let way = match route.partition {
        Some(_) => voice.plain_message("strip.fixed"),
        None => names::route(route, &voice.words),
    };
    let id = match (rule, route.placement) {
        (_, PlacementKind::Skipped) => "strip.invalid",
        (Rule::NotComputed, _) => "strip.notSimulated",
        (Rule::IgnoresKey(_), _) => "strip.ignored",
        (Rule::Hash(..), _) => "strip.unhashed",
    };
    voice.message_with(id, &values![way = way]).plain()
}
