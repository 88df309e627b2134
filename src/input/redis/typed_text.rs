//! Tells Redis commands that were typed from prose and from keys that start with a command's name.

use alloc::vec::Vec;

use super::signature;
use crate::{
    input::text::{has, is_one_of},
    redis::{
        command::{Command, Found, find},
        pasted, script, typed,
    },
};

/// Commands that are also English words, so that `Watch Dogs` or `TYPE A` may be a key.
const WORDS: &[&str] = &[
    "append", "copy", "dump", "exists", "expire", "get", "keys", "move", "persist", "rename", "restore", "set", "sort",
    "substr", "touch", "type", "watch",
];
/// Commands that HTTP, a shell or a Dockerfile also has, with a path as the argument.
const PATH_VERBS: &[&str] = &["copy", "get", "move", "sort", "touch", "type", "watch"];
/// Commands without keys whose name alone identifies them.
const KEYLESS_NAMES: &[&str] =
    &["bgrewriteaof", "bgsave", "dbsize", "flushall", "flushdb", "psubscribe", "randomkey", "replicaof", "slaveof"];

/// Whether the text is nothing but commands, with or without redis-cli's prompts and replies.
pub fn is_typed(lines: &[&str]) -> bool {
    let has_prompt = |line: &&str| pasted::typed_behind_prompt(line.as_bytes()).is_some() || has(line, "-cli ");
    let is_prompted = lines.iter().take(10).any(has_prompt);
    let is_reply = |line: &&str| signature::REPLY.is_match(line) || line.starts_with("1) \"");
    let is_session = is_prompted || lines.iter().take(10).any(is_reply);
    let commands = |lines: &[&str]| pasted::commands(lines.join("\n").as_bytes());
    let known = |line: &typed::Line| match find(line.words.as_ref()?) {
        Found::Command(command) => Some((command, line.words.clone()?)),
        _ => None,
    };
    if !is_prompted && commands(&lines[..lines.len().min(1)]).first().and_then(known).is_none() {
        return false;
    }
    let commands: Vec<_> = commands(lines).iter().filter_map(known).collect();
    let keys = |(command, words): &(Command, Vec<Vec<u8>>)| -> Vec<Vec<u8>> {
        command.positions(words).into_iter().filter_map(|index| words.get(index as usize).cloned()).collect()
    };
    if is_session {
        let most_keys = commands.iter().map(|command| keys(command).len()).max().unwrap_or(0);
        let has_list = lines.iter().any(|line| line.trim_start().starts_with("2) "));
        let is_short = !has_list && lines.len() <= 3 * commands.len();
        // The reply to `KEYS` or `SCAN` is more useful as keys.
        if lines.len() > commands.len() && lines.iter().any(|line| signature::lists_keys(line)) {
            return most_keys > usize::from(!is_short);
        }
        return most_keys > 0 || is_short;
    }
    let is_path = |key: &Vec<u8>| key.starts_with(b"/") || key.starts_with(b"http");
    let is_varied = commands.windows(2).any(|pair| pair[0].0.name != pair[1].0.name);
    let is_certain = |found: &(Command, Vec<Vec<u8>>)| {
        let ((command, words), keys) = (found, keys(found));
        let name = &words[0];
        if keys.is_empty() {
            return script::undeclared_key(words).is_some() || is_certain_without_keys(command, words);
        }
        if is_one_of(command.name, PATH_VERBS) && keys.iter().any(is_path) {
            return false;
        }
        let is_name = !is_one_of(command.name, WORDS)
            || (lines.len() == 1 && matches!(&name[..], b"GET" | b"SET"))
            || ((is_varied || lines.len() == 1) && command.name != "copy" && has_command_case(command, words));
        // A phrase does not go on with two identifiers, as `rename draft_77 final_77` does.
        let is_identifier =
            |key: &Vec<u8>| key.contains(&b'_') || (key.iter().any(u8::is_ascii_digit) && key[0].is_ascii_lowercase());
        let has_identifiers = keys.len() > 1 && command.takes(words.len()) && keys.iter().all(is_identifier);
        (is_one_case(name) && (is_name || has_identifiers))
            || keys.iter().any(|key| key.contains(&b':') || key.contains(&b'{'))
    };
    let modules =
        lines.iter().filter_map(|line| typed::words(line.as_bytes())).filter(|words| is_of_unknown_module(words));
    let statuses = lines.iter().filter(|line| matches!(line.trim(), "OK" | "QUEUED" | "PONG"));
    // The end of a call or of its empty callback.
    let ends = lines.iter().filter(|line| line.contains(')') && line.chars().all(|sign| "})]; \t".contains(sign)));
    commands.len() + modules.count() + statuses.count() + ends.count() == lines.len() && commands.iter().any(is_certain)
}

pub fn is_one_case(word: &[u8]) -> bool {
    !word.iter().any(u8::is_ascii_lowercase) || !word.iter().any(u8::is_ascii_uppercase)
}

/// Whether a valid command has its name in capitals and an argument that is not, as `RENAME old new` does and a title does not.
fn has_command_case(command: &Command, words: &[Vec<u8>]) -> bool {
    command.takes(words.len())
        && !words[0].iter().any(u8::is_ascii_lowercase)
        && words[1..]
            .iter()
            .any(|word| !word.iter().any(u8::is_ascii_uppercase) && !word.iter().all(u8::is_ascii_digit))
}

/// Whether a command without keys cannot be a phrase, a log level or SQL.
pub fn is_certain_without_keys(command: &Command, words: &[Vec<u8>]) -> bool {
    match command.name {
        _ if !is_one_case(&words[0]) || !command.takes(words.len()) => false,
        _ if !command.container.is_empty() => words[0].iter().all(u8::is_ascii_uppercase),
        "keys" => words[1].contains(&b'*'),
        "scan" => words[1] == b"0",
        "publish" | "subscribe" => has_command_case(command, words),
        name => KEYLESS_NAMES.contains(&name) || is_about_database(command, words),
    }
}

/// Whether the words are a command such as `FT.SEARCH`, whose keys the command table does not have.
pub fn is_of_unknown_module(words: &[Vec<u8>]) -> bool {
    let [name, _, ..] = words else { return false };
    let parts = || name.split(|byte| *byte == b'.');
    parts().count() == 2
        && parts().all(|part| part.len() > 1 && part.iter().all(u8::is_ascii_uppercase))
        && find(words) == Found::UnknownCommand
}

/// `SELECT` or `SWAPDB`, which have no keys, but which a cluster can reject.
pub fn is_about_database(command: &Command, words: &[Vec<u8>]) -> bool {
    matches!(command.name, "select" | "swapdb")
        && words.len() > 1
        && words[1..].iter().flatten().all(u8::is_ascii_digit)
}
