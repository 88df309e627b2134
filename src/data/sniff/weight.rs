//! Finds the weight column: by the format, by a name that counts records, or by rows that are totals per key.

use alloc::{collections::BTreeMap, vec::Vec};

use super::{
    columns::SampleTable,
    kind::Kind,
    profile::{Profile, is_index},
};
use crate::data::model::{
    Column, Doubt, Form, Row,
    names::{Meaning, counts_records, is_in_payload, is_quantity, is_sum},
    values,
};

/// A summary has at most this many columns besides its numbers.
const MAX_LABELS: usize = 3;
/// A number below this may be a partition.
const MOST_PARTITIONS: u64 = 1_000;

/// Whether a column has numbers, under a name that could be that of a weight.
pub(super) fn is_named_like_weight(column: &Column, profile: &Profile) -> bool {
    column.is_number && !is_in_payload(&column.name) && matches!(profile.meaning, Meaning::Count | Meaning::Weight)
}

/// Whether a name alone makes a column of numbers the weight.
pub(super) fn is_certain(name: &str) -> bool {
    counts_records(name) || name.eq_ignore_ascii_case("weight")
}

/// For each column, whether its name makes it a weight. Unless it counts records, that needs rows that are totals per key.
pub(super) fn named_weights(table: &SampleTable) -> Vec<bool> {
    let is_weight = |(_, column, profile): (u32, &Column, &Profile)| {
        // A total with cents is a price, and counts no records.
        let is_price = is_sum(&column.name) && profile.integers.is_none();
        let is_total = || {
            !is_price && !is_quantity(&column.name) && !column.name.contains('.') && are_totals(table, profile.meaning)
        };
        is_named_like_weight(column, profile) && (is_certain(&column.name) || is_total())
    };
    table.iter().map(is_weight).collect()
}

/// Whether the rows look like the result of grouping by a key: one row for each, with nothing but numbers beside it.
fn are_totals(table: &SampleTable, meaning: Meaning) -> bool {
    let columns = || table.iter().zip(&table.kinds).filter(|((_, _, profile), _)| profile.non_null > 0);
    let places = |kinds: &[Kind]| -> Vec<u32> {
        columns().filter(|(_, kind)| kinds.contains(kind)).map(|((place, ..), _)| place).collect()
    };
    let (ids, labels) = (places(&[Kind::Id]), places(&[Kind::Id, Kind::Category, Kind::Prose, Kind::Time]));
    let is_unique = |places: &[u32]| table.distinct(places) == table.rows.len();
    if labels.len() < 2 {
        // With no label, the first number is the key.
        return is_unique(if labels.is_empty() { &[0] } else { &labels });
    }
    // A list of things with their attributes, such as invoices with their customers, can have a total or a size.
    let lists_things = ids.len() > 1 && ids.iter().any(|id| is_unique(&[*id]));
    let is_dated = !places(&[Kind::Time]).is_empty();
    meaning == Meaning::Count && labels.len() <= MAX_LABELS && !lists_things && !is_dated && is_unique(&labels)
}

/// What the unnamed numbers beside a key are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Count,
    /// Read as counts, with a warning.
    CountOrPartition,
    Other,
}

/// The sample in which counts are looked for.
pub(super) struct Counts<'a> {
    pub(super) form: Form,
    pub(super) rows: &'a [Row],
    pub(super) profiles: &'a [Profile],
}

