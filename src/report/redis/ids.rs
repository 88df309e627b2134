//! The ids of a key list, and the table of *names* that it gives: an id has one name for each key pattern, and a Redis key is its own.

use alloc::{collections::BTreeMap, rc::Rc, string::String, sync::Arc, vec::Vec};
use core::{
    fmt,
    ops::Range,
    sync::atomic::{AtomicU32, Ordering::Relaxed},
};

use super::{
    families::{each_key, whole_parts},
    reading,
};
use crate::{
    cache::{Budget, Job, Passes, Resumable},
    judge::keys::SMALL_LIST,
    redis::{hashed_range, slot},
    report::counter::Counter,
    scenario::{PLACEHOLDER, Redis, Scenario, Table, Weight, tagging::MAX_TAGGED_KEYS},
};

/// Reading a row takes about as long as hashing this many keys.
const COST_PER_ROW: usize = 4;

#[derive(Default)]
pub(crate) struct Ids {
    settings: IdSettings,
    /// The text before and after the id in each pattern.
    affixes: Vec<[Vec<u8>; 2]>,
    listed: Counter,
    /// The id that was found last. Every pass meets the names in the order of their ids, which spares it a cache miss for each.
    recent: AtomicU32,
    /// The Redis keys without a listed id, by their first part.
    unrelated: Counter,
}

/// What decides the ids and their names, besides the keys.
#[derive(Clone, Default, PartialEq)]
struct IdSettings {
    patterns: Vec<String>,
    typed_lines: Vec<u8>,
}

/// Ids are compared for one list of keys.
impl PartialEq for Ids {
    fn eq(&self, other: &Self) -> bool {
        self.settings == other.settings
    }
}

impl fmt::Debug for Ids {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("Ids").field("patterns", &self.settings.patterns).finish_non_exhaustive()
    }
}

impl Ids {
    pub fn count(&self) -> u32 {
        self.listed.groups.len() as u32
    }

    pub fn contains(&self, key: &[u8]) -> bool {
        self.position(key).is_some()
    }

    pub fn position(&self, key: &[u8]) -> Option<u32> {
        let recent = self.recent.load(Relaxed);
        let nearby = (recent..self.count()).take(2).find(|id| self.listed.name(*id) == key);
        nearby.or_else(|| self.listed.find(key)).inspect(|id| self.recent.store(*id, Relaxed))
    }

    /// Where a name has a listed id: in a pattern, or else as a whole part. A name that has a hash tag keeps it, and has none.
    pub fn find(&self, name: &[u8]) -> Option<Range<usize>> {
        let is_braced = has_brace(name);
        if is_braced && hashed_range(name).start > 0 {
            return None;
        }
        let id = self.in_pattern(name).or_else(|| self.as_part(name).filter(|_| !self.is_in_large_family(name)))?;
        (!is_braced || !has_brace(&name[..id.end])).then_some(id)
    }

    fn as_part(&self, name: &[u8]) -> Option<Range<usize>> {
        whole_parts(name).find(|part| self.contains(&name[part.clone()]))
    }

    /// Whether many keys that start like this one have no listed id. `order-42` then stays with the other orders, beside the id `42`.
    fn is_in_large_family(&self, name: &[u8]) -> bool {
        self.unrelated
            .find(first_part(name))
            .is_some_and(|group| self.unrelated.groups[group as usize].keys > SMALL_LIST)
    }

    pub fn in_pattern(&self, name: &[u8]) -> Option<Range<usize>> {
        self.affixes.iter().find_map(|[prefix, suffix]| {
            let id = name.strip_prefix(&prefix[..])?.strip_suffix(&suffix[..])?;
            self.contains(id).then_some(prefix.len()..prefix.len() + id.len())
        })
    }

    /// Visits an id's names, which it builds in `buffer`, and tells whether they are in several slots.
    fn is_split(&self, id: &[u8], is_tagged: bool, buffer: &mut Vec<u8>, mut visit: impl FnMut(u64, &[u8])) -> bool {
        let (mut first, mut is_split) = (None, false);
        for (index, pattern) in (0..).zip(&self.settings.patterns) {
            buffer.clear();
            Redis::fill_into(buffer, pattern, id, is_tagged);
            let slot = slot(buffer);
            is_split |= *first.get_or_insert(slot) != slot;
            visit(index, buffer);
        }
        is_split
    }
}

fn has_brace(text: &[u8]) -> bool {
    // Unlike `any`, this is vectorized.
    text.iter().fold(false, |found, byte| found | matches!(byte, b'{' | b'}'))
}

fn first_part(name: &[u8]) -> &[u8] {
    whole_parts(name).next().map_or(name, |part| &name[part])
}

/// The Redis keys of a list that has ids.
pub(super) struct Names {
    pub ids: Arc<Ids>,
    /// Each name once, in the order of the input keys.
    pub all: Rc<Table>,
    /// Those without a listed id. Their groups are guessed.
    pub others: Rc<Table>,
    /// The input key's row, for each row of `all`.
    input_rows: Vec<u32>,
    /// The number of ids whose names are in several slots, without and with tags.
    pub split_ids: [u32; 2],
    /// The number of input keys of which a name has a hash tag.
    pub tagged_inputs: u32,
}

