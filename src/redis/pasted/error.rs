//! The command in the text of an error, as clients write it there.

use alloc::vec::Vec;

use super::{
    super::{
        command::{self, Found, Keys},
        typed::Line,
    },
    arguments::{UNREADABLE, listed, spaced, with_readable_keys},
    call::literals,
};

/// So many words may stand in front of a command.
const MOST_IN_FRONT: usize = 20;

/// The words in lower case that a log has in front of a command.
const LEVELS: [&[u8]; 7] = [b"error", b"err", b"warn", b"warning", b"fatal", b"redis", b"command"];

/// Where the error is, in the words of the server, ioredis, redis-py or Jedis.
pub(super) fn position(text: &[u8]) -> Option<usize> {
    let markers =
        ["CROSSSLOT ", "same slot", "same key slot", "same hashslot", "same hash slot", "keys have different slots"];
    markers.iter().find_map(|marker| find(text, marker.as_bytes()))
}

/// The command that this error names. With `labelled`, only if the client marks it as the command.
pub(super) fn command(text: &[u8], labelled: bool) -> Option<Line> {
    let before = text.get(..position(text)?)?;
    let number = before.split(|byte| *byte == b'\n').count() as u32;
    let found = if labelled {
        super::redisson::command(text)
            .or_else(|| named(text))
            .or_else(|| with_two_keys(text))
            .or_else(|| in_pipeline(text.get(find(text, b"Command # ")?..)?))
    } else {
        in_brackets(text).or_else(|| in_front(before))
    };
    Some(Line { number, words: Some(found?) })
}

pub(super) fn find(text: &[u8], word: &[u8]) -> Option<usize> {
    text.windows(word.len()).position(|part| part == word)
}

/// ioredis: `command: { name: 'mget', args: [ 'a', 'b' ] }`, on one or more lines, or as JSON.
fn named(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let after = |text: &'_ [u8], labels: [&str; 2]| {
        labels.iter().find_map(|label| Some(find(text, label.as_bytes())? + label.len()))
    };
    let text = text.get(after(text, ["command: {", "\"command\":"]).unwrap_or(0)..)?;
    let name = text.get(after(text, ["name: ", "\"name\":"])?..)?;
    let name = literals(name.get(..name.iter().position(|byte| matches!(byte, b',' | b'\n'))?)?)?;
    let arguments = text.get(after(text, ["args: ", "\"args\":"])?..)?.trim_ascii_start().strip_prefix(b"[")?;
    with_readable_keys(&name.into_iter().map(Some).chain(listed(arguments)).collect::<Vec<_>>())
}

/// Redis Enterprise: `command='sinter', … first-key='a', violating-key='b'`. Its other arguments are unknown.
fn with_two_keys(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let value = |label: &[u8]| {
        let rest = text.get(find(text, label)? + label.len()..)?;
        Some(rest.get(..find(rest, b"'")?)?.to_vec())
    };
    // The first key may then be another command's.
    if find(text, b"within MULTI").is_some() {
        return None;
    }
    let (name, first, second) = (value(b"command='")?, value(b"first-key='")?, value(b"violating-key='")?);
    let Found::Command(command) = command::find(core::slice::from_ref(&name)) else { return None };
    let (first, second, unknown) = (&first[..], &second[..], UNREADABLE);
    let arguments: &[&[u8]] = match command.keys {
        Keys::Range(1, _, 2) => &[first, unknown, second, unknown],
        Keys::Range(1, _, 3) => &[first, unknown, unknown, second, unknown, unknown],
        Keys::Range(1, -2, _) => &[first, second, unknown],
        Keys::Range(2, ..) => &[unknown, first, second],
        Keys::Counted(0, 1, 1) => &[b"2", first, second],
        Keys::Counted(0, 1, _) => &[b"2", first, unknown, second, unknown],
        Keys::Counted(0, ..) => &[unknown, b"2", first, second],
        // The server lists the destination last.
        Keys::Counted(..) => &[second, b"1", first],
        Keys::Streams => &[b"STREAMS", first, second, unknown, unknown],
        Keys::Sort => &[first, b"STORE", second],
        _ => &[first, second],
    };
    let mut words: Vec<_> = [&name[..]].iter().chain(arguments).map(|word| word.to_vec()).collect();
    words.resize(words.len().max(command.arity.unsigned_abs().into()), unknown.into());
    (command.takes(words.len()) && command.positions(&words).len() == 2).then_some(words)
}

/// redis-py: `Command # 1 (MGET a b) of pipeline caused error`. A value may have brackets of its own.
fn in_pipeline(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let whole = || unquoted(text.get(find(text, b"(")? + 1..find(text, b") of pipeline")?)?);
    whole().or_else(|| in_brackets(text))
}

/// The first command in round brackets.
fn in_brackets(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    text.split(|byte| *byte == b'(').skip(1).find_map(|part| unquoted(part.get(..find(part, b")")?)?))
}

fn unquoted(command: &[u8]) -> Option<Vec<Vec<u8>>> {
    let mut sent = spaced(command);
    // A long command is truncated inside an argument.
    if let Some(last) = sent.last_mut() {
        last.take_if(|word| word.ends_with(b"..."));
    }
    with_readable_keys(&sent)
}

/// go-redis: `mget a b: CROSSSLOT Keys in request don't hash to the same slot`.
fn in_front(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let line = text.rsplit(|byte| *byte == b'\n').next()?.trim_ascii_end();
    let sent = spaced(line.strip_suffix(b":")?);
    // A log has its date and level in front.
    // After any other plain word, as in "I get a", it is prose.
    let is_prose = |word: &[u8]| word == b"I" || word.iter().all(u8::is_ascii_lowercase) && !LEVELS.contains(&word);
    let starts =
        (0..sent.len().min(MOST_IN_FRONT)).filter(|at| *at == 0 || !sent[at - 1].as_deref().is_some_and(is_prose));
    let commands = starts.filter_map(|at| with_readable_keys(&sent[at..]));
    // The levels `INFO` and `DEBUG` are also commands.
    commands.min_by_key(|words| words[0].eq_ignore_ascii_case(b"info") || words[0].eq_ignore_ascii_case(b"debug"))
}
