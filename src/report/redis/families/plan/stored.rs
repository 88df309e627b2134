//! The link field `redis.linked`, which keeps the tags that a recording called for.
//!
//! An entry is a [choice](super::super::choice) that applies to its own family only. `<prefix:NAME>` before it adds `{NAME}:` to the keys.

use alloc::{format, string::String, vec, vec::Vec};

use super::{Decision, Plan, Reason, Subject};
use crate::{
    report::redis::families::{
        Basis,
        choice::{self, Choice, Wish},
        entities::Profile,
    },
    scenario::tagging::is_family_choice,
};

const PREFIX: &str = "<prefix:";
/// The only entry if no key needs a tag. An empty field would bring the guesses back.
const NO_TAGS: &str = "<none>";
/// The entry for [`Plan::has_built_names`].
const BUILT_NAMES: &str = "<built>";

pub(super) fn decisions(profile: &Profile, entries: &[String]) -> Vec<Decision> {
    let mut decisions = vec![Decision::alone(Reason::Unlinked); profile.families.len()];
    let mut tags = Vec::new();
    for entry in entries.iter().filter(|entry| *entry != BUILT_NAMES) {
        let prefixed = entry.strip_prefix(PREFIX).and_then(|rest| rest.split_once('>'));
        let (prefix, template) = prefixed.map_or((None, &**entry), |(prefix, rest)| (Some(String::from(prefix)), rest));
        // Families with the same tag are one row.
        let tag = prefix.as_deref().or_else(|| Some(template.split_once('{')?.1.split_once('}')?.0)).map(String::from);
        if !tags.contains(&tag) {
            tags.push(tag.clone());
        }
        let subject = tags.iter().position(|other| *other == tag).map(Subject::Set);
        let choice = Choice::parse(template);
        let has_own_family = profile.families.iter().any(|family| choice.is_of(family));
        for (family, decision) in profile.families.iter().zip(&mut decisions) {
            let tag = match choice.wish(family).filter(|_| !has_own_family || choice.is_of(family)) {
                Some(Wish::Tag(tag)) if prefix.is_none() => Some(tag),
                Some(_) if prefix.is_some() => None,
                _ => continue,
            };
            *decision = Decision { tag, subject, prefix: prefix.clone(), ..Decision::alone(Reason::Stored) };
        }
    }
    decisions
}

impl Plan {
    /// Whether a script builds the names of keys from those that it is given.
    pub fn has_built_names(&self) -> bool {
        match &self.basis {
            Basis::Recording(recording) => recording.builds_names,
            Basis::Stored(entries) => entries.last().is_some_and(|entry| entry == BUILT_NAMES),
            Basis::Names | Basis::Typed(_) => false,
        }
    }

    /// The entries for the tags that commands called for. A template that the field cannot hold is skipped.
    pub fn linked_families(&self) -> Vec<String> {
        let tagged = self.profile.families.iter().zip(&self.derived).filter(|(_, decision)| decision.reason.adds_tag());
        let entries = tagged.map(|(family, Decision { tag, prefix, .. })| {
            let template = choice::write(family, tag.as_ref());
            prefix.as_ref().map_or_else(|| template.clone(), |prefix| format!("{PREFIX}{prefix}>{template}"))
        });
        let mut entries: Vec<_> = entries.filter(|entry| is_family_choice(entry)).collect();
        if entries.is_empty() {
            entries.push(NO_TAGS.into());
        } else if self.has_built_names() {
            entries.push(BUILT_NAMES.into());
        }
        entries
    }
}
