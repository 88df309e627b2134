//! Diagnostics for invalid input, by link field.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

/// An invalid input value, and the value that was used instead.
///
/// It has no message text; [`code`](Self::code) selects the message in `say`.
#[doc(alias = "diagnostic", alias = "error")]
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Issue {
    /// The link field, such as `a` or `rows`; `link` for the link as a whole.
    pub field: String,
    /// The kind of issue: one of [`CODES`].
    pub code: &'static str,
    /// The invalid value, truncated after 40 characters.
    pub given: String,
    /// The value used instead, as text; empty if there is none.
    #[doc(alias = "fallback")]
    pub kept: String,
    /// The number of lines, parts or values affected.
    pub count: u32,
    /// Up to five of the affected line numbers, from 1; empty if the issue is not about lines.
    pub lines: Vec<u32>,
}

/// Every value of [`Issue::code`]. Each has a message in every language.
pub const CODES: &[&str] = &[
    "counted",
    "not-a-number",
    "not-whole",
    "too-small",
    "too-large",
    "not-a-choice",
    "not-a-topic-name",
    "no-placeholder",
    "too-long",
    "unknown-field",
    "unknown-version",
    "damaged-link",
    "rows-not-in-link",
    "weight-not-a-number",
    "weight-negative",
    "weight-too-large",
    "weight-rounded",
    "comma-in-key",
    "many-commas",
    "open-quote",
    "header-skipped",
    "lone-surrogate",
    "two-masters",
    "not-a-step",
    "key-not-a-number",
    "key-out-of-range",
    "key-not-a-boolean",
    "key-not-a-uuid",
    "key-not-hex",
    "key-not-base64",
    "not-in-link",
    "no-master",
    "unreadable-line",
    "bad-slots",
    "too-many-masters",
    "slots-unowned",
    "slots-twice",
    "no-column",
    "too-many-rows",
    "too-many",
    "not-a-pattern",
    "not-slots",
    "not-a-partition",
    "seen-not-in-link",
    "not-shards",
    "shards-apart",
    "too-many-topics",
    "not-a-pair",
];

/// How many line numbers an issue names.
const LINES_NAMED: usize = 5;
/// How many values that are wrong in the same way have an issue each; a link may have a hundred thousand of them.
const ALIKE_NAMED: usize = 8;
/// How many characters of the given text an issue repeats.
const GIVEN_SHOWN: usize = 40;

impl Issue {
    /// Creates an issue about one value of a field.
    pub fn new(field: &str, code: &'static str, given: &str, kept: impl Into<String>) -> Self {
        Self { field: field.into(), code, given: shorten(given), kept: kept.into(), count: 1, lines: Vec::new() }
    }

    /// Creates an issue about one line of a field. Lines are numbered from 1.
    pub fn line(field: &str, code: &'static str, given: &str, kept: impl Into<String>, line: u32) -> Self {
        Self { lines: [line].into(), ..Self::new(field, code, given, kept) }
    }
}

/// Adds an issue to a list. An issue about lines is merged into an existing one with the same field and code.
pub fn add(issues: &mut Vec<Issue>, issue: Issue) {
    let same = |old: &&mut Issue| old.field == issue.field && old.code == issue.code && !issue.lines.is_empty();
    match issues.iter_mut().find(same) {
        Some(old) => {
            old.count = old.count.saturating_add(issue.count);
            let room = LINES_NAMED.saturating_sub(old.lines.len());
            old.lines.extend(issue.lines.into_iter().take(room));
        }
        None => issues.push(issue),
    }
}

/// Adds an issue about one value of a field; past the first few of a kind they are only counted.
pub(crate) fn tell(issues: &mut Vec<Issue>, field: &str, code: &'static str, given: &str, kept: &str) {
    let same = |issue: &&mut Issue| issue.field == field && issue.code == code;
    match issues.iter_mut().filter(same).nth(ALIKE_NAMED - 1) {
        Some(last) => last.count = last.count.saturating_add(1),
        None => issues.push(Issue::new(field, code, given, kept)),
    }
}

/// The same of lines, see [`add`].
pub(crate) fn tell_line(issues: &mut Vec<Issue>, field: &str, code: &'static str, given: &str, kept: &str, line: u32) {
    add(issues, Issue::line(field, code, given, kept, line));
}

fn shorten(text: &str) -> String {
    let end = text.char_indices().nth(GIVEN_SHOWN).map(|(at, _)| at);
    let mut short = String::from(end.and_then(|end| text.get(..end)).unwrap_or(text));
    if end.is_some() {
        short.push('…');
    }
    short
}
