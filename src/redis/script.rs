//! The keys that a Lua script passes to `redis.call`, as far as its text shows them.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    command::{Found, Keys, find},
    slot,
};

/// Stands for an argument that only the running script knows.
const UNKNOWN: &[u8] = b"\0";

/// The first key that `EVAL script numkeys key… arg…` accesses outside the slot of its declared keys.
pub(crate) fn undeclared_key(words: &[Vec<u8>]) -> Option<Vec<u8>> {
    let declared = Eval::of(words)?.keys.first().map(|key| slot(key));
    accessed_keys(words).into_iter().find(|key| Some(slot(key)) != declared)
}

/// The keys of a script's calls. A key built from a variable is skipped.
pub(crate) fn accessed_keys(words: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let operands = Eval::of(words).map_or_default(|eval| eval.operands());
    operands.into_iter().filter(Operand::is_known_key).map(|one| one.value).collect()
}

/// Whether one of a script's calls has keys in several slots, which a cluster rejects on any master.
#[cfg(feature = "say")]
pub(crate) fn has_cross_slot_call(words: &[Vec<u8>]) -> bool {
    Eval::of(words).map_or_default(|eval| eval.calls()).iter().any(|call| {
        let mut slots = call.iter().filter(|one| one.is_known_key()).map(|one| slot(&one.value));
        slots.next().is_some_and(|first| slots.any(|other| other != first))
    })
}

/// Whether the script concatenates or formats strings, which may become keys.
pub(crate) fn builds_strings(words: &[Vec<u8>]) -> bool {
    Eval::of(words).is_some_and(|eval| ["..", "format", "concat"].iter().any(|sign| eval.script.contains(sign)))
}

/// The same `EVAL` with every item of `KEYS` that is only used as a field, member, value or number moved to the end of `ARGV`.
///
/// `None` if there is no such item, or if the script uses either table other than with a literal index.
pub(crate) fn with_values_in_argv(words: &[Vec<u8>]) -> Option<Vec<Vec<u8>>> {
    let eval = Eval::of(words)?;
    let uses = indexed(eval.script, "KEYS", eval.keys.len())?;
    indexed(eval.script, "ARGV", eval.arguments.len())?;
    let operands = eval.operands();
    let count_uses = |expression: &str| {
        let as_argument = operands.iter().filter(|one| one.is_value && one.expression == expression).count();
        let (computed, others): (Vec<_>, Vec<_>) =
            occurrences(eval.script, expression).partition(|(before, after)| is_computed(before, after));
        (as_argument + computed.len(), computed.len() + others.len())
    };
    let (values, keys): (Vec<usize>, Vec<usize>) = (1..=eval.keys.len()).partition(|index| {
        let item = format!("KEYS[{index}]");
        let (mut as_value, mut all) = count_uses(&item);
        for (alias_as_value, alias_all) in occurrences(eval.script, &item).filter_map(alias).map(count_uses) {
            // The assignment has both names, and uses neither.
            as_value += alias_as_value;
            all = (all + alias_all).saturating_sub(2);
        }
        as_value > 0 && as_value == all
    });
    if values.is_empty() {
        return None;
    }
    let mut script = String::from(eval.script.split("KEYS").next()?);
    for (index, rest) in uses {
        let item = match keys.binary_search(&index) {
            Ok(at) => format!("KEYS[{}]", at + 1),
            Err(keys_before) => format!("ARGV[{}]", eval.arguments.len() + index - keys_before),
        };
        script.extend([&*item, rest]);
    }
    let item = |index: &usize| &eval.keys[index - 1];
    let mut moved = Vec::from([words[0].clone(), script.into(), keys.len().to_string().into()]);
    moved.extend(keys.iter().map(item).chain(eval.arguments).chain(values.iter().map(item)).cloned());
    Some(moved)
}

/// Whether a command runs a script or a function.
pub(crate) fn is_call(name: &[u8]) -> bool {
    let name = name.to_ascii_lowercase();
    name.starts_with(b"eval") || name.starts_with(b"fcall")
}

/// Whether an item of `KEYS` is a bare number. Beside named keys, it is probably an argument.
pub(crate) fn is_number(key: &[u8]) -> bool {
    let mut parts = key.strip_prefix(b"-").unwrap_or(key).splitn(2, |byte| *byte == b'.');
    parts.all(|digits| !digits.is_empty() && digits.iter().all(u8::is_ascii_digit))
}

const fn is_in_name(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || sign == '_'
}

/// The text before and after each occurrence of a variable or an item of a table.
fn occurrences<'a>(script: &'a str, name: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
    let around = script.match_indices(name).map(move |(at, _)| (&script[..at], &script[at + name.len()..]));
    let is_longer_name = move |after: &str| name.ends_with(is_in_name) && after.starts_with(is_in_name);
    around.filter(move |(before, after)| !before.ends_with(is_in_name) && !is_longer_name(after))
}

/// Whether what is between these texts is converted to a number, compared or calculated with.
fn is_computed(before: &str, after: &str) -> bool {
    const OPERATORS: [&str; 10] = ["==", "~=", "<=", ">=", "<", ">", "+", "*", "/", "%"];
    let (before, after) = (before.trim_end(), after.trim_start());
    before.ends_with("tonumber(") || OPERATORS.iter().any(|sign| before.ends_with(sign) || after.starts_with(sign))
}

