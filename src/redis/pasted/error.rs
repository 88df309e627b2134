//! The command in the text of an error, as clients write it there.

use alloc::vec::Vec;

use super::{
    super::typed::{Line, words},
    call::literals,
    is_command,
};

/// So many words may stand in front of a command.
const MOST_IN_FRONT: usize = 20;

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
            .or_else(|| in_brackets(text.get(find(text, b"Command # ")?..)?))
    } else {
        in_brackets(text).or_else(|| in_front(before))
    };
    Some(Line { number, words: Some(found?) })
}

fn find(text: &[u8], word: &[u8]) -> Option<usize> {
    text.windows(word.len()).position(|part| part == word)
}

/// ioredis: `command: { name: 'mget', args: [ 'a', 'b' ] }`, on one or more lines, or as JSON.
fn named(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let after = |text: &'_ [u8], labels: [&str; 2]| {
        labels.iter().find_map(|label| Some(find(text, label.as_bytes())? + label.len()))
    };
    let text = text.get(after(text, ["command: {", "\"command\":"]).unwrap_or(0)..)?;
    let name = text.get(after(text, ["name: ", "\"name\":"])?..)?;
    let mut sent = literals(name.get(..name.iter().position(|byte| matches!(byte, b',' | b'\n'))?)?)?;
    let arguments = text.get(after(text, ["args: ", "\"args\":"])?..)?.trim_ascii_start().strip_prefix(b"[")?;
    // Node.js ends a long list with `... 20 more items`.
    let cut = find(arguments, b" more item").and_then(|end| arguments[..end].iter().rposition(|byte| *byte == b','));
    let arguments = cut.map_or(arguments, |end| &arguments[..end]);
    sent.extend(literals(arguments)?);
    (sent.len() > 1 && is_command(&sent)).then_some(sent)
}

/// redis-py: `Command # 1 (MGET a b) of pipeline caused error`.
fn in_brackets(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let mut parts = text.split(|byte| *byte == b'(').skip(1);
    parts.find_map(|part| {
        let mut sent = words(part.get(..part.iter().position(|byte| *byte == b')')?)?)?;
        // A long command is truncated inside a key.
        sent.pop_if(|word| word.ends_with(b"..."));
        (sent.len() > 1 && is_command(&sent)).then_some(sent)
    })
}

/// go-redis: `mget a b: CROSSSLOT Keys in request don't hash to the same slot`.
fn in_front(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let line = text.rsplit(|byte| *byte == b'\n').next()?.trim_ascii_end();
    let mut sent = words(line.strip_suffix(b":")?)?;
    // A log has its date and level in front.
    let begin = (0..sent.len().min(MOST_IN_FRONT)).find(|at| is_command(sent.get(*at..).unwrap_or_default()))?;
    sent.drain(..begin);
    (sent.len() > 1).then_some(sent)
}
