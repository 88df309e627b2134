//! Rows inside a JSON document of any size: [`locate`] finds their path in its start, and [`Seeker`] follows it in the stream.

// Manual: JSON responses | The largest array, or a map of key to count

use alloc::{string::String, vec::Vec};

use super::values::length;
use crate::data::{
    model::{
        Form, JsonPath,
        names::{Meaning, is_column_name},
    },
    text::{find, lossy},
};

/// Rows are looked for down to this depth.
const DEPTH: usize = 8;
/// An object with more members than this is a map, whatever their names.
const RECORD_MEMBERS: usize = 32;
/// Member names are compared up to this length.
const NAME_LIMIT: usize = 512;

/// A collection of rows in a document.
pub(crate) struct Location {
    pub(crate) form: Form,
    pub(crate) path: JsonPath,
    /// The name of another collection, which is not read.
    pub(crate) ignored: Option<String>,
    size: usize,
    has_records: bool,
}

/// The names and values of an object. The last value may be cut off.
pub(super) fn members(object: &[u8]) -> Vec<(&[u8], &[u8])> {
    let mut rest = object.get(1..).unwrap_or_default();
    core::iter::from_fn(|| {
        let text = Some(rest.trim_ascii_start()).filter(|text| text.starts_with(b"\""))?;
        let (name, after) = text.split_at(length(text)?);
        let after = after.trim_ascii_start().strip_prefix(b":")?.trim_ascii_start();
        let (value, after) = after.split_at(length(after).unwrap_or(after.len()));
        rest = after.trim_ascii_start().strip_prefix(b",").unwrap_or_default();
        Some((name.get(1..name.len() - 1)?, value))
    })
    .take(10_000)
    .collect()
}

/// Where the rows are in the object that `text` starts with; `None` if the object is itself a row.
pub(crate) fn locate(text: &[u8]) -> Option<Location> {
    let (document, rest) = text.split_at(length(text).unwrap_or(text.len()));
    // Several documents are the rows themselves, unless they are batches of Kafka records.
    let is_single = !rest
        .split(|byte| *byte == b'\n')
        .any(|line| matches!(line.trim_ascii_start(), [b'{' | b',' | b'0'..=b'9', ..]));
    search(document, DEPTH).filter(|found| is_single || found.has_records)
}

fn search(value: &[u8], depth: usize) -> Option<Location> {
    let here =
        |form, has_records| Some(Location { form, path: Vec::new(), ignored: None, size: value.len(), has_records });
    let inner = value.get(1..)?.trim_ascii_start();
    match (value.first()?, inner.first()?) {
        (b'[', b'{') => {
            let first = members(inner);
            let has = |word| first.iter().any(|(name, _)| find(name, word) == Some(0));
            return here(Form::JsonArray, has("partition") && has("offset"));
        }
        (b'[', b'"' | b'0'..=b'9') => return here(Form::JsonArrayValues, false),
        (b'{', _) if depth > 0 => {}
        _ => return None,
    }
    let members = members(value);
    let has = |meaning| {
        members.len() <= RECORD_MEMBERS
            && members.iter().any(|(name, _)| {
                let name = lossy(name);
                is_column_name(&name) && Meaning::of(&name) == meaning
            })
    };
    let is_named = |wanted: &[u8]| {
        members.len() <= RECORD_MEMBERS && members.iter().any(|(name, _)| name.eq_ignore_ascii_case(wanted))
    };
    let is_change = is_named(b"before") && is_named(b"after") && is_named(b"op")
        || is_named(b"schema") && is_named(b"payload")
        || is_named(b"data") && is_named(b"database") && is_named(b"table") && is_named(b"ts");
    if is_named(b"key") || is_named(b"offset") && is_named(b"partition") || is_change {
        return None;
    }
    let is_number = |text: &[u8]| text.iter().all(|byte| b"0123456789.,+eE\"".contains(byte));
    let numbers = members.iter().filter(|(_, value)| is_number(value)).count();
    let is_flat = !members.iter().any(|(_, value)| matches!(value, [b'[' | b'{', ..]));
    let is_entity = has(Meaning::Key) || has(Meaning::Id);
    if numbers > 1 && is_flat && 10 * numbers >= 9 * members.len() && !is_entity && !is_named(b"count") {
        return here(Form::JsonMap, false);
    }
    // A small map or list of strings is an attribute, not the data.
    let is_data = |found: &Location| {
        found.form == Form::JsonArray || members.len() == 1 || !is_entity && 2 * found.size > value.len()
    };
    let mut found: Vec<_> =
        members.iter().filter_map(|(name, value)| Some((*name, search(value, depth - 1).filter(is_data)?))).collect();
    let best = found.iter().enumerate().max_by_key(|(_, (_, one))| (one.has_records, one.size))?.0;
    let (name, mut best) = found.swap_remove(best);
    // One array per partition, such as `orders-0`, or per topic.
    let is_group = best.has_records
        && (name.last().is_some_and(u8::is_ascii_digit) || found.iter().any(|(_, other)| other.has_records));
    best.path.insert(0, (!is_group).then(|| name.iter().copied().take(NAME_LIMIT).collect()));
    if let (false, Some((other, _))) = (best.has_records, found.first()) {
        best.ignored = Some(lossy(other));
    }
    Some(best)
}

/// Skips the parts of a document around its rows, in constant memory.
#[derive(Clone)]
pub(crate) struct Seeker {
    path: JsonPath,
    /// The bracket that opens a collection of rows.
    open: u8,
    depth: usize,
    /// How many of the open containers are on the path.
    matched: usize,
    /// The last string, which before a bracket is the member's name.
    name: Vec<u8>,
    quoted: bool,
    escaped: bool,
}

impl Seeker {
    pub(crate) fn new(path: JsonPath, form: Form) -> Self {
        let open = if form == Form::JsonMap { b'{' } else { b'[' };
        Self { path, open, depth: 0, matched: 0, name: Vec::new(), quoted: false, escaped: false }
    }

    /// The position of the bracket that opens the next collection; `None` if all of `text` was skipped.
    pub(crate) fn seek(&mut self, text: &[u8]) -> Option<usize> {
        for (at, &byte) in text.iter().enumerate() {
            match byte {
                b'"' | b'\n' if self.quoted && !self.escaped => self.quoted = false,
                _ if self.quoted => {
                    self.escaped = !self.escaped && byte == b'\\';
                    if self.name.len() < NAME_LIMIT {
                        self.name.push(byte);
                    }
                }
                b'"' => {
                    self.quoted = true;
                    self.name.clear();
                }
                b'{' | b'[' => {
                    let is_named = |step: &Option<Vec<u8>>| step.as_ref().is_none_or(|name| *name == self.name);
                    let on_path = self.matched == self.depth
                        && self.depth.checked_sub(1).is_none_or(|step| self.path.get(step).is_some_and(is_named));
                    if on_path && self.depth == self.path.len() && byte == self.open {
                        return Some(at);
                    }
                    self.matched += usize::from(on_path && byte == b'{');
                    self.depth += 1;
                }
                b'}' | b']' => {
                    self.depth = self.depth.saturating_sub(1);
                    self.matched = self.matched.min(self.depth);
                }
                _ => {}
            }
        }
        None
    }
}
