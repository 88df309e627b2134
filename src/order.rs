//! Stable sorts that return indexes instead of reordering their input.
#![doc(alias = "argsort")]

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Stable sorting through one shared instance of the standard sort. Each further instance adds about 6 KB to the WebAssembly module.
pub(crate) trait OrderBy<T> {
    /// As [`slice::sort_by`].
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// As [`slice::sort_by_cached_key`].
    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> OrderBy<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let order = sorted_indexes(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        permute(order, &mut |one, other| self.swap(one, other));
    }

    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys: Vec<K> = self.iter().map(key).collect();
        let order = sorted_indexes(keys.len(), &mut |one, other| keys[one].cmp(&keys[other]));
        permute(order, &mut |one, other| self.swap(one, other));
    }
}

/// Collects a `BTreeSet` or `BTreeMap` by insertion. Their `collect` sorts first, and so adds an instance of the standard sort.
#[cfg(feature = "report")]
pub(crate) fn tree_of<T, Tree: Default + Extend<T>>(items: impl IntoIterator<Item = T>) -> Tree {
    let mut tree = Tree::default();
    tree.extend(items);
    tree
}

fn sorted_indexes(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..len).collect();
    indexes.sort_by(|one, other| compare(*one, *other));
    indexes
}

/// Moves the item at `order[i]` to position `i`, one cycle at a time.
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut at = start;
        while order[at] != start {
            swap(at, order[at]);
            at = core::mem::replace(&mut order[at], at);
        }
        order[at] = at;
    }
}

/// The indexes of `numbers`, from the largest number to the smallest. Equal numbers keep their input order.
pub(crate) fn descending(numbers: impl IntoIterator<Item = u64>) -> Vec<u32> {
    ascending(numbers.into_iter().map(|number| !number))
}

/// The indexes of `numbers`, from the smallest number to the largest. Equal numbers keep their input order.
pub(crate) fn ascending(numbers: impl IntoIterator<Item = u64>) -> Vec<u32> {
    sorted(&numbers.into_iter().collect::<Vec<_>>())
}

fn sorted(numbers: &[u64]) -> Vec<u32> {
    // So few numbers are compared sooner than counted.
    if numbers.len() <= 256 {
        let indexes = sorted_indexes(numbers.len(), &mut |one, other| numbers[one].cmp(&numbers[other]));
        return indexes.into_iter().map(|index| index as u32).collect();
    }
    let mut sorting = Sorting::ascending(numbers.iter().copied());
    while !sorting.go_on() {}
    sorting.order()
}

/// The indexes `0..count`, sorted by the predicate `before(a, b)`, which says whether `a` sorts before `b`. Ties keep ascending order.
///
/// Use it for values that are not numbers, such as names. It is a binary insertion sort, suitable for up to a few thousand items.
///
/// ```
/// let names = ["b", "a", "c"];
/// let order = copartition::order::by(3, &mut |one, other| names[one as usize] < names[other as usize]);
/// assert_eq!(order, [1, 0, 2]);
/// ```
#[doc(alias = "sort_by")]
pub fn by(count: u32, before: &mut dyn FnMut(u32, u32) -> bool) -> Vec<u32> {
    let mut sorted: Vec<u32> = Vec::new();
    for place in 0..count {
        let at = sorted.partition_point(|other| !before(place, *other));
        sorted.insert(at, place);
    }
    sorted
}

/// The bits of a number that one pass sorts by.
const DIGIT: u32 = (1 << 11) - 1;

/// A stable radix sort that can pause after each pass. It skips the bits that all numbers share.
#[derive(Default)]
pub(crate) struct Sorting {
    count: u32,
    /// Half of each number, and its index. It is empty if the numbers came in order.
    pairs: Vec<(u32, u32)>,
    next: Vec<(u32, u32)>,
    /// The result of the last pass.
    order: Vec<u32>,
    /// The upper halves, by index. It is empty if they are all equal, as they usually are.
    upper: Vec<u32>,
    /// The bits that remain to be sorted by, from the half in `pairs` on.
    differing: u64,
}

