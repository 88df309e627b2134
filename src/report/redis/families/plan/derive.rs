//! Derives each family's tag from the [units](crate::redis::recording) that use its keys.
//!
//! Families that share a unit form a *set*. A set's tag is a *run* of words in each family's template, such that all keys of each unit
//! have the same text there. A set without one gets a prefix.

use alloc::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec,
    vec::Vec,
};
use core::{cmp::Reverse, ops::Range};

use super::{Decision, Reason, Subject};
use crate::{
    redis::{
        hashed_part,
        recording::{Recording, Unit},
    },
    report::redis::families::{
        NAME,
        entities::{Family, Profile},
        is_placeholder, parts, with_placeholders,
    },
};

/// A run is within the first so many words of a template.
const MAX_WORDS: usize = 24;
/// The prefix of a set whose templates have no word for it.
const DEFAULT_PREFIX: &str = "shared";

/// A range of a family's template.
type Run = Range<usize>;
/// The run of each family of a set.
type Runs = BTreeMap<usize, Run>;

struct Key<'a> {
    hashed: &'a [u8],
    family: usize,
    /// Without braces.
    name: Cow<'a, [u8]>,
    /// The length of each variable's value.
    lengths: Vec<usize>,
}

/// The units of a set, and for each of its families those that use it.
#[derive(Default)]
struct Set<'a> {
    units: Vec<&'a Unit>,
    by_family: BTreeMap<usize, Vec<&'a Unit>>,
}

struct Search<'a> {
    families: &'a [Family],
    /// `None` for a key whose family is not profiled.
    keys: Vec<Option<Key<'a>>>,
}

/// One decision for each family. `links` says whether a unit must stay whole.
pub(super) fn decisions(profile: &Profile, recording: &Recording, links: impl Fn(&Unit) -> bool) -> Vec<Decision> {
    let locate = |key| {
        let located = profile.locate(key)?;
        let lengths = located.holes().map(|hole| hole.len()).collect();
        Some(Key { hashed: hashed_part(key), family: located.family, name: located.split.bare.name, lengths })
    };
    let search = Search { families: &profile.families, keys: recording.keys().map(locate).collect() };
    let mut decisions = vec![Decision::alone(Reason::Unlinked); profile.families.len()];
    let (linking, lone): (Vec<_>, Vec<_>) = recording.units.iter().partition(|unit| links(unit));
    for unit in lone.into_iter().rev().filter(|unit| !search.works(unit)) {
        for key in search.keys_of(unit) {
            decisions[key.family] = Decision { command: unit.command.clone(), ..Decision::alone(Reason::Split) };
        }
    }
    let sets = search.sets(&linking);
    let tags: Vec<_> =
        sets.iter().map(|set| (!set.units.iter().all(|unit| search.works(unit))).then(|| search.best(set))).collect();
    let outlines: Vec<_> = tags.iter().map(|tag| Some(search.outline(tag.as_ref()?.as_ref()?))).collect();
    for (number, (set, tag)) in sets.iter().zip(&tags).enumerate() {
        // Sets that differ only in their tag are one, as those of two queues are.
        let twins: Vec<_> = (0..sets.len())
            .filter(|other| outlines[*other].is_some() && outlines[*other] == outlines[number])
            .collect();
        let subject = Some(Subject::Set(twins.first().copied().unwrap_or(number)));
        let command = search.linking_command(set);
        let prefix = matches!(tag, Some(None)).then(|| search.prefix(set));
        for family in set.by_family.keys() {
            let run = tag.as_ref().and_then(|runs| runs.as_ref()?.get(family).cloned());
            let reason = match &run {
                _ if prefix.is_some() => Reason::Prefixed,
                None => Reason::Works,
                Some(run) if twins.len() > 1 || search.has_variable(*family, run) => Reason::Linked,
                Some(_) => Reason::OneTag,
            };
            decisions[*family] =
                Decision { reason, tag: run, subject, prefix: prefix.clone(), command: command.clone() };
        }
    }
    decisions
}

