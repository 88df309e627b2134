//! The measures of a load, compared with their definitions.

use copartition::{partitioner::PartitionCount, skew::load};
use proptest::{collection::vec, prelude::*};

use crate::support::strategy::{config, pairs};

/// Half the mean difference of all ordered pairs, over the mean.
fn gini_by_pairs(weights: &[u64]) -> f64 {
    let total: u64 = weights.iter().sum();
    let differences: u64 = weights.iter().map(|a| weights.iter().map(|b| a.abs_diff(*b)).sum::<u64>()).sum();
    differences as f64 / (2.0 * weights.len() as f64 * total as f64)
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn loads_sum_to_the_keys_and_their_weights(pairs in pairs()) {
        let load = load(PartitionCount::new(9).unwrap(), pairs.iter().map(|pair| (pair.a, pair.weight)));
        let weight: u64 = pairs.iter().map(|pair| pair.weight).sum();
        prop_assert_eq!(load.partitions.len(), 9);
        prop_assert_eq!(load.partitions.iter().map(|partition| partition.keys).sum::<u64>(), pairs.len() as u64);
        prop_assert_eq!(load.partitions.iter().map(|partition| partition.weight).sum::<u64>(), weight);
        prop_assert_eq!(load.weight(), weight);
        let idle = (0..9).filter(|number| pairs.iter().all(|pair| pair.a != *number)).count();
        prop_assert_eq!(load.idle() as usize, idle);
    }

    #[test]
    fn measures_of_a_load_are_what_their_definitions_say(weights in vec(prop_oneof![0..3_u64, 0..1_000_000_u64], 1..40)) {
        let count = PartitionCount::new(weights.len() as u32).unwrap();
        let load = load(count, (0..).zip(weights.iter().copied()));
        let total: u64 = weights.iter().sum();
        if total == 0 {
            prop_assert_eq!((load.gini(), load.max_over_mean(), load.busiest()), (None, None, None));
            return Ok(());
        }
        let max = *weights.iter().max().unwrap();
        let number = weights.iter().position(|weight| *weight == max).unwrap() as u32;
        prop_assert_eq!(load.busiest(), Some((number, max as f64 / total as f64)));
        let mean = total as f64 / weights.len() as f64;
        prop_assert!((load.max_over_mean().unwrap() - max as f64 / mean).abs() < 1e-9);
        let gini = load.gini().unwrap();
        prop_assert!((0.0..1.0).contains(&gini));
        prop_assert!((gini - gini_by_pairs(&weights)).abs() < 1e-12, "{} {}", gini, gini_by_pairs(&weights));
    }
}
