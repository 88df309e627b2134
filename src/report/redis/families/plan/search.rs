//! Searches for the tag of a set of families: a *run* of words in each template, such that all keys of each unit have the same text there.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec,
    vec::Vec,
};
use core::{cmp::Reverse, ops::Range};

use crate::{
    redis::recording::Unit,
    report::redis::families::{
        NAME,
        entities::{Family, Located},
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
pub(super) type Runs = BTreeMap<usize, Run>;

pub(super) type Key = Located<'static>;

/// The part of a key that Redis hashes today.
fn hashed(Key { bare, .. }: &Key) -> &[u8] {
    bare.tag.clone().map_or(&bare.name, |tag| &bare.name[tag])
}

/// The criteria of a tag, the most important first. The greater tag is better.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// More values spread the keys over more slots.
    distinct_values: usize,
    keeps_existing_tags: bool,
    has_id: bool,
    /// A constant that other sets have too would put them in the same slot.
    uses_elsewhere: Reverse<usize>,
    /// Whether it starts and ends at a separator.
    is_whole_parts: bool,
    rightmost: usize,
    /// Words that start every key stay outside the braces, as in `bull:{mail}:wait`.
    common_leading_parts: Reverse<usize>,
    length: usize,
}

/// The units of a set, and for each of its families those that use it.
struct Set<'a> {
    units: Vec<&'a Unit>,
    by_family: BTreeMap<usize, Vec<&'a Unit>>,
}

#[derive(Clone, Copy)]
pub(super) struct Search<'a> {
    pub families: &'a [Family],
    /// Those of the recording; `None` if its family is not profiled.
    pub keys: &'a [Option<Key>],
}

impl<'a> Search<'a> {
    pub fn keys_of(&self, unit: &Unit) -> impl Iterator<Item = &'a Key> {
        unit.keys.iter().filter_map(|key| self.keys[*key as usize].as_ref())
    }

    /// Keys that share a slot by chance do not count.
    pub fn works(&self, unit: &Unit) -> bool {
        let first = self.keys_of(unit).next().map(hashed);
        self.keys_of(unit).all(|key| Some(hashed(key)) == first)
    }

    /// Whether the keys of a unit get the same tag.
    pub fn unites(&self, runs: &Runs, unit: &Unit) -> bool {
        let mut tags = self.keys_of(unit).map(|key| self.text(key, &runs[&key.family]));
        let first = tags.next();
        tags.all(|tag| Some(tag) == first)
    }

    fn set<'u>(&self, units: Vec<&'u Unit>) -> Set<'u> {
        let mut by_family = BTreeMap::<_, Vec<_>>::new();
        for unit in &units {
            for family in self.keys_of(unit).map(|key| key.family).collect::<BTreeSet<_>>() {
                by_family.entry(family).or_default().push(*unit);
            }
        }
        Set { units, by_family }
    }

    /// A key's text in a run of its family.
    fn text<'k>(&self, key: &'k Key, run: &Run) -> &'k [u8] {
        key.bare.name.get(key.range(&self.families[key.family], run)).unwrap_or_default()
    }

    pub fn has_variable(&self, family: usize, run: &Run) -> bool {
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

    /// The best tag that puts each of these units in one slot. They must link all their families.
    pub fn best(&self, units: Vec<&Unit>) -> Option<Runs> {
        let set = &self.set(units);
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

    fn rank(&self, set: &Set, root: usize, runs: &Runs) -> Rank {
        let (family, run) = (&self.families[root], &runs[&root]);
        let first_keys = || set.units.iter().filter_map(|unit| self.keys_of(unit).next());
        let values: BTreeSet<_> = first_keys().map(|key| self.text(key, &runs[&key.family])).collect();
        let keeps_tags = first_keys()
            .any(|key| self.families[key.family].has_tags && self.text(key, &runs[&key.family]) == hashed(key));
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
        Rank {
            distinct_values: values.len(),
            keeps_existing_tags: keeps_tags,
            has_id,
            uses_elsewhere: Reverse(uses_elsewhere),
            is_whole_parts: is_whole,
            rightmost: run.end,
            common_leading_parts: Reverse(leading_parts.count()),
            length: run.len(),
        }
    }

    /// A set's templates without their tags.
    pub fn outline(&self, runs: &Runs) -> BTreeSet<Vec<u8>> {
        let without = |(family, run): (&usize, &Run)| {
            with_placeholders(&self.families[*family].template, [(run.clone(), NAME)].into_iter())
        };
        runs.iter().map(without).collect()
    }

    /// The first word of the set's templates, in alphabetical order, that is only letters.
    pub fn prefix(&self, families: &BTreeSet<usize>) -> String {
        let first_words = families.iter().filter_map(|family| {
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
