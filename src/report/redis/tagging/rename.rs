//! Which part of each key is its group, and what happens to its name.

use alloc::{borrow::Cow, boxed::Box, collections::BTreeSet, string::String, sync::Arc, vec::Vec};

use crate::{
    redis::{lookup, server::Server, typed},
    report::redis::{
        families::{Basis, Plan, Tag},
        ids::Ids,
    },
    scenario::tagging::{BareKey, Part},
};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Selector {
    /// The same part of every key, as the user asked.
    Part(Part),
    Families(Arc<Plan>),
    /// A listed id, and for keys without one what the other selector finds.
    Ids(Arc<Ids>, Box<Self>),
}

impl Selector {
    pub(super) fn after(self, ids: Option<&Arc<Ids>>) -> Self {
        match ids {
            Some(ids) => Self::Ids(Arc::clone(ids), Box::new(self)),
            None => self,
        }
    }

    pub(super) fn find(&self, key: &[u8]) -> Option<Tag> {
        match self {
            Self::Part(part) => {
                BareKey::new(key).find(*part).map(|range| Tag { range, prefix: None, kind: Tag::BY_TEXT, family: 0 })
            }
            Self::Families(plan) => plan.find(key),
            Self::Ids(ids, others) => {
                let Some(id) = ids.find(key) else { return others.find(key) };
                let required = match &**others {
                    Self::Families(plan) if plan.basis != Basis::Names => {
                        plan.find(key).filter(|tag| plan.requires(tag))
                    }
                    _ => None,
                };
                required.filter(|tag| tag.range != id).or(Some(Tag::of_id(id)))
            }
        }
    }

    /// The same for the key in a row of the what-if's table. Beside ids, the plan has other rows.
    pub(super) fn find_in_row(&self, row: usize, key: &[u8]) -> Option<Tag> {
        if let Self::Families(plan) = self { plan.find_in_row(row, key) } else { self.find(key) }
    }

    /// Whether a tag of this length is added to a key. Braces around a whole key do not move it, so they are suggested only
    /// if a script may build other names from it.
    pub(super) fn adds(&self, tag_length: usize, key: &[u8]) -> bool {
        match self {
            Self::Part(_) => true,
            Self::Families(plan) => tag_length < key.len() || key.is_empty() || plan.has_built_names(),
            Self::Ids(_, others) => others.adds(tag_length, key),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Rename {
    Keep,
    /// Puts the selected part in braces, instead of any other. A key without it stays as it is.
    Tag(Selector),
    Untag,
    /// Another rename, except that these keys stay as they are, because they would get the name of another.
    Except(Box<Self>, Arc<BTreeSet<Vec<u8>>>),
}

impl Rename {
    pub fn apply<'a>(&self, key: &'a [u8]) -> Cow<'a, [u8]> {
        self.apply_in_row(None, key)
    }

    /// With the key's row in the what-if's table, it need not be split again.
    pub fn apply_in_row<'a>(&self, row: Option<usize>, key: &'a [u8]) -> Cow<'a, [u8]> {
        match self {
            Self::Keep => key.into(),
            Self::Except(_, colliding) if colliding.contains(key) => key.into(),
            Self::Except(rename, _) => rename.apply_in_row(row, key),
            Self::Untag => BareKey::new(key).name,
            Self::Tag(selector) => {
                let tag = row.map_or_else(|| selector.find(key), |row| selector.find_in_row(row, key));
                let tag = tag.filter(|tag| selector.adds(tag.range.len(), key));
                tag.map_or(key.into(), |tag| tag.apply(key).into())
            }
        }
    }

    /// A family's template after this rename.
    pub fn pattern(&self, plan: &Plan, family: u16) -> String {
        if *self == Self::Keep { plan.typed_template(family) } else { self.suggested_pattern(plan, family) }
    }

    /// The same, but with the plan's tag even if nothing is renamed.
    pub(super) fn suggested_pattern(&self, plan: &Plan, family: u16) -> String {
        let (old, tagged) = (plan.typed_template(family), plan.template(family));
        match tagged.strip_prefix('{').and_then(|inner| inner.strip_suffix('}')) {
            _ if self.removes_tags() => String::from_utf8_lossy(&BareKey::new(old.as_bytes()).name).into(),
            // Braces around a whole key do not move it.
            Some(inner) if inner == old && !plan.has_built_names() => old,
            _ => tagged,
        }
    }

    /// The number of keys that keep their names to avoid a collision.
    pub fn collisions(&self) -> u32 {
        if let Self::Except(_, colliding) = self { colliding.len() as u32 } else { 0 }
    }

    /// The first of those keys, and the name that it would get.
    #[cfg(feature = "say")]
    pub fn first_collision(&self) -> Option<[Cow<'_, [u8]>; 2]> {
        let Self::Except(rename, colliding) = self else { return None };
        colliding.first().map(|key| [key.into(), rename.apply(key)])
    }

    pub fn removes_tags(&self) -> bool {
        if let Self::Except(rename, _) = self { rename.removes_tags() } else { *self == Self::Untag }
    }

    /// Commands with their keys renamed, on the same lines. A line that cannot be parsed stays as it is.
    pub(in crate::report::redis) fn in_commands(&self, text: &[u8], server: Server) -> Vec<u8> {
        let (mut renamed, mut line_number) = (Vec::new(), 1);
        for line in lookup::commands(text) {
            let number = line.number.max(line_number + u32::from(!renamed.is_empty()));
            renamed.extend((line_number..number).map(|_| b'\n'));
            line_number = number;
            let Some(words) = line.words else {
                renamed.extend(text.split(|byte| *byte == b'\n').nth(line.number as usize - 1).unwrap_or_default());
                continue;
            };
            let keys = lookup::positions(server, &words);
            let words =
                (0..).zip(&words).map(|(at, word)| if keys.contains(&at) { self.apply(word) } else { word.into() });
            renamed.extend(typed::line(words).bytes());
        }
        renamed
    }
}
