//! The hash functions, compared with naive versions, other crates and recorded digests.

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
    fn murmur3_is_that_of_hash32(bytes in vec(any::<u8>(), 0..200)) {
        let mut hasher = hash32::Murmur3Hasher::default();
        std::hash::Hasher::write(&mut hasher, &bytes);
        prop_assert_eq!(murmur3(&bytes), hash32::Hasher::finish32(&hasher));
    }
}

/// From Python's `hashlib`, for the bytes 255, 254 and so on. The lengths lie around those at which the padding takes another block.
#[test]
fn md5_and_sha1_give_the_recorded_digests() {
    let hex = |digest: &[u8]| digest.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
    for (length, of_md5, of_sha1) in [
        (0, "d41d8cd98f00b204e9800998ecf8427e", "da39a3ee5e6b4b0d3255bfef95601890afd80709"),
        (1, "00594fd4f42ba43fc1ca0427a0576295", "85e53271e14006f0265921d02d4d736cdc580b0b"),
        (55, "38d512f66f70ad261e93dddd35d50a36", "e962a1df8865fc278da9f666626c1585af553555"),
        (56, "f20e4356973cb9b8b26371465c0d6daf", "5f6a9a07baa9a3493f1c505422c45edf5fdff20c"),
        (63, "2215f4aaf49d5a9e9ca22488057c3d2e", "96de564477d714aaa02111e63b2c5c6c115a9d24"),
        (64, "7cab2df47832fab18105250fbd6f26cc", "431c6c41e91faaced48ffe45f66dbdbff4cd1f22"),
        (65, "1e2913542601c170298c31869b39cfd7", "673669dc7ecb063476fc81f09b485d13b86180b6"),
        (119, "fce407fe6e355645196922b196c6881b", "528e8814b6863b620710217312d0a9adbe6d24fa"),
        (120, "c727ec7e9b994482fb99312f02131e51", "ba56dcec0ae4e96ddfff27c74441d2d2135cf62f"),
        (128, "bf489ecd2a29dd542b6cb3e1b55f1651", "de42f8fbc52aba9d7e925d591a16f95b81aa27d7"),
        (1000, "c49a579e7eb62ecd61b9b77b10de9880", "6a3a66b3a596121050f0b9b221f0be9e42332d6c"),
    ] {
        let key: Vec<u8> = (0..=255).rev().cycle().take(length).collect();
        assert_eq!([hex(&md5(&key)), hex(&sha1(&key))], [of_md5, of_sha1], "{length} bytes");
    }
}
