//! The keys that a Lua script passes to `redis.call`, as far as its text shows them.

use alloc::vec::Vec;

use super::{
    command::{Found, find},
    slot,
};

/// Stands for an argument that only the running script knows.
const UNKNOWN: &[u8] = b"\0";

/// The first key that `EVAL script numkeys key… arg…` accesses outside the slot of its declared keys.
pub(crate) fn undeclared_key(words: &[Vec<u8>]) -> Option<Vec<u8>> {
    let is_eval = words.first()?.to_ascii_lowercase().starts_with(b"eval");
    let declared = words.get(3).filter(|_| words[2] != b"0").map(|key| slot(key));
    accessed_keys(words).into_iter().find(|key| is_eval && Some(slot(key)) != declared)
}

/// The keys of a script's calls. A key built from a variable is skipped.
fn accessed_keys(words: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let text = |index: usize| str::from_utf8(words.get(index)?).ok();
    let declared = text(2).and_then(|count| words.get(3..)?.split_at_checked(count.parse().ok()?));
    let (Some(script), Some((keys, arguments))) = (text(1), declared) else { return Vec::new() };
    let mut accessed = Vec::new();
    for call in script.split("redis.").skip(1) {
        let Some(list) = call.strip_prefix('p').unwrap_or(call).strip_prefix("call(") else { continue };
        let value = |expression| evaluate(expression, keys, arguments).unwrap_or(UNKNOWN.into());
        let sent: Vec<_> = split(list, ",").into_iter().map(value).collect();
        if let Found::Command(command) = find(&sent) {
            let positions = command.positions(&sent).into_iter();
            accessed.extend(positions.filter_map(|at| sent.get(at as usize)).filter(|key| *key != UNKNOWN).cloned());
        }
    }
    accessed
}

/// Splits text at a separator outside quotes and parentheses, up to an unmatched `)`.
fn split<'a>(text: &'a str, separator: &str) -> Vec<&'a str> {
    let (mut parts, mut start, mut depth, mut quote) = (Vec::new(), 0, 0_usize, None);
    let mut end = text.len();
    for (at, sign) in text.char_indices() {
        match sign {
            '"' | '\'' if quote.is_none_or(|open| open == sign) => quote = quote.xor(Some(sign)),
            _ if quote.is_some() || at < start => {}
            '(' => depth += 1,
            ')' if depth == 0 => {
                end = at;
                break;
            }
            ')' => depth -= 1,
            _ if depth == 0 && text[at..].starts_with(separator) => {
                parts.push(&text[start..at]);
                start = at + separator.len();
            }
            _ => {}
        }
    }
    parts.extend(text.get(start..end));
    parts
}

/// The value of string literals, `KEYS[n]` and `ARGV[n]`, joined by `..`.
fn evaluate(expression: &str, keys: &[Vec<u8>], arguments: &[Vec<u8>]) -> Option<Vec<u8>> {
    let mut value = Vec::new();
    for term in split(expression, "..").into_iter().map(str::trim) {
        let literal = |quote| term.strip_prefix(quote)?.strip_suffix(quote).filter(|text| !text.contains('\\'));
        let item = |name, list: &[Vec<u8>]| {
            let index: usize = term.strip_prefix(name)?.strip_suffix(']')?.parse().ok()?;
            list.get(index.checked_sub(1)?).cloned()
        };
        let literal = literal('\'').or_else(|| literal('"')).map(Vec::from);
        value.extend(literal.or_else(|| item("KEYS[", keys)).or_else(|| item("ARGV[", arguments))?);
    }
    Some(value)
}

#[cfg(test)]
mod tests {
    #[test]
    fn keys_are_found_in_literals_arguments_and_concatenations() {
        let script = "redis.call('set', KEYS[1], f(a, b)); redis.pcall(\"mget\", 'a,b)', name, 'cart:' .. ARGV[1])";
        let words = ["EVAL", script, "1", "bar", "77"].map(Into::into);
        assert_eq!(super::accessed_keys(&words), [&b"bar"[..], b"a,b)", b"cart:77"]);
    }
}
