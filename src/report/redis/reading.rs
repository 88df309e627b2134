//! Decides which input keys are ids, under `redis.keys=auto`. The others are Redis keys, and are hashed as typed.
//!
//! 1. A key with `:`, `/` or a brace is a Redis key, unless it is a time. So is the empty key, which no tag can hold.
//! 2. So is a key that another one groups with by a shared id, as `user_7_cart` does with `user_7_profile`. Only those two are
//!    compared. But a short number with up to three values among 20 keys is no id: it is a region, as in `acct-eu-west-1-acme`.
//! 3. A pattern is read as its first key is. It changes no single key, since only that first key would be compared.
//! 4. A long list has one reading: that of most of its keys. Keys that the user typed beside it keep their own.

use alloc::{boxed::Box, collections::BTreeSet, rc::Rc, vec, vec::Vec};
use core::ops::Range;

use super::families::{COST_PER_KEY, Plan, Profile, are_grouped_by_id, inner_ids, is_time, key_at, series_of};
use crate::{
    cache::{Budget, Job, Resumable, Search, empty},
    judge::keys::SMALL_LIST,
    order::tree_of,
    scenario::{Scenario, Table, rows},
};

const MAX_REGIONS: usize = 3;
const MIN_KEYS_OF_REGIONS: usize = 20;

/// Whether a key is an id unless another key groups with it.
pub(crate) fn looks_like_id(key: &[u8]) -> bool {
    !key.is_empty() && (!key.iter().any(|byte| matches!(byte, b':' | b'/' | b'{' | b'}')) || is_time(key))
}

/// Whether each of the scenario's rows is an id.
pub(super) fn ids(scenario: &Scenario, budget: &Budget) -> Resumable<Vec<bool>> {
    let (rows, sources) = (&*scenario.rows, Sources::of(scenario, budget)?);
    let is_long_list_of_ids = match &sources.long_list {
        LongList::None => false,
        LongList::All => has_mostly_ids(rows, budget)?,
        LongList::Some(list) => has_mostly_ids(list, budget)?,
    };
    let mut is_id = vec![is_long_list_of_ids; rows.len()];
    let firsts: Vec<_> = sources.alone.iter().filter_map(|range| Some((range, key_at(rows, range.start)?))).collect();
    let numbers: Vec<_> =
        firsts.iter().filter_map(|(_, key)| inner_ids(key).last().filter(|id| id.len() <= 2)).collect();
    let values: BTreeSet<_> = tree_of(numbers.iter().copied());
    let has_regions = numbers.len() >= MIN_KEYS_OF_REGIONS && (2..=MAX_REGIONS).contains(&values.len());
    for (range, key) in &firsts {
        let has_region = has_regions && inner_ids(key).all(|id| values.contains(id));
        let mut others = firsts.iter().filter(|(rows, other)| other != key && (rows.len() == 1 || range.len() > 1));
        let mut is_grouped = || !has_region && others.any(|(_, other)| are_grouped_by_id(key, other));
        is_id[(*range).clone()].fill(looks_like_id(key) && (is_time(key) || !is_grouped()));
    }
    Ok(is_id)
}

/// Whether the keys would have an id under `redis.keys=auto`. A long list is judged by its heaviest keys.
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) fn may_have_ids(scenario: &Scenario) -> bool {
    static HAS_IDS: Job<(), bool> = Job::with_cache_size(1);
    let rows = &*scenario.rows;
    let heaviest = || rows.by_weight().iter().take(SMALL_LIST as usize).filter_map(|row| key_at(rows, *row as usize));
    *Budget::unlimited(|budget| {
        HAS_IDS.once((rows.cache(), ()), budget, 0, || {
            if rows.len() <= SMALL_LIST as usize {
                return Ok(ids(scenario, budget)?.contains(&true));
            }
            Ok(2 * heaviest().filter(|key| looks_like_id(key)).count() > SMALL_LIST as usize)
        })
    })
}

