//! The module `copartition`: alignment, its matrix, and the chance of a match.

use copartition::{
    copartition::{Alignment, Cell, Pair, align, chance, matrix},
    partitioner::PartitionCount,
    skew::load,
};
use proptest::{collection::vec, prelude::*};

use crate::support::strategy::{config, count, pairs};

proptest! {
    #![proptest_config(config())]

    #[test]
    fn alignment_does_not_care_which_topic_is_called_a(pairs in pairs()) {
        let swapped = pairs.iter().map(|pair| Pair { a: pair.b, b: pair.a, ..*pair });
        prop_assert_eq!(align(pairs.clone()), align(swapped.clone()));
        let mut turned: Vec<_> = matrix(swapped).into_iter().map(|cell| Cell { a: cell.b, b: cell.a, ..cell }).collect();
        turned.sort_unstable_by_key(|cell| (cell.a, cell.b));
        prop_assert_eq!(matrix(pairs), turned);
    }

    #[test]
    fn the_matrix_sums_to_the_alignment_and_its_diagonal_to_what_lines_up(pairs in pairs()) {
        let cells = matrix(pairs.clone());
        prop_assert!(cells.is_sorted_by_key(|cell| (cell.a, cell.b)));
        prop_assert!(cells.iter().all(|cell| cell.keys > 0));
        let sum = |of: fn(&Cell) -> u64, all: bool| cells.iter().filter(|cell| all || cell.a == cell.b).map(of).sum();
        let summed = Alignment {
            keys: sum(|cell| cell.keys, true),
            weight: sum(|cell| cell.weight, true),
            keys_together: sum(|cell| cell.keys, false),
            weight_together: sum(|cell| cell.weight, false),
        };
        prop_assert_eq!(align(pairs), summed);
    }

    #[test]
    fn sums_stop_at_the_largest_number_instead_of_starting_over(weights in vec(u64::MAX - 9.., 2..5)) {
        let pairs = || weights.iter().map(|weight| Pair { a: 0, b: 0, weight: *weight });
        prop_assert_eq!(align(pairs()).weight_together, u64::MAX);
        prop_assert_eq!(matrix(pairs())[0].weight, u64::MAX);
        let load = load(PartitionCount::new(2).unwrap(), [(0, u64::MAX), (1, u64::MAX), (1, weights[0])]);
        prop_assert_eq!(load.weight(), u64::MAX);
        prop_assert_eq!(load.max_over_mean(), Some(1.0));
        prop_assert_eq!(load.gini(), Some(0.0));
    }

    #[test]
    fn chance_is_symmetric_and_a_share(a in count(), b in count()) {
        prop_assert_eq!(chance(a, b).to_bits(), chance(b, a).to_bits());
        prop_assert!(chance(a, b) > 0.0 && chance(a, b) <= 1.0);
        prop_assert!(chance(a, a) >= 1.0);
    }
}

#[test]
fn chance_is_the_share_of_a_whole_round_of_hashes() {
    for a in 1..=24 {
        for b in 1..=24 {
            let round = (1..=b).map(|times| times * a).find(|lcm| lcm % b == 0).unwrap();
            let together = (0..round).filter(|hash| hash % a == hash % b).count();
            let expected = together as f64 / f64::from(round);
            let [a, b] = [a, b].map(|count| PartitionCount::new(count).unwrap());
            assert!((chance(a, b) - expected).abs() < 1e-15, "{a:?} {b:?}");
        }
    }
}
