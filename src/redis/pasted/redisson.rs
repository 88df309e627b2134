//! Redisson's errors: `command: (EVAL), promise: …, params: [script, 2, a, b, argument]`. Nothing in the list is quoted.

use alloc::{string::String, vec::Vec};

use super::{
    arguments::{Argument, with_readable_keys},
    decimal,
};

/// The command of such an error. The body of a script and its other arguments are dropped.
pub(super) fn command(text: &[u8]) -> Option<Vec<Vec<u8>>> {
    let text = String::from_utf8_lossy(text);
    let (_, rest) = text.split_once("command: (").or_else(|| text.split_once("command=("))?;
    let (name, rest) = rest.split_once(')')?;
    // The name of a cached script's command is followed by the script.
    let name = name.split(',').next()?;
    let (_, list) = rest.split_once("params")?.1.split_once('[')?;
    let mut sent: Vec<Argument> = name.split(' ').map(|word| Some(word.into())).collect();
    if name.starts_with("EVAL") {
        let keys = list.match_indices(", ").take(1000).find_map(|(at, _)| script_keys(&list[..at], &list[at + 2..]))?;
        sent.extend([b"script".to_vec(), decimal(keys.len())].map(Some));
        sent.extend(keys);
    } else {
        sent.extend(items(list));
    }
    with_readable_keys(&sent)
}

/// The keys, if the script ends here and `rest` starts with their number. A script has commas and numbers of its own.
fn script_keys(script: &str, rest: &str) -> Option<Vec<Argument>> {
    let (count, rest) = rest.split_once(", ")?;
    let count: usize = count.parse().ok()?;
    let brackets = |kinds: &[u8]| script.bytes().filter(|byte| kinds.contains(byte)).count();
    let mut keys = (script.ends_with("...") || brackets(b"({") == brackets(b")}")).then(|| items(rest))?;
    keys.truncate(count);
    let is_code = |key: &Vec<u8>| key.windows(4).any(|part| part == b" do " || part == b"KEYS");
    (!keys.is_empty() && !keys.iter().flatten().any(is_code)).then_some(keys)
}

/// The complete items up to the end of the list. A truncated byte array and Netty's buffers are unreadable.
fn items(list: &str) -> Vec<Argument> {
    let (mut found, mut start, mut depth) = (Vec::new(), 0, 0_usize);
    for (at, byte) in list.bytes().enumerate().take_while(|(_, byte)| *byte != b'\n') {
        let is_last = byte == b']' && depth == 0;
        if is_last || (byte == b',' && depth == 0 && list[at..].starts_with(", ")) {
            let item = list[start..at].trim();
            if let Some(bytes) = item.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
                found.push(bytes.split(',').map(|byte| Some(byte.trim().parse::<i8>().ok()? as u8)).collect());
            } else if item != "..." {
                found.push((!item.contains("(ridx: ")).then(|| item.into()));
            }
            start = at + 1;
        }
        match byte {
            _ if is_last => break,
            b'[' | b'(' => depth += 1,
            b']' | b')' => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    found
}
