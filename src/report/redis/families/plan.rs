//! Decides each family's tag from the rules and the user's choices, and renames keys.

use alloc::{string::String, sync::Arc, vec::Vec};
use core::{fmt, ops::Range};

use super::{
    choice::{Choice, Wish},
    entities::{Family, Located, Profile, Variable},
    rules::Rules,
};

mod rows;

pub(crate) use rows::Row;

/// Why a family is tagged or left alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Reason {
    /// Several keys have its id.
    Shared,
    Chosen,
    /// Its part is a word, which may be a type instead of a name.
    Name,
    /// Its part has one value, so it may be a constant.
    Single,
    /// Its ids may equal those of the linked families by chance.
    Counters,
    /// The tag would hold too many keys to add without asking.
    TooBroad,
    HasTags,
    /// See [`Family::is_taken`].
    Taken,
    /// Related keys have a tag that its keys do not contain.
    OtherTag,
    Excluded,
    Unshared,
    Time,
    NoId,
}

impl Reason {
    pub const fn adds_tag(self) -> bool {
        matches!(self, Self::Shared | Self::Chosen | Self::Name | Self::Single | Self::Counters)
    }
}

/// What the keys of a group have in common, besides the text of their tag.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Entity(usize),
    /// A constant that this choice tags.
    Choice(usize),
}

#[derive(Clone)]
struct Decision {
    reason: Reason,
    /// The range of the template that gets braces.
    tag: Option<Range<usize>>,
    subject: Option<Subject>,
}

/// The text around an entity's value in its tag, such as `cust-` in `{cust-1001}`.
#[derive(Clone, Default, PartialEq)]
struct Affixes {
    before: Vec<u8>,
    after: Vec<u8>,
    /// Whether keys already have this tag.
    exists: bool,
}

impl Affixes {
    fn of(text: &[u8], tag: &Range<usize>, value: Range<usize>) -> Self {
        Self { before: text[tag.start..value.start].into(), after: text[value.end..tag.end].into(), exists: false }
    }

    /// The tag's range in a template; `None` if it has other text around the variable.
    fn around(&self, family: &Family, Variable { at, .. }: &Variable) -> Option<Range<usize>> {
        (family.template[..*at].ends_with(&self.before) && family.template[at + 1..].starts_with(&self.after))
            .then(|| at - self.before.len()..at + 1 + self.after.len())
    }

    /// For each entity: the tag that keys already have, or else its whole part if all families write that alike.
    fn of_entities(profile: &Profile) -> Vec<Self> {
        let mut all: Vec<Option<Self>> = alloc::vec![None; profile.entities.len()];
        for family in &profile.families {
            for variable in &family.variables {
                let own = Self::of(&family.template, &variable.part, variable.at..variable.at + 1);
                let known = &mut all[variable.entity];
                *known = Some(
                    known
                        .take()
                        .map_or_else(|| own.clone(), |known| if known == own { known } else { Self::default() }),
                );
            }
        }
        for family in profile.families.iter().rev() {
            if let Some((variable, affixes)) = Self::existing(profile, family) {
                all[variable.entity] = Some(affixes);
            }
        }
        all.into_iter().map(Option::unwrap_or_default).collect()
    }

    /// The only variable in the tag that a family has.
    fn existing<'a>(profile: &Profile, family: &'a Family) -> Option<(&'a Variable, Self)> {
        let example = family.has_tags.then(|| profile.locate(&family.example))??;
        let tag = example.split.bare.tag.as_ref()?;
        let mut inside = family.variables.iter().zip(example.holes()).filter(|(_, hole)| contains(tag, hole));
        let (variable, hole) = inside.next().filter(|_| inside.next().is_none())?;
        Some((variable, Self { exists: true, ..Self::of(&example.split.bare.name, tag, hole) }))
    }
}

const fn contains(outer: &Range<usize>, inner: &Range<usize>) -> bool {
    outer.start <= inner.start && inner.end <= outer.end
}

/// The tag of every family.
pub(crate) struct Plan {
    profile: Arc<Profile>,
    /// The link field `redis.families`.
    choices: Vec<String>,
    affixes: Vec<Affixes>,
    decisions: Vec<Decision>,
    /// The choices that match no family.
    pub unmatched: Vec<String>,
}

/// Plans are compared for one list of keys.
impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        self.choices == other.choices
    }
}

impl fmt::Debug for Plan {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("Plan").field("choices", &self.choices).finish_non_exhaustive()
    }
}

/// A key's place in a [`Plan`].
pub(crate) struct Tag {
    /// In the key without braces.
    pub range: Range<usize>,
    /// Keys are one group if this and the text of their tags are equal.
    pub kind: u16,
    pub family: u16,
}

impl Plan {
    pub fn new(profile: Arc<Profile>, choices: &[String]) -> Self {
        let affixes = Affixes::of_entities(&profile);
        let rules = Rules::new(&profile);
        let suggest = |family: &Family| {
            let (reason, variable) = rules.suggest(family);
            let tag = variable.and_then(|variable| affixes[variable.entity].around(family, variable));
            let reason = match reason {
                _ if family.has_tags => Reason::HasTags,
                _ if reason.adds_tag() && tag.is_none() => Reason::OtherTag,
                _ => reason,
            };
            Decision { reason, tag, subject: variable.map(|variable| Subject::Entity(variable.entity)) }
        };
        let decisions = profile.families.iter().map(suggest).collect();
        let mut plan = Self { profile, choices: choices.into(), affixes, decisions, unmatched: Vec::new() };
        plan.apply_choices();
        plan.drop_useless_tags();
        plan
    }

