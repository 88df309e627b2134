//! The largest and busiest keys of a node.
//!
//! - `big-key`, `no-big-key`: whether a key has 5,000 elements, 1 MiB, or 0.1 MiB and a fifth of the node.
//! - `hot-redis-key`, `no-hot-key`: whether a key has a fifth of the traffic and 3× that of the others, or an outlying LFU counter.
//! - `hot-tag`: most of the busiest keys share a hash tag.
//! - `little-traffic`: the recording has under 20 commands, 10 ms of CPU time or 10 KB.

use alloc::{format, string::String, vec::Vec};

use super::{Case, Confidence, Finding, Outcome, Rule, Step, Value, View};
use crate::{
    observed::{
        model::redis::{Ranking, Scan, ScanKind},
        stats::{Stats, lower_quartile},
    },
    redis::hashed_range,
};

pub(super) const RULE: Rule = Rule { id: "redis-keys", panel: "redis", check };

/// The usual limits from which a collection or a value counts as a big key.
const BIG_ELEMENTS: u64 = 5_000;
const BIG_BYTES: u64 = 1 << 20;
/// An LFU counter starts at 5, and with the default factor reaches about 18 after 1,000 accesses.
const HOT_COUNTER: u64 = 18;

fn check(case: &Case) -> Vec<Outcome> {
    case.seen.redis.scans.iter().map(check_scan).collect()
}

/// The least total of a metric from which shares mean something.
pub(super) fn least_total(unit: &str) -> u64 {
    match unit {
        "commands" => 20,
        "keys" => 100,
        "bytes" => BIG_BYTES / 10,
        "counter" => 0,
        _ => 10_000,
    }
}

pub(super) fn tag_of(key: &str) -> Option<String> {
    key.get(hashed_range(key.as_bytes())).filter(|tag| tag.len() < key.len()).map(|tag| format!("{{{tag}}}"))
}

fn values(ranking: &Ranking) -> Vec<Option<u64>> {
    ranking.keys.iter().map(|key| Some(key.value)).collect()
}

fn total(ranking: &Ranking) -> u64 {
    ranking.total.unwrap_or(Stats::of(&values(ranking)).total)
}

fn is_big(ranking: &Ranking) -> bool {
    let max = ranking.keys[0].value;
    max >= if ranking.unit == "elements" { BIG_ELEMENTS } else { BIG_BYTES }
        || (max >= BIG_BYTES / 10 && ranking.total.is_some_and(|total| max * 5 >= total))
}

fn is_hot(ranking: &Ranking) -> bool {
    let (max, quartile) = (ranking.keys[0].value, lower_quartile(&values(ranking)));
    let is_alone = ranking.keys.len() == 1;
    if ranking.unit == "counter" {
        return max >= HOT_COUNTER && (is_alone || max == 255 || max >= 2 * quartile);
    }
    (is_alone || max >= 3 * quartile) && total(ranking) >= least_total(ranking.unit) && max * 5 >= total(ranking)
}

fn check_scan(scan: &Scan) -> Outcome {
    let is_size = scan.kind == ScanKind::Size;
    let mut rankings: Vec<_> = scan.rankings.iter().collect();
    let notable = rankings.iter().position(|ranking| if is_size { is_big(ranking) } else { is_hot(ranking) });
    rankings.swap(0, notable.unwrap_or(0));
    let (first, top) = (rankings[0], rankings[0].keys[0]);
    let in_slot = first.keys.iter().filter(|key| key.slot == top.slot).count();
    let tag = tag_of(top.name).filter(|_| in_slot >= 3 && in_slot * 2 > first.keys.len());
    let rival = rankings.get(1).filter(|other| !is_size && other.keys[0].name != top.name);
    let mut out = Finding::new("no-hot-key")
        .unit(first.unit)
        .key("key", top.name)
        .count("max", top.value)
        .number("top", top.slot);
    out = out.share("share", top.value, total(first)).count("total", total(first));
    let mut outcome = match tag {
        _ if is_size && notable.is_some() => {
            let out = out.named("big-key").steps((first.unit == "elements").then_some(Step::Memkeys));
            Outcome::Problem(out.step(Step::SplitKey), Confidence::Certain)
        }
        _ if is_size => Outcome::Clear(out.named("no-big-key")),
        _ if notable.is_none() && total(first) < least_total(first.unit) => {
            return Outcome::Undecided(out.named("little-traffic").view(table(first, false)), Step::Monitor);
        }
        Some(tag) if notable.is_none() || rival.is_some() => {
            let out = out.named("hot-tag").key("tag", &tag).count("inSlot", in_slot as u64);
            Outcome::Problem(out.count("listed", first.keys.len() as u64).step(Step::Retag), Confidence::Likely)
        }
        _ if notable.is_some() => {
            Outcome::Problem(out.named("hot-redis-key").step(Step::SpreadKey), Confidence::Likely)
        }
        _ => Outcome::Clear(out),
    };
    if let Some(rival) = rival {
        outcome = outcome.map(|out| {
            out.remark("rival").key("rival", rival.keys[0].name).set("rivalUnit", Value::Unit(rival.unit.into()))
        });
    }
    let is_problem = matches!(outcome, Outcome::Problem(..));
    let lacks_id = top.name.split([':', '{', '}']).any(|part| matches!(part, "null" | "undefined" | "None" | "nil"));
    let scope = match scan.kind {
        ScanKind::Size => "per-type",
        ScanKind::Lfu => "lfu",
        ScanKind::Traffic => "one-node",
    };
    outcome.map(|out| {
        let out = out.remark_if(first.total.is_some(), "of-total").remark_if(is_problem, "no-reshard");
        let out = out.remark_if(is_problem && lacks_id, "missing-id").remark(scope);
        rankings.iter().fold(out, |out, ranking| out.view(table(ranking, is_problem)))
    })
}

fn table(Ranking { unit, keys, .. }: &Ranking, marks_top: bool) -> View {
    let mut view = View::new("key", keys.len(), &|row| keys[row].name.into());
    view.column(unit, Some(if marks_top { keys[0].value } else { u64::MAX }), &|row| Some(keys[row].value));
    view.column("slot", None, &|row| Some(keys[row].slot));
    view
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn a_few_commands_make_no_key_hot() {
        assert_eq!(RULE.on("source+monitor;total+commands+12;key+a+9,1;key+b+3,2"), "undecided little-traffic");
        assert_eq!(RULE.on("source+monitor;total+commands+120;key+a+90,1;key+b+30,2"), "problem hot-redis-key");
        assert_eq!(RULE.on("source+bigkeys;total+elements+;key+a+5000,1"), "problem big-key");
    }
}