/// The variable of `local name = …`, if these texts surround all that is assigned.
fn alias<'a>((before, after): (&'a str, &str)) -> Option<&'a str> {
    let (keyword, name) = before.trim_end().strip_suffix('=')?.trim_end().rsplit_once(|sign| !is_in_name(sign))?;
    (keyword.trim_end().ends_with("local") && !name.is_empty() && !after.trim_start().starts_with("..")).then_some(name)
}

/// Each use of a table as its index and the text up to the next use; `None` unless all indexes are literals from 1 to `length`.
fn indexed<'a>(script: &'a str, table: &str, length: usize) -> Option<Vec<(usize, &'a str)>> {
    let parse = |text: &'a str| {
        let (index, rest) = text.strip_prefix('[')?.split_once(']')?;
        Some((index.parse().ok().filter(|index| (1..=length).contains(index))?, rest))
    };
    script.split(table).skip(1).map(parse).collect()
}

/// `EVAL script numkeys key… arg…`.
struct Eval<'a> {
    script: &'a str,
    keys: &'a [Vec<u8>],
    arguments: &'a [Vec<u8>],
}

/// An argument of `redis.call`. It is neither a key nor a value if its role depends on other arguments.
struct Operand<'a> {
    expression: &'a str,
    value: Vec<u8>,
    is_key: bool,
    is_value: bool,
}

impl Operand<'_> {
    fn is_known_key(&self) -> bool {
        self.is_key && self.value != UNKNOWN
    }
}

impl<'a> Eval<'a> {
    fn of(words: &'a [Vec<u8>]) -> Option<Self> {
        let [name, script, count, rest @ ..] = words else { return None };
        let (keys, arguments) = rest.split_at_checked(str::from_utf8(count).ok()?.parse().ok()?)?;
        let script = str::from_utf8(script).ok()?;
        name.to_ascii_lowercase().starts_with(b"eval").then_some(Self { script, keys, arguments })
    }

    fn operands(&self) -> Vec<Operand<'a>> {
        self.calls().into_iter().flatten().collect()
    }

    /// What an argument of a call sends: all items of an unpacked table, or else one value.
    fn values(&self, expression: &str) -> Vec<Vec<u8>> {
        match expression.trim() {
            "unpack(KEYS)" => self.keys.to_vec(),
            "unpack(ARGV)" => self.arguments.to_vec(),
            _ => Vec::from([evaluate(expression, self.keys, self.arguments).unwrap_or(UNKNOWN.into())]),
        }
    }

    /// The arguments of each call of a known command.
    fn calls(&self) -> Vec<Vec<Operand<'a>>> {
        let mut calls = Vec::new();
        for call in self.script.split("redis.").skip(1) {
            let Some(list) = call.strip_prefix('p').unwrap_or(call).strip_prefix("call(") else { continue };
            let arguments = split(list, ",")
                .into_iter()
                .flat_map(|expression| self.values(expression).into_iter().map(move |value| (expression, value)));
            let (expressions, sent): (Vec<_>, Vec<_>) = arguments.unzip();
            let Found::Command(command) = find(&sent) else { continue };
            let positions = command.positions(&sent);
            let has_fixed_roles = !positions.is_empty()
                && !matches!(command.keys, Keys::Counted(..))
                && !command.name.starts_with("sort");
            let operands = (0..).zip(expressions).zip(sent).map(|((at, expression), value)| {
                let is_key = positions.contains(&at);
                Operand { expression: expression.trim(), value, is_key, is_value: has_fixed_roles && !is_key }
            });
            calls.push(operands.collect());
        }
        calls
    }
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

/// The value of string and integer literals, `KEYS[n]` and `ARGV[n]`, joined by `..`.
fn evaluate(expression: &str, keys: &[Vec<u8>], arguments: &[Vec<u8>]) -> Option<Vec<u8>> {
    let mut value = Vec::new();
    for term in split(expression, "..").into_iter().map(str::trim) {
        let literal = |quote| term.strip_prefix(quote)?.strip_suffix(quote).filter(|text| !text.contains('\\'));
        let item = |name, list: &[Vec<u8>]| {
            let index: usize = term.strip_prefix(name)?.strip_suffix(']')?.parse().ok()?;
            list.get(index.checked_sub(1)?).cloned()
        };
        let number = Some(term).filter(|term| term.parse::<u32>().is_ok());
        let literal = literal('\'').or_else(|| literal('"')).or(number).map(Vec::from);
        value.extend(literal.or_else(|| item("KEYS[", keys)).or_else(|| item("ARGV[", arguments))?);
    }
    Some(value)
}

#[cfg(test)]
mod tests {
    #[test]
    fn keys_are_found_after_a_literal_count_and_in_an_unpacked_table() {
        for call in ["'zunionstore', KEYS[1], 2, 'a', 'b'", "'mget', KEYS[1], unpack(ARGV)"] {
            let words = ["EVAL", &alloc::format!("return redis.call({call})"), "1", "c", "a", "b"].map(Into::into);
            assert_eq!(super::accessed_keys(&words), [b"c", b"a", b"b"], "{call}");
        }
    }

    #[test]
    fn keys_are_found_in_literals_arguments_and_concatenations() {
        let script = "redis.call('set', KEYS[1], f(a, b)); redis.pcall(\"mget\", 'a,b)', name, 'cart:' .. ARGV[1])";
        let words = ["EVAL", script, "1", "bar", "77"].map(Into::into);
        assert_eq!(super::accessed_keys(&words), [&b"bar"[..], b"a,b)", b"cart:77"]);
    }
}
