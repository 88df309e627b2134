//! Orders a table's rows by weight.
//!
//! In a large table, most keys are *light*: they have a few whole records. One counting pass orders those, and only the others need a
//! radix sort.

use alloc::{vec, vec::Vec};
use core::mem::take;

use super::{Table, Weight};
use crate::{
    cache::{Budget, Job, Resumable},
    order::Sorting,
};

/// A light key has fewer records than this.
const LIGHT_RECORDS: u32 = 2_048;
const RECORD: u32 = Weight::ONE.thousandths() as u32;

impl Table {
    /// The zero-based row indexes by descending weight, with ties in input order. The order is computed once and cached.
    pub(crate) fn by_weight(&self) -> &[u32] {
        Budget::unlimited(|budget| self.sort(budget))
    }

    /// [`Self::by_weight`] within a budget.
    pub(crate) fn sort(&self, budget: &Budget) -> Resumable<&[u32]> {
        static SORT: Job<(), (Vec<u32>, usize, Sorting)> = Job::with_cache_size(1);
        let sorted = &self.derived().by_weight;
        if sorted.get().is_none() {
            let start = || {
                budget.spend(self.len())?;
                let (rows, heavy) = with_light_rows_sorted(&self.weights);
                let weights = rows[..heavy].iter().map(|row| self.weights[*row as usize].thousandths());
                let sorting = Sorting::descending(weights);
                Ok((rows, heavy, sorting))
            };
            SORT.run((self.cache(), ()), budget, start, |(rows, heavy, sorting)| {
                budget.repeat(*heavy, || sorting.go_on())?;
                let mut heavy_rows = take(sorting).order();
                for index in &mut heavy_rows {
                    *index = rows[*index as usize];
                }
                rows[..*heavy].copy_from_slice(&heavy_rows);
                sorted.get_or_init(|| take(rows));
                Ok(())
            })?;
        }
        Ok(sorted.get().map_or(&[], |rows| rows))
    }
}

/// All rows, and the number of heavy ones, which come first and in input order. If a small weight is not whole, all count as heavy.
fn with_light_rows_sorted(weights: &[Weight]) -> (Vec<u32>, usize) {
    let (mut starts, mut rows) = ([0_u32; LIGHT_RECORDS as usize + 1], vec![0; weights.len()]);
    for weight in weights {
        let (records, is_whole) = capped_records(*weight);
        if !is_whole {
            return ((0..weights.len() as u32).collect(), weights.len());
        }
        starts[records] += 1;
    }
    let (heavy, mut sum) = (starts[LIGHT_RECORDS as usize], 0);
    for start in starts.iter_mut().rev() {
        (*start, sum) = (sum, sum + *start);
    }
    for (row, weight) in weights.iter().enumerate() {
        let start = &mut starts[capped_records(*weight).0];
        rows[*start as usize] = row as u32;
        *start += 1;
    }
    (rows, heavy as usize)
}

/// The number of records, at most [`LIGHT_RECORDS`], and whether that is whole.
#[inline(always)]
const fn capped_records(weight: Weight) -> (usize, bool) {
    const CAP: u32 = LIGHT_RECORDS * RECORD;
    let thousandths = if weight.thousandths() < CAP as u64 { weight.thousandths() as u32 } else { CAP };
    ((thousandths / RECORD) as usize, thousandths.is_multiple_of(RECORD))
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;
    use core::cmp::Reverse;

    use proptest::{collection::vec, prop_assert_eq, prop_oneof, proptest, sample::select};

    use super::{Table, Weight};

    proptest! {
        #[test]
        fn the_order_is_that_of_the_standard_sort(
            numbers in vec(prop_oneof![0..4_u64, 2_046..2_051_u64, 0..1_u64 << 40], 0..300),
            unit in select(&[1_000, 500, 1][..]),
        ) {
            let mut table = Table::new([""]);
            for number in &numbers {
                table.push([None], Weight::from_thousandths(number * unit));
            }
            let mut expected: Vec<_> = (0..numbers.len() as u32).collect();
            expected.sort_by_key(|row| Reverse(numbers[*row as usize]));
            prop_assert_eq!(table.by_weight(), expected);
        }
    }
}
