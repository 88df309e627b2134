//! Properties of every partitioner and reduction.

use copartition::{
    hash::Digest,
    partitioner::{self, PartitionCount, Placement, Reduction},
};
use proptest::prelude::*;

use crate::support::strategy::{config, count, key};

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_key_always_goes_the_same_way_and_within_the_count(key in key(), count in count()) {
        for row in partitioner::ALL {
            let placement = row.place(Some(&key), count);
            prop_assert_eq!(row.place(Some(&key.clone()), count), placement);
            match row.digest(Some(&key)) {
                Ok(digest) => prop_assert_eq!(placement, Placement::At(row.reduce(digest, count))),
                Err(other) => prop_assert_eq!(placement, other),
            }
            if let Placement::At(partition) = placement {
                prop_assert!(partition < count.get());
            }
        }
    }

    #[test]
    fn any_hash_reduces_to_a_partition_within_the_count(bits: u32, wide: [u8; 16], wider: [u8; 20], count in count()) {
        for digest in [Digest::Bits32(bits), Digest::Bits128(wide), Digest::Bits160(wider)] {
            for row in partitioner::ALL {
                let partition = row.reduce(digest, count);
                prop_assert!(partition < count.get());
                if let Some(number) = row.dividend(digest) {
                    prop_assert_eq!(number % count.get(), partition);
                }
            }
        }
    }

    #[test]
    fn a_trace_ends_where_the_key_goes(key in proptest::option::of(key()), count in count()) {
        for row in partitioner::ALL {
            let end = row.trace(key.as_deref(), count);
            if let Ok(trace) = end {
                prop_assert_eq!(Ok(trace.digest), row.digest(key.as_deref()));
            }
            let end = end.map_or_else(|placement| placement, |trace| Placement::At(trace.partition));
            prop_assert_eq!(end, row.place(key.as_deref(), count));
        }
    }

    #[test]
    fn equal_ranges_cover_every_number_in_order(bytes: [u8; 16], count in 2..=10_000_u32) {
        let width = u128::MAX / u128::from(count) + u128::from(count.is_power_of_two());
        let number = u128::from_be_bytes(bytes);
        let partition = Reduction::Range.reduce(Digest::Bits128(bytes), PartitionCount::new(count).unwrap());
        prop_assert!(u128::from(partition) * width <= number);
        prop_assert!(partition == count - 1 || number < u128::from(partition + 1) * width);
    }

    /// Random numbers do not meet the few at the edges.
    #[test]
    fn a_range_begins_with_its_first_number(count in 2..=10_000_u32, part: prop::sample::Index) {
        let width = u128::MAX / u128::from(count) + u128::from(count.is_power_of_two());
        let part = part.index(count as usize) as u32;
        let place = |number: u128| {
            Reduction::Range.reduce(Digest::Bits128(number.to_be_bytes()), PartitionCount::new(count).unwrap())
        };
        let first = u128::from(part) * width;
        prop_assert_eq!(place(first), part);
        prop_assert_eq!(place(first.wrapping_sub(1)), part.checked_sub(1).unwrap_or(count - 1));
    }

    #[test]
    fn a_big_number_is_divided_as_by_hand(bytes: [u8; 20], count in count()) {
        let by_hand = bytes.iter().fold(0_u128, |rest, byte| (rest * 256 + u128::from(*byte)) % u128::from(count.get()));
        let partition = Reduction::BigInteger.reduce(Digest::Bits160(bytes), count);
        prop_assert_eq!(u128::from(partition), by_hand);
    }
}
