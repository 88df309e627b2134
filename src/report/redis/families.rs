//! Decides which part of complete Redis keys should be their hash tag.
//!
//! 1. A key is split into [`parts`]. Without its ids, it is a [*shape*](shapes), such as `queue:mail:<id>`.
//! 2. A word that varies like an id is a [*name*](names). Shapes that differ only in names are a *family*: `queue:<name>:<id>`.
//! 3. The ids and names of a family are its *variables*. Variables with the same values are one [*entity*](entities).
//! 4. A few [`rules`] suggest a variable for each family. Commands replace them: see [`Basis`]. The [`plan`] adds the user's [choices](choice).
//!
//! No step depends on the order of the keys, and each can pause. The hash tag switch and the CROSSSLOT fix both use the result.

use alloc::{borrow::Cow, collections::BTreeSet, vec::Vec};
use core::ops::Range;

use crate::{
    cache::{Budget, Passes, Resumable},
    key,
    order::tree_of,
    scenario::{Table, Weight, tagging::BareKey},
};

mod basis;
mod choice;
mod entities;
mod formats;
mod names;
mod parts;
mod plan;
mod rules;
mod shapes;

pub(crate) use basis::Basis;
#[cfg(feature = "say")]
pub(crate) use basis::with_keys_of_commands;
pub(crate) use entities::Profile;
pub(super) use formats::is_time;
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) use plan::editor::EditableFamily;
pub use plan::{FamilyChoice, FamilyPart};
pub(crate) use plan::{Flaw, Objection, Plan, Reason, Row, Tag};

/// Stands for an id in a shape or template. Neither placeholder occurs in UTF-8.
const ID: u8 = 0xff;
/// Stands for a name in a template.
const NAME: u8 = 0xfe;
/// Splitting a key and looking it up takes about as long as hashing this many.
pub(super) const COST_PER_KEY: usize = 8;

const fn is_placeholder(byte: u8) -> bool {
    byte >= NAME
}

pub(super) fn key_at(rows: &Table, row: usize) -> Option<Cow<'_, [u8]>> {
    rows.cell(row, 0).map(key::text)
}

/// A pass over the keys that are not null, with their rows.
pub(super) fn each_key(
    passes: &mut Passes,
    rows: &Table,
    cost: usize,
    mut visit: impl FnMut(usize, &[u8]),
) -> Resumable<()> {
    passes.each(rows.len(), cost, |row| key_at(rows, row).map_or((), |key| visit(row, &key)))
}

/// The parts of a key between its colons and slashes, or else between its strongest punctuation.
pub(super) fn whole_parts(key: &[u8]) -> impl Iterator<Item = Range<usize>> {
    let is_separator = |byte: &u8| matches!(byte, b':' | b'/');
    let parts: Vec<_> = if key.iter().any(is_separator) {
        let ends = (0..=key.len()).filter(|at| key.get(*at).is_none_or(is_separator));
        ends.scan(0, |start, end| Some(core::mem::replace(start, end + 1)..end)).collect()
    } else {
        parts::split(key).into_iter().map(|part| part.range).collect()
    };
    parts.into_iter().filter(|part| !part.is_empty())
}

/// The ids in a key that has other text too.
pub(super) fn inner_ids(key: &[u8]) -> impl Iterator<Item = &[u8]> {
    parts::split(key).into_iter().filter_map(|part| key.get(part.id?)).filter(|id| id.len() < key.len())
}

/// Whether another key differs from this one only in its last id. Distinct keys of such a series share no id.
pub(super) fn series_of(first: &[u8]) -> impl Fn(&[u8]) -> bool {
    let id = parts::split(first).into_iter().rev().find_map(|part| part.id).unwrap_or_default();
    let is_one_word =
        |id: &[u8]| id.iter().all(u8::is_ascii_alphanumeric) || formats::punctuated_id(id) == Some(id.len());
    move |key| {
        key.strip_prefix(&first[..id.start])
            .and_then(|rest| rest.strip_suffix(&first[id.end..]))
            .is_some_and(is_one_word)
    }
}

/// Whether the rules would tag an id inside the first key, and so group it with the second, if there were no other keys.
pub(super) fn are_grouped_by_id(key: &[u8], other: &[u8]) -> bool {
    if !inner_ids(key).any(|id| other.windows(id.len()).any(|text| text == id)) {
        return false;
    }
    let plan = plan_of(&[key, other]);
    let other_tag = plan.find(other).map(|tag| BareKey::new(other).name[tag.range].to_vec());
    plan.inner_id(key).is_some_and(|id| Some(id) == other_tag.as_deref())
}

/// The suggestion for a few keys.
fn plan_of(keys: &[&[u8]]) -> Plan {
    let mut table = Table::new([""]);
    let distinct: BTreeSet<&[u8]> = tree_of(keys.iter().copied());
    for key in distinct {
        table.push([Some(key)], Weight::ONE);
    }
    Plan::new(Budget::unlimited(|budget| Profile::of(&table, budget)), &[])
}

/// Tags the keys of one command by their suggested id, and the words that precede it in all of them, as in `{user:1}:cart`.
///
/// `None` if they may belong to several entities.
pub(super) fn tag_as_one_group(keys: &[&[u8]]) -> Option<Vec<Vec<u8>>> {
    let plan = plan_of(keys);
    let ids: Vec<_> = keys.iter().map(|key| Some((*key, plan.tagged_id(key)?))).collect::<Option<_>>()?;
    // A key's tag with this many more bytes before it, if a word starts there.
    let widened = |(key, id): &(&[u8], Range<usize>), extra: usize| {
        let start = id.start.checked_sub(extra)?;
        let starts_word =
            key[start].is_ascii_alphanumeric() && key[..start].last().is_none_or(u8::is_ascii_punctuation);
        (extra == 0 || starts_word).then_some(start..id.end)
    };
    let first = ids.first()?;
    let is_common = |extra: &usize| {
        let text = |key: &(&[u8], Range<usize>)| widened(key, *extra).map(|tag| key.0[tag].to_vec());
        text(first).is_some_and(|tag| ids.iter().all(|key| text(key).as_ref() == Some(&tag)))
    };
    let extra = (0..=first.1.start).rfind(is_common)?;
    ids.iter().map(|key| Some(BareKey::new(key.0).with_tag(widened(key, extra)?))).collect()
}

/// The text with a placeholder instead of each range. The ranges ascend.
fn with_placeholders(text: &[u8], holes: impl Iterator<Item = (Range<usize>, u8)>) -> Vec<u8> {
    let (mut template, mut end) = (Vec::with_capacity(text.len() + 1), 0);
    for (hole, placeholder) in holes {
        template.extend_from_slice(&text[end..hole.start]);
        template.push(placeholder);
        end = hole.end;
    }
    template.extend_from_slice(&text[end..]);
    template
}
