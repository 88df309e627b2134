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
    cache::Budget,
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
pub(crate) use entities::Profile;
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

/// Tags the keys of one command by their suggested id, and the words that precede it in all of them, as in `{user:1}:cart`.
///
/// `None` if they may belong to several entities.
pub(super) fn tag_as_one_group(keys: &[&[u8]]) -> Option<Vec<Vec<u8>>> {
    let mut table = Table::new([""]);
    let distinct: BTreeSet<&[u8]> = tree_of(keys.iter().copied());
    for key in distinct {
        table.push([Some(key)], Weight::ONE);
    }
    let plan = Plan::new(Budget::unlimited(|budget| Profile::of(&table, budget)), &[]);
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
