//! Removes values and credentials from commands, so that links and exports keep only what decides the routing.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::{
    command::{Command, Found, find},
    lookup, pasted, script,
    typed::{self, Line},
};

/// Replaces an argument that was removed.
pub(crate) const PLACEHOLDER: &[u8] = b"_";

/// Commands that have no values, and whose options decide whether a cluster runs them.
const KEPT_WHOLE: &[&str] = &["copy", "move", "select", "sort", "sort_ro", "swapdb", "xgroup", "xread", "xreadgroup"];
/// Commands whose numbers are timeouts, indexes or weights. In others, a number may be a value such as a PIN.
const WITH_NUMERIC_OPTIONS: &[&str] = &[
    "blmove",
    "blmpop",
    "blpop",
    "brpop",
    "brpoplpush",
    "bzmpop",
    "bzpopmax",
    "bzpopmin",
    "expire",
    "expireat",
    "geosearchstore",
    "lrange",
    "ltrim",
    "pexpire",
    "pexpireat",
    "zinter",
    "zinterstore",
    "zrange",
    "zrangestore",
    "zunion",
    "zunionstore",
];
/// Options that a number follows.
const NUMERIC_KEYWORDS: &[&str] = &["count", "ex", "exat", "limit", "maxlen", "px", "pxat"];
/// Other options, which a fix must repeat.
const KEYWORDS: &[&str] = &[
    "*",
    "+inf",
    "-inf",
    "aggregate",
    "and",
    "bybox",
    "bylex",
    "byradius",
    "byscore",
    "fromlonlat",
    "frommember",
    "keepttl",
    "km",
    "left",
    "max",
    "min",
    "not",
    "nx",
    "or",
    "replace",
    "rev",
    "right",
    "sum",
    "weights",
    "withscores",
    "xor",
    "xx",
];
/// Parts of the name of a setting that holds a credential.
const SECRET_NAMES: &[&str] = &["pass", "pwd", "secret", "token", "auth", "_key", "apikey"];
/// Directives of redis.conf and sentinel.conf that a password follows.
const PASSWORD_DIRECTIVES: &[&str] = &[
    "auth-pass",
    "masterauth",
    "primaryauth",
    "requirepass",
    "sentinel-pass",
    "tls-client-key-file-pass",
    "tls-key-file-pass",
];

/// Only this many leading arguments are tested for their effect on the keys, since each test reads the whole command.
const MAX_TESTED_ARGUMENTS: usize = 32;
/// Later lines are replaced whole. They are neither evaluated nor fit in a link.
const MAX_LINES: usize = 2_000;

/// The commands of a text without their values, each on its original line. Prompts, replies and shell options are dropped.
pub(crate) fn text(text: &[u8]) -> Vec<u8> {
    let commands = pasted::commands(text);
    let keys = keys_of(&commands);
    let source: Vec<_> = text.split(|byte| *byte == b'\n').collect();
    let mut lines: Vec<Vec<u8>> = Vec::new();
    for (index, Line { number, words }) in commands.into_iter().enumerate() {
        let position = (number as usize).saturating_sub(1);
        let original = source.get(position).copied().unwrap_or_default();
        lines.resize(lines.len().max(position), Vec::new());
        lines.push(if index < MAX_LINES { line(original, words, &keys) } else { PLACEHOLDER.into() });
    }
    let redacted = lines.join(&b'\n');
    if redacted.trim_ascii_end() == text.trim_ascii_end() { text.into() } else { redacted }
}

type Keys = BTreeSet<Vec<u8>>;

fn keys_of(commands: &[Line]) -> Keys {
    let mut keys = Keys::new();
    for words in commands.iter().take(MAX_LINES).filter_map(|line| line.words.as_ref()) {
        if let Found::Command(command) = find(words) {
            keys.extend(
                command.positions(words).into_iter().filter_map(|position| words.get(position as usize).cloned()),
            );
        }
    }
    keys
}

fn line(original: &[u8], words: Option<Vec<Vec<u8>>>, keys: &Keys) -> Vec<u8> {
    let Some(mut words) = words else {
        // The quotes are unbalanced, and stay so.
        return original
            .trim_ascii()
            .iter()
            .take_while(|byte| byte.is_ascii_alphabetic())
            .chain(b" \"")
            .copied()
            .collect();
    };
    if words.first().is_some_and(|first| is_credential(first)) {
        return Vec::new();
    }
    arguments(&mut words, keys);
    if typed::words(original).as_ref() == Some(&words) {
        return original.into();
    }
    let mut out = Vec::new();
    for word in &words {
        typed::quote(word, &mut out);
        out.push(b' ');
    }
    out.pop();
    out
}

/// Replaces the arguments of one command that may be values.
fn arguments(words: &mut Vec<Vec<u8>>, keys: &Keys) {
    match find(words) {
        _ if lookup::is_lookup(words) => {}
        Found::Command(command) if is_kept_whole(&command) => {}
        Found::Command(command) => known_arguments(&command, words, keys),
        // A shell command, such as `redis-cli -a PASSWORD`, that sends nothing.
        _ if words.iter().any(|word| matches!(word[..], [b'-', b'-' | b'a'..=b'z', ..])) => words.truncate(1),
        found => {
            // A module's command may have keys anywhere.
            let first = if found == Found::UnknownSubcommand { 2 } else { 1 };
            let has_password =
                words.iter().any(|word| is_one_of(word.strip_prefix(b"#").unwrap_or(word), PASSWORD_DIRECTIVES));
            for word in words.iter_mut().skip(first).filter(|word| has_password || !is_namespaced_key(word)) {
                *word = PLACEHOLDER.into();
            }
        }
    }
}

