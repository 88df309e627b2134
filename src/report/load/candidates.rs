//! The load that each [candidate key column](crate::scenario::Table::from_candidates) would cause.

use alloc::{rc::Rc, string::String, vec::Vec};

use serde::Serialize;

use super::{TopicLoad, topic, traffic::Traffic};
use crate::{
    cache::{Budget, Resumable},
    judge::balance::is_beyond_chance,
    report::{MANY, Placements, kind::SkewKind},
    scenario::{Keyed, Scenario, Table, TopicId, Weight},
};

/// A column that could be the record key, as listed in [`LoadReport::candidates`](super::LoadReport::candidates).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent findings")]
pub struct KeyCandidate {
    /// The column's name.
    pub column: String,
    /// Whether it is the present key.
    pub is_key: bool,
    /// The number of its distinct non-null values.
    pub distinct: u32,
    /// Whether every value occurs once, so that this key orders no records.
    pub is_unique: bool,
    /// Whether it holds ids, rather than categories, times or measures. Only an id is recommended as the key.
    pub is_id: bool,
    /// Whether it has too many distinct values to count in memory. Its numbers then leave out the later ones.
    pub is_incomplete: bool,
    /// Whether the records with a fixed partition would make one hot; `None` if there are too few records to tell, or the key does not determine the partition.
    pub is_hot: Option<bool>,
    /// The load of topic [`of`](super::LoadReport::of) with this key, without its rows. Only the present key is salted.
    pub load: TopicLoad,
    /// The candidate that it extends by another column, if it is a composite key.
    #[serde(skip)]
    pub(crate) base: Option<String>,
}

impl KeyCandidate {
    /// Like [`is_hot`](Self::is_hot), with all traffic.
    pub(crate) fn has_hot_partition(&self) -> Option<bool> {
        self.is_hot.map(|_| self.load.all_traffic().verdict != Some(SkewKind::Even))
    }
}

/// The candidates in file order; empty if the input has only one.
pub(in crate::report) fn report(scenario: &Scenario, id: TopicId, budget: &Budget) -> Resumable<Vec<KeyCandidate>> {
    let mut all = counted_columns(scenario, id, budget)?;
    let columns = scenario.data.columns();
    // Each column's keys are built anew, which only a small table can afford.
    if scenario.input.compares_columns && scenario.single && columns.len() > 1 && scenario.data.len() <= MANY {
        for column in columns.chunks(1) {
            let is_key = scenario.columns_of(&scenario.a) == column;
            let mut keyed = scenario.clone();
            if !is_key {
                keyed.a.keyed = Keyed { columns: column.into(), ..Keyed::default() };
                keyed.choose(None, &mut Vec::new());
            }
            let one = candidate(&keyed, &keyed.rows, is_key, id, budget)?;
            all.push(KeyCandidate { column: column.concat(), ..one });
        }
    }
    // The rows are then a sample, in which a few repeats of another column's value are chance.
    if all.iter().any(|one| one.is_key && one.load.is_small_sample) {
        let mean = scenario.data.len() as f64 / f64::from(scenario.pair_topic(id).partitions.get());
        for one in &mut all {
            one.is_hot.take_if(|is_hot| *is_hot && !is_beyond_chance(one.load.max_over_mean.unwrap_or_default(), mean));
        }
    }
    Ok(all)
}

/// The columns that the reader has counted. A composite key is kept only if it removes its first column's hot partition. It then replaces
/// the unique ids, which keep no order.
fn counted_columns(scenario: &Scenario, id: TopicId, budget: &Budget) -> Resumable<Vec<KeyCandidate>> {
    let tables = scenario.data.candidates();
    let is_key = |table: &Rc<Table>| Rc::ptr_eq(table, &scenario.data);
    let base_of = |table: &Table| tables.iter().find(|other| table.extends(&other.columns().concat())).copied();
    let evaluate = |table: &Rc<Table>| {
        let mut keyed = scenario.clone();
        if !is_key(table) {
            (keyed.data, keyed.rows) = (Rc::clone(table), Rc::clone(table));
            (keyed.a.keyed, keyed.b.keyed) = (Keyed::default(), Keyed::default());
        }
        let base = base_of(table).map(|base| base.columns().concat());
        Ok(KeyCandidate { base, ..candidate(&keyed, table, is_key(table), id, budget)? })
    };
    let mut helpful = Vec::new();
    for table in &tables {
        if let Some(base) = base_of(table)
            && evaluate(base)?.is_hot == Some(true)
            && matches!(evaluate(table)?, KeyCandidate { is_hot: Some(false), is_unique: false, .. })
        {
            helpful.push(Rc::as_ptr(table));
        }
    }
    // The keys of a column that is left out are not hashed.
    let mut all = Vec::new();
    for table in &tables {
        let is_listed = match base_of(table) {
            _ if is_key(table) => true,
            Some(_) => helpful.contains(&Rc::as_ptr(table)),
            None => helpful.is_empty() || !has_unique_values(table, budget)?,
        };
        if is_listed {
            all.push(evaluate(table)?);
        }
    }
    Ok(all)
}

/// Whether every non-null value of a complete column occurs once.
fn has_unique_values(table: &Table, budget: &Budget) -> Resumable<bool> {
    let mut values = table.sort(budget)?.iter().filter(|row| table.cell(**row as usize, 0).is_some());
    let is_single = |row: Option<&u32>| row.is_some_and(|row| table.weight(*row as usize) == Weight::ONE);
    Ok(!table.notes.is_incomplete && is_single(values.clone().next()) && is_single(values.next_back()))
}

/// The load of a scenario whose keys are in `table`.
fn candidate(keyed: &Scenario, table: &Table, is_key: bool, id: TopicId, budget: &Budget) -> Resumable<KeyCandidate> {
    let load = topic::report(&Traffic::new(&Placements::new(keyed, budget)?, id)?, Some(0));
    Ok(KeyCandidate {
        column: table.columns().concat(),
        is_key,
        distinct: (table.len() - usize::from(table.has_null())) as u32,
        is_unique: load.is_unique && !table.notes.is_incomplete,
        is_id: !table.notes.is_not_id,
        is_incomplete: table.notes.is_incomplete,
        is_hot: load
            .verdict
            .filter(|_| !load.is_small_sample && !table.notes.is_incomplete)
            .map(|skew| skew != SkewKind::Even),
        load,
        base: None,
    })
}

impl super::LoadReport {
    /// The composite key that removes the present key's hot partition.
    pub(crate) fn composite_candidate(&self) -> Option<&KeyCandidate> {
        let present = self.candidates.iter().find(|candidate| candidate.is_key)?;
        self.candidates.iter().find(|candidate| candidate.base.as_ref() == Some(&present.column))
    }

    #[cfg(feature = "say")]
    pub(crate) fn better_candidate(&self) -> Option<&KeyCandidate> {
        self.composite_candidate().or_else(|| self.better_column())
    }

    /// The id with the least skew, if that is clearly less than the present key's.
    #[cfg(feature = "say")]
    pub(crate) fn better_column(&self) -> Option<&KeyCandidate> {
        let skew = |candidate: &KeyCandidate| candidate.load.all_traffic().max_over_mean;
        let present = skew(self.candidates.iter().find(|candidate| candidate.is_key)?);
        let better =
            self.candidates.iter().filter(|one| one.is_id && !one.is_incomplete && !one.load.traits.has_time_keys);
        let better =
            better.filter(|one| one.base.is_none() && crate::report::fix::is_clearly_lower(skew(one), present));
        better.min_by(|one, other| skew(one).unwrap_or_default().total_cmp(&skew(other).unwrap_or_default()))
    }
}
