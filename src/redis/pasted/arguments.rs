//! Argument lists in which some items cannot be read: buffers, objects, variables and truncated strings.

use alloc::vec::Vec;

use super::{
    super::{
        bytes::float,
        command::{Found, Keys, find},
        typed,
    },
    call::{closing, literals},
    decimal,
};

/// A command name or argument; `None` if the text does not show its bytes.
pub(super) type Argument = Option<Vec<u8>>;

/// Stands in for an argument that cannot be read.
pub(super) const UNREADABLE: &[u8] = b"_";

/// The comma-separated arguments up to the bracket that closes their list.
pub(super) fn listed(text: &[u8]) -> Vec<Argument> {
    let mut arguments = Vec::new();
    let mut items: Vec<_> = items(text).into_iter().map(<[u8]>::trim_ascii).filter(|item| !item.is_empty()).collect();
    items.pop_if(|last| is_function(last));
    for item in items {
        match item {
            // Node.js ends a long list with `... 20 more items`.
            [b'.', b'.', b'.', b' ', ..] | b"..." | b"ctx" => {}
            [b'<', ..] => arguments.push(buffer(item)),
            [b'"' | b'\'' | b'`' | b'[' | b'-' | b'0'..=b'9', ..] => match literals(item) {
                Some(words) => arguments.extend(words.into_iter().map(Some)),
                None => arguments.push(None),
            },
            _ => arguments.push(None),
        }
    }
    arguments
}

/// Whether an item is a JavaScript function, which is a callback and is not sent.
fn is_function(item: &[u8]) -> bool {
    let code = item.split(|byte| b"\"'`{[".contains(byte)).next().unwrap_or_default();
    code.split(|byte| !byte.is_ascii_alphanumeric() && *byte != b'_').any(|word| word == b"function")
        || code.windows(2).any(|pair| pair == b"=>")
}

/// Splits a list at the commas outside quotes and brackets. An item that the end of the text cuts off is dropped.
fn items(text: &[u8]) -> Vec<&[u8]> {
    let (mut items, mut start, mut at, mut depth) = (Vec::new(), 0, 0, 0_usize);
    while let Some(&byte) = text.get(at) {
        match byte {
            b'"' | b'\'' | b'`' => {
                let Some(length) = closing(&text[at + 1..], byte) else { break };
                at += length + 1;
            }
            b',' | b')' | b']' | b'}' if depth == 0 => {
                items.push(&text[start..at]);
                start = at + 1;
                if byte != b',' {
                    break;
                }
            }
            b'(' | b'[' | b'{' => depth += 1,
            b')' | b']' | b'}' => depth -= 1,
            _ => {}
        }
        at += 1;
    }
    items
}

/// The bytes of Node.js's `<Buffer 61 62>`, unless it is truncated.
fn buffer(item: &[u8]) -> Argument {
    let bytes = str::from_utf8(item).ok()?.strip_prefix("<Buffer")?.strip_suffix('>')?;
    bytes.split_ascii_whitespace().map(|byte| u8::from_str_radix(byte, 16).ok()).collect()
}

/// Arguments that a client joined with spaces, without quoting. They end at a value that seems to have spaces of its own.
pub(super) fn spaced(text: &[u8]) -> Vec<Argument> {
    if let Some(words) = typed::words(text) {
        return words.into_iter().map(Some).collect();
    }
    let mut arguments = Vec::new();
    for word in text.split(u8::is_ascii_whitespace).filter(|word| !word.is_empty()) {
        let count = |signs: &[u8]| word.iter().filter(|byte| signs.contains(byte)).count();
        let quotes = count(b"\"'");
        arguments.push((quotes == 0).then(|| word.into()));
        if quotes % 2 == 1 || count(b"([{") != count(b")]}") {
            break;
        }
    }
    arguments
}

/// The words of a command, with a placeholder for each unreadable one.
fn filled(arguments: &[Argument]) -> Vec<Vec<u8>> {
    arguments.iter().map(|argument| argument.clone().unwrap_or_else(|| UNREADABLE.into())).collect()
}

/// The command, if it has several keys and all of them are readable.
pub(super) fn with_all_keys(arguments: &[Argument]) -> Option<Vec<Vec<u8>>> {
    let mut words = filled(arguments);
    let Found::Command(command) = find(&words) else { return None };
    // A number before a last variable is the timeout, and the variable a callback.
    if let (Keys::Range(_, -2, _), [.., Some(timeout), None]) = (command.keys, arguments)
        && float(timeout).is_some()
    {
        words.pop();
    }
    let keys = command.positions(&words);
    let is_readable = |at: &u32| matches!(arguments.get(*at as usize), Some(Some(_)));
    (keys.len() > 1 && command.takes(words.len()) && keys.iter().all(is_readable)).then_some(words)
}

/// The command without its unreadable keys; `None` if it is not valid without them.
pub(super) fn with_readable_keys(arguments: &[Argument]) -> Option<Vec<Vec<u8>>> {
    let mut words = filled(arguments);
    let Found::Command(command) = find(&words) else { return None };
    let keys = command.positions(&words);
    let unreadable: Vec<_> =
        keys.iter().map(|at| *at as usize).filter(|at| arguments.get(*at) == Some(&None)).collect();
    if unreadable.is_empty() {
        return (words.len() > 1).then_some(words);
    }
    let step = match command.keys {
        Keys::Range(_, ..0, step) => step,
        Keys::Counted(_, count, step) if unreadable.iter().all(|at| *at > count as usize) => {
            let counted = keys.iter().filter(|at| **at > count as u32).count();
            *words.get_mut(count as usize)? = decimal(counted - unreadable.len());
            step
        }
        _ => return None,
    };
    for at in unreadable.into_iter().rev() {
        words.drain(at..words.len().min(at + step as usize));
    }
    command.takes(words.len()).then_some(words)
}