/// The rows by how they are read.
struct Sources {
    /// The rows of each key or pattern that has its own reading.
    alone: Vec<Range<usize>>,
    long_list: LongList,
}

enum LongList {
    None,
    /// The scenario's table, which its own cache cannot hold.
    All,
    Some(Box<Table>),
}

impl Sources {
    fn of(scenario: &Scenario, budget: &Budget) -> Resumable<Rc<Self>> {
        static SOURCES: Job<Vec<u8>, Sources> = Job::with_cache_size(1);
        let (table, typed_lines) = (&*scenario.rows, &scenario.redis.typed_lines[..]);
        SOURCES.once((table.cache(), typed_lines.into()), budget, table.len(), || {
            let described = scenario.described().filter(|_| Rc::ptr_eq(&scenario.rows, &scenario.data));
            let patterns = described.map_or(&[][..], |described| &described.rows.1);
            let listed = 0..patterns.first().map_or(table.len(), |first| first.start);
            let (typed, _) = rows::read(typed_lines);
            let typed: BTreeSet<_> = tree_of(typed.rows().filter_map(|(key, _)| key));
            let (mut alone, mut long): (Vec<_>, Vec<_>) =
                listed.partition(|row| table.cell(*row, 0).is_some_and(|key| typed.contains(key)));
            let long_list = if long.len() <= SMALL_LIST as usize {
                alone.append(&mut long);
                LongList::None
            } else if long.len() == table.len() {
                LongList::All
            } else {
                let mut list = Table::new([""]);
                for row in long {
                    list.push([table.cell(row, 0)], table.weight(row));
                }
                LongList::Some(Box::new(list))
            };
            let keys = alone.into_iter().map(|row| row..row + 1);
            Ok(Self {
                alone: keys.chain(patterns.iter().filter(|rows| !rows.is_empty()).cloned()).collect(),
                long_list,
            })
        })
    }
}

fn has_mostly_ids(list: &Table, budget: &Budget) -> Resumable<bool> {
    static CERTAIN: Count = Job::with_cache_size(1);
    static POSSIBLE: Count = Job::with_cache_size(1);
    static STRANGER: Job<(), Search> = Job::with_cache_size(1);
    static UNGROUPED: Count = Job::with_cache_size(1);
    // The first three spare most lists their profile.
    if !is_true_of_most(&POSSIBLE, list, budget, &|| looks_like_id)? {
        return Ok(false);
    }
    let first = key_at(list, 0).unwrap_or_default();
    let is_in_series = series_of(&first);
    let is_stranger = |row| list.cell(row, 0).is_some_and(|key| !is_in_series(key));
    if STRANGER.find((list.cache(), ()), budget, list.len(), &is_stranger)?.is_none() {
        return Ok(true);
    }
    if is_true_of_most(&CERTAIN, list, budget, &|| |key: &[u8]| looks_like_id(key) && inner_ids(key).next().is_none())?
    {
        return Ok(true);
    }
    let profile = Profile::of(list, budget)?;
    is_true_of_most(&UNGROUPED, list, budget, &|| {
        let plan = Plan::new(profile.clone(), &[]);
        move |key: &[u8]| looks_like_id(key) && plan.inner_id(key).is_none()
    })
}

/// The numbers of keys so far that fail and pass a test.
type Count = Job<(), [usize; 2]>;

/// `test` makes the test, which a finished job does not need.
fn is_true_of_most<Test: Fn(&[u8]) -> bool>(
    job: &'static Count,
    list: &Table,
    budget: &Budget,
    test: &dyn Fn() -> Test,
) -> Resumable<bool> {
    let counts = job.scan((list.cache(), ()), budget, empty, |counts, passes| {
        let test = test();
        passes.each(list.len(), COST_PER_KEY, |row| {
            if counts.iter().all(|count| 2 * count <= list.len()) {
                counts[usize::from(key_at(list, row).is_some_and(|key| test(&key)))] += 1;
            }
        })
    })?;
    Ok(2 * counts[1] > list.len())
}
