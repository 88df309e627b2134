//! A call in a program's syntax: `r.mget("a", "b")`, `await client.mGet(['a', 'b'])`, `rdb.MGet(ctx, "a", "b")`.

use alloc::vec::Vec;

use super::{
    super::{
        bytes::{float, integer},
        command::{Found, Keys, find},
        typed,
    },
    SCRIPT_CALLS,
    arguments::{listed, with_all_keys},
    decimal, is_command,
};

/// Methods that take the command's name as their first argument.
const SENDERS: [&[u8]; 8] =
    [b"call", b"pcall", b"do", b"executecommand", b"sendcommand", b"rawcommand", b"execute", b"dispatch"];

/// The longest call with variables that is read.
const MAX_CALL_BYTES: usize = 4096;

/// Lists in lists in a call have an end.
const DEPTH: usize = 8;

/// The commands of a line's statements. `text` starts with the line, because the arguments of a call may continue below it.
/// With `has_script`, the script's own calls are skipped.
pub(super) fn commands(line: &[u8], text: &[u8], has_script: bool) -> Vec<Vec<Vec<u8>>> {
    let (mut found, mut start) = (Vec::new(), 0);
    while start < line.len() {
        let rest = &line[start..];
        // A semicolon between quotes belongs to a key or a script.
        let mut quote = None;
        let end = rest.iter().position(|byte| {
            if b"\"'`".contains(byte) && quote.is_none_or(|open| open == *byte) {
                quote = quote.xor(Some(*byte));
            }
            *byte == b';' && quote.is_none()
        });
        let length = end.map_or(rest.len(), |end| end + 1);
        found.extend(command(&rest[..length], text.get(start..).unwrap_or_default(), has_script));
        start += length;
    }
    found
}

/// The command that a statement sends; `None` unless the source shows the bytes of every key.
fn command(line: &[u8], text: &[u8], has_script: bool) -> Option<Vec<Vec<u8>>> {
    // The last call that is a command: `pipe.get("a")` within another call is the one that is sent.
    let opened = line.iter().enumerate().rev().filter(|(_, byte)| **byte == b'(').map(|(at, _)| at);
    let is_in_script = |at: usize| has_script && SCRIPT_CALLS.iter().any(|name| line[..at].ends_with(name.as_bytes()));
    let words = opened.filter(|at| !is_in_script(*at)).find_map(|at| called(line.get(..at)?, text.get(at + 1..)?))?;
    let Found::Command(command) = find(&words) else { return Some(words) };
    let misread = with_unknown_escapes(text.get(..line.len() + MAX_CALL_BYTES).unwrap_or(text));
    let is_unknown = |key: &Vec<u8>| is_interpolated(key) || misread.contains(key);
    let has_unknown_key = command.positions(&words).iter().filter_map(|at| words.get(*at as usize)).any(is_unknown);
    (!has_unknown_key).then_some(words)
}

/// Whether a string has a variable in some language: `#{id}`, `${id}` or `$id`.
fn is_interpolated(string: &[u8]) -> bool {
    string.windows(2).any(|pair| matches!(pair, [b'#' | b'$', b'{'] | [b'$', b'a'..=b'z' | b'A'..=b'Z' | b'_']))
}

/// What [`string`] makes of the literals with an escape that it does not decode, or whose bytes depend on the language.
fn with_unknown_escapes(mut text: &[u8]) -> Vec<Vec<u8>> {
    let mut found = Vec::new();
    while let Some(start) = text.iter().position(|byte| b"\"'`".contains(byte)) {
        let Some((value, rest)) = string(&text[start..]) else { break };
        let mut literal = &text[start..text.len() - rest.len()];
        while let Some(at) = literal.iter().position(|byte| *byte == b'\\') {
            match (text[start], &literal[at + 1..]) {
                (b'"', [b'"' | b'\\' | b'n' | b'r' | b't', after @ ..] | [b'x', b'0'..=b'7', after @ ..])
                | (b'\'', [b'\'', after @ ..]) => literal = after,
                _ => {
                    found.push(value);
                    break;
                }
            }
        }
        text = rest;
    }
    found
}

