//! Which columns say where a record stands: by their names, or by how their numbers go together.

use alloc::{collections::BTreeMap, vec::Vec};

use super::statistics::Facts;
use crate::{
    data::{
        model::{
            Choice, Column, Row, Sight,
            names::{Meaning, Stand},
            values,
        },
        text::time::{moment, whole},
    },
    scenario::MAX_PARTITIONS,
};

/// The columns that say where the records stand, beside those of the key and the weight.
pub(super) fn sight(rows: &[Row], columns: &[Column], facts: &[Facts], choice: &Choice) -> Option<Sight> {
    let key = *choice.columns.first()?;
    let others = || {
        let place = (0..).zip(columns.iter().zip(facts));
        place
            .filter(|(place, _)| *place != key && Some(*place) != choice.weight)
            .map(|(place, (column, facts))| (place, column, facts))
    };
    let named = |stand| {
        let is_one = |place: u32, facts: &Facts| {
            let is_date = || values(rows, place as usize).all(|value| moment(value.as_bytes()).is_some());
            facts.whole.is_some() || stand == Stand::Time && is_date()
        };
        let found = |(place, column, facts): &(u32, &Column, &Facts)| {
            Stand::of(&column.name) == Some(stand) && is_one(*place, facts)
        };
        others().find(found).map(|one| one.0)
    };
    if let Some(partition) = named(Stand::Partition) {
        return Some(Sight { key, partition, offset: named(Stand::Offset), time: named(Stand::Time) });
    }
    // Numbers without names, as kcat prints them. Next to a named key, such a column is an index.
    let keys = facts.get(key as usize).filter(|keys| keys.meaning == Meaning::Unnamed)?;
    let numbers: Vec<(u32, &Facts)> = others()
        .filter(|(_, _, facts)| facts.meaning == Meaning::Unnamed && facts.filled == rows.len())
        .filter(|(_, _, facts)| facts.whole.as_ref().is_some_and(|whole| !whole.is_empty()))
        .map(|(place, _, facts)| (place, facts))
        .collect();
    let time = numbers.iter().find(|(_, facts)| facts.is_time()).map(|(place, _)| *place);
    let is_partition = |facts: &Facts| {
        let most = u64::from(MAX_PARTITIONS);
        facts.whole.as_ref().is_some_and(|whole| whole.iter().all(|number| *number < most))
    };
    let rest = || numbers.iter().filter(|(place, _)| Some(*place) != time);
    // Far fewer partitions than offsets.
    let (partition, facts) = rest().filter(|(_, facts)| is_partition(facts)).min_by_key(|(_, facts)| facts.distinct)?;
    let offset = rest().map(|(place, _)| *place).find(|place| place != partition && goes_up(rows, *partition, *place));
    // Alone, numbers that go up from row to row are offsets, or count the rows.
    let is_sorted = facts.distinct > 2 && facts.is_sorted(|one, other| one < other);
    // A key is in few partitions, even with several producers.
    let is_scattered = keys.filled == rows.len() && facts.distinct > 4 * keys.distinct;
    (offset.is_some() || !is_sorted && !is_scattered).then_some(Sight { key, partition: *partition, offset, time })
}

/// Whether within each partition the offset goes up from record to record.
fn goes_up(rows: &[Row], partition: u32, offset: u32) -> bool {
    let number = |row: &Row, place: u32| whole(row.get(place as usize)?.as_ref()?.as_bytes());
    let mut last: BTreeMap<u64, u64> = BTreeMap::new();
    rows.iter().all(|row| match (number(row, partition), number(row, offset)) {
        (Some(partition), Some(offset)) => last.insert(partition, offset).is_none_or(|before| before < offset),
        _ => false,
    })
}