/// The passes over the input keys.
struct Progress {
    is_id: Vec<bool>,
    /// The Redis keys that are also an id's name.
    repeated: BTreeMap<Vec<u8>, Weight>,
    names: Rc<Names>,
}

impl Names {
    /// `None` if the scenario has no ids, or they would give more names than can be tagged.
    pub fn of(scenario: &Scenario, budget: &Budget) -> Resumable<Option<Rc<Self>>> {
        static NAMES: Job<IdSettings, Option<Progress>> = Job::with_cache_size(1);
        let Some(redis) = scenario.redis_for_ids() else { return Ok(None) };
        let rows = &*scenario.rows;
        let mut patterns: Vec<String> = Vec::new();
        for pattern in redis.patterns() {
            patterns.extend(patterns.iter().all(|known| known != pattern).then(|| pattern.into()));
        }
        let settings = IdSettings { patterns, typed_lines: scenario.redis.typed_lines.clone() };
        let start = || Ok(Progress::start(reading::ids(scenario, budget)?, settings.clone()));
        let done = NAMES.scan((rows.cache(), settings.clone()), budget, start, |progress, passes| {
            progress.as_mut().map_or(Ok(()), |progress| progress.resume(rows, passes))
        })?;
        Ok(Option::as_ref(&done).map(|progress| Rc::clone(&progress.names)))
    }

    pub fn input_row(&self, name_row: u32) -> u32 {
        self.input_rows[name_row as usize]
    }

    /// The row of an input key's first name; `None` if that is an id's too.
    pub fn name_row(&self, input_row: u32) -> Option<u32> {
        let row = self.input_rows.partition_point(|other| *other < input_row);
        (self.input_rows.get(row) == Some(&input_row)).then_some(row as u32)
    }

    /// `has_id` is set if the name is known to have a listed id.
    fn push(&mut self, name: &[u8], input_row: usize, weight: Weight, has_id: bool) {
        Rc::make_mut(&mut self.all).push([Some(name)], weight);
        self.input_rows.push(input_row as u32);
        if !has_id && self.ids.find(name).is_none() {
            Rc::make_mut(&mut self.others).push([Some(name)], weight);
        }
    }
}

impl Progress {
    fn start(is_id: Vec<bool>, settings: IdSettings) -> Option<Self> {
        let count = is_id.iter().filter(|is_id| **is_id).count();
        let fits = count * settings.patterns.len() + (is_id.len() - count) <= MAX_TAGGED_KEYS;
        let affixes = settings.patterns.iter().filter_map(|pattern| pattern.split_once(PLACEHOLDER));
        let affixes = affixes.map(|(prefix, suffix)| [prefix.into(), suffix.into()]).collect();
        let names = (count > 0 && fits).then(|| Names {
            ids: Arc::new(Ids { settings, affixes, listed: Counter::with_capacity(count), ..Ids::default() }),
            all: Rc::new(Table::new([""])),
            others: Rc::new(Table::new([""])),
            input_rows: Vec::new(),
            split_ids: [0; 2],
            tagged_inputs: 0,
        })?;
        Some(Self { is_id, repeated: BTreeMap::new(), names: Rc::new(names) })
    }

    fn resume(&mut self, rows: &Table, passes: &mut Passes) -> Resumable<()> {
        let Self { is_id, repeated, names } = self;
        // Nothing is shared until the job is done.
        let Some(names) = Rc::get_mut(names) else { return Ok(()) };
        let Some(ids) = Arc::get_mut(&mut names.ids) else { return Ok(()) };
        each_key(passes, rows, 1, |row, key| _ = is_id[row].then(|| ids.listed.add(key, 0)))?;
        each_key(passes, rows, COST_PER_ROW, |row, key| {
            if !is_id[row] && ids.in_pattern(key).is_some() {
                repeated.insert(key.into(), rows.weight(row));
            } else if !is_id[row] && ids.as_part(key).is_none() {
                ids.unrelated.add(first_part(key), 0);
            }
        })?;
        let (ids, mut buffer) = (Arc::clone(&names.ids), Vec::new());
        let is_plain = |pattern: &String| pattern.matches(PLACEHOLDER).count() == 1 && !has_brace(pattern.as_bytes());
        let has_plain_patterns = ids.settings.patterns.iter().all(is_plain);
        each_key(passes, rows, COST_PER_ROW, |row, key| {
            let (weight, first) = (rows.weight(row), names.all.len());
            // Each name of such an id has it in one place, and that would be its tag.
            let is_plain = has_plain_patterns && is_id[row] && !key.is_empty() && !has_brace(key);
            if is_id[row] {
                let count = ids.settings.patterns.len() as u64;
                let is_split = ids.is_split(key, false, &mut buffer, |index, name| {
                    let part = Weight::from_thousandths((weight.thousandths() + index) / count);
                    names.push(name, row, part.plus(repeated.get(name).copied().unwrap_or_default()), is_plain);
                });
                names.split_ids[0] += u32::from(is_split);
                names.split_ids[1] += u32::from(!is_plain && ids.is_split(key, true, &mut buffer, |_, _| {}));
            } else if !repeated.contains_key(key) {
                names.push(key, row, weight, false);
            }
            let mut added = (first..names.all.len()).filter_map(|row| names.all.cell(row, 0));
            names.tagged_inputs += u32::from(!is_plain && added.any(|name| hashed_range(name).start > 0));
        })
    }
}