    /// A choice applies to the families that it matches, and its tag also to those linked to them. The last choice wins.
    fn apply_choices(&mut self) {
        let families = &self.profile.families;
        let mut own = Vec::new();
        for (number, text) in self.choices.iter().enumerate() {
            let choice = Choice::parse(text);
            let wishes = families.iter().enumerate().filter_map(|(index, family)| Some((index, choice.wish(family)?)));
            let before = own.len();
            for (index, wish) in wishes {
                let Wish::Tag(tag) = wish else {
                    let reason = if families[index].has_tags { Reason::HasTags } else { Reason::Excluded };
                    own.push((index, Decision { reason, ..self.decisions[index].clone() }));
                    continue;
                };
                let chosen = &families[index];
                let variable = chosen.variables.iter().rfind(|variable| tag.contains(&variable.at));
                let subject =
                    Some(variable.map_or(Subject::Choice(number), |variable| Subject::Entity(variable.entity)));
                for (family, decision) in families.iter().zip(&mut self.decisions) {
                    // An existing tag changes only if the user asks to change one.
                    let linked =
                        same_tag(chosen, &tag, variable, family).filter(|_| !family.has_tags || chosen.has_tags);
                    if linked.is_some() {
                        *decision = Decision { reason: Reason::Chosen, tag: linked, subject };
                    }
                }
                own.push((index, Decision { reason: Reason::Chosen, tag: Some(tag), subject }));
            }
            self.unmatched.extend((own.len() == before).then(|| text.clone()));
        }
        for (index, decision) in own {
            self.decisions[index] = decision;
        }
    }

    fn drop_useless_tags(&mut self) {
        let is_grouped = |decision: &&Decision| decision.reason.adds_tag() || decision.reason == Reason::HasTags;
        let subjects: Vec<_> = self.decisions.iter().filter(is_grouped).map(|decision| decision.subject).collect();
        for (family, decision) in self.profile.families.iter().zip(&mut self.decisions) {
            if !decision.reason.adds_tag() {
                continue;
            }
            let is_only_family = subjects.iter().filter(|subject| **subject == decision.subject).count() == 1;
            if family.is_taken && !family.has_tags {
                decision.reason = Reason::Taken;
            } else if family.template.iter().any(|byte| b"{}".contains(byte)) {
                decision.reason = Reason::HasTags;
            } else if is_only_family && family.variables.len() == 1 && decision.reason != Reason::Chosen {
                // The families that it is linked to have another tag.
                decision.reason = Reason::Unshared;
            }
        }
    }

    pub fn adds_tags(&self) -> bool {
        self.decisions.iter().any(|decision| decision.reason.adds_tag())
    }

    pub fn has_choice(&self) -> bool {
        self.decisions.iter().any(|decision| decision.reason == Reason::Chosen)
    }

    /// Whether at least half of the keys have a tag.
    pub fn is_mostly_tagged(&self) -> bool {
        let tagged = self.profile.families.iter().filter(|family| family.has_tags).map(|family| family.keys);
        2 * tagged.sum::<u32>() >= self.profile.keys
    }

    /// The smallest key of the largest family that gets a tag, or else of the largest that has one, or else of the largest.
    pub fn example(&self) -> Option<&[u8]> {
        let rank = |(family, decision): &(&Family, &Decision)| (!decision.reason.adds_tag(), !family.has_tags);
        self.profile.families.iter().zip(&self.decisions).min_by_key(rank).map(|(family, _)| &*family.example)
    }

    /// The tag that a key gets or keeps.
    pub fn find(&self, key: &[u8]) -> Option<Tag> {
        self.tag_of(&self.profile.locate(key)?)
    }

    /// Where a key gets its tag, if that is its last id. A word may be a field, unless it is a symbol in capitals such as `BBCA`.
    pub(super) fn tagged_id(&self, key: &[u8]) -> Option<Range<usize>> {
        let key = self.profile.locate(key).filter(|key| key.split.bare.tag.is_none())?;
        let (name, tag) = (&key.split.bare.name, self.tag_of(&key)?.range);
        let variables = self.profile.families[key.family].variables.iter().zip(key.holes());
        let (last, hole) = variables.filter(|(variable, _)| !variable.is_time).last()?;
        let is_symbol =
            name[hole.clone()].iter().all(u8::is_ascii_uppercase) && name.iter().any(u8::is_ascii_lowercase);
        (contains(&tag, &hole) && (!last.is_name || is_symbol)).then_some(tag)
    }

    fn tag_of(&self, key: &Located) -> Option<Tag> {
        /// Keys with the same existing tag are one group, whatever their families.
        const EXISTING: usize = 0;
        let Decision { reason, tag, subject } = &self.decisions[key.family];
        let (range, kind) = match (tag, subject) {
            (Some(tag), Some(subject)) if reason.adds_tag() => (
                key.range(&self.profile.families[key.family], tag),
                match *subject {
                    Subject::Entity(entity) if self.affixes[entity].exists => EXISTING,
                    Subject::Entity(entity) => 1 + entity,
                    Subject::Choice(number) => 1 + self.affixes.len() + number,
                },
            ),
            _ => (key.split.bare.tag.clone()?, EXISTING),
        };
        Some(Tag { range, kind: kind as u16, family: key.family as u16 })
    }
}

/// Where a family has the tag that was chosen for another: around the same entity, or else after the same text.
fn same_tag(chosen: &Family, tag: &Range<usize>, variable: Option<&Variable>, family: &Family) -> Option<Range<usize>> {
    let Some(&Variable { at, entity, .. }) = variable else {
        let rest = family.template.strip_prefix(&chosen.template[..tag.end])?;
        return (!rest.first().is_some_and(u8::is_ascii_alphanumeric)).then(|| tag.clone());
    };
    let affixes = Affixes::of(&chosen.template, tag, at..at + 1);
    family.variables.iter().filter(|other| other.entity == entity).find_map(|other| affixes.around(family, other))
}
