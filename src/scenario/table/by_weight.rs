//! Orders a table's rows by weight.
//!
//! In a large table, most keys are *light*: they have a few whole records. One counting pass orders those, and only the others need a
//! radix sort.

use alloc::{vec, vec::Vec};
use core::{mem::take, ops::Range};

use super::{Table, Weight};
use crate::{
    cache::{Budget, Job, Resumable, empty},
    order::Sorting,
};

/// A light key has fewer records than this.
const LIGHT_RECORDS: u32 = 2_048;
const RECORD: u32 = Weight::ONE.thousandths() as u32;
/// Counting or placing this many rows takes about as long as hashing [`BATCH_COST`] keys.
const BATCH: usize = 64;
const BATCH_COST: usize = 8;

impl Table {
    /// The zero-based row indexes by descending weight, with ties in input order. The order is computed once and cached.
    pub(crate) fn by_weight(&self) -> &[u32] {
        Budget::unlimited(|budget| self.sort(budget))
    }

    /// [`Self::by_weight`] within a budget.
    pub(crate) fn sort(&self, budget: &Budget) -> Resumable<&[u32]> {
        static SORT: Job<(), Order> = Job::with_cache_size(1);
        let sorted = &self.derived().by_weight;
        if sorted.get().is_none() {
            SORT.scan((self.cache(), ()), budget, empty, |order, passes| {
                let batches = self.len().div_ceil(BATCH);
                let rows = |batches: Range<usize>| batches.start * BATCH..self.len().min(batches.end * BATCH);
                passes.slice(batches, BATCH_COST, |batches| order.count(&self.weights[rows(batches)]))?;
                passes.slice(batches, BATCH_COST, |batches| order.place(&self.weights, rows(batches)))?;
                order.sort_heavy_rows(&self.weights, budget)?;
                sorted.get_or_init(|| take(order).rows);
                Ok(())
            })?;
        }
        Ok(sorted.get().map_or(&[], |rows| rows))
    }
}

#[derive(Default)]
struct Order {
    /// For each number of records, first how many rows have it, and then where the next of them goes.
    starts: Vec<u32>,
    /// If a small weight is not whole, all rows count as heavy.
    has_fraction: bool,
    rows: Vec<u32>,
    /// The number of heavy rows, which come first.
    heavy: usize,
    sorting: Option<Sorting>,
}

impl Order {
    fn count(&mut self, weights: &[Weight]) {
        self.starts.resize(LIGHT_RECORDS as usize + 1, 0);
        for weight in weights {
            let (records, is_whole) = capped_records(*weight);
            self.starts[records] += 1;
            self.has_fraction |= !is_whole;
        }
    }

    /// Puts the light ones of these rows in their places, and the heavy ones in input order.
    fn place(&mut self, weights: &[Weight], rows: Range<usize>) {
        if self.has_fraction {
            self.heavy = rows.end;
            return self.rows.extend(rows.start as u32..rows.end as u32);
        }
        if rows.start == 0 {
            (self.rows, self.heavy) = (vec![0; weights.len()], self.starts[LIGHT_RECORDS as usize] as usize);
            let mut sum = 0;
            for start in self.starts.iter_mut().rev() {
                (*start, sum) = (sum, sum + *start);
            }
        }
        for row in rows {
            let start = &mut self.starts[capped_records(weights[row]).0];
            self.rows[*start as usize] = row as u32;
            *start += 1;
        }
    }

    fn sort_heavy_rows(&mut self, weights: &[Weight], budget: &Budget) -> Resumable<()> {
        let rows = &mut self.rows[..self.heavy];
        let start = || Sorting::descending(rows.iter().map(|row| weights[*row as usize].thousandths()));
        let sorting = self.sorting.get_or_insert_with(start);
        budget.repeat(rows.len(), || sorting.go_on())?;
        let mut sorted = take(sorting).order();
        for index in &mut sorted {
            *index = rows[*index as usize];
        }
        rows.copy_from_slice(&sorted);
        Ok(())
    }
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

    use super::{Budget, Table, Weight};

    proptest! {
        #[test]
        fn the_order_is_that_of_the_standard_sort(
            numbers in vec(prop_oneof![0..4_u64, 2_046..2_051_u64, 0..1_u64 << 40], 0..300),
            unit in select(&[1_000, 500, 1][..]),
            work in 1..40_usize,
        ) {
            let mut table = Table::new([""]);
            for number in &numbers {
                table.push([None], Weight::from_thousandths(number * unit));
            }
            let mut expected: Vec<_> = (0..numbers.len() as u32).collect();
            expected.sort_by_key(|row| Reverse(numbers[*row as usize]));
            while table.sort(&Budget::new(work)).is_err() {}
            prop_assert_eq!(table.by_weight(), expected);
        }
    }
}
