//! Finds the partition, offset and timestamp columns: by their names, or by how their numbers relate.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use super::profile::Profile;
use crate::{
    data::{
        model::{
            Choice, Column, Row, Sight,
            names::{Meaning, Metadata},
            values,
        },
        text::time::{moment, whole},
    },
    key::Format,
    partitioner::{PartitionCount, catalog},
    scenario::MAX_PARTITIONS,
};

/// The record metadata among the columns that are neither key nor weight.
pub(super) fn metadata_columns(
    rows: &[Row],
    columns: &[Column],
    profiles: &[Profile],
    choice: &Choice,
) -> Option<Sight> {
    let key = *choice.columns.first()?;
    let others = || {
        let place = (0..).zip(columns.iter().zip(profiles));
        place
            .filter(|(place, _)| *place != key && Some(*place) != choice.weight)
            .map(|(place, (column, profile))| (place, column, profile))
    };
    let named = |metadata| {
        let is_one = |place: u32, profile: &Profile| {
            let is_date = || values(rows, place as usize).all(|value| moment(value.as_bytes()).is_some());
            let integers = values(rows, place as usize).filter_map(|value| whole(value.as_bytes())).count();
            profile.integers.is_some()
                || 4 * integers >= 3 * profile.non_null
                || metadata == Metadata::Time && is_date()
        };
        let found = |(place, column, profile): &(u32, &Column, &Profile)| {
            Metadata::of(&column.name) == Some(metadata) && is_one(*place, profile)
        };
        others().find(found).map(|one| one.0)
    };
    if let Some(partition) = named(Metadata::Partition) {
        return Some(Sight { key, partition, offset: named(Metadata::Offset), time: named(Metadata::Time) });
    }
    // Numbers without names, as kcat prints them. Next to a named key, such a column is an index.
    let keys = profiles.get(key as usize).filter(|keys| keys.meaning == Meaning::Unnamed)?;
    let numbers: Vec<(u32, &Profile)> = others()
        .filter(|(_, _, profile)| profile.meaning == Meaning::Unnamed && profile.non_null == rows.len())
        .filter(|(_, _, profile)| profile.integers.as_ref().is_some_and(|whole| !whole.is_empty()))
        .map(|(place, _, profile)| (place, profile))
        .collect();
    let time = numbers.iter().find(|(_, profile)| profile.is_time()).map(|(place, _)| *place);
    let is_partition = |profile: &Profile| {
        let most = u64::from(MAX_PARTITIONS);
        profile.integers.as_ref().is_some_and(|whole| whole.iter().all(|number| *number < most))
    };
    let rest = || numbers.iter().filter(|(place, _)| Some(*place) != time);
    // Far fewer partitions than offsets.
    let (partition, profile) =
        rest().filter(|(_, profile)| is_partition(profile)).min_by_key(|(_, profile)| profile.distinct)?;
    let offset = rest().map(|(place, _)| *place).find(|place| place != partition && goes_up(rows, *partition, *place));
    // Alone, numbers that go up from row to row are offsets, or count the rows.
    let is_sorted = profile.distinct > 2 && profile.is_sorted(|one, other| one < other);
    // A key is in few partitions, even with several producers.
    let is_scattered = keys.non_null == rows.len() && profile.distinct > 4 * keys.distinct;
    // Records have no other numbers, but events do.
    let has_other_numbers =
        others().any(|(place, _, profile)| profile.is_number && place != *partition && Some(place) != time);
    let sight = Sight { key, partition: *partition, offset, time };
    // A few records can be from a topic of 100 partitions. Higher numbers need a partitioner that explains them.
    let is_low = profile.integers.iter().flatten().all(|number| *number < 100 + 10 * rows.len() as u64);
    let is_likely = offset.is_some() || !is_sorted && !is_scattered && !has_other_numbers;
    (is_likely && (is_low || fits_a_partitioner(rows, &sight, 0))).then_some(sight)
}

/// Whether a client could have put the sampled keys in their partitions, alone or beside a second one. Below `min_pairs` it could.
pub(super) fn fits_a_partitioner(rows: &[Row], sight: &Sight, min_pairs: usize) -> bool {
    const MAX_PAIRS: usize = 100;
    /// A sample may lack the last partitions.
    const MAX_UNSEEN: u32 = 32;
    let mut pairs = BTreeSet::new();
    let mut highest = 0;
    for row in rows {
        let cell = |place: u32| Some(row.get(place as usize)?.as_ref()?.as_bytes());
        let partition = cell(sight.partition).and_then(whole).and_then(|number| u32::try_from(number).ok());
        highest = highest.max(partition.unwrap_or(0));
        pairs.extend(cell(sight.key).zip(partition).filter(|_| pairs.len() < MAX_PAIRS));
    }
    // It must explain two fifths of the pairs that chance leaves.
    let (all, seen) = (pairs.len() as u64, u64::from(highest) + 1);
    let is_enough = |explained: usize| 5 * seen * explained as u64 >= all * (2 * seen + 3);
    let counts = || (1..=MAX_UNSEEN).filter_map(|more| PartitionCount::new(highest.saturating_add(more)));
    let fits = |format: &Format| {
        let keys: Vec<_> = pairs.iter().filter_map(|(key, at)| Some((format.bytes(key).ok()?, *at))).collect();
        catalog::KAFKA.iter().any(|partitioner| {
            let digests: Vec<_> =
                keys.iter().filter_map(|(key, at)| Some((partitioner.digest(Some(key)).ok()?, *at))).collect();
            counts().any(|count| {
                is_enough(digests.iter().filter(|(digest, at)| partitioner.reduce(*digest, count) == *at).count())
            })
        })
    };
    pairs.len() < min_pairs
        || highest == 0
        || [Format::Text, Format::Json, Format::Integer, Format::Long].iter().any(fits)
}

/// Whether within each partition the offset goes up from record to record.
pub(super) fn goes_up(rows: &[Row], partition: u32, offset: u32) -> bool {
    let number = |row: &Row, place: u32| whole(row.get(place as usize)?.as_ref()?.as_bytes());
    let mut last: BTreeMap<u64, u64> = BTreeMap::new();
    rows.iter().all(|row| match (number(row, partition), number(row, offset)) {
        (Some(partition), Some(offset)) => last.insert(partition, offset).is_none_or(|before| before < offset),
        _ => false,
    })
}
