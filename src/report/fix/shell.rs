//! Names as arguments of shell commands.

use alloc::{format, string::String};

/// Text as one shell argument. Names come from a paste or a link, and must not end the quotes.
pub(crate) fn quoted(text: &str) -> String {
    let is_plain = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-:".contains(&byte));
    if is_plain { text.into() } else { format!("'{}'", text.replace('\'', r"'\''")) }
}

/// The argument of a `--topic` that is a regular expression: unescaped, `shop.orders` would match `shop-orders` too.
pub(crate) fn topic_pattern(names: &[String]) -> String {
    quoted(&names.join("|").replace('.', r"\."))
}
