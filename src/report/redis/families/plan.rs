//! Decides each family's tag from the rules or from commands, adds the user's choices, and renames keys.

use alloc::{collections::BTreeSet, string::String, sync::Arc, vec::Vec};
use core::{fmt, ops::Range};

use super::{
    Basis,
    choice::{Choice, Wish},
    entities::{Family, Located, Profile, Variable},
    key_at, parts,
    rules::Rules,
};
use crate::{
    cache::{Budget, Job, Resumable},
    order::tree_of,
    report::redis::collisions::Collisions,
    scenario::{Table, tagging::BareKey},
};

mod derive;
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) mod editor;
mod review;
mod rows;
mod search;
mod stored;
mod words;

pub(crate) use review::{Flaw, Objection};
pub(crate) use rows::Row;
pub use rows::{FamilyChoice, FamilyPart};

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
    /// Commands use its keys with others that have the same part.
    Linked,
    /// They share only a constant, so all get the same tag.
    OneTag,
    /// They share nothing, so all get the same prefix.
    Prefixed,
    /// Commands called for its tag, and only the link remembers that.
    Stored,
    /// The keys that commands use together already share a slot.
    Works,
    /// Only a command that can be sent once per slot uses several of its keys.
    Split,
    Unlinked,
}

impl Reason {
    pub const fn adds_tag(self) -> bool {
        matches!(self, Self::Shared | Self::Chosen | Self::Name | Self::Single | Self::Counters | Self::Stored)
            || self.is_required()
    }

    /// Whether commands at hand need the tag.
    pub const fn is_required(self) -> bool {
        matches!(self, Self::Linked | Self::OneTag | Self::Prefixed)
    }
}

/// What the keys of a group have in common, besides the text of their tag.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Entity(usize),
    /// A constant that this choice tags.
    Choice(usize),
    /// Families that commands link.
    Set(usize),
}

#[derive(Clone)]
struct Decision {
    reason: Reason,
    /// The range of the template that gets braces.
    tag: Option<Range<usize>>,
    subject: Option<Subject>,
    /// The tag that is put before the keys, if they contain none.
    prefix: Option<String>,
    /// The command that the reason is about; may be empty.
    command: String,
    /// Whether only [batches](crate::redis::recording::Unit::is_batch) need the tag.
    is_for_batches: bool,
}

impl Decision {
    const fn alone(reason: Reason) -> Self {
        Self { reason, tag: None, subject: None, prefix: None, command: String::new(), is_for_batches: false }
    }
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
                let is_alike = all[variable.entity].as_ref().is_none_or(|known| *known == own);
                all[variable.entity] = Some(if is_alike { own } else { Self::default() });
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
        let tag = example.bare.tag.as_ref()?;
        let mut inside = family.variables.iter().zip(example.holes()).filter(|(_, hole)| contains(tag, hole));
        let (variable, hole) = inside.next().filter(|_| inside.next().is_none())?;
        Some((variable, Self { exists: true, ..Self::of(&example.bare.name, tag, hole) }))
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
    pub basis: Basis,
    /// What commands decide, before the user's choices; empty for a guess.
    derived: Vec<Decision>,
    affixes: Vec<Affixes>,
    decisions: Vec<Decision>,
    /// The choices that match no family.
    pub unmatched: Vec<String>,
    /// For each family, the number of keys that are in the list.
    listed_keys: Vec<u32>,
}

/// Plans are compared for one list of keys.
impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        self.choices == other.choices && self.basis == other.basis
    }
}

impl fmt::Debug for Plan {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("Plan").field("choices", &self.choices).finish_non_exhaustive()
    }
}

/// A key's place in a [`Plan`].
pub(crate) struct Tag {
    /// In the key without braces; empty with a prefix.
    pub range: Range<usize>,
    pub prefix: Option<String>,
    /// Keys are one group if this and the text of their tags are equal.
    pub kind: u16,
    pub family: u16,
}

impl Tag {
    /// The kind of existing tags and listed ids: keys with the same one are a group, whatever their families.
    pub const BY_TEXT: u16 = 0;

