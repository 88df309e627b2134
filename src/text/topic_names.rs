//! Shortens topic names by dropping the prefix and the suffix that all of them share.

use alloc::string::String;

use super::{distinct, shorten::cut};

/// If no name is longer, they all stay whole.
const MAX_SHORT_NAME: usize = 16;

/// What all names begin and end with, up to a separator: `prod.` and `.v1` of `prod.orders.v1` and `prod.payments.v1`.
#[derive(Clone, Copy, Default)]
pub(crate) struct Affixes<'a> {
    prefix: &'a str,
    suffix: &'a str,
}

impl<'a> Affixes<'a> {
    /// Both are empty if the names are short or all equal, or if one would be left without a letter.
    pub(crate) fn of(names: &[&'a str]) -> Self {
        let Some(&first) = names.first() else { return Self::default() };
        if names.iter().all(|name| *name == first) || names.iter().all(|name| name.len() <= MAX_SHORT_NAME) {
            return Self::default();
        }
        let separators = || first.match_indices(['.', '-', '_']).map(|(offset, _)| offset);
        let mut prefixes = separators().map(|offset| &first[..=offset]);
        let prefix = prefixes.rfind(|prefix| names.iter().all(|name| name.starts_with(prefix))).unwrap_or_default();
        let is_shared = |suffix: &&str| names.iter().all(|name| name[prefix.len()..].ends_with(suffix));
        let suffix = separators().map(|offset| &first[offset..]).find(is_shared).unwrap_or_default();
        let affixes = Self { prefix, suffix };
        let has_letter = |name: &&str| affixes.strip(name).contains(char::is_alphabetic);
        if names.iter().all(has_letter) { affixes } else { Self::default() }
    }

    fn strip(self, name: &str) -> &str {
        name.strip_prefix(self.prefix).and_then(|rest| rest.strip_suffix(self.suffix)).unwrap_or(name)
    }

    /// The form of the names, such as `prod.*.v1`; `None` if nothing is dropped from them.
    #[cfg(all(feature = "wasm", target_arch = "wasm32"))]
    pub(crate) fn pattern(self) -> Option<String> {
        let Self { prefix, suffix } = self;
        (!prefix.is_empty() || !suffix.is_empty()).then(|| [prefix, "*", suffix].concat())
    }
}

/// The label of one of `names`, in at most `max_columns`. Any other text is only shortened.
pub(crate) fn label(name: &str, names: &[&str], max_columns: usize) -> String {
    if !names.contains(&name) {
        return cut(name, max_columns);
    }
    let affixes = Affixes::of(names);
    distinct::shorten(affixes.strip(name), names.iter().map(|other| affixes.strip(other)), max_columns)
}
