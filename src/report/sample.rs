//! Chooses the items to draw when a chart cannot draw them all.
//!
//! The first items are no fair sample: a scan of a Redis Cluster is in slot order, and a dump of a topic in partition order.

use alloc::vec::Vec;

/// The numbers below `count`, or `limit` of them that are spread evenly without a common stride. So is any beginning of those.
pub(crate) fn spread(count: u32, limit: usize) -> impl Iterator<Item = u32> {
    const GOLDEN_RATIO: u32 = 0x9E37_79B9;
    let sampled = move |index: u32| ((u64::from(index.wrapping_mul(GOLDEN_RATIO)) * u64::from(count)) >> 32) as u32;
    (0..count).take(limit).map(move |index| if count as usize <= limit { index } else { sampled(index) })
}

/// Whether an item is among `limit` evenly spaced ones of `count`.
pub(super) const fn is_sampled(index: usize, count: usize, limit: usize) -> bool {
    (index as u64 * limit as u64) % (count as u64) < limit as u64
}

/// At most `limit` evenly spaced items.
pub(super) fn evenly(items: &[u32], limit: usize) -> Vec<u32> {
    (0..items.len()).filter(|index| is_sampled(*index, items.len(), limit)).map(|index| items[index]).collect()
}

/// The `limit` first of the `heaviest_first` items, where those as heavy as the last are sampled from all of that weight.
pub(super) fn heaviest(heaviest_first: &[u32], weight: impl Fn(u32) -> u64, limit: usize) -> Vec<u32> {
    let Some(least) = heaviest_first.get(limit).map(|item| weight(*item)) else { return heaviest_first.into() };
    let (heavier, rest) = heaviest_first.split_at(heaviest_first.partition_point(|item| weight(*item) > least));
    let ties = rest.partition_point(|item| weight(*item) == least);
    let mut chosen = Vec::from(heavier);
    // The first draws can repeat if there are hardly more ties than places.
    for item in spread(ties as u32, ties - 1).chain(0..ties as u32).map(|index| rest[index as usize]) {
        if chosen.len() == limit {
            break;
        }
        if !chosen.contains(&item) {
            chosen.push(item);
        }
    }
    chosen
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::{heaviest, is_sampled};

    #[test]
    fn a_sample_has_its_size_and_the_heavier_items() {
        for count in 1..100 {
            assert_eq!((0..count).filter(|index| is_sampled(*index, count, 12)).count(), count.min(12));
            let items: Vec<_> = (0..count as u32).collect();
            let mut chosen = heaviest(&items, |item| u64::from(item < 3), 12);
            assert!(chosen.starts_with(&items[..count.min(4)]));
            chosen.sort_unstable();
            chosen.dedup();
            assert_eq!(chosen.len(), count.min(12));
        }
    }
}
