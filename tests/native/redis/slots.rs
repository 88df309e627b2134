//! Hash tags, and the slot ranges of a new cluster.

use copartition::redis::{SLOTS, Slot, created_ranges, hashed_part, hashed_range, owner, slot};
use proptest::prelude::*;

use crate::support::strategy::{config, key};

/// Redis Cluster's rule, as `tests/vectors/redis/README.md` words it.
fn hashed_part_by_search(key: &[u8]) -> &[u8] {
    for open in 0..key.len() {
        if key[open] == b'{' {
            for close in open + 1..key.len() {
                if key[close] == b'}' {
                    return if close == open + 1 { key } else { &key[open + 1..close] };
                }
            }
            return key;
        }
    }
    key
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn the_hashed_part_is_what_a_plain_search_finds(key in key()) {
        let part = hashed_part(&key);
        prop_assert_eq!(part, hashed_part_by_search(&key));
        prop_assert_eq!(part, &key[hashed_range(&key)]);
        prop_assert_eq!(hashed_part(part), part);
        prop_assert_eq!(slot(part), slot(&key));
        prop_assert!(slot(&key).get() < SLOTS);
    }

    #[test]
    fn a_tag_alone_decides_the_slot(tag in "[^{}]{1,8}", before in "[^{}]{0,8}", after in ".{0,8}") {
        let key = format!("{before}{{{tag}}}{after}");
        prop_assert_eq!(hashed_part(key.as_bytes()), tag.as_bytes());
    }
}

#[test]
fn created_ranges_have_no_gap_and_end_at_the_last_slot() {
    let few_and_many = (1..=400).chain((401..=SLOTS).step_by(97));
    for masters in few_and_many.chain([7541, 7542, SLOTS, SLOTS + 1, u16::MAX]) {
        let ranges = created_ranges(masters);
        assert_eq!(ranges.len(), usize::from(masters));
        let mut next = 0;
        for range in &ranges {
            assert_eq!(*range.start(), next, "of {masters}");
            assert!(*range.end() >= next || next == SLOTS, "of {masters}");
            assert!(*range.end() < SLOTS, "of {masters}");
            next = range.end() + 1;
        }
        assert_eq!(next, SLOTS, "of {masters}");
        let idle = ranges.iter().filter(|range| range.is_empty()).count();
        assert!(idle == 0 || masters >= 7542, "of {masters}");
    }
}

#[test]
fn every_slot_has_the_owner_whose_range_it_is_in() {
    for masters in [1, 3, 5, 78, 1000] {
        let ranges = created_ranges(masters);
        for number in 0..SLOTS {
            let master = owner(&ranges, Slot::new(number).unwrap()).unwrap();
            assert!(ranges[usize::from(master)].contains(&number));
        }
    }
}
