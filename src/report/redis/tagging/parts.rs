//! Finds the part that complete Redis keys share, and splits a key into the parts that the user can choose from.

use alloc::{borrow::Cow, rc::Rc, vec::Vec};
use core::ops::Range;

use super::{KeyPart, key_at};
use crate::{
    cache::{Budget, Job, Resumable},
    redis::tag::{is_id, segments},
    report::{label, redis::counter::Counter},
    scenario::{
        Table,
        tagging::{BareKey, Part},
    },
};

/// The first keys of a table stand for all of them. Among a million shuffled keys, these still have dozens of pairs.
const SAMPLE: usize = 10_000;
/// In the order of preference. The first segment names the type of a key, so it is never preselected.
const IDS: [Part; 3] = [Part::LastId, Part::Id(1), Part::Id(2)];
const WORDS: [Part; 4] = [Part::Segment(2), Part::Segment(3), Part::Segment(4), Part::LastSegment];
/// A key's further segments are not offered.
const MAX_SEGMENTS: u8 = 12;

/// How well a part groups the sampled keys.
struct Score {
    part: Part,
    /// The keys that have it.
    keys: usize,
    /// Its values that several keys share. A date is no entity, so it does not count.
    groups: usize,
}

impl Score {
    fn of(part: Part, rows: &Table, sampled: usize) -> Self {
        let (mut counter, mut score) = (Counter::for_keys(sampled), Self { part, keys: 0, groups: 0 });
        for key in (0..sampled).filter_map(|row| key_at(rows, row)) {
            let bare = BareKey::new(&key);
            let Some(range) = bare.find(part).filter(|range| !IDS.contains(&part) || is_id(&bare.name, range)) else {
                continue;
            };
            let group = counter.add(&bare.name[range], 0);
            score.keys += 1;
            score.groups += usize::from(counter.groups[group as usize].keys == 2);
        }
        score
    }
}

pub(super) struct Candidates {
    sampled: usize,
    scores: Vec<Score>,
}

impl Candidates {
    pub fn of(rows: &Table, budget: &Budget) -> Resumable<Rc<Self>> {
        static CANDIDATES: Job<(), Candidates> = Job::with_cache_size(1);
        let start = || Ok(Self { sampled: rows.len().min(SAMPLE), scores: Vec::new() });
        CANDIDATES.run((rows.cache(), ()), budget, start, |Self { sampled, scores }| {
            for part in [Part::Tag].into_iter().chain(IDS).chain(WORDS).skip(scores.len()) {
                budget.spend(*sampled)?;
                scores.push(Score::of(part, rows, *sampled));
            }
            Ok(())
        })
    }

    /// The accepted part that forms the most groups.
    fn best(&self, accepts: impl Fn(Part) -> bool) -> Option<&Score> {
        self.scores.iter().rev().filter(|score| accepts(score.part)).max_by_key(|score| score.groups)
    }

    fn is_common(&self, part: Part) -> bool {
        self.scores.iter().any(|score| score.part == part && 2 * score.keys >= self.sampled)
    }

    /// The hash tag if most keys have one, or else the id that forms the most groups.
    ///
    /// A word is taken only if most keys have no id: beside an id, a shared word is a field name or a namespace.
    pub fn preselected(&self) -> Part {
        let shared = |parts: &[Part]| {
            self.best(|part| parts.contains(&part)).filter(|score| score.groups > 0).map(|score| score.part)
        };
        if self.is_common(Part::Tag) {
            Part::Tag
        } else if let Some(id) = shared(&IDS) {
            id
        } else if self.is_common(Part::LastId) {
            Part::LastId
        } else {
            shared(&WORDS).unwrap_or(Part::LastSegment)
        }
    }

    /// The first key with the selected and the preselected part, so that picking another of its parts keeps the key.
    pub fn example<'a>(&self, rows: &'a Table, selected: Part) -> Option<Cow<'a, [u8]>> {
        let first_with = |parts: &[Part]| {
            let mut keys = (0..self.sampled).filter_map(|row| key_at(rows, row));
            keys.find(|key| parts.iter().all(|part| BareKey::new(key).find(*part).is_some()))
        };
        first_with(&[selected, self.preselected()]).or_else(|| first_with(&[selected])).or_else(|| first_with(&[]))
    }

    /// The parts of a key, each with the rule that suits it best. A hash tag is one part, and `selected` keeps its rule.
    pub fn split(&self, key: &[u8], selected: Part) -> Vec<KeyPart> {
        let bare = BareKey::new(key);
        let tag = bare.find(Part::Tag);
        let mut ranges: Vec<(Range<usize>, Part)> = Vec::new();
        for (position, segment) in (1..=MAX_SEGMENTS).zip(segments(&bare.name)) {
            let in_tag = tag.clone().filter(|tag| tag.start < segment.end && segment.start < tag.end);
            let found = in_tag.map_or((segment, Part::Segment(position)), |tag| (tag, Part::Tag));
            if ranges.last() != Some(&found) {
                ranges.push(found);
            }
        }
        let mut end = 0;
        let describe = |(range, by_position): (Range<usize>, Part)| {
            let finds = |part: Part| bare.find(part).as_ref() == Some(&range);
            let known = [selected, self.preselected(), Part::Tag].into_iter().find(|part| finds(*part));
            let part = known.or_else(|| Some(self.best(finds)?.part)).unwrap_or(by_position);
            let separator = label(&bare.name[end..range.start]);
            end = range.end;
            KeyPart { id: part.id(), separator, text: label(&bare.name[range]) }
        };
        ranges.into_iter().map(describe).collect()
    }
}