    /// The tag around a listed id, which belongs to no family.
    pub const fn of_id(range: Range<usize>) -> Self {
        Self { range, prefix: None, kind: Self::BY_TEXT, family: u16::MAX }
    }

    /// A key with a part in braces, or with `text` as a prefix if the range is empty.
    pub fn put(key: &[u8], range: Range<usize>, text: &[u8]) -> Vec<u8> {
        if range.is_empty() { [b"{", text, b"}:", key].concat() } else { BareKey::new(key).with_tag(range) }
    }

    pub fn apply(self, key: &[u8]) -> Vec<u8> {
        Self::put(key, self.range, self.prefix.unwrap_or_default().as_bytes())
    }
}

impl Plan {
    /// `keys` are those of the profile.
    pub fn of(
        profile: Arc<Profile>,
        keys: &Table,
        basis: Basis,
        choices: &[String],
        budget: &Budget,
    ) -> Resumable<Self> {
        let derived = match &basis {
            Basis::Names => return Ok(Self::new(profile, choices)),
            Basis::Recording(commands) | Basis::Typed(commands) => {
                derive::decisions(&profile, keys, commands, &basis, budget)?
            }
            Basis::Stored(entries) => stored::decisions(&profile, entries),
        };
        let mut plan = Self { basis, ..Self::with_decisions(profile, choices, derived) };
        plan.drop_colliding_sets(keys, budget)?;
        plan.derived = plan.decisions.clone();
        plan.apply_choices();
        Ok(plan)
    }

    fn with_decisions(profile: Arc<Profile>, choices: &[String], decisions: Vec<Decision>) -> Self {
        let (affixes, choices, basis) = (Affixes::of_entities(&profile), choices.into(), Basis::Names);
        let listed_keys = profile.families.iter().map(|family| family.keys).collect();
        Self { profile, choices, basis, derived: Vec::new(), affixes, decisions, unmatched: Vec::new(), listed_keys }
    }

    /// Does not count the keys in these rows, which only commands have.
    pub fn without_keys(mut self, keys: &Table, rows: Range<usize>) -> Self {
        for family in rows.filter_map(|row| Some(self.profile.locate_row(row, &key_at(keys, row)?)?.family)) {
            self.listed_keys[family] -= 1;
        }
        self
    }

    /// Only a key that has a tag can have another key's new name.
    fn drop_colliding_sets(&mut self, keys: &Table, budget: &Budget) -> Resumable<()> {
        static COLLISIONS: Job<Basis, Collisions> = Job::with_cache_size(1);
        if !self.profile.families.iter().any(|family| family.has_tags) {
            return Ok(());
        }
        let tag = |row: usize, key: &[u8]| self.find_in_row(row, key).filter(|tag| tag.range.len() < key.len());
        let collisions = Collisions::of((&COLLISIONS, self.basis.clone()), keys, budget, &|row, key| {
            tag(row, key).map_or(key.into(), |tag| tag.apply(key).into())
        })?;
        let set_of = |row: &usize| self.decisions[usize::from(tag(*row, &key_at(keys, *row)?)?.family)].subject;
        let colliding: BTreeSet<_> = tree_of(collisions.pairs.iter().flatten().filter_map(set_of));
        let collides = |decision: &Decision| decision.subject.is_some_and(|set| colliding.contains(&set));
        for decision in self.decisions.iter_mut().filter(|decision| decision.reason.adds_tag() && collides(decision)) {
            *decision = Decision { subject: decision.subject, ..Decision::alone(Reason::Taken) };
        }
        Ok(())
    }

