//! Cluster errors other than CROSSSLOT: MOVED, ASK, TRYAGAIN, CLUSTERDOWN, and a script's undeclared key.

// Manual: MOVED, ASK, TRYAGAIN, CLUSTERDOWN, "too many redirections" and "non local key" errors | the cause and the next step

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::state::is_masked;
use crate::{
    input::{pattern::Pattern, text::number},
    observed::{Field, Source, SourceKind, source::ClusterError},
    redis::{
        SLOTS,
        command::{Found, find},
        split::Split,
    },
};

/// The server's reply, or redis-py's, Jedis's and redis-rs's error for it.
static REDIRECT: Pattern = Pattern::new(r"\b(MOVED|ASK|Moved(?:Error)?:|Ask(?:Error)?:) (\d{1,5}) ([\w.:-]*:\d+)");
/// A redirect whose address is masked or cut off. `ASK 100` alone may be a row of an order book.
static BARE_REDIRECT: Pattern = Pattern::new(
    r"(?:rror|xception|ERR).*\b(MOVED|ASK) (\d{1,5})\b|\b(Moved|Ask)Error: (\d{1,5})\b|\b(MOVED|ASK) (\d{1,5}) (?:[<\[*]|\S+:\S|(?i:\S*x[x.]|redacted))",
);
/// A cluster client gave up: ioredis, Jedis or redis-py.
static GAVE_UP: Pattern =
    Pattern::new(r"(?i)too many (?:cluster )?redirections|No more cluster attempts left|ClusterError.*TTL exhausted");
static DISAGREE: Pattern = Pattern::new(r"Nodes don't agree about configuration");
static CROSS_SLOT: Pattern = Pattern::new(r"CROSSSLOT |same (?:key |hash ?)?slot|keys have different slots");
/// An error reply as redis-cli prints it, with its code.
pub static REPLY: Pattern = Pattern::new(r"^\s*(?:\d+\) )?\(error\) ([A-Z]{3,20})\b");
static TRY_AGAIN: Pattern = Pattern::new(r"TRYAGAIN |TryAgainError|request during rehashing of slot");
static DOWN: Pattern = Pattern::new(r"CLUSTERDOWN |ClusterDownError");
static OTHER_DATABASE: Pattern =
    Pattern::new(r"(?:SELECT|SWAPDB|MOVE|another database) is not allowed in cluster mode");
static NON_LOCAL: Pattern =
    Pattern::new(r"attempted to access (?:a non.local key|keys that do not hash to the same slot)");

/// The errors without a slot, the most specific last.
static PLAIN: [(&Pattern, ClusterError); 6] = [
    (&OTHER_DATABASE, ClusterError::OtherDatabase),
    (&GAVE_UP, ClusterError::RedirectLoop),
    (&DISAGREE, ClusterError::NodesDisagree),
    (&DOWN, ClusterError::ClusterDown),
    (&TRY_AGAIN, ClusterError::TryAgain),
    (&NON_LOCAL, ClusterError::NonLocalKey),
];

pub fn is_error(line: &str) -> bool {
    let plain = PLAIN.iter().map(|(pattern, _)| *pattern);
    plain.chain([&REDIRECT, &BARE_REDIRECT, &CROSS_SLOT, &REPLY]).any(|pattern| pattern.is_match(line))
}

/// One source for each kind of error.
pub fn read(lines: &[&str]) -> Vec<Source> {
    let occurs = |pattern: &Pattern| lines.iter().any(|line| pattern.is_match(line));
    // A client that gives up quotes its last redirect.
    let redirect = lines.iter().rev().find_map(|line| redirect(line)).filter(|_| !occurs(&GAVE_UP));
    let plain = PLAIN.iter().filter(|(pattern, _)| occurs(pattern)).map(|(_, error)| source(error.id(), &[]));
    redirect.into_iter().chain(plain).collect()
}

/// redis-cli moves a slot's keys with `MIGRATE`.
static RESHARD: Pattern = Pattern::new(r"--cluster (?:reshard|rebalance|fix)|Moving slot \d+ from");
static TRANSACTION: Pattern = Pattern::new(r"\b(?:EXEC|MULTI)\b|\.multi\b");
/// Predis also refuses commands without keys in these words.
static PREDIS: Pattern = Pattern::new(r"Cannot use '(\w+)' with redis-cluster");

fn takes_several_keys(name: &str) -> bool {
    // The number 2 serves as a key and as a count of keys.
    let words = [name, "2", "2", "2", "2"].map(Vec::from);
    Split::of(name.as_bytes()).is_some()
        || matches!(find(&words), Found::Command(command) if command.positions(&words).len() > 1)
}

pub fn is_predis_crossslot(line: &str) -> bool {
    PREDIS.groups(line).is_some_and(|[name]| takes_several_keys(name))
}

/// The multi-key command that a text names. A script's text can name others, so one that cannot be split comes first.
fn named_command(lines: &[&str]) -> Option<String> {
    /// These count only in capitals or in quotes.
    const WORDS: [&str; 8] = ["copy", "del", "eval", "exists", "rename", "touch", "unlink", "watch"];
    // The folders of a path name no command.
    let words = lines.iter().flat_map(|line| line.split(' ')).filter_map(|word| word.rsplit(['/', '\\']).next());
    let tokens: BTreeSet<_> =
        words.flat_map(|word| word.split(|c: char| !c.is_alphanumeric() && !matches!(c, '_' | '\''))).collect();
    let is_prose =
        |token: &&str| token.contains(char::is_lowercase) && WORDS.iter().any(|word| token.eq_ignore_ascii_case(word));
    let names = tokens.into_iter().filter(|token| !is_prose(token)).map(|token| token.trim_matches('\''));
    let names = names.filter(|name| !name.contains(char::is_numeric) && takes_several_keys(name));
    names.min_by_key(|name| Split::of(name.as_bytes()).is_some()).map(str::to_ascii_uppercase)
}

/// A CROSSSLOT error without keys, with the command if the text names it.
pub fn cross_slot(lines: &[&str]) -> Source {
    let named = |pattern: &Pattern, name: &str| lines.iter().any(|line| pattern.is_match(line)).then(|| name.into());
    let mut source = Source::new(SourceKind::CrossSlot);
    if let Some(command) =
        named(&RESHARD, "MIGRATE").or_else(|| named(&TRANSACTION, "EXEC")).or_else(|| named_command(lines))
    {
        source.push(Field::Command, &command, &[]);
    }
    source
}

/// The first error reply, by its code alone.
pub fn other(lines: &[&str]) -> Option<Source> {
    lines.iter().find_map(|line| REPLY.groups(line)).map(|[code]| source(code, &[]))
}

pub fn source(name: &str, values: &[Option<u64>]) -> Source {
    let mut source = Source::new(SourceKind::RedisError);
    source.push(Field::Error, name, values);
    source
}

fn redirect(line: &str) -> Option<Source> {
    let [kind, slot, address] = REDIRECT.groups(line).or_else(|| {
        let mut groups = BARE_REDIRECT.groups::<6>(line)?.into_iter().filter(|group| !group.is_empty());
        Some([groups.next()?, groups.next()?, ""])
    })?;
    let slot = number(slot).filter(|slot| *slot < SLOTS.into())?;
    let error = if kind.starts_with('M') { ClusterError::Moved } else { ClusterError::Ask };
    let mut source = source(error.id(), &[Some(slot)]);
    source.push(Field::Master, if is_masked(address) { "" } else { address }, &[]);
    Some(source)
}