impl Sorting {
    /// Starts [`ascending`].
    pub(crate) fn ascending(numbers: impl ExactSizeIterator<Item = u64>) -> Self {
        let (mut pairs, mut upper) = (alloc::vec![(0, 0); numbers.len()], Vec::new());
        let (mut first, mut last, mut differing, mut is_sorted) = (None, 0, 0, true);
        for (number, index) in numbers.zip(0..) {
            let first = *first.get_or_insert(number);
            differing |= number ^ first;
            if differing >> 32 != 0 {
                upper.resize(index as usize, (first >> 32) as u32);
                upper.push((number >> 32) as u32);
            }
            pairs[index as usize] = (number as u32, index);
            (is_sorted, last) = (is_sorted && last <= number, number);
        }
        let count = pairs.len() as u32;
        if is_sorted {
            Self { count, ..Self::default() }
        } else {
            Self { count, pairs, upper, differing, ..Self::default() }
        }
    }

    /// Starts [`descending`].
    #[cfg(feature = "report")]
    pub(crate) fn descending(numbers: impl ExactSizeIterator<Item = u64> + Clone) -> Self {
        // As in a dump of a topic in which each key stands once.
        if numbers.clone().is_sorted_by(|one, next| one >= next) {
            return Self { count: numbers.count() as u32, ..Self::default() };
        }
        Self::ascending(numbers.map(|number| !number))
    }

    /// Takes one pass, and returns whether the sort is done.
    pub(crate) fn go_on(&mut self) -> bool {
        if self.differing == 0 {
            return true;
        }
        if self.differing as u32 == 0 {
            self.differing >>= 32;
            for (half, index) in &mut self.pairs {
                *half = self.upper[*index as usize];
            }
        }
        let shift = self.differing.trailing_zeros();
        self.differing &= !u64::from(DIGIT << shift);
        let digit = |pair: &(u32, u32)| (pair.0 >> shift & DIGIT) as usize;
        let mut starts = [0_u32; DIGIT as usize + 1];
        for pair in &self.pairs {
            starts[digit(pair)] += 1;
        }
        let mut sum = 0;
        for start in &mut starts {
            (*start, sum) = (sum, sum + *start);
        }
        if self.differing == 0 {
            // The last pass needs half the memory.
            self.next = Vec::new();
            self.order = alloc::vec![0; self.pairs.len()];
            for pair in &core::mem::take(&mut self.pairs) {
                let start = &mut starts[digit(pair)];
                self.order[*start as usize] = pair.1;
                *start += 1;
            }
            return true;
        }
        self.next.resize(self.pairs.len(), (0, 0));
        for pair in &self.pairs {
            let start = &mut starts[digit(pair)];
            self.next[*start as usize] = *pair;
            *start += 1;
        }
        core::mem::swap(&mut self.pairs, &mut self.next);
        false
    }

    /// The sorted indexes, once the sort is done.
    pub(crate) fn order(self) -> Vec<u32> {
        if self.order.is_empty() { (0..self.count).collect() } else { self.order }
    }
}

#[cfg(test)]
mod tests {
    use super::{OrderBy, ascending};
    use alloc::vec::Vec;
    use proptest::{collection::vec, prelude::any, prop_assert_eq, proptest};

    proptest! {
        #[test]
        fn the_order_is_that_of_the_standard_sort(
            numbers in vec(proptest::prop_oneof![any::<u64>(), 0..4_u64], 0..600),
            mask in proptest::sample::select(&[u64::MAX, 0xffff_ffff, 0xffff_fff8_0000_0000, 0x0001_8000_0001, 0][..]),
            shared_bits in any::<u64>(),
        ) {
            let numbers: Vec<_> = numbers.iter().map(|number| number & mask | shared_bits & !mask).collect();
            let mut places: Vec<u32> = (0..numbers.len() as u32).collect();
            places.sort_by_key(|&place| numbers[place as usize]);
            let mut shared: Vec<u32> = (0..numbers.len() as u32).collect();
            shared.order_by_key(|&place| numbers[place as usize]);
            prop_assert_eq!(&shared, &places);
            prop_assert_eq!(ascending(numbers), places);
        }
    }
}