fn called(before: &[u8], arguments: &[u8]) -> Option<Vec<Vec<u8>>> {
    let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let begin = before.iter().rposition(|byte| !is_part(byte))?;
    if !matches!(before.get(begin), Some(b'.' | b'>' | b':')) {
        return None;
    }
    let name = before.get(begin + 1..)?.iter().filter(|byte| **byte != b'_').map(u8::to_ascii_lowercase);
    let name: Vec<u8> = match name.collect::<Vec<u8>>() {
        name if name == b"multiget" => b"mget".to_vec(),
        name if name == b"multiset" => b"mset".to_vec(),
        name => name,
    };
    let mut sent = if SENDERS.contains(&name.as_slice()) { Vec::new() } else { Vec::from([name]) };
    let Some(words) = literals(arguments) else {
        let head = arguments.get(..MAX_CALL_BYTES).unwrap_or(arguments);
        let is_whole = head.contains(&b')');
        return with_all_keys(&sent.into_iter().map(Some).chain(listed(head)).collect::<Vec<_>>()).filter(|_| is_whole);
    };
    let is_method = !sent.is_empty();
    sent.extend(words);
    if is_method {
        move_timeout_last(&mut sent)?;
    }
    if !is_command(&sent) || sent.len() < 2 {
        return None;
    }
    // Clients count the keys of a list themselves.
    if let Found::Command(command) = find(&sent)
        && let Keys::Counted(_, count, _) = command.keys
    {
        let place = count as usize;
        if sent.get(place).is_some_and(|word| integer(word).is_none()) {
            sent.insert(place, decimal(sent.len() - place));
        }
    }
    Some(sent)
}

/// Puts a blocking command's timeout where the server has it; `None` if the arguments do not show which it is.
///
/// Jedis and go-redis take it first. In redis-py it is optional, and precedes the directions of `blmove`.
fn move_timeout_last(words: &mut Vec<Vec<u8>>) -> Option<()> {
    const BLOCKING: [&[u8]; 6] = [b"blpop", b"brpop", b"bzpopmin", b"bzpopmax", b"brpoplpush", b"blmove"];
    if BLOCKING.contains(&&*words[0]) {
        let numbers: Vec<_> = (1..words.len()).filter(|at| float(&words[*at]).is_some()).collect();
        let timeout = match numbers[..] {
            [] => b"0".to_vec(),
            [at] => words.remove(at),
            _ => return None,
        };
        words.push(timeout);
    }
    Some(())
}

/// The texts and numbers up to the bracket that closes the call.
pub(super) fn literals(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let (mut found, mut rest, mut depth) = (Vec::<Vec<u8>>::new(), text, 0_usize);
    while let Some((&byte, after)) = rest.split_first() {
        match byte {
            // Node.js prints a multi-line string as one literal per line, joined by `+`.
            b'+' => {
                let (next, after) = string(after.trim_ascii_start())?;
                found.last_mut()?.extend(next);
                rest = after;
            }
            b')' | b']' | b'}' if depth == 0 => return Some(found),
            b')' | b']' | b'}' => (depth, rest) = (depth - 1, after),
            b'(' | b'[' | b'{' if depth == DEPTH => return None,
            b'(' | b'[' | b'{' => (depth, rest) = (depth + 1, after),
            b'"' | b'\'' | b'`' => {
                let (text, after) = string(rest)?;
                found.push(text);
                rest = after;
            }
            b'0'..=b'9' | b'-' => {
                let end = rest.iter().position(|byte| !matches!(byte, b'0'..=b'9' | b'-' | b'.')).unwrap_or(rest.len());
                found.push(rest.get(..end)?.to_vec());
                rest = rest.get(end..)?;
            }
            _ if byte.is_ascii_alphabetic() || matches!(byte, b'_' | b'$') => {
                let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'$' | b'.');
                let end = rest.iter().position(|byte| !is_part(byte)).unwrap_or(rest.len());
                let (word, after) = rest.split_at(end);
                // What opens a list, and the context that Go hands over, are no words of the command.
                let opens = matches!(after.first(), Some(b'(' | b'[' | b'{'));
                if !opens && !matches!(word, b"ctx" | b"context" | b"string" | b"new") {
                    return None;
                }
                rest = after;
            }
            _ => rest = after,
        }
    }
    // The call goes on in the next line.
    (depth == 0 && !found.is_empty()).then_some(found)
}

/// The string literal at the start of a text, and the text after it; `None` for a template with a variable.
fn string(text: &[u8]) -> Option<(Vec<u8>, &[u8])> {
    let (&quote, after) = text.split_first().filter(|(quote, _)| b"\"'`".contains(quote))?;
    let (inside, rest) = after.split_at(closing(after, quote)?);
    let value = match quote {
        b'`' => (!inside.windows(2).any(|pair| pair == b"${")).then(|| inside.to_vec()),
        _ => typed::words(text.get(..inside.len() + 2)?)?.pop(),
    };
    Some((value?, rest.get(1..)?))
}

/// Where the quote closes.
pub(super) fn closing(text: &[u8], quote: u8) -> Option<usize> {
    let mut escaped = false;
    text.iter().position(|byte| {
        let closes = *byte == quote && !escaped;
        escaped = *byte == b'\\' && !escaped;
        closes
    })
}
