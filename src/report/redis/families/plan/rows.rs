//! Lists a plan for the user: linked families as one row, with the choices that would change it.

use alloc::{collections::BTreeMap, format, string::String, sync::Arc, vec::Vec};
use core::{cmp::Reverse, mem::replace, ops::Range};

use serde::Serialize;

use super::{Affixes, Decision, Plan, Reason, Subject, contains};
use crate::{
    order::OrderBy,
    report::label,
    report::redis::families::{
        Basis, ID,
        choice::{self, Choice},
        entities::{Family, Variable},
        parts,
        rules::Rules,
    },
    scenario::{fields::MAX_FAMILY_CHOICES, tagging::is_family_choice},
};

/// Families that have the same entity and reason.
pub(crate) struct Row {
    pub reason: Reason,
    /// The command that the reason is about; may be empty.
    pub command: String,
    /// Largest first.
    pub families: Vec<u16>,
    pub keys: u32,
    pub alternatives: Vec<FamilyChoice>,
}

/// A part of the example key of a [`FamilyRow`](crate::report::redis::FamilyRow).
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FamilyPart {
    /// The text between it and the previous part.
    pub separator: String,
    /// Its text, escaped for display.
    pub text: String,
    /// Its text in the family's template, such as `<id>`.
    pub pattern: String,
    /// Whether it is in the tag that the key gets or has.
    pub is_tagged: bool,
    /// Whether it is an id or a name.
    pub is_variable: bool,
    /// The value of `redis.families` that tags it or, if it gets a tag, leaves the row alone; `None` if there is none.
    pub value: Option<String>,
}

/// A part that a [`FamilyRow`](crate::report::redis::FamilyRow) could be tagged by.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FamilyChoice {
    /// The word before the part, such as `user`, or else an example of the part.
    pub name: String,
    /// A key with this tag, escaped for display.
    pub example: String,
    /// The number of the part's values that several keys have.
    pub groups: u32,
    /// The busiest master's share of all keys or traffic with this choice, 0 to 1. Only the first six choices of a report have it.
    pub busiest_master: Option<f64>,
    /// Whether the row is tagged by it.
    pub is_chosen: bool,
    /// The value of `redis.families` that selects it.
    pub value: String,
    #[serde(skip)]
    pub(crate) template: String,
    /// The number of keys of its largest group.
    #[serde(skip)]
    pub(crate) largest: u32,
}

impl Plan {
    /// The rows that add a tag or ask, then those that are left alone. Each kind is sorted by size.
    pub fn rows(&self) -> Vec<Row> {
        let (mut rows, mut known) = (Vec::new(), BTreeMap::new());
        for ((index, family), decision) in (0..).zip(&self.profile.families).zip(&self.decisions) {
            let last_entity = family.variables.last().map(|variable| Subject::Entity(variable.entity));
            let tagged_entity =
                Affixes::existing(&self.profile, family).map(|(variable, _)| Subject::Entity(variable.entity));
            let subject = match decision.reason {
                Reason::NoId | Reason::Unlinked | Reason::Split | Reason::Works => None,
                Reason::HasTags => tagged_entity.or(decision.subject),
                _ => decision.subject.or(last_entity),
            };
            let position = *known.entry((decision.reason, subject, &decision.command)).or_insert(rows.len());
            if position == rows.len() {
                let Decision { reason, command, .. } = decision.clone();
                rows.push(Row { reason, command, families: Vec::new(), keys: 0, alternatives: Vec::new() });
            }
            rows[position].families.push(index);
            rows[position].keys += self.listed_keys(index);
        }
        rows.order_by_key(|row| (!row.reason.adds_tag() && row.reason != Reason::TooBroad, Reverse(row.keys)));
        let rules = Rules::new(&self.profile);
        for row in rows.iter_mut().filter(|_| self.basis == Basis::Names) {
            row.alternatives =
                row.families.iter().find_map(|family| self.alternatives(&rules, row, *family)).unwrap_or_default();
        }
        rows
    }

    /// The number of families that are too small to have been profiled.
    pub fn skipped_families(&self) -> u32 {
        self.profile.skipped_families
    }

    /// The same keys with other choices.
    pub fn with_choices(&self, choices: &[String]) -> Self {
        Self::new(Arc::clone(&self.profile), choices)
    }

    fn family(&self, index: u16) -> &Family {
        &self.profile.families[usize::from(index)]
    }

    pub fn smallest_key(&self, family: u16) -> &[u8] {
        &self.family(family).example
    }

    pub fn listed_keys(&self, family: u16) -> u32 {
        self.listed_keys[usize::from(family)]
    }

    /// A family's template, with the tag that its keys have in braces.
    pub fn typed_template(&self, index: u16) -> String {
        let family = self.family(index);
        let tag = self.profile.locate(&family.example).and_then(|key| {
            let tag = key.bare.tag.clone()?;
            let mut inside = (0..family.template.len()).filter(|at| contains(&tag, &key.range(family, &(*at..at + 1))));
            let start = inside.next()?;
            Some(start..inside.next_back().unwrap_or(start) + 1)
        });
        choice::write(family, tag.as_ref())
    }

    /// A family's template, with the tag that it gets or has in braces.
    pub fn template(&self, index: u16) -> String {
        let (family, decision) = (self.family(index), &self.decisions[usize::from(index)]);
        match (self.prefix(index), &decision.tag) {
            (Some(prefix), _) => format!("{{{prefix}}}:{}", self.typed_template(index)),
            (None, Some(tag)) if decision.reason.adds_tag() => choice::write(family, Some(tag)),
            _ => self.typed_template(index),
        }
    }