fn known_arguments(command: &Command, words: &mut [Vec<u8>], keys: &Keys) {
    let is_script = command.name.starts_with("eval") || command.name.starts_with("fcall");
    let routing = |words: &[Vec<u8>]| (command.positions(words), is_script.then(|| script::accessed_keys(words)));
    let before = routing(words);
    let has_credentials =
        matches!(command.name, "auth" | "hello" | "migrate") || matches!(command.container, "acl" | "config");
    let keeps_numbers = is_script || WITH_NUMERIC_OPTIONS.contains(&command.name);
    // The subcommand, or the script or its name.
    let first = if is_script || !command.container.is_empty() { 2 } else { 1 };
    for index in first..words.len() {
        let word = &words[index];
        let is_option = if word.is_empty() || super::bytes::float(word).is_some() {
            keeps_numbers || word.len() == 1 || is_one_of(&words[index - 1], NUMERIC_KEYWORDS)
        } else {
            is_one_of(word, KEYWORDS) || is_one_of(word, NUMERIC_KEYWORDS)
        };
        // A fix that renames keys must know which arguments refer to them.
        let is_key_prefix =
            is_script && keys.range::<Vec<u8>, _>(word..).next().is_some_and(|key| key.starts_with(word));
        if keys.contains(word) || is_key_prefix || (is_option && !has_credentials) {
            continue;
        }
        let value = core::mem::replace(&mut words[index], PLACEHOLDER.into());
        if index < MAX_TESTED_ARGUMENTS && routing(words) != before {
            words[index] = value;
        }
    }
}

/// Also replaces options and script bodies, since a server's log holds other people's commands.
#[cfg(feature = "data")]
pub(crate) fn logged_command(command: &Command, words: &mut [Vec<u8>]) {
    if is_kept_whole(command) {
        return;
    }
    let keys = command.positions(words);
    // The subcommand, or the name of a function or script.
    let has_name =
        !command.container.is_empty() || command.name.starts_with("fcall") || command.name.starts_with("evalsha");
    for index in (1 + usize::from(has_name)..words.len()).filter(|index| !keys.contains(&(*index as u32))) {
        let word = core::mem::replace(&mut words[index], PLACEHOLDER.into());
        if index < MAX_TESTED_ARGUMENTS && command.positions(words) != keys {
            words[index] = word;
        } else if command.name.starts_with("eval") && word.starts_with(b"#!lua") {
            words[index] = word.split(|byte| *byte == b'\n').next().unwrap_or_default().into();
        }
    }
}

fn is_kept_whole(command: &Command) -> bool {
    KEPT_WHOLE.contains(&command.name) || KEPT_WHOLE.contains(&command.container)
}

fn is_one_of(word: &[u8], names: &[&str]) -> bool {
    names.iter().any(|name| word.eq_ignore_ascii_case(name.as_bytes()))
}

/// Whether a word looks like `user:42` or `{user}.cart`.
fn is_namespaced_key(word: &[u8]) -> bool {
    word.iter().any(|byte| b":{".contains(byte))
        && word.iter().all(|byte| byte.is_ascii_alphanumeric() || b":{}._-".contains(byte))
}

/// Whether a word is a setting such as `REDIS_PASSWORD=x`, or a URL with a password.
fn is_credential(word: &[u8]) -> bool {
    let word = String::from_utf8_lossy(word).to_ascii_lowercase();
    let is_setting = word
        .split_once('=')
        .is_some_and(|(name, _)| !name.contains(':') && SECRET_NAMES.iter().any(|part| name.contains(part)));
    let is_url = word.split_once("://").is_some_and(|(scheme, rest)| {
        !scheme.contains(':') && rest.split('/').next().is_some_and(|authority| authority.contains([':', '@']))
    });
    is_setting || is_url
}

#[cfg(test)]
mod tests {
    #[test]
    fn values_go_and_what_decides_the_routing_stays() {
        for (typed, expected) in [
            ("MGET  a 'b c'\n", "MGET  a 'b c'\n"),
            ("AUTH ana 7", "AUTH _ _"),
            ("GET a\n\nSET pin 4711 EX 3600 NX", "GET a\n\nSET pin _ EX 3600 NX"),
            ("SET a \"open", "SET \""),
            ("redis-cli -a pw MSET a x b y", "MSET a _ b _"),
            ("redis-cli -a p:w", "redis-cli"),
            ("ZUNIONSTORE out 2 a b WEIGHTS 10 0.5", "ZUNIONSTORE out 2 a b WEIGHTS 10 0.5"),
            ("MIGRATE host 6379 \"\" 0 50 AUTH pw KEYS a b", "MIGRATE _ _ \"\" _ _ _ _ KEYS a b"),
            (
                "EVAL \"redis.call('set', ARGV[1], ARGV[2])\" 1 a b v",
                "EVAL \"redis.call('set', ARGV[1], ARGV[2])\" 1 a b _",
            ),
            ("MULTI\nSET job:1 x\nSADD jobs job:1\nEXEC", "MULTI\nSET job:1 _\nSADD jobs job:1\nEXEC"),
            ("FOO.SET user:1 pw", "FOO.SET user:1 _"),
            ("REDIS_PASSWORD=pw", ""),
            ("page:https://example.org:80/?token=1", "page:https://example.org:80/?token=1"),
        ] {
            let redacted = super::text(typed.as_bytes());
            assert_eq!(str::from_utf8(&redacted), Ok(expected));
            assert_eq!(super::text(&redacted), redacted, "{typed}");
        }
    }
}