impl<'a> Search<'a> {
    fn keys_of(&self, unit: &Unit) -> impl Iterator<Item = &Key<'a>> {
        unit.keys.iter().filter_map(|key| self.keys[*key as usize].as_ref())
    }

    /// Keys that share a slot by chance do not count.
    fn works(&self, unit: &Unit) -> bool {
        let first = self.keys_of(unit).next().map(|key| key.hashed);
        self.keys_of(unit).all(|key| Some(key.hashed) == first)
    }

    fn sets<'u>(&self, units: &[&'u Unit]) -> Vec<Set<'u>> {
        // Each family's set, named by its first family.
        let mut leaders: Vec<_> = (0..self.families.len()).collect();
        for unit in units {
            let joined: BTreeSet<_> = self.keys_of(unit).map(|key| leaders[key.family]).collect();
            if let Some(first) = joined.first().filter(|_| joined.len() > 1) {
                leaders.iter_mut().filter(|leader| joined.contains(leader)).for_each(|leader| *leader = *first);
            }
        }
        let mut sets = BTreeMap::<_, Set>::new();
        for unit in units {
            let families: BTreeSet<_> = self.keys_of(unit).map(|key| key.family).collect();
            let Some(first) = families.first() else { continue };
            let set = sets.entry(leaders[*first]).or_default();
            set.units.push(unit);
            for family in families {
                set.by_family.entry(family).or_default().push(unit);
            }
        }
        sets.into_values().collect()
    }

    /// A key's text in a run of its family.
    fn text<'k>(&self, key: &'k Key, run: &Run) -> &'k [u8] {
        let variables = || self.families[key.family].variables.iter().zip(&key.lengths);
        let offset = |at: usize| {
            at + variables().filter(|(variable, _)| variable.at < at).map(|(_, length)| length - 1).sum::<usize>()
        };
        key.name.get(offset(run.start)..offset(run.end)).unwrap_or_default()
    }

    fn has_variable(&self, family: usize, run: &Run) -> bool {
        self.families[family].variables.iter().any(|variable| run.contains(&variable.at))
    }

    /// Every run that braces can enclose, the rightmost last.
    fn runs(&self, family: usize) -> Vec<Run> {
        let template = &self.families[family].template;
        let end = template.iter().position(|byte| b"{}".contains(byte)).unwrap_or(template.len());
        let words = words(&template[..end]);
        let words = &words[..words.len().min(MAX_WORDS)];
        (0..words.len()).flat_map(|last| words[..=last].iter().map(move |first| first.start..words[last].end)).collect()
    }

    /// The best tag that puts each of a set's units in one slot.
    fn best(&self, set: &Set) -> Option<Runs> {
        let root = *set.by_family.keys().min_by_key(|family| self.families[**family].template.len())?;
        let solutions = self.runs(root).into_iter().filter_map(|run| self.spread(set, root, run));
        solutions.max_by_key(|runs| self.rank(set, root, runs))
    }

    /// Extends one family's run to the rest of its set; `None` if a unit's keys would differ in it.
    fn spread(&self, set: &Set, root: usize, run: Run) -> Option<Runs> {
        let mut runs = Runs::from([(root, run)]);
        let mut pending = vec![root];
        while let Some(known) = pending.pop() {
            for unit in &set.by_family[&known] {
                let wanted = self.text(self.keys_of(unit).find(|key| key.family == known)?, &runs[&known]);
                for key in self.keys_of(unit) {
                    if !runs.contains_key(&key.family) {
                        runs.insert(key.family, self.matching_run(set, key.family, &runs)?);
                        pending.push(key.family);
                    }
                    if self.text(key, &runs[&key.family]) != wanted {
                        return None;
                    }
                }
            }
        }
        Some(runs)
    }

    /// The rightmost run in which a family's keys equal those of the decided families, in every unit that has both.
    fn matching_run(&self, set: &Set, family: usize, decided: &Runs) -> Option<Run> {
        let mut candidates = self.runs(family);
        for unit in &set.by_family[&family] {
            let Some(wanted) = self.keys_of(unit).find_map(|key| Some(self.text(key, decided.get(&key.family)?)))
            else {
                continue;
            };
            candidates
                .retain(|run| self.keys_of(unit).all(|key| key.family != family || self.text(key, run) == wanted));
            if candidates.is_empty() {
                break;
            }
        }
        candidates.pop()
    }

    /// The better tag has the higher rank.
    fn rank(&self, set: &Set, root: usize, runs: &Runs) -> impl Ord + use<> {
        let (family, run) = (&self.families[root], &runs[&root]);
        let first_keys = || set.units.iter().filter_map(|unit| self.keys_of(unit).next());
        let values: BTreeSet<_> = first_keys().map(|key| self.text(key, &runs[&key.family])).collect();
        let keeps_tags = first_keys()
            .any(|key| self.families[key.family].has_tags && self.text(key, &runs[&key.family]) == key.hashed);
        let has_id = family
            .variables
            .iter()
            .any(|variable| run.contains(&variable.at) && !variable.is_name && !variable.is_time);
        let text = &family.template[run.clone()];
        let others = self.families.iter().enumerate().filter(|(index, _)| !runs.contains_key(index));
        let is_constant = !self.has_variable(root, run);
        let uses_elsewhere = others
            .filter(|(_, other)| is_constant && other.template.windows(text.len()).any(|part| part == text))
            .count();
        let parts = parts::split(&family.template);
        let is_whole = parts.iter().any(|part| part.range.start == run.start)
            && parts.iter().any(|part| part.range.end == run.end);
        let starts_all_keys = |end: usize| {
            let start = &family.template[..end];
            !start.iter().copied().any(is_placeholder)
                && runs.keys().all(|other| self.families[*other].template.starts_with(start))
        };
        let leading_parts = parts
            .iter()
            .filter(|part| part.range.end > run.start && part.range.end < run.end && starts_all_keys(part.range.end));
        (
            values.len(),
            keeps_tags,
            has_id,
            Reverse(uses_elsewhere),
            is_whole,
            run.end,
            Reverse(leading_parts.count()),
            run.len(),
        )
    }

    /// A set's templates without their tags.
    fn outline(&self, runs: &Runs) -> BTreeSet<Vec<u8>> {
        let without = |(family, run): (&usize, &Run)| {
            with_placeholders(&self.families[*family].template, [(run.clone(), NAME)].into_iter())
        };
        runs.iter().map(without).collect()
    }

    /// The command of the unit with the most keys, among those that fail if any do.
    fn linking_command(&self, set: &Set) -> String {
        set.units
            .iter()
            .max_by_key(|unit| (!self.works(unit), unit.keys.len()))
            .map(|unit| unit.command.clone())
            .unwrap_or_default()
    }

    /// The first word of the set's templates, in alphabetical order, that is only letters.
    fn prefix(&self, set: &Set) -> String {
        let first_words = set.by_family.keys().filter_map(|family| {
            let template = &self.families[*family].template;
            let word = words(template)
                .into_iter()
                .map(|word| &template[word])
                .find(|word| word.iter().all(u8::is_ascii_alphabetic))?;
            str::from_utf8(word).ok()
        });
        first_words.min().unwrap_or(DEFAULT_PREFIX).into()
    }
}

/// The placeholders of a template, and its text between punctuation.
fn words(template: &[u8]) -> Vec<Range<usize>> {
    let is_letter = |byte: u8| !is_placeholder(byte) && (byte.is_ascii_alphanumeric() || !byte.is_ascii());
    let mut words: Vec<Range<usize>> = Vec::new();
    for (at, byte) in template.iter().copied().enumerate().filter(|(_, byte)| is_letter(*byte) || is_placeholder(*byte))
    {
        match words.last_mut() {
            Some(word) if word.end == at && is_letter(byte) && is_letter(template[at - 1]) => word.end += 1,
            _ => words.push(at..at + 1),
        }
    }
    words
}