    /// A family's template without any tag; `None` unless it has an id.
    pub fn template_with_id(&self, index: u16) -> Option<String> {
        let family = self.family(index);
        family.template.contains(&ID).then(|| choice::write(family, None))
    }

    /// The tag that is put before a family's keys.
    pub fn prefix(&self, index: u16) -> Option<&str> {
        let decision = &self.decisions[usize::from(index)];
        decision.prefix.as_deref().filter(|_| decision.reason.adds_tag())
    }

    fn alternatives(&self, rules: &Rules, row: &Row, index: u16) -> Option<Vec<FamilyChoice>> {
        let (family, decision) = (self.family(index), &self.decisions[usize::from(index)]);
        let (reason, Some(suggested)) = rules.suggest(family) else { return None };
        let mut variables = rules.rivals(family, suggested);
        let is_open = match row.reason {
            Reason::TooBroad => true,
            Reason::HasTags => {
                reason.adds_tag() && Affixes::existing(&self.profile, family).is_none() && rules.is_too_broad(row.keys)
            }
            reason => reason.adds_tag() && !variables.is_empty(),
        };
        variables.insert(0, suggested);
        let key = self.profile.locate(&family.example).filter(|_| is_open)?;
        let alternative = |variable: &Variable| {
            let (tag, entity) = (self.tag_around(family, variable), &self.profile.entities[variable.entity]);
            let range = key.range(family, &tag);
            let noun = Some(family.noun(variable)).filter(|noun| !noun.is_empty());
            Some(FamilyChoice {
                name: label(noun.unwrap_or(&key.bare.name[range.clone()])),
                template: choice::entry(&choice::write(family, Some(&tag))),
                example: label(&key.bare.with_tag(range)),
                busiest_master: None,
                groups: entity.shared,
                largest: entity.largest,
                is_chosen: row.reason.adds_tag() && decision.subject == Some(Subject::Entity(variable.entity)),
                value: self.choosing(row, &[choice::write(family, Some(&tag))])?,
            })
        };
        variables.into_iter().map(alternative).collect()
    }

    fn tag_around(&self, family: &Family, variable: &Variable) -> Range<usize> {
        self.affixes[variable.entity].around(family, variable).unwrap_or(variable.at..variable.at + 1)
    }

    /// The value of `redis.families` with new choices instead of those about this row; `None` if a link cannot hold it.
    fn choosing(&self, row: &Row, added: &[String]) -> Option<String> {
        let is_about_row = |text: &&String| {
            let choice = Choice::parse(text);
            row.families.iter().any(|family| choice.wish(self.family(*family)).is_some())
        };
        let added = added.iter().map(|template| choice::entry(template));
        let choices: Vec<_> = self.choices.iter().filter(|text| !is_about_row(text)).cloned().chain(added).collect();
        (choices.len() <= MAX_FAMILY_CHOICES && choices.iter().all(|text| is_family_choice(text)))
            .then(|| choices.join(";"))
    }

    /// The value of `redis.families` that leaves a row alone.
    pub(super) fn without_tag(&self, row: &Row) -> Option<String> {
        self.choosing(row, &row.families.iter().map(|one| choice::write(self.family(*one), None)).collect::<Vec<_>>())
    }

    /// The family of one of a row's keys, and its parts. A click tags a part, or leaves the row alone if that part is tagged.
    pub fn parts(&self, row: &Row, key: &[u8]) -> Option<(u16, Vec<FamilyPart>)> {
        let key = self.profile.locate(key)?;
        let family = &self.profile.families[key.family];
        let current = self.tag_of(&key).map(|tag| tag.range);
        let (name, mut end) = (&key.bare.name, 0);
        let describe = |part: parts::Part| {
            let variable = family.variables.iter().find(|variable| variable.part == part.range);
            let tag = variable.map_or(part.range, |variable| self.tag_around(family, variable));
            // A tag that is wider than its part has a button for each part.
            let shown = variable
                .map_or(tag.clone(), |variable| tag.start.max(variable.part.start)..tag.end.min(variable.part.end));
            let range = key.range(family, &shown);
            let is_tagged =
                current.as_ref().is_some_and(|current| current.start < range.end && range.start < current.end);
            let value = match (is_tagged, row.reason.adds_tag()) {
                (true, true) => self.without_tag(row),
                (true, false) => None,
                (false, _) => self.choosing(row, &self.entries_for(key.family, &tag)),
            };
            FamilyPart {
                separator: label(&name[replace(&mut end, range.end)..range.start]),
                text: label(&name[range]),
                is_tagged,
                is_variable: variable.is_some_and(|variable| !variable.is_time),
                pattern: label(choice::write_part(family, shown, None).as_bytes()),
                value,
            }
        };
        let mut parts: Vec<_> = parts::split(&family.template).into_iter().map(describe).collect();
        let constant = |text: String| FamilyPart { pattern: text.clone(), text, ..FamilyPart::default() };
        parts.extend((end < name.len()).then(|| constant(label(&name[end..]))));
        if let (Some(prefix), Some(first)) = (self.prefix(key.family as u16), parts.first_mut()) {
            first.separator.insert(0, ':');
            parts.insert(0, FamilyPart { is_tagged: true, ..constant(prefix.into()) });
        }
        Some((key.family as u16, parts))
    }
}
