//! Our hash functions, compared with naive versions and with other crates.

use copartition::hash::{crc16, md5, murmur3, sha1};
use proptest::{collection::vec, prelude::*};

use crate::support::strategy::config;

proptest! {
    #![proptest_config(config())]

    #[test]
    fn crc16_is_the_bitwise_crc(bytes in vec(any::<u8>(), 0..600)) {
        prop_assert_eq!(crc16(&bytes), crc16::bitwise(&bytes));
        prop_assert_eq!(crc16::sliced(&bytes), crc16::bitwise(&bytes));
    }

    #[test]
    fn hashes_of_ours_are_those_of_the_crates(bytes in vec(any::<u8>(), 0..200)) {
        let mut hasher = hash32::Murmur3Hasher::default();
        std::hash::Hasher::write(&mut hasher, &bytes);
        prop_assert_eq!(murmur3(&bytes), hash32::Hasher::finish32(&hasher));
        prop_assert_eq!(md5(&bytes), ::md5::compute(&bytes).0);
        prop_assert_eq!(sha1(&bytes), sha1_smol::Sha1::from(&bytes).digest().bytes());
    }
}