    /// Guesses from the keys' names.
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
            let subject = variable.map(|variable| Subject::Entity(variable.entity));
            Decision { tag, subject, ..Decision::alone(reason) }
        };
        let decisions = profile.families.iter().map(suggest).collect();
        let mut plan = Self::with_decisions(profile, choices, decisions);
        plan.apply_choices();
        plan.link_chosen_words();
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
                let set_of = |family: usize| self.derived.get(family).map(|decision| decision.subject);
                // Where commands decide, only they link families.
                let shares_set =
                    |other: usize| set_of(index).is_none_or(|set| set.is_some() && set_of(other) == Some(set));
                let others =
                    families.iter().zip(&mut self.decisions).enumerate().filter(|(other, _)| shares_set(*other));
                for (_, (family, decision)) in others {
                    // An existing tag changes only if the user asks to change one.
                    let linked =
                        same_tag(chosen, &tag, variable, family).filter(|_| !family.has_tags || chosen.has_tags);
                    if linked.is_some() {
                        *decision = Decision { tag: linked, subject, ..Decision::alone(Reason::Chosen) };
                    }
                }
                own.push((index, Decision { tag: Some(tag), subject, ..Decision::alone(Reason::Chosen) }));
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

    /// Whether keys get one constant tag only because of transactions that batch commands.
    pub fn may_drop_multi(&self) -> bool {
        self.decisions
            .iter()
            .any(|decision| decision.is_for_batches && matches!(decision.reason, Reason::OneTag | Reason::Prefixed))
    }

    pub fn has_choice(&self) -> bool {
        self.decisions.iter().any(|decision| decision.reason == Reason::Chosen)
    }

    /// Whether tags are added, other than to families that are also listed with tags.
    pub fn adds_new_tags(&self) -> bool {
        let mut all = self.profile.families.iter().zip(&self.decisions);
        all.any(|(family, decision)| decision.reason.adds_tag() && (family.has_tags || !family.has_twin))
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

    pub fn family_of(&self, key: &[u8]) -> Option<u16> {
        Some(self.profile.locate(key)?.family as u16)
    }

    /// The tag that a key gets or keeps.
    pub fn find(&self, key: &[u8]) -> Option<Tag> {
        self.tag_of(&self.profile.locate(key)?)
    }

    /// The same for the key in a row of the profiled table.
    pub fn find_in_row(&self, row: usize, key: &[u8]) -> Option<Tag> {
        self.tag_of(&self.profile.locate_row(row, key)?)
    }

    /// The tag of a key without braces, if that is an id and not the whole key.
    pub fn inner_id<'a>(&self, key: &'a [u8]) -> Option<&'a [u8]> {
        let tag = key.get(self.find(key)?.range).filter(|tag| tag.len() < key.len())?;
        parts::split(tag).iter().any(|part| part.id.is_some()).then_some(tag)
    }

    /// Whether commands at hand need this tag.
    pub fn requires(&self, tag: &Tag) -> bool {
        self.decisions.get(usize::from(tag.family)).is_some_and(|decision| decision.reason.is_required())
    }

    /// Where a key gets its tag, if that is its last id. A word may be a field, unless it is a symbol in capitals such as `BBCA`.
    pub(super) fn tagged_id(&self, key: &[u8]) -> Option<Range<usize>> {
        let key = self.profile.locate(key).filter(|key| key.bare.tag.is_none())?;
        let (name, tag) = (&key.bare.name, self.tag_of(&key)?.range);
        let variables = self.profile.families[key.family].variables.iter().zip(key.holes());
        let (last, hole) = variables.filter(|(variable, _)| !variable.is_time).last()?;
        let is_symbol =
            name[hole.clone()].iter().all(u8::is_ascii_uppercase) && name.iter().any(u8::is_ascii_lowercase);
        (contains(&tag, &hole) && (!last.is_name || is_symbol)).then_some(tag)
    }

    fn tag_of(&self, key: &Located) -> Option<Tag> {
        const EXISTING: usize = Tag::BY_TEXT as usize;
        let Decision { reason, tag, subject, prefix, .. } = &self.decisions[key.family];
        let prefix = prefix.clone().filter(|_| reason.adds_tag());
        let (range, kind) = match subject {
            Some(subject) if reason.adds_tag() => (
                tag.as_ref().map_or(0..0, |tag| key.range(&self.profile.families[key.family], tag)),
                match *subject {
                    Subject::Entity(entity) if self.affixes[entity].exists => EXISTING,
                    Subject::Entity(entity) => 1 + entity,
                    Subject::Choice(number) => 1 + self.affixes.len() + number,
                    Subject::Set(number) => 1 + self.affixes.len() + self.choices.len() + number,
                },
            ),
            _ => (key.bare.tag.clone()?, EXISTING),
        };
        Some(Tag { range, prefix, kind: kind as u16, family: key.family as u16 })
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