impl Counts<'_> {
    /// Marks the weight columns, and returns a doubt if the marked one may hold partitions. `has_counts` is for a list of counted items.
    pub(super) fn mark(&self, columns: &mut [Column], named: &[bool], has_counts: bool) -> Option<Doubt> {
        for (column, is_weight) in columns.iter_mut().zip(named) {
            column.is_weight = *is_weight;
        }
        if has_counts || matches!(self.form, Form::CountFirst | Form::JsonMap) {
            let place = usize::from(self.form != Form::CountFirst);
            columns.iter_mut().enumerate().for_each(|(at, column)| column.is_weight = at == place);
            return None;
        }
        if columns.iter().any(|column| column.is_weight) {
            return None;
        }
        // Of two columns, unnamed numbers are probably the other one's counts.
        let mut filled =
            (0..columns.len()).filter(|place| self.profiles.get(*place).is_some_and(|profile| profile.non_null > 0));
        let (Some(first), Some(second), None) = (filled.next(), filled.next(), filled.next()) else { return None };
        let (key, number) = match [first, second].map(|place| columns.get(place).is_some_and(|column| column.is_number))
        {
            [_, true] => (first, second),
            [true, false] => (second, first),
            _ => return None,
        };
        let role = self.role(key, number);
        if role == Role::Other {
            return None;
        }
        columns.get_mut(number)?.is_weight = true;
        let text = |place: usize| self.rows.first()?.get(place)?.clone();
        (role == Role::CountOrPartition).then(|| Doubt {
            column: number as u32,
            key: text(key).unwrap_or_default(),
            number: text(number).unwrap_or_default(),
        })
    }

    fn role(&self, key: usize, number: usize) -> Role {
        let (keys, numbers) = (&self.profiles[key], &self.profiles[number]);
        let count = |may_be_partition| if may_be_partition { Role::CountOrPartition } else { Role::Count };
        let are_ids =
            values(self.rows, number).all(|text| text.len() > 12 && text.bytes().all(|byte| byte.is_ascii_digit()));
        if numbers.is_time() || are_ids || numbers.meaning != Meaning::Unnamed {
            return Role::Other;
        }
        // In typed lines, the weight follows a comma.
        let is_typed = self.form == Form::Delimited(b',') && number > key;
        let Some(whole) = &numbers.integers else { return Role::Count };
        if keys.distinct < keys.non_null {
            let offsets = numbers.is_sorted(|one, other| one < other) && numbers.distinct > 2;
            return if is_typed && !offsets && !self.are_partitions(key, number) { Role::Count } else { Role::Other };
        }
        // The console consumer prints a key, a tab and a value. Counts rarely all have the same four digits or more.
        let digits = |number: &u64| number.checked_ilog10();
        let are_keys = self.form == Form::Delimited(b'\t')
            && whole.iter().all(|number| *number >= 1_000 && digits(number) == whole.first().and_then(digits));
        if number < key && (are_keys || is_index(self.rows, number) || self.are_ids(whole)) {
            return Role::Other;
        }
        if is_typed {
            // Few distinct values, from 0, are what partitions look like.
            return count(whole.len() >= 8 && whole.contains(&0) && 2 * numbers.distinct <= whole.len());
        }
        // A query that counts records lists no zeros.
        if whole.contains(&0) {
            return Role::Other;
        }
        let sorted = whole.len() > 3 && numbers.is_sorted(|one, other| one >= other);
        count(!sorted && whole.iter().all(|number| *number < MOST_PARTITIONS))
    }

    /// Whether each key always has the same number, and the numbers are not all equal.
    fn are_partitions(&self, key: usize, number: usize) -> bool {
        let pairs: Vec<_> = self.rows.iter().filter_map(|row| Some((row.get(key)?, row.get(number)?))).collect();
        let of_key: BTreeMap<_, _> = pairs.iter().copied().collect();
        let several = pairs.iter().any(|(_, number)| Some(*number) != pairs.first().map(|(_, number)| *number));
        several && pairs.iter().all(|(key, number)| of_key[key] == *number)
    }

    /// Whether two unnamed columns are numeric ids followed by text.
    pub(super) fn are_ids_in_front(&self) -> bool {
        let [ids, other] = self.profiles else { return false };
        let is_separated =
            matches!(self.form, Form::Delimited(_)) && ids.meaning == Meaning::Unnamed && !other.is_number;
        is_separated && !is_index(self.rows, 0) && ids.integers.as_ref().is_some_and(|numbers| self.are_ids(numbers))
    }

    /// Numbers that go up in small steps, as ids do.
    fn are_ids(&self, numbers: &[u64]) -> bool {
        let steps = numbers.is_sorted_by(|one, other| one < other);
        let span = numbers.last().zip(numbers.first()).map_or(0, |(last, first)| last.saturating_sub(*first));
        steps && numbers.len() > 1 && span <= 10 * self.rows.len() as u64
    }
}
