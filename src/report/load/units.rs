//! The load of one small topic, counted record by record, for the chart with a mark for each.

use alloc::{collections::BTreeMap, string::String, vec, vec::Vec};

use super::{HOT, TopicLoad, Traffic};
use crate::{
    report::label,
    scenario::{Panel, keyed::BETWEEN},
};

const MAX_RECORDS: u32 = 200;
const MAX_PARTITIONS: u32 = 12;
/// The weight of one record, in thousandths.
const RECORD: u64 = 1000;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Units {
    pub total: u32,
    pub mean: f64,
    /// Whether the weights add up to 100, so that a unit may be 1% and not a record.
    pub may_be_percentages: bool,
    /// The hot keys, or else the value of another column that would be one.
    pub marked: Vec<String>,
    pub partitions: Vec<PartitionUnits>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct PartitionUnits {
    pub records: u32,
    /// How many of them have a marked value.
    pub marked: u32,
    /// The keys, heaviest first.
    pub keys: Vec<String>,
}

/// `None` unless the topic is small and unsalted, and every row is a whole number of records with a key and a fixed partition.
pub(super) fn count(traffic: &Traffic, load: &TopicLoad) -> Option<Units> {
    let Traffic { scenario, topic, .. } = *traffic;
    let (data, count) = (&scenario.data, topic.partitions.get());
    let total = u32::try_from(load.total / RECORD).ok()?;
    let is_small = (1..=MAX_RECORDS).contains(&total) && data.len() <= MAX_RECORDS as usize && count <= MAX_PARTITIONS;
    let has_plain_keys = topic.keyed.salt < 2
        && traffic.null_keys.weight == 0
        && data.counted().is_none()
        && scenario.described().is_none();
    if !(scenario.view.panel == Panel::Load && scenario.single && is_small && has_plain_keys) {
        return None;
    }
    let mut partitions = vec![PartitionUnits::default(); count as usize];
    let mut partition_of = BTreeMap::new();
    for row in traffic.heaviest_first() {
        let (key, partition) = (traffic.key_bytes(&row), traffic.partition(&row)? as usize);
        partitions.get_mut(partition)?.keys.push(label(key));
        partition_of.insert(key, partition);
    }
    let position = |name: &String| data.columns().iter().position(|column| column == name);
    let key_columns: Vec<_> = scenario.columns_of(topic).iter().filter_map(position).collect();
    let value = |row: usize, columns: &[usize]| {
        let cells: Option<Vec<_>> = columns.iter().map(|&column| data.cell(row, column)).collect();
        cells.map(|cells| cells.join(&BETWEEN))
    };
    let commonest = |columns: Vec<usize>| {
        let mut sums = BTreeMap::<_, u64>::new();
        for row in 0..data.len() {
            *sums.entry(value(row, &columns)?).or_default() += data.weight(row).thousandths() / RECORD;
        }
        sums.into_iter().map(|(value, sum)| (sum, value)).max().map(|(sum, value)| (sum, value, columns))
    };
    let mean = f64::from(total) / f64::from(count);
    let (marked, marked_columns) = if load.hot_keys.is_empty() {
        let heaviest = (0..data.columns().len()).filter_map(|column| commonest(vec![column])).max();
        let hot = heaviest.filter(|(sum, ..)| *sum as f64 >= HOT * mean);
        hot.map_or_default(|(_, value, columns)| (vec![value], columns))
    } else {
        let hot = traffic.heaviest_first().take(load.hot_keys.len());
        (hot.map(|key| traffic.key_bytes(&key).to_vec()).collect(), key_columns.clone())
    };
    for row in 0..data.len() {
        let weight = data.weight(row).thousandths();
        let records = weight.is_multiple_of(RECORD).then_some((weight / RECORD) as u32)?;
        let partition = &mut partitions[*partition_of.get(&value(row, &key_columns)?[..])?];
        partition.records += records;
        if value(row, &marked_columns).is_some_and(|value| marked.contains(&value)) {
            partition.marked += records;
        }
    }
    let may_be_percentages = total == 100 && !load.is_unique && scenario.drawn.is_none();
    Some(Units {
        total,
        mean,
        may_be_percentages,
        marked: marked.iter().map(|value| label(value)).collect(),
        partitions,
    })
}
